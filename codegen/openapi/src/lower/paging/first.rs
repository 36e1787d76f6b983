//! The number of the first page or item, which decides whether a pager loses or repeats items.

use super::fit::declaration;
use super::rule::{PageRule, Style};
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_model::{Literal, Operation, PageInput, PagingStyle, Presence, Type, Types};

/// What the schema of a parameter tells about the first number.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Hints {
    default: Option<u64>,
    minimum: Option<i128>,
}

impl Hints {
    pub(super) fn of(input: &PageInput, operation: &Operation, types: &Types) -> Self {
        let Some(declared) = declaration(input, operation, types) else { return Self::default() };
        let default = match declared.presence {
            Presence::Defaulted(Literal::Integer(default)) => u64::try_from(*default).ok(),
            Presence::Defaulted(Literal::String(default)) => default.parse().ok(),
            _ => None,
        };
        let minimum = match types.behind(declared.ty) {
            Type::Integer(integer) => Some(integer.minimum),
            _ => None,
        };
        Self { default, minimum }
    }

    /// The number that the document shows.
    ///
    /// A minimum of 0 shows nothing, since it may only mean an unsigned type. Neither does a
    /// minimum of 1 for an offset, which the first request may be meant to omit.
    pub(super) fn documented(self, style: Style) -> Option<u64> {
        let by_minimum = (style == Style::PageNumber && self.minimum == Some(1)).then_some(1);
        self.default.filter(|default| *default <= 1).or(by_minimum)
    }

    /// The first page for a rule that does not state it. `None` if a wrong assumption would end the
    /// list a page early, without any sign.
    pub(super) fn assumed_page(self, rule: &PageRule) -> Option<u64> {
        match (self.default, self.minimum) {
            (Some(default), _) => Some(default),
            (None, Some(0)) => rule.page_count.is_none().then_some(0),
            (None, _) => Some(1),
        }
    }

    /// The minimum of the parameter, if it does not allow `first`.
    fn minimum_above(self, first: u64) -> Option<i128> {
        self.minimum.filter(|minimum| *minimum > i128::from(first))
    }

    pub(super) fn has_numeric_default(self) -> bool {
        self.default.is_some()
    }
}

/// Returns true if a rule counts pages or items, and neither it nor the document has the first
/// number for this operation.
pub(super) fn is_open(rule: &PageRule, operation: &Operation, types: &Types) -> bool {
    rule.first.is_none()
        && rule.numbered_input().is_some_and(|input| {
            Hints::of(&input, operation, types).documented(rule.style).is_none()
        })
}

/// What the user has to find out in order to set `first`.
pub(super) fn question(rule: &PageRule) -> String {
    let parameter = rule.parameter.as_deref().unwrap_or_default();
    let unit = if rule.style == Style::Offset { "item" } else { "page" };
    format!("whether `{parameter}` is 0 or 1 for the first {unit}")
}

/// Refuses a rule if the first number of one of its operations is unknown.
pub(super) fn error(
    rule: &PageRule,
    number: usize,
    covered: &[&Operation],
    types: &Types,
) -> Option<Diagnostic> {
    let operation = covered.iter().find(|operation| is_open(rule, operation, types))?;
    let declared = declaration(&rule.numbered_input()?, operation, types);
    let span = declared.map_or(operation.origin.span, |declared| declared.origin.span);

    let message = format!(
        "pagination rule {number} must set `first`, because the document doesn't say where `{}` \
         starts",
        operation.names.wire
    );
    let error = Diagnostic::error(codes::operation::FIRST_POSITION, message)
        .at(span, "the parameter is declared here")
        .note("a wrong guess would make the pager skip or repeat items")
        .help(format!("find out {}, and set `first` in the rule", question(rule)));
    Some(error)
}

/// Warns if the first number of some of a rule's operations is unknown, or differs from that in the
/// document.
pub(super) fn warning(
    rule: &PageRule,
    number: usize,
    covered: &[&Operation],
    types: &Types,
) -> Option<Diagnostic> {
    let input = rule.numbered_input()?;
    let documented =
        |operation: &Operation| Hints::of(&input, operation, types).documented(rule.style);
    let violated_minimum =
        |operation: &Operation| Hints::of(&input, operation, types).minimum_above(rule.first?);
    let is_doubtful = |operation: &&Operation| match (rule.first, documented(operation)) {
        (None, shown) => shown.is_none(),
        // A rule that names its operations is meant to correct their document.
        (Some(first), shown) => {
            let differs = shown.is_some_and(|shown| shown != first);
            rule.operations.is_empty() && (differs || violated_minimum(operation).is_some())
        }
    };
    let doubtful: Vec<&Operation> = covered.iter().copied().filter(is_doubtful).collect();
    let operation = *doubtful.first()?;

    let name = &operation.names.wire;
    let title = format!("pagination rule {number}");
    let contradicted = rule.first.zip(documented(operation)).filter(|(own, shown)| own != shown);
    let (message, help) = if let Some((first, shown)) = contradicted {
        (
            format!(
                "{title} sets `first = {first}`, but the document specifies {shown} for `{name}`"
            ),
            format!(
                "remove `first`, or set it to {shown}; if the document is wrong, list the \
                 operation in `operation`"
            ),
        )
    } else if let Some((first, minimum)) = rule.first.zip(violated_minimum(operation)) {
        (
            format!("{title} sets `first = {first}`, but the minimum is {minimum} for `{name}`"),
            "the first request sends this number, so the server may reject it; fix `first`, or \
             list the operation in `operation` if the document is wrong"
                .to_owned(),
        )
    } else {
        let assumed = match operation.policy.paging.as_ref()?.style {
            PagingStyle::PageNumber { first, .. } => first,
            _ => 0,
        };
        (
            format!("{title} doesn't set `first`, so `{name}` is assumed to count from {assumed}"),
            format!("find out {}, and set `first` in the rule", question(rule)),
        )
    };

    let declared = declaration(&input, operation, types);
    let span = declared.map_or(operation.origin.span, |declared| declared.origin.span);
    let mut warning = Diagnostic::warning(codes::operation::FIRST_POSITION, message)
        .at(span, "the parameter is declared here")
        .note("if the server counts differently, the pager will skip or repeat items")
        .help(help);
    if doubtful.len() > 1 {
        warning = warning.note(format!("this applies to {} operations", doubtful.len()));
    }
    Some(warning)
}
