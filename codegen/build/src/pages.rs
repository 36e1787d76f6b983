//! The rules that give pagers to the operations of a client.

use counterpart_emit::Sides;
use counterpart_openapi::{PageRule, PageSuggestion, Suggestions};

use crate::build::Build;
use crate::language::Language;
use crate::product::Generation;
use crate::usage::{UsageError, without_effect};

impl Build {
    /// Gives the client a method such as `list_orders_pager` for each operation that fits the rule
    /// and no earlier one. A rule that covers no operation is an error.
    ///
    /// ```no_run
    /// use counterpart_build::{Build, Interface, PageRule};
    ///
    /// Build::new("openapi.yaml")
    ///     .interface(Interface::V2)
    ///     .pages(PageRule::cursor("after", "/meta/next").items("/data"))
    ///     .pages(PageRule::page_number("page").first(1))
    ///     .compile();
    /// ```
    ///
    /// # Responses without items
    ///
    /// Some servers report a failure with the status 200, which must not look like the end of the
    /// list. So a response without items is the error `NotAPage` if `error` or `errors` has
    /// content, `ok` or `success` is `false`, or `status` is `"error"`. The same holds if `code`,
    /// `errcode`, `error_code`, `errorCode`, `status_code` or `statusCode` differs from the last
    /// page with items, unless both are absent, 0 or from 200 to 299. `status` counts as such a
    /// code if it is `"fail"`, or a number from 400. The codes 400, 404, 416, 422 and `"fail"` end
    /// a list if no flag, count, cursor or link has announced the page.
    ///
    /// If the response has no array for the items at all, it is also `NotAPage` in these cases:
    ///
    /// - It has only properties that the document does not declare, as in
    ///   `{"message":"try again"}`.
    /// - It has a filled array that the document does not declare, and that no earlier page with
    ///   the rule's array had, unless its flag ends a list that had items. `warnings`, `links` and
    ///   `schemas` do not count.
    /// - `more`, `done`, `page-count` or `total` has announced this page, and it has none of these
    ///   four, like `{}`. A cursor alone announces nothing.
    #[must_use]
    pub fn pages(mut self, rule: PageRule) -> Self {
        self.pages.rules.push(rule);
        self
    }

    /// Looks for operations that are paged but have no rule, for [`Generation::page_suggestions`].
    #[must_use]
    pub fn suggest_pages(mut self) -> Self {
        self.pages.suggestions = Suggestions::Listed;
        self
    }

    /// Also applies the suggestions unread, in order to measure them on many documents. They can
    /// change with any release.
    #[doc(hidden)]
    #[must_use]
    pub fn apply_suggested_pages(mut self) -> Self {
        self.pages.suggestions = Suggestions::Applied;
        self
    }
}

impl Generation {
    /// Up to five rules for the operations that look paged and have no pager, if the build
    /// [looks for them](Build::suggest_pages).
    pub fn page_suggestions(&self) -> &[PageSuggestion] {
        &self.pages.suggestions
    }
}

pub(crate) fn check_options(build: &Build, language: Language) -> Result<(), UsageError> {
    let subject = match language {
        _ if build.pages.rules.is_empty() => return Ok(()),
        Language::Proto | Language::Crd => language.to_string(),
        Language::OpenApi if build.is_for_progenitor() => {
            "clients with the interface of progenitor".to_owned()
        }
        Language::OpenApi if build.sides == Sides::Server => "servers".to_owned(),
        Language::OpenApi => return Ok(()),
    };
    Err(without_effect("[[pages]]", &subject))
}

/// Errors in the document come first, because they can be the reason why a rule fits nothing.
pub(crate) fn check_rules(generation: &Generation) -> Result<(), UsageError> {
    let errors = &generation.pages.errors;
    if errors.is_empty() || generation.product.has_errors() {
        Ok(())
    } else {
        Err(UsageError(errors.join("\n")))
    }
}
