//! Verdicts on the facts and parts of operations, and of the document outside them.

use counterpart_model::Status;

use super::super::graph::{Node, NodeId, Role};
use super::super::topic::Topic;
use super::super::words::{Difference, Verb};
use super::case::{Case, Ruling};
use super::rules;
use crate::verdict::Breaks;

impl Case<'_> {
    pub(super) fn operation_fact(&self, fact: &Difference) -> Option<Ruling> {
        let rule = match (&fact.topic, fact.verb) {
            (_, Verb::Added) if self.new.role == Role::Scheme => &rules::SCHEME_EXTENDED,
            _ if self.new.role == Role::Scheme => &rules::SCHEME_CHANGED,
            (Topic::Nullable, _) => return self.value_fact(fact),
            (Topic::Method | Topic::Path | Topic::FixedQuery, _) => &rules::ROUTE_CHANGED,
            (Topic::OperationId, _) => return Some(self.renaming(&rules::OPERATION_RENAMED)),
            (Topic::Server, Verb::Added) if self.keeps_base_url() => &rules::SERVER_ADDED,
            (Topic::Server, verb) => {
                // The client has a constant for each server of an operation.
                let loses_constant = self.old.role != Role::Document && verb != Verb::Added;
                let ruling = Ruling::new(&rules::SERVER_CHANGED);
                return Some(ruling.also(Breaks::RUST_NAMES, loses_constant));
            }
            (Topic::Callback, Verb::Added) => &rules::WEBHOOK_ADDED,
            (Topic::Callback, Verb::Removed) => &rules::WEBHOOK_REMOVED,
            (Topic::Callback, Verb::Changed) => &rules::WEBHOOK_URL_CHANGED,
            (Topic::Authentication, _) => return Some(self.security(fact.verb)),
            (Topic::BodyLimit, _) => match (self.old.data.body_limit, self.new.data.body_limit) {
                (Some(old), Some(new)) if new > old => &rules::BODY_LIMIT_INCREASED,
                _ => &rules::BODY_LIMIT_DECREASED,
            },
            (Topic::Handler | Topic::LimitChecker, _) => &rules::POLICY_CHANGED,
            (Topic::OrderOfChecks | Topic::OrderOfParameters | Topic::OrderOfRejections, _) => {
                &rules::REFUSAL_CHANGED
            }
            (Topic::Refusal(_), verb) => {
                let had_code =
                    verb == Verb::Changed && self.old.data.coded_refusals.contains(&fact.topic);
                return Some(Ruling::new(&rules::REFUSAL_CHANGED).also(Breaks::CALLERS, had_code));
            }
            (Topic::Permission | Topic::ItemPermission | Topic::Rejection(_), verb) => {
                if verb == Verb::Removed {
                    &rules::ACCESS_RELAXED
                } else {
                    &rules::ACCESS_TIGHTENED
                }
            }
            _ => &rules::PROTOCOL_CHANGED,
        };
        Some(Ruling::new(rule))
    }

    /// Judges a part that was added to an operation or removed from it.
    pub(super) fn operation_part(&self, id: NodeId, verb: Verb) -> Option<Ruling> {
        let node = self.node(id);
        let is_added = verb == Verb::Added;
        let is_required = node.has(Topic::Required);
        Some(match node.role {
            // The operations that use the scheme have a change of their security.
            Role::Scheme => return None,
            Role::Body if node.has(Topic::Fingerprint) => Ruling::new(&rules::NOT_JUDGED),
            // The receiver of a webhook may rely on anything that was sent.
            Role::Parameter(..) if !is_added => Ruling::new(&rules::PARAMETER_REMOVED),
            Role::Body if !is_added => Ruling::new(&rules::BODY_REMOVED),
            Role::Parameter(..) | Role::Body => {
                let rule = match (node.role == Role::Body, is_required) {
                    (false, false) => &rules::PARAMETER_ADDED,
                    (false, true) => &rules::REQUIRED_PARAMETER_ADDED,
                    (true, false) => &rules::BODY_ADDED,
                    (true, true) => &rules::REQUIRED_BODY_ADDED,
                };
                let like = if is_required {
                    &rules::REQUIRED_PROPERTY_ADDED
                } else {
                    &rules::PROPERTY_ADDED
                };
                Ruling { rule, ..self.plain_pair(like) }
            }
            Role::Response { is_error: false, .. } if is_added => {
                self.directed(&rules::SUCCESS_ADDED)
            }
            Role::Response { is_error: false, .. } => self.directed(&rules::SUCCESS_REMOVED),
            Role::Response { status, .. } | Role::Problem(status) if is_added => {
                self.error_added(id, status)
            }
            Role::Response { status, .. } | Role::Problem(status) => self.error_removed(id, status),
            Role::Media(_) | Role::Header => return self.message_part(node, verb),
            Role::Audit => Ruling::new(&rules::POLICY_CHANGED),
            _ if is_added => Ruling::new(&rules::POLICY_CHANGED),
            _ => Ruling::new(&rules::PROTOCOL_CHANGED),
        })
    }

    pub(super) fn codes(&self, response: NodeId, problems: &[NodeId], verb: Verb) -> Ruling {
        if verb != Verb::Added {
            return self.directed(&rules::CODES_DROPPED);
        }
        let all_fit = problems.iter().all(|problem| self.values.describes(response, *problem));
        self.directed(&rules::CODES_INTRODUCED).also(self.receiver(), !all_fit)
    }

    fn error_added(&self, id: NodeId, status: Status) -> Ruling {
        let is_coded = matches!(self.node(id).role, Role::Problem(_));
        let is_unexpected = match self.fallback(self.old, status) {
            _ if self.roles(self.old).any(|(_, role)| *role == Role::Problem(status)) => true,
            Some(fallback) if is_coded => !self.values.describes(fallback, id),
            Some(fallback) => !self.comparison.on_wire.same(fallback, id),
            None => self.roles(self.old).any(|(_, role)| matches!(role, Role::Problem(_))),
        };
        let rule = if is_coded && is_unexpected { &rules::CODE_ADDED } else { &rules::ERROR_ADDED };
        self.directed(rule).also(self.receiver(), is_unexpected)
    }

    fn error_removed(&self, id: NodeId, status: Status) -> Ruling {
        let is_coded = matches!(self.node(id).role, Role::Problem(_));
        let has_other_codes = self.roles(self.new).any(|(_, role)| *role == Role::Problem(status));
        let fallback = self.fallback(self.new, status).filter(|_| !has_other_codes);
        let has_other_body =
            fallback.is_some_and(|fallback| !self.comparison.on_wire.same(fallback, id));
        let rule = if is_coded { &rules::CODE_REMOVED } else { &rules::ERROR_REMOVED };
        self.directed(rule).also(self.receiver(), has_other_body)
    }

    /// The response that applies to a status for which an operation has none: its range, or else
    /// `default`.
    fn fallback(&self, operation: &Node, status: Status) -> Option<NodeId> {
        let range =
            if let Status::Exact(status) = status { u8::try_from(status / 100).ok() } else { None };
        range.map(Status::Range).into_iter().chain([Status::Default]).find_map(|wanted| {
            let is_wanted =
                |role: &Role| matches!(role, Role::Response { status, .. } if *status == wanted);
            self.roles(operation).find(|(_, role)| is_wanted(role)).map(|(id, _)| id)
        })
    }

    fn roles<'n>(&'n self, operation: &'n Node) -> impl Iterator<Item = (NodeId, &'n Role)> {
        operation.parts.values().flatten().map(|id| (*id, &self.node(*id).role))
    }

    fn security(&self, verb: Verb) -> Ruling {
        let (Role::Operation { credentials: old }, Role::Operation { credentials: new }) =
            (&self.old.role, &self.new.role)
        else {
            return Ruling::new(&rules::SECURITY_TIGHTENED);
        };
        // Another alternative rejects no caller. If one was removed too, that is a second
        // difference.
        let is_alternative = verb == Verb::Added && self.old.has(Topic::Authentication);
        let all_work = old.iter().all(|sent| new.iter().any(|required| required.is_subset(sent)));
        self.directed(if is_alternative || all_work {
            &rules::SECURITY_RELAXED
        } else {
            &rules::SECURITY_TIGHTENED
        })
    }

    /// Returns true if callers can go on using their URLs after servers were added. Without
    /// `servers`, the base path is `/`, and an operation has the servers of the document.
    fn keeps_base_url(&self) -> bool {
        self.old.has(Topic::Server) || self.new.data.has_server_at_root
    }
}
