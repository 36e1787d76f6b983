//! Watches that outlast failures of the control plane.

use futures::stream::BoxStream;
use futures::{Stream, StreamExt};
use kube::runtime::watcher::{Config, Error, Event, watcher};
use kube::{Api, Resource};
use serde::de::DeserializeOwned;
use std::fmt::Debug;
use std::time::Duration;
use tokio::time::{Instant, sleep, timeout};

/// Seconds after which the control plane ends a watch. kube-rs gives up on a connection that is
/// silent for five more.
const WATCH_SECONDS: u32 = 20;
/// Maximum time for one page of a list, for which kube-rs has no limit.
const PAGE_TIMEOUT: Duration = Duration::from_mins(1);
/// The pause after a failure doubles up to [`LONGEST_PAUSE`], which is short because recovery waits
/// for it.
const FIRST_PAUSE: Duration = Duration::from_millis(125);
const LONGEST_PAUSE: Duration = Duration::from_secs(2);

/// Whether the query of a request asks for a watch. Kubernetes takes any value of the parameter
/// `watch` for yes, except `0` and `false`.
pub fn is_watch(uri: &http::Uri) -> bool {
    let mut parameters = uri.query().unwrap_or_default().split('&');
    let value = parameters.find_map(|parameter| parameter.strip_prefix("watch="));
    value.is_some_and(|value| value != "0" && !value.eq_ignore_ascii_case("false"))
}

/// Settings for watches and controllers, with which a connection that has died silently is replaced
/// within 25 seconds.
pub fn watch_config() -> Config {
    Config::default().timeout(WATCH_SECONDS)
}

/// Like kube's `watcher`, but begins with a new list after every error, after a pause of up to two
/// seconds.
///
/// `Event::InitDone` therefore tells that the watch works again, and a control plane that was
/// restored from a backup leaves no stale objects behind. An expired watch (410) is routine, and is
/// not reported as an error. The stream never ends.
pub fn watch_objects<K>(
    api: Api<K>,
    config: Config,
) -> impl Stream<Item = Result<Event<K>, Error>> + Send
where
    K: Resource + Clone + Debug + DeserializeOwned + Send + 'static,
{
    let watch = Watch { api, config, attempt: None, pause: Duration::ZERO };
    futures::stream::unfold(watch, |mut watch| async move { Some((watch.next().await, watch)) })
}

struct Watch<K> {
    api: Api<K>,
    config: Config,
    /// `None` before the first event, and after a failure.
    attempt: Option<Attempt<K>>,
    pause: Duration,
}

struct Attempt<K> {
    events: BoxStream<'static, Result<Event<K>, Error>>,
    /// The time at which the list was complete.
    listed: Option<Instant>,
}

impl<K: Resource + Clone + Debug + DeserializeOwned + Send + 'static> Watch<K> {
    async fn next(&mut self) -> Result<Event<K>, Error> {
        loop {
            let mut attempt = if let Some(attempt) = self.attempt.take() {
                attempt
            } else {
                sleep(self.pause).await;
                Attempt {
                    events: watcher(self.api.clone(), self.config.clone()).boxed(),
                    listed: None,
                }
            };
            let error = match attempt.next().await {
                Ok(event) => {
                    self.attempt = Some(attempt);
                    return Ok(event);
                }
                Err(error) => error,
            };
            let has_worked = attempt.listed.is_some_and(|listed| listed.elapsed() > LONGEST_PAUSE);
            self.pause = if has_worked {
                FIRST_PAUSE
            } else {
                (self.pause * 2).clamp(FIRST_PAUSE, LONGEST_PAUSE)
            };
            if !is_expiry(&error) {
                return Err(error);
            }
        }
    }
}

impl<K> Attempt<K> {
    async fn next(&mut self) -> Result<Event<K>, Error> {
        let event = if self.listed.is_some() {
            self.events.next().await
        } else {
            timeout(PAGE_TIMEOUT, self.events.next()).await.ok().flatten()
        };
        let event = event.ok_or_else(|| {
            Error::WatchFailed(kube::Error::Service("the response stalled".into()))
        })??;
        if matches!(event, Event::InitDone) {
            self.listed = Some(Instant::now());
        }
        Ok(event)
    }
}

fn is_expiry(error: &Error) -> bool {
    matches!(error, Error::WatchError(status) | Error::WatchStartFailed(kube::Error::Api(status)) if status.code == 410)
}
