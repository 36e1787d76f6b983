//! Combines the kinds of several types, for parameters with a union type.
//!
//! A parameter is plain text, so `1` can be a string or a number. The combined kind decides which
//! one it is.

use super::kind::{PINNED, Why, is_scalar, of_literal};
use counterpart_model::{Kind, Literal};
use std::collections::BTreeSet;

const CONFLICT: Why =
    "the same value is a string in one of its types and a number or boolean in another";

/// The variants of a union, grouped: plain values, lists, and one object with all properties.
#[derive(Default)]
pub(super) struct Alternatives {
    words: Vec<String>,
    /// Plain values without a fixed list of words.
    plain: Vec<Kind>,
    /// The items of lists. Lists are combined if every text has the same meaning in all of them.
    items: Vec<Kind>,
    object: Option<Members>,
}

/// The properties of all objects of a union.
#[derive(Default)]
struct Members {
    named: Vec<(String, Kind)>,
    others: Option<Kind>,
}

/// The kind that accepts the text of each of these kinds.
pub(super) fn either(kinds: impl IntoIterator<Item = Kind>) -> Result<Kind, Why> {
    let kinds = Vec::from_iter(kinds);
    if let Some(first @ Kind::Enclosing(_)) = kinds.first()
        && kinds.iter().all(|kind| kind == first)
    {
        return Ok(first.clone());
    }

    let mut alternatives = Alternatives::default();
    kinds.into_iter().try_for_each(|kind| alternatives.add(kind))?;
    Ok(alternatives.kind())
}

impl Alternatives {
    pub(super) fn add(&mut self, kind: Kind) -> Result<(), Why> {
        match kind {
            Kind::Text | Kind::Whole | Kind::Number | Kind::Boolean | Kind::Bare | Kind::Guess => {
                self.plain.push(kind);
            }
            Kind::Commaless => self.plain.push(Kind::Text),
            Kind::Words(words) => self.words.extend(words),
            Kind::Array(items) => self.add_items(*items)?,
            Kind::Object(named, others) => {
                let more = Members { named, others: others.map(|kind| *kind) };
                self.object = Some(match self.object.take() {
                    Some(known) => known.and(more)?,
                    None => more,
                });
            }
            Kind::Either(kinds) => kinds.into_iter().try_for_each(|kind| self.add(kind))?,
            Kind::Enclosing(_) => return Err(CONFLICT),
        }
        Ok(())
    }

    /// Combines lists if every text has the same meaning in both. Lists of plain items stay
    /// separate otherwise, and the first one that fits the text is used.
    fn add_items(&mut self, items: Kind) -> Result<(), Why> {
        let apart = self.items.is_empty() || is_scalar(&items) && self.items.iter().all(is_scalar);
        match self.items.iter_mut().find(|known| !conflict(known, &items)) {
            Some(known) => *known = either([known.clone(), items])?,
            None if apart => self.items.push(items),
            None => return Err(CONFLICT),
        }
        Ok(())
    }

    /// Adds a constant. A string only accepts that word.
    pub(super) fn add_literal(&mut self, literal: &Literal) -> Result<(), Why> {
        let kind = match literal {
            Literal::String(text) => Some(Kind::Words(vec![text.clone()])),
            Literal::Boolean(_) => Some(Kind::Boolean),
            Literal::Number(_) => Some(Kind::Number),
            // A `null` is sent by omitting the parameter.
            Literal::Null => return Ok(()),
            other => of_literal(other),
        };
        self.add(kind.ok_or(PINNED)?)
    }

    /// All kinds as one. Fixed words come before numbers, and strings come last, since a string
    /// accepts any text.
    pub(super) fn kind(self) -> Kind {
        let mut kinds = self.plain();
        let (any, some): (Vec<_>, Vec<_>) =
            self.items.into_iter().partition(|items| Reads::of(items).text);
        kinds.extend(some.into_iter().chain(any).map(|items| Kind::Array(Box::new(items))));
        kinds.extend(
            self.object.map(|members| Kind::Object(members.named, members.others.map(Box::new))),
        );
        match <[Kind; 1]>::try_from(kinds) {
            Ok([Kind::Words(_)]) => Kind::Text,
            Ok([Kind::Number | Kind::Boolean]) => Kind::Bare,
            Ok([only]) => only,
            Err(none) if none.is_empty() => Kind::Bare,
            Err(several) => Kind::Either(several),
        }
    }

    /// The fixed words, if there is nothing else.
    pub(super) fn only_words(self) -> Option<Kind> {
        let has_others = !self.plain.is_empty() || !self.items.is_empty() || self.object.is_some();
        (!has_others && !self.words.is_empty()).then_some(Kind::Words(self.words))
    }

