//! Verdicts on the facts of schemas, properties, parameters and headers.

use std::cmp::Ordering;

use super::super::graph::{Node, Part};
use super::super::meaning::facts;
use super::super::words::{Difference, Verb};
use super::case::{Case, Ruling};
use super::patterns;
use super::rules::{self, Pair};
use crate::verdict::Breaks;

impl Case<'_> {
    pub(super) fn value_fact(&self, fact: &Difference) -> Option<Ruling> {
        let (words, verb) = (&*fact.words, fact.verb);
        if let Some([narrower, wider]) = limit_rules(words) {
            return match self.strictness(words) {
                Some(Ordering::Greater) => Some(self.pair(narrower)),
                Some(Ordering::Less) => Some(self.pair(wider)),
                Some(Ordering::Equal) => None,
                None => Some(self.pair(&rules::CONSTRAINT_CHANGED)),
            };
        }
        let pair = match (words, verb) {
            (facts::REQUIRED | facts::REQUIRED_IN_REQUESTS | facts::REQUIRED_IN_RESPONSES, _) => {
                self.presence(words)?
            }
            (facts::NULLABLE, Verb::Added) if self.holds_any(self.old) => return None,
            (facts::NULLABLE, Verb::Added) => &rules::NULL_ADDED,
            (facts::NULLABLE, _) if self.holds_any(self.new) => return None,
            (facts::NULLABLE, _) => &rules::NULL_REMOVED,
            (facts::VALUE, _) => self.enumeration(verb),
            (facts::CLOSED, Verb::Added) => &rules::OTHERS_NARROWED,
            (facts::CLOSED, _) => &rules::OTHERS_WIDENED,
            ("format", _) => self.format(verb)?,
            ("pattern", _) => self.pattern(fact)?,
            ("discriminator" | "open to other values of its discriminator", _) => &rules::DISCRIMINATOR_CHANGED,
            ("style", _) if self.is_style_without_effect() => return None,
            // The style of a field comes and goes with its property.
            (_, Verb::Added | Verb::Removed) if words.starts_with("style of ") => return None,
            _ => match self.restriction(words, verb) {
                Some(pair) => return Some(Ruling { keyword: keyword(words), ..self.pair(pair) }),
                None => return self.annotation(words, verb),
            },
        };
        Some(self.pair(pair))
    }

    /// Judges facts that make no value valid or invalid.
    fn annotation(&self, words: &str, verb: Verb) -> Option<Ruling> {
        Some(match (words, verb) {
            ("default", Verb::Added) => self.plain_pair(&rules::DEFAULT_ADDED),
            ("default", Verb::Changed) => self.plain_pair(&rules::DEFAULT_CHANGED),
            // A required value needs no default.
            ("default", Verb::Removed) if self.is_required(self.new) => return None,
            ("default", Verb::Removed) => self.plain_pair(&rules::DEFAULT_REMOVED),
            (facts::KNOWN_VALUE, Verb::Added) => self.plain_pair(&rules::KNOWN_VALUE_ADDED),
            (facts::KNOWN_VALUE, _) => self.plain_pair(&rules::KNOWN_VALUE_REMOVED),
            (facts::READ_ONLY, _) if !self.is_input() => return None,
            (facts::READ_ONLY, Verb::Added) => Ruling::new(&rules::BECAME_READ_ONLY),
            (facts::READ_ONLY, _) => Ruling::new(&rules::BECAME_WRITABLE),
            (facts::WRITE_ONLY, _) if self.is_input() => return None,
            (facts::WRITE_ONLY, Verb::Added) => Ruling::new(&rules::BECAME_WRITE_ONLY),
            (facts::WRITE_ONLY, _) => Ruling::new(&rules::BECAME_READABLE),
            (facts::NAME, _) => self.renaming(&rules::PARAMETER_RENAMED),
            ("secret", _) => Ruling::new(&rules::RUST_TYPE_CHANGED),
            ("advice to clients" | "effect of the failed request", Verb::Added) => Ruling::new(&rules::ADVICE_ADDED),
            ("advice to clients" | "effect of the failed request", _) => Ruling::new(&rules::ADVICE_CHANGED),
            // Styles, XML names and any fact without a rule.
            _ => {
                let is_typed = matches!(words, "content" | "repeatable");
                self.pair(&rules::ENCODING_CHANGED).also(Breaks::RUST_NAMES, is_typed)
            }
        })
    }

    /// The rule for a fact of which each value forbids or allows something. `None` for other facts.
    fn restriction(&self, words: &str, verb: Verb) -> Option<&'static Pair> {
        let forbids = match words {
            // Another name makes more items unique.
            "property that makes items unique" if self.old.has(words) && self.new.has(words) => {
                return Some(&rules::CONSTRAINT_CHANGED);
            }
            "trimmed before it is checked" => return Some(&rules::CONSTRAINT_CHANGED),
            facts::UNENFORCED
            | "`multipleOf`"
            | "limited to unique items"
            | "property that makes items unique"
            | "required property"
            | "closed to further items"
            | "closed to every value" => true,
            _ if words.starts_with("dependency of `") => true,
            facts::QUOTED | "allowed to be empty" | "allowed to hold reserved characters" => false,
            _ => return None,
        };
        Some(match verb {
            Verb::Changed => &rules::CONSTRAINT_CHANGED,
            _ if forbids == (verb == Verb::Added) => &rules::CONSTRAINT_ADDED,
            _ => &rules::CONSTRAINT_REMOVED,
        })
    }

    /// Three facts make a property required. Only those count that apply in the direction of the value.
    fn presence(&self, words: &str) -> Option<&'static Pair> {
        let applies = words == facts::REQUIRED || words == self.required_here();
        match (self.is_required(self.old), self.is_required(self.new)) {
            (false, true) if applies => Some(&rules::BECAME_REQUIRED),
            (true, false) if applies => Some(&rules::BECAME_OPTIONAL),
            _ => None,
        }
    }

    pub(super) fn is_required(&self, node: &Node) -> bool {
        node.has(facts::REQUIRED) || node.has(self.required_here())
    }

    fn required_here(&self) -> &'static str {
        if self.is_input() { facts::REQUIRED_IN_REQUESTS } else { facts::REQUIRED_IN_RESPONSES }
    }

    pub(super) fn holds_any(&self, holder: &Node) -> bool {
        holder.first(&Part::Schema).is_some_and(|schema| self.values.is_any(schema))
    }

    fn enumeration(&self, verb: Verb) -> &'static Pair {
        match verb {
            Verb::Changed => &rules::VALUE_CHANGED,
            Verb::Added if self.old.has(facts::VALUE) => &rules::VALUE_ADDED,
            Verb::Added => &rules::ENUM_ADDED,
            Verb::Removed if self.new.has(facts::VALUE) => &rules::VALUE_REMOVED,
            Verb::Removed => &rules::ENUM_REMOVED,
        }
    }

    fn format(&self, verb: Verb) -> Option<&'static Pair> {
        if !is_integer(self.new) {
            return Some(match verb {
                Verb::Added => &rules::FORMAT_NARROWED,
                Verb::Removed => &rules::FORMAT_WIDENED,
                Verb::Changed => &rules::FORMAT_CHANGED,
            });
        }
        // The format only decides the limits that neither version states. The others are differences themselves.
        let implied = ["minimum", "maximum"].into_iter().filter(|words| !self.old.has(words) && !self.new.has(words));
        let is_narrower = implied.map(|words| self.strictness(words) == Some(Ordering::Greater)).next()?;
        Some(if is_narrower { &rules::FORMAT_NARROWED } else { &rules::FORMAT_WIDENED })
    }

    fn pattern(&self, fact: &Difference) -> Option<&'static Pair> {
        let ([old], [new]) = (fact.old.as_slice(), fact.new.as_slice()) else {
            return Some(if fact.verb == Verb::Added { &rules::PATTERN_NARROWED } else { &rules::PATTERN_WIDENED });
        };
        let translations = &self.comparison.graph.patterns;
        let Some((old, new)) = translations.get(old).zip(translations.get(new)) else {
            return Some(&rules::PATTERN_CHANGED);
        };
        match (patterns::includes(new, old), patterns::includes(old, new)) {
            (true, true) => None,
            (true, false) => Some(&rules::PATTERN_WIDENED),
            (false, true) => Some(&rules::PATTERN_NARROWED),
            (false, false) => Some(&rules::PATTERN_CHANGED),
        }
    }

    /// `explode` only matters for arrays and objects.
    fn is_style_without_effect(&self) -> bool {
        let is_scalar = |node: &Node| {
            let json_type = node.first(&Part::Schema).and_then(|schema| self.values.json_type(schema));
            matches!(json_type, Some("string" | "integer" | "number" | "boolean"))
        };
        let style = |node: &Node| {
            node.texts("style").first().and_then(|style| style.split(',').next()).unwrap_or("simple").to_owned()
        };
        is_scalar(self.old) && is_scalar(self.new) && style(self.old) == style(self.new)
    }

    /// `Greater` if the new limit allows less than the old one. `None` if a limit is not a number.
    fn strictness(&self, words: &str) -> Option<Ordering> {
        let implied = self.length_of_format(words);
        Limit::strictest(self.new, words, implied)?.partial_cmp(&Limit::strictest(self.old, words, implied)?)
    }

    /// The limit on the length that follows from a format of both versions. Linters often make authors state it.
    fn length_of_format(&self, words: &str) -> Option<u64> {
        let format = self.old.texts("format").into_iter().find(|format| self.new.texts("format").contains(format))?;
        let (shortest, longest) = match format.trim_matches('`') {
            "date" => (10, 10),
            "ipv4" => (7, 15),
            "ipv6" => (2, 45),
            "uuid" => (36, 36),
            _ => return None,
        };
        match words {
            "minimum length" => Some(shortest),
            "maximum length" => Some(longest),
            _ => None,
        }
    }
}

