//! Serialization styles of parameters, and the types that they support.

use super::kind::{Why, is_scalar};
use counterpart_model::{Kind, ParameterStyle, Place};

/// Maximum number of brackets in the name of a `deepObject` parameter.
pub(super) const BRACKETS: usize = 16;

const NESTED: Why = "its style does not support nested values";
const DELIMITED: Why = "its style only supports lists of simple values";
const DOTTED: Why = "its items are separated by dots, which can also appear in a simple value";
const OBJECT: Why = "its style cannot distinguish an object from its other types";
const OPEN: Why = "its additional properties cannot be distinguished from its other types";
const OWN_NAME: Why = "one of its properties has the same name as the parameter";
const NUMBERED: Why = "a number in brackets could be either an array index or a property name";
const BRACKETED: Why = "a property name is empty or contains a bracket";
const DEEP: Why = "it is nested more than 16 levels deep";

/// The style of the document, or the default for the place of the parameter. `None` if the place
/// does not allow the style.
pub(in super::super) fn style(
    place: Place,
    named: Option<&str>,
    explode: Option<bool>,
) -> Option<ParameterStyle> {
    let default = match place {
        Place::Path | Place::Header => "simple",
        Place::Query | Place::Cookie => "form",
    };
    let named = named.unwrap_or(default);
    let explode = explode.unwrap_or(matches!(named, "form" | "cookie"));
    Some(match (place, named) {
        (Place::Path | Place::Header, "simple") => ParameterStyle::Simple { explode },
        (Place::Path, "label") => ParameterStyle::Label { explode },
        (Place::Path, "matrix") => ParameterStyle::Matrix { explode },
        (Place::Query | Place::Cookie, "form") => ParameterStyle::Form { explode },
        (Place::Cookie, "cookie") => ParameterStyle::Cookie { explode },
        // With `explode`, each item is a parameter of its own, so there is no delimiter.
        (Place::Query, "spaceDelimited" | "pipeDelimited") if explode => {
            ParameterStyle::Form { explode: true }
        }
        (Place::Query, "spaceDelimited") => ParameterStyle::SpaceDelimited,
        (Place::Query, "pipeDelimited") => ParameterStyle::PipeDelimited,
        (Place::Query, "deepObject") => ParameterStyle::DeepObject,
        _ => return None,
    })
}

/// The named properties of an object, and the kind of the others.
type Members<'k> = (&'k [(String, Kind)], Option<&'k Kind>);

/// The variants of a kind that need a structure.
struct Shapes<'k> {
    plain: bool,
    items: Option<&'k Kind>,
    object: Option<Members<'k>>,
}

impl<'k> Shapes<'k> {
    fn of(kind: &'k Kind) -> Self {
        let kinds = if let Kind::Either(kinds) = kind {
            kinds.as_slice()
        } else {
            std::slice::from_ref(kind)
        };
        let mut shapes = Self { plain: false, items: None, object: None };
        for kind in kinds {
            match kind {
                // If there are several lists, all have plain items.
                Kind::Array(items) => shapes.items = Some(items),
                Kind::Object(named, others) => shapes.object = Some((named, others.as_deref())),
                _ => shapes.plain = true,
            }
        }
        shapes
    }

    fn is_one(&self) -> bool {
        u8::from(self.plain) + u8::from(self.items.is_some()) + u8::from(self.object.is_some()) == 1
    }

    fn members(&self) -> impl Iterator<Item = &'k Kind> {
        self.object
            .into_iter()
            .flat_map(|(named, others)| named.iter().map(|(_, kind)| kind).chain(others))
    }
}

/// The reason why a style does not support a kind; `None` if it does.
pub(in super::super) fn objection(style: &ParameterStyle, kind: &Kind, name: &str) -> Option<Why> {
    let shapes = Shapes::of(kind);
    match style {
        ParameterStyle::Content(_) => None,
        ParameterStyle::DeepObject => deep(kind, BRACKETS),
        _ if is_scalar(kind) => None,
        _ if shapes.items.is_some_and(|items| !is_scalar(items)) => Some(match style {
            ParameterStyle::SpaceDelimited | ParameterStyle::PipeDelimited => DELIMITED,
            _ => NESTED,
        }),
        ParameterStyle::SpaceDelimited | ParameterStyle::PipeDelimited => {
            shapes.object.map(|_| DELIMITED)
        }
        ParameterStyle::Form { explode: true } | ParameterStyle::Cookie { explode: true } => {
            let nested = shapes.members().any(|kind| !is_flat(kind)).then_some(NESTED);
            nested.or_else(|| if shapes.is_one() { None } else { beside_members(&shapes, name) })
        }
        _ if shapes.members().any(|kind| !is_scalar(kind)) => Some(NESTED),
        _ if shapes.is_one() => None,
        ParameterStyle::Label { explode: true } => Some(DOTTED),
        _ => shapes.object.map(|_| OBJECT),
    }
}

/// An exploded object uses a parameter for each property. That conflicts with a variant that uses
/// the parameter's own name.
fn beside_members(shapes: &Shapes<'_>, name: &str) -> Option<Why> {
    let (named, others) = shapes.object?;
    if others.is_some() {
        return Some(OPEN);
    }
    named.iter().any(|(member, _)| member == name).then_some(OWN_NAME)
}

/// Returns whether it is a plain value or a list of plain values.
pub(in super::super) fn is_flat(kind: &Kind) -> bool {
    let shapes = Shapes::of(kind);
    shapes.object.is_none() && shapes.items.is_none_or(is_scalar)
}

/// The reason why brackets, as in `name[property][0]`, do not distinguish the variants of a kind.
fn deep(kind: &Kind, left: usize) -> Option<Why> {
    let shapes = Shapes::of(kind);
    if left == 0 && (shapes.items.is_some() || shapes.object.is_some()) {
        return Some(DEEP);
    }
    if let Some((named, others)) = shapes.object {
        let is_number =
            |name: &str| !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_digit());
        if shapes.items.is_some()
            && (others.is_some() || named.iter().any(|(name, _)| is_number(name)))
        {
            return Some(NUMBERED);
        }
        if named.iter().any(|(name, _)| name.is_empty() || name.contains(['[', ']'])) {
            return Some(BRACKETED);
        }
    }
    shapes.items.into_iter().chain(shapes.members()).find_map(|kind| deep(kind, left - 1))
}
