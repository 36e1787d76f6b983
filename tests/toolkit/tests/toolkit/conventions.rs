//! Path parameters with slashes and `x-ms-paths`, in `constructs/conventions.yaml`.

use axum::http::{Request, Uri};
use counterpart::Body;
use counterpart::client::{ErrorKind, TestDouble, Transport};
use counterpart_build::{Build, Generation, Sides};
use counterpart_test_support::root;
use generated::prelude::*;

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod generated {
    include!(concat!(env!("OUT_DIR"), "/conventions/mod.rs"));
}

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod sdk {
    include!(concat!(env!("OUT_DIR"), "/conventions-sdk/mod.rs"));
}

struct Echo;

impl Conventions for Echo {
    async fn list_notes(&self, _: Call, request: ListNotesRequest) -> ListNotesResult {
        Ok(format!("notes of {}", request.parent))
    }

    async fn get_project(&self, _: Call, request: GetProjectRequest) -> GetProjectResult {
        Ok(format!("project {}", request.name))
    }

    async fn get_note(&self, _: Call, request: GetNoteRequest) -> GetNoteResult {
        Ok(format!("note {}", request.name))
    }

    async fn archive(&self, _: Call, request: ArchiveRequest) -> ArchiveResult {
        Ok(format!("archive {}", request.note_name))
    }

    async fn get_lock(&self, _: Call, request: GetLockRequest) -> GetLockResult {
        Ok(format!("lock {} of {}", request.name, request.scope))
    }

    async fn get_key(&self, _: Call, request: GetKeyRequest) -> GetKeyResult {
        Ok(GetKeyResponse::Ok { x_age: 1, body: format!("key {}", request.key) })
    }

    async fn export_key(&self, _: Call, request: ExportKeyRequest) -> ExportKeyResult {
        Ok(format!("export {}", request.key))
    }
}

/// A client whose results are the targets of its requests.
fn mirror() -> sdk::client::Client {
    let target = |uri: Uri| async move { axum::Json(uri.to_string()) };
    sdk::client::Client::new(axum::Router::new().fallback(target))
}

#[tokio::test]
async fn a_value_keeps_its_slashes_but_cannot_end_the_path() {
    let client = mirror();
    assert_eq!(client.list_notes("projects/7").await.unwrap(), "/v1/projects/7/notes");
    assert_eq!(
        client.get_note("projects/a?b#c/notes/%2e:d").await.unwrap(),
        "/v1/projects/a%3Fb%23c/notes/%252e%3Ad"
    );
    assert_eq!(client.archive("files/a/b").await.unwrap(), "/v1/files/a/b:archive");
    assert_eq!(client.get_key("a/b?c#d").await.unwrap(), "/keys/a/b%3Fc%23d");

    for (scope, sent) in [
        ("subscriptions/7", "subscriptions/7"),
        ("/subscriptions/7", "subscriptions/7"),
        ("a%20b/c:d(1)", "a%20b/c:d(1)"),
        ("100%/ü ?#\\", "100%25/%C3%BC%20%3F%23%5C"),
    ] {
        let target = client.get_lock(scope, "a/b").await.unwrap();
        assert_eq!(target, format!("/{sent}/providers/locks/a%2Fb"));
    }
}

#[tokio::test]
async fn a_value_that_would_leave_its_path_is_not_sent() {
    let client = mirror();
    let refusal = |error: counterpart::client::Error| {
        assert_eq!(error.kind(), ErrorKind::InvalidRequest);
        error.violations().concat()
    };

    for value in ["..", "a/../b", "a/.", "a/%2E%2e", "a/..%2Fb", "a\\..\\b", "a/..;b/c"] {
        let text = refusal(client.get_lock(value, "a").await.unwrap_err().erase());
        assert!(text.contains("dot segment"), "{value}: {text}");
    }
    for value in ["", "/", "//host/a", "a/", "https://host/a"] {
        let text = refusal(client.get_lock(value, "a").await.unwrap_err().erase());
        assert!(text.contains("empty"), "{value}: {text}");
    }
    for value in ["7", "folders/7", "projects/7/notes/2"] {
        let text = refusal(client.get_project(value).await.unwrap_err().erase());
        assert_eq!(text, "path parameter `name` must have the form `projects/*`");
    }
    assert!(refusal(client.get_project("projects/..").await.unwrap_err().erase()).contains("dot"));
    assert!(refusal(client.get_key("a/../b").await.unwrap_err().erase()).contains("dot"));
}

