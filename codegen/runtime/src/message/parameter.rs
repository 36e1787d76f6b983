//! Parameters as data: where they are sent and how they are serialised.

use super::brackets::extends;
use super::kind::Members;
use super::{Format, Kind, Media, deep};

/// The location of a parameter or field in a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Place {
    /// The path.
    Path,
    /// The query.
    Query,
    /// A header field.
    Header,
    /// A cookie.
    Cookie,
    /// A field of a form.
    Field,
    /// A part of a multipart body.
    Part,
    /// The whole body.
    Body,
    /// The status code.
    Status,
}

impl Place {
    /// The word for it in error messages.
    pub(crate) fn noun(self) -> &'static str {
        match self {
            Self::Path => "path parameter",
            Self::Query => "query parameter",
            Self::Header => "header",
            Self::Cookie => "cookie",
            Self::Field => "field",
            Self::Part => "part",
            Self::Body => "body",
            Self::Status => "status",
        }
    }

    /// The first segment of JSON pointers to it.
    #[cfg(feature = "server")]
    pub(crate) fn step(self) -> &'static str {
        match self {
            Self::Path => "path",
            Self::Query => "query",
            Self::Header => "header",
            Self::Cookie => "cookie",
            Self::Field => "field",
            Self::Part => "part",
            Self::Body => "body",
            Self::Status => "status",
        }
    }
}

/// The serialisation style, as defined by OpenAPI.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Style {
    /// `simple`: separated by commas, in paths and header fields.
    Simple,
    /// `label`: prefixed by a dot, in paths.
    Label,
    /// `matrix`: `;name=value`, in paths.
    Matrix,
    /// `form`: `name=value`, in queries, cookies and forms.
    Form,
    /// `spaceDelimited`, in queries.
    Spaces,
    /// `pipeDelimited`, in queries.
    Pipes,
    /// `deepObject`: `name[member]=value`, in queries.
    Deep,
    /// JSON text, for parameters with `content`.
    Json,
}

/// A field of a message: a parameter, a header field, a field of a form, a part, or the body.
#[derive(Debug, Clone, Copy)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "each is a keyword of its own that a contract sets or not"
)]
pub struct Parameter {
    pub(crate) place: Place,
    pub(crate) name: &'static str,
    pub(crate) kind: Kind,
    /// For [`Style::Json`]: the kind of the value that the text contains.
    pub(super) json_kind: &'static Kind,
    pub(crate) style: Style,
    pub(crate) explode: bool,
    pub(crate) reserved: bool,
    /// The pattern of a path parameter whose value has several segments.
    pub(crate) segments: Option<&'static str>,
    /// Set for `style: cookie`.
    pub(crate) is_verbatim: bool,
    pub(crate) empty: bool,
    pub(crate) is_never_empty: bool,
    /// Set if a missing value stands for `null`.
    pub(crate) is_nullable: bool,
    pub(crate) secret: bool,
    pub(crate) required: bool,
    pub(crate) media: &'static [Media],
    /// For a body whose form has no type of its own: the index of the JSON that it's decoded as.
    #[cfg_attr(not(feature = "server"), expect(dead_code, reason = "only a server asks for it"))]
    pub(crate) form_variant: Option<u8>,
    /// Set for the rest of the path and for the response of a pass-through operation.
    pub(crate) is_passed: bool,
    /// Set for the rest of the path, if its operation has all methods.
    #[cfg_attr(not(feature = "server"), expect(dead_code, reason = "only a server asks for it"))]
    pub(crate) any_method: bool,
}

impl Parameter {
    const fn new(place: Place, name: &'static str, style: Style, explode: bool) -> Self {
        let reserved = false;
        let empty = false;
        let secret = false;
        let required = true;
        let kind = Kind::Text;
        let media = &[];
        let is_passed = false;
        let any_method = false;
        Self {
            place,
            name,
            kind,
            json_kind: &Kind::Guess,
            style,
            explode,
            reserved,
            segments: None,
            is_verbatim: false,
            empty,
            is_never_empty: false,
            is_nullable: false,
            secret,
            required,
            media,
            form_variant: None,
            is_passed,
            any_method,
        }
    }

    /// A path parameter in the style `simple`.
    pub const fn path(name: &'static str) -> Self {
        Self::new(Place::Path, name, Style::Simple, false)
    }

    /// A query parameter in the style `form`, exploded.
    pub const fn query(name: &'static str) -> Self {
        Self::new(Place::Query, name, Style::Form, true)
    }

    /// A header field in the style `simple`.
    pub const fn header(name: &'static str) -> Self {
        Self::new(Place::Header, name, Style::Simple, false)
    }

    /// A cookie in the style `form`, exploded.
    pub const fn cookie(name: &'static str) -> Self {
        Self::new(Place::Cookie, name, Style::Form, true)
    }

    /// A field of a form in the style `form`, exploded.
    pub const fn field(name: &'static str) -> Self {
        Self::new(Place::Field, name, Style::Form, true)
    }

    /// The properties of a form that no other field describes. Without this entry they are read as
    /// text.
    pub const fn others(members: &'static Kind) -> Self {
        Self::field("").object(&[], Some(members))
    }

