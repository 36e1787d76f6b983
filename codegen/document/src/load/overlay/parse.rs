//! Parses JSONPath. Names after a dot may contain `-`, `/` and `$`, as many tools allow.

use super::comparison::PluralComparison;
use super::query::{Filter, Operand, Query, Segment, Selector};
use std::cmp::Ordering::{self, Equal, Greater, Less};

/// Maximum nesting of filters.
const DEEPEST: usize = 16;

const COMPARISONS: &[(&str, &[Option<Ordering>])] = &[
    ("==", &[Some(Equal)]),
    ("!=", &[Some(Less), Some(Greater), None]),
    ("<=", &[Some(Less), Some(Equal)]),
    (">=", &[Some(Greater), Some(Equal)]),
    ("<", &[Some(Less)]),
    (">", &[Some(Greater)]),
];

/// Parses a query, and lists the comparisons to warn about. The error contains the position and the
/// expected token.
pub(super) fn query(text: &str) -> Result<(Query, Vec<PluralComparison>), String> {
    let mut parser = Parser { rest: text, depth: 0, plural: Vec::new() };
    parser.expect("$")?;
    let segments = parser.segments()?;
    if parser.rest.trim().is_empty() {
        Ok((Query { is_absolute: true, segments }, parser.plural))
    } else {
        parser.expected("`.` or `[`")
    }
}

struct Parser<'t> {
    rest: &'t str,
    depth: usize,
    plural: Vec<PluralComparison>,
}

impl<'t> Parser<'t> {
    fn segments(&mut self) -> Result<Vec<Segment>, String> {
        let mut segments = Vec::new();
        loop {
            let start = self.rest;
            let is_deep = self.take("..");
            let has_dot = is_deep || self.take(".");
            let selectors = if self.take("[") {
                let selectors = self.separated(",", Self::selector)?;
                self.expect("]").map(|()| selectors)?
            } else if !has_dot {
                return Ok(segments);
            } else if self.take("*") {
                vec![Selector::All]
            } else {
                match self.word(|c| c.is_alphanumeric() || "_-/$".contains(c)) {
                    "" => return self.expected("a name"),
                    name => vec![Selector::Name(name.to_owned())],
                }
            };
            segments.push(Segment { is_deep, selectors, text: self.since(start).to_owned() });
        }
    }

    fn selector(&mut self) -> Result<Selector, String> {
        if self.take("*") {
            return Ok(Selector::All);
        }
        if self.take("?") {
            return self.alternatives().map(Selector::Filter);
        }
        if let Some(name) = self.string()? {
            return Ok(Selector::Name(name));
        }
        let index = self.word(|c| c.is_ascii_digit() || c == '-').parse();
        if self.take(":") {
            return Err("slices are not supported; list the indices".to_owned());
        }
        index.map(Selector::Index).or_else(|_| self.expected("a quoted name, an index, `*` or `?`"))
    }

    fn alternatives(&mut self) -> Result<Filter, String> {
        self.depth += 1;
        if self.depth > DEEPEST {
            return Err(format!("filters are nested more than {DEEPEST} levels deep"));
        }
        let all = self
            .separated("||", |parser| parser.separated("&&", Self::condition).map(Filter::And))?;
        self.depth -= 1;
        Ok(Filter::Or(all))
    }

    fn condition(&mut self) -> Result<Filter, String> {
        let is_negated = self.take("!");
        let filter = if self.take("(") {
            let inner = self.alternatives()?;
            self.expect(")").map(|()| inner)?
        } else {
            self.comparison_or_query()?
        };
        Ok(if is_negated { Filter::Not(Box::new(filter)) } else { filter })
    }

    fn comparison_or_query(&mut self) -> Result<Filter, String> {
        let start = self.rest;
        let left = self.operand()?;
        let left_text = self.since(start);
        let Some((sign, orders)) = COMPARISONS.iter().find(|(sign, _)| self.take(sign)) else {
            return match left {
                Operand::Query(query) => Ok(Filter::Exists(query)),
                _ => self.expected("a comparison such as `==`"),
            };
        };

        let start = self.rest;
        let right = self.operand()?;
        let operands = [(&left, left_text), (&right, self.since(start))];
        self.plural.extend(PluralComparison::detect(operands, sign));
        Ok(Filter::Compare(left, orders, right))
    }

    fn operand(&mut self) -> Result<Operand, String> {
        let is_absolute = self.take("$");
        if is_absolute || self.take("@") {
            return Ok(Operand::Query(Query { is_absolute, segments: self.segments()? }));
        }
        if let Some(text) = self.string()? {
            return Ok(Operand::String(text));
        }
        match self.word(|c| c.is_ascii_alphanumeric() || "+-.".contains(c)) {
            "true" => Ok(Operand::Bool(true)),
            "false" => Ok(Operand::Bool(false)),
            "null" => Ok(Operand::Null),
            number if number.parse().is_ok_and(f64::is_finite) => {
                Ok(Operand::Number(number.to_owned()))
            }
            name if !name.is_empty() && self.take("(") => {
                Err(format!("functions such as `{name}` are not supported"))
            }
            _ => self.expected("`@`, a quoted string or another value"),
        }
    }

    fn string(&mut self) -> Result<Option<String>, String> {
        let Some(quote) = ["'", "\""].into_iter().find(|quote| self.take(quote)) else {
            return Ok(None);
        };
        let mut text = String::new();
        let mut characters = self.rest.chars();
        while let Some(character) = characters.next() {
            if quote.starts_with(character) {
                self.rest = characters.as_str();
                return Ok(Some(text));
            }
            text.push(match (character == '\\').then(|| characters.next()).flatten() {
                None => character,
                Some(escaped @ ('\\' | '/' | '\'' | '"')) => escaped,
                Some(other) => {
                    return Err(format!("write the character itself instead of `\\{other}`"));
                }
            });
        }
        Err(format!("missing closing {quote}"))
    }

    fn separated<T>(
        &mut self,
        separator: &str,
        one: fn(&mut Self) -> Result<T, String>,
    ) -> Result<Vec<T>, String> {
        let mut all = vec![one(self)?];
        while self.take(separator) {
            all.push(one(self)?);
        }
        Ok(all)
    }

    fn word(&mut self, belongs: fn(char) -> bool) -> &'t str {
        let rest = self.rest.trim_start();
        let (word, rest) = rest.split_at(rest.find(|c| !belongs(c)).unwrap_or(rest.len()));
        self.rest = rest;
        word
    }

    /// The text that was consumed since `rest` was `start`.
    fn since(&self, start: &'t str) -> &'t str {
        start.split_at(start.len() - self.rest.len()).0.trim()
    }

    fn take(&mut self, token: &str) -> bool {
        let Some(rest) = self.rest.trim_start().strip_prefix(token) else { return false };
        self.rest = rest;
        true
    }

    fn expect(&mut self, token: &str) -> Result<(), String> {
        if self.take(token) { Ok(()) } else { self.expected(&format!("`{token}`")) }
    }

    fn expected<T>(&self, wanted: &str) -> Result<T, String> {
        Err(match self.rest.trim() {
            "" => format!("expected {wanted} at the end"),
            rest => format!("expected {wanted} before `{rest}`"),
        })
    }
}
