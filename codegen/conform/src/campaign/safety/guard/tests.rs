//! The decisions of the guard, without a server.

use std::ops::ControlFlow::{Break, Continue};

use counterpart_values::resources::{Address, title};
use serde_json::{Value, json};

use super::{Objection, Risk, Step};
use crate::campaign::knowledge::{Existence, Knowledge, Lookup};
use crate::campaign::probe::{Edit, Probe};
use crate::draft::{Draft, Layout};
use crate::http::{Calls, Document, Options, Plan};
use crate::operation_index::OperationIndex;
use crate::resources::State;

const DOCUMENT: &str = "
openapi: 3.1.0
info: { title: Notes, version: 1.0.0 }
paths:
  /notes:
    post: { responses: &created { '201': { description: Created. } } }
  /notes/{id}:
    parameters: [&id { name: id, in: path, required: true, schema: { type: integer } }]
    get: &plain { responses: &done { '200': { description: Done. } } }
    delete: *plain
  /tags:
    post: { responses: *created }
  /tags/{name}:
    parameters: [&name { name: name, in: path, required: true, schema: { type: string } }]
    get: *plain
  /users/{id}:
    get: { parameters: [*id], responses: *done }
  /folders:
    post:
      parameters: [&query { name: noteId, in: query, schema: { type: integer } }]
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                notes: &numbers { type: array, items: { type: integer } }
                contents: *numbers
                note: { type: string }
                cover: { type: string, format: uri }
                noteId: { type: integer }
                includeNotes: { type: boolean }
                maxNotes: { type: integer }
                size: { type: integer }
                grades: { type: array, items: { type: integer, maximum: 6 } }
      responses: *created
  /folders/{id}:
    delete: { parameters: [*id, *query], responses: *done }
  /folders/{id}/notes:
    put:
      parameters: [*id]
      requestBody: { content: { application/json: { schema: *numbers } } }
      responses: *done
  /folders/{id}/tags/{name}:
    put: { parameters: [*id, *name], responses: *done }
  /boards:
    post:
      requestBody:
        content:
          application/json:
            schema: { type: object, properties: { noteId: { type: integer, default: 1 } } }
      responses: *created
";

const SENT: Step = Continue(());
const REFUSED: Step = Break(Objection::Refuse(Risk::Reference));

fn address(path: &str) -> Address {
    let (collection, id) = path.rsplit_once('/').unwrap();
    Address { template: format!("{collection}/{{}}"), ids: vec![id.to_owned()] }
}

/// Calls `test` with the knowledge of a run that has created note 4 and folder 9.
fn with_knowledge(values: &[(&str, &str)], test: impl FnOnce(&mut Knowledge<'_>)) {
    let values = values.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
    let options = Options { calls: Calls::All, values: values.collect(), ..Options::default() };
    let plan = Plan::new(options);
    let contract = Document::parse_with_hints(DOCUMENT).unwrap().0.contract;

    let mut known = Knowledge::new(&plan, &contract);
    for path in ["/notes/1", "/tags/urgent", "/users/2"] {
        known.resources.set(address(path), State::Found);
    }
    for path in ["/notes/4", "/folders/9"] {
        known.resources.set(address(path), State::Own);
    }
    test(&mut known);
}

/// `values` has the parameters by their names, and the body under the empty name.
fn request<'c>(
    known: &Knowledge<'c>,
    operation: &str,
    values: &Value,
) -> (OperationIndex, Probe<'c>) {
    let at =
        known.operations.indices().find(|at| title(known.operation(*at)) == operation).unwrap();
    let layout = Layout::all(known.operations[at].operation).remove(0);
    let values = layout.inputs.iter().map(|input| values.get(input.name).cloned()).collect();
    (at, Probe::valid(Draft { layout, values, named_ids: Vec::new() }, ""))
}

fn decide(known: &Knowledge<'_>, operation: &str, values: &Value) -> Step {
    let (at, probe) = request(known, operation, values);
    known.check_request(at, &probe)
}

fn delete(known: &Knowledge<'_>, id: i64) -> Step {
    decide(known, "DELETE /notes/{id}", &json!({ "id": id }))
}

