//! The code of a new service for an OpenAPI document.

use counterpart_build::Generation;
use counterpart_build::write::File;
use counterpart_emit::router_outline;
use counterpart_model::Contract;

use super::base_path::base_path;
use super::{Code, SHARED_TEMPLATES, Service, allocator, call};
use crate::handlers;

pub(super) const MANIFEST: &str = include_str!("../../templates/service/manifest.txt");

/// The call in templates. Documents without an operation that is as simple get no such files.
const CALL: &str = "list_entries()";

/// The generated crate's features in the manifest.
const FEATURES: &str = r#"["plain-http", "serve"]"#;

/// The README's line about the example.
const EXAMPLE_COMMAND: &str = "cargo run --example client       # calls the running server\n";

/// The place of the handlers in the README.
const HANDLERS: &str = "`src/handlers.rs`";

/// The router in templates.
const ROUTER: &str = "my_service_api::server::Router { my_service_api: self }";

/// The end of the line of `main` that creates the service, and the URL in the example. They are for
/// documents without a base path.
const SERVICE: &str = "App::default().into_service();\n";
const URL: &str = "\"http://127.0.0.1:8080\"";

/// The path of the readiness endpoint, and the lines of `main` and the README that are about it.
const READINESS_PATH: &str = "/readyz";
const READINESS_LINES: [&str; 2] = [
    "        .with_readiness(\"/readyz\")\n",
    "\nPoint your load balancer's health check at `/readyz`, which fails during the shutdown delay.\n",
];

/// The end of the README's table of variables, and what follows it if the contract has cursors.
const LAST_VARIABLE: &str = "SIGTERM or Ctrl-C | `0` | `5` |\n";
const CURSOR_KEYS: &str = "\
| `CURSOR_KEYS` | Secret keys for pagination cursors, one per line; the first encrypts new cursors | A random key | A random key |

Set the same `CURSOR_KEYS` in every replica, or cursors fail after a restart and on other replicas.
To create a key, run `echo \"first:$(openssl rand -base64 32 | tr '+/' '-_')\"`.
";

/// The same URL in the README.
const SERVES: &str = "serves http://127.0.0.1:8080";

/// Files that differ only in names. They are those of a service `my-service` for the example
/// document.
const TEMPLATES: [(&str, &str); 4] = [
    ("Cargo.toml", MANIFEST),
    ("README.md", include_str!("../../templates/service/README.md")),
    ("src/lib.rs", include_str!("../../templates/service/src/lib.rs")),
    ("src/main.rs", include_str!("../../templates/service/src/main.rs")),
];

const EXAMPLE: &str = include_str!("../../templates/service/examples/client.rs");
const TEST: &str = include_str!("../../templates/service/tests/calls.rs");
const AUTHENTICATED_TEST: &str = include_str!("../../templates/service/tests/authenticated.rs");

pub(super) fn code(project: &Service, generation: &Generation) -> Option<Code> {
    let product = generation.product();
    let api = project.library();
    let has_server = product.files.iter().any(|file| file.path == "src/server.rs");
    let contract = product.contract.as_ref().filter(|_| has_server)?;
    let mut parts = vec![(ROUTER, handlers::router(contract, &api, "self"))];

    let path = base_path(contract).unwrap_or_default();
    if !path.is_empty() {
        parts.push((URL, format!("\"http://127.0.0.1:8080{path}\"")));
        parts.push((SERVES, format!("{SERVES}{path}")));
        let mounted = format!("    let service = service.with_base_paths([\"{path}\"]);\n");
        parts.push((SERVICE, format!("{SERVICE}{mounted}")));
    }
    let mut next = format!("cargo run                     {SERVES}{path}, with /docs\n");

    if uses_readiness_path(contract, &path) {
        eprintln!(
            "note: the service has no built-in readiness endpoint, because the contract uses \
             `{READINESS_PATH}`\n  \
             help: to fail a load balancer's checks during shutdown, add \
             `.with_readiness(PATH)` with an unused path in `src/main.rs`"
        );
        parts.extend(READINESS_LINES.map(|line| (line, String::new())));
    }

    if router_outline(contract).cursor_keys.is_some() {
        parts.push((LAST_VARIABLE, format!("{LAST_VARIABLE}{CURSOR_KEYS}")));
    }

    let mut templates = [SHARED_TEMPLATES.as_slice(), &TEMPLATES].concat();
    let contract = product.contract.as_ref().filter(|_| project.has_simple_client(generation));
    if let Some(contract) = contract
        && let Some(mut call) = call::example_call(contract)
    {
        templates.push(("examples/client.rs", EXAMPLE));
        if let Some((testable, credentials)) = call::testable_call(contract) {
            call = testable;
            let test = if credentials.is_empty() { TEST } else { AUTHENTICATED_TEST };
            templates.push(("tests/calls.rs", test));
            parts.extend(credential_parts(project, contract, &credentials));
        }
        parts.push((CALL, call));
        next += "  cargo run --example client    calls it\n";
    } else {
        parts.push((EXAMPLE_COMMAND, String::new()));
    }

    let stubs = handlers::new_files(generation, project);
    let location = stub_location(&stubs);
    next += &format!("Fill in the handlers in {location}.");

    parts.push((HANDLERS, location));
    parts.push((FEATURES, features(project).to_owned()));
    let mut files = project.fill_in(&templates, &parts);
    allocator::add(project, allocator::HTTP_COMMENT, &mut files);
    files.extend(stubs);
    Some(Code { files, next })
}

/// Names the places that have stubs. With a file per tag, `src/handlers.rs` may only declare
/// modules.
fn stub_location(stubs: &[File]) -> String {
    let implementing = stubs.iter().filter(|file| file.text.contains("\nimpl "));
    let mut places: Vec<&str> = implementing
        .map(
            |file| {
                if file.path.starts_with("src/handlers/") { "`src/handlers/`" } else { HANDLERS }
            },
        )
        .collect();
    places.dedup();
    places.join(" and ")
}

/// Returns the generated crate's features, including a transport for the example.
///
/// A dev-dependency for the transport would change the features of tokio, hyper and the runtime,
/// so `cargo test` would compile them, and everything above them, a second time.
fn features(project: &Service) -> &'static str {
    if project.has_client { FEATURES } else { r#"["serve"]"# }
}

fn uses_readiness_path(contract: &Contract, base_path: &str) -> bool {
    let mut paths = contract.operations.iter().map(|operation| &operation.path.text);
    paths.any(|path| format!("{base_path}{path}") == READINESS_PATH)
}

/// The replacements that make [`EXAMPLE`] and [`AUTHENTICATED_TEST`] send these `credentials`.
fn credential_parts(
    project: &Service,
    contract: &Contract,
    credentials: &str,
) -> [(&'static str, String); 5] {
    let api = project.library();
    let names = router_outline(contract);
    let router = handlers::router(contract, &api, "App::default()");
    [
        ("Client::new(url)", format!("Client::new(url){credentials}")),
        (".with_token(\"placeholder\")", credentials.to_owned()),
        ("server::Router::shared(App::default())", router.replacen(&format!("{api}::"), "", 1)),
        ("server::Authenticator", format!("server::{}", names.authenticator)),
        ("server::Credentials", format!("server::{}", names.credentials)),
    ]
}
