//! Exit codes, files and messages of `generate`, `check` and `publish`.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use crate::init::{contents, empty, read, repository_in};
use crate::workspace::run;

pub(crate) const DOCUMENT: &str = r"openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
paths:
  /pets:
    get:
      operationId: listPets
      responses:
        '200':
          description: All pets.
          content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Pet' } } } }
components:
  schemas:
    Pet: { type: object, required: [name], properties: { name: { type: string, maxLength: 40 } } }
";

pub(crate) fn folder(name: &str) -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("command").join(name);
    let _ = std::fs::remove_dir_all(&path);
    std::fs::create_dir_all(&path).unwrap();
    std::fs::write(path.join("openapi.yaml"), DOCUMENT).unwrap();
    path
}

pub(crate) fn counterpart(folder: &Path, arguments: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_counterpart"))
        .args(arguments)
        .current_dir(folder)
        .output()
        .unwrap()
}

fn code(output: &Output) -> Option<i32> {
    output.status.code()
}

pub(crate) fn text(output: &Output) -> String {
    format!(
        "{}{}",
        String::from_utf8_lossy(&output.stdout),
        String::from_utf8_lossy(&output.stderr)
    )
}

#[test]
fn later_runs_need_no_arguments() {
    let folder = folder("generate");
    let output = counterpart(
        &folder,
        &["generate", "openapi.yaml", "--output", "my-api", "--only", "client"],
    );
    assert_eq!(code(&output), Some(0), "{}", text(&output));
    let kept = std::fs::read_to_string(folder.join("my-api/counterpart.toml")).unwrap();
    assert!(
        kept.contains("document = \"../openapi.yaml\"") && kept.contains("only = \"client\""),
        "{kept}"
    );
    assert!(!folder.join("my-api/src/server.rs").exists());

    let output = counterpart(&folder.join("my-api"), &["generate", "--check"]);
    assert_eq!(code(&output), Some(0), "{}", text(&output));

    std::fs::write(folder.join("openapi.yaml"), DOCUMENT.replace("maxLength: 40", "maxLength: 41"))
        .unwrap();
    let output = counterpart(&folder.join("my-api"), &["generate", "--check"]);
    assert_eq!(code(&output), Some(1));
    assert!(
        text(&output).contains("stale ") && text(&output).contains("to update it"),
        "{}",
        text(&output)
    );
    let output = counterpart(&folder.join("my-api"), &["generate", "--dry-run"]);
    assert_eq!(code(&output), Some(0));
    let output = counterpart(&folder.join("my-api"), &["generate"]);
    assert_eq!(code(&output), Some(0), "{}", text(&output));
    assert_eq!(code(&counterpart(&folder.join("my-api"), &["generate", "--check"])), Some(0));
}

#[test]
fn the_runtime_is_a_relative_path_in_a_checkout_and_otherwise_as_chosen() {
    let folder = folder("runtime");
    // The real target folder can be outside the checkout.
    let program = folder.join("checkout/target/counterpart");
    std::fs::create_dir_all(folder.join("checkout/target")).unwrap();
    std::fs::hard_link(env!("CARGO_BIN_EXE_counterpart"), &program).unwrap();
    std::os::unix::fs::symlink(
        counterpart_test_support::root().join("codegen"),
        folder.join("checkout/codegen"),
    )
    .unwrap();
    let manifest = |runtime: &[&str]| {
        let mut command = Command::new(&program);
        command.args(["generate", "openapi.yaml", "--output", "my-api"]).args(runtime);
        let output = command.current_dir(&folder).output().unwrap();
        assert_eq!(code(&output), Some(0), "{}", text(&output));
        let manifest = std::fs::read_to_string(folder.join("my-api/Cargo.toml")).unwrap();
        manifest.lines().find(|line| line.starts_with("counterpart = ")).unwrap().to_owned()
    };
    let dependency = manifest(&[]);
    let path = dependency.split('"').nth(3).unwrap();
    assert!(
        path.starts_with("../") && folder.join("my-api").join(path).join("Cargo.toml").is_file(),
        "{dependency}"
    );
    let version = env!("CARGO_PKG_VERSION");
    assert!(manifest(&["--runtime", version]).contains(&format!("version = \"{version}\"")));
    let git = manifest(&["--runtime", "https://git.example/counterpart#3f2a"]);
    assert!(git.contains("git = \"https://git.example/counterpart\", rev = \"3f2a\""), "{git}");
    for wrong in ["nowhere", "99"] {
        let output = counterpart(
            &folder,
            &["generate", "openapi.yaml", "--output", "my-api", "--runtime", wrong],
        );
        assert_eq!(code(&output), Some(2), "{wrong}");
    }
}

