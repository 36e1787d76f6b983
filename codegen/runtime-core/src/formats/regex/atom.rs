//! Escapes, character classes and the names of groups.

use super::Parser;
use super::properties::is_property;

/// The code point that an atom matches, or `None` if it matches a set of characters.
type Atom = Option<u32>;

impl Parser<'_> {
    /// Parses what follows a backslash outside of a class. Returns whether it can be repeated.
    pub(super) fn escape(&mut self) -> Option<bool> {
        match self.rest.next()? {
            'b' | 'B' => return Some(false),
            'k' => {
                self.take('<').then_some(())?;
                let name = self.name()?;
                self.references.names.insert(name);
            }
            digit @ '1'..='9' => self.number(digit),
            character => {
                self.escaped(character)?;
            }
        }
        Some(true)
    }

    /// Parses the number of a group.
    fn number(&mut self, first: char) {
        let mut number = first.to_digit(10).unwrap_or(0) as usize;
        while let Some(digit) = self.rest.next_if(char::is_ascii_digit) {
            number =
                number.saturating_mul(10).saturating_add(digit.to_digit(10).unwrap_or(0) as usize);
        }
        self.references.greatest_number = self.references.greatest_number.max(number);
    }

    /// Parses what follows `[`.
    pub(super) fn class(&mut self) -> Option<()> {
        self.take('^');
        loop {
            let low = match self.rest.next()? {
                ']' => return Some(()),
                character => self.member(character)?,
            };
            if !self.take('-') {
                continue;
            }
            match self.rest.next()? {
                ']' => return Some(()),
                character => {
                    let high = self.member(character)?;
                    low.zip(high).filter(|(low, high)| low <= high)?;
                }
            }
        }
    }

    fn member(&mut self, character: char) -> Option<Atom> {
        match character {
            '\\' => match self.rest.next()? {
                'b' => Some(Some(0x8)),
                '-' => Some(Some(u32::from('-'))),
                character => self.escaped(character),
            },
            character => Some(Some(u32::from(character))),
        }
    }

    /// Parses an escape that is allowed both inside and outside of a class.
    fn escaped(&mut self, character: char) -> Option<Atom> {
        Some(match character {
            'd' | 'D' | 's' | 'S' | 'w' | 'W' => None,
            'p' | 'P' => {
                self.take('{').then_some(())?;
                let mut name = String::new();
                while let Some(character) = self.rest.next_if(|next| *next != '}') {
                    name.push(character);
                }
                (self.take('}') && is_property(&name)).then_some(None)?
            }
            't' => Some(0x9),
            'n' => Some(0xa),
            'v' => Some(0xb),
            'f' => Some(0xc),
            'r' => Some(0xd),
            '0' => self.rest.peek().is_none_or(|next| !next.is_ascii_digit()).then_some(Some(0))?,
            'c' => Some(u32::from(self.rest.next_if(char::is_ascii_alphabetic)?) % 32),
            'x' => Some(self.hexadecimal(2)?),
            'u' => Some(self.unicode()?),
            itself => "^$\\.*+?()[]{}|/".contains(itself).then_some(Some(u32::from(itself)))?,
        })
    }

    fn hexadecimal(&mut self, digits: usize) -> Option<u32> {
        (0..digits).try_fold(0, |code, _| Some(code * 16 + self.rest.next()?.to_digit(16)?))
    }

    /// Parses what follows `\u`: `\u0041`, `\u{1F600}`, `\uD83D\uDE00`.
    fn unicode(&mut self) -> Option<u32> {
        if self.take('{') {
            let mut code: Option<u32> = None;
            while let Some(digit) = self.rest.next_if(char::is_ascii_hexdigit) {
                code =
                    Some(code.unwrap_or(0).saturating_mul(16).saturating_add(digit.to_digit(16)?));
            }
            return code.filter(|code| *code <= 0x10_ffff && self.take('}'));
        }
        let first = self.hexadecimal(4)?;
        let mut ahead = self.rest.clone();
        if (0xd800..0xdc00).contains(&first) && ahead.by_ref().take(2).eq(['\\', 'u']) {
            let second =
                (0..4).try_fold(0, |code, _| Some(code * 16 + ahead.next()?.to_digit(16)?));
            if let Some(second @ 0xdc00..0xe000) = second {
                self.rest = ahead;
                return Some(0x1_0000 + ((first - 0xd800) << 10) + (second - 0xdc00));
            }
        }
        Some(first)
    }

    /// Parses the name of a group and the `>` that ends it.
    pub(super) fn name(&mut self) -> Option<String> {
        let mut name = String::new();
        loop {
            let character = match self.rest.next()? {
                '>' => return (!name.is_empty()).then_some(name),
                '\\' => {
                    self.take('u').then_some(())?;
                    char::from_u32(self.unicode()?)?
                }
                character => character,
            };
            let can_start = matches!(character, '$' | '_') || character.is_alphabetic();
            let can_follow =
                character.is_ascii_digit() || matches!(character, '\u{200c}' | '\u{200d}');
            (can_start || can_follow && !name.is_empty()).then_some(())?;
            name.push(character);
        }
    }
}
