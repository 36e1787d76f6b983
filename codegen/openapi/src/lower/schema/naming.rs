//! Assigns the names of types when all schemas are lowered.
//!
//! Schemas under `components` get their names first, then other schemas with a name, then inline
//! schemas.

use super::Hint;
use crate::lower::names::{Claim, Scope, TYPES};
use counterpart_document::load::{Kind, Node};
use counterpart_model::{TypeId, Types};
use std::collections::HashMap;

/// A type whose name is not final.
#[derive(Debug, Clone)]
struct Place<'a> {
    id: TypeId,
    hint: Hint,
    schema: Option<Node<'a>>,
}

/// The names of all types.
#[derive(Debug)]
pub(super) struct TypeNames<'a> {
    scope: Scope,
    places: Vec<Place<'a>>,
    /// The hint of each type, which begins the names of its parts.
    hints: HashMap<TypeId, Hint>,
}

impl<'a> TypeNames<'a> {
    pub(super) fn new() -> Self {
        Self { scope: Scope::avoiding(&TYPES), places: Vec::new(), hints: HashMap::new() }
    }

    /// Names the schemas under `components`. These names are final.
    pub(super) fn components(&mut self, names: &[&str]) -> Vec<Hint> {
        let claims: Vec<Claim> = names.iter().map(|name| Claim::variant(name)).collect();
        self.scope.assign(&claims).iter().map(|name| Hint::identifier(name, "Schema")).collect()
    }

    /// Records the hint of a component.
    pub(super) fn add_component(&mut self, id: TypeId, hint: Hint) {
        self.hints.insert(id, hint);
    }

    /// Adds a type whose name is decided at the end.
    pub(super) fn add(&mut self, id: TypeId, hint: &Hint, schema: Option<Node<'a>>) {
        self.hints.insert(id, hint.clone());
        self.places.push(Place { id, hint: hint.clone(), schema });
    }

    /// The hint for parts of a type.
    pub(super) fn hint(&self, id: TypeId) -> Option<&Hint> {
        self.hints.get(&id)
    }

    /// Gives every definition its name. `pointer` locates a schema.
    pub(super) fn assign(self, types: &mut Types, pointer: impl Fn(Node<'a>) -> String) {
        let Self { mut scope, places, .. } = self;
        let mut count: HashMap<&str, usize> = HashMap::new();
        for place in &places {
            *count.entry(place.hint.as_str()).or_default() += 1;
        }
        let claim = |place: &Place<'a>| {
            let claim = Claim::identifier(place.hint.as_str()).or(place.hint.full());
            let is_contested = count.get(place.hint.as_str()).is_some_and(|count| *count > 1);
            if is_contested {
                let order = place.schema.map(|schema| order(schema, &pointer(schema)));
                claim.ordered_by(&order.unwrap_or_default())
            } else {
                claim
            }
        };
        let (named, inline): (Vec<&Place<'a>>, Vec<&Place<'a>>) =
            places.iter().partition(|place| place.hint.is_whole());
        for places in [named, inline] {
            let claims: Vec<Claim> = places.iter().map(|place| claim(place)).collect();
            for (name, place) in scope.assign(&claims).into_iter().zip(places) {
                types.get_mut(place.id).name.rust = name;
            }
        }
    }
}

/// The place of a schema and its content, without anything that depends on the order of the
/// document.
fn order(schema: Node<'_>, pointer: &str) -> String {
    let names = pointer.split('/').filter(|token| token.parse::<usize>().is_err());
    format!("{} {}", names.collect::<Vec<_>>().join("/"), content(schema))
}

/// Longer texts are cut: they only decide which of two types gets the lower number.
const MAX_CONTENT: usize = 4_000;

/// The content of a schema as text that does not depend on the order of its members and items, or
/// on documentation.
pub(super) fn content(schema: Node<'_>) -> String {
    let mut parts: Vec<String> = match schema.kind() {
        Kind::Object => {
            let members = schema.members().filter(|member| !DOCUMENTATION.contains(&member.name));
            members.map(|member| format!("{}:{}", member.name, content(member.value))).collect()
        }
        Kind::Array => schema.items().map(content).collect(),
        _ => return schema.scalar_text().unwrap_or_default().to_owned(),
    };
    parts.sort_unstable();
    let mut text = parts.join(",");
    text.truncate(text.floor_char_boundary(MAX_CONTENT));
    format!("{{{text}}}")
}

const DOCUMENTATION: &[&str] =
    &["title", "description", "example", "examples", "externalDocs", "$comment"];
