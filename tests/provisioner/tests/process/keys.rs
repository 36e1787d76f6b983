//! The keys of directories.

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
fn git_ignores_the_secrets_unless_the_operator_chose_an_existing_directory() {
    let world = World::new("127.0.0.1:1");
    for name in ["secrets", "mine"] {
        std::fs::create_dir_all(world.file(name)).unwrap();
    }

    for (name, is_ignored) in [("secrets", true), ("new", true), ("mine", false)] {
        let _provisioner = world.serve(&[URL, &format!("--secrets={name}")]);
        assert_eq!(world.file(name).join(".gitignore").exists(), is_ignored, "{name}");
    }
}
