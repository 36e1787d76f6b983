//! Secrets are removed from free text and outputs, and from nothing else.

use counterpart_test_support::wait::eventually_blocking;

use crate::world::{LOCAL, World};

#[test]
fn ids_stay_even_if_they_contain_a_secret_setting() {
    let world = World::new();
    world.configure(
        "project: shop\nenvironments: {staging: {}, a: {settings: {password: backup}}, b: {settings: {password: shop}}}\n\
         target: {example: {password: moon}}",
    );
    let applied = world.run(&["apply", "staging"]);
    assert!(applied.stdout.starts_with("applied `shop.staging`"), "{applied:?}");
    assert!(applied.stderr.contains("signed in with [redacted]"), "{applied:?}");
    for format in [&[][..], &["--json"]] {
        for (command, expected) in [
            ("outputs", "https://[redacted].example"),
            ("backup", "backup-1"),
            ("status", "with [redacted]"),
        ] {
            let printed = world.succeed(&[format, &[command, "staging"]].concat());
            assert!(printed.contains(expected), "{printed}");
        }
    }
}

#[test]
fn guesses_and_limits_do_not_change_revealed_outputs() {
    let message = "not authorized to perform secretsmanager:GetSecretValue on \
                   arn:aws:secretsmanager:eu-central-1:123456789012:secret:db at https://token.shop.example:8443/x";
    let password = "x".repeat(6000);
    let command = format!("[sh, -c, 'echo {message} token=abc; exec sleep 600']");
    let mut world = World::with_provider(
        &LOCAL,
        &format!("local: {{password: {password}, health: process, command: {command}}}"),
    );
    world.set("COUNTERPART_LOCAL_ROOT", world.path("token=abc").to_str().unwrap());
    world.succeed(&["apply", "staging"]);
    for format in [&[][..], &["--json"]] {
        let run = |arguments: &[&str]| world.succeed(&[format, arguments].concat());
        assert!(!run(&["outputs", "staging"]).contains("token=abc"));
        let revealed = run(&["outputs", "staging", "--show-secrets"]);
        assert!(revealed.contains("token=abc/shop.staging/site/data"), "{revealed}");
        assert!(revealed.contains(&password));
        let log = eventually_blocking("a line", || {
            Some(run(&["logs", "staging"])).filter(|log| log.contains("perform"))
        });
        assert!(log.contains(&format!("{message} token=[redacted]")), "{log}");
    }
    world.succeed(&["destroy", "staging", "--yes"]);
}
