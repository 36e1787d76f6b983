//! The generated sender reaches the generated receiver.

use construct_webhooks::counterpart::server::{
    Call, Caller, Failure, SecurityRequirement, Token, Unauthenticated,
};
use construct_webhooks::counterpart::webhooks::{Receiver, Subscriber};
use construct_webhooks::problem::Duplicate;
use construct_webhooks::types::{Error, User};
use construct_webhooks::webhooks::operations::*;
use construct_webhooks::webhooks::receiver::{
    Authenticator, Checks, Credentials, Router, Webhooks,
};
use construct_webhooks::webhooks::sender::Sender;

#[derive(Clone)]
struct Inbox;

impl Webhooks for Inbox {
    async fn user_added(&self, call: Call, request: UserAddedRequest) -> UserAddedResult {
        match request.body.id {
            1 => {
                Ok(format!("{} {}", call.uri(), String::from_utf8_lossy(call.raw_body().unwrap())))
            }
            2 => Err(Duplicate {}.into()),
            _ => Err(Error { message: "not ours".to_owned() }.into()),
        }
    }
}

impl Checks for Inbox {
    async fn verified(&self, _: Call, request: VerifiedRequest) -> VerifiedResult {
        assert_eq!(request.attempt, Some(2));
        Ok(())
    }
}

impl Authenticator for Inbox {
    async fn authenticate(
        &self,
        credentials: Credentials,
        _: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        let Credentials { notifications } = credentials;
        match notifications.as_ref().map(Token::reveal) {
            Some("token") => Ok(Caller::new("service", "shop")),
            _ => Err(Unauthenticated::new("unknown token").into()),
        }
    }
}

fn sender(receiver: Receiver) -> Sender {
    Sender::new(Subscriber::with_transport(
        axum::Router::from(receiver),
        "https://caller.example/in/?k=1",
    ))
}

/// It has the property that is `readOnly`, and not the one that is `writeOnly`.
fn added(id: i64) -> User {
    User { id, name: "Ada".to_owned() }
}

#[tokio::test]
async fn a_webhook_has_the_types_of_responses_and_not_the_security_of_the_api() {
    let sender = sender(
        Receiver::select(Router::shared(Inbox).into_service(), |_| Some("user added".to_owned()))
            .without_signature_check(),
    );
    let seen = sender.user_added(added(1)).await.unwrap();
    assert_eq!(seen, r#"/in/?k=1 {"id":1,"name":"Ada"}"#);
    assert!(matches!(
        sender.user_added(added(2)).await.unwrap_err().problem(),
        Some(UserAddedError::Duplicate(_))
    ));
    assert!(matches!(
        sender.user_added(added(3)).await.unwrap_err().problem(),
        Some(UserAddedError::Forbidden(_))
    ));
}

#[tokio::test]
async fn a_wrong_signature_gets_the_documented_response() {
    let receiver = Receiver::one::<UserAddedRequest>(Router::shared(Inbox).into_service());
    let refused = sender(receiver.with_signature_check(|_| false)).user_added(added(1)).await;
    let Some(UserAddedError::Forbidden(error)) = refused.as_ref().unwrap_err().problem() else {
        panic!("{refused:?}")
    };
    assert_eq!(error.message, "the request has no valid signature");
}

#[tokio::test]
async fn a_callback_has_its_own_security() {
    let sender = sender(
        Receiver::one::<VerifiedRequest>(Router::shared(Inbox).into_service())
            .without_signature_check(),
    );
    assert!(matches!(
        sender.verified().attempt(2).await.unwrap_err().problem(),
        Some(VerifiedError::Unauthorized)
    ));
    assert!(sender.with_notifications("token").verified().attempt(2).await.is_ok());
}
