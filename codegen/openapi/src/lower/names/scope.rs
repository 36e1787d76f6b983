//! Assigns identifiers to all names of one scope.

use super::Claim;
use super::reserved::Reserved;
use std::collections::{BTreeMap, HashSet};

/// The identifiers of one scope, such as the fields of a struct or the types of a contract.
#[derive(Debug, Default, Clone)]
pub(crate) struct Scope {
    taken: HashSet<String>,
    reserved: Option<&'static Reserved>,
}

impl Scope {
    /// A scope in which every identifier is free.
    pub(crate) fn new() -> Self {
        Self::default()
    }

    /// A scope that avoids identifiers that generated code uses itself.
    pub(crate) fn avoiding(reserved: &'static Reserved) -> Self {
        Self { taken: HashSet::new(), reserved: Some(reserved) }
    }

    /// Takes an identifier, so that no claim gets it.
    pub(crate) fn take(&mut self, identifier: impl Into<String>) {
        self.taken.insert(identifier.into());
    }

    /// Gives each claim an identifier.
    ///
    /// If several claims want the same identifier, an exact match gets it, and the others continue
    /// with their next spelling. Claims without a spelling left get numbers. The order of the
    /// claims makes no difference.
    pub(crate) fn assign(&mut self, claims: &[Claim]) -> Vec<String> {
        let names = self.assign_spellings(claims);
        self.number(claims, names)
    }

    /// Like [`assign`](Self::assign), but returns `None` for the claims that need a number.
    pub(crate) fn assign_spellings(&mut self, claims: &[Claim]) -> Vec<Option<String>> {
        let mut names: Vec<Option<String>> = vec![None; claims.len()];
        let rounds = claims.iter().map(|claim| claim.spellings().len()).max().unwrap_or_default();
        for round in 0..rounds {
            for (identifier, rivals) in self.rivals(claims, &names, round) {
                let exact = rivals.iter().filter(|(claim, _)| round == 0 && claim.is_exact());
                let winner = match (rivals.as_slice(), exact.collect::<Vec<_>>().as_slice()) {
                    ([(_, only)], _) | (_, [(_, only)]) => *only,
                    _ => continue,
                };
                if let Some(name) = names.get_mut(winner) {
                    self.taken.insert(identifier.clone());
                    *name = Some(identifier);
                }
            }
        }
        names
    }

    /// Like [`assign`](Self::assign), but the claims marked `true` get the identifiers that they'd
    /// have without the others.
    pub(crate) fn assign_preferred(&mut self, claims: Vec<(Claim, bool)>) -> Vec<String> {
        let marks: Vec<bool> = claims.iter().map(|(_, is_preferred)| *is_preferred).collect();
        let (preferred, others): (Vec<_>, Vec<_>) =
            claims.into_iter().partition(|(_, is_preferred)| *is_preferred);
        let [mut preferred, mut others] = [preferred, others].map(|group| {
            let claims: Vec<Claim> = group.into_iter().map(|(claim, _)| claim).collect();
            self.assign(&claims).into_iter()
        });

        let next = |is_preferred| if is_preferred { preferred.next() } else { others.next() };
        marks.into_iter().filter_map(next).collect()
    }

    /// The free identifiers that are wanted in this round, with the claims that want them.
    fn rivals<'c>(
        &self,
        claims: &'c [Claim],
        names: &[Option<String>],
        round: usize,
    ) -> BTreeMap<String, Vec<(&'c Claim, usize)>> {
        let mut rivals: BTreeMap<String, Vec<(&Claim, usize)>> = BTreeMap::new();
        let nameless = claims.iter().zip(names).enumerate().filter(|(_, (_, name))| name.is_none());
        for (index, (claim, _)) in nameless {
            let identifier = claim.spellings().get(round).map(|spelling| self.unreserved(spelling));
            if let Some(identifier) =
                identifier.filter(|identifier| !self.taken.contains(identifier))
            {
                rivals.entry(identifier).or_default().push((claim, index));
            }
        }
        rivals
    }

    /// Gives numbers to the remaining claims: the plainest spelling first, then the same with 2, 3
    /// and so on.
    pub(crate) fn number(
        &mut self,
        claims: &[Claim],
        mut names: Vec<Option<String>>,
    ) -> Vec<String> {
        let mut next: BTreeMap<String, usize> = BTreeMap::new();
        let mut nameless: Vec<(&Claim, &mut Option<String>)> =
            claims.iter().zip(&mut names).filter(|(_, name)| name.is_none()).collect();
        nameless.sort_by_key(|(claim, _)| claim.order());
        for (claim, name) in nameless {
            let plainest =
                claim.spellings().first().map_or_default(|spelling| self.unreserved(spelling));
            let number = next.entry(plainest.clone()).or_insert(1);
            *name = Some(loop {
                let candidate =
                    if *number == 1 { plainest.clone() } else { numbered(&plainest, *number) };
                *number += 1;
                if self.taken.insert(candidate.clone()) {
                    break candidate;
                }
            });
        }
        names.into_iter().map(Option::unwrap_or_default).collect()
    }

    fn unreserved(&self, identifier: &str) -> String {
        self.reserved.map_or_else(|| identifier.to_owned(), |reserved| reserved.avoid(identifier))
    }
}

