//! Each language with each use, outside the repository: `generate`, `generate --check`, `check`,
//! `publish` and a build script. At the end, one package compiles all generated crates and modules.

use counterpart_test_support::components::slow_tests;
use counterpart_test_support::sandbox::Sandbox;

struct Language {
    /// The name of the generated crate, and of the folder with the modules.
    name: &'static str,
    files: &'static [(&'static str, &'static str)],
    /// The input, and its include folders.
    input: &'static [&'static str],
    summary: &'static str,
    published: &'static str,
    /// The file with the version.
    versioned: &'static str,
    /// A file, a text in it, and its replacement.
    edit: [&'static str; 3],
    change: &'static str,
    /// What a build script watches besides the published versions.
    watched: &'static [&'static str],
}

const LANGUAGES: [Language; 3] = [
    Language {
        name: "table_http",
        files: &[
            ("http/openapi.yaml", DOCUMENT),
            ("http/pet.yaml", "{ type: string, maxLength: 40 }\n"),
        ],
        input: &["http/openapi.yaml"],
        summary: "1 of 1 operations are supported",
        published: "http/published",
        versioned: "http/openapi.yaml",
        edit: ["http/pet.yaml", "40", "30"],
        change: "maximum length changed from 40 to 30",
        watched: &["http/openapi.yaml", "http/pet.yaml"],
    },
    Language {
        name: "table_grpc",
        files: &[
            ("protos/pets.proto", PROTO),
            ("protos/pets.counterpart.toml", "version = \"1.0.0\"\n"),
            (
                "vendor/age.proto",
                "syntax = \"proto2\";\npackage pets;\nmessage Age { optional int32 days = 1; }\n",
            ),
        ],
        input: &["protos/pets.proto", "vendor"],
        summary: "1 service with 1 method, and 2 messages",
        published: "protos/published/pets",
        versioned: "protos/pets.counterpart.toml",
        edit: ["vendor/age.proto", "int32", "int64"],
        change: "`Age.days`",
        watched: &[
            "protos",
            "protos/pets.counterpart.toml",
            "protos/pets.proto",
            "vendor/age.proto",
        ],
    },
    Language {
        name: "table_kinds",
        files: &[
            ("crds/install.yaml", DEFINITIONS),
            ("crds/kustomization.yaml", "resources: [install.yaml]\n"),
        ],
        input: &["crds"],
        summary: "1 kind",
        published: "published/crds",
        versioned: "crds/install.yaml",
        edit: ["crds/install.yaml", "maxLength: 40", "maxLength: 30"],
        change: "from 40 to 30",
        watched: &["crds", "crds/install.yaml"],
    },
];

const DOCUMENT: &str = "openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
paths:
  /pet:
    get:
      operationId: getPet
      responses:
        '200': { description: The pet., content: { application/json: { schema: { $ref: pet.yaml } } } }
";

const PROTO: &str = r#"syntax = "proto3";
package pets;
import "age.proto";
service Pets { rpc Get(Pet) returns (Pet); }
message Pet { Age age = 1; }
"#;

const DEFINITIONS: &str = "{ apiVersion: v1, kind: Namespace, metadata: { name: pets } }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: pets.example.com, labels: { app.kubernetes.io/version: 1.0.0 } }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Pet, plural: pets }
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: { type: object, properties: { name: { type: string, maxLength: 40 } } }
";

/// Compiling the generator for a real build script takes minutes, so the package's script starts
/// this program.
const SCRIPT: &str = env!("CARGO_BIN_EXE_build-script-with-inputs");

#[test]
fn every_language_has_every_use() {
    if !slow_tests() {
        return;
    }

    let sandbox = Sandbox::with_counterpart();
    for language in &LANGUAGES {
        language.files.iter().for_each(|(file, text)| sandbox.write(file, text));
        runs_the_commands(&sandbox, language);
        watches_its_files(&sandbox, language);
    }
    compiles_everything(&sandbox);
}

