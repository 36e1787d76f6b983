//! Authorization checks of the contract, decided by a relationship checker.
//!
//! Callers must not find out whether an object exists that they have no access to. Therefore a
//! check for an unknown object takes the same steps, and gets the same response, as one for an
//! existing object.

use std::sync::Arc;

use counterpart::Invalid;
use counterpart::server::{Caller, Check, RowCheck, Unavailable};
use counterpart_relationships::{
    CheckError, Checker, Decision, Object, SharedGraph, Subject, SyntaxError, grants,
};
use provider_bundles::gate::{Gate, Refusal};
use provider_bundles::problem::{AuthzUnavailable, PermissionDenied};
use provider_bundles::types::{DenialReason, Userset};

use crate::ids;
use crate::names::{BUNDLE, OBSERVE, PLATFORM, READ};

/// A checker that can also explain what would grant a permission.
pub trait Explainer: Checker {
    /// The relations that would grant the permission on the object, as `type:id#relation`.
    fn explain(&self, object: &Object, permission: &str) -> Vec<String>;

    /// Like [`explain`](Self::explain), for a checker that has to ask another system. The service
    /// calls this one.
    fn look_up_grants(
        &self,
        object: &Object,
        permission: &str,
    ) -> impl Future<Output = Result<Vec<String>, CheckError>> + Send {
        std::future::ready(Ok(self.explain(object, permission)))
    }
}

impl Explainer for SharedGraph {
    fn explain(&self, object: &Object, permission: &str) -> Vec<String> {
        grants(&self.read(), object, permission).unwrap_or_else(|error| {
            tracing::error!(%error, "cannot explain a denied permission");
            Vec::new()
        })
    }
}

/// The contract's [`Gate`], backed by a checker. Clones share it.
#[derive(Debug)]
pub struct Authorizer<C> {
    checker: Arc<C>,
}

impl<C> Clone for Authorizer<C> {
    fn clone(&self) -> Self {
        Self { checker: self.checker.clone() }
    }
}

struct Access {
    subject: Subject,
    object: Object,
}

impl Access {
    fn new(caller: &Caller, object: &str, id: &str) -> Result<Self, SyntaxError> {
        Ok(Self { subject: subject(caller)?, object: Object::new(object, id)? })
    }
}

impl<C: Explainer> Authorizer<C> {
    pub fn new(checker: Arc<C>) -> Self {
        Self { checker }
    }

    /// Checks that a caller may observe the bundle that a request refers to.
    pub(crate) async fn check_bundle(&self, caller: &Caller, id: &str) -> Result<(), Refusal> {
        self.decide(caller, BUNDLE, id, OBSERVE).await
    }

    async fn decide(
        &self,
        caller: &Caller,
        object: &str,
        id: &str,
        permission: &str,
    ) -> Result<(), Refusal> {
        let access = Access::new(caller, object, id).map_err(|error| unavailable(&error))?;
        if self.holds(&access, permission).await? {
            return Ok(());
        }
        let observes = match weaker_than(object, permission) {
            Some(weaker) => self.holds(&access, weaker).await?,
            None => false,
        };
        let path = if observes {
            self.checker
                .look_up_grants(&access.object, permission)
                .await
                .map_err(|error| unavailable(&error))?
        } else {
            Vec::new()
        };
        Err(denial(object, permission, observes, path)
            .map_or_else(|invalid| unavailable(&invalid), Refusal::from))
    }

    async fn holds(&self, access: &Access, permission: &str) -> Result<bool, Refusal> {
        let Access { subject, object } = access;
        let decision = self
            .checker
            .check(subject, object, permission)
            .await
            .map_err(|error| unavailable(&error))?;
        Ok(is_held(decision, object, permission))
    }
}

impl<C: Explainer> Gate for Authorizer<C> {
    async fn check(&self, caller: &Caller, check: Check<'_>) -> Result<(), Refusal> {
        let Check { object, id, permission, operation: _ } = check;
        self.decide(caller, object, id, permission).await
    }

    async fn check_rows(
        &self,
        caller: &Caller,
        rows: RowCheck<'_>,
    ) -> Result<Vec<bool>, Unavailable> {
        let RowCheck { object, ids, permission, operation: _ } = rows;
        let failed = |error: &dyn std::error::Error| Unavailable::new(error.to_string());
        let subject = subject(caller).map_err(|error| failed(&error))?;
        let objects: Result<Vec<_>, _> = ids.iter().map(|id| Object::new(object, id)).collect();
        let objects = objects.map_err(|error| failed(&error))?;
        let decisions = self.checker.check_bulk(&subject, &objects, permission).await;
        let decisions = decisions.map_err(|error| failed(&error))?;
        Ok(decisions
            .iter()
            .zip(&objects)
            .map(|(decision, object)| is_held(*decision, object, permission))
            .collect())
    }
}

fn subject(caller: &Caller) -> Result<Subject, SyntaxError> {
    Subject::new(caller.kind(), caller.subject())
}

/// The permission that allows a caller to learn why a stronger one was denied. `None` if there is
/// no weaker one.
fn weaker_than(object: &str, permission: &str) -> Option<&'static str> {
    let weaker = if object == PLATFORM { READ } else { OBSERVE };
    (permission != weaker).then_some(weaker)
}

/// Treats an undecided check as denied, and logs it, since the operator has to repair the
/// relationships.
fn is_held(decision: Decision, object: &Object, permission: &str) -> bool {
    match decision {
        Decision::Held => true,
        Decision::NotHeld => false,
        Decision::TooDeep => {
            tracing::warn!(%object, permission, "denied because relationships are nested too deeply or form a cycle");
            false
        }
    }
}

fn denial(
    object: &str,
    permission: &str,
    observes: bool,
    path: Vec<String>,
) -> Result<PermissionDenied, Invalid> {
    let reason =
        if observes { DenialReason::InsufficientRelation } else { DenialReason::OutOfScope };
    Ok(PermissionDenied {
        detail: format!("the caller does not have the permission `{permission}` on this {object}"),
        reason,
        correlation_id: ids::correlation_id()?,
        relation_path: Some(
            path.into_iter().filter_map(|userset| Userset::new(userset).ok()).collect(),
        ),
    })
}

fn unavailable(reason: &dyn std::fmt::Display) -> Refusal {
    tracing::error!(%reason, "an authorization check failed");
    AuthzUnavailable::because("the authorization service is unavailable; try again later").into()
}
