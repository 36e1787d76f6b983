//! Handles inline schemas that contain themselves.
//!
//! ```yaml
//! Category:
//!   properties:
//!     parent: { allOf: [{ $ref: '#/components/schemas/Category' }, { required: [code] }] }
//! ```
//!
//! `parent` inherits all of `Category`'s properties, including `parent` itself. It gets one
//! recursive definition, as if it were a component. For a progenitor-style client, it's unrolled
//! until a limit is reached.

use super::shape::DEEPEST;
use crate::lower::schema::reading::facts::{All, Facts};
use crate::lower::schema::{Hint, Schemas};
use crate::lower::{Options, overlay};
use counterpart_diagnostic::{Action, Diagnostic, LossKind, Target, codes::lower as codes};
use counterpart_document::load::Node;
use counterpart_model::{Shape, Type, TypeId};
use std::collections::{HashMap, HashSet};
use std::rc::Rc;

/// The state of cycle detection.
#[derive(Default)]
pub(crate) struct Cycles<'a> {
    is_finite: bool,
    /// Whether the crate can't use overlays, because it only has types.
    only_schemas: bool,
    /// The inline schemas that are being lowered, outermost first.
    stack: Vec<Inline<'a>>,
    /// The schemas that are on a cycle, with their definitions unless they're unrolled.
    found: HashMap<All<'a>, Option<TypeId>>,
    /// The definitions that haven't been lowered yet.
    deferred: HashMap<TypeId, Rc<Facts<'a>>>,
    unrolled: Vec<Inline<'a>>,
    /// Whether unrolling ended at a limit.
    pub(super) reached_limit: bool,
}

#[derive(Clone)]
struct Inline<'a> {
    all: All<'a>,
    facts: Rc<Facts<'a>>,
    hint: Hint,
}

impl<'a> Cycles<'a> {
    pub(crate) fn new(options: &Options) -> Self {
        Self {
            is_finite: !options.is_for_progenitor(),
            only_schemas: options.only_schemas,
            ..Self::default()
        }
    }

    pub(super) fn enter(&mut self, all: &All<'a>, facts: &Rc<Facts<'a>>, hint: &Hint) {
        self.stack.push(Inline { all: all.clone(), facts: Rc::clone(facts), hint: hint.clone() });
    }

    pub(super) fn leave(&mut self) {
        self.stack.pop();
    }

    pub(super) fn is_inside(&self, all: &All<'a>) -> bool {
        self.stack.iter().any(|outer| outer.all == *all)
    }

    pub(super) fn take_deferred(&mut self, id: TypeId) -> Option<Rc<Facts<'a>>> {
        self.deferred.remove(&id)
    }

    /// Returns the part of the stack that leads from this schema back to itself.
    fn cycle_to(&self, all: &All<'a>) -> Option<&[Inline<'a>]> {
        let start = self.stack.iter().rposition(|outer| outer.all == *all)?;
        let (before, cycle) = self.stack.split_at(start);
        // One lap isn't proof, because `recursive_narrowing` ends some cycles on the second.
        // A long cycle has no room for a second lap, though.
        let is_endless = self.found.contains_key(all)
            || self.stack.len() > DEEPEST / 2
            || before.iter().any(|outer| outer.all == *all);
        is_endless.then_some(cycle)
    }
}

impl<'a> Schemas<'a> {
    /// Records the cycle that lowering this schema would close, if any.
    pub(super) fn find_cycle(&mut self, all: &All<'a>) {
        let cycles = &self.cycles;
        let cycle = cycles.cycle_to(all).unwrap_or_default();
        self.budget.is_unrolling |= !cycles.is_finite && !cycle.is_empty();

        // A long cycle would reach the depth limit before it closes, so deep nesting counts too.
        let is_deep = cycles.is_finite && self.depth > DEEPEST / 2;
        let candidates = if is_deep { &cycles.stack } else { cycle };
        // Prefer the schemas that refine a reference, so that arrays around them stay `Vec`s.
        let mut chosen: Vec<_> =
            candidates.iter().filter(|one| one.facts.sources.len() > 1).collect();
        if chosen.is_empty() {
            chosen.extend(cycle.first());
        }

        chosen.retain(|one| !cycles.found.contains_key(&one.all));
        // The first lap has the shortest name.
        let first_lap = |one: &Inline<'a>| cycles.stack.iter().find(|outer| outer.all == one.all);
        let chosen: Vec<_> = chosen.into_iter().filter_map(first_lap).cloned().collect();
        for inline in chosen {
            self.record(inline);
        }
    }

