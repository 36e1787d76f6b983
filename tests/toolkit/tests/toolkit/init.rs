//! The projects of `counterpart init` compile without a warning, whatever their names, and also
//! after `generate --handlers` has followed a change of the contract.
//!
//! Our own projects are members of one workspace, so that their dependencies are compiled once.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use counterpart_test_support::cargo::nested_cargo;
use counterpart_test_support::components::soak_tests;
use counterpart_test_support::corpus::documents_with_operations_up_to;
use counterpart_test_support::dependencies::{
    ALLOW_UNUSED, Runtimes, manifest_table_with, reusing_cargo,
};
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::{programs, root};

const HEAD: &str = "openapi: 3.1.0
info: { title: Shop, version: 1.0.0 }
components: { securitySchemes: { token: { type: http, scheme: bearer } } }
paths:
  /health: { get: { operationId: health, responses: { '204': { description: Up. }, '404': { description: Gone. } } } }
";

const PROTO: &str = "syntax = 'proto3';
package stock.v1;
message Item {
  string name = 1;
  int32 type = 2 [deprecated = true];
  oneof size { int32 grams = 3; Item box = 4; }
}
service Stock {
  rpc Get(Item) returns (Item);
}
";

/// Handlers whose error is mapped, and a test that provokes it.
const MAPPED: &str = "use mapped_api::prelude::*;

#[derive(Clone)]
pub struct App;

