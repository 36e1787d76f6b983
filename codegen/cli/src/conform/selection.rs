//! Decides which operations a run may call, from `--only`, `--skip` and the overlays.

use std::cell::LazyCell;

use counterpart_conform::http::{Document, Hints, Selection, Topic};
use counterpart_diagnostic::nearest_name;
use counterpart_diagnostic::render::escape;

use super::Conform;
use crate::source::Source;

/// Selects the operations of `tested`, which was loaded from `source`.
pub(super) fn select_operations(
    arguments: &Conform,
    source: &Source,
    tested: (&Document, &Hints),
) -> Result<Selection, String> {
    let other = other_view(arguments, source)?;
    let other = other.as_ref().map_or(tested, |(document, hints)| (document, hints));
    let is_known = |pattern: &str| {
        let only = [pattern.to_owned()];
        [tested, other].iter().any(|(view, hints)| Selection::new(view, hints, &only, &[]).is_ok())
    };
    let skip = skip_patterns(&arguments.skip, is_known)?;
    let only = only_patterns(&arguments.only, source, tested.0, is_known);
    let mut selection = Selection::across_overlays(tested, other, &only, &skip)?;

    if arguments.all && !source.omitted_overlays.is_empty() {
        let withheld = selection.withhold_removed_writes(tested.0, other.0);
        if !withheld.is_empty() {
            eprintln!(
                "note: not calling `{}` (removed by the overlays); to call every operation, pass \
                 `--overlay` with a file that has no actions",
                escape(&withheld.join("`, `"))
            );
        }
    }
    Ok(selection)
}

/// Loads the document without the overlays that the run applies, or with those that it omits.
/// Returns `None` if that can't affect the selection.
fn other_view(arguments: &Conform, source: &Source) -> Result<Option<(Document, Hints)>, String> {
    let omitted = &source.omitted_overlays;
    let may_withhold = arguments.all && !omitted.is_empty();
    let has_patterns = !arguments.only.is_empty() || !arguments.skip.is_empty();
    let has_overlays = !omitted.is_empty() || !source.files.overlays.is_empty();
    let is_needed = may_withhold || (has_patterns && has_overlays);
    if !is_needed {
        return Ok(None);
    }

    match source.load_with(omitted) {
        Ok(loaded) => Ok(Some(Document::from_loaded(loaded))),
        Err(error) if may_withhold => {
            Err(format!("`--all` can't tell which operations the overlays remove: {error}"))
        }
        Err(_) => {
            let stage = if omitted.is_empty() { "after" } else { "before" };
            eprintln!(
                "warning: the document is only valid {stage} its overlays are applied, so \
                 `--only` and `--skip` only match names and tags from that version"
            );
            Ok(None)
        }
    }
}

/// The values of `--only`, with each ID that `keep-repeated-ids` keeps replaced by the name that
/// its operation has in `tested`.
///
/// The run itself doesn't follow the key, because scripts may use the names that it would replace.
fn only_patterns(
    values: &[String],
    source: &Source,
    tested: &Document,
    is_known: impl Fn(&str) -> bool,
) -> Vec<String> {
    let named = LazyCell::new(|| source.load_with_crate_names());
    let tested_name = |id: &String| {
        let kept = named.as_ref()?.contract.operations.iter().find(|one| one.names.wire == *id)?;
        let mut operations = tested.contract.operations.iter();
        let same =
            operations.find(|one| one.method == kept.method && one.path.text == kept.path.text)?;
        Some(&same.names.wire)
    };
    let pattern = |value: &String| {
        let replacement = if is_known(value) { None } else { tested_name(value) };
        replacement.unwrap_or(value).clone()
    };
    values.iter().map(pattern).collect()
}

/// The values of `--skip` that refer to operations. The flag also takes the names of checks, which
/// have priority.
fn skip_patterns(
    values: &[String],
    is_known: impl Fn(&str) -> bool,
) -> Result<Vec<String>, String> {
    let (topics, patterns): (Vec<String>, Vec<String>) =
        values.iter().cloned().partition(|name| name.parse::<Topic>().is_ok());
    for topic in topics.iter().filter(|topic| is_known(&format!("tag:{topic}"))) {
        eprintln!(
            "warning: `--skip {topic}` disables a check; to skip operations with that tag, use \
             `--skip tag:{topic}`"
        );
    }
    for pattern in &patterns {
        if let Some(topic) = nearest_name(pattern, ["security", "life-cycle", "acceptance"])
            && !is_known(pattern)
        {
            return Err(format!(
                "no operation matches `{}`; did you mean the `{topic}` check?",
                escape(pattern)
            ));
        }
    }
    Ok(patterns)
}
