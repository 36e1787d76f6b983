//! The server side: the [`Service`] of a contract, and the types that handlers and policies use.
//!
//! Generated code contains a trait for the handlers of a contract, and a router that is converted
//! into a [`Service`]. Handlers receive a [`Call`], which knows the [`Caller`], and return a
//! [`Failure`] if they do not succeed. If a contract has policies, its router also needs an
//! authenticator, an authorization check, an audit log or [`CursorKeys`].

// How the files fit together, in the order in which a request meets them:
//
// - `serving/` is `serve`: connections, their timeouts, and the shutdown. `budget.rs` bounds their
//   memory. Any other server can call the service as well, directly or through `router.rs`.
// - `service.rs` is the tower service, with the limits of `options.rs`. `route.rs` finds the
//   operation among the tables of generated code, whose types are in `surface.rs` and `policy.rs`.
//   `request_id.rs` takes the caller's id for the request, or makes one.
// - `pipeline.rs` runs the checks of `phase_groups.rs`: credentials (`security.rs`), permissions
//   (`authorization.rs`), `Accept` (`accept.rs`), and the body (`receive.rs`, `upload.rs`,
//   `content_check.rs`).
// - A failed check is a `rejection.rs`. `error_response.rs` gives it the form of the contract, with
//   the texts of `response_text.rs`. `challenge.rs` adds `WWW-Authenticate` to a 401 that has none.
// - `exchange.rs` decodes the request, and calls the generated `handler.rs` with a `call.rs`.
// - The handler's error is a `failure.rs`. `error_mapping.rs` may turn an internal one into a
//   problem, and `widening.rs` lets another handler pass it on.
// - `completion.rs` filters rows, seals cursors and writes audit entries. `response_check.rs`
//   compares the result with the contract, and `response.rs` turns it into HTTP.

mod accept;
mod audit;
mod authorization;
#[cfg_attr(not(feature = "serve"), allow(dead_code, reason = "only `serve` creates a budget"))]
mod budget;
mod call;
mod caller;
mod captures;
mod challenge;
mod completion;
mod content_check;
mod context;
#[cfg(feature = "cursors")]
mod cursor_keys;
mod error_mapping;
mod error_response;
mod error_value;
mod exchange;
mod failure;
mod guard;
mod handler;
mod layers;
mod options;
mod phase_groups;
mod pipeline;
mod policy;
mod receive;
pub(crate) mod receiver;
mod record;
mod refusal;
mod rejection;
mod request_id;
mod response;
mod response_check;
mod response_stream;
mod response_text;
mod route;
mod router;
mod security;
mod service;
#[cfg(feature = "serve")]
mod serving;
#[cfg(feature = "serve")]
mod shortcut;
mod signature;
mod span;
mod spanning;
mod spool;
pub mod status;
mod surface;
mod upload;
mod widening;

pub use audit::{AuditEntry, AuditOutcome, EventEntry};
pub use authorization::{Check, RowCheck, Unavailable};
pub use call::{Call, Granted, Permission};
pub use caller::Caller;
#[cfg(feature = "cursors")]
pub use cursor_keys::{CursorKeys, InvalidKeys};
pub use error_mapping::MappedRouter;
pub use exchange::{OriginalRequest, Unimplemented};
pub use failure::{Failure, Internal};
pub use options::Options;
pub use record::{Nothing, Record, Recorded, Transaction};
pub use refusal::{Refusal, RefusalReason};
pub use rejection::RequestViolation;
pub use request_id::{NAME as REQUEST_ID, is_request_id};
pub use response::ProblemCode;
pub use security::{Basic, SecurityRequirement, Token, Unauthenticated};
pub use service::{ResponseFuture, Service};
#[cfg(feature = "serve")]
pub use serving::{
    ConnectionLimits, DocsPage, LoggedResponse, Overloaded, RequestMetrics, Serve, ViewerFile,
    log_response, serve, serve_connections,
};
pub use surface::{Fault, Operation, ServiceError, Surface};
pub use widening::Widen;

// only generated code uses these
#[doc(hidden)]
pub use {
    audit::AuditFuture,
    authorization::{CheckFuture, Denial, RowCheckFuture, deny},
    call::Witness,
    completion::{Completion, CompletionError},
    exchange::Exchange,
    handler::Handler,
    phase_groups::Phase,
    policy::{
        Aggregate, AuditPlace, AuditRule, AuditWhen, Bind, Canonical, CursorRule, EventRule,
        GateId, GateRule, RowsRule, canonical,
    },
    response::{HandlerFuture, HandlerResponse},
    security::{ApiKeyPlace, AuthenticationFuture, PresentedCredentials, Scheme, SchemeKind},
    surface::{Form, Members, Precheck, PreparedResponse, Reject, Source, joined},
    widening::{HasVariant, variant_key},
};

#[doc(hidden)]
pub use crate::legacy::server::*;
