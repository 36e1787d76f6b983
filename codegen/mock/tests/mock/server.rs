//! CORS, the log and reloading.

use std::fs;
use std::path::Path;
use std::sync::{Arc, Mutex};

use counterpart_mock::{AllowedOrigin, Mock, Server};
use counterpart_test_support::wait::eventually;
use http::Method;

use crate::support::{HEAD, Reply, client, mock, responding, serve};

type Log = Arc<Mutex<Vec<String>>>;

fn logging(server: Server) -> (Server, Log) {
    let log = Log::default();
    let lines = log.clone();
    (server.on_event(move |event| lines.lock().unwrap().push(event.to_string())), log)
}

#[tokio::test]
async fn only_local_pages_and_listed_origins_may_call() {
    let mock =
        responding("204: { description: '', headers: { X-Left: { schema: { type: integer } } } }");
    let server = Server::new(mock).with_origins(vec!["https://App.example.com/".parse().unwrap()]);
    let url = format!("http://{}/", serve(server).await);
    let client = client();
    let allowed = [
        "http://localhost:5173",
        "https://app.localhost",
        "http://127.0.0.1:3000",
        "http://[::1]:80",
        "https://app.example.com",
    ];
    let denied = [
        "https://example.com",
        "http://localhost.example.com",
        "http://127.0.0.1.example.com",
        "null",
    ];
    for origin in allowed.into_iter().chain(denied) {
        let preflight = client.request(Method::OPTIONS, &url).header("origin", origin);
        let preflight = preflight
            .header("access-control-request-method", "GET")
            .header("access-control-request-headers", "prefer");
        let preflight = Reply::of(preflight.send().await.unwrap()).await;
        let reply =
            Reply::of(client.get(&url).header("origin", origin).send().await.unwrap()).await;
        let (status, echo, headers) =
            if allowed.contains(&origin) { (204, origin, "prefer") } else { (403, "", "") };
        assert_eq!(
            (preflight.status, preflight.header("access-control-allow-headers")),
            (status, headers),
            "{origin}"
        );
        assert_eq!(
            [&preflight, &reply].map(|one| one.header("access-control-allow-origin")),
            [echo, echo]
        );
        assert_eq!(reply.header("access-control-expose-headers").contains("x-left"), status == 204);
    }
    assert!("app.example.com".parse::<AllowedOrigin>().is_err());
}

#[tokio::test]
async fn an_origin_is_not_allowed_for_being_equal_to_the_host() {
    let (server, log) = logging(Server::new(responding("204: { description: '' }")));
    let request = client().get(format!("http://{}/", serve(server).await));
    let request =
        request.header("host", "site.example:4010").header("origin", "http://site.example:4010");
    let reply = Reply::of(request.send().await.unwrap()).await;
    assert_eq!((reply.status, reply.header("access-control-allow-origin")), (204, ""));
    // The page `/docs` sends such requests, and they work.
    assert!(!log.lock().unwrap().concat().contains("--allow-origin"));
}

#[tokio::test]
async fn a_large_header_section_gets_the_response_of_the_contract() {
    let outside = "x-counterpart: { notation: 1, outside: { large-headers: { status: 400 } } }";
    let mock = mock(&format!(
        "{outside}\npaths: {{ /: {{ get: {{ responses: {{ 204: {{ description: '' }} }} }} }} }}"
    ));
    let request = client().get(format!("http://{}/", serve(Server::new(mock)).await));
    assert_eq!(request.header("x-large", "x".repeat(70_000)).send().await.unwrap().status(), 400);
}

#[tokio::test]
async fn the_log_has_the_reason_of_a_rejection_and_no_values() {
    let mock = mock(
        "paths: { /pets: { get: { operationId: listPets, parameters: [{ name: key, in: query, schema: { type: integer } }],
            responses: { 204: { description: '' }, 400: { description: '' } } } } }",
    );
    let (server, log) = logging(Server::new(mock));
    let address = serve(server).await;
    let client = client();
    for query in ["key=1", "key=secret"] {
        client.get(format!("http://{address}/pets?{query}")).send().await.unwrap();
    }
    let rejected = "400 GET /pets  listPets\n    note: query parameter `key` must be a number";
    assert_eq!(*log.lock().unwrap(), ["204 GET /pets  listPets", rejected]);
}

