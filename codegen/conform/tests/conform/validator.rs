//! Messages about invalid values, and the cases that are derived from valid ones.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use counterpart_conform::http::Document;
use counterpart_conform::{Sampler, Side, Validator, Violation, cases};
use counterpart_model::{Type, TypeId};
use serde_json::{Value, json};

use crate::support::parse;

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
    types
        .find(|(_, definition)| definition.name.wire == "Pet")
        .map(|(id, _)| Type::Named(id))
        .unwrap()
}

fn explain(value: &Value) -> String {
    let document = parse(DOCUMENT);
    let validator = Validator::new(&document.contract.types, Side::Request);
    validator
        .check(&pet(&document), value)
        .map_or_else(|violation| violation.to_string(), |()| "valid".to_owned())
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
    let document = parse(&DOCUMENT.replace("required: [name,", "required: [id, name,"));
    let value = json!({ "name": "Rex", "kind": "dog", "tags": [] });
    let request = &document.contract.operations[0].body;
    let response = &document.contract.operations[0].responses[0];
    let json = |media: &[counterpart_model::Media]| match &media[0].content {
        counterpart_model::Content::Json(ty) => ty.clone(),
        _ => panic!("both bodies are JSON"),
    };
    let check = |side, ty: &Type| Validator::new(&document.contract.types, side).check(ty, &value);
    assert_eq!(check(Side::Request, &json(&request.as_ref().unwrap().media)), Ok(()));
    let missing = check(Side::Response, &json(&response.media)).unwrap_err();
    assert_eq!(missing.to_string(), "the body is missing required property `id`");
}

#[test]
fn generated_values_are_valid_and_the_same_for_each_run() {
    let document = parse(DOCUMENT);
    let ty = pet(&document);
    let values = |seed| {
        let mut sampler = Sampler::new(&document.contract.types, seed);
        (0..50).map(|_| sampler.value(&ty).unwrap()).collect::<Vec<_>>()
    };
    let first = values(1);
    assert!(first.iter().all(|value| explain(value) == "valid"), "{first:?}");
    assert!(
        first.iter().any(|value| value["kind"] == "cat")
            && first.iter().any(|value| value["kind"] == "dog")
    );
    assert_eq!(first, values(1));
    assert_ne!(first, values(2));
}

#[test]
fn cases_have_one_fault_each_and_include_the_limits() {
    let document = parse(DOCUMENT);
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
            "{name}: {{ type: object, properties: {{ next: {{ anyOf: [{{ $ref: \
             '#/components/schemas/{other}' }}, {{ $ref: '#/components/schemas/{name}' }}] }}, \
             end: {{ type: integer }} }} }}"
        )
    };
    let text = format!(
        "openapi: 3.1.0\ninfo: {{ title: Deep, version: 1.0.0 }}\npaths: {{}}\ncomponents:\n  schemas:\n    {}\n    {}\n",
        union("Left", "Right"),
        union("Right", "Left")
    );
    let document = parse(&text);
    let validator = Validator::new(&document.contract.types, Side::Request);
    let deep = (0..100).fold(json!({ "end": "no integer" }), |inner, _| json!({ "next": inner }));
    let violation = validator.check(&Type::Named(TypeId(0)), &deep).unwrap_err();
    assert_eq!(violation.pointer, "/next".repeat(100) + "/end");
}

/// Checks values against the schema `T`. `@Name` refers to another of the schemas.
fn verdicts<const N: usize>(schemas: &str, values: [Value; N]) -> [Result<(), Violation>; N] {
    let mut parts = schemas.split('@');
    let start = parts.next().unwrap().to_owned();
    let schemas = parts.fold(start, |text, part| {
        let (name, rest) = part.split_at(part.find(|c: char| !c.is_alphanumeric()).unwrap());
        format!("{text}{{ $ref: '#/components/schemas/{name}' }}{rest}")
    });
    let head = "openapi: 3.1.0, info: { title: Trees, version: 1.0.0 }, paths: {}";
    let document = parse(&format!("{{ {head}, components: {{ schemas: {{ {schemas} }} }} }}"));
    let types = &document.contract.types;
    let (id, _) = types.iter().find(|(_, definition)| definition.name.wire == "T").unwrap();
    let validator = Validator::new(types, Side::Request);
    values.map(|value| validator.check(&Type::Named(id), &value))
}