fn runs_the_commands(sandbox: &Sandbox, language: &Language) {
    let Language { name, summary, published, change, edit: [file, old, new], .. } = language;
    let input = language.input.join(" -I ");
    let run = |line: &str, code: i32, part: &str| {
        let output = sandbox.command(&format!("counterpart {line}")).output().unwrap();
        let printed = String::from_utf8(output.stderr).unwrap();
        assert!(output.status.code() == Some(code) && printed.contains(part), "{line}: {printed}");
    };
    run(&format!("check {input}"), 0, &format!("{summary}\n"));
    run(&format!("generate {input} --output {name}"), 0, summary);
    run(&format!("generate --output {name} --check"), 0, "is up to date");
    run(&format!("publish {input}"), 0, &format!("published as {published}/1.0.0"));
    run(&format!("publish {input}"), 0, "already published");
    run(&format!("generate --output {name}"), 0, summary);

    sandbox.edit(file, |text| text.replace(old, new));
    for line in
        [format!("check {input}"), format!("publish {input}"), format!("generate --output {name}")]
    {
        run(&line, 1, change);
    }
    sandbox.edit(language.versioned, |text| text.replace("1.0.0", "1.1.0"));
    run(&format!("check {input}"), 0, "changes since version 1.0.0:\n");
    run(&format!("generate --output {name} --check"), 1, "stale ");
    run(&format!("generate --output {name}"), 0, change);
    run(&format!("generate --output {name} --check"), 0, "is up to date");
}

fn watches_its_files(sandbox: &Sandbox, language: &Language) {
    let printed = sandbox.run(&format!(
        "OUT_DIR=out '{SCRIPT}' {} {}",
        language.name,
        language.input.join(" ")
    ));
    let mut watched: Vec<&str> =
        printed.lines().map(|line| line.trim_start_matches("cargo::rerun-if-changed=")).collect();
    let mut expected = [language.watched, &[language.published]].concat();
    watched.sort_unstable();
    expected.sort_unstable();
    assert_eq!(watched, expected);
}

fn compiles_everything(sandbox: &Sandbox) {
    let version = env!("CARGO_PKG_VERSION");
    let mut manifest = format!(
        "[package]\nname = \"table-user\"\nedition = \"2024\"\n[workspace]\n[dependencies]\n\
         counterpart = {{ version = {version:?}, features = [\"client\", \"server\"] }}\n\
         counterpart-grpc = {{ version = {version:?}, features = [\"client\", \"server\"] }}\n\
         counterpart-kube = {version:?}\nprost = \"0.14\"\nprost-types = \"0.14\"\n"
    );
    let mut script = String::new();
    let mut library = String::new();
    for Language { name, input, .. } in &LANGUAGES {
        manifest += &format!("{name} = {{ path = \"{name}\" }}\n");
        let command =
            format!("std::process::Command::new({SCRIPT:?}).arg({name:?}).args({input:?})");
        script += &format!("assert!({command}.status().unwrap().success());\n");
        library += &format!(
            "pub mod {name}_modules {{ include!(concat!(env!(\"OUT_DIR\"), \"/{name}/mod.rs\")); }}\n"
        );
    }
    library += "pub use table_grpc_modules::pets::Handlers;\npub use table_http_modules::version::V1_0_0;\n";
    sandbox.write("Cargo.toml", &manifest);
    sandbox.write("build.rs", &format!("fn main() {{\n{script}}}\n"));
    sandbox.write("src/lib.rs", &library);
    sandbox.reuse_dependencies(".");
    let build = || sandbox.run("cargo build 2>&1");
    let first = build();
    assert!(!first.contains("warning: `table"), "{first}");
    assert!(!build().contains("Compiling"), "nothing has changed");

    // A new file is noticed, although it could not be watched itself.
    sandbox.write("protos/pats.counterpart.toml", "");
    assert!(build().contains("`protos/pats.counterpart.toml` is ignored"));
}
