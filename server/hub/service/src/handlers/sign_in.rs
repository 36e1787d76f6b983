//! Signing in to the portal.

use super::Handlers;
use counterpart::server::{Call, Failure};
use hub_v2::operations::*;

impl hub_v2::server::SignIn for Handlers {
    async fn begin_sign_in(&self, _: Call, _: BeginSignInRequest) -> Result<BeginSignInResponse, Failure<BeginSignInError>> {
        Err(hub_v2::problem::Internal::new("not implemented").into())
    }
    async fn complete_sign_in(&self, _: Call, _: CompleteSignInRequest) -> Result<CompleteSignInResponse, Failure<CompleteSignInError>> {
        Err(hub_v2::problem::Internal::new("not implemented").into())
    }
    async fn renew_sign_in(&self, _: Call, _: RenewSignInRequest) -> Result<RenewSignInResponse, Failure<RenewSignInError>> {
        Err(hub_v2::problem::Internal::new("not implemented").into())
    }
}
