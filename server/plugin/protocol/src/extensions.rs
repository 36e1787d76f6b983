//! What a host can ask of a provider, for which the contract has no fields.
//!
//! Each request is a key in the metadata of a call, usually with the value [`YES`]. A provider
//! that does not know a key ignores it. Where that would do harm, the provider must also list the
//! key as a capability, or the host does not send it.

use std::path::{Path, PathBuf};

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

/// The value of a key that needs no argument.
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

/// On `ValidateConfig`, `Plan` and `Destroy`: the directory of the config file, from
/// [`encode_directory`]. It's relative to the working directory, unless it's absolute.
pub const CONFIG_DIRECTORY: &str = "x-config-directory";

/// Returns the value for [`CONFIG_DIRECTORY`]: the path in Base64, since metadata must be ASCII.
pub fn encode_directory(directory: &Path) -> String {
    STANDARD.encode(directory.to_string_lossy().as_bytes())
}

/// Reverses [`encode_directory`]. Returns `None` if the value is malformed.
pub fn decode_directory(value: &str) -> Option<PathBuf> {
    String::from_utf8(STANDARD.decode(value).ok()?).ok().map(PathBuf::from)
}

/// A capability, and on `ValidateConfig`: the block is no configuration, but a JSON object with the
/// present values of `!env` and `!file`, by their JSON pointers in the settings.
///
/// The host sends it before it checks settings or uses a stored plan. So the provider can keep
/// these values out of its state, and tell them from literal text.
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

/// A capability of a provider that tracks resources which an interrupted `Apply` may have created
/// without recording them.
///
/// On `Status`, the response has one check for each such resource instead, with its name in `id`
/// and what's known about it in `detail`. On `Refresh`, the value is a [`Resolution`], which the
/// provider applies to its state instead of refreshing. An import can name a resource that's no
/// longer listed, so the provider has to check that name.
pub const RECOVERY: &str = "x-recovery";

/// On `Status` together with [`RECOVERY`]: add a check for each import that can still be corrected,
/// and for each absence that can be repeated, with this key as its `layer`. The host then accepts
/// [`Resolution::Absent`] for these resources.
pub const CORRECTABLE_IMPORTS: &str = "x-correctable-imports";

/// The `rule` of a problem in an error of `Apply` whose message says how to [recover](RECOVERY).
/// The host then omits its own advice, and refuses changes on every machine until then.
pub const NEEDS_RECOVERY: &str = "x-needs-recovery";

/// On `Backup`: other machines use the same state, and will list this backup.
pub const SHARED_STATE: &str = "x-shared-state";

/// The capability of a provider whose `Status` and `ValidateConfig` can take as long as `Preview`.
pub const SLOW_READS: &str = "reads.slow";

/// An operator's decision about one unrecorded resource. See [`RECOVERY`].
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Resolution {
    /// The resource exists, and belongs in the state.
    Import {
        /// The resource's name, as listed by `Status`.
        resource: String,
        /// The ID of the existing object.
        id: String,
    },
    /// Like `Import`, even if another stack records an object with the same ID.
    ImportDuplicate {
        /// The resource's name, as listed by `Status`.
        resource: String,
        /// The ID of the existing object.
        id: String,
    },
    /// The resource doesn't exist.
    Absent {
        /// The resource's name, as listed by `Status`.
        resource: String,
    },
}

impl Resolution {
    /// The name of the resource that the decision is about.
    pub fn resource(&self) -> &str {
        let (Self::Import { resource, .. }
        | Self::ImportDuplicate { resource, .. }
        | Self::Absent { resource }) = self;
        resource
    }

    /// Returns `import RESOURCE ID`, `import-duplicate RESOURCE ID` or `absent RESOURCE`. The
    /// arguments are in padded Base64, since metadata values must be ASCII.
    pub fn to_value(&self) -> String {
        match self {
            Self::Import { resource, id } => {
                format!("import {} {}", STANDARD.encode(resource), STANDARD.encode(id))
            }
            Self::ImportDuplicate { resource, id } => {
                format!("import-duplicate {} {}", STANDARD.encode(resource), STANDARD.encode(id))
            }
            Self::Absent { resource } => format!("absent {}", STANDARD.encode(resource)),
        }
    }

    /// Parses a metadata value. Returns `None` if it's malformed or from a later release.
    pub fn from_value(value: &str) -> Option<Self> {
        let decode = |word: &str| String::from_utf8(STANDARD.decode(word).ok()?).ok();
        match value.split(' ').collect::<Vec<_>>()[..] {
            ["import", resource, id] => {
                Some(Self::Import { resource: decode(resource)?, id: decode(id)? })
            }
            ["import-duplicate", resource, id] => {
                Some(Self::ImportDuplicate { resource: decode(resource)?, id: decode(id)? })
            }
            ["absent", resource] => Some(Self::Absent { resource: decode(resource)? }),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn resolutions_keep_their_metadata_values() {
        let resource = || "a.b[\"ü x\"]".to_owned();
        let import = Resolution::Import { resource: resource(), id: "1".to_owned() };
        let absent = Resolution::Absent { resource: resource() };
        for (resolution, value) in
            [(import, "import YS5iWyLDvCB4Il0= MQ=="), (absent, "absent YS5iWyLDvCB4Il0=")]
        {
            assert_eq!(resolution.to_value(), value);
            assert_eq!(Resolution::from_value(value), Some(resolution));
        }
        for value in [YES, "import MQ==", "absent ?", "later MQ=="] {
            assert_eq!(Resolution::from_value(value), None);
        }
    }
}
