//! A call, described without reference to a protocol.

use std::time::Duration;

use http::{HeaderMap, HeaderValue};

use crate::server::Plan;

#[derive(Debug, Clone)]
pub(crate) struct Call {
    pub(crate) operation: Operation,
    /// They're sent in addition to the protocol's headers.
    pub(crate) headers: HeaderMap,
    pub(crate) chunks: Vec<Chunk>,
    pub(crate) ending: Ending,
    pub(crate) compression: Compression,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Operation {
    /// Takes one entry.
    Write,
    /// Takes a stream of entries.
    Import,
    /// Takes a file with any media type, which consists of the chunks' texts.
    Upload,
    /// Has no side effects. Its name is one segment of the path, if the protocol has paths.
    Read(&'static str),
    /// Streams its response. Its name is the rest of the path.
    Download(&'static str),
    Health,
}

#[derive(Debug, Clone, Copy)]
pub(crate) enum Chunk {
    /// An entry with a [`text`] of this many bytes.
    Text(usize),
    /// An entry with this many empty items, each of which takes about 200 bytes once it's decoded.
    Items(usize),
    /// A message that can't be decoded.
    Corrupt,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Ending {
    Complete,
    /// The body stays open after the last chunk.
    Open,
    /// The body stays open in the middle of the last chunk.
    Stalled,
    /// The body ends in the middle of the last chunk.
    Truncated,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Compression {
    None,
    Gzip,
}

impl Operation {
    pub(crate) const WRITES: [Self; 3] = [Self::Write, Self::Import, Self::Upload];
}

impl Call {
    /// Returns a small, valid call.
    pub(crate) fn new(operation: Operation) -> Self {
        let has_body = Operation::WRITES.contains(&operation);
        Self {
            operation,
            headers: HeaderMap::new(),
            chunks: if has_body { vec![Chunk::Text(10)] } else { Vec::new() },
            ending: Ending::Complete,
            compression: Compression::None,
        }
    }

    pub(crate) fn chunks(self, chunks: impl Into<Vec<Chunk>>) -> Self {
        Self { chunks: chunks.into(), ..self }
    }

    pub(crate) fn ending(self, ending: Ending) -> Self {
        Self { ending, ..self }
    }

    pub(crate) fn gzip(self) -> Self {
        Self { compression: Compression::Gzip, ..self }
    }

    pub(crate) fn header(mut self, name: &'static str, value: &str) -> Self {
        self.headers.insert(name, HeaderValue::from_str(value).unwrap());
        self
    }

    pub(crate) fn plan(self, plan: Plan) -> Self {
        self.header(Plan::HEADER, &format!("{plan:?}"))
    }

    /// An HTTP service reads neither header, and takes its deadline from its settings.
    pub(crate) fn deadline(self, deadline: Duration) -> Self {
        self.header("grpc-timeout", &format!("{}S", deadline.as_secs()))
            .header("connect-timeout-ms", &deadline.as_millis().to_string())
    }
}

pub(crate) fn text(length: usize) -> String {
    "a".repeat(length)
}
