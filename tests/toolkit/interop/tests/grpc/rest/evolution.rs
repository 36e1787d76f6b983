//! A client from the document of one version of a proto calls the servers of older and newer ones.
//! `build/evolution.rs` makes the versions.

use std::convert::Infallible;

use axum::routing::post;
use bytes::Bytes;
use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_grpc::json::{Tables, Unknown, pool};
use counterpart_proto::{Documents, Model, Purpose, Request, judge};
use futures::future::LocalBoxFuture;
use http::{HeaderMap, Response};
use http_body::Frame;
use http_body_util::StreamBody;
use serde_json::{Value, json};
use tonic::body::Body;

use crate::archive::listen;

/// A number for which no version of the enum has a name.
const UNNAMED: i32 = 99;

struct Version {
    proto: &'static str,
    /// An item with all fields and enum values.
    item: &'static str,
    /// Takes the URL, the method, and the item for `Echo`. Returns the response or the error.
    call: for<'a> fn(&'a str, &'a str, &'a Value) -> LocalBoxFuture<'a, Result<Value, String>>,
}

macro_rules! versions {
    ($($module:ident $number:literal,)*) => {
        $(
            #[allow(
                dead_code,
                unreachable_pub,
                unused_imports,
                clippy::all,
                clippy::pedantic,
                reason = "the test uses a part of the generated code"
            )]
            mod $module {
                include!(concat!(env!("OUT_DIR"), "/evolution-", $number, "/client/mod.rs"));
            }
        )*

        const VERSIONS: &[Version] = &[$(Version {
            proto: include_str!(concat!(env!("OUT_DIR"), "/evolution-", $number, "/store.proto")),
            item: include_str!(concat!(env!("OUT_DIR"), "/evolution-", $number, "/item.json")),
            call: |url, method, item| Box::pin(async move {
                let client = $module::client::Client::new(url);
                match method {
                    "Find" => outcome(client.find(Default::default()).await),
                    "Count" => outcome(client.count(Default::default()).await),
                    _ => {
                        let item = counterpart::decode(item.to_string().as_bytes()).unwrap();
                        outcome(client.echo(item).await)
                    }
                }
            }),
        },)*];
    };
}

versions! { first 0, second 1, third 2, fourth 3, }

fn outcome<T: counterpart::Encode, E: std::fmt::Debug>(
    result: Result<T, E>,
) -> Result<Value, String> {
    let response = result.map_err(|error| format!("{error:?}"))?;
    Ok(serde_json::from_str(&counterpart::encode_to_string(&response)).unwrap())
}

impl Version {
    fn model(&self) -> Model {
        let documents = Documents::texts([("store.proto", self.proto)]);
        let roots = ["store.proto".to_owned()];
        let request = Request { name: "store", version: "1.0.0", roots: &roots, documents };
        let mut diagnostics = Diagnostics::default();
        let model =
            Model::load(&request, Purpose::Comparison, &mut Sources::default(), &mut diagnostics);
        model.unwrap_or_else(|| panic!("{diagnostics:?}"))
    }

    fn item(&self) -> Value {
        serde_json::from_str(self.item).unwrap()
    }

    fn reserves(&self, field: &str) -> bool {
        self.proto.contains(&format!("reserved '{field}';"))
    }

    /// The response of `Find`.
    fn found(&self) -> Value {
        let mut item = self.item();
        item["values"].as_array_mut().unwrap().push(UNNAMED.into());
        item
    }

    /// Serves this version as REST, and returns its URL.
    fn serve(&self) -> String {
        let descriptors: &[u8] = self.model().descriptors().to_vec().leak();
        let frame = |name: &str, json: &Value| {
            let tables = Tables::new(&pool(descriptors).unwrap());
            let message = tables.read(name, json.to_string().as_bytes(), Unknown::Reject).unwrap();
            let length = u32::try_from(message.len()).unwrap().to_be_bytes();
            Bytes::from([&[0][..], &length, &message].concat())
        };
        let found = frame("store.Item", &self.found());
        let sum = frame("store.Sum", &json!({ "total": 5 }));
        let service = axum::Router::new()
            .route("/store.Store/Echo", post(echo))
            .route("/store.Store/Find", post(move || std::future::ready(success(found))))
            .route("/store.Store/Count", post(move || std::future::ready(success(sum))));

        let bindings = counterpart_grpc::rest_bindings! {
            descriptors;
            "POST" "/store.Store/Echo" => "/store.Store/Echo" body "*",
            "POST" "/store.Store/Find" => "/store.Store/Find" body "*",
            "POST" "/store.Store/Count" => "/store.Store/Count" body "*",
        };
        let (incoming, url) = listen();
        let router = counterpart_grpc::rest::server(bindings).add_routes(service.into());
        tokio::spawn(router.serve_with_incoming(incoming));
        url
    }
}

