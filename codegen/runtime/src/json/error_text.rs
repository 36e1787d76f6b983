//! The texts that describe invalid values and requests, for example in the `detail` of a 400
//! response.
//!
//! The text of a violation is a phrase that follows the name of the value:
//! `/name must be a string`. Clients use the same texts for invalid responses.

use std::fmt::{Display, from_fn};

pub(crate) const REQUIRED: &str = "is required";
pub(crate) const NOT_FINITE: &str = "contains NaN or an infinite number";
pub(crate) const REPEATED: &str = "appears more than once";
pub(crate) const NOT_ALLOWED: &str = "is not allowed";
pub(crate) const UNDECLARED: &str = "is not a property of this object";
pub(crate) const ADDITIONAL_ITEM: &str = "is an additional item, which is not allowed";
pub(crate) const OUT_OF_RANGE: &str = "is out of range";
#[cfg(any(feature = "client", feature = "server"))]
pub(crate) const FOREIGN: &str = "has none of the declared properties";
#[cfg(any(feature = "client", feature = "server"))]
pub(crate) const FAILURE: &str = "reports a failure, and doesn't match its schema";
pub(crate) const TOO_PRECISE: &str = "has more digits than are supported";
pub(crate) const UNSUPPORTED_VALUE: &str = "is not a supported value";
pub(crate) const UNFIT: &str =
    "contains a value that cannot be written in the format of the contract";
pub(crate) const DUPLICATE_ITEM: &str = "must not repeat an earlier item";
pub(crate) const TOO_DEEP: &str = "is nested too deeply";
pub(crate) const TOO_COMPLEX: &str = "is too complex to be validated";

/// Follows the violations of a response.
#[cfg(any(feature = "client", feature = "server"))]
pub(crate) const TOLERABLE: &str = "a tolerant client accepts this; set `tolerant = true` in `counterpart.toml`, or call \
     `Build::tolerant`";

pub(crate) const STRING: &str = "must be a string";
pub(crate) const BOOLEAN: &str = "must be true or false";
pub(crate) const NUMBER: &str = "must be a number";
#[cfg(any(feature = "client", feature = "server"))]
pub(crate) const LEADING_ZERO: &str = "must be a number without a leading zero";
pub(crate) const INTEGER: &str = "must be an integer";
pub(crate) const ARRAY: &str = "must be an array";
pub(crate) const OBJECT: &str = "must be an object";
pub(crate) const NULL: &str = "must be null";
pub(crate) const DATE_TIME_RANGE: &str = "must be in the years 0 to 9999";

pub(crate) fn types<'n>(names: impl ExactSizeIterator<Item = &'n str> + Clone) -> impl Display {
    from_fn(move |f| write!(f, "must be of type {}", list(names.clone())))
}

pub(crate) fn constant(value: impl Display) -> impl Display {
    from_fn(move |f| write!(f, "must be {value}"))
}

pub(crate) fn enumeration<'n>(
    names: impl ExactSizeIterator<Item = &'n str> + Clone,
) -> impl Display {
    from_fn(move |f| write!(f, "must be one of {}", list(names.clone())))
}

pub(crate) fn excluded(value: impl Display) -> impl Display {
    from_fn(move |f| write!(f, "must not be {value}"))
}

pub(crate) fn pattern(pattern: impl Display) -> impl Display {
    from_fn(move |f| write!(f, "must match {pattern}"))
}

pub(crate) fn integer_range(minimum: i128, maximum: i128) -> impl Display {
    from_fn(move |f| write!(f, "must be an integer from {minimum} to {maximum}"))
}

pub(crate) fn minimum(limit: impl Display) -> impl Display {
    from_fn(move |f| write!(f, "must be at least {limit}"))
}

pub(crate) fn maximum(limit: impl Display) -> impl Display {
    from_fn(move |f| write!(f, "must be at most {limit}"))
}

pub(crate) fn exclusive_minimum(limit: impl Display) -> impl Display {
    from_fn(move |f| write!(f, "must be greater than {limit}"))
}

pub(crate) fn exclusive_maximum(limit: impl Display) -> impl Display {
    from_fn(move |f| write!(f, "must be less than {limit}"))
}

pub(crate) fn multiple_of(factor: impl Display) -> impl Display {
    from_fn(move |f| write!(f, "must be a multiple of {factor}"))
}

pub(crate) fn characters(min: usize, max: usize) -> impl Display {
    from_fn(move |f| write!(f, "must hold {}", amount(min, max, ["character", "characters"])))
}

#[cfg(any(feature = "client", feature = "server"))]
pub(crate) fn bytes(min: u64, max: u64) -> impl Display {
    let [min, max] = [min, max].map(|limit| usize::try_from(limit).unwrap_or(usize::MAX));
    from_fn(move |f| write!(f, "must hold {}", amount(min, max, ["byte", "bytes"])))
}

pub(crate) fn items(min: usize, max: usize) -> impl Display {
    from_fn(move |f| write!(f, "must hold {}", amount(min, max, ["item", "items"])))
}

/// `contains` with `minContains` and `maxContains`.
pub(crate) fn matching_items(min: usize, max: usize) -> impl Display {
    let amount = amount(min, max, ["matching item", "matching items"]);
    from_fn(move |f| write!(f, "must contain {amount}"))
}

pub(crate) fn properties(min: usize, max: usize) -> impl Display {
    from_fn(move |f| write!(f, "must have {}", amount(min, max, ["property", "properties"])))
}

pub(crate) fn excluded_property(name: &str) -> impl Display {
    from_fn(move |f| write!(f, "must not have the property `{name}`"))
}

pub(crate) fn duplicate_values(names: &[&str]) -> impl Display {
    from_fn(move |f| write!(f, "must not repeat the {} of an earlier item", names.join(" and ")))
}

