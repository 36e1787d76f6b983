//! `counterpart-bench-plugin PROVIDER CALLS EVENTS` measures a provider over mutual TLS.
//!
//! It prints two numbers in seconds: the median of `CALLS` calls of `Status`, and the time for
//! `EVENTS` entries of `Logs`. `tests/plugin/go/host` does the same in Go, and
//! `cargo xtask bench --part plugin` compares them.

use std::fs;
use std::path::Path;
use std::time::Instant;

use counterpart_plugin_launcher::{
    Connection, InstallRequest, Launcher, Publisher, Signer, TrustRoot,
};
use counterpart_test_signing::Authority;
use plugin::types::{Envelope, LogsRequest, PlanRequest, StatusRequest};

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<()> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [program, calls, events] = &*arguments else {
        return Err("expected PROVIDER CALLS EVENTS".into());
    };
    let folder = tempfile::tempdir()?;
    let provider = install_and_start(&fs::read(program)?, folder.path()).await?;
    let envelope = Some(Envelope { stack: "shop.staging".to_owned(), ..Envelope::default() });
    let request = PlanRequest {
        envelope: envelope.clone(),
        runtime: "container".to_owned(),
        ..PlanRequest::default()
    };
    let plan = provider.plan(request).await?.plan;

    let mut latencies = Vec::new();
    for _ in 0..calls.parse()? {
        let begun = Instant::now();
        provider.status(StatusRequest { envelope: envelope.clone(), plan: plan.clone() }).await?;
        latencies.push(begun.elapsed());
    }
    latencies.sort();
    let median = latencies.get(latencies.len() / 2).ok_or("expected at least one call")?;

    let limit = events.parse()?;
    let begun = Instant::now();
    let done = provider
        .logs(LogsRequest { envelope, plan, limit, ..LogsRequest::default() })
        .await?
        .done()
        .await?;
    assert_eq!(done.returned, limit);
    println!("{} {}", median.as_secs_f64(), begun.elapsed().as_secs_f64());
    provider.stop().await;
    Ok(())
}

async fn install_and_start(program: &[u8], folder: &Path) -> Result<Connection> {
    let identity = "release@example.com";
    let issuer = "https://accounts.example.com";
    let authority = Authority::new();
    let path = folder.join("provider");
    let trust_root = folder.join("trust-root.json");
    let bundle = authority.sign(program, counterpart_test_signing::Signer { identity, issuer });
    fs::write(&path, program)?;
    fs::write(path.with_extension("sigstore.json"), bundle)?;
    fs::write(&trust_root, authority.trust_root())?;
    let launcher = Launcher::new(folder.join("lock.json"), TrustRoot::read(&trust_root)?);
    let signer = Signer { identity: identity.into(), issuer: issuer.into() };
    let request = InstallRequest::new(path).with_publisher(Publisher::Identity(signer));
    let installation = launcher.install_release(request, |_| false).await?;
    Ok(launcher.start(installation.id.as_str(), &[]).await?)
}
