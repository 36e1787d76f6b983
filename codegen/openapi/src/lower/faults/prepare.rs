//! Prepares responses that generated code sends itself. Everything except for the reason is known
//! in advance.

use super::super::media_type::{Family, essence, family};
use super::super::x_counterpart::Violations;
use super::by_name::{self, sentence};
use super::last_resort;
use counterpart_model::{
    Content, FaultSource, Format, HeaderField, Literal, Media, Member, MemberSource, Name, Object,
    PreparedAnswer, Presence, Problem, ProblemId, Shape, Type, Types, ViolationForm, reason_phrase,
};

pub(super) const PROBLEM_JSON: &str = "application/problem+json";

/// Sentences and paths are rarely longer.
const USUAL_LENGTH: u64 = 200;

/// A prepared response, and its required parts without a known value.
#[derive(Debug)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts")]
pub(super) struct Filled {
    pub(super) answer: PreparedAnswer,
    pub(super) unfilled: Vec<String>,
    /// True if one of those parts is neither a plain string nor an enum of strings, and so
    /// can't have a code as its value.
    pub(super) lacks_typed_value: bool,
    pub(super) takes_violations: bool,
    /// True if a value may violate the limits of its property.
    pub(super) is_doubtful: bool,
    /// True if the response needs a value that is valid but says little, or a code that is general
    /// only in a wider sense. Any other response that fits is preferred, also since its callers
    /// may rely on its status.
    pub(super) is_last_resort: bool,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct Source<'s> {
    pub(super) types: &'s Types,
    pub(super) violations: Option<Violations<'s>>,
    /// Set if a problem lists violations in an optional property that looks like such a list.
    pub(super) guesses_list: bool,
    /// Set if a required `number` can hold the status, as an `integer` always can.
    pub(super) fills_numbers: bool,
}

impl<'s> Source<'s> {
    /// For the response to a fault, where `x-counterpart` may name the list of violations.
    pub(super) fn for_fault(types: &'s Types, violations: Option<Violations<'s>>) -> Self {
        Self { types, violations, guesses_list: violations.is_none(), fills_numbers: false }
    }

    pub(super) fn without_violations(types: &'s Types) -> Self {
        Self { types, violations: None, guesses_list: false, fills_numbers: false }
    }
}

/// The response for a problem code.
pub(super) fn coded(source: Source<'_>, id: ProblemId, problem: &Problem) -> Filled {
    let mut fill = Fill::new(source, None);
    fill.is_problem_document = is_problem_document(&problem.media_type);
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
                // The code identifies the error, so an optional property stays absent, except for
                // the list of what is wrong with an invalid request.
                let is_list = source.guesses_list
                    && is_general(problem.status)
                    && by_name::lists_violations(source.types, field);
                let is_filled = is_list || field.presence == Presence::Required;
                fill.status = is_filled.then_some(problem.status);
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

/// A response with a body but without a problem code. `None` if the server cannot write such a
/// body.
pub(super) fn codeless(
    source: Source<'_>,
    status: u16,
    headers: &[HeaderField],
    media: &[Media],
) -> Option<Filled> {
    let object = media.iter().find_map(|media| match &media.content {
        Content::Json(ty) => object(source.types, ty).map(|object| (media, object)),
        _ => None,
    });
    let mut fill = Fill::new(source, Some(status));
    let (media_type, members) = if let Some((media, object)) = object {
        fill.is_problem_document = is_problem_document(&media.media_type);
        (media.media_type.as_str(), fill.object(object))
    } else {
        fill.is_last_resort = true;
        media.iter().find_map(|media| other_body(&fill, status, media))?
    };

    let headers = fill.headers(headers, status, None);
    Some(fill.finish(PreparedAnswer {
        problem: None,
        status,
        code: None,
        media_type: Some(media_type.to_owned()),
        members,
        headers,
    }))
}

/// The media type and the properties of a body that is no object with named properties.
fn other_body<'m>(fill: &Fill<'_>, status: u16, media: &'m Media) -> Option<(&'m str, Members)> {
    let types = fill.source.types;
    let essence = essence(&media.media_type)?;
    let is_free = |ty: &Type| match types.behind(ty) {
        Type::Map(map) => {
            map.values == Type::Json && map.keys.is_none() && map.max_members.is_none()
        }
        other => *other == Type::Json,
    };

    let whole = match (&media.content, family(&essence)) {
        (Content::Json(ty), _) if !is_free(ty) => last_resort::value(fill, "message", ty)?,
        (Content::Json(_) | Content::Bytes | Content::Empty, Family::Any) => {
            return Some((PROBLEM_JSON, standard_problem(status)));
        }
        (Content::Json(_) | Content::Empty, Family::Json) => {
            FaultSource::Object(standard_problem(status))
        }
        // The sentence quotes the request, so it must not be sent as markup.
        _ if essence != "text/plain" => return None,
        (Content::Text(ty), _) if matches!(types.target(ty), Type::Text(_)) => {
            last_resort::value(fill, "message", ty)?
        }
        (Content::Empty, _) => FaultSource::Detail,
        _ => return None,
    };
    let members = match whole {
        FaultSource::Object(members) => members,
        whole => vec![(String::new(), whole)],
    };
    Some((&media.media_type, members))
}

