//! Finds the relations that would grant a permission, for the explanation in a denial.

use std::collections::BTreeSet;

use super::{InvalidCheck, MAX_DEPTH, definition, member};
use crate::graph::{Graph, Key};
use crate::object::Object;
use crate::schema::{Expression, MemberKind, Schema};

/// Maximum number of relations that an explanation lists.
const MAX_GRANTS: usize = 64;

/// Returns the relations that would grant the permission, as sorted `type:id#relation`: relations
/// of the object itself, and through arrows those of related objects. For an intersection the list
/// contains the relations of all its parts, and for `a - b` only those of `a`. It ends after 64
/// relations.
///
/// ```
/// # use std::sync::Arc;
/// # use counterpart_relationships::{Graph, Object, Schema, grants};
/// let schema = Schema::parse("
///     definition user {}
///     definition platform {
///         relation admin: user
///     }
///     definition folder {
///         relation parent: platform
///         relation owner: user
///         permission edit = owner + parent->admin
///     }
/// ")?;
/// let mut graph = Graph::new(Arc::new(schema));
/// graph.touch(&"folder:plans#parent@platform:main".parse()?)?;
/// let relations = grants(&graph, &Object::new("folder", "plans")?, "edit")?;
/// assert_eq!(relations, ["folder:plans#owner", "platform:main#admin"]);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
pub fn grants(
    graph: &Graph,
    object: &Object,
    permission: &str,
) -> Result<Vec<String>, InvalidCheck> {
    Ok(search(graph, object, permission)?.found.into_iter().take(MAX_GRANTS).collect())
}

/// Returns the relations whose relationships [`grants`] follows in this graph, each with its
/// object.
///
/// To explain a permission without the whole graph, begin with an empty one, and add the
/// relationships of these relations until there are no further ones.
pub fn arrows(
    graph: &Graph,
    object: &Object,
    permission: &str,
) -> Result<Vec<(Object, String)>, InvalidCheck> {
    Ok(search(graph, object, permission)?.followed.into_iter().collect())
}

fn search<'a>(
    graph: &'a Graph,
    object: &Object,
    permission: &str,
) -> Result<GrantSearch<'a>, InvalidCheck> {
    let schema = &**graph.schema();
    definition(schema, object.object_type())?;
    let permission = member(schema, object.object_type(), permission)?;
    let mut search = GrantSearch {
        graph,
        schema,
        seen: BTreeSet::new(),
        found: BTreeSet::new(),
        followed: BTreeSet::new(),
    };
    search.member(
        Place { object, key: graph.key(object.object_type(), object.id()) },
        permission,
        MAX_DEPTH,
    );
    Ok(search)
}

/// An object, with its key if it is in any relationship.
#[derive(Clone, Copy)]
struct Place<'a> {
    object: &'a Object,
    key: Option<Key>,
}

struct GrantSearch<'a> {
    graph: &'a Graph,
    schema: &'a Schema,
    seen: BTreeSet<(Option<Key>, u32)>,
    found: BTreeSet<String>,
    followed: BTreeSet<(Object, String)>,
}

impl GrantSearch<'_> {
    fn member(&mut self, at: Place<'_>, asked: u32, depth: u8) {
        if depth == 0 || !self.seen.insert((at.key, asked)) {
            return;
        }
        let Some(member) = self.schema.member(asked) else { return };
        match &member.kind {
            MemberKind::Permission(expression) => self.expression(at, expression, depth),
            MemberKind::Relation(_) => {
                self.found.insert(format!("{}#{}", at.object, member.name));
            }
        }
    }

    fn expression(&mut self, at: Place<'_>, expression: &Expression, depth: u8) {
        match expression {
            Expression::Nil => {}
            Expression::Member(member) => self.member(at, *member, depth - 1),
            Expression::Arrow { relation, targets } => self.arrow(at, *relation, targets, depth),
            Expression::Union(parts) | Expression::Intersection(parts) => {
                parts.iter().for_each(|part| self.expression(at, part, depth));
            }
            Expression::Exclusion(parts) => {
                parts.iter().take(1).for_each(|part| self.expression(at, part, depth));
            }
        }
    }

    fn arrow(&mut self, at: Place<'_>, relation: u32, targets: &[(u32, u32)], depth: u8) {
        self.followed.extend(
            self.schema.member(relation).map(|member| (at.object.clone(), member.name.clone())),
        );
        let Some(row) = at.key.and_then(|key| self.graph.row(key, relation)) else { return };
        for entry in row.iter().take(MAX_GRANTS) {
            let definition = self.graph.type_of(entry.object);
            let target = targets.iter().find(|(of, _)| Some(*of) == definition);
            if let (Some((_, target)), Some(object)) = (target, self.graph.object(entry.object)) {
                self.member(Place { object: &object, key: Some(entry.object) }, *target, depth - 1);
            }
        }
    }
}
