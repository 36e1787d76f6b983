//! The query parameters that an exploded object is sent as.
//!
//! `filter: { a, b }` is sent as `?a=1&b=2`, so neither its name nor the grouping reaches the wire.

use counterpart_model::{
    Additional, Object, Parameter, ParameterStyle, Place, Presence, Shape, Type, Types,
};

use super::super::graph::{Node, NodeId, Role};
use super::super::topic::Topic;
use super::{Builder, schema};

/// Stands for the names that an object doesn't list.
const OTHERS: &str = "*";

/// The object in a parameter.
enum Group<'c> {
    /// Each property means the same as a parameter of its own.
    Properties(&'c Object),
    /// A map, or an object with rules across its properties.
    Whole,
}

impl<'c> Builder<'c, '_> {
    /// Returns a parameter's node for each name on the wire, or `None` if that's the parameter's
    /// own name.
    pub(super) fn exploded(&mut self, parameter: &'c Parameter) -> Option<Vec<(String, NodeId)>> {
        let is_exploded = parameter.place == Place::Query
            && parameter.style == ParameterStyle::Form { explode: true };
        if !is_exploded || !self.is_for_verdicts() {
            return None;
        }
        let (Group::Properties(object), Presence::Required | Presence::Optional) =
            (group(&self.contract.types, &parameter.ty)?, &parameter.presence)
        else {
            let mut node = self.property_of(parameter, [OTHERS; 2], &parameter.ty);
            schema::presence(&mut node, &parameter.presence);
            return Some(vec![(OTHERS.to_owned(), self.graph.add(node))]);
        };

        let is_optional = parameter.presence == Presence::Optional;
        let required = object.members.iter().filter(|one| one.presence == Presence::Required);
        let mut all = Vec::new();
        for member in &object.members {
            let name = &member.name;
            let mut node = self.property_of(parameter, [&name.wire, &name.rust], &member.ty);
            self.locate(&mut node, member.origin.span);
            self.remark_state(&mut node, Topic::Deprecated, member.deprecated);
            if !is_optional || member.presence != Presence::Required {
                schema::presence(&mut node, &member.presence);
            }
            // An optional object's properties are only required once one of them is sent.
            for other in required.clone().filter(|other| is_optional && other.name != *name) {
                node.quoted(Topic::RequiredProperty, [&other.name.wire]);
                node.data.required.push(other.name.wire.clone());
            }
            all.push((name.wire.clone(), self.graph.add(node)));
        }
        if let Additional::Kept { values, .. } = &object.additional {
            let node = self.property_of(parameter, [OTHERS; 2], values);
            all.push((OTHERS.to_owned(), self.graph.add(node)));
        }
        Some(all)
    }

    fn property_of(&mut self, group: &'c Parameter, [wire, rust]: [&str; 2], ty: &'c Type) -> Node {
        let mut node = Node {
            role: Role::Parameter(Place::Query, wire.to_owned()),
            label: Some(format!("query parameter `{wire}`")),
            origin: Some(group.origin.span),
            ..Node::default()
        };
        self.remark(&mut node, Topic::RustName, &format!("{}.{rust}", group.name.rust));
        self.style(&mut node, &group.style);
        node.state(Topic::AllowReserved, group.allow_reserved);
        node.state(Topic::AllowEmpty, group.allow_empty);
        self.schema(&mut node, ty);
        node
    }
}

fn group<'c>(types: &'c Types, ty: &'c Type) -> Option<Group<'c>> {
    let inner = types.behind(ty);
    if matches!(inner, Type::Map(_)) {
        return Some(Group::Whole);
    }

    let Shape::Object(object) = &types.definition_of(inner)?.shape else { return None };
    let Object { pins, patterns, min_members, max_members, .. } = object;
    let mut definitions = types.chain(ty).filter_map(|ty| types.definition_of(ty));
    let has_rules = definitions.any(|definition| !definition.assertions.is_empty())
        || !pins.is_empty()
        || !patterns.is_empty()
        || min_members.or(*max_members).is_some();
    Some(if has_rules { Group::Whole } else { Group::Properties(object) })
}
