//! Finds the examples of a document that violate their schema, for `counterpart check`.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_core::formats::json_pointer::escape;
use counterpart_diagnostic::{Diagnostic, Diagnostics, Span, codes};
use counterpart_document::load::Node;
use counterpart_document::resolve::Resolver;
use counterpart_model::{
    Content, Contract, Media, Operation, Origin, Parameter, ParameterStyle, Shape, Type, Types,
};
use counterpart_openapi::node_at;
use counterpart_values::resources::percent_decoded;
use counterpart_values::{Side, Validator, Violation, json};
use serde_json::Value;

use crate::state::{typed, variant};
use crate::values::{examples_of, is_given};

/// Reports the examples of schemas, parameters and JSON bodies that their schema does not allow.
#[doc(hidden)]
#[must_use]
pub fn invalid_examples(contract: &Contract, resolver: &Resolver<'_>) -> Diagnostics {
    let mut search = Search {
        resolver,
        requests: Validator::new(&contract.types, Side::Request),
        responses: Validator::new(&contract.types, Side::Response),
        verdicts: BTreeMap::new(),
    };
    search.definitions(contract);
    for operation in contract.operations.iter().chain(&contract.webhooks.operations) {
        search.operation(operation);
    }

    let mut diagnostics = Diagnostics::default();
    for (span, mistake) in search.verdicts.into_values().flatten() {
        diagnostics.push(warning(span, mistake));
    }
    diagnostics
}

struct Search<'a, 'd> {
    resolver: &'a Resolver<'d>,
    requests: Validator<'a>,
    responses: Validator<'a>,
    /// By the position of the example. One that several types share, as through `allOf`, only has
    /// to fit one of them.
    verdicts: BTreeMap<Span, Mistakes>,
}

/// The position and the description of each mistake in an example.
type Mistakes = BTreeSet<(Span, String)>;

impl<'d> Search<'_, 'd> {
    fn definitions(&mut self, contract: &Contract) {
        for (id, definition) in contract.types.iter() {
            self.schema(self.node(&definition.origin), &Type::Named(id));

            for member in definition.members() {
                self.schema(self.node(&member.origin), &member.ty);
            }
        }
    }

    fn operation(&mut self, operation: &Operation) {
        for parameter in &operation.parameters {
            self.parameter(parameter);
        }
        if let Some(body) = &operation.body {
            self.bodies(&body.origin, &body.media, Side::Request);
        }

        for response in &operation.responses {
            self.bodies(&response.origin, &response.media, Side::Response);
        }
        for case in &operation.errors {
            self.bodies(&case.origin, case.kind.media(), Side::Response);
        }
    }

    fn parameter(&mut self, parameter: &Parameter) {
        let Some(holder) = self.node(&parameter.origin) else { return };
        for example in self.examples(holder) {
            let text = example.as_str().filter(|_| example.key() != Some("dataValue"));
            if text.is_some_and(|text| self.is_serialized(parameter, text)) {
                self.verdicts.insert(example.place(), Mistakes::new());
            } else {
                self.judge(example, &parameter.ty, &[Side::Request]);
            }
        }
        self.schema(holder.get("schema"), &parameter.ty);
    }

    /// Whether a text may be a valid value as a request has it, such as `1,2` or `limit=5`.
    /// OpenAPI asks for that form in the examples of parameters.
    fn is_serialized(&self, parameter: &Parameter, text: &str) -> bool {
        let types = self.requests.types();
        let has_parts = |ty: &Type| {
            matches!(ty, Type::Array(_) | Type::Tuple(_) | Type::Map(_))
                || types.properties_of(ty).next().is_some()
        };
        if types.values_at(&parameter.ty, &[]).into_iter().any(has_parts) {
            return true;
        }

        let value = match parameter.style {
            ParameterStyle::Label { .. } | ParameterStyle::Matrix { .. } => {
                text.trim_start_matches(['.', ';'])
            }
            _ => text,
        };
        let value = value.trim_prefix(&format!("{}=", parameter.name.wire));
        typed(&self.requests, &parameter.ty, &percent_decoded(value)).is_some()
    }

    /// Examples of other notations than JSON are usually a string with the whole body.
    fn bodies(&mut self, message: &Origin, all: &[Media], side: Side) {
        let content = self.node(message).and_then(|message| message.get("content"));
        for media in all {
            let holder = content.and_then(|content| content.get(&media.media_type));
            let (Content::Json(ty), Some(holder)) = (&media.content, holder) else { continue };

            for example in self.examples(holder) {
                self.judge(example, ty, &[side]);
            }
            self.schema(holder.get("schema"), ty);
        }
    }

    /// The examples of a parameter or a media type. A `serializedValue` has no schema.
    fn examples(&self, holder: Node<'d>) -> Vec<Node<'d>> {
        let values = examples_of(self.resolver, holder).into_iter().map(|example| example.value);
        values.filter(|value| value.key() != Some("serializedValue")).collect()
    }

    /// The example of a schema may show a request or a response.
    fn schema(&mut self, schema: Option<Node<'d>>, ty: &Type) {
        let Some(schema) = schema else { return };
        let listed = schema.items_of("examples");

        // The model allows `null` where a definition is used, and not in the definition.
        for example in schema.get("example").into_iter().chain(listed) {
            if !example.is_null() && is_given(example) {
                self.judge(example, ty, &[Side::Request, Side::Response]);
            }
        }
    }

    /// An example is meant for the side on which it has the fewest mistakes.
    fn judge(&mut self, example: Node<'d>, ty: &Type, sides: &[Side]) {
        let Some(value) = json::constant(&counterpart_openapi::literal(example)) else { return };

        for side in sides {
            let validator = match side {
                Side::Request => &self.requests,
                Side::Response => &self.responses,
            };
            let found = mistakes(validator, ty, (example, &value), "");
            let known = self.verdicts.get(&example.place());
            if known.is_none_or(|known| found.len() < known.len()) {
                self.verdicts.insert(example.place(), found);
            }
        }
    }

    fn node(&self, origin: &Origin) -> Option<Node<'d>> {
        node_at(self.resolver.workspace(), origin)
    }
}

