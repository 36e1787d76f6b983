//! The kinds of changes to definitions. Rules for schemas have the verdict for a place outside of
//! `status`.

use counterpart_diff::verdict::Breaks;

const NOTHING: Breaks = Breaks::NOTHING;
const CALLERS: Breaks = Breaks::CALLERS;
const IMPLEMENTATIONS: Breaks = Breaks::IMPLEMENTATIONS;
const RUST: Breaks = Breaks::RUST_NAMES;
const BOTH: Breaks = CALLERS.and(IMPLEMENTATIONS);

counterpart_diff::rules! {
    KIND_ADDED = "kind-added", NOTHING, "A kind was added.";
    KIND_REMOVED = "kind-removed", BOTH.and(RUST), "A kind was removed, renamed or moved to another group.";
    PLURAL_CHANGED = "plural-changed", BOTH, "A kind's plural name changed, which changes its URLs and makes it a different CRD in the cluster.";
    SCOPE_CHANGED = "scope-changed", BOTH.and(RUST), "A kind's scope changed, which isn't allowed for an installed CRD.";
    NAME_ADDED = "name-added", NOTHING, "A singular name, short name, category or list kind was added.";
    NAME_REMOVED = "name-removed", CALLERS, "A singular name, short name, category or list kind was removed.";
    CONVERSION_CHANGED = "conversion-changed", IMPLEMENTATIONS, "The conversion strategy changed. Without a webhook, callers that use different versions lose data.";

    VERSION_ADDED = "version-added", NOTHING, "A version is now served.";
    VERSION_REMOVED = "version-removed", BOTH.and(RUST), "A version is no longer served.";
    VERSION_UNLISTED = "version-unlisted", IMPLEMENTATIONS, "A version was removed from `spec.versions`. Clusters reject this while objects may be stored in it. Removing the storage version breaks callers.";
    STORAGE_CHANGED = "storage-changed", IMPLEMENTATIONS.and(RUST), "The storage version changed. Existing objects aren't migrated until they're next written.";
    DEPRECATION_CHANGED = "version-deprecation-changed", NOTHING, "A version's deprecation status changed.";
    STATUS_ADDED = "status-subresource-added", IMPLEMENTATIONS, "The `status` subresource was added, so writes to the main resource now ignore `status`.";
    FEATURE_ADDED = "feature-added", NOTHING, "A selectable field, the `scale` subresource or a `scale` path was added.";
    FEATURE_REMOVED = "feature-removed", BOTH, "A subresource, `scale` path or selectable field was removed.";

    PROPERTY_ADDED = "property-added", NOTHING, "A property that is optional or has a default was added.";
    PROPERTY_REMOVED = "property-removed", BOTH.and(RUST), "A property was removed. The API server rejects or prunes it, unless the object preserves unknown properties.";
    REQUIRED_ADDED = "property-required", CALLERS.and(RUST), "A property is now required. Callers can still omit it if it has a default.";
    REQUIRED_REMOVED = "property-optional", IMPLEMENTATIONS.and(RUST), "A property is no longer required.";
    UNKNOWN_PRUNED = "unknown-pruned", BOTH, "Unknown properties are no longer preserved.";
    UNKNOWN_KEPT = "unknown-kept", NOTHING, "Unknown properties are now preserved.";
    TYPE_CHANGED = "type-changed", BOTH.and(RUST), "A value's type changed.";
    TYPE_NARROWED = "type-narrowed", CALLERS.and(RUST), "A type was narrowed, such as from `number` to `integer`, or is no longer nullable.";
    TYPE_WIDENED = "type-widened", IMPLEMENTATIONS.and(RUST), "A type was widened or is now nullable.";
    VALUE_ADDED = "enum-widened", IMPLEMENTATIONS, "A value was added to an `enum`, or the `enum` was removed.";
    VALUE_REMOVED = "enum-narrowed", CALLERS.and(RUST), "A value was removed from an `enum`, or an `enum` was added.";
    NARROWED = "constraint-narrowed", CALLERS, "A limit, pattern, format or condition was added or changed, and may reject previously valid values.";
    WIDENED = "constraint-widened", IMPLEMENTATIONS, "A limit, pattern, format or condition was removed, or now accepts more values.";
    RULE_ADDED = "cel-rule-added", CALLERS, "A CEL rule was added or changed. This is compatible if every previously valid object satisfies it.";
    RULE_REMOVED = "cel-rule-removed", IMPLEMENTATIONS, "A CEL rule was removed or changed.";
    DEFAULT_ADDED = "default-added", IMPLEMENTATIONS, "A default was added, which also applies to stored objects. This breaks callers if a validation rule refers to the property.";
    DEFAULT_CHANGED = "default-changed", CALLERS, "A default was changed or removed.";
    MERGING_CHANGED = "merging-changed", CALLERS, "A list or object became atomic, or a list now requires unique items or has different keys. This affects server-side apply.";
    MERGING_REFINED = "merging-refined", NOTHING, "An object is no longer atomic, so its properties can have different field managers.";
    NOTATION_CHANGED = "schema-notation-changed", NOTHING, "A keyword change has no effect on objects, such as a format that Kubernetes ignores or a redundant limit.", Patch;
}
