//! The first build of the README's tutorial, with the transport that `init` chooses and with reqwest.

use super::super::{read, write};
use super::{default_cargo, init_with, time_build};
use crate::workspace::{self, Outcome, root, target};

const MANIFEST: &str = "[package]\nname = \"visit\"\nedition = \"2024\"\n\n[workspace]\n";

pub(super) fn run() -> Outcome {
    let plain = first_build("plain-http")?;
    let with_tls = first_build("reqwest")?;
    println!("\nCPU seconds for the tutorial's first build");
    println!(
        "plain-http {plain:.1}, reqwest {with_tls:.1}, ratio {:.2} (aim: 0.55)",
        plain / with_tls
    );
    Ok(())
}

fn first_build(transport: &str) -> Outcome<f64> {
    let directory = target().join("bench/scaffold/tutorial");
    let _ = std::fs::remove_dir_all(&directory);
    workspace::run(workspace::git().args(["init", "--quiet"]).arg(&directory))?;
    let example = root().join("examples/guestbook");
    let manifest = directory.join("Cargo.toml");
    write(&manifest, MANIFEST)?;
    write(&directory.join("openapi.yaml"), &read(&example.join("openapi.yaml"))?)?;
    write(&directory.join("src/main.rs"), &read(&example.join("main.rs"))?)?;
    init_with("openapi.yaml".as_ref(), &directory, &["--name", "guestbook"])?;

    write(&manifest, &read(&manifest)?.replace("plain-http", transport))?;
    write(&directory.join("Cargo.lock"), &read(&root().join("Cargo.lock"))?)?;
    workspace::output(&mut default_cargo("fetch", &directory))?;
    time_build(&directory)
}
