//! The user's choices about the names in generated code.

use crate::build::Build;
use crate::usage::UsageError;

impl Build {
    /// Keeps a word whole where names are split. With `IDs`, the property `messageIDs` becomes the
    /// field `message_ids`, and not `message_i_ds`. The word has to have the capitals that it has
    /// in the OpenAPI document.
    #[must_use]
    pub fn word(mut self, word: impl Into<String>) -> Self {
        self.naming.words.push(word.into());
        self
    }

    /// Of the operations that share an `operationId`, lets the one with the shortest path keep it.
    /// Paths below `preferred`, such as `/api/v1`, come first, and `/` prefers none. The other
    /// operations are still named after their method and path.
    #[must_use]
    pub fn keep_repeated_ids(mut self, preferred: impl Into<String>) -> Self {
        self.naming.keep_repeated_ids = Some(preferred.into());
        self
    }
}

/// Refuses a word that could never have an effect, since names are only split before a capital.
pub(crate) fn check_words(build: &Build) -> Result<(), UsageError> {
    let is_word = |word: &str| {
        word.chars().all(char::is_alphanumeric) && word.chars().skip(1).any(char::is_uppercase)
    };
    match build.naming.words.iter().find(|word| !is_word(word)) {
        Some(word) => Err(UsageError(format!(
            "`{}` in `words` has no effect; write one word of letters and digits with the \
             capitals that it has in the document, such as `IDs`",
            word.escape_debug()
        ))),
        None => Ok(()),
    }
}