    /// The entry for undescribed properties among these fields.
    pub(crate) fn others_of(fields: &[Self]) -> &Self {
        const TEXTS: &Parameter = &Parameter::others(&Kind::Text);
        fields.iter().find(|field| field.is_others()).unwrap_or(TEXTS)
    }

    /// Whether this is the entry for undescribed properties.
    pub(crate) fn is_others(&self) -> bool {
        self.place == Place::Field && self.name.is_empty()
    }

    pub(crate) const fn part(name: &'static str) -> Self {
        Self::new(Place::Part, name, Style::Form, true)
    }

    /// A body of `application/json`.
    pub const JSON: Self = Self::body(&[Media::new("application/json", Format::Json)]);
    /// The whole response of a pass-through operation.
    pub const PASSED: Self =
        Self { is_passed: true, ..Self::body(&[Media::new("*/*", Format::Bytes)]) };

    /// The body, with one of these media types.
    pub const fn body(media: &'static [Media]) -> Self {
        Self { media, ..Self::new(Place::Body, "", Style::Simple, false) }
    }

    /// Decodes the body's form into the type of the JSON at this index.
    #[must_use]
    pub const fn form_variant(self, form_variant: Option<u8>) -> Self {
        Self { form_variant, ..self }
    }

    /// The status code of a response.
    pub const fn status() -> Self {
        Self::new(Place::Status, "", Style::Simple, false)
    }

    /// Marks the field as required.
    #[must_use]
    pub const fn required(self) -> Self {
        Self { required: true, ..self }
    }

    /// Marks the field as optional.
    #[must_use]
    pub const fn optional(self) -> Self {
        Self { required: false, ..self }
    }

    /// Sets how the text is interpreted.
    #[must_use]
    pub const fn kind(self, kind: Kind) -> Self {
        Self { kind, ..self }
    }

    /// Interprets the text as an integer.
    #[must_use]
    pub const fn whole(self) -> Self {
        self.kind(Kind::Whole)
    }

    /// Interprets the text as a number or boolean.
    #[must_use]
    pub const fn bare(self) -> Self {
        self.kind(Kind::Bare)
    }

    /// Interprets the text as a string, number, boolean or null.
    #[must_use]
    pub const fn guess(self) -> Self {
        self.kind(Kind::Guess)
    }

    /// Interprets the text as an array.
    #[must_use]
    pub const fn array(self, items: &'static Kind) -> Self {
        self.kind(Kind::Array(items))
    }

