//! Derives the role of an operation from its method, its path, and the other operations there.

use std::collections::HashMap;

use counterpart_model::{Contract, Method, Operation, Type};
use counterpart_values::names::stem;
use counterpart_values::resources::{ItemPath, Kinds, declares_created, item_paths, template};

use super::outline::{is_same, list_in, request_type, success_type};

/// What an operation does to a kind of resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Role {
    /// Adds a resource to a collection.
    Create,
    List,
    /// Deletes the resources of a collection.
    Clear,
    Read,
    /// Sets all properties. It may also create the resource at its path.
    Replace,
    /// Sets the properties that the request has.
    Update,
    Delete,
}

/// The operations of a contract, by the template of their path.
pub(super) struct Routes<'c> {
    contract: &'c Contract,
    kinds: &'c Kinds,
    operations: HashMap<String, Vec<&'c Operation>>,
}

impl<'c> Routes<'c> {
    pub(super) fn new(contract: &'c Contract, kinds: &'c Kinds) -> Self {
        let mut operations: HashMap<String, Vec<&Operation>> = HashMap::new();
        for operation in &contract.operations {
            operations.entry(template(operation)).or_default().push(operation);
        }
        Self { contract, kinds, operations }
    }

    pub(super) fn role(&self, operation: &Operation) -> Option<(Role, ItemPath)> {
        let own = template(operation);
        if let Some(path) = self.kinds.paths.iter().find(|path| path.template == own) {
            return Some((self.role_at_item(operation, path)?, path.clone()));
        }
        if let Some(path) = self.created_at(&own) {
            return Some((self.role_at_collection(operation, &own, &path)?, path));
        }

        let collected = self.kinds.collected_by(operation);
        if let Some(path) = collected.filter(|path| is_directly_below(path, &own)) {
            let role = self.role_at_collection(operation, &own, path);
            return Some((role.filter(|role| *role != Role::Create)?, path.clone()));
        }
        if self.is_singleton(&own) {
            return Some((role_by_method(operation.method)?, at_template(operation, own)));
        }

        // `GET /pets/findByStatus` may list the resources of `/pets`.
        let outer = || self.created_at(own.rsplit_once('/')?.0);
        let path = collected.cloned().or_else(outer)?;
        (operation.method == Method::Get).then_some((Role::List, path))
    }

    fn role_at_item(&self, operation: &Operation, path: &ItemPath) -> Option<Role> {
        match operation.method {
            // Stripe changes its resources with `POST`.
            Method::Post if !declares_created(operation) => Some(Role::Update),
            // Next to a creation, this one adds something else to the resource.
            Method::Post if self.created_at(path.collection()).is_some() => None,
            Method::Post => Some(Role::Replace),
            method => role_by_method(method),
        }
    }

    fn role_at_collection(
        &self,
        operation: &Operation,
        own: &str,
        path: &ItemPath,
    ) -> Option<Role> {
        match operation.method {
            Method::Post => Some(Role::Create),
            Method::Get => Some(Role::List),
            _ if !is_directly_below(path, own) => None,
            Method::Delete => operation.body.is_none().then_some(Role::Clear),
            // `PUT /pet` has the id in its body.
            Method::Put | Method::Patch if !self.takes_array(operation) => {
                role_by_method(operation.method)
            }
            _ => None,
        }
    }

    /// The kind of resource that a `POST` at this template creates.
    fn created_at(&self, own: &str) -> Option<ItemPath> {
        let post = self.find(Method::Post, own).filter(|post| !self.takes_array(post))?;
        if let Some(path) = self.kinds.added_by(post) {
            return self.kinds.is_creator(post).then(|| path.clone());
        }

        // The entries of a guestbook are created and listed, but have no path.
        let types = &self.contract.types;
        let list = success_type(self.find(Method::Get, own)?)?;
        let collection = at_template(post, own.to_owned());
        let is_search = success_type(post).is_some_and(|ty| {
            is_same(types, ty, list) || matches!(types.behind(ty), Type::Array(_))
        });
        if is_search || post.body.is_none() || own.ends_with("{}") {
            return None;
        }
        list_in(types, list, &collection)?;
        Some(ItemPath {
            template: format!("{own}/{{}}"),
            parameter: "id".to_owned(),
            key: "id".to_owned(),
            depth: collection.depth + 1,
            noun: collection.noun,
        })
    }

    /// Whether a path without an id of its own can be read and written, as `/settings` can.
    fn is_singleton(&self, own: &str) -> bool {
        let has = |method| self.find(method, own).is_some();
        has(Method::Get) && (has(Method::Put) || has(Method::Patch))
    }

    fn takes_array(&self, operation: &Operation) -> bool {
        let types = &self.contract.types;
        request_type(operation).is_some_and(|ty| matches!(types.behind(ty), Type::Array(_)))
    }

    fn find(&self, method: Method, template: &str) -> Option<&'c Operation> {
        self.operations.get(template)?.iter().copied().find(|one| one.method == method)
    }
}

/// Whether only parameters follow a collection in the path of its resources.
pub(super) fn is_directly_below(path: &ItemPath, collection: &str) -> bool {
    let rest = path.template.strip_prefix(collection);
    rest.is_some_and(|rest| rest.replace("/{}", "").is_empty())
}

fn role_by_method(method: Method) -> Option<Role> {
    match method {
        Method::Get | Method::Head => Some(Role::Read),
        Method::Put => Some(Role::Replace),
        Method::Patch => Some(Role::Update),
        Method::Delete => Some(Role::Delete),
        Method::Post | Method::Options | Method::Trace | Method::Query => None,
    }
}

/// The whole path of an operation as a kind, although it does not end with a parameter.
fn at_template(operation: &Operation, template: String) -> ItemPath {
    ItemPath {
        noun: stem(template.rsplit('/').next().unwrap_or_default()),
        template,
        parameter: String::new(),
        key: String::new(),
        depth: item_paths(operation).len(),
    }
}
