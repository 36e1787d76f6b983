//! Parameters.

use std::iter;

use counterpart_core::media_type::is_token;
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_model::{
    Format, Literal, Object, Operation, Parameter, ParameterStyle, Place as In, Presence, Shape,
    Type,
};
use openapiv3::{
    HeaderStyle, ParameterData, ParameterSchemaOrContent, PathStyle, QueryStyle, ReferenceOr,
    Schema, StringType,
};

use super::make;
use super::schemas::{Place, Resolved, Schemas, UnsupportedType};
use super::spelling::{distinct, pascal, snake};

/// Names that progenitor's generated methods use for their own variables and functions.
const USED: &[&str] = &["body_map", "encode_path", "header_map", "new", "send"];

impl<'a> Schemas<'a> {
    /// Every parameter that progenitor can write; `None` if it cannot write a required one, in
    /// which case the operation is skipped.
    pub(super) fn parameters(
        &mut self,
        operation: &'a Operation,
    ) -> Option<Vec<ReferenceOr<openapiv3::Parameter>>> {
        let mut all = Some(Vec::new());
        let mut names = Vec::new();
        for parameter in &operation.parameters {
            match self.parameter(operation, parameter) {
                Ok(lowered) => {
                    names.push(parameter.name.wire.as_str());
                    all.iter_mut().for_each(|all| all.push(ReferenceOr::Item(lowered.clone())));
                }
                Err(left_out) => {
                    self.diagnostics.push(left_out.diagnostic(operation, parameter));
                    if parameter.presence == Presence::Required {
                        all = None;
                    }
                }
            }
        }
        if self.names_clash(operation, &names) { None } else { all }
    }

    fn names_clash(&mut self, operation: &Operation, names: &[&str]) -> bool {
        let body = operation.body.as_ref().map(|_| "body".to_owned());
        let spelled = names.iter().map(|wire| snake(wire));
        let used = spelled.clone().find(|name| USED.contains(&name.as_str()));
        if used.is_none() && distinct(spelled.chain(body)) {
            return false;
        }
        let message = format!(
            "two parameters of `{}` map to the same name in progenitor's client",
            operation.names.wire
        );
        let label = used.map_or_else(
            || "conflicting parameter names".to_owned(),
            |name| format!("`{name}` is used by the client"),
        );
        self.skipped(codes::progenitor::PARAMETER_NAME, message, &operation.origin, &label);
        true
    }

    fn parameter(
        &mut self,
        operation: &Operation,
        parameter: &'a Parameter,
    ) -> Result<openapiv3::Parameter, LeftOut> {
        let name = pascal(&format!("{}-{}", operation.names.wire, parameter.name.wire));
        let place = Place { name, origin: &parameter.origin, sent: true };
        let schema = match parameter.place {
            In::Cookie => return Err(LeftOut::Cookie),
            In::Query => self.query(parameter, &place)?,
            In::Path | In::Header => self.simple(parameter, &place)?,
        };
        let data = ParameterData {
            name: parameter.name.wire.clone(),
            description: make::prose(&parameter.docs),
            required: parameter.place == In::Path || parameter.presence == Presence::Required,
            deprecated: parameter.deprecated.then_some(true),
            format: ParameterSchemaOrContent::Schema(schema),
            example: None,
            examples: iter::empty().collect(),
            explode: None,
            extensions: iter::empty().collect(),
        };
        Ok(self.placed(parameter, data, &place))
    }

    fn placed(
        &mut self,
        parameter: &Parameter,
        parameter_data: ParameterData,
        place: &Place<'_>,
    ) -> openapiv3::Parameter {
        match parameter.place {
            In::Path => openapiv3::Parameter::Path { parameter_data, style: PathStyle::Simple },
            In::Header => {
                openapiv3::Parameter::Header { parameter_data, style: HeaderStyle::Simple }
            }
            In::Query | In::Cookie => {
                if parameter.allow_reserved {
                    let message = format!(
                        "progenitor percent-encodes reserved characters in `{}`",
                        parameter.name.wire
                    );
                    self.unsupported(
                        codes::progenitor::RESERVED,
                        message,
                        place.origin,
                        "`allowReserved` is set here",
                    );
                }
                let style = QueryStyle::Form;
                let allow_empty_value = parameter.allow_empty.then_some(true);
                let allow_reserved = parameter.allow_reserved;
                openapiv3::Parameter::Query {
                    parameter_data,
                    allow_reserved,
                    style,
                    allow_empty_value,
                }
            }
        }
    }

    /// A single value in a path or a header. progenitor writes it with `Display`.
    fn simple(
        &mut self,
        parameter: &'a Parameter,
        place: &Place<'a>,
    ) -> Result<ReferenceOr<Schema>, LeftOut> {
        let ParameterStyle::Simple { .. } = parameter.style else {
            return Err(LeftOut::Style(word(&parameter.style)));
        };
        let wire = parameter.name.wire.as_str();
        if parameter.place == In::Header
            && (!is_token(wire) || wire.eq_ignore_ascii_case("api-version"))
        {
            return Err(LeftOut::Style("unsupported header name"));
        }
        let ty = not_null(&parameter.ty);
        match self.scalar(ty) {
            None => Err(LeftOut::Style("multiple values")),
            // `Display` of the type for `date-time` is not what RFC 3339 says, so it stays a
            // string.
            Some(Scalar::DateTime) => {
                Ok(make::typed(openapiv3::Type::String(StringType::default())))
            }
            Some(Scalar::Plain) => self.schema(ty, place).map_err(LeftOut::Type),
        }
    }

