//! Settings that are secret, repeated, long or large.

use serde_json::json;

use crate::cloud::{Fault, Site};

/// Everything that the commands print and write.
pub(crate) fn traces(site: &Site, commands: &[&str]) -> String {
    let mut traces = String::new();
    for command in
        commands.iter().flat_map(|command| [(*command).to_owned(), format!("{command} --json")])
    {
        let (_, output, errors) = site.world.run(&command.split(' ').collect::<Vec<_>>());
        assert!(
            command == "state export"
                || command == "state export --json"
                || !output.contains("sha256"),
            "{output}"
        );
        traces += &(output + &errors);
    }
    let state = std::fs::read_dir(site.world.file(".counterpart"))
        .unwrap()
        .map(|entry| entry.unwrap().path());
    for file in state.chain([site.world.file("next.plan")]) {
        traces += &String::from_utf8_lossy(&std::fs::read(file).unwrap_or_default());
    }
    traces
}

#[test]
fn sensitive_settings_are_sent_but_neither_printed_nor_stored() {
    const COMMANDS: [&str; 6] =
        ["drift", "plan --out next.plan", "apply", "status", "history", "state export"];
    let site = Site::applied(&["db, settings: {password: hunter one}"]);
    site.expect(0, "apply", "no changes; everything is up to date");
    site.tamper("password", &json!("hunter two"));
    site.expect(0, "drift", "password: (sensitive) → (sensitive)");
    let mut all = traces(&site, &COMMANDS);
    site.declare(&["db, settings: {password: hunter three}"], "");
    // The provisioner repeats the settings in its plans and in its errors.
    for fault in [Some(Fault::Failure("/apply", "updated")), None] {
        site.cloud().fault = fault;
        all += &traces(&site, &COMMANDS);
    }
    assert!(all.contains("cannot use") && !all.contains("hunter"), "{all}");
    assert!(site.cloud().disks.values().all(|disk| disk.spec["password"] == "hunter three"));
}

#[test]
fn a_mark_is_found_however_the_schema_refers_to_it() {
    for schema in [
        "properties: {key: {$dynamicRef: '#K'}}, $defs: {k: {$dynamicAnchor: K, x-sensitive: true}}",
        "properties: {key: {$ref: '#K'}, other: {$anchor: K, x-sensitive: true}}",
        "properties: {key: {$id: 'https://example.com/k', $ref: '#/$defs/k', $defs: {k: {$ref: 's'}}}}, \
         $defs: {k: {}, s: {$id: 'https://example.com/s', x-sensitive: true}}",
        "dependencies: {size: {properties: {key: {x-sensitive: true}}}}",
        // The marks do not apply to `key`, but releases have hidden it.
        "properties: {key: {$ref: '#K'}}, $defs: {k: {$anchor: K}, other: {x-sensitive: true}}",
        "properties: {size: {}}, dependencies: {size: {properties: {key: {}}}}, unevaluatedProperties: {x-sensitive: true}",
    ] {
        let site = Site::new();
        site.edit("catalogue.yaml", "properties: {password: {x-sensitive: true}}", schema);
        site.declare(&["db, settings: {key: hunter2, size: 4711}"], "");
        assert!(!site.expect(0, "plan", "4711").contains("hunter2"), "{schema}");
    }
}

#[test]
fn a_setting_that_was_stored_in_clear_is_sealed_without_a_change() {
    for command in ["apply", "state export"] {
        let site = Site::applied(&["db, settings: {token: hunter2}"]);
        site.edit("catalogue.yaml", "password:", "token:");
        site.expect(0, "plan", "no changes; everything is up to date");
        assert!(!site.expect(0, "status --json", "").contains("hunter2"));
        assert!(!traces(&site, &[command]).contains("hunter2"), "{command}");
    }
}

#[test]
fn a_password_in_the_address_of_a_provisioner_is_not_printed() {
    let site = Site::applied(&["db"]);
    let catalogue = site.world.read("catalogue.yaml");
    site.cloud().fault = Some(Fault::Status("/", 500));
    for (user, code, message) in [
        (
            "admin:hunter2@",
            1,
            "catalogue.yaml:4:16: warning: the username and password in this URL are not sent",
        ),
        ("admin:hunter2/x@", 2, "expected a URL with only a host, a port and a path"),
        ("admin:hunter2 x@", 2, "does not match"),
    ] {
        site.world
            .write("catalogue.yaml", &catalogue.replace("http://", &format!("http://{user}")));
        assert!(!site.expect(code, "apply", message).contains("hunter2"));
    }
}

#[test]
fn aliases_repeat_settings() {
    let site = Site::new();
    site.declare(&["a, settings: *usual", "b, settings: {<<: *usual, size: 2}"], "");
    site.edit(
        "application.yaml",
        "resources:",
        "x-usual: &usual {size: 1, engine: fast}\nresources:",
    );
    site.expect(0, "apply", "");
    let specs: Vec<_> = site.cloud().disks.values().map(|disk| disk.spec.clone()).collect();
    assert_eq!(specs, [json!({"size": 1, "engine": "fast"}), json!({"size": 2, "engine": "fast"})]);
}

#[test]
fn the_part_of_a_long_value_that_changes_is_shown() {
    let disk = |word: &str| format!("db, settings: {{note: {0}{word}{0}}}", "ä".repeat(3000));
    let site = Site::applied(&[&disk("old")]);
    site.declare(&[&disk("new")], "");
    site.expect(0, "plan", &format!("note: …{0}old{0}… → …{0}new{0}…\n", "ä".repeat(20)));
}

#[test]
fn large_settings_get_their_own_requests_or_an_error_with_their_position() {
    let site = Site::new();
    site.cloud().text = Some("A new disk.");
    let disk =
        |id: &str, bytes: usize| format!("{id}, settings: {{note: '{}'}}", "x".repeat(bytes));
    site.declare(&[&disk("a", 600_000), &disk("b", 600_000)], "");
    site.expect(0, "plan", "more characters; use `--json` to see them");
    assert_eq!(
        site.origin.requests().iter().filter(|request| request.path() == "/plan").count(),
        2
    );

    // Aliases make the file small enough to be read quickly.
    let text = "x".repeat(8_100_000);
    let copies = "*text";
    site.declare(&[&format!("a, settings: {{note: [&text '{text}', {copies}]}}")], "");
    site.expect(2, "plan", "application.yaml:3:57: error: the settings are larger than 15 MiB");
    std::fs::File::create(site.world.file("application.yaml")).unwrap().set_len(65 << 20).unwrap();
    site.expect(2, "plan", "it is larger than 64 MiB");
}
