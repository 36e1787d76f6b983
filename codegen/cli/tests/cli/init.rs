//! `counterpart init`: what it creates and changes. `tests/toolkit` compiles its projects.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use counterpart_test_support::drift::write_if_changed;

use crate::command::{DOCUMENT, folder, text};
use crate::workspace::run;

const PACKAGE: &str = "[package]\nname = \"shop\"\nedition = \"2024\"\n";
const API: &str = "api = { path = \"api\", features = [\"plain-http\", \"serve\"] }\n";
const TOKIO: &str =
    "tokio = { version = \"1\", features = [\"macros\", \"net\", \"rt-multi-thread\"] }\n";
const STOCK: &str =
    "syntax = 'proto3'; message Item {} service Stock { rpc Get(Item) returns (Item); }";
const DEFINITION: &str = include_str!("../../templates/provider/crds/greetings.yaml");

/// A folder with `openapi.yaml`, above which no project is looked for.
pub(crate) fn empty(name: &str) -> PathBuf {
    let root = folder(name);
    fs::create_dir(root.join(".git")).unwrap();
    root
}

/// A new repository below `parent`, whose own files `init` then copies into the project.
pub(crate) fn repository_in(parent: &Path, name: &str) -> PathBuf {
    let root = parent.join(name);
    fs::create_dir_all(root.join(".git")).unwrap();
    root
}

pub(crate) fn package(name: &str) -> PathBuf {
    let root = empty(name);
    write_if_changed(&root.join("Cargo.toml"), PACKAGE);
    write_if_changed(&root.join("src/main.rs"), "fn main() {}\n");
    root
}

pub(crate) fn read(root: &Path, file: &str) -> String {
    fs::read_to_string(root.join(file)).unwrap()
}

/// Each file with its content, and each folder.
pub(crate) fn contents(folder: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let mut all = BTreeMap::new();
    for path in fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
        if path.is_dir() {
            all.extend(contents(&path));
        }
        all.insert(path.clone(), fs::read(path).unwrap_or_default());
    }
    all
}

/// The text of each file, by its path below the folder.
pub(crate) fn files(folder: &Path) -> BTreeMap<PathBuf, String> {
    let files = contents(folder).into_iter().filter(|(path, _)| path.is_file());
    let relative = files.map(|(path, bytes)| {
        (path.strip_prefix(folder).unwrap().to_owned(), String::from_utf8(bytes).unwrap())
    });
    relative.collect()
}

#[test]
fn a_server_only_gets_a_tls_library_if_its_document_needs_one() {
    let login = "  securitySchemes:
    login: { type: oauth2, flows: { clientCredentials: { tokenUrl: /token, scopes: {} } } }";
    let webhook = "webhooks: { born: { post: { responses: { '204': { description: A. } } } } }";
    for (addition, transport) in [
        ("servers: [{ url: 'http://localhost' }]", "plain-http"),
        (
            "servers: [{ url: '{scheme}://pets.example', variables: { scheme: { default: https } } }]",
            "reqwest",
        ),
        (login, "reqwest"),
        (webhook, "reqwest"),
    ] {
        let root = package("init-transport");
        write_if_changed(&root.join("openapi.yaml"), &format!("{DOCUMENT}{addition}\n"));
        let printed = run(&root, "init openapi.yaml", 0);
        assert!(read(&root, "Cargo.toml").contains(&format!("[\"{transport}\"")), "{addition}");
        assert_eq!(printed.contains("to call an `https` URL"), transport == "plain-http");
    }
}

#[test]
fn a_listed_member_below_an_excluded_directory_joins_the_workspace() {
    let root = empty("init-excluded");
    let manifest = "[workspace]\nresolver = '3'\nmembers = ['services/shop']\nexclude = ['services']\n\
                    [workspace.lints.rust]\nunsafe_code = 'forbid'\n";
    write_if_changed(&root.join("Cargo.toml"), manifest);
    let service = root.join("services/shop");
    write_if_changed(&service.join("openapi.yaml"), DOCUMENT);
    run(&service, "init openapi.yaml", 0);

    let manifest: toml::Table = read(&service, "Cargo.toml").parse().unwrap();
    assert!(manifest.contains_key("lints") && !manifest.contains_key("workspace"), "{manifest}");
}

