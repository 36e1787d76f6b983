//! Sends requests for the steps, and keeps what the responses show.
//!
//! A step first gets the request ready. `targets` points its path at a resource, which it creates
//! if necessary, and puts that resource's ID in the body and its `ETag` in `If-Match`. `renewal`
//! gives it new names or resources if it cannot succeed twice, and `cascades` if the server has
//! deleted its resources. Each [`Probe`] then goes through these steps:
//!
//! 1. `own_references` replaces the ids of existing resources in it, and `unique` their names and
//!    keys.
//! 2. `lookup` asks the guard, and reads the addresses that the guard needs to know about.
//! 3. `exchange` passes it to the [`Sender`], compares the response with the document, decides
//!    whether a 5xx is a finding, and hands a success to the [`Learner`].
//! 4. `resources` reads what the request has written, and reports a new resource that's still
//!    missing after a short pause. If the request was invalid, it deletes the run's resource
//!    instead.
//!
//! `path_keys` retries with a resource's name if its ID isn't found. `reporting` records findings,
//! with the user's secrets redacted and with a quote of the response from `excerpt.rs`.
//! `former_ids` matches them with accept files from 0.1 releases. This file only has the
//! [`Session`]'s state.
//!
//! These parts are one type because they call each other: a reference may need a new resource,
//! whose creation takes the same way.
//!
//! [`Probe`]: super::probe::Probe

mod cascades;
mod exchange;
mod former_ids;
mod lookup;
mod own_references;
mod path_keys;
mod renewal;
mod reporting;
pub(super) mod resources;
pub(super) mod targets;
mod unique;

use std::collections::{HashMap, HashSet};

use counterpart_model::Contract;
use counterpart_values::resources::Address;

use super::builder::RequestBuilder;
use super::existing_data::ExistingData;
use super::findings::Record;
use super::knowledge::Knowledge;
use super::learning::{Creations, Learner};
use super::options::Plan;
use super::sender::Sender;
use crate::client::{Client, Request};
use crate::operation_index::{OperationIndex, PerOperation};

pub(super) struct Session<'c> {
    pub(super) plan: &'c Plan,
    pub(super) sender: Sender,
    pub(super) builder: RequestBuilder<'c>,
    pub(super) known: Knowledge<'c>,
    pub(super) existing: ExistingData,
    pub(super) records: PerOperation<Record>,
    pub(super) creations: PerOperation<Creations>,
    /// The operations whose requests have needed a resource that the run has yet to create.
    pub(super) waiting: HashSet<OperationIndex>,

    /// The number of creations in progress. Resources may refer to each other in a cycle.
    nesting: usize,
    /// The resource that was created for an operation to change.
    reserved: HashMap<OperationIndex, Address>,
    /// The resources that were read since the last removal. `None` before the first removal.
    survivors: Option<HashSet<Address>>,
    /// The last `POST` to an operation that has succeeded.
    last_posted: HashMap<OperationIndex, Request>,
}

impl<'c> Session<'c> {
    pub(super) fn new(plan: &'c Plan, client: Client, contract: &'c Contract) -> Self {
        Self {
            plan,
            builder: RequestBuilder::new(contract, plan.options.seed, &client),
            sender: Sender::new(client, plan),
            known: Knowledge::new(plan, contract),
            existing: ExistingData::default(),
            records: PerOperation::new(contract, |one| Record::new(contract, one)),
            creations: PerOperation::new(contract, |_| Creations::default()),
            waiting: HashSet::new(),
            nesting: 0,
            reserved: HashMap::new(),
            survivors: None,
            last_posted: HashMap::new(),
        }
    }

    fn learner(&mut self, at: OperationIndex) -> Learner<'_, 'c> {
        let Self { known, builder, sender, creations, .. } = self;
        Learner { known, builder, sender, at, creations: &mut creations[at] }
    }
}
