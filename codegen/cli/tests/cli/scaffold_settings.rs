//! What a new service gets for deployment and login, depending on its contract and runtime.

use std::path::PathBuf;

use counterpart_test_support::drift::write_if_changed;

use crate::init::{empty, package, read};
#[cfg(unix)]
use crate::warnings::Installed;
use crate::workspace::run;

const URL: &str = "https://git.example/counterpart";
const VERSION: &str = env!("CARGO_PKG_VERSION");

const PROTO: &str =
    "syntax = 'proto3'; message Item {} service Stock { rpc Get(Item) returns (Item); }";
const DOCUMENT: &str = "openapi: 3.1.0
info: { title: Shop, version: 1.0.0 }
components: { securitySchemes: { login: { type: http, scheme: bearer } } }
security: [{ login: [] }]
paths:
  /orders: { get: { responses: { '204': { description: Done. }, default: { description: Failed. } } } }
";

fn init(name: &str, document: &str, runtime: &str) -> PathBuf {
    let root = empty(name);
    write_if_changed(&root.join("shop.yaml"), document);
    run(&root, &format!("init shop.yaml --runtime {runtime}"), 0);
    root
}

fn variables(dockerfile: &str) -> Vec<&str> {
    dockerfile.lines().filter_map(|line| line.strip_prefix("ENV ")).collect()
}

#[test]
fn readiness_needs_a_free_path() {
    let declared = DOCUMENT.replace("/orders", "/readyz");
    let below_base = format!("{declared}servers: [{{ url: /v1 }}]\n");
    for (document, expected) in [(DOCUMENT, true), (&declared, false), (&below_base, true)] {
        let root = init("scaffold-readiness", document, URL);
        for file in ["src/main.rs", "README.md"] {
            assert_eq!(read(&root, file).contains("/readyz"), expected, "{document}");
        }
    }
}

#[test]
fn a_grpc_service_has_health_endpoints_with_and_without_rest() {
    let route = "import 'google/api/annotations.proto';
        service Routed { rpc Get(Item) returns (Item) { option (google.api.http).get = '/a'; } }";
    for (addition, builder) in
        [("", "grpc::server()"), (route, "grpc::rest::server(api::REST_BINDINGS)")]
    {
        let root = empty("scaffold-grpc-health");
        write_if_changed(&root.join("stock.proto"), &format!("{PROTO}{addition}"));
        run(&root, "init stock.proto -I . --name api", 0);

        let server = read(&root, "src/lib.rs");
        assert!(server.contains(builder) && server.contains("Lifecycle::new("), "{server}");
        assert_eq!(server.matches("lifecycle").count(), 3, "{server}");
        assert!(read(&root, "README.md").contains("/readyz"));
    }
}

#[test]
fn init_says_when_the_contract_displaces_the_readiness_endpoint() {
    for (path, expected) in [("/readyz", true), ("/orders", false)] {
        let root = empty("scaffold-displaced");
        write_if_changed(&root.join("shop.yaml"), &DOCUMENT.replace("/orders", path));
        let printed = run(&root, "init shop.yaml", 0);
        assert_eq!(printed.contains("no built-in readiness endpoint"), expected, "{printed}");
    }
}

#[test]
fn a_service_with_cursors_reads_and_lists_their_keys() {
    let paged = read(&counterpart_test_support::root(), "tests/toolkit/constructs/cursors.yaml");
    for (document, expected) in [(paged.as_str(), true), (DOCUMENT, false)] {
        let root = init("scaffold-cursors", document, URL);
        for file in ["src/lib.rs", "README.md"] {
            assert_eq!(read(&root, file).contains("CURSOR_KEYS"), expected, "{file}");
        }
    }
}

#[test]
fn workflows_cache_the_build() {
    for (file, contract) in [("shop.yaml", DOCUMENT), ("stock.proto", PROTO)] {
        let root = empty("scaffold-cache");
        write_if_changed(&root.join(file), contract);
        run(&root, &format!("init {file}"), 0);

        let workflow = read(&root, ".github/workflows/ci.yml");
        let (setup, _) = workflow.split_once("- run: cargo").unwrap();
        assert!(setup.contains("/target\n"), "{workflow}");
    }
}

