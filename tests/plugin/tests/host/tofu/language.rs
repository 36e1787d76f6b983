//! Language features that change how OpenTofu loads a module or ends a run.

use counterpart_test_support::tofu::{NEEDS_VALUES, SIMULATE_RETENTION, has_retention};
use serde_json::json;

use super::{DATA, Project};

const APPLY: &[&str] = &["apply", "staging"];
const DESTROY: &[&str] = &["destroy", "staging", "--yes"];

#[test]
fn a_module_can_need_variables_while_it_loads() {
    let Some(project) = Project::new() else { return };
    std::fs::create_dir(project.world.path("module/small")).unwrap();
    project.write("small/main.tf", DATA);
    project.write("main.tf", NEEDS_VALUES);
    project.refuse(APPLY, &["regions", "size", "requires a value"]);

    let variables = json!({ "regions": ["eu"], "size": "small", "motto": "hunter2" });
    project.configure("{}", &json!({ "module": "module", "variables": variables }));
    project.result(APPLY);
    project.change_machine();
    project.result(DESTROY);

    project.write("main.tf", &NEEDS_VALUES.replace("{var.size}", "{tonumber(var.size)}"));
    let printed = project.world.run(APPLY).text();
    assert!(printed.contains("(sensitive)") && !printed.contains("small"), "{printed}");
}

#[test]
fn destroy_succeeds_and_names_the_resources_that_it_keeps() {
    const WARNING: &str = "`terraform_data.first` has `destroy = false`";
    let Some(mut project) = Project::new() else { return };
    if has_retention(&project.tofu) {
        project.write("main.tf", &DATA.replace("{}", "{\nlifecycle { destroy = false }\n}"));
    } else {
        project.run_before_tofu(&format!("tofu='{}'{SIMULATE_RETENTION}", project.tofu.display()));
        project.write("main.tf", DATA);
    }
    project.result(APPLY);

    project.refuse(&["destroy", "staging", "--no-refresh"], &[WARNING]);
    let destroyed = project.world.run(DESTROY);
    let printed = destroyed.text();
    assert_eq!((destroyed.code, printed.matches(WARNING).count()), (Some(0), 2), "{printed}");
}
