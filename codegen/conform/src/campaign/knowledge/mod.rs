//! What a run knows about the server and its data.
//!
//! Nothing here has a client, so every function of [`Knowledge`] can be tested without a server.

pub(super) mod fields;
pub(super) mod keys;

use std::collections::{HashMap, HashSet};
use std::rc::Rc;

use counterpart_build::UnreadOperation;
use counterpart_model::{Alternative, Contract, Method, Operation, Scheme, Type};
use counterpart_values::names::has_word;
use counterpart_values::resources::{
    Address, ItemPath, declares_created, is_reading, item_paths, match_path, template, title,
};
use serde_json::Value;

use self::fields::{Role, Target};
use self::keys::Keys;
use super::options::Plan;
use super::probe::any_string;
use crate::client::Request;
use crate::draft::{Draft, Input, Layout, Spot};
use crate::names::{counts_as_read, is_account, is_destructive_read};
use crate::operation_index::{OperationIndex, PerOperation};
use crate::provenance::Provenance;
use crate::resources::{Resources, State};
use crate::values::{Leaf, Recipe, collect_leaves};
use crate::{Side, Validator};

pub(super) struct Knowledge<'c> {
    pub(super) plan: &'c Plan,
    pub(super) contract: &'c Contract,
    /// For the values of requests.
    pub(super) validator: Validator<'c>,
    pub(super) responses: Validator<'c>,
    pub(super) resources: Resources,
    pub(super) provenance: Provenance,
    pub(super) keys: Keys,
    pub(super) operations: PerOperation<Facts<'c>>,
    /// The operation that has created resources, by the template of their path.
    pub(super) creators: HashMap<String, OperationIndex>,
    /// The results of the lookups that the guard has asked for.
    pub(super) lookups: HashMap<Lookup, Existence>,
    /// Whether the run has sent a request that may change data.
    pub(super) has_written: bool,
}

/// What is known about one operation.
pub(super) struct Facts<'c> {
    pub(super) operation: &'c Operation,
    pub(super) template: String,
    /// The reason for which the operation is not called.
    pub(super) skip: Option<String>,
    pub(super) target: Target,
    pub(super) layouts: Vec<Rc<Layout<'c>>>,
    pub(super) baseline: Option<Baseline<'c>>,
    /// The number of attempts to build a baseline.
    pub(super) attempts: usize,
    /// By the place of a field.
    pub(super) roles: HashMap<String, Role>,
    /// The places of the fields in which the server has refused unique values.
    pub(super) verbatim: HashSet<String>,
    /// True if only a unique name shows that a resource is the one which the operation has written.
    pub(super) needs_unique_names: bool,
    /// Set if the operation takes another value in its path than the `GET` of the resource does.
    pub(super) path_key: Option<PathKey>,
    /// True if the operation has not found a resource by its name, or the `GET` finds it by its
    /// name and by its id.
    pub(super) takes_ids: bool,
    /// True if the run no longer expects the operation to create a resource.
    pub(super) has_failed_to_create: bool,
    /// The names and values of the references to existing resources without which the server has
    /// refused the operation.
    pub(super) needed_references: HashSet<(String, String)>,
}

/// The request from which the others for an operation are derived.
#[derive(Debug, Clone)]
pub(crate) struct Baseline<'c> {
    pub(crate) draft: Draft<'c>,
    pub(crate) recipe: Recipe,
    /// False if no attempt has succeeded; `draft` is then the first one.
    pub(crate) has_succeeded: bool,
    /// Set if a request has succeeded since the resources in this one were chosen.
    pub(crate) was_used: bool,
    pub(crate) renewal: Renewal,
    /// Ids of new resources that replace those in the query and the body.
    pub(crate) references: Vec<(Spot, Value)>,
}

/// The parts that have to be new for a request to succeed again.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Renewal {
    Nothing,
    Texts,
    /// The texts, and the resources in the path, the query and the body.
    Resources,
}

/// The property whose value an operation takes for one kind of resource in its path.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct PathKey {
    pub(crate) path: ItemPath,
    /// See [`counterpart_values::resources::Identifier::place`].
    pub(crate) place: String,
}

/// An address that has to be read before a request may be sent.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) enum Lookup {
    /// The request writes there. The result only holds for that request.
    Target(Address),
    /// The request has a made-up name, which an earlier run with the same seed may have left there.
    Name(Address),
    /// A value in the request may refer to it.
    Reference(Address),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Existence {
    Absent,
    /// The server has a resource there, or has not denied it.
    Possible,
}

impl<'c> Knowledge<'c> {
    pub(super) fn new(plan: &'c Plan, contract: &'c Contract) -> Self {
        let resources = Resources::new(contract);
        let facts = |operation: &'c Operation| Facts {
            operation,
            template: template(operation),
            skip: plan.reason_to_skip(operation),
            target: Target::new(&resources, operation),
            layouts: Layout::all(operation),
            baseline: None,
            attempts: 0,
            roles: HashMap::new(),
            verbatim: HashSet::new(),
            needs_unique_names: false,
            path_key: None,
            takes_ids: false,
            has_failed_to_create: false,
            needed_references: HashSet::new(),
        };
        let operations = PerOperation::new(contract, facts);

