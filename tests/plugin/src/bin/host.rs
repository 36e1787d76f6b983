//! `counterpart-test-host LOCK_FILE TRUST_ROOT` starts the provider `faulty` and calls `Status`,
//! until its input ends.

use std::error::Error;
use std::path::Path;

use counterpart_plugin_launcher::{Launcher, TrustRoot};
use plugin::types::StatusRequest;

#[tokio::main]
async fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [lock_file, trust_root] = &*arguments else { return Err("expected two arguments".into()) };
    let launcher = Launcher::new(lock_file, TrustRoot::read(Path::new(trust_root))?);
    let provider = launcher.start("faulty", &[]).await?;
    provider.status(StatusRequest::default()).await?;
    while let Some(line) = provider.log_line().await {
        println!("{}", line.text);
        if line.text.starts_with("child ") {
            break;
        }
    }
    std::io::copy(&mut std::io::stdin(), &mut std::io::sink())?;
    provider.stop().await;
    Ok(())
}
