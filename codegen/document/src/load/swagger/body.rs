//! Request bodies and responses, whose media types move from `consumes` and `produces` into
//! `content`.
//!
//! A shared body or response gets the media types of its document. An operation that has other
//! media types gets a copy in place of its reference.

use super::parameter::{Encoding, Serialization, keywords};
use super::plan::{Plan, Role};
use super::value::{Object, Value, is_definition, texts};
use crate::load::Node;
use counterpart_core::media_type::lowercase_essence;
use std::collections::HashMap;

const JSON: &str = "application/json";
const URL_ENCODED: &str = "application/x-www-form-urlencoded";
const MULTIPART: &str = "multipart/form-data";

/// A parameter `in: formData`.
struct Field<'w> {
    name: &'w str,
    parameter: Node<'w>,
    /// A value in the file of the operation, whose position the property gets.
    origin: Node<'w>,
}

impl<'w> Plan<'w> {
    pub(super) fn response(&mut self, node: Node<'w>) -> Object<'w> {
        if is_definition(node) {
            return self.schema(node);
        }
        let target = self.references.follow(node);
        if target.get("$ref").is_some() || !target.is_object() {
            return Object::copy_of(node);
        }
        if is_definition(target) {
            return self.response_for_schema(node, target);
        }
        let media_types = self.response_types(target, node);
        let mut response = Object::default();
        if target == node {
            self.visit(node.values_of("headers"), Role::Header);
            self.visit(node.get("schema"), Role::Schema);
        } else if media_types == self.response_types(target, target) {
            return Object::redirected(node, target);
        } else {
            response = Object::selected(node, &["description"]);
        }
        response.append(Object::copy_of(target));
        response.remove(&["schema", "examples"]);
        let schema = target.get("schema");
        let examples = target.get("examples");
        let origin = schema.or(examples).unwrap_or(node);
        let mut content = Object::default();
        for media_type in media_types {
            let mut medium = schema.map_or_default(|schema| with_schema(schema, node));
            if let Some(example) = examples.and_then(|examples| examples.get(media_type)) {
                medium.push("example", example, Value::Original(example));
            }
            content.push(media_type, origin, Value::Object(medium));
        }
        response.push_object("content", origin, content);
        response
    }

    /// Documents of go-swagger refer to a schema in place of a response that has it.
    fn response_for_schema(&mut self, reference: Node<'w>, schema: Node<'w>) -> Object<'w> {
        let origin = reference.get("$ref").unwrap_or(reference);
        let mut content = Object::default();
        for media_type in self.produced_types(schema, reference, Vec::new()) {
            let value = Value::Object(Object::single("$ref", origin, Value::Reference(schema)));
            content.push_object(media_type, origin, Object::single("schema", origin, value));
        }
        let description =
            reference.get_str("description").or_else(|| schema.get_str("description"));
        let mut response =
            Object::single("description", origin, Value::text(description.unwrap_or_default()));
        response.push_object("content", origin, content);
        response
    }

