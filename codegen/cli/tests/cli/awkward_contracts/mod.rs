//! Whatever a contract's names and data model are, the project from `init` passes clippy.
//!
//! Each package puts all the awkward names into one position, such as tags or properties. The
//! tests check whole services, since some clashes only show up in the handlers.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod documents;

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use counterpart_build::Build;
use counterpart_test_support::cargo::nested_cargo;
use counterpart_test_support::components::{slow_tests, soak_tests};
use counterpart_test_support::dependencies::ALLOW_UNUSED;
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::root;
use serde_json::Value;

use crate::command::{counterpart, text};
use crate::init::{empty, package, read};
use crate::workspace::run;

/// Awkward names that generated code doesn't contain. `сity` starts with a Cyrillic letter.
const NAMES: &str = "Usuários, 用户, 订单, Заказы, ผู้ใช้, İşlem, ıİ, Größe, nº, µg, ＩＤ, сity, city, 🔑, \
    2fa, +1, _, Aux, Con, Mod, Main, Lib, Handlers, App, Event, Event Handlers, New, from_file, \
    into_file, as_mut, is_empty, len, next, to_string, drop, foo, gen, try, box, super, core, \
    alloc, std, clippy, rustfmt, test, tokio, Current, V1, Gate, Wider, Op0Request";

/// [`NAMES`], the letters that macros use as type parameters, and every identifier in a generated
/// crate. Collecting those keeps the list current as the generator changes.
fn awkward_names(workspace: &Workspace) -> Vec<String> {
    let seed = workspace.folder.join("seed.json");
    write_if_changed(&seed, &documents::tags(&["a", "b"]).to_string());
    let generation = Build::new(seed).generate(&mut |_| ()).unwrap();
    let lines = generation.product().files.iter().flat_map(|file| file.text.lines());
    let code = lines.filter(|line| !line.trim_start().starts_with("//"));
    let outside_strings = code.flat_map(|line| line.split('"').step_by(2));
    let words =
        outside_strings.flat_map(|code| code.split(|c: char| !c.is_alphanumeric() && c != '_'));
    let identifiers = words.filter(|word| word.starts_with(char::is_alphabetic));

    // Two spellings of one name would only get numbers.
    let mut distinct = BTreeSet::new();
    let names = NAMES.split(", ").chain(identifiers).map(str::to_owned);
    let names = names.chain(('A'..='Z').map(String::from));
    names.filter(|name| distinct.insert(name.replace('_', "").to_lowercase())).collect()
}

/// Projects that clippy checks together, so that they share their dependencies.
struct Workspace {
    folder: PathBuf,
}

impl Workspace {
    fn new(name: &str) -> Self {
        let folder = empty(name);
        let manifest = "[workspace]\nresolver = \"3\"\nmembers = [\"members/*\"]\n";
        write_if_changed(&folder.join("Cargo.toml"), manifest);
        fs::copy(root().join("Cargo.lock"), folder.join("Cargo.lock")).unwrap();
        Self { folder }
    }

    fn init(&self, name: &str, document: &Value) -> PathBuf {
        self.init_file(name, "openapi.json", &document.to_string())
    }

    fn init_file(&self, name: &str, file: &str, contract: &str) -> PathBuf {
        let member = self.folder.join("members").join(name);
        write_if_changed(&member.join(file), contract);

        let runtime = root().join("codegen/runtime");
        let api = format!("{name}-api");
        let arguments = ["init", file, "--name", &api, "--runtime", runtime.to_str().unwrap()];
        let output = counterpart(&member, &arguments);
        assert!(output.status.success(), "{}", text(&output));
        member
    }

    fn assert_no_warnings(&self) {
        let mut clippy = nested_cargo(&self.folder);
        clippy.args(["clippy", "--workspace", "--all-targets", "--keep-going", "--offline", "-q"]);
        let output = clippy.output().unwrap();
        assert!(output.status.success() && output.stderr.is_empty(), "{}", text(&output));
    }
}

/// Silences Cargo's warning for a project that has no code yet to use its generated crate.
fn allow_unused_dependencies(project: &Path) {
    let manifest = read(project, "Cargo.toml") + "\n" + ALLOW_UNUSED;
    write_if_changed(&project.join("Cargo.toml"), &manifest);
}

/// Adds a target that includes the output of a build script, and forbids lints that it doesn't
/// trigger.
fn include_modules(project: &Path) {
    let tests = project.join("api/tests");
    Build::new(project.join("openapi.json")).compile_into(&tests).unwrap();
    let source = r#"#![forbid(clippy::disallowed_methods, clippy::perf)]
        #![allow(uncommon_codepoints)]
        mod api { include!("openapi/mod.rs"); }"#;
    write_if_changed(&tests.join("included.rs"), source);
}

#[test]
fn tags_error_codes_and_deep_models_pass_clippy() {
    if !slow_tests() {
        return;
    }

    let workspace = Workspace::new("awkward-tags");
    let names = awkward_names(&workspace);
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    workspace.init("awkward-tags", &documents::tags(&names));
    workspace.init("awkward-codes", &documents::error_codes(&names));
    workspace.init("awkward-ring", &documents::ring(40));
    let newtypes = workspace.init("awkward-newtypes", &documents::newtypes(&["New", "状态", "nº"]));
    include_modules(&newtypes);
    // A single tag's trait shares a file with the router.
    workspace.init("awkward--directory", &documents::tags(&["S"]));
    workspace.assert_no_warnings();
}

