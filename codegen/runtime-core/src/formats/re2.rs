//! Regular expressions of RE2 and Go, rewritten for the crate `regex`.
//!
//! The two syntaxes look alike, but the same text can mean something else:
//!
//! | pattern | RE2 | `regex` |
//! |---|---|---|
//! | `\d`, `\w`, `\s`, `\b` | ASCII | Unicode |
//! | `[a&&b]`, `[[a]` | characters | operations on sets |
//! | `\<`, `a{`, `a{,2}` | characters | a word boundary; errors |
//! | `\Qa.b\E`, `\101`, `\p{^Greek}` | quoted text, an octal number, a negated class | errors |
//!
//! ```
//! use counterpart_core::formats::re2::translate;
//!
//! assert_eq!(translate(r"^\d+$").unwrap(), "^[0-9]+$");
//! assert!(translate("(?=a)").is_err());
//! ```

/// The highest count of a repetition that RE2 accepts, also as the product of nested ones.
const MOST_REPEATS: u32 = 1000;

/// Rewrites a pattern, or returns why RE2 rejects it.
///
/// The names of Unicode and POSIX classes and the order of ranges are left to `regex-syntax` to
/// check.
pub fn translate(pattern: &str) -> Result<String, &'static str> {
    let mut translator = Translator {
        rest: pattern,
        out: String::new(),
        operand: None,
        repeats: 1,
        outer: Vec::new(),
    };
    while let Some(c) = translator.next() {
        translator.item(c)?;
    }
    if translator.outer.is_empty() { Ok(translator.out) } else { Err("a group is not closed") }
}

struct Translator<'a> {
    rest: &'a str,
    out: String,
    /// If a repetition can follow, the product of the counts inside its operand.
    operand: Option<u32>,
    /// The highest product of counts in the current group.
    repeats: u32,
    /// The same for each group around it.
    outer: Vec<u32>,
}

