//! Removes cycles and long chains of aliases.

use super::super::Schemas;
use counterpart_diagnostic::{Diagnostic, codes::lower as codes};
use counterpart_model::graph::{circles, contained_first};
use counterpart_model::references::in_type;
use counterpart_model::{Definition, Shape, Type, TypeId, Types};
use std::collections::HashMap;

/// Maximum depth of an alias, counting the arrays, maps, options and further aliases in it.
///
/// Later stages follow aliases recursively. The limit allows 128 arrays with a name each, which is
/// as deep as JSON is decoded, and as deep as rustc resolves traits by default.
const DEEPEST_ALIAS: usize = 256;

/// Replaces one alias of each cycle with any JSON value, and reports it.
pub(super) fn break_circles(schemas: &mut Schemas<'_>) {
    let edges: Vec<Vec<usize>> = schemas
        .types
        .iter()
        .map(|(_, definition)| match &definition.shape {
            Shape::Alias(ty) | Shape::Newtype(ty) => other_name(ty).into_iter().collect(),
            _ => Vec::new(),
        })
        .collect();
    let all: Vec<usize> = (0..edges.len()).collect();
    for circle in circles(&all, &edges) {
        let Some(first) = circle.first() else { continue };
        let definition = schemas.types.get_mut(type_id(*first));
        definition.shape = Shape::Alias(Type::Json);
        let message =
            format!("`{}` refers only to itself and accepts any JSON value", definition.name.wire);
        let span = definition.origin.span;
        schemas.reader.report.diagnostics().push(
            Diagnostic::warning(codes::CIRCLE, message)
                .at(span, "leads back to this schema")
                .help("describe the schema, for example with `type`"),
        );
    }
}

/// Gives aliases that contain themselves a type of their own, since Rust has no recursive type
/// aliases.
pub(super) fn break_recursive_aliases(types: &mut Types) {
    let edges = references_of_aliases(types);
    let all: Vec<usize> = (0..edges.len()).collect();
    for alias in circles(&all, &edges).into_iter().flatten() {
        make_newtype(types.get_mut(type_id(alias)));
    }
}

/// Gives aliases that are too deep a type of their own, which accepts the same values. No alias may
/// contain itself.
pub(super) fn break_long_chains(types: &mut Types) {
    let mut depths = HashMap::new();
    for id in contained_first(&references_of_aliases(types)).into_iter().map(type_id) {
        let definition = types.get_mut(id);
        let Shape::Alias(ty) = &definition.shape else { continue };
        let depth = depth_of(ty, &depths);
        if depth > DEEPEST_ALIAS {
            make_newtype(definition);
        } else {
            depths.insert(id, depth);
        }
    }
}

fn depth_of(ty: &Type, aliases: &HashMap<TypeId, usize>) -> usize {
    1 + match ty {
        Type::Named(id) => aliases.get(id).copied().unwrap_or_default(),
        Type::Array(array) => depth_of(&array.items, aliases),
        Type::Map(map) => depth_of(&map.values, aliases),
        Type::Nullable(inner) => depth_of(inner, aliases),
        _ => 0,
    }
}

/// For each type, the types that it refers to if it is an alias.
fn references_of_aliases(types: &Types) -> Vec<Vec<usize>> {
    types
        .iter()
        .map(|(_, definition)| {
            let mut found = Vec::new();
            if let Shape::Alias(ty) = &definition.shape {
                in_type(&mut ty.clone(), &mut |id| found.push(id.0 as usize));
            }
            found
        })
        .collect()
}

fn make_newtype(definition: &mut Definition) {
    if let Shape::Alias(ty) = &definition.shape {
        definition.shape = Shape::Newtype(ty.clone());
    }
}

fn type_id(node: usize) -> TypeId {
    TypeId(u32::try_from(node).unwrap_or(u32::MAX))
}

fn other_name(ty: &Type) -> Option<usize> {
    match ty {
        Type::Named(id) => Some(id.0 as usize),
        Type::Nullable(inner) => other_name(inner),
        _ => None,
    }
}
