//! Rules for the dependencies between packages.
//!
//! Two directions matter most. The toolkit depends on no system, so that its readers meet no code
//! of ours that they cannot use. And what is linked into services depends on no part of the
//! generator. `docs/architecture.md` has the whole table.

use super::packages::Package;

/// The part of the repository that a package belongs to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Part<'f> {
    /// A stage of the generator, such as `openapi`.
    Generator(&'f str),
    /// A library that generated code links, or that such a library needs.
    Runtime,
    /// The generated crate of a contract.
    Generated(&'f str),
    /// Tests and examples of the toolkit, and what all tests share.
    ToolkitTests,
    /// The servers of a system, and its tests.
    System(&'f str),
    /// Libraries for several systems.
    Shared,
    /// Programs and libraries that call the contract of a system.
    Client(&'f str),
    /// The library for the clients of several systems.
    SharedClient,
    /// The tests of earlier releases' stored data, which use the toolkit and all systems.
    Compatibility,
    Xtask,
}

impl<'f> Part<'f> {
    fn of(folder: &'f str) -> Self {
        let mut names = folder.split('/');
        match (names.next().unwrap_or_default(), names.next().unwrap_or_default()) {
            (
                "codegen",
                "cel"
                | "runtime"
                | "runtime-core"
                | "runtime-grpc"
                | "runtime-kube"
                | "runtime-oidc"
                | "runtime-opentelemetry"
                | "runtime-traces",
            ) => Self::Runtime,
            ("codegen", stage) => Self::Generator(stage),
            ("generated", contract) => Self::Generated(contract),
            ("tests", "support" | "toolkit") | ("examples", _) => Self::ToolkitTests,
            ("tests", "compatibility") => Self::Compatibility,
            ("server", "shared") => Self::Shared,
            ("server" | "tests", system) => Self::System(system),
            ("clients", "shared") => Self::SharedClient,
            ("clients", system) => Self::Client(system),
            _ => Self::Xtask,
        }
    }
}

/// A sentence for each dependency that is not allowed.
pub(super) fn check(packages: &[Package]) -> Vec<String> {
    let mut findings = Vec::new();
    for package in packages {
        for dependency in &package.dependencies {
            let Some(target) = packages.iter().find(|other| other.name == dependency.name) else {
                continue;
            };
            if let Some(reason) =
                forbidden(&package.folder, &target.folder, dependency.is_for_tests)
            {
                findings.push(format!(
                    "{}: must not depend on `{}`: {reason}",
                    package.folder, target.name
                ));
            }
        }
    }
    findings
}

/// The reason why a package must not depend on another, by their folders.
fn forbidden(from: &str, to: &str, is_for_tests: bool) -> Option<&'static str> {
    let part = Part::of(from);
    let target = Part::of(to);
    if from.starts_with("server/") && to.starts_with("clients/") {
        return Some("servers do not depend on clients");
    }
    between_systems(part, target).or_else(|| {
        if is_for_tests {
            None
        } else {
            outside_its_list(from, to).or_else(|| between_layers(part, target, from, to))
        }
    })
}

/// Rules that hold for tests too.
fn between_systems(from: Part<'_>, to: Part<'_>) -> Option<&'static str> {
    let is_of_systems =
        matches!(to, Part::System(_) | Part::Shared | Part::Client(_) | Part::SharedClient);
    match (from, to) {
        (Part::Generator(_) | Part::Runtime | Part::ToolkitTests, _) if is_of_systems => {
            Some("the toolkit depends on no system")
        }
        (Part::System(own) | Part::Client(own), Part::System(other) | Part::Client(other))
            if own != other =>
        {
            Some("systems do not depend on each other")
        }
        (Part::Client(system), Part::Generated(contract)) if !is_contract_of(system, contract) => {
            Some("a client calls the contracts of its own system")
        }
        (_, Part::Compatibility) => Some("stored samples are only for their own tests"),
        (
            Part::Shared | Part::SharedClient,
            Part::System(_) | Part::Client(_) | Part::Generated(_),
        ) => Some("shared code depends on no system"),
        _ => None,
    }
}

/// `plugin` has the contracts `plugin` and `plugin-checkpoints`.
fn is_contract_of(system: &str, contract: &str) -> bool {
    contract.strip_prefix(system).is_some_and(|rest| rest.is_empty() || rest.starts_with('-'))
}

/// The crates of `codegen/` that may only know the listed ones.
fn outside_its_list(from: &str, to: &str) -> Option<&'static str> {
    let (known, reason): (&[&str], _) = match from.strip_prefix("codegen/")? {
        "runtime-core" => (&[], "the shared rules know nothing else of ours"),
        "cel" => (&["runtime-core"], "rules in CEL know neither the generator nor gRPC"),
        "values" => (
            &["diff", "model", "runtime-core"],
            "values know neither documents, HTTP nor the runtime",
        ),
        "crd" => (
            &[
                "diff",
                "diagnostic",
                "document",
                "emit",
                "model",
                "openapi",
                "runtime-core",
                "values",
            ],
            "CRDs know documents, the shared rules and the emitter",
        ),
        _ => return None,
    };
    let is_known = to.strip_prefix("codegen/").is_some_and(|name| known.contains(&name));
    (!is_known).then_some(reason)
}