fn decide_folder(known: &Knowledge<'_>, body: &Value) -> Step {
    decide(known, "POST /folders", &json!({ "": body }))
}

#[test]
fn only_a_resource_of_the_run_or_an_absent_one_is_deleted() {
    with_knowledge(&[], |known| {
        assert_eq!(delete(known, 4), SENT);
        assert_eq!(delete(known, 1), Break(Objection::Refuse(Risk::Target)));
        assert_eq!(delete(known, 2), Break(Objection::Refuse(Risk::Target)));

        let lookup = Lookup::Target(address("/notes/0"));
        assert_eq!(delete(known, 0), Break(Objection::LookUp(lookup.clone())));
        known.lookups.insert(lookup.clone(), Existence::Absent);
        assert_eq!(delete(known, 0), SENT);
        known.lookups.insert(lookup, Existence::Possible);
        assert_eq!(delete(known, 0), Break(Objection::Refuse(Risk::Target)));
    });
}

#[test]
fn a_reference_is_recognised_in_each_form() {
    let forms: [fn(u32) -> Value; 15] = [
        |id| json!({ "notes": [id] }),
        |id| json!({ "notes": [4, id] }),
        |id| json!({ "noteId": id }),
        |id| json!({ "note": id.to_string() }),
        |id| json!({ "note_set": [id] }),
        |id| json!({ "pinnedNoteIds": [id] }),
        |id| json!({ "notesToAdd": [id] }),
        |id| json!({ "notes": [{ "id": id }] }),
        |id| json!({ "notes": { "connect": [{ "id": id }] } }),
        |id| json!({ "notes": { id.to_string(): true } }),
        |id| json!({ "layout": { "rows": [{ "note": id }] } }),
        |id| json!({ "related": { "data": [{ "type": "notes", "id": id.to_string() }] } }),
        |id| json!({ "first": format!("https://example.com/api/notes/{id}/?full=1") }),
        |id| json!({ "first": format!("notes/{id}") }),
        |id| json!({ "note": format!("4, {id}") }),
    ];
    with_knowledge(&[], |known| {
        for form in forms {
            // No response has shown note 2, and 9 is the id of the run's folder.
            for id in [1, 2, 9] {
                assert_eq!(decide_folder(known, &form(id)), REFUSED, "{}", form(id));
            }
            assert_eq!(decide_folder(known, &form(4)), SENT, "{}", form(4));
        }
    });
}

#[test]
fn a_value_that_a_server_may_convert_to_an_existing_id_is_refused() {
    let low_bits_are_1 = (1_u64 << 53) + 1;
    let values =
        json!([true, 1.0, 1.5, 0.5, 4.5, "1", " 1", "+1", "01", "1!", [1], low_bits_are_1]);
    with_knowledge(&[], |known| {
        for id in ["0", "9007199254740993"] {
            let lookup = Lookup::Reference(address(&format!("/notes/{id}")));
            known.lookups.insert(lookup, Existence::Absent);
        }
        for value in values.as_array().unwrap() {
            assert_eq!(decide_folder(known, &json!({ "noteId": value })), REFUSED, "{value}");
        }
    });
}

#[test]
fn values_that_are_no_references_are_sent() {
    let body = json!({
        "size": 1,
        "maxNotes": 1,
        "includeNotes": true,
        "grades": [1],
        "note": "a",
        "noteId": 2_071_828_459,
    });
    with_knowledge(&[], |known| assert_eq!(decide_folder(known, &body), SENT));
}

#[test]
fn references_outside_the_properties_of_the_body_are_refused() {
    with_knowledge(&[], |known| {
        for (id, decision) in [(1, REFUSED), (4, SENT)] {
            let query = json!({ "id": 9, "noteId": id });
            assert_eq!(decide(known, "POST /folders", &query), decision);
            assert_eq!(decide(known, "DELETE /folders/{id}", &query), decision);

            let list = json!({ "id": 9, "": [id] });
            assert_eq!(decide(known, "PUT /folders/{id}/notes", &list), decision);
        }

        let path = json!({ "id": 9, "name": "urgent" });
        assert_eq!(decide(known, "PUT /folders/{id}/tags/{name}", &path), REFUSED);
    });
}

