//! A place in the objects of a version, and the changes there.

use counterpart_diagnostic::Span;
use counterpart_diff::constraints::Relation;
use counterpart_diff::verdict::{Breaks, Change, Narrowing, Rule, Scope, Segment, Side, Start};

use super::objects::MEDIA_TYPE;
use super::rules;
use crate::schema::Schema;

/// A release that proved less about a constraint gave the same change one of these rules, and users
/// have stored its id.
static CONSTRAINT_RULES: [&Rule; 2] = [&rules::NARROWED, &rules::WIDENED];

/// The scope of a version such as `Greeting.example.com/v1`, whose package is its `apiVersion`.
pub(super) fn version_scope(version: &str) -> Scope {
    Scope {
        package: version.split_once('.').map(|(_, package)| package.to_owned()),
        ..Scope::default()
    }
}

#[derive(Clone)]
pub(super) struct Site<'a> {
    /// `Greeting.example.com/v1`
    version: &'a str,
    /// The indices of the old and the new operation in [`object_contract`](super::object_contract).
    operations: [usize; 2],
    path: Vec<Segment>,
    /// The paths from here on that a rule of an enclosing object tests: `.b` at `a`, for
    /// `has(self.a.b)`.
    tested: Vec<String>,
    side: Side,
    span: Span,
}

impl<'a> Site<'a> {
    pub(super) fn root(version: &'a str, operations: [usize; 2], span: Span) -> Self {
        Self { version, operations, path: Vec::new(), tested: Vec::new(), side: Side::New, span }
    }

    pub(super) fn inner(&self, segment: Segment) -> Self {
        let mut inner = self.clone();
        let step = if let Segment::Property(name) = &segment {
            format!(".{name}")
        } else {
            "[]".to_owned()
        };
        inner.tested = self
            .tested
            .iter()
            .filter_map(|path| path.strip_prefix(&step))
            .map(str::to_owned)
            .collect();
        inner.path.push(segment);
        inner
    }

    /// Adds the paths that the rules of the object at this place test with `has`.
    pub(super) fn with_rules(mut self, object: &Schema) -> Self {
        let arguments = object.rules.iter().flat_map(|rule| rule.split("has(self").skip(1));
        self.tested.extend(
            arguments.filter_map(|rest| rest.split_once(')')).map(|(path, _)| path.to_owned()),
        );
        self
    }

    /// Returns true if a rule tests whether the property at this place is there.
    pub(super) fn is_tested(&self) -> bool {
        self.tested.iter().any(String::is_empty)
    }

    /// Moves the position to a schema, if that is written in a file.
    pub(super) fn at(&self, side: Side, schema: &Schema) -> Self {
        schema.place.map_or_else(|| self.clone(), |span| Self { side, span, ..self.clone() })
    }

    pub(super) fn is_root(&self) -> bool {
        self.path.is_empty()
    }

    pub(super) fn is_in_status(&self) -> bool {
        matches!(self.path.first(), Some(Segment::Property(name)) if name == "status")
    }

    pub(super) fn is_status(&self) -> bool {
        self.is_in_status() && self.path.len() == 1
    }

    /// "`spec.rules[].host`", or "the object".
    pub(super) fn subject(&self) -> String {
        if self.is_root() { "the object".to_owned() } else { format!("`{}`", self.dotted()) }
    }

    /// A change with the verdict of its rule, whose parties are swapped in `status`. `rest`
    /// continues the subject.
    pub(super) fn change(&self, rule: &'static Rule, rest: &str) -> Change {
        let place = format!("{} {}", self.version, self.dotted());
        let change = Change::new(rule, place.trim_end(), self.subject() + rest);
        let mut change = change.operations([self.version]).at(self.side, self.span);
        change.scopes.push(self.scope());
        let breaks = self.verdict(rule.breaks);
        if breaks == rule.breaks { change } else { change.breaking(breaks) }
    }

    /// Adds the scopes of this place, which has the schema, and of all places within it.
    pub(super) fn add_scopes(&self, schema: &Schema, scopes: &mut Vec<Scope>) {
        scopes.push(self.scope());
        for (name, property) in &schema.properties {
            self.inner(Segment::Property(name.clone())).add_scopes(property, scopes);
        }
        if let Some(items) = &schema.items {
            self.inner(Segment::Items).add_scopes(items, scopes);
        }
        if let Some(others) = &schema.others {
            self.inner(Segment::Others).add_scopes(others, scopes);
        }
    }

    fn scope(&self) -> Scope {
        Scope { path: Some(self.dotted()), ..version_scope(self.version) }
    }

    /// Swaps callers and implementations in `status`.
    fn verdict(&self, breaks: Breaks) -> Breaks {
        if !self.is_in_status() {
            return breaks;
        }
        let swaps = [
            (Breaks::CALLERS, Breaks::IMPLEMENTATIONS),
            (Breaks::IMPLEMENTATIONS, Breaks::CALLERS),
            (Breaks::RUST_NAMES, Breaks::RUST_NAMES),
        ];
        swaps
            .into_iter()
            .filter(|(from, _)| breaks.intersects(*from))
            .fold(Breaks::NOTHING, |all, (_, to)| all.and(to))
    }

    /// A change that allows more values of the same shape. Readers of `status` do not check limits,
    /// so it spares them.
    pub(super) fn tolerated(&self, rule: &'static Rule, rest: &str) -> Change {
        let change = self.change(rule, rest);
        if self.is_in_status() { change.breaking(Breaks::NOTHING) } else { change }
    }

    /// A change of a limit, pattern, format or condition, with the rule for its effect on the
    /// values.
    pub(super) fn constraint(&self, relation: Relation, rest: &str) -> Change {
        let change = match relation {
            Relation::Same => self.change(&rules::NOTATION_CHANGED, rest),
            Relation::Wider => self.tolerated(&rules::WIDENED, rest),
            Relation::Narrower | Relation::Unknown => self.change(&rules::NARROWED, rest),
        };
        change.formerly(&CONSTRAINT_RULES)
    }

    /// Removes the parties from a verdict that the relation of the values spares.
    pub(super) fn sparing(&self, relation: Relation, change: Change) -> Change {
        let breaks = change
            .breaks
            .without(self.verdict(relation.spares(Breaks::CALLERS, Breaks::IMPLEMENTATIONS)));
        change.breaking(breaks)
    }

    /// Requests an example of an object that `keyword` now refuses. `value` is the JSON text of a
    /// lost value of an `enum`.
    pub(super) fn with_example(
        &self,
        mut change: Change,
        keyword: &'static str,
        value: Option<String>,
    ) -> Change {
        change.narrowing = (!self.is_in_status()).then(|| Narrowing {
            operations: vec![self.operations],
            start: Start::Body(MEDIA_TYPE.to_owned()),
            path: self.path.clone(),
            keyword,
            value,
        });
        change
    }

    fn dotted(&self) -> String {
        let mut text = String::new();
        for segment in &self.path {
            match segment {
                // Such a name would look like a path.
                Segment::Property(name) if name.contains(['.', '[', '*']) => {
                    text.push_str(&format!("[{name:?}]"));
                }
                Segment::Property(name) if text.is_empty() => text.push_str(name),
                Segment::Property(name) => text.push_str(&format!(".{name}")),
                Segment::Others => text.push_str(".*"),
                Segment::Items | Segment::Item(_) => text.push_str("[]"),
            }
        }
        text
    }
}
