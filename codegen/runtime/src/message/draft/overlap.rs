//! Inputs that share a name in the query or the cookies, such as a `word` parameter and an
//! exploded object with a `word` property.

use super::add;
use crate::message::percent::{Plus, decode};
use std::borrow::Cow;
use std::collections::BTreeMap;

/// Appends one input's encoded pairs to `list`, skipping each name that's already there with the
/// same values. A server would reject the duplicate, or read an array's items twice.
pub(super) fn add_once(list: &mut String, separator: &str, pairs: &[(String, String)]) {
    let earlier = list.clone();
    let earlier = by_name(earlier.split(separator).filter_map(|pair| pair.split_once('=')));
    let is_shared = |(name, _): &(&str, &str)| earlier.contains_key(&decoded(name));
    let mut duplicates =
        by_name(pairs.iter().map(|(name, value)| (&**name, &**value)).filter(is_shared));
    duplicates.retain(|name, values| earlier.get(name) == Some(values));

    for (name, value) in pairs.iter().filter(|(name, _)| !duplicates.contains_key(&decoded(name))) {
        add(list, separator, name, value);
    }
}

fn by_name<'p>(
    pairs: impl Iterator<Item = (&'p str, &'p str)>,
) -> BTreeMap<Cow<'p, str>, Vec<Cow<'p, str>>> {
    let mut values = BTreeMap::<_, Vec<_>>::new();
    for (name, value) in pairs {
        values.entry(decoded(name)).or_default().push(decoded(value));
    }
    values
}

fn decoded(text: &str) -> Cow<'_, str> {
    decode(text, Plus::Itself).unwrap_or(text.into())
}
