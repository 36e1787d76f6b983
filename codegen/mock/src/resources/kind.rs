//! One kind of resource: the types that show it, and the place of its id.

use std::collections::HashSet;

use counterpart_model::{
    Content, Member, Method, Operation, Place, PropertyPath, Status, Type, Types,
};
use counterpart_values::json::scalar;
use counterpart_values::names::{is_id, stem};
use counterpart_values::resources::{
    Address, Identity, ItemPath, declares_created, item_paths, key_names, template, title,
};
use serde_json::Value;

use super::outline::{identifiers, is_same, list_in, request_type, success_type, wrapper};
use super::proto_names;
use super::roles::{Role, is_directly_below};
use crate::document::Document;

/// Stands for a parameter such as `owner` in `/repos/{owner}/{repo}`, if nothing supplies it.
const UNKNOWN_OWNER: &str = "mock";

#[derive(Debug)]
pub(crate) struct Kind {
    /// That of a singleton, such as `/settings`, has no parameter of its own.
    pub(crate) path: ItemPath,
    /// The parameters before the last one that a resource supplies itself.
    leading: Vec<String>,
    /// `POST /todos`. Without such an operation, the resources exist from the start.
    pub(crate) creator: Option<String>,
    /// Whether a `POST` adds resources to a collection.
    pub(crate) is_posted: bool,
    /// The type of the id in a path. `None` if no operation has such a path.
    pub(crate) parameter: Option<Type>,
    /// The other types of the id in paths, such as that of `/todos/{id}/comments`.
    pub(crate) other_parameters: Vec<Type>,
    /// `/` for paths such as `/todos/{id}/`.
    pub(crate) path_suffix: &'static str,
    /// The property with the id, and its type.
    pub(crate) key: Option<(PropertyPath, Type)>,
    /// Whether the property `name` has the path, as is usual in protos.
    pub(crate) is_named_by_path: bool,
    /// That of the `GET` comes first.
    pub(crate) views: Vec<View>,
    /// The names of the properties that requests can set.
    pub(crate) writable: HashSet<String>,
}

/// The type with which a response shows a resource.
#[derive(Debug)]
pub(crate) struct View {
    /// The index of the operation in the contract.
    pub(crate) operation: usize,
    pub(crate) role: Role,
    /// The place of the resource, or of the array of them, in the body.
    pub(crate) place: PropertyPath,
    pub(crate) ty: Type,
}

impl Kind {
    /// `uses` has the index and the role of each operation on this kind.
    pub(super) fn new(
        document: &Document,
        (path, leading): (ItemPath, Vec<String>),
        uses: &[(usize, Role)],
    ) -> Self {
        let types = &document.contract.types;
        let operation = |index: usize| &document.contract.operations[index];
        let in_role = |wanted: Role| {
            uses.iter().filter(move |(_, role)| *role == wanted).map(|(index, _)| operation(*index))
        };

        let addressing = uses.iter().map(|(index, _)| operation(*index));
        let addressing =
            addressing.filter(|one| template(one) == path.template).min_by_key(|one| one.method);
        let has_slash = addressing.is_some_and(|one| one.path.text.ends_with('/'));
        let parameter = addressing.filter(|_| !path.parameter.is_empty()).and_then(last_parameter);

        // Without these signs, a `PUT` only changes what exists already.
        let creates = |put: &&Operation| {
            let only_reader_misses =
                in_role(Role::Read).any(declares_absence) && !declares_absence(put);
            declares_created(put) || in_role(Role::Delete).next().is_some() || only_reader_misses
        };
        let put = || in_role(Role::Replace).find(creates).filter(|_| parameter.is_some());
        let post = in_role(Role::Create).next();

        let mut kind = Self {
            leading,
            creator: post.or_else(put).map(title),
            is_posted: post.is_some(),
            parameter: parameter.cloned(),
            other_parameters: Vec::new(),
            path_suffix: if has_slash { "/" } else { "" },
            key: None,
            is_named_by_path: false,
            views: views(document, &path, uses),
            writable: HashSet::new(),
            path,
        };
        for writer in [Role::Create, Role::Replace, Role::Update].into_iter().flat_map(in_role) {
            let members = kind.request_members(types, writer);
            let members = members.filter(|member| !member.read_only);
            let mut names: Vec<String> = members.map(|member| member.name.wire.clone()).collect();
            names.extend(part_names(writer));
            kind.writable.extend(names);
        }

        kind.is_named_by_path = document.is_from_protos()
            && proto_names::is_segment(&kind.path)
            && kind.property(types, "name").is_some();
        if !kind.is_singleton() {
            let shown = kind.views.iter().map(|view| &view.ty);
            let sent = post.and_then(request_type).map(|ty| kind.unwrapped(types, ty).1);
            kind.key = shown
                .chain(sent)
                .find_map(|ty| kind.key_in(types, ty))
                .or_else(|| kind.free_key(types));
        }
        kind
    }

