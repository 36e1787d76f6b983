//! A billing service that asks the issuer about each token, and has the faults that a client must
//! survive.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use counterpart::server::{Call, Caller, Failure, SecurityRequirement, Unauthenticated};
use counterpart_interop_tests::billing::operations::*;
use counterpart_interop_tests::billing::server::{self, Authenticator, Credentials, Router};
use counterpart_test_support::issuer::{CLIENT, Issuer, SECRET};
use serde_json::Value;

use crate::http_client;

/// What happened to a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Event {
    ExpiredToken,
    Throttled,
    Charged,
    /// The charge is made, but the response is 504.
    ChargedWithoutConfirmation,
    KnownKey,
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Ledger {
    pub(crate) events: Vec<Event>,
    /// The purposes of the charges, by their idempotency key.
    pub(crate) charges: BTreeMap<String, String>,
}

#[derive(Clone)]
pub(crate) struct Billing {
    introspection_url: String,
    ledger: Arc<Mutex<Ledger>>,
}

impl Billing {
    pub(crate) fn new(issuer: &Issuer) -> Self {
        Self { introspection_url: issuer.introspection_url(), ledger: Arc::default() }
    }

    /// Serves until the test ends, and returns the URL.
    pub(crate) async fn serve(&self) -> String {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let router = axum::Router::from(Router::shared(self.clone()).into_service());
        tokio::spawn(async move { axum::serve(listener, router).await });
        url
    }

    pub(crate) fn ledger(&self) -> Ledger {
        self.ledger.lock().unwrap().clone()
    }

    /// The issuer's description of a token, unless it has expired or is unknown.
    async fn introspect(&self, token: &str) -> Option<Value> {
        let request = http_client().post(&self.introspection_url).basic_auth(CLIENT, Some(SECRET));
        let request = request.header("Content-Type", "application/x-www-form-urlencoded");
        let response = request
            .body(format!("token={token}"))
            .send()
            .await
            .unwrap()
            .error_for_status()
            .unwrap();
        let description: Value = serde_json::from_str(&response.text().await.unwrap()).unwrap();
        (description["active"] == true).then_some(description)
    }
}

impl Authenticator for Billing {
    async fn authenticate(
        &self,
        credentials: Credentials,
        _: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        let token = credentials.login.ok_or_else(|| Unauthenticated::new("no token"))?;
        // A client renews its token in time. So the first request is held up until its short token
        // has expired.
        let is_first = self.ledger().events.is_empty();
        while is_first && self.introspect(token.reveal()).await.is_some() {
            tokio::time::sleep(std::time::Duration::from_millis(100)).await;
        }
        let Some(description) = self.introspect(token.reveal()).await else {
            self.ledger.lock().unwrap().events.push(Event::ExpiredToken);
            return Err(Unauthenticated::new("the token is not active").into());
        };
        let scopes = description["scope"].as_str().unwrap_or_default().split(' ');
        Ok(Caller::new("client", description["client_id"].as_str().unwrap()).with_scopes(scopes))
    }
}

impl server::Billing for Billing {
    async fn create_charge(&self, _: Call, request: CreateChargeRequest) -> CreateChargeResult {
        let key = request.idempotency_key.ok_or(Failure::Problem(CreateChargeError::BadRequest))?;
        let mut ledger = self.ledger.lock().unwrap();
        if !ledger.events.contains(&Event::Throttled) {
            ledger.events.push(Event::Throttled);
            return Err(Failure::Problem(CreateChargeError::TooManyRequests));
        }
        if ledger.charges.contains_key(&key) {
            ledger.events.push(Event::KnownKey);
            return Ok(());
        }
        ledger.charges.insert(key, request.body.purpose);
        if ledger.charges.len() == 2 {
            ledger.events.push(Event::ChargedWithoutConfirmation);
            return Err(Failure::Problem(CreateChargeError::GatewayTimeout));
        }
        ledger.events.push(Event::Charged);
        Ok(())
    }
}
