//! The lines of the file of accepted changes that exempt a kind of change, or a part of the API.
//!
//! ```text
//! exempt rule=response-enum-value-added          # Our clients are tolerant.
//! exempt rule=operation-removed path=/internal/*
//! exempt sunset
//! ```
//!
//! The reason needs a `#`. Otherwise a mistyped condition would be read as the reason, and the line
//! would exempt more.

use std::time::{SystemTime, UNIX_EPOCH};

use counterpart_build::verdict::{Change, Report, Scope};
use counterpart_core::formats::date_time::parse_date_time;
use counterpart_diagnostic::nearest_name;
use counterpart_model::wildcard;

use super::languages::rule_ids;

/// Editors and chats put these around a value.
const DECORATION: [char; 8] = ['`', '"', '\'', '“', '”', '‘', '’', ','];

/// All conditions of a line have to hold. In a pattern, `*` matches any text.
#[derive(Default)]
pub(super) struct Exemption {
    pub(super) line: usize,
    pub(super) reason: String,
    pub(super) needs_sunset: bool,
    /// True if the old revision's file already had the exemption.
    pub(super) is_inherited: bool,
    rule: Option<String>,
    path: Option<String>,
    package: Option<String>,
}

/// Seconds since 1970.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Moment(i64);

impl Exemption {
    /// Returns `None` for a line of another kind.
    pub(super) fn parse(line: usize, text: &str) -> Option<Result<Self, String>> {
        let mut words = text.trim_start_matches("- ").split_whitespace();
        words.next().filter(|first| first.trim_end_matches(':').eq_ignore_ascii_case("exempt"))?;
        let rest = format!(" {}", words.collect::<Vec<_>>().join(" "));
        let (conditions, reason) = rest.split_once(" #").unwrap_or((rest.as_str(), ""));
        let exemption = Self { line, reason: reason.trim().to_owned(), ..Self::default() };
        if conditions.trim().is_empty() {
            return Some(Err(
                "`exempt` needs a condition: `rule=`, `path=`, `package=` or `sunset`".to_owned(),
            ));
        }
        Some(
            conditions
                .replace(" =", "=")
                .replace("= ", "=")
                .split_whitespace()
                .try_fold(exemption, Self::with),
        )
    }

    fn with(mut self, condition: &str) -> Result<Self, String> {
        let condition = condition.trim_matches(DECORATION);
        if condition.eq_ignore_ascii_case("sunset") {
            return Ok(Self { needs_sunset: true, ..self });
        }
        let (name, pattern) = condition.split_once('=').unwrap_or((condition, ""));
        let name = name.to_ascii_lowercase();
        let pattern = pattern.trim_matches(DECORATION);
        let (slot, pattern) = match name.as_str() {
            "rule" if !pattern.is_empty() => (&mut self.rule, known_rule(pattern)?),
            "path" if !pattern.is_empty() => (&mut self.path, pattern.to_owned()),
            "package" if !pattern.is_empty() => (&mut self.package, pattern.to_owned()),
            _ => {
                return Err(format!(
                    "expected `rule=ID`, `path=PATTERN`, `package=PATTERN`, `sunset`, or a reason \
                     starting with `#`, found `{condition}`"
                ));
            }
        };
        if slot.replace(pattern).is_some() {
            return Err(format!("duplicate `{name}=`; use a separate line for each value"));
        }
        Ok(self)
    }

    pub(super) fn has_same_conditions(&self, other: &Self) -> bool {
        (&self.rule, &self.path, &self.package, self.needs_sunset)
            == (&other.rule, &other.path, &other.package, other.needs_sunset)
    }

    /// The conditions on a path or a package that no part of either version meets, such as
    /// `path=internal/*`.
    pub(super) fn unmatched_conditions(&self, report: &Report) -> Vec<String> {
        // A change can be at a place that no version declares, such as the `metadata` of a custom
        // resource.
        let scopes =
            || report.scopes.iter().chain(report.changes.iter().flat_map(|change| &change.scopes));
        let mut conditions = Vec::new();
        if let Some(pattern) = &self.path
            && !scopes()
                .filter_map(|scope| scope.path.as_deref())
                .any(|path| wildcard::is_match(pattern, path))
        {
            conditions.push(format!("path={pattern}"));
        }
        if let Some(pattern) = &self.package
            && !scopes()
                .filter_map(|scope| scope.package.as_deref())
                .any(|package| wildcard::is_match(pattern, package))
        {
            conditions.push(format!("package={pattern}"));
        }
        conditions
    }

    fn covers(&self, change: &Change, scope: &Scope, now: Moment) -> bool {
        let holds = |pattern: Option<&str>, text: Option<&str>| {
            pattern.is_none_or(|pattern| text.is_some_and(|text| wildcard::is_match(pattern, text)))
        };
        let is_past_sunset =
            scope.sunset.as_deref().and_then(Moment::parse).is_some_and(|sunset| sunset <= now);
        holds(self.rule.as_deref(), Some(change.rule.id))
            && holds(self.path.as_deref(), scope.path.as_deref())
            && holds(self.package.as_deref(), scope.package.as_deref())
            && (is_past_sunset || !self.needs_sunset)
    }
}

/// The lines that together exempt everything that a change reaches. `None` if a part of it is not
/// exempt.
pub(super) fn covering<'e>(
    all: &'e [Exemption],
    change: &Change,
    now: Moment,
) -> Option<Vec<&'e Exemption>> {
    let whole = Scope::default();
    let scopes = change.scopes.iter().chain(change.scopes.is_empty().then_some(&whole));
    let lines =
        scopes.map(|scope| all.iter().find(|exemption| exemption.covers(change, scope, now)));
    let mut lines = lines.collect::<Option<Vec<_>>>()?;
    lines.sort_by_key(|exemption| exemption.line);
    lines.dedup_by_key(|exemption| exemption.line);
    Some(lines)
}

impl Moment {
    pub(super) fn now() -> Self {
        Self(
            SystemTime::now()
                .duration_since(UNIX_EPOCH)
                .unwrap_or_default()
                .as_secs()
                .cast_signed(),
        )
    }

    /// Reads a date or a time of RFC 3339. A day begins in UTC.
    pub(super) fn parse(text: &str) -> Option<Self> {
        parse_date_time(text)
            .or_else(|| parse_date_time(&format!("{text}T00:00:00Z")))
            .map(|(seconds, _)| Self(seconds))
    }
}

/// The rules of all languages count, so that one file can serve all contracts of a repository.
fn known_rule(written: &str) -> Result<String, String> {
    let pattern = written.to_ascii_lowercase();
    let ids = rule_ids();
    if ids.iter().any(|id| wildcard::is_match(&pattern, id)) {
        return Ok(pattern);
    }
    let help = nearest_name(&pattern, ids).map_or_else(
        || "run `counterpart diff --rules` to list the rules".to_owned(),
        |id| format!("did you mean `{id}`?"),
    );
    Err(format!("unknown rule `{written}`; {help}"))
}
