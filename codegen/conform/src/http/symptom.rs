//! The results of a run before they are grouped, and the ids by which differences are accepted.

use super::report::{Check, Outcome};

/// A case can end with this, a status and a parenthesis.
const STATUS: &str = " (status ";

/// The kinds of results, the worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Kind {
    /// The run, or one operation, has not succeeded or was not made. This qualifies all other
    /// results.
    Note,
    ServerError,
    NoResponse,
    Body,
    MediaType,
    Header,
    Credentials,
    LifeCycle,
    ValidRefused,
    InvalidAccepted,
    Status,
    Outside,
}

impl Kind {
    /// Users store these names as a part of ids.
    pub(super) fn as_str(self) -> &'static str {
        match self {
            Self::Note => "no-success",
            Self::ServerError => "server-error",
            Self::NoResponse => "no-response",
            Self::Body => "response-body",
            Self::MediaType => "response-media-type",
            Self::Header => "response-header",
            Self::Credentials => "credentials",
            Self::LifeCycle => "life-cycle",
            Self::ValidRefused => "valid-refused",
            Self::InvalidAccepted => "invalid-accepted",
            Self::Status => "response-status",
            Self::Outside => "undeclared-request",
        }
    }
}

/// A difference in one operation, or a note about it.
#[derive(Debug)]
pub(super) struct Symptom {
    pub(super) kind: Kind,
    /// If there is a case, the message is the heading of a list.
    pub(super) check: Check,
    pub(super) case: Option<String>,
    /// The same for the symptoms that one change of the server or the document is likely to fix.
    pub(super) cause: String,
    /// Notes have none, since they cannot be accepted.
    pub(super) id: Option<String>,
}

impl Symptom {
    /// `cause` is the message for several operations.
    pub(super) fn note(check: Check, cause: &str) -> Self {
        Self { kind: Kind::Note, check, case: None, cause: cause.to_owned(), id: None }
    }

    /// `has_succeeded` is true if any request to the operation has.
    pub(super) fn difference(
        kind: Kind,
        check: Check,
        case: Option<String>,
        has_succeeded: bool,
    ) -> Self {
        let heading = gist(kind, &check.message);
        let with_case = |case: &str| format!("{heading} {}", case_gist(kind, case));
        let rule = case.as_deref().map_or_else(|| heading.clone(), with_case);
        let identity = if matches!(kind, Kind::ServerError | Kind::NoResponse) {
            // The values that cause these depend on the seed. An accepted one must not hide that
            // all requests fail.
            let status = case
                .as_deref()
                .and_then(|case| case.rsplit_once(STATUS))
                .map_or("", |(_, status)| status);
            format!(
                "{} {}",
                if has_succeeded { "some" } else { "all" },
                status.trim_end_matches(')')
            )
        } else {
            rule.clone()
        };
        let weight = if check.outcome == Outcome::Fail { "must" } else { "should" };
        let id = format!(
            "{}:{}{}",
            kind.as_str(),
            digest(&check.id),
            digest(&format!("{weight} {identity}"))
        );
        let shared_rule = if kind == Kind::Body { without_parents(&rule) } else { rule };
        Self { kind, check, case, cause: shared_rule, id: Some(id) }
    }

    /// The message with the case.
    pub(super) fn sentence(&self) -> String {
        let message = &self.check.message;
        self.case.as_ref().map_or_else(|| message.clone(), |case| format!("{message} {case}"))
    }
}

/// Returns true if an id belongs to the operation with this title. The first half of its digits
/// depends on nothing else.
pub(super) fn is_of_operation(id: &str, title: &str) -> bool {
    id.split_once(':').is_some_and(|(_, digits)| digits.starts_with(&digest(title)))
}

/// A message without the parts that depend on the seed, on the server's data, or on other responses
/// of the operation.
///
/// ``…, `/3/age` must be at most 30, not 31`` becomes ``…, `/*/age` must be at most 30``.
/// Stored ids depend on the result, so a new wording of a message has to keep its gist.
pub(super) fn gist(kind: Kind, message: &str) -> String {
    if kind == Kind::NoResponse {
        return String::new();
    }
    let text = before(message, &[";", ": "]);
    // `not null` is another difference than `not a string`.
    let number = text.rsplit_once(", not ").filter(|(_, found)| found.parse::<f64>().is_ok());
    without_indices(number.map_or(text, |(rule, _)| rule))
}

/// The rule that a request breaks, or else the place of its value: `` `/name` must be a string`` or
/// `` `/name` ``.
fn case_gist(kind: Kind, case: &str) -> String {
    let case = before(case, &[STATUS]);
    // These cases are the same with each seed, and each is a fault of its own.
    let is_absence = case
        .split_once(" is ")
        .is_some_and(|(_, value)| matches!(value, "omitted" | "missing" | "null"));
    without_indices(if is_absence || kind == Kind::Credentials {
        case
    } else {
        before(case, &[" is ", ", not "])
    })
}

fn before<'t>(text: &'t str, marks: &[&str]) -> &'t str {
    marks.iter().fold(text, |text, mark| text.split_once(mark).map_or(text, |(start, _)| start))
}

/// The names that a run invents for the entries of a map, such as `text04711815`, count as indices.
fn without_indices(text: &str) -> String {
    let general = |step: &str| {
        let (number, least) = step.strip_prefix("text").map_or((step, 1), |number| (number, 8));
        let rest = number.trim_start_matches(|c: char| c.is_ascii_digit());
        let is_index =
            number.len() - rest.len() >= least && (rest.is_empty() || rest.starts_with('`'));
        if is_index { format!("*{rest}") } else { step.to_owned() }
    };
    text.split('/').map(general).collect::<Vec<_>>().join("/")
}

/// A schema is at different places in different responses, such as `/assignee` and
/// `/items/*/assignee`.
fn without_parents(text: &str) -> String {
    let Some((start, rest)) = text.split_once("`/") else { return text.to_owned() };
    let (pointer, end) = rest.split_once('`').unwrap_or((rest, ""));
    format!("{start}`{}`{end}", pointer.rsplit('/').next().unwrap_or_default())
}

/// Six hexadecimal digits of FNV-1a. The hashers of std may change between releases.
fn digest(text: &str) -> String {
    let hash = text
        .bytes()
        .fold(0x811C_9DC5_u32, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193));
    format!("{:06x}", (hash ^ (hash >> 24)) & 0x00FF_FFFF)
}