/// Cargo accepts only one root in a workspace, so the generated crate must not be another one.
#[test]
fn a_workspace_accepts_a_crate_that_is_generated_inside_it() {
    let folder = folder("workspace");
    assert_eq!(
        code(&counterpart(&folder, &["generate", "openapi.yaml", "--output", "my-api"])),
        Some(0)
    );
    std::fs::write(
        folder.join("Cargo.toml"),
        "[workspace]\nresolver = \"3\"\nmembers = [\"app\"]\n",
    )
    .unwrap();
    std::fs::create_dir_all(folder.join("app/src")).unwrap();
    std::fs::write(folder.join("app/src/main.rs"), "fn main() {}\n").unwrap();
    let manifest = "[package]\nname = \"app\"\nedition = \"2024\"\n[dependencies]\nmy-api = { path = \"../my-api\" }\n";
    std::fs::write(folder.join("app/Cargo.toml"), manifest).unwrap();
    let mut cargo = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    let output =
        cargo.args(["metadata", "--no-deps", "--offline"]).current_dir(&folder).output().unwrap();
    assert!(output.status.success() && text(&output).contains("my-api"), "{}", text(&output));
}

#[test]
fn changes_since_the_published_version_are_listed() {
    let folder = folder("publish");
    let publish = || counterpart(&folder, &["publish", "openapi.yaml"]);
    let first = publish();
    assert_eq!(code(&first), Some(0), "{}", text(&first));
    assert!(text(&first).contains("type Implements = version::V1_0_0;"), "{}", text(&first));
    assert_eq!(std::fs::read_to_string(folder.join("published/1.0.0.yaml")).unwrap(), DOCUMENT);
    assert!(text(&publish()).contains("already published"));

    // Git can change the line ends of a checkout.
    std::fs::write(folder.join("openapi.yaml"), DOCUMENT.replace('\n', "\r\n")).unwrap();
    assert_eq!(code(&publish()), Some(0));

    let longer = DOCUMENT.replace("maxLength: 40", "maxLength: 41");
    std::fs::write(folder.join("openapi.yaml"), &longer).unwrap();
    let same_version = publish();
    assert_eq!(code(&same_version), Some(1));
    assert!(text(&same_version).contains("CP3001"), "{}", text(&same_version));

    std::fs::write(folder.join("openapi.yaml"), longer.replace("1.0.0", "1.1.0")).unwrap();
    let output = counterpart(&folder, &["generate", "openapi.yaml", "--output", "my-api"]);
    let listed = text(&output);
    assert_eq!(code(&output), Some(0), "{listed}");
    assert!(listed.contains("changes since version 1.0.0:\n  listPets: "), "{listed}");
    let json = counterpart(&folder, &["check", "openapi.yaml", "--format", "json"]);
    let lines = String::from_utf8(json.stdout).unwrap();
    let changes: Vec<serde_json::Value> =
        lines.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert!(
        changes.iter().any(|change| change["since"] == "1.0.0" && change["change"].is_string()),
        "{lines}"
    );
}

#[test]
fn the_client_can_have_the_interface_of_progenitor() {
    let folder = folder("progenitor");
    let client = ["generate", "openapi.yaml", "--output", "my-api", "--client", "progenitor"];
    let output = counterpart(&folder, &client);
    assert_eq!(code(&output), Some(0), "{}", text(&output));
    let read = |path: &str| std::fs::read_to_string(folder.join("my-api").join(path)).unwrap();
    assert!(read("src/lib.rs").contains("pub async fn list_pets"), "progenitor's positional style");
    assert!(read("Cargo.toml").contains("progenitor-client = "));
    assert!(read("counterpart.toml").contains("client = \"progenitor\""));
    assert_eq!(code(&counterpart(&folder.join("my-api"), &["generate", "--check"])), Some(0));
    let with_server = counterpart(&folder, &[&client[..], &["--only", "server"]].concat());
    assert_eq!(code(&with_server), Some(2), "progenitor has no servers");
}

