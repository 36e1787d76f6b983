//! Resolves the names in a parsed schema, and checks what the syntax cannot.

use std::collections::HashMap;

use super::syntax::{self, Name, SubjectKind};
use super::wildcards::Wildcards;
use super::{AllowedSubject, Definition, Expression, Member, MemberKind, Schema, SchemaError};

/// Returns the schema, or its first error.
pub(super) fn resolve(text: &str, written: Vec<syntax::Definition>) -> Result<Schema, SchemaError> {
    let mut resolver =
        Resolver { text, definitions: Vec::new(), by_name: HashMap::new(), offsets: Vec::new() };
    resolver.declare(&written)?;
    let mut members = Vec::with_capacity(resolver.offsets.len());
    for (definition, index) in written.iter().zip(0..) {
        for member in &definition.members {
            let kind = resolver.member_kind(index, &member.kind)?;
            members.push(Member {
                name: member.name.text.clone(),
                definition: index,
                kind,
                alias: None,
            });
        }
    }
    resolver.check_arrows(&written, &members)?;
    Wildcards::new(&members)
        .check(&written, &members)
        .map_err(|(offset, message)| resolver.error(offset, message))?;
    resolver.find_aliases(&mut members)?;
    let Resolver { definitions, by_name, .. } = resolver;
    Ok(Schema { definitions, by_name, members, written })
}

struct Resolver<'a> {
    text: &'a str,
    definitions: Vec<Definition>,
    by_name: HashMap<String, u32>,
    /// Offset of each relation and permission in the text, for error messages.
    offsets: Vec<usize>,
}

