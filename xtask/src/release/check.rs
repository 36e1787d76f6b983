//! `cargo xtask release-check`: the checks that a release needs and that are too slow for each
//! change.

use clap::ValueEnum;

use super::{api, minimal_versions, version};
use crate::workspace::{self, Outcome, SLOW_TESTS, cargo, git, root};
use crate::{platforms, selections, test};

/// The variable that enables the soak tests.
const SOAK: &str = "COUNTERPART_SOAK";

#[derive(Debug, clap::Args)]
pub(crate) struct Arguments {
    /// Only run these checks. A release needs all of them.
    #[arg(long, value_name = "CHECK", value_delimiter = ',')]
    only: Vec<Check>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Check {
    /// The version is higher than that of the last release, satisfies its requirements, and is in
    /// the changelog.
    Version,
    /// No dependency has a security advisory. Needs cargo-deny, and downloads its database.
    Advisories,
    /// The published crates keep the public API of the last release. Needs cargo-semver-checks.
    Api,
    /// Rustdoc has no warning for any package. `.ci/run --all` checks only `codegen/` and
    /// `generated/`.
    Rustdoc,
    /// Each package compiles alone: with its default features, without them, and with each single
    /// feature.
    Features,
    /// The runtimes compile with the lowest dependency versions that their manifests allow.
    MinimalVersions,
    /// The toolkit compiles for Windows and macOS. Needs their targets from rustup.
    Platforms,
    /// The command installs from packaged crates, and the README's example works with it.
    Packaged,
    /// The same from the git URL of this clone.
    Git,
    /// The projects of `counterpart new` work with packaged crates and only their own dependencies.
    Templates,
}

/// `cargo xtask release-check`
pub(crate) fn run(arguments: &Arguments) -> Outcome {
    let checks = if arguments.only.is_empty() { Check::value_variants() } else { &arguments.only };
    checks.iter().try_for_each(|check| check.require_prerequisites())?;
    for check in checks {
        println!("\n== {check:?}");
        check.run()?;
    }
    println!(
        "\n{} of {} release checks ran, and passed",
        checks.len(),
        Check::value_variants().len()
    );
    Ok(())
}

impl Check {
    fn require_prerequisites(self) -> Outcome {
        match self {
            Self::Advisories => require_subcommand("deny"),
            Self::Api => require_subcommand("semver-checks"),
            Self::Platforms => platforms::require_targets(),
            Self::Git if !workspace::output(git().args(["status", "--porcelain"]))?.is_empty() => {
                Err("commit your changes first: an installation from git would not contain them"
                    .to_owned())
            }
            Self::Features
            | Self::Git
            | Self::MinimalVersions
            | Self::Packaged
            | Self::Rustdoc
            | Self::Templates
            | Self::Version => Ok(()),
        }
    }

    fn run(self) -> Outcome {
        match self {
            Self::Version => version::check(),
            Self::Advisories => workspace::run(cargo().args(["deny", "check", "advisories"])),
            Self::Api => api::compare_with_release(),
            Self::Rustdoc => workspace::run(
                cargo()
                    .args([
                        "doc",
                        "--workspace",
                        "--all-features",
                        "--no-deps",
                        "--lib",
                        "--examples",
                    ])
                    .env("RUSTDOCFLAGS", "--deny warnings"),
            ),
            Self::Features => selections::check_each_package(),
            Self::MinimalVersions => minimal_versions::check(),
            Self::Platforms => platforms::run(&platforms::Arguments { all: true }),
            Self::Packaged => test_installed("packaged", SLOW_TESTS, "readme::five_minutes"),
            Self::Git => test_installed(
                &format!("file://{}", root().display()),
                SLOW_TESTS,
                "readme::five_minutes",
            ),
            Self::Templates => {
                test_installed("packaged", SLOW_TESTS, "readme::next_steps")?;
                test_installed("packaged", SOAK, "template::a_new_")
            }
        }
    }
}

fn require_subcommand(name: &str) -> Outcome {
    let version = workspace::output(cargo().args([name, "--version"]));
    version
        .map(drop)
        .map_err(|_| format!("cargo-{name} is missing: run `cargo install --locked cargo-{name}`"))
}

/// Runs tests whose sandbox installs the command from this source; see
/// `tests/support/src/sandbox.rs`.
fn test_installed(source: &str, tier: &'static str, filter: &str) -> Outcome {
    let variables = [("COUNTERPART_INSTALL", source.into()), (tier, "1".into())].into();
    test::run(&test::Arguments {
        filter: Some(filter.to_owned()),
        variables,
        ..test::Arguments::default()
    })
}
