//! The page for operators: its files and commands work, and print what it shows.

use std::process::Command;

use counterpart_provisioner_tests::{World, control};
use counterpart_test_support::{markdown, root};

#[test]
fn the_commands_of_the_documentation_print_what_it_shows() {
    let page = std::fs::read_to_string(root().join("docs/provisioner/control-plane.md")).unwrap();
    let world = World::new("");
    let provisioner = world.serve(&[]);
    let path =
        format!("{}:{}", control().parent().unwrap().display(), std::env::var("PATH").unwrap());
    let mut output = String::new();
    let mut compared = 0;
    for block in markdown::blocks(&page) {
        match block.head.split_once(' ') {
            Some(("yaml", name)) => {
                world.write(
                    name,
                    &block.text.replace("127.0.0.1:8080", &provisioner.address().to_string()),
                );
            }
            None if block.head == "sh" => {
                let mut shell = Command::new("sh");
                let shell =
                    shell.args(["-ec", &block.text]).current_dir(world.file("")).env("PATH", &path);
                let ended = shell.output().unwrap();
                output = String::from_utf8(ended.stdout).unwrap();
                assert!(
                    ended.status.success(),
                    "{}{output}{}",
                    block.text,
                    String::from_utf8_lossy(&ended.stderr)
                );
            }
            // Fragments, and commands that need a server.
            None if block.head != "text" => {}
            _ => {
                compared += 1;
                assert!(output.ends_with(&block.text), "{output}\nshould end with\n{}", block.text);
            }
        }
    }
    assert_eq!(compared, 4);
}

#[test]
fn exit_codes_tell_wrong_files_from_failed_work() {
    let world = World::new("127.0.0.1:1");
    let (code, output, errors) = world.run(&["plan"]);
    assert_eq!((code, &*output), (2, ""));
    assert!(errors.contains("application.yaml:1:1: error: failed to read the file"), "{errors}");
    let application = "id: 9b1e6f0a-3c58-4d27-8f41-6a0d2be7c913\nenvironments: [test]\nresources:
- {id: a, kind: managed-resource, type: directory, settings: {mode: '750'}}\n";
    world.write("application.yaml", application);
    for command in ["plan", "apply"] {
        let (code, output, errors) = world.run(&[command]);
        assert_eq!(code, 1, "{output}{errors}");
        assert!(output.contains("Connection refused"), "{output}");
        assert!(errors.contains("1 of 1 changes"), "{errors}");
    }
    assert_eq!(world.json(&["status"]), serde_json::json!([]));
}