    /// Returns the finite type of a schema that is known to be on a cycle.
    pub(super) fn cycle_type(&mut self, all: &All<'a>, facts: &Facts<'a>) -> Option<Type> {
        let id = (*self.cycles.found.get(all)?)?;
        Some(self.named(id, facts))
    }

    /// Reports each schema that was unrolled up to a limit.
    pub(crate) fn report_cycles(&mut self) {
        if !self.cycles.reached_limit {
            return;
        }

        let mut positions = HashSet::new();
        let components = self.reader.components.iter();
        let mut taken: HashSet<String> = components.map(|(name, _)| (*name).to_owned()).collect();
        for inline in self.cycles.unrolled.clone() {
            let place = inline.facts.place().filter(|place| positions.insert(place.place()));
            let Some(place) = place else { continue };
            let mut component = inline.hint.as_str().to_owned();
            while !taken.insert(component.clone()) {
                component += "Refined";
            }

            let name = self.reader.resolver.workspace().name_of(place);
            let message = format!("`{name}` refines a schema that refers back to `{name}`");
            let actions = self.move_to_component(&inline.all, &component).unwrap_or_default();
            let diagnostic = Diagnostic::unsupported(codes::BOUND, message)
                .at(place.place(), "expanded up to a limit, then treated as any JSON value")
                .help_with_actions("make it a named schema to get a recursive type", &actions);
            self.reader.report.diagnostics().push_loss(LossKind::Recursion, name, diagnostic);
        }
    }

    fn record(&mut self, inline: Inline<'a>) {
        let is_new = !self.cycles.found.contains_key(&inline.all);
        let Some(place) = inline.facts.place().filter(|_| is_new) else { return };
        if !self.cycles.is_finite {
            self.cycles.found.insert(inline.all.clone(), None);
            return self.cycles.unrolled.push(inline);
        }

        let Inline { all, facts, hint } = inline;
        let id = self.add(Shape::Alias(Type::Json), Vec::new(), &facts, &hint);
        self.names.add(id, &hint, Some(place));
        self.waiting.push_back((id, place));
        self.cycles.deferred.insert(id, facts);
        self.cycles.found.insert(all, Some(id));
    }

    /// Returns the overlay actions that replace an inline schema with a reference to a copy of it.
    fn move_to_component(&self, all: &All<'a>, name: &str) -> Option<Vec<Action>> {
        let mut restricting = all.iter().filter(|node| !self.reader.is_unrestricted(**node));
        let (Some(&schema), None) = (restricting.next(), restricting.next()) else { return None };
        // Moving an enclosing schema would invalidate this one's target.
        let mut enclosing = schema.ancestors().skip(1);
        let is_moved = |outer: Node<'a>| self.cycles.found.contains_key([outer].as_slice());
        if self.cycles.only_schemas || enclosing.any(is_moved) {
            return None;
        }

        let workspace = self.reader.resolver.workspace();
        let path = overlay::target(workspace, schema)?;
        let section = if workspace.is_converted() { "definitions" } else { "components/schemas" };
        let list = Target::new(&format!(".{}", section.replace('/', ".")));
        Some(vec![
            list.update(&format!("{{ {name}: {{}} }}")),
            list.join(&format!(".{name}")).copy_from(&path),
            path.join(".*").remove(),
            path.update(&format!("{{ $ref: '#/{section}/{name}' }}")),
        ])
    }
}
