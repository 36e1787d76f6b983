//! `cargo xtask test`: builds the workspace once, and runs several test programs at a time.
//!
//! `CONTRIBUTING.md` describes the tiers of tests.

mod build;
mod first_run;
mod part;
mod report;
mod sample;
mod schedule;
mod suite;
mod watch;

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::path::PathBuf;
use std::time::Instant;

use self::build::Selection;
use self::first_run::FirstRun;
pub(crate) use self::part::Part;
use self::suite::{Kind, Suite};
use crate::components::{self, Component};
use crate::workspace::{Outcome, PROGRAMS, SLOW_TESTS, root, target};

#[derive(Debug, Default, clap::Args)]
pub(crate) struct Arguments {
    /// Also run the slow tests, and those that need external programs and documents; with
    /// `CI=true`, fail if one of those is missing, unless `COUNTERPART_OPTIONAL` lists its variable.
    #[arg(long)]
    pub(crate) all: bool,
    /// Skip four fifths of the tests that `--all` adds, except those of `tests/compatibility`,
    /// `corpus.tsv` and `camara.tsv`. Five consecutive numbers cover all.
    #[arg(long, value_name = "NUMBER", requires = "all", conflicts_with = "filter")]
    pub(crate) sample: Option<usize>,
    /// Leave out the tests that have passed in this log of `cargo test`. That run's
    /// `COUNTERPART_SKIPPED` must be the same path with the extension `skipped`.
    #[arg(long, value_name = "LOG", conflicts_with = "filter")]
    pub(crate) after: Option<PathBuf>,
    /// Only run tests whose name contains this text.
    #[arg(long, value_name = "TEXT")]
    pub(crate) filter: Option<String>,
    /// How many test programs run at the same time; by default two more than there are processors.
    #[arg(long, value_name = "NUMBER")]
    pub(crate) jobs: Option<std::num::NonZero<usize>>,
    /// Only test this part of the repository.
    pub(crate) part: Option<Part>,
    /// More variables for the tests, from other commands.
    #[arg(skip)]
    pub(crate) variables: Variables,
}

pub(crate) type Variables = BTreeMap<&'static str, OsString>;

/// `cargo xtask test`
pub(crate) fn run(arguments: &Arguments) -> Outcome {
    let begun = Instant::now();
    let selection = Selection::of_run(arguments)?;
    let variables = variables(arguments, &selection)?;
    let mut suites = build::test_programs(&selection, arguments.part)?;
    println!("built the tests in {}", report::duration(begun.elapsed()));

    suites.retain(|suite| arguments.part.is_none_or(|part| part.contains(&suite.folder)));
    if let Some(log) = &arguments.after {
        let first_run = FirstRun::read(log)?;
        println!("leaving out {} tests that `cargo test` has run", first_run.count());
        for suite in &mut suites {
            if let Kind::Program { path, passed } = &mut suite.kind {
                *passed = first_run.passed_in(path);
            }
        }
    }
    // Rustdoc compiles the examples of all crates before it applies a filter, which would take most
    // of the time.
    if arguments.filter.is_none() && arguments.part.is_none_or(|part| part == Part::Toolkit) {
        suites.extend(other_suites(selection));
    }

    let results = schedule::run_all(suites, arguments, &variables)?;
    report::summarize(&results, arguments, begun.elapsed())
}

fn other_suites(selection: Selection) -> [Suite; 3] {
    let corpus = |name: &str, variable| {
        let expected = PathBuf::from(format!("tests/toolkit/corpus/{name}.tsv"));
        Suite {
            name: expected.display().to_string(),
            folder: root(),
            kind: Kind::Corpus { variable, expected },
        }
    };
    [
        Suite {
            name: "examples in documentation".to_owned(),
            folder: root(),
            kind: Kind::Doctests(selection),
        },
        corpus("corpus", "COUNTERPART_CORPUS"),
        corpus("camara", "COUNTERPART_CAMARA"),
    ]
}

/// The environment that tells tests what they can use.
fn variables(arguments: &Arguments, selection: &Selection) -> Outcome<Variables> {
    let mut variables = arguments.variables.clone();
    variables.insert(PROGRAMS, target().join("debug").into());
    // Projects that tests compile can then request the same features of third-party crates.
    variables.insert("COUNTERPART_EXCLUDED", selection.excluded.join(" ").into());
    // Saves a run of `cargo metadata` in each program.
    variables.insert("INSTA_WORKSPACE_ROOT", root().into());

    let kubeconfig = std::env::var_os("KUBECONFIG").and_then(|path| std::path::absolute(path).ok());
    if let Some(kcp) = components::kcp() {
        println!("testing the hub on {}", kcp.display());
        variables.insert(components::KCP, kcp.into());
    } else if let (Some(Part::Hub), Some(kubeconfig)) = (arguments.part, kubeconfig) {
        println!("testing on the control plane of {}", kubeconfig.display());
        variables.insert("COUNTERPART_TEST_KUBECONFIG", kubeconfig.into());
    }
    if !arguments.all {
        return Ok(variables);
    }

    variables.insert(SLOW_TESTS, "1".into());
    let mut missing = Vec::new();
    let peers = if variables.contains_key("COUNTERPART_SOAK") { components::PEERS } else { &[] };
    for component in components::ALL.iter().chain(peers) {
        // Each program runs in the folder of its package, where a relative path would name
        // something else.
        match component.find().and_then(|path| std::path::absolute(path).ok()) {
            Some(path) => _ = variables.insert(component.variable, path.into()),
            None => missing.push(component),
        }
    }

    if is_ci() {
        require_all_but(&std::env::var("COUNTERPART_OPTIONAL").unwrap_or_default(), &missing)?;
        variables.insert("COUNTERPART_REQUIRED", "1".into());
    }
    if !missing.is_empty() {
        println!("the tests that need these missing components will be skipped:{}", list(&missing));
    }
    Ok(variables)
}

fn is_ci() -> bool {
    std::env::var("CI").is_ok_and(|value| value == "true")
}

/// Fails if a component is missing whose variable is not among the words of `optional`.
fn require_all_but(optional: &str, missing: &[&Component]) -> Outcome {
    let mut required = missing.to_vec();
    required
        .retain(|component| !optional.split_whitespace().any(|name| name == component.variable));
    if required.is_empty() {
        Ok(())
    } else {
        Err(format!("these components are missing:{}", list(&required)))
    }
}

/// A line for each component, with how to get it.
fn list(components: &[&Component]) -> String {
    let lines = components
        .iter()
        .map(|Component { name, variable, needs, .. }| format!("\n  {name} ({variable}): {needs}"));
    lines.collect::<Vec<_>>().concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_optional_components_may_be_missing() {
        let component = |variable| Component { name: "it", variable, program: None, needs: "more" };
        let missing = [&component("SPECTOR"), &component("SPECTOR_TOOLS")];

        assert_eq!(require_all_but("SPECTOR_TOOLS SPECTOR", &missing), Ok(()));
        assert_eq!(
            require_all_but("SPECTOR_TOOLS", &missing).unwrap_err(),
            "these components are missing:\n  it (SPECTOR): more"
        );
    }
}
