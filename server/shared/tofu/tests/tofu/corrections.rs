//! An operator imports the wrong object after an interrupted apply, and corrects it.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;

use counterpart_tofu::{Error, State, Variables, Workspace};
use serde_json::{Value, json};

use crate::{Fixture, variables};

const FIRST: &str = "terraform_data.first";
const SECOND: &str = "terraform_data.second";
/// OpenTofu is the parent of a provisioner. The pause lets it print what it has done.
const KILL: &str = "sleep 0.2; kill -s KILL $PPID";

const MODULE: &str = r#"
variable "script" {}
resource "terraform_data" "first" {
  triggers_replace = var.script
  lifecycle { create_before_destroy = false }
}
resource "terraform_data" "second" {
  triggers_replace = terraform_data.first.id
  provisioner "local-exec" { command = var.script }
}
output "first" { value = terraform_data.first.id }
"#;

fn creating_first() -> String {
    MODULE.replace("= false", "= true")
}

fn values(script: &str) -> Variables {
    variables(json!({ "script": script }))
}

async fn apply(workspace: &mut Workspace, script: &str) -> Result<(), Error> {
    let plan = workspace.plan(&values(script)).await?;
    workspace.apply(&plan).await.map(drop)
}

async fn refresh(workspace: &mut Workspace) {
    let plan = workspace.refresh(&values(KILL)).await.unwrap();
    workspace.apply(&plan).await.unwrap();
}

async fn import(workspace: &mut Workspace, address: &str, id: &str) -> Result<(), Error> {
    let draft = workspace.draft_import(&values(KILL), address, id).await?;
    workspace.finish_import(&draft)
}

/// Opens an instance whose first apply was killed.
async fn killed_creation(fixture: &Fixture) -> Workspace {
    let mut workspace = fixture.open().await;
    apply(&mut workspace, KILL).await.unwrap_err();
    workspace
}

/// Opens an instance that was killed while replacing its resources. Returns the old ID of `first`.
async fn killed_replacement(fixture: &Fixture) -> (Workspace, String) {
    let mut workspace = fixture.open().await;
    apply(&mut workspace, "true").await.unwrap();
    let old = workspace.outputs().unwrap()["first"].text();
    apply(&mut workspace, KILL).await.unwrap_err();
    (workspace, old)
}

fn state(workspace: &Workspace) -> State {
    workspace.state().unwrap().unwrap()
}

fn instances(workspace: &Workspace, name: &str) -> Vec<Value> {
    let file: Value = serde_json::from_slice(state(workspace).as_bytes()).unwrap();
    let resources = file["resources"].as_array().unwrap().iter().filter(|it| it["name"] == name);
    resources.flat_map(|resource| resource["instances"].as_array().unwrap().clone()).collect()
}

/// The IDs of a resource's objects, each followed by ` (deposed)` if it's to be destroyed.
fn ids(workspace: &Workspace, name: &str) -> Vec<String> {
    let describe = |instance: &Value| {
        let note = if instance["deposed"].is_null() { "" } else { " (deposed)" };
        format!("{}{note}", instance["attributes"]["id"].as_str().unwrap())
    };
    instances(workspace, name).iter().map(describe).collect()
}

/// Changes the state as another machine or release would, without telling this directory.
fn change_elsewhere(workspace: &mut Workspace) {
    let mut file: Value = serde_json::from_slice(state(workspace).as_bytes()).unwrap();
    file["serial"] = (state(workspace).serial() + 1).into();
    workspace.replace_state(&State::from_bytes(file.to_string().into()).unwrap()).unwrap();
}

async fn assert_final(workspace: &mut Workspace) {
    let before = state(workspace);
    assert_eq!(workspace.recent_decisions().await.unwrap(), [""; 0]);
    for result in [import(workspace, FIRST, "right").await, workspace.declare_absent(FIRST).await] {
        assert!(
            matches!(&result, Err(Error::State(it)) if it.contains("Correcting an import")),
            "{result:?}"
        );
    }
    assert_eq!(state(workspace), before);
}

