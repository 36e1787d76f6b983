//! MCP 2026-07-28, and how it works alongside older clients and providers.

use super::{Assistant, call_request, path, respond};
use crate::sdk::SHOP;
use axum::Router;
use axum::http::{Request, StatusCode};
use axum::response::{IntoResponse, Response};
use axum::routing::post;
use counterpart_hub_tests::{Backend, Program, World, eventually, token};
use counterpart_test_support::components::soak_component;
use serde_json::{Value, json};
use std::process::Command;

const CURRENT: &str = "2026-07-28";
const CAPABILITIES: &str = "io.modelcontextprotocol/clientCapabilities";

/// Starts a hub whose only provider is called `shop`, and waits for its tools.
async fn start_hub(backend_url: &str) -> World {
    let world = World::start().await;
    world.add_tenant(SHOP, "ada").await;
    let entry = json!({ "displayName": "Shop", "backend": { "url": backend_url } });
    world.add_provider("shop", entry).await;
    let assistant = Assistant::connect(&world, "default").await;
    eventually("the provider has tools", async || !assistant.tools().await.is_empty()).await;
    world
}

/// A provider without `initialize`. Its tool requests the input in its `ask` argument, or else
/// returns the parameters that it received.
async fn respond_in_current_revision(body: String) -> Response {
    let message: Value = serde_json::from_str(&body).unwrap();
    let params = &message["params"];
    let region = json!({ "type": "string", "x-mcp-header": "Region" });
    let schema = json!({ "type": "object", "properties": { "region": region } });
    let result = match message["method"].as_str().unwrap() {
        "server/discover" => json!({
            "resultType": "complete", "ttlMs": 0, "cacheScope": "private",
            "supportedVersions": [CURRENT], "capabilities": { "tools": {} },
        }),
        "tools/list" => json!({ "tools": [{ "name": "echo", "inputSchema": schema }] }),
        "tools/call" if params["arguments"]["ask"].is_object() => json!({
            "resultType": "input_required", "requestState": "asked",
            "inputRequests": { "sure": params["arguments"]["ask"] },
        }),
        "tools/call" => json!({ "content": [], "structuredContent": params }),
        _ => return StatusCode::BAD_REQUEST.into_response(),
    };
    let response = json!({ "jsonrpc": "2.0", "id": message["id"], "result": result });
    ([("content-type", "application/json")], response.to_string()).into_response()
}

fn echo_request(version: &str, capabilities: &Value, mut params: Value) -> Request<String> {
    params["name"] = "shop__echo".into();
    params["_meta"] = json!({
        "io.modelcontextprotocol/protocolVersion": version,
        "io.modelcontextprotocol/clientInfo": { "name": "test", "version": "1" },
        CAPABILITIES: capabilities,
    });
    let mut request = call_request(&params);
    for (name, value) in [
        ("accept", "application/json"),
        ("mcp-protocol-version", version),
        ("mcp-method", "tools/call"),
        ("mcp-name", "shop__echo"),
    ] {
        request.headers_mut().insert(name, value.parse().unwrap());
    }
    request
}

async fn echo(world: &World, capabilities: &Value, params: Value) -> Value {
    world.send(echo_request(CURRENT, capabilities, params)).await.json()["result"].take()
}

