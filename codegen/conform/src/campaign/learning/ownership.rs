//! Gathers the evidence for the [`claim`] rules, and applies their verdicts.

use counterpart_model::{Method, Operation};
use counterpart_values::json::scalar;
use counterpart_values::names::{is_id, stem};
use counterpart_values::resources::{
    Address, declares_created, item_paths, serial_number, template,
};

use super::rules::claim::{self, Intent, Reason, Returned, Target, Verdict};
use super::{Learner, last_id};
use crate::campaign::knowledge::fields::{Field, Role};
use crate::hints::Link;
use crate::resources::State;
use crate::success::Success;

#[derive(Debug, Default)]
pub(crate) struct Written {
    /// The resource that a `POST` returned, whether or not it's new.
    pub(crate) addressed: Option<Address>,
    /// The resource that the request created.
    pub(crate) created: Option<Address>,
}

impl<'c> Learner<'_, 'c> {
    /// Records what a successful request created or renamed.
    pub(crate) fn learn_written(
        &mut self,
        success: &Success<'_, 'c>,
        links: &[(&Link, &Operation)],
    ) -> Written {
        let method = self.operation().method;
        if !matches!(method, Method::Post | Method::Put | Method::Patch) {
            return Written::default();
        }

        // A request can't create what the run already owns. This is checked first, because a
        // rename gives up the old address.
        let target = success.draft.target().filter(|address| !self.known.is_own(address));
        self.learn_renamed(success);

        if method != Method::Patch
            && let Some(address) = target
            && let Verdict::Own(_) =
                claim::at_request_path(&self.target_evidence(success, &address))
        {
            self.known.adopt(&address);
            return Written { addressed: None, created: Some(address) };
        }
        if method == Method::Post { self.learn_posted(success, links) } else { Written::default() }
    }

    /// Finds the resource that a `POST` returned, and decides whether it's new.
    fn learn_posted(
        &mut self,
        success: &Success<'_, 'c>,
        links: &[(&Link, &Operation)],
    ) -> Written {
        let linked = self.known.resources.linked_by(success, links);
        if (success.response.status == 201 || self.kinds().is_creator(self.operation()))
            && let Some(address) = linked.or_else(|| self.find_in_collection(success))
        {
            let verdict = claim::in_collection(&self.returned_evidence(success, &address));
            return self.apply(verdict, success, address);
        }

        if self.looks_like_creation(success)
            && let Some(address) = self.find_by_schema(success)
        {
            self.known.operations[self.at].needs_unique_names = true;
            let verdict = claim::by_schema(&self.returned_evidence(success, &address));
            self.apply(verdict, success, address);
            // A new fork is cleaned up, but forking doesn't become the way to create repositories.
            return Written::default();
        }

        if let Some((address, intent)) = self.find_by_id_property(success) {
            let verdict = claim::by_id_property(&self.returned_evidence(success, &address), intent);
            return self.apply(verdict, success, address);
        }

        self.note_pathless(success);
        Written::default()
    }

    /// Marks a returned resource as the run's own, or else as existing data if it's unknown.
    fn apply(&mut self, verdict: Verdict, success: &Success<'_, 'c>, address: Address) -> Written {
        if let Verdict::Leave(Reason::InSurvey) | Verdict::Report(Reason::InSurvey) = verdict {
            self.creations.survey.has_reused = true;
        }

        let is_own = match verdict {
            Verdict::Own(_) => true,
            Verdict::Leave(_) => false,
            Verdict::Report(_) => {
                self.creations.add_unconfirmed(&address, Vec::new());
                false
            }
            Verdict::NeedsProof(Intent::Creation) => self.confirm_creation(success.draft, &address),
            Verdict::NeedsProof(Intent::Action) => self.confirm_action(success.draft, &address),
        };

        if is_own {
            self.known.adopt(&address);
        } else {
            self.known.resources.add_found(address.clone());
        }
        Written { created: is_own.then(|| address.clone()), addressed: Some(address) }
    }

    fn target_evidence(&self, success: &Success<'_, 'c>, address: &Address) -> Target {
        let operation = self.operation();
        let plan = self.known.plan;
        let is_put = operation.method == Method::Put;
        let user_value = item_paths(operation).pop().and_then(|path| plan.value(&path.parameter));
        let location = self.known.resources.located(success.response);

        Target {
            is_taken: self.is_taken(address),
            is_put,
            is_201: success.response.status == 201,
            may_have_replaced: if is_put {
                success.may_have_replaced
            } else {
                user_value.is_some() || plan.may_overwrite(operation)
            },
            has_unique_name: self.known.provenance.is_unique_name(last_id(address)),
            is_located_elsewhere: location.is_some_and(|location| location != *address),
        }
    }

    fn returned_evidence(&self, success: &Success<'_, 'c>, address: &Address) -> Returned {
        let id = last_id(address);
        let state = self.known.resources.state(address);
        let is_own_address = matches!(state, Some(State::Own | State::Gone));
        let mut names = success.draft.fields().into_iter().filter(|(name, _)| !is_id(name));
        let mut fields_with_id = self.known.fields(self.at, success.draft);
        fields_with_id.retain(|field| field.text() == id);

        Returned {
            state,
            is_in_survey: !is_own_address && self.creations.survey.contains(address),
            was_mentioned: self.was_mentioned(success, address, &fields_with_id),
            may_have_replaced: success.may_have_replaced,
            is_201: success.response.status == 201,
            declares_201: declares_created(self.operation()),
            has_sent_name: names.any(|(_, value)| scalar(value).as_deref() == Some(id)),
            has_made_up_name: !fields_with_id.is_empty() && self.known.is_made_up(id),
        }
    }

    /// Whether the request refers to a resource, or an earlier response contained its ID.
    fn was_mentioned(
        &self,
        success: &Success<'_, 'c>,
        address: &Address,
        fields_with_id: &[Field],
    ) -> bool {
        let operation = self.operation();
        let path_ids = success.draft.ids();
        if item_paths(operation).iter().any(|path| Address::new(path, &path_ids) == *address) {
            return true;
        }

        // Having seen a serial number means nothing, because every kind uses the same numbers.
        let id = last_id(address);
        let was_shown = serial_number(id).is_none() && self.known.provenance.was_shown(id);
        let collection = address.template.strip_suffix("/{}");
        if collection.is_some_and(|path| is_same_collection(path, &template(operation))) {
            return was_shown && !self.is_name_free_in_collection(success);
        }

        // `POST /teams/red/users {"userId": 1}` returns the existing `/users/1`.
        let is_reference = fields_with_id.iter().any(|field| is_id(&field.name));
        was_shown || (is_reference && !self.known.provenance.is_unique_id(id))
    }

    /// Whether the returned name must have been unused in the request's collection, even if it has
    /// appeared elsewhere.
    fn is_name_free_in_collection(&self, success: &Success<'_, 'c>) -> bool {
        let kind = self.kinds().added_by(self.operation());
        if !kind.is_some_and(|kind| self.known.resources.is_addressed_by_name(kind)) {
            return false;
        }

        let roles = &self.known.operations[self.at].roles;
        let never_replaces =
            !roles.is_empty() && roles.values().all(|role| *role == Role::DoesNotSelect);
        self.known.has_own_parent(success.draft)
            || (never_replaces && success.response.status == 201)
    }

    /// Whether a resource is known to be at an address, no matter who created it.
    pub(super) fn is_taken(&self, address: &Address) -> bool {
        matches!(self.known.resources.state(address), Some(State::Found | State::Own))
    }
}

/// Whether two paths are equal, or differ as `/silence` and `/silences` do.
fn is_same_collection(first: &str, second: &str) -> bool {
    let (first_parent, first_noun) = first.rsplit_once('/').unwrap_or_default();
    let (second_parent, second_noun) = second.rsplit_once('/').unwrap_or_default();
    let is_same_noun = !stem(first_noun).is_empty() && stem(first_noun) == stem(second_noun);
    first == second || (first_parent == second_parent && is_same_noun)
}
