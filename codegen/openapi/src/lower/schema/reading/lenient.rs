//! Schemas that are read as their authors mean them, and not by the letter.

use super::facts::{All, Facts};
use super::type_set::TypeSet;
use crate::lower::schema::SchemaReader;
use crate::lower::schema::shapes::members::FoundProperty;
use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use counterpart_document::load::Node;
use counterpart_document::resolve::{Position, Resolver};

/// The lists in `components` whose entries contain a schema.
const HOLDERS: [&str; 4] = ["responses", "requestBodies", "parameters", "headers"];

/// More of these in a row count as a circle.
const MOST_HOLDERS: usize = 16;

impl<'a> SchemaReader<'a> {
    /// The schema that a reference means. Some documents refer to a response, where they mean the
    /// schema of its body.
    pub(crate) fn meant_schema(&mut self, reference: Node<'a>, target: Node<'a>) -> Node<'a> {
        let Some(inner) = held_schema(target).filter(|inner| self.ends_in_schema(*inner)) else {
            return target;
        };

        let is_followed = !self.has_plain_types;
        let name = target.key().unwrap_or_default();
        let is_swagger = self.resolver.workspace().is_converted();
        let code = codes::lower::SCHEMA_HOLDER;
        self.report.push_grouped(reference, &target.pointer(), code, || {
            let list = written_list(target, is_swagger);
            let message = format!("expected a schema, found a reference to `{name}` in `{list}`");
            let fix = right_reference(reference, target, inner, is_swagger).map_or_else(
                || "inline the parameter's type".to_owned(),
                |right| format!("refer to `{right}`"),
            );
            let label = if is_followed {
                "the target's schema is used instead"
            } else {
                "any value is accepted"
            };
            (Diagnostic::warning(code, message).help(fix), label)
        });
        if is_followed { inner } else { target }
    }

    /// Returns false if holders refer to each other without end, which the resolver cannot see.
    fn ends_in_schema(&self, schema: Node<'a>) -> bool {
        // A resolver reports a broken reference only once, which has to be when it is lowered.
        let resolver = Resolver::new(self.resolver.workspace(), self.version);
        let next = |schema: &Node<'a>| {
            let ignored = &mut Diagnostics::default();
            held_schema(resolver.follow(*schema, Position::Schema, ignored)?.node)
        };
        std::iter::successors(Some(schema), next).nth(MOST_HOLDERS).is_none()
    }

    /// The schemas of a property for a tolerant client, if they contradict each other in its type.
    /// The client would otherwise drop the property, and report success.
    ///
    /// An envelope often has `data: { type: object }` for any value, which `allOf` then narrows. If
    /// the other schemas contradict each other too, any value is kept.
    pub(crate) fn reconciled(&mut self, found: &FoundProperty<'a>) -> Option<All<'a>> {
        if !self.reconciles_properties || found.all.len() < 2 || self.have_common_type(&found.all) {
            return None;
        }
        let mut kept = found.all.clone();
        kept.retain(|node| Some(*node) != found.forbidden_by);
        if kept.iter().any(|node| self.facts(*node).types.is_empty()) {
            // The document forbids the property on purpose.
            return None;
        }

        if !self.have_common_type(&kept) {
            kept.retain(|node| !is_bare_object(&self.facts(*node)));
        }
        Some(if self.have_common_type(&kept) { kept } else { All::new() })
    }

    fn have_common_type(&mut self, all: &All<'a>) -> bool {
        let types = all.iter().map(|node| self.facts(*node).types);
        !types.fold(TypeSet::ALL, TypeSet::both).is_empty()
    }

    /// Reports a decimal for which a progenitor-style client has `f64`.
    pub(crate) fn report_rounded_decimal(&mut self, node: Node<'a>, format: &str) {
        let code = codes::lower::ROUNDED_DECIMAL;
        self.report.push_grouped(node, format, code, || {
            let name = owner_name(node).map_or("a number".to_owned(), |name| format!("`{name}`"));
            let message = format!("{name} has `format: {format}`, but is rounded to `f64`");
            let help = "to keep all digits, generate Counterpart's native client";
            (
                Diagnostic::unsupported(code, message).help(help),
                "only 15 digits of precision are guaranteed",
            )
        });
    }
}

/// The component that a schema is in, if [`SchemaReader::meant_schema`] can lead to it.
pub(crate) fn holder_of(schema: Node<'_>) -> Option<Node<'_>> {
    let mut outer = schema.ancestors().skip(1).take(3);
    outer.find(|holder| held_schema(*holder) == Some(schema))
}

/// The schema in a response, request body, parameter or header of `components`. Of several media
/// types, JSON counts.
fn held_schema(holder: Node<'_>) -> Option<Node<'_>> {
    let list = holder.parent()?;
    let is_component = list.parent()?.key() == Some("components");
    if !is_component || !HOLDERS.contains(&list.key()?) {
        return None;
    }
    let Some(content) = holder.get("content") else { return holder.get("schema") };
    let json = content.members().find(|media| media.name.contains("json"));
    json.or_else(|| content.members().next())?.value.get("schema")
}

/// The name of the list around a holder, before a conversion from Swagger 2.0.
fn written_list(holder: Node<'_>, is_swagger: bool) -> &str {
    match holder.parent().and_then(Node::key).unwrap_or_default() {
        "requestBodies" if is_swagger => "parameters",
        list => list,
    }
}

/// The reference to the schema `inner` of a holder, for the place and the language of the wrong
/// one. In Swagger 2.0, only the parameter for the body has a schema.
fn right_reference(
    wrong: Node<'_>,
    holder: Node<'_>,
    inner: Node<'_>,
    is_swagger: bool,
) -> Option<String> {
    let file = wrong.get_str("$ref").and_then(|text| text.split('#').next());
    let file = file.unwrap_or_default();
    if is_swagger {
        let pointer = holder.pointer();
        let name = pointer.rsplit('/').next()?;
        let has_schema = holder.get("content").is_some();
        return has_schema.then(|| format!("{file}#/{}/{name}/schema", written_list(holder, true)));
    }

    let own = inner.get_str("$ref").filter(|_| file.is_empty());
    Some(own.map_or_else(|| format!("{file}#{}", inner.pointer()), str::to_owned))
}

fn is_bare_object(facts: &Facts<'_>) -> bool {
    facts.types.without(TypeSet::NULL) == TypeSet::OBJECT && facts.is_plain()
}

/// The name of the nearest property, parameter or named schema around a keyword.
fn owner_name(keyword: Node<'_>) -> Option<&str> {
    keyword.ancestors().skip(1).find_map(|node| {
        let is_listed = matches!(node.parent()?.key(), Some("properties" | "schemas" | "$defs"));
        if is_listed { node.key() } else { node.get("in").and(node.get("name"))?.as_str() }
    })
}
