//! Copies files from paths and URLs. This is the only code of the launcher that uses the network.

use std::error::Error;
use std::fs::File;
use std::io::{self, Write};
use std::sync::Arc;
use std::time::Duration;

use counterpart_formats::ip_address::is_loopback;
use reqwest::header::LOCATION;
use reqwest::redirect::Policy;
use reqwest::{Client, Response, StatusCode, Url};
use tokio::time::timeout;

use super::location::redirect;
use super::{Location, Part};
use crate::error::{Reason, with_causes};
use crate::files::MAX_TEXT_SIZE;
use crate::launcher::blocking;
use crate::program::{MAX_SIZE, Place, Program, open_named};

const MAX_REDIRECTS: usize = 10;
/// Longest time in which a server sends nothing.
const SILENCE: Duration = Duration::from_mins(1);

/// Limits for each download.
#[derive(Debug, Clone, Copy)]
pub struct DownloadLimits {
    size: u64,
    time: Duration,
}

impl Default for DownloadLimits {
    /// 2 GiB and 30 minutes.
    fn default() -> Self {
        Self { size: MAX_SIZE, time: Duration::from_mins(30) }
    }
}

impl DownloadLimits {
    /// Sets the size in bytes. More than 2 GiB is never accepted.
    #[must_use]
    pub fn with_size(self, size: u64) -> Self {
        Self { size: size.min(MAX_SIZE), ..self }
    }

    /// Sets the time from the first request to the last byte.
    #[must_use]
    pub fn with_time(self, time: Duration) -> Self {
        Self { time, ..self }
    }
}

/// The state of a download. Signatures are not reported.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct DownloadProgress<'p> {
    /// The last part of the URL.
    pub name: &'p str,
    /// Bytes so far.
    pub received: u64,
    /// Bytes in all, if the server has announced them.
    pub total: Option<u64>,
    pub is_complete: bool,
}

type Observer = Arc<dyn Fn(DownloadProgress<'_>) + Send + Sync>;

#[derive(Clone)]
pub(crate) struct Fetcher {
    pub(crate) limits: DownloadLimits,
    pub(crate) observer: Option<Observer>,
    pub(crate) place: Place,
}

enum Failure {
    Missing(String),
    Other(String),
}

impl Fetcher {
    pub(crate) async fn fetch(&self, location: &Location) -> Result<Part, Reason> {
        self.copy(location)
            .await
            .map_err(|(Failure::Missing(problem) | Failure::Other(problem))| location.problem(problem))
    }

    /// Fetches a signature, without progress.
    pub(crate) async fn fetch_small(&self, location: &Location) -> Result<Part, Reason> {
        self.for_small_files().fetch(location).await
    }

    /// Fetches the first of these small files that exists.
    pub(crate) async fn probe(&self, locations: impl IntoIterator<Item = Location>) -> Result<Option<Part>, Reason> {
        let fetcher = self.for_small_files();
        for location in locations {
            match fetcher.copy(&location).await {
                Ok(part) => return Ok(Some(part)),
                Err(Failure::Missing(_)) => {}
                Err(Failure::Other(problem)) => return Err(location.problem(problem)),
            }
        }
        Ok(None)
    }

    fn for_small_files(&self) -> Self {
        Self { limits: self.limits.with_size(MAX_TEXT_SIZE), observer: None, place: self.place }
    }

    async fn copy(&self, location: &Location) -> Result<Part, Failure> {
        let file = match location {
            Location::Path(path) => open_named(path).map_err(|error| match error.kind() {
                io::ErrorKind::NotFound => Failure::Missing(error.to_string()),
                _ => failure(&error),
            })?,
            Location::Url(url) => {
                let limit = self.limits.time;
                let download = timeout(limit, Box::pin(self.download(url, &location.name()))).await;
                download.map_err(|_| Failure::Other(format!("the download did not end within {limit:?}")))??
            }
        };
        let place = self.place;
        let copy = blocking(move || Ok::<_, Reason>(Program::copy(&file, place))).await;
        let copy = copy.map_err(|reason| Failure::Other(reason.to_string()))?.map_err(|error| failure(&error))?;
        Ok(Part::new(location.clone(), copy))
    }

    /// The file has no name, so nothing is left if this process is killed.
    async fn download(&self, url: &Url, name: &str) -> Result<File, Failure> {
        let mut response = respond(url.clone()).await?;
        let mut progress = DownloadProgress { name, received: 0, total: response.content_length(), is_complete: false };
        let mut file = tempfile::tempfile().map_err(|error| failure(&error))?;
        self.check_size(progress.total.unwrap_or_default())?;
        self.report(progress);
        while let Some(bytes) = response.chunk().await.map_err(network_failure)? {
            progress.received += bytes.len() as u64;
            self.check_size(progress.received)?;
            file.write_all(&bytes).map_err(|error| failure(&error))?;
            self.report(progress);
        }
        self.report(DownloadProgress { is_complete: true, ..progress });
        Ok(file)
    }

    fn check_size(&self, size: u64) -> Result<(), Failure> {
        let limit = self.limits.size;
        if size > limit { Err(Failure::Other(format!("it is larger than the limit of {limit} bytes"))) } else { Ok(()) }
    }

    fn report(&self, progress: DownloadProgress<'_>) {
        if let Some(observer) = &self.observer {
            observer(progress);
        }
    }
}

/// Follows redirects itself, since each target has to be checked and needs its own settings.
async fn respond(mut url: Url) -> Result<Response, Failure> {
    for _ in 0..=MAX_REDIRECTS {
        let response = client(&url).map_err(network_failure)?.get(url.clone()).send().await.map_err(network_failure)?;
        let (status, target) = (response.status(), response.headers().get(LOCATION));
        if let Some(target) = target.filter(|_| status.is_redirection()) {
            url = redirect(&url, &String::from_utf8_lossy(target.as_bytes())).map_err(Failure::Other)?;
            continue;
        }
        let problem = format!("the server responded with {status}");
        return match status {
            StatusCode::OK => Ok(response),
            // Object stores respond with 403 for a missing file, unless the caller may list the bucket.
            StatusCode::NOT_FOUND | StatusCode::GONE | StatusCode::FORBIDDEN => Err(Failure::Missing(problem)),
            _ => Err(Failure::Other(problem)),
        };
    }
    Err(Failure::Other(format!("there are more than {MAX_REDIRECTS} redirects")))
}

fn client(url: &Url) -> reqwest::Result<Client> {
    let agent = concat!("counterpart-plugins/", env!("CARGO_PKG_VERSION"));
    let mut builder = Client::builder().user_agent(agent).redirect(Policy::none());
    // Some servers declare a `.tar.gz` file as encoded, and its digest is that of the compressed bytes.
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

/// Omits the URL: after a redirect it often contains a token.
fn network_failure(error: reqwest::Error) -> Failure {
    failure(&error.without_url())
}

fn failure(error: &dyn Error) -> Failure {
    Failure::Other(with_causes(error))
}
