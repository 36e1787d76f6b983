//! The comparison within one operation or component.

use std::collections::{BTreeSet, HashSet};

use super::super::classes::Classes;
use super::super::data::Kind;
use super::super::graph::{Component, Node, NodeId, Part, Role};
use super::super::inclusion::Values;
use super::super::note::{Edit, Flow, Location};
use super::super::place::Place;
use super::super::topic::Topic;
use super::super::words::{self, Difference, Verb, Wording};
use super::explored::Pair;
use super::regrouping::{QueryNames, Regrouping};
use super::{Comparison, Pairing, Site, tags};

/// Maximum number of steps within a site. References to places other than components can nest
/// without end.
const DEEPEST: usize = 200;

pub(super) struct Walk<'c, 'g> {
    comparison: &'c mut Comparison<'g>,
    site: Site,
    /// Pairs that were compared, since an inline schema can contain itself or occur at many places.
    seen: HashSet<Pair>,
    /// The pair whose facts and parts are being compared.
    current: Pair,
}

impl<'c, 'g> Walk<'c, 'g> {
    pub(super) fn run(
        comparison: &'c mut Comparison<'g>,
        nodes: [NodeId; 2],
        location: &Location,
    ) -> Site {
        let current = (nodes, location.flow);
        let mut walk = Self { comparison, site: Site::default(), seen: HashSet::new(), current };
        walk.nodes(nodes, location);
        walk.site.notes.sort_by(|one, other| one.sentence.cmp(&other.sentence));
        walk.site
    }