/// Rules for published crates and programs; tests may use any part of their system.
fn between_layers(
    from: Part<'_>,
    to: Part<'_>,
    from_folder: &str,
    to_folder: &str,
) -> Option<&'static str> {
    let is_reader = |part| matches!(part, Part::Generator("document" | "openapi" | "proto"));
    match (from, to) {
        (Part::Generator("emit" | "diff"), _) if is_reader(to) => {
            Some("later stages see the model, not documents")
        }
        (Part::Generator("document" | "openapi" | "proto" | "diff"), Part::Generator("emit")) => {
            Some("earlier stages do not generate code")
        }
        (Part::Generator("diagnostic"), Part::Generator(_)) => {
            Some("all stages depend on diagnostics")
        }
        (Part::Generator("document" | "model"), Part::Generator(other))
            if other != "diagnostic" =>
        {
            Some("documents and the model depend on diagnostics only")
        }
        (Part::Generator("mock" | "openapi"), Part::Generator("conform")) => {
            Some("`counterpart-values` validates and builds values")
        }
        // A mock checks requests with the code that generated servers run, and `conform` follows
        // pages with that of clients.
        (Part::Generator("mock" | "conform"), Part::Runtime) if to_folder == "codegen/runtime" => {
            None
        }
        // Rules in CEL are compiled by the code that evaluates them.
        (Part::Generator("proto"), Part::Runtime) if to_folder == "codegen/cel" => None,
        (Part::Generator(_), Part::Runtime) if to_folder != "codegen/runtime-core" => {
            Some("the generator does not link the runtime")
        }
        (
            Part::Runtime
            | Part::Generated(_)
            | Part::Shared
            | Part::Client(_)
            | Part::SharedClient,
            Part::Generator(_),
        ) => Some("services do not link the generator"),
        // Programs that test other servers compare them with the contract itself.
        (Part::System(_), Part::Generator("conform" | "model")) if is_kit(from_folder) => None,
        (Part::System(_), Part::Generator(_)) if from_folder.starts_with("server/") => {
            Some("services do not link the generator")
        }
        // The part of a wire protocol that both sides share, and that no contract generates.
        (Part::Client(_), Part::System(_)) if is_protocol(to_folder) => None,
        (Part::Generated(_) | Part::Client(_), Part::System(_)) => {
            Some("contracts and clients depend on no implementation")
        }
        (Part::System(_), Part::System(_)) => within_server(from_folder, to_folder),
        _ => None,
    }
}

/// Whether a package is `server/<system>/protocol`.
fn is_protocol(folder: &str) -> bool {
    matches!(folder.split('/').collect::<Vec<_>>()[..], ["server", _, "protocol"])
}

/// Whether a package is `server/<system>/kit`.
fn is_kit(folder: &str) -> bool {
    matches!(folder.split('/').collect::<Vec<_>>()[..], ["server", _, "kit"])
}

