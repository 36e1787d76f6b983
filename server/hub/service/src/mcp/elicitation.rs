//! Relays a tool's questions to the user (form elicitation).
//!
//! Since MCP 2026-07-28, a question is an ordinary result, and the client retries the call with the
//! answer, so the hub keeps no state. Providers can't request anything else: the user trusts the
//! hub, and hasn't agreed to let each provider open URLs, run their model or list their files.

use rmcp::RoleServer;
use rmcp::model::{
    CallToolResponse, CallToolResult, ContentBlock, ElicitRequestParams, ErrorCode,
    FormElicitationCapability, InputRequest,
};
use rmcp::service::RequestContext;

/// The error with which a 2025-11-25 server asks the client to open a URL.
pub(super) const URL_REQUIRED: ErrorCode = ErrorCode(-32042);

/// Returns the client's form capability, if it declared one and can answer without a session.
pub(super) fn form_capability(
    context: &RequestContext<RoleServer>,
) -> Option<FormElicitationCapability> {
    if context.protocol_version()?.has_initialize() {
        return None;
    }

    let declared = context.client_capabilities()?.elicitation?;
    // A capability that lists no modes stands for forms.
    if declared.url.is_none() { Some(declared.form.unwrap_or_default()) } else { declared.form }
}

/// Adds the provider's name to each question, and rejects requests for anything but a form.
pub(super) fn relay(response: CallToolResponse, provider: &str) -> CallToolResponse {
    let mut result = match response {
        CallToolResponse::Complete(_) => return response,
        CallToolResponse::InputRequired(result) => result,
        _ => return unsupported(provider),
    };

    for (_, request) in result.input_requests.iter_mut().flatten() {
        if let InputRequest::Elicitation(question) = request
            && let ElicitRequestParams::FormElicitationParams { message, .. } = &mut question.params
        {
            *message = format!("The `{provider}` provider asks: {message}");
        } else {
            return unsupported(provider);
        }
    }
    result.into()
}

pub(super) fn unsupported(provider: &str) -> CallToolResponse {
    let text = format!(
        "the `{provider}` provider made an unsupported request; the hub only relays form \
         elicitation"
    );
    CallToolResult::error(vec![ContentBlock::text(text)]).into()
}
