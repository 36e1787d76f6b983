//! Scaffolds a service around the output of openapi-generator's rust-axum.
//!
//! It has the same layout as one from `init`: the generated crate, a library with a stub for each
//! handler, and a small binary.

use std::path::Path;
use std::process::Command;

use crate::bench::{read, write};
use crate::workspace::{Outcome, output};

const VERSION: &str = "7.27.0";

const MANIFEST: &str = r#"[package]
name = "service"
edition = "2024"

[workspace]

[dependencies]
api = { path = "api" }
async-trait = "0.1"
axum = "0.8"
axum-extra = "0.12"
headers = "0.4"
tokio = { version = "1", features = ["macros", "net", "rt-multi-thread"] }
"#;

const LIBRARY: &str = "#![allow(unused)]
mod handlers;

use api::apis::{ApiAuthBasic, BasicAuthKind, ErrorHandler};
use api::{models, types::*};
use axum::{body::Bytes, extract::*, http::HeaderMap, http::Method};
use axum_extra::extract::CookieJar;
use headers::Host;

struct App;

impl ErrorHandler for App {}

#[async_trait::async_trait]
impl ApiAuthBasic for App {
    type Claims = ();

    async fn extract_claims_from_auth_header(
        &self,
        kind: BasicAuthKind,
        headers: &HeaderMap,
        key: &str,
    ) -> Option<()> {
        todo!()
    }
}

pub fn router() -> axum::Router {
    api::server::new::<_, App, (), ()>(std::sync::Arc::new(App))
}
";

const MAIN: &str = r#"#[tokio::main]
async fn main() -> std::io::Result<()> {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:8080").await?;
    axum::serve(listener, service::router()).await
}
"#;

pub(super) fn scaffold(document: &Path, directory: &Path) -> Outcome {
    write(document, &without_webhooks(&read(document)?))?;
    generate(document, directory)?;

    let apis = directory.join("api/src/apis");
    let index = read(&apis.join("mod.rs"))?;
    let mut declarations = Vec::new();
    for line in index.lines() {
        let Some(module) = line.strip_prefix("pub mod ") else { continue };
        let module = module.trim_end_matches(';');
        let code = read(&apis.join(format!("{module}.rs")))?;
        let stubs = stubs(module, &code).ok_or_else(|| format!("`{module}` has no trait"))?;
        write(&directory.join(format!("src/handlers/{module}.rs")), &stubs)?;
        declarations.push(line);
    }

    write(&directory.join("src/handlers.rs"), &declarations.join("\n"))?;
    write(&directory.join("src/lib.rs"), LIBRARY)?;
    write(&directory.join("src/main.rs"), MAIN)?;
    write(&directory.join("Cargo.toml"), MANIFEST)
}

/// Downloads the generator with Maven, and writes the `api` crate.
fn generate(document: &Path, directory: &Path) -> Outcome {
    let mut download = Command::new("mvn");
    download.args(["--batch-mode", "--quiet", "dependency:copy"]);
    download.arg(format!("-Dartifact=org.openapitools:openapi-generator-cli:{VERSION}"));
    download.arg(format!("-DoutputDirectory={}", directory.display()));
    output(&mut download).map_err(|error| format!("it needs Java and Maven: {error}"))?;

    let mut java = Command::new("java");
    java.arg("-jar").arg(directory.join(format!("openapi-generator-cli-{VERSION}.jar")));
    java.args(["generate", "--generator-name", "rust-axum", "--package-name", "api"]);
    output(java.arg("--input-spec").arg(document).arg("--output").arg(directory.join("api")))?;
    Ok(())
}

/// Removes a YAML document's webhooks, because rust-axum's output for them doesn't compile.
fn without_webhooks(document: &str) -> String {
    let mut is_inside = false;
    let kept = document.split_inclusive('\n').filter(|line| {
        if line.starts_with(char::is_alphabetic) {
            is_inside = line.starts_with("webhooks:");
        }
        !is_inside
    });
    kept.collect()
}

/// Implements the trait at the end of a generated module, with `todo!()` in every method.
fn stubs(module: &str, code: &str) -> Option<String> {
    let (_, declaration) = code.split_once("pub trait ")?;
    let (name, _) = declaration.split_once('<')?;
    let (_, items) = declaration.split_once('{')?;
    let items =
        items.replace("type Claims;", "type Claims = ();").replace(", E>;", ", ()> { todo!() }");
    Some(format!(
        "use api::apis::{module}::*;\nuse crate::*;\n\n\
         #[async_trait::async_trait]\nimpl {name} for App {{{items}"
    ))
}
