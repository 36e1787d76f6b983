//! Verdicts on the facts of schemas, properties, parameters and headers.

use std::mem::discriminant;

use counterpart_model::{Literal, ParameterStyle};

use super::super::data::Kind;
use super::super::graph::{Node, Part};
use super::super::meaning::normalized_media_type;
use super::super::topic::Topic;
use super::super::words::{Difference, Verb};
use super::case::{Case, Ruling};
use super::rules::{self, Pair};
use crate::constraints::{Keyword, Relation, compare, compare_alone};
use crate::verdict::Breaks;

impl Case<'_> {
    pub(super) fn value_fact(&self, fact: &Difference) -> Option<Ruling> {
        let topic = &fact.topic;
        let verb = fact.verb;
        let restricting = |keyword, pair| Some(Ruling { keyword, ..self.pair(pair) });
        let pair = match (topic, verb) {
            (Topic::Keyword(keyword), _) => return self.keyword(*keyword, verb),
            (Topic::Required | Topic::RequiredInRequests | Topic::RequiredInResponses, _) => {
                self.presence(topic)?
            }
            (Topic::Nullable, Verb::Added) if self.holds_any(self.old) => return None,
            (Topic::Nullable, Verb::Added) => &rules::NULL_ADDED,
            (Topic::Nullable, _) if self.holds_any(self.new) => return None,
            (Topic::Nullable, _) => &rules::NULL_REMOVED,
            (Topic::Closed, Verb::Added) => &rules::OTHERS_NARROWED,
            (Topic::Closed, _) => &rules::OTHERS_WIDENED,
            (Topic::Discriminator | Topic::OpenDiscriminator, _) => &rules::DISCRIMINATOR_CHANGED,
            (Topic::Style, _) => return self.style(),
            (Topic::MediaType, Verb::Changed) => return self.media_types(),
            // The style of a field comes and goes with its property.
            (Topic::FieldStyle(_), Verb::Added | Verb::Removed) => return None,
            // Another name makes more items unique.
            (Topic::UniqueBy, _) if self.old.has(topic) && self.new.has(topic) => {
                return restricting("uniqueItems", &rules::CONSTRAINT_CHANGED);
            }
            (Topic::UniqueBy, _) => return restricting("uniqueItems", restriction(verb)),
            (Topic::RequiredProperty, _) => return restricting("required", restriction(verb)),
            (Topic::ClosedItems, _) => return restricting("maxItems", restriction(verb)),
            (Topic::Dependency(_), _) => {
                return restricting("dependentRequired", restriction(verb));
            }
            (Topic::Unenforced | Topic::Never, _) => restriction(verb),
            (Topic::Trimmed, _) => &rules::CONSTRAINT_CHANGED,
            (Topic::Quoted | Topic::AllowEmpty | Topic::AllowReserved, Verb::Added) => {
                &rules::CONSTRAINT_REMOVED
            }
            (Topic::Quoted | Topic::AllowEmpty | Topic::AllowReserved, _) => {
                &rules::CONSTRAINT_ADDED
            }
            _ => return self.annotation(topic, verb),
        };
        Some(self.pair(pair))
    }

    /// Judges facts that make no value valid or invalid.
    fn annotation(&self, topic: &Topic, verb: Verb) -> Option<Ruling> {
        Some(match (topic, verb) {
            (Topic::Default, Verb::Added) => self.plain_pair(&rules::DEFAULT_ADDED),
            (Topic::Default, Verb::Changed) if self.keeps_default_as_list() => {
                self.plain_pair(&rules::DEFAULT_CHANGED).with_proof(Relation::Same)
            }
            (Topic::Default, Verb::Changed) => self.plain_pair(&rules::DEFAULT_CHANGED),
            // A required value needs no default.
            (Topic::Default, Verb::Removed) if self.is_required(self.new) => return None,
            (Topic::Default, Verb::Removed) => self.plain_pair(&rules::DEFAULT_REMOVED),
            (Topic::KnownValue, Verb::Added) => self.plain_pair(&rules::KNOWN_VALUE_ADDED),
            (Topic::KnownValue, _) => self.plain_pair(&rules::KNOWN_VALUE_REMOVED),
            (Topic::ReadOnly, _) if !self.is_input() => return None,
            (Topic::ReadOnly, Verb::Added) => Ruling::new(&rules::BECAME_READ_ONLY),
            (Topic::ReadOnly, _) => Ruling::new(&rules::BECAME_WRITABLE),
            (Topic::WriteOnly, _) if self.is_input() => return None,
            (Topic::WriteOnly, Verb::Added) => Ruling::new(&rules::BECAME_WRITE_ONLY),
            (Topic::WriteOnly, _) => Ruling::new(&rules::BECAME_READABLE),
            (Topic::Name, _) => self.renaming(&rules::PARAMETER_RENAMED),
            // A value that is no longer redacted can reach the logs.
            (Topic::Secret, _) => Ruling::new(&rules::RUST_TYPE_CHANGED)
                .also(Breaks::IMPLEMENTATIONS, verb == Verb::Removed),
            (Topic::Advice | Topic::Effect, Verb::Added) => Ruling::new(&rules::ADVICE_ADDED),
            (Topic::Advice | Topic::Effect, _) => Ruling::new(&rules::ADVICE_CHANGED),
            // XML names and any fact without a rule.
            _ => {
                let is_typed = matches!(topic, Topic::Content | Topic::Repeatable);
                self.pair(&rules::ENCODING_CHANGED)
                    .regardless_of_values()
                    .also(Breaks::RUST_NAMES, is_typed)
            }
        })
    }

    /// The rule follows from the keyword alone, and the verdict from the whole schema.
    fn keyword(&self, keyword: Keyword, verb: Verb) -> Option<Ruling> {
        let by_direction = |narrower, wider, other| match self.alone(keyword) {
            Relation::Same => None,
            Relation::Narrower => Some(narrower),
            Relation::Wider => Some(wider),
            Relation::Unknown => Some(other),
        };
        let limit = |narrower, wider| by_direction(narrower, wider, &rules::CONSTRAINT_CHANGED);
        let pair = match (keyword, verb) {
            (Keyword::Maximum, _) => limit(&rules::MAXIMUM_DECREASED, &rules::MAXIMUM_INCREASED)?,
            (Keyword::Minimum, _) => limit(&rules::MINIMUM_INCREASED, &rules::MINIMUM_DECREASED)?,
            (Keyword::MaxLength, _) => {
                limit(&rules::MAX_LENGTH_DECREASED, &rules::MAX_LENGTH_INCREASED)?
            }
            (Keyword::MinLength, _) => {
                limit(&rules::MIN_LENGTH_INCREASED, &rules::MIN_LENGTH_DECREASED)?
            }
            (Keyword::MaxItems, _) => {
                limit(&rules::MAX_ITEMS_DECREASED, &rules::MAX_ITEMS_INCREASED)?
            }
            (Keyword::MinItems, _) => {
                limit(&rules::MIN_ITEMS_INCREASED, &rules::MIN_ITEMS_DECREASED)?
            }
            (Keyword::MaxProperties, _) => {
                limit(&rules::MAX_PROPERTIES_DECREASED, &rules::MAX_PROPERTIES_INCREASED)?
            }
            (Keyword::MinProperties, _) => {
                limit(&rules::MIN_PROPERTIES_INCREASED, &rules::MIN_PROPERTIES_DECREASED)?
            }
            (Keyword::Pattern, Verb::Added) => &rules::PATTERN_NARROWED,
            (Keyword::Pattern, Verb::Removed) => &rules::PATTERN_WIDENED,
            (Keyword::Pattern, Verb::Changed) => by_direction(
                &rules::PATTERN_NARROWED,
                &rules::PATTERN_WIDENED,
                &rules::PATTERN_CHANGED,
            )?,
            (Keyword::Format, _) if self.new.data.kind == Some(Kind::Integer) => {
                return self.integer_format();
            }
            (Keyword::Format, Verb::Added) => &rules::FORMAT_NARROWED,
            (Keyword::Format, Verb::Removed) => &rules::FORMAT_WIDENED,
            (Keyword::Format, Verb::Changed) => &rules::FORMAT_CHANGED,
            (Keyword::Enum, Verb::Changed) => &rules::VALUE_CHANGED,
            (Keyword::Enum, Verb::Added) if self.old.has(Topic::ENUM) => &rules::VALUE_ADDED,
            (Keyword::Enum, Verb::Added) => &rules::ENUM_ADDED,
            (Keyword::Enum, Verb::Removed) if self.new.has(Topic::ENUM) => &rules::VALUE_REMOVED,
            (Keyword::Enum, Verb::Removed) => &rules::ENUM_REMOVED,
            (Keyword::MultipleOf | Keyword::UniqueItems, _) => restriction(verb),
            // Other changes of the type replace the schema.
            (Keyword::Type, _) => return self.annotation(&Topic::TYPE, verb),
        };
        Some(
            Ruling { keyword: keyword.name(), ..self.pair(pair) }
                .with_proof(self.in_schema(keyword)),
        )
    }

    /// The format only decides the limits that neither version states. The others are differences
    /// themselves.
    fn integer_format(&self) -> Option<Ruling> {
        let is_implied =
            |end: &Keyword| !self.old.has(Topic::from(*end)) && !self.new.has(Topic::from(*end));
        let ends: Vec<Keyword> =
            [Keyword::Minimum, Keyword::Maximum].into_iter().filter(is_implied).collect();
        let is_narrower = self.alone(*ends.first()?) == Relation::Narrower;
        let ruling =
            self.pair(if is_narrower { &rules::FORMAT_NARROWED } else { &rules::FORMAT_WIDENED });
        let has_no_effect = ends.into_iter().all(|end| self.in_schema(end) == Relation::Same);
        Some(if has_no_effect { ruling.with_proof(Relation::Same) } else { ruling })
    }

    fn alone(&self, keyword: Keyword) -> Relation {
        compare_alone(keyword, &self.old.data.constraints, &self.new.data.constraints)
    }

    fn in_schema(&self, keyword: Keyword) -> Relation {
        // The constraints of a trimmed string apply to different texts: those of its type to what
        // remains of it.
        let is_comparable = |node: &Node| node.data.kind.is_some() && !node.has(Topic::Trimmed);
        if is_comparable(self.old) && is_comparable(self.new) {
            compare(keyword, &self.old.data.constraints, &self.new.data.constraints)
        } else {
            Relation::Unknown
        }
    }

    /// Three facts make a property required. Only those count that apply in the direction of the
    /// value.
    fn presence(&self, topic: &Topic) -> Option<&'static Pair> {
        let applies = *topic == Topic::Required || *topic == self.required_here();
        match (self.is_required(self.old), self.is_required(self.new)) {
            (false, true) if applies => Some(&rules::BECAME_REQUIRED),
            (true, false) if applies => Some(&rules::BECAME_OPTIONAL),
            _ => None,
        }
    }

    pub(super) fn is_required(&self, node: &Node) -> bool {
        node.has(Topic::Required) || node.has(self.required_here())
    }

    fn required_here(&self) -> Topic {
        if self.is_input() { Topic::RequiredInRequests } else { Topic::RequiredInResponses }
    }

    pub(super) fn holds_any(&self, holder: &Node) -> bool {
        holder.first(&Part::Schema).is_some_and(|schema| self.values.is_any(schema))
    }

    /// `explode` does not change how a scalar is written.
    fn style(&self) -> Option<Ruling> {
        let simple = ParameterStyle::Simple { explode: false };
        let style = |node: &Node| discriminant(node.data.style.as_ref().unwrap_or(&simple));
        let kind =
            |node: &Node| node.first(&Part::Schema).and_then(|schema| self.values.kind(schema));
        let ruling = self.pair(&rules::ENCODING_CHANGED);
        match kind(self.old).zip(kind(self.new)).filter(|_| style(self.old) == style(self.new)) {
            Some((old, new)) if old.is_scalar() && new.is_scalar() => None,
            // The change of the type has the verdict on the scalar as an item.
            Some((old, Kind::Array)) if old.is_scalar() => Some(ruling.with_proof(Relation::Wider)),
            Some((Kind::Array, new)) if new.is_scalar() => {
                Some(ruling.with_proof(Relation::Narrower))
            }
            _ => Some(ruling),
        }
    }

    /// Compares lists such as `image/png, image/*` by the media types that they allow.
    fn media_types(&self) -> Option<Ruling> {
        let [old, new] = [self.old, self.new].map(|node| {
            let list = node.data.media_type.as_deref().unwrap_or_default();
            list.split(',').map(normalized_media_type).collect::<Vec<_>>()
        });
        let covers = |range: &String, one: &String| match range.strip_suffix('*') {
            Some(start) => start == "*/" || one.starts_with(start),
            None => range == one,
        };
        let includes = |wide: &[String], narrow: &[String]| {
            narrow.iter().all(|one| wide.iter().any(|range| covers(range, one)))
        };

        let ruling = self.pair(&rules::ENCODING_CHANGED);
        match (includes(&new, &old), includes(&old, &new)) {
            (true, true) => None,
            (true, false) => Some(ruling.with_proof(Relation::Wider)),
            (false, true) => Some(ruling.with_proof(Relation::Narrower)),
            (false, false) => Some(ruling.regardless_of_values()),
        }
    }

    /// Returns true if the default of a parameter is a scalar in one version, and the list of only
    /// that in the other.
    fn keeps_default_as_list(&self) -> bool {
        let is_parameter = self.old.data.style.is_some() && self.new.data.style.is_some();
        match (self.old.data.default.as_deref(), self.new.data.default.as_deref()) {
            (Some(Literal::Array(items)), Some(scalar))
            | (Some(scalar), Some(Literal::Array(items))) => {
                is_parameter && items.iter().eq([scalar])
            }
            _ => false,
        }
    }
}

/// The rule for a fact of which each value forbids something.
fn restriction(verb: Verb) -> &'static Pair {
    match verb {
        Verb::Added => &rules::CONSTRAINT_ADDED,
        Verb::Removed => &rules::CONSTRAINT_REMOVED,
        Verb::Changed => &rules::CONSTRAINT_CHANGED,
    }
}
