//! The commands that take the URL of a document.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::{Arc, Mutex};

use counterpart_test_support::programs::Program;

use crate::command::{DOCUMENT, counterpart, text};
use crate::workspace::run;

const HEAD: &str = "openapi: 3.1.0\ninfo: { title: Pets, version: 1.0.0 }\n";

/// A server with fixed responses.
pub(crate) struct Site {
    pub(crate) url: String,
    /// The head of each request, in lower case.
    requests: Arc<Mutex<Vec<String>>>,
}

impl Site {
    /// Each page has a request target, a status with any header fields below it, and a body.
    pub(crate) fn start(pages: &[[&str; 3]]) -> Self {
        Self::start_encoding(pages, |body| body.as_bytes().to_vec())
    }

    /// Like `start`, but passes each body through `encode`.
    fn start_encoding(pages: &[[&str; 3]], encode: fn(&str) -> Vec<u8>) -> Self {
        let pages: Vec<[String; 3]> = pages.iter().map(|page| page.map(str::to_owned)).collect();
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let site = Self {
            url: format!("http://{}", listener.local_addr().unwrap()),
            requests: Arc::default(),
        };
        let requests = site.requests.clone();
        std::thread::spawn(move || {
            for mut connection in listener.incoming().map_while(Result::ok) {
                let lines = BufReader::new(&connection).lines().map_while(Result::ok);
                let head = lines.take_while(|line| !line.is_empty()).collect::<Vec<_>>().join("\n");
                let page = pages
                    .iter()
                    .find(|[target, ..]| head.split(' ').nth(1) == Some(target.as_str()));
                let (status, body) = page
                    .map_or(("404 No", ""), |[_, status, body]| (status.as_str(), body.as_str()));
                requests.lock().unwrap().push(head.to_lowercase());
                let body = encode(body);
                let length = body.len();
                let response = format!(
                    "HTTP/1.1 {status}\r\nConnection: close\r\nContent-Length: {length}\r\n\r\n"
                );
                let _ = connection.write_all(&[response.into_bytes(), body].concat());
            }
        });
        site
    }

    pub(crate) fn has_seen(&self, text: &str) -> bool {
        self.requests.lock().unwrap().iter().any(|head| head.contains(text))
    }
}

fn folder() -> &'static Path {
    Path::new(env!("CARGO_TARGET_TMPDIR"))
}

/// Starts a mock, and returns its responses to `GET` with these targets.
fn mocked<const N: usize>(arguments: &[&str], targets: [&str; N]) -> [String; N] {
    let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart"));
    command
        .args(["mock", "--listen", "0"])
        .args(arguments)
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    let mut program = Program::start(&mut command);
    let address = program.read_address().unwrap();
    targets.map(|target| get(&address, target))
}