impl MappedApi for App {
    async fn health(&self, _: Call, _: HealthRequest) -> HealthResult {
        Ok(\"x\".parse::<u8>().map(drop)?)
    }
}

#[tokio::test]
async fn it_is_gone() {
    let gone = |_: &std::num::ParseIntError| Some(Problem::NotFound);
    let router = Router::shared(App).map_error(gone);
    assert!(Client::new(router.into_service()).health().await.is_err());
}
";

/// The first two operations would reject the scaffolded test's call, and the third needs several
/// credentials and a scope.
const GUARDED: &str = "openapi: 3.1.0
info: { title: Vault, version: 1.0.0 }
components:
  securitySchemes:
    certificate: { type: mutualTLS }
    login: { type: http, scheme: basic }
    header: { type: apiKey, in: cookie, name: key }
security: [{ certificate: [] }, { login: [read], header: [] }]
paths:
  /a: { get: { security: [{ certificate: [] }], responses: &done { '204': { description: Done. }, default: { description: Failed. } } } }
  /b: { get: { parameters: [{ name: q, in: query, required: true, schema: { type: string, maxLength: 2 } }], responses: *done } }
  /c: { delete: { tags: [Authenticator], responses: *done } }
";

/// Inputs whose patterns are easy to get wrong: keywords, deprecated and read-only fields, a
/// parameter named `body`, and bodies that are optional, multipart or not a struct.
const INPUTS: &str = "openapi: 3.1.0
info: { title: Inputs, version: 1.0.0 }
components:
  schemas:
    Note:
      type: object
      required: [id]
      additionalProperties: { type: string }
      properties: { id: { type: string, readOnly: true }, type: { type: string }, old: { type: string, deprecated: true } }
paths:
  /notes:
    get:
      operationId: list
      parameters: [{ name: limit, in: query, schema: { type: integer, default: 5 } }, { name: fn, in: query, deprecated: true, schema: { type: string } }]
      responses: { '200': { description: A note., content: &note { application/json: { schema: { $ref: '#/components/schemas/Note' } } } } }
    post:
      parameters: [{ name: body, in: query, schema: { type: string } }]
      requestBody: { required: true, content: *note }
      responses: &done { '204': { description: Done. } }
    put: { requestBody: { content: *note }, responses: *done }
    patch: { requestBody: { content: { multipart/form-data: { schema: { type: object, properties: { file: { type: string, format: binary } } } } } }, responses: *done }
    delete: { requestBody: { content: { text/plain: { schema: { type: string, maxLength: 9 } } } }, responses: *done }
";

/// A document with an operation that needs a token for each of these tags.
fn document(tags: &[&str]) -> String {
    tags.iter().enumerate().fold(HEAD.to_owned(), |text, (number, tag)| {
        text + &format!(
            "  /{number}: {{ get: {{ operationId: get{number}, tags: [{tag}], security: [{{ token: [] }}], \
             responses: {{ '204': {{ description: Done. }} }} }} }}\n"
        )
    })
}

#[test]
fn projects_compile_before_and_after_a_change() {
    let workspace = empty_workspace("init");
    let member = |name: &str, file: &str, text: &str| -> PathBuf {
        let folder = workspace.join("members").join(name);
        write_if_changed(&folder.join(file), text);
        folder
    };

    // The tags have the names of the crate, of its modules and types, and of a keyword.
    let tags = ["api", "types", "server", "App", "Client", "type"];
    let service = member("tokio", "openapi.yaml", &document(&tags));
    create(&service, "init openapi.yaml");
    let growing = member("fn", "openapi.yaml", HEAD);
    create(&growing, "init openapi.yaml");
    let nested = HEAD.replace("paths:", "servers: [{ url: /v1 }]\npaths:");
    create(&member("nested", "openapi.yaml", &nested), "init openapi.yaml");
    let vault = member("vault", "openapi.yaml", GUARDED);
    create(&vault, "init openapi.yaml");
    assert!(fs::read_to_string(vault.join("tests/calls.rs")).unwrap().contains("delete_c()"));
    let inputs = member("inputs", "openapi.yaml", INPUTS);
    create(&inputs, "init openapi.yaml");
    let stubs = fs::read_to_string(inputs.join("src/handlers.rs")).unwrap();
    let with_accessor = stubs.replacen("todo!()", "todo!(\"{}\", request.limit())", 1);
    fs::write(inputs.join("src/handlers.rs"), with_accessor).unwrap();
    create(&member("caller", "openapi.yaml", HEAD), "init openapi.yaml --only client");
    let depot = member("depot", "stock.proto", PROTO);
    create(&depot, "init stock.proto");

    let library = |name: &str| format!("[package]\nname = \"{name}\"\nedition = \"2024\"\n");
    let stock = member("stock", "Cargo.toml", &library("stock"));
    write_if_changed(&stock.join("stock.proto"), PROTO);
    create(&stock, "init stock.proto");
    let printed =
        counterpart(&stock).args(["generate", "-o", "api", "--handlers"]).output().unwrap();
    write_if_changed(&stock.join("src/lib.rs"), &String::from_utf8(printed.stdout).unwrap());

    let mapped = member("mapped", "Cargo.toml", &library("mapped"));
    write_if_changed(&mapped.join("openapi.yaml"), HEAD);
    write_if_changed(&mapped.join("src/lib.rs"), MAPPED);
    create(&mapped, "init openapi.yaml");

    // What was there before stays, so one build shows both states.
    write_if_changed(
        &service.join("openapi.yaml"),
        &document(&[&tags[..], &["type", "problem"]].concat()),
    );
    write_if_changed(&growing.join("openapi.yaml"), &document(&["orders"]));
    let tagged = "  /d: { get: { tags: [later], responses: *done } }\n";
    write_if_changed(&vault.join("openapi.yaml"), &format!("{GUARDED}{tagged}"));
    let watch = "  rpc Watch(Item) returns (stream Item);\n}\nservice Audit { rpc Log(stream Item) returns (Item); }\n";
    write_if_changed(
        &stock.join("stock.proto"),
        &(PROTO.trim_end_matches("}\n").to_owned() + watch),
    );
    run(counterpart(&workspace).args(["generate", "--handlers"]));
    assert!(fs::read_to_string(stock.join("src/lib.rs")).unwrap().contains("async fn log("));
    assert!(growing.join("src/handlers/orders.rs").exists());
    run(Command::new("cargo")
        .args(["fmt", "--check", "-p", "tokio-app", "-p", "fn-app"])
        .current_dir(&workspace));

    let manifest = mapped.join("Cargo.toml");
    // The features of the runtime that `init` enables are a subject of this test.
    let table = manifest_table_with(Runtimes::Own);
    fs::write(&manifest, fs::read_to_string(&manifest).unwrap() + &table).unwrap();
    let records = workspace.join("records");
    let mut tests = reusing_cargo(&workspace);
    tests
        .args(["test", "--workspace", "--quiet"])
        .env(counterpart_build::coverage::VARIABLE, &records);
    let printed = run(&mut tests);
    assert!(!printed.contains("warning"), "{printed}");

    let mut coverage = counterpart(&mapped);
    coverage.args(["coverage", "mapped-api=openapi.yaml", "--records"]).arg(records);
    assert!(run(&mut coverage).contains("mapped-api: 1 of 1 declared errors triggered"));

    // The same command compiles nothing again, and names the test programs.
    let artifacts = run(tests.args(["--no-run", "--message-format=json"]));
    a_stale_crate_fails_the_tests(&artifacts, &inputs, "openapi.yaml", ("limit", "size"));
    a_stale_crate_fails_the_tests(&artifacts, &depot, "stock.proto", ("grams", "ounces"));
}

/// Runs a new service's `generated_crate` test before and after an edit to its contract.
fn a_stale_crate_fails_the_tests(
    artifacts: &str,
    service: &Path,
    contract: &str,
    (old, new): (&str, &str),
) {
    let source = service.join("tests/generated_crate.rs");
    let artifact = artifacts.lines().find(|line| line.contains(source.to_str().unwrap())).unwrap();
    let artifact: serde_json::Value = serde_json::from_str(artifact).unwrap();

    let test = |path: &Path| {
        let mut test = Command::new(artifact["executable"].as_str().unwrap());
        let output = test.current_dir(service).env("PATH", path).output().unwrap();
        (
            output.status.success(),
            String::from_utf8([output.stdout, output.stderr].concat()).unwrap(),
        )
    };
    let cli = programs::program("counterpart");
    let installed = cli.parent().unwrap();
    let (passes, printed) = test(installed);
    assert!(passes && !printed.contains("note:"), "{printed}");

    let original = fs::read_to_string(service.join(contract)).unwrap();
    fs::write(service.join(contract), original.replace(old, new)).unwrap();
    let (passes, printed) = test(installed);
    assert!(!passes && printed.contains("run `counterpart generate --handlers`"), "{printed}");

    let other = service.join("other-cli");
    let (passes, printed) = test(&other);
    assert!(passes && printed.contains("`counterpart` isn't installed"), "{printed}");

    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt;

        let script = other.join("counterpart");
        write_if_changed(&script, "#!/bin/sh\necho counterpart 0.0.1\n");
        fs::set_permissions(script, fs::Permissions::from_mode(0o755)).unwrap();
        let (passes, printed) = test(&other);
        assert!(passes && printed.contains("0.0.1 isn't the runtime's version"), "{printed}");
    }
    fs::write(service.join(contract), original).unwrap();
}

