//! Earlier names at the root of the crate.

#[cfg(feature = "rpc")]
#[doc(hidden)]
pub use counterpart_grpc::legacy as rpc;

#[doc(hidden)]
#[deprecated = "use `SyntaxError`"]
pub type Unreadable = crate::json::SyntaxError;
#[cfg(any(feature = "client", feature = "server"))]
#[doc(hidden)]
#[deprecated = "use `ConstraintError`"]
pub type Violated = crate::types::ConstraintError;
