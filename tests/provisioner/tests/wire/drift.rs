//! A changed contract breaks the provisioner and its caller where they use the change, and nowhere
//! else.
//!
//! The test copies the contract and the hand-written crates, changes the contract, generates again,
//! and compares the compiler's errors. It proves for a real implementation what the drift table of
//! the toolkit proves for single changes.

use std::path::Path;
use std::process::Command;

use counterpart_test_support::cargo::{CompilerError, compiler_errors};
use counterpart_test_support::dependencies::{manifest_table, reusing_cargo};
use counterpart_test_support::programs::program;
use counterpart_test_support::root;

/// The crates that use the contract. Their libraries stay in the repository, so that cargo compiles
/// them only once.
const CRATES: &[&str] = &[
    "generated/provisioner",
    "generated/provisioner-extensions",
    "server/provisioner/protocol",
    "server/provisioner/starter",
    "clients/provisioner",
];

/// Edits of the contract: old text, new text.
const CHANGES: &[(&str, &str)] = &[
    ("  version: 0.2.0\n", "  version: 0.3.0\n"),
    // A value of an enumeration in a request.
    ("enum: [created, updated, removed]", "enum: [created, updated, removed, adopted]"),
    // Optional properties of a request.
    (
        "      required: [applicationId, kind, resourceType, changes]\n      properties:\n",
        "      required: [applicationId, kind, resourceType, changes]\n      properties:\n        dryRun: { type: boolean }\n",
    ),
    (
        "description, spec, unresolvedFields]\n      properties:\n",
        "description, spec, unresolvedFields]\n      properties:\n        dryRun: { type: boolean }\n",
    ),
    // A property of a response that the handlers construct and the caller destructures.
    (
        "      required: [outcome, description, results]\n      properties:\n        outcome: { $ref: '#/components/schemas/WorkOutcome' }\n",
        "      required: [outcome, description, results, endedAt]\n      properties:\n        endedAt: { type: string, format: date-time }\n        outcome: { $ref: '#/components/schemas/WorkOutcome' }\n",
    ),
    // A property of a response that the handlers construct and the caller ignores.
    (
        "      required: [operationId]\n      properties:\n",
        "      required: [operationId, expectedAt]\n      properties:\n        expectedAt: { type: string, format: date-time }\n",
    ),
];

/// Renames a property of the `x-details` extension.
const EXTENSION_CHANGES: &[(&str, &str)] = &[("        losses:\n", "        loses:\n")];

/// All errors that the changes cause: file, function or type, error code.
const EXPECTED: &[(&str, &str, &str)] = &[
    // The caller constructs the change set and each change.
    ("clients/provisioner/src/planning/consult.rs", "change_set", "E0063"),
    ("clients/provisioner/src/planning/consult.rs", "change_set", "E0063"),
    // The caller matches on the enumeration.
    ("clients/provisioner/src/planning/consult.rs", "verb", "E0004"),
    // The caller destructures the response.
    ("clients/provisioner/src/protocol/call.rs", "from", "E0027"),
    // The caller reads the extension's property.
    ("clients/provisioner/src/protocol/extension.rs", "find", "E0609"),
    ("clients/provisioner/src/protocol/extension.rs", "from_wire", "E0026"),
    // One line in each client names the version.
    ("clients/provisioner/src/protocol/remote.rs", "default", "E0277"),
    // The caller's records match on the enumeration too.
    ("clients/provisioner/src/state/record.rs", "should_exist", "E0004"),
    // The handlers write the extension's property.
    ("server/provisioner/starter/src/details.rs", "into_wire", "E0560"),
    // The handlers destructure the change set and each change.
    ("server/provisioner/starter/src/engine.rs", "remaining_changes", "E0027"),
    ("server/provisioner/starter/src/engine.rs", "remaining_changes", "E0027"),
    // The handlers convert and construct the response.
    ("server/provisioner/starter/src/outcome.rs", "operation_outcome", "E0027"),
    ("server/provisioner/starter/src/outcome.rs", "summarize", "E0063"),
    // One line in each implementation names the version.
    ("server/provisioner/starter/src/provisioner_service.rs", "Implements", "E0277"),
    // The handlers construct the other response.
    ("server/provisioner/starter/src/provisioner_service.rs", "accepted", "E0063"),
    // The handlers match on the enumeration.
    ("server/provisioner/starter/src/resource_type.rs", "wanted_settings", "E0004"),
];

/// Texts that the errors with a code, or in a function, must contain.
const MENTIONED: &[(&str, &[&str])] = &[
    ("E0004", &["Adopted"]),
    ("E0026", &["losses"]),
    ("operation_outcome", &["ended_at"]),
    ("remaining_changes", &["dry_run"]),
    ("E0560", &["losses"]),
    ("E0609", &["losses"]),
    ("E0063", &["missing field"]),
    (
        "E0277",
        &[
            "contract `provisioner` is now 0.3.0",
            "Apply: ",
            "\"adopted\"",
            "Outcome.endedAt",
            "Accepted.expectedAt",
        ],
    ),
];

