//! Schemas, which differ from those of OpenAPI 3.0 in `type`, `x-nullable` and `discriminator`.

use super::plan::{Plan, Role};
use super::references::References;
use super::value::{Object, Value, is_definition, texts};
use crate::load::{Identity, Node, Workspace};
use std::collections::{HashMap, HashSet};

/// The extensions with which AutoRest, swagger-codegen and go-swagger replace the name of a schema
/// in a discriminator.
const TAG_EXTENSIONS: [&str; 3] = ["x-ms-discriminator-value", "x-discriminator-value", "x-class"];

/// The schemas under `definitions` in all files.
#[derive(Default)]
pub(super) struct Inheritance<'w> {
    names: HashMap<Identity, &'w str>,
    /// For each schema, the definitions that refer to it in `allOf`.
    subtypes: HashMap<Identity, Vec<Node<'w>>>,
}

impl<'w> Inheritance<'w> {
    pub(super) fn find(workspace: &'w Workspace, references: &References<'w>) -> Self {
        let mut found = Self::default();
        for definition in
            workspace.documents().flat_map(|document| document.root().values_of("definitions"))
        {
            let schema = references.follow(definition);
            let is_alias = schema != definition && is_definition(schema);
            if is_alias || found.names.contains_key(&schema.identity()) {
                continue;
            }
            found.names.insert(schema.identity(), definition.key().unwrap_or_default());
            for part in schema.items_of("allOf").filter(|part| part.get("$ref").is_some()) {
                found.subtypes.entry(references.follow(part).identity()).or_default().push(schema);
            }
        }
        found
    }

    /// The value of a discriminator that selects a schema.
    fn tag(&self, schema: Node<'w>) -> Option<&'w str> {
        let replaced = TAG_EXTENSIONS.into_iter().find_map(|name| schema.get(name)?.scalar_text());
        replaced.or_else(|| self.names.get(&schema.identity()).copied())
    }

    /// All schemas that extend a base, except for those below one that has another discriminator.
    fn descendants(&self, base: Node<'w>, property: &str) -> Vec<Node<'w>> {
        let mut all = vec![base];
        let mut seen = HashSet::from([base.identity()]);
        let mut done = 0;
        while let Some(parent) = all.get(done).copied() {
            done += 1;
            if parent.get_str("discriminator").is_none_or(|own| own == property) {
                let subtypes = self.subtypes.get(&parent.identity()).into_iter().flatten();
                all.extend(subtypes.copied().filter(|subtype| seen.insert(subtype.identity())));
            }
        }
        all.split_off(1)
    }
}

impl<'w> Plan<'w> {
    pub(super) fn schema(&mut self, node: Node<'w>) -> Object<'w> {
        let mut schema = self.convert_keywords(node, Object::copy_of(node));
        if let Some(origin) = node.get("discriminator")
            && let Some(property) = origin.as_str()
        {
            let mut discriminator = Object::single("propertyName", origin, Value::Original(origin));
            discriminator.push_object("mapping", origin, self.mapping(node, property));
            schema.set("discriminator", origin, Value::Object(discriminator));
        }
        convert_nullable(node, &mut schema);
        schema
    }

    /// Converts the keywords that schemas and parameters have in common. `keywords` are entries of
    /// `node`.
    pub(super) fn convert_keywords(
        &mut self,
        node: Node<'w>,
        mut keywords: Object<'w>,
    ) -> Object<'w> {
        let target = self.references.step(node);
        self.visit(target.into_iter().chain(subschemas(node)), Role::Schema);
        match node.get("type") {
            Some(origin) if origin.as_str() == Some("file") => {
                keywords.set("type", origin, Value::text("string"));
                keywords.set("format", origin, Value::text("binary"));
            }
            Some(list) if list.is_array() && node.get("anyOf").is_none() => {
                convert_type_list(list, &mut keywords);
            }
            _ => {}
        }
        keywords
    }

    /// Lists all subtypes, since OpenAPI finds only those in the root document, and only by their
    /// names.
    fn mapping(&mut self, base: Node<'w>, property: &str) -> Object<'w> {
        let mut schemas = self.inheritance.descendants(base, property);
        self.visit(schemas.iter().copied(), Role::Schema);
        // The base itself is a valid value, unless the `enum` of its property lacks it.
        let declared = base.get("properties").and_then(|properties| properties.get(property));
        let allowed = declared.and_then(|declared| self.references.follow(declared).get("enum"));
        let own_tag = self.inheritance.tag(base);
        if !schemas.is_empty()
            && allowed.is_none_or(|list| texts(list).any(|tag| Some(tag) == own_tag))
        {
            schemas.push(base);
        }
        let mut mapping = Object::default();
        for schema in schemas {
            let Some(tag) = self.inheritance.tag(schema) else { continue };
            mapping.push(tag, schema, Value::Reference(schema));
        }
        mapping
    }
}

fn convert_nullable<'w>(node: Node<'w>, schema: &mut Object<'w>) {
    let is_true = |name: &&str| node.is_true(name);
    let Some(extension) = ["x-nullable", "x-isnullable"].into_iter().find(is_true) else { return };
    schema.rename(extension, "nullable");
    if let Some(reference) = node.get("$ref") {
        // `nullable` has no effect next to `$ref`. The other keywords there must not gain one,
        // unless an overlay has added them, since they'd vanish without a diagnostic.
        schema.entries.retain(|entry| {
            let is_added =
                entry.name != "$ref" && node.get(entry.name).is_some_and(Node::is_from_overlay);
            is_added
                || matches!(entry.name, "nullable" | "description")
                || entry.name.starts_with("x-")
        });
        schema.push(
            "allOf",
            reference,
            Value::Array(vec![Value::Object(Object::selected(node, &["$ref"]))]),
        );
    }
}

/// Swagger 2.0 allows `type: [string, 'null']`, as JSON Schema does, but OpenAPI 3.0 does not.
fn convert_type_list<'w>(list: Node<'w>, keywords: &mut Object<'w>) {
    let names: Vec<Node<'w>> =
        list.items().filter(|name| !name.is_null() && name.as_str() != Some("null")).collect();
    match names.as_slice() {
        [] => return,
        [only] => keywords.set("type", list, Value::Original(*only)),
        several => {
            let variant = |name: &Node<'w>| {
                Value::Object(Object::single("type", *name, Value::Original(*name)))
            };
            keywords.remove(&["type"]);
            keywords.push("anyOf", list, Value::Array(several.iter().map(variant).collect()));
        }
    }
    if names.len() < list.len() {
        keywords.set("nullable", list, Value::Bool(true));
    }
}

/// Includes keywords that Swagger 2.0 lacks, since documents use them and lowering supports them.
fn subschemas(schema: Node<'_>) -> impl Iterator<Item = Node<'_>> {
    let named =
        ["properties", "definitions"].into_iter().flat_map(move |name| schema.values_of(name));
    let keywords = ["items", "additionalProperties", "not", "allOf", "anyOf", "oneOf"];
    let unnamed = keywords.into_iter().filter_map(move |name| schema.get(name));
    named.chain(unnamed.flat_map(|value| value.items().chain([value])))
}
