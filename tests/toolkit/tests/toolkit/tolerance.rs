//! Tests the responses that tolerant clients and receivers accept, in the generated code of
//! `constructs/foundry.yaml`.

use std::collections::HashSet;
use std::sync::{Arc, Mutex};

use axum::http::Request;
use counterpart::client::{ErrorKind, TestDouble, Tolerance, Transport};
use counterpart::server::Call;
use counterpart::server::NeedsSignatureCheck;
use counterpart::webhooks::Receiver;
use counterpart::{Body, Json, encode_to_string};
use counterpart_build::{Build, Enums};
use counterpart_test_support::root;
use generated::client::Client;
use generated::operations::{CastRequest, CastResponse, CastResult};
use generated::server::{Foundry, Router};
use generated::types::{Batch, Material, Mould, Order, Shape};
use generated::webhooks::operations::{CooledRequest, CooledResult};
use generated::webhooks::receiver::{self, Webhooks};

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::enum_variant_names,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod generated {
    include!(concat!(env!("OUT_DIR"), "/foundry/mod.rs"));
}

const DISC: &str = r#"{"kind":"disc"}"#;
const RING: &str = r#"{"kind":"ring","inner":1.50}"#;

fn order(shape: &str) -> Order {
    Order::new(counterpart::decode_tolerantly(shape.as_bytes()).unwrap())
}

fn client(status: u16, body: &str) -> Client {
    let service = TestDouble::default();
    service.respond::<CastRequest>(status, &body.parse::<Json>().unwrap());
    Client::new(service)
}

#[tokio::test]
async fn new_variants_are_kept_with_and_without_tolerance() {
    let sent = format!(r#"{{"shapes":[{DISC},{RING}],"material":{{"wax":true}}}}"#);
    for tolerance in [Tolerance::Tolerant, Tolerance::Strict] {
        let batch = client(200, &sent).with_tolerance(tolerance).cast(order(DISC)).await.unwrap();
        assert!(matches!(batch.shapes[..], [Shape::Disc(_), Shape::Unrecognized(_)]));
        assert!(matches!(batch.material, Some(Material::UnrecognizedValue(_))));
        assert_eq!(encode_to_string(&batch), sent);
        let reordered = Shape::Unrecognized(r#"{"inner":1.5,"kind":"ring"}"#.parse().unwrap());
        assert!(batch.shapes.into_iter().collect::<HashSet<_>>().contains(&reordered));
    }
    let error = client(200, r#"{"shapes":[{"kind":"bar"}]}"#).cast(order(DISC)).await.unwrap_err();
    assert!(
        error.kind() == ErrorKind::InvalidResponse
            && error.to_string().contains("/shapes/0/length is required")
    );
}

#[tokio::test]
async fn each_success_has_the_inner_body() {
    for status in [200, 201, 202] {
        let reply = client(status, r#"{"shapes":null}"#).cast(order(DISC)).reply().await.unwrap();
        assert_eq!(matches!(reply.value(), CastResponse::Created { .. }), status == 201);
        assert_eq!(reply.into_value().into_inner(), Batch { shapes: Vec::new(), material: None });
    }
}

struct Casting;

impl Foundry for Casting {
    async fn cast(&self, _: Call, request: CastRequest) -> CastResult {
        // This only compiles while a union that is not in a response stays closed.
        let count = match request.body.mould {
            None | Some(Mould::String(_)) => 1,
            Some(Mould::Integer(_)) => 2,
        };
        Ok(CastResponse::Ok(Batch { shapes: vec![request.body.shape; count], material: None }))
    }
}

#[tokio::test]
async fn the_server_of_the_same_crate_refuses_new_variants() {
    let client = Client::new(Router { foundry: Casting }.into_service());
    assert_eq!(client.cast(order(DISC)).await.unwrap().shapes.len(), 1);
    assert_eq!(client.cast(order(RING)).await.unwrap_err().status().map(u16::from), Some(400));
}

/// Keeps the JSON of the last report.
#[derive(Clone, Default)]
struct Inbox(Arc<Mutex<Option<String>>>);

impl Webhooks for Inbox {
    async fn cooled(&self, _: Call, request: CooledRequest) -> CooledResult {
        *self.0.lock().unwrap() = Some(encode_to_string(&request.body));
        Ok(())
    }
}

async fn deliver(receiver: Receiver<NeedsSignatureCheck>, body: &'static str) -> u16 {
    let receiver = receiver.without_signature_check();
    let request = Request::post("/hooks")
        .header("content-type", "application/json")
        .body(Body::from(body))
        .unwrap();
    Transport::send(&axum::Router::from(receiver), request).await.unwrap().status().as_u16()
}

#[tokio::test]
async fn a_receiver_reads_what_a_tolerant_client_does() {
    let inbox = Inbox::default();
    let service = receiver::Router { webhooks: inbox.clone() }.into_service();
    for (body, expected) in [
        (r#"{"state":"cracked"}"#, Some(r#"{"state":"cracked"}"#)),
        (r#"{"note":null}"#, Some("{}")),
        (r#"{"shape":{"kind":"ring"}}"#, Some(r#"{"shape":{"kind":"ring"}}"#)),
        (r#"{"note":"a","note":"a"}"#, Some(r#"{"note":"a"}"#)),
        (r#"{"note":"a","note":"b"}"#, None),
        (r#"{"note":7}"#, None),
    ] {
        let status = deliver(Receiver::one::<CooledRequest>(service.clone()), body).await;
        let received = inbox.0.lock().unwrap().take();
        assert_eq!(
            (status, received.as_deref()),
            (if expected.is_some() { 204 } else { 400 }, expected),
            "{body}"
        );
    }

    let by_type = Receiver::select(service, |request| request.property("type"));
    assert_eq!(deliver(by_type, r#"{"type":"cooled","note":"hot \ud83d"}"#).await, 204);
    assert_eq!(
        inbox.0.lock().unwrap().as_deref(),
        Some("{\"type\":\"cooled\",\"note\":\"hot \u{fffd}\"}")
    );
}

#[test]
fn other_settings_generate_only_parts_of_this() {
    const ADDITIONS: [&str; 4] =
        [" else Unrecognized", "| Created(body)", "read_as_client", "read_as_tolerant_client"];
    let additions = |choose: fn(Build) -> Build| {
        let build = choose(Build::new(root().join("tests/toolkit/constructs/foundry.yaml")));
        let files = build.generate(&mut |_| ()).unwrap().into_product().files;
        ADDITIONS.map(|addition| files.iter().any(|file| file.text.contains(addition)))
    };
    assert_eq!(additions(|build| build), [false, true, false, false]);
    assert_eq!(additions(|build| build.enums(Enums::Open)), [true, true, true, false]);
    assert_eq!(additions(Build::tolerant), [true, true, false, true]);
}
