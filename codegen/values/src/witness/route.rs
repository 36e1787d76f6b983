//! Ways from the type of a parameter or body to the schema that changed.

use std::collections::{HashSet, VecDeque};

use counterpart_diff::verdict::Segment;
use counterpart_model::{Additional, OneWay, Type, TypeId};

use super::MAX_ROUTES;
use super::alternative::{Alternative, Key, alternatives};
use super::values::Values;
use crate::build::Policy;

/// The number of routes to a definition. A second one helps if no valid value takes the first.
const MAX_WAYS_IN: usize = 3;

/// The longest way to a definition. A deeper example is costly, and an operation closer to the
/// change may have a readable one.
const MAX_HOPS: usize = 32;

#[derive(Debug, Clone)]
pub(super) struct Route {
    /// The objects and arrays on the way, the outermost first.
    pub(super) hops: Vec<Hop>,
    /// The type at the end.
    pub(super) ty: Type,
    /// Its alternatives that the change can concern.
    pub(super) targets: Vec<Alternative>,
}

/// A step into an object or an array.
#[derive(Debug, Clone)]
pub(super) struct Hop {
    pub(super) ty: Type,
    /// The alternative of `ty` that is entered.
    pub(super) container: Alternative,
    pub(super) key: Key,
}

/// The routes along a path, the shortest first. The path begins at a definition within `root`, or
/// at `root` itself.
pub(super) fn find(
    values: &mut Values<'_>,
    root: &Type,
    definition: Option<TypeId>,
    path: &[Segment],
) -> Vec<Route> {
    let start = Route {
        hops: Vec::new(),
        ty: root.clone(),
        targets: alternatives(values.validator(), root),
    };
    let starts = match definition {
        Some(definition) => to_definition(values, start, definition),
        None => vec![start],
    };
    path.iter().fold(starts, |routes, segment| {
        let mut longer = Vec::new();
        for route in &routes {
            for container in &route.targets {
                let keys = keys(values, container, segment);
                longer
                    .extend(keys.into_iter().filter_map(|key| route.enter(values, container, key)));
            }
        }
        // An open object can have any property, but the change is where the property is declared.
        longer.sort_by_key(|route| route.ty == Type::Json);
        longer.truncate(MAX_ROUTES);
        longer
    })
}

impl Route {
    fn enter(&self, values: &Values<'_>, container: &Alternative, key: Key) -> Option<Self> {
        let ty = values.child_type(container, &key)?;
        values.budget().spend(self.hops.len());
        let mut hops = self.hops.clone();
        hops.push(Hop { ty: self.ty.clone(), container: container.clone(), key });
        Some(Self { hops, targets: alternatives(values.validator(), &ty), ty })
    }
}

/// Searches breadth first, and enters each object once.
fn to_definition(values: &mut Values<'_>, start: Route, wanted: TypeId) -> Vec<Route> {
    let mut found = Vec::new();
    let mut entered = HashSet::new();
    let mut open = VecDeque::from([start]);
    while let Some(route) = open.pop_front().filter(|_| found.len() < MAX_WAYS_IN) {
        let (targets, others): (Vec<_>, Vec<_>) =
            route.targets.iter().cloned().partition(|one| one.definitions.contains(&wanted));
        values.is_too_deep |= route.hops.len() == MAX_HOPS;
        for container in others {
            if container.ty != Type::Json
                && route.hops.len() < MAX_HOPS
                && container.definitions.last().is_none_or(|id| entered.insert(*id))
            {
                let keys = declared_keys(values, &container);
                open.extend(
                    keys.into_iter().filter_map(|key| route.enter(values, &container, key)),
                );
            }
        }
        if !targets.is_empty() {
            found.push(Route { targets, ..route });
        }
    }
    found
}

/// A key for each schema directly inside a container.
fn declared_keys(values: &mut Values<'_>, container: &Alternative) -> Vec<Key> {
    match (&container.ty, container.object(values.types())) {
        (Type::Array(_), _) => vec![Key::Index(0)],
        (Type::Tuple(tuple), _) => (0..=tuple.prefix.len()).map(Key::Index).collect(),
        (Type::Map(_), _) => keys(values, container, &Segment::Others),
        (_, Some(object)) => {
            let sent =
                object.members.iter().filter(|member| member.one_way != Some(OneWay::ReadOnly));
            let mut all: Vec<Key> =
                sent.map(|member| Key::Name(member.name.wire.clone())).collect();
            if matches!(object.additional, Additional::Kept { .. }) || !object.patterns.is_empty() {
                all.extend(keys(values, container, &Segment::Others));
            }
            all
        }
        (_, None) => Vec::new(),
    }
}

fn keys(values: &mut Values<'_>, container: &Alternative, segment: &Segment) -> Vec<Key> {
    match (segment, &container.ty) {
        (Segment::Property(name), _) => vec![Key::Name(name.clone())],
        (Segment::Item(index), _) => vec![Key::Index(*index)],
        (Segment::Items, Type::Tuple(tuple)) => vec![Key::Index(tuple.prefix.len())],
        (Segment::Items, _) => vec![Key::Index(0)],
        (Segment::Others, _) => {
            values.unnamed_properties(container).into_iter().map(Key::Name).collect()
        }
    }
}
