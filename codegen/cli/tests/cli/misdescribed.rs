//! `init` warns about documents that misdescribe their servers, and the overlay that it prints
//! leads to the right types.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::{Path, PathBuf};

use crate::init::package;
use crate::workspace::run;

const INIT: &str = "init openapi.yaml --only client";
const DONE: &str = "responses: { '204': { description: Done. } }";

/// `SCHEMAS/` stands for the start of a reference to one of these.
const SCHEMAS: &str = "
    Item: { type: object, properties: { stock: { type: integer } } }
    Wrapper: { type: object, properties: { id: { type: string }, data: { $ref: 'SCHEMAS/Item' } } }
    Disposition: { type: object, properties: { fileName: { type: string } } }
    Upload: { type: object, properties: { file: { type: string, format: binary } } }
    Payment: { type: object, required: [type], properties: { type: { type: string } }, discriminator: TAG }
    Card: { allOf: [{ $ref: 'SCHEMAS/Payment' }, { properties: { digits: { type: string } } }] }
    Cash: { allOf: [{ $ref: 'SCHEMAS/Payment' }, { properties: { till: { type: string } } }] }
";

#[derive(Debug, Clone, Copy)]
enum Form {
    OpenApi,
    /// The schemas are in another file.
    Split,
    Swagger,
    SplitSwagger,
}

fn project(name: &str, form: Form, paths: &str) -> PathBuf {
    let (version, section, start, tag) = match form {
        Form::OpenApi | Form::Split => (
            "openapi: 3.0.3",
            "components:\n  schemas:",
            "#/components/schemas",
            "{ propertyName: type }",
        ),
        Form::Swagger | Form::SplitSwagger => {
            ("swagger: '2.0'", "definitions:", "#/definitions", "type")
        }
    };
    let schemas = section.to_owned() + &SCHEMAS.replace("SCHEMAS", start).replace("TAG", tag);
    let head =
        format!("{version}\ninfo: {{ title: Shop, version: 1.0.0 }}\npaths: {{ {paths} }}\n");

    let root = package(name);
    let document = if matches!(form, Form::Split | Form::SplitSwagger) {
        fs::write(root.join("schemas.yaml"), schemas).unwrap();
        head.replace("SCHEMAS", &format!("schemas.yaml{start}"))
    } else {
        head.replace("SCHEMAS", start) + &schemas
    };
    fs::write(root.join("openapi.yaml"), document).unwrap();
    root
}

fn source_text(directory: &Path) -> String {
    let entries = fs::read_dir(directory).unwrap().map(|entry| entry.unwrap().path());
    let texts = entries.map(|path| match path.extension() {
        Some(extension) if extension == "rs" => fs::read_to_string(path).unwrap(),
        Some(_) => String::new(),
        None => source_text(&path),
    });
    texts.collect()
}

/// Asserts that `init` prints `warning`, and that its actions remove it and add `code` to the crate.
fn check(forms: &[Form], paths: &str, warning: &str, code: &str) {
    let name = std::thread::current().name().unwrap().replace("::", "-");
    for form in forms {
        let root = project(&name, *form, paths);
        let printed = run(&root, INIT, 0);
        assert!(printed.contains(warning), "{form:?}: {printed}");
        assert!(!source_text(&root.join("api/src")).contains(code), "{form:?}: {paths}");

        let actions =
            printed.lines().filter_map(|line| line.find("{ target: ").map(|at| &line[at..]));
        let actions = actions.collect::<Vec<_>>().join(", ");
        let root = project(&name, *form, paths);
        fs::write(root.join("overlay.yaml"), format!("overlay: 1.1.0\nactions: [{actions}]"))
            .unwrap();
        let after = run(&root, &format!("{INIT} --overlay overlay.yaml"), 0);
        assert!(!after.contains("CP") && !after.contains(warning), "{form:?}: {printed}\n{after}");
        let source = source_text(&root.join("api/src"));
        assert!(source.contains(code), "{form:?}: {printed}\n{source}");
    }
}

const OPENAPI: &[Form] = &[Form::OpenApi, Form::Split];
const SWAGGER: &[Form] = &[Form::Swagger, Form::SplitSwagger];

fn post(media_type: &str, schema: &str) -> String {
    let content = format!("{{ {media_type}: {{ schema: {schema} }} }}");
    format!("/a: {{ post: {{ requestBody: {{ content: {content} }}, {DONE} }} }}")
}

fn get(status: &str, media_type: &str, schema: &str) -> String {
    let response =
        format!("{{ description: A., content: {{ {media_type}: {{ schema: {schema} }} }} }}");
    format!("/a: {{ get: {{ responses: {{ '{status}': {response} }} }} }}")
}

