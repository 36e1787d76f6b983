//! Decides whether a request has created a resource.
//!
//! Status 201 proves it, since the request had unique names. Status 200 does not: `POST /carts` may
//! respond with the caller's existing cart. Such an operation must first respond with two different
//! resources to requests that differ only in unique values.

use counterpart_model::{Method, Operation};
use serde_json::Value;

use super::Campaign;
use super::addressing::Sought;
use super::fields::{Kind, Role};
use crate::http::draft::Draft;
use crate::http::hints::Link;
use crate::http::names::is_id;
use crate::http::paths::{ItemPath, item_paths, serial_number, template};
use crate::http::resources::{Address, State, declares_created};
use crate::http::success::{Success, resource_in};
use crate::http::wire::scalar;

/// What is known about the resources in the responses of a `POST`.
#[derive(Debug, Default)]
pub(super) struct Evidence {
    /// Whether the operation has shown that it adds resources.
    is_proven: bool,
    /// True if only a unique name shows that a resource is the one which the operation has written.
    pub(super) needs_unique_names: bool,
    /// True if a value in a response has led to another resource.
    pub(super) has_misled: bool,
    /// Resources that may be new, and are not touched.
    pub(super) doubts: Vec<Doubt>,
    /// The requests that have created resources below those of the run, in the form of
    /// [`Doubt::request`].
    below_own: Vec<Vec<Option<Value>>>,
    /// Creations whose responses lead to no path.
    pub(super) strays: Vec<Stray>,
}

#[derive(Debug)]
pub(super) struct Doubt {
    pub(super) address: Address,
    /// The values of the request, without those that cannot select an existing resource.
    request: Vec<Option<Value>>,
}

#[derive(Debug, PartialEq, Eq)]
pub(super) struct Stray {
    pub(super) parent: Option<Address>,
    /// A field by which the user can find the resource: `` `name` is "text123" ``.
    pub(super) mark: Option<String>,
}

#[derive(Debug, Default)]
pub(super) struct Written {
    /// The resource with which a `POST` has responded.
    pub(super) addressed: Option<Address>,
    /// The resource that the request has created.
    pub(super) created: Option<Address>,
}

impl<'c> Campaign<'c> {
    /// Takes note of what a successful request has written.
    pub(super) fn learn_written(
        &mut self,
        at: usize,
        success: &Success<'_, 'c>,
        links: &[(&Link, &Operation)],
    ) -> Written {
        let operation = success.draft.layout.operation;
        let target =
            item_paths(operation).pop().filter(|path| path.template == template(operation));
        if !matches!(operation.method, Method::Post | Method::Put | Method::Patch) {
            return Written::default();
        }
        self.learn_renamed(at, success);
        match (operation.method, target.and_then(|path| self.learn_created_at(success, &path))) {
            (Method::Post, None) => self.learn_posted(at, success, links),
            (_, created) => Written { addressed: None, created },
        }
    }

    fn learn_posted(
        &mut self,
        at: usize,
        success: &Success<'_, 'c>,
        links: &[(&Link, &Operation)],
    ) -> Written {
        let operation = success.draft.layout.operation;
        let is_created = success.response.status == 201;
        let is_creator = is_created || self.resources.is_creator(operation);
        let linked = self.resources.linked_by(success, links);
        let addressed =
            if is_creator { linked.or_else(|| self.addressed(at, success)) } else { None };
        let is_listed = || self.find(Method::Get, &template(operation)).is_some();
        if addressed.is_none()
            && (is_created || (!declares_created(operation) && (is_creator || is_listed())))
        {
            let Some(address) = self.copy_in(at, success) else {
                self.note_stray(at, success);
                return Written::default();
            };
            self.claim_copy(at, success, &address);
        }
        let created = addressed.clone().filter(|address| self.claim(at, success, address));
        Written { addressed, created }
    }

    /// The resource with which a `POST` responds. It may be a new one or an existing one.
    fn addressed(&mut self, at: usize, success: &Success<'_, 'c>) -> Option<Address> {
        let located = self.resources.located(success.response);
        let Some(path) = self.resources.added_by(success.draft.layout.operation).cloned() else {
            return located;
        };
        let object = resource_in(&success.body, &path);
        let sent = success.sent();
        let parents = success.draft.ids();
        let in_body = self.resources.guessed(&path, object, &parents);
        if in_body.is_none() && located.is_some() {
            return located;
        }
        let guess = in_body.or_else(|| self.resources.guessed(&path, &sent, &parents));
        let identity = self.resources.identity(&path, object, &sent);
        let address = self.locate(
            at,
            &Sought { path: &path, identity: &identity, parents: &parents },
            guess,
        )?;
        self.resources.set_aliases(&address, &identity);
        Some(address)
    }

