//! The user's choices about the names in generated code.

use super::{Settings, UsageError};
use crate::build::Build;

impl Build {
    /// Prevents a word from being split during case conversion. For example, with `IDs`, the
    /// `messageIDs` property becomes `message_ids` instead of `message_i_ds`. Capitalize the word
    /// exactly as in the OpenAPI document.
    #[must_use]
    pub fn word(mut self, word: impl Into<String>) -> Self {
        self.settings.naming.words.push(word.into());
        self
    }

    /// Resolves a duplicate `operationId` by letting the operation with the shortest path keep it.
    /// Paths under `preferred`, such as `/api/v1`, take priority; pass `/` for no preference. The
    /// other operations are still named after their method and path.
    #[doc(alias = "keep_duplicate_ids")]
    #[must_use]
    pub fn keep_repeated_ids(mut self, preferred: impl Into<String>) -> Self {
        self.settings.naming.keep_repeated_ids = Some(preferred.into());
        self
    }
}

/// Refuses a word that could never have an effect, since names are only split before a capital.
pub(super) fn check_words(settings: &Settings) -> Result<(), UsageError> {
    let is_word = |word: &str| {
        word.chars().all(char::is_alphanumeric) && word.chars().skip(1).any(char::is_uppercase)
    };
    match settings.naming.words.iter().find(|word| !is_word(word)) {
        Some(word) => Err(UsageError(format!(
            "`{}` in `words` has no effect; use a single alphanumeric word, capitalized as in the \
             document, such as `IDs`",
            word.escape_debug()
        ))),
        None => Ok(()),
    }
}
