//! On real servers, clients with the suggested rules deliver exactly the stored items, and
//! `counterpart conform --pages` tells these rules from wrong ones. These are soak tests.

use std::fs::{self, File};
use std::net::{SocketAddr, TcpStream};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use counterpart_conform::http::{Client, Request};
use counterpart_test_support::components::{component, soak_component};
use counterpart_test_support::dependencies::{manifest_table, reusing_cargo};
use counterpart_test_support::gitea::Gitea;
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::programs::Program;
use counterpart_test_support::root;
use counterpart_test_support::wait::eventually_blocking;
use serde_json::{Value, json};

use super::real::start_chroma;
use crate::command::{counterpart, text};
use crate::init::empty;
use crate::workspace::run;

/// Gitea sends at most 50 items, so the last size is above its cap.
const SIZES: [usize; 3] = [1, 7, 60];
const ITEMS: usize = 56;

#[test]
fn gitea() {
    let Some(program) = soak_component("COUNTERPART_GITEA") else { return };
    let gitea = Gitea::start(&program, &empty("pages-gitea-data"));
    let server = Server::new(format!("{}/api/v1", gitea.url()), format!("token {}", gitea.token()));
    server.post("/user/repos", &json!({ "name": "notes" }));
    for name in names() {
        server.post("/repos/ada/notes/issues", &json!({ "title": name }));
        server.post("/repos/ada/notes/labels", &json!({ "name": name, "color": "#ee0701" }));
    }

    let document = Server::new(gitea.url(), String::new()).get("/swagger.v1.json");
    let lists = [
        ("issueListIssues", r#"issue_list_issues("ada", "notes").limit(size)"#, "title"),
        ("issueListLabels", r#"issue_list_labels("ada", "notes").limit(size)"#, "name"),
    ];
    let values = ["--value=owner=ada", "--value=repo=notes"];
    server.check(&Api {
        name: "gitea",
        document,
        lists: &lists,
        first_page: 1,
        values: &values,
        rules: "",
    });
}

#[test]
fn meilisearch() {
    let Some(program) = soak_component("COUNTERPART_MEILISEARCH") else { return };
    let Some(corpus) = component("COUNTERPART_CORPUS") else { return };
    let address = reserve_address();
    let mut command = Command::new(program);
    command.args([
        "--no-analytics",
        "--master-key=a-key-for-this-test",
        "--http-addr",
        &address.to_string(),
    ]);
    let _process = start(&mut command, &empty("pages-meilisearch-data"), address);

    let server = Server::new(format!("http://{address}"), "Bearer a-key-for-this-test".to_owned());
    let documents: Value = names().into_iter().map(|name| json!({ "id": name })).collect();
    let task = server.post("/indexes/notes/documents", &documents)["taskUid"].clone();
    eventually_blocking("the documents are indexed", || {
        server.get(&format!("/tasks/{task}"))["status"] == "succeeded"
    });

    // The document requires every parameter of a search, also those that this version refuses.
    let text = fs::read_to_string(corpus.join("meilisearch31.json")).unwrap();
    let mut document: Value = serde_json::from_str(&text).unwrap();
    let search = &mut document["paths"]["/indexes/{indexUid}/search"]["get"];
    for parameter in search["parameters"].as_array_mut().unwrap() {
        parameter["required"] = json!(parameter["in"] == "path");
    }
    let lists = [
        ("get_documents", r#"get_documents("notes").limit(size)"#, "id"),
        ("search_with_url_query", r#"search_with_url_query("notes").hits_per_page(size)"#, "id"),
    ];
    let values = ["--value=indexUid=notes"];
    let name = "meilisearch";
    // No rule is suggested for a search, since its map `facetStats` could hold the items.
    let rules = "[[pages]]\nstyle = 'page-number'\nparameter = 'page'\nfirst = 1\n\
                 items = '/hits'\noperation = ['search_with_url_query']\n";
    server.check(&Api { name, document, lists: &lists, first_page: 1, values: &values, rules });
}

#[test]
fn chroma() {
    let Some(program) = soak_component("COUNTERPART_CHROMA") else { return };
    let (url, _process) = start_chroma(&program, &empty("pages-chroma-data"));
    let server = Server::new(url, String::new());
    let collections = "/api/v2/tenants/default_tenant/databases/default_database/collections";
    for name in names() {
        server.post(collections, &json!({ "name": name }));
    }

    let document = server.get("/openapi.json");
    let call = r#"list_collections("default_tenant", "default_database").limit(size)"#;
    let lists = [("list_collections", call, "name")];
    let values = ["--value=tenant=default_tenant", "--value=database=default_database"];
    server.check(&Api {
        name: "chroma",
        document,
        lists: &lists,
        first_page: 0,
        values: &values,
        rules: "",
    });
}

const KINTO_SETTINGS: &str = "\
[loggers]
keys = root
[handlers]
keys = console
[formatters]
keys =
[logger_root]
level = INFO
handlers = console
[handler_console]
class = StreamHandler
[app:main]
use = egg:kinto
kinto.storage_backend = kinto.core.storage.memory
kinto.cache_backend = kinto.core.cache.memory
kinto.permission_backend = kinto.core.permission.memory
kinto.userid_hmac_secret = test
multiauth.policies = basicauth
[server:main]
use = egg:waitress#main
";

#[test]
fn kinto() {
    let Some(program) = soak_component("COUNTERPART_KINTO") else { return };
    let folder = empty("pages-kinto-data");
    let address = reserve_address();
    fs::write(folder.join("kinto.ini"), format!("{KINTO_SETTINGS}listen = {address}\n")).unwrap();
    let _process = start(Command::new(program).arg("kinto.ini"), &folder, address);

    // Any name and password make an account. These are `ada:test`.
    let server = Server::new(format!("http://{address}/v1"), "Basic YWRhOnRlc3Q=".to_owned());
    for name in names() {
        server.post("/buckets", &json!({ "data": { "id": name } }));
    }

    // The document lacks the header field that leads to the next page, so it gets no suggestion.
    let mut document = server.get("/__api__");
    let response = &mut document["paths"]["/buckets"]["get"]["responses"]["200"];
    response["headers"]["Next-Page"] = json!({ "type": "string", "format": "uri" });
    let lists = [("get_buckets", "get_buckets().limit(size)", "id")];
    server.check(&Api {
        name: "kinto",
        document,
        lists: &lists,
        first_page: 0,
        values: &[],
        rules: "",
    });
}

fn names() -> Vec<String> {
    (0..ITEMS).map(|number| format!("item-{number:02}")).collect()
}

/// Starts a server in a folder, and waits until it has printed its address.
fn start(command: &mut Command, folder: &Path, address: SocketAddr) -> Program {
    let log = File::create(folder.join("log")).unwrap();
    command.current_dir(folder).env("HOME", folder).stdout(log.try_clone().unwrap()).stderr(log);
    let mut process = Program::start(command);
    eventually_blocking("the server listens", || {
        let printed = fs::read_to_string(folder.join("log")).unwrap_or_default();
        assert!(matches!(process.try_wait(), Ok(None)), "the server has ended: {printed}");
        printed.contains(&address.to_string()) && TcpStream::connect(address).is_ok()
    });
    process
}

/// The lists of a server that have the items [`names`].
struct Api<'a> {
    name: &'a str,
    document: Value,
    /// The `operationId`, the call with a page size, and the property that has the name of an item.
    lists: &'a [(&'a str, &'a str, &'a str)],
    /// The number that a user would look up. Offsets count from 0 on all these servers.
    first_page: u8,
    /// The flags that give `conform` the values of path parameters.
    values: &'a [&'a str],
    /// The rules that a user writes for lists without a suggestion.
    rules: &'a str,
}