#[test]
fn a_panic_of_progenitor_is_not_printed() {
    let folder = folder("progenitor-panic");
    // Both values become the variant `Asc`.
    let document = DOCUMENT.replace("3.1.0", "3.0.3").replace("maxLength: 40", "enum: [ASC, asc]");
    std::fs::write(folder.join("openapi.yaml"), document).unwrap();
    let output = counterpart(
        &folder,
        &["generate", "openapi.yaml", "--output", "my-api", "--client", "progenitor"],
    );
    assert_eq!(code(&output), Some(0), "{}", text(&output));
    assert!(!text(&output).contains("panicked"), "{}", text(&output));
}

#[test]
fn a_document_with_errors_writes_nothing() {
    let folder = folder("errors");
    std::fs::write(
        folder.join("openapi.yaml"),
        DOCUMENT.replace("openapi: 3.1.0", "swagger: '1.2'"),
    )
    .unwrap();
    let output = counterpart(&folder, &["generate", "openapi.yaml", "--output", "my-api"]);
    assert_eq!(code(&output), Some(1));
    assert!(text(&output).contains("CP0001"), "{}", text(&output));
    assert!(!folder.join("my-api").exists());
    let output = counterpart(&folder, &["check", "openapi.yaml", "--format", "json"]);
    assert_eq!(code(&output), Some(1));
    let line =
        String::from_utf8_lossy(&output.stdout).lines().next().unwrap_or_default().to_owned();
    assert!(line.starts_with('{') && line.contains("\"CP0001\""), "{line}");
}

#[test]
fn wrong_usage_has_its_own_exit_code() {
    let folder = folder("wrong-use");
    assert_eq!(
        code(&counterpart(&folder, &["generate", "nowhere.yaml", "--output", "x"])),
        Some(2)
    );
    assert_eq!(code(&counterpart(&folder, &["generate"])), Some(2));
    assert_eq!(code(&counterpart(&folder, &["check", "nowhere.yaml"])), Some(2));
    assert_eq!(code(&counterpart(&folder, &["generate", "--no-such-flag"])), Some(2));
    assert_eq!(code(&counterpart(&folder, &["explain", "CP9999"])), Some(2));
}

#[test]
fn unreadable_and_unwritable_files_are_reported() {
    let folder = folder("unwritable");
    std::fs::write(folder.join("file"), "").unwrap();
    let output = counterpart(&folder, &["generate", "openapi.yaml", "--output", "file/my-api"]);
    assert_eq!(code(&output), Some(2), "{}", text(&output));
    std::fs::create_dir_all(folder.join("kept")).unwrap();
    std::fs::write(folder.join("kept/counterpart.toml"), "documnt = \"../openapi.yaml\"\n")
        .unwrap();
    let output = counterpart(&folder.join("kept"), &["generate"]);
    assert_eq!(code(&output), Some(2));
    assert!(text(&output).contains("documnt"), "{}", text(&output));
}

#[test]
fn only_errors_of_the_document_change_the_exit_code() {
    let folder = folder("look");
    let warned = DOCUMENT.replace("maxLength: 40", "maxLength: 40, minLength: 41");
    std::fs::write(folder.join("openapi.yaml"), &warned).unwrap();
    let output = counterpart(&folder, &["check", "openapi.yaml"]);
    assert!(text(&output).contains("CP1120"), "{}", text(&output));
    assert_eq!(code(&output), Some(0), "a warning");
    // An unsupported operation is skipped, and the rest is generated.
    let refused = DOCUMENT.replace("application/json:", "application/xml:");
    std::fs::write(folder.join("openapi.yaml"), &refused).unwrap();
    let output = counterpart(&folder, &["check", "openapi.yaml"]);
    assert!(text(&output).contains("CP1540"), "{}", text(&output));
    assert_eq!(code(&output), Some(0), "a skipped operation");
    // A broken reference is an error of the document, although the rest is written.
    std::fs::write(folder.join("openapi.yaml"), DOCUMENT.replace("schemas/Pet'", "schemas/Pat'"))
        .unwrap();
    let output = counterpart(&folder, &["generate", "openapi.yaml", "--output", "my-api"]);
    assert!(text(&output).contains("CP1001"), "{}", text(&output));
    assert_eq!(code(&output), Some(1), "a broken reference");
    assert!(folder.join("my-api/Cargo.toml").exists());
}