    pub(crate) fn is_singleton(&self) -> bool {
        self.path.parameter.is_empty()
    }

    /// Whether an operation can play the role that its path suggests.
    pub(super) fn supports(&self, document: &Document, index: usize, role: Role) -> bool {
        let types = &document.contract.types;
        let operations = &document.contract.operations;
        let operation = &operations[index];
        match role {
            Role::List | Role::Clear if self.creator.is_none() => false,
            Role::List => {
                let list = success_type(operation).and_then(|ty| list_in(types, ty, &self.path));
                let is_creation = |view: &View| {
                    view.role == Role::Create && operations[view.operation].path == operation.path
                };
                // At another path, the same noun may mean something else.
                list.is_some_and(|(_, item)| {
                    is_directly_below(&self.path, &template(operation))
                        || self.is_shown_by(types, item)
                        || self.views.iter().any(is_creation)
                })
            }
            _ => true,
        }
    }

    /// Whether a type is one with which the operations on this kind respond.
    pub(crate) fn is_shown_by(&self, types: &Types, ty: &Type) -> bool {
        self.views.iter().any(|view| is_same(types, &view.ty, ty))
    }

    /// The declaration of a property in the first response that has it.
    pub(crate) fn property<'t>(&'t self, types: &'t Types, name: &str) -> Option<&'t Member> {
        let mut members = self.views.iter().flat_map(|view| types.properties_of(&view.ty));
        members.find(|member| member.name.wire == name)
    }

