//! Backends that take their types from a tolerant client of an upstream, in the generated code of
//! `constructs/borrowed`.

use axum::body::Body;
use bundles::operations::{CreateProviderBundleRequest, ListProviderBundlesRequest};
use bundles::types::{DisplayName, ProviderBundleCreateRequest, Slug};
use counterpart::client::TestDouble;
use counterpart::server::{Call, Service};
use counterpart::{ConstraintError, Cursor, Invalid, ViolationKind};
use serde_json::{Value, json};
use tower_service::Service as _;

macro_rules! generated {
    ($module:ident, $path:literal) => {
        #[allow(
            dead_code,
            unreachable_pub,
            unused_imports,
            clippy::enum_variant_names,
            clippy::pedantic,
            reason = "the test uses a part of the generated code"
        )]
        mod $module {
            include!(concat!(env!("OUT_DIR"), $path));
        }
    };
}

generated!(bundles, "/borrowed-bundles/mod.rs");
generated!(admin, "/admin/mod.rs");
generated!(zoo, "/borrowed-zoo/mod.rs");
generated!(keeper, "/keeper/mod.rs");

struct Admin(bundles::client::Client);

impl admin::server::Admin for Admin {
    async fn list_bundles(
        &self,
        _: Call,
        request: admin::prelude::ListBundlesRequest,
    ) -> admin::prelude::ListBundlesResult {
        let mut call = self.0.list_provider_bundles();
        if let Some(cursor) = request.cursor {
            call = call.cursor(Cursor::from_text(cursor.as_str()));
        }
        let page = call.await?;
        let next = page.next_cursor.as_ref().and_then(Cursor::as_str);
        let next_cursor = next.map(admin::types::CursorSchema::new).transpose()?;
        Ok(admin::types::ProviderBundleList { items: page.items, next_cursor })
    }

    async fn create_bundle(
        &self,
        _: Call,
        request: admin::prelude::CreateBundleRequest,
    ) -> admin::prelude::CreateBundleResult {
        Ok(self.0.create_provider_bundle(request.body).await?)
    }

    async fn copy_bundle(
        &self,
        _: Call,
        request: admin::prelude::CopyBundleRequest,
    ) -> admin::prelude::CopyBundleResult {
        let body = request.body;
        let (display_name, slug) = match (DisplayName::new(body.title), Slug::new(body.key)) {
            (Ok(title), Ok(key)) => (title, key),
            (title, key) => {
                let errors = [("/title", title.err()), ("/key", key.err())];
                return Err(ConstraintError::at(errors).into());
            }
        };
        let copy = ProviderBundleCreateRequest { display_name, slug, ..body.original };
        Ok(self.0.create_provider_bundle(copy).await?)
    }
}

struct Keeper;

impl keeper::server::Keeper for Keeper {
    async fn put_pen(
        &self,
        _: Call,
        request: keeper::prelude::PutPenRequest,
    ) -> keeper::prelude::PutPenResult {
        let _: zoo::types::Climate = request.climate();
        let pen: zoo::types::Pen = request.body;
        Ok(pen)
    }

