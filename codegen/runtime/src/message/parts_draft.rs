//! Writing multipart bodies.

use super::draft::{Direction, Draft, Payload};
use super::random::random_bytes;
use super::unrepresentable::NULL_ITEM;
use crate::message::body::{Body, BodyError, ByteStream};
use bytes::Bytes;
use futures_core::Stream;
use std::collections::VecDeque;
use std::fmt::Write;
use std::pin::Pin;
use std::task::{Context, Poll};

/// A multipart body that is being written.
#[derive(Debug)]
pub struct PartsDraft {
    pub(super) direction: Direction,
    boundary: String,
    pieces: VecDeque<Payload>,
    pub(crate) faults: Vec<String>,
}

impl Default for PartsDraft {
    fn default() -> Self {
        // unpredictable, so that no part can contain it
        let boundary = format!("{:032x}", u128::from_ne_bytes(random_bytes()));
        Self {
            direction: Direction::default(),
            boundary,
            pieces: VecDeque::new(),
            faults: Vec::new(),
        }
    }
}

impl PartsDraft {
    pub(crate) fn boundary(&self) -> &str {
        &self.boundary
    }

    /// Adds a part with text or JSON. Text has no `null`, so such a part is omitted.
    pub fn part(&mut self, name: &'static str, write: impl FnOnce(&mut Draft)) {
        let mut draft = Draft::part(self.direction);
        write(&mut draft);
        if !draft.is_null_text {
            self.push(name, draft, None);
        }
    }

    /// Like [`part`](Self::part), for an item of a list, which can't be omitted.
    pub fn item(&mut self, name: &'static str, write: impl FnOnce(&mut Draft)) {
        let mut draft = Draft::part(self.direction);
        write(&mut draft);
        if draft.is_null_text && self.direction == Direction::Request {
            return self.faults.push(format!("part `{name}` {NULL_ITEM}"));
        }
        self.push(name, draft, None);
    }

    /// Adds a part that consists of bytes, such as a file.
    pub fn file(&mut self, name: &'static str, media_type: &'static str, body: &Body) {
        let mut draft = Draft::default();
        draft.bytes(media_type, body);
        if let Some(own) = body.media_type() {
            draft.media_type = Some(own.to_owned().into());
        }
        // An empty file with an empty name would be read as a file input in which nothing was
        // chosen.
        self.push(
            name,
            draft,
            Some(body.file_name().filter(|own| !own.is_empty()).unwrap_or(name)),
        );
    }

    fn push(&mut self, name: &str, draft: Draft, file_name: Option<&str>) {
        let mut head = format!(
            "--{}\r\nContent-Disposition: form-data; name=\"{}\"",
            self.boundary,
            quote(name)
        );
        if let Some(file_name) = file_name {
            let _ = write!(head, "; filename=\"{}\"", quote(file_name));
        }
        if let Some(media_type) =
            draft.media_type.filter(|media_type| !media_type.contains(['\r', '\n']))
        {
            let _ = write!(head, "\r\nContent-Type: {media_type}");
        }
        head.push_str("\r\n\r\n");
        self.faults.extend(draft.faults);
        self.pieces.extend([
            Payload::Whole(head.into()),
            draft.payload,
            Payload::Whole(Bytes::from_static(b"\r\n")),
        ]);
    }

    pub(crate) fn payload(mut self) -> Payload {
        self.pieces.push_back(Payload::Whole(format!("--{}--\r\n", self.boundary).into()));
        if self.pieces.iter().any(|piece| matches!(piece, Payload::Stream(_))) {
            let length =
                self.pieces.iter().try_fold(0_u64, |sum, piece| sum.checked_add(piece.length()?));
            let stream: ByteStream = Box::pin(Chain(self.pieces));
            return Payload::Stream(Body::of(stream).with_known_length(length));
        }
        let mut whole = Vec::new();
        for piece in &self.pieces {
            if let Payload::Whole(bytes) = piece {
                whole.extend_from_slice(bytes);
            }
        }
        Payload::Whole(whole.into())
    }
}

/// Escapes a name in the way browsers do.
fn quote(name: &str) -> String {
    name.replace('"', "%22").replace('\r', "%0D").replace('\n', "%0A")
}

/// A body that sends several pieces in sequence.
struct Chain(VecDeque<Payload>);

impl Stream for Chain {
    type Item = Result<Bytes, BodyError>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        loop {
            match self.0.front_mut() {
                None => return Poll::Ready(None),
                Some(Payload::None) => {}
                Some(Payload::Whole(bytes)) => {
                    let bytes = std::mem::take(bytes);
                    self.0.pop_front();
                    return Poll::Ready(Some(Ok(bytes)));
                }
                Some(Payload::Stream(body)) => match Pin::new(body).poll_next(context) {
                    Poll::Ready(None) => {}
                    other => return other,
                },
            }
            self.0.pop_front();
        }
    }
}
