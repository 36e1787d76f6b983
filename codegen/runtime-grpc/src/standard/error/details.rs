//! The standard details of errors, from `google/rpc/error_details.proto`.

pub use prost_types::{Any, Duration};
pub use tonic_types::pb::{
    BadRequest, DebugInfo, ErrorInfo, Help, LocalizedMessage, PreconditionFailure, QuotaFailure,
    RequestInfo, ResourceInfo, RetryInfo, bad_request, help, precondition_failure, quota_failure,
};

/// A message that can be a detail of an error. Implement it for a message of your own to send or
/// find that one.
pub trait Detail: prost::Message + Default {
    /// The full name of the message: `google.rpc.RetryInfo`.
    const NAME: &'static str;
}

macro_rules! standard_details {
    ($($name:ident)*) => {
        $(impl Detail for $name {
            const NAME: &'static str = concat!("google.rpc.", stringify!($name));
        })*
    };
}

standard_details! {
    BadRequest DebugInfo ErrorInfo Help LocalizedMessage PreconditionFailure QuotaFailure RequestInfo ResourceInfo RetryInfo
}
