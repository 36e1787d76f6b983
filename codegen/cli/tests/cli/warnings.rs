//! Warnings that can be accepted, and those about a runtime that does not fit.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use counterpart_build::generate_workspace;
use counterpart_test_support::drift::write_if_changed;

use crate::command::text;
use crate::init::{package, read};
use crate::workspace::run;

const VERSION: &str = env!("CARGO_PKG_VERSION");
const URL: &str = "https://git.example/counterpart";
const MIXED: &str = "uses several runtimes";

const SHARED_RESPONSE: &str = "openapi: 3.1.0
info: { title: Tickets, version: 1.0.0 }
paths:
  /a: { get: { operationId: A, responses: { '204': { description: Done. }, '400': { $ref: '#/components/responses/Bad' }, '409': { $ref: '#/components/responses/Taken' } } } }
  /b: { get: { operationId: B, responses: { '204': { description: Done. }, '400': { $ref: '#/components/responses/Bad' }, '409': { $ref: '#/components/responses/Taken' } } } }
components:
  responses:
    Bad:
      description: Invalid.
      content: { application/problem+json: { schema: { type: object, properties: { title: { type: string } } } } }
    Taken:
      description: Taken.
      content: { application/problem+json: { schema: { type: object, required: [code], properties: { code: { const: taken } } } } }
";

#[test]
fn a_place_has_one_warning_which_can_be_accepted() {
    let root = package("warnings-accepted");
    write_if_changed(&root.join("openapi.yaml"), SHARED_RESPONSE);
    run(&root, "init openapi.yaml", 0);
    let printed = run(&root, "generate", 0);
    assert_eq!(printed.matches("[CP2901]").count(), 1, "{printed}");
    assert!(printed.contains("the same applies to `B`"), "{printed}");

    let options = read(&root, "api/counterpart.toml");
    let accept = |code: &str| {
        write_if_changed(
            &root.join("api/counterpart.toml"),
            &format!("{options}accept = ['{code}']\n"),
        );
    };
    accept("CP2901");
    for command in ["generate", "check", "check openapi.yaml --format json"] {
        assert!(!run(&root, command, 0).contains("CP2901"), "{command}");
    }
    accept("CP9999");
    assert!(run(&root, "generate", 2).contains("`CP9999` in `accept`"));

    accept("CP0001");
    write_if_changed(&root.join("openapi.yaml"), "openapi: 9.0.0\n");
    assert!(run(&root, "generate", 1).contains("CP0001"), "errors cannot be accepted");
}

/// The command in a folder `bin`, with cargo's record of where it came from.
pub(crate) struct Installed {
    home: PathBuf,
}

impl Installed {
    pub(crate) fn new(name: &str) -> Self {
        // Outside a checkout, whose runtime the command would find.
        let home = std::env::temp_dir().join(format!("counterpart-{name}-{}", std::process::id()));
        fs::create_dir_all(home.join("bin")).unwrap();
        let installed = Self { home };
        // Another program copies it: while this one has the file open, its children would have too.
        let mut copy = Command::new("cp");
        copy.arg(env!("CARGO_BIN_EXE_counterpart")).arg(installed.home.join("bin"));
        assert!(copy.status().unwrap().success());
        installed
    }

    pub(crate) fn record(&self, source: &str) {
        let record =
            format!("[v1]\n\"counterpart-cli {VERSION} ({source})\" = [\"counterpart\"]\n");
        write_if_changed(&self.home.join(".crates.toml"), &record);
    }

    pub(crate) fn run(&self, folder: &Path, arguments: &str) -> String {
        let mut command = Command::new(self.home.join("bin/counterpart"));
        let output = command.args(arguments.split(' ')).current_dir(folder).output().unwrap();
        assert!(output.status.success(), "{}", text(&output));
        text(&output)
    }
}

impl Drop for Installed {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.home);
    }
}

#[test]
#[cfg(unix)]
fn a_version_is_only_named_silently_by_a_command_from_the_registry() {
    const WARNING: &str = "may not be on crates.io";
    let command = Installed::new("unknown-source");
    let root = package("warnings-version");
    assert_eq!(command.run(&root, "init openapi.yaml").matches(WARNING).count(), 1);
    assert!(command.run(&root, "generate --workspace").contains(WARNING));

    command.record("registry+https://github.com/rust-lang/crates.io-index");
    assert!(!command.run(&root, "generate --output api").contains(WARNING));

    let runtime = format!("[package]\nname = 'counterpart'\nversion = '{VERSION}'\n");
    let manifest = command.home.join("My Code (1)/codegen/runtime/Cargo.toml");
    write_if_changed(&manifest, &runtime);
    command.record(&format!("path+file://{}/My%20Code%20(1)/codegen/cli", command.home.display()));
    assert!(!command.run(&root, "generate --output api").contains("warning"));
    assert!(read(&root, "api/Cargo.toml").contains("/My Code (1)/codegen/runtime\""));

    write_if_changed(&manifest, &runtime.replace(VERSION, "0.1.0"));
    assert!(run(&root, "generate --workspace", 0).contains("generator: version 0.1.0 in "));
}

