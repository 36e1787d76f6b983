//! Ends an exchange that outlasts the access of its caller.
//!
//! A task repeats the check of the request for as long as a part of the exchange is open. It does
//! not depend on the caller reading anything, and the permit also ends if the task fails.

use axum::body::{Body, Bytes};
use futures::future::BoxFuture;
use http_body::{Frame, SizeHint};
use std::pin::Pin;
use std::task::{Context, Poll};
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::{Instant, sleep, timeout_at};

/// The text for callers.
pub(crate) const ACCESS_ENDED: &str =
    "the access of the caller has ended, or could not be confirmed";

/// The result of a repeated check.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Access {
    Confirmed,
    Denied,
    /// The control plane made no decision. This neither ends a permit nor extends it.
    Unknown,
}

/// The reason why a permit was not renewed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Lapse {
    Denied,
    /// The control plane did not confirm access within the lifetime of the permit.
    Unconfirmed,
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct Renewal {
    /// The pause after access was confirmed.
    pub(crate) interval: Duration,
    /// The pause after a check without a result.
    pub(crate) retry: Duration,
    /// How long a permit lasts after the beginning of the last check that has confirmed it.
    pub(crate) lifetime: Duration,
}

/// The permission to keep an exchange open. It ends when the sender of the channel is dropped.
#[derive(Debug, Clone)]
pub(crate) struct Permit(Option<watch::Receiver<()>>);

impl Permit {
    /// For exchanges whose access the hub does not decide.
    pub(crate) const UNLIMITED: Self = Self(None);

    /// A permit that lasts as long as this sender.
    pub(crate) fn held_by(sender: &watch::Sender<()>) -> Self {
        Self(Some(sender.subscribe()))
    }

    /// A permit for a caller whose access has just been confirmed. It ends with this one at the
    /// latest. The checks stop when its last clone is dropped.
    pub(crate) fn and_renewed<F>(
        self,
        renewal: Renewal,
        check: impl FnMut() -> F + Send + 'static,
        log: impl FnOnce(Lapse) + Send + 'static,
    ) -> Self
    where
        F: Future<Output = Access> + Send + 'static,
    {
        let (sender, receiver) = watch::channel(());
        tokio::spawn(async move {
            tokio::select! {
                () = sender.closed() => {}
                () = self.ended() => {}
                lapse = renew(renewal, check) => log(lapse),
            }
        });
        Self(Some(receiver))
    }

    /// Returns `None`, and drops `work`, if the permit ends first.
    pub(crate) async fn limit<T>(&self, work: impl Future<Output = T>) -> Option<T> {
        tokio::select! {
            biased;
            () = self.clone().ended() => None,
            result = work => Some(result),
        }
    }

    /// Lets a body fail when the permit ends, so that its receiver cannot take it for complete.
    pub(super) fn guard(&self, body: Body) -> Body {
        if self.0.is_none() {
            return body;
        }
        Body::new(Guarded { body, ended: Some(Box::pin(self.clone().ended())) })
    }

    async fn ended(self) {
        match self.0 {
            Some(mut receiver) => while receiver.changed().await.is_ok() {},
            None => std::future::pending().await,
        }
    }
}

/// Returns when access is denied, or has not been confirmed in time.
async fn renew<F: Future<Output = Access>>(
    renewal: Renewal,
    mut check: impl FnMut() -> F,
) -> Lapse {
    let mut end = Instant::now() + renewal.lifetime;
    let mut pause = renewal.interval;
    while timeout_at(end, sleep(pause)).await.is_ok() {
        let began = Instant::now();
        match timeout_at(end, check()).await {
            Ok(Access::Confirmed) => (end, pause) = (began + renewal.lifetime, renewal.interval),
            Ok(Access::Unknown) if Instant::now() < end => pause = renewal.retry,
            Ok(Access::Denied) => return Lapse::Denied,
            Ok(Access::Unknown) | Err(_) => break,
        }
    }
    Lapse::Unconfirmed
}

struct Guarded {
    body: Body,
    /// `None` after the permit has ended.
    ended: Option<BoxFuture<'static, ()>>,
}

impl http_body::Body for Guarded {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, Self::Error>>> {
        if self.ended.as_mut().is_some_and(|ended| ended.as_mut().poll(context).is_pending()) {
            return Pin::new(&mut self.body).poll_frame(context);
        }
        self.ended = None;
        Poll::Ready(Some(Err(axum::Error::new(ACCESS_ENDED))))
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::future::{pending, ready};

    const INTERVAL: Duration = Duration::from_millis(1);

    #[tokio::test]
    async fn an_outage_is_no_denial() {
        let mut answers =
            [Access::Unknown, Access::Confirmed, Access::Denied, Access::Confirmed].into_iter();
        let renewal =
            Renewal { interval: INTERVAL, retry: INTERVAL, lifetime: Duration::from_hours(1) };
        assert_eq!(renew(renewal, || ready(answers.next().unwrap())).await, Lapse::Denied);
        assert_eq!(answers.len(), 1);
    }

    #[tokio::test(start_paused = true)]
    async fn a_check_without_a_result_is_repeated_before_the_permit_ends() {
        let [interval, retry, lifetime] = [30, 5, 45].map(Duration::from_secs);
        let mut answers =
            [Access::Unknown, Access::Unknown, Access::Confirmed, Access::Denied].into_iter();
        let began = Instant::now();
        renew(Renewal { interval, retry, lifetime }, || ready(answers.next().unwrap())).await;
        assert_eq!(began.elapsed().as_secs(), 30 + 5 + 5 + 30);
    }

    #[tokio::test]
    async fn an_outage_does_not_extend_access() {
        let renewal = Renewal { interval: INTERVAL, retry: INTERVAL, lifetime: 20 * INTERVAL };
        let (sender, lapses) = std::sync::mpsc::channel();
        let log = move |lapse| sender.send(lapse).unwrap();
        let failing =
            Permit::UNLIMITED.and_renewed(renewal, || ready(Access::Unknown), log.clone());
        let silent = Permit::UNLIMITED.and_renewed(renewal, pending::<Access>, log);
        for permit in [failing, silent] {
            assert_eq!(permit.limit(sleep(Duration::from_mins(1))).await, None);
            assert_eq!(lapses.try_recv(), Ok(Lapse::Unconfirmed));
            assert!(axum::body::to_bytes(permit.guard(Body::from("late")), 4).await.is_err());
        }
    }
}
