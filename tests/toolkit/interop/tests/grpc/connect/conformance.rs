//! Connect's conformance suite, which also has cases for gRPC and gRPC-Web.

use std::path::{Path, PathBuf};
use std::process::Command;

use counterpart_build::Build;
use counterpart_test_support::components::soak_component;
use serde_json::{Value, json};

use crate::projects::{build_program, folder};

/// The module that has the suite's protos.
const MODULE: &str = "connectrpc.com/conformance@v1.0.7";

#[test]
fn the_cases_of_connects_conformance_suite_pass() {
    let runner = soak_component("COUNTERPART_CONNECT_CONFORMANCE");
    let (Some(runner), Some(go)) = (runner, soak_component("COUNTERPART_GO")) else { return };

    let protos = download_module(&go).join("proto");
    let package = protos.join("connectrpc/conformance/v1");
    let build =
        Build::new(package.join("service.proto")).input(package.join("server_compat.proto"));
    let server = build_program("connect", build.include(protos), &["gzip", "rest"]);
    let suite = Suite { runner, server };

    // The counts show that no more cases are skipped than intended.
    let codecs = ["CODEC_PROTO", "CODEC_JSON"];
    assert_eq!(suite.check(&["PROTOCOL_CONNECT"], &codecs, "skipped-connect.txt"), 719);
    let protocols = ["PROTOCOL_GRPC", "PROTOCOL_GRPC_WEB"];
    assert_eq!(suite.check(&protocols, &["CODEC_PROTO"], "skipped-grpc.txt"), 618);
}

fn download_module(go: &Path) -> PathBuf {
    let output = Command::new(go).args(["mod", "download", "-json", MODULE]).output().unwrap();
    let module: Value = serde_json::from_slice(&output.stdout).unwrap();
    module["Dir"].as_str().unwrap_or_else(|| panic!("{module}")).into()
}

struct Suite {
    runner: PathBuf,
    server: PathBuf,
}

impl Suite {
    /// Fails unless all cases for these protocols pass, and returns their number.
    fn check(&self, protocols: &[&str], codecs: &[&str], skipped: &str) -> usize {
        // The server doesn't offer HTTP/1.1 over TLS, and its code for a message that's too large
        // is `out_of_range`, where the suite expects `resource_exhausted`.
        let features = json!({
            "versions": ["HTTP_VERSION_1", "HTTP_VERSION_2"],
            "protocols": protocols,
            "codecs": codecs,
            "compressions": ["COMPRESSION_IDENTITY", "COMPRESSION_GZIP"],
            "supportsConnectGet": protocols.contains(&"PROTOCOL_CONNECT"),
            "supportsTls": false,
            "supportsMessageReceiveLimit": false,
        });
        let config = folder("connect").join("config.yaml");
        std::fs::write(&config, json!({ "features": features }).to_string()).unwrap();

        let skipped = format!("@{}/../grpc/programs/connect/{skipped}", env!("CARGO_MANIFEST_DIR"));
        let report = self.run(&config, &skipped);
        println!("{protocols:?}\n{report}");

        let total = report.lines().find_map(|line| line.strip_prefix("Total cases: "));
        let total: usize = total.unwrap_or_else(|| panic!("{report}")).parse().unwrap();
        assert!(report.contains(&format!("\n{total} passed, 0 failed")), "{report}");
        total
    }

    fn run(&self, config: &Path, skipped: &str) -> String {
        let mut command = Command::new(&self.runner);
        command.args(["--mode", "server", "--conf"]).arg(config).args(["--skip", skipped]);
        let output = command.arg("--").arg(&self.server).output().unwrap();
        String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned()
    }
}
