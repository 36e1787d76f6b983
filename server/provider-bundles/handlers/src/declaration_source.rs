//! Determines which declaration a request selects for a Cloud, and rejects contradictory requests.

use counterpart_store::{Cloud, Declaration, Source};
use provider_bundles::problem::InvalidCloud;
use provider_bundles::types::{
    CloudCreateRequest, CloudPatchRequest, CloudProvider, DisplayName,
    PatchCloudAuditFieldsItem as Field, ProviderBundleId, ProviderConfigApiVersion,
    ProviderPackages, Slug, VersionNumber,
};

use crate::responses::sorted;

/// The properties of a new Cloud other than its declaration.
pub(crate) struct CloudNames {
    pub(crate) display_name: DisplayName,
    pub(crate) slug: Slug,
    pub(crate) provider: CloudProvider,
}

/// The changes that a request asks for.
pub(crate) struct CloudChanges {
    pub(crate) display_name: Option<DisplayName>,
    pub(crate) source: Option<Source>,
    /// Whether the request names a bundle, which requires access to it. Selecting another version
    /// of the current bundle does not.
    pub(crate) names_bundle: bool,
    /// The properties in the request, for the audit log.
    pub(crate) fields: Vec<Field>,
}

/// Splits a request to create a Cloud. The errors cannot occur after the checks of the contract.
pub(crate) fn split_create_request(
    request: CloudCreateRequest,
) -> Result<(CloudNames, Source), InvalidCloud> {
    let CloudCreateRequest {
        display_name,
        slug,
        provider,
        provider_bundle_id,
        provider_bundle_version,
        provider_packages,
        provider_config_api_version,
    } = request;
    let source = match (
        provider_bundle_id,
        provider_bundle_version,
        provider_packages,
        provider_config_api_version,
    ) {
        (Some(bundle), version, None, None) => Source::Bundle(bundle, version),
        (None, None, Some(packages), Some(version)) => own_source(packages, version),
        (None, None, _, _) => return Err(incomplete_declaration()),
        (None, Some(_), _, _) => return Err(version_without_bundle()),
        (Some(_), _, _, _) => return Err(bundle_and_declaration()),
    };
    Ok((CloudNames { display_name, slug, provider }, source))
}

/// Interprets a patch for the Cloud that was read.
pub(crate) fn interpret_patch(
    cloud: Cloud,
    request: CloudPatchRequest,
) -> Result<CloudChanges, InvalidCloud> {
    let CloudPatchRequest {
        display_name,
        provider_bundle_id,
        provider_bundle_version,
        provider_packages,
        provider_config_api_version,
    } = request;
    let fields = [
        display_name.as_ref().map(|_| Field::DisplayName),
        provider_bundle_id.map(|_| Field::ProviderBundleId),
        provider_bundle_version.map(|_| Field::ProviderBundleVersion),
        provider_packages.as_ref().map(|_| Field::ProviderPackages),
        provider_config_api_version.as_ref().map(|_| Field::ProviderConfigApiVersion),
    ];
    let source = match (provider_packages, provider_config_api_version) {
        (None, None) => select_bundle(&cloud, provider_bundle_id, provider_bundle_version)?,
        (packages, version)
            if provider_bundle_id.is_none() && provider_bundle_version.is_none() =>
        {
            Some(own_declaration(cloud, packages, version)?)
        }
        _ => return Err(bundle_and_declaration()),
    };
    let names_bundle = provider_bundle_id.is_some();
    Ok(CloudChanges {
        display_name,
        source,
        names_bundle,
        fields: fields.into_iter().flatten().collect(),
    })
}

/// Selects a bundle, or another version of the current one.
fn select_bundle(
    cloud: &Cloud,
    bundle: Option<ProviderBundleId>,
    version: Option<VersionNumber>,
) -> Result<Option<Source>, InvalidCloud> {
    match (bundle, version) {
        (Some(bundle), version) => Ok(Some(Source::Bundle(bundle, version))),
        (None, Some(version)) => match cloud.pin {
            Some(pin) => Ok(Some(Source::Bundle(pin.bundle, Some(version)))),
            None => Err(version_without_bundle()),
        },
        (None, None) => Ok(None),
    }
}

/// Selects a declaration of its own. If the Cloud already has one, parts that are missing in the
/// request stay as they are; otherwise the request must be complete.
fn own_declaration(
    cloud: Cloud,
    packages: Option<ProviderPackages>,
    version: Option<ProviderConfigApiVersion>,
) -> Result<Source, InvalidCloud> {
    match (packages, version, cloud.pin) {
        (Some(packages), Some(version), _) => Ok(own_source(packages, version)),
        (packages, version, None) => {
            let Declaration { packages: old_packages, config_api_version: old_version } =
                cloud.declaration;
            Ok(own_source(packages.unwrap_or(old_packages), version.unwrap_or(old_version)))
        }
        (_, _, Some(_)) => Err(incomplete_declaration()),
    }
}

fn own_source(packages: ProviderPackages, config_api_version: ProviderConfigApiVersion) -> Source {
    Source::Own(Declaration { packages: sorted(packages), config_api_version })
}

fn incomplete_declaration() -> InvalidCloud {
    InvalidCloud::because(
        "a Cloud without a bundle needs both `provider_packages` and `provider_config_api_version`",
    )
}

fn version_without_bundle() -> InvalidCloud {
    InvalidCloud::because("`provider_bundle_version` has no effect on a Cloud without a bundle")
}

fn bundle_and_declaration() -> InvalidCloud {
    InvalidCloud::because(
        "a Cloud either uses a bundle or has its own `provider_packages` and \
         `provider_config_api_version`, not both",
    )
}
