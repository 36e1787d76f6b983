//! Proves that one schema accepts all values of another.
//!
//! The narrow schema is divided until each [`Subset`] fits one variant of the wide schema. A pair
//! of schemas counts as proven while its own proof is under way, which ends the proofs for schemas
//! that contain themselves.

use std::collections::{HashMap, HashSet};

use counterpart_model::Literal;

use super::super::data::Kind;
use super::super::graph::{Graph, Node, NodeId, Part};
use super::super::topic::Topic;
use super::Values;
use super::subset::{ALTERNATIVES, Subset, Tag, tag};
use crate::constraints::{Keyword, Relation};
use crate::verdict::Side;

/// Maximum number of nested steps of a proof, which bounds the stack.
const DEEPEST: usize = 150;

/// Maximum number of steps of one proof, and of all proofs of a comparison.
const MOST_STEPS: usize = 50_000;
const MOST_STEPS_IN_ALL: usize = 1_000_000;

/// The cost of a search in automata, in steps.
const STEPS_OF_PATTERN: usize = 200;

/// The pairs of schemas that a comparison has tested.
#[derive(Debug, Default)]
pub(in super::super) struct Proofs {
    /// The schemas that may have a keyword that the model lacks, such as `format: color`. They
    /// prove nothing.
    incomplete: HashSet<NodeId>,
    known: HashMap<Claim, bool>,
    /// The claims that count as true, in the order in which their proofs began.
    trail: Vec<Claim>,
    steps: usize,
    /// The value of `steps` at which the current proof fails.
    last_step: usize,
    depth: usize,
}

impl Proofs {
    pub(in super::super) fn new(graph: &Graph) -> Self {
        // A property, parameter or body has the unenforced keywords of all schemas down to the next
        // properties.
        let mut waiting: Vec<&Node> =
            graph.nodes().iter().filter(|node| node.has(Topic::Unenforced)).collect();
        let mut incomplete = HashSet::new();
        while let Some(node) = waiting.pop() {
            let parts = node.parts.iter().filter(|(part, _)| !matches!(part, Part::Property(_)));
            let unseen = parts.flat_map(|(_, nodes)| nodes).filter(|id| incomplete.insert(**id));
            waiting.extend(unseen.map(|id| graph.node(*id)));
        }
        Self { incomplete, ..Self::default() }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
struct Claim {
    wide: NodeId,
    narrow: NodeId,
    is_wide_new: bool,
}

/// A proof that schemas of one version accept values of the other.
#[derive(Clone, Copy)]
pub(super) struct Proof<'c> {
    pub values: Values<'c>,
    /// The version that has the wide schemas.
    pub wide_side: Side,
}

impl<'c> Values<'c> {
    /// The relation of two versions of a schema, if one has `anyOf` or `oneOf` as a condition.
    /// Their facts and parts can then differ without an effect.
    pub(in super::super) fn of_conditions(self, schemas: [NodeId; 2]) -> Relation {
        let has_alternatives = |schema| {
            ALTERNATIVES.iter().any(|part| self.graph.node(schema).parts.contains_key(part))
        };
        if schemas.into_iter().any(has_alternatives) {
            self.of_schemas(schemas)
        } else {
            Relation::Unknown
        }
    }

    /// The effect that the change of one variant has on its union. A version that lacks the variant
    /// has `None`.
    pub(in super::super) fn of_variant(
        self,
        unions: [NodeId; 2],
        variants: [Option<NodeId>; 2],
    ) -> Relation {
        let is_covered = |proof: Proof<'c>, wide, own_union, variant: Option<NodeId>| {
            let Some(variant) = variant else { return true };
            let subsets = Subset::of_variant(self.graph, own_union, variant, &[]);
            subsets.is_some_and(|all| all.iter().all(|subset| proof.covers(wide, subset)))
        };
        let [old, new] = unions;
        // Such a keyword sees the properties that a variant evaluates, so even a new variant can
        // make values invalid.
        if unions.into_iter().any(|union| self.graph.node(union).has_unevaluated()) {
            return Relation::Unknown;
        }
        let keeps_old_values = is_covered(self.proof(Side::New), new, old, variants[0]);
        let adds_no_values = is_covered(self.proof(Side::Old), old, new, variants[1]);
        Relation::wider_if(keeps_old_values).and(Relation::narrower_if(adds_no_values))
    }

