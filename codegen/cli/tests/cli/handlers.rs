//! `counterpart generate --handlers`: where it adds code, and that it changes nothing else.

use std::path::PathBuf;

use counterpart_test_support::drift::write_if_changed;

use crate::command::DOCUMENT;
use crate::init::{empty, package, read};
use crate::workspace::run;

const HANDLER: &str = "    async fn list_pets(&self, _: Call, _: ListPetsRequest) -> ListPetsResult { todo!(\"}\") }\n";

/// A package whose contract has gained the operation `ping` since its code was written.
fn project(name: &str, code: &str) -> PathBuf {
    let root = package(name);
    run(&root, "init openapi.yaml", 0);
    write_if_changed(&root.join("src/main.rs"), code);
    let ping = "paths:\n  /ping: { get: { operationId: ping, responses: { '204': { description: Up. } } } }";
    write_if_changed(&root.join("openapi.yaml"), &DOCUMENT.replace("paths:", ping));
    root
}

#[test]
fn generate_names_a_missing_handler_and_the_flag_adds_it() {
    let head = format!(
        "use api::prelude::*;\n// impl Api for Old {{\n// }}\nimpl Api for App {{\n{HANDLER}"
    );
    let tail = "}   // end\nfn  main( ) { }";
    for line_end in ["\n", "\r\n"] {
        let code = format!("{head}{tail}").replace('\n', line_end);
        let root = project("handlers-added", &code);
        let printed = run(&root, "generate", 0);
        assert!(printed.contains("is missing a handler for `ping`"), "{printed}");
        assert!(printed.contains("`counterpart generate --handlers`"), "{printed}");
        assert!(run(&root, "generate --handlers --dry-run", 0).contains("async fn ping("));
        assert_eq!(read(&root, "src/main.rs"), code);

        run(&root, "generate --handlers", 0);
        let added = "\n    /// `GET /ping`\n    \
                     async fn ping(&self, _call: Call, request: PingRequest) -> PingResult {\n        \
                     // These patterns have no `..`, so the build fails when the contract adds a field.\n        \
                     // To use a field, replace `name: _` with `name`.\n        \
                     // That may move it, so call the request's accessors before destructuring.\n        \
                     let PingRequest {} = request;\n        \
                     todo!()\n    }\n";
        assert_eq!(
            read(&root, "src/main.rs"),
            format!("{head}{added}{tail}").replace('\n', line_end)
        );
        assert!(run(&root, "generate --handlers", 0).contains("no handlers are missing"));
    }
}

#[test]
fn a_file_that_is_reached_twice_gets_a_handler_once() {
    let code = format!("use api::prelude::*;\nimpl Api for App {{\n{HANDLER}}}\n");
    let root = project("handlers-once", &code);
    let manifest = "[package]\nname = 'demo'\n[dependencies]\napi.path = '../../api'\n";
    write_if_changed(&root.join("examples/demo/Cargo.toml"), manifest);
    write_if_changed(&root.join("examples/demo/src/main.rs"), &code);
    #[cfg(unix)]
    std::os::unix::fs::symlink("main.rs", root.join("src/link.rs")).unwrap();

    run(&root, "generate --handlers", 0);
    for file in ["src/main.rs", "examples/demo/src/main.rs"] {
        assert_eq!(read(&root, file).matches("async fn ping(").count(), 1, "{file}");
    }
}

#[test]
fn names_are_written_as_the_module_can_resolve_them() {
    for (imports, name, signature) in [
        ("", "api::server::Api", "let api::operations::PingRequest {}"),
        ("use api::{operations as ops, server::Api as Pets};", "Pets", "request: ops::PingRequest"),
        ("use api::prelude::*; struct Call;", "Api", "_call: api::counterpart::server::Call"),
        ("use ::api::server::Api; mod api {}", "Api", "let ::api::operations::PingRequest {}"),
        ("use crate::all::*;", "Api", "request: api::operations::PingRequest"),
    ] {
        let root =
            project("handlers-names", &format!("{imports}\nimpl {name} for App {{\n{HANDLER}}}\n"));
        run(&root, "generate --handlers", 0);
        assert!(read(&root, "src/main.rs").contains(signature), "{}", read(&root, "src/main.rs"));
    }
}

#[test]
fn code_that_is_not_understood_stays_as_it_is() {
    for (code, message) in [
        ("use api::prelude::*;\nimpl Api for App {\n    fn (\n}\n", "isn't valid Rust"),
        ("use api::prelude::*;\nimpl Api for App {\n    all!();\n}\n", "no handlers are missing"),
        (
            "use api::prelude::*;\nimpl Api for App { fn list_pets() {} }\n",
            "add a handler for `ping`",
        ),
        (
            "use other::prelude::*;\nimpl Api for App {\n    fn list_pets() {}\n}\n",
            "no handlers for `api`",
        ),
    ] {
        let root = project("handlers-kept", code);
        let printed = run(&root, "generate --handlers", 0);
        assert!(printed.contains(message), "{printed}");
        assert_eq!(read(&root, "src/main.rs"), code);
    }
}

