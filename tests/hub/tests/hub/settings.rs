//! Settings of the program `counterpart-hub serve`.

use counterpart_hub_tests::World;
use counterpart_test_support::programs::{Program, program};
use std::fs::File;
use std::process::{Command, Stdio};

/// Starts a hub, to which requests go from now on. Also returns what it has logged until it listens.
fn serve(world: &mut World, flags: &[&str]) -> (Program, String) {
    let log = world.folder.path().join("log");
    let mut command = Command::new(program("counterpart-hub"));
    command.args(["serve", "--listen", "127.0.0.1:0", "--jwt-issuer", "tests", "--jwt-secret-file", "secret"]);
    command.args(flags).arg("--kubeconfig").arg(&world.kubeconfig).current_dir(&world.folder);
    let mut hub = Program::start(command.stdout(Stdio::piped()).stderr(File::create(&log).unwrap()));
    world.url = format!("http://{}", hub.read_address().unwrap());
    (hub, std::fs::read_to_string(log).unwrap())
}

#[tokio::test(flavor = "multi_thread")]
async fn a_hub_warns_unless_its_backends_are_closed() {
    let mut world = World::without_hub().await;
    for flags in [&[][..], &["--closed-backends"][..]] {
        let (_hub, log) = serve(&mut world, flags);
        let has_warning = log.lines().any(|line| line.contains("WARN") && line.contains("--closed-backends"));
        assert_eq!(has_warning, flags.is_empty(), "{log}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn the_problems_of_both_contracts_have_the_base_of_the_operator() {
    let mut world = World::without_hub().await;
    let (_hub, _) = serve(&mut world, &["--problem-type-base", "urn:shop:"]);
    for path in ["/api/providers", "/api/portal/user"] {
        assert_eq!(world.get(path, None).await.json()["type"], "urn:shop:unauthenticated", "{path}");
    }
    assert!(!world.get("/openapi.json", None).await.text.contains("errors.example.com"));
}
