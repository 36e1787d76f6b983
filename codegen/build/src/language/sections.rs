//! Messages for a contract whose `paths` is a reference, which earlier releases didn't follow.

use counterpart_diagnostic::{Diagnostic, Diagnostics, Severity, Span};

use crate::product::is_new_fault;

/// Turns the faults that only following the references reveals into warnings, since commands used
/// to succeed despite them. Returns their positions and messages.
pub(super) fn demote_new_faults(
    found: &mut Diagnostics,
    unfollowed: &Diagnostics,
) -> Vec<(Span, String)> {
    let is_new = is_new_fault(unfollowed);

    let new = found.iter().filter(|one| is_new(one));
    let gaps =
        new.filter_map(|one| Some((one.labels.first()?.span, one.message.clone()))).collect();
    found.amend(|one| {
        is_new(one).then(|| Diagnostic { severity: Severity::Warning, ..one.clone() })
    });
    gaps
}

/// Explains why operations use copies of some types. Each pair has a type's name and its copy's.
pub(super) fn renamed_types_note(renamed: &[[String; 2]]) -> Option<String> {
    let [kept, used] = renamed.first()?;
    Some(format!(
        "because `paths` is a reference, types such as `{kept}` keep the shape that they have \
         without operations, which use copies such as `{used}`; to get a single type, list each \
         path in the root document"
    ))
}
