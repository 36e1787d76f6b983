//! Prepares responses that generated code sends itself. Everything except for the reason is known
//! in advance.

use super::super::x_counterpart::Violations;
use super::by_name::{self, sentence};
use counterpart_model::{
    Content, ErrorKind, FaultSource, Format, HeaderField, Literal, Media, Member, MemberSource,
    Name, Object, PreparedAnswer, Presence, Problem, ProblemId, Shape, Type, Types, ViolationForm,
};

/// A prepared response, and its required parts without a known value.
#[derive(Debug)]
pub(super) struct Filled {
    pub(super) answer: PreparedAnswer,
    pub(super) unfilled: Vec<String>,
    pub(super) takes_violations: bool,
    /// True if a value may violate the limits of its property.
    pub(super) is_doubtful: bool,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct Source<'s> {
    pub(super) types: &'s Types,
    pub(super) violations: Option<Violations<'s>>,
}

/// The response for a problem code.
pub(super) fn coded(source: Source<'_>, id: ProblemId, problem: &Problem) -> Filled {
    let mut fill = Fill::new(source, None);
    let mut members = Vec::new();
    let fields = problem.members.iter().filter_map(|member| match &member.source {
        MemberSource::Field(field) if field.presence == Presence::Required => Some(&**field),
        _ => None,
    });
    let fields: Vec<&Member> = fields.filter(|field| field.name.wire != "title").collect();
    let detail =
        problem.detail.as_deref().or_else(|| by_name::sentence_among(source.types, &fields));
    for member in &problem.members {
        let value = match &member.source {
            MemberSource::Pinned(value) => Some(FaultSource::Literal(value.clone())),
            MemberSource::Instance => Some(FaultSource::Instance),
            MemberSource::Field(field) => {
                // The code identifies the error, so nothing optional is guessed.
                fill.status = (field.presence == Presence::Required).then_some(problem.status);
                fill.member(field, detail)
            }
        };
        members.extend(value.map(|value| (member.wire.clone(), value)));
    }
    let after = problem.retry.as_ref().and_then(|retry| retry.after_ms);
    let headers = fill.headers(&problem.headers, problem.status, after);
    fill.finish(PreparedAnswer {
        problem: Some(id),
        status: problem.status,
        code: Some(problem.code.clone()),
        media_type: Some(problem.media_type.clone()),
        members,
        headers,
    })
}

/// A response without a body.
pub(super) fn bare(source: Source<'_>, status: u16, headers: &[HeaderField]) -> Filled {
    let mut fill = Fill::new(source, None);
    let headers = fill.headers(headers, status, None);
    fill.finish(PreparedAnswer {
        problem: None,
        status,
        code: None,
        media_type: None,
        members: Vec::new(),
        headers,
    })
}

/// A response with a body but without a problem code. `None` if the body is not a JSON object.
pub(super) fn codeless(
    source: Source<'_>,
    status: u16,
    headers: &[HeaderField],
    media: &[Media],
) -> Option<Filled> {
    let (media, object) = media.iter().find_map(|media| match &media.content {
        Content::Json(ty) => object(source.types, ty).map(|object| (media, object)),
        _ => None,
    })?;
    let mut fill = Fill::new(source, Some(status));
    let members = fill.object(object);
    let headers = fill.headers(headers, status, None);
    Some(fill.finish(PreparedAnswer {
        problem: None,
        status,
        code: None,
        media_type: Some(media.media_type.clone()),
        members,
        headers,
    }))
}

/// The reason why [`codeless`] has no result for an error.
pub(super) fn why_no_object(types: &Types, kind: &ErrorKind) -> &'static str {
    let is_union = |media: &Media| {
        let Content::Json(ty) = &media.content else { return false };
        let (Type::Named(id) | Type::Boxed(id)) = types.target(ty) else { return false };
        matches!(types.get(*id).shape, Shape::Tagged(_) | Shape::Untagged(_))
    };
    match kind {
        ErrorKind::Codeless { media, .. } if media.iter().any(is_union) => {
            "its body is a union, and the server cannot choose a variant"
        }
        _ => "its body is not a JSON object",
    }
}

/// Fills a response, and notes what is missing in it.
pub(super) struct Fill<'s> {
    pub(super) source: Source<'s>,
    /// The status, if the names of properties decide about their values.
    pub(super) status: Option<u16>,
    /// The number of objects around the current one.
    pub(super) depth: usize,
    unfilled: Vec<String>,
    takes_violations: bool,
    is_doubtful: bool,
}

impl<'s> Fill<'s> {
    fn new(source: Source<'s>, status: Option<u16>) -> Self {
        Self {
            source,
            status,
            depth: 0,
            unfilled: Vec::new(),
            takes_violations: false,
            is_doubtful: false,
        }
    }

    fn object(&mut self, object: &Object) -> Vec<(String, FaultSource)> {
        let detail = sentence(self.source.types, object);
        let mut members = constants(object);
        for member in &object.members {
            members
                .extend(self.member(member, detail).map(|value| (member.name.wire.clone(), value)));
        }
        members
    }

    /// Fills an object within the response. `None` if that is not possible, or if it would say
    /// nothing.
    pub(super) fn nested(&mut self, object: &Object, presence: &Presence) -> Option<FaultSource> {
        let mut inner = Self { depth: self.depth + 1, ..Self::new(self.source, self.status) };
        let members = inner.object(object);
        self.takes_violations |= inner.takes_violations;
        self.is_doubtful |= inner.is_doubtful;
        let is_useful =
            *presence == Presence::Required || members.iter().any(|(_, value)| is_reason(value));
        (inner.unfilled.is_empty() && is_useful).then_some(FaultSource::Object(members))
    }

