//! Details about users, kinds, objects and clusters that the portal shows.

use super::{Handlers, failure};
use crate::enablement::count_objects;
use crate::tenants::{Right, TenantName};
use counterpart_hub_protocol::if_found;
use counterpart_hub_protocol::kinds::{APIExport, qualified_name};
use hub::prelude::*;
use hub::types::{Cluster, KindCount, KindList, ObjectCounts, User};
use kube::ResourceExt;

impl Portal for Handlers {
    async fn describe_user(&self, call: Call, _: DescribeUserRequest) -> DescribeUserResult {
        let caller = call.caller();
        Ok(User { name: caller.subject().to_owned(), groups: self.tenants.groups(caller) })
    }

    async fn list_kinds(&self, _: Call, request: ListKindsRequest) -> ListKindsResult {
        let ListKindsRequest { name } = request;
        let provider = self.find_provider(&name)?;

        let mut items = Vec::new();
        if let Some(declared) = &provider.entry.spec.api_export {
            let export =
                self.plane.objects::<APIExport>(&provider.cluster).get(&declared.name).await;
            let export = if_found(export).map_err(failure)?;
            let resources = export.iter().flat_map(|export| &export.spec.resources);
            items.extend(resources.map(|resource| qualified_name(&resource.group, &resource.name)));
        }
        items.sort();
        Ok(KindList { items })
    }

    async fn describe_cluster(
        &self,
        call: Call,
        request: DescribeClusterRequest,
    ) -> DescribeClusterResult {
        let DescribeClusterRequest { org, ws } = request;
        let tenant = self.authorize(&call, &TenantName::new(&org, &ws), Right::Enter).await?;
        let login = self.sign_in.kubectl_login().await;
        Ok(Cluster { id: tenant.cluster, authority: self.authority_data.clone(), login })
    }

    async fn count_objects(&self, call: Call, request: CountObjectsRequest) -> CountObjectsResult {
        let CountObjectsRequest { org, ws, name } = request;
        let tenant = self.authorize(&call, &TenantName::new(&org, &ws), Right::Enter).await?;
        let bindings = self.bindings(&tenant).await?;
        let binding = bindings.of_provider(&name).map(|own| &own.binding);

        // The hub counts with its own account, so only a user who may delete the objects gets this.
        let binding_name = binding.map_or(name, ResourceExt::name_any);
        self.require(&call, &tenant, Right::Disable { binding: &binding_name }).await?;

        let mut items = Vec::new();
        if let Some(binding) = binding {
            let counts = count_objects(&self.plane, &tenant.cluster, binding).await;
            for (kind, count) in counts.map_err(failure)? {
                items.push(KindCount { kind, count: count.map(i64::try_from).transpose()? });
            }
        }
        Ok(ObjectCounts { items })
    }
}