impl Api<'_> {
    /// Cargo tells the crates of different workspaces apart by their names.
    fn package(&self) -> String {
        format!("{}-lists", self.name)
    }
}

struct Server {
    client: Client,
    authorization: String,
}

impl Server {
    fn new(url: impl AsRef<str>, authorization: String) -> Self {
        // Another test may have installed it.
        #[expect(deprecated, reason = "the command uses this provider too")]
        let _ = rustls::crypto::ring::default_provider().install_default();
        let headers = vec![("Authorization".to_owned(), authorization.clone())];
        let client = Client::new(url.as_ref(), headers, Duration::from_mins(2)).unwrap();
        Self { client, authorization }
    }

    fn send(&self, request: &Request) -> Value {
        let response = self.client.send(request).unwrap();
        assert!(response.status < 300, "{request:?}: {}", String::from_utf8_lossy(&response.body));
        response.json().unwrap()
    }

    fn get(&self, path: &str) -> Value {
        self.send(&Request::new("GET", path))
    }

    fn post(&self, path: &str, body: &Value) -> Value {
        self.send(&Request::new("POST", path).with_json(body.to_string()))
    }

    fn check(&self, api: &Api<'_>) {
        let project = create_project(api);
        let mut cargo = reusing_cargo(&project);
        cargo.args(["run", "--", self.client.base(), &self.authorization]);
        let output = cargo.output().unwrap();
        assert!(output.status.success(), "{}", text(&output));

        let printed = String::from_utf8(output.stdout).unwrap();
        assert_eq!(printed.lines().count(), api.lists.len() * SIZES.len());
        let walks = api.lists.iter().flat_map(|list| SIZES.map(|size| (list, size)));
        for (((operation, _, property), size), line) in walks.zip(printed.lines()) {
            let items: Vec<Value> = serde_json::from_str(line).unwrap();
            let mut found: Vec<_> =
                items.iter().map(|item| item[property].as_str().unwrap()).collect();
            found.sort_unstable();
            assert_eq!(found, names(), "{operation} with the size {size}");
        }

        assert_eq!(self.conform(&project, api), vec!["pass"; api.lists.len()]);
        let file = project.join(api.package()).join("counterpart.toml");
        let options = fs::read_to_string(&file).unwrap();
        if options.contains("\nfirst = ") {
            let wrong = options.lines().map(|line| match line {
                "first = 0" => "first = 1",
                "first = 1" => "first = 0",
                other => other,
            });
            fs::write(file, wrong.collect::<Vec<_>>().join("\n")).unwrap();
            let results = self.conform(&project, api);
            assert!(results.iter().all(|one| one.contains("set `first = ")), "{results:?}");
        }
    }