    pub(super) fn of_schemas(self, [old, new]: [NodeId; 2]) -> Relation {
        let keeps_old_values = self.proof(Side::New).includes(new, old);
        let adds_no_values = self.proof(Side::Old).includes(old, new);
        Relation::wider_if(keeps_old_values).and(Relation::narrower_if(adds_no_values))
    }

    /// Begins a proof, with steps of its own.
    pub(super) fn proof(self, wide_side: Side) -> Proof<'c> {
        let mut proofs = self.proofs.borrow_mut();
        proofs.last_step = MOST_STEPS_IN_ALL.min(proofs.steps + MOST_STEPS);
        Proof { values: self, wide_side }
    }
}

impl<'c> Proof<'c> {
    /// Returns true if the schema `wide` certainly accepts every value of the schema `narrow`.
    pub(super) fn includes(self, wide: NodeId, narrow: NodeId) -> bool {
        if self.values.on_wire.same(wide, narrow) {
            return true;
        }
        let claim = Claim { wide, narrow, is_wide_new: self.wide_side == Side::New };
        let start = {
            let mut proofs = self.values.proofs.borrow_mut();
            if let Some(holds) = proofs.known.get(&claim) {
                return *holds;
            }
            proofs.known.insert(claim, true);
            proofs.trail.push(claim);
            proofs.trail.len()
        };
        let holds = self.covers(wide, &Subset::all_of(self.values.graph, narrow));
        if !holds {
            // The proofs that began later may rest on this claim.
            let Proofs { known, trail, .. } = &mut *self.values.proofs.borrow_mut();
            for later in trail.drain(start..) {
                known.remove(&later);
            }
            trail.pop();
            known.insert(claim, false);
        }
        holds
    }

    /// Returns true if a schema accepts all values of a subset, which may be spread over its
    /// variants.
    pub(super) fn covers(self, wide: NodeId, narrow: &Subset<'c>) -> bool {
        let covers_parts = || {
            let parts = narrow.divide(self.values.graph);
            parts.is_some_and(|parts| parts.iter().all(|part| self.covers(wide, part)))
        };
        self.fits(wide, &[], narrow) || self.step(1, covers_parts)
    }

