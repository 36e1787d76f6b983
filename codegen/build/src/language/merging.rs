//! The `merge-files` setting, under which a contract means the same however it's split into files.
//!
//! A split document is lowered both ways. With the setting, the unmerged reading supplies the
//! former names of types and the former IDs of changes. Without it, the merged reading shows what
//! the setting would change.

use std::collections::{BTreeMap, HashSet};
use std::path::Path;

use counterpart_diagnostic::{Diagnostics, codes};
use counterpart_model::{Contract, Shape, Type};
use counterpart_openapi::{DiscriminatorValues, Lowered, renamed_types};

use crate::build::Build;
use crate::product::{Generation, Product};

pub(crate) const KEY: &str = "merge-files";

/// What the setting changes. Most fields are only set for a crate that doesn't have it.
#[derive(Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is an independent finding")]
pub(crate) struct Advice {
    /// The merged name for each type name that only the unmerged reading has.
    renamed: BTreeMap<String, String>,
    corrects_types: bool,
    is_harmful: bool,
    keeps_items: bool,
    /// The discriminator values that are only accepted with the setting.
    only_merged: Vec<DiscriminatorValues>,
    /// The discriminator values that are only accepted without it.
    only_unmerged: Vec<DiscriminatorValues>,
    is_merged: bool,
}

impl Advice {
    /// Compares the two readings for a crate that has the setting.
    pub(super) fn of_merged<'w>(merged: &Lowered<'w>, unmerged: &Lowered<'w>) -> Self {
        Self {
            only_merged: merged.values_missing_from(unmerged),
            only_unmerged: unmerged.values_missing_from(merged),
            is_merged: true,
            ..Self::default()
        }
    }

    /// Describes how the setting changes the accepted values, if it does.
    pub(crate) fn effect_on_values(&self) -> Option<String> {
        let sides = [("with", &self.only_merged), ("without", &self.only_unmerged)];
        let effects = sides.into_iter().flat_map(|(side, all)| {
            all.iter().map(move |DiscriminatorValues { property, values }| {
                let values: Vec<String> = values.iter().map(|value| format!("`{value}`")).collect();
                let values = crate::drift::first_few(&values);
                format!("discriminator `{property}` only recognizes {values} {side} it")
            })
        });
        let effects: Vec<String> = effects.collect();
        (!effects.is_empty()).then(|| {
            format!("`{KEY}` changes what callers may send: {}", crate::drift::first_few(&effects))
        })
    }

    /// Compares the two readings, and adds the warnings that only the merged one reveals.
    pub(super) fn new<'w>(
        unmerged: &mut Lowered<'w>,
        (merged, of_merged): (&Lowered<'w>, &Diagnostics),
        diagnostics: &mut Diagnostics,
    ) -> Self {
        let renames_xml = diagnostics.iter().any(|found| found.code == codes::lower::UNMERGED);
        let values = Self::of_merged(merged, unmerged);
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
            is_merged: false,
            ..values
        }
    }

    /// Adds the renamed types, once both readings have their final names.
    pub(super) fn add_names(&mut self, build: &Build, merged: &Contract, unmerged: &Contract) {
        self.renamed = renamed_types(merged, unmerged);
        // Other crates refer to the fingerprints of a types-only crate, which have no aliases.
        if !self.renamed.is_empty() && !build.only_types {
            let mut settings = build.settings();
            settings.former_names.clone_from(&self.renamed);
            self.keeps_items = counterpart_emit::keeps_items(merged, unmerged, &settings);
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

        let old = generated_types(folder)?;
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

    /// Returns a note if the crate in `folder` was generated with the opposite setting, and that
    /// changes the accepted values.
    ///
    /// Nothing records the former setting, and both bundles mean the same. But only one reading has
    /// these values in its code.
    #[doc(hidden)]
    pub fn merge_change_note(&self, folder: &Path) -> Option<String> {
        let advice = &self.merge_advice;
        let effect = advice.effect_on_values()?;
        let old = generated_types(folder)?;
        let old_document = std::fs::read_to_string(folder.join("openapi.json")).ok();
        let files = self.product.files.iter().filter(|file| file.path.starts_with("src/types"));
        let new: String = files.map(|file| file.text.as_str()).collect();

        let has_moved = |all: &[DiscriminatorValues], is_gained: bool| {
            all.iter().flat_map(|one| &one.values).any(|value| {
                let literal = format!("{value:?}");
                let [before, after] = [&old, &new].map(|code| code.matches(&literal).count());
                let is_new = old_document.as_ref().is_some_and(|text| !text.contains(&literal));
                !is_new && if is_gained { after > before } else { after < before }
            })
        };
        let has_changed = has_moved(&advice.only_merged, advice.is_merged)
            || has_moved(&advice.only_unmerged, !advice.is_merged);
        let state = if advice.is_merged { "on" } else { "off" };
        (has_changed && !old.is_empty()).then(|| format!("turning {state} {effect}"))
    }
}

/// Returns the code of the types that the crate in `folder` has so far.
fn generated_types(folder: &Path) -> Option<String> {
    let types = folder.join("src/types");
    let mut files = crate::write::files_below(&types).ok()?;
    files.push(types.with_extension("rs"));
    let texts = files.iter().filter(|file| file.is_file()).map(std::fs::read_to_string);
    Some(texts.flatten().collect())
}
