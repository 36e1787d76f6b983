//! Lists the mismatches for which there is no kind of action.

use std::collections::BTreeMap;

use counterpart_model::{Media, Status};
use counterpart_values::fault::{Fault, Rule};
use counterpart_values::resources::title;
use serde_json::Value;

use super::Observation;
use super::action::Actions;
use crate::id::Key;

/// The first mismatch of each kind, by its operation and its cause.
#[derive(Debug, Default)]
pub(super) struct Remainder(BTreeMap<(String, String), Difference>);

#[derive(Debug)]
struct Difference {
    sentence: String,
    /// True if a tolerant client reads the response anyway.
    is_tolerated: bool,
}

impl Remainder {
    /// `deviations` is the number of those that `walk` has found in the body.
    pub(super) fn observe(&mut self, observation: &Observation<'_>, deviations: usize) {
        let Observation { validator, operation, response, comparison, is_saved, .. } = *observation;
        let title = title(operation);
        // HTTP allows this, but a client has no value to return. Declaring 204 alone would turn a
        // `default` response into an error.
        let mut successes = operation.responses.iter();
        let success = successes.find(|one| Some(one.status) == comparison.status);
        let needs_value =
            success.filter(|one| one.status != Status::Exact(204)).is_some_and(|one| {
                let mut types = one.media.iter().filter_map(Media::json);
                types.any(|ty| validator.check(ty, &Value::Null).is_err())
            });
        if is_saved && response.status == 204 && needs_value {
            let sentence = format!("{title} needs separate responses for 200 and 204");
            let difference = Difference { sentence, is_tolerated: false };
            self.0.insert((title.clone(), String::new()), difference);
        }

        for found in &comparison.mismatches {
            let is_tolerated = match &*found.key {
                Key::InvalidBody(_, fault) if deviations > 0 && is_walked(&fault.rule) => continue,
                Key::InvalidBody(_, fault) => is_tolerated(fault),
                Key::MissingHeader { .. } | Key::InvalidHeader { .. } if !is_saved => false,
                Key::MediaType { .. } if response.status < 400 || response.body.is_empty() => false,
                Key::InvalidText(_) => false,
                _ => continue,
            };
            let sentence = format!("{title}: {}", found.mismatch.message);
            let key = (title.clone(), format!("{} {is_tolerated}", found.mismatch.cause));
            self.0.entry(key).or_insert(Difference { sentence, is_tolerated });
        }
    }

    pub(super) fn describe(&self, actions: &mut Actions) {
        for Difference { sentence, is_tolerated } in self.0.values() {
            if *is_tolerated {
                actions.tolerate(sentence);
            } else {
                actions.omit(sentence, "this can't be fixed automatically");
            }
        }
    }
}

/// Returns true for the rules whose violations `walk` finds.
fn is_walked(rule: &Rule) -> bool {
    matches!(
        rule,
        Rule::Enum(_)
            | Rule::Required(_)
            | Rule::Type { .. }
            | Rule::Format(_)
            | Rule::Boolean { .. }
            | Rule::Integer { .. }
    ) || exceeds(rule, &[i32::MIN.into(), i32::MAX.into(), u32::MAX.into()])
}

/// Returns true if a fault's value still fits its Rust type.
fn is_tolerated(fault: &Fault) -> bool {
    match &*fault.rule {
        rule @ (Rule::Minimum(_) | Rule::Maximum(_)) => {
            !is_walked(rule) && !exceeds(rule, &[i64::MIN.into(), i64::MAX.into(), u64::MAX.into()])
        }
        Rule::MultipleOf(_)
        | Rule::TooFew(..)
        | Rule::TooMany(..)
        | Rule::Format(_)
        | Rule::Pattern(_)
        | Rule::Unique
        | Rule::UniqueBy(_)
        | Rule::Unknown(_)
        | Rule::WriteOnly
        | Rule::Not
        | Rule::Ambiguous(_) => true,
        _ => false,
    }
}

/// Returns true if a number exceeds one of these limits.
fn exceeds(rule: &Rule, limits: &[i128]) -> bool {
    let (Rule::Minimum(excess) | Rule::Maximum(excess)) = rule else { return false };
    excess.limit.parse().is_ok_and(|limit| limits.contains(&limit))
}
