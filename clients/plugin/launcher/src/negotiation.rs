//! Comparison of what a provider offers with what is required.

use counterpart_plugin_protocol::PROTOCOL_VERSION;
use plugin::counterpart_grpc::Method;
use plugin::types::{DescribeResponse, Version};

use crate::error::Reason;
use crate::output::printable;

/// Minor versions can be different: newer ones only add to older ones.
pub(crate) fn check_protocol(description: &DescribeResponse) -> Result<(), Reason> {
    let Version { major, minor } = description.protocol.unwrap_or_default();
    if major == PROTOCOL_VERSION {
        return Ok(());
    }
    Err(Reason::WrongProtocol { offered: format!("{major}.{minor}"), required: PROTOCOL_VERSION })
}

pub(crate) fn check_operations(
    description: &DescribeResponse,
    needed: &[&Method],
) -> Result<(), Reason> {
    for &&Method { operation, version: (required, _), .. } in needed {
        let offered = description.operations.iter().find(|offered| offered.name == operation);
        let offered = offered.map(|offered| offered.version.unwrap_or_default().major);
        if offered != Some(required) {
            return Err(Reason::WrongOperation { operation, offered, required });
        }
    }
    Ok(())
}

pub(crate) fn check_release(
    description: &DescribeResponse,
    provider: &str,
    version: &str,
) -> Result<(), Reason> {
    if description.provider_id == provider && description.provider_version == version {
        return Ok(());
    }
    let offered =
        printable(&format!("`{}` {}", description.provider_id, description.provider_version));
    Err(Reason::WrongRelease { offered, required: format!("`{provider}` {version}") })
}
