//! `regex`: ECMA-262 with the flag `u`.
//!
//! The pattern is only parsed, never compiled. Time and memory grow linearly with its length and do
//! not depend on how deeply groups are nested, so untrusted patterns of any size can be checked.

mod atom;
mod properties;

use std::collections::HashSet;
use std::iter::Peekable;
use std::str::Chars;

/// Whether a string is a regular expression.
pub fn is_regex(text: &str) -> bool {
    let rest = text.chars().peekable();
    let references = References::default();
    let parser = Parser {
        rest,
        enclosing: Vec::new(),
        group: Group::default(),
        capturing_groups: 0,
        references,
    };
    parser.parse().is_some()
}

/// A group that has not ended, or the whole pattern.
#[derive(Debug, Default)]
struct Group {
    /// Lookaheads and lookbehinds cannot be repeated.
    is_assertion: bool,
    /// Names of capturing groups in earlier alternatives. Later alternatives may use them again.
    earlier_names: HashSet<String>,
    /// Names of capturing groups in the current alternative.
    names: HashSet<String>,
}

impl Group {
    fn end_alternative(&mut self) {
        merge(&mut self.earlier_names, std::mem::take(&mut self.names));
    }
}

/// Adds names to others. Returns whether all of them are new.
fn merge(names: &mut HashSet<String>, mut more: HashSet<String>) -> bool {
    // Moving the smaller set keeps deeply nested groups linear.
    if names.len() < more.len() {
        std::mem::swap(names, &mut more);
    }
    let sum = names.len() + more.len();
    names.extend(more);
    names.len() == sum
}

/// References to groups. They are checked at the end, since the group can follow the reference.
#[derive(Debug, Default)]
struct References {
    greatest_number: usize,
    names: HashSet<String>,
}

/// Functions of the parser return `None` if the pattern is invalid.
struct Parser<'a> {
    rest: Peekable<Chars<'a>>,
    /// The groups around the innermost one.
    enclosing: Vec<Group>,
    /// The innermost group.
    group: Group,
    capturing_groups: usize,
    references: References,
}

impl Parser<'_> {
    /// Consumes a character if it is the next one.
    fn take(&mut self, character: char) -> bool {
        self.rest.next_if_eq(&character).is_some()
    }

    fn parse(mut self) -> Option<()> {
        let mut is_repeatable = false;
        while let Some(character) = self.rest.next() {
            is_repeatable = match character {
                '^' | '$' => false,
                '|' => {
                    self.group.end_alternative();
                    false
                }
                '(' => {
                    self.open_group()?;
                    false
                }
                ')' => self.close_group()?,
                '*' | '+' | '?' | '{' if is_repeatable => {
                    self.quantifier(character)?;
                    false
                }
                '*' | '+' | '?' | '{' | '}' | ']' => return None,
                '[' => {
                    self.class()?;
                    true
                }
                '\\' => self.escape()?,
                _ => true,
            };
        }
        self.group.end_alternative();
        let References { greatest_number, names } = &self.references;
        let are_defined =
            *greatest_number <= self.capturing_groups && names.is_subset(&self.group.earlier_names);
        (are_defined && self.enclosing.is_empty()).then_some(())
    }

    /// Parses what follows `(`.
    fn open_group(&mut self) -> Option<()> {
        let mut group = Group::default();
        if !self.take('?') {
            self.capturing_groups += 1;
        } else if self.take('<') {
            group.is_assertion = self.take('=') || self.take('!');
            if !group.is_assertion {
                let name = self.name()?;
                self.capturing_groups += 1;
                self.group.names.insert(name).then_some(())?;
            }
        } else if self.take('=') || self.take('!') {
            group.is_assertion = true;
        } else if !self.take(':') {
            self.flags()?;
        }
        self.enclosing.push(std::mem::replace(&mut self.group, group));
        Some(())
    }

    /// Parses the flags of a group: `i-ms:`.
    fn flags(&mut self) -> Option<()> {
        let mut seen = Vec::new();
        let mut removes = false;
        loop {
            match self.rest.next()? {
                flag @ ('i' | 'm' | 's') if !seen.contains(&flag) => seen.push(flag),
                '-' if !removes => removes = true,
                ':' => return (!seen.is_empty()).then_some(()),
                _ => return None,
            }
        }
    }

    /// Ends a group. Returns whether it can be repeated.
    fn close_group(&mut self) -> Option<bool> {
        let enclosing = self.enclosing.pop()?;
        let mut group = std::mem::replace(&mut self.group, enclosing);
        group.end_alternative();
        merge(&mut self.group.names, group.earlier_names).then_some(!group.is_assertion)
    }

    /// Parses the rest of a quantifier such as `{2,3}?`.
    fn quantifier(&mut self, first: char) -> Option<()> {
        if first == '{' {
            let min = self.count()?;
            let max = if self.take(',') { self.count() } else { None };
            let is_ordered = max.is_none_or(|max| (min.len(), &min) <= (max.len(), &max));
            (self.take('}') && is_ordered).then_some(())?;
        }
        self.take('?');
        Some(())
    }

    /// Parses a number of any size, and returns it without leading zeros.
    fn count(&mut self) -> Option<String> {
        let mut digits = String::new();
        while let Some(digit) = self.rest.next_if(char::is_ascii_digit) {
            digits.push(digit);
        }
        (!digits.is_empty()).then(|| digits.trim_start_matches('0').to_owned())
    }
}

