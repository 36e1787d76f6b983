//! The parts of the repository that can be tested separately.

use std::path::Path;

use crate::workspace::root;

#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum Part {
    /// With the examples in the documentation of all crates.
    Toolkit,
    /// On the kcp program in `KCP_BIN`, else on the running kcp of `KUBECONFIG`, else on the embedded control plane.
    Hub,
    Plugin,
    ProviderBundles,
    Provisioner,
}

impl Part {
    /// Whether the package in a folder is tested with this part.
    pub(super) fn contains(self, package: &Path) -> bool {
        let folders = self.folders().iter().chain(&["tests/compatibility"]);
        folders.map(|folder| root().join(folder)).any(|folder| package.starts_with(folder))
    }

    fn folders(self) -> &'static [&'static str] {
        match self {
            Self::Toolkit => &["codegen", "examples", "tests/toolkit", "tests/support", "xtask"],
            Self::Hub => &["server/hub", "server/shared", "tests/hub"],
            Self::Plugin => &["server/plugin", "server/shared", "clients/plugin", "clients/shared", "tests/plugin"],
            Self::ProviderBundles => &[
                "server/provider-bundles",
                "server/shared",
                "clients/provider-bundles",
                "clients/shared",
                "tests/provider-bundles",
            ],
            Self::Provisioner => {
                &["server/provisioner", "server/shared", "clients/provisioner", "clients/shared", "tests/provisioner"]
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use clap::ValueEnum;

    use super::*;

    #[test]
    fn each_handwritten_package_belongs_to_a_part() {
        for package in crate::workspace::packages().unwrap() {
            let manifest = Path::new(package["manifest_path"].as_str().unwrap());
            let is_tested = Part::value_variants().iter().any(|part| part.contains(manifest));
            assert!(is_tested || manifest.starts_with(root().join("generated")), "{}", manifest.display());
        }
    }
}
