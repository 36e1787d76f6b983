//! Every pair of options either works, or gets a message that names the conflict.
//!
//! To add an option, list it in `table.rs`, set it in `project.rs`, and check its effect in
//! [`missing_effects`]. A test then names the pairs that still need a case.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod project;
mod table;

use std::fs;
use std::path::Path;

use counterpart_test_support::cargo::check;
use counterpart_test_support::components::slow_tests;
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::root;

use self::project::Project;
use self::table::{CONFLICTS, Case, WORKING};
use crate::command::folder;

#[test]
fn a_message_names_each_conflict() {
    let workspace = folder("combinations-conflicts");
    write_if_changed(&workspace.join("Cargo.toml"), "[workspace]\n");
    for (number, conflict) in CONFLICTS.iter().enumerate() {
        let case = Case::parse(&format!("{} {}", conflict.choices, conflict.others));
        let printed = Project::new(&workspace, number, &case).run("generate", conflict.code);
        assert!(printed.contains(conflict.message), "{case:?}\n{printed}");
    }
}

#[test]
fn each_setting_takes_effect_and_the_crates_compile() {
    let workspace = folder("combinations");
    write_if_changed(&workspace.join("Cargo.toml"), "[workspace]\n");
    let mut projects = Vec::new();
    let mut failures = Vec::new();
    for (number, text) in WORKING.iter().enumerate() {
        let case = Case::parse(text);
        let project = Project::new(&workspace, number, &case);
        let printed = project.run("generate", 0);

        let missing = missing_effects(&case, &project, &printed);
        if !missing.is_empty() {
            failures.push(format!("case {number} ({text}) is missing {missing:?}\n{printed}"));
        }
        let again = project.run("generate", 0);
        let is_new = |line: &&str| !printed.contains(line) && !line.contains(" 0 files written");
        if again.lines().any(|line| is_new(&line)) {
            failures.push(format!("case {number} ({text}) changes when regenerated\n{again}"));
        }
        projects.push(project);
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));

    if slow_tests() {
        compile(&workspace, &projects);
    }
}

/// Returns the choices that neither show in the generated code as they should, nor are explained in
/// the output.
fn missing_effects(case: &Case, project: &Project, printed: &str) -> Vec<&'static str> {
    let file = |name: &str| project.read(&project.api, name);
    let types = project.types(&project.api);
    let imports = |name: &str| types.contains(&format!("::types::{name};"));
    let pet_crate = if imports("Pet") { &project.lender } else { &project.api };
    let pet = project.types(pet_crate);
    let operations = file("src/operations.rs");

    let is_borrowed = !case.has("own-types");
    let is_from_swagger = case.has("lender-2.0") && !case.has("2.0");
    let is_own = |name: &str| {
        let mut notes = printed.lines().filter(|line| line.contains("declares its own"));
        notes.any(|note| note.contains(name) && note.contains("Swagger 2.0") == is_from_swagger)
    };
    // Tolerant clients only list this diagnostic in `check`.
    let misreads_nullable =
        case.has("3.1") && case.has("lender-3.0") && (case.has("both") || !case.is_tolerant());

    let effects = [
        ("split", types.contains("pub struct Receipt")),
        ("merged", types.contains("pub issuer:") == case.has("split")),
        ("overlay", operations.contains("GetPatchedReceipt") == case.has("overlay")),
        ("server", file("src/server.rs").is_empty() == (case.has("client") || case.has("sdk"))),
        ("client", file("src/client.rs").is_empty() == case.has("server")),
        ("sdk", file("README.md").is_empty() != case.has("sdk")),
        ("tolerant", file("src/client.rs").contains(".tolerant()") == case.is_tolerant()),
        (
            "open enums",
            !case.is_tolerant()
                || pet.contains("open_string_enum!")
                || printed.contains("set `enums = \"open\"` in that crate"),
        ),
        ("filtered", operations.contains("DeletePetRequest") == case.has("unfiltered")),
        ("query", operations.contains("GetLikePetRequest")),
        (
            "selected",
            operations.contains("GetOrderRequest") && operations.contains("PutPetRequest"),
        ),
        ("formats", pet.contains("IpAddr") == case.has("formats")),
        ("keep", pet.contains("pub additional: BTreeMap") == case.has("keep")),
        ("published", file("src/version.rs").is_empty() != case.has("published")),
        ("borrowed `Pet`", imports("Pet") == (is_borrowed && !is_from_swagger)),
        ("note on `Pet`", is_own("`Pet`") == is_from_swagger),
        ("borrowed `Order`", (imports("Order") || is_own("`Order`")) == is_borrowed),
        ("versions", printed.contains("this file is OpenAPI 3.0") == misreads_nullable),
    ];
    effects.into_iter().filter(|(_, is_present)| !is_present).map(|(name, _)| name).collect()
}

/// Checks all crates at once, with warnings as errors.
fn compile(workspace: &Path, projects: &[Project]) {
    let members: Vec<_> = projects.iter().flat_map(Project::crates).collect();
    for manifest in members.iter().map(|directory| directory.join("Cargo.toml")) {
        let text = fs::read_to_string(&manifest).unwrap();
        fs::write(manifest, text + "\n[lints.rust]\nwarnings = 'deny'\n").unwrap();
    }
    let manifest = format!("[workspace]\nresolver = '3'\nmembers = {members:?}\n");
    fs::write(workspace.join("Cargo.toml"), manifest).unwrap();
    fs::copy(root().join("Cargo.lock"), workspace.join("Cargo.lock")).unwrap();

    // An SDK's default features include TLS, which takes minutes to build.
    let arguments =
        ["--offline", "--no-default-features", "--features", "client,server,full,serde"];
    let errors: Vec<String> =
        check(workspace, &arguments).into_iter().map(|error| error.rendered).collect();
    assert!(errors.is_empty(), "{}", errors.join("\n"));
}