/// The crates of a server: `service` composes the others, and `store` and `relationships` depend on
/// no other.
fn within_server(from: &str, to: &str) -> Option<&'static str> {
    let name = |folder: &str| folder.strip_prefix("server/")?.split('/').nth(1).map(str::to_owned);
    match (name(from)?.as_str(), name(to)?.as_str()) {
        // A tour runs a whole system in one process.
        ("tour", _) => None,
        (_, "service") => Some("only the service composes the parts of a server"),
        ("store" | "relationships", _) => {
            Some("storage and authorization do not depend on other parts of the server")
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dependencies_that_are_not_allowed() {
        for (from, to) in [
            ("codegen/emit", "codegen/openapi"),
            ("codegen/emit", "codegen/document"),
            ("codegen/openapi", "codegen/emit"),
            ("codegen/diff", "codegen/emit"),
            ("codegen/document", "codegen/model"),
            ("codegen/runtime", "codegen/model"),
            ("codegen/build", "codegen/runtime"),
            ("codegen/runtime-core", "codegen/runtime"),
            ("codegen/values", "codegen/diagnostic"),
            ("codegen/values", "codegen/document"),
            ("codegen/values", "codegen/conform"),
            ("codegen/crd", "codegen/conform"),
            ("codegen/mock", "codegen/conform"),
            ("codegen/openapi", "codegen/conform"),
            ("generated/provisioner", "codegen/model"),
            ("server/provider-bundles/handlers", "codegen/emit"),
            ("server/provisioner/kit", "codegen/emit"),
            ("server/provisioner/service", "codegen/conform"),
            ("clients/provider-bundles", "server/provider-bundles/store"),
            ("clients/plugin/command", "server/plugin/sdk"),
            ("generated/plugin", "server/plugin/protocol"),
            ("server/provider-bundles/store", "server/provider-bundles/relationships"),
            ("server/provider-bundles/handlers", "server/provider-bundles/service"),
        ] {
            assert!(forbidden(from, to, false).is_some(), "{from} → {to}");
            assert!(forbidden(from, to, true).is_none(), "{from} → {to} in tests");
        }
    }

    #[test]
    fn dependencies_that_are_not_even_allowed_in_tests() {
        for (from, to) in [
            ("codegen/runtime", "server/shared/identity"),
            ("tests/toolkit/fuzz", "server/provisioner/service"),
            ("tests/toolkit", "tests/compatibility"),
            ("tests/support", "tests/provider-bundles"),
            ("tests/provisioner", "server/provider-bundles/store"),
            ("server/shared/identity", "server/provider-bundles/store"),
            ("server/provisioner/kit", "clients/shared"),
            ("server/provisioner/kit", "clients/provisioner"),
            ("server/shared/yaml", "clients/shared"),
            ("clients/provisioner", "clients/plugin/launcher"),
            ("clients/provisioner", "server/plugin/protocol"),
            ("clients/provisioner", "generated/plugin"),
            ("clients/shared", "clients/provisioner"),
            ("clients/shared", "generated/provisioner"),
            ("tests/plugin", "clients/provisioner"),
        ] {
            assert!(forbidden(from, to, true).is_some(), "{from} → {to}");
        }
    }

    #[test]
    fn dependencies_that_are_allowed() {
        for (from, to) in [
            ("codegen/openapi", "codegen/document"),
            ("codegen/openapi", "codegen/runtime-core"),
            ("codegen/build", "codegen/emit"),
            ("codegen/values", "codegen/diff"),
            ("clients/plugin/launcher", "generated/plugin-checkpoints"),
            ("clients/provisioner", "clients/shared"),
            ("clients/shared", "server/shared/database"),
            ("tests/plugin", "clients/plugin/launcher"),
            ("codegen/mock", "codegen/runtime"),
            ("codegen/conform", "codegen/runtime"),
            ("tests/compatibility", "server/plugin/sdk"),
            ("generated/provisioner", "codegen/runtime"),
            ("tests/toolkit/fuzz", "generated/provisioner"),
            ("server/provider-bundles/handlers", "server/provider-bundles/store"),
            ("server/provider-bundles/service", "server/shared/identity"),
            ("server/provisioner/kit", "codegen/conform"),
            ("clients/plugin/launcher", "server/plugin/protocol"),
            ("tests/provider-bundles", "tests/support/http"),
        ] {
            assert_eq!(forbidden(from, to, false), None, "{from} → {to}");
        }
    }
}