#[test]
fn a_new_service_has_a_copy_of_its_contract_and_handlers_for_it() {
    let folder = folder("new");
    let shared = DOCUMENT.replace("$ref: '#/", "$ref: '../common.yaml#/");
    std::fs::create_dir(folder.join("pets")).unwrap();
    std::fs::rename(folder.join("openapi.yaml"), folder.join("common.yaml")).unwrap();
    std::fs::write(folder.join("pets/openapi.yaml"), shared).unwrap();
    let service = repository_in(&folder, "pet-shop");
    run(&service, "init ../pets/openapi.yaml --name pet-shop-api --output api", 0);

    let read = |path: &str| read(&service, path);
    assert!(read("src/handlers.rs").contains("async fn list_pets"), "{}", read("src/handlers.rs"));
    assert!(read("tests/calls.rs").contains("client.list_pets()"), "{}", read("tests/calls.rs"));
    assert!(service.join("contract/common.yaml").is_file());
    std::fs::remove_dir_all(folder.join("pets")).unwrap();
    let output = counterpart(&service, &["generate", "--check", "--output", "api"]);
    assert_eq!(code(&output), Some(0), "{}", text(&output));
    // no name of the template is left
    for path in [
        "Cargo.toml",
        "README.md",
        ".github/workflows/ci.yml",
        "src/lib.rs",
        "src/main.rs",
        "examples/client.rs",
    ] {
        assert!(
            !read(path).contains("service-api") && !read(path).contains("my_service"),
            "{path}: {}",
            read(path)
        );
    }
}

#[test]
fn a_new_service_is_at_the_path_of_its_server() {
    let folder = empty("new-prefix");
    let servers = "servers: [{ url: 'https://pets.example/api/{version}', variables: { version: { default: v1 } } }]";
    std::fs::write(folder.join("openapi.yaml"), format!("{DOCUMENT}\n{servers}\n")).unwrap();
    let service = repository_in(&folder, "pets");
    let printed = run(&service, "init ../openapi.yaml", 0);
    assert!(printed.contains("serves http://127.0.0.1:8080/api/v1,"), "{printed}");
    for (path, part) in [
        ("src/main.rs", ".with_base_paths([\"/api/v1\"])"),
        ("examples/client.rs", "\"http://127.0.0.1:8080/api/v1\""),
        ("README.md", "serves http://127.0.0.1:8080/api/v1,"),
        ("Dockerfile", "CMD [\"/usr/local/bin/pets\"]"),
        (".dockerignore", "/target"),
    ] {
        let text = read(&service, path);
        assert!(text.contains(part), "{path}: {text}");
    }
}

#[test]
fn a_service_is_only_created_from_a_valid_document_with_operations() {
    let folder = empty("new-errors");
    std::fs::write(folder.join("broken.yaml"), "openapi: 3.1.0\npaths: [").unwrap();
    std::fs::write(
        folder.join("empty.yaml"),
        "{ openapi: 3.1.0, info: { title: None, version: 1.0.0 }, paths: {} }",
    )
    .unwrap();

    let before = contents(&folder);
    run(&folder, "init missing.yaml", 2);
    let printed = run(&folder, "init broken.yaml", 1);
    assert!(printed.ends_with("nothing was written\n"), "{printed}");
    assert_eq!(contents(&folder), before);

    let printed = run(&folder, "init empty.yaml", 0);
    assert!(printed.contains("created the `new-errors` package"), "{printed}");
    assert_eq!(read(&folder, "src/main.rs"), "fn main() {}\n");
}

