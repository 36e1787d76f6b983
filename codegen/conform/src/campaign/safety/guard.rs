//! Decides whether a request may be sent, from what the run knows.
//!
//! Every request to an operation goes through `check_request`, even an invalid one, since a
//! buggy server may accept it. Suppose that notes 1 to 3 already existed, and the run created note
//! 4:
//!
//! | request | decision |
//! |---|---|
//! | `DELETE /notes/4` | send |
//! | `DELETE /notes/1` | refuse |
//! | `DELETE /notes/0` | look up `/notes/0`, and decide again |
//! | `PATCH /notes?tag=a {"id": 4}` | refuse, since the server may change all notes with that tag |
//! | `POST /folders {"notes": [1]}` | refuse, since the note may be deleted with the folder |
//!
//! The guard sends nothing itself: `session::lookup` performs the lookups that it asks for.

#[cfg(test)]
mod tests;

use std::ops::ControlFlow::{self, Break, Continue};

use counterpart_model::{Method, Operation, Place};
use counterpart_values::resources::item_paths;

use super::readings::drafts_as_read;
use super::rules::Verdict;
use super::targets::ActionRisk;
use crate::campaign::knowledge::{Existence, Knowledge, Lookup};
use crate::campaign::probe::Probe;
use crate::draft::Draft;
use crate::names::{counts_as_read, is_destructive_option, is_removal};
use crate::operation_index::OperationIndex;
use crate::wire;

/// Why a request isn't sent.
#[derive(Debug, PartialEq)]
pub(crate) enum Objection {
    /// It can't be serialized, or it could reach an operation that the run must not call.
    Unsendable,
    Refuse(Risk),
    /// Add the result to [`Knowledge::lookups`], and decide again.
    LookUp(Lookup),
}

/// How a request could harm existing data.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Risk {
    /// Its path or its IDs may address an existing resource.
    Target,
    /// It has the name or the key of a resource that may exist, which the server may replace.
    Name,
    /// It may refer to an existing resource, which may then move, or be deleted with the run's.
    Reference,
    /// The server may read a number in the path as the name of another resource.
    AmbiguousPath,
    /// It passes the other checks, but its name or inputs suggest that it acts on existing data.
    Action,
    /// It has an optional parameter like `clear`.
    DestructiveValue,
}

/// Which of the checks an operation's requests have to pass.
pub(super) enum Access {
    /// `--overwrite` names the operation.
    Exempt,
    Read,
    Write,
    /// It may write, and the run may not.
    Denied,
}

/// The result of a check. It breaks if the request is refused, or if a lookup is needed first.
pub(crate) type Step<T = ()> = ControlFlow<Objection, T>;

impl<'c> Knowledge<'c> {
    /// Runs the checks in the order that the [module documentation](super) lists them.
    pub(super) fn check_request(&self, at: OperationIndex, probe: &Probe<'c>) -> Step {
        let draft = &probe.draft;
        let operation = draft.layout.operation;
        require(!self.has_ambiguous_path(at, draft), Risk::AmbiguousPath)?;

        match self.access(operation) {
            Access::Exempt => Continue(()),
            _ if self.has_destructive_value(draft) => {
                Break(Objection::Refuse(Risk::DestructiveValue))
            }
            Access::Read => require(!self.has_verb_in_path(draft), Risk::Action),
            Access::Write => self.check_write(at, probe),
            Access::Denied => Break(Objection::Refuse(Risk::Target)),
        }
    }

    pub(super) fn access(&self, operation: &Operation) -> Access {
        if self.plan.may_overwrite(operation) {
            Access::Exempt
        } else if counts_as_read(operation) {
            Access::Read
        } else if self.plan.allows_writes() {
            Access::Write
        } else {
            Access::Denied
        }
    }

