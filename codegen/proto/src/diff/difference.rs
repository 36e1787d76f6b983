//! A change before it is known whether callers send or receive the changed part.

use std::fmt::Display;

use counterpart_diff::verdict::{Breaks, Change, Position, Rule};

use super::usage::Usage;
use super::version::Type;

/// The ways in which data can stop fitting. `CALLERS` is data that decodes, but is refused or
/// misunderstood.
const ON_DATA: [Breaks; 3] = [Breaks::CALLERS, Breaks::BINARY, Breaks::JSON];

pub(super) struct Difference {
    pub(super) rule: &'static Rule,
    place: String,
    pub(super) sentence: String,
    values: Option<[String; 2]>,
    position: Option<Position>,
    pub(super) effect: Effect,
    /// Old and new types that are not versions of each other. Their differences add to the effect.
    pub(super) replaced: Vec<[Type; 2]>,
    /// See [`Change::is_new_input`].
    pub(super) is_new_input: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Effect {
    /// The formats in which the new version cannot read what the old one writes.
    pub(super) forward: Breaks,
    /// The formats in which the old version cannot read what the new one writes.
    pub(super) backward: Breaks,
    /// Independent of the direction, such as source code.
    pub(super) always: Breaks,
}

impl Effect {
    pub(super) const NONE: Self = Self::both_ways(Breaks::NOTHING);

    pub(super) const fn both_ways(formats: Breaks) -> Self {
        Self { forward: formats, backward: formats, always: Breaks::NOTHING }
    }

    pub(super) const fn and(self, other: Self) -> Self {
        Self {
            forward: self.forward.and(other.forward),
            backward: self.backward.and(other.backward),
            always: self.always.and(other.always),
        }
    }

    pub(super) const fn on_data(self) -> Self {
        Self { always: Breaks::NOTHING, ..self }
    }

    /// Old callers write requests and read responses; old implementations do the opposite.
    fn verdict(self, usage: &Usage) -> Breaks {
        let only_if =
            |condition: bool, formats: Breaks| if condition { formats } else { Breaks::NOTHING };
        let callers = only_if(usage.in_requests, self.forward)
            .and(only_if(usage.in_responses, self.backward));
        if callers != Breaks::NOTHING {
            return self.always.and(callers).and(Breaks::CALLERS);
        }
        self.always.and(only_if(self.on_data() != Self::NONE, Breaks::IMPLEMENTATIONS))
    }
}

impl Difference {
    /// A difference with the effect of its rule, in both directions.
    pub(super) fn new(
        rule: &'static Rule,
        place: impl Into<String>,
        sentence: impl Into<String>,
    ) -> Self {
        let among = |parties: &[Breaks]| {
            parties
                .iter()
                .copied()
                .filter(|party| rule.breaks.intersects(*party))
                .fold(Breaks::NOTHING, Breaks::and)
        };
        let always = among(&[Breaks::IMPLEMENTATIONS, Breaks::SOURCE]);
        Self {
            rule,
            place: place.into(),
            sentence: sentence.into(),
            values: None,
            position: None,
            effect: Effect { always, ..Effect::both_ways(among(&ON_DATA)) },
            replaced: Vec::new(),
            is_new_input: false,
        }
    }

    pub(super) fn values(self, old: impl Display, new: impl Display) -> Self {
        Self { values: Some([old.to_string(), new.to_string()]), ..self }
    }

    pub(super) fn at(self, position: Position) -> Self {
        Self { position: Some(position), ..self }
    }

    /// Replaces the rule's effect on data.
    pub(super) fn on_data(self, effect: Effect) -> Self {
        Self { effect: Effect { always: self.effect.always, ..effect }, ..self }
    }

    /// Limits the effect to old data that the new version reads.
    pub(super) fn only_forward(self) -> Self {
        Self { effect: Effect { backward: Breaks::NOTHING, ..self.effect }, ..self }
    }

    /// Limits the effect to new data that the old version reads.
    pub(super) fn only_backward(self) -> Self {
        Self { effect: Effect { forward: Breaks::NOTHING, ..self.effect }, ..self }
    }

    /// Marks the removal of a protection, which handlers may have relied on. It also counts if the
    /// field's message replaces another.
    pub(super) fn unprotecting(self) -> Self {
        let always = self.effect.always.and(Breaks::IMPLEMENTATIONS);
        Self { effect: Effect { always, ..self.effect }, is_new_input: true, ..self }
    }

    /// Overrides the rule as to whether source code breaks.
    pub(super) fn without_source(self) -> Self {
        Self { effect: self.effect.on_data(), ..self }
    }

    pub(super) fn into_change(self, usage: &Usage) -> Change {
        let breaks = self.effect.verdict(usage);
        let mut change =
            Change::new(self.rule, self.place, self.sentence).operations(&usage.methods);
        change.position = self.position;
        change.is_new_input = self.is_new_input;
        if let Some([old, new]) = self.values {
            change = change.values(old, new);
        }
        // `breaking` would reset the step of a rule that needs only a patch.
        if breaks == self.rule.breaks { change } else { change.breaking(breaks) }
    }
}

/// A part of a contract that both versions have, as the subject of sentences.
pub(super) struct Subject {
    pub(super) noun: &'static str,
    pub(super) name: String,
    pub(super) position: Position,
}

impl Subject {
    /// `predicate` continues the subject: "is now deprecated".
    pub(super) fn is(&self, rule: &'static Rule, predicate: impl Display) -> Difference {
        Difference::new(rule, &self.name, format!("{} `{}` {predicate}", self.noun, self.name))
            .at(self.position)
    }

    /// `clause` follows a colon: "rule `uuid` was added".
    pub(super) fn has(&self, rule: &'static Rule, clause: impl Display) -> Difference {
        let sentence = format!("{} `{}`: {clause}", self.noun, self.name);
        Difference::new(rule, &self.name, sentence).at(self.position)
    }

    /// "JSON name changed from `a` to `b`", unless the values are equal.
    pub(super) fn changed<T: Display + PartialEq>(
        &self,
        rule: &'static Rule,
        property: &str,
        [old, new]: [T; 2],
    ) -> Option<Difference> {
        let [from, to] = [&old, &new]
            .map(ToString::to_string)
            .map(|text| if text.is_empty() { "none".into() } else { format!("`{text}`") });
        (old != new).then(|| {
            self.has(rule, format!("{} changed from {from} to {to}", label(property)))
                .values(old, new)
        })
    }

    /// "is now secret" or "is no longer secret", unless the state is the same.
    pub(super) fn became(
        &self,
        rule: &'static Rule,
        state: &str,
        [old, new]: [bool; 2],
    ) -> Option<Difference> {
        let time = if new { "now" } else { "no longer" };
        (old != new)
            .then(|| self.is(rule, format!("is {time} {}", label(state))).values(state, new))
    }
}

/// The display label for a key that's hashed into IDs, and so can't be reworded.
pub(super) fn label(key: &str) -> &str {
    match key {
        "enum of error codes" => "error code enum",
        "in a `Box`" => "boxed",
        "a stream of events" => "an event stream",
        "the exemption from the rules of its message" => "an exemption from nested validation",
        "the exemption from the required fields of its message" => {
            "an exemption from nested required fields"
        }
        _ => key,
    }
}