/// The properties of a problem as RFC 9457 defines it.
pub(super) fn standard_problem(status: u16) -> Members {
    let text = |text: &str| FaultSource::Literal(Literal::String(text.to_owned()));
    let members = [
        ("type", text("about:blank")),
        ("title", text(reason_phrase(status).unwrap_or("Error"))),
        ("status", FaultSource::Literal(Literal::Integer(status.into()))),
        ("detail", FaultSource::Detail),
        ("instance", FaultSource::Instance),
    ];
    members.into_iter().map(|(name, value)| (name.to_owned(), value)).collect()
}

fn is_problem_document(media_type: &str) -> bool {
    essence(media_type).is_some_and(|essence| essence == PROBLEM_JSON)
}

/// Returns true if a status says nothing about the reason.
pub(super) fn is_general(status: u16) -> bool {
    matches!(status, 400 | 422)
}

pub(super) type Members = Vec<(String, FaultSource)>;

/// Fills a response, and notes what is missing in it.
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts")]
pub(super) struct Fill<'s> {
    pub(super) source: Source<'s>,
    /// The status, if the names of properties decide about their values.
    pub(super) status: Option<u16>,
    /// The number of objects around the current one.
    pub(super) depth: usize,
    /// The names of those objects, each with a dot.
    path: String,
    /// True within an optional object, which is omitted rather than filled as a last resort.
    is_optional: bool,
    /// True if RFC 9457 defines the properties, which it does not in nested objects.
    is_problem_document: bool,
    unfilled: Vec<String>,
    lacks_typed_value: bool,
    takes_violations: bool,
    is_doubtful: bool,
    is_last_resort: bool,
}

impl<'s> Fill<'s> {
    fn new(source: Source<'s>, status: Option<u16>) -> Self {
        Self {
            source,
            status,
            depth: 0,
            path: String::new(),
            is_optional: false,
            is_problem_document: false,
            unfilled: Vec::new(),
            lacks_typed_value: false,
            takes_violations: false,
            is_doubtful: false,
            is_last_resort: false,
        }
    }

    /// Begins to fill the value of a property.
    pub(super) fn within(&self, wire: &str) -> Self {
        let path = format!("{}{wire}.", self.path);
        Self { depth: self.depth + 1, path, ..Self::new(self.source, self.status) }
    }

    /// The properties of an object, if all that are required have a valid value.
    pub(super) fn complete(mut self, object: &Object) -> Option<Members> {
        let members = self.object(object);
        (self.unfilled.is_empty() && !self.is_doubtful).then_some(members)
    }

    fn object(&mut self, object: &Object) -> Members {
        let detail = sentence(self.source.types, object);
        let mut members = constants(object);
        for member in &object.members {
            members
                .extend(self.member(member, detail).map(|value| (member.name.wire.clone(), value)));
        }
        members
    }

