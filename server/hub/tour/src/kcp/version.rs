//! The release of a kcp program.

use counterpart_process::Failure;
use std::path::Path;
use std::process::{Command, Stdio};

/// The hub needs version `v1alpha2` of exports and bindings, and is tested with this release and
/// later ones.
const OLDEST: (u32, u32) = (0, 32);
/// The release that a build without a tag reports.
const UNTAGGED: (u32, u32) = (0, 0);

/// Returns the release of the program, unless it is no kcp or too old.
pub(crate) fn check(program: &Path) -> Result<String, Failure> {
    let output = Command::new(program).arg("--version").stdin(Stdio::null()).output();
    let output = output.map_err(|error| Failure::in_file(program, &error))?;
    let text = String::from_utf8_lossy(&output.stdout);
    accept(&text)
        .map(str::to_owned)
        .map_err(|reason| Failure::new(format!("`{}` {reason}", program.display())))
}

/// Reads a line such as `kcp version v1.36.0+kcp-v0.32.3`, whose first version is that of
/// Kubernetes.
fn accept(output: &str) -> Result<&str, String> {
    let version = output
        .trim()
        .strip_prefix("kcp version ")
        .ok_or("is not kcp: unexpected output from `--version`")?;
    let release = version.split_once("+kcp-").map_or(version, |(_, release)| release);
    match major_and_minor(release) {
        Some(numbers) if numbers != UNTAGGED && numbers < OLDEST => {
            Err(format!("is kcp {release}, but the hub needs {}.{} or later", OLDEST.0, OLDEST.1))
        }
        _ => Ok(release),
    }
}

fn major_and_minor(release: &str) -> Option<(u32, u32)> {
    let mut numbers = release.strip_prefix('v')?.split('.');
    Some((numbers.next()?.parse().ok()?, numbers.next()?.parse().ok()?))
}

#[cfg(test)]
mod tests {
    use super::accept;

    #[test]
    fn old_releases_and_other_programs_are_refused() {
        for (output, expected) in [
            ("kcp version v1.36.0+kcp-v0.32.3\n", Ok("v0.32.3")),
            ("kcp version v1.40.0+kcp-v1.0.0-rc.1\n", Ok("v1.0.0-rc.1")),
            ("kcp version v1.36.0+kcp-v0.0.0-1a2b3c\n", Ok("v0.0.0-1a2b3c")),
            (
                "kcp version v1.31.0+kcp-v0.26.0\n",
                Err("is kcp v0.26.0, but the hub needs 0.32 or later"),
            ),
            (
                "kcp version v1.24.3+kcp-v0.9.1\n",
                Err("is kcp v0.9.1, but the hub needs 0.32 or later"),
            ),
            ("etcd Version: 3.5.0\n", Err("is not kcp: unexpected output from `--version`")),
        ] {
            assert_eq!(accept(output), expected.map_err(str::to_owned));
        }
    }
}
