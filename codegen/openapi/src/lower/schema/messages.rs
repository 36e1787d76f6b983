//! Messages about schemas.

use super::reading::facts::Facts;
use super::reading::keywords::Keyword;
use super::reading::type_set::TypeSet;
use super::reading::values::quoted;
use super::{SchemaReader, slips};
use crate::lower::pattern::Failure;
use counterpart_diagnostic::codes::lint;
use counterpart_diagnostic::{
    Diagnostic, ErrorFor, LossKind, Target, codes::lower as codes, is_spelling_of,
};
use counterpart_document::load::{Node, Version};
use counterpart_model::Literal;

/// A server that ignored these keywords would store a caller's value, or send a secret.
const ONE_WAY: [Keyword; 2] = [Keyword::ReadOnly, Keyword::WriteOnly];

impl<'a> SchemaReader<'a> {
    /// Reports once that generated code lacks something of the schema around a value.
    pub(super) fn report_loss(&mut self, kind: LossKind, node: Node<'a>, diagnostic: Diagnostic) {
        self.mark_loss(kind, node, &diagnostic);
        self.report.push_once(node, diagnostic);
    }

    /// Marks the schema around a value as a loss, whose diagnostic is reported separately.
    pub(super) fn mark_loss(&mut self, kind: LossKind, node: Node<'a>, cause: &Diagnostic) {
        let name = self.resolver.workspace().name_of(node);
        self.report.diagnostics().mark_loss(kind, name, Some(cause.clone()));
    }

    pub(super) fn report_not_a_schema(&mut self, node: Node<'a>) {
        self.report.untyped.insert(node.identity());
        if self.schemas_reference() == Some(node) {
            return self.report_schemas_reference(node);
        }
        let message = format!("expected a schema, found {}", node.described());
        self.report.push_once(
            node,
            Diagnostic::unsupported(codes::NOT_A_SCHEMA, message)
                .at(node.place(), "not a schema")
                .help(
                    "use an object with keywords such as `type: string`, or `{}` to accept any \
                     value",
                ),
        );
    }

    pub(super) fn report_reference_for_properties(&mut self, properties: Node<'a>) {
        self.report.push_grouped(properties, "$ref", codes::PROPERTIES, || {
            let message = "`properties` is a reference; using the properties it points to";
            let help = "use `allOf` to reference a schema with these properties";
            (
                Diagnostic::warning(codes::PROPERTIES, message).help(help),
                "OpenAPI does not allow a reference here",
            )
        });
    }

