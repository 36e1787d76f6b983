//! Optional requests of a host, which arrive in the metadata of a call.

use counterpart_grpc::Call;
pub use counterpart_plugin_protocol::extensions::{
    AS_APPLIED, NATIVE_STATE, NO_REFRESH, SHARED_STATE, SLOW_READS, SUPPLIED_VALUES,
    UNAPPLIED_EDITS, UPGRADE_MODULES,
};

/// Whether the host has sent this key, such as [`NO_REFRESH`].
pub fn is_requested(call: &Call, key: &str) -> bool {
    call.metadata().contains_key(key)
}