fn swagger_get(status: &str, media_type: &str, schema: &str) -> String {
    let responses = format!("{{ '{status}': {{ description: A., schema: {schema} }} }}");
    format!("/a: {{ get: {{ produces: [{media_type}], responses: {responses} }} }}")
}

#[test]
fn an_upload_gets_a_file_part() {
    let part = "= bytes(";
    for media_type in ["application/json", "application/x-www-form-urlencoded"] {
        check(OPENAPI, &post(media_type, "{ $ref: 'SCHEMAS/Upload' }"), "CP1582", part);
    }
    for file in [
        "{ type: object }",
        "{ $ref: 'SCHEMAS/Disposition' }",
        "{ type: array, items: { type: object } }",
    ] {
        let form =
            format!("{{ properties: {{ meta: {{ $ref: 'SCHEMAS/Item' }}, scan: {file} }} }}");
        check(OPENAPI, &post("multipart/form-data", &form), "part `scan` can't hold one", part);
    }
    let form = "{ properties: { meta: { type: object }, file: { type: string } } }";
    check(OPENAPI, &post("multipart/form-data", form), "part `file` can't hold one", part);

    for (media_type, parameter) in [
        ("application/json", "{ name: body, in: body, schema: { $ref: 'SCHEMAS/Upload' } }"),
        ("multipart/form-data", "{ name: scan, in: formData, type: object }"),
    ] {
        let operation = format!("consumes: [{media_type}], parameters: [{parameter}], {DONE}");
        check(SWAGGER, &format!("/a: {{ post: {{ {operation} }} }}"), "CP1582", part);
    }
}

#[test]
fn a_discriminator_gets_its_values() {
    let json = "application/json";
    let parent = "{ $ref: 'SCHEMAS/Payment' }";
    let union = "{ oneOf: [{ $ref: 'SCHEMAS/Card' }, { $ref: 'SCHEMAS/Cash' }] }";
    check(OPENAPI, &get("200", json, union), "CP1169", "\"cash\"");
    check(&[Form::OpenApi], &get("200", json, parent), "CP1169", "\"cash\"");
    check(&[Form::Swagger], &swagger_get("200", json, parent), "CP1169", "\"cash\"");

    // An overlay can't reach another file, so the output says where to make the change.
    let printed = run(&project("unmapped-split", Form::Split, &get("200", json, parent)), INIT, 0);
    assert!(printed.contains("CP1169") && printed.contains("at schemas.yaml:7:"), "{printed}");
}

#[test]
fn a_stream_gets_the_type_of_its_items() {
    let events = "text/event-stream";
    let items = "Events<types::Item>";
    for (schema, warning) in [
        ("{ $ref: 'SCHEMAS/Wrapper' }", "CP1583"),
        ("{ type: array, items: { $ref: 'SCHEMAS/Wrapper' } }", "CP1583"),
        ("{ properties: { name: { type: string }, data: { $ref: 'SCHEMAS/Item' } } }", "CP1583"),
        ("{ type: array, items: { $ref: 'SCHEMAS/Item' } }", "CP2932"),
    ] {
        check(OPENAPI, &get("200", events, schema), warning, items);
        check(SWAGGER, &swagger_get("200", events, schema), warning, items);
    }

    let lines = get("200", "application/jsonl", "{ type: array, items: { $ref: 'SCHEMAS/Item' } }");
    check(OPENAPI, &lines, "CP2932", "Lines<types::Item>");

    let kind = |name: &str, data: &str| {
        format!("{{ properties: {{ event: {{ enum: [{name}] }}, data: {data} }} }}")
    };
    let kinds = [kind("item", "{ $ref: 'SCHEMAS/Item' }"), kind("count", "{ type: integer }")];
    let named = format!("{{ type: array, items: {{ oneOf: [{}] }} }}", kinds.join(", "));
    check(OPENAPI, &get("200", events, &named), "CP1583", "Count(i64)");
}

#[test]
fn an_operation_with_only_an_error_gets_a_success() {
    let paths = |error: &str| {
        let other = format!("{{ '204': {{ description: Done. }}, default: {error} }}");
        format!(
            "/a: {{ get: {{ responses: {{ default: {error} }} }}, delete: {{ responses: {other} }} }}"
        )
    };
    let schema = "schema: { $ref: 'SCHEMAS/Item' }";
    let error = format!("{{ description: A., content: {{ application/json: {{ {schema} }} }} }}");
    check(OPENAPI, &paths(&error), "CP1584", "Success");
    check(SWAGGER, &paths(&format!("{{ description: A., {schema} }}")), "CP1584", "Success");
}

