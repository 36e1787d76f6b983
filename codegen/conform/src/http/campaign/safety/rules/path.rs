//! Whether `DELETE /teams/3`, meant for the run's team with ID 3, could reach another team.
//!
//! This only applies to a serial number that the user didn't name, in a parameter such as `{team}`
//! whose name doesn't say that it's an ID.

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
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Reader {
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
    use super::*;

    #[test]
    fn the_first_rule_that_applies_wins() {
        let both = Evidence {
            reader: Reader::ById,
            takes_ids: false,
            has_name: true,
            has_second_number: true,
        };
        let by_id = Evidence { takes_ids: true, ..both };

        for (path, expected) in [
            (Evidence { reader: Reader::ByName, ..both }, Interpretation::Intended),
            (Evidence { reader: Reader::Missing, ..by_id }, Interpretation::SecondNumber),
            (Evidence { has_name: false, ..both }, Interpretation::Intended),
            (both, Interpretation::Name),
            (by_id, Interpretation::Intended),
        ] {
            assert_eq!(judge(&path), expected);
        }
    }
}
