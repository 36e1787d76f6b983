//! The kinds of changes to protos.
//!
//! A rule has the verdict for a message that is in both requests and responses. If callers only
//! send it, or only receive it, the change may be one that just implementations have to follow.

use counterpart_diff::verdict::{Breaks, Rule};

const NOTHING: Breaks = Breaks::NOTHING;
const SOURCE: Breaks = Breaks::SOURCE;
const IMPLEMENTATIONS: Breaks = Breaks::IMPLEMENTATIONS;
const CALLERS: Breaks = Breaks::CALLERS;
const BINARY: Breaks = CALLERS.and(Breaks::BINARY);
const JSON: Breaks = CALLERS.and(Breaks::JSON);
const FORMATS: Breaks = BINARY.and(JSON);
const ALL: Breaks = FORMATS.and(SOURCE);

counterpart_diff::rules! {
    PACKAGE_CHANGED = "package-changed", ALL, "A file's package changed, which changes method paths and type URLs.";
    SYNTAX_CHANGED = "syntax-changed", NOTHING, "A file switched between proto2, proto3 and editions. Any effects on fields are reported separately.";
    DEFINITIONS_MOVED = "definitions-moved", NOTHING, "Definitions moved to another file in the same package, which only affects imports.", Patch;
    RUST_PATH_CHANGED = "rust-path-changed", SOURCE, "The path of a type or service in the generated crate changed.";
    NOTATION_CHANGED = "notation-changed", NOTHING, "The only change is cosmetic, such as adding `optional` to a message-typed field.", Patch;
    DEPRECATION_CHANGED = "deprecation-changed", NOTHING, "The deprecation status of a method, field or enum value changed.";

    SERVICE_ADDED = "service-added", NOTHING, "A service was added.";
    SERVICE_REMOVED = "service-removed", ALL, "A service was removed or renamed.";
    METHOD_ADDED = "method-added", IMPLEMENTATIONS, "A method was added.";
    METHOD_REMOVED = "method-removed", ALL, "A method was removed or renamed.";
    METHOD_TYPE_CHANGED = "method-type-changed", ALL, "A method's request or response type changed. The verdict depends on how the two messages differ.";
    STREAMING_CHANGED = "streaming-changed", ALL, "A request or response became a stream, a single message or an event stream.";
    IDEMPOTENCY_LOWERED = "idempotency-lowered", CALLERS, "`idempotency_level` or `effect` was weakened, so existing retries are no longer safe.";
    IDEMPOTENCY_RAISED = "idempotency-raised", IMPLEMENTATIONS, "`idempotency_level` or `effect` now makes a stronger guarantee.";
    HTTP_ROUTE_ADDED = "http-route-added", NOTHING, "A `google.api.http` route was added.";
    HTTP_ROUTE_REMOVED = "http-route-removed", JSON, "A `google.api.http` route was removed or changed, or replaced the default route.";
    DEADLINE_CHANGED = "deadline-changed", IMPLEMENTATIONS, "`timeout_seconds` changed. Existing generated clients keep sending the old deadline.";
    PROTOCOL_CHANGED = "protocol-changed", CALLERS, "A service switched between strict and standard, or changed its major version, its error format or an operation name.";
    MINOR_VERSION_CHANGED = "minor-version-changed", NOTHING, "The minor version of a strict service or method changed.";

    ERROR_ADDED = "error-added", CALLERS.and(SOURCE), "A method can now return an error that it didn't declare before.";
    ERROR_REMOVED = "error-removed", IMPLEMENTATIONS.and(SOURCE), "An error was removed from a method, or the method now declares its errors.";
    ERROR_RENAMED = "error-renamed", SOURCE, "A declared error was renamed, but is unchanged on the wire.";
    ERROR_CHANGED = "error-changed", CALLERS, "An error's status, reason, domain, detail, message or retry rule changed.";
    EVENT_ADDED = "event-added", CALLERS.and(SOURCE), "An event type was added to a stream. Existing clients will reject it.";

    TYPE_ADDED = "type-added", NOTHING, "A message or enum was added.";
    TYPE_REMOVED = "type-removed", SOURCE, "A message or enum was removed. Changes to the places that used it are reported separately.";
    TYPE_RENAMED = "type-renamed", SOURCE, "A message or enum was renamed.";
    PAYLOAD_REMOVED = "payload-removed", ALL, "A message that isn't used by any method or field, such as an event, was removed.";
    PAYLOAD_RENAMED = "payload-renamed", ALL, "A message that isn't used by any method or field was renamed, which changes its type URL.";

    FIELD_ADDED = "field-added", NOTHING, "A field or extension was added.";
    FIELD_REMOVED = "field-removed", ALL, "A field was removed without reserving its number.";
    FIELD_NAME_FREED = "field-name-freed", JSON.and(SOURCE), "A field was removed. Its number is reserved, but its name isn't.";
    FIELD_RETIRED = "field-retired", SOURCE, "A field was removed, and its number and name are reserved.";
    FIELD_RENAMED = "field-renamed", JSON.and(SOURCE), "A field was renamed, which affects JSON and field masks.";
    FIELD_RENUMBERED = "field-renumbered", BINARY, "A field's number changed.";
    JSON_NAME_CHANGED = "json-name-changed", JSON, "A field's `json_name` changed.";
    FIELD_TYPE_CHANGED = "field-type-changed", ALL, "A field changed to a type with a different wire encoding.";
    FIELD_TYPE_CONVERTED = "field-type-converted", ALL, "A field changed to a type with the same wire encoding but different values, such as from `int32` to `int64`.";
    FIELD_TYPE_REPLACED = "field-type-replaced", ALL, "A field changed to a different message or enum type. The verdict depends on how the two types differ.";
    CARDINALITY_CHANGED = "cardinality-changed", ALL, "A field switched between singular, repeated and map.";
    PRESENCE_CHANGED = "presence-changed", SOURCE, "A field gained or lost explicit presence, which distinguishes unset from zero.";
    REQUIRED_ADDED = "required-added", ALL, "A `required` field was added, or an existing field became `required`.";
    REQUIRED_REMOVED = "required-removed", ALL, "A `required` field was removed, or is no longer `required`.";
    DEFAULT_CHANGED = "default-changed", FORMATS, "A field's default value changed.";
    PACKING_CHANGED = "packing-changed", NOTHING, "A repeated field switched between packed and unpacked encoding. Parsers accept both.", Patch;
    ONEOF_CHANGED = "oneof-changed", ALL, "A `oneof` change affects which fields are mutually exclusive.";
    ONEOF_RENAMED = "oneof-renamed", SOURCE, "A `oneof` was renamed, or a field moved into or out of one, without affecting which fields are mutually exclusive.";
    BOXING_CHANGED = "boxing-changed", SOURCE, "A field was boxed or unboxed because its message became, or stopped being, recursive.";
    HANDLING_CHANGED = "handling-changed", NOTHING, "A field's secret or opaque setting changed. A field that is no longer secret breaks implementations.";
    BEHAVIOR_ADDED = "field-behavior-added", FORMATS, "A field is now `OUTPUT_ONLY` or `INPUT_ONLY`, so callers can no longer set or read it.";
    BEHAVIOR_REMOVED = "field-behavior-removed", IMPLEMENTATIONS, "A field is no longer `OUTPUT_ONLY` or `INPUT_ONLY`, so callers can set or read it.";
    EXTENSION_REMOVED = "extension-removed", ALL, "An extension was removed. Removing a custom option only breaks source code.";
    EXTENSION_RANGE_REMOVED = "extension-range-removed", SOURCE, "An extension range was removed or narrowed.";
    EXTENSION_RANGE_ADDED = "extension-range-added", NOTHING, "An extension range was added or widened.";

    OPENNESS_CHANGED = "enum-openness-changed", SOURCE, "An enum switched between open (keeps unknown values) and closed (drops them, as in proto2).";
    VALUE_ADDED = "enum-value-added", NOTHING, "An enum value or an alias was added.";
    VALUE_REMOVED = "enum-value-removed", ALL, "An enum value was removed without reserving its number.";
    VALUE_NAME_FREED = "enum-value-name-freed", JSON.and(SOURCE), "An enum value or an alias was removed without reserving its name.";
    VALUE_RETIRED = "enum-value-retired", JSON.and(SOURCE), "An enum value or an alias was removed and reserved. JSON requests can no longer use its name.";
    VALUE_RENAMED = "enum-value-renamed", JSON.and(SOURCE), "An enum value was renamed, which affects JSON.";
    VALUE_RENUMBERED = "enum-value-renumbered", BINARY, "An enum value's number changed.";

    RESERVATION_ADDED = "reservation-added", NOTHING, "An unused number or name is now reserved.", Patch;
    RESERVED_NUMBER_FREED = "reserved-number-freed", BINARY, "A number is no longer reserved, so a later version could accidentally reuse it.";
    RESERVED_NAME_FREED = "reserved-name-freed", JSON, "A name is no longer reserved, so a later version could accidentally reuse it.";
    RESERVED_NUMBER_REUSED = "reserved-number-reused", BINARY, "A field or enum value uses a previously reserved number.";
    RESERVED_NAME_REUSED = "reserved-name-reused", JSON, "A field or enum value uses a previously reserved name.";

    VALIDATION_NARROWED = "validation-narrowed", CALLERS, "A validation rule was added or changed, and rejects previously valid values.";
    VALIDATION_WIDENED = "validation-widened", IMPLEMENTATIONS, "A validation rule was removed, or now accepts more values.";
}

/// The rules for numbers and names that are no longer reserved, and not in use.
pub(super) static RESERVATIONS: [&Rule; 2] = [&RESERVED_NUMBER_FREED, &RESERVED_NAME_FREED];
