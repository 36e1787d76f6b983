//! The syntax tree of a schema, and its text form.

use std::fmt;

#[derive(Debug, Clone)]
pub(super) struct Name {
    pub(super) text: String,
    /// Offset of the first byte in the text.
    pub(super) offset: usize,
}

/// Ignores the position, so that schemas with different formatting are equal.
impl PartialEq for Name {
    fn eq(&self, other: &Self) -> bool {
        self.text == other.text
    }
}

#[derive(Debug, Clone, PartialEq)]
pub(super) struct Definition {
    pub(super) name: Name,
    pub(super) members: Vec<Member>,
}

/// A relation or permission.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Member {
    pub(super) name: Name,
    pub(super) kind: MemberKind,
}

#[derive(Debug, Clone, PartialEq)]
pub(super) enum MemberKind {
    /// A relation, with the subjects that it allows.
    Relation(Vec<AllowedSubject>),
    Permission(Expression),
}

/// A kind of subject that a relation allows.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct AllowedSubject {
    pub(super) object_type: Name,
    pub(super) kind: SubjectKind,
}

#[derive(Debug, Clone, PartialEq)]
pub(super) enum SubjectKind {
    /// Single objects: `user`.
    Object,
    /// Usersets: `group#member`.
    Userset(Name),
    /// The wildcard: `user:*`.
    Wildcard,
}

/// The expression of a permission. Nested expressions with the same operator are flattened.
#[derive(Debug, Clone, PartialEq)]
pub(super) enum Expression {
    /// `nil`, which grants nothing.
    Nil,
    /// A relation or permission of the same object.
    Member(Name),
    /// A relation or permission of related objects: `parent->view`.
    Arrow(Name, Name),
    /// `a + b`
    Union(Vec<Expression>),
    /// `a & b`
    Intersection(Vec<Expression>),
    /// `a - b`
    Exclusion(Vec<Expression>),
}

/// Sorts everything whose order has no meaning, to compare schemas.
pub(super) fn normalized(definitions: &[Definition]) -> Vec<Definition> {
    let mut definitions = definitions.to_vec();
    for definition in &mut definitions {
        for member in &mut definition.members {
            match &mut member.kind {
                MemberKind::Relation(taken) => taken.sort_by_key(AllowedSubject::to_string),
                MemberKind::Permission(expression) => sort_parts(expression),
            }
        }
        definition.members.sort_by(|one, other| one.name.text.cmp(&other.name.text));
    }
    definitions.sort_by(|one, other| one.name.text.cmp(&other.name.text));
    definitions
}

fn sort_parts(expression: &mut Expression) {
    match expression {
        Expression::Nil | Expression::Member(_) | Expression::Arrow(..) => {}
        Expression::Union(parts) | Expression::Intersection(parts) => {
            parts.iter_mut().for_each(sort_parts);
            parts.sort_by_key(Expression::to_string);
        }
        Expression::Exclusion(parts) => parts.iter_mut().for_each(sort_parts),
    }
}

impl fmt::Display for Definition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.members.is_empty() {
            return write!(f, "definition {} {{}}", self.name.text);
        }
        writeln!(f, "definition {} {{", self.name.text)?;
        self.members.iter().try_for_each(|member| writeln!(f, "\t{member}"))?;
        f.write_str("}")
    }
}

impl fmt::Display for Member {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.kind {
            MemberKind::Permission(expression) => {
                write!(f, "permission {} = {expression}", self.name.text)
            }
            MemberKind::Relation(taken) => {
                write!(f, "relation {}: ", self.name.text)?;
                separated(f, taken, " | ")
            }
        }
    }
}

impl fmt::Display for AllowedSubject {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let object_type = &self.object_type.text;
        match &self.kind {
            SubjectKind::Object => f.write_str(object_type),
            SubjectKind::Userset(relation) => write!(f, "{object_type}#{}", relation.text),
            SubjectKind::Wildcard => write!(f, "{object_type}:*"),
        }
    }
}

impl fmt::Display for Expression {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Nil => f.write_str("nil"),
            Self::Member(name) => f.write_str(&name.text),
            Self::Arrow(relation, target) => write!(f, "{}->{}", relation.text, target.text),
            Self::Union(parts) => separated(f, parts.iter().map(Part), " + "),
            Self::Intersection(parts) => separated(f, parts.iter().map(Part), " & "),
            Self::Exclusion(parts) => separated(f, parts.iter().map(Part), " - "),
        }
    }
}

/// A nested expression, written with parentheses because few readers know the precedence of the
/// operators.
struct Part<'a>(&'a Expression);

impl fmt::Display for Part<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            Expression::Nil | Expression::Member(_) | Expression::Arrow(..) => self.0.fmt(f),
            _ => write!(f, "({})", self.0),
        }
    }
}

fn separated<T: fmt::Display>(
    f: &mut fmt::Formatter<'_>,
    parts: impl IntoIterator<Item = T>,
    between: &str,
) -> fmt::Result {
    for (index, part) in parts.into_iter().enumerate() {
        if index > 0 {
            f.write_str(between)?;
        }
        part.fmt(f)?;
    }
    Ok(())
}
