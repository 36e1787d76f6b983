//! The provider-bundle service: handlers for its contract, and the authorization around them.
//!
//! [`Composition`] builds the service from a store, a relationship checker and an authenticator.
//! For each request the generated router calls, in this order:
//!
//! 1. the authenticator ([`BearerAuthenticator`]),
//! 2. the authorization check ([`Authorizer`]), which asks the checker,
//! 3. the handler ([`BundleHandlers`], [`CloudHandlers`]), which reads and changes the store,
//! 4. the audit log ([`AuditRecorder`]).
//!
//! A change also writes an event to the outbox. [`AuthzSync`] consumes these events in the
//! background, and gives the creator access to the new bundle or Cloud. Until it has done so, which
//! usually takes less than a second, reads are denied.
//!
//! [`LiveGraph`] is the embedded checker: a graph in memory that follows the relationships in the
//! database.

mod audit;
mod authenticator;
mod authorizer;
mod bundles;
mod clouds;
mod composition;
mod declaration_source;
mod graph_change;
mod ids;
mod live_graph;
mod names;
mod object_ids;
mod pending_grants;
mod responses;
mod sync;

pub use self::audit::AuditRecorder;
pub use self::authenticator::BearerAuthenticator;
pub use self::authorizer::{Authorizer, Explainer};
pub use self::bundles::BundleHandlers;
pub use self::clouds::CloudHandlers;
pub use self::composition::Composition;
pub use self::live_graph::{LiveGraph, LoadError};
pub use self::object_ids::{UnknownId, with_canonical_id};
pub use self::pending_grants::pending_grants;
pub use self::sync::{AuthzSync, SyncError, SyncOptions};
