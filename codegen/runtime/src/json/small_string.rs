//! Strings that are stored in place if they are short, which most free-form values and timestamps
//! are.

/// `ROOM` is the maximum length of a string that is stored in place. The type takes two more bytes.
#[derive(Clone)]
pub(crate) enum SmallString<const ROOM: usize> {
    /// The length and the bytes.
    InPlace(u8, [u8; ROOM]),
    Boxed(Box<str>),
}

impl<const ROOM: usize> SmallString<ROOM> {
    pub(crate) fn as_str(&self) -> &str {
        match self {
            // the bytes were copied from a `str`
            Self::InPlace(len, bytes) => bytes
                .get(..usize::from(*len))
                .and_then(|bytes| std::str::from_utf8(bytes).ok())
                .unwrap_or_default(),
            Self::Boxed(text) => text,
        }
    }
}

impl<const ROOM: usize> From<&str> for SmallString<ROOM> {
    #[inline]
    fn from(text: &str) -> Self {
        let mut bytes = [0; ROOM];
        match (u8::try_from(text.len()), bytes.get_mut(..text.len())) {
            (Ok(len), Some(room)) => {
                room.copy_from_slice(text.as_bytes());
                Self::InPlace(len, bytes)
            }
            _ => Self::Boxed(text.into()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_of_every_length_are_kept() {
        for len in 0..40 {
            let text = "ä\u{1F600}x".chars().cycle().take(len).collect::<String>();
            assert_eq!(SmallString::<22>::from(text.as_str()).as_str(), text);
        }
    }
}