    fn node(&self, id: NodeId) -> &'g Node {
        self.comparison.graph.node(id)
    }

    fn record(&mut self, nodes: [NodeId; 2], location: &Location, edit: Edit, text: &Wording) {
        let note = self.comparison.note(nodes, location, edit, text);
        self.site.notes.push(note);
        self.mark_as_differing();
    }

    /// Keeps later walks from skipping the current pair. That includes differences which aren't
    /// noted at this location, but could be at another.
    fn mark_as_differing(&mut self) {
        self.comparison.explored.add_difference(self.current, self.current);
    }

    fn nodes(&mut self, nodes: [NodeId; 2], location: &Location) {
        if self.comparison.classes.same(nodes[0], nodes[1]) {
            return;
        }

        let pair = (nodes, location.flow);
        let has_nothing_new = self.comparison.explored.has_nothing_new(pair, &self.seen);
        self.comparison.explored.link(self.current, pair);
        if self.seen.insert(pair) && !has_nothing_new {
            let holder = std::mem::replace(&mut self.current, pair);
            self.contents(nodes, location);
            self.current = holder;
        }
    }

    fn contents(&mut self, nodes: [NodeId; 2], location: &Location) {
        let [old, new] = nodes.map(|node| self.node(node));
        if old.has(Topic::Fingerprint) || new.has(Topic::Fingerprint) {
            let text =
                Wording::State("is not supported, so its changes can't be analyzed".to_owned());
            return self.record(nodes, location, Edit::Unknown, &text);
        }
        if location.depth > DEEPEST || !self.comparison.step() {
            let text = Wording::State(
                "is too large or deeply nested, so its changes can't be analyzed".to_owned(),
            );
            return self.record(nodes, location, Edit::Unknown, &text);
        }
        let flow = location.flow.with_proof(Values::new(self.comparison).of_conditions(nodes));
        let variants = tags::pair_variants(self.comparison.graph, [old, new]);
        let ignored = variants.is_some().then_some(Topic::Discriminator);
        let location = &self.facts(nodes, ignored.as_ref(), Location { flow, ..location.clone() });
        let mut parts: BTreeSet<&Part> = old.parts.keys().chain(new.parts.keys()).collect();
        if matches!(new.role, Role::Operation { .. }) {
            self.codes(nodes, location, &mut parts);
            self.moved_parameters(nodes, location, &mut parts);
            self.regrouped_parameters(nodes, location, &mut parts);
        }
        if let Some(variants) = variants {
            parts.retain(|part| !part.is_variant());
            self.tagged_variants(nodes, variants, location);
        }
        self.renamed_fields(nodes, location, &mut parts);
        for part in parts {
            self.part(part, nodes, location);
        }
    }

    /// Notes the facts and remarks that differ, and returns the location for the parts.
    fn facts(
        &mut self,
        nodes: [NodeId; 2],
        ignored: Option<&Topic>,
        location: Location,
    ) -> Location {
        let [old, new] = nodes.map(|node| self.node(node));
        if old.facts == new.facts && old.remarks == new.remarks {
            return location;
        }

        let mut differences = words::differences(&old.facts, &new.facts);
        differences.retain(|fact| Some(&fact.topic) != ignored);
        let remarks = words::differences(&old.remarks, &new.remarks);
        if !remarks.is_empty() {
            self.mark_as_differing();
        }
        let has_new_name =
            differences.iter().any(|fact| matches!(fact.topic, Topic::Name | Topic::OperationId));
        let follows_name =
            has_new_name || location.is_renamed && matches!(new.role, Role::Definition { .. });
        let is_rename =
            |remark: &Difference| remark.topic == Topic::RustName && remark.verb == Verb::Changed;
        let is_renamed = location.is_renamed || has_new_name || remarks.iter().any(is_rename);
        // The verdict on a fact includes its effect on Rust types.
        let is_implied = |remark: &Difference| match remark.topic {
            _ if is_rename(remark) => follows_name,
            Topic::RustName | Topic::RustType => !differences.is_empty(),
            _ => false,
        };
        for remark in remarks.into_iter().filter(|remark| !is_implied(remark)) {
            self.record(nodes, &location, Edit::Remark(remark.clone()), &remark.text);
        }
        for difference in differences {
            self.record(nodes, &location, Edit::Fact(difference.clone()), &difference.text);
        }
        Location { is_renamed, ..location }
    }

    /// Notes error responses that have codes in only one version, and removes their parts from
    /// `parts`.
    fn codes(&mut self, nodes: [NodeId; 2], location: &Location, parts: &mut BTreeSet<&'g Part>) {
        let [old, new] = nodes.map(|node| self.node(node));
        for (plain, coded, verb) in [(old, new, Verb::Added), (new, old, Verb::Removed)] {
            for (part, response) in only_in(plain, coded) {
                let Role::Response { status, .. } = self.node(response).role else { continue };
                let has_status = |(_, problem): &(&Part, NodeId)| {
                    self.node(*problem).role == Role::Problem(status)
                };
                let (replaced, problems): (Vec<&Part>, Vec<NodeId>) =
                    only_in(coded, plain).filter(has_status).unzip();
                let Some(first) = problems.first().map(|problem| self.node(*problem)) else {
                    continue;
                };
                parts.retain(|other| *other != part && !replaced.contains(other));
                let names = problems.iter().filter_map(|problem| self.node(*problem).name.as_ref());
                let codes: Vec<String> = names.map(|code| format!("`{}`", code.name())).collect();
                let codes = words::list(&codes.iter().map(String::as_str).collect::<Vec<_>>());
                let (time, location) = match verb {
                    Verb::Added => ("now", location.step(part, self.node(response), first)),
                    _ => ("no longer", location.step(part, first, self.node(response))),
                };
                let text = format!(
                    "{time} has the code{} {codes}",
                    if problems.len() > 1 { "s" } else { "" }
                );
                let text = Wording::Predicate(text);
                self.record(nodes, &location, Edit::Codes { response, problems, verb }, &text);
            }
        }
    }

    /// Compares the path parameters of an operation whose path changed, and removes them from
    /// `parts`. Their positions only identify them within one path, so names take precedence.
    fn moved_parameters(
        &mut self,
        holders: [NodeId; 2],
        location: &Location,
        parts: &mut BTreeSet<&'g Part>,
    ) {
        let [old, new] = holders.map(|node| self.node(node));
        if old.facts.get(&Topic::Path) == new.facts.get(&Topic::Path) {
            return;
        }

        let name = |id: NodeId| self.node(id).facts.get(&Topic::Name);
        let [old, new] = [old, new].map(|operation| {
            operation.firsts().filter(|(_, id)| name(*id).is_some()).collect::<Vec<_>>()
        });
        parts.retain(|part| old.iter().chain(&new).all(|(other, _)| other != part));
        let mut pairing = Pairing::new(old, new);
        pairing.by(|(_, id)| name(id));
        pairing.by(|(part, _)| Some(part));

        for [(_, old), (part, new)] in pairing.pairs {
            self.pair(part, holders, [old, new], location);
        }
        self.leftovers(holders, [pairing.gone, pairing.come], location);
    }

    /// Compares regrouped query parameters by their names on the wire, and removes them from
    /// `parts`.
    fn regrouped_parameters(
        &mut self,
        holders: [NodeId; 2],
        location: &Location,
        parts: &mut BTreeSet<&'g Part>,
    ) {
        if self.comparison.query_names == QueryNames::Declared {
            return;
        }

        let regrouping = Regrouping::new(self.comparison.graph, holders.map(|id| self.node(id)));
        self.comparison.has_regrouping |= !regrouping.parts.is_empty();
        parts.retain(|part| !regrouping.parts.contains(part));
        for (name, nodes) in regrouping.names {
            let part = &Part::Request(format!("query parameter `{name}`"));
            match nodes {
                [Some(old), Some(new)] => self.pair(part, holders, [old, new], location),
                [Some(old), None] => self.unpaired(part, holders, (old, Verb::Removed), location),
                [None, Some(new)] => self.unpaired(part, holders, (new, Verb::Added), location),
                [None, None] => {}
            }
        }
    }

    /// Compares the variants of a union that gained or lost a discriminator, but kept its tags.
    fn tagged_variants(
        &mut self,
        unions: [NodeId; 2],
        variants: Pairing<tags::Listed<'g>>,
        location: &Location,
    ) {
        self.mark_as_differing();
        for [(part, old), (new_part, new)] in variants.pairs {
            // Only variants without a discriminator can overlap.
            let part = if matches!(part, Part::Variant(_)) { new_part } else { part };
            self.pair(part, unions, [old, new], location);
        }
        self.leftovers(unions, [variants.gone, variants.come], location);
    }

    /// Notes the nodes that only the old version has, and those that only the new one has.
    fn leftovers(
        &mut self,
        holders: [NodeId; 2],
        [gone, come]: [Vec<(&Part, NodeId)>; 2],
        location: &Location,
    ) {
        for (unpaired, verb) in [(gone, Verb::Removed), (come, Verb::Added)] {
            for (part, node) in unpaired {
                self.unpaired(part, holders, (node, verb), location);
            }
        }
    }

    /// Compares fields of a message that kept their number under another name, and removes them
    /// from `parts`.
    fn renamed_fields(
        &mut self,
        holders: [NodeId; 2],
        location: &Location,
        parts: &mut BTreeSet<&'g Part>,
    ) {
        let [old, new] = holders.map(|node| self.node(node));
        let fields = |node, other| {
            only_in(node, other).filter(|(part, _)| matches!(part, Part::Field(_))).collect()
        };
        let mut pairing = Pairing::new(fields(old, new), fields(new, old));
        pairing.by(|(_, field)| self.node(field).facts.get(&Topic::FieldNumber));
        for [(part, old), (new_part, new)] in pairing.pairs {
            let Part::Field(name) = new_part else { continue };
            parts.remove(part);
            parts.remove(new_part);
            let at = location.step(part, self.node(old), self.node(new));
            let edit = Edit::Part { part: part.clone(), node: new, verb: Verb::Changed };
            self.record(
                holders,
                &at,
                edit,
                &Wording::Predicate(format!("was renamed to `{name}`")),
            );
            self.pair(new_part, holders, [old, new], location);
        }
    }

    /// Compares the nodes of one part pair by pair where the pairs are clear. The others were added
    /// or removed.
    fn part(&mut self, part: &Part, holders: [NodeId; 2], location: &Location) {
        let [old, new] =
            holders.map(|node| self.node(node).parts.get(part).map_or_default(Vec::as_slice));
        let classes = &self.comparison.classes;
        let on_wire = &self.comparison.on_wire;
        let are_equal =
            |classes: &Classes| old.iter().zip(new).all(|(old, new)| classes.same(*old, *new));
        if old.len() == new.len() && are_equal(classes) {
            return;
        }
        // Most parts have one node, and searching for its partner would be half of the walk.
        if let ([old], [new]) = (old, new) {
            return self.pair(part, holders, [*old, *new], location);
        }

        let mut pairing = Pairing::new(old.to_vec(), new.to_vec());
        pairing.by(|node| Some(classes.of(node)));
        pairing.pairs.clear();
        pairing.by(|node| Some(on_wire.of(node)));
        if matches!(part, Part::AnyOf(_))
            && pairing.gone.is_empty()
            && pairing.come.is_empty()
            && !are_equal(on_wire)
        {
            let text = Wording::Clause(words::VARIANTS_MOVED.to_owned());
            self.record(holders, location, Edit::VariantsMoved, &text);
        }
        pairing.by(|node| self.name(node).map(Component::name));
        let graph = self.comparison.graph;
        pairing.by(|node| Some(tags::of_variant(graph, node)).filter(|tags| !tags.is_empty()));
        pairing.by_unique(|node| (self.name(node).is_some(), self.type_of(node)));
        // One edit of a shared schema can change all variants that contain it. They usually keep
        // their order.
        if pairing.gone.len() == pairing.come.len() {
            pairing.by(|node| self.name(node).is_none().then(|| self.type_of(node)));
        }
        pairing.by_unique(|_| ());
        for nodes in pairing.pairs {
            self.pair(part, holders, nodes, location);
        }
        let gone = pairing.gone.into_iter().map(|node| (node, Verb::Removed));
        for edit in gone.chain(pairing.come.into_iter().map(|node| (node, Verb::Added))) {
            self.unpaired(part, holders, edit, location);
        }
    }

    /// Notes a node that was added to a part or removed from it.
    fn unpaired(
        &mut self,
        part: &Part,
        holders: [NodeId; 2],
        (node, verb): (NodeId, Verb),
        outer: &Location,
    ) {
        let mut location = outer.step(part, self.node(node), self.node(node));
        let variants = if verb == Verb::Added { [None, Some(node)] } else { [Some(node), None] };
        location.flow = self.through(part, holders, variants, location.flow);
        self.mark_as_differing();
        // The schema decides what the XML form has.
        if !location.place.is_in_xml() {
            let text = self.whole(part, node, verb);
            self.record(holders, &location, Edit::Part { part: part.clone(), node, verb }, &text);
        }
    }

    fn pair(&mut self, part: &Part, holders: [NodeId; 2], nodes: [NodeId; 2], outer: &Location) {
        let [old, new] = nodes.map(|node| self.node(node));
        let mut location = outer.step(part, old, new);
        // The only media type need not be named in front of everything inside.
        let is_only_media = |holder: NodeId| {
            self.node(holder).parts.keys().filter(|other| other.is_media()).eq([part])
        };
        if part.is_media() && holders.into_iter().all(is_only_media) {
            location.place = outer.place.clone();
        }
        location.flow = self.through(part, holders, nodes.map(Some), location.flow);
        let is_applied = *part == Part::Schema || part.is_variant();
        let is_condition = matches!(part, Part::Condition(_))
            || is_applied && holders.into_iter().any(|holder| self.node(holder).has_unevaluated());
        if is_condition {
            if !self.comparison.on_wire.same(nodes[0], nodes[1]) {
                let text = Wording::Clause("changed".to_owned());
                let keyword = if let Part::Condition(keyword) = part { keyword } else { "" };
                self.record(nodes, &location, Edit::Condition(keyword), &text);
            }
        } else if let Some(text) = self.replaced(old, new) {
            location.flow = location
                .flow
                .with_proof(Values::new(self.comparison).of_replacement(holders, nodes));
            // The change is at the use of a component, not in it.
            self.record(
                nodes,
                &Location {
                    origins: outer.origins,
                    listed_origins: outer.listed_origins,
                    ..location
                },
                Edit::Replaced,
                &Wording::Clause(text),
            );
        } else if new.name.is_some() {
            let at = self.comparison.component(nodes);
            self.site.inner.insert((location.flow, at));
            self.mark_as_differing();
        } else {
            if let Some(name) = &new.listed_name {
                location.listed_place = Some(Place::component(name));
                location.listed_origins = [old.listed_origin, new.listed_origin];
            }
            self.nodes(nodes, &location);
        }
    }

    /// Adds what the other variants mean for a change of one. A version that lacks the variant has
    /// `None`.
    fn through(
        &self,
        part: &Part,
        unions: [NodeId; 2],
        variants: [Option<NodeId>; 2],
        flow: Flow,
    ) -> Flow {
        let values = Values::new(self.comparison);
        let can_overlap = |side: usize| {
            variants[side].is_some_and(|one| values.can_overlap(unions[side], part, one))
        };
        if can_overlap(0) || can_overlap(1) {
            Flow { is_ambiguous: true, ..flow }
        } else if matches!(part, Part::OneOf | Part::AnyOf(_)) {
            flow.with_proof(values.of_variant(unions, variants))
        } else {
            flow
        }
    }

    /// Describes the replacement of a schema by one of another type, or by another component.
    fn replaced(&self, old: &Node, new: &Node) -> Option<String> {
        let before = old.facts.get(&Topic::TYPE);
        let after = new.facts.get(&Topic::TYPE);
        if before != after {
            let texts = words::changes(&Topic::TYPE, before?, after?)
                .into_iter()
                .map(|difference| difference.text.as_str().to_owned());
            return Some(texts.collect::<Vec<_>>().join(", "));
        }
        let before = old.name.as_ref()?.name();
        let after = new.name.as_ref()?.name();
        let is_other = before != after
            && [before, after].iter().all(|name| self.comparison.common.contains(name));
        is_other.then(|| format!("type changed from `{before}` to `{after}`"))
    }

    /// Describes a part that only one of two contracts has.
    fn whole(&self, part: &Part, node: NodeId, verb: Verb) -> Wording {
        let label = || match self.name(node) {
            Some(component) => format!("`{}`", component.name()),
            None => format!("of type {}", self.type_of(node)),
        };
        match part {
            Part::OneOf | Part::AnyOf(_) => {
                Wording::Clause(format!("variant {} was {verb}", label()))
            }
            Part::Schema => {
                Wording::Clause(format!("schema {} was {verb} as a condition", label()))
            }
            _ if verb == Verb::Added && self.node(node).has(Topic::Required) => {
                Wording::Predicate("was added (required)".to_owned())
            }
            _ => Wording::Predicate(format!("was {verb}")),
        }
    }

    fn type_of(&self, holder: NodeId) -> String {
        let types = self
            .node(holder)
            .first(&Part::Schema)
            .map(|schema| self.node(schema).texts(Topic::TYPE));
        types
            .filter(|types| !types.is_empty())
            .map_or_else(|| Kind::Any.words().to_owned(), |types| types.join(" and "))
    }

    /// The name of a component, or of the only schema that a node holds.
    fn name(&self, node: NodeId) -> Option<&'g Component> {
        let node = self.node(node);
        node.name.as_ref().or_else(|| self.node(node.first(&Part::Schema)?).name.as_ref())
    }
}

/// The parts that `node` has and `other` lacks.
fn only_in<'g>(node: &'g Node, other: &'g Node) -> impl Iterator<Item = (&'g Part, NodeId)> {
    node.firsts().filter(|(part, _)| !other.parts.contains_key(part))
}