    /// Finds a value for a property that is not constant. `detail` is the property that takes a
    /// sentence.
    fn member(&mut self, member: &Member, detail: Option<&str>) -> Option<FaultSource> {
        let wire = member.name.wire.as_str();
        let types = self.source.types;
        let value = match (types.target(&member.ty), constant(types, &member.ty)) {
            (ty, _) if self.source.violations.is_some_and(|violations| violations.into == wire) => {
                let form = form(types, ty).filter(|form| self.wanted(form));
                self.takes_violations |= form.is_some();
                form.map(FaultSource::Violations)
            }
            (_, Some(value)) => Some(FaultSource::Literal(value.clone())),
            (Type::Text(_) | Type::Json, _) if detail == Some(wire) => Some(FaultSource::Detail),
            (ty, _) => by_name::value(self, wire, ty, &member.presence),
        };
        let may_violate =
            value.as_ref().is_some_and(|value| may_violate(value, types.target(&member.ty)));
        self.is_doubtful |= may_violate && member.presence == Presence::Required;
        let value = value.filter(|_| !may_violate || member.presence == Presence::Required);
        if value.is_none() && member.presence == Presence::Required {
            self.unfilled.push(format!("property `{wire}`"));
        }
        value
    }

    fn wanted(&self, form: &ViolationForm) -> bool {
        match self.source.violations.and_then(|violations| violations.objects) {
            Some(objects) => objects == matches!(form, ViolationForm::Objects(_)),
            None => true,
        }
    }

    /// Finds values for headers. The server always knows the value of `Allow` for status 405.
    fn headers(
        &mut self,
        fields: &[HeaderField],
        status: u16,
        after_ms: Option<u64>,
    ) -> Vec<(String, String)> {
        let mut headers = Vec::new();
        for field in fields {
            let Name { wire, .. } = &field.name;
            let is = |name: &str| wire.eq_ignore_ascii_case(name);
            match (constant(self.source.types, &field.ty), after_ms) {
                (Some(Literal::String(value)), _) => headers.push((wire.clone(), value.clone())),
                (Some(value), _) => headers.push((wire.clone(), value.to_json())),
                (_, Some(after)) if is("Retry-After") => {
                    headers.push((wire.clone(), after.div_ceil(1000).max(1).to_string()));
                }
                _ if is("Allow") && status == 405 => {}
                _ if field.presence == Presence::Required => {
                    self.unfilled.push(format!("header `{wire}`"));
                }
                _ => {}
            }
        }
        headers
    }

    fn finish(self, answer: PreparedAnswer) -> Filled {
        Filled {
            answer,
            unfilled: self.unfilled,
            takes_violations: self.takes_violations,
            is_doubtful: self.is_doubtful,
        }
    }
}

/// Returns true if a text that depends on the request can violate the limits of a string.
fn may_violate(value: &FaultSource, ty: &Type) -> bool {
    /// Sentences and paths are rarely longer.
    const USUAL_LENGTH: u64 = 200;
    let Type::Text(text) = ty else { return false };
    let fits_format = match text.format {
        None => true,
        Some(format) => {
            *value == FaultSource::Instance
                && matches!(format, Format::UriReference | Format::IriReference)
        }
    };
    let fits_length = text.min_length.is_none_or(|min| min <= 1)
        && text.max_length.is_none_or(|max| max >= USUAL_LENGTH);
    let fits = fits_format && fits_length && text.patterns.is_empty();
    !fits && !matches!(value, FaultSource::Literal(_))
}

/// How a property of this type represents violations.
pub(super) fn form(types: &Types, ty: &Type) -> Option<ViolationForm> {
    match types.target(ty) {
        Type::Text(_) => Some(ViolationForm::Joined),
        Type::Array(array) => match types.target(&array.items) {
            Type::Text(_) => Some(ViolationForm::Sentences),
            items => by_name::violation(types, object(types, items)?).map(ViolationForm::Objects),
        },
        _ => None,
    }
}

/// Whether a value depends on what is wrong with the request.
pub(super) fn is_reason(value: &FaultSource) -> bool {
    match value {
        FaultSource::Detail | FaultSource::Violations(_) => true,
        FaultSource::Object(members) => members.iter().any(|(_, value)| is_reason(value)),
        _ => false,
    }
}

/// The properties of an object that have a constant value and therefore no field.
pub(super) fn constants(object: &Object) -> Vec<(String, FaultSource)> {
    object
        .pins
        .iter()
        .map(|pin| (pin.wire.clone(), FaultSource::Literal(pin.value.clone())))
        .collect()
}

pub(super) fn object<'t>(types: &'t Types, ty: &Type) -> Option<&'t Object> {
    match types.target(ty) {
        Type::Named(id) | Type::Boxed(id) => match &types.get(*id).shape {
            Shape::Object(object) => Some(object),
            _ => None,
        },
        _ => None,
    }
}

/// The only value of a type.
pub(super) fn constant<'t>(types: &'t Types, ty: &'t Type) -> Option<&'t Literal> {
    match types.target(ty) {
        Type::Literal(value) => Some(value),
        Type::Named(id) | Type::Boxed(id) => match &types.get(*id).shape {
            Shape::Enum(values) if values.variants.len() == 1 => {
                values.variants.first().map(|only| &only.value)
            }
            _ => None,
        },
        _ => None,
    }
}