    /// The request body for an item of `parameters`, which can be a reference.
    pub(super) fn body_of_operation(&mut self, item: Node<'w>, operation: Node<'w>) -> Object<'w> {
        let next = self.references.step(item);
        let target = self.references.follow(item);
        self.visit(next, Role::Parameter);
        let is_shared = !target.parent().is_some_and(Node::is_array);
        if is_shared && self.body_types(target, operation) == self.body_types(target, target) {
            return Object::redirected(item, target);
        }
        self.body(target, operation)
    }

    /// Converts a parameter `in: body`, with the media types that apply at `user`.
    pub(super) fn body(&mut self, parameter: Node<'w>, user: Node<'w>) -> Object<'w> {
        let schema = parameter.get("schema");
        self.visit(schema, Role::Schema);
        let origin = schema.unwrap_or(parameter);
        let medium = if let Some(schema) = schema {
            with_schema(schema, user)
        } else {
            let keywords =
                self.convert_keywords(parameter, Object::selected(parameter, &keywords(parameter)));
            Object::single("schema", origin, Value::Object(keywords))
        };
        let mut content = Object::default();
        for media_type in self.body_types(parameter, user) {
            content.push(media_type, origin, Value::Object(medium.clone()));
        }
        let mut body = Object::copy_of(parameter);
        body.remove(&keywords(parameter));
        body.remove(&["name", "in", "schema"]);
        body.push_object("content", origin, content);
        body
    }

    /// The request body for the parameters `in: formData` of an operation and its path item.
    pub(super) fn form(&mut self, items: &[Node<'w>], operation: Node<'w>) -> Object<'w> {
        let fields = self.fields(items, operation);
        let origin = items.first().copied().unwrap_or(operation);
        let listed = self.listed_types(operation, "consumes");
        let find = |wanted: &str| {
            listed.iter().copied().find(|media_type| lowercase_essence(media_type) == wanted)
        };
        let (url_encoded, multipart) = match (find(URL_ENCODED), find(MULTIPART)) {
            (_, multipart) if fields.iter().any(|field| self.has_files(field.parameter)) => {
                (None, multipart.or(Some(MULTIPART)))
            }
            (None, None) => (Some(URL_ENCODED), None),
            found => found,
        };
        let mut content = Object::default();
        for (media_type, encoding) in
            [(url_encoded, Encoding::Url), (multipart, Encoding::Multipart)]
        {
            let Some(media_type) = media_type else { continue };
            content.push_object(media_type, origin, self.form_medium(&fields, encoding, origin));
        }
        let mut body = Object::single("content", origin, Value::Object(content));
        body.push("required", origin, Value::Bool(fields.iter().any(Field::is_required)));
        body
    }

    /// A later parameter replaces an earlier one with the same name.
    fn fields(&self, items: &[Node<'w>], operation: Node<'w>) -> Vec<Field<'w>> {
        let mut fields: Vec<Field<'w>> = Vec::new();
        let mut indices: HashMap<&str, usize> = HashMap::new();
        for item in items {
            let parameter = self.references.follow(*item);
            let Some(written) = parameter.get("name") else { continue };
            let origin = if written.source() == operation.source() {
                Some(written)
            } else {
                item.get("$ref")
            };
            let name = written.scalar_text().unwrap_or_default();
            let field = Field { name, parameter, origin: origin.unwrap_or(*item) };
            let index = *indices.entry(name).or_insert(fields.len());
            match fields.get_mut(index) {
                Some(earlier) => *earlier = field,
                None => fields.push(field),
            }
        }
        fields
    }

    fn form_medium(
        &mut self,
        fields: &[Field<'w>],
        encoding: Encoding,
        origin: Node<'w>,
    ) -> Object<'w> {
        let mut properties = Object::default();
        let mut styles = Object::default();
        for field in fields {
            self.report_invalid(field.parameter, &["required"]);
            let Serialization { mut schema, style } = self.serialization(field.parameter, encoding);
            schema.append(Object::selected(field.parameter, &["description", "x-example"]));
            schema.rename("x-example", "example");
            properties.push(field.name, field.origin, Value::Object(schema));
            styles.push_object(field.name, field.origin, style);
        }
        let mut schema = Object::single("type", origin, Value::text("object"));
        let required: Vec<Value<'w>> = fields
            .iter()
            .filter(|field| field.is_required())
            .map(|field| Value::text(field.name))
            .collect();
        if !required.is_empty() {
            schema.push("required", origin, Value::Array(required));
        }
        schema.push_object("properties", origin, properties);
        let mut medium = Object::single("schema", origin, Value::Object(schema));
        medium.push_object("encoding", origin, styles);
        medium
    }

    fn body_types(&mut self, parameter: Node<'w>, user: Node<'w>) -> Vec<&'w str> {
        let mut media_types = self.listed_types(user, "consumes");
        if media_types.is_empty() {
            media_types.push(if self.has_files(parameter) {
                "application/octet-stream"
            } else {
                JSON
            });
        }
        media_types
    }

    /// The media types of a response, if it is used at `user`. A response without a schema has a
    /// body only if an example shows one.
    fn response_types(&mut self, response: Node<'w>, user: Node<'w>) -> Vec<&'w str> {
        self.work += response.get("examples").map_or(0, Node::len);
        let of_examples: Vec<&'w str> = response
            .values_of("examples")
            .filter_map(Node::key)
            .filter(|name| name.contains('/'))
            .collect();
        let Some(schema) = response.get("schema") else { return of_examples };
        self.produced_types(schema, user, of_examples)
    }

    fn produced_types(
        &mut self,
        schema: Node<'w>,
        user: Node<'w>,
        of_examples: Vec<&'w str>,
    ) -> Vec<&'w str> {
        let candidates = [self.listed_types(user, "produces"), of_examples];
        let media_types =
            candidates.into_iter().find(|found| !found.is_empty()).unwrap_or_else(|| vec!["*/*"]);
        // `produces` covers all statuses, but the error of a download is not another archive or
        // image.
        let is_error =
            user.key().is_some_and(|status| status == "default" || status.starts_with(['4', '5']));
        let is_object_error = is_error && has_structure(self.references.follow(schema));
        if is_object_error && !media_types.iter().copied().any(is_structured) {
            vec![JSON]
        } else {
            media_types
        }
    }

    /// The closest `consumes` or `produces` around a value, or else that of the root document. An
    /// empty list counts.
    fn listed_types(&mut self, node: Node<'w>, name: &str) -> Vec<&'w str> {
        let holders = node.ancestors().chain([self.root]);
        let list = holders
            .filter_map(|holder| holder.get(name))
            .find(|list| list.is_array() || list.as_str().is_some());
        self.work += list.map_or(0, Node::len);
        list.into_iter().flat_map(texts).collect()
    }
}

impl Field<'_> {
    fn is_required(&self) -> bool {
        self.parameter.is_true("required")
    }
}

/// A media type object for the file of `user`. A copy of a schema from another file would lose its
/// positions.
fn with_schema<'w>(schema: Node<'w>, user: Node<'w>) -> Object<'w> {
    let value = if schema.source() == user.source() {
        Value::Original(schema)
    } else {
        Value::Object(Object::single("$ref", user, Value::Reference(schema)))
    };
    Object::single("schema", schema, value)
}

fn has_structure(schema: Node<'_>) -> bool {
    matches!(schema.get_str("type"), Some("object" | "array"))
        || ["properties", "allOf"].iter().any(|keyword| schema.get(keyword).is_some())
}

/// Returns `true` if this media type can represent an object or an array.
fn is_structured(media_type: &str) -> bool {
    let name = lowercase_essence(media_type);
    let ends = [
        "/json",
        "+json",
        "/xml",
        "+xml",
        "*/*",
        "application/*",
        "yaml",
        "protobuf",
        "msgpack",
        "cbor",
    ];
    ends.into_iter().any(|end| name.ends_with(end))
}