#[test]
#[cfg(unix)]
fn an_earlier_revision_of_the_runtime_is_reported() {
    const WARNING: &str = "uses a different runtime than the generator: revision `aaaa`";
    let command = Installed::new("revision");
    let root = package("warnings-revision");
    command.record(&format!("git+{URL}#aaaa"));
    command.run(&root, "init openapi.yaml");
    assert!(!command.run(&root, "generate --workspace").contains("warning"));

    command.record(&format!("git+{URL}#bbbb"));
    for arguments in ["generate --workspace", "generate --workspace --check"] {
        let printed = command.run(&root, arguments);
        assert!(printed.contains(WARNING), "{printed}");
        assert!(printed.contains("generate --output api`"), "{printed}");
        assert!(printed.contains(&format!("counterpart-cli --git {URL} --rev aaaa`")), "{printed}");
    }
    let lock = |commit: &str| {
        let package = format!(
            "name = 'counterpart-build'\nversion = '{VERSION}'\nsource = 'git+{URL}#{commit}'"
        );
        write_if_changed(&root.join("Cargo.lock"), &format!("[[package]]\n{package}\n"));
        generate_workspace(&root).unwrap().diagnostics()
    };
    assert!(lock("bbbb").contains(WARNING));
    assert_eq!(lock("aaaa"), "");

    assert!(!command.run(&root, "generate --output api").contains("warning"));
    let pinned = format!("{}runtime = '{URL}#aaaa'\n", read(&root, "api/counterpart.toml"));
    write_if_changed(&root.join("api/counterpart.toml"), &pinned);
    let printed = command.run(&root, "generate --output api");
    assert!(printed.contains(&format!("set `runtime = \"{URL}#bbbb\"`")), "{printed}");

    // A command that does not know its source must not recommend crates.io.
    fs::remove_file(command.home.join(".crates.toml")).unwrap();
    let printed = command.run(&root, "generate --output api");
    assert!(printed.contains("set `runtime = \"URL#COMMIT\"`"), "{printed}");
}

#[test]
#[cfg(unix)]
fn a_changed_pin_is_reported_with_the_way_back() {
    let command = Installed::new("changed-pin");
    let root = package("warnings-changed-pin");
    command.record(&format!("git+{URL}#aaaa"));
    command.run(&root, "init openapi.yaml");

    command.record(&format!("git+{URL}#bbbb"));
    let expected = format!(
        "note: regenerating `api` moves its runtime from `{URL}#aaaa` to `{URL}#bbbb`
  help: to stay on the previous runtime:
    run `cargo install --locked counterpart-cli --git {URL} --rev aaaa`
    set `runtime = \"{URL}#aaaa\"` in `api/counterpart.toml` and run `counterpart generate --output api`\n"
    );
    for arguments in ["generate --output api --dry-run", "generate --output api"] {
        let printed = command.run(&root, arguments);
        assert!(printed.contains(&expected), "{printed}");
    }
    assert!(!command.run(&root, "generate --output api").contains("moves its runtime"));

    let options = format!("{}runtime = '{URL}#cccc'\n", read(&root, "api/counterpart.toml"));
    write_if_changed(&root.join("api/counterpart.toml"), &options);
    let from_library = generate_workspace(&root).unwrap().diagnostics();
    for printed in [from_library, command.run(&root, "generate")] {
        assert!(printed.contains(&format!("from `{URL}#bbbb` to `{URL}#cccc`")), "{printed}");
        assert!(printed.contains(&format!("set `runtime = \"{URL}#bbbb\"`")), "{printed}");
    }
}

#[test]
#[cfg(unix)]
fn a_second_runtime_is_reported_until_the_help_is_followed() {
    let command = Installed::new("second-runtime");
    let root = package("warnings-second-runtime");
    command.record(&format!("git+{URL}#aaaa"));
    command.run(&root, "init openapi.yaml");

    command.record(&format!("git+{URL}#bbbb"));
    let expected = format!(
        "warning: this workspace uses several runtimes, whose types aren't interchangeable
    `api/Cargo.toml` uses `{URL}#aaaa`
    `second/Cargo.toml` uses `{URL}#bbbb`
  help: to use `{URL}#aaaa` everywhere:
    run `cargo install --locked counterpart-cli --git {URL} --rev aaaa`
    set `runtime = \"{URL}#aaaa\"` in `second/counterpart.toml` and run `counterpart generate --output second`
  help: to use `{URL}#bbbb` everywhere:
    run `counterpart generate --output api`\n"
    );
    for arguments in ["init openapi.yaml --name second", "generate", "generate --check"] {
        let printed = command.run(&root, arguments);
        assert_eq!(printed.matches(&expected).count(), 1, "{printed}");
    }
    assert!(generate_workspace(&root).unwrap().diagnostics().contains(MIXED));

    command.run(&root, "generate --output api");
    assert!(!command.run(&root, "generate").contains("warning"));
}

