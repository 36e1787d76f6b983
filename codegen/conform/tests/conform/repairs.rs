//! Which wrong types and undeclared properties an overlay repairs, in each version of OpenAPI.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use counterpart_build::{Build, DocumentInput, Sides};
use counterpart_conform::http::Document;
use counterpart_conform::{Side, Validator};
use serde_json::Value;

use crate::overlay::{DOCUMENT, OUTPUT, Project};
use crate::support::{Received, Reply};

const VERSIONS: [&str; 3] = ["2.0", "3.0.3", "3.1.0"];

/// `$Name` in a row refers to one of these.
const SCHEMAS: &str = "
    User: { type: object, properties: { name: { type: string } } }
    Tags: { type: array, items: { type: string } }
    Stamp: { type: string, readOnly: true }
    Pet: { type: object, required: [kind], properties: { kind: { type: string } }, discriminator: TAG }
    Cat: { allOf: [$Pet, { properties: { lives: { type: integer }, pet_id: { type: string } } }] }";

/// A document in which `GET /value` returns `Value`. `POST /value` takes it in `request_type`.
fn document(version: &str, value: &str, request_type: Option<&str>) -> String {
    let is_swagger = version == "2.0";
    let body = |media_type: &str| {
        let schema = "schema: $Value";
        if is_swagger {
            schema.to_owned()
        } else {
            format!("content: {{ {media_type}: {{ {schema} }} }}")
        }
    };
    let post = request_type.map(|media_type| {
        let body = body(media_type);
        let input = if is_swagger {
            format!("parameters: [{{ name: body, in: body, required: true, {body} }}]")
        } else {
            format!("requestBody: {{ required: true, {body} }}")
        };
        format!("    post: {{ {input}, responses: {{ '204': {{ description: Done. }} }} }}\n")
    });
    let (key, section, start, tag) = if is_swagger {
        ("swagger", "definitions:", "#/definitions", "kind")
    } else {
        ("openapi", "components:\n  schemas:", "#/components/schemas", "{ propertyName: kind }")
    };

    let mut text = format!(
        "{key}: '{version}'\ninfo: {{ title: Values, version: 1.0.0 }}\npaths:\n  /value:\n{}    \
         get: {{ responses: {{ '200': {{ description: A value., {} }} }} }}\n\
         {section}{SCHEMAS}\n    Value: {value}\n",
        post.unwrap_or_default(),
        body("application/json"),
    );
    for name in ["User", "Tags", "Stamp", "Pet", "Value"] {
        text = text.replace(&format!("${name}"), &format!("{{ $ref: '{start}/{name}' }}"));
    }
    text.replace("TAG", tag).replace("SCHEMAS", start)
}

pub(crate) fn project(
    document: &str,
    respond: impl FnMut(&Received) -> Reply + Send + 'static,
) -> Project {
    Project::new(&std::thread::current().name().unwrap().replace("::", "-"), document, respond)
}

fn answering(document: &str, status: u16, body: &str) -> Project {
    let body: Value = body.parse().unwrap();
    project(document, move |request| match (&*request.method, &*request.target) {
        ("GET", "/value") => Reply::json(status, &body),
        ("POST", "/value") => Reply::empty(204),
        _ => Reply::empty(404),
    })
}

/// A project whose `Value` is the schema of a 404, which has this body.
fn failing(value: &str, body: &str) -> Project {
    let statuses = "'204': { description: Done. }, '404'";
    let document = document("3.1.0", value, None).replace("'200'", statuses);
    answering(&document, 404, body).after_success(|_| Reply::empty(204))
}

/// Asserts that one run repairs the document, and that a tolerant client then has `code`.
fn assert_repaired(project: &Project, code: &str) {
    let omissions = project.run(&[], OUTPUT).written.omissions;
    let context = format!("{}\n{}", project.read(DOCUMENT), project.read(OUTPUT));
    assert_eq!(omissions, [""; 0], "{context}");
    project.assert_is_corrected(&[OUTPUT]);
    assert!(!project.read(OUTPUT).contains("secret"), "{context}");

    let build = Build::new(project.folder.join(DOCUMENT)).overlay(project.folder.join(OUTPUT));
    let build = build.sides(Sides::Client).tolerant();
    let product = build.generate(&mut |_| ()).unwrap().into_product();
    let generated: String = product.files.iter().map(|file| file.text.as_str()).collect();
    assert!(generated.contains(code), "{code}\n{context}");
}

