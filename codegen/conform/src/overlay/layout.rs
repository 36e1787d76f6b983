//! Where a body has the declared values, if it isn't the declared object or list itself.

use counterpart_document::load::Node;
use counterpart_openapi::is_remark;
use serde_json::Value;

use super::Observation;
use super::keywords::{declared, flatten, is_union, refuses_type_of, shares_property};
use super::source::{Source, items};
use crate::envelope::Misfit;

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Layout {
    /// An envelope, or an unrelated object. A page is an envelope around the declared list.
    Object(Misfit),
    /// A list of the declared object.
    List,
    /// Either an empty [list](Self::List), or PHP's notation for an empty object.
    EmptyList,
    /// Only the list that the declared page has in this property.
    ListOfPage(String),
    /// A single item of the declared list.
    Item,
}

impl Layout {
    /// Returns `None` if a body is laid out as declared, or can't be recognized.
    pub(super) fn find<'w>(
        source: &Source<'w>,
        observation: &Observation<'_>,
        schema: Node<'w>,
        body: &Value,
    ) -> Option<Self> {
        if let Some(misfit) = observation.misfit {
            return Some(Self::Object(misfit.clone()));
        }
        let parts = flatten(source, &[schema], Some(body));
        if observation.response.status >= 300
            || !refuses_type_of(source, schema, body)
            || parts.iter().any(|part| is_union(*part))
        {
            return None;
        }

        match body {
            Value::Array(values) => Self::of_array(source, &parts, values),
            Value::Object(members) => {
                let item = flatten(source, &[items_of(source, schema)?], None);
                let lists = members.iter().filter(|(name, value)| {
                    !is_remark(name) && value.as_array().is_some_and(|all| are_items(&item, all))
                });
                // Without a required property, the item's schema would accept an error message.
                let required = item.iter().flat_map(|part| items(*part, "required"));
                let is_item =
                    required.filter_map(Node::as_str).any(|name| members.contains_key(name));
                match lists.collect::<Vec<_>>()[..] {
                    // An item can have a list too, such as its children.
                    [(name, _)] if declared(&item).all(|property| property.name != name) => {
                        Some(Self::Object(Misfit::Envelope(vec![name.clone()])))
                    }
                    _ => is_item.then_some(Self::Item),
                }
            }
            _ => None,
        }
    }

    fn of_array<'w>(source: &Source<'w>, parts: &[Node<'w>], values: &[Value]) -> Option<Self> {
        if !values.is_empty() && values.iter().all(|value| shares_property(parts, value)) {
            return Some(Self::List);
        }
        let mut lists = declared(parts).filter(|property| {
            let item = items_of(source, property.value).filter(|_| !is_remark(property.name));
            item.is_some_and(|item| are_items(&flatten(source, &[item], None), values))
        });
        let is_page = declared(parts).all(|property| property.name != "id");
        match (lists.next(), lists.next()) {
            (Some(list), None) if is_page => Some(Self::ListOfPage(list.name.to_owned())),
            _ => values.is_empty().then_some(Self::EmptyList),
        }
    }

    /// Returns the part of the declared schema that the body has, and the values that it describes.
    pub(super) fn content<'w, 'v>(
        &self,
        source: &Source<'w>,
        schema: Node<'w>,
        body: &'v Value,
    ) -> Option<(Node<'w>, &'v [Value])> {
        let values = match self {
            Self::Object(Misfit::Envelope(path)) => {
                std::slice::from_ref(path.iter().try_fold(body, |outer, name| outer.get(name))?)
            }
            Self::List => body.as_array()?,
            Self::ListOfPage(_) | Self::Item => std::slice::from_ref(body),
            Self::Object(Misfit::Unrelated) | Self::EmptyList => return None,
        };
        Some((self.declared_part(source, schema)?, values))
    }

    /// The part of the declared schema that remains in the repaired one.
    pub(super) fn declared_part<'w>(
        &self,
        source: &Source<'w>,
        schema: Node<'w>,
    ) -> Option<Node<'w>> {
        match self {
            Self::Item => items_of(source, schema),
            Self::ListOfPage(name) => {
                let parts = flatten(source, &[schema], None);
                declared(&parts).find(|one| one.name == name).map(|one| one.value)
            }
            _ => Some(schema),
        }
    }

    /// Describes the body, as the object of a sentence.
    pub(super) fn description(&self) -> String {
        match self {
            Self::Object(misfit) => misfit.description(),
            Self::List => "a list of the declared object".to_owned(),
            Self::EmptyList => "an empty array".to_owned(),
            Self::ListOfPage(name) => format!("only the list that's declared as `{name}`"),
            Self::Item => "a single item of the declared list".to_owned(),
        }
    }
}

fn items_of<'w>(source: &Source<'w>, list: Node<'w>) -> Option<Node<'w>> {
    flatten(source, &[list], None).into_iter().find_map(|part| part.get("items"))
}

/// Returns true if the values may be those that the parts of an item's schema describe.
fn are_items(item: &[Node<'_>], values: &[Value]) -> bool {
    declared(item).next().is_none() || values.iter().all(|value| shares_property(item, value))
}
