//! The handlers: they pass each request on through the generated client and return its result.

use std::time::Duration;

use counterpart_test_http::forward;
use provisioner::prelude::*;

/// How the handlers behave.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Behavior {
    /// They pass the request on.
    Normal,
    Panics,
    /// They take an hour.
    Sleeps,
}

#[derive(Debug, Clone)]
pub(crate) struct Proxy {
    pub(crate) client: Client,
    pub(crate) behavior: Behavior,
}

impl Proxy {
    async fn client(&self, call: &Call) -> &Client {
        assert!(call.caller().is_anonymous(), "the contract has no callers");
        match self.behavior {
            Behavior::Normal => {}
            Behavior::Panics => panic!("the handler panics"),
            Behavior::Sleeps => tokio::time::sleep(Duration::from_hours(1)).await,
        }
        &self.client
    }
}

impl Provisioner for Proxy {
    type Implements = version::V0_2_0;

    async fn plan(&self, call: Call, request: PlanRequest) -> PlanResult {
        forward(self.client(&call).await.call(request).await)
    }

    async fn apply(&self, call: Call, request: ApplyRequest) -> ApplyResult {
        forward(self.client(&call).await.call(request).await)
    }

    async fn inspect(&self, call: Call, request: InspectRequest) -> InspectResult {
        forward(self.client(&call).await.call(request).await)
    }

    async fn get_operation(&self, call: Call, request: GetOperationRequest) -> GetOperationResult {
        forward(self.client(&call).await.call(request).await)
    }
}
