//! The command never replaces or removes a file that it did not generate.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use crate::command::{DOCUMENT, counterpart, folder, text};

const JSON: &str =
    r#"{"openapi": "3.1.0", "info": {"title": "Mine", "version": "1.0.0"}, "paths": {}}"#;
const DEFINITION: &str = include_str!("../../templates/provider/crds/greetings.yaml");

/// The arguments for each kind of crate.
const KINDS: [&str; 5] = [
    "openapi.yaml",
    "openapi.yaml --only client",
    "openapi.yaml --only server",
    "openapi.yaml --client progenitor",
    "crds",
];

fn put(path: &Path, text: &str) {
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, text).unwrap();
}

fn contents(path: &Path) -> BTreeMap<PathBuf, String> {
    match fs::read_dir(path) {
        Ok(entries) => entries.flat_map(|entry| contents(&entry.unwrap().path())).collect(),
        Err(_) => [(path.to_owned(), fs::read_to_string(path).unwrap_or_default())].into(),
    }
}

/// Runs a command. If it fails, it must have changed nothing.
fn run(folder: &Path, line: &str) -> Result<(), String> {
    let before = contents(folder);
    let output = counterpart(folder, &line.split(' ').collect::<Vec<_>>());
    if output.status.success() {
        return Ok(());
    }
    assert_eq!(contents(folder), before, "{line}");
    Err(text(&output))
}

fn write_contracts(folder: &Path, length: usize) {
    let length = format!("maxLength: {length}");
    put(&folder.join("openapi.yaml"), &DOCUMENT.replace("maxLength: 40", &length));
    put(&folder.join("crds/greetings.yaml"), &DEFINITION.replace("maxLength: 80", &length));
}

#[test]
fn a_crate_of_the_user_is_refused() {
    let folder = folder("user-crate");
    put(&folder.join("mine/Cargo.toml"), "[package]\n");
    put(&folder.join("mine/src/lib.rs"), "fn mine() {}\n");
    for line in ["generate openapi.yaml -o mine", "generate openapi.yaml -o mine --check"] {
        let error = run(&folder, line).unwrap_err();
        assert!(error.contains("did not generate: `Cargo.toml`, `src/lib.rs`;"), "{error}");
    }
    run(&folder, "generate openapi.yaml -o missing/../mine").unwrap_err();
    run(&folder, "new missing/../mine --template plugin").unwrap_err();
}

#[test]
fn the_input_is_never_written() {
    let folder = folder("user-input");
    put(&folder.join("openapi.json"), JSON);
    assert!(
        run(&folder, "generate openapi.json -o .")
            .unwrap_err()
            .contains("did not generate: `openapi.json`")
    );

    run(&folder, "generate openapi.yaml -o api").unwrap();
    put(&folder.join("api/openapi.json"), JSON);
    run(&folder, "generate api/src/../openapi.json -o api").unwrap();
    run(&folder, "generate api/openapi.json -o api --check").unwrap();
    assert_eq!(fs::read_to_string(folder.join("api/openapi.json")).unwrap(), JSON);
}

#[test]
fn only_modules_of_the_crate_itself_are_removed() {
    let folder = folder("user-copies");
    run(&folder, "generate openapi.yaml -o api/inner").unwrap();
    run(&folder, "generate openapi.yaml -o api").unwrap();
    let copies = ["api/src/server.rs.bak", "api/src/my_server.rs", "api/server.rs"]
        .map(|name| folder.join(name));
    for copy in &copies {
        fs::copy(folder.join("api/src/server.rs"), copy).unwrap();
    }
    run(&folder, "generate -o api --only client").unwrap();
    assert!(!folder.join("api/src/server.rs").exists() && copies.iter().all(|copy| copy.exists()));
    run(&folder, "generate -o api/inner --check").unwrap();
}

#[test]
fn the_copy_of_a_renamed_definition_is_removed() {
    let folder = folder("user-renamed");
    put(&folder.join("crds/Greetings.yaml"), DEFINITION);
    run(&folder, "generate crds -o api").unwrap();
    let copies = folder.join("api/definitions");
    put(&copies.join("mine.yaml"), "");

    fs::rename(folder.join("crds/Greetings.yaml"), folder.join("crds/greetings.yaml")).unwrap();
    let error = run(&folder, "generate -o api --check").unwrap_err();
    assert!(error.contains("obsolete api/definitions/Greetings.yaml"), "{error}");

    run(&folder, "generate -o api").unwrap();
    let left: Vec<PathBuf> = contents(&copies).into_keys().collect();
    assert_eq!(left, [copies.join("greetings.yaml"), copies.join("mine.yaml")]);
}