    /// Fills an object within the response. An optional one is omitted unless it is complete, and
    /// tells the reason.
    pub(super) fn nested(
        &mut self,
        wire: &str,
        object: &Object,
        presence: &Presence,
    ) -> Option<FaultSource> {
        let is_optional = self.is_optional || *presence != Presence::Required;
        let mut inner = Self { is_optional, ..self.within(wire) };
        let value = FaultSource::Object(inner.object(object));
        self.takes_violations |= inner.takes_violations;
        if *presence == Presence::Required {
            self.unfilled.append(&mut inner.unfilled);
            self.lacks_typed_value |= inner.lacks_typed_value;
            self.is_doubtful |= inner.is_doubtful;
            self.is_last_resort |= inner.is_last_resort;
            return Some(value);
        }

        self.is_last_resort |= inner.is_doubtful;
        let is_complete = inner.unfilled.is_empty() && !inner.is_doubtful && !inner.is_last_resort;
        (is_complete && is_reason(&value)).then_some(value)
    }

    /// Finds a value for a property that is not constant. `detail` is the property that takes a
    /// sentence.
    fn member(&mut self, member: &Member, detail: Option<&str>) -> Option<FaultSource> {
        let wire = member.name.wire.as_str();
        let types = self.source.types;
        let is_required = member.presence == Presence::Required;
        let value = match (types.target(&member.ty), types.constant(&member.ty)) {
            (ty, _) if self.source.violations.is_some_and(|violations| violations.into == wire) => {
                let form = form(types, ty, &|_| None).filter(|form| self.wanted(form));
                self.takes_violations |= form.is_some();
                form.map(FaultSource::Violations)
            }
            (_, Some(value)) => Some(FaultSource::Literal(value.clone())),
            (ty @ (Type::Text(_) | Type::Json), _) if detail == Some(wire) => {
                let value = detail_within(ty);
                let is_short = matches!(value, FaultSource::DetailUpTo(max) if max < USUAL_LENGTH);
                self.is_last_resort |= is_short && is_required;
                (is_required || !is_short).then_some(value)
            }
            (ty, _) => by_name::value(self, wire, ty, &member.presence),
        };
        let may_violate =
            value.as_ref().is_some_and(|value| may_violate(value, types.target(&member.ty)));
        if !is_required {
            return value.filter(|_| !may_violate);
        }

        self.is_doubtful |= may_violate;
        self.is_last_resort |= value.is_none();
        let value = match value {
            None if !self.is_optional => last_resort::value(self, wire, &member.ty),
            value => value,
        };
        if value.is_none() {
            self.leave_unfilled(format!("property `{}{wire}`", self.path), &member.ty);
        }
        match value {
            Some(FaultSource::Literal(value)) if self.is_problem_document && wire == "type" => {
                let blank = by_name::blank_type(types.behind(&member.ty));
                Some(FaultSource::Literal(blank.unwrap_or(value)))
            }
            value => value,
        }
    }

    fn leave_unfilled(&mut self, part: String, ty: &Type) {
        let types = self.source.types;
        let takes_code = match types.behind(ty) {
            Type::Text(text) => text.is_plain(),
            Type::Named(id) => match &types.get(*id).shape {
                Shape::Enum(all) => all.variants.iter().all(|one| one.value.as_str().is_some()),
                _ => false,
            },
            _ => false,
        };
        self.lacks_typed_value |= !takes_code;
        self.unfilled.push(part);
    }

    fn wanted(&self, form: &ViolationForm) -> bool {
        match self.source.violations.and_then(|violations| violations.objects) {
            Some(objects) => objects == matches!(form, ViolationForm::Objects(_)),
            None => true,
        }
    }

