//! Parses the schema language.

use super::SchemaError;
use super::syntax::{AllowedSubject, Definition, Member, MemberKind, Name, SubjectKind};
use super::token::{Kind, Token, tokens};
use crate::name;

mod expression;

/// Keywords, which cannot be names.
const RESERVED: [&str; 6] = ["definition", "caveat", "relation", "permission", "nil", "with"];

pub(super) fn parse(text: &str) -> Result<Vec<Definition>, SchemaError> {
    let mut parser = Parser { text, tokens: tokens(text)?, next: 0, open: 0 };
    let mut definitions = Vec::new();
    loop {
        while parser.take(Kind::Terminator) {}
        if parser.kind() == Kind::End {
            return Ok(definitions);
        }
        definitions.push(parser.definition()?);
    }
}

struct Parser<'a> {
    text: &'a str,
    tokens: Vec<Token<'a>>,
    next: usize,
    /// Number of open parentheses.
    open: usize,
}

impl<'a> Parser<'a> {
    /// The current token. It never advances past the end.
    fn token(&self) -> Token<'a> {
        let end = Token { kind: Kind::End, offset: self.text.len() };
        self.tokens.get(self.next).copied().unwrap_or(end)
    }

    fn kind(&self) -> Kind<'a> {
        self.token().kind
    }

    fn take(&mut self, kind: Kind<'_>) -> bool {
        let found = self.kind() == kind;
        self.next += usize::from(found);
        found
    }

    fn sign(&mut self, sign: &'static str) -> bool {
        self.take(Kind::Sign(sign))
    }

    fn expect(&mut self, sign: &'static str) -> Result<(), SchemaError> {
        if self.sign(sign) { Ok(()) } else { Err(self.expected(&format!("`{sign}`"))) }
    }

    fn expected(&self, what: &str) -> SchemaError {
        let found = match self.kind() {
            Kind::Word(text) | Kind::Sign(text) => format!("`{text}`"),
            Kind::Terminator => "the end of the statement".to_owned(),
            Kind::End => "the end of the text".to_owned(),
        };
        self.error(self.token().offset, format!("expected {what}, found {found}"))
    }

    fn error(&self, offset: usize, message: String) -> SchemaError {
        SchemaError::at(self.text, offset, message)
    }

    /// Parses a word that is not a keyword.
    fn identifier(&mut self, what: &str) -> Result<Name, SchemaError> {
        let offset = self.token().offset;
        match self.kind() {
            Kind::Word(text) if !RESERVED.contains(&text) => {
                self.next += 1;
                Ok(Name { text: text.to_owned(), offset })
            }
            _ => Err(self.expected(what)),
        }
    }

    fn relation(&mut self) -> Result<Name, SchemaError> {
        let name = self.identifier("a relation or permission")?;
        if name::is_relation(&name.text) {
            return Ok(name);
        }
        Err(self
            .error(name.offset, format!("`{}` is not a valid relation or permission", name.text)))
    }

    fn object_type(&mut self) -> Result<Name, SchemaError> {
        let mut name = self.identifier("a type")?;
        while self.sign("/") {
            let segment = self.identifier("the next segment of the type")?;
            name.text = format!("{}/{}", name.text, segment.text);
        }
        if name::is_type(&name.text) {
            return Ok(name);
        }
        Err(self.error(name.offset, format!("`{}` is not a valid type", name.text)))
    }

    fn definition(&mut self) -> Result<Definition, SchemaError> {
        match self.kind() {
            Kind::Word("definition") => self.next += 1,
            Kind::Word("caveat") => return Err(self.unsupported("caveats are not supported")),
            Kind::Word("use") => return Err(self.unsupported("`use` is not supported")),
            Kind::Word("import" | "partial") => {
                return Err(self.unsupported("`import` and `partial` are not supported"));
            }
            _ => return Err(self.expected("`definition`")),
        }
        let name = self.object_type()?;
        self.expect("{")?;
        let mut members = Vec::new();
        while !self.sign("}") {
            members.extend(self.member()?);
            if !self.take(Kind::Terminator) {
                return Err(self.expected("the end of the line, or `;`"));
            }
        }
        Ok(Definition { name, members })
    }

    fn unsupported(&self, message: &str) -> SchemaError {
        self.error(self.token().offset, message.to_owned())
    }

    /// Parses a relation or permission. Returns `None` for an empty statement.
    fn member(&mut self) -> Result<Option<Member>, SchemaError> {
        match self.kind() {
            Kind::Word("relation") => {
                self.next += 1;
                let name = self.relation()?;
                self.expect(":")?;
                Ok(Some(Member { name, kind: MemberKind::Relation(self.subjects()?) }))
            }
            Kind::Word("permission") => {
                self.next += 1;
                let name = self.relation()?;
                if self.kind() == Kind::Sign(":") {
                    return Err(self.unsupported(
                        "a permission has no types; write `permission name = expression`",
                    ));
                }
                self.expect("=")?;
                Ok(Some(Member { name, kind: MemberKind::Permission(self.expression()?) }))
            }
            Kind::Terminator => Ok(None),
            Kind::Sign("...") => Err(self.unsupported("`partial` is not supported")),
            _ => Err(self.expected("`relation`, `permission` or `}`")),
        }
    }

    fn subjects(&mut self) -> Result<Vec<AllowedSubject>, SchemaError> {
        let mut taken = vec![self.subject()?];
        while self.sign("|") {
            taken.push(self.subject()?);
        }
        Ok(taken)
    }

    fn subject(&mut self) -> Result<AllowedSubject, SchemaError> {
        let object_type = self.object_type()?;
        let kind = if self.sign(":") {
            self.expect("*")?;
            SubjectKind::Wildcard
        } else if self.sign("#") {
            // SpiceDB also writes single objects as `user#...`.
            if self.sign("...") {
                SubjectKind::Object
            } else {
                SubjectKind::Userset(self.relation()?)
            }
        } else {
            SubjectKind::Object
        };
        if self.kind() == Kind::Word("with") {
            return Err(self.unsupported("caveats and expirations are not supported"));
        }
        Ok(AllowedSubject { object_type, kind })
    }
}
