//! An overlay from one run removes the differences from the next one.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use counterpart_build::{Build, DocumentInput, Sides};
use counterpart_conform::http::{Client, Document, Format, Overlay, Plan, Report, WrittenOverlay};
use serde_json::{Value, json};

use crate::support::{Received, Reply, all, complaints, document, listen};

const TOKEN: &str = "sesame";
pub(crate) const OUTPUT: &str = "observed.yaml";
pub(crate) const DOCUMENT: &str = "openapi.yaml";

const PATHS: &str = "info: { title: Pets, version: 1.0.0 }
paths:
  /pets: { get: { responses: &listed { '200': &pets { $ref: '#/RESPONSES/Pets' } } } }
  /cats: { get: { responses: &sought { '200': *pets, '404': { $ref: '#/RESPONSES/Missing' } } } }
  /dogs: { get: { responses: *sought } }
  /mice: { get: { responses: *sought } }
  /fish: { get: { responses: *sought } }
  /orders: { get: { responses: *listed } }
  /adoptions: { get: { responses: *listed } }
  /faults: { get: { responses: *listed } }";

const SCHEMAS: &str = r"{
    Pet: { type: object, required: [name, kind], properties: {
      name: { type: string }, kind: { type: string, enum: [cat, dog] }, owner: { $ref: '#/SCHEMAS/Owner' },
      'it''s \': { type: string } } },
    Owner: { type: object, properties: { name: { type: string } } } }";

const LIST: &str = "schema: { type: array, items: { $ref: '#/SCHEMAS/Pet' } }";

fn swagger() -> String {
    let responses =
        format!("{{ Pets: {{ description: Pets, {LIST} }}, Missing: {{ description: Missing }} }}");
    format!(
        "swagger: '2.0'\nproduces: [application/json]\n{PATHS}\nresponses: {responses}\ndefinitions: {SCHEMAS}\n"
    )
    .replace("RESPONSES", "responses")
    .replace("SCHEMAS", "definitions")
}

fn components() -> String {
    let pets = format!("{{ description: Pets, content: {{ application/json: {{ {LIST} }} }} }}");
    format!(
        "components:\n  responses: {{ Pets: {pets}, Missing: {{ description: Missing }} }}\n  schemas: {SCHEMAS}\n"
    )
    .replace("SCHEMAS", "components/schemas")
}

fn openapi(version: &str) -> String {
    format!(
        "openapi: {version}\n{}\n{}",
        PATHS.replace("RESPONSES", "components/responses"),
        components()
    )
}

fn pets(request: &Received) -> Reply {
    match request.segments()[..] {
        _ if request.method != "GET" => Reply::empty(405).with("Allow", "GET"),
        ["pets"] => {
            let rex = json!({ "name": "Rex", "kind": "a: \"b\"\n#", r"it's \": null });
            Reply::json(200, &json!([rex, { "kind": "yes", "owner": null }, { "kind": null }]))
        }
        ["cats"] => Reply::json(404, &json!({ "message": "No cat of Ann" })),
        ["dogs"] => Reply::json(404, &json!({ "message": "No dog", "errors": ["Rex has left"] })),
        ["fish"] => Reply::text(404, "No fish"),
        ["orders"] => {
            Reply::json(409, &json!({ "message": "Closed", "ann@example.com": 1, TOKEN: 2 }))
        }
        ["adoptions"] => Reply::json(201, &json!([])),
        ["ping"] => Reply::empty(200),
        ["faults"] => Reply::json(500, &json!({ "trace": "main.go" })),
        _ => Reply::empty(404),
    }
}

fn pet_shop(name: &str, document: &str) -> Project {
    Project::new(name, document, pets).after_success(|request| match request.segments()[..] {
        ["cats" | "dogs" | "mice" | "fish" | "orders"] => Reply::json(200, &json!([])),
        _ => pets(request),
    })
}

/// A folder with a document, and its server.
pub(crate) struct Project {
    pub(crate) folder: PathBuf,
    url: String,
    /// The server that each run calls first. See [`after_success`](Self::after_success).
    successful_url: Option<String>,
}

pub(crate) struct Run {
    /// The responses that differ from the document.
    differences: Vec<String>,
    pub(crate) written: WrittenOverlay,
}

impl Project {
    pub(crate) fn new(
        name: &str,
        document: &str,
        respond: impl FnMut(&Received) -> Reply + Send + 'static,
    ) -> Self {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("overlays").join(name);
        // It only exists after an earlier run of the tests.
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder).unwrap();
        let project = Self { folder, url: listen(respond), successful_url: None };
        project.write(DOCUMENT, document);
        project
    }

    /// Lets the operations succeed before each run, as an earlier `--value` would. Otherwise, an
    /// operation that only responds with errors gets no action.
    pub(crate) fn after_success(self, respond: fn(&Received) -> Reply) -> Self {
        Self { successful_url: Some(listen(respond)), ..self }
    }

    fn write(&self, file: &str, text: &str) {
        fs::write(self.folder.join(file), text).unwrap();
    }

    pub(crate) fn read(&self, file: &str) -> String {
        fs::read_to_string(self.folder.join(file)).unwrap()
    }

    fn try_run(&self, overlays: &[&str], output: &str) -> Result<Run, String> {
        let path = self.folder.join(DOCUMENT);
        let overlays: Vec<PathBuf> = overlays.iter().map(|file| self.folder.join(file)).collect();
        let (document, hints) = Document::open(DocumentInput::new(&path).overlays(&overlays))?;
        assert_eq!(document.skipped, [""; 0]);
        let overlay = Overlay::open(&self.folder.join(output), &hints, &overlays)?;
        let plan = Plan::new(all()).hints(hints).record(&overlay);
        let check = |url: &str| {
            let headers = vec![("Authorization".to_owned(), format!("Bearer {TOKEN}"))];
            let client = Client::new(url, headers, Duration::from_mins(1)).unwrap();
            let mut report = Report::new(Format::Json);
            plan.check_server(&client, &document, &mut report).unwrap();
            report
        };
        if let Some(url) = &self.successful_url {
            check(url);
        }
        let report = check(&self.url);
        let signs = [" response, ", " response has ", " response is ", "is not declared"];
        let complaints = complaints(&report);
        // A server's crate refuses an overlay that causes any of these warnings.
        assert!(!complaints.contains("warn document"), "{complaints}");
        let differences =
            complaints.lines().filter(|line| signs.iter().any(|sign| line.contains(sign)));
        Ok(Run { differences: differences.map(str::to_owned).collect(), written: overlay.write()? })
    }

    pub(crate) fn run(&self, overlays: &[&str], output: &str) -> Run {
        self.try_run(overlays, output).unwrap()
    }

    /// Returns the first run.
    fn round_trip(&self) -> Run {
        let first = self.run(&[], OUTPUT);
        assert_ne!(first.differences, [""; 0]);
        assert_eq!(first.written.omissions, [""; 0]);
        self.assert_is_corrected(&[OUTPUT]);
        first
    }

    pub(crate) fn assert_is_corrected(&self, overlays: &[&str]) {
        self.write("rest.yaml", "");
        let run = self.run(overlays, "rest.yaml");
        assert_eq!(run.differences, [""; 0], "{}", self.read(overlays.last().unwrap()));
        assert_eq!(run.written.actions, 0, "{}", self.read("rest.yaml"));
    }
}

/// A document whose only operation is `GET /value`, with this schema for the status 200.
fn document_with(schema: &Value, schemas: &Value) -> String {
    let response = json!({ "description": "A value.", "content": { "application/json": { "schema": schema } } });
    let paths = json!({ "/value": { "get": { "responses": { "200": response } } } });
    let info = json!({ "title": "Values", "version": "1.0.0" });
    json!({ "openapi": "3.1.0", "info": info, "paths": paths, "components": { "schemas": schemas } }).to_string()
}

fn constant(status: u16, body: Value) -> impl FnMut(&Received) -> Reply + Send + 'static {
    move |request| {
        if request.target == "/value" { Reply::json(status, &body) } else { Reply::empty(404) }
    }
}

#[test]
fn the_overlay_has_each_difference_once_and_neither_data_nor_server_errors() {
    let project = pet_shop("text", &swagger());
    project.run(&[], OUTPUT);
    assert_eq!(project.read(OUTPUT).split_once('\n').unwrap().1, include_str!("observed.yaml"));
}

#[test]
fn a_document_of_each_version_is_corrected_and_gives_a_client_with_typed_errors() {
    for (name, document) in
        [("2.0", swagger()), ("3.0", openapi("3.0.3")), ("3.1", openapi("3.1.0"))]
    {
        let project = pet_shop(name, &document);
        project.round_trip();
        let build = Build::new(project.folder.join(DOCUMENT)).overlay(project.folder.join(OUTPUT));
        let product = build.sides(Sides::Client).generate(&mut |_| ()).unwrap().into_product();
        let code: String = product.files.iter().map(|file| file.text.as_str()).collect();
        for expected in ["409 Conflict(types::ObservedConflict)", "pub message: Option<String>"] {
            assert!(code.contains(expected), "{name}: {code}");
        }
    }
}

#[test]
fn each_way_to_write_a_schema_can_get_null() {
    let tag = json!({ "$ref": "#/components/schemas/Tag" });
    let properties = json!({
        "list": { "type": ["string", "integer"] },
        "constant": { "type": "string", "const": "a" },
        "all": { "allOf": [tag] },
        "one": { "oneOf": [tag, { "type": "string" }] },
        "untyped": { "properties": { "a": {} } },
        "items": { "type": "array", "items": tag },
        "map": { "type": "object", "additionalProperties": { "type": "string" } },
        "allowed": { "anyOf": [tag, { "type": "null" }] },
    });
    let body = json!({
        "list": null, "constant": null, "all": null, "one": null, "untyped": null, "items": [null],
        "map": { "ann": null }, "allowed": null,
    });
    let schemas =
        json!({ "Tag": { "type": "object", "properties": { "name": { "type": "string" } } } });
    let document = document_with(&json!({ "type": "object", "properties": properties }), &schemas);
    let project = Project::new("nulls", &document, constant(200, body));
    project.round_trip();
    let overlay = project.read(OUTPUT);
    assert!(
        ["allowed", "ann", "schemas.Tag"].iter().all(|text| !overlay.contains(text)),
        "{overlay}"
    );
}

#[test]
fn only_the_variant_of_a_value_changes() {
    let variant = |kind: &str| {
        let properties = json!({ "kind": { "const": kind }, "name": { "type": "string" } });
        json!({ "type": "object", "required": ["kind"], "properties": properties })
    };
    let union = json!({ "oneOf": [{ "$ref": "#/components/schemas/Cat" }, { "$ref": "#/components/schemas/Dog" }] });
    let document = document_with(&union, &json!({ "Cat": variant("cat"), "Dog": variant("dog") }));
    let project =
        Project::new("union", &document, constant(200, json!({ "kind": "dog", "name": null })));
    let written = project.round_trip().written;
    assert_eq!(written.repairs.len(), 1);
    // Overlay 1.1 forbids an update that replaces a string with a list.
    assert!(project.read(OUTPUT).contains("Dog.properties.name.type\""), "{written:?}");
}

#[test]
fn data_does_not_become_values_of_an_enum() {
    let document =
        document_with(&json!({ "type": "array", "items": { "enum": ["a", "b"] } }), &json!({}));
    let many: Value = (0..1000).map(|number| format!("user{number}")).collect();
    for (name, body, omissions) in
        [("private", json!([TOKEN, "x".repeat(65)]), 1), ("many", many, 1)]
    {
        let written = Project::new(name, &document, constant(200, body)).run(&[], OUTPUT).written;
        assert_eq!((written.actions, written.omissions.len()), (0, omissions), "{name}");
    }
}

#[test]
fn the_names_in_a_map_are_not_taken_for_properties() {
    let wide: Value = ('a'..='z')
        .flat_map(|c| [format!("ann{c}"), format!("bob{c}")])
        .map(|name| (name, 1))
        .collect();
    let body = json!({
        "byId": { "ann": 1, "4711": 2 }, "byName": [{ "ann": 1 }, { "bob": 2 }], "wide": wide, "error": { "code": 1 },
    });
    let project = Project::new("maps", &document_with(&json!({}), &json!({})), constant(409, body))
        .after_success(|_| Reply::json(200, &json!({})));
    project.round_trip();
    let overlay = project.read(OUTPUT);
    assert!(overlay.contains("code: { type: integer }") && !overlay.contains("ann"), "{overlay}");
}

#[test]
fn a_response_that_also_describes_success_gets_no_error_body() {
    let document =
        openapi("3.1.0").replace(
            "  /faults:",
            "  /ping: { get: { responses: { '200': { $ref: '#/components/responses/Missing' } } } }\n  /faults:",
        );
    pet_shop("success", &document).round_trip();
}

#[test]
fn differences_in_other_files_are_listed_unless_a_copy_corrects_them() {
    let document = format!(
        "openapi: 3.1.0\n{}\n",
        PATHS.replace("#/RESPONSES", "common.yaml#/components/responses")
    );
    let project = pet_shop("files", &document);
    project.write("common.yaml", &components());
    let omissions = project.run(&[], OUTPUT).written.omissions;
    let expected = "GET /pets responds without name, but `common.yaml#/components/schemas/Pet` is \
                    not in the root document";
    assert!(omissions.len() == 5 && omissions.contains(&expected.to_owned()), "{omissions:?}");
    let rest = project.run(&[OUTPUT], "rest.yaml");
    assert!(
        rest.differences.iter().all(|line| line.contains("the 200 response")),
        "{:?}",
        rest.differences
    );
    assert_eq!(rest.written.actions, 0);
}

#[test]
fn an_overlay_that_is_input_and_output_keeps_its_text() {
    // The new actions have to build on this one, which removes a response.
    let target = "$.paths['/cats'].get.responses['404']";
    let action = json!({ "target": target, "remove": true });
    let files = [
        (
            "block.yaml",
            format!("# Mine\noverlay: 1.0.0\nactions:\n- target: {target} # Why\n  remove: true"),
        ),
        ("middle.yaml", format!("actions:\n    - {action}\noverlay: 1.0.0 # Mine\n")),
        ("empty.yaml", "# Mine\noverlay: 1.0.0\nactions: [ ]\n".to_owned()),
        ("flow.json", format!("{{\"overlay\": \"1.0.0\", \"actions\": [{action}]}}")),
    ];
    let project = pet_shop("extended", &swagger());
    for (file, before) in files {
        project.write(file, &before);
        project.run(&[file], file);
        project.assert_is_corrected(&[file]);
        let after = project.read(file);
        let kept = before.bytes().zip(after.bytes()).take_while(|(old, new)| old == new).count();
        assert!(after.ends_with(&before[kept..]), "{after}");
    }
}

#[test]
fn no_file_is_replaced() {
    let project = pet_shop("replaced", &swagger());
    project.run(&[], OUTPUT);
    let first = project.read(OUTPUT);
    project.write("later.yaml", "overlay: 1.0.0\nactions: []\n");
    let error = |overlays: &[&str], output: &str| project.try_run(overlays, output).err().unwrap();
    assert!(error(&[], OUTPUT).contains("refusing to overwrite"));
    assert!(error(&[], DOCUMENT).contains("refusing to overwrite"));
    assert!(error(&[OUTPUT, "later.yaml"], OUTPUT).contains("must be the last overlay"));
    assert!(error(&[], "new.json").contains("are written as YAML"));
    assert_eq!([project.read(OUTPUT), project.read(DOCUMENT)], [first, swagger()]);
}

#[test]
fn an_error_body_of_another_type_makes_a_union() {
    let text = json!({ "type": "string" });
    let swagger = json!({ "description": "Bad.", "schema": text });
    let openapi =
        json!({ "description": "Bad.", "content": { "application/json": { "schema": text } } });

    for (key, version, error) in [
        ("swagger", "2.0", swagger),
        ("openapi", "3.0.3", openapi.clone()),
        ("openapi", "3.1.0", openapi),
    ] {
        let responses = json!({ "204": { "description": "Done." }, "400": error });
        let paths = json!({ "/value": { "get": { "responses": responses } } });
        let info = json!({ "title": "Values", "version": "1.0.0" });
        let document = json!({ key: version, "info": info, "paths": paths }).to_string();

        let name = format!("union-{version}");
        let project = Project::new(&name, &document, constant(400, json!({ "code": 400 })))
            .after_success(|_| Reply::empty(204));
        project.round_trip();
        assert!(project.read(OUTPUT).contains("ObservedBadRequest"), "{}", project.read(OUTPUT));

        // The declared type is still valid.
        let project = Project { url: listen(constant(400, json!("Wrong."))), ..project };
        project.assert_is_corrected(&[OUTPUT]);
    }
}

#[test]
fn a_difference_without_an_action_is_listed() {
    let name = json!({ "type": "string", "maxLength": 3 });
    let schema = json!({ "type": "object", "properties": { "age": name, "name": name } });
    let cases = [
        (json!("text"), "responds with a value of type string, but `openapi.yaml#/paths/"),
        (json!({ "age": null, "name": 7 }), "responds with a value of type integer"),
        (json!({ "name": "Alexander" }), "`/name` must"),
    ];
    for (body, expected) in cases {
        let project =
            Project::new("omitted", &document_with(&schema, &json!({})), constant(200, body));
        let written = project.run(&[], OUTPUT).written;
        let listed = [written.omissions, written.harmless].concat();
        assert!(matches!(&listed[..], [only] if only.contains(expected)), "{listed:?}");
    }
}

#[test]
fn the_schema_of_an_error_is_named_after_its_status_or_operation() {
    let responses = json!({ "204": { "description": "Done." } });
    let get = |name: &str| json!({ "get": { "operationId": name, "responses": responses } });
    let paths = json!({ "/a": get("getAuthor"), "/b": get("addBook"), "/c": get("addTag") });
    let project = Project::new("names", &document(&paths), |request| match &*request.target {
        "/a" => Reply::json(404, &json!({ "detail": "No." })),
        "/b" => Reply::json(400, &json!({ "detail": "No.", "price": ["Too low."] })),
        "/c" => Reply::json(400, &json!({ "detail": "No." })),
        _ => Reply::empty(404),
    });
    let project = project.after_success(|_| Reply::empty(204));
    project.round_trip();

    let overlay = project.read(OUTPUT);
    for name in ["ObservedNotFound", "ObservedAddTagBadRequest"] {
        let schema =
            format!("{name}: {{ type: object, properties: {{ detail: {{ type: string }} }} }}");
        assert!(overlay.contains(&schema), "{overlay}");
    }
    assert!(overlay.contains("ObservedAddBookBadRequest:"), "{overlay}");
}

#[test]
fn an_envelope_is_added_around_the_schema() {
    let body = json!({ "4711": "t", "result": { "data": { "label": "north" } } });
    for required in [json!([]), json!(["label"])] {
        let locker =
            json!({ "required": required, "properties": { "label": { "type": "string" } } });
        let reference = json!({ "$ref": "#/components/schemas/Locker" });
        let document = document_with(&reference, &json!({ "Locker": locker }));
        let project = Project::new("envelope", &document, constant(200, body.clone()));
        assert_eq!(project.round_trip().written.actions, 2);
    }
}

#[test]
fn an_envelope_that_cannot_be_added_is_named() {
    let document =
        document_with(&json!({ "properties": { "label": { "type": "string" } } }), &json!({}));
    for (body, reason) in [
        (json!({ "message": "Gone" }), "no nested object has them either"),
        (
            json!({ "ann@example.com": { "label": "a" } }),
            "an envelope, but its property's name may be data",
        ),
    ] {
        let written =
            Project::new("no-envelope", &document, constant(200, body)).run(&[], OUTPUT).written;
        assert_eq!(written.actions, 0);
        assert!(written.omissions.concat().ends_with(reason), "{written:?}");
    }
}
