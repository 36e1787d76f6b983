//! Receiving a multipart body in bounded memory.
//!
//! Parts come in any order, and a handler gets all of them at once, after they were checked. So
//! files cannot be passed on while they arrive. Large ones wait in a [`Spool`] instead.

use super::receive;
use super::spool::{BLOCK, Spool};
use crate::json::error_text;
use crate::json::violation::step;
use crate::message::InternalCause;
use crate::message::body::Body;
use crate::message::parts::{Raw, fields_of, part, rule_of};
use crate::message::received::Received;
use crate::message::splitter::{Piece, Splitter};
use crate::message::{Format, PartRule};
use crate::server::context::Context;
use crate::server::refusals::rejection::{Rejection, RejectionKind, RequestViolation};
use crate::server::surface::Fault;
use futures_core::Stream;
use std::future::poll_fn;
use std::ops::Range;
use std::pin::Pin;

/// Users' filters of logs name this target, so it does not follow the path of the module.
const LOG_TARGET: &str = "counterpart::server::upload";

/// Bytes of files that stay in memory. With the default limit of bodies, no temporary file is ever
/// needed.
const IN_MEMORY: usize = 2 << 20;

/// The length beyond which an undeclared `_charset_` is dropped like other undeclared parts.
const LONGEST_CHARSET: usize = 64;

pub(crate) async fn receive_parts(
    mut body: Body,
    context: &Context,
    rules: &'static [PartRule],
) -> Result<Received, Rejection> {
    let mut splitter = None;
    let mut received = 0_u64;
    let mut in_memory = 0;
    let mut upload = Upload {
        context,
        rules,
        parts: Vec::new(),
        current: None,
        memory_left: IN_MEMORY,
        spool: None,
    };
    while let Some(chunk) = poll_fn(|task| Pin::new(&mut body).poll_next(task)).await {
        let chunk = chunk.map_err(receive::rejection)?;
        received += chunk.len() as u64;
        let spooled = upload.spool.as_ref().map_or(0, Spool::length);
        in_memory = usize::try_from(received.saturating_sub(spooled)).unwrap_or(usize::MAX);
        receive::hold(receive::reservation(&context.parts.extensions), in_memory)?;
        // an empty body needs no boundary
        let splitter = match &mut splitter {
            Some(splitter) => splitter,
            None => splitter.insert(
                Splitter::new(receive::media_type(context)).map_err(Rejection::unreadable)?,
            ),
        };
        splitter.push(chunk);
        while let Some(piece) =
            splitter.next_piece().map_err(|reason| Rejection::unreadable(&reason))?
        {
            upload.add(piece).await?;
        }
    }
    let Some(splitter) = splitter else { return Ok(Received::Absent) };
    splitter.finish().map_err(Rejection::unreadable)?;
    upload.end_part().await?;
    receive::hold_converted(context, Received::Parts(fields_of(upload.parts, rules)), in_memory)
}

fn undeclared(name: &str) -> Rejection {
    let violation = RequestViolation::in_body(&step(name), error_text::UNDECLARED);
    Rejection::invalid(RejectionKind::Fault(Fault::Shape), (vec![violation], 0))
}

struct Upload<'c> {
    context: &'c Context,
    rules: &'static [PartRule],
    parts: Vec<Raw>,
    /// `None` within a part that is dropped.
    current: Option<Part>,
    memory_left: usize,
    spool: Option<Spool>,
}

struct Part {
    raw: Raw,
    is_file: bool,
    is_declared: bool,
    /// The start of the content, if it is in the spool.
    spooled: Option<Range<u64>>,
    /// The rest of it.
    buffer: Vec<u8>,
}

impl Upload<'_> {
    async fn add(&mut self, piece: Piece) -> Result<(), Rejection> {
        match piece {
            Piece::Head(head) => {
                self.end_part().await?;
                let raw =
                    part(&head, &self.parts).map_err(|reason| Rejection::unreadable(&reason))?;
                let rule = rule_of(&raw.name, self.rules);
                let is_file = rule.is_some_and(|rule| matches!(rule.format, Format::Bytes));
                let is_declared = rule.is_some();
                let is_needed = is_declared || raw.is_charset();
                if !is_needed && self.refuses(&raw.name) {
                    return Err(undeclared(&raw.name));
                }
                self.current = is_needed.then(|| Part {
                    raw,
                    is_file,
                    is_declared,
                    spooled: None,
                    buffer: Vec::new(),
                });
            }
            Piece::Content(bytes) => {
                self.current.take_if(|part| {
                    !part.is_declared && part.buffer.len() + bytes.len() > LONGEST_CHARSET
                });
                let Some(part) = &mut self.current else { return Ok(()) };
                part.buffer.extend_from_slice(&bytes);
                if part.buffer.len() >= BLOCK {
                    self.spill().await?;
                }
            }
        }
        Ok(())
    }

    /// A receiver of webhooks that reads as a client accepts what the sender has added.
    fn refuses(&self, name: &str) -> bool {
        self.context.mode.is_for_requests()
            && self.rules.last().is_some_and(|rule| rule.refuses(name))
    }

    async fn end_part(&mut self) -> Result<(), Rejection> {
        self.spill().await?;
        let Some(Part { mut raw, is_file, spooled, buffer, .. }) = self.current.take() else {
            return Ok(());
        };
        if is_file && (spooled.is_some() || !buffer.is_empty()) {
            self.memory_left = self.memory_left.saturating_sub(buffer.len());
            let spooled = self.spool.as_ref().zip(spooled).map(|(spool, range)| spool.read(range));
            raw.file =
                Some(spooled.unwrap_or_else(|| buffer.into()).watched(self.context.watch_body()));
        } else {
            raw.bytes = buffer.into();
        }
        self.parts.push(raw);
        Ok(())
    }

    /// Moves the buffer of a file to the spool, unless the whole file fits into memory.
    async fn spill(&mut self) -> Result<(), Rejection> {
        let is_due = |part: &&mut Part| {
            part.is_file && (part.spooled.is_some() || part.buffer.len() > self.memory_left)
        };
        let Some(part) = self.current.as_mut().filter(is_due) else { return Ok(()) };
        let spool = match &mut self.spool {
            Some(spool) => spool,
            None => match Spool::create().await {
                Ok(spool) => self.spool.insert(spool),
                // Containers often have no writable folder.
                Err(error) => {
                    tracing::warn!(target: LOG_TARGET, %error, "no temporary file can be created, so an upload is held in memory; set TMPDIR");
                    self.memory_left = usize::MAX;
                    return Ok(());
                }
            },
        };
        let written = spool.append(std::mem::take(&mut part.buffer)).await.map_err(|error| {
            tracing::error!(target: LOG_TARGET, %error, "an upload cannot be written to its temporary file");
            let cause = format!("an upload cannot be written to its temporary file: {error}");
            Rejection::internal().caused_by(InternalCause::new(cause))
        })?;
        part.spooled =
            Some(part.spooled.as_ref().map_or(written.start, |earlier| earlier.start)..written.end);
        Ok(())
    }
}
