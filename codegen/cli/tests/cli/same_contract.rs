//! All commands read the document of a crate as that crate does.

#![expect(clippy::panic, clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use counterpart_test_support::programs::Program;
use serde_json::Value;

use crate::command::text;
use crate::diff::revisions::{commit, git, repository};
use crate::diff::write;
use crate::remote::{Site, get};
use crate::workspace::run;

/// The example makes `check` name the limit that it sees.
const DOCUMENT: &str = "openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
paths:
  /pets:
    get:
      operationId: listPets
      parameters:
        - { name: limit, in: query, required: true, schema: { type: integer, maximum: 100 }, example: 500 }
      responses: { '204': { description: Done. }, '400': { description: Invalid. } }
  /toys:
    get: { operationId: listToys, responses: { '204': { description: Done. } } }
";

/// The limit of the document, and those of the overlays in `main`, in the working tree, and in
/// `typed.yaml`.
const LIMITS: [u32; 4] = [100, 50, 10, 5];

fn overlay(limit: u32) -> String {
    format!(
        "overlay: 1.0.0\ninfo: {{ title: Limits, version: '1' }}\nactions:\n\
         - {{ target: '$..parameters[0].schema', update: {{ maximum: {limit} }} }}\n"
    )
}

/// A repository whose branch `main` has a crate from `init` with these flags, and the limit 50. The
/// branch `feature` is checked out, and has no change yet.
fn project(flags: &str) -> PathBuf {
    let root = repository(&[
        ("Cargo.toml", "[package]\nname = 'shop'\n"),
        ("openapi.yaml", DOCUMENT),
        ("copy.yaml", DOCUMENT),
        ("low.yaml", &DOCUMENT.replace("maximum: 100", "maximum: 1")),
        ("fix.yaml", &overlay(50)),
        ("typed.yaml", &overlay(5)),
    ]);
    run(&root, &format!("init openapi.yaml --output api --overlay fix.yaml{flags}"), 0);
    commit(&root);
    git(&root, "checkout --quiet -b feature");
    root
}

fn edit(root: &Path, file: &str, old: &str, new: &str) {
    let content = fs::read_to_string(root.join(file)).unwrap();
    assert!(content.contains(old), "{content}");
    fs::write(root.join(file), content.replace(old, new)).unwrap();
}

/// `counterpart LINE`, with the raw document in its standard input.
fn command(root: &Path, line: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart"));
    command.args(line.split_whitespace()).current_dir(root);
    let (reader, mut writer) = std::io::pipe().unwrap();
    writer.write_all(DOCUMENT.as_bytes()).unwrap();
    command.stdin(reader);
    command
}

fn printed(root: &Path, line: &str) -> String {
    text(&command(root, line).output().unwrap())
}

fn number_after(text: &str, words: &str) -> u32 {
    let (_, rest) = text.split_once(words).unwrap_or_else(|| panic!("no `{words}` in {text}"));
    rest.split(|letter: char| !letter.is_ascii_digit()).next().unwrap().parse().unwrap()
}

fn limit_of_mock(root: &Path, argument: &str) -> Option<u32> {
    let mut mock = command(root, &format!("mock --listen 0 {argument}"));
    let mut mock = Program::start(mock.stdout(Stdio::piped()).stderr(Stdio::null()));
    let address = mock.read_address().unwrap();
    let is_valid =
        |limit| get(&address, &format!("/pets?limit={limit}")).starts_with("HTTP/1.1 204");
    LIMITS.into_iter().find(|limit| is_valid(*limit) && !is_valid(limit + 1))
}

#[test]
fn a_selection_only_narrows_what_diff_sees() {
    let root = project(" --operation listToys");
    write(&root, &[("fix.yaml", &overlay(10))]);

    assert_eq!(number_after(&printed(&root, "check"), "at most "), 10);
    assert_eq!(limit_of_mock(&root, ""), Some(10));
    assert_eq!(limit_of_conform(&root, ""), Some(10));
    assert!(printed(&root, "diff main:").contains("no changes"));
}

/// `conform` tries the limit and the number after it.
fn limit_of_conform(root: &Path, argument: &str) -> Option<u32> {
    let targets = (0..=100).map(|limit| format!("/pets?limit={limit}")).collect::<Vec<_>>();
    let pages: Vec<_> = targets.iter().map(|target| [target.as_str(), "204 Done", ""]).collect();
    let server = Site::start(&pages);
    printed(root, &format!("conform --time=600 --timeout=120 {} {argument}", server.url));
    let has_tried = |limit| server.has_seen(&format!("limit={limit} "));
    LIMITS.into_iter().find(|limit| has_tried(*limit) && has_tried(limit + 1))
}

