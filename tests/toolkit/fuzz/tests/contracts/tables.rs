//! All named types of two contracts.
//!
//! The plugin contract is missing because its messages are Protocol Buffers, which have no JSON
//! form here.

use counterpart_fuzz::{Document, Type, types};

#[derive(Debug, Clone, Copy)]
pub(crate) struct Contract {
    pub(crate) name: &'static str,
    pub(crate) types: fn() -> &'static [Type],
}

pub(crate) const PROVIDER_BUNDLES: Contract =
    Contract { name: "provider-bundles", types: bundle_types };
pub(crate) const PROVISIONER: Contract = Contract { name: "provisioner", types: provisioner_types };

fn bundle_types() -> &'static [Type] {
    types!(provider_bundles::types {
        ProviderBundleId,
        CloudId,
        CursorSchema = "Cursor",
        Slug,
        DisplayName,
        CloudProvider,
        PackageSource,
        PackageVersion,
        ProviderConfigApiVersion,
        VersionNumber,
        Timestamp,
        Publisher,
        Subject,
        Problem,
        PermissionDenied,
        DenialReason,
        CorrelationId,
        Userset,
        CloudProviderPackage,
        ProviderPackages,
        ProviderBundleCreateRequest,
        ProviderBundlePatchRequest,
        ProviderBundleResponse,
        ProviderBundleList,
        ProviderBundleCloudRef,
        ProviderBundleCloudList,
        ProviderBundleVersion,
        ProviderBundleVersionList,
        CloudCreateRequest,
        CloudPatchRequest,
        CloudResponse,
        CloudList,
        ProviderBundleCreated,
        ProviderBundleUpdated,
        ProviderBundleDeleted,
        CloudCreated,
        CloudUpdated,
        CloudDeleted
    })
}

fn provisioner_types() -> &'static [Type] {
    types!(provisioner::types {
        ApplicationId,
        OperationId,
        Name,
        Description,
        Kind,
        Action,
        WorkOutcome,
        OperationState,
        ResourceState,
        ChangeSet,
        Change,
        InspectRequest,
        InspectResource,
        Outcome,
        Results,
        ResultSchema = "Result",
        Accepted,
        OperationOutcome,
        InspectOutcome,
        InspectResult,
        MalformedChangeSet,
        MalformedInspectRequest,
        Violations
    })
}

#[test]
fn every_schema_is_tested() {
    for contract in [PROVIDER_BUNDLES, PROVISIONER] {
        let document = Document::of_contract(contract.name);
        let listed: Vec<&str> = (contract.types)().iter().map(|one| one.schema).collect();
        let missing: Vec<&str> =
            document.schemas().into_iter().filter(|name| !listed.contains(name)).collect();
        assert!(
            missing.is_empty() && listed.len() == document.schemas().len(),
            "{}: {missing:?}",
            contract.name
        );
    }
}