#[tokio::test]
async fn each_import_is_corrected_on_its_own_and_any_number_of_times() {
    let Some(fixture) = Fixture::new(MODULE) else { return };
    let mut workspace = killed_creation(&fixture).await;
    import(&mut workspace, FIRST, "wrong").await.unwrap();
    import(&mut workspace, SECOND, "other").await.unwrap();
    assert_eq!(workspace.recent_decisions().await.unwrap(), [FIRST, SECOND]);

    // A failed correction changes nothing.
    import(&mut workspace, FIRST, "other").await.unwrap_err();
    assert_eq!(ids(&workspace, "first"), ["wrong"]);

    for id in [Some("worse"), None, Some("right"), Some("right")] {
        let before = state(&workspace);
        match id {
            Some(id) => import(&mut workspace, FIRST, id).await.unwrap(),
            None => workspace.declare_absent(FIRST).await.unwrap(),
        }
        let after = state(&workspace);
        assert!(after.lineage() == before.lineage() && after.serial() > before.serial());
        assert_eq!(ids(&workspace, "first"), id.as_slice());
        assert_eq!(after.outputs().get("first").and_then(|output| output.value.as_str()), id);
        assert_eq!(ids(&workspace, "second"), ["other"]);
        assert!(!fixture.path("instance/unrecorded.txt").exists());
    }
}

#[tokio::test]
async fn repeating_an_absence_changes_nothing() {
    for is_replacement in [false, true] {
        let Some(fixture) = Fixture::new(MODULE) else { return };
        let mut workspace = if is_replacement {
            killed_replacement(&fixture).await.0
        } else {
            killed_creation(&fixture).await
        };
        workspace.declare_absent(SECOND).await.unwrap();
        import(&mut workspace, FIRST, "wrong").await.unwrap();
        assert!(workspace.draft_absence(FIRST).await.unwrap().note().is_some());
        workspace.declare_absent(FIRST).await.unwrap();

        let before = state(&workspace);
        for address in [FIRST, SECOND] {
            let draft = workspace.draft_absence(address).await.unwrap();
            workspace.finish_absence(&draft).unwrap();
            assert_eq!(draft.note(), None);
            assert_eq!(state(&workspace), before);
        }
        assert_eq!(ids(&workspace, "second").len(), usize::from(is_replacement));
        workspace.declare_absent("terraform_data.secnod").await.unwrap_err();

        apply(&mut workspace, "true").await.unwrap();
        workspace.declare_absent(SECOND).await.unwrap_err();
    }
}

#[tokio::test]
async fn an_import_says_whether_it_forgets_an_earlier_one() {
    let Some(fixture) = Fixture::new(&creating_first()) else { return };
    let (mut workspace, old) = killed_replacement(&fixture).await;
    // The old object isn't forgotten, but deposed.
    for (id, forgets) in [(&*old, false), ("wrong", false), ("right", true), ("right", false)] {
        let draft = workspace.draft_import(&values(KILL), FIRST, id).await.unwrap();
        workspace.finish_import(&draft).unwrap();
        assert_eq!(draft.note().contains("was forgotten"), forgets, "{id}");
    }
}

#[tokio::test]
async fn a_corrected_replacement_never_deposes_the_wrong_object() {
    for (module, creates_first) in [(creating_first(), true), (MODULE.to_owned(), false)] {
        let Some(fixture) = Fixture::new(&module) else { return };
        let (mut workspace, old) = killed_replacement(&fixture).await;
        let original = instances(&workspace, "first");
        let mut expected = vec!["right".to_owned()];
        expected.extend(creates_first.then(|| format!("{old} (deposed)")));

        import(&mut workspace, FIRST, "wrong").await.unwrap();
        refresh(&mut workspace).await;
        let wrong = instances(&workspace, "first").remove(0);
        assert_eq!(wrong["create_before_destroy"] == true, creates_first, "{wrong}");
        import(&mut workspace, FIRST, "right").await.unwrap();
        assert_eq!(ids(&workspace, "first"), expected);

        refresh(&mut workspace).await;
        workspace.declare_absent(FIRST).await.unwrap();
        assert_eq!(instances(&workspace, "first"), original);
        assert_eq!(workspace.outputs().unwrap()["first"].text(), old);

        // Mistaking the old object for its replacement doesn't lose it either.
        import(&mut workspace, FIRST, &old).await.unwrap();
        assert_eq!(ids(&workspace, "first"), [old]);
        import(&mut workspace, FIRST, "right").await.unwrap();
        assert_eq!(ids(&workspace, "first"), expected);
    }
}

#[tokio::test]
async fn an_interrupted_import_can_be_changed() {
    // An import writes its history, then the state, and then the list.
    for unwritten in [&["terraform.tfstate", "unrecorded.txt"][..], &["unrecorded.txt"]] {
        let Some(fixture) = Fixture::new(&creating_first()) else { return };
        let (mut workspace, old) = killed_replacement(&fixture).await;
        let paths = unwritten.iter().map(|name| fixture.path("instance").join(name));
        let files: Vec<_> = paths.map(|path| (fs::read(&path).unwrap(), path)).collect();
        import(&mut workspace, FIRST, "wrong").await.unwrap();
        for (content, path) in files {
            fs::write(path, content).unwrap();
        }

        refresh(&mut workspace).await;
        import(&mut workspace, FIRST, "right").await.unwrap();
        assert_eq!(ids(&workspace, "first"), ["right".to_owned(), format!("{old} (deposed)")]);
        assert_eq!(workspace.unrecorded().await.unwrap().len(), 1);
    }
}