#[test]
fn the_crate_of_a_document_is_found_in_another_workspace_of_the_repository() {
    let root = repository(&[
        ("services/shop/Cargo.toml", "[package]\nname = 'shop'\n"),
        ("openapi.yaml", DOCUMENT),
        ("fix.yaml", &overlay(50)),
    ]);
    let init = "init ../../openapi.yaml --output api --overlay ../../fix.yaml";
    run(&root.join("services/shop"), init, 0);
    commit(&root);
    write(&root, &[("fix.yaml", &overlay(10))]);

    assert!(run(&root, "diff main: openapi.yaml", 1).contains("from 50 to 10"));
    assert_eq!(limit_of_mock(&root, "openapi.yaml"), Some(10));
}

#[test]
fn each_command_sees_the_same_limit_however_the_document_is_named() {
    let root = project("");
    write(&root, &[("fix.yaml", &overlay(10))]);
    let site = Site::start(&[["/openapi.yaml", "200 OK", DOCUMENT]]);
    let url = format!("{}/openapi.yaml", site.url);

    // The argument, its limit, and a comparison that has it as a version, with its result.
    let from_url = format!("{url} low.yaml");
    let mut cases = vec![
        ("", 10, "main:", "from 50 to 10"),
        ("openapi.yaml", 10, "main: openapi.yaml", "from 50 to 10"),
        ("./api/../openapi.yaml", 10, "./api/../openapi.yaml main:", "from 10 to 50"),
        ("main:", 50, "main: openapi.yaml", "from 50 to 10"),
        ("main:openapi.yaml", 50, "main:openapi.yaml", "from 50 to 10"),
        ("copy.yaml", 100, "copy.yaml low.yaml", "from 100 to 1\n"),
        (&url, 100, &from_url, "from 100 to 1\n"),
        ("-", 100, "- low.yaml", "from 100 to 1\n"),
        ("--overlay typed.yaml", 5, "main: --overlay typed.yaml", "no changes"),
        (
            "openapi.yaml --overlay typed.yaml",
            5,
            "low.yaml openapi.yaml --overlay typed.yaml",
            "no changes",
        ),
        ("main: --overlay typed.yaml", 5, "main: openapi.yaml --overlay typed.yaml", "no changes"),
    ];
    if cfg!(unix) {
        cases.push(("/dev/fd/0", 100, "/dev/fd/0 low.yaml", "from 100 to 1\n"));
    }
    for (argument, limit, versions, change) in cases {
        let checked = printed(&root, &format!("check {argument}"));
        assert_eq!(number_after(&checked, "at most "), limit, "check {argument}");
        assert_eq!(limit_of_mock(&root, argument), Some(limit), "mock {argument}");
        assert_eq!(limit_of_conform(&root, argument), Some(limit), "conform {argument}");
        let compared = printed(&root, &format!("diff {versions}"));
        assert!(compared.contains(change), "diff {versions}: {compared}");
    }
}

#[test]
fn a_client_in_the_workspace_gives_its_overlays_to_all_but_verdicts_on_a_named_document() {
    let root = project(" --only client --operation listToys");
    write(&root, &[("fix.yaml", &overlay(10))]);

    for (argument, limit, judged) in
        [("", 10, 10), ("main:", 50, 50), ("openapi.yaml", 10, 100), ("main:openapi.yaml", 50, 100)]
    {
        assert_eq!(number_after(&printed(&root, &format!("check {argument}")), "at most "), limit);
        assert_eq!(limit_of_mock(&root, argument), Some(limit), "mock {argument}");
        assert_eq!(limit_of_conform(&root, argument), Some(judged), "conform {argument}");
    }

    // Only `diff` follows the selection.
    assert!(run(&root, "diff main:", 0).contains("no changes"));
    write(&root, &[("fix.yaml", &overlay(50))]);
    edit(&root, "api/counterpart.toml", "listToys", "listPets");
    commit(&root);
    git(&root, "branch --force main");
    write(&root, &[("fix.yaml", &overlay(10))]);

    assert!(run(&root, "diff main: openapi.yaml", 0).contains("no changes"));
    for line in ["diff main:", "diff main:openapi.yaml"] {
        assert!(run(&root, line, 1).contains("from 50 to 10"));
    }
}

