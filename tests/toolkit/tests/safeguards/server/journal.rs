//! What every handler does, and the record of its steps.

use std::io;

use bytes::Bytes;
use futures_util::{Stream, StreamExt as _, stream};
use http::HeaderMap;
use tokio::sync::watch;

use crate::trial::soon;

/// It has no spaces, which `grpc-message` would escape.
pub(crate) const PANIC_MESSAGE: &str = "swordfish";

static FILE_CHUNK: [u8; 64 << 10] = [0; _];

/// What a call asks its handler to do.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Plan {
    Finish,
    /// Waits at the gate after the end of the request, or after the first chunk of a download.
    Wait,
    /// Waits at the gate after the first message of a request stream.
    WaitMidway,
    /// Like `Wait`, but asks to be cancelled with its call.
    LongPoll,
    Panic,
    /// Like `Wait`, but the download then fails.
    FailDownload,
    EndlessDownload,
}

impl Plan {
    pub(crate) const HEADER: &str = "x-plan";

    fn from_headers(headers: &HeaderMap) -> Self {
        match headers.get(Self::HEADER).map(|name| name.to_str().unwrap()) {
            None | Some("Finish") => Self::Finish,
            Some("Wait") => Self::Wait,
            Some("WaitMidway") => Self::WaitMidway,
            Some("LongPoll") => Self::LongPoll,
            Some("Panic") => Self::Panic,
            Some("FailDownload") => Self::FailDownload,
            Some("EndlessDownload") => Self::EndlessDownload,
            Some(other) => panic!("unknown plan `{other}`"),
        }
    }
}

/// The steps that a server's handlers have taken.
#[derive(Debug, Clone, Default)]
pub(crate) struct Steps {
    pub(crate) begun: usize,
    /// The text of each entry, and each chunk of a file.
    pub(crate) received: Vec<u8>,
    /// Request streams that ended without an error.
    pub(crate) complete_streams: usize,
    /// Handlers that have reached the gate, whether or not they're still there.
    pub(crate) waited: usize,
    pub(crate) finished: usize,
    /// Handlers that were dropped before they had finished.
    pub(crate) cancelled: usize,
}

/// Connects a probe to its server's handlers. Clones share the steps and the gate.
#[derive(Clone, Default)]
pub(crate) struct Journal {
    steps: watch::Sender<Steps>,
    is_gate_open: watch::Sender<bool>,
}

impl Journal {
    pub(crate) fn steps(&self) -> Steps {
        self.steps.borrow().clone()
    }

    pub(crate) async fn until(&self, condition: impl FnMut(&Steps) -> bool) {
        self.steps.subscribe().wait_for(condition).await.unwrap();
    }

    pub(crate) async fn until_waiting(&self, handlers: usize) {
        soon("the handlers reach the gate", self.until(|steps| steps.waited == handlers)).await;
    }

    /// Lets all handlers continue, and returns the steps once none is running.
    pub(crate) async fn open_gate(&self) -> Steps {
        self.is_gate_open.send_replace(true);
        let is_idle = |steps: &Steps| steps.finished + steps.cancelled == steps.begun;
        soon("the handlers end", self.until(is_idle)).await;
        self.steps()
    }

    pub(super) fn begin(&self, headers: &HeaderMap) -> Work {
        self.steps.send_modify(|steps| steps.begun += 1);
        Work { journal: self.clone(), plan: Plan::from_headers(headers), is_finished: false }
    }
}

/// One run of a handler.
pub(super) struct Work {
    journal: Journal,
    pub(super) plan: Plan,
    is_finished: bool,
}

impl Work {
    pub(super) fn receive(&self, content: impl AsRef<[u8]>) {
        self.journal.steps.send_modify(|steps| steps.received.extend(content.as_ref()));
    }

    /// Reads a request stream carelessly: an error just ends it, and the handler reports success.
    pub(super) async fn receive_all<E>(
        &self,
        contents: impl Stream<Item = Result<impl AsRef<[u8]>, E>>,
    ) {
        let mut contents = std::pin::pin!(contents.map(Result::ok));
        while let Some(next) = contents.next().await {
            let Some(content) = next else { return };
            self.receive(content);
            if self.plan == Plan::WaitMidway {
                self.wait_at_gate().await;
            }
        }
        self.journal.steps.send_modify(|steps| steps.complete_streams += 1);
    }

    pub(super) async fn finish(mut self) {
        match self.plan {
            Plan::Wait | Plan::LongPoll | Plan::FailDownload => self.wait_at_gate().await,
            Plan::Panic => panic!("{PANIC_MESSAGE}"),
            Plan::Finish | Plan::WaitMidway | Plan::EndlessDownload => {}
        }
        self.is_finished = true;
    }

    /// Returns a download's chunks. Dropping them cancels the work.
    pub(super) fn into_file(self) -> impl Stream<Item = io::Result<Bytes>> + Send + Unpin {
        let plan = self.plan;
        let count = if plan == Plan::EndlessDownload { usize::MAX } else { 1 };
        let chunk = || Ok(Bytes::from_static(&FILE_CHUNK));
        let end = async move {
            self.finish().await;
            if plan == Plan::FailDownload { Err(io::Error::other("damaged")) } else { chunk() }
        };
        stream::repeat_with(chunk).take(count).chain(stream::once(Box::pin(end)))
    }

    async fn wait_at_gate(&self) {
        self.journal.steps.send_modify(|steps| steps.waited += 1);
        self.journal.is_gate_open.subscribe().wait_for(|is_open| *is_open).await.unwrap();
    }
}

impl Drop for Work {
    fn drop(&mut self) {
        self.journal.steps.send_modify(|steps| {
            if self.is_finished {
                steps.finished += 1;
            } else {
                steps.cancelled += 1;
            }
        });
    }
}
