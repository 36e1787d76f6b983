//! Sets the HTTP status of protocol errors, as MCP 2026-07-28 requires.
//!
//! The released contract only has JSON-RPC responses with status 200, and another status would add
//! a variant to its generated enum. So the status is changed after the generated service responds.

use http::{HeaderMap, StatusCode};
use rmcp::model::ProtocolVersion;
use serde_json::Value;
use std::sync::{Arc, OnceLock};

/// A request extension through which the handler replaces the 200 of its response.
#[derive(Debug, Clone, Default)]
pub(crate) struct StatusOverride(Arc<OnceLock<StatusCode>>);

impl StatusOverride {
    pub(crate) fn set(&self, status: StatusCode) {
        _ = self.0.set(status);
    }

    pub(crate) fn apply_to(&self, status: &mut StatusCode) {
        if *status == StatusCode::OK {
            *status = self.0.get().copied().unwrap_or(StatusCode::OK);
        }
    }
}

/// Returns true for requests in the style of 2026-07-28, even if their version is unsupported.
/// Older clients treat an error status as a transport failure, and never read the JSON-RPC error.
pub(super) fn expects_error_status(headers: &HeaderMap, message: &Value) -> bool {
    let version = headers.get("mcp-protocol-version").and_then(|value| value.to_str().ok());
    version.is_some_and(|version| version >= ProtocolVersion::V_2026_07_28.as_str())
        || !message["params"]["_meta"]["io.modelcontextprotocol/protocolVersion"].is_null()
}
