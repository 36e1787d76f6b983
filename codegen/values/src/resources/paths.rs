//! The resources that the paths of a contract address.

use std::collections::HashSet;

use counterpart_model::{
    Contract, Media, Member, Method, Operation, PathPart, Shape, Status, Type,
};

use super::address::percent_decoded;
use super::identity::key_names;
use crate::names::stem;

/// Stemmed parameter names that say nothing about the kind of resource.
const GENERIC_KEYS: [&str; 6] = ["id", "nam", "kei", "slug", "cod", "uuid"];

/// A kind of resource: the start of a path, up to one of its parameters.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ItemPath {
    /// Without the names of parameters, which may differ between operations: `/pets/{}/notes/{}`.
    pub template: String,
    /// The stem of the segment before the last parameter.
    pub noun: String,
    /// The name of the last parameter.
    pub parameter: String,
    /// The stem of that name.
    pub key: String,
    /// The number of parameters.
    pub depth: usize,
}

impl ItemPath {
    /// The template of the path that lists and creates these resources.
    pub fn collection(&self) -> &str {
        self.template.trim_suffix("/{}")
    }

    /// Returns true if a name may refer to such a resource: `petId`, `parentPetIds` or `pet`. It
    /// must be a stem.
    pub fn is_referred_by(&self, name: &str) -> bool {
        let Self { noun, key, .. } = self;
        if name == noun || (name == key && !GENERIC_KEYS.contains(&name)) {
            return true;
        }

        let mut qualifiers = ["id", key].into_iter().filter_map(|key| name.strip_suffix(key));
        !noun.is_empty() && qualifiers.any(|qualifier| qualifier.ends_with(noun))
    }

    /// Whether an operation is the `POST` of the collection.
    pub fn is_created_by(&self, operation: &Operation) -> bool {
        operation.method == Method::Post && template(operation) == self.collection()
    }

    /// Whether an operation responds with such a resource. `POST /teams/{}/users` may respond with
    /// a membership, whose id is also that of an unrelated user.
    pub fn is_returned_by(&self, contract: &Contract, operation: &Operation) -> bool {
        let operations = contract.operations.iter();
        let peers = operations.filter(|other| self.is_read_by(other) || self.is_created_by(other));
        let known: Vec<&Type> = peers.filter_map(json_response).collect();
        if self.is_created_by(operation) || known.is_empty() {
            return true;
        }
        json_response(operation)
            .is_some_and(|ty| matches!(ty, Type::Named(_)) && known.contains(&ty))
    }

    /// Whether the document shows that an operation returns exactly one such resource, rather than
    /// a list, a count or nothing.
    ///
    /// The response must have the same properties as the resource's `GET`. Matching its `POST` is
    /// only enough if they include the ID, because a `POST` may return a list in an envelope. An
    /// envelope with untyped content never matches.
    pub fn is_sole_response_of(&self, contract: &Contract, operation: &Operation) -> bool {
        let Some(shape) = response_shape(contract, operation) else { return false };
        let members = if let Shape::Object(object) = shape { &object.members[..] } else { &[] };
        let has_id =
            members.iter().any(|member| key_names(self).contains(&stem(&member.name.wire)));
        let has_untyped = members
            .iter()
            .any(|member| matches!(contract.types.behind(&member.ty), Type::Json | Type::Map(_)));

        let operations = contract.operations.iter();
        let peers = operations
            .filter(|other| self.is_read_by(other) || (has_id && self.is_created_by(other)));
        let mut shapes = peers.filter_map(|peer| response_shape(contract, peer));
        shapes.any(|other| match other {
            // Objects are compared by their properties, because a document may repeat a schema.
            Shape::Object(other) if has_id => {
                let names = members.iter().map(|member| &member.name.wire);
                names.eq(other.members.iter().map(|member| &member.name.wire))
            }
            Shape::Object(_) if members.is_empty() || has_untyped => false,
            Shape::Object(other) => {
                members.iter().map(signature).eq(other.members.iter().map(signature))
            }
            _ => std::ptr::eq(shape, other),
        })
    }

    pub(super) fn has_creator(&self, contract: &Contract) -> bool {
        contract.operations.iter().any(|operation| self.is_created_by(operation))
    }

    pub(super) fn has_noun(&self, noun: &str) -> bool {
        !noun.is_empty() && self.noun == noun
    }

