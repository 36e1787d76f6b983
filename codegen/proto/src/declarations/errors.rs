//! The table `errors`.

use counterpart_diagnostic::{Diagnostic, Diagnostics, Span, codes};
use counterpart_model::Docs;
use counterpart_model::rpc::StatusCode;
use prost_reflect::{DescriptorPool, MessageDescriptor};

use super::file::{ErrorEntry, Parsed, Text};
use super::undefined;

/// Longer messages are shortened when they are sent, and would no longer identify their error.
const LONGEST_MESSAGE: usize = 1024;

/// The messages of `google.rpc` that the runtime has. Errors can name them although no proto
/// imports them.
const STANDARD_DETAILS: [&str; 10] = [
    "google.rpc.BadRequest",
    "google.rpc.DebugInfo",
    "google.rpc.ErrorInfo",
    "google.rpc.Help",
    "google.rpc.LocalizedMessage",
    "google.rpc.PreconditionFailure",
    "google.rpc.QuotaFailure",
    "google.rpc.RequestInfo",
    "google.rpc.ResourceInfo",
    "google.rpc.RetryInfo",
];

/// An error whose names are resolved.
pub(crate) struct ErrorDefinition {
    pub(crate) identity: Identity,
    pub(crate) docs: Docs,
    /// For an error that is only named after a status code, its first use.
    pub(crate) span: Span,
}

/// Everything by which a client recognizes an error.
#[derive(PartialEq)]
pub(crate) struct Identity {
    pub(crate) status: StatusCode,
    pub(crate) reason: Option<String>,
    pub(crate) domain: Option<String>,
    pub(crate) detail: Option<Detail>,
    pub(crate) message: Option<String>,
}

impl Identity {
    /// A server sends a reason without a domain under the name of its service.
    pub(super) fn is_sent_like(&self, other: &Self, service: &str) -> bool {
        let has_same_domain =
            self.domain.as_deref().unwrap_or(service) == other.domain.as_deref().unwrap_or(service);
        has_same_domain
            && (self.status, &self.reason) == (other.status, &other.reason)
            && (&self.detail, &self.message) == (&other.detail, &other.message)
    }
}

#[derive(PartialEq)]
pub(crate) enum Detail {
    /// One of [`STANDARD_DETAILS`].
    Standard(&'static str),
    Message(MessageDescriptor),
}

impl ErrorDefinition {
    /// The error for a name such as `NotFound`, which needs no entry.
    pub(super) fn of_status(name: &str, span: Span) -> Option<Self> {
        let status = StatusCode::ALL.into_iter().find(|status| status.rust == name)?;
        let identity = Identity { status, reason: None, domain: None, detail: None, message: None };
        Some(Self { identity, docs: Docs::default(), span })
    }

    /// Reports what is wrong with an entry, and still returns it, so that its uses are not reported
    /// too.
    pub(super) fn resolve(
        file: &Parsed,
        name: &Text,
        pool: &DescriptorPool,
        diagnostics: &mut Diagnostics,
    ) -> Self {
        let entry = &file.content.errors[name];
        check_texts(file, name, entry, diagnostics);
        let status =
            StatusCode::ALL.into_iter().find(|status| status.wire == entry.status.get_ref());
        if status.is_none() {
            let known = StatusCode::ALL.map(|status| status.wire);
            let diagnostic = undefined("valid error status code", file, &entry.status, known);
            diagnostics.push(diagnostic.note(format!("valid codes are {}", known.join(", "))));
        }
        let text = |text: &Option<Text>| text.as_ref().map(|text| text.get_ref().clone());
        let identity = Identity {
            status: status.unwrap_or(StatusCode::ALL[0]),
            reason: text(&entry.reason),
            domain: text(&entry.domain),
            detail: entry
                .detail
                .as_ref()
                .and_then(|detail| resolve_detail(file, detail, pool, diagnostics)),
            message: text(&entry.message),
        };
        Self {
            identity,
            docs: Docs { summary: None, description: entry.description.clone() },
            span: file.span(name),
        }
    }
}

fn check_texts(file: &Parsed, name: &Text, entry: &ErrorEntry, diagnostics: &mut Diagnostics) {
    let mut report = |text: &Text, message: String, help: &str| {
        diagnostics.push(
            Diagnostic::error(codes::proto::DECLARATIONS, message)
                .at(file.span(text), "invalid declaration")
                .help(help),
        );
    };
    let written = name.get_ref();
    let is_type_name = written.starts_with(|first: char| first.is_ascii_uppercase())
        && written.chars().all(|letter| letter.is_ascii_alphanumeric())
        && written != "Self";
    if !is_type_name {
        let help =
            "use ASCII letters and digits, starting with an uppercase letter: `LeaseNotFound`";
        report(name, format!("invalid error name `{written}`"), help);
    }
    if let (Some(domain), None) = (&entry.domain, &entry.reason) {
        report(domain, format!("error `{written}` has a `domain` but no `reason`"), "add `reason`");
    }
    if let Some(message) =
        entry.message.as_ref().filter(|message| message.get_ref().len() > LONGEST_MESSAGE)
    {
        report(
            message,
            format!("the `message` of `{written}` is longer than {LONGEST_MESSAGE} bytes"),
            "shorten it",
        );
    }
    if let Some(detail) =
        entry.detail.as_ref().filter(|detail| detail.get_ref() == "google.rpc.ErrorInfo")
        && entry.reason.is_some()
    {
        report(
            detail,
            format!("`{written}` already uses this detail type to send its `reason`"),
            "remove `detail`",
        );
    }
}

fn resolve_detail(
    file: &Parsed,
    name: &Text,
    pool: &DescriptorPool,
    diagnostics: &mut Diagnostics,
) -> Option<Detail> {
    if let Some(standard) = STANDARD_DETAILS.into_iter().find(|standard| standard == name.get_ref())
    {
        return Some(Detail::Standard(standard));
    }
    let found = pool.get_message_by_name(name.get_ref()).filter(|message| !message.is_map_entry());
    if found.is_none() {
        let messages: Vec<MessageDescriptor> = pool.all_messages().collect();
        let known = messages.iter().map(MessageDescriptor::full_name).chain(STANDARD_DETAILS);
        let diagnostic = undefined("message", file, name, known);
        diagnostics.push(diagnostic.note("its file must be an input, or be imported by an input"));
    }
    found.map(Detail::Message)
}
