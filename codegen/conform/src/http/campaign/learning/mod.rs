//! Learns from a successful request whether it has created a resource, and at which path that is.
//!
//! - `survey` reads what is in a collection before the first creation.
//! - `addressing` finds the path of the resource in a response. `distant` does so if the path of
//!   the request does not lead there, and `renaming` if the request has changed it.
//! - `ownership` decides whether the resource is new, and `pathless` counts what has no path.

mod addressing;
mod distant;
mod ownership;
mod pathless;
mod renaming;
mod survey;

use counterpart_values::resources::{Address, Identity, ItemPath, resource_in};
use serde_json::Value;

use super::builder::RequestBuilder;
use super::knowledge::Knowledge;
use super::peek::peek;
use super::sender::Sender;
use crate::http::client::Response;
use crate::http::operation_index::OperationIndex;
use pathless::Pathless;
use survey::Survey;

/// Learns from the responses of one operation. It may read to do so, but cannot write.
pub(super) struct Learner<'l, 'c> {
    pub(super) known: &'l mut Knowledge<'c>,
    pub(super) builder: &'l mut RequestBuilder<'c>,
    pub(super) sender: &'l mut Sender,
    pub(super) at: OperationIndex,
    pub(super) creations: &'l mut Creations,
}

/// The evidence about the resources in the responses of an operation.
#[derive(Debug, Default)]
pub(super) struct Creations {
    /// Set if the operation has shown that it adds resources.
    is_proven: bool,
    /// Set if it has added one at the next vacant number.
    has_counter: bool,
    /// True if the id in a response has led to another resource, so that no id is trusted unread.
    has_led_to_another: bool,
    /// Resources that may be new, and are not touched.
    unconfirmed: Vec<Unconfirmed>,
    /// The requests that have created resources below those of the run, in the form of
    /// [`Unconfirmed::request`].
    below_own: Vec<Vec<Option<Value>>>,
    /// Creations whose responses lead to no path.
    pathless: Vec<Pathless>,
    /// The number of resources that were searched in vain.
    misses: usize,
    /// The number of resources whose properties were all tried in a path.
    key_searches: usize,
    /// The number of responses in a row whose ids were tried at other paths in vain.
    distant_misses: usize,
    /// The kind at whose path they were last found.
    distant_kind: Option<ItemPath>,
    survey: Survey,
}

/// A resource in a response that may be new, or may have existed before.
#[derive(Debug)]
struct Unconfirmed {
    address: Address,
    /// The values of the request, without those that cannot select an existing resource.
    request: Vec<Option<Value>>,
}

impl Unconfirmed {
    fn new(address: &Address) -> Self {
        Self { address: address.clone(), request: Vec::new() }
    }
}

impl Creations {
    /// The resources that may be new, and that the run has left as they are.
    pub(super) fn unconfirmed(&self) -> impl Iterator<Item = &Address> {
        self.unconfirmed.iter().map(|one| &one.address)
    }
}

impl Learner<'_, '_> {
    fn peek(&mut self, address: &Address) -> Option<Response> {
        peek(self.known, self.builder, self.sender, address)
    }

    /// The body of a response with status 200.
    fn peek_body(&mut self, address: &Address) -> Option<Value> {
        self.peek(address).filter(|response| response.status == 200)?.json()
    }

    /// The identifying values of the resource in a body.
    fn identity_in(&self, body: &Value, path: &ItemPath) -> Identity {
        self.known.resources.kinds.identity(path, resource_in(body, path), &Value::Null)
    }
}
