//! Converts stored records to response bodies.

use counterpart::Cursor;
use counterpart_store::{Bundle, BundleCloud, Cloud, Declaration, Page, Version};
use provider_bundles::types::{
    CloudResponse, ProviderBundleCloudRef, ProviderBundleResponse, ProviderBundleVersion,
    ProviderPackages,
};

pub(crate) fn bundle(bundle: Bundle) -> ProviderBundleResponse {
    let Bundle {
        id,
        display_name,
        slug,
        provider,
        declaration,
        latest_version,
        created_at,
        updated_at,
        revision: _,
    } = bundle;
    let Declaration { packages, config_api_version } = declaration;
    ProviderBundleResponse {
        id,
        display_name,
        slug,
        provider,
        provider_packages: sorted(packages),
        provider_config_api_version: config_api_version,
        latest_version,
        created_at,
        updated_at,
    }
}

pub(crate) fn cloud(cloud: Cloud) -> CloudResponse {
    let Cloud {
        id,
        display_name,
        slug,
        provider,
        pin,
        declaration,
        created_at,
        updated_at,
        revision: _,
    } = cloud;
    let Declaration { packages, config_api_version } = declaration;
    CloudResponse {
        id,
        display_name,
        slug,
        provider,
        provider_bundle_id: pin.map(|pin| pin.bundle),
        provider_bundle_version: pin.map(|pin| pin.version),
        provider_packages: sorted(packages),
        provider_config_api_version: config_api_version,
        created_at,
        updated_at,
    }
}

pub(crate) fn version(version: Version) -> ProviderBundleVersion {
    let Version { version, declaration, created_by, created_at } = version;
    let Declaration { packages, config_api_version } = declaration;
    ProviderBundleVersion {
        version,
        provider_packages: sorted(packages),
        provider_config_api_version: config_api_version,
        created_by,
        created_at,
    }
}

pub(crate) fn bundle_cloud(row: BundleCloud) -> ProviderBundleCloudRef {
    let BundleCloud { id, slug, display_name, version } = row;
    ProviderBundleCloudRef { cloud_id: id, slug, display_name, provider_bundle_version: version }
}

/// Converts a page, and returns the cursor of the next one. The cursor is the position of the last
/// row, even if the caller may not see that row and it is removed from the response.
pub(crate) fn page<T, A, P>(
    window: Page<T>,
    position: impl Fn(&T) -> P,
    answer: impl Fn(T) -> A,
) -> (Vec<A>, Option<Cursor<P>>) {
    let Page { rows, more } = window;
    let next = rows.last().filter(|_| more).map(|row| Cursor::at(position(row)));
    (rows.into_iter().map(answer).collect(), next)
}

/// Sorts packages by source. They are stored, compared and returned in this order.
pub(crate) fn sorted(packages: ProviderPackages) -> ProviderPackages {
    if packages.get().is_sorted_by(|one, next| one.source <= next.source) {
        return packages;
    }
    let mut list = packages.get().clone();
    list.sort_by(|one, other| one.source.cmp(&other.source));
    // The constraints on the list do not depend on its order.
    ProviderPackages::new(list).unwrap_or(packages)
}
