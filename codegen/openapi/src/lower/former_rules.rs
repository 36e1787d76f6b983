//! The ways in which 0.1 releases could read an OpenAPI document.
//!
//! A change's ID depends on them, and accept files store IDs. So `diff` compares two versions under
//! these rules if an entry matches nothing otherwise. `conform --accept` does the same for its IDs.

/// The rules that apply. The default has none.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "the rules are independent")]
pub struct FormerRules {
    /// A root entry that refers to a schema in another file is an alias, rather than that schema.
    pub keeps_files_apart: bool,
    pub skips_query: bool,
    /// An inline schema with a `mapping` is a struct.
    pub ignores_inline_parents: bool,
    /// A `$ref` in place of `paths` isn't followed.
    pub ignores_sections: bool,
    /// Types are those of the `v2` interface, which applied unless a crate had chosen `v4`.
    pub has_v2_types: bool,
    /// Paths and names aren't repaired, and keywords such as a nested `writeOnly` aren't
    /// interpreted. Every 0.1 release had this rule.
    pub has_former_conventions: bool,
}

impl FormerRules {
    /// Returns every combination of the rules that affect either version. Only OpenAPI has any.
    pub fn combinations([mut old, mut new]: [Self; 2]) -> Vec<Self> {
        let fields: [fn(&mut Self) -> &mut bool; 5] = [
            |rules| &mut rules.keeps_files_apart,
            |rules| &mut rules.skips_query,
            |rules| &mut rules.ignores_inline_parents,
            |rules| &mut rules.ignores_sections,
            |rules| &mut rules.has_v2_types,
        ];
        let common = Self { has_former_conventions: true, ..Self::default() };
        let mut all = Vec::from_iter(new.has_former_conventions.then_some(common));
        for field in fields.into_iter().filter(|field| *field(&mut old) || *field(&mut new)) {
            for mut rules in all.clone() {
                *field(&mut rules) = true;
                all.push(rules);
            }
        }
        all
    }

    /// Returns true if operations may have been skipped.
    pub fn omits_operations(self) -> bool {
        self.skips_query || self.ignores_sections
    }
}
