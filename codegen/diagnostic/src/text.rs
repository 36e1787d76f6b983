//! Turns a user's file into text, for every reader in the generator.

/// The text of a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FileText {
    /// The text without its byte order mark. Line ends are unchanged.
    pub text: String,
    /// False if some bytes were invalid, and became U+FFFD.
    pub is_valid: bool,
}

impl FileText {
    /// Decodes UTF-8, or UTF-16 if a byte order mark says so.
    pub fn decode(bytes: &[u8]) -> Self {
        let (text, _, has_errors) = encoding_rs::UTF_8.decode(bytes);
        Self { text: text.into_owned(), is_valid: !has_errors }
    }

    /// Reads a file that must not have any invalid bytes.
    ///
    /// # Errors
    ///
    /// Fails if the file can't be read, or with `InvalidData` if it has another encoding.
    pub fn read(path: &std::path::Path) -> std::io::Result<String> {
        let Self { text, is_valid } = Self::decode(&std::fs::read(path)?);
        let message = "the file is not encoded as UTF-8";
        let invalid = || std::io::Error::new(std::io::ErrorKind::InvalidData, message);
        is_valid.then_some(text).ok_or_else(invalid)
    }

    /// Returns the offsets in the text at which the file may have had invalid bytes.
    pub fn invalid_offsets(&self) -> impl Iterator<Item = usize> {
        let searched = if self.is_valid { "" } else { &self.text };
        searched.match_indices(char::REPLACEMENT_CHARACTER).map(|(offset, _)| offset)
    }
}
