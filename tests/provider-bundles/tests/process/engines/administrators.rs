//! A revocation names the objects that no one can manage afterwards.

use counterpart_provider_bundles_tests::process::{World, bundle, eventually, own};

use super::{BUNDLES, change};

const CLOUD: &str = "cloud:01926b3e-7a10-7c3e-8f00-9a61f5f4d1c2";

/// The objects that the output of a command reports.
fn orphans(output: &str) -> Vec<&str> {
    let lines = output.lines().filter(|line| line.contains("no longer has an administrator"));
    lines.map(|line| line.split('`').nth(1).unwrap()).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn the_printed_line_hands_a_cloud_over() {
    let world = World::new();
    let server = world.serve();
    let ada = world.caller(&server, "ada");
    ada.create(BUNDLES, bundle("managed-by-the-platform", 0)).await;
    let id = ada.create("/v1/clouds", own("left-behind")).await;

    let output = world.done(&["relationships", "remove-subject", "user:ada"]);
    assert_eq!(orphans(&output), [format!("cloud:{id}")], "{output}");

    let line = output.split('`').find(|part| part.ends_with("@user:NAME")).unwrap();
    change(&world, "touch", &line.replace("NAME", "zoe"));
    let zoe = world.caller(&server, "zoe");
    let path = format!("/v1/clouds/{id}");
    eventually("Zoe has the Cloud", async || zoe.get(&path).await.status == 200).await;
    server.stop().await;
}

#[test]
fn only_the_loss_of_the_last_user_or_service_counts() {
    let by_ada = format!("{CLOUD}#cloud_admin@user:ada");
    let by_group = format!("{CLOUD}#cloud_admin@group:ops#member");
    let by_service = format!("{CLOUD}#cloud_admin@service_identity:robot");
    let viewer = format!("{CLOUD}#viewer@user:bob");
    let ada_in_ops = "group:ops#member@user:ada";
    let nested = ["group:ops#member@group:inner#member", "group:inner#member@group:ops#member"];

    let cases: [(&[&str], &str, &[&str]); 8] = [
        (&[&by_ada, &viewer], "user:ada", &[CLOUD]),
        (&[&by_ada, &by_service], "user:ada", &[]),
        (&[&by_ada, &by_group], "user:ada", &[CLOUD]),
        (&[&by_group, ada_in_ops], "group:ops", &[CLOUD]),
        (&[&by_group, ada_in_ops, "group:ops#member@user:bob"], "user:ada", &[]),
        (&[&by_group, nested[0], nested[1], "group:inner#member@user:ada"], "user:ada", &[CLOUD]),
        (&[&by_group, "group:other#member@user:ada"], "user:ada", &[]),
        (&["platform:plexsphere#admin@user:ada"], "user:ada", &["platform:plexsphere"]),
    ];
    for (granted, subject, expected) in cases {
        let world = World::new();
        change(&world, "touch", &granted.join("\n"));
        let output = world.done(&["relationships", "remove-subject", subject]);
        assert_eq!(orphans(&output), expected, "{granted:?}: {output}");
    }
}

#[test]
fn a_deletion_names_the_cloud_once() {
    let world = World::new();
    let line = format!("{CLOUD}#cloud_admin@user:ada");
    change(&world, "touch", &line);
    assert_eq!(orphans(&change(&world, "delete", &line)), [CLOUD]);
    let repeated = world.done(&["relationships", "delete", "--allow-absent", "change.txt"]);
    assert_eq!(orphans(&repeated), [""; 0]);
}
