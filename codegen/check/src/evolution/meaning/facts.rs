//! The names of facts that both the graph of an OpenAPI document and its verdicts use.

/// The fact that decides whether two schemas can be compared at all.
pub(in super::super) const TYPE: &str = "type";
/// The [`TYPE`] of a schema that allows several.
pub(in super::super) const ANY_VALUE: &str = "any value";
pub(in super::super) const VALUE: &str = "value";
/// The [`VALUE`] of the property `instance` of a problem.
pub(in super::super) const REQUEST_PATH: &str = "the path of the request";
pub(in super::super) const KNOWN_VALUE: &str = "known value";
pub(in super::super) const UNENFORCED: &str = "unenforced keyword";
pub(in super::super) const NULLABLE: &str = "nullable";
pub(in super::super) const QUOTED: &str = "accepted as a string";
/// The state of an object with `additionalProperties: false`.
pub(in super::super) const CLOSED: &str = "closed to properties that it does not name";
pub(in super::super) const REQUIRED: &str = "required";
pub(in super::super) const REQUIRED_IN_REQUESTS: &str = "required in requests";
pub(in super::super) const REQUIRED_IN_RESPONSES: &str = "required in responses";
pub(in super::super) const READ_ONLY: &str = "read-only";
pub(in super::super) const WRITE_ONLY: &str = "write-only";
pub(in super::super) const MEDIA_TYPE: &str = "media type";

pub(in super::super) const OPERATION_ID: &str = "operation id";
pub(in super::super) const METHOD: &str = "method";
pub(in super::super) const PATH: &str = "path";
pub(in super::super) const FIXED_QUERY: &str = "fixed query parameter";
pub(in super::super) const WEBHOOK: &str = "a webhook";
pub(in super::super) const SERVER: &str = "server";
/// The name of a path parameter, which is not sent.
pub(in super::super) const NAME: &str = "name";
/// The only fact of a part that is not supported.
pub(in super::super) const FINGERPRINT: &str = "fingerprint";

pub(in super::super) const DEPRECATED: &str = "deprecated";
pub(in super::super) const RUST_NAME: &str = "Rust name";
pub(in super::super) const RUST_TYPE: &str = "Rust type";
