//! gRPC calls, with a service that is written by hand in place of generated code.

use std::sync::Arc;
use std::time::Duration;

use counterpart_grpc::standard::__private::{
    Client, Exchange, MessageSizes, ResponseFuture, Routes,
};
use counterpart_grpc::standard::{
    Call, Failure, Messages, Request, Responses, Server, StatusError,
};
use counterpart_grpc::{Inbound, Outcome, method};
use counterpart_test_support::collector::Span;
use plugin::operations::OutputsError;
use tracing::Instrument;

use crate::{FOREIGN_TRACE, conventions, exported, path};

struct Echo;

impl Routes for Echo {
    const SERVICE: &'static str = "test.Echo";

    fn route(self: Arc<Self>, exchange: Exchange) -> ResponseFuture {
        match exchange.method() {
            "One" => exchange.unary(|_: &String| Ok(()), |_, text| echo(text)),
            "Many" => exchange.server_stream(|_: &String| Ok(()), greet_and_echo),
            _ => exchange.unknown(),
        }
    }
}

async fn echo(text: String) -> Result<String, Failure<StatusError>> {
    drop(tracing::info_span!("handler"));
    match text.as_str() {
        "missing" => Err(StatusError::NotFound("a secret".into()).into()),
        "broken" => Err(std::io::Error::other("the disk is gone").into()),
        "forever" => std::future::pending().await,
        _ => Ok(text),
    }
}

async fn greet_and_echo(
    _: Call,
    text: String,
    responses: Responses<'_, String>,
) -> Result<(), Failure<StatusError>> {
    let responses = responses.open();
    responses.send("hello".to_owned()).await?;
    responses.send(echo(text).await?).await?;
    Ok(())
}

fn client() -> Client<Server<Echo>> {
    static SIZES: MessageSizes = MessageSizes::new(&[]);
    Client::new(Server::new(Echo, &SIZES), "https://shop:8443".parse().unwrap(), &SIZES)
}

/// Returns true if the call succeeds.
async fn one(request: Request<String>) -> bool {
    Box::pin(client().unary::<_, String, StatusError>(method!("/test.Echo/One"), request))
        .await
        .is_ok()
}

async fn many(text: &str) -> Messages<String, StatusError> {
    Box::pin(client().server_stream(method!("/test.Echo/Many"), request(text)))
        .await
        .unwrap()
        .into_inner()
}

fn request(text: &str) -> Request<String> {
    Request::new(text.to_owned())
}

/// The status code of each span of a kind, with a `!` if it is an error.
fn codes(spans: &[Span], kind: &str) -> Vec<String> {
    let code = |span: &Span| {
        let mark = if span.is_error { "!" } else { "" };
        format!("{}{mark}", span.attributes["rpc.status_code"].trim_matches('"'))
    };
    spans.iter().filter(|span| span.kind.ends_with(kind)).map(code).collect()
}

fn paths_of_handlers(spans: &[Span]) -> Vec<String> {
    spans.iter().filter(|span| span.name == "handler").map(|span| path(spans, span)).collect()
}

#[test]
fn a_trace_is_passed_on_unless_the_caller_names_one() {
    let spans = exported(async {
        assert!(one(request("a")).instrument(tracing::info_span!("job")).await);
        let mut foreign = request("a");
        let parent = format!("00-{FOREIGN_TRACE}-b7ad6b7169203331-01");
        foreign.metadata_mut().insert("traceparent", parent.parse().unwrap());
        assert!(one(foreign).await);
    });
    let served = "test.Echo/One > handler";
    assert_eq!(
        paths_of_handlers(&spans),
        [format!("job > test.Echo/One > {served}"), format!("foreign b7ad6b7169203331 > {served}")]
    );
    let call = r#"rpc.method="test.Echo/One" rpc.status_code="OK" rpc.system.name="grpc""#;
    assert_eq!(conventions(&spans, "SERVER")[0], call);
    assert_eq!(
        conventions(&spans, "CLIENT")[0],
        format!(r#"{call} server.address="shop" server.port=8443"#)
    );
}

#[test]
fn only_some_codes_are_errors_of_the_server() {
    let spans = exported(async {
        tokio::time::pause();
        for text in ["missing", "broken", "forever"] {
            let mut request = request(text);
            request.set_timeout(Duration::from_secs(1));
            assert!(!one(request).await);
        }
    });
    assert_eq!(codes(&spans, "SERVER"), ["NOT_FOUND", "INTERNAL!", "DEADLINE_EXCEEDED!"]);
    assert_eq!(codes(&spans, "CLIENT"), ["NOT_FOUND!", "INTERNAL!", "DEADLINE_EXCEEDED!"]);
    assert!(conventions(&spans, "CLIENT")[0].starts_with(r#"error.type="NOT_FOUND" "#));
    assert!(spans.iter().all(|span| !span.details.contains("secret")), "{spans:?}");
}

#[test]
fn the_span_of_a_stream_ends_with_the_stream() {
    let spans = exported(async {
        many("a").await.trailers().await.unwrap();
        many("broken").await.trailers().await.unwrap_err();
        many("forever").await.message().await.unwrap();
    });
    assert_eq!(codes(&spans, "SERVER"), ["OK", "INTERNAL!", "CANCELLED"]);
    assert_eq!(codes(&spans, "CLIENT"), ["OK", "INTERNAL!", "CANCELLED!"]);
}

#[test]
fn a_server_does_not_repeat_the_name_of_an_unknown_method() {
    let spans = exported(async {
        let client = client();
        let call =
            client.unary::<_, String, StatusError>(method!("/test.Echo/Invented"), request("a"));
        Box::pin(call).await.unwrap_err();
    });
    let expected = r#"error.type="UNIMPLEMENTED" rpc.method="_OTHER" rpc.status_code="UNIMPLEMENTED" rpc.system.name="grpc""#;
    assert_eq!(conventions(&spans, "SERVER"), [expected]);
    assert_eq!(spans[0].name, "grpc");
}

#[test]
fn a_call_of_a_background_task_begins_no_trace() {
    let spans = exported(async {
        assert!(one(request("a")).instrument(tracing::debug_span!("poll")).await);
    });
    assert_eq!(codes(&spans, "CLIENT"), [""; 0]);
    assert_eq!(codes(&spans, "SERVER"), ["OK"]);
}

#[test]
fn strict_services_have_the_same_spans() {
    let missing = plugin::problem::NotFound::new(Outcome::NothingChanged, "no such stack");
    let results: [Result<u32, OutputsError>; 2] = [Ok(1), Err(missing.into())];
    let spans = exported(async {
        for result in results {
            let handler = move |_: counterpart_grpc::Call, _: u32| async move {
                drop(tracing::info_span!("handler"));
                result
            };
            let send = |request: Request<u32>| {
                counterpart_grpc::server::unary(
                    request.map(|number| Inbound::from(Ok(number))),
                    handler,
                )
            };
            drop(counterpart_grpc::client::unary::<_, _, OutputsError, _>(None, 0, send).await);
        }
    });
    let expected = "provider.v1.Provider/Outputs > provider.v1.Provider/Outputs > handler";
    assert_eq!(paths_of_handlers(&spans), [expected; 2]);
    assert_eq!(codes(&spans, "SERVER"), ["OK", "NOT_FOUND"]);
    assert_eq!(codes(&spans, "CLIENT"), ["OK", "NOT_FOUND!"]);
}