#[cfg(test)]
mod tests {
    use super::is_regex;

    const VALID: &str = r"
        | a||b ^$ a*b+?c?? a{2}b{2,}c{2,10}? a{007,7} a{99999999999999999999} () (?:a)* (?=a)b (?!a) (?<=a+)b (?<!a)
        (?<ä$_1>x)\k<ä$_1> \k<n>(?<n>a) (?<n>a)|(?<n>b) (?:(?<n>a)|(?<n>b))\k<n> (?<\u0061\u{62}>x)\k<ab> \1(a)
        (?i:a) (?i-ms:a) (?-i:a) (?i-:a) [] [^] [a-z-] [-a] [--a] [\d-] [\b\-\]\u{1F600}-😁]
        [\uD83D\uDE00-\uD83D\uDE01] [[(*] \d\D\s\S\w\W\b\B \t\n\v\f\r\0\cA\x41\u0041\u{0041}
        \^\$\\\.\*\+\?\(\)\[\]\{\}\|\/ / - \p{L}\P{Script=Greek}\p{gc=Lu}\p{scx=Grek}\p{Alphabetic}
    ";

    const INVALID: &str = r"
        ( ) (a a) ^(abc] [ [a ] { } a{ a{} a{,2} a{2 a{2,1} a{10,9} * +a a** a??? (*) |? ^* \b+ (?=a)* (?<=a)? (?
        (?) (?a) (?i) (?-:a) (?ii:a) (?i-i:a) (?P<n>x) (?P=n) (?#c)a (?>a) (?<>a) (?<1a>b) (?<n (?<n>a)(?<n>b)
        (?<n>(?<n>a)) (?<n>a)(?:b|(?<n>c)) (?<ab>x)(?<\u0061b>y) \k<n> \k (?<n>a)\k<m> \1 (a)\2 (?:a)\1
        \99999999999999999999999 \ \a \- \_ \ä \00 \08 \c \c1 \x1 \u12 \u{} \u{110000} \u{g} \p \pL \p{} \p{Foo}
        \p{l} \p{Script} \p{gc=Greek} \p{Script=} \p{L [b-a] [\d-a] [a-\d] [\1] [\k<n>] [\B] [\c]
    ";

    #[test]
    fn regex() {
        let valid: Vec<&str> = VALID.split_whitespace().chain(["", " ", "a b"]).collect();
        let invalid: Vec<&str> =
            INVALID.split_whitespace().chain(["(?<a b>c)", "a{1, 2}"]).collect();
        crate::formats::check(is_regex, &valid, &invalid);
    }

    #[test]
    fn long_patterns_are_parsed_in_linear_time() {
        for (unit, end) in [("(", ")"), ("(?<=", ")"), ("|", ""), ("[a]{1,9}", ""), ("\\p{L}", "")]
        {
            let text = unit.repeat(100_000) + &end.repeat(100_000);
            assert!(is_regex(&text), "{unit}");
            assert!(!is_regex(&(text + "(")), "{unit}");
        }
        let nested =
            (0..20_000).map(|number| format!("(?<a{number}>")).collect::<Vec<_>>().concat();
        assert!(is_regex(&(nested + &")".repeat(20_000))));
    }
}
