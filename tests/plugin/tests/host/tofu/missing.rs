//! Resources of a protected stack that have vanished, while others are still found.

use std::fs;

use counterpart_test_support::components::soak_tests;
use counterpart_test_support::postgres::Postgres;
use counterpart_test_support::tofu::database_variables;
use serde_json::json;

use super::{DATA, Project, use_database_module};

const PROTECTED: &str = "{protected: true}";
const FLAG: &str = "`--allow-missing`";

#[test]
fn a_database_is_not_created_on_another_server_without_the_flag() {
    if !soak_tests() {
        return;
    }
    let Some(mut project) = Project::new() else { return };
    let Some(first) = Postgres::start_with_tls() else { return };
    let Some(second) = Postgres::start_with_tls() else { return };
    let databases = |server: &Postgres| {
        server.query(&server.url(), "SELECT count(*) FROM pg_database WHERE datname = 'shop'")
    };
    let mut settings = use_database_module(&mut project, &first);
    // Like a generated password, it is found on every server.
    project.write("first.tf", DATA);
    project.configure(PROTECTED, &settings);
    project.world.succeed(&["apply", "staging"]);

    settings["variables"]["port"] = database_variables(&second, "shop")["port"].clone();
    project.configure(PROTECTED, &settings);
    let missing = "missing postgresql_database `postgresql_database.this`";
    project.refuse(&["apply", "staging", "--yes", "--allow-unknown-effect"], &[missing, FLAG]);

    // A refresh has the applied settings, and finds everything.
    project.world.succeed(&["refresh", "staging"]);
    let saved = project.world.run(&["plan", "staging", "--out", "next.plan"]).text();
    assert!(saved.contains("next.plan --allow-missing` to apply this plan"), "{saved}");
    project.refuse(&["apply", "staging", "next.plan"], &[missing, FLAG]);
    assert_eq!(databases(&second).unwrap(), "0");

    project.world.succeed(&["apply", "staging", "next.plan", "--allow-missing"]);
    assert_eq!([databases(&first).unwrap(), databases(&second).unwrap()], ["1", "1"]);
}

#[test]
fn nothing_is_forgotten_after_a_failed_apply_or_with_its_block() {
    let Some(project) = Project::new() else { return };
    let file = project.world.path("page");
    let page = format!(
        "resource \"local_file\" \"page\" {{\nfilename = \"{}\"\ncontent = \"a\"\n}}\n",
        file.display()
    );
    // Its folder would have to be a file.
    let failing = "resource \"local_file\" \"failing\" {\ncontent = \"a\"\n\
                   filename = \"${local_file.page.filename}/below\"\n}\n";
    project.write("main.tf", DATA);
    project.write("page.tf", &page);
    project.write("failing.tf", failing);
    project.configure(PROTECTED, &json!({"module": "module"}));
    project.refuse(&["apply", "staging"], &["OpenTofu failed"]);

    fs::remove_file(&file).unwrap();
    let missing = "missing local_file `local_file.page`";
    project.refuse(&["refresh", "staging", "--yes"], &["find 1 of the resources", missing, FLAG]);
    project.write("failing.tf", "");
    project.refuse(&["apply", "staging", "--yes"], &[missing, FLAG]);

    project.write("page.tf", "");
    project.refuse(&["apply", "staging", "--yes"], &["missing `local_file.page`", FLAG]);
    project.world.succeed(&["apply", "staging", "--allow-missing"]);
    project.world.succeed(&["apply", "staging"]);
}
