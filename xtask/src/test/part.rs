//! The parts of the repository that can be tested separately.

use std::path::Path;

use clap::ValueEnum;

use crate::workspace::root;

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum Part {
    /// With the examples in documentation. Without `--all`, no system is built.
    Toolkit,
    /// On the kcp program in `KCP_BIN`, else on the running kcp of `KUBECONFIG`, else on the
    /// embedded control plane.
    Hub,
    Plugin,
    ProviderBundles,
    Provisioner,
}

impl Part {
    /// Whether a file, or the package in a folder, is tested with this part. The folders of a
    /// system have its name.
    pub(super) fn contains(self, path: &Path) -> bool {
        if is_compatibility(path) {
            return true;
        }

        let (Ok(path), Some(own)) = (path.strip_prefix(root()), self.to_possible_value()) else {
            return false;
        };
        let mut names = path.iter().filter_map(|name| name.to_str());
        match (names.next().unwrap_or_default(), names.next().unwrap_or_default()) {
            ("codegen" | "examples" | "xtask", _) | ("tests", "support") => self == Self::Toolkit,
            (side @ ("server" | "clients"), "shared") => {
                root().join(side).join(own.get_name()).is_dir()
            }
            ("server" | "clients" | "tests", name) => name == own.get_name(),
            _ => false,
        }
    }
}

/// Whether a file belongs to the tests of the releases' stored data.
pub(super) fn is_compatibility(path: &Path) -> bool {
    path.starts_with(root().join("tests/compatibility"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_handwritten_package_belongs_to_a_part() {
        for package in crate::workspace::packages().unwrap() {
            let manifest = Path::new(package["manifest_path"].as_str().unwrap());
            let is_tested = Part::value_variants().iter().any(|part| part.contains(manifest));
            assert!(
                is_tested || manifest.starts_with(root().join("generated")),
                "{}",
                manifest.display()
            );
        }
    }
}