#[test]
fn a_second_crate_gets_the_runtime_of_the_first() {
    let root = package("warnings-inherited");
    run(&root, &format!("init openapi.yaml --runtime {URL}#aaaa"), 0);

    let printed = run(&root, "init openapi.yaml --name second", 0);
    assert!(!printed.contains(MIXED), "{printed}");
    assert!(read(&root, "second/counterpart.toml").contains(&format!("{URL}#aaaa")));

    let printed = run(&root, &format!("generate --output second --runtime {URL}#bbbb"), 0);
    assert!(printed.contains("`--runtime` applies to this run only; to keep it, set `runtime`"));
}

#[test]
fn sources_are_compared_as_cargo_compares_them() {
    let root = package("warnings-sources");
    run(&root, &format!("init openapi.yaml --runtime {URL}#aaaa"), 0);
    let generate = |manifest: &str| {
        write_if_changed(&root.join("tool/Cargo.toml"), &manifest.replace("URL", URL));
        run(&root, "generate", 0)
    };

    for (manifest, is_mixed) in [
        ("dependencies.counterpart = { git = 'URL.git', rev = 'aaaa' }", false),
        ("dependencies.counterpart = { git = 'URL-mirror', rev = 'aaaa' }", true),
        ("dependencies.counterpart = { git = 'URL', tag = 'aaaa' }", true),
        ("dependencies.counterpart-grpc.path = '../runtime-grpc'", true),
        ("dependencies.sdk = { package = 'counterpart-provider', git = 'URL' }", true),
        ("dependencies.counterpart-build.git = 'URL'", false),
        ("dependencies.counterpart-mine.git = 'URL-mine'", false),
        ("dependencies.counterpart-provider.path = '../server/hub/sdk'", true),
        ("target.'cfg(unix)'.dependencies.counterpart = '0.1'", true),
        ("dependencies.counterpart = '0.1'\n[workspace]", false),
    ] {
        assert_eq!(generate(manifest).contains(MIXED), is_mixed, "{manifest}");
    }

    let from_registry = "dev-dependencies.counterpart-traces = '0.1'";
    let help = format!(
        "`cargo add --dev counterpart-traces --git {URL} --rev aaaa --manifest-path tool/Cargo.toml`"
    );
    assert!(generate(from_registry).contains(&help));

    let patch =
        format!("[patch.crates-io]\ncounterpart-traces = {{ git = '{URL}', rev = 'aaaa' }}");
    write_if_changed(&root.join("Cargo.toml"), &(read(&root, "Cargo.toml") + &patch));
    assert!(!generate(from_registry).contains(MIXED));
}

#[test]
fn a_handwritten_dependency_gets_a_command_or_the_text_to_write() {
    let root = package("warnings-handwritten");
    run(&root, &format!("init openapi.yaml --runtime {URL}#aaaa"), 0);
    let flags = format!("--git {URL} --rev aaaa");
    let keys = format!("`git = \"{URL}\", rev = \"aaaa\"`");

    for (file, addition, help) in [
        (
            "Cargo.toml",
            "[dependencies.runtime]\npackage = 'counterpart'\nversion = '0.1'",
            format!("`cargo add counterpart {flags} --rename runtime "),
        ),
        (
            "Cargo.toml",
            "[target.'cfg(unix)'.dev-dependencies]\ncounterpart = '0.1'",
            format!("`cargo add --target 'cfg(unix)' --dev counterpart {flags} "),
        ),
        (
            "Cargo.toml",
            "[workspace.dependencies.counterpart]\nversion = '0.1'",
            format!("`counterpart` entry in `Cargo.toml` with {keys}\n"),
        ),
        (
            "Cargo.toml",
            "[dependencies.counterpart]\nversion = '0.1'\n[dev-dependencies]\ncounterpart = '0.1'",
            format!("each `counterpart` entry in `Cargo.toml` with {keys}\n"),
        ),
        (
            "Cargo.toml",
            "[dev-dependencies]\ncounterpart = '0.1'\n\
             [workspace.dependencies]\ncounterpart-grpc = '0.1'",
            format!("{keys}\n    run `cargo add --dev counterpart "),
        ),
        (
            "api/counterpart.toml",
            "[dependencies]\ncounterpart-grpc = '0.1'",
            format!("`counterpart-grpc` entry in `api/counterpart.toml` with {keys}, then run "),
        ),
    ] {
        let original = read(&root, file);
        write_if_changed(&root.join(file), &format!("{original}\n{addition}"));
        let printed = run(&root, "generate", 0);
        assert!(printed.contains(&help) && !printed.contains("moves its runtime"), "{printed}");
        write_if_changed(&root.join(file), &original);
    }
}

