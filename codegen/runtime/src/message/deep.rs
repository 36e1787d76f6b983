//! The `deepObject` style: `name[member]=value`, nested, and `name[0]=value` for lists.

use super::Kind;
use super::kind::push_quoted;
use super::read_style::{Found, Malformed};
use crate::json::error_text;
use crate::json::error_text::parameter as parameter_text;
use std::borrow::Cow;
use std::collections::HashMap;

/// The maximum number of bracket pairs after a name.
pub(super) const MAX_DEPTH: usize = 16;

/// Any JSON value.
const ANYTHING: Kind =
    Kind::Either(&[Kind::Guess, Kind::Array(&Kind::Guess), Kind::Object(&[], Some(&Kind::Guess))]);
/// A property that the object does not declare. Its type decides later whether to reject or to
/// ignore it.
const UNKNOWN: Kind =
    Kind::Either(&[Kind::Text, Kind::Array(&Kind::Guess), Kind::Object(&[], Some(&Kind::Guess))]);

/// The kind with its array and object alternatives made explicit.
pub(super) fn shaped(kind: Kind) -> Kind {
    if kind == Kind::Guess { ANYTHING } else { kind }
}

/// The kind of a property.
pub(super) fn member(kind: Kind, name: &str) -> Kind {
    let is_known = kind.object().is_some_and(|(_, rest)| rest.is_some() || kind.names(name));
    if is_known { kind.member(name) } else { UNKNOWN }
}

/// The kind of the property that the brackets after a name lead to. Items of lists count as
/// undeclared properties.
pub(super) fn kind_at(kind: Kind, brackets: &str) -> Option<Kind> {
    Some(Level::root(kind).kind_at(&steps(brackets).ok()?))
}

/// The kind of a value, with those of the values that enclose it.
#[derive(Clone, Copy)]
pub(super) struct Level<'l> {
    pub(super) kind: Kind,
    outer: Option<&'l Level<'l>>,
}

impl Level<'_> {
    pub(super) fn root(kind: Kind) -> Self {
        Self { kind: shaped(kind), outer: None }
    }

    /// The level of an item or a property with this kind.
    pub(super) fn inner(&self, kind: Kind) -> Level<'_> {
        let mut enclosing = std::iter::successors(Some(self), |level| level.outer);
        let recurring = if let Kind::Enclosing(at) = kind { enclosing.nth(at) } else { None };
        recurring.copied().unwrap_or(Level { kind: shaped(kind), outer: Some(self) })
    }

    fn kind_at(&self, steps: &[&str]) -> Kind {
        let Some((name, rest)) = steps.split_first() else { return self.kind };
        self.inner(member(self.kind, name)).kind_at(rest)
    }
}

/// Everything that was sent under one name.
#[derive(Default)]
pub(super) struct Branch {
    /// `name=text`
    texts: Vec<String>,
    /// `name[member]...`
    members: Vec<(String, Branch)>,
    /// The index of each property in `members`. A map, because a body can contain very many.
    places: HashMap<String, usize>,
    /// `name[]...`
    appended: Vec<Branch>,
}

impl Branch {
    /// Adds the text at the place that the brackets lead to, from this branch or from a property.
    pub(super) fn insert(
        &mut self,
        property: Option<&str>,
        brackets: &str,
        text: String,
    ) -> Result<(), &'static str> {
        let steps = steps(brackets)?;
        match property {
            Some(name) => self.at(name).add(&steps, text),
            None => self.add(&steps, text),
        }
        Ok(())
    }

    /// Writes the JSON of all that was inserted, unless that is nothing.
    pub(super) fn push_root(&self, out: &mut String, kind: Kind) -> Found {
        if self.texts.is_empty() && self.members.is_empty() && self.appended.is_empty() {
            return Ok(false);
        }
        self.push(out, Level::root(kind))
    }

    fn at(&mut self, name: &str) -> &mut Self {
        let next = self.members.len();
        let index = *self.places.entry(name.to_owned()).or_insert(next);
        if index == next {
            self.members.push((name.to_owned(), Self::default()));
        }
        self.members.get_mut(index).map(|(_, branch)| branch).expect("found, or just added")
    }

    /// The item that `[]` refers to: the last one, unless it already has this property, in which
    /// case a new item starts.
    fn next(&mut self, rest: &[&str]) -> &mut Self {
        if self.appended.last().is_none_or(|last| last.has(rest)) {
            self.appended.push(Self::default());
        }
        self.appended.last_mut().expect("just added, if there was none")
    }

    fn has(&self, steps: &[&str]) -> bool {
        match steps {
            [] => true,
            // nested lists continue
            ["", ..] => false,
            [name, rest @ ..] => {
                let member = self.places.get(*name).and_then(|place| self.members.get(*place));
                member.is_some_and(|(_, branch)| branch.has(rest))
            }
        }
    }

    fn add(&mut self, steps: &[&str], text: String) {
        match steps {
            [] => self.texts.push(text),
            ["", rest @ ..] => self.next(rest).add(rest, text),
            [name, rest @ ..] => self.at(name).add(rest, text),
        }
    }

    fn push(&self, out: &mut String, level: Level<'_>) -> Found {
        match (&*self.texts, &*self.members, &*self.appended) {
            ([], [], items) => push_items(out, level, items.iter().collect()),
            (texts, [], []) => push_texts(out, level, texts),
            ([], members, []) => Self::push_members(out, level, members),
            _ => Err(parameter_text::MIXED.into()),
        }
    }

    fn push_members(out: &mut String, level: Level<'_>, members: &[(String, Self)]) -> Found {
        let kind = level.kind;
        let named = members.iter().map(|(name, branch)| (name.into(), branch));
        match (kind.items().map(|_| numbered(named)), kind.object()) {
            (Some(Some(branches)), _) => push_items(out, level, branches),
            (Some(None), None) => Err(parameter_text::NUMBERING.into()),
            (None, None) => Err(parameter_text::NO_PROPERTIES.into()),
            _ => push_object(out, level, members),
        }
    }
}