    /// The resource with which a `POST` such as `/repos/{owner}/{repo}/forks` responds, according
    /// to its schema.
    fn copy_in(&mut self, at: usize, success: &Success<'_, 'c>) -> Option<Address> {
        let path =
            self.resources.returned_by(self.contract, success.draft.layout.operation)?.clone();
        let object = resource_in(&success.body, &path);
        let identity = self.resources.identity(&path, object, &Value::Null);
        let guess = self.resources.guessed(&path, object, &[]);
        let address =
            self.locate(at, &Sought { path: &path, identity: &identity, parents: &[] }, guess)?;
        self.resources.state(&address).is_none_or(|state| state == State::Gone).then_some(address)
    }

    /// Such an operation may also respond with a related resource, so only a name from this request
    /// proves a new one.
    fn claim_copy(&mut self, at: usize, success: &Success<'_, 'c>, address: &Address) {
        self.subjects[at].evidence.needs_unique_names = true;
        let is_chosen =
            |id: &String| self.fields(at, success.draft).iter().any(|field| field.text() == *id);
        if address.ids.last().is_some_and(|id| is_chosen(id) && self.is_made_up(id))
            && !success.may_have_replaced
        {
            self.adopt(address);
        } else {
            self.resources.add_found(address.clone());
            self.subjects[at]
                .evidence
                .doubts
                .push(Doubt { address: address.clone(), request: Vec::new() });
        }
    }

    /// A request may create a resource at its own path, which the guard has found vacant.
    fn learn_created_at(&mut self, success: &Success<'_, 'c>, path: &ItemPath) -> Option<Address> {
        let operation = success.draft.layout.operation;
        let is_created = success.response.status == 201;
        let address = Address::new(path, &success.draft.ids());
        let is_new = match operation.method {
            Method::Put => is_created || !success.may_have_replaced,
            // `POST /pets/7` may also add something to the pet.
            Method::Post => {
                let is_named = self.plan.value(&path.parameter).is_some()
                    || self.plan.may_overwrite(operation);
                let located = self.resources.located(success.response);
                let is_made_up =
                    address.ids.last().is_some_and(|id| self.provenance.is_unique_name(id));
                is_created
                    && is_made_up
                    && !is_named
                    && located.is_none_or(|located| located == address)
            }
            _ => false,
        };
        let is_unknown = matches!(self.resources.state(&address), Some(State::Gone) | None);
        (is_new && is_unknown).then_some(address).inspect(|address| self.adopt(address))
    }

    /// Returns true if the resource in the response to a `POST` belongs to the run.
    fn claim(&mut self, at: usize, success: &Success<'_, 'c>, address: &Address) -> bool {
        let draft = success.draft;
        let status = success.response.status;
        // If an operation has 201 for a new resource, another status means an existing one.
        let may_be_new = !declares_created(draft.layout.operation) && !success.may_have_replaced;
        let is_known =
            self.resources.state(address).is_none() && self.was_known(at, success, address);
        // Another resource may have shown the name that this request has, so this one may be new
        // all the same.
        let is_chosen_name = || {
            let is_name = |(name, value): &(&str, &Value)| {
                !is_id(name) && scalar(value).as_ref() == address.ids.last()
            };
            draft.fields().iter().any(is_name)
        };
        let is_own = match self.resources.state(address) {
            Some(State::Found) => false,
            Some(State::Own | State::Gone) => status == 201 || may_be_new,
            None if is_known && !is_chosen_name() => false,
            None if !is_known && status == 201 && !success.may_have_replaced => true,
            None if !is_known && may_be_new => self.is_new_despite_status(at, draft, address),
            None => {
                self.subjects[at]
                    .evidence
                    .doubts
                    .push(Doubt { address: address.clone(), request: Vec::new() });
                false
            }
        };
        if is_own {
            self.adopt(address);
        } else {
            self.resources.add_found(address.clone());
        }
        is_own
    }

    pub(super) fn adopt(&mut self, address: &Address) {
        self.resources.set(address.clone(), State::Own);
        let ids = address
            .ids
            .last()
            .map(String::as_str)
            .into_iter()
            .chain(self.resources.id_for("id", address));
        ids.for_each(|id| self.provenance.note_own_id(id));
    }

