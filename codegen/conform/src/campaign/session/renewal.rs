//! Keeps the baseline of an operation successful when it is sent again.
//!
//! A name may have to be unique, and an order can only be paid once. A trial that failed for such
//! a reason would blame its own value, so each gets new texts or resources if the baseline needs
//! them.

use counterpart_model::Method;
use counterpart_values::names::stem;
use counterpart_values::resources::{Address, ItemPath, item_paths};
use serde_json::Value;

use super::Session;
use crate::campaign::knowledge::Renewal;
use crate::campaign::probe::{Exchange, Probe, USUAL};
use crate::draft::{Draft, Spot};
use crate::operation_index::OperationIndex;
use crate::values::Recipe;
use crate::wire::typed;

impl<'c> Session<'c> {
    /// The baseline, ready to be sent again.
    pub(crate) fn usual(&mut self, at: OperationIndex) -> Option<Draft<'c>> {
        let draft = self.known.baseline(at)?.draft.clone();
        Some(self.renewed(at, draft, None))
    }

    pub(crate) fn send_usual(&mut self, at: OperationIndex) -> Option<Exchange> {
        let draft = self.usual(at)?;
        self.send(at, &Probe::valid(draft, USUAL))
    }

    pub(crate) fn send_renewed(
        &mut self,
        at: OperationIndex,
        probe: Probe<'c>,
        changed: Option<&Spot>,
    ) -> Option<Exchange> {
        let draft = self.renewed(at, probe.draft, changed);
        self.send(at, &Probe { draft, ..probe })
    }

    /// Gives a variant of the baseline the new parts that it needs to succeed. The changed part is
    /// kept.
    pub(crate) fn renewed(
        &mut self,
        at: OperationIndex,
        mut draft: Draft<'c>,
        changed: Option<&Spot>,
    ) -> Draft<'c> {
        // A request with another path would not use the new resources.
        if changed.is_none_or(|spot| !draft.layout.path.contains(&spot.input)) {
            self.check_target_of_baseline(at);
            self.renew_resources(at);
        }

        if let Some(baseline) = self.known.baseline(at) {
            let in_path = baseline.draft.layout.path.iter().filter_map(|input| {
                let spot = Spot::root(*input);
                Some((spot, baseline.draft.value(*input)?.clone()))
            });
            for (spot, value) in in_path.chain(baseline.references.iter().cloned()) {
                let is_kept = changed.is_some_and(|changed| changed.contains(&spot));
                if !is_kept && let Some(old) = draft.at_mut(&spot) {
                    *old = value;
                }
            }
        }

        let mut draft = self.replace_deleted_referents(at, draft, changed);
        self.builder.renew_texts(&self.known, at, &mut draft, changed);
        self.align(at, &mut draft, changed);
        draft
    }

    /// Points the baseline at other resources, if its own are deleted or can only be used once.
    fn renew_resources(&mut self, at: OperationIndex) {
        let Some(mut baseline) = self.known.operations[at].baseline.clone() else { return };
        let operation = self.known.operation(at);
        let paths = item_paths(operation);

        // `POST /variables/{name}` creates the resource in its path, so each needs a new name.
        let creates_at_path = operation.method == Method::Post
            && self.known.creators.get(&self.known.operations[at].template) == Some(&at);
        if creates_at_path {
            self.builder.invent_target(&self.known, at, &mut baseline.draft);
            baseline.was_used = false;
            self.known.operations[at].baseline = Some(baseline.clone());
        }

        let ids = baseline.draft.ids();
        let is_gone = |path: &ItemPath| self.known.resources.is_gone(&Address::new(path, &ids));
        let is_used_up = baseline.renewal == Renewal::Resources && baseline.was_used;
        if !is_used_up && !paths.iter().any(is_gone) {
            return;
        }

        let new = paths.last().filter(|_| is_used_up).and_then(|path| self.create(path));
        match new.filter(|new| baseline.draft.allows_ids(&self.known.validator, &new.ids)) {
            Some(new) => baseline.draft.aim(&self.known.validator, &new.ids),
            None => self.aim_at_survivor(at, &mut baseline.draft),
        }
        if creates_at_path {
            self.builder.invent_target(&self.known, at, &mut baseline.draft);
        }

        baseline.references =
            if is_used_up { self.create_referents(at, &baseline.draft) } else { Vec::new() };
        baseline.was_used = false;
        self.known.operations[at].baseline = Some(baseline);
    }

    /// Creates a resource for each id in the query and the body, and returns the new ids.
    fn create_referents(&mut self, at: OperationIndex, draft: &Draft<'c>) -> Vec<(Spot, Value)> {
        let mut references = Vec::new();
        for (spot, leaf) in self.known.leaves(draft) {
            if draft.layout.path.contains(&spot.input)
                || self
                    .builder
                    .values(&self.known, at, Recipe::default())
                    .reference(leaf.name, leaf.ty)
                    .is_none()
            {
                continue;
            }

            // A plain `id` is that of the kind which the path of the operation names.
            let resources = &self.known.resources;
            let own = resources.kinds.collected_by(draft.layout.operation);
            let own = own.filter(|_| stem(leaf.name) == "id");
            let Some(kind) = resources.kinds.referred_by(leaf.name).next().or(own).cloned() else {
                continue;
            };

            let Some(new) = self.create(&kind) else { continue };
            let id = self.known.resources.id_for(leaf.name, &new);
            if let Some(id) = id.and_then(|id| typed(&self.known.validator, leaf.ty, id)) {
                references.push((spot, id));
            }
        }
        references
    }
}