#[test]
fn a_manifest_gets_no_direction_mark_from_a_title() {
    let root = empty("init-direction");
    write_if_changed(
        &root.join("openapi.yaml"),
        &DOCUMENT.replace("Pets,", "\u{202b}Pets\u{202c},"),
    );
    run(&root, "generate openapi.yaml --sdk --output pets", 0);
    assert!(read(&root, "pets/Cargo.toml").contains("\"Rust client for Pets\""));
}

#[test]
fn no_file_has_a_name_that_windows_reserves() {
    let root = empty("init-aux");
    let operation = |tag: &str| {
        format!(
            "  /{tag}:\n    get: {{ tags: [{tag}], responses: {{ '204': {{ description: A. }} }} }}\n"
        )
    };
    let head = "openapi: 3.1.0\ninfo: { title: Radio, version: 1.0.0 }\npaths:\n";
    write_if_changed(
        &root.join("openapi.yaml"),
        &format!("{head}{}{}", operation("Aux"), operation("COM1")),
    );

    run(&root, "init openapi.yaml", 0);

    let files = contents(&root);
    let stems = files.keys().filter_map(|path| path.file_stem()?.to_str());
    let stems: Vec<&str> = stems.collect();
    assert!(stems.contains(&"aux-module"), "{stems:?}");
    assert!(!stems.contains(&"aux") && !stems.contains(&"com1"), "{stems:?}");
}

#[test]
fn a_read_only_part_of_a_clients_request_is_optional() {
    let root = package("init-read-only-part");
    let document = "openapi: 3.1.0
info: { title: Books, version: 1.0.0 }
paths:
  /books:
    post:
      operationId: addBook
      requestBody:
        content:
          multipart/form-data:
            schema:
              required: [id, pages]
              properties: { id: { type: integer, readOnly: true }, pages: { type: integer } }
      responses: { '204': { description: Done. } }
";
    write_if_changed(&root.join("openapi.yaml"), document);

    run(&root, "init openapi.yaml --only client", 0);

    let operations = read(&root, "api/src/operations.rs");
    assert!(operations.contains("pub id: Option<i64>"), "{operations}");
    assert!(operations.contains("pub pages: i64"), "{operations}");
}

#[test]
fn a_package_gets_the_crate_and_what_a_program_needs() {
    let root = package("init-package");
    let printed = run(&root.join("src"), "init ../openapi.yaml", 0);
    assert!(printed.contains("use api::prelude::*;"), "{printed}");
    assert_eq!(read(&root, "Cargo.toml"), format!("{PACKAGE}\n[dependencies]\n{API}{TOKIO}"));
    assert_eq!(read(&root, "src/main.rs"), "fn main() {}\n");

    let rust_version = concat!("rust-version = \"", env!("CARGO_PKG_RUST_VERSION"), "\"");
    assert!(read(&root, "api/Cargo.toml").contains(rust_version));

    let options = read(&root, "api/counterpart.toml");
    assert!(options.ends_with("document = \"../openapi.yaml\"\nname = \"api\"\n"));
    for command in ["generate --check", "generate --check --output api", "check"] {
        run(&root, command, 0);
    }
    assert!(run(&root, "init openapi.yaml", 2).contains("`counterpart generate` to update it"));
}