#[test]
fn a_version_is_only_suggested_once_cargo_has_found_it() {
    let root = package("warnings-unpublished");
    run(&root, &format!("init openapi.yaml --runtime {VERSION}"), 0);
    let manifest = format!("dependencies.counterpart.git = '{URL}'");
    write_if_changed(&root.join("tool/Cargo.toml"), &manifest);

    for (checksum, is_published) in [("", false), ("checksum = '00'", true)] {
        let lock = format!("[[package]]\nname = 'counterpart'\nversion = '{VERSION}'\n{checksum}");
        write_if_changed(&root.join("Cargo.lock"), &lock);

        let printed = run(&root, "generate", 0);
        let suggestion = format!("cargo add counterpart@'^{VERSION}'");
        assert_eq!(printed.contains(&suggestion), is_published, "{printed}");
        assert_eq!(printed.contains(&format!("to use `{URL}`")), !is_published, "{printed}");

        let printed = run(&root, &format!("generate --output api --runtime {URL}"), 0);
        assert_eq!(printed.contains("to stay on the previous"), is_published, "{printed}");
    }
}

#[test]
fn a_documented_response_that_the_server_cannot_send_has_a_reason() {
    let root = package("warnings-unusable");
    for (schema, reason) in [
        ("{ type: integer }", "the server cannot construct the body of the 400 response"),
        (
            "{ anyOf: [{ required: [a], properties: { a: { type: integer } }, type: object }, \
             { required: [b], properties: { b: { type: integer } }, type: object }] }",
            "one variant, if it's a union",
        ),
        (
            "{ required: [shelf], properties: { shelf: { type: integer } } }",
            "property `shelf` of the 400 response; make it optional, or give it a `const`;",
        ),
        (
            "{ required: [at], properties: { at: { type: string, format: date-time } } }",
            "property `at` of the 400 response; make it optional, or give it a `const`;",
        ),
        (
            "{ required: [status], properties: { status: { type: number, maximum: 1 } } }",
            "the server cannot fill in property `status` of the 400 response",
        ),
        (
            "{ required: [shelf], properties: { shelf: { type: string } } }",
            "give it a `const` or an `enum` that includes `invalid_request`",
        ),
        (
            "{ required: [code], properties: { code: { const: out_of_stock } } }",
            "no general-purpose code; add `invalid_request`",
        ),
    ] {
        let document = format!(
            "openapi: 3.1.0
info: {{ title: Jars, version: 1.0.0 }}
paths:
  /jars:
    get:
      parameters: [{{ name: size, in: query, schema: {{ type: integer }} }}]
      responses:
        '204': {{ description: Done. }}
        '400': {{ description: Invalid., content: {{ application/json: {{ schema: {schema} }} }} }}
"
        );
        write_if_changed(&root.join("openapi.yaml"), &document);
        let printed = run(&root, "check openapi.yaml", 0);
        assert!(printed.contains(reason) && printed.contains("`on_refusal`"), "{printed}");
    }
}

#[test]
fn check_suggests_the_property_with_the_codes() {
    let root = package("warnings-discriminator");
    let check = |extension: &str, status| {
        let document = format!(
            "openapi: 3.1.0
info: {{ title: Jars, version: 1.0.0 }}
{extension}
paths:
  /jars:
    post:
      responses:
        '204': {{ description: Done. }}
        '409':
          description: Conflict.
          content:
            application/json:
              schema: {{ required: [errorCode], properties: {{ errorCode: {{ enum: [FULL, SEALED] }} }} }}
"
        );
        write_if_changed(&root.join("openapi.yaml"), &document);
        run(&root, "check openapi.yaml --fail-on-warnings", status)
    };

    let suggested = "x-counterpart: { notation: 1, problems: { discriminator: errorCode } }";
    assert!(check("", 0).contains(suggested));
    assert!(!check(suggested, 0).contains("discriminator"));
    let printed = check(&suggested.replace("errorCode", "errorcode"), 1);
    assert!(printed.contains("no error response defines codes in `errorcode`"), "{printed}");
}
