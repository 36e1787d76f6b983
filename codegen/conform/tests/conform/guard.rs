//! Requests that could change existing data are not sent.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicU32, Ordering};

use counterpart_conform::http::{Calls, Options};
use serde_json::{Value, json};

use crate::requests::record;
use crate::support::{Received, Reply, all};

/// The server numbers new pets from 50 on, so these may exist.
const SMALL_IDS: [&str; 2] = ["1", "1000"];

/// A document with further paths, which can use the anchors.
fn pets(paths: &str) -> String {
    let start = "paths:
  /pets:
    post:
      responses:
        '201': &pet { description: A pet., content: { application/json: { schema: { $ref: '#/components/schemas/Pet' } } } }
  /pets/{id}:
    parameters: [&id { name: id, in: path, required: true, schema: { type: integer } }]
    get: { responses: { '200': *pet, '404': &done { description: Done. } } }
    delete: { responses: { '204': *done } }";
    format!(
        "{start}\n{paths}\ncomponents: {{ schemas: {{ Pet: {{ type: object, properties: {{ id: {{ type: integer }} }} }} }} }}"
    )
}

fn respond(request: &Received) -> Reply {
    match (request.method.as_str(), request.segments().as_slice()) {
        ("POST", ["pets"]) => Reply::json(201, &json!({ "id": 50 })),
        ("GET", ["pets", "50"]) => Reply::json(200, &json!({ "id": 50 })),
        ("GET", ["pets", _]) => Reply::empty(404),
        ("POST", ["pets", _, "notes"]) => {
            static NEXT: AtomicU32 = AtomicU32::new(8);
            Reply::json(200, &json!({ "id": NEXT.fetch_add(1, Ordering::Relaxed) }))
        }
        ("POST", ["tags"]) if request.json() == "" => Reply::json(200, &json!({ "id": 1 })),
        ("POST", ["tags"]) => {
            static NEXT: AtomicU32 = AtomicU32::new(50);
            Reply::json(200, &json!({ "id": NEXT.fetch_add(1, Ordering::Relaxed) }))
        }
        ("POST", _) => Reply::json(201, &json!({ "id": 1 })),
        _ => Reply::empty(204),
    }
}

fn requests(paths: &str) -> Vec<Received> {
    record(&pets(paths), all(), respond).requests
}

/// The methods and targets.
fn lines(requests: &[Received]) -> BTreeSet<String> {
    requests.iter().map(|request| format!("{} {}", request.method, request.target)).collect()
}

fn post_with(path: &str, schema: &str) -> String {
    let body =
        format!("{{ required: true, content: {{ application/json: {{ schema: {schema} }} }} }}");
    format!("  {path}: {{ post: {{ requestBody: {body}, responses: {{ '200': *pet }} }} }}")
}

#[test]
fn a_small_id_is_not_deleted_even_if_it_cannot_be_read() {
    let sent = lines(&requests(""));
    assert!(sent.contains("DELETE /pets/50"));
    assert!(SMALL_IDS.iter().all(|id| !sent.contains(&format!("DELETE /pets/{id}"))), "{sent:?}");
}

#[test]
fn an_action_with_status_201_only_gets_resources_of_the_run() {
    let sent = lines(&requests(
        "  /pets/{id}/sell: { post: { parameters: [*id], responses: { '201': *pet } } }",
    ));
    assert!(sent.contains("POST /pets/50/sell"));
    assert!(
        SMALL_IDS.iter().all(|id| !sent.contains(&format!("POST /pets/{id}/sell"))),
        "{sent:?}"
    );
}

#[test]
fn the_id_of_a_membership_is_not_taken_for_that_of_a_pet() {
    let membership = "{ description: A membership., content: { application/json: { schema: { type: object } } } }";
    let paths = format!(
        "  /clubs/{{id}}/pets: {{ post: {{ parameters: [*id], responses: {{ '201': {membership} \
         }} }} }}"
    );
    let sent = lines(&requests(&paths));
    assert!(
        sent.iter().any(|line| line.starts_with("POST /clubs/"))
            && !sent.contains("DELETE /pets/1"),
        "{sent:?}"
    );
}

#[test]
fn a_resource_that_is_created_below_another_path_is_deleted() {
    let paths = "  /pets/{id}/notes: { post: { parameters: [*id], responses: { '200': *pet } } }
  /notes/{id}: { delete: { parameters: [*id], responses: { '204': *done } } }";
    let sent = lines(&requests(paths));
    // With status 200, nothing shows that the first note is new.
    assert!(sent.contains("DELETE /notes/9") && !sent.contains("DELETE /notes/8"), "{sent:?}");
}

#[test]
fn an_older_resource_in_the_response_to_a_post_is_not_deleted() {
    let removal = "  /tags/{id}: { delete: { parameters: [*id], responses: { '204': *done } } }";
    let requests = requests(&format!("{}\n{removal}", post_with("/tags", "{ type: string }")));
    let sent = lines(&requests);
    assert!(requests.iter().any(|request| request.json() == ""));
    assert!(sent.contains("DELETE /tags/51") && !sent.contains("DELETE /tags/1"), "{sent:?}");
}

