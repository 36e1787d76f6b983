//! Tokens that are renewed while a client uses them.

use super::login_refusal;
use super::renewal::{Renewable, Renewal};
use std::error::Error;
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

/// An access token and its lifetime, as issued by an authorization server.
///
/// ```
/// # use std::time::Duration;
/// use counterpart::client::AccessToken;
///
/// let token = AccessToken::new("eyJhbGciOi...").valid_for(Duration::from_secs(3600));
/// ```
#[derive(Clone)]
pub struct AccessToken {
    pub(super) text: String,
    pub(super) lifetime: Option<Duration>,
}

impl AccessToken {
    /// Creates a token that's used until a server rejects it.
    pub fn new(token: impl Into<String>) -> Self {
        Self { text: token.into(), lifetime: None }
    }

    /// Sets how long from now the token expires. It's renewed shortly before then.
    #[doc(alias = "expires_in")]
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

/// Where a credential gets its token: a fixed string, a function that fetches new tokens, or
/// `OAuth2` (with the `oauth2` feature).
///
/// A generated client's credential methods accept any of these:
///
/// ```no_run
/// # use std::time::Duration;
/// use counterpart::client::{AccessToken, TokenSource};
///
/// # async fn request_token() -> Result<(String, u64), std::io::Error> { Ok(("eyJhbGciOi...".to_owned(), 3600)) }
/// let source = TokenSource::renewable(|| async {
///     let (token, seconds) = request_token().await?;
///     Ok::<_, std::io::Error>(AccessToken::new(token).valid_for(Duration::from_secs(seconds)))
/// });
/// let client = billing::client::Client::new("https://billing.example").with_login(source);
/// ```
#[derive(Clone)]
pub struct TokenSource(pub(super) Source);

#[derive(Clone)]
pub(super) enum Source {
    Fixed(String),
    Renewable(Arc<Renewable>),
}

impl TokenSource {
    /// Calls `renew` to get the first token, whenever a token is about to expire, and once more if
    /// a server responds with 401. If `renew` fails while the previous token is still valid, calls
    /// keep using that token.
    ///
    /// Concurrent calls share one login. If it fails, the call that started it gets the original
    /// error, and the others get a copy of its messages. So do the calls in the next second, or
    /// during its `Retry-After` of up to a minute.
    ///
    /// A failed login is retried like a failed connection, unless its last call through a generated
    /// client was refused, as with a 401 for a wrong password.
    ///
    /// # Cancellation
    ///
    /// If the call that started a login is dropped or times out, the login continues in a
    /// background task, and later calls use its token. If it's still running [20 seconds
    /// later](Self::with_background_timeout), it's dropped, and the next call logs in again. Outside
    /// a browser, the task needs a tokio runtime.
    ///
    /// A login is never cut short while its call waits. If you disable the client's timeout, give
    /// `renew` its own, or a hung login will block every call that needs a token.
    pub fn renewable<F, E>(renew: impl Fn() -> F + Send + Sync + 'static) -> Self
    where
        F: Future<Output = Result<AccessToken, E>> + Send + 'static,
        E: Into<Box<dyn Error + Send + Sync>>,
    {
        let renew = move || -> Renewal {
            let renewal = renew();
            Box::pin(login_refusal::observe(async { renewal.await.map_err(Into::into) }))
        };
        Self(Source::Renewable(Arc::new(Renewable::new(renew))))
    }

    /// Sets how long a login may continue after the call that started it has ended. The default is
    /// 20 seconds.
    ///
    /// Other calls wait for that login, so a shorter limit recovers sooner from one that hangs. A
    /// login that's dropped may already have spent a single-use refresh token.
    ///
    /// Clones of this source share the limit, and a fixed token ignores it. To set it for `OAuth2`,
    /// convert that with `TokenSource::from` first. `OAuth2::on_rotation` has its own limit of 20
    /// seconds, which this doesn't change.
    #[must_use]
    pub fn with_background_timeout(self, timeout: Duration) -> Self {
        if let Source::Renewable(tokens) = &self.0 {
            *tokens.background_timeout() = timeout;
        }
        self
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
