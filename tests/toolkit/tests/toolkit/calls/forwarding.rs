//! Forwarding a handler's deadline and token to an HTTP service.

use std::time::Duration;

use counterpart::client::{Credential, ErrorKind, IncomingCall};

use super::client;
use super::kennel::prelude::*;
use super::kennel::types::{Bath, Dog};

/// A call with an optional token and one second left.
struct Incoming(Option<&'static str>);

impl IncomingCall for Incoming {
    fn time_left(&self) -> Option<Duration> {
        Some(Duration::from_secs(1))
    }

    fn authorization(&self) -> Option<&str> {
        self.0
    }
}

#[tokio::test]
async fn the_callers_token_replaces_only_the_clients_authorization() {
    for token in [Some("Bearer ada"), None] {
        let (client, double) = client();
        double.succeed::<GetDogRequest>(Dog::new("Rex"));
        let client = client
            .with_token("backend")
            .with_header("authorization", "Bearer fallback")
            .with_credential(Credential::header("x-gateway", "key"));
        // The contract has a `withTokenFrom` operation, which keeps its name.
        client.with_token_from_(&Incoming(token)).get_dog("ada", 7, "north").await.unwrap();
        client.with_deadline_from(&Incoming(token)).get_dog("ada", 7, "north").await.unwrap();

        let requests = double.requests::<GetDogRequest>();
        let forwarded = requests[0].headers().get("authorization");
        assert_eq!(forwarded.map(|value| value.to_str().unwrap()), token);
        assert_eq!(requests[0].headers()["x-gateway"], "key");
        assert_eq!(requests[1].headers()["authorization"], "Bearer backend");
    }
}

#[tokio::test(start_paused = true)]
async fn all_calls_share_the_forwarded_deadline() {
    let (client, double) = client();
    double.succeed::<BatheRequest>(Bath::new("b1", true));
    let client = client.with_deadline_from(&Incoming(None));

    // There's time to start the work, but not to wait for it.
    tokio::time::advance(Duration::from_millis(899)).await;
    assert_eq!(client.bathe().wait().await.unwrap_err().kind(), ErrorKind::TimedOut);
    client.bathe().await.unwrap();

    tokio::time::advance(Duration::from_millis(1)).await;
    let error = client.bathe().with_deadline(Duration::from_secs(9)).await.unwrap_err();
    assert!(error.kind() == ErrorKind::TimedOut && error.is_not_done(), "{error}");
    assert_eq!(double.requests::<BatheRequest>().len(), 2);
}