/// `oneOf`, if two alternatives match. They are counted from 1.
pub(crate) fn several_alternatives(first: usize, second: usize) -> impl Display {
    from_fn(move |f| {
        write!(
            f,
            "must match exactly one alternative, but matches alternatives {first} and {second}"
        )
    })
}

/// `oneOf` or `anyOf`, if no alternative matches.
pub(crate) const NO_ALTERNATIVE: &str = "matches none of the allowed forms";

/// Adds the type of a value to the text of a violation, if that is about its type.
#[cfg(any(feature = "client", feature = "server"))]
pub(crate) fn with_type(text: &str, noun: &str) -> Option<String> {
    if text.starts_with("matches none ") {
        return Some(format!("is {noun}, which {text}"));
    }
    text.starts_with("must be ").then(|| format!("{text}, but is {noun}"))
}

/// Limits in words: "from 1 to 64 items", "at least 1 item", "at most 64 items", "exactly 2 items".
fn amount(min: usize, max: usize, [one, many]: [&str; 2]) -> impl Display {
    let noun = move |count| if count == 1 { one } else { many };
    from_fn(move |f| match (min, max) {
        (min, max) if min == max => write!(f, "exactly {min} {}", noun(min)),
        (min, usize::MAX) => write!(f, "at least {min} {}", noun(min)),
        (0, max) => write!(f, "at most {max} {}", noun(max)),
        (min, max) => write!(f, "from {min} to {max} {many}"),
    })
}

/// Joins names for a sentence. Long lists are cut.
pub(crate) fn list<'n>(names: impl ExactSizeIterator<Item = &'n str>) -> String {
    const MAX_NAMES: usize = 16;
    let others = names.len().saturating_sub(MAX_NAMES);
    let list = names.take(MAX_NAMES).collect::<Vec<_>>().join(", ");
    if others > 0 { format!("{list} and {others} more") } else { list }
}

/// The end of a list of violations that is cut.
pub(crate) fn more(count: usize) -> String {
    format!("and {count} more")
}

/// Text that is not valid JSON. The position follows.
pub(crate) use counterpart_core::json_text::syntax as json;

/// Parameters, forms and multipart bodies whose text cannot be converted to a value.
#[cfg(any(feature = "client", feature = "server"))]
pub(crate) mod parameter {
    pub(crate) const JSON: &str = "is not valid JSON";
    pub(crate) const UTF_8: &str = "is not valid UTF-8";
    pub(crate) const PERCENT_ENCODING: &str = "is not valid percent-encoded UTF-8";
    pub(crate) const MIXED: &str = "is given in several ways at once";
    pub(crate) const PAIRS: &str = "must be a list of names and values";
    pub(crate) const LABEL: &str = "must begin with a dot";
    pub(crate) const MATRIX: &str = "must begin with a semicolon and its name";
    #[cfg(feature = "server")]
    pub(crate) const PARENT_SEGMENT: &str = "must not contain a `..` segment";
    #[cfg(feature = "server")]
    pub(crate) const ABSOLUTE: &str = "must not begin with a slash";
    pub(crate) const NO_LIST: &str = "must not be a list";
    pub(crate) const NO_PROPERTIES: &str = "must not have properties";
    pub(crate) const NEEDS_PROPERTIES: &str = "must be given as `name[property]=value`";
    pub(crate) const NUMBERING: &str = "must number its items from 0 without a gap";
    pub(crate) const BRACKETS: &str = "has an unclosed bracket in its name";

    pub(crate) const NO_BOUNDARY: &str = "is not valid multipart: the media type has no boundary";
    pub(crate) const BOUNDARY_MISSING: &str = "is not valid multipart: the boundary does not occur";
    pub(crate) const INCOMPLETE_PART: &str = "is not valid multipart: the last part is incomplete";
    pub(crate) const LONG_PART_HEAD: &str =
        "is not valid multipart: the header fields of a part exceed 16 KiB";
    pub(crate) const UNNAMED_PART: &str = "is not valid multipart: a part has no name";

    pub(crate) fn too_many_parts(max: usize) -> String {
        format!("is not valid multipart: it has more than {max} parts")
    }

    /// A form that cannot be read because of one of its fields.
    pub(crate) fn form(field: &str, text: &str) -> String {
        let field =
            if field.is_empty() { "a field".to_owned() } else { format!("the field `{field}`") };
        format!("is not a valid form: {field} {text}")
    }
}

/// XML that cannot be read.
#[cfg(all(feature = "xml", any(feature = "client", feature = "server")))]
pub(crate) mod xml {
    pub(crate) const MALFORMED: &str = "it is not well-formed";
    pub(crate) const DOCTYPE: &str = "document type declarations are not supported";
    pub(crate) const ENTITY: &str = "unknown entity";
    pub(crate) const UNCLOSED: &str = "an element is not closed";
    pub(crate) const TOO_DEEP: &str = "elements are nested too deeply";
    pub(crate) const ATTRIBUTE: &str = "invalid attribute";
    pub(crate) const NAMESPACE: &str = "invalid namespace declaration";
    pub(crate) const PREFIX: &str = "undeclared namespace prefix";
    pub(crate) const NO_ROOT: &str = "there is no root element";
    pub(crate) const SEVERAL_ROOTS: &str = "there is more than one root element";

    pub(crate) fn invalid(reason: &str, position: u64) -> String {
        format!("is not valid XML: {reason}, at byte {position}")
    }

    pub(crate) fn root(name: &str) -> String {
        format!("must have the root element `{name}`")
    }

    pub(crate) fn only_items(name: &str) -> String {
        format!("only `{name}` elements are allowed here")
    }

    pub(crate) fn repeated(name: &str) -> String {
        format!("`{name}` appears more than once")
    }
}
