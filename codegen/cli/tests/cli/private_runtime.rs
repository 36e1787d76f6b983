//! A runtime that CI can't simply fetch: its URL has a token, needs an SSH key, or is local.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::Path;

use counterpart_build::generate_workspace;
use counterpart_test_support::drift::write_if_changed;

use crate::command::{DOCUMENT, counterpart, text};
use crate::init::{contents, empty, package, read};
#[cfg(unix)]
use crate::warnings::Installed;
use crate::workspace::run;

const TOKEN: &str = "s3cret";
const URL: &str = "https://ci:s3cret@git.example/counterpart";
const CLEAN_URL: &str = "https://git.example/counterpart";
const WARNING: &str = "warning: the runtime's URL contains credentials";

/// Checks that the warning is printed once, and lists exactly the files that contain the token.
fn assert_warns(printed: &str, root: &Path) {
    assert!(!printed.contains(TOKEN), "{printed}");
    assert_eq!(printed.matches(WARNING).count(), 1, "{printed}");

    let (_, list) =
        printed.split_once("revoke the token, and remove it from these files:\n").unwrap();
    let listed = list.lines().map_while(|line| line.strip_prefix("    "));
    let listed: Vec<_> = listed.map(|file| root.join(file)).collect();
    let mut files = contents(root);
    files.retain(|_, bytes| String::from_utf8_lossy(bytes).contains(TOKEN));
    assert_eq!(listed, files.into_keys().collect::<Vec<_>>(), "{printed}");
}

#[test]
fn the_warning_names_every_file_with_the_token() {
    let login = "components:\n  securitySchemes: { login: { type: http, scheme: bearer } }\n";
    let document =
        DOCUMENT.replace("components:\n", &format!("security: [{{ login: [] }}]\n{login}"));
    for command in [
        "init openapi.yaml",
        "init openapi.yaml --only client --format json",
        "new shop --template plugin",
        "new shop --template provider",
        "generate openapi.yaml --output api",
    ] {
        for url in [
            URL,
            "http://s3cret@git.example/counterpart#3f2a",
            "https://ci:a#s3cret@git.example/counterpart#3f2a",
        ] {
            let root = empty("private-files");
            write_if_changed(&root.join("openapi.yaml"), &document);
            assert_warns(&run(&root, &format!("{command} --runtime {url}"), 0), &root);
        }
    }
}

#[test]
fn an_existing_project_keeps_its_url_and_gets_the_warning() {
    let root = package("private-existing");
    assert_warns(&run(&root, &format!("init openapi.yaml --runtime {URL}#3f2a"), 0), &root);
    run(&root, &format!("init openapi.yaml --name second --runtime {URL}#3f2a"), 0);
    let locked = format!("[[package]]\nsource = 'git+{URL}?rev=3f2a#3f2a'\n");
    write_if_changed(&root.join("Cargo.lock"), &locked);
    write_if_changed(&root.join(".cargo/config.toml"), &format!("source.a.git = '{URL}'\n"));

    let before = contents(&root);
    for command in ["generate", "generate --check --workspace", "generate --output api"] {
        assert_warns(&run(&root, command, 0), &root);
    }
    assert_eq!(contents(&root), before);

    let printed = generate_workspace(&root).unwrap().diagnostics();
    assert!(printed.contains("revoke the token") && !printed.contains(TOKEN), "{printed}");
}

#[test]
fn the_warning_lasts_until_the_last_file_is_clean() {
    for new_url in [CLEAN_URL, "ssh://git@git.example/counterpart.git"] {
        let root = empty("private-cleanup");
        run(&root, &format!("init openapi.yaml --runtime {URL}#3f2a"), 0);
        let locked = format!("[[package]]\nsource = 'git+{URL}?rev=3f2a#3f2a'\n");
        write_if_changed(&root.join("Cargo.lock"), &locked);

        for file in ["api/counterpart.toml", ".github/workflows/ci.yml", "Cargo.lock"] {
            assert_warns(&run(&root, "generate", 0), &root);
            write_if_changed(&root.join(file), &read(&root, file).replace(URL, new_url));
        }
        assert!(!run(&root, "generate", 0).contains(WARNING));
    }
}

