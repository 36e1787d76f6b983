//! The MCP server of a workspace, called with the client of the official SDK.

mod revisions;

use crate::sdk::{SHOP, start_quickstart};
use axum::Router;
use axum::body::Body;
use axum::http::{HeaderMap, Request, StatusCode};
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::post;
use counterpart_hub_tests::{Backend, ENTRIES, Program, World, catalogue_entry, eventually, token};
use futures::{StreamExt, stream};
use rmcp::model::CallToolRequestParams;
use rmcp::service::RunningService;
use rmcp::transport::StreamableHttpClientTransport;
use rmcp::transport::streamable_http_client::StreamableHttpClientTransportConfig;
use rmcp::{RoleClient, ServiceExt};
use serde_json::{Value, json};
use std::sync::{Arc, Mutex};
use std::time::Duration;

pub(crate) fn path(server: &str) -> String {
    format!(
        "/services/mcpserver/root:kedge:tenants:acme:shop/apis/kedge.faros.sh/v1alpha1/mcpservers/{server}/mcp"
    )
}

pub(crate) struct Assistant(RunningService<RoleClient, ()>);

impl Assistant {
    pub(crate) async fn connect(world: &World, server: &str) -> Self {
        let config =
            StreamableHttpClientTransportConfig::with_uri(world.url.clone() + &path(server));
        let transport =
            StreamableHttpClientTransport::from_config(config.auth_header(token("ada")));
        Self(Box::pin(().serve(transport)).await.unwrap())
    }

    /// Waits until this is the only tool. On a busy machine, the hub can give up on its first
    /// discovery.
    pub(crate) async fn wait_for_tool(&self, name: &str) {
        eventually(name, async || self.tools().await == [name]).await;
    }

    pub(crate) async fn tools(&self) -> Vec<String> {
        self.0
            .list_all_tools()
            .await
            .unwrap()
            .into_iter()
            .map(|tool| tool.name.into_owned())
            .collect()
    }

