//! What a new service gets for deployment and login, depending on its contract and runtime.

use std::path::PathBuf;

use counterpart_test_support::drift::write_if_changed;

use crate::init::{empty, package, read};
#[cfg(unix)]
use crate::warnings::Installed;
use crate::workspace::run;

const URL: &str = "https://git.example/counterpart";
const RELEASE_0_1_8: &str = "7e8d2eb9a6f49633944c1987de0863d5991e9c25";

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
fn readiness_needs_a_free_path_and_a_recent_runtime() {
    let declared = DOCUMENT.replace("/orders", "/readyz");
    let below_base = format!("{declared}servers: [{{ url: /v1 }}]\n");
    let older = format!("{URL}#{RELEASE_0_1_8}");
    for (document, runtime, expected) in [
        (DOCUMENT, URL, true),
        (&declared, URL, false),
        (&below_base, URL, true),
        (DOCUMENT, &older, false),
    ] {
        let root = init("scaffold-readiness", document, runtime);
        for file in ["src/main.rs", "README.md"] {
            assert_eq!(read(&root, file).contains("/readyz"), expected, "{runtime}\n{document}");
        }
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
fn only_workflows_for_the_current_interface_cache_the_build() {
    for (file, contract) in [("shop.yaml", DOCUMENT), ("stock.proto", PROTO)] {
        for (command, project, expected) in [("init", "", true), ("new old --from", "old", false)] {
            let root = empty("scaffold-cache");
            write_if_changed(&root.join(file), contract);
            run(&root, &format!("{command} {file}"), 0);

            let workflow = read(&root.join(project), ".github/workflows/ci.yml");
            let (setup, _) = workflow.split_once("- run: cargo").unwrap();
            assert_eq!(setup.contains("/target\n"), expected, "{workflow}");
        }
    }
}

#[test]
fn images_set_one_variable_per_line() {
    let root = init("scaffold-images", DOCUMENT, URL);
    assert_eq!(
        variables(&read(&root, "Dockerfile")),
        ["SHUTDOWN_DELAY_SECONDS=5", "IDLE_TIMEOUT_SECONDS=620", "ADDRESS=0.0.0.0", "PORT=8080"]
    );

    let root = empty("scaffold-images-grpc");
    write_if_changed(&root.join("stock.proto"), PROTO);
    run(&root, &format!("init stock.proto --runtime {URL}"), 0);
    assert_eq!(
        variables(&read(&root, "Dockerfile")),
        ["SHUTDOWN_DELAY_SECONDS=5", "ADDRESS=0.0.0.0", "PORT=50051"]
    );
}

#[test]
fn services_for_earlier_interfaces_keep_their_settings() {
    let root = empty("scaffold-earlier");
    write_if_changed(&root.join("shop.yaml"), DOCUMENT);
    write_if_changed(&root.join("stock.proto"), PROTO);
    run(&root, &format!("new shop --from shop.yaml --runtime {URL}"), 0);
    run(&root, &format!("new stock --from stock.proto --runtime {URL}"), 0);

    assert_eq!(variables(&read(&root, "shop/Dockerfile")), ["ADDRESS=0.0.0.0:8080"]);
    assert_eq!(
        variables(&read(&root, "stock/Dockerfile")),
        ["SHUTDOWN_DELAY_SECONDS=5", "ADDRESS=0.0.0.0:50051"]
    );
    for file in ["shop/README.md", "shop/src/main.rs", "stock/README.md", "stock/src/main.rs"] {
        assert!(!read(&root, file).contains("PORT"), "{file}");
    }
    assert!(!read(&root, "shop/src/handlers.rs").contains("oidc"));
}

#[test]
fn the_authenticator_stub_takes_the_oidc_crate_from_the_source_of_the_runtime() {
    let basic = DOCUMENT.replace("scheme: bearer", "scheme: basic");
    for (document, runtime, expected) in [
        (DOCUMENT, "0.1".to_owned(), Some("@0.1".to_owned())),
        (DOCUMENT, URL.to_owned(), Some(format!(" --git {URL}"))),
        (DOCUMENT, format!("{URL}#aaaa"), Some(format!(" --git {URL} --rev aaaa"))),
        (DOCUMENT, format!("{URL}#{RELEASE_0_1_8}"), None),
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
        (format!(" --runtime {URL}#v{}", env!("CARGO_PKG_VERSION")), 2),
        (format!(" --runtime {URL}#{RELEASE_0_1_8}"), 0),
        (format!(" --runtime {URL}#v0.1.10"), 0),
        (format!(" --runtime {URL}#main"), 0),
        (format!(" --runtime {URL}"), 0),
        (" --runtime 0.1".to_owned(), 0),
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
        for command in ["init ../../openapi.yaml", "init ../../stock.proto", "new ."] {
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
