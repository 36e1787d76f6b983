//! Decides whether a request has created a resource.
//!
//! Status 201 proves it, since the request had unique names. Status 200 does not: `POST /carts` may
//! respond with the caller's existing cart. Such an operation must first respond with a number at
//! which nothing was, or with two different resources to requests that differ only in unique
//! values. The first of the two may still be an existing one, so it needs a proof of its own.
//!
//! The module `survey` finds out what was there before. Not even status 201 overrules it.
//!
//! A server that creates resources with status 200, random ids and no list keeps the first one, and
//! the report lists it. If an operation declares 201 and responds with 200, the run never takes
//! that resource for a new one, and leaves it.

use counterpart_model::{Method, Operation};
use counterpart_values::json::scalar;
use counterpart_values::names::{is_id, stem};
use counterpart_values::resources::{
    Address, ItemPath, declares_created, item_paths, resource_in, serial_number, template,
};
use serde_json::Value;

use super::addressing::Unlocated;
use super::distant::Distant;
use super::survey::precedes;
use super::{Learner, Unconfirmed};
use crate::http::campaign::safety::fields::{Kind, Role};
use crate::http::draft::Draft;
use crate::http::hints::Link;
use crate::http::resources::State;
use crate::http::success::Success;

#[derive(Debug, Default)]
pub(crate) struct Written {
    /// The resource with which a `POST` has responded.
    pub(crate) addressed: Option<Address>,
    /// The resource that the request has created.
    pub(crate) created: Option<Address>,
}

