//! Cursors of paged lists: opaque text for clients, a typed position for servers.

use crate::json::{Decode, Encode, Text, Value, Writer};
use std::fmt;

#[derive(Clone, PartialEq, Eq)]
enum State<P> {
    /// The text as received.
    Text(String),
    /// The text that this server has sealed.
    #[cfg(feature = "cursors")]
    Sealed(String),
    /// The position that the text stands for.
    At(P),
}

/// A pagination cursor, which marks the start of a page.
///
/// On the client side, it holds an opaque string to pass back to the server. In a handler, it holds
/// a position: either the one the client requested, or the start of the next page, which is
/// encrypted before it's sent.
#[derive(Clone, PartialEq, Eq)]
pub struct Cursor<P>(State<P>);

impl<P> Cursor<P> {
    /// Creates a cursor for the next page, starting at the given position.
    pub fn at(position: P) -> Self {
        Self(State::At(position))
    }

    /// Creates a cursor from a string previously returned by the server.
    pub fn from_text(text: impl Into<String>) -> Self {
        Self(State::Text(text.into()))
    }

    /// Returns the position. Only available on the server side.
    pub fn position(&self) -> Option<&P> {
        if let State::At(position) = &self.0 { Some(position) } else { None }
    }

    /// Consumes the cursor, returning its position. Only available on the server side.
    pub fn into_position(self) -> Option<P> {
        if let State::At(position) = self.0 { Some(position) } else { None }
    }

    /// Returns the opaque cursor string, for use on the client side.
    pub fn as_str(&self) -> Option<&str> {
        match &self.0 {
            State::Text(text) => Some(text),
            #[cfg(feature = "cursors")]
            State::Sealed(text) => Some(text),
            State::At(_) => None,
        }
    }

    #[cfg(feature = "cursors")]
    pub(crate) fn sealed(text: String) -> Self {
        Self(State::Sealed(text))
    }

    /// Whether the cursor may be sent.
    fn is_sealed(&self) -> bool {
        match self.0 {
            #[cfg(feature = "cursors")]
            State::Sealed(_) => true,
            _ => false,
        }
    }
}

impl<P: Decode> Cursor<P> {
    /// Reads a parameter. `opened` tells whether the value is the position of a cursor that was
    /// unsealed.
    #[doc(hidden)]
    pub fn read(value: Value<'_>, opened: bool, text: &Text) -> Option<Self> {
        if opened { P::decode(value).map(Self::at) } else { value.cursor(text) }
    }
}

impl Value<'_> {
    /// A cursor that a server sent, with constraints for its text.
    pub fn cursor<P>(self, text: &Text) -> Option<Cursor<P>> {
        self.text_where(text).map(Cursor::from_text)
    }
}

impl<P> Decode for Cursor<P> {
    fn decode(value: Value<'_>) -> Option<Self> {
        value.string().map(Self::from_text)
    }
}

impl<P> Encode for Cursor<P> {
    /// Positions are never sent in plain text. An unencrypted position is written as null, which
    /// the runtime then rejects.
    fn encode(&self, w: &mut Writer) {
        w.unsealed |= !self.is_sealed();
        self.as_str().map(str::to_owned).encode(w);
    }
}

impl<P> fmt::Debug for Cursor<P> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if self.position().is_some() { "Cursor(position)" } else { "Cursor(text)" })
    }
}

#[cfg(all(test, feature = "cursors"))]
mod tests {
    use super::Cursor;
    use crate::message::Draft;

    #[test]
    fn responses_only_contain_sealed_cursors() {
        let faults = |cursor: Cursor<u32>| {
            let mut draft = Draft::default();
            draft.json("application/json", &vec![Some(cursor), None]);
            draft.faults.len()
        };
        assert_eq!(faults(Cursor::sealed("sealed".to_owned())), 0);
        assert_eq!(faults(Cursor::from_text("made up")), 1);
        assert_eq!(faults(Cursor::at(7)), 1);
    }
}
