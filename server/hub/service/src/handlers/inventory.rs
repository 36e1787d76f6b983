//! The operation of the contract `hub-inventory`. In another contract of the hub, it would break
//! the programs that implement its traits.

use super::authenticator::UserTokens;
use super::{Handlers, lacks, not_a_member, unavailable};
use crate::enablement::{Bindings, bindings_of, count_objects};
use crate::tenants::{Right, TenantName, Verdict};
use counterpart::server::{Call, Failure, Service};
use hub_inventory::operations::{CountObjectsError, CountObjectsRequest, CountObjectsResponse};
use hub_inventory::problem::{ControlPlaneUnavailable, NotAMember};
use hub_inventory::server::{Inventory, Router};
use hub_inventory::types::{KindCount, ObjectCounts};
use kube::ResourceExt;
use kube::api::ListParams;

impl Inventory for Handlers {
    async fn count_objects(
        &self,
        call: Call,
        request: CountObjectsRequest,
    ) -> Result<CountObjectsResponse, Failure<CountObjectsError>> {
        let stranger = || NotAMember::new(not_a_member().detail);
        let name = TenantName::parse(&request.org, &request.ws).ok_or_else(stranger)?;
        let verdict = self.tenants.authorize(call.caller(), &name, Right::Enter).await;
        let Verdict::Allowed(tenant) = verdict.map_err(failure)? else {
            return Err(stranger().into());
        };

        let api = bindings_of(&self.plane, &tenant.cluster);
        let list = api.list(&ListParams::default()).await.map_err(failure)?;
        let bindings = Bindings::new(list.items, &self.catalogue)
            .map_err(|loading| ControlPlaneUnavailable::new(loading.to_string()))?;
        let binding = bindings.of_provider(&request.name).map(|own| &own.binding);

        // The hub counts with its own account, so only a user who may delete the objects gets this.
        let binding_name = binding.map_or_else(|| request.name.clone(), ResourceExt::name_any);
        let right = Right::Disable { binding: &binding_name };
        if !self.tenants.allows(call.caller(), &tenant, right).await.map_err(failure)? {
            return Err(NotAMember::new(lacks(right).detail).into());
        }

        let mut items = Vec::new();
        if let Some(binding) = binding {
            let counts = count_objects(&self.plane, &tenant.cluster, binding).await;
            let counts = counts.map_err(failure)?;
            items.extend(counts.into_iter().map(|(kind, count)| KindCount { kind, count }));
        }
        Ok(CountObjectsResponse::Ok(ObjectCounts { items }))
    }
}

impl Handlers {
    pub(super) fn inventory_service(&self, authenticator: UserTokens) -> Service {
        Router { inventory: self.clone(), authenticator }.into_service()
    }
}

/// Like [`super::failure`], with the problem of this contract.
fn failure(error: kube::Error) -> Failure<CountObjectsError> {
    match unavailable(&error) {
        Some(detail) => ControlPlaneUnavailable::new(detail).into(),
        None => error.into(),
    }
}