#[tokio::test(flavor = "multi_thread")]
async fn only_forms_are_relayed_and_only_to_clients_that_declare_them() {
    let backend =
        Backend::serve(Router::new().route("/mcp", post(respond_in_current_revision))).await;
    let world = start_hub(&backend.url).await;
    let all = json!({ "elicitation": { "form": {}, "url": {} }, "sampling": {}, "roots": {} });
    let forms = json!({ "elicitation": { "form": {} } });
    for (declared, relayed) in [
        (&all, &forms),
        (&json!({ "elicitation": {} }), &forms),
        (&json!({ "elicitation": { "url": {} } }), &json!({})),
        (&json!({}), &json!({})),
    ] {
        let result = echo(&world, declared, json!({})).await;
        assert_eq!(result["structuredContent"]["_meta"][CAPABILITIES], *relayed, "{declared}");
    }

    let form =
        json!({ "message": "Sure?", "requestedSchema": { "type": "object", "properties": {} } });
    let ask = json!({ "arguments": { "ask": { "method": "elicitation/create", "params": form } } });
    let asked = echo(&world, &all, ask.clone()).await;
    assert_eq!(
        asked["inputRequests"]["sure"]["params"]["message"],
        "The `shop` provider asks: Sure?"
    );
    let undeclared = world.send(echo_request(CURRENT, &json!({}), ask)).await.json();
    assert!(undeclared["error"].is_object(), "{undeclared}");

    let answers = json!({ "sure": { "action": "accept", "content": {} } });
    let retry = json!({ "inputResponses": answers, "requestState": asked["requestState"] });
    let answered = echo(&world, &all, retry).await;
    assert_eq!(answered["structuredContent"]["inputResponses"], answers);
    assert_eq!(answered["structuredContent"]["requestState"], "asked");

    let url = json!({ "mode": "url", "message": "Go", "url": backend.url, "elicitationId": "1" });
    for (method, params) in [
        ("elicitation/create", url),
        ("sampling/createMessage", json!({ "messages": [], "maxTokens": 1 })),
        ("roots/list", json!({})),
    ] {
        let ask = json!({ "arguments": { "ask": { "method": method, "params": params } } });
        let result = echo(&world, &all, ask).await;
        assert!(result["content"].to_string().contains("only relays form"), "{result}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn protocol_errors_only_have_a_status_in_the_current_revision() {
    let backend =
        Backend::serve(Router::new().route("/mcp", post(respond_in_current_revision))).await;
    let world = start_hub(&backend.url).await;
    for (version, header, value, status, code) in [
        (CURRENT, "mcp-param-region", "eu", 200, None),
        (CURRENT, "mcp-param-region", "us", 400, Some(-32020)),
        (CURRENT, "mcp-name", "other", 400, Some(-32020)),
        (CURRENT, "mcp-protocol-version", "2025-11-25", 400, Some(-32020)),
        ("2999-01-01", "mcp-param-region", "eu", 400, Some(-32022)),
    ] {
        let mut request =
            echo_request(version, &json!({}), json!({ "arguments": { "region": "eu" } }));
        request.headers_mut().insert(header, value.parse().unwrap());
        let reply = world.send(request).await;
        assert_eq!(
            (reply.status, reply.json()["error"]["code"].as_i64()),
            (status, code),
            "{value}"
        );
    }

    let current = echo_request(CURRENT, &json!({}), json!({}));
    for (request, status) in [(current, 404), (call_request(&json!({})), 200)] {
        let mut request = request.map(|body| body.replace("tools/call", "tools/juggle"));
        request.headers_mut().insert("mcp-method", "tools/juggle".parse().unwrap());
        let reply = world.send(request).await;
        assert_eq!((reply.status, &reply.json()["error"]["code"]), (status, &json!(-32601)));
    }

    let metrics = world.get("/metrics", None).await.text;
    for status in [400, 404] {
        assert!(
            metrics.contains(&format!(r#"operation="CallMcp",status="{status}""#)),
            "{metrics}"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn an_older_provider_may_crash_on_discovery() {
    let handler = post(async |body: String| {
        if body.contains("server/discover") {
            return StatusCode::INTERNAL_SERVER_ERROR.into_response();
        }
        respond(&serde_json::from_str(&body).unwrap(), 1)
    });
    let backend = Backend::serve(Router::new().route("/mcp", handler)).await;
    let world = start_hub(&backend.url).await;
    let result = echo(&world, &json!({ "elicitation": {} }), json!({})).await;
    assert_eq!(result["content"][0]["text"], "done");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_official_python_library_works_on_both_sides() {
    let Some(python) = soak_component("COUNTERPART_MCP") else { return };
    let scripts = counterpart_test_support::root().join("tests/hub/python");
    let provider = Program::start(Command::new(&python).arg(scripts.join("provider.py")));
    let world = start_hub(&provider.url).await;

    let mut client = Command::new(python);
    client
        .arg(scripts.join("client.py"))
        .arg(world.url.clone() + &path("default"))
        .arg(token("ada"));
    let output = tokio::task::block_in_place(|| client.output()).unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}
