//! The ways in which 0.1 releases could read an OpenAPI document.
//!
//! A change's ID depends on them, and accept files store IDs. So `diff` compares two versions under
//! these rules if an entry matches nothing otherwise. Nothing else reads a document this way.

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct FormerRules {
    /// A root entry that refers to a schema in another file is an alias, rather than that schema.
    pub(super) keeps_files_apart: bool,
    pub(super) skips_query: bool,
    /// A `$ref` in place of `paths` isn't followed.
    pub(super) ignores_sections: bool,
}

impl FormerRules {
    pub(crate) const NONE: Self =
        Self { keeps_files_apart: false, skips_query: false, ignores_sections: false };

    /// Returns every nonempty combination of the rules that affect either version.
    pub(crate) fn combinations([old, new]: [Self; 2]) -> Vec<Self> {
        let values = |affects: fn(Self) -> bool| {
            if affects(old) || affects(new) { &[false, true][..] } else { &[false] }
        };
        let mut all = Vec::new();
        for &ignores_sections in values(|rules| rules.ignores_sections) {
            for &skips_query in values(|rules| rules.skips_query) {
                for &keeps_files_apart in values(|rules| rules.keeps_files_apart) {
                    all.push(Self { keeps_files_apart, skips_query, ignores_sections });
                }
            }
        }
        all.retain(|rules| *rules != Self::NONE);
        all
    }

    pub(super) fn omits_operations(self) -> bool {
        self.skips_query || self.ignores_sections
    }
}
