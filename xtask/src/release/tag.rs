//! The products that have versions of their own, and the tags that release them.

use semver::{Version, VersionReq};
use serde_json::Value;

use crate::workspace::Outcome;

#[derive(Debug)]
pub(super) struct Product {
    /// What precedes the version in a tag.
    prefix: &'static str,
    /// Selects the jobs of the release workflow.
    pub(super) kind: &'static str,
    pub(super) package: &'static str,
    pub(super) program: Option<&'static str>,
}

pub(super) const TOOLKIT: Product = Product {
    prefix: "v",
    kind: "toolkit",
    package: "counterpart-cli",
    program: Some("counterpart"),
};
const HOST: Product = Product::with_program("plugin-host-v", "host", "counterpart-plugins");
const SDK: Product = Product {
    prefix: "plugin-sdk-v",
    kind: "sdk",
    package: "counterpart-plugin-sdk",
    program: None,
};

static PRODUCTS: [Product; 5] = [
    TOOLKIT,
    HOST,
    SDK,
    Product::with_program("provider-local-v", "provider", "counterpart-plugin-local"),
    Product::with_program("provider-tofu-v", "provider", "counterpart-provider-tofu"),
];

/// It tells providers the version of the host.
const LAUNCHER: &str = "counterpart-plugin-launcher";

#[derive(Debug)]
pub(super) struct Release {
    pub(super) product: &'static Product,
    pub(super) version: String,
}

impl Product {
    const fn with_program(prefix: &'static str, kind: &'static str, package: &'static str) -> Self {
        Self { prefix, kind, package, program: Some(package) }
    }
}

impl Release {
    /// Refuses a tag that differs from the manifests. `packages` is from `cargo metadata`.
    pub(super) fn of_tag(tag: &str, packages: &[Value]) -> Outcome<Self> {
        let found =
            PRODUCTS.iter().find_map(|product| Some((product, tag.strip_prefix(product.prefix)?)));
        let (product, version) = found.ok_or_else(|| {
            let prefixes: Vec<&str> = PRODUCTS.iter().map(|product| product.prefix).collect();
            format!("the tag `{tag}` begins with none of `{}`", prefixes.join("`, `"))
        })?;
        let launcher = (product.package == HOST.package).then_some(LAUNCHER);
        for package in std::iter::once(product.package).chain(launcher) {
            let declared = version_of(package, packages)?;
            if declared != version {
                return Err(format!(
                    "the tag `{tag}` differs from the manifest of {package}, which has {declared}"
                ));
            }
        }
        if product.package == TOOLKIT.package {
            check_template(version, version_of(SDK.package, packages)?)?;
        }
        Ok(Self { product, version: version.to_owned() })
    }
}

fn version_of<'p>(name: &str, packages: &'p [Value]) -> Outcome<&'p str> {
    let package = packages.iter().find(|package| package["name"] == name);
    package
        .and_then(|package| package["version"].as_str())
        .ok_or_else(|| format!("the workspace has no package {name}"))
}

/// `counterpart new --template plugin` requires the SDK in the version of the command, or a later
/// one.
fn check_template(toolkit: &str, sdk: &str) -> Outcome {
    let both = VersionReq::parse(toolkit).ok().zip(Version::parse(sdk).ok());
    if both.is_some_and(|(required, sdk)| required.matches(&sdk)) {
        return Ok(());
    }
    Err(format!(
        "new plugin projects would require {} {toolkit}, but its manifest has {sdk}",
        SDK.package
    ))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_tag_has_the_version_of_its_own_product() {
        let versions = [
            (TOOLKIT.package, "0.1.4"),
            (SDK.package, "0.1.3"),
            (HOST.package, "0.2.0"),
            (LAUNCHER, "0.1.9"),
        ];
        let packages = versions.map(|(name, version)| json!({ "name": name, "version": version }));
        assert_eq!(Release::of_tag("plugin-sdk-v0.1.3", &packages).unwrap().product.kind, "sdk");
        for (tag, expected) in [
            ("plugin-sdk-v0.1.4", "manifest of counterpart-plugin-sdk, which has 0.1.3"),
            ("plugin-host-v0.2.0", "manifest of counterpart-plugin-launcher, which has 0.1.9"),
            ("v0.1.4", "would require counterpart-plugin-sdk 0.1.4"),
            ("provider-aws-v1.0.0", "begins with none of"),
        ] {
            let problem = Release::of_tag(tag, &packages).unwrap_err();
            assert!(problem.contains(expected), "{problem}");
        }
    }

    #[test]
    fn each_product_of_the_workspace_can_be_released() {
        let packages = crate::workspace::packages().unwrap();
        for product in &PRODUCTS {
            let tag =
                format!("{}{}", product.prefix, version_of(product.package, &packages).unwrap());
            assert_eq!(Release::of_tag(&tag, &packages).unwrap().product.package, product.package);
            let package =
                packages.iter().find(|package| package["name"] == product.package).unwrap();
            let targets = package["targets"].as_array().unwrap();
            assert!(
                product
                    .program
                    .is_none_or(|name| targets.iter().any(|target| target["name"] == name)),
                "{tag}"
            );
        }
    }
}
