//! The order of request phases.
//!
//! The first request has every problem at once. After each response one problem is fixed, and the
//! next phase must respond.

use counterpart_test_http::HttpMessage;

use crate::people::Backend;
use crate::stub_server::{StubServer, good, minted};

/// The caller, the fix, and the expected status and code.
type Step = (&'static str, fn(&mut StubServer, HttpMessage) -> HttpMessage, u16, &'static str);

async fn climb(mut stub: StubServer, mut request: HttpMessage, steps: &[Step]) {
    for (name, mend, status, code) in steps {
        request = mend(&mut stub, request);
        let answer = stub.send(&request).await;
        assert_eq!((answer.status(), &*answer.code()), (*status, *code), "{name}: {answer:?}");
    }
}

fn body(text: &'static str) -> impl Fn(HttpMessage) -> HttpMessage {
    move |request| request.with_body(text)
}

#[tokio::test]
async fn problems_of_patches() {
    let mut stub = StubServer::success("PatchProviderBundle");
    stub.disabled = Some("provider-bundles");
    stub.backend = Backend::Down;
    let request = good("PatchProviderBundle");
    let path = request.path().to_owned();
    let request = request
        .without("Authorization")
        .with("Content-Type", "text/plain")
        .with_body("{".repeat(8193));
    let request = request.to("/v1/provider-bundles/aws-europe");
    let steps: &[Step] = &[
        ("nobody calls", |_, request| request, 401, "unauthenticated"),
        (
            "eve calls",
            |_, request| request.with("Authorization", "Bearer eve"),
            501,
            "provider_bundles_not_provisioned",
        ),
        (
            "it is provisioned",
            |stub, request| unlit(stub, request),
            400,
            "invalid_provider_bundle_id",
        ),
        ("the id is one", |_, request| request.to(PATH), 503, "authz_unavailable"),
        ("the gate answers", |stub, request| up(stub, request), 403, "permission_denied"),
        (
            "ada calls",
            |_, request| request.with("Authorization", "Bearer ada"),
            413,
            "request_body_too_large",
        ),
        (
            "it is short",
            |_, request| body("{\"provider\": 1, \"slug\": null")(request),
            400,
            "invalid_body",
        ),
        (
            "it is JSON",
            |_, request| request.with("Content-Type", "application/json"),
            400,
            "invalid_body",
        ),
        (
            "it ends",
            |_, request| body("{\"provider\": 1, \"slug\": null, \"x\": 1}")(request),
            400,
            "slug_immutable",
        ),
        (
            "no slug",
            |_, request| body("{\"provider\": 1, \"x\": 1}")(request),
            400,
            "provider_immutable",
        ),
        (
            "no provider",
            |_, request| body("{\"display_name\": \"\", \"x\": 1}")(request),
            400,
            "invalid_body",
        ),
        (
            "no stranger",
            |_, request| body("{\"display_name\": \"\"}")(request),
            400,
            "invalid_provider_bundle",
        ),
        ("nothing", |_, request| body("{}")(request), 400, "empty_patch"),
        ("a name", |_, request| body("{\"display_name\": \"AWS\"}")(request), 200, ""),
    ];
    assert_eq!(path, PATH);
    climb(stub, request, steps).await;
}

const PATH: &str = "/v1/provider-bundles/0198c2f4-7a10-7c3e-9b2a-4f1d2e3c5a60";

fn unlit(stub: &mut StubServer, request: HttpMessage) -> HttpMessage {
    stub.disabled = None;
    request
}

fn up(stub: &mut StubServer, request: HttpMessage) -> HttpMessage {
    stub.backend = Backend::Up;
    request
}

#[tokio::test]
async fn problems_of_pages() {
    let cursor = minted("ListProviderBundleVersions").await;
    let page = good("ListProviderBundleVersions").path().to_owned();
    let mut stub = StubServer::success("ListProviderBundleVersions");
    stub.backend = Backend::Down;
    let altered = format!("{}x", &cursor[1..]);
    for (caller, target, backend, status, code) in [
        // Parameters are checked in the order of the contract: ID, limit, cursor.
        (
            "eve",
            "/v1/provider-bundles/x/versions?cursor=&limit=0".to_owned(),
            Backend::Down,
            400,
            "invalid_provider_bundle_id",
        ),
        ("eve", format!("{page}?cursor=&limit=0"), Backend::Down, 400, "invalid_limit"),
        ("eve", format!("{page}?cursor=&limit=2"), Backend::Down, 400, "invalid_cursor"),
        ("eve", format!("{page}?cursor={altered}&limit=2"), Backend::Down, 400, "invalid_cursor"),
        (
            "eve",
            format!("{page}?cursor={cursor}&limit=2"),
            Backend::Down,
            403,
            "cursor_binding_mismatch",
        ),
        ("ada", format!("{page}?cursor={cursor}&limit=2"), Backend::Down, 503, "authz_unavailable"),
        ("eve", format!("{page}?limit=2"), Backend::Up, 403, "permission_denied"),
        ("ada", format!("{page}?cursor={cursor}&limit=2"), Backend::Up, 200, ""),
        // A cursor is valid for one operation only.
        (
            "ada",
            format!("{}?cursor={cursor}", page.replace("versions", "clouds")),
            Backend::Up,
            400,
            "invalid_cursor",
        ),
    ] {
        stub.backend = backend;
        let request =
            HttpMessage::request("GET", &target).with("Authorization", &format!("Bearer {caller}"));
        let answer = stub.send(&request).await;
        assert_eq!((answer.status(), &*answer.code()), (status, code), "{caller} {target}");
    }
}
