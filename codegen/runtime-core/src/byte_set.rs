//! Sets of ASCII characters, as tables with an entry for each byte.

pub(crate) struct ByteSet([bool; 256]);

impl ByteSet {
    pub(crate) const DIGITS: Self = Self([false; 256]).with(b"0123456789");
    pub(crate) const ALPHANUMERIC: Self =
        Self::DIGITS.with(b"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ");

    pub(crate) const fn with(&self, mut bytes: &[u8]) -> Self {
        let mut table = self.0;
        while let [byte, rest @ ..] = bytes {
            table[*byte as usize] = true;
            bytes = rest;
        }
        Self(table)
    }

    pub(crate) fn contains_char(&self, character: char) -> bool {
        self.0.get(character as usize) == Some(&true)
    }

    /// Splits before the first byte that is not in the set.
    #[inline]
    pub(crate) fn split<'b>(&self, bytes: &'b [u8]) -> (&'b [u8], &'b [u8]) {
        bytes.split_at(
            bytes.iter().position(|byte| !self.0[usize::from(*byte)]).unwrap_or(bytes.len()),
        )
    }
}
