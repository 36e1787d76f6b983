//! Generated crates compile without warnings. `cargo xtask soak` also compiles them with only the
//! feature `client`, and with only `server`.

use std::path::Path;

use counterpart_build::diagnostic::render;
use counterpart_build::write::File;
use counterpart_build::{Build, Layout, Membership, Package, Runtime, RustType, Severity};
use counterpart_test_support::cargo::check;
use counterpart_test_support::components::slow_tests;
use counterpart_test_support::dependencies::{dev_manifest_table, reusing_cargo};
use counterpart_test_support::random::sample_or_all;
use counterpart_test_support::root;

use crate::seeded::Seeded;

/// Constructs of schemas, parameters and bodies.
const SHAPES: &str = r#"
openapi: 3.1.0
info: { title: Shapes, version: 1.0.0, description: 'Every construct. See [the docs](https://docs.example/a).' }
servers: [{ url: 'https://{region}.example', variables: { region: { default: eu } } }]
components:
  securitySchemes:
    bearer: { type: http, scheme: bearer }
    login: { type: http, scheme: basic }
    key: { type: apiKey, in: header, name: X-Key }
  schemas:
    Slug: { type: string, maxLength: 8, pattern: '^[a-z\d-]+$' }
    Twice: { type: string, allOf: [{ pattern: '^[a-z\d-]+$' }, { pattern: '^x' }] }
    Id: { type: string, format: uuid, not: { const: 00000000-0000-0000-0000-000000000000 } }
    Mail: { type: string, format: email }
    Percent: { type: integer, minimum: 0, maximum: 100 }
    Level: { type: integer, enum: [-1, 10] }
    Retry: { enum: [false, always, 3] }
    Order: { type: string, enum: [asc, desc, ''] }
    Vec: { type: object }
    Json: { type: object, required: [any], properties: { any: { type: array, items: {} } } }
    Names: { type: array, items: { type: string } }
    Pair: { type: array, prefixItems: [{ type: integer }, { type: string }], items: { type: string }, minItems: 1 }
    Whole:
      type: object
      required: [id, parent, kind, token, type, place]
      additionalProperties: false
      maxProperties: 40
      properties:
        id: { $ref: '#/components/schemas/Id' }
        parent: { type: [string, 'null'] }
        kind: { const: whole }
        token: { type: string, format: password, deprecated: true }
        type: { type: string }
        count: { type: [integer, 'null'], minimum: 0, maximum: 10 }
        limit: { type: integer, minimum: 1, maximum: 200, default: 50 }
        order: { $ref: '#/components/schemas/Order', default: desc }
        label: { type: string, default: none }
        tags: { type: array, maxItems: 9, uniqueItems: true, items: { type: string, minLength: 1, maxLength: 5 } }
        price: { type: number, exclusiveMinimum: 0, multipleOf: 0.01 }
        ratio: { type: number, format: float, maximum: 1 }
        at: { type: string, format: date-time, maxLength: 20 }
        link: { type: string, format: uri-reference, maxLength: 99 }
        hosts: { type: object, propertyNames: { format: hostname, pattern: '^[a-z]' }, additionalProperties: { type: integer, maximum: 5 } }
        settings: { type: object, additionalProperties: true }
        few: { type: object, maxProperties: 4, additionalProperties: { type: string } }
        place: { type: array, prefixItems: [{ type: number }, { type: number }], items: false, minItems: 2 }
        child: { $ref: '#/components/schemas/Whole' }
    Open: { type: object, properties: { id: { type: string } }, additionalProperties: { type: string, maxLength: 9 } }
    Patterned:
      type: object
      properties: { id: { type: string } }
      patternProperties: { '^x-': { type: integer } }
      additionalProperties: false
    Ruled:
      type: object
      properties: { a: { type: string }, b: { type: string }, list: { type: array, items: { type: integer } } }
      anyOf: [{ required: [a] }, { required: [b] }]
      dependentRequired: { a: [b] }
      if: { properties: { a: { const: x } }, required: [a] }
      then: { properties: { b: { minLength: 3, pattern: '^(a, b|[(<"]{1,40})$' }, list: { contains: { const: 1 }, maxContains: 2 } } }
      else: { not: { required: [list] } }
    Git: { type: object, required: [kind, url], properties: { kind: { const: git }, url: { type: string } } }
    Tar: { type: object, required: [kind, size], properties: { kind: { type: string, enum: [tar, archive] }, size: { type: integer } } }
    Source:
      oneOf: [{ $ref: '#/components/schemas/Git' }, { $ref: '#/components/schemas/Tar' }]
      discriminator: { propertyName: kind, mapping: { git: '#/components/schemas/Git', tar: '#/components/schemas/Tar', archive: '#/components/schemas/Tar' } }
    Key: { oneOf: [{ type: integer, maximum: 10 }, { type: string, maxLength: 4 }] }
    Error: { type: object, required: [message], properties: { message: { type: string } } }
    Everything:
      type: object
      properties:
        a: { $ref: '#/components/schemas/Slug' }
        b: { $ref: '#/components/schemas/Twice' }
        c: { $ref: '#/components/schemas/Mail' }
        d: { $ref: '#/components/schemas/Percent' }
        e: { $ref: '#/components/schemas/Level' }
        f: { $ref: '#/components/schemas/Retry' }
        g: { $ref: '#/components/schemas/Vec' }
        h: { $ref: '#/components/schemas/Json' }
        i: { $ref: '#/components/schemas/Names' }
        j: { $ref: '#/components/schemas/Pair' }
        k: { $ref: '#/components/schemas/Whole' }
        l: { $ref: '#/components/schemas/Open' }
        m: { $ref: '#/components/schemas/Patterned' }
        n: { $ref: '#/components/schemas/Ruled' }
        o: { $ref: '#/components/schemas/Source' }
        p: { $ref: '#/components/schemas/Key' }
