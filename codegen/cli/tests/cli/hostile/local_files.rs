//! A contract can't get a private file's content into a written file or a message.

use std::net::TcpListener;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

use counterpart_build::Build;
use counterpart_mock::Mock;
use counterpart_test_support::drift::write_if_changed;

use crate::command::{counterpart, folder, text};
use crate::diff::revisions::git;
use crate::init::{contents, read};
use crate::workspace::run;

const SECRET: &str = "dummy-secret";
const GENERATE: &str = "generate openapi.yaml --output api";

const PROTO: &str = r#"syntax = "proto3"; package shop; import "IMPORT"; message Item {}"#;

/// Returns a repository with secrets.
fn repository(name: &str) -> PathBuf {
    let root = folder(&format!("local-files-{name}")).join("shop");
    let account = format!(r#"{{ "type": "account", "key": "{SECRET}", "owner": "ada" }}"#);
    for (file, text) in [
        (".env", format!("TOKEN={SECRET}\n")),
        ("prod.env", format!("TOKEN={SECRET}\nbroken: [\n")),
        ("secrets.json", format!(r#"{{ "value": "{SECRET}" }}"#)),
        ("account.json", account),
        ("commented.json", format!("{{ \"key\": \"{SECRET}\" // A comment.\n}}")),
        ("notes.md", SECRET.to_owned()),
    ] {
        write_if_changed(&root.join(file), &text);
    }
    std::fs::write(root.join("latin.txt"), [SECRET.as_bytes(), b"\xE9"].concat()).unwrap();
    symlink(".env", root.join("intro.md")).unwrap();
    symlink("commented.json", root.join("about.md")).unwrap();
    symlink("prod.env", root.join("linked.yaml")).unwrap();
    symlink("prod.env", root.join("linked.proto")).unwrap();
    git(&root, "init --quiet");
    root
}

/// Writes a document whose `info` has these additional properties.
fn write_document(path: &Path, info: &str, rest: &str) {
    let paths = "paths: { /a: { get: { responses: { '204': { description: Done. } } } } }";
    let text =
        format!("openapi: 3.1.0\ninfo: {{ title: A, version: 1.0.0, {info} }}\n{paths}\n{rest}");
    write_if_changed(path, &text);
}

fn describe_with(root: &Path, reference: &str) {
    let info = format!("description: {{ $ref: '{reference}' }}");
    write_document(&root.join("openapi.yaml"), &info, "");
}

fn has_secret(directory: &Path) -> bool {
    directory.exists()
        && contents(directory).values().any(|bytes| String::from_utf8_lossy(bytes).contains(SECRET))
}

#[test]
fn no_spelling_of_a_description_takes_a_private_file() {
    let root = repository("spellings");
    let absolute = root.join(".env").display().to_string();
    for reference in [
        "%2eenv",
        "prod.env",
        "secrets.json#/value",
        ".env/a.md/..",
        "intro.md",
        "about.md",
        &absolute,
    ] {
        describe_with(&root, reference);
        let output = run(&root, GENERATE, 0);
        assert!(output.contains("CP0046") && !output.contains(SECRET), "{reference}: {output}");
        assert!(!has_secret(&root.join("api")), "{reference}");
    }
}

#[test]
fn no_kind_of_reference_takes_a_private_file() {
    let pet = "components: { schemas: { Pet: { oneOf: [{ type: object }], discriminator: \
               { propertyName: kind, mapping: { cat: ./.env } } } } }";
    let schema = |file: &str| format!("components: {{ schemas: {{ A: {{ $ref: '{file}' }} }} }}");
    for (rest, code) in [
        ("x-logo: { $ref: prod.env }", 0),
        ("x-logo: { $ref: notes.md }", 0),
        ("x-logo: { $ref: secrets.json }", 0),
        ("components: { schemas: { A: { example: { $ref: account.json } } } }", 0),
        ("components: { links: { A: { operationRef: .env } } }", 0),
        ("x-more: { $ref: more/more.yaml }", 0),
        (&schema("secrets.json"), 1),
        (&schema("account.json"), 1),
        (&schema("account.json#/ke"), 1),
        (&schema("linked.yaml"), 1),
        (&schema("latin.txt"), 1),
        (&schema("more/more.yaml"), 1),
        (pet, 0),
    ] {
        let root = repository("kinds");
        let more = "properties: { a: { $ref: ../secrets.json } }";
        write_if_changed(&root.join("more/more.yaml"), more);
        write_document(&root.join("openapi.yaml"), "", rest);

        let mut output = run(&root, GENERATE, code);
        for command in ["publish openapi.yaml", "init openapi.yaml --output copy"] {
            output += &text(&counterpart(&root, &command.split(' ').collect::<Vec<_>>()));
        }
        assert!(!output.contains(SECRET), "{rest}: {output}");
        assert!(
            ["api", "published", "copy"].iter().all(|one| !has_secret(&root.join(one))),
            "{rest}"
        );
    }
}

#[test]
fn a_generic_object_in_a_configuration_file_is_no_definition() {
    let tag = "tags: [{ $ref: 'config.yaml#/a' }]";
    let schema = "components: { schemas: { A: { $ref: 'config.yaml#/a' } } }";
    let parameter = "webhooks: { a: { post: { parameters: [{ $ref: 'config.yaml#/a' }] } } }";
    let whole_schema = "components: { schemas: { A: { $ref: config.yaml } } }";
    let whole = "servers: [{ $ref: config.yaml }]";
    let security = "security: [{ $ref: 'config.yaml#/a' }]
components: { securitySchemes: { ports: { type: http, scheme: basic } } }";
    for (config, rest) in [
        ("{ a: { name: db }, token: SECRET }", tag),
        ("{ a: { name: db }, token: SECRET }", parameter),
        ("a: { url: SECRET }", tag),
        ("a: { default: SECRET }", schema),
        ("{ a: { type: postgres }, token: SECRET }", schema),
        ("{ a: { ports: [80] }, token: SECRET }", security),
        ("{ name: ada, url: db.example, password: SECRET }", whole),
        ("parameters: { token: SECRET }", whole),
        ("{ description: Production, token: SECRET }", whole_schema),
        ("{ type: object, description: A, a: 1, b: 2, token: SECRET }", whole_schema),
        ("{ type: basic, token: SECRET }", whole_schema),
        ("{ type: string, user: ada, token: SECRET }", whole_schema),
        ("{ a: { type: string, label: A }, token: SECRET }", schema),
        ("servers: { db: { token: SECRET } }", whole),
    ] {
        let root = folder("local-files-generic");
        write_if_changed(&root.join("config.yaml"), &config.replace("SECRET", SECRET));
        write_document(&root.join("openapi.yaml"), "", rest);

        let output = text(&counterpart(&root, &["publish", "openapi.yaml"]));
        assert!(output.contains("CP0046") && !output.contains(SECRET), "{config}: {output}");
        assert!(!has_secret(&root.join("published")), "{config}");
    }
}

#[test]
fn a_small_schema_file_may_have_unknown_keys() {
    for schema in [
        "format: uuid",
        "{ type: int, format: int32 }",
        "{ type: string, errorMessage: Enter a name. }",
        "{ enum: [a], enumNames: [A] }",
        "{ type: object, propertis: {} }",
        "{ type: string, maxLength: 40, label: Name, placeholder: Ada, widget: text }",
    ] {
        let root = folder("local-files-small");
        write_if_changed(&root.join("id.yaml"), schema);
        let components = "components: { schemas: { Id: { $ref: id.yaml } } }";
        write_document(&root.join("openapi.yaml"), "", components);
        assert!(
            !run(&root, &format!("{GENERATE} --only client"), 0).contains("CP0046"),
            "{schema}"
        );
    }
}

#[test]
fn a_file_may_consist_of_named_security_requirements() {
    let root = folder("local-files-requirements");
    write_if_changed(&root.join("access.yaml"), "admin: { token: [admin] }\nuser: { token: [] }");
    let security = "security: [{ $ref: 'access.yaml#/admin' }]
components: { securitySchemes: { token: { type: http, scheme: bearer } } }";
    write_document(&root.join("openapi.yaml"), "", security);
    assert!(!run(&root, GENERATE, 0).contains("CP0046"));

    // As a schema, the same shape could be a file of settings.
    let schema = "components:
  schemas: { Access: { $ref: 'access.yaml#/admin' } }
  securitySchemes: { token: { type: http, scheme: bearer } }";
    write_document(&root.join("openapi.yaml"), "", schema);
    assert!(run(&root, GENERATE, 1).contains("CP0046"));
}

#[test]
fn overlays_and_swagger_follow_the_same_rule() {
    let root = repository("overlay");
    let swagger = "swagger: '2.0'\ninfo: { title: A, version: 1.0.0 }\npaths: {}";
    write_if_changed(&root.join("openapi.yaml"), swagger);
    let overlay = "overlay: 1.0.0\nextends: secrets.json\nactions:\n- target: $.info\n  \
                   update: { description: { $ref: .env } }";
    write_if_changed(&root.join("overlay.yaml"), overlay);

    let output = run(&root, &format!("{GENERATE} --overlay overlay.yaml"), 0);
    assert!(output.contains("refused to use `.env`"), "{output}");
    assert!(!has_secret(&root.join("api")));
}

#[test]
fn external_values_are_never_read() {
    let root = repository("external-value");
    let examples = "components: { examples: { A: { externalValue: prod.env } } }";
    write_document(&root.join("openapi.yaml"), "", examples);
    run(&root, GENERATE, 0);
    run(&root, "publish openapi.yaml", 0);
    assert!(!has_secret(&root.join("api")) && !has_secret(&root.join("published")));
}

#[test]
fn commands_that_only_read_and_build_scripts_refuse_too() {
    let root = repository("readers");
    describe_with(&root, ".env");
    // A dry run sends nothing.
    let server = TcpListener::bind("127.0.0.1:0").unwrap();
    let conform = format!("conform http://{} openapi.yaml --dry-run", server.local_addr().unwrap());
    for (command, code) in [
        ("check openapi.yaml --fail-on-warnings", 1),
        ("diff openapi.yaml openapi.yaml", 0),
        (&conform, 0),
    ] {
        assert!(run(&root, command, code).contains("refused to use `.env`"), "{command}");
    }

    let mock = Mock::open(root.join("openapi.yaml")).unwrap();
    assert!(mock.to_string().contains("refused to use"), "{mock}");
    let generation = Build::new(root.join("openapi.yaml")).generate(&mut |_| ()).unwrap();
    assert_eq!(generation.product().documents, [root.join("openapi.yaml")]);
}

#[test]
fn markdown_and_definitions_are_used_wherever_they_are() {
    let root = repository("definitions");
    let files = [
        (".github/intro.md", "All about pets."),
        (".contact", "name: Ada"),
        ("../common.yaml", "Any: {}\nPet: { type: string }\nUnused: { items: { $ref: tag.yaml } }"),
        ("../tag.yaml", "type: string"),
        ("any.yaml", "{}"),
        ("sample.yaml", "lang: Shell\nsource: curl"),
    ];
    files.iter().for_each(|(path, text)| write_if_changed(&root.join(path), text));
    let info = "description: { $ref: .github/intro.md }, contact: { $ref: .contact }";
    let rest = "x-codeSamples: [{ $ref: sample.yaml }]
components: { schemas: { A: { $ref: '../common.yaml#/Any' }, B: { $ref: any.yaml } } }";
    write_document(&root.join("openapi.yaml"), info, rest);

    run(&root, "check openapi.yaml --fail-on-warnings --accept CP1503", 0);
    run(&root, "publish openapi.yaml", 0);
    for (path, text) in files {
        assert_eq!(read(&root.join("published/1.0.0/shop"), path), text);
    }
}

#[test]
fn an_ignored_file_is_only_copied_if_references_reach_all_of_it() {
    let root = repository("ignored");
    let copy = root.with_file_name("copy");
    std::fs::create_dir_all(&copy).unwrap();
    let beta = "beta: { description: New checkout }\n";
    write_if_changed(&root.join(".gitignore"), "/settings.yaml\n");
    write_if_changed(&root.join("settings.yaml"), &format!("{beta}db: {{ password: {SECRET} }}"));
    let schemas = "components: { schemas: { Beta: { $ref: 'settings.yaml#/beta' } } }";
    write_document(&root.join("openapi.yaml"), "", schemas);

    for (folder, command) in [(&root, "publish openapi.yaml"), (&copy, "init ../shop/openapi.yaml")]
    {
        let printed = run(folder, command, 1);
        assert!(printed.contains("error[CP0048]") && !printed.contains(SECRET), "{printed}");
    }
    run(&root, GENERATE, 0);
    assert!(
        ![root.join("published"), root.join("api"), copy.clone()].iter().any(|it| has_secret(it))
    );

    run(&copy, "init ../shop/openapi.yaml --accept CP0048", 0);
    assert!(has_secret(&copy));
    write_if_changed(&root.join("settings.yaml"), beta);
    run(&root, "publish openapi.yaml", 0);
}

#[test]
fn ignored_or_foreign_markdown_is_not_copied() {
    let root = repository("markdown");
    write_if_changed(&root.join(".gitignore"), "/notes.md\n");
    write_if_changed(&root.with_file_name("diary.md"), SECRET);
    symlink("../diary.md", root.join("linked.md")).unwrap();

    for reference in ["notes.md", "../diary.md", "linked.md"] {
        describe_with(&root, reference);
        for command in [GENERATE, "publish openapi.yaml", "check openapi.yaml"] {
            let printed = run(&root, command, 1);
            assert!(printed.contains("error[CP0048]") && !printed.contains(SECRET), "{printed}");
        }
        assert!(!has_secret(&root.join("api")) && !has_secret(&root.join("published")));
    }
    run(&root, &format!("{GENERATE} --accept CP0048"), 0);
    assert!(has_secret(&root.join("api")));

    write_if_changed(&root.join(".gitignore"), "/vendor\n");
    write_if_changed(&root.join("vendor/intro.md"), "Public.");
    describe_with(&root.join("vendor"), "intro.md");
    run(&root, "check vendor/openapi.yaml", 0);
}

#[test]
fn a_snapshot_reads_no_private_file_outside_itself() {
    let root = repository("snapshot");
    write_document(&root.join("openapi.yaml"), "", "");
    let rest = "x-logo: { $ref: ../secrets.json }";
    write_document(&root.join("published/1.0.0.yaml"), "", rest);

    let generation = Build::new(root.join("openapi.yaml")).generate(&mut |_| ()).unwrap();
    assert_eq!(generation.product().published, [root.join("published/1.0.0.yaml")]);
}

#[test]
fn an_import_must_be_a_proto() {
    let root = repository("imports");
    write_if_changed(&root.join("draft.env"), &format!("// {SECRET}"));
    for file in [".env", "prod.env", "linked.proto", "draft.env"] {
        write_if_changed(&root.join("shop.proto"), &PROTO.replace("IMPORT", file));
        let output = run(&root, "generate shop.proto --output api", 1);
        assert!(output.contains("`.proto`") && !output.contains(SECRET), "{output}");
    }
}