#[tokio::test]
async fn a_server_finds_the_operation_and_the_whole_value() {
    let service = Router { conventions: Echo }.into_service();
    let router = axum::Router::from(service.clone());
    for client in [Client::new(service.clone()), Client::new(router)] {
        assert_eq!(client.list_notes("projects/7").await.unwrap(), "notes of projects/7");
        assert_eq!(client.get_project("projects/a b").await.unwrap(), "project projects/a b");
        assert_eq!(client.get_note("projects/7/notes/2").await.unwrap(), "note projects/7/notes/2");
        assert_eq!(client.archive("files/a/b:c").await.unwrap(), "archive files/a/b:c");
        assert_eq!(client.get_lock("a/b/c", "d").await.unwrap(), "lock d of a/b/c");
        assert_eq!(client.get_lock("a", "d").await.unwrap(), "lock d of a");
        assert_eq!(client.get_key("a").await.unwrap(), "key a");
        assert_eq!(client.export_key("a").await.unwrap(), "export a");
    }

    for (method, path, status) in [
        ("HEAD", "/v1/projects/7", 200),
        ("PUT", "/v1/projects/7", 405),
        ("GET", "/v1/7", 404),
        ("GET", "/v1/folders/7", 404),
        ("GET", "/providers/locks/a", 404),
    ] {
        let request = Request::builder().method(method).uri(path).body(Body::empty()).unwrap();
        assert_eq!(service.send(request).await.unwrap().status(), status, "{method} {path}");
    }
}

#[tokio::test]
async fn a_test_double_tells_the_patterns_apart() {
    let double = TestDouble::default();
    double.succeed::<GetProjectRequest>("project".to_owned());
    double.succeed::<GetNoteRequest>("note".to_owned());

    let client = Client::new(double);
    assert_eq!(client.get_note("projects/7/notes/2").await.unwrap(), "note");
    assert_eq!(client.get_project("projects/7").await.unwrap(), "project");
}

#[tokio::test]
async fn the_key_of_an_overload_adds_only_constants_to_the_query() {
    let client = mirror();
    assert_eq!(client.export_key("a").await.unwrap(), "/keys/a?export=true");
    assert_eq!(client.get_old_key("a", "new", 2).await.unwrap(), "/keys/a?op=new&version=2");
}

#[tokio::test]
async fn a_tolerant_client_needs_no_header_field() {
    let reply = mirror().get_key("a").reply().await.unwrap();
    assert!(matches!(reply.value(), sdk::operations::GetKeyResponse::Ok { x_age: None, .. }));
}

fn generate(build: impl FnOnce(Build) -> Build) -> Generation {
    let document = root().join("tests/toolkit/constructs/conventions.yaml");
    build(Build::new(document).sides(Sides::Client)).generate(&mut |_| ()).unwrap()
}

fn codes(generation: &Generation) -> Vec<&str> {
    let diagnostics = generation.product().diagnostics.iter();
    let mut codes: Vec<&str> = diagnostics.map(|diagnostic| diagnostic.code.id).collect();
    codes.sort_unstable();
    codes.dedup();
    codes
}

#[test]
fn every_operation_is_supported() {
    assert_eq!(generate(|build| build).summary(), Some("8 of 8 operations are supported"));
}

#[test]
fn a_tolerant_client_is_not_told_of_checks_that_it_ignores_anyway() {
    let strict = generate(|build| build);
    assert_eq!(codes(&strict), ["CP1111", "CP1514"]);

    let tolerant = generate(Build::tolerant);
    assert_eq!(codes(&tolerant), ["CP1514"]);
    assert_eq!(tolerant.product().diagnostics.losses().checks, 0);
}
