//! The OpenAPI document of the REST interface: its schemas, a client that is generated from it, and
//! `conform`.

use std::process::Command;
use std::time::Duration;

use counterpart::client::ReqwestTransport;
use counterpart_build::{Build, DocumentInput, LoadedDocument, Severity};
use counterpart_conform::http::{
    self as conform, Calls, Document, Format, Options, Outcome, Plan, Report, Selection, Topic,
};
use counterpart_document::load::Disk;
use counterpart_interop_tests::library_client::client::Client;
use counterpart_interop_tests::library_client::operations::LendBookError;
use counterpart_interop_tests::library_client::types::{LendBookBadRequest, LendBookBody};
use counterpart_test_support::components::component;
use counterpart_test_support::random::{sample_or_all, seed};
use serde_json::{Value, json};

use crate::library::{serve, serve_leniently};
use crate::projects::{folder, write_files};
use crate::public::apis;

const LIBRARY: &str = "../grpc/rest/library.proto";
const ARCHIVE: &str = "../grpc/rest/archive.proto";
const INCLUDES: [&str; 2] = ["../grpc/rest", "../protos"];

fn library_document() -> Value {
    let build = INCLUDES.iter().fold(Build::new(LIBRARY), Build::include);
    serde_json::from_str(&build.rest_document().unwrap()).unwrap()
}

#[test]
fn rules_become_keywords_of_requests_but_not_of_responses() {
    let document = library_document();
    let schemas = &document["components"]["schemas"];
    let pages = json!({ "type": "integer", "format": "int32", "minimum": 0, "maximum": 10000 });
    assert_eq!(schemas["Book-Input"]["properties"]["pageCount"], pages);
    assert_eq!(
        schemas["Book-Input"]["properties"]["title"],
        json!({ "type": "string", "maxLength": 40 })
    );
    assert_eq!(schemas["Book"]["properties"]["title"], json!({ "type": "string", "default": "" }));

    let id = json!({ "type": "string", "minLength": 1, "pattern": "^[a-z0-9]*$" });
    let id = json!({ "name": "bookId", "in": "query", "required": true, "schema": id });
    assert_eq!(document["paths"]["/v1/shelves/{shelvesId}/books"]["post"]["parameters"][1], id);

    let get = &document["paths"]["/v1/shelves/{shelvesId}/books/{booksId}"]["get"];
    assert_eq!(get["description"], "Returns one book.");
    let statuses: Vec<&String> = get["responses"].as_object().unwrap().keys().collect();
    assert_eq!(statuses, ["200", "400", "401", "403", "404", "500", "501", "504"]);
    assert_eq!(document["paths"]["/v1/books/{booksId}"]["get"]["operationId"], "GetBook-2");
    let about = document["info"]["description"].as_str().unwrap();
    assert!(
        about.ends_with("- `REPORT /v1/{parent=shelves/*}` of `library.v1.Library.ListBooks`"),
        "{about}"
    );
}

#[test]
fn the_details_of_errors_have_examples_for_mocks() {
    let document = library_document();
    let examples = |error: &str| {
        &document["components"]["schemas"][error]["properties"]["details"]["examples"]
    };
    let info = json!({ "@type": "type.googleapis.com/google.rpc.ErrorInfo", "reason": "LENT", "domain": "library.example" });
    assert_eq!(*examples("Lent"), json!([[info]]));
    assert_eq!(*examples("Internal"), json!([[]]));
}

#[test]
fn an_output_only_field_is_read_only_and_no_field_of_a_response_is_required() {
    let build = INCLUDES.iter().fold(Build::new(ARCHIVE), Build::include);
    let document: Value = serde_json::from_str(&build.rest_document().unwrap()).unwrap();
    let schemas = &document["components"]["schemas"];
    let book = &schemas["Book"]["properties"];
    assert_eq!(book["createTime"]["readOnly"], true);
    assert_eq!(book["title"], json!({ "type": "string", "default": "" }));
    assert_eq!(book["access"]["default"], "ACCESS_UNSPECIFIED");
    assert_eq!(schemas["Book"]["required"], Value::Null);
    assert_eq!(schemas["Book-Input"]["required"], json!(["title"]));

    let patch = &document["paths"]["/v1/books/{booksId}"]["patch"];
    let body = &patch["requestBody"]["content"]["application/json"]["schema"];
    for request in [&schemas["Book-Input"]["properties"], &body["properties"]] {
        assert!(request.get("title").is_some() && request.get("createTime").is_none(), "{request}");
    }
}

