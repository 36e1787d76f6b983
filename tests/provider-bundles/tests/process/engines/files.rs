//! Relationships files as operators and SpiceDB's tools write them.

use counterpart_provider_bundles_tests::process::{World, bundle, run};
use counterpart_store::{Database, Relationships, Sqlite};
use counterpart_test_support::root;

use super::{BUNDLES, change, read_status, reload};

#[tokio::test(flavor = "multi_thread")]
async fn an_id_in_upper_case_has_effect_and_a_slug_is_refused() {
    let world = World::new();
    let server = world.serve();
    let id = world.caller(&server, "ada").create(BUNDLES, bundle("shared", 0)).await;
    let eve = world.caller(&server, "eve");
    let viewer = format!("provider_bundle:{}#viewer@user:eve", id.to_uppercase());
    world.write("relationships.yaml", &viewer);
    reload(&server).await;
    assert_eq!(read_status(&eve, &id).await, 200);
    change(&world, "delete", &viewer);
    reload(&server).await;
    assert_eq!(read_status(&eve, &id).await, 403);
    server.stop().await;

    world.write("relationships.yaml", format!("{viewer}\ncloud:shared#viewer@user:eve\n"));
    let touch = world.command(&["relationships", "touch", "relationships.yaml"]);
    for mut command in [world.serving(), touch] {
        let (code, text) = run(&mut command);
        let reason = "line 2: `shared` is not the id of a cloud";
        assert!(code == Some(1) && text.contains(reason), "{text}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn ids_without_effect_that_an_earlier_version_stored_can_be_deleted() {
    let world = World::new();
    let stored = [
        "cloud:shared#viewer@user:eve",
        "cloud:0198C2F4-7A10-7C3E-9B2A-4F1D2E3C5A60#viewer@user:eve",
    ];
    let store = Database::from(Sqlite::open(world.file("bundles.db")).await.unwrap());
    store.touch(stored.map(str::to_owned).to_vec()).await.unwrap();
    store.close().await;
    change(&world, "delete", &stored.join("\n"));
    assert_eq!(world.done(&["relationships", "export"]), "relationships: |-\n");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_error_for_an_address_names_the_id_that_has_effect() {
    let world = World::new();
    let server = world.serve();
    let id = world.caller(&server, "ada").create(BUNDLES, bundle("shared", 0)).await;
    world.write("eve.txt", "platform:plexsphere#auditor@user:eve@example.com");
    let (code, text) = world.run(&["relationships", "touch", "eve.txt"]);
    assert_eq!(code, Some(1), "{text}");
    let subject = text.split("write this subject as `").nth(1).unwrap().split('`').next().unwrap();
    change(&world, "touch", &format!("platform:plexsphere#auditor@{subject}"));
    assert_eq!(read_status(&world.caller(&server, "eve@example.com"), &id).await, 200);
}

#[test]
fn a_schema_file_is_found_next_to_the_document() {
    let world = World::new();
    std::fs::create_dir(world.file("access")).unwrap();
    world.write(
        "access/all.yaml",
        "schemaFile: authz.zed\nrelationships: platform:plexsphere#admin@user:ada\n",
    );
    let (code, text) = world.run(&["relationships", "touch", "access/all.yaml"]);
    assert!(code == Some(1) && text.contains("line 1: `authz.zed`"), "{text}");
    std::fs::copy(
        root().join("contracts/provider-bundles/authz.zed"),
        world.file("access/authz.zed"),
    )
    .unwrap();
    world.done(&["relationships", "touch", "access/all.yaml"]);
}
