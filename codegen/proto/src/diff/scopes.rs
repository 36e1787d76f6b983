//! The packages and methods that a change reaches, by which a policy can exempt it.

use std::collections::BTreeSet;

use counterpart_check::verdict::{Change, Scope};
use prost_reflect::DescriptorPool;

/// Gives each change its own package, and the packages of the methods that use the changed part. So a change in an
/// experimental package is not exempt if a stable service sends its messages.
pub(super) fn assign(changes: &mut [Change], pools: [&DescriptorPool; 2]) {
    let packages: BTreeSet<String> =
        pools.iter().flat_map(|pool| pool.files()).map(|file| file.package_name().to_owned()).collect();
    let package_of = |name: &str| {
        let mut prefixes = std::iter::successors(Some(name), |name| Some(name.rsplit_once('.')?.0));
        prefixes.find(|prefix| packages.contains(*prefix)).map(str::to_owned)
    };
    for change in changes {
        let file = pools.iter().find_map(|pool| pool.get_file_by_name(&change.place));
        let own = file.map(|file| file.package_name().to_owned()).or_else(|| package_of(&change.place));
        for method in &change.operations {
            let scope = |package| Scope { path: Some(format!("/{method}")), package, sunset: None };
            let package = package_of(method);
            change.scopes.extend(own.clone().filter(|_| own != package).map(Some).map(scope));
            change.scopes.push(scope(package));
        }
        if change.operations.is_empty() {
            change.scopes.push(Scope { package: own, ..Scope::default() });
        }
    }
}
