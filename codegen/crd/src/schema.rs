//! Structural schemas: the part of OpenAPI 3.0 that Kubernetes allows.
//!
//! They have no references, and `allOf`, `anyOf`, `oneOf` and `not` only restrict values. So
//! `type`, `properties`, `additionalProperties` and `items` alone decide the Rust type.

use counterpart_diagnostic::Span;
use counterpart_document::load::{Member, Node};
use counterpart_model::{Literal, Pattern};
use counterpart_openapi::literal;

use crate::findings::Findings;
use crate::pattern;

/// Deeper values stay JSON. The compiler's recursion limit would not suffice for their types.
pub(crate) const MAX_DEPTH: usize = 32;

/// Keywords with a number, and their words in a sentence.
pub(crate) const LIMITS: [(&str, &str); 9] = [
    ("minimum", "minimum"),
    ("maximum", "maximum"),
    ("multipleOf", "`multipleOf`"),
    ("minLength", "minimum length"),
    ("maxLength", "maximum length"),
    ("minItems", "minimum number of items"),
    ("maxItems", "maximum number of items"),
    ("minProperties", "minimum number of properties"),
    ("maxProperties", "maximum number of properties"),
];

const TYPES: [&str; 6] = ["object", "array", "string", "integer", "number", "boolean"];
const CONDITIONS: [&str; 4] = ["allOf", "anyOf", "oneOf", "not"];

/// Keywords that restrict no value.
const ANNOTATIONS: [&str; 3] = ["title", "example", "externalDocs"];

/// Formats that the API server checks and `counterpart-kube` does not, without hyphens. The API
/// server ignores formats that it does not know, so these need no diagnostic.
pub(crate) const UNCHECKED_FORMATS: [&str; 5] =
    ["isbn", "isbn10", "isbn13", "creditcard", "rgbcolor"];

#[derive(Debug, Default)]
pub(crate) struct Schema {
    pub place: Option<Span>,
    pub description: String,
    /// `type`
    pub ty: Option<&'static str>,
    pub format: Option<String>,
    pub flags: Vec<Flag>,
    pub default: Option<Literal>,
    /// `enum`
    pub values: Vec<Literal>,
    pub pattern: Option<Pattern>,
    /// Keywords of [`LIMITS`].
    pub limits: Vec<(&'static str, Literal)>,
    pub required: Vec<String>,
    pub properties: Vec<(String, Schema)>,
    /// `additionalProperties`
    pub others: Option<Box<Schema>>,
    pub items: Option<Box<Schema>>,
    /// The properties that identify an item.
    pub keys: Vec<String>,
    /// Keywords of [`CONDITIONS`].
    pub conditions: Vec<(&'static str, Vec<Schema>)>,
    /// Expressions in CEL.
    pub rules: Vec<String>,
    /// Those of `rules` that have `optionalOldSelf`, and so also apply if there is no old value.
    pub rules_without_old: Vec<String>,
    /// `x-kubernetes-map-type: atomic`
    pub is_atomic: bool,
    /// The schema is below [`MAX_DEPTH`], and was not read.
    pub is_cut_off: bool,
}

/// A keyword that is `true`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Flag {
    Nullable,
    ExclusiveMinimum,
    ExclusiveMaximum,
    UniqueItems,
    IntOrString,
    PreservesUnknown,
    EmbeddedResource,
}

impl Flag {
    const ALL: [Self; 7] = [
        Self::Nullable,
        Self::ExclusiveMinimum,
        Self::ExclusiveMaximum,
        Self::UniqueItems,
        Self::IntOrString,
        Self::PreservesUnknown,
        Self::EmbeddedResource,
    ];

    pub(crate) fn keyword(self) -> &'static str {
        match self {
            Self::Nullable => "nullable",
            Self::ExclusiveMinimum => "exclusiveMinimum",
            Self::ExclusiveMaximum => "exclusiveMaximum",
            Self::UniqueItems => "uniqueItems",
            Self::IntOrString => "x-kubernetes-int-or-string",
            Self::PreservesUnknown => "x-kubernetes-preserve-unknown-fields",
            Self::EmbeddedResource => "x-kubernetes-embedded-resource",
        }
    }
}

impl Schema {
    pub(crate) fn is(&self, flag: Flag) -> bool {
        self.flags.contains(&flag)
    }

    pub(crate) fn property(&self, name: &str) -> Option<&Self> {
        self.properties.iter().find(|(own, _)| own == name).map(|(_, schema)| schema)
    }

    pub(crate) fn requires(&self, name: &str) -> bool {
        self.required.iter().any(|required| required == name)
    }

    /// Whether objects have further properties that the API server stores.
    pub(crate) fn is_open(&self) -> bool {
        self.is(Flag::PreservesUnknown) || self.is(Flag::EmbeddedResource) || self.others.is_some()
    }

    /// The schemas of properties and items.
    pub(crate) fn children(&self) -> impl Iterator<Item = &Self> {
        self.properties
            .iter()
            .map(|(_, schema)| schema)
            .chain(self.others.as_deref())
            .chain(self.items.as_deref())
    }
}

pub(crate) fn read(node: Node<'_>, findings: &mut Findings) -> Schema {
    Reader { findings, depth: 0 }.schema(node)
}

struct Reader<'f> {
    findings: &'f mut Findings,
    depth: usize,
}