#[test]
fn a_client_that_only_git_finds_keeps_its_overlays_to_its_own_directory() {
    let options = "document = '../../openapi.yaml'\noverlay = 'fix.yaml'\n";
    let root = repository(&[
        ("openapi.yaml", DOCUMENT),
        ("clients/rust/counterpart.toml", &format!("{options}only = 'client'")),
        ("clients/rust/fix.yaml", &overlay(50)),
    ]);
    let check = |folder: &str, argument: &str, limit| {
        let folder = root.join(folder);
        assert_eq!(
            number_after(&printed(&folder, &format!("check {argument}")), "at most "),
            limit
        );
        assert_eq!(limit_of_mock(&folder, argument), Some(limit), "mock {argument}");
        assert_eq!(limit_of_conform(&folder, argument), Some(limit), "conform {argument}");
    };
    check("", "openapi.yaml", 100);
    check("", "main:openapi.yaml", 100);
    check("", "openapi.yaml --overlay clients/rust/fix.yaml", 50);
    check("clients/rust", "../../openapi.yaml", 50);

    // The overlay applies everywhere once a server uses it too.
    let shared = options.replace("fix.yaml", "../../clients/rust/fix.yaml");
    write(&root, &[("server/api/counterpart.toml", &shared)]);
    commit(&root);
    check("", "openapi.yaml", 50);
}

#[test]
fn each_revision_has_its_own_options() {
    let root = project("");
    write(&root, &[("fix.yaml", &overlay(10))]);
    commit(&root);
    git(&root, "checkout --quiet main");
    for line in ["diff main: feature:", "diff main:openapi.yaml feature:"] {
        assert!(run(&root, line, 1).contains("from 50 to 10"));
    }
    assert!(run(&root.join("api"), "diff main: feature:", 1).contains("from 50 to 10"));
    assert!(
        run(&root.join("api"), "diff main:openapi.yaml feature:openapi.yaml", 1)
            .contains("from 50 to 10")
    );

    // The document gets another name, and then another overlay.
    fs::remove_file(root.join("openapi.yaml")).unwrap();
    edit(&root, "api/counterpart.toml", "openapi.yaml", "copy.yaml");
    for line in ["diff main:", "diff main:openapi.yaml copy.yaml"] {
        assert!(run(&root, line, 0).contains("no changes"));
    }
    edit(&root, "api/counterpart.toml", "fix.yaml", "typed.yaml");
    assert!(run(&root, "diff main:", 1).contains("from 50 to 5"));

    // The crate moves, and loses its overlay.
    git(&root, "checkout --quiet .");
    edit(&root, "api/counterpart.toml", "overlay = \"../fix.yaml\"", "");
    fs::rename(root.join("api"), root.join("pets")).unwrap();
    assert!(run(&root, "diff main:", 0).contains("from 50 to 100"));
}

#[test]
fn a_revision_has_the_files_that_only_its_overlays_refer_to() {
    let root = project("");
    let fix = overlay(50).replace("maximum: 50", "allOf: [{ $ref: limit.yaml }]");
    write(&root, &[("fix.yaml", &fix), ("limit.yaml", "{ maximum: 50 }")]);
    commit(&root);
    run(&root, "check feature:", 0);

    write(&root, &[("limit.yaml", "{ maximum: 10 }")]);
    assert!(run(&root, "diff feature: openapi.yaml", 1).contains("from 50 to 10"));
}

#[test]
fn a_workspace_that_cannot_be_searched_gets_a_warning() {
    let root = project("");
    write(&root, &[("Cargo.toml", "[workspace")]);
    assert_eq!(number_after(&run(&root, "check openapi.yaml", 0), "at most "), 50);
    assert!(run(&root, "check copy.yaml", 0).contains("failed to search for the document's crate"));
}

#[test]
fn the_job_of_the_manual_fails_if_only_an_overlay_is_tightened() {
    let page = fs::read_to_string(counterpart_test_support::root().join("docs/diff.md")).unwrap();
    let step = page.lines().find_map(|line| line.trim().strip_prefix("run: counterpart ")).unwrap();
    let step = step.replace("$GITHUB_BASE_REF", "main").replace('"', "");
    let root = project("");
    git(&root, "update-ref refs/remotes/origin/main main");
    run(&root, &step, 0);

    write(&root, &[("fix.yaml", &overlay(10))]);
    commit(&root);

    assert!(run(&root, &step, 1).contains("from 50 to 10"));
}