#[test]
fn a_bulk_removal_always_has_ids_that_the_server_can_read() {
    let schema = "{ type: object, required: [petIds], properties: { petIds: { type: array, items: { type: integer } } } }";
    let mut requests = requests(&post_with("/pets/delete", schema));
    requests.retain(|request| request.method == "POST" && request.target == "/pets/delete");
    let is_readable = |request: &Received| {
        request.header("content-type") == Some("application/json") && request.json().is_object()
    };
    assert!(!requests.is_empty() && requests.iter().all(is_readable), "{requests:?}");
}

#[test]
fn a_list_of_records_has_no_small_ids() {
    let requests = requests(&post_with(
        "/import",
        "{ type: array, items: { $ref: '#/components/schemas/Pet' } }",
    ));
    let ids: Vec<Value> =
        requests.iter().filter_map(|request| request.json().pointer("/0/id").cloned()).collect();
    assert!(!ids.is_empty() && !ids.contains(&json!(1)), "{ids:?}");
}

#[test]
fn operations_whose_names_suggest_a_change_are_not_called() {
    let paths = "  /settings: { post: { responses: { '204': *done } } }
  /change-password: { post: { responses: { '201': *done } } }
  /avatar: { post: { responses: { '204': *done } } }
  /logout: { get: { responses: { '204': *done } } }
  /restore-points: { get: { responses: { '204': *done } } }";
    for calls in [Calls::Reading, Calls::All] {
        let sent = lines(&record(&pets(paths), Options { calls, ..all() }, respond).requests);
        assert!(sent.contains("GET /restore-points"));
        assert!(
            ["POST /settings", "POST /change-password", "POST /avatar", "GET /logout"]
                .iter()
                .all(|line| !sent.contains(*line))
        );
    }
}

#[test]
fn the_resources_below_an_existing_one_are_read_and_get_no_new_ones() {
    let paths = "  /pets/{id}/visits: { get: { parameters: [*id], responses: { '200': *done } } }
  /pets/{id}/visits/{visit}:
    parameters: [*id, &visit { name: visit, in: path, required: true, schema: { type: integer } }]
    get: { responses: { '200': *pet } }
  /pets/{id}/reports/visits/{visit}: { get: { parameters: [*id, *visit], responses: { '200': *done } } }
  /pets/{id}/visits/{visit}/notes: { post: { parameters: [*id, *visit], responses: { '201': *pet } } }
  /pets/{id}/visits/{visit}/notes/{note}:
    delete: { parameters: [*id, *visit, { name: note, in: path, required: true, schema: {} }], responses: { '204': *done } }
  /shelter/pets: { get: { responses: { '200': *done } } }";
    let respond =
        |request: &Received| match (request.method.as_str(), request.segments().as_slice()) {
            ("GET", ["shelter", "pets"]) => Reply::json(200, &json!([{ "id": 7 }])),
            ("GET", ["pets", pet, "visits"]) => {
                Reply::json(200, &if *pet == "7" { json!([{ "id": 23 }]) } else { json!([]) })
            }
            (_, ["pets", _, _, ..]) => Reply::empty(404),
            _ => respond(request),
        };
    let sent = lines(&record(&pets(paths), all(), respond).requests);
    assert!(
        sent.contains("GET /pets/7/visits/23") && sent.contains("GET /pets/7/reports/visits/23"),
        "{sent:?}"
    );
    assert!(!sent.iter().any(|line| line.starts_with("POST /pets/7/")), "{sent:?}");
}

/// The pet 7 exists, and no keeper does.
fn respond_without_keepers(request: &Received) -> Reply {
    match request.segments().as_slice() {
        ["shelter", "pets"] => Reply::json(200, &json!([{ "id": 7 }])),
        ["pets", _, "keepers", _] => Reply::empty(404),
        _ => respond(request),
    }
}

#[test]
fn an_unknown_id_is_not_written_below_an_existing_parent() {
    let paths = "  /pets/{id}/keepers/{keeperId}:
    parameters: [*id, { name: keeperId, in: path, required: true, schema: { type: integer } }]
    put: { responses: { '204': *done } }
    delete: { responses: { '204': *done } }
  /shelter/pets: { get: { responses: { '200': *done } } }";
    let writes_below = |sent: &BTreeSet<String>, pet: &str| {
        let starts = ["PUT", "DELETE"].map(|method| format!("{method} /pets/{pet}/keepers/"));
        starts.map(|start| sent.iter().any(|line| line.starts_with(&start)))
    };

    let sent = lines(&record(&pets(paths), all(), respond_without_keepers).requests);
    assert_eq!(writes_below(&sent, "50"), [true, true], "{sent:?}");
    for pet in SMALL_IDS.into_iter().chain(["7"]) {
        assert_eq!(writes_below(&sent, pet), [false, false], "{sent:?}");
    }

    let refuse_new_pets = |request: &Received| match request.method.as_str() {
        "POST" => Reply::empty(403),
        _ => respond_without_keepers(request),
    };
    let sent = lines(&record(&pets(paths), all(), refuse_new_pets).requests);
    assert_eq!(writes_below(&sent, "7"), [false, false], "{sent:?}");
}

