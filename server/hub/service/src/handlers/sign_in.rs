//! Signing in to the portal.

use super::Handlers;
use crate::sign_in::{Rejection, SignInError};
use hub::prelude::*;
use hub::problem::{IssuerUnavailable, SignInNotConfigured, SignInRejected};

impl SignIn for Handlers {
    async fn begin_sign_in(&self, call: Call, _: BeginSignInRequest) -> BeginSignInResult {
        let origin = self.public_address.origin(call.headers());
        self.sign_in.begin(&origin).await.map_err(failure)
    }

    async fn complete_sign_in(
        &self,
        call: Call,
        request: CompleteSignInRequest,
    ) -> CompleteSignInResult {
        let origin = self.public_address.origin(call.headers());
        let decision = self
            .sign_in
            .complete(&origin, request.body)
            .await
            .map_err(failure::<CompleteSignInError>)?;
        decision.map_err(rejected)
    }

    async fn renew_sign_in(&self, _: Call, request: RenewSignInRequest) -> RenewSignInResult {
        let decision = self
            .sign_in
            .renew(request.body.refresh_token)
            .await
            .map_err(failure::<RenewSignInError>)?;
        decision.map_err(rejected)
    }
}

fn failure<E: From<SignInNotConfigured> + From<IssuerUnavailable>>(
    error: SignInError,
) -> Failure<E> {
    match error {
        SignInError::NotConfigured(detail) => {
            Failure::Problem(SignInNotConfigured::because(detail).into())
        }
        SignInError::Unavailable(reason) => {
            tracing::warn!(reason, "the issuer is unavailable");
            let detail = "the hub gets no valid response from the issuer; try again later";
            Failure::Problem(IssuerUnavailable::because(detail).into())
        }
        SignInError::Secret(failure) => Failure::Internal(failure.to_string().into()),
    }
}

fn rejected<E: From<SignInRejected>>(Rejection(reason): Rejection) -> Failure<E> {
    tracing::info!(reason, "a sign-in is rejected");
    Failure::Problem(SignInRejected::because(reason).into())
}