    /// Interprets the text as an object with these properties; `rest` is the kind of undeclared
    /// properties.
    #[must_use]
    pub const fn object(
        self,
        members: &'static [(&'static str, Kind)],
        rest: Option<&'static Kind>,
    ) -> Self {
        self.kind(Kind::Object(members, rest))
    }

    /// Interprets the text as one of several kinds, depending on the form in which the value was
    /// sent.
    #[must_use]
    pub const fn either(self, kinds: &'static [Kind]) -> Self {
        self.kind(Kind::Either(kinds))
    }

    const fn style(self, style: Style) -> Self {
        Self { style, ..self }
    }

    /// Sets `explode: false`.
    #[must_use]
    pub const fn flat(self) -> Self {
        Self { explode: false, ..self }
    }

    /// Sets `explode: true`.
    #[must_use]
    pub const fn exploded(self) -> Self {
        Self { explode: true, ..self }
    }

    /// Sets `style: label`.
    #[must_use]
    pub const fn label(self) -> Self {
        self.style(Style::Label)
    }

    /// Sets `style: matrix`.
    #[must_use]
    pub const fn matrix(self) -> Self {
        self.style(Style::Matrix)
    }

    /// Sets `style: spaceDelimited`, not exploded.
    #[must_use]
    pub const fn spaces(self) -> Self {
        self.style(Style::Spaces).flat()
    }

    /// Sets `style: pipeDelimited`, not exploded.
    #[must_use]
    pub const fn pipes(self) -> Self {
        self.style(Style::Pipes).flat()
    }

    /// Sets `style: deepObject`.
    ///
    /// Properties are written in brackets after the name, up to 16 levels deep: `dob[day]=1`. List
    /// items are numbered when written (`items[0][price]=x`); `items[][price]=x` and repeated names
    /// are accepted too. Numbers count from 0 without gaps, in any order. After `[]`, a new item
    /// starts when a property occurs again. A name without brackets is a plain value. `name=` is an
    /// empty list or object if no plain alternative can be empty.
    #[must_use]
    pub const fn deep(self) -> Self {
        self.style(Style::Deep)
    }

    /// Sets `style: cookie`, which is `form` without percent-encoding. Values that a cookie cannot
    /// hold are not sent.
    #[must_use]
    pub const fn verbatim(self) -> Self {
        Self { is_verbatim: true, ..self }
    }

    /// Sets `content`: one text of this media type. Anything except JSON is used as it is.
    #[must_use]
    pub const fn content(self, media_type: &'static str) -> Self {
        if super::media::is_json(media_type) { self.style(Style::Json) } else { self }
    }

    /// Describes the value in a JSON text, for callers that send it with brackets instead. Without
    /// this, the types of its texts are guessed.
    #[must_use]
    pub const fn json_kind(self, json_kind: &'static Kind) -> Self {
        Self { json_kind, ..self }
    }

    /// Sets `allowReserved`.
    #[must_use]
    pub const fn reserved(self) -> Self {
        Self { reserved: true, ..self }
    }

    /// Lets the value of a path parameter have several segments, which match a pattern such as
    /// `projects/*/notes/*`. `**` stands for any number of them. With [`reserved`](Self::reserved),
    /// the value may be percent-encoded already.
    #[must_use]
    pub const fn segments(self, pattern: &'static str) -> Self {
        Self { segments: Some(pattern), ..self }
    }

    /// Sets `allowEmptyValue`.
    #[must_use]
    pub const fn empty(self) -> Self {
        Self { empty: true, ..self }
    }

    /// Reads the empty text in a form as absent, because the format or the enumeration of the
    /// string excludes it.
    #[must_use]
    pub const fn never_empty(self) -> Self {
        Self { is_never_empty: true, ..self }
    }

    /// Marks a required value that may be `null`. Text has no `null`, so it's omitted.
    #[must_use]
    pub const fn nullable(self) -> Self {
        Self { is_nullable: true, ..self }
    }

    /// Hides the value in `Debug` output.
    #[must_use]
    pub const fn secret(self) -> Self {
        Self { secret: true, ..self }
    }

    /// Makes the last path parameter the rest of the path, and its operation a pass-through
    /// operation.
    #[must_use]
    pub const fn rest(self) -> Self {
        Self { is_passed: true, ..self }
    }

    /// Gives all methods to the operation of this [`rest`](Self::rest).
    #[must_use]
    pub const fn any_method(self) -> Self {
        Self { any_method: true, ..self }
    }

    /// The name in the contract.
    pub fn name(&self) -> &'static str {
        self.name
    }

    /// The location of the field.
    pub fn place(&self) -> Place {
        self.place
    }

    /// Whether it is the header `Set-Cookie`. Each cookie has a field of its own, because it can
    /// contain commas.
    pub(crate) fn is_set_cookie(&self) -> bool {
        self.place == Place::Header && self.name.eq_ignore_ascii_case("set-cookie")
    }

    /// Whether a pair with this name belongs to this parameter, judging by the contract only.
    pub(crate) fn owns(&self, name: &str) -> bool {
        name == self.name || self.stem(name).is_some()
    }

    /// The name of the list or object that `name` extends with brackets: that of the parameter, or
    /// of a property that is sent as a pair of its own.
    #[inline]
    pub(super) fn stem(&self, name: &str) -> Option<&'static str> {
        if extends(name, self.name) && self.takes_brackets() {
            return Some(self.name);
        }
        let (properties, _) = self.exploded_properties()?;
        let is_stem = |(own, kind): &&(&str, Kind)| extends(name, own) && !kind.is_scalar();
        properties.iter().find(is_stem).map(|(own, _)| *own).filter(|_| self.takes_brackets())
    }

    pub(super) fn takes_brackets(&self) -> bool {
        matches!(self.place, Place::Query | Place::Field)
            && !self.is_others()
            && (self.style == Style::Deep || !self.kind_in_brackets().is_scalar())
    }

    /// The kind of the value, if it is sent with brackets.
    pub(super) fn kind_in_brackets(&self) -> Kind {
        if self.style == Style::Json { deep::shaped(*self.json_kind) } else { self.kind }
    }

    /// Returns true if tolerance accepts leading zeros here. In a path, that's limited to the plain
    /// segments that permission checks read in the same way.
    pub(crate) fn may_be_padded(&self) -> bool {
        match self.place {
            Place::Path => self.style == Style::Simple && self.kind.is_scalar(),
            _ => self.style != Style::Json && !self.kind.has_objects(),
        }
    }

    /// The properties of an object that is sent as a pair for each of them.
    #[inline]
    pub(super) fn exploded_properties(&self) -> Option<Members> {
        if self.explode && self.style == Style::Form { self.kind.object() } else { None }
    }

    /// Returns true if it declares a property that is sent as a pair with this name.
    pub(super) fn has_pair_for(&self, name: &str) -> bool {
        self.explode && self.style == Style::Form && self.kind.names(name)
    }

    /// Like [`has_pair_for`](Self::has_pair_for), but a map also takes all that `others` leave.
    pub(super) fn takes_as_property(&self, name: &str, others: &[Self]) -> bool {
        let claims = |other: &Self| other.owns(name) || other.has_pair_for(name);
        let is_owned = || others.iter().any(|other| other.place == self.place && claims(other));
        self.exploded_properties()
            .is_some_and(|(_, rest)| self.kind.names(name) || rest.is_some() && !is_owned())
    }

    /// Whether a name without a value means that the parameter is absent.
    pub(crate) fn is_absent(&self, text: &str) -> bool {
        text.is_empty() && self.empty && (self.kind == Kind::Guess || !self.kind.takes(text))
    }
}
