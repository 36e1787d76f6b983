//! The npm package `oidc-provider` behind TLS with a private authority, and a hub that is its
//! confidential client.

use counterpart_hub_tests::{Identity, Program, World, eventually};
use counterpart_test_support::programs::{self, program};
use serde_json::{Value, json};
use std::fs::File;
use std::path::Path;
use std::process::Command;
use tempfile::TempDir;

const SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/issuer/issuer.mjs");

pub(super) struct Issuer {
    pub(super) url: String,
    _process: programs::Program,
    folder: TempDir,
}

impl Issuer {
    /// `modules` is the folder with `node_modules`.
    pub(super) async fn start(modules: &Path) -> Self {
        let folder = tempfile::tempdir().unwrap();
        write_certificates(folder.path());
        let log = folder.path().join("log");
        let output = File::create(&log).unwrap();
        let mut command = Command::new("node");
        command.arg(SCRIPT).arg(modules).args(["key.pem", "certificate.pem"]).current_dir(&folder);
        let process =
            programs::Program::start(command.stdout(output.try_clone().unwrap()).stderr(output));
        let url = eventually("the issuer listens", async || {
            let log = std::fs::read_to_string(&log).ok()?;
            // Node ends its report of an uncaught error with this line.
            assert!(!log.contains("\nNode.js v"), "{log}");
            Some(log.split_once("listening on ")?.1.split_once('\n')?.0.to_owned())
        })
        .await;
        Self { url, _process: process, folder }
    }

    /// Starts a further replica in a world. It finds the issuer's keys by itself.
    pub(super) async fn spawn_hub(&self, world: &World) -> Program {
        let secret = self.folder.path().join("client-secret");
        std::fs::write(&secret, "not registered yet").unwrap();
        let mut command = Command::new(program("counterpart-hub"));
        command.args(["serve", "--listen", "127.0.0.1:0", "--jwt-issuer", &self.url]);
        command
            .arg("--oidc-client-secret-file")
            .arg(&secret)
            .arg("--kubeconfig")
            .arg(&world.kubeconfig);
        let hub =
            Program::start(command.env("SSL_CERT_FILE", self.folder.path().join("authority.pem")));
        std::fs::write(secret, self.register(&hub.url).await).unwrap();
        let client = reqwest::Client::builder().no_proxy().build().unwrap();
        eventually("the replica is ready", async || {
            client
                .get(format!("{}/readyz", hub.url))
                .send()
                .await
                .is_ok_and(|response| response.status() == 200)
        })
        .await;
        hub
    }

    /// Returns the secret of the client.
    async fn register(&self, hub: &str) -> String {
        let authority = std::fs::read(self.folder.path().join("authority.pem")).unwrap();
        let authority = reqwest::Certificate::from_pem(&authority).unwrap();
        let client =
            reqwest::Client::builder().no_proxy().tls_certs_only([authority]).build().unwrap();
        let metadata = json!({ "redirect_uris": [format!("{hub}/")], "grant_types": ["authorization_code", "refresh_token"] });
        let response =
            client.post(format!("{}/reg", self.url)).json(&metadata).send().await.unwrap();
        let registered: Value = response.error_for_status().unwrap().json().await.unwrap();
        registered["client_secret"].as_str().unwrap().to_owned()
    }
}

fn write_certificates(folder: &Path) {
    let Identity { authority, certificate, key } = Identity::generate();
    std::fs::write(folder.join("authority.pem"), authority.pem()).unwrap();
    std::fs::write(folder.join("certificate.pem"), certificate.pem()).unwrap();
    std::fs::write(folder.join("key.pem"), key.serialize_pem()).unwrap();
}
