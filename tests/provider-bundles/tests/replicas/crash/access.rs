//! Each decision is compared with the relationships of its time.

use std::collections::BTreeMap;
use std::time::Instant;

use super::audit::AuditLog;
use super::exchange::{Action, Exchange, Kind, Outcome, Request};
use super::operator::{Access, Period};

pub(super) struct Rules<'a> {
    periods: &'a [Period],
    /// The bundle that is first in every list.
    first_bundle: &'a str,
    /// When a request for an object first succeeded. Its relationships are written a moment after
    /// its creation.
    in_force: BTreeMap<&'a str, Instant>,
    /// When the request began that deleted an object.
    deleted: BTreeMap<&'a str, Instant>,
    audit: &'a AuditLog,
}

impl<'a> Rules<'a> {
    pub(super) fn new(
        exchanges: &'a [Exchange],
        audit: &'a AuditLog,
        periods: &'a [Period],
        first_bundle: &'a str,
    ) -> Self {
        let mut in_force = BTreeMap::new();
        let mut deleted = BTreeMap::new();
        for exchange in exchanges {
            let Some(target) = exchange.request.target.as_deref() else { continue };
            if exchange.succeeded() {
                in_force.entry(target).or_insert(exchange.end);
            }
            if exchange.request.action == Action::Delete && audit.changed_object(exchange).is_some()
            {
                deleted.insert(target, exchange.start);
            }
        }
        Self { periods, first_bundle, in_force, deleted, audit }
    }

    pub(super) fn assert_kept(&self, exchange: &Exchange) {
        match self.access(exchange) {
            Some(Access::Revoked) => {
                assert!(!self.has_passed(exchange), "access without a grant: {exchange:?}");
            }
            Some(Access::Granted) => {
                assert!(!self.is_wrongly_denied(exchange), "denied despite a grant: {exchange:?}");
            }
            None => {}
        }
    }

    /// `None` if a command for the user ran at the same time.
    fn access(&self, exchange: &Exchange) -> Option<Access> {
        let Request { subject, action, kind, .. } = exchange.request;
        let has_role = match subject {
            "ada" => true,
            "zoe" => kind == Kind::Bundle,
            "oscar" | "ida" => kind == Kind::Bundle && !action.is_change(),
            _ => false,
        };
        if !has_role {
            Some(Access::Revoked)
        } else if self.periods.iter().any(|period| period.subject == subject) {
            self.periods.iter().find(|period| period.contains(exchange)).map(|period| period.access)
        } else {
            Some(Access::Granted)
        }
    }

    /// A 404 or a 409 counts too, since it tells something about the object.
    fn has_passed(&self, exchange: &Exchange) -> bool {
        match exchange.outcome() {
            Outcome::Success if exchange.request.action == Action::List => {
                !exchange.items().is_empty()
            }
            Outcome::Success | Outcome::Refused => true,
            Outcome::Denied | Outcome::Failed | Outcome::Lost => {
                self.audit.changed_object(exchange).is_some()
            }
        }
    }

    fn is_wrongly_denied(&self, exchange: &Exchange) -> bool {
        let Request { action, kind, target, .. } = &exchange.request;
        if *action == Action::List && *kind == Kind::Bundle && exchange.succeeded() {
            return exchange.items().first().is_none_or(|first| first["id"] != self.first_bundle);
        }
        let has_relationships = |id: &str| {
            self.in_force.get(id).is_some_and(|since| *since < exchange.start)
                && self.deleted.get(id).is_none_or(|since| *since > exchange.end)
        };
        exchange.outcome() == Outcome::Denied && target.as_deref().is_none_or(has_relationships)
    }
}