#[test]
fn a_manifest_keeps_its_layout() {
    let all = r#"["macros", "net", "rt-multi-thread"]"#;
    let cases = [
        (
            "[dependencies]\nanyhow = '1'\nserde = '1'   # wire\nzip = '9'\n\n# last\n[lints]\n".to_owned(),
            format!("[dependencies]\nanyhow = '1'\n{API}serde = '1'   # wire\n{TOKIO}zip = '9'\n\n# last\n[lints]\n"),
        ),
        (
            "[dependencies]\n# storage\nsqlx = '1'\ntokio = \"1.40\" # pinned\n".to_owned(),
            format!("[dependencies]\n# storage\nsqlx = '1'\ntokio = {{ version = \"1.40\", features = {all} }} # pinned\n{API}"),
        ),
        (
            "[dependencies]\nzip = '9'\ntokio = { version = '1' }\n".to_owned(),
            format!("[dependencies]\nzip = '9'\ntokio = {{ version = '1', features = {all} }}\n{API}"),
        ),
        (
            "[dependencies]\ntokio = { version = '1', features = ['full'] }\n".to_owned(),
            format!("[dependencies]\n{API}tokio = {{ version = '1', features = ['full'] }}\n"),
        ),
        (
            "[dependencies]\nrt = { package = 'tokio', version = '1' }\n".to_owned(),
            format!("[dependencies]\n{API}rt = {{ package = 'tokio', version = '1', features = {all} }}\n"),
        ),
        (
            "[dependencies]\n[dependencies.tokio]\nversion = '1'\nfeatures = [\n  'macros',\n  'net', # ours\n]\n".to_owned(),
            format!("[dependencies]\n{API}[dependencies.tokio]\nversion = '1'\nfeatures = [\n  'macros',\n  'net', # ours\n  \"rt-multi-thread\",\n]\n"),
        ),
    ];
    for (before, after) in cases {
        let on_windows = |text: &str| format!("\u{feff}{PACKAGE}{text}").replace('\n', "\r\n");
        let forms = [
            (format!("{PACKAGE}{before}"), format!("{PACKAGE}{after}")),
            (on_windows(&before), on_windows(&after)),
        ];
        for (before, after) in forms {
            let root = package("init-layout");
            write_if_changed(&root.join("Cargo.toml"), &before);
            run(&root, "init openapi.yaml", 0);
            assert_eq!(read(&root, "Cargo.toml"), after);
        }
    }
}

#[test]
fn a_workspace_gets_a_member_and_each_name_once() {
    let root = empty("init-workspace");
    let manifest = "[workspace]\nmembers = [\n    \"crates/*\",\n]\n\n[workspace.dependencies]\ntokio = \"1\"\n";
    write_if_changed(&root.join("Cargo.toml"), manifest);
    assert!(run(&root, "init openapi.yaml", 0).contains("cargo add api --package MEMBER"));
    let expected =
        manifest.replace("]\n\n", "    \"api\",\n]\n\n").replace("tokio", &format!("{API}tokio"));
    assert_eq!(read(&root, "Cargo.toml"), expected);

    let member = root.join("crates/shop");
    write_if_changed(&member.join("Cargo.toml"), &format!("{PACKAGE}version.workspace = true\n"));
    run(&member, "init ../../openapi.yaml --only server", 0);
    let added =
        "shop-api = { path = \"api\", features = [\"serve\"] }\ntokio = { workspace = true, ";
    assert!(read(&member, "Cargo.toml").contains(added), "{}", read(&member, "Cargo.toml"));

    let service = root.join("crates/orders");
    fs::create_dir(&service).unwrap();
    run(&service, "init ../../openapi.yaml", 0);
    let own = read(&service, "Cargo.toml");
    assert!(own.contains("orders-api = ") && !own.contains("[workspace]"), "{own}");
    assert!(!service.join("contract").exists(), "a copy would not follow the original");
    assert!(read(&service, "README.md").contains("| `../../openapi.yaml` |"));
    assert_eq!(read(&root, "Cargo.toml"), expected);
    run(&root, "generate --check", 0);
}

#[test]
fn a_second_contract_is_named_after_its_document() {
    let root = package("init-second");
    for file in ["billing.yaml", "stock/openapi.yaml", "swagger.yaml"] {
        write_if_changed(&root.join(file), DOCUMENT);
    }
    run(&root, "init openapi.yaml", 0);
    run(&root, "init billing.yaml --only client", 0);
    run(&root, "init stock/openapi.yaml", 0);
    assert!(run(&root, "init swagger.yaml", 2).contains("`--name billing`"));
    run(&root, "init swagger.yaml --name pets", 0);

    let manifest = read(&root, "Cargo.toml");
    assert!(
        manifest.contains("billing-api = { path = \"billing-api\", features = [\"reqwest\"] }")
    );
    assert!(manifest.contains("stock-api = ") && manifest.contains("pets = { path = \"pets\""));
    assert!(read(&root, "billing-api/counterpart.toml").contains("tolerant = true"));
    assert!(!read(&root, "pets/counterpart.toml").contains("tolerant"));
}

