//! Merging the bodies of all errors of an operation into one object.

use counterpart_diagnostic::codes;
use counterpart_model::{
    Additional, Format, Literal, MemberSource, Operation, Presence, Problem, Text, Type,
};
use openapiv3::{BooleanType, IntegerType, ObjectType, ReferenceOr, Schema, StringType};

use super::errors::ErrorBody;
use super::make;
use super::schemas::{Place, Schemas, UnsupportedType};
use super::spelling::{distinct, distinct_variants, snake};
use super::types::constants;

/// A property of one error body.
#[derive(Clone, Copy)]
struct Part<'a> {
    wire: &'a str,
    holds: Holds<'a>,
    required: bool,
}

#[derive(Clone, Copy, PartialEq)]
enum Holds<'a> {
    /// A constant that identifies the problem, such as its `code`.
    Code(&'a Literal),
    /// A constant that follows from the code, such as `status`.
    Pinned(&'a Literal),
    Type(&'a Type),
}

impl<'a> Schemas<'a> {
    /// The schema that covers every error body; `None` if their types cannot be combined.
    pub(super) fn error_schema(
        &mut self,
        operation: &'a Operation,
        bodies: &[ErrorBody<'a>],
    ) -> Option<ReferenceOr<Schema>> {
        let place =
            Place { name: operation.names.error.clone(), origin: &operation.origin, sent: false };
        let lowered = if let Some(ty) = only(bodies) {
            self.schema(ty, &place)
        } else if let Some(bodies) =
            bodies.iter().map(|body| self.parts(*body)).collect::<Option<Vec<_>>>()
        {
            self.merged(&bodies, &place)
        } else {
            let message = format!(
                "errors from `{}` have no common type and are returned as untyped JSON",
                operation.names.wire
            );
            self.unsupported(
                codes::progenitor::ERROR_BODIES,
                message,
                place.origin,
                "not every error body is an object",
            );
            Ok(make::any())
        };
        lowered.map_or_else(|reason| self.skip_for_type(operation, &place, reason), Some)
    }

    fn parts(&self, body: ErrorBody<'a>) -> Option<Vec<Part<'a>>> {
        match body {
            ErrorBody::Problem(problem) => Some(problem_parts(problem)),
            ErrorBody::Json(ty) => {
                let object = self
                    .object_of(ty)
                    .filter(|object| !matches!(object.additional, Additional::Kept { .. }))?;
                let pins = object.pins.iter().map(|pin| {
                    let holds = Holds::Pinned(&pin.value);
                    Part { wire: &pin.wire, holds, required: pin.required }
                });
                let members = object.members.iter().map(|member| {
                    let required = member.presence == Presence::Required;
                    Part { wire: &member.name.wire, holds: Holds::Type(&member.ty), required }
                });
                Some(pins.chain(members).collect())
            }
            ErrorBody::Other(_) | ErrorBody::Empty => None,
        }
    }

    /// An object with the properties of all bodies. A property is required if it is required in
    /// each of them.
    fn merged(
        &mut self,
        bodies: &[Vec<Part<'a>>],
        place: &Place<'a>,
    ) -> Result<ReferenceOr<Schema>, UnsupportedType> {
        let mut names: Vec<&str> = Vec::new();
        for part in bodies.iter().flatten() {
            if !names.contains(&part.wire) {
                names.push(part.wire);
            }
        }
        if !distinct(names.iter().map(|wire| snake(wire))) {
            return Err(UnsupportedType::new(
                "two of its error properties map to the same Rust name",
            ));
        }
        let mut ty = ObjectType::default();
        for wire in names {
            let find = |body: &Vec<Part<'a>>| body.iter().find(|part| part.wire == wire).copied();
            let parts: Vec<Option<Part<'a>>> = bodies.iter().map(find).collect();
            let required = parts.iter().all(|part| part.is_some_and(|part| part.required));
            let holds: Vec<Holds<'a>> =
                parts.into_iter().flatten().map(|part| part.holds).collect();
            let schema = self.unified(&holds, &place.member(wire, place.origin), wire)?;
            ty.properties.insert(wire.to_owned(), make::boxed(schema));
            ty.required.extend(required.then(|| wire.to_owned()));
        }
        let schema = make::typed(openapiv3::Type::Object(ty));
        let description =
            Some("All of the operation's documented errors, merged into one type.".to_owned());
        let remarks = make::Remarks { description, ..make::Remarks::default() };
        Ok(self.hoist(&place.name, make::remarked(schema, remarks)))
    }

    /// The schema of a property that several bodies have.
    fn unified(
        &mut self,
        holds: &[Holds<'a>],
        place: &Place<'a>,
        wire: &str,
    ) -> Result<ReferenceOr<Schema>, UnsupportedType> {
        if let Some(codes) = all_codes(holds) {
            let schema = constants(&codes)?;
            return Ok(self.hoist(&place.name, schema));
        }
        let literals: Vec<&Literal> = holds.iter().filter_map(literal).collect();
        let types: Vec<&'a Type> = holds.iter().filter_map(typed).collect();
        if types.iter().all(|ty| is_text(ty))
            && literals.iter().all(|value| value.as_str().is_some())
        {
            return Ok(make::typed(openapiv3::Type::String(StringType::default())));
        }
        if let ([], [first, others @ ..]) = (literals.as_slice(), types.as_slice())
            && others.iter().all(|ty| ty == first)
        {
            return self.schema(first, place);
        }
        let whole = |value: &&Literal| matches!(value, Literal::Integer(_));
        if types.iter().all(|ty| matches!(ty, Type::Integer(_))) && literals.iter().all(whole) {
            return Ok(make::typed(openapiv3::Type::Integer(IntegerType::default())));
        }
        let truth = |value: &&Literal| matches!(value, Literal::Boolean(_));
        if types.iter().all(|ty| **ty == Type::Boolean) && literals.iter().all(truth) {
            return Ok(make::typed(openapiv3::Type::Boolean(BooleanType::default())));
        }
        let message = format!(
            "error property `{wire}` is returned as untyped JSON because its type differs between \
             errors"
        );
        self.unsupported(
            codes::progenitor::ERROR_BODIES,
            message,
            place.origin,
            "this operation returns those errors",
        );
        Ok(make::any())
    }
}

/// The common type, if all bodies have the same.
fn only<'a>(bodies: &[ErrorBody<'a>]) -> Option<&'a Type> {
    let mut types =
        bodies.iter().map(|body| if let ErrorBody::Json(ty) = body { Some(*ty) } else { None });
    let first = types.next()??;
    types.all(|ty| ty == Some(first)).then_some(first)
}

fn problem_parts(problem: &Problem) -> Vec<Part<'_>> {
    let parts = problem.members.iter().map(|member| {
        let wire = member.wire.as_str();
        match &member.source {
            MemberSource::Pinned(value) if wire == problem.discriminator => {
                Part { wire, holds: Holds::Code(value), required: true }
            }
            MemberSource::Pinned(value) => {
                Part { wire, holds: Holds::Pinned(value), required: false }
            }
            MemberSource::Instance => Part { wire, holds: Holds::Type(TEXT), required: false },
            MemberSource::Field(field) => {
                let required = field.presence == Presence::Required;
                Part { wire, holds: Holds::Type(&field.ty), required }
            }
        }
    });
    parts.collect()
}

const TEXT: &Type = &Type::Text(Text {
    format: None,
    min_length: None,
    max_length: None,
    patterns: Vec::new(),
    trim: false,
    secret: false,
    own: None,
});

fn all_codes(holds: &[Holds<'_>]) -> Option<Vec<Literal>> {
    let mut codes: Vec<Literal> = Vec::new();
    for holds in holds {
        let Holds::Code(code) = holds else { return None };
        if !codes.contains(code) {
            codes.push((*code).clone());
        }
    }
    distinct_variants(codes.iter().filter_map(Literal::as_str)).map(|()| codes)
}

fn literal<'a>(holds: &Holds<'a>) -> Option<&'a Literal> {
    match holds {
        Holds::Code(value) | Holds::Pinned(value) => Some(value),
        Holds::Type(_) => None,
    }
}

fn typed<'a>(holds: &Holds<'a>) -> Option<&'a Type> {
    if let Holds::Type(ty) = holds { Some(ty) } else { None }
}

/// Whether the type is a string. Limits do not matter here: responses satisfy them anyway.
fn is_text(ty: &Type) -> bool {
    let Type::Text(text) = ty else { return false };
    text.is_string()
        || matches!(
            text.format,
            Some(Format::Base64 | Format::Duration | Format::Time | Format::Uri)
        )
}
