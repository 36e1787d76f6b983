//! Verdicts on the parts of schemas and messages: properties, variants, conditions, headers and
//! media types.

use super::super::data::Kind;
use super::super::graph::{Node, NodeId, Part, Role};
use super::super::topic::Topic;
use super::super::words::Verb;
use super::case::{BOTH, Case, Ruling};
use super::rules;
use crate::verdict::{Breaks, Start};

impl Case<'_> {
    /// Judges a part that was added or removed.
    pub(super) fn value_part(&self, part: &Part, id: NodeId, verb: Verb) -> Option<Ruling> {
        let node = self.node(id);
        let is_added = verb == Verb::Added;
        if matches!(node.role, Role::Media(_) | Role::Header) {
            return self.message_part(node, verb);
        }
        let depends_on_others = self.old.has_unevaluated() && self.new.has_unevaluated();
        Some(match part {
            Part::Property(name) if is_added => self.property_added(name, id),
            Part::Property(_) => self
                .pair(&rules::PROPERTY_REMOVED)
                .regardless_of_values()
                .also(self.sender(), self.limits_others(self.new)),
            Part::Others => self.others(node, verb),
            _ if part.is_variant() && is_added => {
                self.pair(&rules::VARIANT_ADDED).also(BOTH, depends_on_others)
            }
            _ if part.is_variant() => {
                self.pair(&rules::VARIANT_REMOVED).also(BOTH, depends_on_others)
            }
            Part::Condition("anyOf") if self.is_implied_by_one_of(id, verb) => return None,
            Part::Condition(_) | Part::Schema | Part::Section(_) => {
                let pair =
                    if is_added { &rules::CONSTRAINT_ADDED } else { &rules::CONSTRAINT_REMOVED };
                let keyword = match part {
                    Part::Condition(keyword) => keyword,
                    Part::Schema => "allOf",
                    _ => "propertyNames",
                };
                // A section is the position of a cursor or the type of a map's keys.
                let ruling =
                    self.pair(pair).also(Breaks::RUST_NAMES, matches!(part, Part::Section(_)));
                Ruling { keyword, ..ruling.also(BOTH, depends_on_others) }
            }
            // Each of these takes values away from another keyword.
            _ => {
                let keyword =
                    if matches!(part, Part::Matching(_)) { "properties" } else { "prefixItems" };
                Ruling { keyword, ..self.pair(&rules::CONSTRAINT_CHANGED) }
                    .also(Breaks::RUST_NAMES, true)
            }
        })
    }

    /// Judges a media type or header that was added or removed.
    pub(super) fn message_part(&self, node: &Node, verb: Verb) -> Option<Ruling> {
        Some(self.plain_pair(match (&node.role, verb) {
            (Role::Media(_), Verb::Added) => &rules::MEDIA_ADDED,
            (Role::Media(_), _) => &rules::MEDIA_REMOVED,
            (Role::Header, Verb::Added) if node.has(Topic::Required) => {
                &rules::REQUIRED_HEADER_ADDED
            }
            (Role::Header, Verb::Added) => &rules::HEADER_ADDED,
            (Role::Header, _) => &rules::HEADER_REMOVED,
            _ => return None,
        }))
    }

    /// Judges a schema that was replaced by one of another type, or by another component. Only the
    /// plain cases have rules of their own; the flow has the proof for the others.
    pub(super) fn replacement(&self) -> Ruling {
        let [old, new] = self.note.nodes;
        // A parameter is sent as text, and any text is a string.
        let is_text = matches!(self.note.location.start, Some(Start::Parameter(..)))
            && self.note.location.depth == 2;
        let includes = |wide, narrow| {
            let is_scalar = matches!(
                self.values.kind(narrow),
                Some(Kind::Integer | Kind::Number | Kind::Boolean)
            );
            self.values.includes_plainly(wide, narrow)
                || is_text && is_scalar && self.values.plain_kind(wide) == Some(Kind::String)
        };
        match (includes(new, old), includes(old, new)) {
            (true, true) => Ruling::new(&rules::RUST_TYPE_CHANGED),
            (true, false) => self.pair(&rules::TYPE_WIDENED),
            (false, true) => self.pair(&rules::TYPE_NARROWED),
            (false, false) => self.pair(&rules::TYPE_CHANGED),
        }
    }

    /// Returns true if the version without the condition `anyOf` has `oneOf` with the same schemas.
    fn is_implied_by_one_of(&self, any_of: NodeId, verb: Verb) -> bool {
        let without = if verb == Verb::Added { self.old } else { self.new };
        without
            .first(&Part::Condition("oneOf"))
            .is_some_and(|one_of| self.comparison.on_wire.same(one_of, any_of))
    }

    /// Senders are assumed to use only the properties that the schema gives them a reason to use.
    /// Otherwise every new property would break a caller that already sends its name with another
    /// type.
    fn property_added(&self, name: &str, id: NodeId) -> Ruling {
        let property = self.node(id);
        let pair = if self.is_required(property) {
            &rules::REQUIRED_PROPERTY_ADDED
        } else {
            &rules::PROPERTY_ADDED
        };
        let others = self.old.first(&Part::Others);
        let is_like_others = others.is_some_and(|others| self.comparison.on_wire.same(others, id));
        let has_patterns = self.old.parts.keys().any(|part| matches!(part, Part::Matching(_)));
        let was_in_use = others.is_some() && !is_like_others && !self.holds_any(property)
            || has_patterns
            || self.values.mentions(self.note.nodes[0], name);
        let was_rejected = self.limits_others(self.old) && !is_like_others;
        let changes_values = was_in_use || was_rejected || self.is_required(property);
        let ruling = self
            .plain_pair(pair)
            .also(self.sender(), was_in_use)
            .also(self.receiver(), was_rejected);
        if changes_values { ruling.among_variants(self.flow) } else { ruling }
    }

    /// Judges the schema of `additionalProperties`, which only one version has.
    fn others(&self, values: &Node, verb: Verb) -> Ruling {
        let without = if verb == Verb::Added { self.old } else { self.new };
        let is_closed = without.has(Topic::Closed);
        if !is_closed && self.holds_any(values) && !without.has_unevaluated() {
            return Ruling::new(&rules::RUST_TYPE_CHANGED);
        }
        let is_wider = is_closed == (verb == Verb::Added);
        let ruling =
            self.pair(if is_wider { &rules::OTHERS_WIDENED } else { &rules::OTHERS_NARROWED });
        // As with a named property, any violation of the new schema illustrates the change.
        let ruling = Ruling { keyword: "properties", ..ruling };
        ruling.also(Breaks::RUST_NAMES, true).also(BOTH, without.has_unevaluated())
    }

    /// Returns true if an object rejects some properties that it does not name.
    fn limits_others(&self, object: &Node) -> bool {
        let others = object.first(&Part::Others).map(|others| self.node(others));
        object.has(Topic::Closed)
            || object.has_unevaluated()
            || others.is_some_and(|others| !self.holds_any(others))
    }
}
