//! MCP tools for AI assistants. The hub exposes them in every workspace that enables this provider.

use crate::backend::{create_greeting, list_messages};
use counterpart_provider::kube::ResourceExt;
use counterpart_provider::rmcp::model::{
    CallToolRequestParams, CallToolResponse, CallToolResult, ContentBlock, ListToolsResult,
    PaginatedRequestParams, ServerCapabilities, ServerConfig, Tool, ToolAnnotations, object,
};
use counterpart_provider::rmcp::service::RequestContext;
use counterpart_provider::rmcp::{ErrorData, RoleServer, ServerHandler};
use counterpart_provider::{Caller, Error};
use serde_json::json;

pub(crate) struct Tools(pub(crate) Caller);

impl ServerHandler for Tools {
    fn get_info(&self) -> ServerConfig {
        ServerConfig::new(ServerCapabilities::builder().enable_tools().build())
            .with_instructions("A new greeting is listed a moment after its creation.")
    }

    async fn list_tools(
        &self,
        _: Option<PaginatedRequestParams>,
        _: RequestContext<RoleServer>,
    ) -> Result<ListToolsResult, ErrorData> {
        let recipient = json!({
            "type": "object",
            "required": ["recipient"],
            "properties": { "recipient": { "type": "string" } },
        });
        Ok(ListToolsResult::with_all_items(vec![
            Tool::new("greet", "Creates a greeting.", object(recipient)),
            Tool::new(
                "list_greetings",
                "Lists the messages of all greetings.",
                object(json!({ "type": "object" })),
            )
            .with_annotations(ToolAnnotations::new().read_only(true)),
        ]))
    }

    async fn call_tool(
        &self,
        request: CallToolRequestParams,
        _: RequestContext<RoleServer>,
    ) -> Result<CallToolResponse, ErrorData> {
        let outcome = match &*request.name {
            "greet" => {
                let spec = serde_json::from_value(request.arguments.unwrap_or_default().into());
                let spec =
                    spec.map_err(|error| ErrorData::invalid_params(error.to_string(), None))?;
                create_greeting(&self.0, None, spec)
                    .await
                    .map(|greeting| format!("created {}", greeting.name_any()))
            }
            "list_greetings" => list_messages(&self.0).await.map(|messages| messages.join("\n")),
            other => {
                return Err(ErrorData::invalid_params(format!("there is no tool `{other}`"), None));
            }
        };
        let result = match outcome {
            Ok(text) => CallToolResult::success(vec![ContentBlock::text(text)]),
            Err(Error::Invalid(violations)) => {
                return Err(ErrorData::invalid_params(violations.to_string(), None));
            }
            Err(error) => CallToolResult::error(vec![ContentBlock::text(error.to_string())]),
        };
        Ok(result.into())
    }
}