#[test]
fn a_copy_that_serves_as_input_is_kept() {
    let folder = folder("user-own-copy");
    write_contracts(&folder, 10);
    run(&folder, "generate crds -o api").unwrap();
    run(&folder, "generate api/definitions -o api").unwrap();

    put(&folder.join("api/counterpart.toml"), "document = 'definitions'");
    put(&folder.join("other.yaml"), DEFINITION);
    run(&folder, "generate other.yaml -o api").unwrap();
    assert!(folder.join("api/definitions/greetings.yaml").exists());
}

#[cfg(unix)]
#[test]
fn generating_from_one_copy_keeps_the_others() {
    let folder = folder("user-one-copy");
    put(&folder.join("crds/greetings.yaml"), DEFINITION);
    put(&folder.join("crds/greeters.yaml"), &DEFINITION.replace("reeting", "reeter"));
    std::os::unix::fs::symlink("api/definitions/greetings.yaml", folder.join("link.yaml")).unwrap();

    for input in ["api/definitions/greetings.yaml", "link.yaml"] {
        run(&folder, "generate crds -o api").unwrap();
        let copies = contents(&folder.join("api/definitions"));
        assert_eq!(copies.len(), 2);

        run(&folder, &format!("generate {input} -o api")).unwrap();
        for (path, text) in copies {
            assert_eq!(fs::read_to_string(path).ok(), Some(text), "{input}");
        }
    }
}

#[cfg(unix)]
#[test]
fn a_link_is_not_replaced() {
    let folder = folder("user-link");
    std::os::unix::fs::symlink("unmounted/Cargo.toml", folder.join("Cargo.toml")).unwrap();
    assert!(
        run(&folder, "generate openapi.yaml -o .")
            .unwrap_err()
            .contains("did not generate: `Cargo.toml`")
    );
}

#[test]
fn every_kind_of_crate_is_generated_again_after_a_checkout_with_other_line_ends() {
    for kind in KINDS {
        let folder = folder("user-checkout");
        write_contracts(&folder, 10);
        run(&folder, &format!("generate {kind} -o api")).unwrap();
        for (path, text) in contents(&folder.join("api")) {
            put(&path, &text.replace('\n', "\r\n"));
        }
        write_contracts(&folder, 11);
        run(&folder, "generate -o api").unwrap();
        run(&folder, "generate -o api --check").unwrap();
    }
}

#[test]
fn files_of_the_user_survive_any_sequence_of_runs() {
    const NAMES: [&str; 8] = [
        "Cargo.toml",
        "openapi.json",
        "definitions/greetings.yaml",
        "src/lib.rs",
        "src/server.rs",
        "src/client.rs",
        "src/greeting.rs",
        "src/server/mine.rs",
    ];
    const TEXTS: [&str; 5] = [
        "",
        JSON,
        "// Generated by `wit-bindgen` 0.41.0. DO NOT EDIT!\n",
        "# Generated by `counterpart generate`, and then changed.\n",
        "fn mine() {}\n// Generated by `counterpart generate` from `openapi.yaml`. Do not edit.\n",
    ];
    let mut written = 0;
    let mut refused = 0;
    for seed in 0..30 {
        let folder = folder("user-random");
        let mut random = fastrand::Rng::with_seed(seed);
        // Without it, the options of the first run would apply to all.
        put(&folder.join("api/counterpart.toml"), "");
        let mut own = BTreeMap::new();
        for step in 10..15 {
            let name = random.choice(NAMES).unwrap();
            let suffix = random.choice(["", "", ".new", ".bak"]).unwrap();
            let path = folder.join(format!("api/{name}{suffix}"));
            // Code becomes the user's when its header goes. A copy of the contract has none to
            // lose.
            if !path.exists() || name.starts_with("src/") {
                let text = random.choice(TEXTS).unwrap();
                put(&path, text);
                own.insert(path, text);
            }
            write_contracts(&folder, step);
            if let Err(error) =
                run(&folder, &format!("generate {} -o api", random.choice(KINDS).unwrap()))
            {
                assert!(error.contains("did not generate"), "seed {seed}: {error}");
                refused += 1;
            } else {
                written += 1;
            }
            for (path, text) in &own {
                assert_eq!(
                    fs::read_to_string(path).ok().as_deref(),
                    Some(*text),
                    "seed {seed}: {}",
                    path.display()
                );
            }
        }
    }
    assert!(written > 20 && refused > 20, "{written} written, {refused} refused");
}
