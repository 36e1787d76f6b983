//! Signing in to the portal.

use super::Handlers;
use crate::sign_in::{Rejection, SignInError};
use counterpart::server::{Call, Failure};
use hub_v2::operations::{
    BeginSignInError, BeginSignInRequest, BeginSignInResponse, CompleteSignInError,
    CompleteSignInRequest, CompleteSignInResponse, RenewSignInError, RenewSignInRequest,
    RenewSignInResponse,
};
use hub_v2::problem::{IssuerUnavailable, SignInNotConfigured, SignInRejected};
use hub_v2::server::SignIn;

impl SignIn for Handlers {
    async fn begin_sign_in(
        &self,
        call: Call,
        _: BeginSignInRequest,
    ) -> Result<BeginSignInResponse, Failure<BeginSignInError>> {
        let origin = self.public_address.origin(call.headers());
        self.sign_in.begin(&origin).await.map(BeginSignInResponse::Ok).map_err(failure)
    }

    async fn complete_sign_in(
        &self,
        call: Call,
        request: CompleteSignInRequest,
    ) -> Result<CompleteSignInResponse, Failure<CompleteSignInError>> {
        let origin = self.public_address.origin(call.headers());
        let decision = self
            .sign_in
            .complete(&origin, request.body)
            .await
            .map_err(failure::<CompleteSignInError>)?;
        decision.map(CompleteSignInResponse::Ok).map_err(rejected)
    }

    async fn renew_sign_in(
        &self,
        _: Call,
        request: RenewSignInRequest,
    ) -> Result<RenewSignInResponse, Failure<RenewSignInError>> {
        let decision = self
            .sign_in
            .renew(request.body.refresh_token)
            .await
            .map_err(failure::<RenewSignInError>)?;
        decision.map(RenewSignInResponse::Ok).map_err(rejected)
    }
}

fn failure<E: From<SignInNotConfigured> + From<IssuerUnavailable>>(
    error: SignInError,
) -> Failure<E> {
    match error {
        SignInError::NotConfigured(detail) => {
            Failure::Problem(SignInNotConfigured::new(detail).into())
        }
        SignInError::Unavailable(reason) => {
            tracing::warn!(reason, "the issuer is unavailable");
            let detail = "the hub gets no valid response from the issuer; try again later";
            Failure::Problem(IssuerUnavailable::new(detail).into())
        }
        SignInError::Secret(failure) => Failure::Internal(failure.to_string().into()),
    }
}

fn rejected<E: From<SignInRejected>>(Rejection(reason): Rejection) -> Failure<E> {
    tracing::info!(reason, "a sign-in is rejected");
    Failure::Problem(SignInRejected::new(reason).into())
}
