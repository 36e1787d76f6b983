//! The kinds of changes to definitions. Rules for schemas have the verdict for a place outside of
//! `status`.

use counterpart_check::verdict::Breaks;

const NOTHING: Breaks = Breaks::NOTHING;
const CALLERS: Breaks = Breaks::CALLERS;
const IMPLEMENTATIONS: Breaks = Breaks::IMPLEMENTATIONS;
const RUST: Breaks = Breaks::RUST_NAMES;
const BOTH: Breaks = CALLERS.and(IMPLEMENTATIONS);

counterpart_check::rules! {
    KIND_ADDED = "kind-added", NOTHING, "A kind was added.";
    KIND_REMOVED = "kind-removed", BOTH.and(RUST), "A kind was removed, renamed or moved to another group.";
    PLURAL_CHANGED = "plural-changed", BOTH, "A kind has another plural, and so other URLs and another definition in the cluster.";
    SCOPE_CHANGED = "scope-changed", BOTH.and(RUST), "A kind has another scope, which an installed definition cannot change.";
    NAME_ADDED = "name-added", NOTHING, "A kind has a new singular name, short name, category or kind of lists.";
    NAME_REMOVED = "name-removed", CALLERS, "A kind lost a singular name, short name, category or kind of lists.";
    CONVERSION_CHANGED = "conversion-changed", IMPLEMENTATIONS, "The strategy of conversion changed; without a webhook, callers of several versions lose data.";

    VERSION_ADDED = "version-added", NOTHING, "A version is now served.";
    VERSION_REMOVED = "version-removed", BOTH.and(RUST), "A version is no longer served.";
    VERSION_UNLISTED = "version-unlisted", IMPLEMENTATIONS, "A version left `spec.versions`, which a cluster refuses while it may have objects in it; that of storage breaks callers.";
    STORAGE_CHANGED = "storage-changed", IMPLEMENTATIONS.and(RUST), "Objects are stored in another version; existing ones stay as they are until they are written.";
    DEPRECATION_CHANGED = "version-deprecation-changed", NOTHING, "A version is now, or no longer, deprecated.";
    STATUS_ADDED = "status-subresource-added", IMPLEMENTATIONS, "Writing an object now ignores its `status`, which needs the subresource.";
    FEATURE_ADDED = "feature-added", NOTHING, "A version has a new selectable field, or the subresource `scale` or a path of it.";
    FEATURE_REMOVED = "feature-removed", BOTH, "A version lost a subresource, a path of `scale` or a selectable field.";

    PROPERTY_ADDED = "property-added", NOTHING, "A property was added, and is optional or has a default.";
    PROPERTY_REMOVED = "property-removed", BOTH.and(RUST), "A property was removed, so the API server refuses or drops its values; in an open object, they stay.";
    REQUIRED_ADDED = "property-required", CALLERS.and(RUST), "A property is now required; with a default, callers need not set it.";
    REQUIRED_REMOVED = "property-optional", IMPLEMENTATIONS.and(RUST), "A property is no longer required.";
    UNKNOWN_PRUNED = "unknown-pruned", BOTH, "Properties that the schema does not name are no longer kept.";
    UNKNOWN_KEPT = "unknown-kept", NOTHING, "Properties that the schema does not name are now kept.";
    TYPE_CHANGED = "type-changed", BOTH.and(RUST), "A value has another type.";
    TYPE_NARROWED = "type-narrowed", CALLERS.and(RUST), "A value has a narrower type, such as `integer` for `number`, or is no longer nullable.";
    TYPE_WIDENED = "type-widened", IMPLEMENTATIONS.and(RUST), "A value has a wider type, or is now nullable.";
    VALUE_ADDED = "enum-widened", IMPLEMENTATIONS, "An `enum` has a new value, or was removed.";
    VALUE_REMOVED = "enum-narrowed", CALLERS.and(RUST), "An `enum` lost a value, or was added.";
    NARROWED = "constraint-narrowed", CALLERS, "A limit, pattern, format or condition was added or changed, and may refuse values that were valid.";
    WIDENED = "constraint-widened", IMPLEMENTATIONS, "A limit, pattern, format or condition was removed, or accepts more values.";
    RULE_ADDED = "cel-rule-added", CALLERS, "A rule in CEL was added or changed; it breaks nobody if no old object can fail it.";
    RULE_REMOVED = "cel-rule-removed", IMPLEMENTATIONS, "A rule in CEL was removed or changed.";
    DEFAULT_ADDED = "default-added", IMPLEMENTATIONS, "An unset property now gets a value, in stored objects too; next to a rule about it, this breaks callers.";
    DEFAULT_CHANGED = "default-changed", CALLERS, "An unset property gets another value, or none.";
    MERGING_CHANGED = "merging-changed", CALLERS, "A list or object became atomic, or a list got unique items or other keys, which changes server-side apply.";
    MERGING_REFINED = "merging-refined", NOTHING, "An object is no longer atomic, so its properties can have different managers.";
    NOTATION_CHANGED = "schema-notation-changed", NOTHING, "A keyword changed without an effect on objects, such as a format that Kubernetes ignores, or a limit that other keywords imply.", Patch;
}
