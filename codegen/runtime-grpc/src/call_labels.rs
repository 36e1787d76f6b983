//! The contract's names for a call's method and error, for use in logs and metrics.

use std::sync::OnceLock;

use tonic::codegen::http::HeaderMap;
use tonic::{Code, Status};

/// Labels that a generated service fills in while it serves a call.
///
/// The metrics layer passes them to the service in an `Arc`, as a request extension. All names are
/// static, so callers can't create label values.
#[derive(Debug, Default)]
pub(crate) struct CallLabels {
    /// `package.Service/Method`, if the contract has the method.
    pub(crate) method: OnceLock<&'static str>,
    pub(crate) error: OnceLock<ErrorLabels>,
}

/// The error that a service ended a call with.
#[derive(Debug)]
pub(crate) struct ErrorLabels {
    pub(crate) code: Code,
    pub(crate) declared_name: Option<&'static str>,
}

impl CallLabels {
    /// Returns the declared error's name, unless the call ended with a different status, for
    /// example because it was cancelled before the error was sent.
    pub(crate) fn declared_error(&self, sent: Code) -> Option<&'static str> {
        self.error.get().filter(|error| error.code == sent)?.declared_name
    }
}

/// Reads the status from a response's headers or trailers.
#[inline]
pub(crate) fn status_code(headers: &HeaderMap) -> Option<Code> {
    // There's usually one header, and a hashed lookup takes about 190 instructions.
    let (_, code) = headers.iter().find(|(name, _)| **name == Status::GRPC_STATUS)?;
    Some(Code::from_bytes(code.as_bytes()))
}
