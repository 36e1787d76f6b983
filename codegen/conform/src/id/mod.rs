//! The ids by which users accept differences, such as `response-body:cb47112ee6c8`.
//!
//! An id is the kind, a digest of the operation, and a digest of a [`Key`]. Users store ids, so
//! **no text in this folder may change**. The texts look like messages, since the first ids were
//! digests of those, but nobody sees them, and the messages of the report can be reworded freely.

// How the files fit together:
//
// This file defines `Key`, with a variant for each type of finding. It derives a key's kind and
// text, and computes the digests. Two files supply parts of a key:
//
// - `case.rs` identifies the test case, such as a missing parameter or a wrong credential.
// - `rule.rs` identifies the schema keyword that a value violates, such as `maxLength` or `format`.

mod case;
mod rule;

use counterpart_values::fault::Fault;
use itertools::Itertools;

pub(crate) use self::case::Case;
use crate::client::Breakdown;
use crate::report::{Check, Outcome};
use crate::symptom::{Heading, Kind};

/// The ends of the rules about the type of a value.
const TYPES: [&str; 6] =
    ["an integer", "a number", "a string", "true or false", "an array", "an object"];

/// The facts that tell a difference from the others of its operation. They do not depend on the
/// seed, on the server's data, or on other responses.
#[derive(Debug, Clone)]
pub(crate) enum Key {
    /// The case only groups the report, since the values that cause an error depend on the seed.
    ServerError {
        case: Case,
        status: u16,
    },
    NoResponse,
    List(Heading, Case),

    // A response and its declaration.
    UndeclaredStatus(u16),
    MissingHeader {
        status: u16,
        name: String,
    },
    InvalidHeader {
        status: u16,
        name: String,
    },
    MediaType {
        status: u16,
        found: String,
    },
    UndeclaredBody(u16),
    InvalidText(u16),
    InvalidBody(u16, Fault),
    Misfit(u16),

    // Credentials, and the life of a resource.
    NeedsCredentials,
    NewIsUnreadable,
    LocationIsUnreadable,
    NewIsNotFound,
    /// With the title of the operation that finds the resource.
    DeletedIsFound(String, Survivor),

    // Requests that belong to no operation.
    OutsideBreakdown(Breakdown),
    OutsideServerError,
    OutsideOtherStatus(u16),
    OutsideAccepted(u16),
    OutsideWithoutAllow,
}

/// The way in which a deleted resource is still found.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Survivor {
    Unchanged,
    WithOtherBody,
    /// The operation succeeds for every id.
    LikeAnyId,
}

/// A key as text, without indices and without the secrets of the run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Gist {
    pub(crate) kind: Kind,
    rule: String,
    /// The status of a server error.
    status: Option<u16>,
}

impl Key {
    fn kind(&self) -> Kind {
        match self {
            Self::ServerError { .. }
            | Self::List(Heading::ServerError, _)
            | Self::OutsideServerError => Kind::ServerError,
            Self::List(Heading::InvalidAccepted | Heading::InvalidConverted, _) => {
                Kind::InvalidAccepted
            }
            Self::List(Heading::ValidRefused | Heading::RefusedByHiddenRule, _) => {
                Kind::ValidRefused
            }
            Self::List(Heading::AcceptedWithoutCredentials | Heading::CredentialsRefused, _)
            | Self::NeedsCredentials => Kind::Credentials,
            Self::NoResponse => Kind::NoResponse,
            Self::UndeclaredStatus(_) => Kind::Status,
            Self::MissingHeader { .. } | Self::InvalidHeader { .. } => Kind::Header,
            Self::MediaType { .. } => Kind::MediaType,
            Self::UndeclaredBody(_)
            | Self::InvalidText(_)
            | Self::InvalidBody(..)
            | Self::Misfit(_) => Kind::Body,
            Self::NewIsUnreadable
            | Self::LocationIsUnreadable
            | Self::NewIsNotFound
            | Self::DeletedIsFound(..) => Kind::LifeCycle,
            Self::OutsideBreakdown(_)
            | Self::OutsideOtherStatus(_)
            | Self::OutsideAccepted(_)
            | Self::OutsideWithoutAllow => Kind::Outside,
        }
    }

    /// `clean` removes secrets and line breaks.
    pub(crate) fn gist(&self, clean: &dyn Fn(&str) -> String) -> Gist {
        let text = clean(&self.text());
        let mut rule = without_indices(before(&text, &[";", ": "]));

        let (case, status) = match self {
            Self::ServerError { case, status } => (Some(case), Some(*status)),
            Self::List(_, case) => (Some(case), None),
            _ => (None, None),
        };
        if let Some(case) = case {
            rule = format!("{rule} {}", case.gist(clean));
        }
        Gist { kind: self.kind(), rule, status }
    }

