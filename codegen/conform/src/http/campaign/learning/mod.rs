//! Works out whether a successful request created a resource, and where that resource is.
//!
//! # When a resource counts as created by this run
//!
//! The run may change its own resources, and deletes them during cleanup. These are all the ways in
//! which a resource becomes its own. Each linked function also lists what rules that way out, such
//! as having seen the resource before.
//!
//! 1. [`at_request_path`]: `PUT /pets/rex` returned 201, or succeeded at an address that the guard
//!    had checked. `POST /pets/rex` needs both a 201 and a made-up name.
//! 2. [`in_collection`]: `POST /pets` returned it with a 201, or at an address that the run owns or
//!    has emptied. If the operation doesn't declare 201, another status leads to 5.
//! 3. [`by_schema`]: `POST /repos/ann/notes/forks` returned it under a name that the request made
//!    up. Any other name leads to 6.
//! 4. [`by_id_property`]: `POST /submit` returned a `jobId` whose address the run owns or has
//!    emptied. An unknown ID leads to 5 if the path says that it creates jobs, and to 6 otherwise.
//! 5. [`for_creation`]: the request chose its ID, it's located under one of the run's resources, an
//!    equivalent request returned a different resource, it filled a vacant number, or the operation
//!    has already been shown to create resources.
//! 6. [`for_action`]: the operation has filled a vacant number, or the resource consists of the
//!    request's values and the list has grown by it.
//! 7. [`Learner::confirm_if_new`]: it failed 5, but an equivalent request has since passed, and it
//!    has a made-up name or the list has grown by it.
//! 8. [`to_returned_name`] and [`to_sent_name`]: a request renamed one of the run's resources to
//!    this address. [`Learner::rename`] moves the run's resources under it too.
//!
//! [`Learner::learn_written`] tries 8, then 1, then the first of 2 to 4 that finds an address.
//! Outside this module, `Session::restore_if_unchanged` only takes back what the run owned before a
//! `DELETE` that had no effect.
//!
//! # Files
//!
//! The decisions are in [`rules`]. The other files gather evidence and apply the outcome:
//!
//! - `survey` records what a collection holds before the first `POST`.
//! - `addressing` and `distant` find a returned resource's address, and `pathless` counts resources
//!   that have none.
//! - `ownership` handles 1 to 4, `confirmation` 5 to 7, and `renaming` 8.
//!
//! [`at_request_path`]: rules::claim::at_request_path
//! [`in_collection`]: rules::claim::in_collection
//! [`by_schema`]: rules::claim::by_schema
//! [`by_id_property`]: rules::claim::by_id_property
//! [`for_creation`]: rules::proof::for_creation
//! [`for_action`]: rules::proof::for_action
//! [`to_returned_name`]: rules::rename::to_returned_name
//! [`to_sent_name`]: rules::rename::to_sent_name

mod addressing;
mod confirmation;
mod distant;
mod ownership;
mod pathless;
mod renaming;
mod rules;
mod survey;

use counterpart_model::Operation;
use counterpart_values::resources::{Address, Identity, ItemPath, Kinds, resource_in};
use serde_json::Value;

use super::builder::RequestBuilder;
use super::knowledge::Knowledge;
use super::probe::{Probe, READ_BY_ID};
use super::sender::Sender;
use crate::http::client::Response;
use crate::http::operation_index::OperationIndex;
use pathless::Pathless;
use survey::Survey;

/// Learns from one operation's responses. It may send reads, but never writes.
pub(super) struct Learner<'l, 'c> {
    pub(super) known: &'l mut Knowledge<'c>,
    pub(super) builder: &'l mut RequestBuilder<'c>,
    pub(super) sender: &'l mut Sender,
    pub(super) at: OperationIndex,
    pub(super) creations: &'l mut Creations,
}

/// The evidence collected from an operation's responses so far.
#[derive(Debug, Default)]
pub(super) struct Creations {
    /// Whether the operation has been shown to create resources.
    is_proven: bool,
    /// Whether it's an action that has created a resource at the next vacant number.
    has_counter: bool,
    /// Whether a returned number has led to a different resource. If so, a number that can't be
    /// read back isn't trusted.
    has_led_to_another: bool,
    unconfirmed: Vec<Unconfirmed>,
    /// The requests that succeeded under the run's resources, as in [`Unconfirmed::request`].
    below_own: Vec<Vec<Option<Value>>>,
    pathless: Vec<Pathless>,
    /// How many searches for a resource's address have failed.
    misses: usize,
    /// How many resources have had all their properties tried as the path parameter.
    key_searches: usize,
    /// How many consecutive searches for a distant resource have failed.
    distant_misses: usize,
    /// The kind of the last distant resource that was found.
    distant_kind: Option<ItemPath>,
    survey: Survey,
}

/// A returned resource that may or may not be new, so the run leaves it alone.
#[derive(Debug)]
struct Unconfirmed {
    address: Address,
    /// The request's [selective values](Learner::selective_values), or empty if they aren't needed.
    request: Vec<Option<Value>>,
}

impl Creations {
    /// The resources that the run left alone although they may be new.
    pub(super) fn unconfirmed(&self) -> impl Iterator<Item = &Address> {
        self.unconfirmed.iter().map(|one| &one.address)
    }

    fn add_unconfirmed(&mut self, address: &Address, request: Vec<Option<Value>>) {
        self.unconfirmed.push(Unconfirmed { address: address.clone(), request });
    }
}

impl<'c> Learner<'_, 'c> {
    fn operation(&self) -> &'c Operation {
        self.known.operation(self.at)
    }

    fn kinds(&self) -> &Kinds {
        &self.known.resources.kinds
    }

    /// Reads a resource without recording it as existing data. The request doesn't count toward
    /// its operation's limit, and its response isn't checked.
    pub(super) fn peek(&mut self, address: &Address) -> Option<Response> {
        let Self { known, builder, sender, .. } = self;
        let reader = known.reader_of(address)?;
        if !sender.may_send_uncounted(reader) {
            return None;
        }

        let probe = Probe::valid(builder.draft_for(known, reader, address)?, READ_BY_ID);
        if !probe.draft.allows_ids(&known.validator, &address.ids) {
            return None;
        }
        sender.read(&known.clear(reader, &probe).ok()?)
    }

    /// Reads a resource, and returns its JSON body if the status is 200.
    fn peek_body(&mut self, address: &Address) -> Option<Value> {
        self.peek(address).filter(|response| response.status == 200)?.json()
    }

    /// The identifying values of the resource in a body.
    fn identity_in(&self, body: &Value, path: &ItemPath) -> Identity {
        self.kinds().identity(path, resource_in(body, path), &Value::Null)
    }
}

/// The last path parameter's value: `3` for `/pets/7/notes/3`.
fn last_id(address: &Address) -> &str {
    address.ids.last().map_or("", String::as_str)
}