#[test]
fn a_resource_that_a_post_creates_at_its_own_path_is_deleted() {
    let paths = "  /variables/{name}:
    parameters: [{ name: name, in: path, required: true, schema: { type: string } }]
    get: { responses: { '404': *done } }
    post: { responses: { '201': *done } }
    delete: { responses: { '204': *done } }";
    let respond = |request: &Received| match request.method.as_str() {
        "POST" => Reply::empty(201),
        "DELETE" => Reply::empty(204),
        _ => Reply::empty(404),
    };
    let sent = lines(&record(&pets(paths), all(), respond).requests);
    let created: Vec<&str> =
        sent.iter().filter_map(|line| line.strip_prefix("POST /variables/text")).collect();
    assert!(created.len() > 1, "{sent:?}");
    assert!(
        created.iter().all(|name| sent.contains(&format!("DELETE /variables/text{name}"))),
        "{sent:?}"
    );
}

#[test]
fn a_parent_needs_no_operation_of_its_own() {
    let paths = "  /boxes: { post: { responses: { '201': *pet } } }
  /boxes/{id}/{key}:
    put: { parameters: [*id, { name: key, in: path, required: true, schema: { type: string } }], responses: { '204': *done } }";
    let sent = lines(&requests(paths));
    assert!(sent.iter().any(|line| line.starts_with("PUT /boxes/1/")), "{sent:?}");
}

#[test]
fn a_named_resource_is_only_deleted_below_its_named_parent() {
    let paths = "  /projects/{projectId}/issues/{issueId}:
    parameters:
      - { name: projectId, in: path, required: true, schema: { type: integer, minimum: 1 } }
      - { name: issueId, in: path, required: true, schema: { type: integer } }
    delete: { responses: { '204': *done } }";
    let values = vec![("projectId".into(), "5".into()), ("issueId".into(), "7".into())];
    let mut sent = lines(&record(&pets(paths), Options { values, ..all() }, respond).requests);
    sent.retain(|line| line.starts_with("DELETE") && line.ends_with("/issues/7"));
    assert_eq!(Vec::from_iter(sent), ["DELETE /projects/5/issues/7"]);
}

#[test]
fn a_repeated_query_parameter_has_no_existing_id() {
    let paths = "  /shelter/pets: { get: { responses: { '200': *done } } }
  /jobs:
    post:
      parameters: [{ name: petId, in: query, schema: { type: integer } }]
      responses: { '201': *done }";
    let mut sent = lines(&record(&pets(paths), all(), respond_without_keepers).requests);
    sent.retain(|line| line.contains('&'));
    assert_eq!(Vec::from_iter(sent), ["POST /jobs?petId=50&petId=50"]);
}

#[test]
fn an_undeclared_method_gets_no_id_where_the_path_takes_a_name() {
    let paths = "  /teams:
    post:
      requestBody:
        required: true
        content: { application/json: { schema: { type: object, required: [name], properties: { name: { type: string } } } } }
      responses: { '201': *pet }
  /teams/{team}:
    patch:
      parameters: [{ name: team, in: path, required: true, schema: { type: string } }]
      responses: { '204': *done }";
    let recording = record(&pets(paths), all(), |request| match request.target.as_str() {
        "/teams" => Reply::json(201, &json!({ "id": 3, "name": request.json()["name"] })),
        _ if request.method == "PATCH" => Reply::empty(204),
        _ => Reply::empty(405).with("Allow", "PATCH"),
    });
    let sent = lines(&recording.requests);
    assert!(sent.iter().any(|line| line.starts_with("PATCH /teams/text")), "{sent:?}");
    assert!(!sent.contains("DELETE /teams/3"), "{sent:?}");
}

#[test]
fn an_absent_parent_is_still_tested_in_place_of_a_named_one() {
    let paths = "  /pets/{id}/toys/{toy}:
    parameters: [*id, { name: toy, in: path, required: true, schema: { type: string } }]
    get: { responses: { '204': *done, '404': *done } }
    delete: { responses: { '204': *done, '404': *done } }";
    let values = vec![("id".into(), "5".into()), ("toy".into(), "ball".into())];
    let recording = record(&pets(paths), Options { values, ..all() }, |request| {
        Reply::empty(if request.target == "/pets/5/toys/ball" { 204 } else { 404 })
    });
    let sent = lines(&recording.requests);
    assert!(sent.contains("DELETE /pets/0/toys/ball"), "{sent:?}");
}