impl Translator<'_> {
    fn next(&mut self) -> Option<char> {
        let mut characters = self.rest.chars();
        let next = characters.next();
        self.rest = characters.as_str();
        next
    }

    fn take(&mut self, prefix: &str) -> bool {
        self.rest.strip_prefix(prefix).map(|rest| self.rest = rest).is_some()
    }

    fn item(&mut self, c: char) -> Result<(), &'static str> {
        match c {
            '(' => return self.open_group(),
            ')' => return self.close_group(),
            '*' | '+' | '?' => return self.repeat(&c.to_string(), 1),
            '{' => match self.counts()? {
                Some((text, count)) => return self.repeat(&text, count),
                None => self.literal(c),
            },
            '|' => {
                self.out.push(c);
                self.operand = None;
                return Ok(());
            }
            '.' | '^' | '$' => self.out.push(c),
            '[' => self.class()?,
            '\\' => self.escape()?,
            _ => self.literal(c),
        }
        self.operand = Some(1);
        Ok(())
    }

    fn open_group(&mut self) -> Result<(), &'static str> {
        self.operand = None;
        if ["?=", "?!", "?<=", "?<!"].iter().any(|start| self.rest.starts_with(start)) {
            return Err("look-ahead and look-behind are not supported");
        }
        let mut flags = "";
        if self.take("?P<") || self.take("?<") {
            let is_name = |name: &str| {
                !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
            };
            let named = self.rest.split_once('>').filter(|(name, _)| is_name(name));
            self.rest = named.ok_or("the name of a group is invalid")?.1;
        } else if self.take("?") {
            let end = self.rest.find(|c| !"imsU-".contains(c)).unwrap_or(self.rest.len());
            (flags, self.rest) = self.rest.split_at(end);
            if self.take(")") {
                self.out.extend((!flags.is_empty()).then(|| format!("(?{flags})")));
                return Ok(());
            }
            if !self.take(":") {
                return Err("the only flags are `i`, `m`, `s` and `U`");
            }
        }
        // Nothing reads captures, and `regex` allows fewer names.
        self.out.push_str(&format!("(?{flags}:"));
        self.outer.push(std::mem::replace(&mut self.repeats, 1));
        Ok(())
    }

    fn close_group(&mut self) -> Result<(), &'static str> {
        let outer = self.outer.pop().ok_or("`)` closes no group")?;
        self.out.push(')');
        self.operand = Some(self.repeats);
        self.repeats = self.repeats.max(outer);
        Ok(())
    }

    fn repeat(&mut self, operator: &str, count: u32) -> Result<(), &'static str> {
        let inside = self.operand.take().ok_or("a repetition has nothing to repeat")?;
        self.repeats = self.repeats.max(inside.saturating_mul(count));
        if self.repeats > MOST_REPEATS {
            return Err("a part is repeated more than 1000 times");
        }
        self.out.push_str(operator);
        if self.take("?") {
            self.out.push('?');
        }
        Ok(())
    }

    /// Reads the rest of `{2}`, `{2,}` or `{2,5}`, and returns it with its highest count. Any other
    /// `{` is a character.
    fn counts(&mut self) -> Result<Option<(String, u32)>, &'static str> {
        let number = |digits: &str| {
            let is_plain = digits == "0" || digits.starts_with(|c| matches!(c, '1'..='9'));
            (is_plain && digits.bytes().all(|digit| digit.is_ascii_digit()))
                .then(|| digits.parse().unwrap_or(u32::MAX))
        };
        let Some((inside, rest)) = self.rest.split_once('}') else { return Ok(None) };
        let (least, most) = match inside.split_once(',') {
            Some((least, "")) => (least, least),
            counts => counts.unwrap_or((inside, inside)),
        };
        let Some((least, most)) = number(least).zip(number(most)) else { return Ok(None) };
        if least > most {
            return Err("the counts of a repetition are in the wrong order");
        }
        self.rest = rest;
        Ok(Some((format!("{{{inside}}}"), most)))
    }

    fn literal(&mut self, c: char) {
        if c.is_control() {
            self.out.push_str(&format!(r"\x{{{:x}}}", u32::from(c)));
            return;
        }
        if r"\.+*?()|[]{}^$&-~".contains(c) {
            self.out.push('\\');
        }
        self.out.push(c);
    }

    fn escape(&mut self) -> Result<(), &'static str> {
        for (name, assertion) in
            [("A", r"\A"), ("z", r"\z"), ("b", r"(?-u:\b)"), ("B", r"(?-u:\B)")]
        {
            if self.take(name) {
                self.out.push_str(assertion);
                return Ok(());
            }
        }
        if self.take("Q") {
            let (quoted, rest) = self.rest.split_once(r"\E").unwrap_or((self.rest, ""));
            self.rest = rest;
            quoted.chars().for_each(|c| self.literal(c));
        } else if !self.escaped_class()? {
            let c = self.escaped_character()?;
            self.literal(c);
        }
        Ok(())
    }

    /// Translates a class such as `\d` or `\pL`, if one follows the backslash.
    fn escaped_class(&mut self) -> Result<bool, &'static str> {
        let negation = if self.rest.starts_with(char::is_uppercase) { "^" } else { "" };
        for (letters, members) in
            [(['d', 'D'], "0-9"), (['w', 'W'], "0-9A-Za-z_"), (['s', 'S'], r"\t\n\f\r ")]
        {
            if let Some(rest) = self.rest.strip_prefix(letters) {
                self.rest = rest;
                self.out.push_str(&format!("[{negation}{members}]"));
                return Ok(true);
            }
        }
        let Some(rest) = self.rest.strip_prefix(['p', 'P']) else { return Ok(false) };
        let named = rest
            .strip_prefix('{')
            .map_or(rest.split_at_checked(1), |braced| braced.split_once('}'));
        let (name, rest) = named.ok_or("`\\p` needs the name of a class")?;
        self.rest = rest;
        let letter = if name.starts_with('^') == negation.is_empty() { 'P' } else { 'p' };
        self.out.push_str(&format!(r"\{letter}{{{}}}", name.trim_prefix('^')));
        Ok(true)
    }

    fn escaped_character(&mut self) -> Result<char, &'static str> {
        let octal =
            self.rest.bytes().take(3).take_while(|digit| matches!(digit, b'0'..=b'7')).count();
        if octal > 1 || self.rest.starts_with('0') {
            let (digits, rest) = self.rest.split_at(octal);
            self.rest = rest;
            return character(digits, 8);
        }
        match self.next().ok_or("the pattern ends with a backslash")? {
            'x' => {
                let braced = self.rest.strip_prefix('{');
                let number =
                    braced.map_or(self.rest.split_at_checked(2), |braced| braced.split_once('}'));
                let (digits, rest) = number.unwrap_or_default();
                self.rest = rest;
                character(digits, 16)
            }
            'a' => Ok('\x07'),
            'f' => Ok('\x0c'),
            'n' => Ok('\n'),
            'r' => Ok('\r'),
            't' => Ok('\t'),
            'v' => Ok('\x0b'),
            '1'..='9' => Err("backreferences are not supported"),
            c if c.is_ascii() && !c.is_ascii_alphanumeric() => Ok(c),
            _ => Err("an escape sequence is unknown"),
        }
    }

    fn class(&mut self) -> Result<(), &'static str> {
        let start = if self.take("^") { "[^" } else { "[" };
        self.out.push_str(start);
        // The first member can be `]`.
        loop {
            self.class_member()?;
            if self.take("]") {
                self.out.push(']');
                return Ok(());
            }
        }
    }

    fn class_member(&mut self) -> Result<(), &'static str> {
        if let Some((name, rest)) =
            self.rest.strip_prefix("[:").and_then(|rest| rest.split_once(":]"))
        {
            // `regex` would read an unknown name as a list of characters.
            let known = "alnum alpha ascii blank cntrl digit graph lower print punct space upper \
                         word xdigit";
            if !known.split(' ').any(|known| known == name.trim_prefix('^')) {
                return Err("a POSIX class is unknown");
            }
            self.out.push_str(&format!("[:{name}:]"));
            self.rest = rest;
            return Ok(());
        }
        let start = self.rest;
        if self.take("\\") && self.escaped_class()? {
            return Ok(());
        }
        self.rest = start;
        self.class_character()?;
        if !self.rest.starts_with("-]") && self.take("-") {
            self.out.push('-');
            self.class_character()?;
        }
        Ok(())
    }

    fn class_character(&mut self) -> Result<(), &'static str> {
        let c = match self.next().ok_or("a class is not closed")? {
            '\\' => self.escaped_character()?,
            c => c,
        };
        self.literal(c);
        Ok(())
    }
}

