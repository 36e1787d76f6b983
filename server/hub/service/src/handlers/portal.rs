//! The operations of the contract `hub-portal`. In `hub-v2`, they would break the programs that
//! implement its traits.

use super::authenticator::UserTokens;
use super::{Handlers, not_a_member, provider_not_found, unavailable};
use crate::tenants::{Right, TenantName, Verdict};
use counterpart::server::{Call, Failure, Service};
use counterpart_hub_protocol::if_found;
use counterpart_hub_protocol::kinds::{APIExport, qualified_name};
use hub_portal::operations::{
    DescribeClusterError, DescribeClusterRequest, DescribeClusterResponse, DescribeUserError,
    DescribeUserRequest, DescribeUserResponse, ListKindsError, ListKindsRequest, ListKindsResponse,
};
use hub_portal::problem::{ControlPlaneUnavailable, NotAMember, ProviderNotFound};
use hub_portal::server::{Portal, Router};
use hub_portal::types::{Cluster, KindList, User};

impl Portal for Handlers {
    async fn describe_user(
        &self,
        call: Call,
        _: DescribeUserRequest,
    ) -> Result<DescribeUserResponse, Failure<DescribeUserError>> {
        let caller = call.caller();
        Ok(DescribeUserResponse::Ok(User {
            name: caller.subject().to_owned(),
            groups: self.tenants.groups(caller),
        }))
    }

    async fn list_kinds(
        &self,
        _: Call,
        request: ListKindsRequest,
    ) -> Result<ListKindsResponse, Failure<ListKindsError>> {
        let found = self.catalogue.find(&request.name);
        let found = found.map_err(|loading| ControlPlaneUnavailable::new(loading.to_string()))?;
        let provider = found.ok_or_else(|| ProviderNotFound::new(provider_not_found().detail))?;
        let mut items = Vec::new();
        if let Some(declared) = &provider.entry.spec.api_export {
            let export =
                self.plane.objects::<APIExport>(&provider.cluster).get(&declared.name).await;
            let export = if_found(export).map_err(failure::<ListKindsError>)?;
            let resources = export.iter().flat_map(|export| &export.spec.resources);
            items.extend(resources.map(|resource| qualified_name(&resource.group, &resource.name)));
        }
        items.sort();
        Ok(ListKindsResponse::Ok(KindList { items }))
    }

    async fn describe_cluster(
        &self,
        call: Call,
        request: DescribeClusterRequest,
    ) -> Result<DescribeClusterResponse, Failure<DescribeClusterError>> {
        let stranger = || NotAMember::new(not_a_member().detail);
        let name = TenantName::parse(&request.org, &request.ws).ok_or_else(stranger)?;
        let verdict = self.tenants.authorize(call.caller(), &name, Right::Enter).await;
        let Verdict::Allowed(tenant) = verdict.map_err(failure::<DescribeClusterError>)? else {
            return Err(stranger().into());
        };
        let login = self.sign_in.kubectl_login().await;
        Ok(DescribeClusterResponse::Ok(Cluster {
            id: tenant.cluster,
            authority: self.authority_data.clone(),
            login,
        }))
    }
}

impl Handlers {
    pub(super) fn portal_service(&self, authenticator: UserTokens) -> Service {
        Router { portal: self.clone(), authenticator }.into_service()
    }
}

/// Like [`super::failure`], with the problem of this contract.
fn failure<E: From<ControlPlaneUnavailable>>(error: kube::Error) -> Failure<E> {
    match unavailable(&error) {
        Some(detail) => Failure::Problem(ControlPlaneUnavailable::new(detail).into()),
        None => error.into(),
    }
}