/// A limit, which compares as greater if it allows less. Maximums are negated.
#[derive(Debug, Clone, Copy, PartialEq, PartialOrd)]
struct Limit {
    value: f64,
    /// The part of a large integer that `value` loses.
    rest: i128,
    is_exclusive: bool,
}

impl Limit {
    fn strictest(node: &Node, words: &str, implied: Option<u64>) -> Option<Self> {
        let sign = if words.starts_with("maximum") { -1 } else { 1 };
        let mut limits: Vec<String> = node.texts(words).into_iter().map(str::to_owned).collect();
        if limits.is_empty() && is_integer(node) && matches!(words, "minimum" | "maximum") {
            let range = if node.has("format") { [i32::MIN.into(), i32::MAX.into()] } else { [i64::MIN, i64::MAX] };
            limits.push(range[usize::from(sign < 0)].to_string());
        }
        limits.extend(implied.map(|limit| limit.to_string()));
        let unlimited = Self { value: f64::NEG_INFINITY, rest: 0, is_exclusive: false };
        limits.iter().try_fold(unlimited, |strictest, text| {
            let one = Self::parse(text, sign)?;
            Some(if one > strictest { one } else { strictest })
        })
    }

    /// Reads `5` or `0.5 (exclusive)`.
    #[expect(clippy::cast_possible_truncation, reason = "only used if the text is an integer in range")]
    fn parse(text: &str, sign: i8) -> Option<Self> {
        let number = text.split(' ').next()?;
        let value: f64 = number.parse().ok()?;
        let rest = number.parse::<i128>().map_or(0, |exact| exact.saturating_sub(value as i128));
        Some(Self { value: value * f64::from(sign), rest: rest * i128::from(sign), is_exclusive: number != text })
    }
}

