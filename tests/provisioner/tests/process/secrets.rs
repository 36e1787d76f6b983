//! Secrets in settings, and the token of a provisioner.

use counterpart_test_http::{HttpMessage, Origin};
use serde_json::json;

use crate::cloud::{Fault, Site};
use crate::settings::traces;

const COMMANDS: [&str; 6] =
    ["plan --out next.plan", "apply --yes", "drift", "status", "history", "state export"];

/// Only the type `disk` names the token.
fn add_token(site: &Site, token: &str) {
    site.edit("catalogue.yaml", "  type: disk\n", &format!("  type: disk\n  token: {token}\n"));
}

#[test]
fn values_of_variables_and_files_are_sent_also_through_aliases() {
    let site = Site::new();
    site.world.write("key", "from a file\n");
    site.declare(&["db, settings: {<<: *usual, b: [*key], c: !env PIN}"], "");
    site.edit("application.yaml", "resources:", "x-usual: &usual {a: &key !file key}\nresources:");
    let output = site.world.control(&["apply"]).env("PIN", "4711").output().unwrap();
    assert!(output.status.success(), "{output:?}");
    let specs: Vec<_> = site.cloud().disks.values().map(|disk| disk.spec.clone()).collect();
    assert_eq!(specs, [json!({"a": "from a file", "b": ["from a file"], "c": "4711"})]);
}

#[test]
fn such_a_value_stays_secret_without_a_mark_and_after_it_has_left_the_file() {
    let site = Site::new();
    site.declare(&["db, settings: {note: !file key}"], "");
    let mut all = String::new();
    for value in ["hunter one", "hunter two"] {
        site.world.write("key", value);
        all += &traces(&site, &COMMANDS);
        assert!(site.cloud().disks.values().all(|disk| disk.spec["note"] == value));
    }
    for disks in [&["db"][..], &[]] {
        site.declare(disks, "");
        all += &site.expect(0, "drift --json", "(sensitive)");
        all += &site.expect(0, "plan", "prod/db");
    }
    assert!(all.contains("prod/db: succeeded") && !all.contains("hunter"), "{all}");
}

#[test]
fn a_value_that_was_stored_in_clear_is_sealed_also_during_a_move() {
    let site = Site::applied(&["db, settings: {note: hunter2}"]);
    site.world.write("key", "hunter2");
    site.declare(&["main, settings: {note: !file key}"], "moved: [{from: db, to: main}]");
    let printed = site.expect(0, "apply", "1 to move") + &site.expect(0, "state export", "");
    assert!(!printed.contains("hunter2") && !printed.contains("prod/main: succeeded"), "{printed}");
}

#[test]
fn a_missing_value_stops_only_the_commands_that_need_it() {
    let site = Site::new();
    let disks = ["a, environments: [test]", "b, environments: [prod], settings: {note: !file key}"];
    site.declare(&disks, "environments: [prod, test]");
    site.edit("catalogue.yaml", "password: {x-sensitive: true}", "note: {minLength: 3}");
    site.expect(2, "apply", "error: the file `key` cannot be read");
    site.expect(0, "apply --environment test", "test/a: succeeded");
    site.expect(0, "drift", "0 of 1");
    for (value, message) in
        [("", "is empty"), ("a${{ a.host }}", "reserved for references"), ("ab", "shorter")]
    {
        site.world.write("key", value);
        site.expect(2, "apply", message);
    }
    site.world.write("key", "one");
    site.expect(0, "plan --out next.plan", "");
    site.world.write("key", "two");
    site.expect(2, "apply next.plan", "an `!env` or `!file` value has changed");
    assert_eq!(site.data(), [1]);
}

#[test]
fn misplaced_tags_and_hidden_look_alikes_are_errors() {
    let site = Site::new();
    for (disk, code, message) in [
        ("db, settings: {script: '${HOME}'}", 0, "warning: this looks like a variable"),
        ("db, settings: {password: '${DB_PASSWORD}'}", 1, "this secret looks like a reference"),
        ("db, settings: {admin: {api_key: $KEY}}", 1, "this secret looks like a reference"),
        ("db, settings: {dsn: 'pg://app:${WORD}@db'}", 1, "this secret looks like a reference"),
        ("db, settings: {dsn: 'pg://app:$WORD@db'}", 1, "this secret looks like a reference"),
        ("!env NAME", 2, "only allowed as values"),
        ("db, settings: {!env NAME: 1}", 2, "only allowed as values"),
        ("db, settings: {password: !secret x}", 2, "the only tags are"),
    ] {
        site.declare(&[disk], "");
        site.expect(code, "plan", message);
    }
    site.declare(&["db", "web, settings: {peer: '${{ db.host }}'}"], "");
    assert!(!site.expect(0, "plan", "").contains("warning"));
}

