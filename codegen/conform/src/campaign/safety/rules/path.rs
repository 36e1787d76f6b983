//! Whether `DELETE /teams/3`, meant for the run's team with ID 3, could reach another team.
//!
//! This only applies to a serial number that the user didn't name, in a parameter such as `{team}`
//! whose name doesn't say that it's an ID.

#[derive(Debug, Default)]
pub(crate) struct Evidence {
    pub(crate) reader: Reader,
    /// Responses have shown that the operation takes IDs rather than names.
    pub(crate) takes_ids: bool,
    /// An own resource of this kind has a name that the path could take instead.
    pub(crate) has_name: bool,
    /// An own resource of this kind has a `number`, `index` or `iid` that differs from its ID.
    pub(crate) has_second_number: bool,
}

/// How the `GET` for this kind of resource finds it.
#[derive(Debug, Default, PartialEq)]
pub(crate) enum Reader {
    #[default]
    Missing,
    ById,
    ByName,
}

/// How the server may interpret the number. Only `Intended` is safe.
#[derive(Debug, PartialEq)]
pub(crate) enum Interpretation {
    Intended,
    Name,
    SecondNumber,
}

pub(crate) fn judge(path: &Evidence) -> Interpretation {
    // The number already is the resource's name.
    if path.reader == Reader::ByName {
        return Interpretation::Intended;
    }
    // Only a `GET` can confirm which of the two numbers belongs in the path.
    if path.has_second_number && path.reader == Reader::Missing {
        return Interpretation::SecondNumber;
    }
    // An existing team may be called `3`.
    if path.has_name && !path.takes_ids {
        return Interpretation::Name;
    }
    Interpretation::Intended
}

#[cfg(test)]
mod tests {
    use super::{Interpretation::*, *};

    #[test]
    fn the_first_rule_that_applies_wins() {
        table! { judge, Evidence:
            { reader: Reader::ByName, has_name: true } => Intended,
            { reader: Reader::Missing, has_second_number: true, takes_ids: true } => SecondNumber,
            { reader: Reader::ById, has_second_number: true } => Intended,
            { reader: Reader::ById, has_name: true } => Name,
            { has_name: true, takes_ids: true } => Intended,
        }
    }
}