#[test]
fn a_default_is_a_reference_unless_the_server_can_read_another_value() {
    with_knowledge(&[], |known| {
        assert_eq!(decide(known, "POST /boards", &json!({})), REFUSED);
        for body in [json!({}), json!("text"), json!(null), json!({ "noteId": null })] {
            assert_eq!(decide(known, "POST /boards", &json!({ "": body })), REFUSED, "{body}");
        }

        let (at, mut probe) = request(known, "POST /boards", &json!({ "": { "noteId": 4 } }));
        assert_eq!(known.check_request(at, &probe), SENT);
        probe.edits.push(Edit::CutLastByte);
        assert_eq!(known.check_request(at, &probe), REFUSED);
    });
}

#[test]
fn a_short_name_is_looked_up() {
    with_knowledge(&[], |known| {
        assert_eq!(decide_folder(known, &json!({ "tags": ["Urgent"] })), REFUSED);

        let body = json!({ "tags": ["a"] });
        let lookup = Lookup::Reference(address("/tags/a"));
        assert_eq!(decide_folder(known, &body), Break(Objection::LookUp(lookup.clone())));
        known.lookups.insert(lookup.clone(), Existence::Absent);
        assert_eq!(decide_folder(known, &body), SENT);
        known.lookups.insert(lookup, Existence::Possible);
        assert_eq!(decide_folder(known, &body), REFUSED);
    });
}

#[test]
fn an_id_of_an_unknown_kind_must_be_free_in_each_kind() {
    with_knowledge(&[], |known| {
        assert_eq!(decide_folder(known, &json!({ "contents": [1] })), REFUSED);
        assert_eq!(decide_folder(known, &json!({ "ownerId": 2 })), REFUSED);
        assert_eq!(decide_folder(known, &json!({ "cover": true })), REFUSED);

        let body = json!({ "contents": [4] });
        let lookup = Lookup::Reference(address("/users/4"));
        assert_eq!(decide_folder(known, &body), Break(Objection::LookUp(lookup.clone())));
        known.lookups.insert(lookup, Existence::Absent);
        assert_eq!(decide_folder(known, &body), SENT);
    });
}

#[test]
fn a_needed_reference_is_only_sent_if_the_run_cannot_create_its_kind() {
    with_knowledge(&[], |known| {
        let user = json!({ "userId": 2 });
        assert_eq!(decide_folder(known, &user), REFUSED);

        let (at, _) = request(known, "POST /folders", &json!({}));
        let needed = [("userId", "2"), ("noteId", "1")];
        let needed = needed.map(|(name, id)| (name.to_owned(), id.to_owned()));
        known.operations[at].needed_references.extend(needed);
        assert_eq!(decide_folder(known, &user), SENT);
        assert_eq!(decide_folder(known, &json!({ "noteId": 1 })), REFUSED);
    });
}

#[test]
fn the_user_can_name_a_resource_for_a_reference() {
    with_knowledge(&[("notes", "1")], |known| {
        assert_eq!(decide_folder(known, &json!({ "notes": [1] })), SENT);
        assert_eq!(decide_folder(known, &json!({ "notes": [2] })), REFUSED);
    });
}

#[test]
fn an_edit_cannot_change_which_resource_a_request_selects() {
    with_knowledge(&[], |known| {
        let (at, mut probe) = request(known, "DELETE /notes/{id}", &json!({ "id": 4 }));
        for (edit, is_allowed) in [
            (Edit::AddHeader("Accept".to_owned(), "1".to_owned()), true),
            (Edit::AddHeader("X-Note-Id".to_owned(), "1".to_owned()), false),
            (Edit::RemoveHeader("authorization".to_owned()), true),
            (Edit::RemoveHeader("X-Tenant".to_owned()), false),
            (Edit::RemoveQuery("id".to_owned()), false),
        ] {
            probe.edits = vec![edit];
            assert_eq!(known.clear(at, &probe).is_ok(), is_allowed, "{:?}", probe.edits);
        }
    });
}