    fn check_write(&self, at: OperationIndex, probe: &Probe<'c>) -> Step {
        let draft = &probe.draft;
        let demands = self.demands(draft.layout.operation, self.classify_ids(at, probe));

        require(!self.is_bulk_for_others(draft), Risk::Target)?;
        require(!self.may_select_others(at, probe), Risk::Name)?;
        require(self.meets(demands.target, at, draft)?, Risk::Target)?;

        for draft in drafts_as_read(probe) {
            for reference in self.references(at, &draft) {
                require(!self.is_forbidden(at, &draft, &reference)?, Risk::Reference)?;
            }
            require(!self.attaches_existing_by_path(&draft), Risk::Reference)?;
        }
        for address in self.addresses_of_made_up_names(at, draft) {
            require(self.is_absent(Lookup::Name(address))?, Risk::Name)?;
        }
        require(demands.action != ActionRisk::Unrestricted, Risk::Action)
    }

    /// Whether a request has a [destructive value](Risk::DestructiveValue) that the user didn't
    /// pass.
    pub(super) fn has_destructive_value(&self, draft: &Draft<'c>) -> bool {
        draft.present().any(|(input, value)| {
            let is_value = |named: &str| {
                wire::typed(&self.validator, &input.ty, named).unwrap_or_else(|| named.into())
                    == *value
            };
            is_destructive_option(input) && !self.plan.value(input.name).is_some_and(is_value)
        })
    }

    /// Whether a path parameter makes a whole segment a destructive verb, as in `/notes/delete/1`.
    fn has_verb_in_path(&self, draft: &Draft<'c>) -> bool {
        draft.present().any(|(input, value)| {
            input.is_in(Place::Path)
                && self.plan.value(input.name).is_none()
                && value.as_str().is_some_and(is_removal)
        })
    }

    /// Whether undeclared methods that may write, such as `DELETE`, can be sent to a draft's path.
    pub(super) fn allows_undeclared_writes(&self, draft: &Draft<'c>) -> bool {
        self.plan.allows_writes() && self.has_own_parent(draft) && !self.may_misread_any_id(draft)
    }

    /// Whether `--overwrite` or `--value` may have let a request replace an existing resource.
    pub(crate) fn may_have_replaced(&self, at: OperationIndex, probe: &Probe<'c>) -> bool {
        let draft = &probe.draft;
        let operation = draft.layout.operation;
        let may_overwrite = self.plan.may_overwrite(operation);
        match operation.method {
            Method::Post if may_overwrite => {
                self.may_select_others(at, probe)
                    || self.fields(at, draft).iter().any(|field| self.is_risky_id(at, draft, field))
            }
            Method::Put => {
                let path = item_paths(operation).pop();
                may_overwrite || path.is_some_and(|path| self.is_named_item(&path, draft))
            }
            _ => false,
        }
    }

    /// Applies a verdict. If it asks for lookups, all of them must find nothing.
    pub(super) fn is_safe(
        &self,
        verdict: &Verdict,
        lookups: impl IntoIterator<Item = Lookup>,
    ) -> Step<bool> {
        if *verdict != Verdict::SafeIfAbsent {
            return Continue(matches!(verdict, Verdict::Safe(_)));
        }
        for lookup in lookups {
            if !self.is_absent(lookup)? {
                return Continue(false);
            }
        }
        Continue(true)
    }

    /// Whether a lookup found nothing. Breaks to ask for the lookup if it hasn't been done yet.
    pub(crate) fn is_absent(&self, lookup: Lookup) -> Step<bool> {
        match self.lookups.get(&lookup) {
            Some(existence) => Continue(*existence == Existence::Absent),
            None => Break(Objection::LookUp(lookup)),
        }
    }
}

fn require(holds: bool, risk: Risk) -> Step {
    if holds { Continue(()) } else { Break(Objection::Refuse(risk)) }
}

pub(crate) fn stores_values(operation: &Operation) -> bool {
    matches!(operation.method, Method::Post | Method::Put | Method::Patch)
}
