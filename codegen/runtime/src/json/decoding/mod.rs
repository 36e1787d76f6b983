//! Decoding: building a Rust value from a JSON value, and finding all violations on the way.
//!
//! Generated code calls one method of [`Value`] for each part of a schema. A method that finds a
//! violation records it in the tape (`notes.rs`) and returns `None`, and its caller goes on, so
//! that one response can name all violations.
//!
//! `value.rs` has the scalars; `array.rs`, `map.rs`, `object/`, `enumeration.rs` and `union/` have
//! the other kinds of schema. [`Mode`] selects how closely a value has to follow its schema, with
//! the allowances of `tolerance.rs`, `repair.rs` and `conversion.rs` for clients, and of
//! `marking.rs` for servers. `limits.rs` and `stack.rs` bound the work that one text can cause, and
//! `meter.rs` counts the memory of its values. `failure.rs` recognizes errors sent as successes.
//!
//! This file has the entry points for a whole text, and `Decode` for types without constraints.

pub(crate) mod array;
pub(crate) mod conversion;
pub(crate) mod enumeration;
pub(crate) mod failure;
pub(crate) mod limits;
pub(crate) mod map;
pub(crate) mod marking;
pub(crate) mod meter;
pub(crate) mod notes;
pub(crate) mod object;
mod repair;
mod stack;
pub(crate) mod tolerance;
pub(crate) mod union;
pub(crate) mod value;

use crate::json::decoding::meter::AnyMeter;
use crate::json::tape::Scanned;
use crate::json::{DecodeError, Invalid, SyntaxError, Tape, Value, error_text};
use std::collections::BTreeMap;

/// A type that can be read from JSON with [`decode`]. Implemented by all generated types.
pub trait Decode: Sized {
    /// Decodes the value; `None` if a violation was recorded.
    #[doc(hidden)]
    fn decode(value: Value<'_>) -> Option<Self>;
}

/// Decodes a value from JSON. On failure, the error lists everything that's wrong with the input.
///
/// # Stack size
///
/// If an input would overflow the thread's stack, the decoder stops and reports that it "is too
/// complex to be validated". Generated servers and clients use the same decoder.
///
/// On Linux, once an input needs more than 128 KiB of stack, the decoder looks up the stack size in
/// `/proc/self/maps` and `/proc/self/limits`. On other platforms, or if a sandbox blocks those
/// files, it assumes 2 MiB, the default for Rust and Tokio threads. In that case, don't decode on a
/// thread with a smaller stack: deeply nested input could cause a stack overflow and abort the
/// process.
///
/// On Windows' main thread, which runs the body of `#[tokio::main]`, the decoder assumes 1 MiB and
/// uses at most half of it. If a valid response is rejected as too complex on that thread, make the
/// call in a task on one of Tokio's worker threads.
pub fn decode<T: Decode>(bytes: &[u8]) -> Result<T, DecodeError> {
    read(bytes, T::decode)
}

/// Decodes JSON the way a tolerant client does, ignoring formats and constraints as long as the
/// type can represent the value. Use this to read back data that a tolerant client received.
///
/// ```
/// let local: counterpart::DateTime = counterpart::decode_tolerantly(br#""2026-02-28 12:30:00""#)?;
/// assert!(!local.has_offset());
/// # Ok::<(), counterpart::DecodeError>(())
/// ```
pub fn decode_tolerantly<T: Decode>(bytes: &[u8]) -> Result<T, DecodeError> {
    Mode::Converting.read(bytes, T::decode)
}

/// Decodes a JSON text with a function.
pub fn read<T>(bytes: &[u8], read: fn(Value<'_>) -> Option<T>) -> Result<T, DecodeError> {
    Mode::Strict.read_as_sent(bytes, read, None)
}

/// How closely a value has to follow its schema.
///
/// In this order, each method that asks for several modes needs only one comparison.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(not(feature = "server"), allow(dead_code, reason = "only a server is lenient"))]
pub(crate) enum Mode {
    /// Of several matching schemas of `oneOf`, the one that declares most of the value is used.
    /// Clients read responses this way, since a server cannot help it if a value happens to match
    /// two schemas.
    ///
    /// Values that an open enumeration or union does not list are accepted, too.
    Response,
    /// Exactly, as in requests.
    Strict,
    /// A request to a tolerant server, after its [repair](marking). It differs from `Strict` only
    /// in that a `oneOf` takes the best of several matches, if that keeps all that the others keep.
    Lenient,
    /// Like `Lenient`, for a request in which `null` means "erase", and is not repaired.
    LenientPatch,
    /// Finds what a tolerant server has to repair. The result must be discarded.
    Marking,
    /// Like `Response`, and with [tolerance](crate::json::decoding::tolerance).
    Tolerant,
    /// Like `Tolerant`, and with [conversions](conversion). Only clients use it, and not webhook
    /// receivers.
    Converting,
    /// Finds out whether a client that is generated with `--tolerant` would accept the value. Its
    /// enumerations would be open, so closed ones yield a substitute, and the result must be
    /// discarded.
    Trial,
}

impl Mode {
    #[inline]
    pub(crate) fn is_tolerant(self) -> bool {
        matches!(self, Self::Tolerant | Self::Converting | Self::Trial)
    }

    /// Adds conversions to a tolerant mode.
    #[cfg(any(feature = "client", feature = "server"))]
    pub(crate) fn converting(self) -> Self {
        if self == Self::Tolerant { Self::Converting } else { self }
    }

    /// Returns true for the modes of a server, which accepts no unlisted values.
    #[inline]
    pub(crate) fn is_for_requests(self) -> bool {
        matches!(self, Self::Strict | Self::Lenient | Self::LenientPatch | Self::Marking)
    }

    #[inline]
    pub(crate) fn is_lenient(self) -> bool {
        matches!(self, Self::Lenient | Self::LenientPatch)
    }

    #[inline]
    pub(crate) fn is_exact(self) -> bool {
        matches!(self, Self::Response | Self::Strict)
    }

    /// The mode of the same side without any tolerance.
    pub(crate) fn exact(self) -> Self {
        if self.is_for_requests() { Self::Strict } else { Self::Response }
    }

    pub(crate) fn tape(self, bytes: &[u8]) -> Result<Tape<'_>, SyntaxError> {
        self.scan(bytes).map(|scanned| scanned.into_tape(self, None))
    }

    pub(crate) fn scan(self, bytes: &[u8]) -> Result<Scanned<'_>, SyntaxError> {
        let unmarked =
            if self.is_tolerant() { bytes.strip_prefix("\u{feff}".as_bytes()) } else { None };
        Scanned::new(unmarked.unwrap_or(bytes))
    }