#[tokio::test]
async fn changed_files_are_reloaded_unless_they_are_broken() {
    let folder =
        Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("mock-reload-{}", std::process::id()));
    fs::create_dir_all(&folder).unwrap();
    let save = |name: &str, text: &str| {
        fs::write(folder.join("saving"), text).unwrap();
        fs::rename(folder.join("saving"), folder.join(name)).unwrap();
    };
    // The requests lack this parameter, so they only succeed if each version keeps the setting of
    // the first.
    let parameters =
        "parameters: [{ name: key, in: query, required: true, schema: { type: string } }]";
    let root = |file: &str| {
        format!(
            "{HEAD}paths: {{ /: {{ get: {{ {parameters}, responses: {{ 200: {{ $ref: {file} }} }} }} }} }}\n"
        )
    };
    let response =
        |text: &str| format!("description: ''\ncontent: {{ text/plain: {{ example: {text} }} }}\n");
    save("openapi.yaml", &root("a.yaml"));
    save("a.yaml", &response("one"));
    let (server, log) =
        logging(Server::new(Mock::open(folder.join("openapi.yaml")).unwrap().without_checks()));
    let url = format!("http://{}/", serve(server).await);
    let client = client();
    let responds =
        async |text: &str| client.get(&url).send().await.unwrap().text().await.unwrap() == text;
    let failures = || {
        log.lock()
            .unwrap()
            .iter()
            .filter(|line| line.ends_with("still serving the previous version"))
            .count()
    };

    fs::write(folder.join("a.yaml"), response("in-place")).unwrap();
    eventually("a referenced file is reloaded", async || responds("in-place").await).await;
    let dangling =
        "description: ''\ncontent: { application/json: { schema: { $ref: '#/nothing' } } }";
    let edits = [
        ("a.yaml", dangling),
        ("a.yaml", "description: ["),
        ("openapi.yaml", ""),
        ("openapi.yaml", &root("b.yaml")),
    ];
    for (name, broken) in edits {
        // A file that is read while it changes is reported twice, so the exact count varies.
        let before = failures();
        save(name, broken);
        eventually("the error is reported", async || failures() > before).await;
        assert!(responds("in-place").await);
    }
    save("b.yaml", &format!("\u{feff}{}", response("created").replace('\n', "\r\n")));
    eventually("a file that was missing is loaded", async || responds("created").await).await;
    fs::remove_dir_all(&folder).unwrap();
}

#[tokio::test]
async fn the_document_is_not_shown_under_a_foreign_host() {
    let server = Server::new(responding("204: { description: '' }"));
    let address = serve(server.with_origins(vec!["https://app.example".parse().unwrap()])).await;
    let client = client();
    let status = async |host: &str, path: &str| {
        let request = client.get(format!("http://{address}{path}")).header("host", host);
        request.send().await.unwrap().status().as_u16()
    };

    for path in ["/docs", "/openapi.json", "/_mock/docs", "/_mock/openapi.json"] {
        for host in ["other.example", "localhost.other.example:4010", "not a host"] {
            assert_eq!(status(host, path).await, 403, "{host}{path}");
        }
        for host in ["LocalHost:4010", "127.0.0.1", "[::1]:80", "a.localhost", "app.example:81"] {
            assert_eq!(status(host, path).await, 200, "{host}{path}");
        }
    }
    assert_eq!(status("other.example", "/").await, 204);
}

#[tokio::test]
async fn resources_outlast_a_reload_and_follow_the_new_schema() {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR"))
        .join(format!("mock-state-{}.yaml", std::process::id()));
    let document = include_str!("state/todos.yaml");
    fs::write(&path, document).unwrap();
    let address = serve(Server::new(Mock::open(&path).unwrap().with_state(10))).await;
    let client = client();
    let request =
        client.post(format!("http://{address}/todos")).header("content-type", "application/json");
    request.body(r#"{"title": "Tea"}"#).send().await.unwrap();

    let edited = document.replace("required: [id, title]", "required: [id, title, note]");
    fs::write(&path, edited).unwrap();
    eventually("the stored resource has the new property", async || {
        let response = client.get(format!("http://{address}/todos/1")).send().await.unwrap();
        let todo = Reply::of(response).await.json();
        todo["title"] == "Tea" && todo["note"].is_string()
    })
    .await;
    fs::remove_file(&path).unwrap();
}
