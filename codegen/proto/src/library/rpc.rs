//! The files of `google/rpc`, for users who have no copy.
//!
//! The crate `tonic-types` has two of them, but every build script would then compile tonic and
//! tokio. So the names and numbers are listed here, and a test compares them with that crate.

use protox::file::File;

/// The name of a message with its fields, each as `TYPE NAME`. They are numbered from 1.
type Fields = (&'static str, &'static [&'static str]);

/// A message, and the one that is declared inside it.
type Message = (Fields, Option<Fields>);

const STATUS: &[Message] = &[(
    ("Status", &["int32 code", "string message", "repeated google.protobuf.Any details"]),
    None,
)];

const QUOTA_VIOLATION: &[&str] = &[
    "string subject",
    "string description",
    "string api_service",
    "string quota_metric",
    "string quota_id",
    "map<string, string> quota_dimensions",
    "int64 quota_value",
    "optional int64 future_quota_value",
];

const FIELD_VIOLATION: &[&str] =
    &["string field", "string description", "string reason", "LocalizedMessage localized_message"];

const RESOURCE_INFO: &[&str] =
    &["string resource_type", "string resource_name", "string owner", "string description"];

const ERROR_DETAILS: &[Message] = &[
    (("ErrorInfo", &["string reason", "string domain", "map<string, string> metadata"]), None),
    (("RetryInfo", &["google.protobuf.Duration retry_delay"]), None),
    (("DebugInfo", &["repeated string stack_entries", "string detail"]), None),
    (("QuotaFailure", &["repeated Violation violations"]), Some(("Violation", QUOTA_VIOLATION))),
    (
        ("PreconditionFailure", &["repeated Violation violations"]),
        Some(("Violation", &["string type", "string subject", "string description"])),
    ),
    (
        ("BadRequest", &["repeated FieldViolation field_violations"]),
        Some(("FieldViolation", FIELD_VIOLATION)),
    ),
    (("RequestInfo", &["string request_id", "string serving_data"]), None),
    (("ResourceInfo", RESOURCE_INFO), None),
    (("Help", &["repeated Link links"]), Some(("Link", &["string description", "string url"]))),
    (("LocalizedMessage", &["string locale", "string message"]), None),
];

/// The values of `google.rpc.Code`, from 0.
const CODES: &str = "OK CANCELLED UNKNOWN INVALID_ARGUMENT DEADLINE_EXCEEDED NOT_FOUND \
                     ALREADY_EXISTS PERMISSION_DENIED RESOURCE_EXHAUSTED FAILED_PRECONDITION \
                     ABORTED OUT_OF_RANGE UNIMPLEMENTED INTERNAL UNAVAILABLE DATA_LOSS \
                     UNAUTHENTICATED";

pub(super) fn file(name: &str) -> Option<File> {
    let declarations = match name.strip_prefix("google/rpc/")? {
        "code.proto" => codes(),
        "status.proto" => messages("any", STATUS),
        "error_details.proto" => messages("duration", ERROR_DETAILS),
        _ => return None,
    };
    Some(super::parse_declarations(name, "google.rpc", &declarations))
}

fn codes() -> String {
    let values = CODES.split(' ').zip(0..).map(|(name, number)| format!("{name} = {number};"));
    format!("enum Code {{ {} }}", values.collect::<String>())
}

/// `import` names the file of `google/protobuf` that the messages need.
fn messages(import: &str, all: &[Message]) -> String {
    let mut source = format!("import 'google/protobuf/{import}.proto';");
    for (outer, inner) in all {
        let inner = inner.map_or_default(|inner| message(inner, ""));
        source += &message(*outer, &inner);
    }
    source
}

fn message((name, fields): Fields, inner: &str) -> String {
    let fields = fields.iter().zip(1..).map(|(field, number)| format!("{field} = {number};"));
    format!("message {name} {{ {inner} {} }}", fields.collect::<String>())
}