/// Asserts that a run writes no action, and gives this reason, or none.
pub(crate) fn assert_left(project: &Project, reason: &str) {
    let written = project.run(&[], OUTPUT).written;
    let context = format!("{}\n{written:?}", project.read(DOCUMENT));
    assert_eq!(written.actions, 0, "{context}");
    let is_harmless = reason.is_empty() || reason.contains("a tolerant client reads");
    assert_eq!(written.omissions.is_empty(), is_harmless, "{context}");
    let listed = if is_harmless { written.harmless } else { written.omissions };
    assert!(listed.concat().contains(reason), "{context}");
}

fn with_property(schema: &str) -> String {
    format!("{{ type: object, required: [a], properties: {{ a: {schema} }} }}")
}

#[test]
fn a_property_of_a_wrong_type_becomes_a_union() {
    let rows = [
        ("{ type: string }", r#"{"b":"secret"}"#, "Object(JsonObject)"),
        ("{ type: boolean }", r#""secret""#, "String(String)"),
        ("{ type: integer }", "1.5", "Number(f64)"),
        ("{ type: integer, format: int32 }", "5000000000", "pub struct ValueA(i64)"),
        ("{ type: string, format: date-time }", r#""""#, "DateTime(DateTime)"),
        ("{ type: string, format: date-time }", "1700000000.5", "Number(f64)"),
        ("{ type: string, enum: [x, z] }", "1", "Integer(i64)"),
        ("{ enum: [x, z] }", "false", "Boolean(bool)"),
        ("$User", "[]", "User(User)"),
        ("$User", r#"[{"name":"secret"}]"#, "Array(Vec<User>)"),
        ("{ allOf: [$User], description: A. }", "7", "User(User)"),
        ("{ type: array, items: $User }", "[7, {}, null]", "pub a: Vec<Option<"),
        ("{ type: object, additionalProperties: { type: string } }", r#"{"secret":[]}"#, "Array("),
        (
            "{ properties: { id: {}, b: $Tags } }",
            r#"{"id":1,"b":[{}]}"#,
            "pub type Tags = Vec<String>",
        ),
        ("{ anyOf: [$User, { type: string }] }", r#"{"name":7}"#, "pub name: Option<UserName>"),
        ("{ anyOf: [$User, $Tags] }", "true", "Boolean(bool)"),
        ("{ oneOf: [$User, $Tags] }", "true", "Boolean(bool)"),
        ("$Pet", r#"{"kind":"Cat","lives":"9"}"#, "pub lives: Option<CatLives>"),
        (
            "{ type: array, items: { type: object, required: [c], properties: { b: { type: string } } } }",
            r#"[false, {"b":[], "new":1}]"#,
            "pub new: Option<Json>",
        ),
    ];
    for version in VERSIONS {
        for (schema, value, code) in rows {
            let document = document(version, &with_property(schema), None);
            assert_repaired(&answering(&document, 200, &format!(r#"{{"a":{value}}}"#)), code);
        }
    }

    for schema in ["{ type: [string, 'null'] }", "{ anyOf: [{ type: string }, { type: 'null' }] }"]
    {
        let document = document("3.1.0", &with_property(schema), None);
        assert_repaired(&answering(&document, 200, r#"{"a":{}}"#), "pub a: Option<ValueA>");
    }
}

#[test]
fn a_union_gains_a_variant_however_it_is_written() {
    let reference = "{ $ref: 'SCHEMAS/Either' }";
    for schema in [
        reference,
        &format!("{{ anyOf: [{reference}, {{ type: 'null' }}] }}"),
        "{ type: [string, array] }",
        "{ anyOf: [$User, $Tags], x-note: 1 }",
    ] {
        let either = "\n    Either: { oneOf: [$User, $Tags] }";
        let document = document("3.1.0", &(with_property(schema) + either), None);
        assert_repaired(&answering(&document, 200, r#"{"a":true}"#), "Boolean(bool)");
    }
}

#[test]
fn a_body_with_another_layout_gets_a_schema_that_refuses_failures() {
    let list = "{ type: array, items: $User }";
    let list_of_required =
        format!("{{ type: array, items: {} }}", with_property("{ type: string }"));
    let page = "{ type: object, properties: { results: { type: array, items: $User } } }";
    let rows = [
        ("$User", r#"[{"name":null}]"#, "Ok(Vec<types::Value>)"),
        (page, r#"[{"name":null}]"#, "Ok(Vec<types::User>)"),
        (page, "[]", "Ok(Vec<types::User>)"),
        (list, r#"{"results":[{"name":null}],"warnings":[]}"#, "pub results: "),
        (&list_of_required, r#"{"a":"secret"}"#, "pub a: String"),
    ];
    for version in VERSIONS {
        for (schema, body, code) in rows {
            let project = answering(&document(version, schema, None), 200, body);
            assert_repaired(&project, code);
            assert!(!project.read(OUTPUT).contains("anyOf"), "{}", project.read(OUTPUT));
        }
    }
}

#[test]
fn a_body_keeps_its_schema_if_some_responses_match_it() {
    let document = document("3.1.0", "{ type: array, items: $User }", None).replace(
        "get: {",
        "get: { parameters: [{ name: paged, in: query, schema: { type: boolean } }],",
    );
    let project = project(&document, |request| match request.query("paged") {
        Some("true") => Reply::json(200, &serde_json::json!({ "results": [] })),
        _ => Reply::json(200, &serde_json::json!([])),
    });
    assert_left(&project, "other responses with that schema differ");
}

#[test]
fn undeclared_properties_go_to_the_most_specific_schema() {
    let rows = [
        ("{ type: array, items: $User }", r#"[{"name":"a","new":"secret"}]"#, "User"),
        ("{ allOf: [$User, { properties: { b: {} } }] }", r#"{"name":"a","new":[]}"#, "Value"),
        ("{ allOf: [$User], description: A. }", r#"{"name":"a","new":null}"#, "User"),
        ("$Pet", r#"{"kind":"Cat","lives":9,"new":1}"#, "Cat"),
        ("$User", r#"{"data":{"name":"a","new":1}}"#, "User"),
    ];
    for version in VERSIONS {
        for (schema, body, holder) in rows {
            let project = answering(&document(version, schema, None), 200, body);
            assert_repaired(&project, "pub new: Option<Json>");
            let overlay = project.read(OUTPUT);
            assert!(overlay.contains(&format!(".{holder}\"")), "{overlay}");
        }
    }
}

#[test]
fn some_bodies_get_no_repair() {
    const TOLERATED: &str = "which a tolerant client reads";
    const FAILURE: &str = "reports a failure";
    const ERROR_MESSAGE: &str = "would also accept an error message";
    let errors_in_list = format!("{{ type: array, items: {} }}", with_property("{ type: string }"));
    let page = "{ type: object, properties: { items: $Tags } }";
    let referenced =
        "{ properties: { a: { type: string }, b: { $ref: 'SCHEMAS/Value/properties/a' } } }";
    let rows = [
        (with_property("{ type: string }"), r#"{"error":"down"}"#, FAILURE),
        (with_property("{ type: string }"), r#"{"a":[],"ok":false}"#, FAILURE),
        (with_property("{ type: string }"), r#"{"a":"b","code":500}"#, ""),
        (with_property("{ type: string }"), r#"{"a":7}"#, TOLERATED),
        (with_property("{ type: number }"), r#"{"a":"19.90"}"#, TOLERATED),
        (with_property("{ type: object }"), r#"{"a":[]}"#, TOLERATED),
        (with_property("{ type: string, format: date }"), r#"{"a":[2026,3,4]}"#, TOLERATED),
        (referenced.to_owned(), r#"{"a":[]}"#, "other schemas refer to it"),
        ("$User".to_owned(), r#""down""#, ERROR_MESSAGE),
        ("$User".to_owned(), r#"[{"error":"down"}]"#, ERROR_MESSAGE),
        ("$User".to_owned(), "[]", "no item"),
        ("{ type: array, items: $User }".to_owned(), r#"{"name":"a"}"#, ERROR_MESSAGE),
        (with_property("{ type: string }"), r#"{"detail":"Not found"}"#, "no nested object"),
        (errors_in_list, r#"[{"error":"down"}]"#, "can't be fixed automatically"),
        ("$User".to_owned(), r#"{"name":"a","ann":{"age":1},"bob":{"age":2}}"#, ""),
        ("$Tags".to_owned(), r#"{"message":"down"}"#, ERROR_MESSAGE),
        ("$User".to_owned(), r#"{"name":"a","Name":"a"}"#, "another spelling"),
        ("$User".to_owned(), r#"{"name":"a","ann":1,"4711":2}"#, ""),
        ("$User".to_owned(), r#"{"name":"a","ann":{"login":"ann"}}"#, ""),
        (with_property("$User"), r#"{"a":{"ann":1}}"#, ""),
        (
            "{ properties: { a: {} }, additionalProperties: true }".to_owned(),
            r#"{"a":1,"b":2}"#,
            "",
        ),
        (page.to_owned(), r#"{"items":[],"facets":[]}"#, "a page's list"),
    ];
    for version in VERSIONS {
        for (schema, body, reason) in &rows {
            assert_left(&answering(&document(version, schema, None), 200, body), reason);
        }
    }
}

#[test]
fn an_undeclared_success_repairs_the_schema_as_which_it_is_read() {
    let project = answering(&document("3.1.0", "$User", None), 201, r#"{"name":[]}"#);
    project.run(&[], OUTPUT);
    assert!(project.read(OUTPUT).contains("User.properties.name"), "{}", project.read(OUTPUT));
    project.run(&[OUTPUT], OUTPUT);
    project.assert_is_corrected(&[OUTPUT]);
}

#[test]
fn the_list_of_a_page_does_not_become_a_union() {
    let document = document("3.1.0", &with_property("$Tags"), None).replace(
        "get: {",
        "get: { parameters: [{ name: cursor, in: query, schema: { type: string } }],",
    );
    let page = project(&document, |_| Reply::json(200, &serde_json::json!({ "a": { "1": "b" } })));
    assert_left(&page, "loses its pager");
}

#[test]
fn a_list_that_is_paged_by_links_does_not_become_a_union() {
    let document = document("3.1.0", &with_property("$Tags"), None);
    // `Tags` is shared, so a wrong item would also change the property that refers to it.
    for body in [r#"{"a":{}}"#, r#"{"a":[{}]}"#] {
        assert_left(&answering(&document, 200, body), "loses its pager");
    }
}

#[test]
fn a_page_is_recognized_by_its_response_or_by_any_parameter() {
    let rows = [
        ("{ id: {}, a: $Tags, next: {} }", "", r#"{"a":7}"#),
        ("{ a: $Tags, b: $Tags, has_more: {} }", "", r#"{"a":7}"#),
        ("{ a: $Tags, total_count: {} }", "", r#"{"a":7}"#),
        ("{ links: $Tags, next_cursor: {} }", "", r#"{"links":7}"#),
        ("{ data: { properties: { a: $Tags } }, next: {} }", "", r#"{"data":{"a":7}}"#),
        (
            "{ a: $Tags, bookmark: {} }",
            "parameters: [{ name: bookmark, in: query, schema: { type: string } }],",
            r#"{"a":7}"#,
        ),
    ];
    for (properties, parameters, body) in rows {
        let document = document("3.1.0", &format!("{{ properties: {properties} }}"), None)
            .replace("get: {", &format!("get: {{ {parameters}"));
        let body: Value = body.parse().unwrap();
        assert_left(&project(&document, move |_| Reply::json(200, &body)), "loses its pager");
    }
}

#[test]
fn a_page_keeps_its_list_if_an_error_shares_its_schema() {
    for version in VERSIONS {
        let document = document(version, "{ properties: { a: $Tags, next: {} } }", None)
            .replace("'200': {", "'200': &page {")
            .replace(" } }\ncomponents", ", '404': *page } }\ncomponents")
            .replace(" } }\ndefinitions", ", '404': *page } }\ndefinitions");
        let project = answering(&document, 404, r#"{"a":7}"#)
            .after_success(|_| Reply::json(200, &serde_json::json!({ "a": [] })));
        assert_left(&project, "loses its pager");
    }
}

#[test]
fn the_list_of_a_resource_or_an_error_becomes_a_union() {
    let rows = [
        ("{ id: {}, items: $Tags, total: {} }", r#"{"id":1,"items":7}"#),
        ("{ name: {}, roles: $Tags }", r#"{"roles":7}"#),
        ("{ id: {}, address: { properties: { lines: $Tags } } }", r#"{"address":{"lines":7}}"#),
        ("{ a: $Tags, warnings: $Tags, next: {} }", r#"{"a":[],"warnings":7}"#),
    ];
    for (properties, body) in rows {
        let resource = document("3.1.0", &format!("{{ properties: {properties} }}"), None);
        assert_repaired(&answering(&resource, 200, body), "Integer(i64)");
    }

    let project = failing(&with_property("$Tags"), r#"{"a":7}"#);
    project.run(&[], OUTPUT);
    assert!(project.read(OUTPUT).contains("anyOf"), "{}", project.read(OUTPUT));
}

#[test]
fn an_item_of_a_paged_list_is_not_taken_for_the_page() {
    let parameter = "parameters: [{ name: page, in: query, schema: { type: integer } }],";
    let document = document("3.0.3", &with_property("$Tags"), None)
        .replace("get: {", &format!("get: {{ {parameter}"));
    let list = project(&document, |_| Reply::json(200, &serde_json::json!([{ "a": 7 }])));
    assert_repaired(&list, "Integer(i64)");
}

#[test]
fn an_unrelated_object_is_repaired_in_an_error_response() {
    let project = failing(&with_property("{ type: string }"), r#"{"error":"gone"}"#);
    project.run(&[], OUTPUT);
    assert!(project.read(OUTPUT).contains("Value.required"), "{}", project.read(OUTPUT));
}

#[test]
fn appended_actions_have_the_line_endings_of_their_file() {
    let project = answering(&document("3.1.0", "$User", None), 200, r#"{"name":[]}"#);
    let start = "overlay: 1.0.0\r\nactions:\r\n  - { target: $.info, update: { title: A } }\r\n";
    std::fs::write(project.folder.join(OUTPUT), start).unwrap();
    assert_eq!(project.run(&[OUTPUT], OUTPUT).written.actions, 2);
    let overlay = project.read(OUTPUT);
    assert!(
        overlay.starts_with(start) && !overlay.replace("\r\n", "").contains('\n'),
        "{overlay:?}"
    );
}

#[test]
fn requests_stay_as_they_are() {
    const JSON: Option<&str> = Some("application/json");
    const MULTIPART: Option<&str> = Some("multipart/form-data");
    let text = with_property("{ type: string }");
    let wrong = r#"{"a":{"b":"secret"}}"#;

    for version in VERSIONS {
        let shared = |schema: &str, body| answering(&document(version, schema, JSON), 200, body);
        assert_repaired(&shared(&text, wrong), "String(String)");
        assert_repaired(&shared(&with_property("$Stamp"), wrong), "pub struct ValueRequest");
        for (schema, body) in
            [("$User", r#"{"name":"a","new":1}"#), ("$Pet", r#"{"kind":"Cat","new":1}"#)]
        {
            let written = shared(schema, body).run(&[], OUTPUT).written;
            assert_eq!((written.actions, written.omissions.len()), (0, 0), "{written:?}");
            assert!(written.harmless.concat().contains("keeps in `additional`"), "{written:?}");
        }
    }

    let form = |schema: &str| answering(&document("3.0.3", schema, MULTIPART), 200, wrong);
    assert_left(&form(&text), "requests would encode it differently");
    let read_only = "{ properties: { a: { type: string, readOnly: true }, b: { type: string } } }";
    assert_repaired(&form(read_only), "Object(JsonObject)");
}

#[test]
fn a_value_that_the_run_has_sent_is_no_evidence() {
    let document = document("3.1.0", "$User", None).replace(
        "get: {",
        "get: { parameters: [{ name: name, in: query, required: true, schema: { type: boolean } }],",
    );
    let echo = project(&document, |request| match request.query("name").map(str::parse::<bool>) {
        Some(Ok(name)) => Reply::json(200, &serde_json::json!({ "name": name })),
        _ => Reply::empty(500),
    });
    assert_left(&echo, "the run has sent that value");
}

/// A document in which `GET /value` returns the schema `read`, and `POST /value` takes `written`.
fn with_own_request(version: &str, read: &str, written: &str) -> String {
    let document = document(version, read, Some("application/json"));
    let section = if version == "2.0" { "definitions" } else { "components/schemas" };
    let inline = written.replace("$Tags", &format!("{{ $ref: '#/{section}/Tags' }}"));
    document.replacen(&format!("{{ $ref: '#/{section}/Value' }}"), &inline, 1)
}

/// The repairs in request bodies.
fn repairs_of_requests(project: &Project) -> Vec<String> {
    let mut repairs = project.run(&[], OUTPUT).written.repairs;
    repairs.retain(|repair| repair.contains("['/value'].post"));
    repairs
}

#[test]
fn a_write_can_send_what_a_repaired_read_returns() {
    let rows = [
        ("{ type: string }", r#"{"b":1}"#),
        ("{ type: string, enum: [x, z] }", r#""w""#),
        ("{ type: array, items: { properties: { b: { type: string } } } }", r#"[{"b":[]}]"#),
        ("$Tags", "[{}]"),
    ];
    for version in VERSIONS {
        for (schema, value) in rows {
            let read = format!("{{ properties: {{ id: {{}}, a: {schema} }} }}");
            let document = with_own_request(version, &read, &with_property(schema));
            let body = format!(r#"{{"a":{value}}}"#);
            let project = answering(&document, 200, &body);
            assert_eq!(repairs_of_requests(&project).len(), 1, "{document}");
            project.assert_is_corrected(&[OUTPUT]);

            let input = DocumentInput::new(project.folder.join(DOCUMENT));
            let (repaired, _) =
                Document::open(input.overlays([project.folder.join(OUTPUT)])).unwrap();
            let mut bodies = repaired.contract.operations.iter().flat_map(|one| &one.body);
            let ty = bodies.next().unwrap().media[0].json().unwrap();
            let validator = Validator::new(&repaired.contract.types, Side::Request);
            assert!(
                validator.check(ty, &body.parse().unwrap()).is_ok(),
                "{}",
                project.read(OUTPUT)
            );
        }
    }
}

#[test]
fn a_write_that_differs_on_purpose_stays_as_it_is() {
    let rows = [
        ("{ type: string }", "{ type: integer }", "{}"),
        ("{ type: string }", "{ type: string, readOnly: true }", "{}"),
        ("{ anyOf: [{ type: string }, $User] }", "{ type: string }", "{}"),
        ("{ enum: [x, z] }", "{ enum: [x] }", r#""w""#),
    ];
    for (read, written, value) in rows {
        // `b` makes the body invalid in any case.
        let read = format!("{{ properties: {{ a: {read}, b: {{ type: string }} }} }}");
        let document = with_own_request("3.1.0", &read, &with_property(written));
        let project = answering(&document, 200, &format!(r#"{{"a":{value},"b":null}}"#));
        assert_eq!(repairs_of_requests(&project), [""; 0], "{document}");
    }
}

#[test]
fn a_later_run_adds_a_variant_to_the_read_and_the_write() {
    for version in VERSIONS {
        // With `next`, an array would otherwise be taken for a page's list.
        let read = "{ properties: { a: { type: string }, next: {} } }";
        let document = with_own_request(version, read, &with_property("{ type: string }"));
        let mut overlay = None;
        for body in [r#"{"a":[1]}"#, r#"{"a":{"b":1}}"#] {
            let project = answering(&document, 200, body);
            let earlier = overlay.as_ref().map(|text: &String| {
                std::fs::write(project.folder.join(OUTPUT), text).unwrap();
                OUTPUT
            });
            let written = project.run(earlier.as_slice(), OUTPUT).written;
            assert_eq!((written.repairs.len(), written.omissions.len()), (2, 0), "{written:?}");
            project.assert_is_corrected(&[OUTPUT]);
            overlay = Some(project.read(OUTPUT));
        }
    }
}
