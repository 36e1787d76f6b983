//! Decides the Rust type of each schema.

use std::collections::{BTreeSet, HashMap};

use counterpart_model::Literal;
use counterpart_openapi::identifiers;

use super::{known, names};
use crate::schema::{Flag, Schema};

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) enum Type {
    /// `String`, `k8s::Time`
    Existing(&'static str),
    /// A type of k8s-openapi that is recognised by its shape.
    Known(&'static str),
    List(Box<Type>),
    Map(Box<Type>),
    Nullable(Box<Type>),
    /// An index into [`Types::declared`].
    Declared(usize),
}

const JSON: Type = Type::Existing("Value");

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) enum Shape {
    Struct(Vec<Field>),
    Enum(Vec<String>),
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) struct Field {
    pub property: String,
    pub ty: Type,
    pub presence: Presence,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) enum Presence {
    Required,
    Optional,
    /// With the default as JSON. The API server applies it before it checks `required`.
    Defaulted(String),
}

/// A shape with a name. All places with the same shape and the same last word share it.
#[derive(Debug)]
pub(super) struct Declared<'s> {
    pub shape: Shape,
    /// The schema at the place that is nearest to the root.
    pub schema: &'s Schema,
    /// The words for the way to that place: `["GreetingSpec", "Recipient"]`.
    pub path: Vec<String>,
    /// That place as a JSON pointer into the schema of the kind.
    pub pointer: String,
}

/// The types of one version of a kind.
#[derive(Debug, Default)]
pub(super) struct Types<'s> {
    /// Those of the kind itself.
    pub fields: Vec<Field>,
    pub declared: Vec<Declared<'s>>,
    /// The properties of a shape that have a default and are `nullable` in any of its places. This
    /// isn't part of the shape, since it would change which places share a struct.
    pub nullable_defaults: HashMap<Shape, BTreeSet<&'s str>>,
    indices: HashMap<(Shape, String), usize>,
    path: Vec<String>,
    pointer: String,
}

impl<'s> Types<'s> {
    pub(super) fn new(root: &'s Schema, kind: &str) -> Self {
        let mut types = Self::default();
        let metadata = Type::Existing("k8s::ObjectMeta");
        types.fields.push(Field {
            property: "metadata".to_owned(),
            ty: metadata,
            presence: Presence::Required,
        });
        for (name, schema) in &root.properties {
            let presence = match name.as_str() {
                "apiVersion" | "kind" | "metadata" => continue,
                // Few schemas require it, yet nearly every object has it. One without it is written
                // back without it.
                "spec" => Presence::Required,
                "status" => Presence::Optional,
                _ => presence(root, name, schema),
            };
            let ty = types.within(name, schema, kind);
            let is_nullable =
                schema.is(Flag::Nullable) && presence == Presence::Required && name != "spec";
            types.fields.push(Field {
                property: name.clone(),
                ty: if is_nullable { nullable(ty) } else { ty },
                presence,
            });
        }
        types
    }

    /// The type of a property. Types for it are named by `prefix` and the property.
    fn within(&mut self, property: &str, schema: &'s Schema, prefix: &str) -> Type {
        let word =
            names::join(prefix, &identifiers::pascal(&names::of_innermost(property, schema)));
        self.path.push(word);
        let step =
            format!("properties/{}", counterpart_core::formats::json_pointer::escape(property));
        let ty = self.below(&step, schema, property);
        self.path.pop();
        ty
    }

    /// The type of a schema that these tokens of a pointer lead to.
    fn below(&mut self, step: &str, schema: &'s Schema, property: &str) -> Type {
        let outer_length = self.pointer.len();
        self.pointer.extend(["/", step]);
        let ty = self.of(schema, property);
        self.pointer.truncate(outer_length);
        ty
    }