#[test]
fn a_template_is_not_written_into_a_package() {
    let folder = folder("new-in-package");
    std::fs::write(folder.join("Cargo.toml"), "").unwrap();
    assert_eq!(
        run(&folder, "new . --template plugin", 2),
        "error: `./Cargo.toml` already exists; specify a new directory\n"
    );
}

#[test]
fn a_new_project_that_builds_on_one_machine_only_gets_a_warning() {
    let warns = |arguments: &[&str]| {
        let output = counterpart(&empty("new-local"), arguments);
        assert_eq!(code(&output), Some(0), "{}", text(&output));
        text(&output).contains("won't build on other machines")
    };
    let local = concat!(env!("CARGO_MANIFEST_DIR"), "/../runtime");
    assert!(warns(&["init", "openapi.yaml", "--runtime", local]));
    assert!(warns(&["new", "cloud", "--template", "plugin", "--runtime", local]));
    assert!(!warns(&["init", "openapi.yaml", "--runtime", "https://git.example/counterpart#3f2a"]));
}

#[test]
fn tolerance_is_saved_and_opens_enumerations_unless_they_are_stated() {
    let folder = folder("tolerant");
    let document = "openapi: 3.1.0\ninfo: { title: A, version: 1.0.0 }\npaths: { /a: { get: { responses: { '200': \
                    { description: A, content: { application/json: { schema: { type: string, enum: [a, b] } } } } } } } }";
    std::fs::write(folder.join("openapi.yaml"), document).unwrap();
    let generate = |arguments: &str| {
        let arguments: Vec<&str> = arguments.split(' ').collect();
        let output = counterpart(
            &folder,
            &[&["generate", "openapi.yaml", "--output"], &*arguments].concat(),
        );
        assert_eq!(code(&output), Some(0), "{}", text(&output));
        let has = |file, part| {
            std::fs::read_to_string(folder.join(arguments[0]).join(file)).unwrap().contains(part)
        };
        let has_note = text(&output).contains("`--tolerant` applies to this run only");
        [has("src/client.rs", ".tolerant()"), has("src/types.rs", "Unrecognized"), has_note]
    };
    assert_eq!(generate("saved --tolerant"), [true, true, false]);
    assert_eq!(generate("saved"), [true, true, false]);
    assert_eq!(generate("saved --enums closed"), [true, false, false]);
    assert_eq!(generate("strict"), [false, false, false]);
    assert_eq!(generate("strict --tolerant"), [true, true, true]);
}

#[test]
fn an_option_that_is_not_saved_gets_a_note() {
    let folder = folder("unsaved");
    let has_note = |enums: &str| {
        let printed = run(&folder, &format!("generate openapi.yaml -o api --enums {enums}"), 0);
        printed.contains("`--enums` applies to this run only")
    };
    assert_eq!(["open", "open", "closed"].map(has_note), [false, false, true]);
}

#[test]
fn a_new_crate_names_the_features_that_a_program_must_enable() {
    let folder = empty("usage-features");
    for (arguments, expected) in [
        ("--output both", [true, true]),
        ("--output server --only server", [true, false]),
        ("--output sdk --sdk", [false, false]),
    ] {
        let printed = run(&folder, &format!("generate openapi.yaml {arguments}"), 0);
        let named =
            ["serve", "reqwest"].map(|name| printed.contains(&format!("--features {name}`")));
        assert_eq!(named, expected, "{printed}");
    }
}

#[test]
fn folders_in_printed_commands_are_quoted() {
    let folder = empty("quoted-folders");
    for (arguments, expected) in [
        (["init", "openapi.yaml", "--sdk", "--output=My SDK"], "cd 'My SDK'\n"),
        (["new", "our plugins/cloud", "--template", "plugin"], "cd 'our plugins/cloud'\n"),
        (
            ["generate", "openapi.yaml", "--output", "our crates/api"],
            "cargo add --path 'our crates/api'`",
        ),
    ] {
        let printed = text(&counterpart(&folder, &arguments));
        assert!(printed.contains(expected), "{printed}");
    }
}
