//! What a host can ask of a provider, for which the contract has no fields.
//!
//! Each request is a key in the metadata of a call, with the value [`YES`]. A provider that does
//! not know a key ignores it. Where that would do harm, the provider must also list the key as a
//! capability, or the host does not send it.

/// The value of each key.
pub const YES: &str = "1";

/// On `Plan` and `ValidateConfig`: the call is for the stack as it was applied. Only credentials
/// may be new, so files that the settings name must be taken from `prior_state`, or not at all.
pub const AS_APPLIED: &str = "x-as-applied";

/// A capability, and on `Plan` together with [`AS_APPLIED`]: warn of edits that could decide a
/// removal, and that `Destroy` would not use since they were never applied.
///
/// The block is the present one, in which values of `!env` and `!file` can be empty. The host
/// prints the warnings for `preview` and `destroy`, and discards the plan.
pub const UNAPPLIED_EDITS: &str = "x-unapplied-edits";

/// A capability, and on `ValidateConfig`: the block is no configuration, but a JSON object with the
/// present values of `!env` and `!file`, by their JSON pointers in the settings.
///
/// The host sends it before it plans a stack or uses a stored plan. So the provider can keep these
/// values out of its state.
pub const SUPPLIED_VALUES: &str = "x-supplied-values";

/// A capability, and on `Preview`: renew the dependencies that the state pins. `Apply` of the same
/// plan uses the renewed ones.
pub const UPGRADE_MODULES: &str = "x-upgrade-modules";

/// A capability, and on `Destroy`: delete what the state has, without reading anything first.
pub const NO_REFRESH: &str = "x-no-refresh";

/// A capability of a provider that wraps a tool with a state file of its own.
///
/// On `Plan`, the content of `prior_state` is such a file, which becomes the state of the stack. On
/// `Outputs`, the only output has this name, and that file as its secret text.
pub const NATIVE_STATE: &str = "x-native-state";

/// On `Backup`: other machines use the same state, and will list this backup.
pub const SHARED_STATE: &str = "x-shared-state";

/// The capability of a provider whose `Status` and `ValidateConfig` can take as long as `Preview`.
pub const SLOW_READS: &str = "reads.slow";