#[test]
fn rules_for_pages_are_comments_that_work() {
    let root = package("init-pages");
    let parameter = "listPets\n      parameters: [{ name: page, in: query, schema: { type: integer, default: 1 } }]";
    write_if_changed(&root.join("openapi.yaml"), &DOCUMENT.replace("listPets", parameter));
    assert!(run(&root, "init openapi.yaml --only client", 0).contains("look paginated"));
    run(&root, "generate --check", 0);

    let options = read(&root, "api/counterpart.toml");
    let (head, rules) = options.split_once("\n\n# # ").unwrap();
    write_if_changed(
        &root.join("api/counterpart.toml"),
        &format!("{head}\n# {}", rules.replace("\n# ", "\n")),
    );
    assert!(run(&root, "generate --check", 1).contains("stale "));
    assert!(!run(&root, "check", 0).contains("paginated"));
}

#[test]
fn a_folder_without_a_project_gets_one() {
    let root = empty("init-service");
    write_if_changed(&root.join("README.md"), "mine");
    assert!(run(&root, "init openapi.yaml", 0).contains("created the `init-service` service"));
    assert!(read(&root, "src/handlers.rs").contains("async fn list_pets("));
    assert_eq!(read(&root, "README.md"), "mine");
    assert!(!root.join("contract").exists(), "the user's document stays the only one");
    run(&root, "generate --check", 0);

    let root = empty("init-client");
    run(&root, "init openapi.yaml --only client", 0);
    assert!(read(&root, "src/main.rs").contains("client.list_pets().await?"));

    let root = empty("init-sdk");
    run(&root, "init openapi.yaml --sdk", 0);
    assert!(read(&root, "Cargo.toml").contains("name = \"init-sdk\""));
    run(&root, "generate --check", 0);

    let root = empty("init-kinds");
    write_if_changed(&root.join("crds/greetings.yaml"), DEFINITION);
    run(&root, "init crds", 0);
    let version = |manifest: &str, table: &str| {
        let manifest: toml::Value = toml::from_str(manifest).unwrap();
        let owner = manifest.get(table).unwrap_or(&manifest);
        owner["dependencies"]["kube"]["version"].clone()
    };
    let ours = read(&counterpart_test_support::root(), "Cargo.toml");
    assert_eq!(version(&read(&root, "Cargo.toml"), "none"), version(&ours, "workspace"));
}

#[test]
fn a_new_project_needs_no_file_outside_its_repository() {
    let overlay = "overlay: 1.0.0\ninfo: { title: Title, version: '1' }\n\
                   actions: [{ target: $.info, update: { title: Animals } }]\n";
    let proto = "syntax = 'proto3';\npackage stock;\nmessage Item {}\n";
    for inputs in [
        "../in/openapi.yaml --overlay ../in/title.yaml",
        "../in/stock.proto",
        "../in/crds",
        "../in/crds/greetings.yaml",
    ] {
        let root = empty("init-copy");
        write_if_changed(&root.join("in/openapi.yaml"), DOCUMENT);
        write_if_changed(&root.join("in/title.yaml"), overlay);
        write_if_changed(&root.join("in/stock.proto"), proto);
        write_if_changed(&root.join("in/crds/greetings.yaml"), DEFINITION);
        let project = repository_in(&root, "project");

        run(&project, &format!("init {inputs}"), 0);
        fs::remove_dir_all(root.join("in")).unwrap();
        run(&project, "generate --check", 0);
    }
}

#[test]
fn a_project_with_kube_keeps_its_tls_library() {
    let root = package("init-kube");
    let kube = "kube = { version = '5', features = ['ring'";
    write_if_changed(&root.join("Cargo.toml"), &format!("{PACKAGE}[dependencies]\n{kube}] }}\n"));
    write_if_changed(&root.join("greetings.yaml"), DEFINITION);
    run(&root, "init greetings.yaml", 0);
    let manifest = read(&root, "Cargo.toml");
    assert!(manifest.contains(&format!("{kube}, \"client\"] }}")), "{manifest}");
}

#[test]
fn the_summary_tells_unsupported_features_from_operations() {
    let root = package("init-summary");
    let header = "All pets.\n          headers: { X-Total: { schema: { type: integer } } }";
    write_if_changed(&root.join("openapi.yaml"), &DOCUMENT.replace("All pets.", header));
    let printed = run(&root, "init openapi.yaml --client progenitor", 0);
    assert!(printed.contains("are supported; 1 unsupported feature\n"), "{printed}");
}

