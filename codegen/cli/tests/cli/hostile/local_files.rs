//! A contract can't get a private file's content into a written file without a message.

use std::net::TcpListener;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

use counterpart_build::Build;
use counterpart_mock::Mock;
use counterpart_test_support::drift::write_if_changed;

use crate::command::folder;
use crate::diff::revisions::{commit, git};
use crate::init::{contents, read};
use crate::workspace::run;

const SECRET: &str = "dummy-secret";
const WARNING: &str = "the written files can include content from these files";
const GENERATE: &str = "generate openapi.yaml --output api";

const PROTO: &str = r#"syntax = "proto3"; package shop; import "IMPORT"; message Item {}"#;

/// Returns a repository that has ignored secrets, and one more next to it.
fn repository(name: &str) -> PathBuf {
    let root = folder(&format!("local-files-{name}")).join("shop");
    write_if_changed(&root.join(".gitignore"), "*.env\nsecrets.json\n");
    for file in [".env", "prod.env", ".aws/credentials", "../notes.md"] {
        write_if_changed(&root.join(file), &format!("TOKEN={SECRET}\n"));
    }
    for file in ["secrets.json", ".docker/config.json"] {
        write_if_changed(&root.join(file), &format!(r#"{{ "value": "{SECRET}" }}"#));
    }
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

/// Writes a document with an extension that refers to each file.
fn refer_to(document: &Path, files: &[&str]) {
    let references: Vec<_> = files.iter().map(|file| format!("{{ $ref: '{file}' }}")).collect();
    write_document(document, "", &format!("x-files: [{}]", references.join(", ")));
}

fn has_secret(directory: &Path) -> bool {
    contents(directory).values().any(|bytes| String::from_utf8_lossy(bytes).contains(SECRET))
}

/// Returns the lines of the warning that name files.
fn named(output: &str) -> Vec<&str> {
    let lines = output.lines().skip_while(|line| !line.contains(WARNING)).skip(1);
    lines.map_while(|line| line.strip_prefix("    ")).collect()
}

#[test]
fn no_spelling_of_a_hidden_path_takes_the_file() {
    let root = repository("spellings");
    let absolute = root.join(".env").display().to_string();
    for reference in
        [".env", "%2eenv", "./a/../.env#", ".aws%2Fcredentials", ".env/a.md/..", &absolute]
    {
        describe_with(&root, reference);
        let output = run(&root, GENERATE, 0);
        assert!(output.contains("CP0046") && !output.contains(SECRET), "{reference}: {output}");
        assert!(!has_secret(&root.join("api")), "{reference}");
    }
}

#[test]
fn no_kind_of_reference_takes_a_hidden_file() {
    let pet = "components: { schemas: { Pet: { oneOf: [{ type: object }], discriminator: \
               { propertyName: kind, mapping: { cat: ./.env } } } } }";
    for (rest, code) in [
        ("x-logo: { $ref: .env }", 0),
        ("components: { schemas: { A: { example: { $ref: .env } } } }", 0),
        ("components: { links: { A: { operationRef: .env } } }", 0),
        ("components: { schemas: { A: { $ref: .env } } }", 1),
        ("x-more: { $ref: more/more.yaml }", 0),
        (pet, 0),
    ] {
        let root = repository("kinds");
        write_if_changed(&root.join("more/more.yaml"), "a: { $ref: ../.env }");
        write_document(&root.join("openapi.yaml"), "", rest);

        let output = run(&root, GENERATE, code) + &run(&root, "publish openapi.yaml", 0);
        assert_eq!(output.matches("warning[CP0046]").count(), 2, "{rest}: {output}");
        assert!(!output.contains(SECRET), "{rest}: {output}");
        assert!(!has_secret(&root.join("api")) && !has_secret(&root.join("published")), "{rest}");
    }
}

#[test]
fn overlays_and_swagger_follow_the_same_rules() {
    let root = repository("overlay");
    let swagger = "swagger: '2.0'\ninfo: { title: A, version: 1.0.0 }\npaths: {}";
    write_if_changed(&root.join("openapi.yaml"), swagger);
    let overlay = "overlay: 1.0.0\nextends: secrets.json\nactions:\n- target: $.info\n  \
                   update: { description: { $ref: .env }, x-logo: { $ref: prod.env } }";
    write_if_changed(&root.join("overlay.yaml"), overlay);

    let output = run(&root, &format!("{GENERATE} --overlay overlay.yaml"), 0);
    assert!(output.contains("refused to use `.env`"), "{output}");
    assert_eq!(named(&output), ["`prod.env` is ignored by git"]);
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
fn hidden_documents_are_used_and_named() {
    let root = repository("hidden-documents");
    write_if_changed(&root.join(".github/intro.md"), "All about pets.");
    write_if_changed(&root.join(".contact"), "name: Ada");
    let info = "description: { $ref: .github/intro.md }, contact: { $ref: .contact }";
    write_document(&root.join("openapi.yaml"), info, "");

    let output = run(&root, GENERATE, 0);
    assert_eq!(named(&output), ["`.contact` is hidden", "`.github/intro.md` is hidden"]);
    let bundled = read(&root, "api/openapi.json");
    assert!(bundled.contains("All about pets.") && bundled.contains("Ada"), "{bundled}");
}

#[test]
fn a_contracts_own_files_get_no_message() {
    let root = repository("own-files");
    write_if_changed(&root.join("common.yaml"), "a: 1");
    write_if_changed(&root.join(".spec/sample.py"), "print(1)");
    write_if_changed(&root.join(".spec/more.yaml"), "a: { $ref: sample.py }");
    write_if_changed(&root.join(".spec/forced.env"), "A=1");
    git(&root, "add --force .spec/forced.env");
    let files = ["../common.yaml", "../.spec/sample.py", "more.yaml", "forced.env"];
    refer_to(&root.join(".spec/openapi.yaml"), &files);

    let output = run(&root, "publish .spec/openapi.yaml", 0);
    assert!(!output.contains("warning"), "{output}");
    assert_eq!(read(&root, ".spec/published/1.0.0/.spec/sample.py"), "print(1)");
}

#[test]
fn each_command_that_writes_names_private_files() {
    for command in ["init openapi.yaml", GENERATE, "publish openapi.yaml"] {
        let root = repository("commands");
        refer_to(&root.join("openapi.yaml"), &["prod%2Eenv", "../notes.md", ".docker/config.json"]);
        let expected = [
            "`../notes.md` is outside the repository",
            "`.docker/config.json` is hidden",
            "`prod.env` is ignored by git",
        ];
        assert_eq!(named(&run(&root, command, 0)), expected, "{command}");
    }
}

#[test]
fn a_large_contract_outside_the_repository_takes_one_line() {
    let root = repository("outside");
    let mut files: Vec<String> = (0..21).map(|number| format!("{number}.yaml")).collect();
    files.push("key.pem".to_owned());
    for file in &files {
        write_if_changed(&root.join("../spec").join(file), "a: 1");
    }
    let files: Vec<&str> = files.iter().map(String::as_str).collect();
    refer_to(&root.join("../spec/openapi.yaml"), &files);

    let expected = [
        "21 documents in `../spec`, which is outside the repository",
        "`../spec/key.pem` is outside the repository",
    ];
    assert_eq!(named(&run(&root, "init ../spec/openapi.yaml", 0)), expected);
}

#[test]
fn nothing_is_named_unless_a_file_is_written() {
    let root = repository("unchanged");
    describe_with(&root, "../notes.md");
    assert_eq!(named(&run(&root, GENERATE, 0)).len(), 1);
    for command in
        [GENERATE, "generate --check --output api", "check openapi.yaml --fail-on-warnings"]
    {
        assert!(!run(&root, command, 0).contains(WARNING), "{command}");
    }
}

#[test]
fn links_are_resolved() {
    let root = repository("links");
    symlink(".env", root.join("intro.md")).unwrap();
    symlink("..", root.join("up")).unwrap();
    refer_to(&root.join("openapi.yaml"), &["intro.md", "up/notes.md"]);

    let real = |path: &str| root.join(path).canonicalize().unwrap().display().to_string();
    let expected = [
        format!("`up/notes.md` (really `{}`) is outside the repository", real("../notes.md")),
        format!("`intro.md` (really `{}`) is hidden", real(".env")),
    ];
    assert_eq!(named(&run(&root, GENERATE, 0)), expected);
}

#[test]
fn the_documents_of_an_ignored_directory_share_a_line() {
    for pattern in ["vendor/", "vendor/*"] {
        let root = repository("ignored-directory");
        write_if_changed(&root.join(".git/info/exclude"), pattern);
        for file in ["a.yaml", "b/b.md", "key.pem"] {
            write_if_changed(&root.join("vendor").join(file), "a");
        }
        let files = ["a.yaml", "b/b.md", "key.pem", "../secrets.json"];
        refer_to(&root.join("vendor/openapi.yaml"), &files);

        let expected = [
            "2 documents in `vendor`, which is ignored by git",
            "`secrets.json` is ignored by git",
            "`vendor/key.pem` is ignored by git",
        ];
        assert_eq!(named(&run(&root, "generate vendor/openapi.yaml --output api", 0)), expected);
    }
}

#[test]
fn a_submodule_hides_neither_its_own_ignored_files_nor_those_of_the_project() {
    let root = repository("submodule");
    let vendor = root.join("vendor");
    for (file, text) in [(".gitignore", "*.pem"), ("key.pem", SECRET), ("sample.py", "print(1)")] {
        write_if_changed(&vendor.join(file), text);
    }
    refer_to(&vendor.join("openapi.yaml"), &["sample.py", "key.pem", "../prod.env"]);
    git(&vendor, "init --quiet");
    commit(&vendor);
    git(&root, "add vendor");

    let output = run(&root, "generate vendor/openapi.yaml --output api", 0);
    assert_eq!(
        named(&output),
        ["`prod.env` is ignored by git", "`vendor/key.pem` is ignored by git"]
    );
}

#[test]
fn without_git_the_output_is_the_same_and_other_files_than_documents_are_named() {
    let root = repository("no-git");
    write_if_changed(&root.join("pet.yaml"), "a: 1");
    let info = "description: { $ref: prod.env }";
    let rest = "x-files: [{ $ref: pet.yaml }, { $ref: ../notes.md }]";
    write_document(&root.join("openapi.yaml"), info, rest);
    run(&root, GENERATE, 0);
    let with_git = contents(&root.join("api"));

    std::fs::remove_dir_all(root.join(".git")).unwrap();
    std::fs::remove_dir_all(root.join("api")).unwrap();
    write_if_changed(&root.join("../CACHEDIR.TAG"), "");
    let expected = [
        "`../notes.md` is outside the contract's directory",
        "`prod.env` isn't a document, and git can't tell whether it's ignored",
    ];
    assert_eq!(named(&run(&root, GENERATE, 0)), expected);
    assert_eq!(contents(&root.join("api")), with_git);
}

#[test]
fn if_git_fails_documents_outside_the_contracts_directory_are_named() {
    let root = repository("git-fails");
    std::fs::remove_file(root.join(".git/HEAD")).unwrap();
    write_if_changed(&root.join("spec/pet.yaml"), "a: 1");
    refer_to(&root.join("spec/openapi.yaml"), &["pet.yaml", "../secrets.json"]);

    let output = run(&root, "generate spec/openapi.yaml --output api", 0);
    assert_eq!(named(&output), ["`secrets.json` is outside the contract's directory"]);
}

#[test]
fn a_gitignore_that_lists_what_to_keep_doesnt_ignore_the_directory() {
    let root = repository("kept-files");
    write_if_changed(&root.join(".gitignore"), "*\n!openapi.yaml\n");
    describe_with(&root, "secrets.json#/value");
    assert_eq!(named(&run(&root, GENERATE, 0)), ["`secrets.json` is ignored by git"]);
}

#[test]
fn a_reference_to_a_protos_declarations_is_named() {
    let root = repository("declarations");
    write_if_changed(&root.join("../a.counterpart.toml"), SECRET);
    describe_with(&root, "../a.counterpart.toml");
    let expected = ["`../a.counterpart.toml` is outside the repository"];
    assert_eq!(named(&run(&root, GENERATE, 0)), expected);
}

#[test]
fn a_snapshot_that_links_to_a_private_contract_is_named() {
    let root = repository("linked-snapshot");
    refer_to(&root.join("openapi.yaml"), &[]);
    refer_to(&root.join("../private.yaml"), &[]);
    std::fs::create_dir(root.join("published")).unwrap();
    symlink("../../private.yaml", root.join("published/1.0.0.yaml")).unwrap();

    let real = root.join("../private.yaml").canonicalize().unwrap();
    let expected =
        format!("`published/1.0.0.yaml` (really `{}`) is outside the repository", real.display());
    assert_eq!(named(&run(&root, GENERATE, 0)), [expected]);
}

#[test]
fn a_snapshots_references_are_named() {
    let root = repository("snapshot");
    refer_to(&root.join("openapi.yaml"), &[]);
    refer_to(&root.join("published/1.0.0.yaml"), &["../secrets.json"]);
    assert_eq!(named(&run(&root, GENERATE, 0)), ["`secrets.json` is ignored by git"]);
}

#[test]
fn imports_follow_the_same_rules() {
    let root = repository("imports");
    let import =
        |file: &str| write_if_changed(&root.join("shop.proto"), &PROTO.replace("IMPORT", file));
    import(".env");
    let output = run(&root, "generate shop.proto --output api", 1);
    assert!(
        output.contains("it's hidden, and isn't a proto") && !output.contains(SECRET),
        "{output}"
    );

    write_if_changed(&root.join("draft.env"), r#"syntax = "proto3"; package draft;"#);
    import("draft.env");
    let output = run(&root, "generate shop.proto --output api", 0);
    assert_eq!(named(&output), ["`draft.env` is ignored by git"]);

    // The user has chosen this directory.
    write_if_changed(&root.join("../protos/money.proto"), r#"syntax = "proto3"; package money;"#);
    import("money.proto");
    let output = run(&root, "generate shop.proto -I . -I ../protos --output other", 0);
    assert!(!output.contains(WARNING), "{output}");
}