#[tokio::test]
async fn an_apply_makes_an_import_final() {
    let Some(fixture) = Fixture::new(MODULE) else { return };
    let mut workspace = killed_creation(&fixture).await;
    import(&mut workspace, FIRST, "wrong").await.unwrap();
    workspace.declare_absent(SECOND).await.unwrap();
    let imported = state(&workspace);

    apply(&mut workspace, "true").await.unwrap();
    assert_final(&mut workspace).await;
    workspace.replace_state(&imported).unwrap();
    assert_final(&mut workspace).await;
}

#[tokio::test]
async fn an_apply_without_changes_makes_an_import_final() {
    let module = r#"
variable "script" {}
resource "terraform_data" "first" {
  provisioner "local-exec" { command = var.script }
}"#;
    let Some(fixture) = Fixture::new(module) else { return };
    let mut workspace = killed_creation(&fixture).await;
    import(&mut workspace, FIRST, "one").await.unwrap();
    refresh(&mut workspace).await;
    let before = state(&workspace);

    apply(&mut workspace, KILL).await.unwrap();
    assert_eq!(state(&workspace), before);
    assert_final(&mut workspace).await;
}

#[tokio::test]
async fn an_interruption_without_a_log_keeps_the_imported_object() {
    let Some(fixture) = Fixture::new(MODULE) else { return };
    let mut workspace = killed_creation(&fixture).await;
    fixture.write("instance/killed-apply.log", "");
    import(&mut workspace, FIRST, "right").await.unwrap();
    workspace.declare_absent(SECOND).await.unwrap();
    drop(workspace);

    // This is all that's left of a replacement whose log never reached the disk.
    let imported = fs::read_to_string(fixture.path("instance/terraform.tfstate")).unwrap();
    fixture.write("instance/previous.tfstate", &imported);
    fixture.write("instance/planned-creations.txt", FIRST);
    fixture.write("instance/.terraform.tfstate.lock.info", "{}");

    let mut workspace = fixture.open().await;
    workspace.declare_absent(FIRST).await.unwrap();
    assert_eq!(ids(&workspace, "first"), ["right"]);
}

#[tokio::test]
async fn an_unknown_change_makes_an_import_final_even_if_it_is_still_listed() {
    let Some(fixture) = Fixture::new(&creating_first()) else { return };
    let mut workspace = killed_creation(&fixture).await;
    import(&mut workspace, FIRST, "wrong").await.unwrap();
    change_elsewhere(&mut workspace);
    refresh(&mut workspace).await;
    assert_final(&mut workspace).await;

    fixture.write("instance/unrecorded.txt", FIRST);
    assert_final(&mut workspace).await;

    // Another import starts a new history. Taking `wrong` for a replaced object would depose it.
    import(&mut workspace, SECOND, "other").await.unwrap();
    import(&mut workspace, FIRST, "right").await.unwrap_err();
    assert_eq!(ids(&workspace, "first"), ["wrong"]);
}

#[tokio::test]
async fn a_later_interruption_keeps_the_imported_object() {
    let Some(fixture) = Fixture::new(MODULE) else { return };
    let mut workspace = killed_creation(&fixture).await;
    import(&mut workspace, FIRST, "right").await.unwrap();
    workspace.declare_absent(SECOND).await.unwrap();
    let imported = state(&workspace);

    // Earlier releases leave the history behind.
    let history = fs::read_to_string(fixture.path("instance/imports.json")).unwrap();
    apply(&mut workspace, KILL).await.unwrap_err();
    fixture.write("instance/imports.json", &history);
    assert_eq!(state(&workspace), imported);

    workspace.declare_absent(FIRST).await.unwrap();
    assert_eq!(ids(&workspace, "first"), ["right"]);
}

#[tokio::test]
async fn a_refresh_that_moves_an_object_makes_imports_final() {
    let Some(fixture) = Fixture::new(MODULE) else { return };
    import(&mut killed_creation(&fixture).await, FIRST, "wrong").await.unwrap();
    let moved = format!("moved {{\nfrom = {FIRST}\nto = terraform_data.third\n}}");
    fixture.write("module/main.tf", &(MODULE.replace("first", "third") + &moved));

    let mut workspace = fixture.open().await;
    refresh(&mut workspace).await;
    assert_eq!(ids(&workspace, "third"), ["wrong"]);
    assert_eq!(workspace.recent_decisions().await.unwrap(), [""; 0]);
}