#[test]
fn the_token_is_sent_for_all_types_of_its_provisioner_but_neither_printed_nor_stored() {
    let site = Site::new();
    site.declare(&["db"], "");
    site.edit("application.yaml", "type: disk", "type: tape");
    site.cloud().authorization = Some("Bearer hunter2");
    site.expect(1, "apply", "needs a valid token (401)");
    add_token(&site, "!file token");
    site.expect(2, "apply", "the file `token` cannot be read");
    site.world.write("token", "hunter2\n");
    site.cloud().text = Some("Hello, hunter2!");
    let all = traces(&site, &COMMANDS);
    assert!(
        all.contains("prod/db: succeeded")
            && !all.contains("hunter")
            && !all.contains("unencrypted"),
        "{all}"
    );

    // A removal needs the token too, and a renewed one does not make its plan stale.
    site.declare(&[], "");
    site.expect(0, "plan --out next.plan", "1 to remove");
    site.cloud().authorization = Some("Bearer renewed");
    site.world.write("token", "renewed");
    site.expect(0, "apply next.plan", "prod/db: succeeded");
    assert!(site.data().is_empty());
}

#[test]
fn the_token_reaches_no_other_server() {
    let site = Site::new();
    let other = Origin::always(HttpMessage::response(500));
    let redirect = Origin::always(
        HttpMessage::response(307).with("location", &format!("http://{}/plan", other.address())),
    );
    let address = site.origin.address().to_string();
    site.edit(
        "catalogue.yaml",
        &format!("provisioner: http://{address}"),
        &format!("provisioner: http://{}", redirect.address()),
    );
    add_token(&site, "!file token");
    site.world.write("token", "hunter2");
    site.declare(&["db"], "");
    site.expect(1, "plan", "not possible");
    assert_eq!(redirect.requests()[0].header("authorization"), Some("Bearer hunter2"));
    assert!(other.requests().is_empty());
    // The provisioner of tapes refuses every `Authorization`.
    site.edit("application.yaml", "type: disk", "type: tape");
    site.expect(0, "apply", "prod/db: succeeded");
}

#[test]
fn a_token_in_the_catalogue_is_an_error_and_one_without_encryption_a_warning() {
    let site = Site::applied(&["db"]);
    add_token(&site, "hunter2");
    assert!(!site.expect(2, "status", "tokens can't be stored in the catalog").contains("hunter2"));
    site.edit("catalogue.yaml", "hunter2", "!file token");
    // `status` calls no provisioner.
    site.edit("catalogue.yaml", "127.0.0.1", "provisioner.invalid");
    site.expect(0, "status", "warning: the token will be sent unencrypted");
}

#[test]
fn the_token_for_a_loopback_address_bypasses_the_proxy() {
    let site = Site::new();
    let proxy = Origin::always(HttpMessage::response(502));
    add_token(&site, "!file token");
    site.world.write("token", "hunter2");
    site.cloud().authorization = Some("Bearer hunter2");
    site.declare(&["db"], "");

    let mut apply = site.world.control(&["apply"]);
    apply.env("HTTP_PROXY", format!("http://{}", proxy.address()));
    let output = apply.env_remove("NO_PROXY").env_remove("no_proxy").output().unwrap();
    assert!(output.status.success(), "{output:?}");
    assert!(proxy.requests().is_empty());
}

#[test]
fn git_ignores_the_states_directory_and_no_other() {
    let site = Site::applied(&["db"]);
    assert_eq!(site.world.read(".counterpart/.gitignore"), "*\n");
    site.world.write(".counterpart/.gitignore", "*.json\n");
    site.expect(0, "apply", "no changes");
    assert_eq!(site.world.read(".counterpart/.gitignore"), "*.json\n");

    let other = Site::new();
    other.declare(&["db"], "");
    other.expect(0, "apply --state states/prod.db", "prod/db: succeeded");
    assert_eq!(other.world.read("states/.gitignore"), "*\n");
    for name in [".counterpart", ".gitignore"] {
        assert!(!other.world.file(name).exists(), "{name}");
    }
}