        Self {
            plan,
            contract,
            validator: Validator::new(&contract.types, Side::Request),
            responses: Validator::new(&contract.types, Side::Response),
            resources,
            provenance: Provenance::new(contract, &plan.hints),
            keys: Keys::default(),
            operations,
            creators: HashMap::new(),
            lookups: HashMap::new(),
            has_written: false,
        }
    }

    pub(super) fn operation(&self, at: OperationIndex) -> &'c Operation {
        self.operations[at].operation
    }

    /// `GET /pets/{petId}`
    pub(super) fn title(&self, at: OperationIndex) -> String {
        title(self.operation(at))
    }

    pub(super) fn baseline(&self, at: OperationIndex) -> Option<&Baseline<'c>> {
        self.operations[at].baseline.as_ref()
    }

    /// Returns true if the baseline of an operation has succeeded.
    pub(super) fn is_established(&self, at: OperationIndex) -> bool {
        self.baseline(at).is_some_and(|baseline| baseline.has_succeeded)
    }

    /// The operation that is called with this method and path template.
    pub(super) fn find(&self, method: Method, wanted: &str) -> Option<OperationIndex> {
        self.operations.indices().find(|at| {
            let Facts { operation, template, skip, .. } = &self.operations[*at];
            skip.is_none() && operation.method == method && template == wanted
        })
    }

    /// Returns true if the run has created such a resource, or still expects to.
    pub(super) fn can_create(&self, kind: &ItemPath) -> bool {
        let may_create = |facts: &Facts<'_>| match facts.operation.method {
            _ if facts.skip.is_some() || facts.has_failed_to_create => false,
            Method::Post => self.resources.kinds.added_by(facts.operation) == Some(kind),
            Method::Put => facts.template == kind.template,
            _ => false,
        };
        self.creators.contains_key(&kind.template) || self.operations.iter().any(may_create)
    }

    /// Returns true if the run can create such a resource, or could if the user had selected the
    /// operation for it. Leaving that out is no permission to use the existing ones.
    pub(super) fn is_creatable(&self, kind: &ItemPath) -> bool {
        let is_excluded_creation = |facts: &Facts<'_>| match facts.operation.method {
            _ if self.plan.selection.contains(facts.operation) => false,
            Method::Post => self.resources.kinds.added_by(facts.operation) == Some(kind),
            Method::Put => facts.template == kind.template && declares_created(facts.operation),
            _ => false,
        };
        self.can_create(kind) || self.operations.iter().any(is_excluded_creation)
    }

    pub(super) fn is_own(&self, address: &Address) -> bool {
        self.resources.state(address) == Some(State::Own)
    }

    /// The resources of a kind that the run created, including those that it has since deleted.
    pub(super) fn created_by_run<'k>(
        &'k self,
        kind: &'k ItemPath,
    ) -> impl Iterator<Item = &'k Address> {
        self.resources.at(kind, State::Own).chain(self.resources.at(kind, State::Gone))
    }

    /// Whether the user passed the ID of an item in a request's path with `--value`.
    pub(super) fn is_named_item(&self, path: &ItemPath, draft: &Draft<'c>) -> bool {
        let Some(named) = self.plan.value(&path.parameter) else { return false };
        let address = Address::new(path, &draft.ids());
        if address.ids.last().is_none_or(|id| id != named) {
            return false;
        }

        // Naming issue 7 of project 5 gives no permission for issue 7 of project 1.
        self.fits_named_ids(&item_paths(draft.layout.operation), &address)
            || self.has_own_ancestor(&address)
    }

    /// Whether an address has the IDs that the user passed for the parameters of these paths.
    pub(super) fn fits_named_ids(&self, paths: &[ItemPath], address: &Address) -> bool {
        let mut levels = paths.iter().zip(&address.ids);
        levels.all(|(level, id)| self.plan.value(&level.parameter).is_none_or(|named| named == id))
    }

    pub(super) fn is_own_or_named_item(&self, path: &ItemPath, draft: &Draft<'c>) -> bool {
        self.is_own(&Address::new(path, &draft.ids())) || self.is_named_item(path, draft)
    }

    /// The `GET` that the run can call to read a resource.
    pub(super) fn reader_of(&self, address: &Address) -> Option<OperationIndex> {
        self.find(Method::Get, &address.template)
    }

    /// Whether the run can call a `GET` with this path template.
    pub(super) fn has_reader(&self, template: &str) -> bool {
        self.find(Method::Get, template).is_some()
    }

    /// Whether a request value matches its schema.
    pub(super) fn is_valid(&self, ty: &Type, value: &Value) -> bool {
        self.validator.check(ty, value).is_ok()
    }

    /// Returns true if a resource is below one that the run has created, and so belongs to it.
    pub(super) fn has_own_ancestor(&self, address: &Address) -> bool {
        self.resources.kinds.paths.iter().any(|outer| {
            outer.depth < address.ids.len()
                && address.template.starts_with(&outer.template)
                && self.is_own(&Address::new(outer, &address.ids))
        })
    }

    pub(super) fn has_own_parent(&self, draft: &Draft<'c>) -> bool {
        draft.last_address().is_some_and(|parent| self.is_own(&parent))
    }

    /// Takes a resource for one of the run, which may change and delete it.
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

    /// Whether the run may call an operation, and neither its method nor its name suggests a
    /// change.
    pub(super) fn is_plain_read(&self, at: OperationIndex) -> bool {
        let Facts { operation, skip, .. } = &self.operations[at];
        skip.is_none() && counts_as_read(operation) && !is_destructive_read(operation)
    }

    /// Returns true if the user has allowed an operation everything, or it changes nothing.
    pub(super) fn is_unrestricted(&self, operation: &Operation) -> bool {
        is_reading(operation) || self.plan.may_overwrite(operation)
    }

    /// Returns true if the server may route a request to an operation that is not selected, as
    /// `GET /users/{name}` with the name `export` reaches `GET /users/export`. In the opposite
    /// case, the path without the parameter has priority.
    pub(super) fn reaches_unselected(&self, at: OperationIndex, request: &Request) -> bool {
        let intended = self.operation(at);
        self.unselected(request).any(|other| {
            request.method != intended.method.as_str()
                || match_path(&other, &template(intended)).is_none()
        })
    }

    /// The templates of the operations that are unselected or withheld reads, and have the method
    /// and the path of a request.
    pub(super) fn unselected(&self, request: &Request) -> impl Iterator<Item = String> {
        let path = request.path.split('?').next().unwrap_or_default();
        let selection = &self.plan.selection;
        let read = self.operations.iter().filter(move |Facts { operation, skip, .. }| {
            skip.is_some()
                && operation.method.as_str() == request.method
                && (!selection.contains(operation) || self.plan.withholds_read(operation))
        });
        let unread = self.unread(request).filter(|one| !selection.contains_unread(one));
        let templates = read.map(|one| &one.template).chain(unread.map(|one| &one.template));
        let templates = templates.cloned().chain(selection.absent_templates(&request.method));

        // Some servers decode a slash before routing, which turns a write into another operation.
        let decoded = (request.method != "GET").then(|| path.replace("%2F", "/"));
        templates.filter(move |template| {
            let matches = |path: &str| match_path(template, path).is_some();
            matches(path) || decoded.as_deref().is_some_and(matches)
        })
    }

    /// The operations that could not be read, and may have the method of a request.
    pub(super) fn unread(&self, request: &Request) -> impl Iterator<Item = &UnreadOperation> {
        self.plan.hints.unread.iter().filter(|one| one.may_have_method(&request.method))
    }

    pub(super) fn schemes(&self, alternative: &Alternative) -> Vec<&'c Scheme> {
        alternative
            .schemes
            .iter()
            .filter_map(|(id, _)| self.contract.schemes.get(id.0 as usize))
            .collect()
    }

    /// Returns true for a name that the run has written, and that is too random to be that of
    /// another resource.
    pub(super) fn is_made_up(&self, name: &str) -> bool {
        self.provenance.was_written(name) && self.provenance.is_unique_name(name)
    }

    pub(super) fn has_made_up_text(&self, value: &Value) -> bool {
        any_string(value, &|text| self.is_made_up(text))
    }

    /// Whether a request may create an account, judging by its path or by a password in it.
    pub(super) fn may_create_account(&self, draft: &Draft<'c>) -> bool {
        let operation = draft.layout.operation;
        let path = template(operation);
        let path = path.trim_end_matches("/{}");
        // `POST /groups/{name}/users` only adds a member.
        let is_named = !path.contains("{}") && path.rsplit('/').next().is_some_and(is_account);
        let has_password =
            || self.leaves(draft).iter().any(|(_, leaf)| has_word(leaf.name, &["password"]));

        match operation.method {
            Method::Post => {
                is_named || (self.resources.kinds.is_creator(operation) && has_password())
            }
            Method::Put => declares_created(operation) && (is_named || has_password()),
            _ => false,
        }
    }

    /// The strings and numbers of a request.
    pub(super) fn leaves<'d>(&self, draft: &'d Draft<'c>) -> Vec<(Spot, Leaf<'d>)> {
        let mut all = Vec::new();
        for (input, Input { name, ty, .. }) in draft.layout.inputs.iter().enumerate() {
            let Some(value) = draft.value(input) else { continue };

            let root = (Spot::root(input), Leaf { name, ty });
            collect_leaves(&self.validator, root, value, &mut all);
        }
        all
    }
}
