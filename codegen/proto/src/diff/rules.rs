//! The kinds of changes to protos.
//!
//! A rule has the verdict for a message that is in both requests and responses. If callers only
//! send it, or only receive it, the change may be one that just implementations have to follow.

use counterpart_check::verdict::{Breaks, Rule};

const NOTHING: Breaks = Breaks::NOTHING;
const SOURCE: Breaks = Breaks::SOURCE;
const IMPLEMENTATIONS: Breaks = Breaks::IMPLEMENTATIONS;
const CALLERS: Breaks = Breaks::CALLERS;
const BINARY: Breaks = CALLERS.and(Breaks::BINARY);
const JSON: Breaks = CALLERS.and(Breaks::JSON);
const FORMATS: Breaks = BINARY.and(JSON);
const ALL: Breaks = FORMATS.and(SOURCE);

counterpart_check::rules! {
    PACKAGE_CHANGED = "package-changed", ALL, "A file has another package, which is a part of method paths and type URLs.";
    SYNTAX_CHANGED = "syntax-changed", NOTHING, "A file moved between proto2, proto3 and editions; the effects on fields are listed separately.";
    DEFINITIONS_MOVED = "definitions-moved", NOTHING, "Definitions are in another file of their package, which only matters for imports.", Patch;
    RUST_PATH_CHANGED = "rust-path-changed", SOURCE, "A type or service has another path in the generated crate.";
    NOTATION_CHANGED = "notation-changed", NOTHING, "The only change has no effect, such as `optional` on a field of a message type.", Patch;
    DEPRECATION_CHANGED = "deprecation-changed", NOTHING, "A method, field or enum value is now, or no longer, deprecated.";

    SERVICE_ADDED = "service-added", NOTHING, "A service was added.";
    SERVICE_REMOVED = "service-removed", ALL, "A service was removed or renamed.";
    METHOD_ADDED = "method-added", IMPLEMENTATIONS, "A method was added.";
    METHOD_REMOVED = "method-removed", ALL, "A method was removed or renamed.";
    METHOD_TYPE_CHANGED = "method-type-changed", ALL, "A request or response is another message; the verdict is that of their differences.";
    STREAMING_CHANGED = "streaming-changed", ALL, "A request or response became a stream, a single message or a stream of events.";
    IDEMPOTENCY_LOWERED = "idempotency-lowered", CALLERS, "`idempotency_level` or `effect` promises less, so callers must not repeat the call as before.";
    IDEMPOTENCY_RAISED = "idempotency-raised", IMPLEMENTATIONS, "`idempotency_level` or `effect` promises more.";
    HTTP_ROUTE_ADDED = "http-route-added", NOTHING, "A route of `google.api.http` was added.";
    HTTP_ROUTE_REMOVED = "http-route-removed", JSON, "A route of `google.api.http` was removed or changed, or the first one replaces the default route.";
    DEADLINE_CHANGED = "deadline-changed", IMPLEMENTATIONS, "`timeout_seconds` changed; generated clients keep sending the deadline that they know.";
    PROTOCOL_CHANGED = "protocol-changed", CALLERS, "A service became strict or standard, or its major version, error format or an operation name changed.";
    MINOR_VERSION_CHANGED = "minor-version-changed", NOTHING, "The minor version of a strict service or method changed.";

    ERROR_ADDED = "error-added", CALLERS.and(SOURCE), "A method can fail with an error that it did not declare.";
    ERROR_REMOVED = "error-removed", IMPLEMENTATIONS.and(SOURCE), "A method can no longer fail with an error, or now declares its errors.";
    ERROR_RENAMED = "error-renamed", SOURCE, "A declared error has another name, and is sent as before.";
    ERROR_CHANGED = "error-changed", CALLERS, "An error has another status, reason, domain, detail, message or retry rule.";
    EVENT_ADDED = "event-added", CALLERS.and(SOURCE), "A stream of events has a new kind of event, which old clients refuse.";

    TYPE_ADDED = "type-added", NOTHING, "A message or enum was added.";
    TYPE_REMOVED = "type-removed", SOURCE, "A message or enum was removed; the changes of its uses are listed separately.";
    TYPE_RENAMED = "type-renamed", SOURCE, "A message or enum has another name.";
    PAYLOAD_REMOVED = "payload-removed", ALL, "A message that no method or field uses was removed, such as an event.";
    PAYLOAD_RENAMED = "payload-renamed", ALL, "A message that no method or field uses has another name, and so another type URL.";

    FIELD_ADDED = "field-added", NOTHING, "A field or extension was added.";
    FIELD_REMOVED = "field-removed", ALL, "A field was removed, and its number is not reserved.";
    FIELD_NAME_FREED = "field-name-freed", JSON.and(SOURCE), "A field was removed, and its number is reserved, but not its name.";
    FIELD_RETIRED = "field-retired", SOURCE, "A field was removed, and its number and name are reserved.";
    FIELD_RENAMED = "field-renamed", JSON.and(SOURCE), "A field has another name, which JSON and field masks use.";
    FIELD_RENUMBERED = "field-renumbered", BINARY, "A field has another number.";
    JSON_NAME_CHANGED = "json-name-changed", JSON, "A field has another `json_name`.";
    FIELD_TYPE_CHANGED = "field-type-changed", ALL, "A field has a type with another encoding.";
    FIELD_TYPE_CONVERTED = "field-type-converted", ALL, "A field has a type with the same encoding but other values, such as `int64` for `int32`.";
    FIELD_TYPE_REPLACED = "field-type-replaced", ALL, "A field has another message or enum; the verdict is that of their differences.";
    CARDINALITY_CHANGED = "cardinality-changed", ALL, "A field changed between a single value, a list and a map.";
    PRESENCE_CHANGED = "presence-changed", SOURCE, "A field gained or lost the distinction between unset and zero.";
    REQUIRED_ADDED = "required-added", ALL, "A field with the label `required` was added, or a field got the label.";
    REQUIRED_REMOVED = "required-removed", ALL, "A field with the label `required` was removed, or a field lost the label.";
    DEFAULT_CHANGED = "default-changed", FORMATS, "An unset field is read as another value.";
    PACKING_CHANGED = "packing-changed", NOTHING, "A list is now, or no longer, packed; parsers accept both.", Patch;
    ONEOF_CHANGED = "oneof-changed", ALL, "A field now excludes, or no longer excludes, other fields.";
    ONEOF_RENAMED = "oneof-renamed", SOURCE, "A field is in another `oneof`, or in none, and excludes the same fields as before.";
    BOXING_CHANGED = "boxing-changed", SOURCE, "A field is now, or no longer, in a `Box`, because its message is recursive.";
    HANDLING_CHANGED = "handling-changed", NOTHING, "A field is now, or no longer, secret or opaque.";
    EXTENSION_REMOVED = "extension-removed", ALL, "An extension was removed; that of an option breaks only source code.";
    EXTENSION_RANGE_REMOVED = "extension-range-removed", SOURCE, "Numbers are no longer open to extensions.";
    EXTENSION_RANGE_ADDED = "extension-range-added", NOTHING, "More numbers are open to extensions.";

    OPENNESS_CHANGED = "enum-openness-changed", SOURCE, "An enum became closed, as in proto2, which drops unknown numbers, or open, which keeps them.";
    VALUE_ADDED = "enum-value-added", NOTHING, "An enum value or an alias was added.";
    VALUE_REMOVED = "enum-value-removed", ALL, "An enum value was removed, and its number is not reserved.";
    VALUE_NAME_FREED = "enum-value-name-freed", JSON.and(SOURCE), "An enum value or an alias was removed, and its name is not reserved.";
    VALUE_RETIRED = "enum-value-retired", SOURCE, "An enum value or an alias was removed, and is reserved.";
    VALUE_RENAMED = "enum-value-renamed", JSON.and(SOURCE), "An enum value has another name, which JSON uses.";
    VALUE_RENUMBERED = "enum-value-renumbered", BINARY, "An enum value has another number.";

    RESERVATION_ADDED = "reservation-added", NOTHING, "A number or name that was not in use is now reserved.", Patch;
    RESERVED_NUMBER_FREED = "reserved-number-freed", BINARY, "A number is no longer reserved, so a later version can reuse it unnoticed.";
    RESERVED_NAME_FREED = "reserved-name-freed", JSON, "A name is no longer reserved, so a later version can reuse it unnoticed.";
    RESERVED_NUMBER_REUSED = "reserved-number-reused", BINARY, "A field or enum value has a number that was reserved.";
    RESERVED_NAME_REUSED = "reserved-name-reused", JSON, "A field or enum value has a name that was reserved.";

    VALIDATION_NARROWED = "validation-narrowed", CALLERS, "A validation rule was added or changed, and refuses values that were valid.";
    VALIDATION_WIDENED = "validation-widened", IMPLEMENTATIONS, "A validation rule was removed, or accepts more values.";
}

/// The rules for numbers and names that are no longer reserved, and not in use.
pub(super) static RESERVATIONS: [&Rule; 2] = [&RESERVED_NUMBER_FREED, &RESERVED_NAME_FREED];