/// `Pet2`, `pet_2`, `V1_2`. A raw identifier need not be raw with a number, and `Self_` needs no
/// underscore.
fn numbered(identifier: &str, number: usize) -> String {
    let plain = identifier.strip_prefix("r#").unwrap_or(identifier);
    let is_field = plain.starts_with(char::is_lowercase);
    let plain = if is_field { plain } else { plain.trim_end_matches('_') };
    let separator = if is_field && !plain.ends_with('_')
        || plain.ends_with(|last: char| last.is_ascii_digit())
    {
        "_"
    } else {
        ""
    };
    format!("{plain}{separator}{number}")
}

#[cfg(test)]
mod tests {
    use super::super::{PROBLEMS, TYPES};
    use super::*;

    /// Checks that names get the same identifiers in every order, written as `wire=identifier`.
    fn check(claim: fn(&str) -> Claim, names: &[&str], expected: &str) {
        let mut names = names.to_vec();
        for _ in 0..names.len() {
            names.rotate_left(1);
            for names in [names.clone(), names.iter().rev().copied().collect()] {
                let claims: Vec<Claim> = names.iter().map(|name| claim(name)).collect();
                let assigned = Scope::new().assign(&claims);
                let mut shown: Vec<String> = names
                    .iter()
                    .zip(assigned)
                    .map(|(name, identifier)| format!("{name}={identifier}"))
                    .collect();
                shown.sort();
                assert_eq!(shown.join(" "), expected);
            }
        }
    }

    #[test]
    fn an_exact_match_gets_the_identifier() {
        check(Claim::field, &["_id", "id"], "_id=underscore_id id=id");
        check(
            Claim::field,
            &["user-id", "user_id", "userId"],
            "user-id=user_dash_id userId=user_id_2 user_id=user_id",
        );
        check(Claim::field, &["type", "@type"], "@type=at_type type=r#type");
        check(Claim::variant, &["Active", "active"], "Active=Active active=Active2");
    }

    #[test]
    fn names_that_differ_in_symbols_spell_them_out() {
        check(Claim::variant, &["GMT-1", "GMT+1"], "GMT+1=GmtPlus1 GMT-1=GmtMinus1");
        check(
            Claim::variant,
            &["Etc/GMT-1", "Etc/GMT+1", "Etc/GMT"],
            "Etc/GMT+1=EtcGmtPlus1 Etc/GMT-1=EtcGmtMinus1 Etc/GMT=EtcGmt",
        );
        check(Claim::variant, &["a.b", "a/b"], "a.b=ADotB a/b=ASlashB");
        check(Claim::field, &["$ref", "@ref"], "$ref=dollar_ref @ref=at_ref");
    }

    #[test]
    fn names_that_differ_in_case_get_numbers() {
        check(Claim::variant, &["asc", "ASC", "aSC"], "ASC=Asc2 aSC=ASc asc=Asc");
        check(Claim::field, &["userID", "userId"], "userID=user_id_2 userId=user_id");
    }

    #[test]
    fn a_spelling_never_takes_the_name_of_an_exact_match() {
        check(
            Claim::field,
            &["_id", "id", "underscore_id"],
            "_id=id_2 id=id underscore_id=underscore_id",
        );
    }

    #[test]
    fn identifiers_of_generated_code_are_avoided() {
        let assign = |reserved, names: &[&str]| {
            let claims: Vec<Claim> = names.iter().map(|name| Claim::variant(name)).collect();
            Scope::avoiding(reserved).assign(&claims).join(" ")
        };
        assert_eq!(assign(&TYPES, &["Option", "self", "Pet"]), "OptionSchema SelfSchema Pet");
        assert_eq!(assign(&PROBLEMS, &["option"]), "OptionProblem");
    }

    #[test]
    fn numbers_fit_the_identifier() {
        let numbered = [("Pet", 2), ("V1", 2), ("pet", 2), ("r#type", 2), ("Self_", 2)]
            .map(|(identifier, number)| numbered(identifier, number));
        assert_eq!(numbered, ["Pet2", "V1_2", "pet_2", "type_2", "Self2"]);
    }
}
