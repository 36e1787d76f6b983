//! A generated crate's `Cargo.toml`.

use counterpart_model::rpc::Rules;

use super::Input;
use super::descriptors::serves_rest;
use crate::options::{File, Layout, Package, Runtime};
use crate::package::manifest::{Manifest, source};
use crate::print::literal::{joined, toml};

/// Returns `None` for build script output.
pub(super) fn manifest_file(input: Input<'_>) -> Option<File> {
    let Layout::Crate(package) = &input.options.layout else { return None };
    let manifest = Manifest {
        package,
        header: &input.options.header(),
        contract: &input.contract.name.wire,
        features: features(input),
        dependencies: dependencies(package, &input.contract.rules),
    };
    Some(File { path: "Cargo.toml".to_owned(), text: manifest.text() })
}

fn features(input: Input<'_>) -> Vec<String> {
    let sides = input.options.sides;
    let sides = [("client", sides.client()), ("server", sides.server())];
    let sides: Vec<&str> =
        sides.into_iter().filter(|(_, is_generated)| *is_generated).map(|(side, _)| side).collect();
    let default = format!("default = [{}]", joined(sides.iter().map(|side| toml(side))));
    let forwarded = sides
        .into_iter()
        .chain(["gzip", "serde", "tls"])
        .map(|name| format!("{name} = [\"counterpart-grpc/{name}\"]"));
    let metrics = serves_rest(input)
        .then(|| "metrics = [\"server\", \"counterpart-grpc/metrics\"]".to_owned());
    let rest = serves_rest(input)
        .then(|| "rest = [\"serde\", \"server\", \"counterpart-grpc/rest\"]".to_owned());
    std::iter::once(default).chain(forwarded).chain(metrics).chain(rest).collect()
}

fn dependencies(package: &Package, rules: &Rules) -> Vec<String> {
    let runtime = match &package.runtime {
        // `cel` isn't optional, because a server built without it would skip checks.
        any if rules.use_cel() => {
            format!("counterpart-grpc = {{ {}, features = [\"cel\"] }}", source(any))
        }
        Runtime::Workspace => "counterpart-grpc.workspace = true".to_owned(),
        other => format!("counterpart-grpc = {{ {} }}", source(other)),
    };
    let others = match &package.runtime {
        Runtime::Workspace => [
            "prost.workspace = true",
            "prost-types.workspace = true",
            "tonic = { workspace = true, features = [\"codegen\"] }",
        ],
        _ => [
            "prost = \"0.14\"",
            "prost-types = \"0.14\"",
            "tonic = { version = \"0.14\", default-features = false, features = [\"codegen\"] }",
        ],
    };
    std::iter::once(runtime).chain(others.map(str::to_owned)).collect()
}