    fn text(&self) -> String {
        match self {
            Self::ServerError { .. } => heading(Heading::ServerError).to_owned(),
            Self::NoResponse => String::new(),
            Self::List(list, _) => heading(*list).to_owned(),

            Self::UndeclaredStatus(status) => format!("status {status} is not declared"),
            Self::MissingHeader { status, name } => {
                format!("the response with status {status} lacks the header field `{name}`")
            }
            Self::InvalidHeader { status, name } => format!(
                "in the response with status {status}, the header field `{name}` does not match \
                 its schema"
            ),
            Self::MediaType { status, found } if found.is_empty() => {
                format!("the response with status {status} has no Content-Type")
            }
            Self::MediaType { status, found } => {
                format!("the response with status {status} has the media type `{found}`")
            }
            Self::UndeclaredBody(status) => format!(
                "the response with status {status} has a body, and the document declares none"
            ),
            Self::InvalidText(status) => {
                format!("in the response with status {status}, the text does not match its schema")
            }
            Self::InvalidBody(status, fault) => {
                let part = case::part_of_body(&fault.pointer);
                format!("in the response with status {status}, {part} {}", rule::text(fault))
            }
            Self::Misfit(status) => format!("the response with status {status} is another object"),

            Self::NeedsCredentials => {
                "a request without credentials gets status 401, although the document requires none"
                    .to_owned()
            }
            Self::NewIsUnreadable => "a resource that was just created cannot be read".to_owned(),
            Self::LocationIsUnreadable => "the resource in `Location` cannot be read".to_owned(),
            Self::NewIsNotFound => "a resource that was just created is not found".to_owned(),
            Self::DeletedIsFound(title, survivor) => {
                let remark = match survivor {
                    Survivor::Unchanged => "",
                    Survivor::WithOtherBody => ", with another body",
                    Survivor::LikeAnyId => ", as it does for any id",
                };
                format!("{title} still succeeds for a deleted resource{remark}")
            }

            Self::OutsideBreakdown(cause) => breakdown(cause),
            Self::OutsideServerError => "the request causes a server error (status 500)".to_owned(),
            Self::OutsideOtherStatus(status) => format!("the status is {status}"),
            Self::OutsideAccepted(status) => format!(
                "the status is {status}, although the document does not declare this request"
            ),
            Self::OutsideWithoutAllow => {
                "the response with status 405 lacks the header field `Allow`, which HTTP requires"
                    .to_owned()
            }
        }
    }
}

impl Gist {
    /// `has_succeeded` is true if any request to the operation has.
    pub(crate) fn id(&self, check: &Check, has_succeeded: bool) -> String {
        let rule = if matches!(self.kind, Kind::ServerError | Kind::NoResponse) {
            // An accepted one must not hide that all requests fail.
            let extent = if has_succeeded { "some" } else { "all" };
            let status = self.status.map_or_default(|status| status.to_string());
            format!("{extent} {status}")
        } else {
            self.rule.clone()
        };
        let weight = if check.outcome == Outcome::Fail { "must" } else { "should" };
        format!(
            "{}:{}{}",
            self.kind.as_str(),
            digest(&check.id),
            digest(&format!("{weight} {rule}"))
        )
    }

    /// The same for the differences that one change of the server or the document is likely to fix.
    pub(crate) fn cause(&self) -> String {
        // A framework that takes 1.5 for an integer does so under every name.
        let expected = self.rule.rsplit_once("` must be ").map(|(_, expected)| expected);
        if let Some(ty) =
            expected.filter(|text| self.kind == Kind::InvalidAccepted && TYPES.contains(text))
        {
            return format!("a value must be {ty}");
        }

        // A schema is at different places in different responses, such as `/assignee` and
        // `/items/*/assignee`.
        match self.rule.split_once("`/") {
            Some((start, rest)) if self.kind == Kind::Body => {
                let (pointer, end) = rest.split_once('`').unwrap_or((rest, ""));
                format!("{start}`{}`{end}", pointer.rsplit('/').next().unwrap_or_default())
            }
            _ => self.rule.clone(),
        }
    }
}

/// Returns true if an id belongs to the operation with this title. The first half of its digits
/// depends on nothing else.
pub(crate) fn is_of_operation(id: &str, title: &str) -> bool {
    id.split_once(':').is_some_and(|(_, digits)| digits.starts_with(&digest(title)))
}

fn heading(heading: Heading) -> &'static str {
    match heading {
        Heading::ServerError => "server error",
        Heading::InvalidAccepted => "invalid requests are accepted:",
        Heading::InvalidConverted => "invalid values are converted instead of refused:",
        Heading::ValidRefused => "valid requests are refused:",
        Heading::RefusedByHiddenRule => "requests are refused by a rule that the document lacks:",
        Heading::AcceptedWithoutCredentials => {
            "requests without the declared credentials are accepted:"
        }
        Heading::CredentialsRefused => "requests with declared credentials get status 401:",
    }
}

fn breakdown(cause: &Breakdown) -> String {
    match cause {
        Breakdown::Unsendable => "the request cannot be sent".to_owned(),
        Breakdown::Unreachable { base } => format!("cannot connect to {base}"),
        Breakdown::Timeout(timeout) => {
            format!("there was no response within {} s", timeout.as_secs_f32())
        }
        Breakdown::Closed => "the connection ended without a response".to_owned(),
        Breakdown::Incomplete { status } => {
            format!("the response with status {status} is incomplete")
        }
        Breakdown::TooLarge { status } => {
            format!("the response with status {status} is larger than 32 MiB")
        }
    }
}

/// The text up to the first of these marks, which can also be in a name or a pattern.
fn before<'t>(text: &'t str, marks: &[&str]) -> &'t str {
    marks.iter().fold(text, |text, mark| text.split_once(mark).map_or(text, |(start, _)| start))
}

/// Turns `/3/age` into `/*/age`.
///
/// The names that a run invents for the entries of a map, such as `text04711815`, count as indices.
fn without_indices(text: &str) -> String {
    let general = |step: &str| {
        let (number, least) = step.strip_prefix("text").map_or((step, 1), |number| (number, 8));
        let rest = number.trim_start_matches(|c: char| c.is_ascii_digit());
        let is_index =
            number.len() - rest.len() >= least && (rest.is_empty() || rest.starts_with('`'));
        if is_index { format!("*{rest}") } else { step.to_owned() }
    };
    text.split('/').map(general).join("/")
}

/// Six hexadecimal digits of FNV-1a. The hashers of std may change between releases.
fn digest(text: &str) -> String {
    let hash = text
        .bytes()
        .fold(0x811C_9DC5_u32, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193));
    format!("{:06x}", (hash ^ (hash >> 24)) & 0x00FF_FFFF)
}
