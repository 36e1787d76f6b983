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

macro_rules! bundle_types {
    ($($module:ident)::+) => { types!($($module)::+ {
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
    }) };
}

macro_rules! provisioner_types {
    ($($module:ident)::+) => { types!($($module)::+ {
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
    }) };
}

pub(crate) const PROVIDER_BUNDLES: Contract =
    Contract { name: "provider-bundles", types: || bundle_types!(present::bundles::types) };
pub(crate) const PROVISIONER: Contract =
    Contract { name: "provisioner", types: || provisioner_types!(present::provisioner::types) };

/// The same contracts in their published crates, which have an earlier interface.
pub(crate) const RELEASED: [Contract; 2] = [
    Contract { types: || bundle_types!(provider_bundles::types), ..PROVIDER_BUNDLES },
    Contract { types: || provisioner_types!(provisioner::types), ..PROVISIONER },
];

/// The code of `build.rs`.
#[allow(dead_code, unused_imports, unreachable_pub, reason = "only the types are used")]
#[allow(clippy::struct_field_names, clippy::wildcard_imports, reason = "generated code")]
mod present {
    pub(super) mod bundles {
        include!(concat!(env!("OUT_DIR"), "/provider-bundles/mod.rs"));
    }

    pub(super) mod provisioner {
        include!(concat!(env!("OUT_DIR"), "/provisioner/mod.rs"));
    }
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