#[test]
fn every_other_naming_position_passes_clippy() {
    if !soak_tests() {
        return;
    }

    let workspace = Workspace::new("awkward-positions");
    let names = awkward_names(&workspace);
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    for (position, document) in documents::other_positions(&names) {
        workspace.init(&format!("position-{position}"), &document);
    }
    for (index, tag) in ["I", "T", "Call", "Service", "Op0Request", "用户"].into_iter().enumerate()
    {
        workspace.init(&format!("only-tag-{index}"), &documents::tags(&[tag]));
    }

    // Publishing adds the `version` module, and the handlers would have to name a version.
    let published = workspace.init("published-tags", &documents::tags(&["Current", "v1.0.0"]));
    run(&published, "publish openapi.json", 0);
    run(&published, "generate", 0);
    write_if_changed(&published.join("src/lib.rs"), "");
    fs::remove_file(published.join("src/main.rs")).unwrap();
    for folder in ["examples", "tests"] {
        fs::remove_dir_all(published.join(folder)).unwrap();
    }
    allow_unused_dependencies(&published);
    workspace.assert_no_warnings();
}

#[test]
fn names_in_protos_and_crds_pass_clippy() {
    if !soak_tests() {
        return;
    }

    let workspace = Workspace::new("awkward-languages");
    let names = awkward_names(&workspace);
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    for (position, proto) in documents::protos(&names) {
        workspace.init_file(&format!("proto-{position}"), "shop.proto", &proto);
    }
    let controller = workspace.init_file("crd-names", "crds.yaml", &documents::crds(&names));
    allow_unused_dependencies(&controller);
    workspace.assert_no_warnings();
}

#[test]
fn modules_have_unique_ascii_names() {
    let root = empty("module-names");
    let tags = [&["用户", "Mod", "op0", "users 2"][..], &["users"; 41]].concat();
    write_if_changed(&root.join("openapi.json"), &documents::tags(&tags).to_string());

    run(&root, "init openapi.json", 0);

    let modules = "mod mod_;\nmod op0;\nmod op0_2;\nmod users;\nmod users_2;\n";
    assert!(read(&root, "src/handlers.rs").contains(modules));
    assert!(read(&root, "src/handlers/op0_2.rs").contains("impl 用户 for App"));
    assert!(read(&root, "api/src/client.rs").contains(&format!("{modules}mod users_3;")));
}

#[test]
fn handlers_are_found_under_any_file_name() {
    let root = empty("handler-file-names");
    let write = |tags: &[&str]| {
        write_if_changed(&root.join("openapi.json"), &documents::tags(tags).to_string());
    };
    write(&["Usuários", "Pedidos"]);
    run(&root, "init openapi.json", 0);
    fs::rename(root.join("src/handlers/op0.rs"), root.join("src/handlers/usuários.rs")).unwrap();
    write_if_changed(
        &root.join("src/router.rs"),
        "fn router() { Router { 用户: Unimplemented }; }",
    );

    write(&["Usuários", "Pedidos", "Usuários", "用户"]);
    let printed = run(&root, "generate --handlers", 0);

    assert!(
        printed.ends_with("added a handler for `op2` to `src/handlers/usuários.rs`\n"),
        "{printed}"
    );
}

#[test]
fn only_a_deep_model_gets_a_recursion_limit_in_every_target() {
    let roots =
        ["api/src/lib.rs", "src/lib.rs", "src/main.rs", "tests/calls.rs", "examples/client.rs"];
    for (length, is_deep) in [(15, false), (28, true)] {
        let root = empty(&format!("ring-{length}"));
        write_if_changed(&root.join("openapi.json"), &documents::ring(length).to_string());

        assert!(!run(&root, "init openapi.json", 0).contains("recursion_limit"));

        for file in roots {
            assert_eq!(read(&root, file).contains("#![recursion_limit"), is_deep, "{file}");
        }
    }
}

#[test]
fn a_self_refining_schema_gets_recursive_types() {
    let root = empty("self-refining");
    write_if_changed(&root.join("openapi.json"), &documents::self_refining().to_string());
    let is_unrolled = || read(&root, "api/src/types.rs").contains("CategoryParent99");
    for command in ["init openapi.json", "generate", "check"] {
        assert!(!run(&root, command, 0).contains("CP1152") && !is_unrolled(), "{command}");
    }
}

#[test]
fn an_existing_crate_is_told_about_the_recursion_limit_until_it_has_it() {
    const LINE: &str = "#![recursion_limit = \"256\"]";
    let root = package("ring-existing");
    write_if_changed(&root.join("openapi.json"), &documents::ring(28).to_string());
    assert!(run(&root, "init openapi.json", 0).contains(LINE));

    write_if_changed(&root.join("src/main.rs"), &LINE.replace("256", "130"));
    assert!(run(&root, "generate", 0).contains(LINE));

    write_if_changed(&root.join("src/main.rs"), LINE);
    assert!(!run(&root, "generate", 0).contains(LINE));
}
