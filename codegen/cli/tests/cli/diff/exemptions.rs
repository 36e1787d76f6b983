//! Lines of the file of accepted changes that exempt a rule, a path, a package, or operations past
//! their sunset.

use std::path::{Path, PathBuf};

use serde_json::json;

use super::crd::GREETINGS;
use super::{folder_with, report, run, write};

const DIFF: &str = "diff old.yaml new.yaml --accept policy.txt";

/// Each path has an operation with these further properties, whose body is the schema `Name`.
fn document(operations: &[(&str, &str)], max_length: u32) -> String {
    let body = "requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Name' } } } }";
    let item = |(path, more): &(&str, &str)| {
        format!(
            "  {path}: {{ put: {{ {body}, responses: {{ '204': {{ description: Done. }} }}, {more} }} }}\n"
        )
    };
    let schemas = format!("{{ schemas: {{ Name: {{ type: string, maxLength: {max_length} }} }} }}");
    let paths: String = operations.iter().map(item).collect();
    format!(
        "openapi: 3.1.0\ninfo: {{ title: Pets, version: 1.0.0 }}\ncomponents: {schemas}\npaths:\n{paths}"
    )
}

/// A folder in which `/beta/a`, with these further properties, was removed.
fn removal(more: &str) -> PathBuf {
    let old = document(&[("/pets", ""), ("/beta/a", more)], 9);
    let new = document(&[("/pets", "")], 9);
    folder_with(&[("old.yaml", &old), ("new.yaml", &new)])
}

/// Checks the exit code of a command line with each policy.
fn check(folder: &Path, line: &str, policies: &[(&str, i32)]) {
    for (policy, code) in policies {
        println!("policy: {policy}");
        write(folder, &[("policy.txt", policy)]);
        run(folder, line, *code);
    }
}

#[test]
fn all_conditions_of_a_line_have_to_hold() {
    let policies = [
        ("exempt rule=operation-removed", 0),
        ("exempt rule=*-removed path=/beta/*", 0),
        ("exempt rule=operation-removed path=/pets", 1),
        ("exempt rule=operation-added path=/beta/*", 1),
        ("exempt package=*", 1),
        ("exempt sunset", 1),
    ];
    check(&removal(""), DIFF, &policies);
}

#[test]
fn a_change_is_exempt_only_if_all_that_it_reaches_is() {
    let both = [("/pets", ""), ("/beta/a", "")];
    let folder =
        folder_with(&[("old.yaml", &document(&both, 9)), ("new.yaml", &document(&both, 3))]);
    check(
        &folder,
        DIFF,
        &[("exempt path=/beta/*", 1), ("exempt path=/beta/*\nexempt path=/pets", 0)],
    );

    // An operation does not become exempt by moving.
    let [old, new] = ["/pets", "/beta/a"].map(|path| document(&[(path, "operationId: put")], 9));
    write(&folder, &[("old.yaml", &old), ("new.yaml", &new)]);
    check(&folder, DIFF, &[("exempt path=/beta/*", 1), ("exempt path=/pets", 0)]);
}

#[test]
fn an_operation_is_exempt_from_the_sunset_of_the_old_version() {
    for (sunset, today, code) in [
        ("2030-01-31", "2030-01-30", 1),
        ("2030-01-31", "2030-01-31", 0),
        ("'2030-01-31T12:00:00Z'", "2030-01-31", 1),
        ("'2030-01-31T12:00:00Z'", "2030-02-01", 0),
    ] {
        check(
            &removal(&format!("x-sunset: {sunset}")),
            &format!("{DIFF} --today {today}"),
            &[("exempt sunset", code)],
        );
    }
    let folder = removal("x-sunset: 2001-01-01");
    check(&folder, DIFF, &[("", 1), ("exempt sunset", 0)]);
    // The change itself cannot declare the sunset.
    let old = document(&[("/pets", "")], 9);
    let new = document(&[("/pets", "x-sunset: 2001-01-01")], 3);
    write(&folder, &[("old.yaml", &old), ("new.yaml", &new)]);
    run(&folder, DIFF, 1);

    let folder = removal("x-sunset: 01/02/2001");
    write(&folder, &[("policy.txt", "exempt sunset")]);
    assert!(run(&folder, DIFF, 1).contains("ignoring `x-sunset: 01/02/2001`"));
}

#[test]
fn a_package_of_protos_is_exempt_unless_a_stable_one_uses_it() {
    let trial = "syntax = 'proto3'; package a.v1beta; message M { string name = 1; } service Lab \
                 { rpc Get(M) returns (M); }";
    let stable = "syntax = 'proto3'; package a.v1; import 'trial.proto'; service Shop { rpc \
                  Get(a.v1beta.M) returns (a.v1beta.M); }";
    let changed = trial.replace("string", "int32");
    let folder = folder_with(&[("old/trial.proto", trial), ("new/trial.proto", &changed)]);
    let line = "diff old new --accept policy.txt";
    check(
        &folder,
        line,
        &[
            ("exempt package=*.v1beta", 0),
            ("exempt path=/a.v1beta.Lab/*", 0),
            ("exempt package=a.v1", 1),
        ],
    );
    write(&folder, &[("old/stable.proto", stable), ("new/stable.proto", stable)]);
    check(
        &folder,
        line,
        &[("exempt package=*.v1beta", 1), ("exempt package=*.v1beta\nexempt package=a.v1", 0)],
    );

    // No method sends this message.
    let event = "syntax = 'proto3'; package a.v1; import 'trial.proto'; message Event { \
                 a.v1beta.M m = 1; }";
    write(&folder, &[("old/stable.proto", event), ("new/stable.proto", event)]);
    let policies = [
        ("exempt package=*.v1beta", 1),
        ("exempt path=/a.v1beta.Lab/*", 1),
        ("exempt package=*.v1beta\nexempt package=a.v1", 0),
    ];
    check(&folder, line, &policies);
}

