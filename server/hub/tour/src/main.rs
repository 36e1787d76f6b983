//! Shows the life of a provider, from its Provider object to the first object of a tenant:
//! `cargo xtask up hub`.
//!
//! A hub and the quickstart provider share this process, and talk to each other over HTTP. So does
//! the embedded control plane, unless `KCP_BIN` names a kcp program to start instead.

mod actor;
mod control_plane;
mod steps;

use self::actor::Actor;
use self::control_plane::ControlPlane;
use self::steps::Tour;
use clap::Parser;
use counterpart_files::write_durably;
use counterpart_hub::{AddressPolicy, RunningServer, Settings};
use counterpart_identity::{ExpectedClaims, Grant, KeySource, PrincipalType, Secret, mint};
use counterpart_process::command::{CommandResult, exit_code};
use counterpart_process::{Failure, Signal, Signals};
use std::io::Write;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::pin::pin;
use std::process::ExitCode;
use std::time::{Duration, SystemTime};

/// Demonstrate a provider's lifecycle on a hub, then keep the hub running
#[derive(Debug, Parser)]
struct Flags {
    /// Address for the hub to listen on
    #[arg(long)]
    listen: SocketAddr,
    /// Directory for kubeconfigs and the token signing secret
    #[arg(long)]
    data: PathBuf,
}

fn main() -> ExitCode {
    exit_code(run(&Flags::parse()))
}

fn run(flags: &Flags) -> CommandResult {
    tokio::runtime::Runtime::new()?.block_on(serve(flags))?;
    Ok(ExitCode::SUCCESS)
}

async fn serve(flags: &Flags) -> Result<(), Failure> {
    let mut signals = Signals::listen()?;
    let mut stop = pin!(async { while signals.next().await != Signal::Stop {} });
    let (hub, _plane) = tokio::select! {
        running = Box::pin(show(flags)) => running?,
        () = &mut stop => return Ok(()),
    };
    stop.await;
    hub.stop().await;
    Ok(())
}

/// Starts everything, and takes the steps of the tour.
async fn show(flags: &Flags) -> Result<(RunningServer, ControlPlane), Failure> {
    let plane = ControlPlane::start().await?;
    println!("control plane: {plane}");
    let secret = uuid::Uuid::new_v4().to_string();
    let kubeconfig = write_private(&flags.data, "admin.kubeconfig", &plane.kubeconfig())?;
    let keys = KeySource::Secret(write_private(&flags.data, "jwt.secret", &secret)?);
    let expected = ExpectedClaims { issuer: "counterpart".to_owned(), audience: "hub".to_owned() };
    let settings = Settings {
        listen: vec![flags.listen],
        provider_hosts: AddressPolicy::new(["localhost", "127.0.0.1"].map(str::to_owned)),
        ..Settings::new(kubeconfig, keys, expected)
    };
    let from = SystemTime::now();
    let ttl = Duration::from_hours(12);
    let grant = Grant { subject: "ada", principal_type: PrincipalType::User, from, ttl };
    let token = mint(&Secret::parse(secret.as_bytes())?, &settings.expected, &grant);
    let hub = counterpart_hub::start(settings).await?;
    let url = format!("http://{}", hub.address());
    println!("hub:           {url}");

    for (file, workspace) in
        [("providers.kubeconfig", steps::PROVIDER_OBJECTS), ("shop.kubeconfig", steps::SHOP)]
    {
        write_private(&flags.data, file, &plane.kubeconfig().replace("/clusters/root", workspace))?;
    }
    let admin = Actor::of_kubeconfig(&plane.kubeconfig()).await?;
    let tour = Tour { admin, ada: Actor::with_token(&url, &token)?, hub: &url, data: &flags.data };
    Box::pin(tour.show()).await?;
    print_instructions(&url, &token, &flags.data);
    Ok((hub, plane))
}

fn print_instructions(url: &str, token: &str, data: &Path) {
    let data = data.display();
    println!("\nsign in to the portal as Ada:\n\n{url}/#token={token}&org=acme&workspace=shop");
    println!("\nor paste these lines into another terminal:\n");
    println!("curl -s {url}/api/providers -H 'Authorization: Bearer {token}'");
    println!("kubectl --kubeconfig '{data}/providers.kubeconfig' get providers");
    println!("kubectl --kubeconfig '{data}/shop.kubeconfig' get greetings -o yaml");
    println!("\nto add your own provider, see docs/hub/writing-a-provider.md");
    println!("Ctrl-C stops everything and discards all objects");
}

/// Writes a file that only its owner can read, and returns its path.
fn write_private(folder: &Path, name: &str, text: &str) -> Result<PathBuf, Failure> {
    let path = folder.join(name);
    std::fs::create_dir_all(folder)
        .and_then(|()| write_durably(&path, 0o600, |file| file.write_all(text.as_bytes())))
        .map_err(|error| Failure::in_file(&path, &error))?;
    Ok(path)
}
