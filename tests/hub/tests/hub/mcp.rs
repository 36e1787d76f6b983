//! The MCP server of a workspace, called with the client of the official SDK.

use crate::sdk::{SHOP, start_quickstart};
use axum::Router;
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};
use axum::routing::post;
use counterpart_hub_tests::{Backend, ENTRIES, World, catalogue_entry, eventually, token};
use rmcp::model::CallToolRequestParams;
use rmcp::service::RunningService;
use rmcp::transport::StreamableHttpClientTransport;
use rmcp::transport::streamable_http_client::StreamableHttpClientTransportConfig;
use rmcp::{RoleClient, ServiceExt};
use serde_json::{Value, json};
use std::sync::{Arc, Mutex};

pub(crate) fn path(server: &str) -> String {
    format!("/services/mcpserver/root:kedge:tenants:acme:shop/apis/kedge.faros.sh/v1alpha1/mcpservers/{server}/mcp")
}

struct Assistant(RunningService<RoleClient, ()>);

impl Assistant {
    async fn connect(world: &World, server: &str) -> Self {
        let config = StreamableHttpClientTransportConfig::with_uri(world.url.clone() + &path(server));
        let transport = StreamableHttpClientTransport::from_config(config.auth_header(token("ada")));
        Self(Box::pin(().serve(transport)).await.unwrap())
    }

    async fn tools(&self) -> Vec<String> {
        self.0.list_all_tools().await.unwrap().into_iter().map(|tool| tool.name.into_owned()).collect()
    }

    /// Returns the text of the result or of the error.
    async fn call(&self, tool: &'static str, arguments: Value) -> String {
        match self.0.call_tool(CallToolRequestParams::new(tool).with_arguments(rmcp::model::object(arguments))).await {
            Ok(result) => json!(result)["content"][0]["text"].as_str().unwrap().to_owned(),
            Err(error) => error.to_string(),
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn tools_of_enabled_providers_work_in_the_workspace_of_the_caller() {
    let world = World::start().await;
    start_quickstart(&world).await;
    world.add_tenant(SHOP, "ada").await;
    let assistant = Assistant::connect(&world, "default").await;
    assert_eq!(assistant.tools().await, [""; 0]);
    assert!(assistant.call("quickstart__greet", json!({})).await.contains("has no tool"));

    world.enable(SHOP, "quickstart").await;
    assert_eq!(assistant.tools().await, ["quickstart__greet", "quickstart__list_greetings"]);
    assert!(assistant.call("quickstart__greet", json!({})).await.contains("recipient"), "the error of the provider");
    let created = assistant.call("quickstart__greet", json!({ "recipient": "Grace" })).await;
    assert!(created.starts_with("created greeting-"), "{created}");

    let reader = Assistant::connect(&world, "read-only").await;
    assert!(reader.0.peer_info().unwrap().instructions.as_ref().unwrap().starts_with("# quickstart\n\nA new greeting"));
    assert_eq!(reader.tools().await, ["quickstart__list_greetings"]);
    assert!(reader.call("quickstart__greet", json!({ "recipient": "Eve" })).await.contains("has no tool"));
    eventually("the greeting is listed", async || {
        (reader.call("quickstart__list_greetings", json!({})).await == "Hello, Grace!").then_some(())
    })
    .await;
}

/// An MCP server without the SDK, with one tool per page. Each response is a stream whose first event is a notification.
fn respond(message: &Value, pages: u64) -> Response {
    let page: u64 = message["params"]["cursor"].as_str().map_or(1, |cursor| cursor.parse().unwrap());
    let result = match message["method"].as_str().unwrap() {
        "initialize" => json!({
            "protocolVersion": "2025-06-18",
            "capabilities": { "tools": {} },
            "serverInfo": { "name": "paged", "version": "1" },
        }),
        "tools/list" => {
            let tools = json!([{ "name": format!("tool{page}"), "inputSchema": { "type": "object" } }]);
            if page < pages {
                json!({ "tools": tools, "nextCursor": (page + 1).to_string() })
            } else {
                json!({ "tools": tools })
            }
        }
        "tools/call" if message["params"]["name"] == "crash" => return StatusCode::BAD_GATEWAY.into_response(),
        "tools/call" => json!({ "content": [{ "type": "text", "text": "done" }] }),
        _ if message["id"].is_null() => return StatusCode::ACCEPTED.into_response(),
        _ => return StatusCode::BAD_REQUEST.into_response(),
    };
    let first =
        json!({ "jsonrpc": "2.0", "method": "notifications/message", "params": { "level": "info", "data": "" } });
    let response = json!({ "jsonrpc": "2.0", "id": message["id"], "result": result });
    ([("content-type", "text/event-stream")], format!("data: {first}\n\ndata: {response}\n\n")).into_response()
}

/// Adds and enables a provider with such a server. Returns the methods about tools that it receives.
async fn add_paged(world: &World, name: &str, pages: u64) -> Arc<Mutex<Vec<String>>> {
    let methods = Arc::<Mutex<Vec<String>>>::default();
    let received = methods.clone();
    let handle = move |headers: HeaderMap, body: String| async move {
        assert_eq!(headers["x-kedge-tenant"], "root:kedge:tenants:acme:shop");
        let message: Value = serde_json::from_str(&body).unwrap();
        received.lock().unwrap().extend(message["method"].as_str().unwrap().strip_prefix("tools/").map(str::to_owned));
        respond(&message, pages)
    };
    let backend = Backend::serve(Router::new().route("/mcp", post(handle))).await;
    world.add_provider(name, catalogue_entry(name, &backend.url)).await;
    world.enable(SHOP, name).await;
    methods
}

#[tokio::test(flavor = "multi_thread")]
async fn discovery_reads_all_pages_once_and_a_call_reaches_one_provider_once() {
    let world = World::start().await;
    world.add_tenant(SHOP, "ada").await;
    let (one, two) = (add_paged(&world, "one", 1).await, add_paged(&world, "two", 2).await);
    let assistant = Assistant::connect(&world, "default").await;
    assert_eq!(assistant.tools().await, ["one__tool1", "two__tool1", "two__tool2"]);
    assert_eq!(assistant.call("two__tool2", json!({})).await, "done");
    assert!(assistant.call("two__crash", json!({})).await.contains("may have had an effect"));
    assert_eq!(*one.lock().unwrap(), ["list"]);
    assert_eq!(*two.lock().unwrap(), ["list", "list", "call", "call"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn broken_and_unready_providers_do_not_hide_the_others() {
    let world = World::start().await;
    world.add_tenant(SHOP, "ada").await;
    for (name, pages) in [("good", 1), ("dead", 1), ("endless", u64::MAX)] {
        add_paged(&world, name, pages).await;
    }
    let silent = Router::new().fallback(std::future::pending::<()>);
    for (name, backend) in [
        ("nonsense", Backend::start().await),
        ("silent", Backend::serve(silent).await),
        ("without", Backend::serve(Router::new()).await),
    ] {
        world.add_provider(name, catalogue_entry(name, &backend.url)).await;
        world.enable(SHOP, name).await;
    }
    let old = json!({ "status": { "lastHeartbeat": "2020-01-01T00:00:00Z" } });
    world.provision("dead").await.account.patch(&format!("{ENTRIES}/dead/status"), &old).await;
    eventually("it is not ready", async || (world.listed("dead").await["ready"] == false).then_some(())).await;
    assert_eq!(Assistant::connect(&world, "default").await.tools().await, ["good__tool1"]);
}
