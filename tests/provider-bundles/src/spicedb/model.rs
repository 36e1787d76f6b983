//! Schemas and relationships as plain text, without any resolution.

use std::collections::BTreeMap;
use std::fmt;

/// The types of a schema in order.
#[derive(Debug, Clone, Default)]
pub struct Types(pub Vec<Type>);

#[derive(Debug, Clone)]
pub struct Type {
    pub name: String,
    /// Relations and permissions in order.
    pub members: Vec<(String, Member)>,
}

#[derive(Debug, Clone)]
pub enum Member {
    /// A relation with its allowed subjects.
    Relation(Vec<String>),
    Permission(Term),
}

/// The expression of a permission.
#[derive(Debug, Clone)]
pub enum Term {
    /// `nil`
    Nil,
    /// `name`
    Name(String),
    /// `relation->name`
    Arrow(String, String),
    /// `a + b`
    Sum(Vec<Term>),
    /// `a & b`
    Both(Vec<Term>),
    /// `a - b`
    Less(Box<Term>, Box<Term>),
}

impl Types {
    /// A relation or permission of a type.
    #[must_use]
    pub fn member(&self, of: &str, name: &str) -> Option<&Member> {
        let found = self.0.iter().find(|found| found.name == of)?;
        found.members.iter().find(|(own, _)| own == name).map(|(_, member)| member)
    }
}

impl fmt::Display for Types {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for found in &self.0 {
            writeln!(f, "definition {} {{", found.name)?;
            for (name, member) in &found.members {
                match member {
                    Member::Relation(subjects) => {
                        writeln!(f, "\trelation {name}: {}", subjects.join(" | "))?;
                    }
                    Member::Permission(term) => {
                        writeln!(f, "\tpermission {name} = {}", term.text(0))?;
                    }
                }
            }
            writeln!(f, "}}")?;
        }
        Ok(())
    }
}

impl Term {
    /// Writes the term with as few parentheses as possible.
    fn text(&self, binding: u8) -> String {
        let join = |parts: &[Term], sign: &str, own: u8| -> String {
            parts.iter().map(|part| part.text(own)).collect::<Vec<_>>().join(sign)
        };
        let (text, own) = match self {
            Self::Nil => return "nil".to_owned(),
            Self::Name(name) => return name.clone(),
            Self::Arrow(relation, name) => return format!("{relation}->{name}"),
            Self::Less(from, what) => (format!("{} - {}", from.text(1), what.text(2)), 1),
            Self::Both(parts) => (join(parts, " & ", 2), 2),
            Self::Sum(parts) => (join(parts, " + ", 3), 3),
        };
        if own < binding { format!("({text})") } else { text }
    }
}

/// The subjects of all relationships, by object (`type:id`) and relation.
pub type Written = BTreeMap<(String, String), Vec<String>>;

#[derive(Debug, Clone, Default)]
pub struct Model {
    pub types: Types,
    pub written: Written,
}

impl Model {
    /// Adds a relationship unless it exists.
    pub fn write(&mut self, object: &str, relation: &str, subject: &str) {
        let row = self.written.entry((object.to_owned(), relation.to_owned())).or_default();
        if !row.iter().any(|own| own == subject) {
            row.push(subject.to_owned());
        }
    }

    /// All relationships, one on each line.
    #[must_use]
    pub fn lines(&self) -> Vec<String> {
        let rows = self.written.iter();
        rows.flat_map(|((object, relation), row)| {
            row.iter().map(move |one| format!("{object}#{relation}@{one}"))
        })
        .collect()
    }
}