async fn echo(request: axum::body::Body) -> Response<Body> {
    match axum::body::to_bytes(request, usize::MAX).await {
        Ok(frame) => success(frame),
        Err(error) => tonic::Status::from_error(error.into_inner()).into_http(),
    }
}

fn success(frame: Bytes) -> Response<Body> {
    let trailers = HeaderMap::from_iter([(tonic::Status::GRPC_STATUS, 0.into())]);
    let frames = [Frame::data(frame), Frame::trailers(trailers)].map(Ok::<_, Infallible>);
    let body = Body::new(StreamBody::new(futures::stream::iter(frames)));
    Response::builder().header("content-type", "application/grpc").body(body).unwrap()
}

#[test]
fn diff_says_that_only_a_retired_enum_value_breaks_callers() {
    for (old, new) in VERSIONS.iter().zip(&VERSIONS[1..]) {
        let changes = judge(&old.model(), &new.model()).changes;
        assert!(changes.len() > 5);
        for change in changes {
            let is_retired_value = change.rule.id == "enum-value-retired";
            assert_eq!(change.breaks.hurts_callers(), is_retired_value, "{}", change.sentence);
        }
    }
}

#[tokio::test]
async fn only_a_request_with_what_the_server_lacks_fails() {
    let mut refusals = 0;
    for (server_number, server) in VERSIONS.iter().enumerate() {
        let url = server.serve();
        for (client_number, client) in VERSIONS.iter().enumerate() {
            check_response(client, server, &url).await;
            refusals += check_requests(client, server, &url).await;

            // `diff` promises a narrower integer only to the callers that are older.
            if client_number <= server_number {
                assert_eq!(
                    (client.call)(&url, "Count", &Value::Null).await,
                    Ok(json!({ "total": 5 }))
                );
            }
        }
    }
    assert!(refusals > 50, "{refusals}");
}

/// The client reads each field that both have.
async fn check_response(client: &Version, server: &Version, url: &str) {
    let received = (client.call)(url, "Find", &Value::Null).await.unwrap();
    let sent = server.found();
    for name in client.item().as_object().unwrap().keys() {
        assert_eq!(received[name], sent[name], "{name}");
    }
}

/// Sends each field and each enum value of the client. Returns the number of refusals.
async fn check_requests(client: &Version, server: &Version, url: &str) -> usize {
    let own = client.item();
    let known = server.item();
    let fields = own.as_object().unwrap().iter().filter(|(name, _)| *name != "values");
    let fields = fields.map(|(name, value)| {
        let is_unknown = known.get(name).is_none() && !server.reserves(name);
        (name.as_str(), value.clone(), is_unknown.then_some(name.as_str()))
    });
    let values = own["values"].as_array().unwrap().iter().map(|value| {
        let is_known = known["values"].as_array().unwrap().contains(value);
        ("values", json!([value]), value.as_str().filter(|_| !is_known))
    });

    let mut refusals = 0;
    for (name, value, lacking) in fields.chain(values) {
        let result = (client.call)(url, "Echo", &json!({ name: value })).await;
        match (result, lacking) {
            (Ok(received), None) if server.reserves(name) => assert!(received[name].is_null()),
            (Ok(received), None) => assert_eq!(received[name], value, "{name}"),
            (Err(error), Some(part)) if error.contains("status: 400") && error.contains(part) => {
                refusals += 1;
            }
            (other, _) => panic!("{name}: {value}: {other:?}"),
        }
    }
    refusals
}

#[test]
fn an_absent_field_has_its_default_and_a_known_name_its_variant() {
    use first::types::{Item, Visibility, VisibilityOutput};

    let item: Item = counterpart::decode(br#"{"values":["VALUE_1"]}"#).unwrap();
    assert_eq!((item.field2(), item.field4(), item.field6()), ("", false, 0));
    assert_eq!(item.values(), [VisibilityOutput::Visibility(Visibility::Value1)]);
}