    pub(crate) fn read<T>(
        self,
        bytes: &[u8],
        read: fn(Value<'_>) -> Option<T>,
    ) -> Result<T, DecodeError> {
        self.read_metered(bytes, read, None)
    }

    pub(crate) fn read_metered<T>(
        self,
        bytes: &[u8],
        read: impl Fn(Value<'_>) -> Option<T> + Copy,
        meter: AnyMeter<'_>,
    ) -> Result<T, DecodeError> {
        if self.is_exact() {
            return self.read_as_sent(bytes, read, meter);
        }
        if self.is_lenient() {
            let repaired = self.without_nulls(bytes, read, meter);
            return self.read_as_sent(
                repaired.as_ref().map_or(bytes, String::as_bytes),
                read,
                meter,
            );
        }
        self.read_as_sent(bytes, read, meter)
            .or_else(|error| self.read_as_sent(&self.repaired(bytes).ok_or(error)?, read, meter))
    }

    fn read_as_sent<T>(
        self,
        bytes: &[u8],
        read: impl Fn(Value<'_>) -> Option<T>,
        meter: AnyMeter<'_>,
    ) -> Result<T, DecodeError> {
        let tape = self.scan(bytes).map_err(DecodeError::Syntax)?.into_tape(self, meter);
        tape.finish(read(Value::root(&tape))).map_err(DecodeError::Invalid)
    }
}

impl Tape<'_> {
    /// Returns the decoded value unless a violation was recorded.
    pub fn finish<T>(&self, read: Option<T>) -> Result<T, Invalid> {
        match read {
            Some(value) if self.is_clean() => Ok(value),
            _ => Err(self.invalid()),
        }
    }
}

macro_rules! decode {
    ($($type:ty, [$($g:ident)?], $value:ident => $body:expr;)*) => { $(
        impl$(<$g: Decode>)? Decode for $type {
            fn decode($value: Value<'_>) -> Option<Self> {
                $body
            }
        }
    )* };
}

decode! {
    String, [], v => v.string();
    i32, [], v => v.i32(i32::MIN, i32::MAX);
    i64, [], v => v.i64(i64::MIN, i64::MAX);
    u32, [], v => v.u32(0, u32::MAX);
    u64, [], v => v.u64(0, u64::MAX);
    f64, [], v => v.f64_where(&crate::json::Number::ANY);
    f32, [], v => v.f32_where(&crate::json::Number::ANY);
    bool, [], v => v.boolean();
    (), [], v => if v.is_null() { Some(()) } else { v.shape(&error_text::NULL) };
    Box<T>, [T], v => v.boxed();
    Vec<T>, [T], v => v.items(0, usize::MAX);
    BTreeMap<String, T>, [T], v => v.map();
    Option<T>, [T], v => v.nullable(T::decode);
}