    fn plain(&self) -> Vec<Kind> {
        let has = |kind: Kind| self.plain.contains(&kind);
        if has(Kind::Guess) {
            return vec![Kind::Guess];
        }
        let number = has(Kind::Number) || has(Kind::Bare);
        let boolean = has(Kind::Boolean) || has(Kind::Bare);
        let bare: &[Kind] = match (number, has(Kind::Whole), boolean) {
            (true, _, true) => &[Kind::Bare],
            (true, _, false) => &[Kind::Number],
            (false, true, true) => &[Kind::Whole, Kind::Boolean],
            (false, true, false) => &[Kind::Whole],
            (false, false, true) => &[Kind::Boolean],
            (false, false, false) => &[],
        };
        let text = has(Kind::Text);
        let mut known = BTreeSet::new();
        let words: Vec<String> =
            self.words.iter().filter(|word| known.insert(*word)).cloned().collect();
        let words = (!words.is_empty() && !text).then_some(Kind::Words(words));
        words.into_iter().chain(bare.iter().cloned()).chain(text.then_some(Kind::Text)).collect()
    }
}

impl Members {
    /// The properties of both. A property that both have gets a kind for both types.
    fn and(self, more: Self) -> Result<Self, Why> {
        let mut names: Vec<&String> = self.named.iter().map(|(name, _)| name).collect();
        names.extend(
            more.named.iter().map(|(name, _)| name).filter(|name| self.get(name).is_none()),
        );
        let kind = |name: &str| {
            let of = |members: &Self| members.get(name).or(members.others.as_ref()).cloned();
            alike(of(&self), of(&more))
        };
        let mut joined = Vec::new();
        for name in names {
            joined.extend(kind(name)?.map(|kind| (name.clone(), kind)));
        }
        let others = alike(self.others, more.others)?;
        Ok(Self { named: joined, others })
    }

    fn get(&self, name: &str) -> Option<&Kind> {
        self.named.iter().find(|(known, _)| known == name).map(|(_, kind)| kind)
    }
}

/// The kind of a property that two objects have. Every text needs the same meaning in both.
fn alike(left: Option<Kind>, right: Option<Kind>) -> Result<Option<Kind>, Why> {
    match (left, right) {
        (Some(left), Some(right)) if conflict(&left, &right) => Err(CONFLICT),
        (Some(left), Some(right)) => either([left, right]).map(Some),
        (left, right) => Ok(left.or(right)),
    }
}

/// The JSON types that a plain text can have.
#[derive(Default, Clone, Copy)]
struct Reads {
    number: bool,
    boolean: bool,
    text: bool,
}

impl Reads {
    fn of(kind: &Kind) -> Self {
        let none = Self::default();
        match kind {
            Kind::Text | Kind::Commaless => Self { text: true, ..none },
            Kind::Whole | Kind::Number => Self { number: true, ..none },
            Kind::Boolean => Self { boolean: true, ..none },
            Kind::Bare => Self { number: true, boolean: true, ..none },
            Kind::Guess => Self { number: true, boolean: true, text: true },
            // Words that look like a number or a boolean are strings here.
            Kind::Words(words) => {
                let bare = |word: &String| {
                    word.parse::<f64>().is_ok() || word == "true" || word == "false"
                };
                Self { text: words.iter().any(bare), ..none }
            }
            Kind::Array(_) | Kind::Object(..) | Kind::Enclosing(_) => none,
            Kind::Either(kinds) => kinds.iter().map(Self::of).fold(none, |left, right| Self {
                number: left.number || right.number,
                boolean: left.boolean || right.boolean,
                text: left.text || right.text,
            }),
        }
    }

    /// Returns whether a text can be a string in one of them, and a number or boolean in the other.
    fn differs(self, other: Self) -> bool {
        self.text && (other.number && !self.number || other.boolean && !self.boolean)
    }
}

/// Returns whether some text is a string in one kind, and a number or boolean in the other.
fn conflict(left: &Kind, right: &Kind) -> bool {
    let reads = Reads::of(left);
    let others = Reads::of(right);
    if reads.differs(others) || others.differs(reads) {
        return true;
    }
    alternatives(left).iter().any(|left| {
        alternatives(right).iter().any(|right| match (left, right) {
            (Kind::Array(left), Kind::Array(right)) => conflict(left, right),
            (Kind::Object(named, _), Kind::Object(..)) => named
                .iter()
                .any(|(name, kind)| right.member(name).is_some_and(|other| conflict(kind, other))),
            _ => false,
        })
    })
}

fn alternatives(kind: &Kind) -> &[Kind] {
    if let Kind::Either(kinds) = kind { kinds } else { std::slice::from_ref(kind) }
}