    /// The value of `$ref`, if `components.schemas` is a reference.
    pub(super) fn schemas_reference(&self) -> Option<Node<'a>> {
        self.root.at("/components/schemas")?.get("$ref").filter(|value| value.as_str().is_some())
    }

    pub(super) fn report_schemas_reference(&mut self, reference: Node<'a>) {
        let message = "`components.schemas` is a reference, but OpenAPI only allows references \
                       for individual schemas";
        let target = reference.as_str().unwrap_or_default();
        self.report.push_once(
            reference,
            Diagnostic::warning(codes::SCHEMAS_REFERENCE, message)
                .at(reference.place(), "ignored")
                .help(format!(
                    "copy the entries of `{target}` here, as in `Pet: {{ $ref: pet.yaml }}`"
                )),
        );
    }

    pub(super) fn report_mistyped(&mut self, value: Node<'a>, keyword: Keyword, wanted: &str) {
        let name = keyword.name();
        let message = format!("`{name}` expects {wanted}, found {}", value.described());
        let help = match (limit_of(keyword), value.as_number()) {
            // Earlier drafts of JSON Schema wrote tuples this way.
            _ if keyword == Keyword::Items && value.is_array() => {
                "for a tuple, use `prefixItems` from OpenAPI 3.1; otherwise, use a single schema"
                    .to_owned()
            }
            // These two are the forms of the other version of OpenAPI.
            (Some(limit), Some(number)) if self.version == Version::V3_0 => {
                format!("use `{limit}: {number}` with `{name}: true`")
            }
            (Some(limit), None) if value.as_bool() == Some(true) => {
                format!("move the value of `{limit}` here, and remove `{limit}`")
            }
            _ if keyword == Keyword::Required && value.as_bool() == Some(true) => {
                "list the property's name in its object's `required` instead".to_owned()
            }
            _ => format!("use {wanted}, or remove `{name}`"),
        };
        let diagnostic = Diagnostic::unsupported(codes::MISTYPED_KEYWORD, message);
        let diagnostic = if ONE_WAY.contains(&keyword) {
            diagnostic.at(value.place(), "not enforced").help(help).error_for(ErrorFor::Servers)
        } else if slips::is_restriction(keyword, value) {
            let actions = slips::retyped(self.resolver.workspace(), keyword, value);
            diagnostic.at(value.place(), "ignored").help_with_actions(&help, &actions)
        } else {
            diagnostic.at(value.place(), "ignored").help(help).harmless()
        };
        self.report.push_once(value, diagnostic);
    }

    /// Reports `exclusiveMinimum: true` in a schema without `minimum`, and the same for `maximum`.
    pub(super) fn report_flag_without_limit(
        &mut self,
        schema: Node<'a>,
        keyword: Keyword,
        flag: Node<'a>,
    ) {
        let Some(limit) = limit_of(keyword) else { return };
        if flag.as_bool() != Some(true) || schema.get(limit).is_some() {
            return;
        }

        let name = keyword.name();
        self.report.push_grouped(flag, name, codes::FLAG_WITHOUT_LIMIT, || {
            let message = format!("`{name}` has no effect without `{limit}`");
            let help = format!("set `{limit}` to the exclusive bound");
            (
                Diagnostic::warning(codes::FLAG_WITHOUT_LIMIT, message).help(help),
                "doesn't set a limit",
            )
        });
    }

    /// Reports a malformed or misspelled `readOnly` or `writeOnly` next to a `$ref`, where OpenAPI
    /// 3.0 has no other keywords to read.
    pub(super) fn report_one_way_mistakes(&mut self, reference: Node<'a>) {
        for member in reference.members() {
            let keyword = Keyword::named(member.name).filter(|one| ONE_WAY.contains(one));
            if let Some(keyword) = keyword {
                let is_flag = member.value.as_bool().is_some();
                self.expect(member.value, keyword, is_flag, "`true` or `false`");
            } else if intended_one_way(member.name, member.value).is_some() {
                self.report_unknown_keyword(member.name, member.value);
            }
        }
    }

    /// Reports the unknown keywords that were meant as restrictions, in a schema that's skipped
    /// because it has no other.
    pub(super) fn report_lost_restrictions(&mut self, schema: Node<'a>) {
        for member in schema.members() {
            let meant = slips::intended_keyword(member.name);
            if meant.is_some_and(|meant| slips::is_restriction(meant, member.value)) {
                self.report_unknown_keyword(member.name, member.value);
            }
        }
    }

    pub(super) fn report_unknown_keyword(&mut self, name: &str, value: Node<'a>) {
        if name.starts_with("x-") {
            return;
        }
        let of = match self.version {
            Version::V3_0 => "OpenAPI 3.0",
            Version::V3_1 => "OpenAPI 3.1",
        };
        let one_way = intended_one_way(name, value);
        let meant = one_way.or_else(|| slips::intended_keyword(name));
        let help = match meant.map(Keyword::name) {
            Some("const") if name == "const" => {
                "use an `enum` with one value, or OpenAPI 3.1".into()
            }
            Some(meant) if meant == name => "use OpenAPI 3.1, or remove the keyword".to_owned(),
            Some(meant) => {
                format!("did you mean `{meant}`? If not, remove it, or rename it to `x-{name}`")
            }
            None => format!("remove it, or rename it to `x-{name}` if another tool needs it"),
        };
        let message = format!("`{name}` is not a keyword in {of}");
        let diagnostic = Diagnostic::unsupported(codes::UNKNOWN_KEYWORD, message);

        // These aren't grouped, since each has its own actions.
        if let Some(meant) = meant.filter(|meant| slips::is_restriction(*meant, value)) {
            let actions = slips::respelled(self.resolver, meant, value);
            let diagnostic = diagnostic.help_with_actions(&help, &actions).unless_invisible(name);
            return self.report.push_once(value, diagnostic.at(value.place(), "ignored"));
        }

        let diagnostic = diagnostic.help(help).unless_invisible(name);
        let subject = if one_way.is_some() { &format!("{name}: true") } else { name };
        self.report.push_grouped(value, subject, codes::UNKNOWN_KEYWORD, || match one_way {
            Some(_) => (diagnostic.error_for(ErrorFor::Servers), "not enforced"),
            None => (diagnostic.harmless(), "ignored"),
        });
    }

    pub(super) fn report_unknown_type(&mut self, name: Node<'a>) {
        let text = name.scalar_text();
        let is_unquoted_null = name.is_null() && self.version != Version::V3_0;
        let message = match text {
            Some(_) if is_unquoted_null => {
                "`type` expects the string `'null'`, found a null value".to_owned()
            }
            Some(text) => format!("unknown type `{text}`"),
            None => format!("`type` expects a string, found {}", name.described()),
        };
        let help = match text.unwrap_or_default() {
            _ if is_unquoted_null => "quote it, as in `type: [string, 'null']`",
            _ if name.is_array() => "use `anyOf`, or OpenAPI 3.1, which allows several types",
            "null" => "add `nullable: true` to another type instead",
            "file" => "use `type: string` with `format: binary`",
            "int" => "use `integer`",
            "float" | "double" => "use `number`, and move this value to `format`",
            "date" | "datetime" | "date-time" | "uuid" => {
                "use `type: string` with the corresponding `format`"
            }
            "any" => "remove `type` to accept any value",
            _ => "use one of `string`, `number`, `integer`, `boolean`, `array`, `object`",
        };
        let diagnostic = Diagnostic::unsupported(codes::UNKNOWN_TYPE, message)
            .at(name.place(), "not a valid type in this OpenAPI version")
            .help_with_actions(help, &slips::valid_type(self.resolver.workspace(), name))
            .unless_invisible(text.unwrap_or_default());
        let is_lost = slips::is_lost_type(name);
        self.report.push_once(name, if is_lost { diagnostic } else { diagnostic.harmless() });
    }

    pub(super) fn report_nullable(&mut self, value: Node<'a>) {
        self.report.push_grouped(value, "nullable", codes::NULLABLE, || {
            let diagnostic =
                Diagnostic::warning(codes::NULLABLE, "`nullable` does not exist in OpenAPI 3.1");
            (
                diagnostic.help("use `type: [string, 'null']`, or add `type: 'null'` to the union"),
                "interpreted as in OpenAPI 3.0",
            )
        });
    }

    /// Reports `nullable: true` in a part of `allOf` if another part excludes `null`.
    pub(super) fn report_excluded_null(&mut self, part: Node<'a>) {
        let Some(value) = part.get("nullable") else { return };
        let message = "`nullable` has no effect because another schema in `allOf` excludes `null`";
        self.report.push_grouped(value, message, codes::INEFFECTIVE_KEYWORD, || {
            let help = "add `nullable: true` next to `allOf`";
            (Diagnostic::warning(codes::INEFFECTIVE_KEYWORD, message).help(help), "ignored")
        });
    }

    /// Reports formats of types that have none.
    pub(super) fn report_formats(&mut self, facts: &Facts<'a>, kind: TypeSet) {
        for node in &facts.formats {
            self.report_unknown_format(
                *node,
                node.as_str().unwrap_or_default(),
                &format!("for {}s", kind.name()),
            );
        }
    }

    pub(super) fn report_unsupported(&mut self, keyword: Keyword, value: Node<'a>) {
        self.report.push_grouped(value, keyword.name(), codes::UNSUPPORTED_KEYWORD, || {
            let message = format!("`{}` is not supported here", keyword.name());
            (Diagnostic::unsupported(codes::UNSUPPORTED_KEYWORD, message), "ignored")
        });
    }

    pub(super) fn report_unknown_encoding(&mut self, value: Node<'a>, encoding: &str) {
        self.report.push_grouped(value, encoding, codes::UNKNOWN_ENCODING, || {
            let message = format!("`contentEncoding: {encoding}` is not decoded");
            (
                Diagnostic::unsupported(codes::UNKNOWN_ENCODING, message)
                    .help("use `base64`, or decode the string in your handler"),
                "passed through unchanged",
            )
        });
    }

    /// Reports the `format` of a schema that has no `type`, and so accepts any JSON value.
    pub(super) fn report_untyped_format(&mut self, node: Node<'a>, format: &str) {
        let ty = match format {
            "float" | "double" | "decimal" => Some("number"),
            _ => super::shapes::limits::range_of(format).map(|_| "integer"),
        };
        let Some(ty) = ty.filter(|_| self.is_client_only) else {
            return self.report_unknown_format(node, format, "without a `type`");
        };

        // A document with this habit has it in every number.
        let others = "!@.type && !@['$ref'] && !@.allOf && !@.anyOf && !@.oneOf";
        let all = Target::new(&format!("..[?@.format == '{format}' && {others}]"));
        let action = all.update(&format!("{{ type: {ty} }}"));
        let action = (node.source() == self.root.source()).then_some(action);
        let message = format!("`format: {format}` has no `type`, so the number becomes `Json`");
        let warning = Diagnostic::warning(lint::UNTYPED_NUMBER, message)
            .at(node.place(), "this schema accepts any value")
            .help_with_actions("add `type: integer` or `type: number`", action.as_slice());
        self.report.note_unenforced(node, codes::UNKNOWN_FORMAT);
        self.report_loss(LossKind::Number, node, warning);
    }

    pub(super) fn report_unknown_format(&mut self, node: Node<'a>, format: &str, of: &str) {
        if self.is_tolerant_client {
            return self.report.note_unenforced(node, codes::UNKNOWN_FORMAT);
        }
        self.report.push_grouped(node, &format!("{format} {of}"), codes::UNKNOWN_FORMAT, || {
            let message = format!("`format: {format}` is not enforced {of}");
            let help = if of == "for strings" && super::shapes::limits::is_decimal(format) {
                format!(
                    "to parse the value, map `{format}` to a type such as `rust_decimal::Decimal` \
                     with `[formats]` in `counterpart.toml` or `Build::format_type`"
                )
            } else {
                "to restrict the value, use other keywords such as `pattern`".to_owned()
            };
            let diagnostic = Diagnostic::unsupported(codes::UNKNOWN_FORMAT, message).help(help);
            (diagnostic.unless_invisible(format), "this keyword has no effect")
        });
    }

    pub(super) fn report_pattern(&mut self, node: Node<'a>, ecma: &str, failure: &Failure) {
        let diagnostic = failure.diagnostic(ecma);
        if self.is_tolerant_client {
            return self.report.note_unenforced(node, diagnostic.code);
        }
        self.report.push_grouped(node, ecma, diagnostic.code, || (diagnostic, "not enforced"));
    }

    /// Reports a limit because of which a schema accepts any JSON value.
    pub(super) fn report_untyped(&mut self, place: Node<'a>, message: &str) {
        self.report.untyped.insert(place.identity());
        self.report_limit(place, message);
    }

    /// Reports a limit because of which restrictions are not enforced.
    pub(super) fn report_bound(&mut self, place: Node<'a>, message: &str) {
        self.report.unchecked.insert(place.identity());
        self.report_limit(place, message);
    }

    fn report_limit(&mut self, place: Node<'a>, message: &str) {
        self.report.push_grouped(place, message, codes::BOUND, || {
            let help = "move schemas to `components` and refer to them with `$ref`";
            let diagnostic = Diagnostic::unsupported(codes::BOUND, message).help(help);
            (diagnostic, "limit exceeded here")
        });
    }

    pub(super) fn report_circle(&mut self, node: Node<'a>) {
        self.report.untyped.insert(node.identity());
        self.report.push_once(
            node,
            Diagnostic::warning(codes::CIRCLE, "schema refers only to itself")
                .at(node.place(), "this reference is ignored")
                .help("remove the reference, or move it into a property or an array"),
        );
    }

    pub(super) fn report_conflict(&mut self, node: Node<'a>, other: Option<Node<'a>>) {
        let mut diagnostic = Diagnostic::warning(
            codes::CONFLICT,
            "schemas contradict each other, so no value is valid",
        )
        .at(node.place(), "this schema");
        if let Some(other) = other {
            diagnostic = diagnostic.at(other.place(), "contradicts this one");
        }
        self.report_loss(
            LossKind::Type,
            node,
            diagnostic.help(
                "relax one of the schemas, or use `anyOf` if values only need to match one of them",
            ),
        );
    }

    /// Reports a valid value that the type in a progenitor-style client can't represent.
    pub(super) fn report_lost_value(&mut self, place: Node<'a>, value: &Literal) {
        let value = quoted(value);
        self.report.push_grouped(place, &value, codes::LOST_VALUE, || {
            let message = format!(
                "{value} is valid, but generated code rejects it because the Rust type cannot \
                 represent it"
            );
            let help = "list the value in exactly one of the union's schemas";
            (Diagnostic::warning(codes::LOST_VALUE, message).help(help), "allows this value")
        });
    }

    pub(super) fn report_empty_union(&mut self, variants: Node<'a>, keyword: Keyword) {
        self.report_loss(
            LossKind::Type,
            variants,
            Diagnostic::warning(
                codes::EMPTY_UNION,
                format!("`{}` is empty, so no value is valid", keyword.name()),
            )
            .at(variants.place(), "no schemas")
            .help("add schemas, or remove the keyword"),
        );
    }
}

/// The keyword that this one makes exclusive in OpenAPI 3.0.
pub(super) fn limit_of(keyword: Keyword) -> Option<&'static str> {
    match keyword {
        Keyword::ExclusiveMinimum => Some("minimum"),
        Keyword::ExclusiveMaximum => Some("maximum"),
        _ => None,
    }
}

/// Returns the keyword that `readonly: true`, `write_only: true` or the like is meant to set.
fn intended_one_way(name: &str, value: Node<'_>) -> Option<Keyword> {
    let is_set = value.as_bool() == Some(true) || value.as_str() == Some("true");
    if !is_set || name.starts_with("x-") {
        return None;
    }
    ONE_WAY.into_iter().find(|keyword| is_spelling_of(name, keyword.name()))
}