/// A document with an operation for each `name:tag`.
fn tagged(operations: &str) -> String {
    let path = |operation: &str| {
        let (name, tag) = operation.split_once(':').expect("each operation has a tag");
        format!(
            "  /{name}: {{ get: {{ operationId: {name}, tags: [{tag}], responses: {{ '204': {{ description: Done. }} }} }} }}\n"
        )
    };
    let paths: String = operations.split(' ').map(path).collect();
    format!("openapi: 3.1.0\ninfo: {{ title: Zoo, version: 1.0.0 }}\npaths:\n{paths}")
}

#[test]
fn a_handler_whose_operation_changes_its_tag_is_moved_instead_of_added() {
    for (before, after, target, added) in [
        ("feed:pets pay:shop", "feed:animals pay:shop", "Animals", None),
        ("feed:pets pay:shop", "feed:animals wash:animals pay:shop", "Animals", Some("wash")),
        ("feed:pets wash:pets pay:shop", "feed:shop wash:pets pay:shop", "Shop", None),
        ("feed:pets pay:pets", "feed:animals pay:animals", "Animals", None),
    ] {
        let root = empty("handlers-moved");
        write_if_changed(&root.join("zoo.yaml"), &tagged(before));
        run(&root, "init zoo.yaml", 0);
        write_if_changed(&root.join("zoo.yaml"), &tagged(after));

        let file = if before.contains("shop") { "src/handlers/pets.rs" } else { "src/handlers.rs" };
        let advice = format!("move `feed` from `impl Pets` in `{file}` to `impl {target}`");
        for command in ["generate", "generate --handlers"] {
            let printed = run(&root, command, 0);
            assert!(printed.contains(&advice), "{printed}");
            assert_eq!(printed.contains("a handler for"), added.is_some(), "{printed}");
        }

        let files = std::fs::read_dir(root.join("src/handlers")).into_iter().flatten().flatten();
        let files = files.map(|entry| entry.path()).chain([root.join("src/handlers.rs")]);
        let code: String = files.flat_map(std::fs::read_to_string).collect();
        for name in ["feed", "pay"].into_iter().chain(added) {
            assert_eq!(code.matches(&format!("fn {name}(")).count(), 1, "{after}\n{code}");
        }
    }
}

#[test]
fn a_method_of_another_trait_or_type_is_not_taken_for_a_moved_handler() {
    for other in [
        "trait Health {} impl Health for App { async fn ping() {} }",
        "use other::prelude::*; impl Health for App { async fn ping() {} }",
        "use other::Health; impl Health for App { async fn ping() {} }",
        "impl other::server::Health for App { async fn ping() {} }",
        "impl Health for Double { async fn ping() {} }",
    ] {
        let code = format!("use api::prelude::*;\n{other}\nimpl Api for App {{\n{HANDLER}}}\n");
        let printed = run(&project("handlers-unmoved", &code), "generate --handlers", 0);
        assert!(printed.contains("added a handler for `ping`"), "{printed}");
        assert!(!printed.contains("move `ping`"), "{printed}");
    }
}

#[test]
fn a_method_of_a_standard_trait_is_not_taken_for_a_moved_handler() {
    let root = empty("handlers-iterator");
    write_if_changed(&root.join("zoo.yaml"), &tagged("feed:pets"));
    run(&root, "init zoo.yaml", 0);
    let code = read(&root, "src/handlers.rs") + "impl Iterator for Queue { fn next() {} }\n";
    write_if_changed(&root.join("src/handlers.rs"), &code);
    write_if_changed(&root.join("zoo.yaml"), &tagged("feed:pets next:tour"));

    let printed = run(&root, "generate --handlers", 0);

    assert!(printed.contains("added a handler for `next`"), "{printed}");
    assert!(!printed.contains("move `next`"), "{printed}");
}

#[test]
fn a_file_from_an_interrupted_run_gets_its_declaration() {
    let root = empty("handlers-interrupted");
    write_if_changed(&root.join("zoo.yaml"), &tagged("feed:pets pay:shop"));
    run(&root, "init zoo.yaml", 0);
    let before = read(&root, "src/handlers.rs");
    write_if_changed(&root.join("zoo.yaml"), &tagged("feed:pets pay:shop walk:tour"));
    run(&root, "generate --handlers", 0);
    let complete = read(&root, "src/handlers.rs");

    write_if_changed(&root.join("src/handlers.rs"), &before);
    assert!(run(&root, "generate --handlers", 0).contains("added `mod tour;`"));
    assert_eq!(read(&root, "src/handlers.rs"), complete);

    write_if_changed(&root.join("src/handlers.rs"), &complete.replace("mod tour", "// mod tour"));
    assert!(run(&root, "generate --handlers", 0).contains("no handlers are missing"));

    write_if_changed(&root.join("src/handlers/backup.rs"), &read(&root, "src/handlers/pets.rs"));
    assert!(run(&root, "generate --handlers", 0).contains("no handlers are missing"));
}