#[test]
fn the_document_of_a_server_is_finished_and_that_of_a_vendor_is_raw() {
    let root = project("");
    let served = fs::read_to_string(root.join("api/openapi.json")).unwrap();
    let site = Site::start(&[["/own", "200 OK", &served], ["/raw", "200 OK", DOCUMENT]]);
    let url = &site.url;
    assert!(run(&root, &format!("diff {url}/own"), 0).contains("no changes"));
    let advice = format!("diff {url}/raw openapi.yaml");
    assert!(run(&root, &format!("diff {url}/raw"), 1).contains(&format!("`counterpart {advice}`")));
    assert!(run(&root, &advice, 0).contains("no changes"));

    write(&root, &[("fix.yaml", &overlay(10))]);
    for versions in [&format!("{url}/own"), "api/openapi.json", "api/openapi.json openapi.yaml"] {
        assert!(run(&root, &format!("diff {versions}"), 1).contains("from 50 to 10"));
    }
    assert_eq!(number_after(&printed(&root, "check api/openapi.json"), "at most "), 50);
    assert_eq!(limit_of_mock(&root, "api/openapi.json"), Some(50));

    edit(&root, "api/counterpart.toml", "document =", "only = 'client'\ndocument =");
    commit(&root);
    for versions in [
        &format!("{url}/raw"),
        &format!("feature: {url}/raw"),
        &format!("{url}/raw openapi.yaml"),
        "copy.yaml",
        "copy.yaml openapi.yaml",
        "openapi.yaml -",
        "-",
    ] {
        let compared = printed(&root, &format!("diff {versions}"));
        assert!(compared.contains("no changes"), "{versions}: {compared}");
    }
}

#[test]
fn one_line_says_whether_the_overlays_of_the_project_apply() {
    let root = project("");
    let note = |line: &str| {
        let output = command(&root, line).output().unwrap();
        let errors = String::from_utf8(output.stderr).unwrap();
        let notes: Vec<&str> = errors.lines().filter(|line| line.contains("fix.yaml")).collect();
        assert!(notes.len() <= 1, "{errors}");
        notes.concat()
    };

    assert_eq!(note("check") + &note("diff main:") + &note("check copy.yaml"), "");
    assert_eq!(
        note("check openapi.yaml"),
        "note: reading `openapi.yaml` with the overlays from `api/counterpart.toml` (`fix.yaml`)"
    );
    for (line, expected) in [
        ("diff main: openapi.yaml", "reading `main:openapi.yaml` with the"),
        ("diff copy.yaml", "reading `copy.yaml` with the"),
        ("diff copy.yaml openapi.yaml", "since the other version doesn't belong to a crate"),
        ("check --overlay typed.yaml", "since `--overlay` replaces them"),
        ("check api/openapi.json", "since it was generated"),
    ] {
        assert!(note(line).contains(expected), "{line}: {}", note(line));
    }
    assert!(run(&root.join("api"), "diff main:../openapi.yaml", 0).contains("no changes"));
}

#[test]
fn of_two_crates_the_first_reads_their_document_unless_a_server_is_judged() {
    let root = project("");
    run(&root, "init openapi.yaml --name a-client --only client --overlay typed.yaml", 0);

    let checked = run(&root, "check openapi.yaml", 0);
    assert_eq!(number_after(&checked, "at most "), 5);
    assert!(checked.contains("without the overlays from `api/counterpart.toml`"), "{checked}");
    assert_eq!(limit_of_mock(&root, ""), Some(5));
    assert_eq!(limit_of_mock(&root.join("api"), "../openapi.yaml"), Some(50));

    let served = DOCUMENT.replace("maximum: 100", "maximum: 60");
    let site = Site::start(&[["/openapi.yaml", "200 OK", &served]]);
    let compared = run(&root, &format!("diff {}/openapi.yaml", site.url), 1);
    assert!(compared.contains("from 60 to 50"), "{compared}");
    assert!(compared.contains("`a-client/counterpart.toml`"), "{compared}");

    for argument in ["", "openapi.yaml"] {
        assert_eq!(limit_of_conform(&root, argument), Some(50));
        assert!(printed(&root, &format!("diff main: {argument}")).contains("no changes"));
    }
    // `main` has only the server, which is no earlier version of the client.
    assert!(run(&root.join("a-client"), "diff main:", 0).contains("no changes"));

    commit(&root);
    write(&root, &[("fix.yaml", &overlay(10))]);
    assert!(run(&root, "diff feature:", 1).contains("from 50 to 10"));
}

