//! The header `Prefer`.

use counterpart_mock::Mock;
use serde_json::json;

use crate::support::{mock, responding, send};

const PETS: &str = "
paths:
  /:
    get:
      parameters: [{ name: filter, in: query, schema: { type: object, additionalProperties: { type: integer } } }]
      responses:
        200:
          description: ''
          content: { application/json: { examples: { cat: { value: cat }, 'a, b': { $ref: '#/components/examples/Two' } } } }
        409:
          description: ''
          content:
            application/json:
              schema:
                type: object
                required: [code, message]
                properties: { code: { enum: [sold, reserved] }, message: { type: string } }
              examples: { late: { value: { code: reserved, message: Too late. } } }
        5XX:
          description: ''
          content: { application/json: { schema: { type: object, properties: { status: { type: integer, example: 500 } } } } }
components: { examples: { Two: { value: two } } }
";

#[tokio::test]
async fn preferences_select_status_example_and_problem() {
    let mock = mock(PETS);
    let late = json!({ "code": "reserved", "message": "Too late." });
    for (request, status, body) in [
        ("GET /\nPrefer: respond-async, wait=5", 200, json!("cat")),
        ("GET /\nPrefer: example=\"a, b\"", 200, json!("two")),
        ("GET /\nPrefer: Code = 503", 503, json!({ "status": 503 })),
        (
            "GET /\nPrefer: problem=sold",
            409,
            json!({ "code": "sold", "message": "An example message." }),
        ),
        ("GET /\nPrefer: problem=reserved", 409, late.clone()),
        ("GET /\nPrefer: example=late", 409, late.clone()),
        ("GET /\nPrefer: code=409; example=late", 409, late.clone()),
        ("GET /\nPrefer: code=409\nPrefer: example=late, dynamic=true", 409, late.clone()),
        ("GET /?size=1&__code=200&__example=a%2C+b", 200, json!("two")),
    ] {
        let reply = send(&mock, request).await;
        assert_eq!((reply.status, reply.json()), (status, body), "{request}");
    }
}

#[tokio::test]
async fn default_covers_every_other_status() {
    let text = |text: &str| {
        format!("{{ description: '', content: {{ text/plain: {{ example: {text} }} }} }}")
    };
    let mock = responding(&format!(
        "200: {}, 404: {}, 4XX: {}, default: {}",
        text("a"),
        text("b"),
        text("c"),
        text("d")
    ));
    for (status, body) in [(404, "b"), (418, "c"), (502, "d")] {
        let reply = send(&mock, &format!("GET /\nPrefer: code={status}")).await;
        assert_eq!((reply.status, reply.text()), (status, body));
    }
}

#[tokio::test]
async fn a_preference_that_cannot_be_met_lists_the_choices() {
    let mock = mock(PETS);
    let choices = json!([
        "code=200",
        "code=200, example=cat",
        "code=200, example=\"a, b\"",
        "code=409",
        "problem=sold",
        "problem=reserved",
        "code=409, example=late",
        "code=500"
    ]);
    for (preference, detail) in [
        ("code=404", "the operation has no 404 response"),
        ("code=101", "the `code` preference must be a status from 200 to 599"),
        ("dynamic=yes", "the `dynamic` preference must be true or false"),
        ("example=dog", "the operation has no example named `dog`"),
        ("code=409, example=cat", "the response has no example named `cat`"),
        ("problem=gone", "the operation doesn't declare problem `gone`"),
        ("problem=sold, code=200", "the problem has no 200 response"),
    ] {
        let reply = send(&mock, &format!("GET /\nPrefer: {preference}")).await;
        assert_eq!(
            (reply.status, &reply.json()["detail"], &reply.json()["choices"]),
            (400, &json!(detail), &choices)
        );
    }
}

#[tokio::test]
async fn invalid_requests_are_rejected_whatever_they_prefer() {
    assert_eq!(send(&mock(PETS), "GET /?size=a\nPrefer: code=200").await.status, 400);
}

#[tokio::test]
async fn every_problem_of_a_contract_with_a_list_of_codes_can_be_selected() {
    let mock = Mock::open(
        counterpart_test_support::root().join("contracts/provider-bundles/openapi.yaml"),
    )
    .unwrap();
    let path = "/v1/provider-bundles/0190a8b8-a0c0-7a0a-8a0a-a0a0a0a0a0a0";
    let delete = async |preference: &str| {
        send(&mock, &format!("DELETE {path}\nAuthorization: Bearer a\nPrefer: {preference}")).await
    };
    let choices = delete("problem=").await.json()["choices"].clone();
    let codes: Vec<&str> = choices
        .as_array()
        .unwrap()
        .iter()
        .filter_map(|one| one.as_str()?.strip_prefix("problem="))
        .collect();
    assert!(codes.len() > 3, "{choices}");
    for code in codes {
        let reply = delete(&format!("problem={code}")).await;
        assert_eq!(
            ["code", "status", "instance"].map(|name| reply.json()[name].clone()),
            [json!(code), json!(reply.status), json!(path)]
        );
    }
}

#[tokio::test]
async fn the_choices_for_ranges_select_them() {
    let mock = responding(
        "200: { description: '' }, 400: { description: '' }, 4XX: { description: '' }, 500: { description: '' }, default: { description: '' }",
    );
    let choices = send(&mock, "GET /\nPrefer: code=").await.json()["choices"].clone();
    assert_eq!(choices, json!(["code=200", "code=400", "code=401", "code=500", "code=501"]));
}

#[tokio::test]
async fn misspelt_preferences_have_a_note() {
    let mock = responding("204: { description: '' }");
    for (request, note) in [
        ("GET /\nPrefer: status=404", "ignoring unknown preference `status`; did you mean `code`?"),
        ("GET /?__exmaple=a", "ignoring unknown preference `exmaple`; did you mean `example`?"),
        ("GET /\nPrefer: return=minimal, wait=5,", ""),
    ] {
        let reply = send(&mock, request).await;
        assert_eq!((reply.status, reply.header("mock-note")), (204, note));
    }
}