#[test]
fn images_set_one_variable_per_line() {
    let root = init("scaffold-images", DOCUMENT, URL);
    assert_eq!(
        variables(&read(&root, "Dockerfile")),
        [
            "SHUTDOWN_DELAY_SECONDS=5",
            "IDLE_TIMEOUT_SECONDS=620",
            "METRICS_PORT=9464",
            "ADDRESS=0.0.0.0",
            "PORT=8080"
        ]
    );

    let root = empty("scaffold-images-grpc");
    write_if_changed(&root.join("stock.proto"), PROTO);
    run(&root, &format!("init stock.proto --runtime {URL}"), 0);
    assert_eq!(
        variables(&read(&root, "Dockerfile")),
        ["SHUTDOWN_DELAY_SECONDS=5", "METRICS_PORT=9464", "ADDRESS=0.0.0.0", "PORT=50051"]
    );
}

#[test]
fn the_authenticator_stub_takes_the_oidc_crate_from_the_source_of_the_runtime() {
    let basic = DOCUMENT.replace("scheme: bearer", "scheme: basic");
    for (document, runtime, expected) in [
        (DOCUMENT, VERSION.to_owned(), Some(format!("@{VERSION}"))),
        (DOCUMENT, URL.to_owned(), Some(format!(" --git {URL}"))),
        (DOCUMENT, format!("{URL}#aaaa"), Some(format!(" --git {URL} --rev aaaa"))),
        (&basic, URL.to_owned(), None),
    ] {
        let root = init("scaffold-oidc", document, &runtime);
        let stubs = read(&root, "src/handlers.rs");
        let sources = stubs.lines().filter_map(|line| line.split_once("add counterpart-oidc"));
        let sources: Vec<_> = sources.map(|(_, source)| source.to_owned()).collect();
        assert_eq!(sources, Vec::from_iter(expected), "{runtime}");
        assert!(!read(&root, "Cargo.toml").contains("counterpart-oidc"));
    }
}

#[test]
fn the_path_of_the_oidc_crate_starts_at_the_package() {
    let root = package("scaffold-oidc-path");
    write_if_changed(&root.join("shop.yaml"), DOCUMENT);
    write_if_changed(&root.join("vendor/runtime/Cargo.toml"), "package.name = 'counterpart'");
    run(&root, "init shop.yaml --runtime vendor/runtime", 0);

    let stubs = run(&root, "generate --handlers", 0);
    assert!(stubs.contains("cargo add counterpart-oidc --path vendor/runtime-oidc\n"), "{stubs}");
}

#[test]
#[cfg(unix)]
fn only_a_workflow_for_the_commit_of_the_cli_uses_its_quick_profile() {
    let commit = "3f2a3f2a3f2a3f2a3f2a3f2a3f2a3f2a3f2a3f2a";
    let command = Installed::new("quick-profile");
    command.record(&format!("git+{URL}#{commit}"));
    for (runtime, expected) in [
        (String::new(), 2),
        (format!(" --runtime https://git.example/fork#{}", &commit[..8]), 2),
        (format!(" --runtime {URL}#v{VERSION}"), 2),
        (format!(" --runtime {URL}#aaaaaaaa"), 0),
        (format!(" --runtime {URL}#main"), 0),
        (format!(" --runtime {URL}"), 0),
        (format!(" --runtime {VERSION}"), 0),
    ] {
        let root = empty("scaffold-profile");
        command.run(&root, &format!("init openapi.yaml{runtime}"));
        let workflow = read(&root, ".github/workflows/ci.yml");
        assert_eq!(workflow.matches(" --profile quick\n").count(), expected, "{workflow}");
    }
    assert!(read(&counterpart_test_support::root(), "Cargo.toml").contains("[profile.quick]"));
}

#[test]
fn only_a_members_new_dockerfile_builds_from_the_workspace() {
    for (members, has_dockerfile, expected) in
        [("['services/*']", false, true), ("['services/*']", true, false), ("[]", false, false)]
    {
        for command in ["init ../../openapi.yaml", "init ../../stock.proto"] {
            let root = empty("scaffold-member");
            write_if_changed(&root.join("Cargo.toml"), &format!("workspace.members = {members}"));
            write_if_changed(&root.join("stock.proto"), PROTO);
            let service = root.join("services/shop");
            write_if_changed(
                &service.join(if has_dockerfile { "Dockerfile" } else { "notes" }),
                "#",
            );
            run(&service, command, 0);

            let readme = read(&service, "README.md");
            let dockerfile = read(&service, "Dockerfile");
            let found = [
                readme.contains("docker build -t shop -f \"$PWD/Dockerfile\" ../.. "),
                dockerfile.contains("cargo build --release -p shop --bin shop "),
                dockerfile.contains("copy `Dockerfile.dockerignore`"),
                service.join("Dockerfile.dockerignore").exists(),
            ];
            assert_eq!(found, [expected; 4], "{command}\n{readme}{dockerfile}");
            assert!(service.join(".dockerignore").exists());
        }
    }
}