    /// `pass` or the message, for each list.
    fn conform(&self, project: &Path, api: &Api<'_>) -> Vec<String> {
        let header = format!("--header=Authorization: {}", self.authorization);
        let pages = format!("--pages={}", api.package());
        let flags = [&*pages, "--format=json", "--timeout=120", "--time=900", &header];
        let arguments = [&["conform", self.client.base()], &flags[..], api.values].concat();
        let output = counterpart(project, &arguments);
        println!("{}", text(&output));

        let report: Value = serde_json::from_slice(&output.stdout).unwrap();
        let result = |check: &Value| {
            let shown = if check["result"] == "pass" { "result" } else { "message" };
            check[shown].as_str().unwrap().to_owned()
        };
        report["checks"].as_array().unwrap().iter().map(result).collect()
    }
}

/// A program that prints the items of each list for each size, with the suggested rules.
fn create_project(api: &Api<'_>) -> PathBuf {
    let project = empty(&format!("pages-{}", api.name));
    let write = |file: &str, text: &str| fs::write(project.join(file), text).unwrap();
    fs::create_dir(project.join("src")).unwrap();
    fs::copy(root().join("Cargo.lock"), project.join("Cargo.lock")).unwrap();
    write("openapi.json", &api.document.to_string());
    write("src/main.rs", &program(api));
    write(
        "Cargo.toml",
        &format!("[package]\nname = 'read-{}'\nedition = '2024'\n[workspace]\n", api.name),
    );

    let name = api.package();
    let runtime = format!("--runtime={}", root().join("codegen/runtime").display());
    let mut init = vec!["init", "openapi.json", "--only=client", "--name", &name, &runtime];
    init.extend(api.lists.iter().flat_map(|(operation, ..)| ["--operation", *operation]));
    let output = counterpart(&project, &init);
    assert!(output.status.success(), "{}", text(&output));
    let manifest = fs::read_to_string(project.join("Cargo.toml")).unwrap();
    write("Cargo.toml", &(manifest + &manifest_table()));

    let printed = run(&project.join(&name), "check", 0);
    let (_, suggested) = printed.split_once("`counterpart.toml`:").unwrap();
    let suggested = suggested.split("\nnote:").next().unwrap();
    let rules = suggested.split("\n\n").filter(|table| table.contains("[[pages]]")).map(|table| {
        let first = if table.contains("page-number") { api.first_page } else { 0 };
        table.replace("# first = ?", &format!("first = {first}")) + "\n"
    });
    let file = format!("{name}/counterpart.toml");
    let options = fs::read_to_string(project.join(&file)).unwrap();
    write(&file, &(options + &rules.collect::<String>() + api.rules));
    run(&project, "generate", 0);
    project
}

fn program(api: &Api<'_>) -> String {
    let walks = api.lists.iter().map(|(_, call, _)| {
        format!(
            r#"for size in {SIZES:?} {{
                let items = client.{call}.items().collect_all().await.unwrap();
                println!("{{}}", api::counterpart::Json::of(&items).as_raw().replace('\n', ""));
            }}"#
        )
    });
    format!(
        r#"use {}_lists as api;

        #[tokio::main]
        async fn main() {{
            let arguments: Vec<String> = std::env::args().collect();
            let client = api::client::Client::new(arguments[1].as_str())
                .with_header("authorization", arguments[2].as_str());
            {}
        }}"#,
        api.name,
        walks.collect::<String>()
    )
}
