//! One request with its redirects, and which failures another attempt can cure.

use std::error::Error;
use std::time::Duration;

use counterpart_core::formats::ip_address::is_loopback;
use reqwest::header::{ACCEPT, AUTHORIZATION, LOCATION, RETRY_AFTER};
use reqwest::redirect::Policy;
use reqwest::{Client, Response, StatusCode, Url};

use super::location::redirect;
use super::tokens::{TOKENS_VARIABLE, Token};
use crate::error::with_causes;

const MAX_REDIRECTS: usize = 10;
/// Longest time in which a server sends nothing.
const SILENCE: Duration = Duration::from_mins(1);
/// The pauses between the attempts of a download.
const PAUSES: [Duration; 3] =
    [Duration::from_millis(500), Duration::from_secs(1), Duration::from_secs(2)];
/// Longest `Retry-After` that is waited for.
const MAX_PAUSE: Duration = Duration::from_secs(30);

pub(super) enum Failure {
    Missing(String),
    /// Another attempt may succeed. The server may have asked for a pause before it.
    Passing {
        problem: String,
        pause: Duration,
    },
    Other(String),
}

impl Failure {
    pub(super) fn into_problem(self) -> String {
        let (Self::Missing(problem) | Self::Passing { problem, .. } | Self::Other(problem)) = self;
        problem
    }
}

pub(super) async fn with_retries<T, F>(attempt: impl Fn() -> F) -> Result<T, Failure>
where
    F: Future<Output = Result<T, Failure>>,
{
    let mut pauses = PAUSES.into_iter();
    loop {
        let pause = match (attempt().await, pauses.next()) {
            (Err(Failure::Passing { pause, .. }), Some(usual)) => pause.clamp(usual, MAX_PAUSE),
            (result, _) => return result,
        };
        tokio::time::sleep(pause).await;
    }
}

/// Follows redirects itself, since each target has to be checked and needs its own settings.
pub(super) async fn get(
    mut url: Url,
    accept: &'static str,
    token: Option<&Token>,
) -> Result<Response, Failure> {
    let mut authorization = token.map(|token| &token.authorization);
    for _ in 0..=MAX_REDIRECTS {
        let mut request =
            client(&url).map_err(network_failure)?.get(url.clone()).header(ACCEPT, accept);
        if let Some(authorization) = authorization {
            request = request.header(AUTHORIZATION, authorization.clone());
        }
        let response = request.send().await.map_err(network_failure)?;
        let status = response.status();
        if status == StatusCode::OK {
            return Ok(response);
        }
        let Some(target) = response.headers().get(LOCATION).filter(|_| status.is_redirection())
        else {
            return Err(refusal(&response, token));
        };
        let target =
            redirect(&url, &String::from_utf8_lossy(target.as_bytes())).map_err(Failure::Other)?;
        // The token stays behind for good: another server must not choose a request that carries
        // it.
        authorization = authorization.filter(|_| target.origin() == url.origin());
        url = target;
    }
    Err(Failure::Other(format!("too many redirects (more than {MAX_REDIRECTS})")))
}

fn refusal(response: &Response, token: Option<&Token>) -> Failure {
    let status = response.status();
    let problem = format!("the server responded with {status}");
    let with_advice = match token {
        Some(_) => format!(
            "{problem}; check the URL, and that the token for this server can read the release"
        ),
        None => format!(
            "{problem}; a private release needs a token for this server in `{TOKENS_VARIABLE}`"
        ),
    };
    match status {
        // Object stores respond with 403 for a missing file, unless the caller may list the bucket.
        StatusCode::NOT_FOUND | StatusCode::GONE | StatusCode::FORBIDDEN => {
            Failure::Missing(with_advice)
        }
        StatusCode::UNAUTHORIZED => Failure::Other(with_advice),
        _ if status == StatusCode::TOO_MANY_REQUESTS || status.is_server_error() => {
            let seconds = response
                .headers()
                .get(RETRY_AFTER)
                .and_then(|value| value.to_str().ok()?.parse().ok());
            Failure::Passing { problem, pause: Duration::from_secs(seconds.unwrap_or_default()) }
        }
        _ => Failure::Other(problem),
    }
}

fn client(url: &Url) -> reqwest::Result<Client> {
    let agent = concat!("counterpart-plugins/", env!("CARGO_PKG_VERSION"));
    let mut builder = Client::builder().user_agent(agent).redirect(Policy::none());
    // Some servers declare a `.tar.gz` file as encoded, and its digest is that of the compressed
    // bytes.
    builder = builder.no_gzip().connect_timeout(SILENCE).read_timeout(SILENCE);
    if url.host_str().is_some_and(is_loopback) {
        builder = builder.no_proxy();
    }
    if url.scheme() == "http" {
        // Saves reading the certificates of the system, which may have none.
        builder = builder.tls_certs_only([]);
    }
    builder.build()
}

/// Omits the URL, which often contains a token.
pub(super) fn network_failure(error: reqwest::Error) -> Failure {
    // After a timeout, the user has waited long enough.
    let is_final = error.is_builder() || error.is_timeout();
    let problem = with_causes(&error.without_url());
    if is_final {
        Failure::Other(problem)
    } else {
        Failure::Passing { problem, pause: Duration::ZERO }
    }
}

pub(super) fn failure(error: &dyn Error) -> Failure {
    Failure::Other(with_causes(error))
}
