//! The standard error details from `google/rpc/error_details.proto`.

pub use prost_types::{Any, Duration};
pub use tonic_types::pb::{
    BadRequest, DebugInfo, ErrorInfo, Help, LocalizedMessage, PreconditionFailure, QuotaFailure,
    RequestInfo, ResourceInfo, RetryInfo, bad_request, help, precondition_failure, quota_failure,
};

/// A message that can be used as an error detail. Implement this to send or look up custom details.
pub trait Detail: prost::Message + Default {
    /// The fully qualified message name, such as `google.rpc.RetryInfo`.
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
