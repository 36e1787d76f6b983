//! Finds the parameter or field that takes a name with brackets, such as `ids[]` or `page[size]`.
//!
//! Only `deepObject` has such names, but many clients send them for every list and object. To
//! ignore them as undeclared would turn `DELETE /tasks?ids[]=1` into a request without a filter. So
//! a declared list or object takes its name with any brackets, and `deep.rs` reads or refuses them.
//! If several declared names fit, the longest wins. `parts.rs` does the same for multipart bodies.

use super::deep::Branch;
use super::pairs::Pair;
use super::percent::{Plus, decode};
use super::read_style::{Found, Malformed};
use super::{Parameter, Style};

/// Returns true if `name` is `stem` with brackets.
#[inline]
pub(super) fn extends(name: &str, stem: &str) -> bool {
    name.as_bytes().get(stem.len()) == Some(&b'[') && name.starts_with(stem)
}

/// The [stem](Parameter::stem) of a name, unless one of the `others` declares more of that name.
#[inline]
pub(super) fn stem_among(
    others: &[Parameter],
    parameter: &Parameter,
    name: &str,
) -> Option<&'static str> {
    parameter.stem(name).filter(|stem| !is_declared_further(others, parameter, name, stem))
}

#[inline(never)]
fn is_declared_further(
    others: &[Parameter],
    parameter: &Parameter,
    name: &str,
    stem: &str,
) -> bool {
    let declares_more = |other: &Parameter| {
        other.name == name
            || other.has_pair_for(name)
            || other.stem(name).is_some_and(|longer| longer.len() > stem.len())
    };
    // A `deepObject` declares the names of its properties too, so then both get the value.
    let is_property = || {
        let property = name.split_at(stem.len() + 1).1.split(']').next().unwrap_or_default();
        parameter.style == Style::Deep && parameter.kind.names(property)
    };
    others.iter().any(|other| other.place == parameter.place && declares_more(other))
        && !is_property()
}

/// Writes the JSON of a parameter whose names can have brackets.
#[inline(never)]
pub(super) fn push(
    out: &mut String,
    parameter: &Parameter,
    pairs: &[Pair<'_>],
    others: &[Parameter],
) -> Found {
    let mut root = Branch::default();
    for Pair { name, value } in pairs {
        let (property, brackets) = match stem_among(others, parameter, name) {
            Some(stem) => ((stem != parameter.name).then_some(stem), name.split_at(stem.len()).1),
            None if parameter.takes_as_property(name, others) => (Some(&**name), ""),
            None if name == parameter.name && !parameter.is_absent(value) => (None, ""),
            None => continue,
        };
        let text = decode(value, Plus::Space).ok_or(Malformed::PercentEncoding)?;
        root.insert(property, brackets, text.into_owned())?;
    }
    root.push_root(out, parameter.kind_in_brackets())
}
