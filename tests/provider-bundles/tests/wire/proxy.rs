//! The state of the handlers, which pass each request on through the generated client and return
//! its result.
//!
//! The handlers themselves are in `bundles.rs` and `clouds.rs`.

use std::time::Duration;

use counterpart::server::{Call, Witness};
use provider_bundles::client::Client;
use provider_bundles::types::Subject;

use crate::journal::Journal;

/// How the handlers behave.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Behavior {
    /// They pass the request on.
    Normal,
    Panics,
    /// They take an hour.
    Sleeps,
    /// They return a header value that HTTP does not allow.
    InvalidHeader,
}

#[derive(Debug, Clone)]
pub(crate) struct Proxy {
    pub(crate) client: Client,
    pub(crate) behavior: Behavior,
    pub(crate) journal: Journal,
}

impl Proxy {
    /// The client, with the credentials of the caller.
    pub(crate) async fn client<W: Witness>(&self, call: &Call<W>) -> Client {
        match self.behavior {
            Behavior::Normal | Behavior::InvalidHeader => {}
            Behavior::Panics => panic!("the handler panics"),
            Behavior::Sleeps => tokio::time::sleep(Duration::from_hours(1)).await,
        }
        self.client.clone().with_bearer(call.caller().subject())
    }

    /// The `Location` of a new resource.
    pub(crate) fn location(&self, location: String) -> String {
        if self.behavior == Behavior::InvalidHeader { "two\nlines".to_owned() } else { location }
    }
}

/// The caller as it appears in events.
pub(crate) fn subject<W>(call: &Call<W>) -> Subject {
    Subject::new(call.caller().to_string()).expect("a caller of this contract is a subject")
}
