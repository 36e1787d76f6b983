//! The rules that give pagers to the operations of a client.

use counterpart_emit::Sides;
use counterpart_openapi::{PageRule, PageSuggestion, Suggestions};

use super::{Settings, UsageError, fail_with, without_effect};
use crate::build::Build;
use crate::product::Generation;
use crate::read::{Language, Reading};

impl Build {
    /// Adds a pagination rule. The client gets a method such as `list_orders_pager` for each
    /// matching operation that an earlier rule doesn't cover. It's an error if the rule doesn't
    /// cover any operation.
    ///
    /// ```no_run
    /// use counterpart_build::{Build, PageRule};
    ///
    /// Build::new("openapi.yaml")
    ///     .pages(PageRule::cursor("after", "/meta/next").items("/data"))
    ///     .pages(PageRule::page_number("page").first(1))
    ///     .compile();
    /// ```
    ///
    /// Some servers report failures with a 200 status, so a response without items fails with
    /// `NotAPage` if it looks like one. See "Empty pages and errors" in the `counterpart.toml`
    /// reference, and [`PageRule::success_code`].
    #[doc(alias = "pagination")]
    #[must_use]
    pub fn pages(mut self, rule: PageRule) -> Self {
        self.settings.pages.rules.push(rule);
        self
    }

    /// Looks for paginated operations that don't have a rule yet. The results are available from
    /// [`Generation::page_suggestions`].
    #[must_use]
    pub fn suggest_pages(mut self) -> Self {
        self.settings.pages.suggestions = Suggestions::Listed;
        self
    }

    /// Also applies the suggestions unread, in order to measure them on many documents. They can
    /// change with any release.
    #[doc(hidden)]
    #[must_use]
    pub fn apply_suggested_pages(mut self) -> Self {
        self.settings.pages.suggestions = Suggestions::Applied;
        self
    }
}

impl Generation {
    /// Returns up to five suggested rules for operations that look paginated but have no pager, if
    /// [suggestions are enabled](Build::suggest_pages).
    pub fn page_suggestions(&self) -> &[PageSuggestion] {
        &self.facts.pages.suggestions
    }
}

pub(super) fn check_options(settings: &Settings, language: Language) -> Result<(), UsageError> {
    let subject = match language {
        _ if settings.pages.rules.is_empty() => return Ok(()),
        Language::Proto | Language::Crd => language.to_string(),
        Language::OpenApi if settings.is_for_progenitor() => "progenitor-style clients".to_owned(),
        Language::OpenApi if settings.sides == Sides::Server => "servers".to_owned(),
        Language::OpenApi => return Ok(()),
    };
    Err(without_effect("[[pages]]", &subject))
}

/// Errors in the document come first, because they can be the reason why a rule fits nothing.
pub(super) fn check_rules(reading: &Reading) -> Result<(), UsageError> {
    if reading.has_errors() { Ok(()) } else { fail_with(&reading.facts.pages.errors) }
}