    /// Returns the text of the result or of the error.
    async fn call(&self, tool: &'static str, arguments: Value) -> String {
        match self
            .0
            .call_tool(
                CallToolRequestParams::new(tool).with_arguments(rmcp::model::object(arguments)),
            )
            .await
        {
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
    assert!(
        assistant.call("quickstart__greet", json!({})).await.contains("recipient"),
        "the error of the provider"
    );
    let created = assistant.call("quickstart__greet", json!({ "recipient": "Grace" })).await;
    assert!(created.starts_with("created greeting-"), "{created}");

    let reader = Assistant::connect(&world, "read-only").await;
    assert!(
        reader
            .0
            .peer_info()
            .unwrap()
            .instructions
            .as_ref()
            .unwrap()
            .starts_with("# quickstart\n\nA new greeting")
    );
    assert_eq!(reader.tools().await, ["quickstart__list_greetings"]);
    assert!(
        reader
            .call("quickstart__greet", json!({ "recipient": "Eve" }))
            .await
            .contains("has no tool")
    );
    eventually("the greeting is listed", async || {
        (reader.call("quickstart__list_greetings", json!({})).await == "Hello, Grace!")
            .then_some(())
    })
    .await;
}

/// An MCP server without the SDK, with one tool per page. Each response is a stream whose first
/// event is a notification.
pub(crate) fn respond(message: &Value, pages: u64) -> Response {
    let page: u64 =
        message["params"]["cursor"].as_str().map_or(1, |cursor| cursor.parse().unwrap());
    let result = match message["method"].as_str().unwrap() {
        "initialize" => json!({
            "protocolVersion": "2025-06-18",
            "capabilities": { "tools": {} },
            "serverInfo": { "name": "paged", "version": "1" },
        }),
        "tools/list" => {
            let tools =
                json!([{ "name": format!("tool{page}"), "inputSchema": { "type": "object" } }]);
            if page < pages {
                json!({ "tools": tools, "nextCursor": (page + 1).to_string() })
            } else {
                json!({ "tools": tools })
            }
        }
        "tools/call" if message["params"]["name"] == "crash" => {
            return StatusCode::BAD_GATEWAY.into_response();
        }
        "tools/call" => json!({ "content": [{ "type": "text", "text": "done" }] }),
        _ if message["id"].is_null() => return StatusCode::ACCEPTED.into_response(),
        _ => return StatusCode::BAD_REQUEST.into_response(),
    };
    let first = json!({ "jsonrpc": "2.0", "method": "notifications/message", "params": { "level": "info", "data": "" } });
    let response = json!({ "jsonrpc": "2.0", "id": message["id"], "result": result });
    ([("content-type", "text/event-stream")], format!("data: {first}\n\ndata: {response}\n\n"))
        .into_response()
}

/// Adds and enables a provider with such a server. Returns the methods about tools that it
/// receives.
async fn add_paged(world: &World, name: &str, pages: u64) -> Arc<Mutex<Vec<String>>> {
    let methods = Arc::<Mutex<Vec<String>>>::default();
    let received = methods.clone();
    let handle = move |headers: HeaderMap, body: String| async move {
        assert_eq!(headers["x-kedge-tenant"], "root:kedge:tenants:acme:shop");
        let message: Value = serde_json::from_str(&body).unwrap();
        received
            .lock()
            .unwrap()
            .extend(message["method"].as_str().unwrap().strip_prefix("tools/").map(str::to_owned));
        respond(&message, pages)
    };
    // Like a server that is mounted in Starlette.
    let routes = Router::new()
        .route("/mcp", post(async || Redirect::temporary("/mcp/")))
        .route("/mcp/", post(handle));
    let backend = Backend::serve(routes).await;
    world.add_provider(name, catalogue_entry(name, &backend.url)).await;
    world.enable(SHOP, name).await;
    methods
}

#[tokio::test(flavor = "multi_thread")]
async fn discovery_reads_all_pages_once_and_a_call_reaches_one_provider_once() {
    let world = World::start().await;
    world.add_tenant(SHOP, "ada").await;
    let one = add_paged(&world, "one", 1).await;
    let two = add_paged(&world, "two", 2).await;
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
    eventually("it is not ready", async || {
        (world.listed("dead").await["ready"] == false).then_some(())
    })
    .await;
    Assistant::connect(&world, "default").await.wait_for_tool("good__tool1").await;
}

/// A tool that reports progress for eighteen seconds.
async fn respond_slowly(body: String) -> Response {
    let message: Value = serde_json::from_str(&body).unwrap();
    if message["method"] != "tools/call" {
        return respond(&message, 1);
    }
    let token = message["params"]["_meta"]["progressToken"].clone();
    let progress = stream::iter(1..=90).then(move |step| {
        let params = json!({ "progressToken": token, "progress": step });
        async move {
            tokio::time::sleep(Duration::from_millis(200)).await;
            json!({ "jsonrpc": "2.0", "method": "notifications/progress", "params": params })
        }
    });
    let result = json!({ "content": [{ "type": "text", "text": "done" }] });
    let messages = progress
        .chain(stream::iter([json!({ "jsonrpc": "2.0", "id": message["id"], "result": result })]));
    let events = messages.map(|message| std::io::Result::Ok(format!("data: {message}\n\n")));
    ([("content-type", "text/event-stream")], Body::from_stream(events)).into_response()
}

pub(crate) fn call_request(params: &Value) -> Request<String> {
    let message = json!({ "jsonrpc": "2.0", "id": 7, "method": "tools/call", "params": params });
    let request = Request::post(path("default"))
        .header("authorization", format!("Bearer {}", token("ada")))
        .header("accept", "application/json, text/event-stream")
        .header("content-type", "application/json");
    request.body(message.to_string()).unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_tool_that_reports_progress_outlasts_a_request() {
    let mut world = World::start().await;
    world.add_tenant(SHOP, "ada").await;
    let backend = Backend::serve(Router::new().route("/mcp", post(respond_slowly))).await;
    // It has no API, so there is nothing to enable.
    world
        .add_provider("slow", json!({ "displayName": "Slow", "backend": { "url": backend.url } }))
        .await;
    // A busy machine must not pause for four fifths of this time.
    world.request_timeout = Duration::from_secs(15);
    world.restart().await;
    world.wait_until_ready().await;
    let assistant = Assistant::connect(&world, "default").await;
    assistant.wait_for_tool("slow__tool1").await;

    let with_token = json!({ "name": "slow__tool1", "_meta": { "progressToken": "mine" } });
    let (result, with_progress, without) = tokio::join!(
        assistant.call("slow__tool1", json!({})),
        world.send(call_request(&with_token)),
        world.send(call_request(&json!({ "name": "slow__tool1" }))),
    );
    assert_eq!(result, "done");
    let messages = |text: &str| -> Vec<Value> {
        text.lines()
            .filter_map(|line| serde_json::from_str(line.strip_prefix("data:")?).ok())
            .collect()
    };
    let mut received = messages(&with_progress.text);
    let response = received.pop().unwrap();
    assert_eq!(
        (&response["id"], &response["result"]["content"][0]["text"]),
        (&json!(7), &json!("done"))
    );
    assert!(
        !received.is_empty()
            && received.iter().all(|message| message["params"]["progressToken"] == "mine")
    );
    assert_eq!(messages(&without.text), [response], "a client that has not asked gets no progress");
}

#[tokio::test(flavor = "multi_thread")]
async fn clients_find_the_issuer_and_pages_of_other_sites_are_refused() {
    let mut world = World::without_hub().await;
    let mut command =
        std::process::Command::new(counterpart_test_support::programs::program("counterpart-hub"));
    command.args([
        "serve",
        "--listen",
        "127.0.0.1:0",
        "--jwt-secret-file",
        "secret",
        "--oidc-scopes",
        "openid,groups",
    ]);
    // The hub only names these two addresses, and has its keys from the file.
    command.args(["--jwt-issuer", "https://id.example", "--public-url", "https://hub.example/"]);
    let hub = Program::start(
        command.arg("--kubeconfig").arg(&world.kubeconfig).current_dir(&world.folder),
    );
    world.url.clone_from(&hub.url);

    let refused = world.send(call_request(&json!({}))).await;
    let metadata = format!("/.well-known/oauth-protected-resource{}", path("default"));
    let challenge = format!(
        r#"Bearer resource_metadata="https://hub.example{metadata}", scope="openid groups""#
    );
    assert_eq!(
        (refused.status, refused.headers["www-authenticate"].to_str().unwrap()),
        (401, &*challenge)
    );
    let described = world.get(&metadata, None).await.json();
    assert_eq!(described["resource"], format!("https://hub.example{}", path("default")));
    assert_eq!(described["authorization_servers"], json!(["https://id.example"]));
    assert_eq!(world.get("/api/providers", None).await.headers["www-authenticate"], "Bearer");
    drop(hub);

    world.restart().await;
    world.wait_until_ready().await;
    for (origin, code) in
        [("https://evil.example", "origin_not_allowed"), (&world.url, "not_a_member")]
    {
        let mut request = call_request(&json!({}));
        request.headers_mut().insert("origin", origin.parse().unwrap());
        assert_eq!(world.send(request).await.code(), code);
    }
}
