//! Decides whether a request has created a resource.
//!
//! Status 201 proves it, since the request had unique names. Status 200 does not: `POST /carts` may respond with the
//! caller's existing cart. Such an operation must first respond with two different resources to requests that differ
//! only in unique values.

use counterpart_model::{Method, Operation};
use serde_json::Value;

use super::Campaign;
use super::fields::Kind;
use crate::http::draft::Draft;
use crate::http::hints::Link;
use crate::http::names::is_id;
use crate::http::paths::{ItemPath, item_paths, serial_number, template};
use crate::http::resources::{Address, State, Success, declares_created};

/// What is known about the resources in the responses of a `POST`.
#[derive(Debug, Default)]
pub(super) struct Evidence {
    /// Whether the operation has shown that it adds resources.
    is_proven: bool,
    /// Resources that may be new, and are not touched.
    pub(super) doubts: Vec<Doubt>,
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
        let target = item_paths(operation).pop().filter(|path| path.template == template(operation));
        match (operation.method, target) {
            (Method::Post, _) => self.learn_posted(at, success, links),
            (Method::Put | Method::Patch, Some(path)) => {
                Written { addressed: None, created: self.learn_updated(success, &path) }
            }
            _ => Written::default(),
        }
    }

    fn learn_posted(&mut self, at: usize, success: &Success<'_, 'c>, links: &[(&Link, &Operation)]) -> Written {
        let (operation, is_created) = (success.draft.layout.operation, success.response.status == 201);
        let is_creator = is_created || self.resources.is_creator(operation);
        let addressed = if is_creator { self.resources.addressed(success, links) } else { None };
        let is_listed = || self.find(Method::Get, &template(operation)).is_some();
        if addressed.is_none() && (is_created || (!declares_created(operation) && (is_creator || is_listed()))) {
            self.note_stray(at, success.draft);
        }
        let created = addressed.clone().filter(|address| self.claim(at, success, address));
        Written { addressed, created }
    }

    /// A `PUT` may create a resource at a path that the guard has found vacant, and an update may rename one.
    fn learn_updated(&mut self, success: &Success<'_, 'c>, path: &ItemPath) -> Option<Address> {
        let address = Address::new(path, &success.draft.ids());
        match self.resources.state(&address) {
            Some(State::Found) => {}
            Some(State::Own) => self.learn_renamed(success, path, &address),
            Some(State::Gone) | None => {
                let is_put = success.draft.layout.operation.method == Method::Put;
                if is_put && (success.response.status == 201 || !success.may_have_replaced) {
                    self.adopt(&address);
                    return Some(address);
                }
            }
        }
        None
    }

    fn learn_renamed(&mut self, success: &Success<'_, 'c>, path: &ItemPath, old: &Address) {
        let Some(id) = success.id(path).filter(|id| !self.provenance.is_borrowed(id)) else { return };
        // Servers rarely change an id, so another one in the response only counts if the request has made it up.
        let is_name = !is_id(&path.parameter);
        let is_credible = is_name || self.provenance.is_unique_id(&id) && self.provenance.was_written(&id);
        let new = success.child(path, id);
        if is_credible && new != *old && self.resources.state(&new) != Some(State::Found) {
            if is_name {
                self.resources.remove(old);
            }
            self.adopt(&new);
        }
    }

    /// Returns true if the resource in the response to a `POST` belongs to the run.
    fn claim(&mut self, at: usize, success: &Success<'_, 'c>, address: &Address) -> bool {
        let (draft, status) = (success.draft, success.response.status);
        // If an operation has 201 for a new resource, another status means an existing one.
        let may_be_new = !declares_created(draft.layout.operation) && !success.may_have_replaced;
        let is_own = match self.resources.state(address) {
            Some(State::Found) => false,
            Some(State::Own | State::Gone) => status == 201 || may_be_new,
            None if self.was_known(at, draft, address) => false,
            None if status == 201 => true,
            None if may_be_new => self.is_new_despite_status(at, draft, address),
            None => {
                self.subjects[at].evidence.doubts.push(Doubt { address: address.clone(), request: Vec::new() });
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

    fn adopt(&mut self, address: &Address) {
        self.resources.set(address.clone(), State::Own);
        address.ids.last().into_iter().for_each(|id| self.provenance.note_own_id(id));
    }

    /// Whether an earlier response has shown the resource, or the request refers to it.
    fn was_known(&self, at: usize, draft: &Draft<'c>, address: &Address) -> bool {
        let (operation, Some(id)) = (draft.layout.operation, address.ids.last()) else { return true };
        let is_in_path = item_paths(operation).iter().any(|path| Address::new(path, &draft.ids()) == *address);
        // `POST /teams/{}/users {"userId": 1}` responds with that user.
        let is_collection = address.template.strip_suffix("/{}") == Some(&template(operation));
        let is_referred = || {
            let mut ids = self.fields(at, draft).into_iter().filter(|field| is_id(&field.name));
            !is_collection && !self.provenance.is_unique_id(id) && ids.any(|field| field.text() == *id)
        };
        // Resources of different kinds may have the same small number.
        is_in_path || (serial_number(id).is_none() && self.provenance.was_shown(id)) || is_referred()
    }

    fn is_new_despite_status(&mut self, at: usize, draft: &Draft<'c>, address: &Address) -> bool {
        let has_own_parent = parent(draft).is_some_and(|parent| self.resources.state(&parent) == Some(State::Own));
        // The guard has checked that nothing had this id.
        let has_chosen_id = self.fields(at, draft).iter().any(|field| {
            field.kind == Kind::Id && address.ids.last() == Some(&field.text()) && !self.is_intended(draft, field)
        });
        if has_chosen_id {
            return true;
        }
        if !has_own_parent && !self.subjects[at].evidence.is_proven {
            let request = self.selective_values(at, draft);
            let evidence = &mut self.subjects[at].evidence;
            let Some(same) = evidence.doubts.iter().position(|doubt| doubt.request == request) else {
                evidence.doubts.push(Doubt { address: address.clone(), request });
                return false;
            };
            evidence.is_proven = true;
            let first = evidence.doubts.remove(same).address;
            self.adopt(&first);
        }
        !self.resources.precedes_run(address)
    }

    fn selective_values(&self, at: usize, draft: &Draft<'c>) -> Vec<Option<Value>> {
        let mut rest = draft.clone();
        for field in self.fields(at, draft) {
            let text = field.text();
            let is_made_up = field.ty.is_some() && (text.is_empty() || self.provenance.is_unique_name(&text));
            let is_unique = is_made_up || self.provenance.is_minted(&text);
            if self.plan.value(&field.name) != Some(&text) && (is_unique || self.provenance.is_own_id(&text)) {
                rest.insert(&field.spot, Value::Null);
            }
        }
        rest.values
    }

    /// Takes note of a successful `POST` that has probably created something, at an unknown path.
    fn note_stray(&mut self, at: usize, draft: &Draft<'c>) {
        let mut fields = self.fields(at, draft);
        fields.retain(|field| field.kind != Kind::Other || self.provenance.is_unique_name(&field.text()));
        let field = fields.iter().min_by_key(|field| field.kind == Kind::Other);
        let mark = field.map(|field| format!("`{}` is {}", field.place, field.value));
        let stray = Stray { parent: parent(draft), mark };
        let strays = &mut self.subjects[at].evidence.strays;
        if stray.mark.is_none() || !strays.contains(&stray) {
            strays.push(stray);
        }
    }
}

/// The resource below which a request writes.
fn parent(draft: &Draft<'_>) -> Option<Address> {
    item_paths(draft.layout.operation).last().map(|path| Address::new(path, &draft.ids()))
}