fn is_integer(node: &Node) -> bool {
    node.texts(facts::TYPE) == ["integer"]
}

/// The rules for a stricter and for a looser limit.
fn limit_rules(words: &str) -> Option<[&'static Pair; 2]> {
    Some(match words {
        "maximum" => [&rules::MAXIMUM_DECREASED, &rules::MAXIMUM_INCREASED],
        "minimum" => [&rules::MINIMUM_INCREASED, &rules::MINIMUM_DECREASED],
        "maximum length" => [&rules::MAX_LENGTH_DECREASED, &rules::MAX_LENGTH_INCREASED],
        "minimum length" => [&rules::MIN_LENGTH_INCREASED, &rules::MIN_LENGTH_DECREASED],
        "maximum number of items" => [&rules::MAX_ITEMS_DECREASED, &rules::MAX_ITEMS_INCREASED],
        "minimum number of items" => [&rules::MIN_ITEMS_INCREASED, &rules::MIN_ITEMS_DECREASED],
        "maximum number of properties" => [&rules::MAX_PROPERTIES_DECREASED, &rules::MAX_PROPERTIES_INCREASED],
        "minimum number of properties" => [&rules::MIN_PROPERTIES_INCREASED, &rules::MIN_PROPERTIES_DECREASED],
        _ => return None,
    })
}

fn keyword(words: &str) -> &'static str {
    match words {
        "`multipleOf`" => "multipleOf",
        "limited to unique items" | "property that makes items unique" => "uniqueItems",
        "required property" => "required",
        "closed to further items" => "maxItems",
        _ => "",
    }
}
