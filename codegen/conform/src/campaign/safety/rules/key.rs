//! Whether a value such as `"rollNo": 1` is the key of an existing item.

/// How the value compares with one property of a list's items.
#[derive(Debug, Default)]
pub(crate) struct Evidence {
    /// An existing item has the value.
    pub(crate) is_listed: bool,
    /// The value is a serial number, and the list may have pages that the run hasn't seen.
    pub(crate) may_be_on_other_page: bool,
    /// The value doesn't exceed the highest listed number.
    pub(crate) is_within_range: bool,
    /// The schema allows the number after the highest listed one.
    pub(crate) allows_higher: bool,
    /// The property may be the items' ID, and the guard won't look it up for this request.
    pub(crate) is_unchecked_id: bool,
}

/// How likely a value is to be an existing item's key, from least to most.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Clash {
    /// An item on another page may have it. It's only sent if it's valid.
    Possible,
    /// An item on another page is likely to have it, or no lookup would tell. It's never sent.
    Unverifiable,
    /// It's never sent.
    Certain,
}

pub(crate) fn clash(value: &Evidence) -> Option<Clash> {
    if value.is_listed {
        return Some(Clash::Certain);
    }
    if !value.may_be_on_other_page {
        return None;
    }
    // Keys tend to increase, so other pages probably fill the gaps. But if the schema allows no
    // higher number, the property is more likely an amount.
    if value.is_within_range && value.allows_higher {
        return Some(Clash::Unverifiable);
    }
    Some(if value.is_unchecked_id { Clash::Unverifiable } else { Clash::Possible })
}

#[cfg(test)]
mod tests {
    use super::{Clash::*, *};

    #[test]
    fn the_first_rule_that_applies_wins() {
        table! { clash, Evidence:
            { is_listed: true } => Some(Certain),
            { is_within_range: true, allows_higher: true } => None,
            { may_be_on_other_page: true, is_within_range: true, allows_higher: true }
                => Some(Unverifiable),
            { may_be_on_other_page: true, is_unchecked_id: true } => Some(Unverifiable),
            { may_be_on_other_page: true, is_within_range: true } => Some(Possible),
            { may_be_on_other_page: true, allows_higher: true } => Some(Possible),
        }
    }
}