/// The validator stops at its first violation, so each part of an invalid value is checked again.
/// `above` is the pointer to the value in its example.
fn mistakes(
    validator: &Validator<'_>,
    ty: &Type,
    (node, value): (Node<'_>, &Value),
    above: &str,
) -> Mistakes {
    let violation = validator.check(ty, value).err().filter(|one| !one.is_limit());
    let Some(Violation { pointer, message }) = violation else { return Mistakes::new() };
    let part = node.at(&pointer).unwrap_or(node);
    let mut found = Mistakes::from([match format!("{above}{pointer}").as_str() {
        "" => (part.place(), format!("it {message}")),
        pointer if part.is_empty() => (part.span(), format!("`{pointer}` {message}")),
        pointer => (part.place(), format!("`{pointer}` {message}")),
    }]);

    // If the value as a whole has the wrong type, its parts have none.
    let (ty, _) = variant(validator, ty, value);
    if matches!(ty, Type::Array(_) | Type::Tuple(_)) != value.is_array() {
        return found;
    }

    let items = value.as_array().into_iter().flatten().enumerate();
    let items = items.map(|(index, item)| (index.to_string(), item));
    let properties = value.as_object().into_iter().flatten();
    for (step, part) in items.chain(properties.map(|(name, part)| (name.clone(), part))) {
        let pointer = format!("/{}", escape(&step));
        if let Some((ty, node)) = part_type(validator.types(), ty, &step).zip(node.at(&pointer)) {
            found.extend(mistakes(validator, ty, (node, part), &format!("{above}{pointer}")));
        }
    }
    found
}

/// The type of the item with this index, or of the property with this name.
fn part_type<'t>(types: &'t Types, ty: &'t Type, step: &str) -> Option<&'t Type> {
    match (ty, types.definition_of(ty).map(|definition| &definition.shape)) {
        (Type::Array(array), _) => Some(&array.items),
        (Type::Tuple(tuple), _) => {
            tuple.prefix.get(step.parse::<usize>().ok()?).or(tuple.rest.as_ref())
        }
        (Type::Map(map), _) => Some(&map.values),
        (_, Some(Shape::Object(object))) => {
            let member = object.member(step);
            // Constants and properties that match a pattern are not additional.
            let is_additional = object.patterns.is_empty() && object.pin(step).is_none();
            member
                .map(|member| &member.ty)
                .or(object.additional.kept_values().filter(|_| is_additional))
        }
        _ => None,
    }
}

fn warning(place: Span, mistake: String) -> Diagnostic {
    Diagnostic::warning(codes::lint::INVALID_EXAMPLE, "example doesn't match its schema")
        .at(place, mistake)
        .help("fix the example or the schema")
}