fn character(digits: &str, radix: u32) -> Result<char, &'static str> {
    let number = u32::from_str_radix(digits, radix).ok().filter(|_| !digits.starts_with('+'));
    number.and_then(char::from_u32).ok_or("the number of a character is invalid")
}

#[cfg(test)]
mod tests {
    use super::translate;

    #[test]
    fn patterns_keep_their_meaning() {
        let cases = [
            (r"^\d\W\s\b$", r"^[0-9][^0-9A-Za-z_][\t\n\f\r ](?-u:\b)$"),
            (r"[^\D_][\w-.]", r"[^[^0-9]_][[0-9A-Za-z_]\-\.]"),
            (r"[a&&b~~[][]-a][+--]", r"[a\&\&b\~\~\[][\]-a][\+-\-]"),
            (r"[[:alpha:]-][[:^digit:]]", r"[[:alpha:]\-][[:^digit:]]"),
            (r"a{,2}b{ 1}c{01}{", r"a\{,2\}b\{ 1\}c\{01\}\{"),
            (r"(a{2,}?|b{0,500}){2}", r"(?:a{2,}?|b{0,500}){2}"),
            (r"\Qa.\d\E+\Q(", r"a\.\\d+\("),
            (r"\101\0\x41\x{e4}\v\<\_", r"A\x{0}Aä\x{b}<_"),
            (r"\pL\PN\p{^Greek}\P{^Greek}", r"\p{L}\P{N}\P{Greek}\p{Greek}"),
            (r"(?i)(?P<1>a)(?<b>b)(?s-i:.)", r"(?i)(?:a)(?:b)(?s-i:.)"),
        ];
        for (pattern, expected) in cases {
            assert_eq!(translate(pattern).as_deref(), Ok(expected), "{pattern}");
        }
    }

    #[test]
    fn invalid_patterns_are_rejected() {
        let invalid = r"( ) [ [] [a- \ a** *a a|+ a{2}{3} a{2,1} a{1001} (a{40}){40} (?=a) (?<!a) (?x)a (?P<>a) (a)\1 \Z
            \u0041 \xg \x{110000} [a-\d] [\b] [[:a:]] \p{L \ä";
        for pattern in invalid.split_whitespace() {
            assert!(translate(pattern).is_err(), "{pattern}");
        }
    }
}
