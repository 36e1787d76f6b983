//! The authorization check of the test contract, written like generated code.

use super::problem;
use counterpart::permissions;
use counterpart::problems;
use counterpart::server::{Caller, Check, RowCheck, Unavailable};

permissions! {
    pub mod pet = "pet" {
        Manage = "manage",
        Observe = "observe",
    }
}

problems! {
    pub enum Refusal by "code" {
        403 "permission_denied" Denied(problem::Permission),
        503 "authz_unavailable" Unavailable(problem::AuthzUnavailable),
    }
}

pub trait Gate: Send + Sync + 'static {
    fn check(
        &self,
        caller: &Caller,
        check: Check<'_>,
    ) -> impl Future<Output = Result<(), Refusal>> + Send;

    fn check_rows(
        &self,
        caller: &Caller,
        rows: RowCheck<'_>,
    ) -> impl Future<Output = Result<Vec<bool>, Unavailable>> + Send;
}