#[test]
fn a_failure_leaves_nothing_behind() {
    let check = |root: &Path, arguments: &str, code: i32, reason: &str| {
        let before = contents(root);
        let printed = run(root, arguments, code);
        assert!(printed.contains(reason), "{printed}");
        assert!(contents(root) == before, "`{arguments}` has changed the folder");
    };
    let root = package("init-failure");
    write_if_changed(&root.join("broken.yaml"), "openapi: 9.0.0\n");
    check(&root, "init broken.yaml", 1, "nothing was written");
    check(&root, "init openapi.yaml --dry-run", 0, "change Cargo.toml");
    check(&root, "init openapi.yaml --tag none", 2, "none");
    check(&root, "init openapi.yaml --name fn", 2, "invalid crate name");
    check(&root, "init openapi.yaml --name shop", 2, "a crate named `shop`");
    check(&root, "init openapi.yaml --output .", 2, "already exists");

    write_if_changed(&root.join("api/src/lib.rs"), "// mine\n");
    check(&root, "init openapi.yaml", 2, "`--output`");

    // The manifest is written last, so all other files have to be removed again.
    let mut permissions = fs::metadata(root.join("Cargo.toml")).unwrap().permissions();
    permissions.set_readonly(true);
    fs::set_permissions(root.join("Cargo.toml"), permissions).unwrap();
    check(&root, "init openapi.yaml --output crates/pets", 2, "read-only");

    let root = empty("init-failure-new");
    write_if_changed(&root.join(".github"), "a file");
    check(&root, "init openapi.yaml", 2, "nothing was written");
    write_if_changed(&root.join("Cargo.toml"), "[package\n");
    check(&root, "init openapi.yaml", 2, "Cargo.toml");
}

#[test]
fn other_commands_read_the_document_as_its_crate_does() {
    let root = package("init-tools");
    let limit =
        "listPets\n      parameters: [{ name: limit, in: query, schema: { type: integer } }]";
    write_if_changed(&root.join("openapi.yaml"), &DOCUMENT.replace("listPets", limit));
    // Only a server needs a response for invalid requests.
    assert!(run(&root, "check openapi.yaml", 0).contains("CP2021"));
    run(&root, "init openapi.yaml --only client", 0);
    assert!(!run(&root, "check openapi.yaml", 0).contains("CP2021"));
}

#[test]
fn a_proto_with_routes_is_served_as_rest() {
    let annotations = "syntax = 'proto3'; package google.api; import 'google/protobuf/descriptor.proto';
        message Http { string get = 2; } extend google.protobuf.MethodOptions { Http http = 72295728; }";
    let has_rest = |root: PathBuf, option: &str| {
        let proto = format!(
            "syntax = 'proto3'; import 'google/api/annotations.proto'; message Item {{}}
            service Stock {{ rpc Get(Item) returns (Item) {{ {option} }} }}"
        );
        write_if_changed(&root.join("protos/stock.proto"), &proto);
        write_if_changed(&root.join("protos/google/api/annotations.proto"), annotations);
        run(&root, "init protos/stock.proto -I protos", 0);

        let mentions = |(file, text): (&str, &str)| {
            fs::read_to_string(root.join(file)).is_ok_and(|content| content.contains(text))
        };
        [("Cargo.toml", "\"rest\"]"), ("src/lib.rs", "rest::server("), ("README.md", "gRPC-Web")]
            .map(mentions)
    };

    let route = "option (google.api.http).get = '/item';";
    assert_eq!(has_rest(empty("init-rest"), route), [true; 3]);
    assert_eq!(has_rest(package("init-rest-package"), route), [true, false, false]);
    assert_eq!(has_rest(empty("init-without-rest"), ""), [false; 3]);
}

#[test]
fn a_new_service_has_a_health_page_outside_its_base_path() {
    let main_of = |name: &str, server: &str, path: &str| {
        let root = empty(name);
        let document = format!(
            "openapi: 3.1.0\ninfo: {{ title: Shop, version: '1' }}\nservers: [{{ url: '{server}' }}]\n\
             paths: {{ {path}: {{ get: {{ responses: {{ '204': {{ description: Up. }} }} }} }} }}\n"
        );
        write_if_changed(&root.join("openapi.yaml"), &document);
        run(&root, "init openapi.yaml", 0);

        let main = read(&root, "src/main.rs");
        [".with_health(\"/healthz\")", ".with_base_paths([\"/v1\"]);", "serve(listener, service)"]
            .map(|text| main.contains(text))
    };

    assert_eq!(main_of("init-health", "/", "/orders"), [true, false, true]);
    assert_eq!(main_of("init-nested-health", "/v1", "/healthz"), [true; 3]);
}

