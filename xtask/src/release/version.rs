//! Checks the version number of a release.

use semver::Version;

use super::source::LAST_RELEASE;
use crate::workspace::{self, Outcome, git, root};

pub(super) fn check() -> Outcome {
    let manifest = workspace::output(git().args(["show", &format!("{LAST_RELEASE}:Cargo.toml")]))?;
    let released =
        manifest.lines().find_map(|line| line.strip_prefix("version = \"")?.strip_suffix('"'));
    let released =
        released.ok_or_else(|| format!("`Cargo.toml` of {LAST_RELEASE} has no version"))?;
    let changelog = std::fs::read_to_string(root().join("CHANGELOG.md"))
        .map_err(|error| format!("CHANGELOG.md: {error}"))?;
    check_step(released, env!("CARGO_PKG_VERSION"), &changelog)
}

fn check_step(released: &str, next: &str, changelog: &str) -> Outcome {
    let parse =
        |text: &str| Version::parse(text).map_err(|error| format!("version `{text}`: {error}"));
    let released = parse(released)?;
    let next = parse(next)?;
    if next <= released {
        return Err(format!(
            "the last release has the version {released}: increase it in `Cargo.toml`"
        ));
    }
    let mut headings = changelog.lines().filter_map(|line| line.strip_prefix("## "));
    if !headings.any(|heading| heading.split(' ').next() == Some(&next.to_string())) {
        return Err(format!("CHANGELOG.md has no section `## {next}`"));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_release_increases_the_version_and_has_a_section_in_the_changelog() {
        let changelog = "## 0.2.0\n## 0.1.10 (not released yet)\n## 0.1.9\n";
        let refusal = |next| check_step("0.1.9", next, changelog).unwrap_err();
        assert_eq!(check_step("0.1.9", "0.1.10", changelog), Ok(()));
        assert_eq!(check_step("0.1.9", "0.2.0", changelog), Ok(()));
        assert!(refusal("0.1.9").contains("increase it"));
        assert!(refusal("0.1.11").contains("no section"));
    }
}