impl<'c> Learner<'_, 'c> {
    /// Takes note of what a successful request has written.
    pub(crate) fn learn_written(
        &mut self,
        success: &Success<'_, 'c>,
        links: &[(&Link, &Operation)],
    ) -> Written {
        let operation = success.draft.layout.operation;
        let target =
            item_paths(operation).pop().filter(|path| path.template == template(operation));
        if !matches!(operation.method, Method::Post | Method::Put | Method::Patch) {
            return Written::default();
        }

        // A request can't create what the run already owns. This is decided first, because a
        // rename leaves the old address unknown.
        let target =
            target.filter(|path| !self.known.is_own(&Address::new(path, &success.draft.ids())));
        self.learn_renamed(success);
        match (operation.method, target.and_then(|path| self.learn_created_at(success, &path))) {
            (Method::Post, None) => self.learn_posted(success, links),
            (_, created) => Written { addressed: None, created },
        }
    }

    /// Finds the resource with which a `POST` responds, and decides whether it is new.
    fn learn_posted(
        &mut self,
        success: &Success<'_, 'c>,
        links: &[(&Link, &Operation)],
    ) -> Written {
        let operation = success.draft.layout.operation;
        let is_created = success.response.status == 201;
        let is_creator = is_created || self.known.resources.kinds.is_creator(operation);
        let linked = self.known.resources.linked_by(success, links);
        let addressed = if is_creator { linked.or_else(|| self.addressed(success)) } else { None };
        if let Some(address) = addressed {
            let created = self.claim(success, &address).then(|| address.clone());
            return self.settle(Written { addressed: Some(address), created });
        }

        let related =
            if self.looks_like_creation(success) { self.related_in(success) } else { None };
        if let Some(address) = related {
            self.claim_related(success, &address);
            return Written::default();
        }

        let Some(distant) = self.distant_resource(success) else {
            self.note_pathless(success);
            return Written::default();
        };
        let created = self.claim_distant(success, &distant).then(|| distant.address.clone());
        self.settle(Written { addressed: Some(distant.address), created })
    }

    /// The resource in a response is existing data unless the request has created it.
    fn settle(&mut self, written: Written) -> Written {
        written.created.iter().for_each(|address| self.known.adopt(address));
        written
            .addressed
            .iter()
            .for_each(|address| self.known.resources.add_found(address.clone()));
        written
    }

    /// Like [`claim`](Self::claim), but status 201 is no proof: it may be about another resource
    /// than the one whose id the response has.
    fn claim_distant(&mut self, success: &Success<'_, 'c>, distant: &Distant) -> bool {
        let address = &distant.address;
        if self.has_existed(address) {
            return false;
        }

        match self.known.resources.state(address) {
            Some(State::Own) => true,
            Some(State::Found) => false,
            _ if success.may_have_replaced => false,
            // A database may use the number of a deleted row again.
            Some(State::Gone) => true,
            None if self.was_known(success, address) => false,
            None if distant.is_announced => self.is_new_despite_status(success.draft, address),
            None => self.is_new_by_evidence(success, address),
        }
    }

    /// Returns true if an operation has responded with a number at which nothing was before, or
    /// with a resource that consists of its request and that the list has gained.
    ///
    /// Two different resources prove nothing here, and neither does a list that grows:
    /// `POST /jobs/claim` takes the next existing job each time, writes the name of the worker into
    /// it, and may only then show it in the list. Status 201 proves nothing either, since some
    /// frameworks send it for every `POST`.
    fn is_new_by_evidence(&mut self, success: &Success<'_, 'c>, address: &Address) -> bool {
        let may_be_new = !self.known.resources.precedes_run(address);
        if self.creations.has_counter {
            return may_be_new;
        }

        // A random id tells nothing about its age, so each such resource needs its own evidence.
        self.creations.has_counter = may_be_new && self.fills_vacancy(address);
        let is_new = self.creations.has_counter
            || may_be_new
                && self.is_filled_by(success.draft, address) == Some(true)
                && self.has_list_gained(address);
        if is_new {
            self.creations.is_proven = true;
        } else {
            self.survey_after(address);
            self.creations.unconfirmed.push(Unconfirmed::new(address));
        }
        is_new
    }

    /// Returns true if a resource can be read where nothing was before the request.
    fn fills_vacancy(&mut self, address: &Address) -> bool {
        self.creations.survey.was_vacant(address)
            && self.peek(address).is_some_and(|response| response.status < 300)
    }

    /// Returns true if the survey shows that the resource in a response is not new.
    fn has_existed(&mut self, address: &Address) -> bool {
        let is_of_run =
            matches!(self.known.resources.state(address), Some(State::Own | State::Gone));
        !is_of_run && self.creations.survey.recognise(address)
    }

    /// The resource with which a `POST` responds. It may be a new one or an existing one.
    fn addressed(&mut self, success: &Success<'_, 'c>) -> Option<Address> {
        let resources = &self.known.resources;
        let located = resources.located(success.response);
        let Some(path) = resources.kinds.added_by(success.draft.layout.operation).cloned() else {
            return located;
        };
        let object = resource_in(&success.body, &path);
        let sent = success.sent();
        let parents = success.draft.ids();
        let in_body = resources.kinds.guessed(&path, object, &parents);
        if in_body.is_none() && located.is_some() {
            return located;
        }

        let guess = in_body.or_else(|| resources.kinds.guessed(&path, &sent, &parents));
        let identity = resources.kinds.identity(&path, object, &sent);
        let unlocated = Unlocated { path: &path, identity: &identity, parents: &parents };
        let Some(address) = self.locate(&unlocated, guess) else {
            // Only a made-up text shows that the resource at a path is that of this request.
            let new = [object, &sent].into_iter().find(|one| self.known.has_made_up_text(one))?;
            let has_learned = self.learn_key(&path, &[new], &parents);
            return if has_learned { self.addressed(success) } else { None };
        };
        self.known.resources.set_aliases(&address, &identity);
        Some(address)
    }

    /// The resource with which a `POST` such as `/repos/{owner}/{repo}/forks` responds, according
    /// to its schema.
    fn related_in(&mut self, success: &Success<'_, 'c>) -> Option<Address> {
        let kinds = &self.known.resources.kinds;
        let path = kinds.returned_by(self.known.contract, success.draft.layout.operation)?.clone();
        let identity = self.identity_in(&success.body, &path);
        let guess = kinds.guessed(&path, resource_in(&success.body, &path), &[]);
        let address =
            self.locate(&Unlocated { path: &path, identity: &identity, parents: &[] }, guess)?;
        self.known
            .resources
            .state(&address)
            .is_none_or(|state| state == State::Gone)
            .then_some(address)
    }

    /// Takes the resource from [`related_in`](Self::related_in) for the run's own if its path has a
    /// name that this request has made up, or other evidence shows that it is new. Otherwise it
    /// may be the original, and not a new fork.
    fn claim_related(&mut self, success: &Success<'_, 'c>, address: &Address) {
        self.known.operations[self.at].needs_unique_names = true;
        let is_chosen = |id: &String| {
            self.known.fields(self.at, success.draft).iter().any(|field| field.text() == *id)
        };
        let has_name =
            address.ids.last().is_some_and(|id| is_chosen(id) && self.known.is_made_up(id));
        if success.may_have_replaced
            || (!has_name && (self.has_existed(address) || self.was_known(success, address)))
        {
            self.creations.unconfirmed.push(Unconfirmed::new(address));
        } else if has_name || self.is_new_by_evidence(success, address) {
            self.known.adopt(address);
        }
        self.known.resources.add_found(address.clone());
    }

    /// The resource that a request has created at its own path, where the guard had found nothing.
    fn learn_created_at(&mut self, success: &Success<'_, 'c>, path: &ItemPath) -> Option<Address> {
        let operation = success.draft.layout.operation;
        let is_created = success.response.status == 201;
        let address = Address::new(path, &success.draft.ids());
        let is_new = match operation.method {
            Method::Put => is_created || !success.may_have_replaced,
            // `POST /pets/7` may also add something to the pet.
            Method::Post => {
                let is_named = self.known.plan.value(&path.parameter).is_some()
                    || self.known.plan.may_overwrite(operation);
                let located = self.known.resources.located(success.response);
                let is_made_up =
                    address.ids.last().is_some_and(|id| self.known.provenance.is_unique_name(id));
                is_created
                    && is_made_up
                    && !is_named
                    && located.is_none_or(|located| located == address)
            }
            _ => false,
        };
        let is_unknown = matches!(self.known.resources.state(&address), Some(State::Gone) | None);
        (is_new && is_unknown).then_some(address).inspect(|address| self.known.adopt(address))
    }

    /// Returns true if the resource in the response to a `POST` belongs to the run.
    fn claim(&mut self, success: &Success<'_, 'c>, address: &Address) -> bool {
        if self.has_existed(address) {
            return false;
        }

        let draft = success.draft;
        let status = success.response.status;
        // If an operation has 201 for a new resource, another status means an existing one.
        let may_be_new = !declares_created(draft.layout.operation) && !success.may_have_replaced;
        let is_known =
            self.known.resources.state(address).is_none() && self.was_known(success, address);
        // A known name may be that of a resource below another parent. If the request has chosen
        // it, this resource may be new, and is listed as unconfirmed.
        let is_chosen_name = || {
            let is_name = |(name, value): &(&str, &Value)| {
                !is_id(name) && scalar(value).as_ref() == address.ids.last()
            };
            draft.fields().iter().any(is_name)
        };

        match self.known.resources.state(address) {
            Some(State::Found) => false,
            Some(State::Own | State::Gone) => status == 201 || may_be_new,
            None if is_known && !is_chosen_name() => false,
            None if !is_known && status == 201 && !success.may_have_replaced => true,
            None if !is_known && may_be_new => self.is_new_despite_status(draft, address),
            None => {
                self.creations.unconfirmed.push(Unconfirmed::new(address));
                false
            }
        }
    }

    /// Whether an earlier response has shown the resource, or the request refers to it.
    fn was_known(&self, success: &Success<'_, 'c>, address: &Address) -> bool {
        let draft = success.draft;
        let roles = &self.known.operations[self.at].roles;
        let refuses_duplicates =
            !roles.is_empty() && roles.values().all(|role| *role == Role::DoesNotSelect);
        let operation = draft.layout.operation;
        let Some(id) = address.ids.last() else { return true };
        let is_in_path =
            item_paths(operation).iter().any(|path| Address::new(path, &draft.ids()) == *address);
        // `POST /teams/{}/users {"userId": 1}` responds with that user.
        let is_collection = address
            .template
            .strip_suffix("/{}")
            .is_some_and(|collection| is_same_collection(collection, &template(operation)));
        let is_referred = || {
            let mut ids =
                self.known.fields(self.at, draft).into_iter().filter(|field| is_id(&field.name));
            !is_collection
                && !self.known.provenance.is_unique_id(id)
                && ids.any(|field| field.text() == *id)
        };

        // Resources of different kinds may have the same small number, and those of different
        // parents the same name.
        let resources = &self.known.resources;
        let has_local_name = is_collection
            && (self.known.has_own_parent(draft)
                || (refuses_duplicates && success.response.status == 201))
            && resources
                .kinds
                .added_by(operation)
                .is_some_and(|path| resources.is_addressed_by_name(path));
        is_in_path
            || (serial_number(id).is_none()
                && !has_local_name
                && self.known.provenance.was_shown(id))
            || is_referred()
    }

    /// Returns true if the resource in a response without status 201 is new.
    fn is_new_despite_status(&mut self, draft: &Draft<'c>, address: &Address) -> bool {
        // The guard has checked that nothing had this id.
        let has_chosen_id = self.known.fields(self.at, draft).iter().any(|field| {
            field.kind == Kind::Id
                && address.ids.last() == Some(&field.text())
                && !self.known.is_intended(draft, field)
        });
        if has_chosen_id {
            return true;
        }

        if self.creations.is_proven {
            return !self.known.resources.precedes_run(address);
        }

        let request = self.selective_values(draft);
        if self.known.has_own_parent(draft) {
            let creations = &mut *self.creations;
            creations.is_proven = creations.below_own.contains(&request);
            creations.below_own.push(request);
            return !self.known.resources.precedes_run(address);
        }

        // An operation that goes through the existing resources has different ones too, but their
        // numbers are not above all others.
        let creations = &*self.creations;
        let earlier = creations.unconfirmed.iter().position(|one| one.request == request);
        let is_low = creations.survey.is_below_vacancy(address)
            || creations.unconfirmed.iter().any(|one| precedes(address, &one.address));
        let is_second = earlier.is_some() && !is_low;
        if !is_second && !self.fills_vacancy(address) {
            self.survey_after(address);
            self.creations.unconfirmed.push(Unconfirmed { address: address.clone(), request });
            return false;
        }

        self.creations.is_proven = true;
        if let Some(index) = earlier {
            self.confirm_if_new(index);
        }
        !self.known.resources.precedes_run(address)
    }

    /// Takes an unconfirmed resource for one of the run, if it cannot have existed before. That the
    /// operation has created another one since does not show this.
    fn confirm_if_new(&mut self, index: usize) {
        let address = self.creations.unconfirmed[index].address.clone();
        let has_made_up_name = address.ids.last().is_some_and(|id| self.known.is_made_up(id));
        if has_made_up_name || self.has_list_gained(&address) {
            self.creations.unconfirmed.remove(index);
            self.known.adopt(&address);
        }
    }

    /// The values of a request, with `null` for those that cannot select an existing resource.
    fn selective_values(&self, draft: &Draft<'c>) -> Vec<Option<Value>> {
        let mut rest = draft.clone();
        for field in self.known.fields(self.at, draft) {
            let text = field.text();
            let is_made_up = field.ty.is_some()
                && (text.is_empty() || self.known.provenance.is_unique_name(&text));
            let is_unique = is_made_up || self.known.provenance.is_replacement(&text);
            if self.known.plan.value(&field.name) != Some(&text)
                && (is_unique || self.known.provenance.is_own_id(&text))
            {
                rest.insert(&field.spot, Value::Null);
            }
        }
        rest.values
    }
}

/// Whether two paths are equal, or differ as `/silence` and `/silences` do.
fn is_same_collection(first: &str, second: &str) -> bool {
    let (first_parent, first_noun) = first.rsplit_once('/').unwrap_or_default();
    let (second_parent, second_noun) = second.rsplit_once('/').unwrap_or_default();
    let is_same_noun = !stem(first_noun).is_empty() && stem(first_noun) == stem(second_noun);
    first == second || (first_parent == second_parent && is_same_noun)
}