    /// The property of a body that wraps the resource, if there is one, and the resource's type.
    pub(crate) fn unwrapped<'t>(
        &self,
        types: &'t Types,
        ty: &'t Type,
    ) -> (Option<String>, &'t Type) {
        // `{"address": {…}}` may also be a change of the resource's address.
        let name =
            wrapper(types, ty, &self.path).filter(|name| self.property(types, name).is_none());
        match types.properties_of(ty).find(|member| Some(&member.name.wire) == name.as_ref()) {
            Some(member) => (name, &member.ty),
            None => (None, ty),
        }
    }

    /// The id that a resource has in its properties.
    pub(crate) fn id_in(&self, resource: &Value) -> Option<String> {
        let (place, _) = self.key.as_ref()?;
        scalar(place.iter().try_fold(resource, |value, name| value.get(name))?)
    }

    /// The address of a new resource. `ids` are those in the path of the request.
    pub(crate) fn address(&self, ids: &[String], resource: &Value, id: String) -> Address {
        let parents = self.path.depth.saturating_sub(self.leading.len() + 1);
        let mut own: Vec<String> = ids.iter().take(self.path.depth - 1).cloned().collect();

        if own.len() + 1 < self.path.depth {
            let identity = Identity::new(&self.path, &self.leading, resource, &Value::Null);
            let supplied = identity.keys().first().and_then(|key| identity.ids(key));
            let supplied = supplied.into_iter().flatten().take(self.leading.len());
            own.extend(supplied.skip(own.len().saturating_sub(parents)));
            own.resize(self.path.depth - 1, UNKNOWN_OWNER.to_owned());
        }
        Address::below(&self.path, &own, id)
    }

    fn request_members<'t>(
        &self,
        types: &'t Types,
        operation: &'t Operation,
    ) -> impl Iterator<Item = &'t Member> + use<'t> {
        let resource = request_type(operation).map(|ty| self.unwrapped(types, ty).1);
        resource.into_iter().flat_map(|ty| types.properties_of(ty))
    }

    /// The property for the id of a resource whose schema declares no properties at all.
    fn free_key(&self, types: &Types) -> Option<(PropertyPath, Type)> {
        let is_free = |view: &View| match types.behind(&view.ty) {
            Type::Map(map) => map.values == Type::Json,
            other => *other == Type::Json,
        };
        // What a `PUT` stores at a key is read again as it is.
        self.views.first().filter(|view| self.is_posted && is_free(view))?;

        let name = if is_id(&self.path.parameter) { "id" } else { &self.path.parameter };
        Some((vec![name.to_owned()], self.parameter.clone().unwrap_or(Type::Json)))
    }

    fn key_in(&self, types: &Types, ty: &Type) -> Option<(PropertyPath, Type)> {
        let names = key_names(&self.path);
        let type_of = |object, name: &str| {
            types.properties_of(object).find(|member| member.name.wire == name).map(|one| &one.ty)
        };
        let is_integer = |ty: &Type| matches!(types.behind(ty), Type::Integer(_) | Type::Number(_));

        // Kubernetes has the name of an object in its `metadata`.
        let holders = [(None, Some(ty)), (Some("metadata"), type_of(ty, "metadata"))];
        let mut candidates = Vec::new();
        for (outer, holder) in holders {
            for found in holder.map_or_default(|ty| identifiers(types, ty, &self.path)) {
                let Some(ty) = holder.and_then(|holder| type_of(holder, &found.text)) else {
                    continue;
                };
                let is_named = names.contains(&found.place);
                let agrees =
                    self.parameter.as_ref().is_none_or(|own| is_integer(own) == is_integer(ty));

                // `{todoId}` is never a title, but `{repo}` may be a name.
                let is_possible = agrees
                    && outer.is_none()
                    && (is_id(&found.text) || !is_id(&self.path.parameter));
                let is_path = self.is_named_by_path && found.place == stem("name");
                if (is_named || is_possible) && !is_path {
                    let place = outer.map(str::to_owned).into_iter().chain([found.text]).collect();
                    candidates.push(((!agrees, !is_named), (place, ty.clone())));
                }
            }
        }
        candidates.into_iter().min_by_key(|(rank, _)| *rank).map(|(_, key)| key)
    }
}

fn views(document: &Document, path: &ItemPath, uses: &[(usize, Role)]) -> Vec<View> {
    let types = &document.contract.types;
    let view = |&(index, role): &(usize, Role)| {
        let operation = &document.contract.operations[index];
        let body = success_type(operation)?;
        let (place, ty) = match role {
            Role::List if is_directly_below(path, &template(operation)) => {
                list_in(types, body, path)?
            }
            Role::Read | Role::Create | Role::Replace => {
                let name = wrapper(types, body, path);
                let member =
                    types.properties_of(body).find(|one| Some(&one.name.wire) == name.as_ref());
                (Vec::from_iter(name), member.map_or(body, |member| &member.ty))
            }
            _ => return None,
        };
        Some(View { operation: index, role, place, ty: ty.clone() })
    };

    let mut views: Vec<View> = uses.iter().filter_map(view).collect();
    views.sort_by_key(|view| {
        let method = document.contract.operations[view.operation].method;
        (view.role != Role::Read, method != Method::Get)
    });
    views
}

fn last_parameter(operation: &Operation) -> Option<&Type> {
    parameter_type(operation, &item_paths(operation).pop()?)
}

/// The type of the parameter with which a part of an operation's path ends.
pub(super) fn parameter_type<'o>(operation: &'o Operation, path: &ItemPath) -> Option<&'o Type> {
    let mut parameters = operation.parameters.iter().filter(|one| one.place == Place::Path);
    parameters.find(|one| one.name.wire == path.parameter).map(|one| &one.ty)
}

fn declares_absence(operation: &Operation) -> bool {
    operation.errors.iter().any(|error| error.status == Status::Exact(404))
}

fn part_names(operation: &Operation) -> impl Iterator<Item = String> {
    let media = operation.request_media().iter();
    let parts = media.flat_map(|media| match &media.content {
        Content::Multipart(parts) => parts.as_slice(),
        _ => &[],
    });
    // Files are not kept, so a property of that name gets a generated value.
    parts.filter(|part| part.content != Content::Bytes).map(|part| part.name.wire.clone())
}
