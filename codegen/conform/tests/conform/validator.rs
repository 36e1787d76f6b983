//! Messages about invalid values, and the cases that are derived from valid ones.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use counterpart_conform::http::Document;
use counterpart_conform::{Sampler, Side, Validator, cases};
use counterpart_model::{Type, TypeId};
use serde_json::{Value, json};

const DOCUMENT: &str = r"
openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
paths:
  /pets:
    post:
      operationId: addPet
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/Pet' } } } }
      responses: { '201': { description: Added., content: { application/json: { schema: { $ref: '#/components/schemas/Pet' } } } } }
components:
  schemas:
    Pet:
      type: object
      additionalProperties: false
      required: [name, kind, tags]
      properties:
        id: { type: string, format: uuid, readOnly: true }
        name: { type: string, maxLength: 5 }
        kind: { enum: [cat, dog] }
        age: { type: integer, minimum: 0, maximum: 30 }
        tags: { type: array, maxItems: 2, items: { type: string, pattern: '^[a-z-]+[0-9]*$' } }
        owner: { type: [string, 'null'] }
      if: { properties: { kind: { const: cat } } }
      then: { properties: { tags: { maxItems: 1 } } }
";

fn pet(document: &Document) -> Type {
    let mut types = document.contract.types.iter();
    types.find(|(_, definition)| definition.name.wire == "Pet").map(|(id, _)| Type::Named(id)).unwrap()
}

fn explain(value: &Value) -> String {
    let document = Document::parse(DOCUMENT).unwrap();
    let validator = Validator::new(&document.contract.types, Side::Request);
    validator.check(&pet(&document), value).map_or_else(|violation| violation.to_string(), |()| "valid".to_owned())
}

#[test]
fn messages_name_the_place_and_the_rule() {
    let valid = json!({ "name": "Rex", "kind": "dog", "tags": [] });
    let with = |name: &str, value: Value| {
        let mut changed = valid.clone();
        changed[name] = value;
        changed
    };
    let messages: Vec<String> = [
        valid.clone(),
        json!([]),
        json!({ "kind": "dog" }),
        with("color", json!(1)),
        with("name", json!("Rexxxx")),
        with("kind", json!("cow")),
        with("age", json!(31)),
        with("age", json!(1.5)),
        with("tags", json!(["a", "b", "c"])),
        with("tags", json!(["a", "B"])),
        with("owner", json!(7)),
        json!({ "name": "Tom", "kind": "cat", "tags": ["a", "b"] }),
    ]
    .iter()
    .map(explain)
    .collect();
    insta::assert_snapshot!(messages.join("\n"));
}

#[test]
fn required_read_only_properties_are_only_required_in_responses() {
    let document = Document::parse(&DOCUMENT.replace("required: [name,", "required: [id, name,")).unwrap();
    let value = json!({ "name": "Rex", "kind": "dog", "tags": [] });
    let (request, response) = (&document.contract.operations[0].body, &document.contract.operations[0].responses[0]);
    let json = |media: &[counterpart_model::Media]| match &media[0].content {
        counterpart_model::Content::Json(ty) => ty.clone(),
        _ => panic!("both bodies are JSON"),
    };
    let check = |side, ty: &Type| Validator::new(&document.contract.types, side).check(ty, &value);
    assert_eq!(check(Side::Request, &json(&request.as_ref().unwrap().media)), Ok(()));
    let missing = check(Side::Response, &json(&response.media)).unwrap_err();
    assert_eq!(missing.to_string(), "the body lacks the required property `id`");
}

#[test]
fn generated_values_are_valid_and_the_same_for_each_run() {
    let document = Document::parse(DOCUMENT).unwrap();
    let ty = pet(&document);
    let values = |seed| {
        let mut sampler = Sampler::new(&document.contract.types, seed);
        (0..50).map(|_| sampler.value(&ty).unwrap()).collect::<Vec<_>>()
    };
    let first = values(1);
    assert!(first.iter().all(|value| explain(value) == "valid"), "{first:?}");
    assert!(first.iter().any(|value| value["kind"] == "cat") && first.iter().any(|value| value["kind"] == "dog"));
    assert_eq!(first, values(1));
    assert_ne!(first, values(2));
}

#[test]
fn cases_have_one_fault_each_and_include_the_limits() {
    let document = Document::parse(DOCUMENT).unwrap();
    let validator = Validator::new(&document.contract.types, Side::Request);
    let valid = json!({ "name": "Rex", "kind": "dog", "age": 3, "tags": ["a"] });
    let cases = cases(&validator, &pet(&document), &valid);
    let lines = cases.iter().map(|case| {
        let fault = case.fault.as_ref().map_or_else(|| "valid".to_owned(), ToString::to_string);
        format!("{fault}\n    {}", case.value)
    });
    insta::assert_snapshot!(lines.collect::<Vec<_>>().join("\n"));
}

#[test]
fn a_schema_that_refers_to_itself_without_end_is_checked_in_finite_time() {
    let union = |name: &str, other: &str| {
        format!(
            "{name}: {{ type: object, properties: {{ next: {{ anyOf: [{{ $ref: '#/components/schemas/{other}' }}, \
             {{ $ref: '#/components/schemas/{name}' }}] }}, end: {{ type: integer }} }} }}"
        )
    };
    let text = format!(
        "openapi: 3.1.0\ninfo: {{ title: Deep, version: 1.0.0 }}\npaths: {{}}\ncomponents:\n  schemas:\n    {}\n    {}\n",
        union("Left", "Right"),
        union("Right", "Left")
    );
    let document = Document::parse(&text).unwrap();
    let validator = Validator::new(&document.contract.types, Side::Request);
    let deep = (0..100).fold(json!({ "end": "no integer" }), |inner, _| json!({ "next": inner }));
    // The value is invalid, but its alternatives are too many to find that out.
    let _ = validator.check(&Type::Named(TypeId(0)), &deep);
}
