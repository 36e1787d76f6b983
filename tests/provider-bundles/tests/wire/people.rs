//! The users of the tests and their permissions.

use counterpart::server::{
    Caller, Check, Failure, RowCheck, SecurityRequirement, Unauthenticated, Unavailable,
};
use provider_bundles::gate::{self, Refusal};
use provider_bundles::problem::{AuthzUnavailable, PermissionDenied};
use provider_bundles::server::{Authenticator, Credentials};
use provider_bundles::types::{CorrelationId, DenialReason, Userset};

/// The only bundle that Grace may see.
pub(crate) const HETZNER: &str = "0198c2f4-9d31-7a55-8c10-6be2f70d9a42";

/// Ada administers the platform, Oscar audits it, Grace may see one bundle, and Eve has no
/// permissions.
#[derive(Debug, Clone, Copy)]
pub(crate) struct People;

impl Authenticator for People {
    async fn authenticate(
        &self,
        credentials: Credentials,
        demand: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        assert!(demand.scopes.is_empty(), "the contract asks for no scopes");
        let token = credentials.bearer.ok_or_else(|| Unauthenticated::new("there is no token"))?;
        match token.reveal() {
            name @ ("ada" | "oscar" | "grace" | "eve") => Ok(Caller::new("user", name)),
            name => Err(Unauthenticated::new(format!("nobody is called {name}")).into()),
        }
    }
}

/// The state of the authorization backend.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Backend {
    Up,
    /// It does not respond.
    Down,
    /// Its response has fewer decisions than there are rows.
    Forgetful,
}

/// The authorization checks of the contract.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Relations(pub(crate) Backend);

fn may(caller: &Caller, permission: &str, id: &str) -> bool {
    match caller.subject() {
        "ada" => true,
        "oscar" => permission == "observe",
        "grace" => permission == "observe" && id == HETZNER,
        _ => false,
    }
}

impl gate::Gate for Relations {
    async fn check(&self, caller: &Caller, check: Check<'_>) -> Result<(), Refusal> {
        if self.0 == Backend::Down {
            return Err(
                AuthzUnavailable::because("the authorization backend cannot be reached").into()
            );
        }
        if may(caller, check.permission, check.id) {
            return Ok(());
        }
        Err(denied(caller, check).into())
    }

    async fn check_rows(
        &self,
        caller: &Caller,
        rows: RowCheck<'_>,
    ) -> Result<Vec<bool>, Unavailable> {
        let decisions = rows.ids.iter().map(|id| may(caller, rows.permission, id));
        match self.0 {
            Backend::Up => Ok(decisions.collect()),
            Backend::Down => Err(Unavailable::new("the backend does not answer")),
            Backend::Forgetful => Ok(decisions.skip(1).collect()),
        }
    }
}

/// Callers who may see an object learn which relation they lack; all others learn nothing.
fn denied(caller: &Caller, check: Check<'_>) -> PermissionDenied {
    let (reason, path) = if may(caller, "observe", check.id) {
        let admin = "platform:plexsphere#admin".to_owned();
        let own = (check.object != "platform")
            .then(|| format!("{}:{}#bundle_admin", check.object, check.id));
        (DenialReason::InsufficientRelation, own.into_iter().chain([admin]).collect())
    } else {
        (DenialReason::OutOfScope, Vec::new())
    };
    let userset = |text: String| Userset::new(text).expect("an object and a relation");
    PermissionDenied {
        detail: format!("the caller does not hold {} on this {}", check.permission, check.object),
        reason,
        correlation_id: CorrelationId::new("01K31FX6P0V4M2Q8ZC5T9RJH7B").expect("a ULID"),
        relation_path: Some(path.into_iter().map(userset).collect()),
    }
}
