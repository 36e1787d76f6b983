//! Requests to the issuer, limited in time, size and number, because callers without a token cause
//! them.

use counterpart_process::Failure;
use http::StatusCode;
use oauth2::{AsyncHttpClient, HttpRequest, HttpResponse};
use std::pin::Pin;
use std::time::Duration;
use tokio::sync::Semaphore;

/// Maximum size of a response, in bytes.
const MAX_SIZE: usize = 256 << 10;
/// Requests that may wait for the issuer, so that a slow one does not take the places of other
/// operations.
const MAX_REQUESTS: usize = 32;
/// Firewalls such as AWS WAF refuse requests without a `User-Agent`.
const USER_AGENT: &str = concat!("counterpart/", env!("CARGO_PKG_VERSION"));

pub(super) struct Transport {
    client: reqwest::Client,
    places: Semaphore,
}

/// The issuer has not responded, or has failed.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub(super) struct TransportError(String);

impl Transport {
    pub(super) fn new(client: reqwest::ClientBuilder, timeout: Duration) -> Result<Self, Failure> {
        let client = client.user_agent(USER_AGENT);
        // A redirect would send the code and the client's secret to another address.
        let client = client.redirect(reqwest::redirect::Policy::none()).timeout(timeout).build()?;
        Ok(Self { client, places: Semaphore::new(MAX_REQUESTS) })
    }

    /// Returns a success, or a response that blames the request.
    pub(super) async fn send(&self, request: HttpRequest) -> Result<HttpResponse, TransportError> {
        let _place = self
            .places
            .try_acquire()
            .map_err(|_| TransportError("too many requests are waiting".into()))?;
        let mut incoming = self.client.execute(reqwest::Request::try_from(request)?).await?;
        let status = incoming.status();
        if status.is_redirection()
            || status.is_server_error()
            || status == StatusCode::TOO_MANY_REQUESTS
        {
            return Err(TransportError(format!("{} responds with {status}", incoming.url())));
        }
        let mut response = HttpResponse::new(Vec::new());
        *response.status_mut() = status;
        *response.headers_mut() = incoming.headers().clone();
        while let Some(chunk) = incoming.chunk().await? {
            if response.body().len() + chunk.len() > MAX_SIZE {
                return Err(TransportError(format!(
                    "{} responds with more than {MAX_SIZE} bytes",
                    incoming.url()
                )));
            }
            response.body_mut().extend_from_slice(&chunk);
        }
        Ok(response)
    }
}

impl<'c> AsyncHttpClient<'c> for Transport {
    type Error = TransportError;
    type Future = Pin<Box<dyn Future<Output = Result<HttpResponse, TransportError>> + Send + 'c>>;

    fn call(&'c self, request: HttpRequest) -> Self::Future {
        Box::pin(self.send(request))
    }
}

impl From<reqwest::Error> for TransportError {
    fn from(error: reqwest::Error) -> Self {
        // Only the causes tell an unknown authority from a refused connection.
        Self(Failure::from(error).to_string())
    }
}
