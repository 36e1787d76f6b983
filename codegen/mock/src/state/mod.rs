//! The resources that callers have created, for `--stateful`.
//!
//! A request takes these steps, after it has passed the checks:
//!
//! 1. `input` takes the values from it that a server would keep.
//! 2. `request` acts on the `store`, according to the [role](crate::resources::Role) of the
//!    operation. For a new resource, `ids` finds the id, and `completion` the other properties that
//!    the caller has not sent. For a list, `selection` applies the filters, and `page` cuts a page.
//!    `ignored` names the query parameters that none of them uses.
//! 3. The result is an [`Effect`], or a [`Refusal`]. The reply selects the response for it.
//! 4. `body` puts the resources into a generated body of that response, and `page_facts` the counts
//!    and cursors. `declared` leaves out what the response does not have.

mod body;
mod completion;
mod declared;
mod ids;
mod ignored;
mod input;
mod page;
mod page_facts;
mod request;
mod selection;
mod store;

use counterpart_values::resources::Address;
use serde_json::Value;

use crate::resources::Kind;
pub(crate) use declared::variant;
pub(crate) use ids::{first_id, typed};
use page::Page;
pub(crate) use request::{Examples, Request};
pub(crate) use store::Store;

/// What the response to a request has to show.
pub(crate) enum Effect<'d> {
    /// The request concerns no stored resource. Its response repeats these values.
    Repeated(Value),
    /// The request has read, changed or deleted a resource.
    Shown(&'d Kind, Value),
    Created(&'d Kind, Value, Address),
    Listed(&'d Kind, Box<Page>),
}

/// The reason why a valid request has no effect.
#[derive(Debug)]
pub(crate) enum Refusal {
    Missing {
        /// The stem of the resource's name.
        noun: String,
        detail: String,
    },
    /// The request contradicts the stored resources, for this reason.
    Conflict(String),
    /// The store has reached this limit.
    Full(String),
}