#[test]
fn a_named_proto_gets_the_imports_of_its_crate() {
    let shop = "syntax = 'proto3'; package shop; import 'money.proto';
        service Shop { rpc Pay(Money) returns (Money); }";
    let money = "syntax = 'proto3'; package shop; message Money { int64 cents = 1; }";
    let root = repository(&[
        ("Cargo.toml", "[package]\nname = 'shop'\n"),
        ("protos/shop.proto", shop),
        ("vendor/money.proto", money),
    ]);
    run(&root, "init protos/shop.proto -I vendor", 0);
    commit(&root);
    run(&root, "check main:protos/shop.proto", 0);
    run(&root, "diff main: protos/shop.proto", 0);

    write(&root, &[("vendor/money.proto", &money.replace("int64", "string"))]);
    run(&root, "diff main: protos/shop.proto", 1);

    git(&root, "mv vendor moved");
    assert!(run(&root, "diff main: -I moved", 0).contains("`main` has no `moved` directory"));
    run(&root, "diff main: -I moved --old-include vendor", 1);
}

#[test]
fn a_mistake_in_the_options_is_reported_at_its_place() {
    let root = project("");
    let server = Site::start(&[]);
    let start = "document = '../openapi.yaml'\nonly = 'server'\n";
    for (options, place) in [
        (format!("{start}tolerent = true"), [3, 1]),
        (format!("{start}name = "), [3, 8]),
        (format!("{start}[dependencies]\ntolerant = true"), [4, 12]),
        ("documnet = '../openapi.yaml'".to_owned(), [1, 1]),
    ] {
        write(&root, &[("api/counterpart.toml", &options)]);
        for line in [
            "check",
            "check openapi.yaml",
            "publish openapi.yaml",
            "generate",
            "generate --output api",
            "diff main:",
            "diff copy.yaml openapi.yaml",
            &format!("conform {} openapi.yaml", server.url),
            &format!("conform {} --pages api", server.url),
        ] {
            let output = command(&root, &format!("{line} --format json")).output().unwrap();
            assert_eq!(output.status.code(), Some(2), "{line}: {}", text(&output));
            let found: Value = serde_json::from_slice(&output.stdout).unwrap();
            assert_eq!(found["file"], "api/counterpart.toml", "{line}");
            assert_eq!([&found["line"], &found["column"]], place.map(Value::from).each_ref());
        }
        let expected = format!("--> api/counterpart.toml:{}:{}", place[0], place[1]);
        assert!(run(&root, "mock --listen 0 openapi.yaml", 2).contains(&expected));
        // The file does not concern this document.
        run(&root, "check copy.yaml", 0);
    }

    commit(&root);
    git(&root, "checkout --quiet main");
    assert!(run(&root, "diff feature:", 2).contains("--> feature:api/counterpart.toml:1:1"));
}

#[test]
fn check_omits_only_the_losses_that_a_tolerant_client_lacks() {
    let schemas = "components:
  schemas:
    Pet:
      allOf:
        - { type: object, additionalProperties: false, properties: { name: { type: string, format: breed } } }
        - { type: object, properties: { age: { type: integer } } }
";
    let root = project(" --only client");
    write(&root, &[("openapi.yaml", &format!("{DOCUMENT}{schemas}"))]);

    let tolerant = run(&root, "check", 0);
    edit(&root, "api/counterpart.toml", "tolerant = true", "");
    let strict = run(&root, "check", 0);

    assert!(strict.contains("forbid") && !tolerant.contains("forbid"), "{strict}{tolerant}");
    assert!(tolerant.contains("CP1105") && tolerant.contains("CP2920"), "{tolerant}");
}

#[test]
fn a_diagnostic_quotes_the_value_from_an_overlay() {
    let root = project("");
    for (update, expected) in [
        ("maximum: '50'", "`maximum` expects a number, found `\"50\"`"),
        ("maximum: true", "`maximum` expects a number, found `true`"),
        ("maximum: 5000000000, format: int32", "`maximum: 5000000000` is outside the range"),
        ("multipleOf: 100000000000000000000", "`multipleOf: 100000000000000000000` is not"),
    ] {
        write(&root, &[("fix.yaml", &overlay(50).replace("maximum: 50", update))]);
        let checked = printed(&root, "check");
        assert!(checked.contains(expected), "{checked}");
    }
}