    fn is_read_by(&self, operation: &Operation) -> bool {
        operation.method == Method::Get && template(operation) == self.template
    }
}

/// The shape of an operation's successful JSON response, or `None` for an array.
fn response_shape<'c>(contract: &'c Contract, operation: &'c Operation) -> Option<&'c Shape> {
    let ty = contract.types.behind(json_response(operation)?);
    Some(&contract.types.definition_of(ty)?.shape)
}

fn signature(member: &Member) -> (&str, &Type) {
    (&member.name.wire, &member.ty)
}

/// The templates that are only the start of an address, such as `/repos/{}` before `/repos/{}/{}`.
pub(super) fn partial_templates(contract: &Contract) -> HashSet<String> {
    let mut partial = HashSet::new();
    let mut whole = HashSet::new();
    for (own, paths) in contract.operations.iter().map(walk) {
        for ItemPath { template, noun, key, .. } in paths {
            // `/buckets/{bucket}/{key}` has a bucket, even if no operation addresses it.
            let is_resource = matches!(key.trim_prefix(&noun), "" | "id");
            let is_continued =
                own.strip_prefix(&template).is_some_and(|rest| rest.starts_with("/{}"));
            if is_continued && !is_resource { &mut partial } else { &mut whole }.insert(template);
        }
    }
    &partial - &whole
}

/// The type of the first JSON body among the successful responses.
pub fn json_response(operation: &Operation) -> Option<&Type> {
    let mut media = operation.responses.iter().flat_map(|response| &response.media);
    media.find_map(Media::json)
}

/// The path of an operation in the form of [`ItemPath::template`].
pub fn template(operation: &Operation) -> String {
    walk(operation).0
}

/// One item path for each path parameter, from left to right.
pub fn item_paths(operation: &Operation) -> Vec<ItemPath> {
    walk(operation).1
}

fn walk(operation: &Operation) -> (String, Vec<ItemPath>) {
    let mut template = String::new();
    let mut noun = String::new();
    let mut items = Vec::new();
    for segment in &operation.path.segments {
        template.push('/');
        for part in &segment.parts {
            match part {
                PathPart::Literal(text) => {
                    template += text;
                    noun = stem(text);
                }
                PathPart::Parameter(name) => {
                    template += "{}";
                    let template = template.clone();
                    let noun = noun.clone();
                    let depth = items.len() + 1;
                    items.push(ItemPath {
                        template,
                        noun,
                        parameter: name.clone(),
                        key: stem(name),
                        depth,
                    });
                }
            }
        }
    }
    (template.trim_end_matches('/').to_owned(), items)
}

/// The values of the parameters, if a path without a query matches a template.
pub fn match_path(template: &str, path: &str) -> Option<Vec<String>> {
    let wanted = template.split('/');
    let found = path.trim_end_matches('/').split('/');
    if wanted.clone().count() != found.clone().count() {
        return None;
    }
    let mut values = Vec::new();
    for (wanted, found) in wanted.zip(found) {
        let mut literals = wanted.split("{}");
        let mut rest = found.strip_prefix(literals.next()?)?;
        for literal in literals {
            let (value, after) =
                if literal.is_empty() { (rest, "") } else { rest.split_once(literal)? };
            values.push(percent_decoded(value));
            rest = after;
        }
        if !rest.is_empty() {
            return None;
        }
    }
    Some(values)
}

/// Whether the method of an operation is safe.
pub fn is_reading(operation: &Operation) -> bool {
    operation.method.is_safe()
}

/// The last segment of the path as the document writes it: `{petId}` or `cancel`.
pub fn last_segment(operation: &Operation) -> &str {
    operation.path.text.trim_end_matches('/').rsplit('/').next().unwrap_or_default()
}

/// The value of an id that a counter may have assigned.
pub fn serial_number(id: &str) -> Option<u32> {
    id.parse().ok().filter(|number| (1..1_000_000_000).contains(number))
}

/// `GET /pets/{petId}`
pub fn title(operation: &Operation) -> String {
    format!("{} {}", operation.method.as_str(), operation.path.text)
}

/// Whether an operation has a response with the status 201.
pub fn declares_created(operation: &Operation) -> bool {
    operation.responses.iter().any(|response| response.status == Status::Exact(201))
}