paths:
  /shapes/{id}/everything-that-can-be-in-a-request-of-an-operation/{labels}:
    post:
      operationId: makeShapeWithAnExtraordinarilyLongNameThatFitsOnNoLine
      security: [{ bearer: [] }, { key: [], login: [] }]
      parameters:
        - { name: id, in: path, required: true, schema: { type: string } }
        - { name: labels, in: path, required: true, style: matrix, explode: true, schema: { type: array, items: { type: integer } } }
        - { name: ids, in: query, style: pipeDelimited, explode: false, schema: { type: array, items: { type: integer } } }
        - { name: filter, in: query, style: deepObject, schema: { type: object, properties: { n: { type: integer }, name: { type: string } } } }
        - { name: q, in: query, required: true, content: { application/json: { schema: { $ref: '#/components/schemas/Error' } } } }
        - { name: when, in: query, schema: { oneOf: [{ type: string, enum: [all] }, { type: number }, { type: array, items: { type: integer } }] } }
        - { name: If-Match, in: header, deprecated: true, schema: { type: string } }
        - { name: session, in: cookie, required: true, schema: { type: string, format: password } }
      requestBody:
        required: true
        content:
          application/json: { schema: { $ref: '#/components/schemas/Everything' } }
          application/x-www-form-urlencoded: { schema: { type: object, properties: { age: { type: integer }, tags: { type: array, items: { type: integer } } } } }
          text/plain: { schema: { type: integer, maximum: 9 } }
          image/*: {}
          multipart/form-data:
            schema: { type: object, required: [meta], properties: { meta: { $ref: '#/components/schemas/Error' }, tag: { type: array, items: { type: string } }, file: { type: string, contentMediaType: image/png } } }
          application/jsonl: { schema: { $ref: '#/components/schemas/Error' } }
      responses:
        '201':
          description: Made.
          headers: { Location: { required: true, schema: { type: string, format: uri-reference } }, X-Count: { schema: { type: integer } } }
          content: { application/json: { schema: { $ref: '#/components/schemas/Everything' } } }
        '204': { description: Nothing to make. }
        '206': { description: A part., content: { '*/*': {} } }
        2XX: { description: Something else., content: { application/json: { schema: { $ref: '#/components/schemas/Error' } } } }
        '404': { description: No such shape., content: { application/json: { schema: { $ref: '#/components/schemas/Error' } } } }
        '410': { description: Gone. }
        4XX: { description: Wrong., content: { application/json: { schema: { $ref: '#/components/schemas/Error' } } } }
        default: { description: Failed., content: { application/json: { schema: { $ref: '#/components/schemas/Error' } } } }