#[test]
fn descriptions_name_what_a_route_excludes_or_requires() {
    let proto = r#"syntax = "proto3"; package depot;
        import "google/api/annotations.proto"; import "google/api/field_behavior.proto";
        service Depot {
          rpc Pick(Choice) returns (Choice) {
            option (google.api.http) = {
              get: "/pick/{id}"
              additional_bindings { post: "/pick/{id}" body: "*" }
              additional_bindings { get: "/pick/{place.id}/place" }
            };
          }
          rpc Move(Trip) returns (Trip) {
            option (google.api.http) = {
              post: "/move/{to.place.id}" body: "*"
              additional_bindings { post: "/move/{to.place.id}/{to.place.floor}" body: "*" }
            };
          }
        }
        message Choice { oneof key { string id = 1; Place place = 2; } }
        message Trip { Choice to = 1; }
        message Place { string id = 1; string floor = 2 [(google.api.field_behavior) = REQUIRED]; }"#;
    let folder = folder("routes");
    write_files(&folder, [("depot.proto", proto)]);
    let build = Build::new(folder.join("depot.proto")).include("../protos");
    let text = build.rest_document().unwrap();
    let document: Value = serde_json::from_str(&text).unwrap();

    let operation = |id: &str| {
        let items = document["paths"].as_object().unwrap().values();
        let mut operations = items.flat_map(|item| item.as_object().unwrap().values());
        operations.find(|operation| operation["operationId"] == id).unwrap()
    };
    let body = |id| &operation(id)["requestBody"]["content"]["application/json"]["schema"];
    let excluded = "Must not be sent, because this route sets `id` of the same `oneof`.";
    assert_eq!(operation("Pick")["parameters"][1]["description"], excluded);
    assert_eq!(body("Pick-2")["properties"]["place"]["description"], excluded);
    let choice = &operation("Pick-3")["parameters"][1]["schema"]["properties"];
    assert_eq!(choice["id"]["description"], excluded.replace("`id`", "`place`"));
    assert!(!choice["place.floor"].as_object().unwrap().contains_key("description"));

    let to = &body("Move")["properties"]["to"];
    for needed in [to, &to["properties"]["place"]] {
        assert!(needed["description"].as_str().unwrap().starts_with("Must be sent"), "{needed}");
    }
    assert_eq!(body("Move")["required"], Value::Null);
    assert_eq!(body("Move-2")["properties"]["to"]["description"], Value::Null);
}

#[tokio::test]
async fn a_generated_client_receives_each_declared_error_as_its_own_variant() {
    let client = Client::new(ReqwestTransport::new(format!("http://{}", serve())));
    let lend = async |book: &str| {
        let body = LendBookBody::new("Ada".to_owned());
        client.lend_book("1", book, body).await
    };
    assert_eq!(lend("a b:c").await.unwrap().name.unwrap(), "shelves/1/books/a b:c");
    let error = async |book: &str| lend(book).await.unwrap_err().into_problem().unwrap();
    // The first two have the same HTTP status, and the same code of gRPC.
    assert!(matches!(error("lent").await, LendBookError::BadRequest(LendBookBadRequest::Lent(_))));
    assert!(matches!(
        error("overdue").await,
        LendBookError::BadRequest(LendBookBadRequest::Overdue(_))
    ));
    assert!(matches!(error("closed").await, LendBookError::ServiceUnavailable(_)));
    assert!(matches!(error("missing").await, LendBookError::NotFound(_)));
}

#[test]
fn conform_finds_no_difference_between_the_proto_and_a_lenient_server() {
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let url = format!("http://{}", runtime.block_on(async { serve_leniently() }));
    check_conformance(LIBRARY, &url, &[]);
}

#[test]
fn conform_finds_no_difference_between_the_proto_and_a_strict_server() {
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let url = runtime.block_on(async { crate::archive::serve() });
    // A quiet stream is read until the timeout, and an `Any` gets an invented type.
    let report = check_conformance(ARCHIVE, &url, &["WatchBook".to_owned(), "Pack".to_owned()]);
    // Nor is there a warning, except that the number of requests is limited.
    let causes = report["causes"].as_array().unwrap();
    assert!(causes.iter().all(|cause| cause["kind"] == "untested"), "{causes:?}");
}

/// Returns the report.
fn check_conformance(proto: &str, url: &str, skipped: &[String]) -> Value {
    let (document, hints) = Document::open(DocumentInput::new(proto).includes(INCLUDES)).unwrap();
    assert_eq!(document.skipped, [""; 0]);
    let client = conform::Client::new(url, Vec::new(), Duration::from_secs(30)).unwrap();
    let options = Options {
        calls: Calls::All,
        seed: seed(),
        requests: sample_or_all(150, 1000),
        ..Options::default()
    };
    let mut report = Report::new(Format::Json);
    let selection = Selection::new(&document, &hints, &[], skipped).unwrap();
    // The handlers store nothing.
    let operations = document.contract.operations.iter();
    operations
        .fold(Plan::new(options), Plan::overwrite)
        .select(selection)
        .hints(hints)
        .skip(Topic::LifeCycle)
        .check_server(&client, &document, &mut report)
        .unwrap();
    assert!(
        report.count(Outcome::Fail) == 0 && report.count(Outcome::Pass) > 0,
        "{}",
        report.json()
    );
    serde_json::from_str(&report.json()).unwrap()
}

#[test]
fn the_documents_of_public_apis_are_valid_and_have_only_supported_operations() {
    let validator = component("COUNTERPART_OPENAPI_SPEC_VALIDATOR");
    let (Some(protos), Some(validator)) = (component("COUNTERPART_PROTOS"), validator) else {
        return;
    };
    let chosen = |name: &str| sample_or_all(name == "etcd", true);
    for api in apis(&protos).iter().filter(|api| chosen(&api.name)) {
        let folder = folder("documents").join(&api.name);
        let text = api.build.rest_document().unwrap();
        write_files(&folder, [("openapi.json", text.as_str())]);
        let path = folder.join("openapi.json");
        let output = Command::new(&validator).arg(&path).output().unwrap();
        let text = [output.stdout, output.stderr].concat();
        assert!(output.status.success(), "{}: {}", api.name, String::from_utf8_lossy(&text));

        let loaded = LoadedDocument::open(&path, &Disk).unwrap();
        let mut found = loaded.diagnostics.iter();
        let lost =
            found.find(|found| matches!(found.severity, Severity::Error | Severity::Skipped));
        assert_eq!(lost.map(|found| &found.message), None, "{}", api.name);
    }
}