    fn query(
        &mut self,
        parameter: &'a Parameter,
        place: &Place<'a>,
    ) -> Result<ReferenceOr<Schema>, LeftOut> {
        let ParameterStyle::Form { explode } = parameter.style else {
            return Err(LeftOut::Style(word(&parameter.style)));
        };
        let ty = not_null(&parameter.ty);
        if self.scalar(ty).is_some() {
            return self.schema(ty, place).map_err(LeftOut::Type);
        }
        if !explode {
            return Err(LeftOut::Style("`explode: false`"));
        }
        match self.resolved(ty) {
            Resolved::Type(Type::Array(array)) if self.scalar(&array.items).is_some() => {
                // Without a greatest number of items: an array of one length is written in another
                // way than a list.
                self.list(array, place).map_err(LeftOut::Type)
            }
            Resolved::Type(Type::Map(map)) if self.scalar(&map.values).is_some() => {
                self.schema(ty, place).map_err(LeftOut::Type)
            }
            Resolved::Shape(Shape::Object(object)) if self.is_flat(object) => {
                self.schema(ty, place).map_err(LeftOut::Type)
            }
            _ => Err(LeftOut::Style("nested values")),
        }
    }

    fn is_flat(&self, object: &'a Object) -> bool {
        let members = object.members.iter().map(|member| &member.ty);
        let others = object.additional.kept_values();
        members.chain(others).all(|ty| self.scalar(not_null(ty)).is_some())
    }

    /// The kind of plain value that a type is; `None` for lists, objects and unions.
    pub(super) fn scalar(&self, ty: &'a Type) -> Option<Scalar> {
        match self.resolved(ty) {
            Resolved::Type(Type::Text(text)) if text.format == Some(Format::DateTime) => {
                Some(Scalar::DateTime)
            }
            Resolved::Type(
                Type::Boolean
                | Type::Integer(_)
                | Type::Number(_)
                | Type::Text(_)
                | Type::Cursor(_)
                | Type::Literal(Literal::String(_) | Literal::Integer(_) | Literal::Boolean(_)),
            ) => Some(Scalar::Plain),
            Resolved::Shape(Shape::Enum(set)) => {
                let values = || set.variants.iter().map(|variant| &variant.value);
                let strings = values().all(|value| matches!(value, Literal::String(_)));
                let whole = values().all(|value| matches!(value, Literal::Integer(_)));
                (strings || whole).then_some(Scalar::Plain)
            }
            _ => None,
        }
    }
}

#[derive(Clone, Copy)]
pub(super) enum Scalar {
    /// A date and time. Its `Display` differs from the text that is sent, so progenitor can only
    /// write it as a string.
    DateTime,
    Plain,
}

/// The reason why a parameter is skipped.
enum LeftOut {
    Cookie,
    Style(&'static str),
    Type(UnsupportedType),
}

impl LeftOut {
    fn diagnostic(self, operation: &Operation, parameter: &Parameter) -> Diagnostic {
        let (code, label) = match self {
            Self::Cookie => (codes::progenitor::COOKIE, "in a cookie".to_owned()),
            Self::Style(what) => (codes::progenitor::PARAMETER_STYLE, what.to_owned()),
            Self::Type(UnsupportedType(why)) => (codes::progenitor::PARAMETER_STYLE, why),
        };
        let wire = &parameter.name.wire;
        let name = &operation.names.wire;
        let diagnostic = if parameter.presence == Presence::Required {
            let message = format!("progenitor cannot serialize `{wire}`, which `{name}` requires");
            Diagnostic::skipped(code, message)
        } else {
            let message = format!("progenitor cannot serialize `{wire}` for `{name}`");
            Diagnostic::unsupported(code, message)
        };
        diagnostic.at(parameter.origin.span, label)
    }
}

/// The type without `null`, which cannot be written as text.
fn not_null(ty: &Type) -> &Type {
    if let Type::Nullable(inner) = ty { inner } else { ty }
}

fn word(style: &ParameterStyle) -> &'static str {
    match style {
        ParameterStyle::Simple { .. } => "`simple`",
        ParameterStyle::Label { .. } => "`label`",
        ParameterStyle::Matrix { .. } => "`matrix`",
        ParameterStyle::Form { .. } => "`form`",
        ParameterStyle::Cookie { .. } => "`cookie`",
        ParameterStyle::SpaceDelimited => "`spaceDelimited`",
        ParameterStyle::PipeDelimited => "`pipeDelimited`",
        ParameterStyle::DeepObject => "`deepObject`",
        ParameterStyle::Content(_) => "`content`",
    }
}