#[test]
fn only_the_program_of_a_new_service_gets_an_allocator() {
    let has_mimalloc = |root: PathBuf, command: &str| {
        write_if_changed(&root.join("stock.proto"), STOCK);
        run(&root, command, 0);
        ["Cargo.toml", "src/main.rs", "api/Cargo.toml"]
            .map(|file| read(&root, file).contains("mimalloc"))
    };

    for contract in ["openapi.yaml", "stock.proto"] {
        let init = format!("init {contract}");

        assert_eq!(has_mimalloc(empty("allocator"), &init), [true, true, false], "{init}");
        assert_eq!(has_mimalloc(package("allocator-package"), &init), [false; 3], "{init}");
    }
}

#[test]
fn a_service_gets_no_allocator_if_one_of_its_crates_has_that_name() {
    // The folder, the options, and the name of the generated crate.
    let cases = [
        ("mimalloc", "", "api"),
        ("shop", " --name mimalloc", "mimalloc"),
        ("shop", " --output mimalloc", "mimalloc"),
        ("shop", " --name mimalloc --only client", "mimalloc"),
    ];
    for contract in ["openapi.yaml", "stock.proto"] {
        for (service, options, api) in cases {
            let parent = empty("allocator-name");
            write_if_changed(&parent.join("stock.proto"), STOCK);
            let root = parent.join(service);
            fs::create_dir(&root).unwrap();
            let command = format!("init ../{contract}{options}");

            run(&root, &command, 0);

            let manifest: toml::Table = read(&root, "Cargo.toml").parse().unwrap();
            let dependencies = &manifest["dependencies"];
            assert_eq!(manifest["package"]["name"].as_str(), Some(service), "{command}");
            assert_eq!(dependencies[api]["path"].as_str(), Some(api), "{command}");
            assert_eq!(dependencies.get("mimalloc").is_some(), api == "mimalloc", "{command}");
            assert!(!read(&root, "src/main.rs").contains("global_allocator"), "{command}");
        }
    }
}

#[test]
fn the_generated_crate_cannot_have_the_name_of_a_dependency_of_a_new_service() {
    let with_contracts = || {
        let root = empty("init-taken-names");
        write_if_changed(&root.join("stock.proto"), STOCK);
        root
    };

    for contract in ["openapi.yaml", "stock.proto"] {
        let root = with_contracts();
        run(&root, &format!("init {contract} --name own"), 0);
        let manifest: toml::Table = read(&root, "Cargo.toml").parse().unwrap();
        let dependencies = manifest["dependencies"].as_table().unwrap();

        // A service can do without its allocator.
        for name in dependencies.keys().filter(|name| *name != "own" && *name != "mimalloc") {
            let root = with_contracts();
            run(&root, &format!("init {contract} --name {name}"), 2);
            assert!(!root.join("Cargo.toml").exists(), "{name}");
        }
    }
}

#[test]
fn check_and_the_workflow_cover_a_second_contract() {
    let root = empty("init-second-contract");
    assert!(!run(&root, "init openapi.yaml", 0).contains("GitHub"));
    write_if_changed(&root.join("billing.yaml"), DOCUMENT);
    run(&root, "init billing.yaml --only client", 0);
    let workflow = read(&root, ".github/workflows/ci.yml");
    let step = workflow.rsplit_once("run: counterpart ").unwrap().1.lines().next().unwrap();
    for command in [step, "check", "lint", "validate"] {
        run(&root, command, 0);
    }

    write_if_changed(&root.join("billing.yaml"), &DOCUMENT.replace("schemas/Pet", "schemas/Cat"));

    for command in [step, "check"] {
        assert!(run(&root, command, 1).contains("1 of 2 crates failed: `billing-api`"));
    }
}