    pub(super) fn node(self, id: NodeId) -> &'c Node {
        self.values.graph.node(id)
    }

    /// Runs a part of the proof, or fails if a limit is reached.
    fn step(self, cost: usize, prove: impl FnOnce() -> bool) -> bool {
        {
            let mut proofs = self.values.proofs.borrow_mut();
            if proofs.steps >= proofs.last_step || proofs.depth >= DEEPEST {
                return false;
            }
            proofs.steps += cost;
            proofs.depth += 1;
        }
        let holds = prove();
        self.values.proofs.borrow_mut().depth -= 1;
        holds
    }

    /// Returns true if a schema, or one variant of it, accepts a whole subset. `tags` select the
    /// schema.
    fn fits(self, wide: NodeId, tags: &[Tag<'c>], narrow: &Subset<'c>) -> bool {
        self.step(1, || {
            let is_incomplete = self.values.proofs.borrow().incomplete.contains(&wide);
            if is_incomplete || !tags.iter().all(|tag| self.has_tag(narrow, *tag)) {
                return false;
            }
            let node = self.node(wide);
            // A union removes its tag from the value of a variant that does not declare it.
            let is_seen_alike =
                |tag: &Tag<'c>| tags.contains(tag) || self.property(wide, tag.property).is_some();
            let is_equal = narrow.schema().is_some_and(|own| self.values.on_wire.same(wide, own));
            match node.data.kind {
                _ if is_equal && narrow.tags.iter().all(is_seen_alike) => true,
                None => false,
                Some(kind) if kind.is_union() => self.fits_variant(wide, tags, narrow),
                Some(_) => self.satisfies(node, narrow) && self.has_structure(wide, tags, narrow),
            }
        })
    }

    fn fits_variant(self, union: NodeId, tags: &[Tag<'c>], narrow: &Subset<'c>) -> bool {
        let node = self.node(union);
        let is_null =
            || narrow.layers.is_empty() && narrow.constraints.values() == Some(vec![Literal::Null]);
        let fits = |(part, variant): (&'c Part, NodeId)| {
            let tags: Vec<Tag<'c>> = tags.iter().copied().chain(tag(node, part)).collect();
            let is_accepted =
                self.values.schema(variant).is_some_and(|schema| self.fits(schema, &tags, narrow))
                    || tags.is_empty() && self.node(variant).has(Topic::Nullable) && is_null();
            let mut others = node.variants().filter(|(_, other)| *other != variant);
            is_accepted
                && (!self.values.can_overlap(union, part, variant)
                    || others.all(|(_, it)| self.excludes(it, narrow)))
        };
        !node.has_selector() && node.variants().any(fits) && self.satisfies(node, narrow)
    }

    /// Returns true if a variant certainly accepts no value of a subset.
    fn excludes(self, variant: NodeId, narrow: &Subset<'c>) -> bool {
        let subsets = Subset::of_variant(self.values.graph, variant, variant, &[]);
        let is_disjoint = |own: &Subset<'c>| {
            self.step(1, || own.constraints.and(&narrow.constraints).is_contradictory())
        };
        subsets.is_some_and(|all| all.iter().all(is_disjoint))
    }

    /// Returns true if a subset satisfies the keywords of a schema or an alternative, apart from
    /// its properties, items and variants.
    fn satisfies(self, wide: &'c Node, narrow: &Subset<'c>) -> bool {
        let layers = || narrow.layers.iter().map(|layer| self.node(*layer));
        let mut facts = wide.facts.iter();
        let holds_facts = facts.all(|(topic, fact)| match topic {
            // These are in the constraints or the structure, or reject nothing.
            Topic::Keyword(_)
            | Topic::Closed
            | Topic::ClosedItems
            | Topic::Discriminator
            | Topic::Secret
            | Topic::Quoted => true,
            Topic::RequiredProperty => {
                wide.data.required.iter().all(|name| self.requires(narrow, name))
            }
            _ => layers().any(|layer| layer.facts.get(topic) == Some(fact)),
        });
        let holds_part = |part: &Part, id: NodeId| {
            let mut own = layers().filter_map(|layer| layer.parts.get(part)).flatten();
            match part {
                Part::Condition("type" | "const" | "enum")
                | Part::Property(_)
                | Part::Others
                | Part::Items
                | Part::Item(_) => true,
                _ if part.is_variant() || own.any(|own| self.values.on_wire.same(*own, id)) => true,
                _ => ALTERNATIVES.contains(part) && self.satisfies_alternative(part, id, narrow),
            }
        };
        let cost = wide.data.constraints.of(Keyword::Pattern).count() * STEPS_OF_PATTERN;
        holds_facts
            && !wide.has_unevaluated()
            && self.step(cost, || wide.data.constraints.includes(&narrow.constraints))
            && wide.parts.iter().all(|(part, nodes)| nodes.iter().all(|id| holds_part(part, *id)))
    }

    fn satisfies_alternative(self, keyword: &Part, condition: NodeId, narrow: &Subset<'c>) -> bool {
        let all = || self.node(condition).variants().map(|(_, alternative)| alternative);
        let is_equal = |one| narrow.layers.iter().any(|own| self.values.on_wire.same(*own, one));
        let holds = |one| is_equal(one) || self.step(1, || self.satisfies(self.node(one), narrow));
        let fails = |one| {
            self.step(1, || {
                self.node(one).data.constraints.and(&narrow.constraints).is_contradictory()
            })
        };
        let is_only = |one| {
            *keyword != Part::Condition("oneOf") || all().all(|other| other == one || fails(other))
        };
        all().any(|one| holds(one) && is_only(one))
    }

    fn has_structure(self, wide: NodeId, tags: &[Tag<'c>], narrow: &Subset<'c>) -> bool {
        let node = self.node(wide);
        let kind = node.data.kind;
        if node.has(Topic::ENUM) || !matches!(kind, Some(Kind::Object | Kind::Array)) {
            return true;
        }
        // Listed arrays and objects have no parts to compare.
        let is_alike =
            |own: &NodeId| self.values.kind(*own) == kind && !self.node(*own).has(Topic::ENUM);
        match narrow.schema().filter(is_alike) {
            Some(own) if kind == Some(Kind::Array) => self.has_items(node, self.node(own)),
            Some(own) => self.has_properties(wide, tags, own, narrow),
            None => false,
        }
    }
}
