//! Optional requests of a host, which arrive in the metadata of a call.

use std::path::PathBuf;

use counterpart_grpc::Call;
use counterpart_plugin_protocol::extensions::decode_directory;
pub use counterpart_plugin_protocol::extensions::{
    AS_APPLIED, CONFIG_DIRECTORY, CORRECTABLE_IMPORTS, NATIVE_STATE, NEEDS_RECOVERY, NO_REFRESH,
    RECOVERY, Resolution, SHARED_STATE, SLOW_READS, SUPPLIED_VALUES, UNAPPLIED_EDITS,
    UPGRADE_MODULES,
};
use counterpart_plugin_protocol::internal::HostRequest;

use crate::preview::FingerprintRequest;

/// The optional requests that a host sent with a call.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
#[expect(clippy::struct_excessive_bools, reason = "the requests are independent")]
pub struct Requests {
    /// The call is for the stack as it was applied. See [`AS_APPLIED`].
    pub as_applied: bool,
    /// Warn about edits that were never applied. See [`UNAPPLIED_EDITS`].
    pub unapplied_edits: bool,
    /// The block holds the values of `!env` and `!file`. See [`SUPPLIED_VALUES`].
    pub supplied_values: bool,
    /// Upgrade the dependencies that the state pins. See [`UPGRADE_MODULES`].
    pub upgrade_modules: bool,
    /// Destroy without reading anything first. See [`NO_REFRESH`].
    pub no_refresh: bool,
    /// Import or export the wrapped tool's state file. See [`NATIVE_STATE`].
    pub native_state: bool,
    /// Other machines use the same state. See [`SHARED_STATE`].
    pub shared_state: bool,
    /// Describe the changes in human-readable text. See [`crate::preview::DESCRIPTION`].
    pub description: bool,
    /// Report a fingerprint for a saved plan.
    pub fingerprint: Option<FingerprintRequest>,
    /// List or resolve unrecorded resources. See [`RECOVERY`].
    pub recovery: bool,
    /// Also list the imports that can be corrected. See [`CORRECTABLE_IMPORTS`].
    pub correctable_imports: bool,
    /// The decision that a `Refresh` with `recovery` carries. Reject the call if it's missing.
    pub resolution: Option<Resolution>,
    /// The directory of the user's config file. See [`CONFIG_DIRECTORY`].
    pub config_directory: Option<PathBuf>,
}

impl Requests {
    /// Reads the call's metadata, ignoring unknown keys.
    pub fn from_call(call: &Call) -> Self {
        let mut requests = Self::default();
        for request in HostRequest::from_metadata(call.metadata()) {
            match request {
                HostRequest::AsApplied => requests.as_applied = true,
                HostRequest::UnappliedEdits => requests.unapplied_edits = true,
                HostRequest::SuppliedValues => requests.supplied_values = true,
                HostRequest::UpgradeModules => requests.upgrade_modules = true,
                HostRequest::NoRefresh => requests.no_refresh = true,
                HostRequest::NativeState => requests.native_state = true,
                HostRequest::SharedState => requests.shared_state = true,
                HostRequest::Description => requests.description = true,
                HostRequest::CorrectableImports => requests.correctable_imports = true,
                HostRequest::Fingerprint { saved } => {
                    let saved = saved.map(str::to_owned);
                    requests.fingerprint = Some(FingerprintRequest { saved });
                }
                HostRequest::Recovery { value } => {
                    requests.recovery = true;
                    requests.resolution = Resolution::from_value(value);
                }
                HostRequest::ConfigDirectory { value } => {
                    requests.config_directory = decode_directory(value);
                }
            }
        }
        requests
    }
}

/// Returns whether the host sent a metadata key. Prefer [`Requests`] for the keys it covers.
pub fn is_requested(call: &Call, key: &str) -> bool {
    call.metadata().contains_key(key)
}
