//! The page `/docs` in a browser: it shows all operations, loads nothing from other servers, and
//! causes no errors.

use std::path::{Path, PathBuf};

use counterpart_provider_bundles_tests::process::{Server, World};
use counterpart_test_support::chromium;
use counterpart_test_support::components::component;
use serde_json::Value;

/// A page after its scripts have run.
struct Seen {
    /// The HTML.
    page: String,
    /// Script errors, and requests that the content security policy has blocked.
    complaints: Vec<String>,
    /// The URLs that the page has requested, and its own.
    requests: Vec<String>,
}

struct Browser {
    program: PathBuf,
    world: World,
}

impl Browser {
    /// Opens a URL with an empty profile.
    async fn show(&self, name: &str, address: &str) -> Seen {
        let log = self.world.file(&format!("{name}.network.json"));
        let mut command = chromium::browser(&self.program, &self.world.file(name));
        command.args(["--enable-logging=stderr", "--virtual-time-budget=30000"]);
        command.arg(format!("--log-net-log={}", log.display())).args(["--dump-dom", address]);
        let output = tokio::task::spawn_blocking(move || command.output()).await.unwrap().unwrap();
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.success(), "{said}");
        let complaints =
            said.lines().filter(|line| line.contains(":CONSOLE:")).map(str::to_owned).collect();
        let requests = requests(&log, &origin(address));
        Seen { page: String::from_utf8(output.stdout).unwrap(), complaints, requests }
    }
}

/// The scheme and authority of a URL.
fn origin(address: &str) -> String {
    address.split('/').take(3).collect::<Vec<_>>().join("/")
}

/// The URLs that were requested by a page of this origin, or from it. Requests of the browser
/// itself have no origin.
fn requests(log: &Path, origin: &str) -> Vec<String> {
    let log: Value = serde_json::from_slice(&std::fs::read(log).unwrap()).unwrap();
    let start = &log["constants"]["logEventTypes"]["URL_REQUEST_START_JOB"];
    assert!(start.is_number(), "the browser says what it asks for");
    let events = log["events"].as_array().unwrap().iter().filter(|event| event["type"] == *start);
    let ours = events.map(|event| &event["params"]).filter(|params| {
        params["initiator"] == *origin
            || params["url"].as_str().is_some_and(|url| url.starts_with(origin))
    });
    ours.filter_map(|params| params["url"].as_str().map(str::to_owned)).collect()
}

fn start() -> Option<(Browser, Server)> {
    let program = component("COUNTERPART_CHROMIUM")?;
    let world = World::new();
    let server = world.serve();
    Some((Browser { program, world }, server))
}

/// Tag, operation ID and summary of all operations.
async fn operations(server: &Server) -> Vec<(String, String, String)> {
    let document = server.caller().get("/openapi.json").await.json();
    let items = document["paths"]
        .as_object()
        .unwrap()
        .values()
        .flat_map(|item| item.as_object().unwrap().values());
    let operations = items.filter(|operation| operation["operationId"].is_string());
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    operations
        .map(|found| {
            (text(&found["tags"][0]), text(&found["operationId"]), text(&found["summary"]))
        })
        .collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn the_page_shows_all_operations_and_loads_nothing_else() {
    let Some((browser, server)) = start() else { return };
    let base = format!("http://{}", server.address());
    let seen = browser.show("page", &format!("{base}/docs")).await;
    assert_eq!(seen.complaints, [""; 0]);
    let operations = operations(&server).await;
    assert_eq!(operations.len(), 12);
    for (_, id, summary) in &operations {
        let summary = format!(">{summary}</div>");
        assert_eq!(seen.page.matches(&summary).count(), 1, "{id}");
    }
    let mut requests = seen.requests;
    requests.sort();
    let files = [
        "docs",
        "docs/page.css",
        "docs/start.js",
        "docs/swagger-ui-bundle.js",
        "docs/swagger-ui.css",
    ];
    let expected: Vec<_> =
        files.iter().chain(&["openapi.json"]).map(|file| format!("{base}/{file}")).collect();
    assert_eq!(requests, expected);
    server.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn an_open_operation_shows_parameters_body_and_problems() {
    let Some((browser, server)) = start() else { return };
    let base = format!("http://{}", server.address());
    let expected = [
        (
            "CreateProviderBundle",
            &["Request body", "The new bundle.", "request_body_too_large"][..],
        ),
        ("PatchCloud", &["Request body", "The Cloud.", "cloud_not_found"]),
        (
            "ListProviderBundleVersions",
            &["limit", "cursor", "The cursor was issued to another caller."],
        ),
    ];
    let operations = operations(&server).await;
    for (id, texts) in expected {
        let (tag, ..) = operations.iter().find(|(_, found, _)| found == id).unwrap();
        let seen = browser.show(id, &format!("{base}/docs#/{tag}/{id}")).await;
        assert_eq!(seen.complaints, [""; 0], "{id}");
        assert!(
            seen.requests.iter().all(|url| url.starts_with(&base)),
            "{id}: {:?}",
            seen.requests
        );
        for text in texts {
            assert!(seen.page.contains(text), "{id} shows no `{text}`");
        }
    }
    server.stop().await;
}

/// The browser reports errors and requests, on which the other tests rely.
#[tokio::test(flavor = "multi_thread")]
async fn errors_and_requests_of_a_page_are_recorded() {
    let Some((browser, server)) = start() else { return };
    let elsewhere = "http://nobody.example/picture.png";
    let page = format!("<script>console.error('a complaint')</script><img src='{elsewhere}'>");
    let file = browser.world.write("page.html", page);
    let seen = browser.show("other", &format!("file://{}", file.display())).await;
    assert!(
        seen.complaints.iter().any(|line| line.contains("a complaint")),
        "{:?}",
        seen.complaints
    );
    let log = browser.world.file("other.network.json");
    assert_eq!(requests(&log, "null"), [elsewhere]);
    server.stop().await;
}