#[test]
fn definitions_are_exempt_by_their_api_version_and_the_path_of_a_property() {
    let narrower = GREETINGS.replace("maxLength: 9", "maxLength: 3");
    let folder = folder_with(&[("old.yaml", GREETINGS), ("new.yaml", &narrower)]);
    let policies = [
        ("exempt package=example.com/v1 path=spec.text", 0),
        ("exempt package=*/v1alpha*", 1),
        ("exempt path=spec.tone", 1),
    ];
    check(&folder, DIFF, &policies);
    write(&folder, &[("new.yaml", &GREETINGS.replace("plural: greetings", "plural: hellos"))]);
    check(&folder, DIFF, &[("exempt package=*/v1", 0), ("exempt path=*", 1)]);
}

#[test]
fn each_format_shows_an_exempt_change() {
    let folder = removal("");
    write(&folder, &[("policy.txt", "\nexempt path=/beta/* # not promised\n")]);
    for (format, expected) in [
        ("text", "(exempt): operation `PUT /beta/a` was removed"),
        ("text", "  exempted by: policy.txt:2\n  reason: not promised\n"),
        ("text", "1 change: 1 breaks callers (1 exempt)\nmajor version bump required"),
        ("markdown", "### Exempt\n\n- **breaks callers"),
        ("markdown", "  - exempted by: `policy.txt:2`\n"),
        ("json", r#""exempt_by":["policy.txt:2"]"#),
        ("accepted", "# exempted by policy.txt:2: putBetaA: operation `PUT /beta/a` was removed\n"),
    ] {
        let printed = run(&folder, &format!("{DIFF} --format {format}"), 0);
        assert!(printed.contains(expected), "{printed}");
    }
}

#[test]
fn a_path_or_package_that_neither_version_has_gets_a_warning() {
    let api = document(&[("/pets", ""), ("/beta/a", "")], 9);
    let proto =
        "syntax = 'proto3'; package a.v1; message M {} service Lab { rpc Get(M) returns (M); }";
    let folder =
        folder_with(&[("api.yaml", &api), ("lab/lab.proto", proto), ("crd.yaml", GREETINGS)]);
    for (contract, known, unknown) in [
        ("api.yaml", "path=/beta/*", "path=beta/*"),
        ("api.yaml", "path=/pets", "path=/beta"),
        ("api.yaml", "path=/beta/a", "path=/beta/a,/pets"),
        ("lab", "path=/a.v1.Lab/Get", "path=a.v1.Lab/Get"),
        ("lab", "package=a.v1", "package=a"),
        ("crd.yaml", "path=spec.text", "path=.spec.text"),
        ("crd.yaml", "package=example.com/v1", "package=example.com"),
    ] {
        write(&folder, &[("policy.txt", &format!("exempt {known}\nexempt {unknown}"))]);
        let printed = run(&folder, &format!("diff {contract} {contract} --accept policy.txt"), 0);
        let warning = format!("policy.txt:2: `{unknown}` matches nothing in either version");
        assert!(printed.contains(&warning) && !printed.contains("policy.txt:1"), "{printed}");
    }
}

#[test]
fn a_mistyped_exemption_is_an_error() {
    let folder = removal("");
    for (policy, expected) in [
        (
            "exempt rule=operation-remved",
            "unknown rule `operation-remved`; did you mean `operation-removed`?",
        ),
        ("exempt rule=nothing-*", "unknown rule `nothing-*`"),
        ("exempt rule=operation-removed pth=/pets", "found `pth=/pets`"),
        ("exempt rule=operation-removed path= # why", "found `path=`"),
        ("exempt path=/a path=/b", "duplicate `path=`"),
        ("exempt", "`exempt` needs a condition"),
        ("exempt # all", "`exempt` needs a condition"),
        ("exemt sunset", "an exemption such as"),
    ] {
        write(&folder, &[("policy.txt", policy)]);
        let printed = run(&folder, DIFF, 2);
        assert!(printed.contains("policy.txt:1: ") && printed.contains(expected), "{printed}");
    }
}

#[test]
fn exemptions_are_read_as_people_save_them() {
    let folder = removal("");
    let utf16 =
        "\u{feff}exempt path=/beta/* # why\r\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
    let texts = [
        "\u{feff}exempt path=/beta/* # why\r\n\r\n",
        "# Note\r  exempt\tpath=/beta/*\u{a0}#why \r",
        "- Exempt: Rule = `Operation-Removed`, Path = “/beta/*”  # why",
    ];
    for bytes in texts.map(|text| text.as_bytes().to_vec()).into_iter().chain([utf16]) {
        std::fs::write(folder.join("policy.txt"), &bytes).unwrap();
        let found = report(&folder, &["old.yaml", "new.yaml", "--accept", "policy.txt"]);
        assert_eq!(
            (&found["changes"][0]["reason"], &found["fails"]),
            (&json!("why"), &json!(false)),
            "{bytes:?}"
        );
    }
}

#[test]
fn conform_refuses_an_exemption_before_it_sends_a_request() {
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let folder = removal("");
    let line =
        format!("conform http://{} old.yaml --accept policy.txt", listener.local_addr().unwrap());
    for policy in ["# Note\nexempt path=/beta/*", "# Note\nexempt rule=server-error"] {
        write(&folder, &[("policy.txt", policy)]);
        let printed = run(&folder, &line, 2);
        assert!(printed.contains("policy.txt:2: `exempt` only works with `diff`"), "{printed}");
    }
    listener.set_nonblocking(true).unwrap();
    assert!(listener.accept().is_err());
}
