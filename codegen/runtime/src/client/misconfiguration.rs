//! Faults in the settings of a transport, which are reported when a request is sent.

use super::error::TransportError;
use super::transport::TransportFuture;
use std::error::Error;
use std::fmt;

/// The reason why a transport has no server.
#[derive(Debug)]
pub(super) struct InvalidBase(pub(super) String);

impl fmt::Display for InvalidBase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl Error for InvalidBase {}

pub(super) fn invalid_base(sentence: &str) -> TransportFuture<'static> {
    Box::pin(std::future::ready(Err(TransportError::not_sent(InvalidBase(sentence.to_owned())))))
}

/// Explains an error that the base URL or the features of the program cause.
pub(super) fn misconfiguration<'e>(error: &'e (dyn Error + 'static)) -> Option<&'e str> {
    if let Some(InvalidBase(sentence)) = error.downcast_ref::<InvalidBase>() {
        return Some(sentence.as_str());
    }
    // Another crate can enable TLS in reqwest, so only hyper's connector knows. The type of its
    // error is private.
    (error.to_string() == "invalid URL, scheme is not http")
        .then_some("`https` needs the feature `reqwest`, or a TLS feature of the crate `reqwest`")
}