impl Reader<'_> {
    fn schema(&mut self, node: Node<'_>) -> Schema {
        let mut schema = Schema { place: Some(node.place()), ..Schema::default() };
        if self.depth > MAX_DEPTH {
            let message = format!(
                "values nested more than {MAX_DEPTH} levels deep are untyped, and are not checked \
                 by generated code"
            );
            self.findings.unsupported(message, node.place());
            schema.flags.push(Flag::Nullable);
            schema.is_cut_off = true;
            return schema;
        }
        if !node.is_object() && !node.is_null() {
            self.findings
                .unsupported("a schema that is not an object accepts any value", node.place());
        }
        self.depth += 1;
        // As in Go, `null` is the same as a missing keyword.
        for member in node.members().filter(|member| !member.value.is_null()) {
            if self.keyword(member, &mut schema).is_none() {
                let message = format!(
                    "`{}` is ignored, because Kubernetes does not allow this value",
                    member.name
                );
                self.findings.unsupported(message, member.name_span);
            }
        }
        self.depth -= 1;
        schema
    }

    /// Returns `None` if the value does not suit the keyword.
    fn keyword(&mut self, member: Member<'_>, schema: &mut Schema) -> Option<()> {
        let Member { name, value, name_span } = member;
        match name {
            "description" => value.scalar_text()?.clone_into(&mut schema.description),
            "type" => schema.ty = Some(TYPES.into_iter().find(|ty| value.as_str() == Some(ty))?),
            "format" => schema.format = Some(self.format(value)?),
            "default" => schema.default = Some(literal(value)),
            "enum" => schema.values = array(value)?.map(literal).collect(),
            "pattern" => schema.pattern = self.pattern(value.scalar_text()?, name_span),
            "required" => schema.required = names(value)?,
            "properties" if value.is_object() => {
                schema.properties = value
                    .members()
                    .map(|one| (one.name.to_owned(), self.schema(one.value)))
                    .collect();
            }
            "additionalProperties" => match value.as_bool() {
                Some(is_allowed) => schema.others = is_allowed.then(|| Box::new(anything())),
                None => schema.others = Some(Box::new(self.schema(value))),
            },
            "items" if value.is_object() => schema.items = Some(Box::new(self.schema(value))),
            "properties" | "items" => return None,
            "x-kubernetes-list-type" => {
                schema.flags.extend((value.as_str()? == "set").then_some(Flag::UniqueItems));
            }
            "x-kubernetes-list-map-keys" => schema.keys = names(value)?,
            "x-kubernetes-map-type" => schema.is_atomic = value.as_str() == Some("atomic"),
            "x-kubernetes-validations" => {
                let expression = |rule: Node<'_>| rule.get("rule")?.as_str().map(str::to_owned);
                let is_without_old = |rule: &Node<'_>| {
                    rule.get("optionalOldSelf").and_then(Node::as_bool) == Some(true)
                };
                schema.rules = array(value)?.filter_map(expression).collect();
                schema.rules_without_old =
                    array(value)?.filter(is_without_old).filter_map(expression).collect();
                self.findings.unsupported(
                    "`x-kubernetes-validations` is only checked with the `cel` feature",
                    name_span,
                );
            }
            _ => return self.listed_keyword(member, schema),
        }
        Some(())
    }

    fn listed_keyword(
        &mut self,
        Member { name, value, name_span }: Member<'_>,
        schema: &mut Schema,
    ) -> Option<()> {
        if let Some(flag) = Flag::ALL.into_iter().find(|flag| flag.keyword() == name) {
            schema.flags.extend(value.as_bool()?.then_some(flag));
        } else if let Some((keyword, _)) = LIMITS.into_iter().find(|(keyword, _)| *keyword == name)
        {
            value.as_f64().filter(|limit| limit.is_finite())?;
            schema.limits.push((keyword, literal(value)));
        } else if let Some(keyword) = CONDITIONS.into_iter().find(|keyword| *keyword == name) {
            let nodes: Vec<Node<'_>> =
                if keyword == "not" { vec![value] } else { array(value)?.collect() };
            schema
                .conditions
                .push((keyword, nodes.into_iter().map(|node| self.schema(node)).collect()));
        } else if !ANNOTATIONS.contains(&name) {
            self.findings
                .unsupported(format!("`{name}` has no effect on generated code"), name_span);
        }
        Some(())
    }

    fn format(&mut self, node: Node<'_>) -> Option<String> {
        let format = node.as_str()?;
        if UNCHECKED_FORMATS.contains(&format.replace('-', "").as_str()) {
            self.findings.unsupported(
                format!("`format: {format}` is not checked by generated code"),
                node.place(),
            );
        }
        Some(format.to_owned())
    }

    fn pattern(&mut self, written: &str, place: Span) -> Option<Pattern> {
        let report = |reason| {
            self.findings.unsupported(
                format!(
                    "pattern is not checked because it is not a valid Go regular expression: \
                     {reason}"
                ),
                place,
            );
        };
        Some(Pattern {
            ecma: written.to_owned(),
            rust: pattern::translate(written).map_err(report).ok()?,
        })
    }
}

fn anything() -> Schema {
    Schema { flags: vec![Flag::Nullable], ..Schema::default() }
}

fn array(node: Node<'_>) -> Option<impl Iterator<Item = Node<'_>>> {
    node.is_array().then(|| node.items())
}

fn names(node: Node<'_>) -> Option<Vec<String>> {
    array(node)?.map(|name| name.scalar_text().map(str::to_owned)).collect()
}