#[tokio::test]
async fn an_old_object_is_not_restored_next_to_its_own_import() {
    let Some(fixture) = Fixture::new(MODULE) else { return };
    let (mut workspace, old) = killed_replacement(&fixture).await;
    import(&mut workspace, FIRST, "wrong").await.unwrap();
    import(&mut workspace, SECOND, &old).await.unwrap();

    let error = workspace.declare_absent(FIRST).await.unwrap_err().to_string();
    assert!(error.contains(&format!("imported as `{SECOND}`")), "{error}");
    workspace.declare_absent(SECOND).await.unwrap();
    workspace.declare_absent(FIRST).await.unwrap();
    assert_eq!(ids(&workspace, "first"), [old]);
}

#[tokio::test]
async fn an_import_id_stays_out_of_messages() {
    let module = format!("{MODULE}output \"number\" {{ value = tonumber({FIRST}.id) }}");
    let Some(fixture) = Fixture::new(&module) else { return };
    let mut workspace = fixture.open().await;
    for id in ["hunter2", "hunter2  and more"] {
        let error = import(&mut workspace, FIRST, id).await.unwrap_err().to_string();
        assert!(error.contains("\"(sensitive)\"") && !error.contains("hunter2"), "{error}");
    }

    let draft = workspace.draft_import(&values(KILL), FIRST, "47110815").await.unwrap();
    let text = format!("{} {draft:?}", draft.note());
    assert!(text.contains("`terraform_data.first` (type `terraform_data`)"), "{text}");
    assert!(!text.contains("47110815"), "{text}");
}

#[tokio::test]
async fn an_import_that_needs_missing_resources_gives_the_way_out() {
    let net = "resource \"terraform_data\" \"net\" { for_each = toset([\"a\", \"b\"]) }";
    for chain in [
        "resource \"terraform_data\" \"link\" { for_each = terraform_data.net }",
        "resource \"terraform_data\" \"link\" { count = length(terraform_data.net) }",
        "output \"b\" { value = terraform_data.net[\"b\"].id }",
    ] {
        let Some(fixture) = Fixture::new(&format!("{MODULE}{net}\n{chain}")) else { return };
        let mut workspace = killed_creation(&fixture).await;
        let address = if chain.starts_with("output") { "terraform_data.net[\"a\"]" } else { FIRST };
        let error = import(&mut workspace, address, "right").await.unwrap_err().to_string();
        assert!(error.contains("declare it absent with `--absent`"), "{error}");
        assert!(error.contains("you lose whatever it holds"), "{error}");

        for entry in workspace.unrecorded().await.unwrap() {
            workspace.declare_absent(entry.address()).await.unwrap();
        }
        apply(&mut workspace, "true").await.unwrap();
    }
}

#[tokio::test]
async fn decisions_that_contradict_the_log_get_a_warning_and_can_be_corrected() {
    for is_replacement in [false, true] {
        let Some(fixture) = Fixture::new(MODULE) else { return };
        let mut workspace = if is_replacement {
            killed_replacement(&fixture).await.0
        } else {
            killed_creation(&fixture).await
        };
        let log = workspace.unrecorded_files().unwrap().pop().unwrap().1;
        let logged = String::from_utf8(log).unwrap().lines().rev().find_map(|line| {
            let message: Value = serde_json::from_str(line).ok()?;
            let hook = &message["hook"];
            (hook["action"] == "create").then_some(hook["id_value"].as_str()?.to_owned())
        });
        let created = logged.unwrap();
        let check = |warning: Option<&str>, problem: &str| {
            let warning = warning.unwrap();
            for part in [FIRST, problem, "until the next apply", "killed-apply.log"] {
                assert!(warning.contains(part), "{warning}");
            }
            assert!(!warning.contains(&created) && !warning.contains("theirs"), "{warning}");
        };

        // The log doesn't say how the second creation ended.
        assert_eq!(workspace.draft_absence(SECOND).await.unwrap().warning(), None);
        let unknown = workspace.draft_import(&values(KILL), SECOND, "any").await.unwrap();
        assert_eq!(unknown.warning(), None);

        let absence = workspace.draft_absence(FIRST).await.unwrap();
        check(absence.warning(), "finished creating it");
        workspace.finish_absence(&absence).unwrap();

        let wrong = workspace.draft_import(&values(KILL), FIRST, "theirs").await.unwrap();
        check(wrong.warning(), "different ID");
        workspace.finish_import(&wrong).unwrap();

        let right = workspace.draft_import(&values(KILL), FIRST, &created).await.unwrap();
        assert_eq!(right.warning(), None);
        workspace.finish_import(&right).unwrap();
        assert_eq!(ids(&workspace, "first"), [created]);
    }
}