#[test]
fn a_workflow_below_the_top_of_the_repository_gets_a_warning() {
    let service = empty("init-below").join("services/shop");
    fs::create_dir_all(&service).unwrap();

    let printed = run(&service, "init ../../openapi.yaml", 0);

    assert!(printed.contains("warning: GitHub won't run"), "{printed}");
}

#[test]
fn the_help_leads_to_init_first() {
    let root = folder("init-help");
    assert!(run(&root, "--help", 0).contains("Commands:\n  init "));

    let short = run(&root, "generate -h", 0);
    assert!(!short.contains("--only") && short.contains("counterpart init"), "{short}");
    assert!(run(&root, "generate --help", 0).contains("--only"));
}

#[test]
fn an_interrupted_run_is_completed_by_the_next() {
    let new: &[&str] = &["Cargo.toml", "api/Cargo.toml", "src/handlers.rs", "api/src/lib.rs"];
    let existing: &[&str] = &["api/Cargo.toml", "api/src/lib.rs"];
    let alone: &[&str] = &["Cargo.toml", "src/lib.rs"];
    // The files that are written last, in reverse order.
    for (is_package, flags, last) in
        [(false, "", new), (true, "", existing), (false, " --sdk", alone)]
    {
        for count in usize::from(!is_package)..=last.len() {
            let root = if is_package { package("init-resumed") } else { empty("init-resumed") };
            let command = format!("init openapi.yaml{flags}");
            // Without rustfmt, the files stay as they were written.
            let init = || {
                let mut init = Command::new(env!("CARGO_BIN_EXE_counterpart"));
                init.args(command.split(' ')).env("PATH", "").current_dir(&root).output().unwrap()
            };
            assert!(init().status.success());
            let complete = files(&root);

            if is_package {
                write_if_changed(&root.join("Cargo.toml"), PACKAGE);
            }
            last.iter().take(count).for_each(|file| fs::remove_file(root.join(file)).unwrap());
            let output = init();
            assert!(output.status.success(), "{command} without {count}: {}", text(&output));
            assert_eq!(files(&root), complete, "{command} without {count}");
            assert_eq!(init().status.code(), Some(2));
        }
    }
}

#[test]
#[cfg(unix)]
fn a_run_that_is_killed_while_writing_is_completed_by_the_next() {
    // The system kills a process whose file exceeds this number of blocks.
    let init = |root: &Path, blocks: &str| {
        let script = format!("ulimit -c 0; ulimit -f {blocks}; exec \"$0\" init openapi.yaml");
        let mut shell = Command::new("/bin/sh");
        shell.args(["-c", script.as_str(), env!("CARGO_BIN_EXE_counterpart")]);
        shell.env("PATH", "").current_dir(root).output().unwrap()
    };
    let root = empty("init-killed");
    assert!(init(&root, "unlimited").status.success());
    let complete = files(&root);

    for blocks in ["0", "2"] {
        let root = empty("init-killed");
        assert!(!init(&root, blocks).status.success());

        let output = init(&root, "unlimited");
        assert!(output.status.success(), "{}", text(&output));
        assert_eq!(files(&root), complete, "{blocks} blocks");
    }
}

#[test]
fn a_crate_that_the_root_does_not_depend_on_is_still_a_generated_crate() {
    let root = empty("init-unused-crate");
    write_if_changed(&root.join("Cargo.toml"), "[workspace]\nmembers = ['api']\n");
    run(&root, "generate openapi.yaml --output api", 0);
    write_if_changed(&root.join("openapi.yaml"), &DOCUMENT.replace("40", "30"));

    assert!(run(&root, "init openapi.yaml", 2).contains("`api` is already a generated crate"));
}

#[test]
fn a_workspace_can_list_its_members_with_any_glob() {
    for (pattern, is_listed) in
        [("[ab]pi", true), ("./a*", true), ("[xy]pi", false), ("*/api", false)]
    {
        let root = empty("init-[globs]");
        write_if_changed(
            &root.join("Cargo.toml"),
            &format!("[workspace]\nmembers = ['{pattern}']"),
        );
        run(&root, "init openapi.yaml", 0);

        let manifest: toml::Table = read(&root, "Cargo.toml").parse().unwrap();
        let members = manifest["workspace"]["members"].as_array().unwrap();
        assert_eq!(members.len() == 1, is_listed, "{pattern}");
    }
}
