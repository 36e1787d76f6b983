//! The keys and outputs of directories, and the files that Git must ignore.

use std::process::Command;

use counterpart_provisioner_tests::{Relay, World};

const APPLICATION: &str = "
id: 3fa85f64-5717-4562-b3fc-2c963f66afa6
environments: [test]
resources:
- { id: uploads, kind: managed-resource, type: directory, settings: { mode: '750' } }
";
const URL: &str = "--secrets-url=https://vault.example.com";

#[test]
fn a_lost_key_is_not_made_anew() {
    let relay = Relay::start();
    let world = World::new(&relay.address().to_string());
    world.write("application.yaml", APPLICATION);
    let apply = |flags: &[&str]| {
        let provisioner = world.serve(flags);
        relay.connect_to(Some(provisioner.address()));
        let (code, output, errors) =
            world.run(&["apply", "--refresh", "--yes", "--poll-interval=20ms"]);
        (code, output + &errors)
    };
    let assert_refused = || {
        let (code, text) = apply(&[URL, "--secrets=wrong"]);
        assert!(code == 1 && text.contains("the key file is missing"), "{text}");
        assert_eq!(world.count("wrong"), 0);
    };
    // A directory that never had a key gets one.
    assert_eq!((apply(&[]).0, apply(&[URL]).0, world.count("secrets")), (0, 0, 1));
    assert_refused();

    // Earlier releases stored only the directory and the key.
    let entries =
        std::fs::read_dir(world.file("directories")).unwrap().map(|entry| entry.unwrap().path());
    entries.filter(|path| path.is_file()).for_each(|path| std::fs::remove_file(path).unwrap());
    drop(world.serve(&[URL]));
    assert_refused();
    assert_eq!(apply(&[URL]).0, 0);
}

#[test]
fn git_ignores_the_secrets_unless_their_directory_has_the_operators_files() {
    let world = World::new("127.0.0.1:1");
    for name in ["secrets", "mine"] {
        std::fs::create_dir_all(world.file(name)).unwrap();
        world.write(&format!("{name}/notes"), "");
    }

    for (name, is_ignored) in [("secrets", true), ("new", true), ("mine", false)] {
        let _provisioner = world.serve(&[URL, &format!("--secrets={name}")]);
        assert_eq!(world.file(name).join(".gitignore").exists(), is_ignored, "{name}");
    }
}

#[test]
fn git_stages_no_secret_and_no_state() {
    let relay = Relay::start();
    let world = World::new(&relay.address().to_string());
    world.write("application.yaml", APPLICATION);
    let provisioner = world.serve(&[URL, "--slow"]);
    relay.connect_to(Some(provisioner.address()));
    world.json(&["apply", "--poll-interval=20ms"]);
    let path = world.json(&["status"])[0]["outputs"]["path"].take();
    world.write(&format!("{}/upload", path.as_str().unwrap()), "data");

    let script = "git init -q && git add -A && git ls-files";
    let mut git = Command::new("sh");
    git.args(["-c", script]).env("GIT_CONFIG_GLOBAL", "/dev/null").current_dir(world.file(""));
    assert_eq!(
        String::from_utf8(git.output().unwrap().stdout).unwrap(),
        "application.yaml\ncatalogue.yaml\nserve.log\n"
    );
}

#[test]
fn a_database_at_the_earlier_default_stays_in_use() {
    let world = World::new("");
    drop(world.serve(&["--database=provisioner.db"]));
    drop(world.serve(&[]));
    assert!(!world.file(".provisioner").exists() && !world.file(".gitignore").exists());
}

#[test]
fn a_directorys_update_does_not_hide_its_outputs_from_a_protected_dependent() {
    let relay = Relay::start();
    let world = World::new(&relay.address().to_string());
    let provisioner = world.serve(&[]);
    relay.connect_to(Some(provisioner.address()));
    let dependent = "- { id: app, kind: managed-resource, type: directory, protected: true, \
                     settings: { mode: '750', note: '${{ uploads.path }}' } }";
    for (mode, changes) in [("750", 2), ("700", 1)] {
        world.write("application.yaml", &(APPLICATION.replace("750", mode) + dependent));
        assert_eq!(world.json(&["apply"])["changes"].as_array().unwrap().len(), changes);
    }
}