/// The whole response of a server to `GET` with this target.
pub(crate) fn get(address: &str, target: &str) -> String {
    let mut connection = TcpStream::connect(address).unwrap();
    let mut response = String::new();
    write!(connection, "GET {target} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
        .unwrap();
    connection.read_to_string(&mut response).unwrap();
    response
}

#[test]
fn references_and_servers_are_relative_to_the_url_after_redirects() {
    let operation = "{ parameters: [{ name: q, in: query, required: true, schema: {} }], responses: { 200: { $ref: ../ok.yaml } } }";
    let document = format!(
        "\u{feff}{HEAD}servers: [{{ url: v1 }}]\npaths: {{ /pets: {{ get: {operation} }} }}"
    );
    let site = Site::start(&[
        ["/latest?key=1", "302 Found\r\nLocation: /all/api/", ""],
        ["/all/api/", "200 OK\r\nContent-Type: text/html", &document],
        [
            "/all/ok.yaml",
            "200 OK",
            "{ description: '', content: { text/plain: { example: Rex } } }",
        ],
    ]);
    let url = format!("{}/latest?key=1", site.url);
    let [response] = mocked(&[&url, "--no-checks", "--delay", "1"], ["/all/api/v1/pets"]);
    assert!(
        response.starts_with("HTTP/1.1 200") && response.ends_with("\r\n\r\nRex"),
        "{response}"
    );
}

#[cfg(unix)]
#[test]
fn a_remote_document_cannot_refer_to_a_local_file() {
    let local = "{ description: '', content: { text/plain: { example: from-disk } } }";
    let file = folder().join("remote-local.yaml");
    let overlay = folder().join("remote-overlay.yaml");
    std::fs::write(&file, local).unwrap();
    let actions = "[{ target: $.paths, update: { /added: { get: { responses: { '204': { description: '' } } } } } }]";
    let info = "{ title: Fixes, version: 1.0.0 }";
    std::fs::write(
        &overlay,
        format!("overlay: 1.0.0\ninfo: {info}\nactions: {actions}\nx-local: {local}\n"),
    )
    .unwrap();
    let [file, overlay] = [&file, &overlay].map(|path| path.to_str().unwrap());
    let item =
        |target: &str| format!("{{ get: {{ responses: {{ 200: {{ $ref: '{target}' }} }} }} }}");
    let [a, b, c] =
        [item(file), item(&format!("{overlay}#/x-local")), item(&format!("file://{file}"))];
    let document = format!("{HEAD}paths: {{ /a: {a}, /b: {b}, /c: {c} }}");
    // With this name, a file would be read from the disk, as a proto.
    let site = Site::start(&[["/api.proto", "200 OK", &document]]);
    let url = format!("{}/api.proto", site.url);
    let [added, others @ ..] =
        mocked(&[&url, "--overlay", overlay], ["/added", "/a", "/b", "/c", "/openapi.json"]);
    assert!(added.starts_with("HTTP/1.1 204"), "{added}");
    assert!(others.iter().all(|response| !response.contains("from-disk")), "{others:?}");
    assert!(site.has_seen("/remote-local.yaml") && site.has_seen("/remote-overlay.yaml"));
}

#[test]
fn credentials_are_only_sent_to_the_origin_of_the_server() {
    let document = format!(
        "{HEAD}paths: {{ /pets: {{ get: {{ responses: {{ 204: {{ description: '' }} }} }} }} }}"
    );
    let [api, other] = [(); 2]
        .map(|()| Site::start(&[["/api.yaml", "200 OK", &document], ["/pets", "204 OK", ""]]));
    for site in [&api, &other] {
        let url = format!("{}/api.yaml", site.url);
        let output =
            counterpart(folder(), &["conform", &api.url, &url, "--header", "X-Key: hidden"]);
        assert!(text(&output).contains("against Pets 1.0.0"), "{}", text(&output));
    }
    let first = api.requests.lock().unwrap()[0].clone();
    assert!(first.starts_with("get /api.yaml") && first.contains("x-key: hidden"), "{first}");
    assert!(other.has_seen("get /api.yaml") && !other.has_seen("hidden"));
}

#[test]
fn a_failed_download_names_its_reason_and_no_secret() {
    let other = Site::start(&[]);
    let site = Site::start(&[
        ["/away", &format!("302 Found\r\nLocation: {}/login?key=hidden", other.url), ""],
        ["/circle", "307 Again\r\nLocation: circle", ""],
        ["/page", "200 OK", "\n<!doctype html><title>Sign in</title>"],
        ["/locked?key=hidden", "401 Unauthorized", ""],
        ["/large", "200 OK", &" ".repeat((32 << 20) + 1)],
        ["/empty", "200 OK", "{}"],
    ]);
    let at = |target: &str| format!("{}{target}", site.url);
    let elsewhere = format!("redirects to another origin, `{}/login`", other.url);
    for (url, expected) in [
        (at("/away"), elsewhere.as_str()),
        (at("/circle"), "redirects more than 5 times"),
        (at("/page"), "it is a web page, such as a login"),
        (at("/locked?key=hidden"), "/locked`: the server requires a login (status 401)"),
        (at("/missing"), "responded with status 404"),
        (at("/large"), "larger than 32 MiB"),
        (at("/empty"), "the document is invalid"),
        (at("/").replace("://", "://ann:hidden@"), "must not contain a password"),
    ] {
        let output = counterpart(folder(), &["conform", &site.url, &url]);
        let printed = text(&output);
        assert!(
            output.status.code() == Some(2)
                && printed.contains(expected)
                && !printed.contains("hidden"),
            "{printed}"
        );
    }
    assert!(!other.has_seen("get"));
}

#[test]
fn check_and_diff_read_a_url_with_its_references() {
    let (paths, schemas) = DOCUMENT.split_once("components:\n  schemas:\n").unwrap();
    let document = |reference: &str| paths.replace("#/components/schemas/Pet", reference);
    let local = crate::command::folder("remote-diff");
    let on_disk = format!("{}#/components/schemas/Pet", local.join("openapi.yaml").display());
    let site = Site::start(&[
        ["/v3/api-docs?key=hidden", "200 OK", &document("../all.yaml#/Pet")],
        ["/absolute", "200 OK", &document("/all.yaml#/Pet")],
        ["/local", "200 OK", &document(&on_disk)],
        ["/api", "200 OK", &document("api/all.yaml#/Pet")],
        ["/api/all.yaml", "200 OK", &schemas.replace("40 }", "9 }")],
        ["/guarded", "200 OK", &document("secret.yaml#/Pet")],
        ["/secret.yaml", "401 Unauthorized", ""],
        ["/all.yaml", "200 OK", &schemas.replace("40 }", "9, example: 7 }")],
    ]);
    let url = &site.url;

    for target in ["/v3/api-docs?key=hidden", "/absolute", "/api"] {
        let printed = run(&local, &format!("diff {url}{target} openapi.yaml"), 1);
        assert!(printed.contains("maximum length changed from 9 to 40"), "{printed}");
    }
    let printed = run(&local, &format!("check {url}/v3/api-docs?key=hidden"), 0);
    assert!(printed.contains(&format!("--> {url}/all.yaml:1:")), "{printed}");
    assert!(!printed.contains("hidden"), "{printed}");

    let printed = run(&local, &format!("check {url}/local"), 1);
    assert!(printed.contains("does not exist"), "{printed}");
    let printed = run(&local, &format!("check {url}/guarded"), 2);
    assert!(printed.contains("secret.yaml`: the server requires"), "{printed}");
}

#[test]
fn the_references_of_a_redirected_file_start_at_its_new_url() {
    let (paths, schemas) = DOCUMENT.split_once("components:\n  schemas:\n").unwrap();
    let document = paths.replace("#/components/schemas/Pet", "n.json");
    let local = crate::command::folder("remote-redirect");

    for reference in [r#"{"$ref": "base.yaml#/Pet"}"#, r#"{"$ref": ".\/base.yaml#/Pet"}"#] {
        let site = Site::start(&[
            ["/api/openapi.yaml", "200 OK", &document],
            ["/api/n.json", "302 Found\r\nLocation: /new/n.json", ""],
            ["/api/base.yaml", "200 OK", schemas],
            ["/new/n.json", "200 OK", reference],
            ["/new/base.yaml", "200 OK", &schemas.replace("40 }", "9 }")],
        ]);
        let url = format!("{}/api/openapi.yaml", site.url);

        let printed = run(&local, &format!("diff {url} openapi.yaml"), 1);
        assert!(printed.contains("maximum length changed from 9 to 40"), "{printed}");
        let [served] = mocked(&[&url], ["/openapi.json"]);
        assert!(served.replace(' ', "").contains("\"maxLength\":9"), "{served}");
    }
}

#[test]
fn a_tool_reads_a_file_and_another_one_below_its_path() {
    let paths = DOCUMENT.split_once("components:\n  schemas:\n").unwrap().0;
    let site = Site::start(&[
        ["/openapi.yaml", "200 OK", &paths.replace("#/components/schemas/Pet", "pet")],
        ["/pet", "200 OK", r#"{"type": "object", "properties": {"tag": {"$ref": "pet/tag"}}}"#],
        ["/pet/tag", "200 OK", r#"{"type": "string", "maxLength": 77}"#],
    ]);

    let [served] = mocked(&[&format!("{}/openapi.yaml", site.url)], ["/openapi.json"]);
    assert!(served.replace(' ', "").contains("\"maxLength\":77"), "{served}");
}

#[test]
fn a_url_in_the_options_of_a_crate_is_not_fetched() {
    let site = Site::start(&[["/api.yaml", "200 OK", DOCUMENT]]);
    let root = crate::init::empty("remote-saved");
    let options = format!("document = '{}/api.yaml'", site.url);
    std::fs::write(root.join("counterpart.toml"), options).unwrap();

    for command in ["check", "generate", "mock --listen 0", "diff openapi.yaml"] {
        run(&root, command, 2);
    }
    assert!(!site.has_seen("get"));
}

#[test]
fn conform_takes_the_contract_of_the_project() {
    let site = Site::start(&[["/pets", "200 OK\r\nContent-Type: application/json", "[]"]]);
    let root = crate::init::package("remote-project");
    run(&root, "init openapi.yaml", 0);

    let printed = text(&counterpart(&root, &["conform", &site.url]));

    assert!(printed.contains("against Pets 1.0.0") && site.has_seen("get /pets"), "{printed}");
}

#[test]
fn mock_and_conform_need_no_temporary_directory() {
    let document = format!("{HEAD}paths: {{ /pets: {{ $ref: pets.yaml }} }}");
    let site = Site::start(&[
        ["/api.yaml", "200 OK", &document],
        ["/pets.yaml", "200 OK", "get: { responses: { 204: { description: Done. } } }"],
        ["/pets", "204 Done", ""],
    ]);
    let command = |arguments: &[&str]| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart"));
        command.args(arguments).arg(format!("{}/api.yaml", site.url));
        command.env("TMPDIR", folder().join("missing"));
        command
    };

    let output = command(&["conform", &site.url]).output().unwrap();
    assert!(output.status.success(), "{}", text(&output));
    let mut mock = Program::start(command(&["mock", "--listen", "0"]).stdout(Stdio::piped()));
    assert!(get(&mock.read_address().unwrap(), "/pets").starts_with("HTTP/1.1 204"));
}

#[test]
fn mock_and_conform_recognize_a_crd_at_a_url() {
    let definition = "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition";
    let site = Site::start(&[["/crd.yaml", "200 OK", definition]]);
    let url = &site.url;

    for command in ["mock --listen 0", &format!("conform {url}")] {
        let output = run(folder(), &format!("{command} {url}/crd.yaml"), 2);
        assert!(output.contains("does not support CustomResourceDefinitions"), "{output}");
    }
}

const GZIP: &str = "200 OK\r\nContent-Encoding: gzip";

fn gzip(text: &str) -> Vec<u8> {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    encoder.write_all(text.as_bytes()).unwrap();
    encoder.finish().unwrap()
}

#[test]
fn compressed_documents_and_references_are_decompressed() {
    let document = format!("{HEAD}paths: {{ /pets: {{ $ref: pets.yaml }} }}");
    let pages = [
        ["/api.yaml", GZIP, &document],
        ["/pets.yaml", GZIP, "get: { responses: { 204: { description: Done } } }"],
        ["/brotli.yaml", "200 OK\r\nContent-Encoding: br", &document],
    ];
    let site = Site::start_encoding(&pages, gzip);
    run(folder(), &format!("check {}/api.yaml", site.url), 0);
    assert!(site.has_seen("/pets.yaml"));

    let printed = run(folder(), &format!("check {}/brotli.yaml", site.url), 2);
    assert!(printed.contains("`Content-Encoding: br`"), "{printed}");
}

#[test]
fn the_size_limit_applies_after_decompression() {
    let mebibyte = " ".repeat(1 << 20);
    let site = Site::start_encoding(&[["/", GZIP, &mebibyte]], |body| gzip(body).repeat(33));
    let printed = run(folder(), &format!("check {}", site.url), 2);
    assert!(printed.contains("32 MiB"), "{printed}");
}
