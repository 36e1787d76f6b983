//! Signs users of the portal in at an OpenID Connect issuer.

use crate::settings::{Options, Settings};
use counterpart_identity::TokenVerifier;
use counterpart_process::Failure;

#[derive(Clone)]
pub(crate) struct SignInFlow;

impl SignInFlow {
    pub(crate) fn new(_: &Settings, _: &Options, _: TokenVerifier) -> Result<Self, Failure> {
        Ok(Self)
    }
}