#[test]
fn a_number_gets_its_type() {
    for (format, field) in [("int32", "count: Option<i32>"), ("double", "count: Option<f64>")] {
        let schema =
            format!("{{ properties: {{ count: {{ format: {format}, pattern: '^[0-9]+$' }} }} }}");
        check(&[Form::OpenApi], &get("200", "application/json", &schema), "CP2933", field);
    }
}

#[test]
fn a_nullable_object_in_a_request_takes_any_value() {
    let schema = "{ properties: { nickname: { type: object, nullable: true } } }";
    check(OPENAPI, &post("application/json", schema), "CP2935", "with_nickname(nickname: Json)");
}

#[test]
fn a_reference_to_a_section_is_replaced_by_all_its_entries() {
    let schemes =
        "{ bearer: { type: http, scheme: bearer }, basic: { type: http, scheme: basic } }";
    let paths = format!(
        "{{ /a: {{ get: {{ security: [{{ bearer: [] }}], {DONE} }}, \
         put: {{ security: [{{ basic: [] }}], {DONE} }} }} }}"
    );
    let rows = [
        ("{ securitySchemes: { $ref: part.yaml } }", schemes.to_owned()),
        ("{ $ref: part.yaml }", format!("securitySchemes: {schemes}")),
    ];
    for (components, part) in rows {
        let root = package("misdescribed-sections");
        let head = "openapi: 3.0.3\ninfo: { title: Shop, version: 1.0.0 }";
        let document = format!("{head}\npaths: {paths}\ncomponents: {components}");
        fs::write(root.join("openapi.yaml"), document).unwrap();
        fs::write(root.join("part.yaml"), part).unwrap();

        let printed = run(&root, &format!("{INIT} --dry-run"), 0);
        let actions: Vec<&str> = printed.lines().filter(|line| line.starts_with("  - ")).collect();
        let overlay = format!("overlay: 1.1.0\nactions:\n{}", actions.join("\n"));
        fs::write(root.join("overlay.yaml"), overlay).unwrap();
        let after = run(&root, &format!("{INIT} --overlay overlay.yaml"), 0);
        let is_whole = after.contains("2 of 2 operations") && !after.contains("CP");
        assert!(is_whole, "{printed}\n{after}");
    }
}

#[test]
fn repeated_ids_name_their_key_and_a_list_setter_warns_of_empty_lists() {
    let list = |name: &str, is_required: bool| {
        format!("{{ name: {name}, in: query, required: {is_required}, schema: {{ type: array }} }}")
    };
    let parameters = format!("[{}, {}]", list("tag", false), list("id", true));
    let item = format!("{{ get: {{ operationId: list, parameters: {parameters}, {DONE} }} }}");
    let root = project("misdescribed-ids", Form::OpenApi, &format!("/a: {item}, /v1/a: {item}"));

    let printed = run(&root, INIT, 0);
    assert!(printed.contains("add `keep-repeated-ids = \"/\"`"), "{printed}");
    let source = source_text(&root.join("api/src"));
    assert!(source.contains("An empty list is sent as `tag=`"), "{source}");
    assert!(!source.contains("sent as `id=`"), "{source}");
}

#[test]
fn form_parameters_move_into_the_body() {
    let title = "{ name: title, in: formData, required: true, schema: { type: string } }";
    let pages = "{ name: pages, in: formData, type: integer }";
    let form = "{ multipart/form-data: { schema: { $ref: 'SCHEMAS/Upload' } } }";
    for body in [String::new(), format!("requestBody: {{ content: {form} }},")] {
        let paths = format!("/a: {{ post: {{ parameters: [{title}, {pages}], {body} {DONE} }} }}");
        check(OPENAPI, &paths, "CP1501", "pub title: String");
    }
}

#[test]
fn a_query_template_leaves_the_path() {
    let paths = format!("'/devices{{?page,text}}': {{ delete: {{ {DONE} }} }}");
    check(&[Form::OpenApi, Form::Swagger], &paths, "CP1512", "\"/devices\"");
}

#[test]
fn comma_lists_are_mentioned_for_swagger() {
    let paths = |format: &str| {
        let list = format!("name: tag, in: query, type: array, items: {{ type: string }}{format}");
        format!("/a: {{ delete: {{ parameters: [{{ {list} }}], {DONE} }} }}")
    };
    for format in ["", ", collectionFormat: csv"] {
        check(
            &[Form::Swagger],
            &paths(format),
            "joins query lists with commas",
            "query(\"tag\").array(&Kind::Text) =>",
        );
    }
}

#[test]
fn a_string_under_a_range_only_may_be_a_file() {
    let root = project("possible-file", Form::OpenApi, &get("200", "'*/*'", "{ type: string }"));
    let printed = run(&root, INIT, 0);
    assert!(printed.contains("strings that may be files: `GET /a`"), "{printed}");
}
