//! Violations as a gRPC status.
//!
//! A status is sent in headers, and many peers reset a stream whose headers exceed 8 KiB.
//! Percent-encoding can triple the message, and base64 adds a third to the details, so the limits
//! below add up to about 7 KiB.

use prost::Message;
use prost_types::Any;
use prost_types::field_descriptor_proto::Type;
use tonic::{Code, Status};
use tonic_types::pb;

use super::path::{Field, Step, Subscript};
use super::rule::{Group, Part};
use super::violations::{Violation, Violations};

const LONGEST_SUMMARY: usize = 480;
/// For the violations in both details. The details also repeat the message.
const LARGEST_DETAILS: usize = 3400;

impl Violations {
    /// Converts the violations into an `INVALID_ARGUMENT` status with `google.rpc.BadRequest` and
    /// `buf.validate.Violations` details.
    ///
    /// The status is limited to 8 KiB of headers, which is enough for about 20 violations. Its
    /// message says how many were omitted.
    pub fn into_status(self) -> Status {
        let (bad_request, violations) = self.details();
        let mut message = format!("invalid request: {}", self.summary(LONGEST_SUMMARY));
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

    fn details(&self) -> (pb::BadRequest, WireViolations) {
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
            if size > LARGEST_DETAILS {
                break;
            }
            field_violations.push(standard);
            violations.push(exact);
        }
        (pb::BadRequest { field_violations }, WireViolations { violations })
    }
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
