//! Logs who has enabled or disabled a provider.
//!
//! The hub writes bindings with its own account, so the audit log of the control plane cannot name
//! the user.

use counterpart::server::Call;
use counterpart_hub_protocol::kinds::{BindingClaim, ClaimState, qualified_name};
use counterpart_hub_protocol::token::Tenant;

/// What the hub does to the binding of a provider.
#[derive(Debug, Clone, Copy)]
pub(super) enum Change<'a> {
    Enable(&'a [BindingClaim]),
    DecideClaims(&'a [BindingClaim]),
    /// The removal of a new binding that has a naming conflict.
    Withdraw,
    Disable,
}

/// One change that the hub makes for a user.
#[derive(Clone, Copy)]
pub(super) struct ChangeRecord<'a> {
    pub(super) call: &'a Call,
    pub(super) tenant: &'a Tenant,
    pub(super) provider: &'a str,
    pub(super) change: Change<'a>,
}

impl ChangeRecord<'_> {
    /// Runs the request to the control plane, and logs one line unless it is refused.
    pub(super) async fn around<T>(
        self,
        request: impl Future<Output = Result<T, kube::Error>>,
    ) -> Result<T, kube::Error> {
        let mut line = PendingLine { record: self, outcome: Some("unknown") };
        let result = request.await;
        match &result {
            Ok(_) => line.outcome = Some("done"),
            Err(kube::Error::Api(status)) if (400..500).contains(&status.code) => {
                line.outcome = None;
            }
            // The control plane may have made the change before the failure.
            Err(_) => {}
        }
        drop(line);
        result
    }
}

/// Is written when it is dropped. A caller who disconnects cancels the handler, but not the change,
/// and must not get out of the log that way.
struct PendingLine<'a> {
    record: ChangeRecord<'a>,
    /// `None` if nothing has changed.
    outcome: Option<&'static str>,
}

impl Drop for PendingLine<'_> {
    fn drop(&mut self) {
        let Some(outcome) = self.outcome else { return };
        let ChangeRecord { call, tenant, provider, change } = self.record;
        let (change, claims) = match change {
            Change::Enable(claims) => ("enable", Some(claims)),
            Change::DecideClaims(claims) => ("decide_claims", Some(claims)),
            Change::Withdraw => ("withdraw", None),
            Change::Disable => ("disable", None),
        };
        tracing::info!(
            change,
            outcome,
            user = call.caller().subject(),
            org = tenant.org,
            workspace = tenant.workspace,
            provider,
            accepted_claims = claims.map(accepted_kinds),
            request_id = call.request_id(),
            "a user changes a provider"
        );
    }
}

fn accepted_kinds(claims: &[BindingClaim]) -> String {
    let accepted = claims.iter().filter(|claim| claim.state == ClaimState::Accepted);
    let kinds: Vec<_> =
        accepted.map(|claim| qualified_name(&claim.group, &claim.resource)).collect();
    kinds.join(",")
}
