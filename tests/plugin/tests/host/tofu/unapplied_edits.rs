//! Edits that could decide a removal, and that were never applied.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;

use serde_json::json;

use super::{DATA, Project};

const PREVIEW: &[&str] = &["preview", "staging", "--exit-code"];
const APPLY: &[&str] = &["apply", "staging"];
const DESTROY: &[&str] = &["destroy", "staging", "--yes"];
const NEW_PROTECTION: &str = "the module has a new `prevent_destroy`";
/// Without a terminal, it ends at the question.
const ASK_TO_DESTROY: &[&str] = &["destroy", "staging", "--no-refresh"];

/// Runs a command that must end with this code, and warn of exactly this `finding`.
#[track_caller]
fn check(project: &Project, arguments: &[&str], code: i32, finding: Option<&str>) {
    let finished = project.world.run(arguments);
    let found = finished.stderr.lines().find_map(|line| {
        Some(line.strip_prefix("warning: ")?.split_once("; `destroy` uses the module as it")?.0)
    });
    assert_eq!((finished.code, found), (Some(code), finding), "{}", finished.text());
}

#[test]
fn a_protection_holds_before_it_is_applied() {
    let Some(project) = Project::new() else { return };
    let warning = Some("`module/main.tf` has an edit that is not applied");
    project.write("main.tf", DATA);
    check(&project, APPLY, 0, None);
    project.write("README.md", "new");
    check(&project, PREVIEW, 0, None);

    let protected = DATA.replace("{}", "{\nlifecycle { prevent_destroy = true }\n}");
    project.write("main.tf", &protected);
    check(&project, PREVIEW, 0, warning);
    check(&project, APPLY, 0, None);
    check(&project, DESTROY, 1, None);

    project.write("main.tf", DATA);
    check(&project, APPLY, 0, None);
    project.write("main.tf", &protected);
    project.world.refuse(
        DESTROY,
        1,
        &[NEW_PROTECTION, "cannot be destroyed", "nothing was changed"],
    );
    check(&project, PREVIEW, 0, warning);

    // This one protects nothing that exists.
    project.write("main.tf", &format!("{DATA}{}", protected.replace("first", "unborn")));
    check(&project, DESTROY, 0, warning);
    check(&project, PREVIEW, 3, None);
}

#[test]
fn a_new_protection_holds_from_another_working_directory() {
    let Some(project) = Project::new() else { return };
    project.write("main.tf", DATA);
    check(&project, APPLY, 0, None);
    project.write("main.tf", &DATA.replace("{}", "{\nlifecycle { prevent_destroy = true }\n}"));

    // This directory has an unrelated module with the same relative path.
    let world = &project.world;
    fs::create_dir_all(world.path("other/module")).unwrap();
    fs::write(world.path("other/module/main.tf"), DATA).unwrap();
    let destroy_in = |directory: &str| {
        let directory = world.path(directory);
        fs::copy(world.path("trust-root.json"), directory.join("trust-root.json")).unwrap();
        let mut command = world.command(&[&["--file", "../counterpart.yaml"], DESTROY].concat());
        world.finish(command.current_dir(directory).spawn().unwrap())
    };
    for directory in ["module", "other"] {
        let finished = destroy_in(directory);
        let text = finished.text();
        assert!(finished.code == Some(1) && text.contains(NEW_PROTECTION), "{text}");
        assert!(!text.contains("cannot use the module"), "{text}");
    }

    fs::remove_dir_all(world.path("module")).unwrap();
    assert_eq!(destroy_in("other").code, Some(0));
}

#[test]
fn a_broken_module_only_stops_destroy_if_it_has_a_new_protection() {
    let Some(project) = Project::new() else { return };
    project.write("main.tf", DATA);
    check(&project, APPLY, 0, None);

    // The config file decides which module is the edited one.
    fs::create_dir(project.world.path("moved")).unwrap();
    project.configure("{}", &json!({ "module": "moved" }));
    let broken = |value: &str| {
        let block =
            format!("{{\nno_such_argument = 1\nlifecycle {{ prevent_destroy = {value} }}\n}}");
        project.write("../moved/main.tf", &DATA.replace("{}", &block));
    };
    broken("true");
    project.world.refuse(DESTROY, 1, &[NEW_PROTECTION, "no_such_argument"]);
    broken("false");
    project.world.succeed(DESTROY);
}

#[test]
fn the_warning_covers_scripts_and_called_modules_and_needs_no_secret() {
    let Some(project) = Project::new() else { return };
    let set_mode = |mode| {
        let script = project.world.path("module/bye.sh");
        fs::set_permissions(script, Permissions::from_mode(mode)).unwrap();
    };
    let command = "{\nprovisioner local-exec {\nwhen = destroy\ncommand = \"./bye.sh\"\n}\n}";
    fs::create_dir(project.world.path("called")).unwrap();
    project.write("../called/main.tf", DATA);
    project.write("call.tf", "module \"called\" { source = \"../called\" }\n");
    project.write("main.tf", &DATA.replace("{}", command));
    project.write("bye.sh", "#!/bin/sh\n");
    set_mode(0o755);
    check(&project, APPLY, 0, None);

    project.world.configure(
        "project: shop\nenvironments: {staging: {}}\n\
         target: {tofu: {module: module, variables: {token: !env NOT_SET}}}\n",
    );
    project.write("plan.txt", "a report");
    set_mode(0o775);
    check(&project, ASK_TO_DESTROY, 2, None);
    set_mode(0o644);
    check(&project, ASK_TO_DESTROY, 2, Some("`module/bye.sh` has an edit that is not applied"));
    project.write("../called/main.tf", "");
    let both = "`module/../called/main.tf` (and 1 more) has an edit that is not applied";
    check(&project, ASK_TO_DESTROY, 2, Some(both));

    fs::remove_dir_all(project.world.path("module")).unwrap();
    let finished = project.world.run(DESTROY);
    let has_warned = finished.stderr.contains("warning: cannot use the module `module`");
    assert!(finished.code == Some(0) && has_warned, "{}", finished.text());
}