    async fn get_report(
        &self,
        _: Call,
        _: keeper::prelude::GetReportRequest,
    ) -> keeper::prelude::GetReportResult {
        let report: zoo::types::Report =
            counterpart::decode(br#"{"note":null,"details":{"a":1}}"#)?;
        Ok(report)
    }
}

fn admin(upstream: &TestDouble) -> Service {
    admin::server::Router { admin: Admin(bundles::client::Client::new(upstream.clone())) }
        .into_service()
}

/// Sends a request such as `PUT /pens`, and returns the response's status and body.
async fn send(
    mut service: Service,
    line: &str,
    headers: &[(&str, &str)],
    body: &Value,
) -> (u16, Value) {
    let (method, uri) = line.split_once(' ').unwrap();
    let mut request = http::Request::builder().method(method).uri(uri);
    for (name, value) in [("content-type", "application/json")].iter().chain(headers) {
        request = request.header(*name, *value);
    }
    let body = if body.is_null() { String::new() } else { body.to_string() };

    let response = service.call(request.body(Body::from(body)).unwrap()).await.unwrap();
    let status = response.status().as_u16();
    let bytes = axum::body::to_bytes(response.into_body(), 10_000).await.unwrap();
    (status, serde_json::from_slice(&bytes).unwrap_or_default())
}

fn with(mut object: Value, changes: &Value) -> Value {
    object.as_object_mut().unwrap().extend(changes.as_object().unwrap().clone());
    object
}

fn new_bundle() -> Value {
    json!({
        "display_name": "AWS",
        "slug": "aws-eu",
        "provider": "aws",
        "provider_packages": [{ "source": "xpkg.example/aws/s3", "version": "v1" }],
        "provider_config_api_version": "aws.example/v1",
    })
}

fn bundle() -> Value {
    let id = "01926b3e-7a10-7c3e-8f00-9a61f5f4d1c2";
    let time = "2026-02-28T12:30:00Z";
    with(
        new_bundle(),
        &json!({ "id": id, "latest_version": 1, "created_at": time, "updated_at": time }),
    )
}

fn decoded<T: counterpart::Decode>(value: &Value) -> T {
    counterpart::decode_tolerantly(value.to_string().as_bytes()).unwrap()
}

#[tokio::test]
async fn bundles_pass_through_without_conversion() {
    let upstream = TestDouble::default();
    let created = http::Response::builder().status(201).header("content-type", "application/json");
    let created = created.body(bundle().to_string()).unwrap();
    upstream.respond_with_http::<CreateProviderBundleRequest>(created);
    assert_eq!(send(admin(&upstream), "POST /bundles", &[], &new_bundle()).await, (201, bundle()));
    assert_eq!(upstream.requests::<CreateProviderBundleRequest>().len(), 1);

    let page = json!({ "items": [bundle()], "next_cursor": "third" });
    let listed = http::Response::builder().header("content-type", "application/json");
    upstream
        .respond_with_http::<ListProviderBundlesRequest>(listed.body(page.to_string()).unwrap());
    let listed = send(admin(&upstream), "GET /bundles?cursor=second", &[], &Value::Null).await;
    assert_eq!(listed, (200, page));
    let sent = upstream.requests::<ListProviderBundlesRequest>();
    assert_eq!(sent[0].uri().query(), Some("cursor=second"));
}

#[tokio::test]
async fn invalid_bundles_never_reach_the_upstream() {
    let upstream = TestDouble::default();
    for (change, pointer) in [
        (json!({ "provider": "oracle" }), "/provider"),
        (json!({ "slug": "AWS EU" }), "/slug"),
        (json!({ "provider_packages": null }), "/provider_packages"),
        (json!({ "is_admin": true }), "/is_admin"),
    ] {
        let body = with(new_bundle(), &change);
        let (status, problem) = send(admin(&upstream), "POST /bundles", &[], &body).await;
        assert_eq!(status, 400, "{change}");
        assert!(problem.to_string().contains(pointer), "{problem}");
    }

    let copy = json!({ "title": "", "key": "AWS EU", "original": new_bundle() });
    let (status, problem) = send(admin(&upstream), "POST /copies", &[], &copy).await;
    assert_eq!(status, 400);
    assert!(["/title ", "/key "].iter().all(|at| problem.to_string().contains(at)), "{problem}");
    assert!(upstream.requests::<CreateProviderBundleRequest>().is_empty());
}

#[tokio::test]
async fn what_the_tolerant_client_accepts_is_refused_in_requests() {
    let keeper = || keeper::server::Router { keeper: Keeper }.into_service();
    let pen = json!({ "name": "a", "climate": "wet", "animals": [{ "kind": "Cat", "lives": 9 }] });
    assert_eq!(send(keeper(), "PUT /pens", &[], &pen).await, (200, pen.clone()));

    for change in [
        json!({ "climate": "icy" }),
        json!({ "level": 3 }),
        json!({ "animals": [{ "kind": "Eel" }] }),
        json!({ "animals": [{ "kind": "Dog" }, { "kind": "Dog" }, { "kind": "Dog" }] }),
        json!({ "contact": 7 }),
        json!({ "name": "too long" }),
        json!({ "opened": "2026-02-28 12:30:00" }),
        json!({ "gate": { "width": 10 } }),
        json!({ "gate": null }),
        json!({ "lock": { "open": true } }),
        json!({ "annexes": { "b": { "name": "b", "climate": "icy" } } }),
    ] {
        let body = with(pen.clone(), &change);
        let _accepted: zoo::types::Pen = decoded(&body);
        assert_eq!(send(keeper(), "PUT /pens", &[], &body).await.0, 400, "{change}");
    }
    assert_eq!(send(keeper(), "PUT /pens?climate=icy", &[], &pen).await.0, 400);
    assert_eq!(send(keeper(), "PUT /pens", &[("x-climate", "icy")], &pen).await.0, 400);

    let undeclared = with(pen.clone(), &json!({ "is_admin": true }));
    assert_eq!(send(keeper(), "PUT /pens", &[], &undeclared).await, (200, pen));
}

#[tokio::test]
async fn a_type_that_the_client_relaxes_serves_responses() {
    let keeper = keeper::server::Router { keeper: Keeper }.into_service();
    let report = send(keeper, "GET /report", &[], &Value::Null).await;
    assert_eq!(report, (200, json!({ "details": { "a": 1 } })));
}

#[test]
fn combined_errors_keep_inner_pointers_and_count_what_they_omit() {
    let inner = Invalid::one("/0/source", ViolationKind::Shape, "must be a string");
    let error = ConstraintError::at((0..102).map(|at| (format!("/list/{at}"), inner.clone())));
    assert_eq!(error.objects().len(), 100);
    assert_eq!(error.objects()[1].pointer, "/list/1/0/source");
    assert_eq!(error.objects()[1].kind, ViolationKind::Constraint);
    assert!(error.sentences()[100].contains('2'), "{error}");
}