impl Resolver<'_> {
    fn error(&self, offset: usize, message: String) -> SchemaError {
        SchemaError::at(self.text, offset, message)
    }

    /// Numbers all types, relations and permissions.
    fn declare(&mut self, written: &[syntax::Definition]) -> Result<(), SchemaError> {
        let mut next = 0;
        for (definition, index) in written.iter().zip(0..) {
            let name = &definition.name;
            if self.by_name.insert(name.text.clone(), index).is_some() {
                return Err(self.error(name.offset, format!("`{}` is defined twice", name.text)));
            }
            let mut members = HashMap::new();
            for member in &definition.members {
                if members.insert(member.name.text.clone(), next).is_some() {
                    let message = format!("`{}` defines `{}` twice", name.text, member.name.text);
                    return Err(self.error(member.name.offset, message));
                }
                self.offsets.push(member.name.offset);
                next += 1;
            }
            self.definitions.push(Definition { name: name.text.clone(), members });
        }
        Ok(())
    }

    fn member_kind(
        &self,
        definition: u32,
        written: &syntax::MemberKind,
    ) -> Result<MemberKind, SchemaError> {
        match written {
            syntax::MemberKind::Permission(written) => {
                Ok(MemberKind::Permission(self.expression(definition, written)?))
            }
            syntax::MemberKind::Relation(written) => {
                let mut all = Vec::with_capacity(written.len());
                for one in written {
                    let taken = self.allowed_subject(one)?;
                    if all.contains(&taken) {
                        return Err(
                            self.error(one.object_type.offset, format!("`{one}` is listed twice"))
                        );
                    }
                    all.push(taken);
                }
                Ok(MemberKind::Relation(all))
            }
        }
    }

    fn allowed_subject(
        &self,
        written: &syntax::AllowedSubject,
    ) -> Result<AllowedSubject, SchemaError> {
        let object_type = &written.object_type;
        let definition = self.by_name.get(&object_type.text).copied();
        let definition = definition.ok_or_else(|| {
            self.error(object_type.offset, format!("unknown type `{}`", object_type.text))
        })?;
        match &written.kind {
            SubjectKind::Object => Ok(AllowedSubject::Object(definition)),
            SubjectKind::Wildcard => Ok(AllowedSubject::Wildcard(definition)),
            SubjectKind::Userset(relation) => {
                Ok(AllowedSubject::Userset(self.member(definition, relation)?))
            }
        }
    }

    fn find(&self, definition: u32, name: &str) -> Option<u32> {
        self.definitions.get(definition as usize)?.members.get(name).copied()
    }

    fn member(&self, definition: u32, name: &Name) -> Result<u32, SchemaError> {
        let of =
            self.definitions.get(definition as usize).map_or("", |definition| &definition.name);
        let message = || format!("`{of}` has no relation or permission `{}`", name.text);
        self.find(definition, &name.text).ok_or_else(|| self.error(name.offset, message()))
    }

    fn expression(
        &self,
        definition: u32,
        written: &syntax::Expression,
    ) -> Result<Expression, SchemaError> {
        let all = |parts: &[syntax::Expression]| -> Result<Vec<Expression>, SchemaError> {
            parts.iter().map(|part| self.expression(definition, part)).collect()
        };
        Ok(match written {
            syntax::Expression::Nil => Expression::Nil,
            syntax::Expression::Member(name) => Expression::Member(self.member(definition, name)?),
            syntax::Expression::Union(parts) => Expression::Union(all(parts)?),
            syntax::Expression::Intersection(parts) => Expression::Intersection(all(parts)?),
            syntax::Expression::Exclusion(parts) => Expression::Exclusion(all(parts)?),
            syntax::Expression::Arrow(relation, target) => {
                // An arrow may lead to types without the target. Their objects grant nothing.
                let targets = (0..).zip(&self.definitions);
                let targets = targets.filter_map(|(of, found)| {
                    Some((of, found.members.get(&target.text).copied()?))
                });
                Expression::Arrow {
                    relation: self.member(definition, relation)?,
                    targets: targets.collect(),
                }
            }
        })
    }

    /// Checks that arrows begin with relations. A permission has no objects that an arrow could
    /// follow.
    fn check_arrows(
        &self,
        written: &[syntax::Definition],
        members: &[Member],
    ) -> Result<(), SchemaError> {
        for (definition, index) in written.iter().zip(0..) {
            for member in &definition.members {
                let syntax::MemberKind::Permission(expression) = &member.kind else { continue };
                for relation in arrow_relations(expression) {
                    let found = self
                        .find(index, &relation.text)
                        .and_then(|found| members.get(found as usize));
                    if found.is_some_and(|found| matches!(found.kind, MemberKind::Permission(_))) {
                        let message = format!(
                            "an arrow must begin with a relation, but `{}` is a permission",
                            relation.text
                        );
                        return Err(self.error(relation.offset, message));
                    }
                }
            }
        }
        Ok(())
    }

    /// Finds the permissions that only rename another one, through any number of names. Like
    /// SpiceDB, it rejects cycles.
    fn find_aliases(&self, members: &mut [Member]) -> Result<(), SchemaError> {
        let direct: Vec<Option<u32>> = members.iter().map(renamed_member).collect();
        for (index, member) in members.iter_mut().enumerate() {
            let mut end = direct.get(index).copied().flatten();
            let mut steps = 0;
            while let Some(further) =
                end.and_then(|end| direct.get(end as usize).copied().flatten())
            {
                if steps == direct.len() {
                    let offset = self.offsets.get(index).copied().unwrap_or_default();
                    return Err(
                        self.error(offset, format!("`{}` refers only to itself", member.name))
                    );
                }
                (end, steps) = (Some(further), steps + 1);
            }
            member.alias = end;
        }
        Ok(())
    }
}

/// The relation or permission that a permission renames directly.
fn renamed_member(member: &Member) -> Option<u32> {
    match &member.kind {
        MemberKind::Permission(Expression::Member(other)) => Some(*other),
        _ => None,
    }
}

/// The relations at the beginning of the arrows in an expression.
pub(super) fn arrow_relations(expression: &syntax::Expression) -> Vec<&Name> {
    match expression {
        syntax::Expression::Nil | syntax::Expression::Member(_) => Vec::new(),
        syntax::Expression::Arrow(relation, _) => vec![relation],
        syntax::Expression::Union(parts)
        | syntax::Expression::Intersection(parts)
        | syntax::Expression::Exclusion(parts) => parts.iter().flat_map(arrow_relations).collect(),
    }
}
