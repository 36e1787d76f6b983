//! Responses of generated code itself: deadlines, panics, and malformed requests.

use std::time::Duration;

use counterpart_grpc::{Effect, Outcome};
use counterpart_plugin_tests::dispatch::{Failure, call};
use counterpart_plugin_tests::rig::Rig;
use counterpart_plugin_tests::script::Act;
use counterpart_test_support::wait::eventually;
use plugin::method::METHODS;
use tonic::codegen::http::uri::PathAndQuery;
use tonic_prost::ProstCodec;

#[tokio::test]
async fn an_expired_deadline_returns_the_code_of_the_contract() {
    for method in METHODS {
        // The server responds 40 ms before the deadline. On a busy machine, the caller's own timer
        // can still be first.
        let failure = eventually("the server responds before the deadline", async || {
            let rig = Rig::start().await;
            rig.script.act(Act::Wait);
            let client = rig.client.with_timeout(Duration::from_millis(400));
            let failure = call(&client, method.name).await.expect_err("the body waits");
            if matches!(failure, Failure::Transport { .. }) {
                return None;
            }
            rig.script.until_cancelled().await;
            Some(failure)
        })
        .await;
        let Failure::Problem { code, outcome, retryable, .. } = failure else {
            panic!("{}: {failure:?}", method.name)
        };
        let reads = method.effect != Effect::Mutate;
        let left = if reads { Outcome::NothingChanged } else { Outcome::Unknown };
        assert_eq!((code, outcome, retryable), ("TIMEOUT", left, reads), "{}", method.name);
    }
}

#[tokio::test]
async fn a_panic_returns_a_code_without_its_message() {
    let rig = Rig::start().await;
    for method in METHODS {
        rig.script.act(Act::Panic);
        let failure = call(&rig.client, method.name).await.expect_err("the body panics");
        let Failure::Problem { code, detail, .. } = failure else {
            panic!("{}: {failure:?}", method.name)
        };
        assert_eq!(code, "INTERNAL");
        assert!(!detail.message.contains("hunter2"), "{detail:?}");
        rig.script.act(Act::Succeed);
        call(&rig.client, method.name).await.unwrap();
    }
}

#[derive(Clone, PartialEq, prost::Message)]
struct Foreign {
    #[prost(uint64, tag = "1")]
    number: u64,
}

#[tokio::test]
async fn a_malformed_request_returns_the_code_of_the_contract() {
    let rig = Rig::start().await;
    let mut grpc = tonic::client::Grpc::new(rig.channel.clone());
    grpc.ready().await.unwrap();
    let path = PathAndQuery::from_static("/provider.v1.Provider/Plan");
    let request = tonic::Request::new(Foreign { number: 7 });
    let answer = grpc.unary(request, path, ProstCodec::<Foreign, Foreign>::default()).await;
    let status = answer.expect_err("a number is no message");
    assert_eq!(status.code(), tonic::Code::InvalidArgument);
    assert!(!status.details().is_empty());
}