    fn of(&mut self, schema: &'s Schema, property: &str) -> Type {
        if let Some(scalar) = known::scalar(schema) {
            return match string_values(schema) {
                Some(values) => self.declare(Shape::Enum(values), schema),
                None => Type::Existing(scalar),
            };
        }
        match (schema.ty, &schema.items, &schema.others) {
            (Some("array"), Some(items), _) => {
                Type::List(Box::new(self.element("items", items, property)))
            }
            (Some("array"), None, _) => Type::List(Box::new(JSON)),
            (Some("object") | None, ..) if !schema.properties.is_empty() => {
                self.object(schema, property)
            }
            (Some("object"), _, Some(others)) => {
                Type::Map(Box::new(self.element("additionalProperties", others, property)))
            }
            (Some("object"), ..) if schema.is_open() => Type::Map(Box::new(JSON)),
            (Some("object"), ..) => self.object(schema, property),
            _ => JSON,
        }
    }

    fn element(&mut self, keyword: &str, schema: &'s Schema, property: &str) -> Type {
        let ty = self.below(keyword, schema, property);
        if schema.is(Flag::Nullable) { nullable(ty) } else { ty }
    }

    fn object(&mut self, schema: &'s Schema, property: &str) -> Type {
        // Keeps `ProviderSpec` a name that programs can rely on, whatever its properties are.
        let is_part_of_root = self.path.len() == 1 && matches!(property, "spec" | "status");
        if let Some(known) = known::recognise(schema, property).filter(|_| !is_part_of_root) {
            return Type::Known(known);
        }
        let field = |(name, inner): &'s (String, Schema)| {
            let ty = self.within(name, inner, "");
            let presence = presence(schema, name, inner);
            let is_nullable = inner.is(Flag::Nullable) && presence == Presence::Required;
            Field {
                property: name.clone(),
                ty: if is_nullable { nullable(ty) } else { ty },
                presence,
            }
        };
        let shape = Shape::Struct(schema.properties.iter().map(field).collect());
        for name in nullable_defaults(schema) {
            self.nullable_defaults.entry(shape.clone()).or_default().insert(name);
        }
        self.declare(shape, schema)
    }

    fn declare(&mut self, shape: Shape, schema: &'s Schema) -> Type {
        let key = (shape.clone(), self.path.last().cloned().unwrap_or_default());
        let index = *self.indices.entry(key).or_insert(self.declared.len());
        let declared =
            Declared { shape, schema, path: self.path.clone(), pointer: self.pointer.clone() };
        match self.declared.get_mut(index) {
            Some(earlier) if declared.path.len() < earlier.path.len() => *earlier = declared,
            Some(_) => {}
            None => self.declared.push(declared),
        }
        Type::Declared(index)
    }
}

fn presence(object: &Schema, name: &str, schema: &Schema) -> Presence {
    match &schema.default {
        Some(default) => Presence::Defaulted(super::checks::ascii(&default.to_json())),
        None if object.requires(name) => Presence::Required,
        None => Presence::Optional,
    }
}

/// The properties for which the API server keeps a `null` instead of applying their default.
pub(super) fn nullable_defaults(object: &Schema) -> BTreeSet<&str> {
    let has_default = |schema: &Schema| !matches!(schema.default, None | Some(Literal::Null));
    let properties = object.properties.iter();
    let found = properties.filter(|(_, schema)| schema.is(Flag::Nullable) && has_default(schema));
    found.map(|(name, _)| name.as_str()).collect()
}

fn nullable(ty: Type) -> Type {
    if ty == JSON { ty } else { Type::Nullable(Box::new(ty)) }
}

/// The distinct values of an `enum` of strings.
fn string_values(schema: &Schema) -> Option<Vec<String>> {
    let mut values: Vec<String> = Vec::new();
    for value in schema.values.iter().filter_map(Literal::as_str) {
        if !values.iter().any(|known| known == value) {
            values.push(value.to_owned());
        }
    }
    (schema.ty == Some("string") && !schema.is(Flag::IntOrString) && !values.is_empty())
        .then_some(values)
}