/// The values sorted by their names, if these are the numbers from 0 without a gap.
pub(super) fn numbered<'n, T>(
    named: impl ExactSizeIterator<Item = (Cow<'n, str>, T)>,
) -> Option<Vec<T>> {
    let mut values: Vec<Option<T>> = std::iter::repeat_with(|| None).take(named.len()).collect();
    for (name, value) in named {
        let number: usize =
            name.parse().ok().filter(|number: &usize| number.to_string() == name)?;
        *values.get_mut(number)? = Some(value);
    }
    values.into_iter().collect()
}

fn push_items(out: &mut String, level: Level<'_>, branches: Vec<&Branch>) -> Found {
    let texts = branches.iter().flat_map(|branch| branch.texts.iter().map(String::as_str));
    let item = level.inner(*level.kind.items_of(&texts).ok_or(parameter_text::NO_LIST)?);
    out.push('[');
    for (index, branch) in branches.into_iter().enumerate() {
        out.push_str(if index > 0 { "," } else { "" });
        branch.push(out, item)?;
    }
    out.push(']');
    Ok(true)
}

fn push_object(out: &mut String, level: Level<'_>, members: &[(String, Branch)]) -> Found {
    out.push('{');
    for (index, (name, branch)) in members.iter().enumerate() {
        out.push_str(if index > 0 { "," } else { "" });
        push_quoted(out, name);
        out.push(':');
        branch.push(out, level.inner(member(level.kind, name)))?;
    }
    out.push('}');
    Ok(true)
}

/// Writes values without brackets: a plain value, or the items of a list.
fn push_texts(out: &mut String, level: Level<'_>, texts: &[String]) -> Found {
    let kind = level.kind;
    match (texts, kind.items_of(&texts.iter().map(String::as_str))) {
        ([text], _) if kind.is_scalar() || kind.takes(text) => kind.push(out, text),
        ([text], Some(_)) if text.is_empty() => out.push_str("[]"),
        ([text], None) if text.is_empty() => out.push_str("{}"),
        (texts, Some(item)) => {
            let item = level.inner(*item).kind;
            out.push('[');
            for (index, text) in texts.iter().enumerate() {
                out.push_str(if index > 0 { "," } else { "" });
                item.push(out, text);
            }
            out.push(']');
        }
        ([_], None) => return Err(parameter_text::NEEDS_PROPERTIES.into()),
        (_, None) => return Err(Malformed::Repeated),
    }
    Ok(true)
}

/// The contents of the brackets after a name.
fn steps(behind: &str) -> Result<Vec<&str>, &'static str> {
    let Some(inner) = behind.strip_prefix('[') else { return Ok(Vec::new()) };
    let inner = inner.strip_suffix(']').ok_or(parameter_text::BRACKETS)?;
    let steps: Vec<&str> = inner.split("][").take(MAX_DEPTH + 1).collect();
    if steps.len() > MAX_DEPTH {
        return Err(error_text::TOO_DEEP);
    }
    if steps.iter().any(|step| step.contains(['[', ']'])) {
        Err(parameter_text::BRACKETS)
    } else {
        Ok(steps)
    }
}