"#;

/// Two operations that no request tells apart: only clients have the second one.
const FILES: &str = "
openapi: 3.1.0
info: { title: Files, version: 1.0.0 }
tags: [{ name: links }, { name: files }]
components:
  securitySchemes: { bearer: { type: http, scheme: bearer } }
  schemas:
    File: { type: object, required: [name], properties: { name: { type: string }, link: { type: string } } }
    Link: { type: object, required: [name, link], properties: { name: { type: string }, link: { type: string } } }
paths:
  /files/{id}:
    put:
      operationId: putFile
      tags: [files]
      parameters: [{ name: id, in: path, required: true, schema: { type: string } }]
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/File' } } } }
      responses:
        '200': { description: Stored., content: { application/json: { schema: { $ref: '#/components/schemas/File' } } } }
        '404': { description: No such file. }
  /files/{id}#share:
    put:
      operationId: shareFile
      tags: [links]
      security: [{ bearer: [] }]
      parameters:
        - { name: id, in: path, required: true, schema: { type: string } }
        - { name: fields, in: query, required: true, schema: { type: string } }
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/Link' } } } }
      responses:
        '200': { description: Shared., content: { application/json: { schema: { $ref: '#/components/schemas/File' } } } }
        '404': { description: No such file. }
";

/// Sends a request that only clients know to the handler that serves it.
const FILES_TEST: &str = r#"
use counterpart::server::Call;
use construct_files::client::Client;
use construct_files::operations::*;
use construct_files::server::{Files, Router};
use construct_files::types::{File, Link};

struct Shelf;

impl Files for Shelf {
    async fn put_file(&self, _: Call, request: PutFileRequest) -> PutFileResult {
        assert_eq!(request.id, "7");
        Ok(request.body)
    }
}

#[tokio::test]
async fn a_server_handles_an_operation_that_only_clients_have() {
    let client = Client::new(Router { files: Shelf }.into_service());
    let body = Link { name: "a".to_owned(), link: "b".to_owned() };
    let request = ShareFileRequest { id: "7".to_owned(), fields: "link".to_owned(), body };
    let file = client.call(request).await.unwrap();
    assert_eq!(file, File { name: "a".to_owned(), link: Some("b".to_owned()) });
}
"#;

/// XML with attributes, namespaces, lists of both kinds, maps, and a type that contains itself.
const PETS: &str = "
openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
components:
  schemas:
    Pet:
      type: object
      xml: { name: furry-pet }
      required: [id, name, photos, notes]
      properties:
        id: { type: integer, xml: { attribute: true } }
        name: { type: string, xml: { namespace: 'urn:pets', prefix: p } }
        tags: { type: array, items: { type: string, xml: { name: tag } }, xml: { name: Tags, wrapped: true } }
        photos: { type: array, items: { type: string, xml: { name: photo } } }
        notes: { type: object, additionalProperties: { type: integer } }
        young: { $ref: '#/components/schemas/Pet' }
paths:
  /pets:
    post:
      operationId: makePet
      requestBody: { required: true, content: { application/xml: { schema: { $ref: '#/components/schemas/Pet' } } } }
      responses:
        '200': { description: Made., content: { application/xml: { schema: { $ref: '#/components/schemas/Pet' } } } }
";