    /// Whether an earlier response has shown the resource, or the request refers to it.
    fn was_known(&self, at: usize, success: &Success<'_, 'c>, address: &Address) -> bool {
        let draft = success.draft;
        let roles = &self.subjects[at].roles;
        let refuses_duplicates =
            !roles.is_empty() && roles.values().all(|role| *role == Role::Inert);
        let (operation, Some(id)) = (draft.layout.operation, address.ids.last()) else {
            return true;
        };
        let is_in_path =
            item_paths(operation).iter().any(|path| Address::new(path, &draft.ids()) == *address);
        // `POST /teams/{}/users {"userId": 1}` responds with that user.
        let is_collection = address.template.strip_suffix("/{}") == Some(&template(operation));
        let is_referred = || {
            let mut ids = self.fields(at, draft).into_iter().filter(|field| is_id(&field.name));
            !is_collection
                && !self.provenance.is_unique_id(id)
                && ids.any(|field| field.text() == *id)
        };
        // Resources of different kinds may have the same small number, and those of different
        // parents the same name.
        let has_local_name = is_collection
            && (self.has_own_parent(draft)
                || (refuses_duplicates && success.response.status == 201))
            && self
                .resources
                .added_by(operation)
                .is_some_and(|path| self.resources.is_addressed_by_name(path));
        is_in_path
            || (serial_number(id).is_none() && !has_local_name && self.provenance.was_shown(id))
            || is_referred()
    }

    fn has_own_parent(&self, draft: &Draft<'c>) -> bool {
        parent(draft).is_some_and(|parent| self.resources.state(&parent) == Some(State::Own))
    }

    fn is_new_despite_status(&mut self, at: usize, draft: &Draft<'c>, address: &Address) -> bool {
        let has_own_parent = self.has_own_parent(draft);
        // The guard has checked that nothing had this id.
        let has_chosen_id = self.fields(at, draft).iter().any(|field| {
            field.kind == Kind::Id
                && address.ids.last() == Some(&field.text())
                && !self.is_intended(draft, field)
        });
        if has_chosen_id {
            return true;
        }
        if !self.subjects[at].evidence.is_proven {
            let request = self.selective_values(at, draft);
            let evidence = &mut self.subjects[at].evidence;
            if has_own_parent {
                evidence.is_proven = evidence.below_own.contains(&request);
                evidence.below_own.push(request);
            } else if let Some(same) =
                evidence.doubts.iter().position(|doubt| doubt.request == request)
            {
                evidence.is_proven = true;
                let first = evidence.doubts.remove(same).address;
                self.adopt(&first);
            } else {
                evidence.doubts.push(Doubt { address: address.clone(), request });
                return false;
            }
        }
        !self.resources.precedes_run(address)
    }

    fn selective_values(&self, at: usize, draft: &Draft<'c>) -> Vec<Option<Value>> {
        let mut rest = draft.clone();
        for field in self.fields(at, draft) {
            let text = field.text();
            let is_made_up =
                field.ty.is_some() && (text.is_empty() || self.provenance.is_unique_name(&text));
            let is_unique = is_made_up || self.provenance.is_minted(&text);
            if self.plan.value(&field.name) != Some(&text)
                && (is_unique || self.provenance.is_own_id(&text))
            {
                rest.insert(&field.spot, Value::Null);
            }
        }
        rest.values
    }

    /// Takes note of a successful `POST` that has probably created something, at an unknown path.
    fn note_stray(&mut self, at: usize, success: &Success<'_, 'c>) {
        let mut fields = self.fields(at, success.draft);
        fields.retain(|field| {
            field.kind != Kind::Other || self.provenance.is_unique_name(&field.text())
        });
        let field = fields.iter().min_by_key(|field| field.kind == Kind::Other);
        let id = success.id().map(|(name, id)| format!("`{name}` is {id}"));
        // Without an id, each status 201 counts, since several resources may have the same text.
        let may_repeat = id.is_some() || (field.is_some() && success.response.status != 201);
        let mark =
            id.or_else(|| field.map(|field| format!("`{}` is {}", field.place, field.value)));
        let stray = Stray { parent: parent(success.draft), mark };
        let strays = &mut self.subjects[at].evidence.strays;
        if !may_repeat || !strays.contains(&stray) {
            strays.push(stray);
        }
    }
}

/// The resource below which a request writes.
fn parent(draft: &Draft<'_>) -> Option<Address> {
    item_paths(draft.layout.operation).last().map(|path| Address::new(path, &draft.ids()))
}
