//! `cargo xtask tidy`: rules of this repository that neither the compiler nor clippy knows.

pub(crate) mod build_script;
mod edges;
mod files;
mod layers;
mod matches;
mod packages;
mod paths;
mod quick_tests;

use crate::workspace::Outcome;

/// `cargo xtask tidy`
pub(crate) fn run() -> Outcome {
    let packages = packages::all()?;
    let mut findings = edges::check(&packages);
    findings.extend(packages::check_counts(packages.iter().map(|package| package.folder.as_str())));
    findings.extend(build_script::check(&build_script::crates()?));
    findings.extend(quick_tests::check(&quick_tests::crates()?));
    findings.extend(files::check());
    findings.extend(paths::check()?);
    findings.extend(layers::check());
    findings.extend(matches::check());
    if findings.is_empty() {
        println!("tidy: no findings");
        return Ok(());
    }
    Err(format!("{}\ntidy: {} findings", findings.join("\n"), findings.len()))
}
