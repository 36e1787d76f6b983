//! Finds out what merging a document's files would change about its discriminators.

use std::collections::{BTreeSet, HashMap, HashSet};

use counterpart_diagnostic::{Diagnostic, Diagnostics, Span, codes::lower as codes};
use counterpart_document::load::{Node, Workspace};
use counterpart_model::Direction;

use super::{mapping_advice, reference_to};
use crate::Lowered;

pub(crate) const MERGE_HELP: &str =
    "set `merge-files = true` in `counterpart.toml`, or call `Build::merge_files`";

pub(crate) const MERGE_NOTE: &str = "`merge-files` changes what callers may send to match the \
                                     contract; a comparison with a published version won't show \
                                     this correction";

/// A union or a parent schema, and the schemas that its discriminator selects.
#[derive(Debug, Clone)]
pub(crate) struct Family<'a> {
    /// The schema that becomes an enum.
    pub(crate) owner: Node<'a>,
    pub(crate) discriminator: Node<'a>,
    pub(crate) members: Vec<FamilyMember<'a>>,
}

/// A discriminator value, and the named schema that it selects.
#[derive(Debug, Clone)]
pub(crate) struct FamilyMember<'a> {
    pub(crate) value: String,
    pub(crate) schema: Node<'a>,
    /// The schema's name if files are merged.
    pub(crate) name: Option<&'a str>,
    /// The `$ref` in the union, if the discriminator is next to one.
    pub(crate) reference: Option<&'a str>,
}

impl Family<'_> {
    fn values(&self) -> BTreeSet<&str> {
        self.members.iter().map(|member| member.value.as_str()).collect()
    }
}

/// What merging would change about a document's discriminators.
#[derive(Debug, Default)]
pub struct MergeEffect {
    /// The warnings for the unmerged reading.
    pub warnings: Diagnostics,
    /// True if a discriminator would gain a value.
    pub corrects_types: bool,
    /// True if a discriminator that works would stop working.
    pub loses_discriminator: bool,
}

/// The values that a discriminator only accepts in one of a document's two readings.
#[derive(Debug, Clone)]
pub struct DiscriminatorValues {
    pub property: String,
    pub values: Vec<String>,
}

impl<'w> Lowered<'w> {
    /// Returns the discriminator values that this reading accepts, and the other one doesn't.
    #[doc(hidden)]
    pub fn values_missing_from(&self, other: &Self) -> Vec<DiscriminatorValues> {
        let known = other
            .families
            .iter()
            .flat_map(|family| family.values().into_iter().map(|value| (family.owner, value)));
        let known: HashSet<(Node<'w>, &str)> = known.collect();
        let missing = self.families.iter().filter_map(|family| {
            let values = family.values().into_iter();
            let values = values.filter(|value| !known.contains(&(family.owner, *value)));
            let values: Vec<String> = values.map(str::to_owned).collect();
            let property = family.discriminator.get("propertyName")?.as_str()?.to_owned();
            (!values.is_empty()).then_some(DiscriminatorValues { property, values })
        });
        missing.collect()
    }

    /// Compares this unmerged reading with the merged one. It also takes over that reading's
    /// discriminator values, so that [`expand`](crate::expand()) can preserve them.
    #[doc(hidden)]
    pub fn compare_with_merged(&mut self, merged: &Self) -> MergeEffect {
        let own: HashMap<Node<'w>, BTreeSet<&str>> =
            self.families.iter().map(|family| (family.owner, family.values())).collect();
        let mut is_used = HashMap::<Span, bool>::new();
        for (_, definition) in merged.contract.types.iter() {
            // Other crates use the types of a schema file.
            *is_used.entry(definition.origin.span).or_default() |=
                definition.direction != Direction::default() || merged.is_schema_file;
        }

        let mut effect = MergeEffect::default();
        let none = BTreeSet::new();
        for family in &merged.families {
            let known = own.get(&family.owner).unwrap_or(&none);
            if !family.values().is_subset(known) {
                effect.corrects_types = true;
                if is_used.get(&family.owner.place()) != Some(&false) {
                    effect.warnings.push(warning(self.resolver.workspace(), family, known));
                }
            }
        }
        effect.loses_discriminator =
            own.keys().any(|owner| merged.families.iter().all(|family| family.owner != *owner));

        self.families.extend_from_slice(&merged.families);
        effect
    }
}

/// Reports the values of a merged family that aren't among the `known` ones.
fn warning(workspace: &Workspace, family: &Family<'_>, known: &BTreeSet<&str>) -> Diagnostic {
    const SHOWN: usize = 5;

    let Family { discriminator, members, .. } = family;
    let missing = members.iter().filter(|member| !known.contains(member.value.as_str()));
    let missing: Vec<(&str, String)> = missing
        .map(|member| {
            let relative = || reference_to(workspace, *discriminator, member.schema);
            (member.value.as_str(), member.reference.map_or_else(relative, str::to_owned))
        })
        .collect();

    let mut values: Vec<String> =
        missing.iter().take(SHOWN).map(|(value, _)| format!("`{value}`")).collect();
    values.extend((missing.len() > SHOWN).then(|| format!("{} more", missing.len() - SHOWN)));
    let property = discriminator.get("propertyName").and_then(Node::as_str).unwrap_or_default();
    let message = format!(
        "discriminator `{property}` doesn't recognize {}, because the schemas are split across \
         files",
        values.join(", ")
    );
    // Swagger 2.0 has no `mapping`.
    let help = if workspace.is_converted() {
        MERGE_HELP.to_owned()
    } else {
        format!("{MERGE_HELP}; alternatively, {}", mapping_advice(*discriminator, &missing))
    };
    Diagnostic::warning(codes::UNMERGED, message)
        .at(discriminator.place(), "valid values may be rejected, or lose properties")
        .note(MERGE_NOTE)
        .help(help)
}
