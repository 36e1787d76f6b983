//! Works out whether a successful request created a resource, and where that resource is.
//!
//! For example, a server has pets 1 to 3. Before its first `POST /pets`, the run lists them, and
//! checks that `/pets/4` doesn't exist. The conclusion then depends on the response:
//!
//! | response | conclusion |
//! |---|---|
//! | 201 `{"id": 4}` | The run created pet 4. |
//! | 201 `{"id": 3}` | Pet 3 already existed, despite the 201. |
//! | 200 `{"id": 4}` | The run created pet 4 if 201 isn't declared and `GET /pets/4` now works. |
//!
//! The run *owns* the resources that it created: it may change them, and deletes them during
//! cleanup. A wrong guess would destroy someone's data, so it leaves a resource alone unless
//! there's evidence that the resource is new.
//!
//! # Terms
//!
//! - An *address* is a resource's path, such as `/pets/4`.
//! - The *vacancy* is the first unused number that the run found before posting: 4 in the example.
//! - A *made-up* name is a random one from this run, which no existing resource can have.
//! - Two requests are *equivalent* if they only differ in values that can't select existing data,
//!   such as made-up names.
//!
//! # When the run owns a resource
//!
//! These are all the ways. Each linked function also lists what rules that way out, such as having
//! seen the resource before.
//!
//! The first four find the resource's address, and often settle the question:
//!
//! 1. [`at_request_path`]: `PUT /pets/rex` returned 201, or succeeded after the guard in `safety`
//!    had checked that address. `POST /pets/rex` needs both a 201 and a made-up name.
//! 2. [`in_collection`]: `POST /pets` returned a pet with status 201. With another status, the
//!    operation mustn't declare 201, and the pet needs the proof in 5.
//! 3. [`by_schema`]: `POST /repos/ann/notes/forks` returned a repository with a made-up name from
//!    the request. With any other name, it needs the proof in 6.
//! 4. [`by_id_property`]: `POST /submit` returned a `jobId`. The job needs the proof in 5 if the
//!    path indicates that it creates jobs, and the proof in 6 otherwise.
//!
//! Rules 2 and 4 need no proof if the run already owns the address, or has deleted the resource at
//! that address.
//!
//! 5. [`for_creation`], for an operation that's meant to create, like `POST /jobs`. One of these
//!    is enough:
//!    - The request chose the job's ID.
//!    - The job is under one of the run's resources.
//!    - An equivalent request returned a different job, so the operation isn't a get-or-create.
//!    - The job filled the vacancy.
//!    - The operation has already been shown to create resources.
//! 6. [`for_action`], for an operation that might return an existing resource, like
//!    `POST /jobs/claim`. Either the operation has filled the vacancy, now or earlier, or the job
//!    has been added to the list and has the request's values wherever `POST /jobs` sends made-up
//!    strings. A claimed job would still have its old ones.
//!
//! The last two apply later:
//!
//! 7. [`Learner::confirm_if_new`]: a resource failed 5, but an equivalent request has since passed
//!    it. The resource must also have a made-up name, or have been added to the list.
//! 8. [`to_returned_name`] and [`to_sent_name`]: a request renamed one of the run's resources, so
//!    the run owns the new address. [`Learner::rename`] moves the resources under it too.
//!
//! [`Learner::learn_written`] tries 8, then 1, then the first of 2 to 4 that finds an address.
//!
//! Only one other place marks a resource as owned: if a `DELETE` of the run's resource succeeds but
//! the resource is still there, `Session::restore_if_unchanged` marks it again.
//!
//! # Files
//!
//! The decisions are in [`rules`]. The other files gather evidence and apply the outcome:
//!
//! - `survey` records what a collection holds before the first `POST`.
//! - `addressing` finds a returned resource's address. `distant` does so if the resource isn't in
//!   the collection that was posted to, as in 3 and 4. `pathless` counts resources with no address.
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
use crate::client::Response;
use crate::operation_index::OperationIndex;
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
    /// Whether it's an action (rule 6) that has filled the vacancy, and so numbers its resources
    /// with a counter.
    has_counter: bool,
    /// Whether a `GET` for a returned number has ever returned a different resource. For example,
    /// `/issues/7` may not be the issue whose `id` is 7. If so, the run only trusts numbers that it
    /// can read back.
    has_led_to_another: bool,
    unconfirmed: Vec<Unconfirmed>,
    /// The [selective values](Learner::selective_values) of each request that created a resource
    /// under one of the run's own. Two equivalent ones prove that the operation creates resources.
    below_own: Vec<Vec<Option<Value>>>,
    pathless: Vec<Pathless>,
    /// How many searches for a resource's address have failed.
    misses: usize,
    /// How many times the run has searched a listed item's properties for its path parameter.
    key_searches: usize,
    /// How many consecutive searches for a distant resource have failed.
    distant_misses: usize,
    /// The path of the last distant resource that was found, such as `/jobs/{jobId}`.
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
    address.ids.last().map_or_default(String::as_str)
}
