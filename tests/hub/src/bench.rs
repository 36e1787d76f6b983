//! Measures how the cost per provider and per binding grows with their number:
//! `cargo xtask bench --part hub`.
//!
//! The hub and the embedded control plane are the programs next to this one, and kcp is the one in
//! `KCP_BIN`. Times include this program, which acts as administrator, providers and tenants, and
//! whose relay counts the requests of the hub.

#![allow(
    clippy::unwrap_used,
    clippy::panic,
    clippy::cast_precision_loss,
    reason = "a measurement fails by a panic, and counts are small"
)]

use counterpart_hub::{Provisioner, connect};
use counterpart_hub_tests::{
    PROVIDERS, Program, Trouble, World, catalogue_entry, eventually, token,
};
use counterpart_hub_tour::kcp::Kcp;
use futures::StreamExt;
use std::path::PathBuf;
use std::process::Command;
use std::time::Instant;

const BINDINGS_PER_PROVIDER: usize = 10;
const CONCURRENCY: usize = 32;
/// kcp needs much more time for each workspace and binding.
const PROVIDERS_ON_KCP: usize = 10;
const HEADING: &str = "providers  ready s      ms  requests   bindings      ms  requests   idle \
                       reconcile   hub MiB  plane MiB  takeover s";

#[tokio::main]
async fn main() {
    let sizes: &[usize] =
        if std::env::args().any(|flag| flag == "--quick") { &[30, 100] } else { &[100, 300, 1000] };
    println!(
        "\nthe hub on the embedded control plane; milliseconds and requests of the hub are per object\n{HEADING}"
    );
    for providers in sizes {
        let admin = tempfile::NamedTempFile::new().unwrap();
        let mut command = Command::new(program("counterpart-plane"));
        let plane = Program::start(
            command.args(["--listen", "127.0.0.1:0", "--kubeconfig"]).arg(admin.path()),
        );
        Box::pin(measure(*providers, &std::fs::read_to_string(&admin).unwrap(), plane.id())).await;
    }
    if let Some(program) = counterpart_hub_tour::kcp::program() {
        let mut kcp =
            Kcp::start(&program).await.unwrap_or_else(|failure| panic!("KCP_BIN: {failure}"));
        println!("\nthe hub on kcp {}\n{HEADING}", kcp.version());
        let process = kcp.id().unwrap();
        Box::pin(measure(PROVIDERS_ON_KCP, kcp.kubeconfig(), process)).await;
    }
}

fn program(name: &str) -> PathBuf {
    std::env::current_exe().unwrap().with_file_name(name)
}

/// The resident memory of a process in MiB.
fn memory(process: u32) -> f64 {
    let output =
        Command::new("ps").args(["-o", "rss=", "-p", &process.to_string()]).output().unwrap();
    String::from_utf8(output.stdout).unwrap().trim().parse::<f64>().unwrap() / 1024.0
}

async fn measure(providers: usize, kubeconfig: &str, plane_process: u32) {
    let mut world = World::on_control_plane(kubeconfig).await;
    let hub = world.spawn_hub(&program("counterpart-hub"), &world.kubeconfig.clone());
    let leader = world.next_leader("").await;
    // The catalogue only begins to watch when there is a provider.
    world.add_provider("first", catalogue_entry("first", "http://127.0.0.1:1")).await;

    let (ms, requests) = cost(&world, providers, add_providers(&world, providers)).await;
    print!("{providers:9} {:8.1} {ms:7.2} {requests:9.1}", ms * providers as f64 / 1000.0);
    for_each(providers, async |tenant| {
        drop(world.add_tenant(("acme", &format!("w{tenant}")), "ada").await);
    })
    .await;
    let bindings = providers * BINDINGS_PER_PROVIDER;
    let enable = for_each(bindings, async |number| {
        let tenant = number % providers;
        let offset = number / providers;
        world
            .enable(("acme", &format!("w{tenant}")), &format!("p{}", (tenant + offset) % providers))
            .await;
    });
    let (ms, requests) = cost(&world, bindings, enable).await;
    print!(" {bindings:10} {ms:7.2} {requests:9.1} {:16.0}", idle_reconcile(&world).await);
    print!(" {:9.0} {:10.0}", memory(hub.id()), memory(plane_process));

    let _second = world.spawn_hub(&program("counterpart-hub"), &world.kubeconfig.clone());
    world.wait_until_ready().await;
    drop(hub);
    let killed = Instant::now();
    world.next_leader(&leader).await;
    println!(" {:11.1}", killed.elapsed().as_secs_f64());
}

/// From the creation of the Provider objects until the catalogue lists all as ready.
async fn add_providers(world: &World, count: usize) {
    for_each(count, async |number| {
        let provider = world.provision(&format!("p{number}")).await;
        provider.export_api().await;
        provider
            .enter_catalogue(&provider.name, catalogue_entry(&provider.name, "http://127.0.0.1:1"))
            .await;
    })
    .await;
    eventually("all providers are ready", async || {
        let list = world.get("/api/providers", Some(&token("ada"))).await.json();
        (list["items"].as_array()?.iter().filter(|item| item["ready"] == true).count() > count)
            .then_some(())
    })
    .await;
}

/// The number of requests for a provider that needs no change.
async fn idle_reconcile(world: &World) -> f64 {
    let provisioner = Provisioner::new(connect(&world.kubeconfig).await.unwrap(), None);
    let provider =
        serde_json::from_value(world.admin.get(&format!("{PROVIDERS}/p0")).await.unwrap()).unwrap();
    // The first run changes the address in the kubeconfig.
    provisioner.reconcile(&provider).await.unwrap();
    cost(world, 1, provisioner.reconcile(&provider)).await.1
}

/// Milliseconds and requests per object.
async fn cost(world: &World, objects: usize, work: impl Future) -> (f64, f64) {
    world.relay.cause(Trouble::None);
    let start = Instant::now();
    work.await;
    (
        start.elapsed().as_secs_f64() * 1000.0 / objects as f64,
        world.relay.requests().len() as f64 / objects as f64,
    )
}

async fn for_each(count: usize, work: impl AsyncFn(usize)) {
    futures::stream::iter(0..count).for_each_concurrent(CONCURRENCY, |number| work(number)).await;
}
