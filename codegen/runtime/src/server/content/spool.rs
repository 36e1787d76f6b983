//! A temporary file for the large parts of a request. It has no name, so it vanishes with its last
//! reader, or with the process.

use crate::message::body::Body;
use bytes::Bytes;
use futures_core::Stream;
use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom, Write};
use std::ops::Range;
use std::pin::Pin;
use std::sync::{Arc, Mutex, PoisonError};
use std::task::{Context, Poll, ready};
use tokio::task::{JoinHandle, spawn_blocking};

/// Bytes for each read or write. Each takes a trip to another thread.
pub(crate) const BLOCK: usize = 256 << 10;

pub(crate) struct Spool {
    file: Arc<Mutex<File>>,
    length: u64,
}

impl Spool {
    pub(crate) async fn create() -> io::Result<Self> {
        let file = spawn_blocking(tempfile::tempfile).await??;
        Ok(Self { file: Arc::new(Mutex::new(file)), length: 0 })
    }

    /// Returns the place of the bytes. Reading must not begin before the last call.
    pub(crate) async fn append(&mut self, bytes: Vec<u8>) -> io::Result<Range<u64>> {
        let file = self.file.clone();
        let start = self.length;
        self.length += bytes.len() as u64;
        spawn_blocking(move || {
            file.lock().unwrap_or_else(PoisonError::into_inner).write_all(&bytes)
        })
        .await??;
        Ok(start..self.length)
    }

    pub(crate) fn length(&self) -> u64 {
        self.length
    }

    pub(crate) fn read(&self, range: Range<u64>) -> Body {
        let length = range.end - range.start;
        Body::from_stream(Reading { file: self.file.clone(), range, block: None })
            .with_known_length(Some(length))
    }
}

struct Reading {
    file: Arc<Mutex<File>>,
    /// The bytes that have not been requested yet.
    range: Range<u64>,
    block: Option<JoinHandle<io::Result<Bytes>>>,
}

impl Stream for Reading {
    type Item = io::Result<Bytes>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        if self.block.is_none() && !self.range.is_empty() {
            let file = self.file.clone();
            let start = self.range.start;
            let length =
                usize::try_from(self.range.end - start).map_or(BLOCK, |left| left.min(BLOCK));
            self.range.start += length as u64;
            self.block = Some(spawn_blocking(move || read_block(&file, start, length)));
        }
        let Some(block) = &mut self.block else { return Poll::Ready(None) };
        let read = ready!(Pin::new(block).poll(context));
        self.block = None;
        Poll::Ready(Some(read.unwrap_or_else(|error| Err(error.into()))))
    }
}

fn read_block(file: &Mutex<File>, start: u64, length: usize) -> io::Result<Bytes> {
    let mut file = file.lock().unwrap_or_else(PoisonError::into_inner);
    let mut block = vec![0; length];
    file.seek(SeekFrom::Start(start))?;
    file.read_exact(&mut block)?;
    Ok(block.into())
}
