//! Commands that end without serving.

use std::process::Command;

/// The exit code, and both streams.
fn run(arguments: &str) -> (Option<i32>, String) {
    let folder = tempfile::tempdir().expect("a folder can be created");
    let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart-provisioner"));
    let output = command
        .args(arguments.split(' '))
        .current_dir(&folder)
        .output()
        .expect("the program starts");
    (
        output.status.code(),
        String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned(),
    )
}

#[test]
fn rules_are_explained() {
    let line = "P-30  must    Applying a change set again succeeds, and leads to the same state.\n";
    assert_eq!(run("explain p-30"), (Some(0), line.to_owned()));
    assert!(run("explain").1.contains(line));
}

#[test]
fn wrong_usage_has_exit_code_2_and_shows_no_password() {
    for (arguments, expected) in [
        ("explain P-99", "no such rule"),
        ("serve --broken P-99", "no such rule"),
        ("serve --postgres postgres://admin:hunter2@localhost", "--postgres needs"),
        (
            "serve --postgres postgres://admin:hunter2@localhost?channel_binding=require",
            "`channel_binding` is not",
        ),
        (
            "adopt --application 9b1e6f0a-3c58-4d27-8f41-6a0d2be7c913 --environment test --id a",
            "`adopt` needs",
        ),
        ("serve --secrets-url https://admin:hunter2@vault.example", "--secrets-url"),
        ("serve --provisioner-token-file hunter2", "--provisioner-token-file) cannot be read"),
        ("serve --module hunter2", "expected a table"),
        (r#"serve --module {"type":"a","folder":"."}"#, "--module needs"),
        (
            r#"serve --module {"type":"a","folder":"missing"}"#,
            "the directory `missing` does not exist",
        ),
        (r#"serve --module {"type":"../a","folder":"."}"#, "`type` must be"),
        (r#"serve --module {"type":"a","folder":".","kind":"db"}"#, "`kind` must be"),
        (r#"serve --module {"type":"a","folder":".","variables":"hunter2"}"#, "must be a table"),
        (
            r#"serve --module {"type":"a","folder":".","variable":"hunter2"}"#,
            "unknown field `variable`",
        ),
        (r#"serve --module {"type":"directory","folder":"."}"#, "already has a type"),
        ("check http://admin:hunter2@127.0.0.1:1", "must not contain a password"),
        ("check http://127.0.0.1:1", "failed to connect"),
        ("check http://127.0.0.1:1 --fixture missing.yaml", "`missing.yaml`"),
    ] {
        let (code, text) = run(arguments);
        assert_eq!(code, Some(2), "{arguments}: {text}");
        assert!(text.contains(expected) && !text.contains("hunter2"), "{arguments}: {text}");
    }
}

#[test]
fn a_url_in_place_of_the_database_file_is_not_shown() {
    let (code, text) =
        run("serve --listen 127.0.0.1:0 --database postgres://admin:hunter2@localhost/shop");
    assert_ne!(code, Some(0));
    assert!(text.contains("not a URL") && !text.contains("hunter2"), "{text}");
}