fn tree(levels: usize, width: usize, leaf: Value) -> Value {
    (0..levels).fold(leaf, |child, _| json!({ "children": vec![child; width], "columns": 2 }))
}

/// These would never end if each level doubled the work.
#[test]
fn trees_of_overlapping_unions_get_their_verdict() {
    for (union, required) in
        [("anyOf", ""), ("oneOf", "required: [gap],"), ("anyOf", "not: { required: [x] },")]
    {
        let schemas = format!(
            "T: {{ {union}: [@Row, @Grid] }},
            Row: {{ type: object, {required} properties: {{ children: {{ type: array, items: @T }}, gap: {{ type: integer }} }} }},
            Grid: {{ type: object, properties: {{ children: {{ type: array, items: @T }}, columns: {{ type: integer }} }} }}"
        );
        let valid = json!({ "columns": 2 });
        let invalid = json!({ "columns": "two", "gap": "none" });
        let [deep, wide, wrong] = verdicts(
            &schemas,
            [tree(60, 1, valid.clone()), tree(7, 3, valid), tree(60, 1, invalid)],
        );
        assert_eq!([deep, wide], [Ok(()), Ok(())], "{schemas}");
        assert!(wrong.unwrap_err().pointer.starts_with(&"/children/0".repeat(60)), "{schemas}");
    }
}

#[test]
fn a_union_gains_no_value_by_being_its_own_variant() {
    let each_other = "A: { anyOf: [@B, { type: string }] }, B: { anyOf: [@A, { type: boolean }] }";
    for schemas in [
        "T: { anyOf: [{ type: string }, @T] }".to_owned(),
        "T: { oneOf: [@T, { type: string }] }".to_owned(),
        // While `A` is open, `B` seems to allow no string.
        format!("T: {{ not: {{ anyOf: [{{ not: @A }}, {{ not: @B }}] }} }}, {each_other}"),
    ] {
        assert_eq!(
            verdicts(&schemas, [json!("a"), json!(1)]).map(|found| found.is_ok()),
            [true, false],
            "{schemas}"
        );
    }
}

#[test]
fn a_value_beyond_the_depth_limit_gets_an_error_also_under_not() {
    let list =
        "List: { type: object, properties: { next: { anyOf: [@List, { type: integer }] } } }";
    let nested = |levels: usize| (0..levels).fold(json!(1), |inner, _| json!({ "next": inner }));
    for schema in ["{ anyOf: [@List, { type: string }] }", "{ not: { not: @List } }"] {
        let [within, beyond, later] =
            verdicts(&format!("T: {schema}, {list}"), [nested(128), nested(250), nested(1)]);
        assert_eq!([within, later], [Ok(()), Ok(())], "{schema}");
        assert!(beyond.unwrap_err().is_limit(), "{schema}");
    }
    let [beyond] = verdicts(&format!("T: {{ not: @List }}, {list}"), [nested(250)]);
    assert!(beyond.unwrap_err().is_limit());
}

#[test]
fn without_a_tag_the_variants_that_do_not_require_it_are_tried() {
    let schemas = "T: { oneOf: [@Message, @Call], discriminator: { propertyName: type } },
        Message: { type: object, required: [text], properties: { type: { enum: [message] }, text: { type: string } } },
        Call: { type: object, required: [type, name], properties: { type: { enum: [call] }, name: { type: string } } }";
    let [message, call] = verdicts(schemas, [json!({ "text": "hi" }), json!({ "name": "f" })]);
    assert_eq!(message, Ok(()));
    assert!(call.is_err());
}

#[test]
fn a_variant_does_not_see_a_tag_that_it_does_not_declare() {
    let schemas = "T: { oneOf: [@Cat, @Dog], discriminator: { propertyName: kind } },
        Cat: { type: object, additionalProperties: { type: integer }, properties: { cub: @Cat } },
        Dog: { type: object, required: [name], properties: { name: { type: string } } }";
    let values =
        [json!({ "kind": "Cat", "lives": 9 }), json!({ "kind": "Cat", "cub": { "kind": "Cat" } })];
    assert_eq!(verdicts(schemas, values).map(|found| found.is_ok()), [true, false]);
}
