//! Violations as a gRPC status.
//!
//! A status is sent in headers. By default, nginx responds with 502 if those exceed 4 KiB, and
//! counts that as a failure of the server, so any caller could take it out of rotation.

use prost::Message;
use prost_types::Any;
use prost_types::field_descriptor_proto::Type;
use tonic::{Code, Status};
use tonic_types::pb;

use super::path::{Field, Step, Subscript};
use super::rule::{Group, Part};
use super::violations::{Violation, Violations};

const LONGEST_SUMMARY: usize = 480;
/// For the values of the message and details headers. It leaves room for a response's other headers.
const LARGEST_STATUS: usize = 3400;
/// The longest note about omitted violations, once it's percent-encoded.
const LONGEST_NOTE: usize = 60;
/// For the type URLs, tags and lengths in the details.
const DETAILS_OVERHEAD: usize = 120;

impl Violations {
    /// Converts the violations into an `INVALID_ARGUMENT` status with `google.rpc.BadRequest` and
    /// `buf.validate.Violations` details.
    ///
    /// The status is limited to 4 KiB of headers, which is enough for about ten violations. Its
    /// message says how many were omitted.
    pub fn into_status(self) -> Status {
        let mut message = format!("invalid request: {}", self.summary(LONGEST_SUMMARY));
        let (bad_request, violations) = self.details(room_for_violations(&message));
        let omitted = self.found.len() + self.omitted - violations.violations.len();
        if omitted > 0 {
            message.push_str(&format!(" ({omitted} omitted from the details)"));
        }
        let details = vec![
            any("google.rpc.BadRequest", &bad_request),
            any("buf.validate.Violations", &violations),
        ];
        let status = pb::Status { code: Code::InvalidArgument.into(), message, details };
        let encoded = status.encode_to_vec();
        Status::with_details(Code::InvalidArgument, status.message, encoded.into())
    }

    /// Lists violations as long as both details together fit into `room` bytes.
    fn details(&self, room: usize) -> (pb::BadRequest, WireViolations) {
        let mut field_violations = Vec::new();
        let mut violations = Vec::new();
        let mut size = 0;
        for violation in self {
            let field = violation.field();
            let description = violation.message().to_owned();
            let standard =
                pb::bad_request::FieldViolation { field, description, ..Default::default() };
            let exact = WireViolation::new(violation);
            size += prost::encoding::message::encoded_len(1, &standard);
            size += prost::encoding::message::encoded_len(1, &exact);
            if size > room {
                break;
            }
            field_violations.push(standard);
            violations.push(exact);
        }
        (pb::BadRequest { field_violations }, WireViolations { violations })
    }
}

/// Returns the bytes that a status with this message has left for violations.
///
/// The message is percent-encoded. The details repeat it, and base64 adds a third to them.
fn room_for_violations(message: &str) -> usize {
    let escaped = message.bytes().filter(|byte| !byte.is_ascii_alphanumeric()).count();
    let message_header = message.len() + 2 * escaped + LONGEST_NOTE;
    let details = LARGEST_STATUS.saturating_sub(message_header) / 4 * 3;
    details.saturating_sub(message.len() + LONGEST_NOTE + DETAILS_OVERHEAD)
}

fn any(name: &str, message: &impl Message) -> Any {
    Any { type_url: format!("type.googleapis.com/{name}"), value: message.encode_to_vec() }
}

/// `buf.validate.Violations`
#[derive(Message)]
struct WireViolations {
    #[prost(message, repeated, tag = "1")]
    violations: Vec<WireViolation>,
}

/// `buf.validate.Violation`
#[derive(Message)]
struct WireViolation {
    #[prost(string, tag = "2")]
    rule_id: String,
    #[prost(string, tag = "3")]
    message: String,
    #[prost(bool, tag = "4")]
    for_key: bool,
    #[prost(message, optional, tag = "5")]
    field: Option<WirePath>,
    #[prost(message, optional, tag = "6")]
    rule: Option<WirePath>,
}

/// `buf.validate.FieldPath`
#[derive(Message)]
struct WirePath {
    #[prost(message, repeated, tag = "1")]
    elements: Vec<WireElement>,
}

/// `buf.validate.FieldPathElement`. No number and no type is zero, so unset fields need no
/// `Option`.
#[derive(Message)]
struct WireElement {
    #[prost(int32, tag = "1")]
    field_number: i32,
    #[prost(string, tag = "2")]
    field_name: String,
    #[prost(int32, tag = "3")]
    field_type: i32,
    #[prost(int32, tag = "4")]
    key_type: i32,
    #[prost(int32, tag = "5")]
    value_type: i32,
    #[prost(oneof = "Subscript", tags = "6, 7, 8, 9, 10")]
    subscript: Option<Subscript>,
}

impl WireViolation {
    fn new(violation: &Violation) -> Self {
        let rule = violation.rule.map(|rule| {
            let outer = violation
                .part
                .into_iter()
                .flat_map(Part::fields)
                .chain(rule.group.map(Group::field));
            let last = WireElement::new(&rule.field, rule.index.map(Subscript::Index));
            let outer = outer.map(|field| WireElement::new(&field, None));
            WirePath { elements: outer.chain([last]).collect() }
        });
        Self {
            rule_id: violation.rule_id().to_owned(),
            message: violation.message().to_owned(),
            for_key: violation.is_for_key(),
            field: (!violation.path.is_empty()).then(|| WirePath::of_field(violation)),
            rule,
        }
    }
}

impl WirePath {
    fn of_field(violation: &Violation) -> Self {
        let mut steps = violation.path.inwards().peekable();
        let mut elements = Vec::new();
        while let Some(step) = steps.next() {
            let subscript = match steps.peek() {
                Some(Step::Subscript(subscript)) => Some(subscript.clone()),
                _ => None,
            };
            match step {
                Step::Field(field) => elements.push(WireElement::new(field, subscript)),
                Step::Oneof(name) => {
                    elements
                        .push(WireElement { field_name: (*name).to_owned(), ..Default::default() });
                }
                Step::Subscript(_) => {}
            }
        }
        Self { elements }
    }
}

impl WireElement {
    fn new(field: &Field, subscript: Option<Subscript>) -> Self {
        let key = field.key.filter(|_| subscript.is_some());
        Self {
            field_number: field.number,
            field_name: field.name.to_owned(),
            field_type: if field.key.is_some() { Type::Message } else { field.kind }.into(),
            key_type: key.map_or(0, i32::from),
            value_type: key.map_or(0, |_| field.kind.into()),
            subscript,
        }
    }
}
