//! Tokens that are renewed while a client uses them.

use super::error::TransportError;
use crate::clock::Instant;
use std::error::Error;
use std::fmt;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Mutex;

/// A token with a lifetime, as authorization servers issue them.
///
/// ```
/// # use std::time::Duration;
/// use counterpart::client::AccessToken;
///
/// let token = AccessToken::new("eyJhbGciOi...").valid_for(Duration::from_secs(3600));
/// ```
#[derive(Clone)]
pub struct AccessToken {
    text: String,
    lifetime: Option<Duration>,
}

impl AccessToken {
    /// A token that is valid until a server rejects it.
    pub fn new(token: impl Into<String>) -> Self {
        Self { text: token.into(), lifetime: None }
    }
    /// Sets the time from now after which the token is no longer valid. It is replaced shortly before.
    #[must_use]
    pub fn valid_for(self, lifetime: Duration) -> Self {
        Self { lifetime: Some(lifetime), ..self }
    }
}

impl fmt::Debug for AccessToken {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("AccessToken").field("lifetime", &self.lifetime).finish_non_exhaustive()
    }
}

/// The token of a credential: a fixed text, or a function that requests a new one.
///
/// The methods of generated clients that set credentials accept both:
///
/// ```no_run
/// # use std::time::Duration;
/// use counterpart::client::{AccessToken, Client, Credential, TokenSource, Transport};
///
/// # async fn request_token() -> Result<(String, u64), std::io::Error> { Ok(("eyJhbGciOi...".to_owned(), 3600)) }
/// # fn client(transport: impl Transport + 'static) -> Client {
/// let source = TokenSource::renewable(|| async {
///     let (token, seconds) = request_token().await?;
///     Ok::<_, std::io::Error>(AccessToken::new(token).valid_for(Duration::from_secs(seconds)))
/// });
/// Client::new(transport).with_credential("login", Credential::bearer(source))
/// # }
/// ```
#[derive(Clone)]
pub struct TokenSource(pub(super) Source);

#[derive(Clone)]
pub(super) enum Source {
    Fixed(String),
    Renewable(Arc<Renewable>),
}

type Renewal = Pin<Box<dyn Future<Output = Result<AccessToken, Box<dyn Error + Send + Sync>>> + Send>>;

/// A function that requests tokens, and the last one that it returned.
pub(super) struct Renewable {
    renew: Box<dyn Fn() -> Renewal + Send + Sync>,
    /// Calls that need a new token wait for the same one.
    last: Mutex<Option<Kept>>,
}

struct Kept {
    text: String,
    until: Option<Instant>,
}

impl TokenSource {
    /// Calls `renew` for the first token, whenever a token is about to expire, and once more if a server responds with
    /// 401. Concurrent calls share the result.
    pub fn renewable<F, E>(renew: impl Fn() -> F + Send + Sync + 'static) -> Self
    where
        F: Future<Output = Result<AccessToken, E>> + Send + 'static,
        E: Into<Box<dyn Error + Send + Sync>>,
    {
        let renew = move || -> Renewal {
            let renewal = renew();
            Box::pin(async { renewal.await.map_err(Into::into) })
        };
        Self(Source::Renewable(Arc::new(Renewable { renew: Box::new(renew), last: Mutex::default() })))
    }
}

impl<T: Into<String>> From<T> for TokenSource {
    fn from(token: T) -> Self {
        Self(Source::Fixed(token.into()))
    }
}

impl fmt::Debug for TokenSource {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("TokenSource([redacted])")
    }
}

impl Renewable {
    /// The last token while it is valid, otherwise a new one. A token equal to `rejected` is not valid.
    pub(super) async fn token(&self, rejected: Option<&str>) -> Result<String, TransportError> {
        let mut last = self.last.lock().await;
        let valid =
            |kept: &&Kept| kept.until.is_none_or(|until| Instant::now() < until) && rejected != Some(&*kept.text);
        if let Some(kept) = last.as_ref().filter(valid) {
            return Ok(kept.text.clone());
        }
        let AccessToken { text, lifetime } = (self.renew)().await.map_err(TransportError::Token)?;
        // a request takes a while to arrive
        let until = lifetime.and_then(|lifetime| Instant::now().checked_add(lifetime / 10 * 9));
        *last = Some(Kept { text: text.clone(), until });
        Ok(text)
    }
}