/// Sends values as XML and back.
const PETS_TEST: &str = r#"
use counterpart::server::Call;
use construct_pets::client::Client;
use construct_pets::operations::*;
use construct_pets::server::{Pets, Router};
use construct_pets::types::Pet;

struct Shop;

impl Pets for Shop {
    async fn make_pet(&self, _: Call, request: MakePetRequest) -> MakePetResult {
        Ok(request.body)
    }
}

fn pet(name: &str, young: Option<Box<Pet>>) -> Pet {
    let (tags, photos) = (Some(vec![String::new(), " <a> ".to_owned()]), vec!["&\"'\r\n".to_owned(); 2]);
    let notes = [("x".to_owned(), 1), ("y".to_owned(), 2)].into_iter().collect();
    Pet { id: 7, name: name.to_owned(), tags, photos, notes, young }
}

#[tokio::test]
async fn xml_keeps_values() {
    let client = Client::new(Router { pets: Shop }.into_service());
    for young in [None, Some(Box::new(pet("\u{fc}", None)))] {
        let sent = pet("Rex", young);
        assert_eq!(client.make_pet(sent.clone()).await.unwrap(), sent);
    }
    assert!(client.make_pet(pet("\u{1}", None)).await.is_err(), "XML has no such character");
}
"#;

/// Schemas that differ between requests and responses.
const JOBS: &str = include_str!("../../constructs/jobs.yaml");
const JOBS_TEST: &str = include_str!("../../constructs/jobs.rs");

/// A generated crate.
struct Generated {
    /// The name of the package and of its folder. Other tests must not use it, since they share
    /// build output.
    name: String,
    files: Vec<File>,
}

/// The files for a document, which must not have problems.
fn files(name: &'static str, text: Option<&str>, layout: Layout) -> Vec<File> {
    let document = match text {
        None => root().join("contracts").join(name).join("openapi.yaml"),
        Some(text) => {
            let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("{name}.yaml"));
            std::fs::write(&path, text).unwrap();
            path
        }
    };
    let build = Build::new(document).name(name).published(Vec::new());
    complete_files(&build.layout(layout))
}

fn webhook_files(layout: Layout) -> Vec<File> {
    let build = Build::new(root().join("tests/toolkit/constructs/webhooks.yaml"));
    build.layout(layout).generate(&mut |_| ()).unwrap().into_product().files
}

/// The OpenAPI documents, each as a crate of a workspace.
fn openapi_crates(seeded: &Seeded) -> Vec<Generated> {
    let documents = [
        ("shapes", Some(SHAPES)),
        ("files", Some(FILES)),
        ("pets", Some(PETS)),
        ("jobs", Some(JOBS)),
        ("provider-bundles", None),
    ];
    let layout = |name: &str| {
        let runtime = Runtime::Path(root().join("codegen/runtime").display().to_string());
        Layout::Crate(Package {
            name: format!("construct-{name}"),
            runtime,
            membership: Membership::Plain,
        })
    };
    let generated =
        documents.into_iter().map(|(name, text)| (name, files(name, text, layout(name))));
    let build = Build::new(root().join("tests/toolkit/constructs/frameworks.yaml"));
    let frameworks =
        build.layout(layout("frameworks")).generate(&mut |_| ()).unwrap().into_product();
    assert!(
        frameworks.diagnostics.iter().all(|found| found.code.id == "CP2021"),
        "{:?}",
        frameworks.diagnostics
    );
    let generated = generated
        .chain([("frameworks", frameworks.files), ("seeded", seeded.files(layout("seeded")))]);
    let generated = generated.chain([("ledger", ledger(layout("ledger")))]);
    let generated = generated.chain(
        [
            ("everything", everything()),
            ("everything-own", with_own_types(everything())),
            ("secrets", secrets()),
        ]
        .map(|(name, build)| (name, complete_files(&build.layout(layout(name))))),
    );
    let generated = generated.chain([("webhooks", webhook_files(layout("webhooks")))]);
    generated.map(|(name, files)| Generated { name: format!("construct-{name}"), files }).collect()
}