    /// Finds values for headers. The server adds `Allow` to a 405, `WWW-Authenticate` to a 401, and
    /// `X-Request-Id` to every response.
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
            let is_added = (is("X-Request-Id") || is("WWW-Authenticate") && status == 401)
                && matches!(self.source.types.target(&field.ty), Type::Text(text) if text.is_plain());
            match (self.source.types.constant(&field.ty), after_ms) {
                (Some(Literal::String(value)), _) => headers.push((wire.clone(), value.clone())),
                (Some(value), _) => headers.push((wire.clone(), value.to_json())),
                (_, Some(after)) if is("Retry-After") => {
                    headers.push((wire.clone(), after.div_ceil(1000).max(1).to_string()));
                }
                _ if is("Allow") && status == 405 => {}
                _ if field.presence != Presence::Required => {}
                _ if is_added => self.is_last_resort = true,
                _ => self.leave_unfilled(format!("header `{wire}`"), &field.ty),
            }
        }
        headers
    }

    fn finish(self, mut answer: PreparedAnswer) -> Filled {
        // A range such as `*/*` is no value for `Content-Type`.
        if let Some(range) = answer.media_type.as_mut().filter(|name| name.contains('*')) {
            "application/json".clone_into(range);
        }
        Filled {
            answer,
            unfilled: self.unfilled,
            lacks_typed_value: self.lacks_typed_value,
            takes_violations: self.takes_violations,
            is_doubtful: self.is_doubtful,
            is_last_resort: self.is_last_resort,
        }
    }
}

/// The sentence, which is cut if the type limits its length.
pub(super) fn detail_within(ty: &Type) -> FaultSource {
    let Type::Text(text) = ty else { return FaultSource::Detail };
    text.max_length.map_or(FaultSource::Detail, FaultSource::DetailUpTo)
}

/// Returns true if a text that depends on the request can violate the limits of a string.
pub(super) fn may_violate(value: &FaultSource, ty: &Type) -> bool {
    let Type::Text(text) = ty else { return false };
    let fits_format = match text.format {
        None => true,
        Some(Format::UriReference | Format::IriReference) => *value == FaultSource::Instance,
        Some(Format::JsonPointer) => *value == FaultSource::Pointer,
        Some(_) => false,
    };
    let is_cut = matches!(value, FaultSource::DetailUpTo(_));
    let fits_length = text.min_length.is_none_or(|min| min <= 1)
        && text.max_length.is_none_or(|max| is_cut || max >= USUAL_LENGTH);
    let fits = fits_format && fits_length && text.patterns.is_empty();
    !fits && !matches!(value, FaultSource::Literal(_))
}

/// Returns true if a type is a string that any sentence fits, unlike a UUID.
pub(super) fn takes_sentence(ty: &Type) -> bool {
    matches!(ty, Type::Text(_)) && !may_violate(&FaultSource::Detail, ty)
}

/// Finds how a property of this type represents violations. `other` finds values for the required
/// properties of an item that have none of the usual names.
pub(super) fn form(
    types: &Types,
    ty: &Type,
    other: &dyn Fn(&Member) -> Option<FaultSource>,
) -> Option<ViolationForm> {
    match types.target(ty) {
        Type::Text(_) => Some(ViolationForm::Joined),
        Type::Array(array) => match types.target(&array.items) {
            items if takes_sentence(items) => Some(ViolationForm::Sentences),
            items => {
                by_name::violation(types, object(types, items)?, other).map(ViolationForm::Objects)
            }
        },
        _ => None,
    }
}

/// Whether a value depends on what is wrong with the request.
fn is_reason(value: &FaultSource) -> bool {
    match value {
        FaultSource::Detail | FaultSource::DetailUpTo(_) | FaultSource::Violations(_) => true,
        FaultSource::Object(members) => members.iter().any(|(_, value)| is_reason(value)),
        _ => false,
    }
}

/// The properties of an object that have a constant value and therefore no field.
pub(super) fn constants(object: &Object) -> Members {
    object
        .pins
        .iter()
        .map(|pin| (pin.wire.clone(), FaultSource::Literal(pin.value.clone())))
        .collect()
}

pub(super) fn object<'t>(types: &'t Types, ty: &Type) -> Option<&'t Object> {
    types.shape_of(types.target(ty))?.object()
}
