//! `cargo xtask test`: the tests of the toolkit and of all systems, and with `--all` everything that CI runs.
//!
//! | command | runs |
//! |---|---|
//! | `cargo test` | fast tests of the toolkit |
//! | `cargo xtask test` | also generated crates, drift tables, the README, the guide, and all examples |
//! | `cargo xtask test --all` | also public documents, and the tests that need external programs |

use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::components::{self, Component};
use crate::corpus;
use crate::workspace::{self, Outcome, cargo, root, target};

#[derive(Debug, clap::Args)]
pub(crate) struct Arguments {
    /// Also run the tests that need external programs and documents; with `CI=true`, fail if one of those is missing.
    #[arg(long)]
    all: bool,
    /// Only run tests whose name contains this text.
    #[arg(long, value_name = "TEXT")]
    filter: Option<String>,
    /// Only test this part of the repository.
    part: Option<Part>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum Part {
    Toolkit,
    /// If `KUBECONFIG` is set, on that kcp instead of the embedded control plane.
    Hub,
    Plugin,
    ProviderBundles,
    Provisioner,
}

impl Part {
    fn folders(self) -> [&'static str; 3] {
        match self {
            Self::Toolkit => ["codegen", "examples", "tests/toolkit"],
            Self::Hub => ["server/hub", "clients/provider", "tests/hub"],
            Self::Plugin => ["server/plugin", "clients/plugin-host", "tests/plugin"],
            Self::ProviderBundles => ["server/provider-bundles", "clients/portal", "tests/provider-bundles"],
            Self::Provisioner => ["server/provisioner", "clients/control-plane", "tests/provisioner"],
        }
    }

    /// The names of the packages that belong to other parts.
    fn other_packages(self) -> Outcome<Vec<String>> {
        let folders = self.folders().map(|folder| root().join(folder));
        let other = |package: &Value| {
            let manifest = Path::new(package["manifest_path"].as_str()?);
            let is_own = folders.iter().any(|folder| manifest.starts_with(folder));
            package["name"].as_str().filter(|_| !is_own).map(str::to_owned)
        };
        Ok(workspace::packages()?.iter().filter_map(other).collect())
    }
}

/// Packages that the tests of the workspace exclude: benchmarks have no tests, and `fuzz` is tested with optimisations.
const EXCLUDED: &[&str] = &["counterpart-bench", "counterpart-bench-service", "counterpart-fuzz"];

/// Packages that only `--all` tests: they need external programs or take minutes.
const ONLY_WITH_ALL: &[&str] = &[
    "counterpart-exams-tests",
    "counterpart-spector-relay",
    "counterpart-spector-tests",
    "counterpart-spicedb-tests",
    "counterpart-stripe-tests",
];

/// Programs that tests start: the variable with their path, and their names.
const PROGRAMS: &[(&str, &str)] = &[
    ("COUNTERPART_CONTROL", "counterpart-control"),
    ("COUNTERPART_HUB", "counterpart-hub"),
    ("COUNTERPART_PLUGINS", "counterpart-plugins"),
    ("COUNTERPART_PLUGIN_LOCAL", "counterpart-plugin-local"),
    ("COUNTERPART_PROVISIONER", "counterpart-provisioner"),
    ("COUNTERPART_SERVER", "counterpart-server"),
];

/// Public documents: the component that holds them, and the expected results.
const CORPORA: &[(&str, &str)] = &[
    ("COUNTERPART_CAMARA", "tests/toolkit/corpus/camara.tsv"),
    ("COUNTERPART_CORPUS", "tests/toolkit/corpus/corpus.tsv"),
];

/// `cargo xtask test`
pub(crate) fn run(arguments: &Arguments) -> Outcome {
    if !arguments.all {
        run_tests(arguments)?;
        println!(
            "all tests passed; `cargo xtask test --all` also runs those that need external programs and documents"
        );
        return Ok(());
    }
    let missing: Vec<&Component> = components::ALL.iter().filter(|component| component.find().is_none()).collect();
    if is_ci() && !missing.is_empty() {
        return Err(format!("these components are missing:{}", list(&missing)));
    }
    run_tests(arguments)?;
    if arguments.filter.is_none() && arguments.part.is_none_or(|part| part == Part::Toolkit) {
        workspace::run(cargo().args(["test", "--quiet", "--profile", "fuzz", "--package", "counterpart-fuzz"]))?;
        compile_corpora()?;
    }
    if missing.is_empty() {
        println!("all tests passed");
    } else {
        println!("all tests passed, except those that need these missing components:{}", list(&missing));
    }
    Ok(())
}

/// Runs the tests of the workspace in one cargo invocation, so that each dependency is compiled once.
fn run_tests(arguments: &Arguments) -> Outcome {
    let mut command = cargo();
    command.args(["test", "--workspace", "--all-features", "--no-fail-fast", "--quiet"]);
    let excluded = if arguments.all { &[] } else { ONLY_WITH_ALL };
    for package in excluded.iter().chain(EXCLUDED) {
        command.args(["--exclude", package]);
    }
    for package in arguments.part.map_or(Ok(Vec::new()), Part::other_packages)? {
        command.args(["--exclude", &package]);
    }
    let kubeconfig = std::env::var_os("KUBECONFIG").and_then(|path| std::path::absolute(path).ok());
    if let (Some(Part::Hub), Some(kubeconfig)) = (arguments.part, kubeconfig) {
        println!("testing on the control plane of {}", kubeconfig.display());
        command.env("COUNTERPART_TEST_KUBECONFIG", kubeconfig);
    }
    // Tests of running programs use those that this invocation builds.
    for (variable, program) in PROGRAMS {
        command.env(variable, target().join("debug").join(program));
    }
    for component in components::ALL {
        match component.find().filter(|_| arguments.all) {
            Some(path) => command.env(component.variable, path),
            None => command.env_remove(component.variable),
        };
    }
    if arguments.all {
        command.env("COUNTERPART_SLOW_TESTS", "1");
    }
    if arguments.all && is_ci() {
        command.env("COUNTERPART_REQUIRED", "1");
    }
    command.args(&arguments.filter);
    workspace::run(&mut command)
}

/// Generates and compiles the public documents, and compares the results with the tables of this repository.
fn compile_corpora() -> Outcome {
    for (variable, expected) in CORPORA {
        let component = components::ALL.iter().find(|component| component.variable == *variable);
        if let Some(folder) = component.and_then(Component::find) {
            corpus::run(&corpus::Arguments::compare(folder, PathBuf::from(expected)))?;
        }
    }
    Ok(())
}

fn is_ci() -> bool {
    std::env::var("CI").is_ok_and(|value| value == "true")
}

fn list(components: &[&Component]) -> String {
    let lines = components.iter().map(|component| format!("\n  {}: needs {}", component.name, component.needs));
    lines.collect()
}