/// A contract with types of other crates, and with derives.
fn ledger(layout: Layout) -> Vec<File> {
    let build = Build::new(root().join("tests/toolkit/constructs/ledger.yaml"))
        .name("ledger")
        .format_type("decimal", "rust_decimal::Decimal")
        .format_type("date-time", "chrono::DateTime<chrono::Utc>")
        .format_type("small", "u8")
        .format_type("double", "f32")
        .schema_type("Host", "std::net::IpAddr")
        .schema_type("Grade", RustType::new("char").via_serde())
        .schema_type("Pages", "std::ops::Range<u32>")
        .derive("Debug")
        .schema_derive("Entry", "serde::Serialize")
        .dependency("chrono", r#"{ version = "0.4", default-features = false }"#)
        .dependency("rust_decimal", r#"{ version = "1", default-features = false }"#);
    let derives =
        [("Version", "Default"), ("Version", "PartialOrd"), ("Price", "Eq"), ("Price", "Hash")];
    let build =
        derives.into_iter().fold(build, |build, (schema, path)| build.schema_derive(schema, path));
    build.layout(layout).generate(&mut |_| ()).unwrap().into_product().files
}

/// Each kind of type in each position.
fn everything() -> Build {
    Build::new(root().join("tests/toolkit/constructs/everything.yaml")).accept("CP1546")
}

fn with_own_types(build: Build) -> Build {
    build
        .format_type("date-time", "chrono::DateTime<chrono::Utc>")
        .format_type("date", "chrono::NaiveDate")
        .format_type("decimal", "rust_decimal::Decimal")
        .format_type("int64", "i64")
        .format_type("float", "f64")
        .format_type("uuid", "String")
        .format_type("uri", "String")
        .format_type("password", "String")
        .schema_type("Sku", "String")
        .schema_type("Color", RustType::new("String").via_serde())
        .schema_type("Point", "std::collections::BTreeMap<String, i64>")
        .dependency("chrono", r#"{ version = "0.4", default-features = false }"#)
        .dependency("rust_decimal", r#"{ version = "1", default-features = false }"#)
}

fn secrets() -> Build {
    Build::new(root().join("tests/toolkit/constructs/secrets.yaml"))
        .name("secrets")
        .schema_type("Pin", "String")
        .schema_type("Login", "std::collections::BTreeMap<String, String>")
}

/// The files of a build that must skip nothing.
fn complete_files(build: &Build) -> Vec<File> {
    let product = build.generate(&mut |_| ()).unwrap().into_product();
    let text = render::text(&product.diagnostics, &product.sources, render::Style::Plain);
    assert_eq!(product.count(Severity::Error) + product.count(Severity::Skipped), 0, "{text}");
    product.files
}

/// Writes a file, unless it has the text already: then cargo need not compile the crate again.
pub(crate) fn put(path: &Path, text: &str) {
    if std::fs::read_to_string(path).is_ok_and(|present| present == text) {
        return;
    }
    std::fs::create_dir_all(path.parent().unwrap()).unwrap();
    std::fs::write(path, text).unwrap();
}

/// Writes a workspace with all crates. Warnings in them are errors.
fn write_workspace(folder: &Path, seeded: &Seeded) {
    // Only for the tests, so that checking a crate still shows whether its manifest is complete.
    let reused = dev_manifest_table();
    let additions = format!(
        "\n[dev-dependencies]\naxum = {{ version = \"0.8\", default-features = false }}\n\
         http = \"1\"\nserde_json = \"1\"\n\
         tokio = {{ version = \"1\", features = [\"macros\", \"rt\"] }}\n{reused}\n\
         [lints.rust]\nwarnings = \"deny\"\n"
    );
    let mut members = Vec::new();
    for Generated { name, files } in openapi_crates(seeded) {
        members.push(format!("{name:?}"));
        for file in files {
            let more = if file.path == "Cargo.toml" { additions.as_str() } else { "" };
            put(&folder.join(&name).join(file.path), &(file.text + more));
        }
    }
    put(&folder.join("construct-files/tests/call.rs"), FILES_TEST);
    put(&folder.join("construct-pets/tests/call.rs"), PETS_TEST);
    put(&folder.join("construct-jobs/tests/call.rs"), JOBS_TEST);
    put(
        &folder.join("construct-frameworks/tests/call.rs"),
        include_str!("../../constructs/frameworks.rs"),
    );
    put(&folder.join("construct-ledger/tests/call.rs"), include_str!("../../constructs/ledger.rs"));
    put(
        &folder.join("construct-webhooks/tests/call.rs"),
        include_str!("../../constructs/webhooks.rs"),
    );
    put(
        &folder.join("construct-everything-own/tests/call.rs"),
        include_str!("../../constructs/everything.rs"),
    );
    put(
        &folder.join("construct-secrets/tests/call.rs"),
        include_str!("../../constructs/secrets.rs"),
    );
    put(&folder.join("construct-seeded/tests/call.rs"), &seeded.test());
    members.push("\"construct-included\"".to_owned());
    write_including_crate(&folder.join("construct-included"));
    let manifest = format!("[workspace]\nresolver = \"3\"\nmembers = [{}]\n", members.join(", "));
    put(&folder.join("Cargo.toml"), &manifest);
    std::fs::copy(root().join("Cargo.lock"), folder.join("Cargo.lock")).unwrap();
}

/// Writes a crate that includes generated modules, as one with a build script does. It has no
/// features of its own.
fn write_including_crate(folder: &Path) {
    let mut library = "//! Includes generated modules.\n#![deny(missing_docs)]\n".to_owned();
    let modules = [("shapes", SHAPES), ("files", FILES)]
        .map(|(name, text)| (name, files(name, Some(text), Layout::Modules)));
    for (name, files) in modules.into_iter().chain([("webhooks", webhook_files(Layout::Modules))]) {
        for file in files {
            put(&folder.join("src/generated").join(name).join(file.path), &file.text);
        }
        let include = format!("include!(\"generated/{name}/mod.rs\");");
        library.push_str(&format!("/// The contract.\npub mod {name} {{\n    {include}\n}}\n"));
    }
    put(&folder.join("src/lib.rs"), &library);
    let runtime = root().join("codegen/runtime").display().to_string();
    let manifest = format!(
        "[package]\nname = \"construct-included\"\nversion = \"0.0.0\"\nedition = \"2024\"\n\n[dependencies]\n\
         counterpart = {{ path = {runtime:?}, features = [\"client\", \"server\", \"pattern\"] }}\n\n\
         [lints.rust]\nwarnings = \"deny\"\n"
    );
    put(&folder.join("Cargo.toml"), &manifest);
}

#[test]
fn they_compile_without_warnings_and_calls_arrive() {
    if !slow_tests() {
        return;
    }

    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("generated-crates");
    let seeded = Seeded::new();
    write_workspace(&folder, &seeded);
    let sides_alone = sample_or_all(&[][..], &["client", "server"]);
    for features in sides_alone.iter().chain(&["client,server,serde"]) {
        let errors =
            check(&folder, &["--offline", "--no-default-features", "--features", features]);
        let texts: Vec<String> = errors.into_iter().map(|error| error.rendered).collect();
        assert!(texts.is_empty(), "with the features {features}:\n{}", texts.join("\n"));
    }
    let arguments = "test --quiet --offline -p construct-files -p construct-pets -p \
                     construct-jobs -p construct-seeded -p construct-frameworks -p \
                     construct-ledger -p construct-webhooks -p construct-everything-own -p \
                     construct-secrets --features construct-ledger/serde --test call"
        .split(' ');
    let output = reusing_cargo(&folder).args(arguments).output().unwrap();
    assert!(
        output.status.success(),
        "{}",
        String::from_utf8_lossy(&[output.stdout, output.stderr].concat())
    );
    seeded.check_responses(&folder.join("construct-seeded"));
}