#[test]
fn a_changed_contract_breaks_only_the_code_that_uses_the_change() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("provisioner-drift");
    copy_crates(&folder);
    regenerate(&folder);
    assert_eq!(compile(&folder), Vec::new(), "the copy compiles before anything changes");

    change_contract(&folder, "provisioner/openapi.yaml", CHANGES);
    change_contract(&folder, "provisioner-extensions/schemas.yaml", EXTENSION_CHANGES);
    regenerate(&folder);
    let errors = compile(&folder);
    let mut found: Vec<(&str, &str, &str)> = errors
        .iter()
        .map(|error| {
            (error.file.to_str().unwrap_or_default(), item_name(&error.item), error.code.as_str())
        })
        .collect();
    found.sort_unstable();
    let all = errors.iter().map(|error| error.rendered.as_str()).collect::<Vec<_>>().join("\n");
    assert_eq!(found, EXPECTED, "{all}");
    errors.iter().for_each(check_mentioned);
}

fn check_mentioned(error: &CompilerError) {
    let keys = [error.code.as_str(), item_name(&error.item)];
    let expected =
        MENTIONED.iter().filter(|(key, _)| keys.contains(key)).flat_map(|(_, texts)| *texts);
    let missing: Vec<_> = expected.filter(|text| !error.rendered.contains(**text)).collect();
    assert!(missing.is_empty(), "the compiler does not mention {missing:?}:\n{}", error.rendered);
}

fn compile(folder: &Path) -> Vec<CompilerError> {
    compiler_errors(
        folder,
        reusing_cargo(folder).args(["build", "--workspace", "--keep-going", "--offline"]),
    )
}

fn copy_crates(folder: &Path) {
    let _ = std::fs::remove_dir_all(folder);
    for name in CRATES.iter().chain(&[
        "contracts/provisioner",
        "contracts/provisioner-extensions",
        "Cargo.lock",
    ]) {
        copy(&root().join(name), &folder.join(name));
    }
    // The tests of the control plane would bring in the original of the generated crate.
    let path = folder.join("clients/provisioner/Cargo.toml");
    let manifest = std::fs::read_to_string(&path).unwrap();
    let without_tests = manifest.split_once("[dev-dependencies]").unwrap().0;
    // `manifest_table` sets a lint, which Cargo rejects in a package that inherits its lints.
    let without_lints = without_tests.replace("[lints]\nworkspace = true\n", "");
    std::fs::write(path, without_lints + &manifest_table()).unwrap();
    std::fs::write(folder.join("Cargo.toml"), workspace_manifest()).unwrap();
}

/// The repository's manifest with only the copies as members, and absolute paths to all other
/// crates.
fn workspace_manifest() -> String {
    let original = std::fs::read_to_string(root().join("Cargo.toml")).unwrap();
    let inherited = &original
        [original.find("[workspace.package]").unwrap()..original.find("\n[profile").unwrap()];
    let absolute = format!("path = \"{}/", root().display());
    let mut inherited = inherited.replace("path = \"", &absolute);
    for name in CRATES {
        inherited =
            inherited.replace(&format!("{absolute}{name}\""), &format!("path = \"{name}\""));
    }
    format!("[workspace]\nresolver = \"3\"\nmembers = {CRATES:?}\n\n{inherited}\n")
}

fn copy(from: &Path, to: &Path) {
    if from.is_dir() {
        std::fs::create_dir_all(to).unwrap();
        for entry in std::fs::read_dir(from).unwrap().map(|entry| entry.unwrap()) {
            copy(&entry.path(), &to.join(entry.file_name()));
        }
    } else {
        std::fs::create_dir_all(to.parent().unwrap()).unwrap();
        std::fs::copy(from, to).unwrap();
    }
}

fn change_contract(folder: &Path, document: &str, changes: &[(&str, &str)]) {
    let path = folder.join("contracts").join(document);
    let mut text = std::fs::read_to_string(&path).unwrap();
    for (from, to) in changes {
        assert_eq!(text.matches(from).count(), 1, "the contract contains {from:?} once");
        text = text.replace(from, to);
    }
    std::fs::write(path, text).unwrap();
}

fn regenerate(folder: &Path) {
    let output = Command::new(program("xtask"))
        .arg("regenerate")
        .env("COUNTERPART_ROOT", folder)
        .output()
        .unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}

/// `pub(crate) fn apply(&self, …` → `apply`
fn item_name(item: &str) -> &str {
    let name =
        item.split_once("fn ").or_else(|| item.split_once("type ")).map_or(item, |(_, name)| name);
    name.split(|found: char| !found.is_alphanumeric() && found != '_').next().unwrap_or_default()
}
