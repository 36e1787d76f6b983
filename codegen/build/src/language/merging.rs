//! The `merge-files` setting, under which a contract means the same however it's split into files.
//!
//! A split document is lowered both ways. With the setting, the unmerged reading supplies the
//! former names of types and the former IDs of changes. Without it, the merged reading shows what
//! the setting would change.

use std::collections::{BTreeMap, HashSet};
use std::path::Path;

use counterpart_diagnostic::{Diagnostics, codes};
use counterpart_model::{Contract, Shape, Type};
use counterpart_openapi::{Lowered, renamed_types};

use crate::build::Build;
use crate::product::{Generation, Product};

pub(crate) const KEY: &str = "merge-files";

/// What the setting would change for a crate that doesn't have it.
#[derive(Debug, Default)]
pub(crate) struct Advice {
    /// The merged name for each type name that only the unmerged reading has.
    renamed: BTreeMap<String, String>,
    corrects_types: bool,
    is_harmful: bool,
    keeps_items: bool,
}

impl Advice {
    /// Compares the two readings, and adds the warnings that only the merged one reveals.
    pub(super) fn new<'w>(
        unmerged: &mut Lowered<'w>,
        (merged, of_merged): (&Lowered<'w>, &Diagnostics),
        diagnostics: &mut Diagnostics,
    ) -> Self {
        let renames_xml = diagnostics.iter().any(|found| found.code == codes::lower::UNMERGED);
        let mut effect = unmerged.compare_with_merged(merged);
        // If the split makes a discriminator unusable, both of its warnings give the same advice.
        diagnostics.amend(|found| {
            let place =
                found.labels.first().filter(|_| found.code == codes::lower::DISCRIMINATOR)?;
            let mut warnings = effect.warnings.iter();
            let cause = warnings.find(|one| one.labels.iter().any(|at| at.span == place.span))?;
            Some(found.clone().help(cause.help.clone()?))
        });
        let unlisted = of_merged.iter().filter(|found| found.code == codes::lower::UNLISTED_CHILD);
        unlisted.for_each(|found| effect.warnings.push(found.clone()));
        if !effect.warnings.is_empty() {
            diagnostics.extend(effect.warnings);
            diagnostics.sort();
        }
        Self {
            corrects_types: effect.corrects_types || renames_xml,
            // A child that only the merged reading finds may have a broken reference.
            is_harmful: effect.loses_discriminator || of_merged.iter().any(Product::is_fault),
            ..Self::default()
        }
    }

    /// Adds the renamed types, once both readings have their final names.
    pub(super) fn add_names(&mut self, build: &Build, merged: &Contract, unmerged: &Contract) {
        self.renamed = renamed_types(merged, unmerged);
        // Other crates refer to the fingerprints of a types-only crate, which have no aliases.
        if !self.renamed.is_empty() && !build.only_types {
            let mut settings = build.settings();
            settings.former_names.clone_from(&self.renamed);
            self.keeps_items =
                counterpart_emit::keeps_items(merged, unmerged, &settings, build.sides);
        }

        // An alias is a root entry's own name, so it's no sign that a move has renamed a type.
        for (_, definition) in unmerged.types.iter() {
            if matches!(definition.shape, Shape::Alias(Type::Named(_))) {
                self.renamed.remove(&definition.name.rust);
            }
        }
    }
}

impl Generation {
    /// Returns true if [`Build::merge_files`] would correct a type, or rename types without losing
    /// any item.
    #[doc(hidden)]
    pub fn should_merge_files(&self) -> bool {
        let Advice { corrects_types, is_harmful, keeps_items, .. } = self.merge_advice;
        (corrects_types || keeps_items) && !is_harmful
    }

    /// Returns a note if a type of the crate in `folder` is about to be renamed only because its
    /// schema has moved to another file.
    #[doc(hidden)]
    pub fn moved_schema_note(&self, folder: &Path) -> Option<String> {
        let renamed = &self.merge_advice.renamed;
        if renamed.is_empty() {
            return None;
        }

        let types = folder.join("src/types");
        let mut files = crate::write::files_below(&types).ok()?;
        files.push(types.with_extension("rs"));
        let texts = files.iter().filter(|file| file.is_file()).map(std::fs::read_to_string);
        let old: String = texts.flatten().collect();
        let words: HashSet<&str> = old.split(|c: char| !c.is_alphanumeric() && c != '_').collect();

        let (now, before) = renamed
            .iter()
            .find(|(now, was)| words.contains(&***was) && !words.contains(&***now))?;
        Some(format!(
            "`{before}` is now `{now}`, because its schema is in another file; to keep such \
             names, set `{KEY} = true` in `{}`",
            folder.join(crate::config::FILE).display()
        ))
    }
}
