//! Checks where wildcards are allowed, by SpiceDB's rules: a relation with a wildcard cannot be
//! used in relations of other types, nor at the beginning of an arrow.

use super::resolve::arrow_relations;
use super::{AllowedSubject, Member, MemberKind, syntax};

/// For each relation, whether it allows a wildcard, directly or through a userset.
pub(super) struct Wildcards(Vec<bool>);

impl Wildcards {
    pub(super) fn new(members: &[Member]) -> Self {
        let mut with_wildcard: Vec<bool> =
            members.iter().map(|member| allowed_subjects(member).any(is_wildcard)).collect();
        loop {
            let allows = |(member, known): (&Member, &bool)| {
                *known
                    || allowed_subjects(member).any(
                        |allowed| matches!(allowed, AllowedSubject::Userset(other) if is_set(&with_wildcard, other)),
                    )
            };
            let next: Vec<bool> = members.iter().zip(&with_wildcard).map(allows).collect();
            if next == with_wildcard {
                return Self(with_wildcard);
            }
            with_wildcard = next;
        }
    }

    /// Returns the first violation as its offset and message.
    pub(super) fn check(
        &self,
        written: &[syntax::Definition],
        members: &[Member],
    ) -> Result<(), (usize, String)> {
        let all = written.iter().flat_map(|definition| {
            definition.members.iter().map(move |member| (definition, member))
        });
        for ((definition, source), member) in all.zip(members) {
            match &source.kind {
                syntax::MemberKind::Permission(expression) => {
                    for relation in arrow_relations(expression) {
                        let mut candidates = members.iter().zip(&self.0).filter(|(other, _)| {
                            other.definition == member.definition && other.name == relation.text
                        });
                        if candidates.any(|(_, allows_wildcard)| *allows_wildcard) {
                            let message = format!(
                                "an arrow cannot begin with `{}`, which allows a wildcard",
                                relation.text
                            );
                            return Err((relation.offset, message));
                        }
                    }
                }
                syntax::MemberKind::Relation(sources) => {
                    for (subject, allowed) in sources.iter().zip(allowed_subjects(member)) {
                        // Within the same type, SpiceDB allows it.
                        let foreign = subject.object_type.text != definition.name.text;
                        if foreign
                            && matches!(allowed, AllowedSubject::Userset(other) if is_set(&self.0, other))
                        {
                            let message = format!(
                                "`{subject}` allows a wildcard, so only relations of the same \
                                 type can use it"
                            );
                            return Err((subject.object_type.offset, message));
                        }
                    }
                }
            }
        }
        Ok(())
    }
}

fn allowed_subjects(member: &Member) -> impl Iterator<Item = AllowedSubject> {
    let all: &[AllowedSubject] =
        if let MemberKind::Relation(allowed) = &member.kind { allowed } else { &[] };
    all.iter().copied()
}

fn is_wildcard(allowed: AllowedSubject) -> bool {
    matches!(allowed, AllowedSubject::Wildcard(_))
}

fn is_set(all: &[bool], index: u32) -> bool {
    all.get(index as usize).copied().unwrap_or_default()
}