/// Only `cargo xtask soak` runs it, because it takes minutes.
#[test]
fn the_project_of_each_public_document_compiles() {
    if !soak_tests() {
        return;
    }

    let mut failures = Vec::new();
    for document in documents_with_operations_up_to(300) {
        if counterpart_test_support::corpus::NO_SERVERS.iter().any(|name| document.ends_with(name))
        {
            continue;
        }

        let workspace = empty_workspace("init-corpus");
        let name = document.file_stem().unwrap().to_str().unwrap();
        let project = workspace.join("members").join(name);
        fs::create_dir_all(&project).unwrap();

        let mut init = counterpart(&project);
        init.arg("init").arg(document.canonicalize().unwrap());
        init.arg("--runtime").arg(root().join("codegen/runtime"));
        let mut check = nested_cargo(&workspace);
        check.args(["check", "--workspace", "--all-targets", "--quiet", "--offline"]);

        // Only `init` may warn, since it reports what is wrong with the document.
        let created = init.output().unwrap();
        // A document without operations gets an empty program, which doesn't use its crate yet.
        if String::from_utf8_lossy(&created.stderr).contains("0 of 0 operations") {
            let manifest = project.join("Cargo.toml");
            fs::write(&manifest, fs::read_to_string(&manifest).unwrap() + "\n" + ALLOW_UNUSED)
                .unwrap();
        }
        let checked = if created.status.success() { check.output().unwrap() } else { created };
        if !checked.status.success() || !checked.stderr.is_empty() {
            failures.push(format!("{name}: {:.2000}", String::from_utf8_lossy(&checked.stderr)));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// A workspace for the folders in `members`.
fn empty_workspace(name: &str) -> PathBuf {
    let workspace = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&workspace);
    let manifest = "[workspace]\nresolver = \"3\"\nmembers = [\"members/*\"]\n";
    write_if_changed(&workspace.join("Cargo.toml"), manifest);
    fs::copy(root().join("Cargo.lock"), workspace.join("Cargo.lock")).unwrap();
    workspace
}

fn counterpart(folder: &Path) -> Command {
    let mut command = Command::new(programs::program("counterpart"));
    command.current_dir(folder);
    command
}

fn create(folder: &Path, arguments: &str) {
    let runtime = root().join("codegen/runtime");
    run(counterpart(folder).args(arguments.split(' ')).arg("--runtime").arg(runtime));
}

fn run(command: &mut Command) -> String {
    let output = command.output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(output.status.success(), "{command:?}\n{text}");
    text
}