#[test]
fn variables_placeholders_and_other_repositories_get_no_warning() {
    let root = package("private-harmless");
    run(&root, &format!("init openapi.yaml --runtime {CLEAN_URL}"), 0);
    for (file, text) in [
        (".gitlab-ci.yml", URL.replace(TOKEN, "${CI_JOB_TOKEN}")),
        (".github/workflows/ci.yml", URL.replace(TOKEN, "${{ secrets.TOKEN }}")),
        ("README.md", URL.replace(TOKEN, "TOKEN")),
        ("Cargo.lock", "source = 'git+https://ada@git.example/other'".to_owned()),
    ] {
        write_if_changed(&root.join(file), &text);
    }

    let printed = run(&root, "generate", 0);

    assert!(!printed.contains(WARNING), "{printed}");
}

#[test]
fn removing_the_token_gets_no_advice_to_restore_it() {
    let root = package("private-removed");
    run(&root, &format!("init openapi.yaml --runtime {URL}#3f2a"), 0);
    for (revision, is_advised) in [("3f2a", false), ("aaaa", true)] {
        let command = format!("generate --output api --dry-run --runtime {CLEAN_URL}#{revision}");
        let printed = run(&root, &command, 0);
        assert_eq!(printed.contains("to stay on the previous runtime"), is_advised, "{printed}");
    }
}

#[test]
fn suggested_commands_and_errors_show_a_placeholder() {
    let root = package("private-messages");
    run(&root, &format!("init openapi.yaml --runtime {URL}#3f2a"), 0);
    for command in [
        "generate --output api --check --runtime URL#aaaa",
        "generate --output api --dry-run --color always --runtime URL#v0.1.0",
        "init openapi.yaml --name second --runtime URL#aaaa",
        "generate --only URL",
        "URL",
    ] {
        let command = command.replace("URL", URL);
        let printed = text(&counterpart(&root, &command.split(' ').collect::<Vec<_>>()));
        assert!(printed.contains("https://CREDENTIALS@git.example"), "{printed}");
        assert!(!printed.contains(TOKEN), "{printed}");
    }
}

#[test]
fn excerpts_of_invalid_files_hide_the_token() {
    // An excerpt only shows a part of such a long line.
    let long = URL.replace(TOKEN, &TOKEN.repeat(40));
    for (file, content) in [
        ("api/counterpart.toml", format!("runtime = '{long}")),
        ("api/counterpart.toml", format!("runtim = '{long}'")),
        ("api/counterpart.toml", format!("tolerant = '{URL}'")),
        ("Cargo.toml", format!("dependencies.a.git = '{URL}")),
    ] {
        let root = package("private-excerpts");
        run(&root, &format!("init openapi.yaml --runtime {CLEAN_URL}"), 0);
        fs::write(root.join(file), content).unwrap();

        for format in ["text", "json", "github"] {
            let printed = run(&root, &format!("generate --workspace --format {format}"), 2);
            assert!(!printed.contains(TOKEN), "{printed}");
        }
    }
}

#[test]
#[cfg(unix)]
fn a_cli_that_was_installed_with_a_token_says_how_to_reinstall_it() {
    let command = Installed::new("private-source");
    command.record(&format!("git+{URL}#3f2a"));
    let root = empty("private-installed");

    let printed = command.run(&root, "init openapi.yaml");

    assert_warns(&printed, &root);
    let advice = format!("`cargo install --locked counterpart-cli --git {CLEAN_URL} --rev 3f2a`");
    assert!(printed.contains(&advice), "{printed}");
    assert!(fs::read_to_string(root.join("api/Cargo.toml")).unwrap().contains(URL));
}

#[test]
fn a_new_project_says_if_other_machines_may_not_reach_its_runtime() {
    let messages = ["need access to", "won't build on other machines", WARNING];
    for (url, expected) in [
        ("ssh://git@git.example/counterpart", [true, false, false]),
        ("file:///clone", [false, true, false]),
        (CLEAN_URL, [false; 3]),
    ] {
        for command in ["init openapi.yaml", "new shop --template provisioner"] {
            let printed = run(&empty("private-access"), &format!("{command} --runtime {url}"), 0);
            assert_eq!(messages.map(|text| printed.contains(text)), expected, "{printed}");
            assert_eq!(printed.contains(url), url != CLEAN_URL, "{printed}");
        }
    }
}