#[test]
fn suspected_secrets_are_stored_but_never_printed() {
    let disk = |word: &str| {
        format!(
            "db, settings: {{api_key: hunter {word}, admin: {{user: ada, passwd: {word}-hunter}}, \
             dsn: 'pg://ada:hunter_{word}@db'}}"
        )
    };
    let site = Site::new();
    let mut printed = String::new();
    let mut run = |commands: &[&str]| {
        for command in commands {
            let (_, output, errors) = site.world.run(&command.split(' ').collect::<Vec<_>>());
            printed += &(output + &errors);
        }
    };

    site.declare(&[&disk("one")], "");
    run(&["plan", "plan --json", "apply"]);
    site.tamper("api_key", &json!("hunter two"));
    run(&["drift", "drift --json", "plan"]);

    // The provisioner repeats the settings in its plans and in its errors.
    site.declare(&[&disk("three")], "");
    site.cloud().fault = Some(Fault::Failure("/apply", "updated"));
    run(&["plan --out next.plan", "apply --json", "drift", "history", "status --json"]);
    site.cloud().fault = None;
    run(&["apply", "forget prod/db --yes --json", "import prod/db --json"]);

    printed += &site.world.read("next.plan");
    assert!(!printed.contains("hunter") && !printed.contains("sha256"), "{printed}");
    let url = r#"dsn: "pg://ada:(sensitive)@db""#;
    for part in ["api_key: (sensitive) → (sensitive)", r#""user":"ada""#, url, "cannot use"] {
        assert!(printed.contains(part), "{part}: {printed}");
    }
    site.expect(0, "state export", "hunter three");
}

#[test]
fn references_numbers_and_exempt_settings_are_printed_despite_their_names() {
    let site = Site::new();
    site.edit(
        "catalogue.yaml",
        "password: {x-sensitive: true}",
        "secret_name: {x-sensitive: false}",
    );
    let web = "web, settings: {secret_name: tls, token_ttl: 60, token: '${{ db.host }}'}";
    site.declare(&["db", web], "");
    for line in [r#"secret_name: "tls""#, "token_ttl: 60", r#"token: "${{ db.host }}""#] {
        site.expect(0, "plan", line);
    }
}

#[test]
fn a_saved_plan_that_shows_such_a_string_is_applied() {
    let site = Site::new();
    site.declare(&["db, settings: {token: hunter2, dsn: 'pg://u:hunter2@db'}"], "");
    site.expect(0, "plan --out next.plan", "token: (sensitive)");
    site.world.write("next.plan", &site.world.read("next.plan").replace("(sensitive)", "hunter2"));
    site.expect(0, "apply next.plan", "prod/db: succeeded");
}

#[test]
fn a_plan_hides_a_secret_within_a_setting_with_a_harmless_name() {
    let site = Site::new();
    let secrets = "token: hunter-two, a: 'app/hunter-two', b: 'h=1 password=hunter3'";
    let harmless = "secret_name: shop, image: shop-api, args: '--max-tokens=9'";
    site.declare(&[&format!("db, settings: {{{secrets}, {harmless}}}")], "");
    site.edit("catalogue.yaml", "password: {x-sensitive: true}", "args: {x-sensitive: false}");
    for command in ["plan", "plan --json"] {
        let printed = site.expect(0, command, "h=1 password=(sensitive)");
        assert!(!printed.contains("hunter"), "{printed}");
        for shown in ["app/(sensitive)", "shop-api", "--max-tokens=9"] {
            assert!(printed.contains(shown), "{shown}: {printed}");
        }
    }
}

#[test]
fn status_hides_all_of_a_secret_that_contains_another_resources() {
    let site = Site::new();
    site.cloud().host = "shop-prod/hunter2".to_owned();
    let db = "db, settings: {password: shop-prod/hunter2}";
    site.declare(&[db, "web, settings: {secret_name: shop-prod, password: shop-prod/hunter2}"], "");
    site.expect(0, "apply", "prod/db: succeeded");

    let printed = site.expect(0, "status", "(sensitive)");
    assert!(!printed.contains("hunter2"), "{printed}");
}

#[test]
fn status_hides_the_secrets_in_outputs_even_without_their_values() {
    let site = Site::new();
    site.cloud().host = "app/hunter-one@moon pg://app:hunter-two@moon".to_owned();
    site.declare(&["db, settings: {password: !file word, region: !file region}"], "");
    site.world.write("word", "hunter-one");
    site.world.write("region", "moon");
    site.expect(0, "apply", "prod/db: succeeded");

    let check = || {
        for command in ["status", "status --json"] {
            site.expect(0, command, "app/(sensitive)@moon pg://app:(sensitive)@moon");
        }
        site.expect(0, "status --show-secrets", "app/hunter-one@moon pg://app:hunter-two@moon");
    };
    check();
    std::fs::remove_file(site.world.file("word")).unwrap();
    check();
}
