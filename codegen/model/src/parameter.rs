//! Parameters: their place in a request and their serialization.

use crate::{Docs, Literal, Media, Name, Origin, Presence, Shape, Type, Types};

/// The place of a parameter, `in` in the document.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Place {
    Path,
    Query,
    Header,
    Cookie,
}

impl Place {
    /// The value of `in`.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Path => "path",
            Self::Query => "query",
            Self::Header => "header",
            Self::Cookie => "cookie",
        }
    }
}

/// The serialization of a parameter: `style` and `explode`, or `content`.
#[derive(Debug, Clone, PartialEq)]
pub enum ParameterStyle {
    /// For path and header: `a,1,b,2`, or `a=1,b=2` with `explode`.
    Simple { explode: bool },
    /// For the path: `.a,b`, or `.a.b` with `explode`.
    Label { explode: bool },
    /// For the path: `;ids=a,b`, or `;ids=a;ids=b` with `explode`.
    Matrix { explode: bool },
    /// For query and cookie: `ids=a,b`, or `ids=a&ids=b` with `explode`.
    Form { explode: bool },
    /// For cookies, without percent-encoding: `ids=a,b`, or `ids=a; ids=b` with `explode`.
    Cookie { explode: bool },
    /// For the query: `ids=a%20b`. With `explode` it is the same as `Form`.
    SpaceDelimited,
    /// For the query: `ids=a|b`. With `explode` it is the same as `Form`.
    PipeDelimited,
    /// For the query: `filter[colour]=red`.
    DeepObject,
    /// The text of a media type, such as JSON.
    Content(Box<Media>),
}

/// How the text of a parameter is converted to JSON, before its type checks it.
///
/// The text `5` is the string `"5"` for `type: string`, and the number `5` for `type: integer`.
/// `Boolean`, `Number` and `Words` only occur within `Either`: where there is no alternative, the
/// type reports better what is wrong with a text. `Words` also occurs where it shows which
/// characters separate values.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Kind {
    Text,
    /// Anything that JSON writes without quotes: a number, `true` or `false`.
    Bare,
    /// Digits, without fraction or exponent.
    Whole,
    /// A number, `true`, `false` or `null` if the text is one, and otherwise a string.
    Guess,
    Array(Box<Kind>),
    /// The kinds of named properties, and of all others.
    Object(Vec<(String, Kind)>, Option<Box<Kind>>),
    Boolean,
    Number,
    /// One of these strings.
    Words(Vec<String>),
    /// Alternatives: first scalars in the order in which they are tried, then arrays, then at most
    /// one object.
    ///
    /// The serialization decides between the three groups. Of several arrays, whose items are
    /// scalars, the first one is used whose items fit.
    Either(Vec<Kind>),
    /// The kind of an enclosing array or object, where a type recurs: 0 is the innermost. It only
    /// occurs in the `json_kind` of a value, and never as an alternative.
    Enclosing(usize),
    /// A string whose format has no commas, such as a UUID, as the item of a list with commas.
    Commaless,
}

impl Kind {
    /// The kind of a body or a part with the media type `text/plain`: [`Whole`](Self::Whole),
    /// [`Bare`](Self::Bare) or [`Text`](Self::Text).
    pub fn of_plain_text(types: &Types, ty: &Type) -> Self {
        let ty = types.behind(ty);
        let values: Vec<&Literal> = match (ty, types.shape_of(ty)) {
            (Type::Integer(_), _) => return Self::Whole,
            (Type::Number(_) | Type::Boolean, _) => return Self::Bare,
            (Type::Literal(value), _) => vec![value],
            (_, Some(Shape::Enum(set))) => {
                set.variants.iter().map(|variant| &variant.value).collect()
            }
            _ => return Self::Text,
        };
        if values.iter().all(|value| matches!(value, Literal::Integer(_))) {
            Self::Whole
        } else if values.iter().all(|value| {
            matches!(value, Literal::Integer(_) | Literal::Number(_) | Literal::Boolean(_))
        }) {
            Self::Bare
        } else {
            Self::Text
        }
    }

    /// The kind of a named property.
    pub fn member(&self, name: &str) -> Option<&Self> {
        let Self::Object(named, _) = self else { return None };
        named.iter().find(|(known, _)| known == name).map(|(_, kind)| kind)
    }
}

#[derive(Debug, Clone, PartialEq)]
pub struct Parameter {
    pub name: Name,
    pub docs: Docs,
    pub origin: Origin,
    pub place: Place,
    pub style: ParameterStyle,
    pub kind: Kind,
    /// For JSON in the query: the kind of its value, which callers may also send with brackets.
    pub json_kind: Option<Kind>,
    pub ty: Type,
    /// Always `Required` for path parameters.
    pub presence: Presence,
    /// Reserved characters are not percent-encoded.
    pub allow_reserved: bool,
    /// The pattern of a path parameter whose value has several segments: `projects/*/notes/*`, or
    /// `**` for any number of them. With `allow_reserved`, the value may be encoded already.
    pub segments: Option<String>,
    pub allow_empty: bool,
    /// `deprecated: true`
    pub deprecated: bool,
}
