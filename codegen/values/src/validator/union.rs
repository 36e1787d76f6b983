//! Unions, and the properties that their variants see.

use std::borrow::Cow;

use counterpart_model::{JsonType, TaggedUnion, UnionRule, UnionVariant, UntaggedUnion};
use serde_json::{Map, Value};

use super::Checked;
use super::Validator;
use super::memory::address;
use crate::fault::{Fault, Rule};
use crate::union::tag_text;

/// A discriminator that a union has read, and that the schema of its variant does not declare.
#[derive(Debug)]
pub(super) struct HiddenTag {
    /// The address of the object.
    object: usize,
    name: String,
}

/// The properties of an object without its hidden tags. A copy would make the work grow with the
/// depth of a tree.
pub(super) struct Members<'v> {
    all: &'v Map<String, Value>,
    hidden: Vec<String>,
}

impl<'v> Members<'v> {
    pub(super) fn len(&self) -> usize {
        self.all.len() - self.hidden.len()
    }

    pub(super) fn get(&self, name: &str) -> Option<&'v Value> {
        self.all.get(name).filter(|_| self.hidden.iter().all(|tag| tag != name))
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.get(name).is_some()
    }

    pub(super) fn entries(&self) -> impl Iterator<Item = (&'v String, &'v Value)> {
        self.all.iter().filter(|(name, _)| !self.hidden.contains(name))
    }

    pub(super) fn names(&self) -> impl Iterator<Item = &'v String> {
        self.entries().map(|(name, _)| name)
    }
}

impl Validator<'_> {
    pub(super) fn tagged(&self, union: &TaggedUnion, value: &Value) -> Checked {
        self.budget.scan(union.variants.len());
        let Some(tag) = self.members(value)?.get(&union.tag) else {
            return self.without_tag(union, value);
        };
        let has_tag = |known: &String| tag.as_str() == Some(known);
        let Some(variant) = union.variants.iter().find(|variant| variant.tags.iter().any(has_tag))
        else {
            return Err(unknown_tag(&union.variants, &union.tag));
        };
        if variant.carries_tag {
            return self.ty(&variant.ty, value);
        }
        self.hidden
            .borrow_mut()
            .push(HiddenTag { object: address(value), name: union.tag.clone() });
        let checked = self.ty(&variant.ty, value);
        self.hidden.borrow_mut().pop();
        checked
    }

    /// A value needs no tag if it matches exactly one of the variants that do not require it.
    fn without_tag(&self, union: &TaggedUnion, value: &Value) -> Checked {
        match union.variants.iter().filter(|variant| self.ty(&variant.ty, value).is_ok()).count() {
            1 => Ok(()),
            _ => Err(Fault::missing(&[&union.tag])),
        }
    }

    pub(super) fn untagged(&self, union: &UntaggedUnion, value: &Value) -> Checked {
        self.budget.scan(union.variants.len());
        if let Some(selector) = &union.selector
            && let Some(tag) =
                value.get(&selector.property).filter(|tag| !tag.is_null()).map(tag_text)
        {
            if let Some(variant) = union.variants.iter().find(|variant| variant.tags.contains(&tag))
            {
                return self.ty(&variant.ty, value);
            }
            if selector.is_closed {
                return Err(unknown_tag(&union.variants, &selector.property));
            }
        }
        // A loop needs less stack than `collect` in builds without optimisation.
        let mut checked = Vec::new();
        for variant in &union.variants {
            checked.push(self.ty(&variant.ty, value));
        }
        alternatives(checked, union.rule).map(drop)
    }

    pub(super) fn hidden_tags(&self, value: &Value) -> Vec<String> {
        let hidden = self.hidden.borrow();
        hidden
            .iter()
            .rev()
            .take_while(|tag| tag.object == address(value))
            .map(|tag| tag.name.clone())
            .collect()
    }

    pub(super) fn members<'v>(&self, value: &'v Value) -> Checked<Members<'v>> {
        let all = value.as_object().ok_or_else(|| Fault::wrong_type(&[JsonType::Object], value))?;
        Ok(Members { all, hidden: self.hidden_tags(value) })
    }

    /// The value without its hidden tags, for a comparison with constants.
    pub(super) fn visible<'v>(&self, value: &'v Value) -> Cow<'v, Value> {
        let mut visible = Cow::Borrowed(value);
        for tag in self.hidden_tags(value) {
            visible.to_mut().as_object_mut().and_then(|members| members.remove(&tag));
        }
        visible
    }
}

fn unknown_tag(variants: &[UnionVariant], property: &str) -> Fault {
    let tags = variants.iter().flat_map(|variant| &variant.tags).cloned().collect();
    Fault::new(Rule::Tag(tags)).below(property)
}

/// The results of the alternatives that accept a value. If none does, the error is that of the
/// alternative that comes closest.
pub(super) fn alternatives<T>(checked: Vec<Checked<T>>, rule: UnionRule) -> Checked<Vec<T>> {
    let mut accepted = Vec::new();
    let mut closest = None::<Fault>;
    for one in checked {
        match one {
            Ok(accepting) => accepted.push(accepting),
            Err(fault) if closest.as_ref().is_none_or(|best| fault.depth() > best.depth()) => {
                closest = Some(fault);
            }
            Err(_) => {}
        }
    }
    match (accepted.len(), rule) {
        (0, _) => Err(closest.unwrap_or_else(|| Fault::new(Rule::Never))),
        (1, _) | (_, UnionRule::AnyOf) => Ok(accepted),
        (count, UnionRule::OneOf) => Err(Fault::new(Rule::Ambiguous(count))),
    }
}
