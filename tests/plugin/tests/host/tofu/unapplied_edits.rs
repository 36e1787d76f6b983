//! The warning about an edit that could decide a removal, and that was never applied.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;

use super::{DATA, Project};

const PREVIEW: &[&str] = &["preview", "staging", "--exit-code"];
const APPLY: &[&str] = &["apply", "staging"];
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
fn preview_and_destroy_warn_of_a_protection_that_is_not_applied() {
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
    check(&project, &["destroy", "staging", "--yes"], 1, None);

    project.write("main.tf", DATA);
    check(&project, APPLY, 0, None);
    project.write("main.tf", &protected);
    check(&project, &["destroy", "staging", "--yes"], 0, warning);
    check(&project, PREVIEW, 3, None);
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
    let finished = project.world.run(&["destroy", "staging", "--yes"]);
    let has_warned = finished.stderr.contains("warning: cannot use the module `module`");
    assert!(finished.code == Some(0) && has_warned, "{}", finished.text());
}
