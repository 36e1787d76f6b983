//! Replaces the values of a request by unique ones of the same form, such as `nightlyqhzvke` for
//! `nightly`.

use std::collections::HashSet;

use counterpart_model::{Method, Type};
use counterpart_values::json::scalar;
use counterpart_values::resources::{Address, item_paths, template};
use serde_json::Value;

use super::RequestBuilder;
use crate::campaign::knowledge::Knowledge;
use crate::campaign::knowledge::fields::{Field, Kind};
use crate::campaign::safety::rules::key::Clash;
use crate::draft::{Draft, Spot};
use crate::operation_index::OperationIndex;
use crate::provenance::{free_part, is_unguessable, is_varied};

/// The number of random characters that make a text unique.
const SUFFIX: usize = 6;
/// The number of values that are drawn for a type that allows no suffix.
const SAMPLES: usize = 12;
/// The search for a small number that no existing item has ends here.
const MAX_SMALL: u32 = 1_000;

/// A request after its values were made unique.
pub(in crate::campaign) struct Rewritten<'c> {
    pub(in crate::campaign) draft: Draft<'c>,
    /// The places of the replaced values that the server may insist on.
    pub(in crate::campaign) places: Vec<String>,
}

impl<'c> RequestBuilder<'c> {
    /// Replaces the values that may select an existing resource, except at the places in `kept`.
    pub(in crate::campaign) fn rewritten(
        &mut self,
        known: &mut Knowledge<'c>,
        at: OperationIndex,
        original: &Draft<'c>,
        kept: &[String],
    ) -> Rewritten<'c> {
        let mut draft = original.clone();
        let mut places = Vec::new();
        let fields = known.fields(at, original);
        let mut done = HashSet::new();

        for field in &fields {
            let text = field.text();
            let is_borrowed =
                known.provenance.is_borrowed(&text) && !known.is_intended(original, field);
            let is_wanted = match field.kind {
                // The guard does not look up the ids of an operation that may overwrite.
                Kind::Id if known.plan.may_overwrite(original.layout.operation) => {
                    known.is_risky_id(at, original, field) && !known.is_intended(original, field)
                }
                Kind::Id => is_borrowed,
                Kind::Name => is_borrowed || known.is_risky_name(at, original, field),
                Kind::Other => {
                    is_borrowed
                        && !kept.contains(&field.place)
                        && !known.operations[at].verbatim.contains(&field.place)
                }
            };

            if !is_wanted || !done.insert((&field.place, text)) {
                continue;
            }

            // Items of an array may be equal on purpose.
            let equal: Vec<&Field> = fields
                .iter()
                .filter(|other| other.place == field.place && other.value == field.value)
                .collect();
            if self.replace_all(known, &mut draft, &equal)
                && field.kind == Kind::Other
                && !places.contains(&field.place)
            {
                places.push(field.place.clone());
            }
        }

        // A number that may be a key is replaced by a large one. It may also be an amount, so a
        // server that refuses this gets the smallest that no item is known to have.
        for (field, _) in known.clashes(at, &draft) {
            let is_kept =
                kept.contains(&field.place) || known.operations[at].verbatim.contains(&field.place);
            let is_number = field.value.is_number() && field.ty.is_some();
            if is_number && !is_kept && self.replace_all(known, &mut draft, &[&field]) {
                places.push(field.place.clone());
            }
            if is_number {
                avoid_listed_number(known, at, &mut draft, &field);
            }
        }
        Rewritten { draft, places }
    }

    /// Gives a `PUT` a new id instead of one from the document, unless a resource of the run
    /// encloses it.
    pub(in crate::campaign) fn make_target_unique(
        &mut self,
        known: &mut Knowledge<'c>,
        draft: &mut Draft<'c>,
    ) {
        let operation = draft.layout.operation;
        let ids = draft.ids();
        let paths = item_paths(operation);
        let (Some(path), Some(id), Some(input)) =
            (paths.last(), ids.last(), draft.layout.path.last())
        else {
            return;
        };

        let creates_at_path =
            operation.method == Method::Put && template(operation).ends_with("{}");
        let is_own = |path| known.is_own(&Address::new(path, &ids));
        let is_named = known.plan.value(&path.parameter) == Some(id);
        if !creates_at_path
            || is_named
            || !known.provenance.is_supplied(id)
            || paths.iter().any(is_own)
        {
            return;
        }

        let spot = Spot::root(*input);
        let Some(value) = draft.at(&spot).cloned() else { return };
        let ty = draft.layout.inputs.get(*input).map(|input| input.ty.clone());
        let place = path.parameter.clone();
        let name = path.parameter.clone();
        self.replace_all(known, draft, &[&Field { spot, place, name, value, ty, kind: Kind::Id }]);
    }

    /// Gives equal fields one new value. A valid request stays valid, and a fault stays a fault.
    /// Returns false if their schema allows no other value.
    pub(in crate::campaign) fn replace_all(
        &mut self,
        known: &mut Knowledge<'c>,
        draft: &mut Draft<'c>,
        equal: &[&Field],
    ) -> bool {
        let Some(field) = equal.first() else { return false };
        let layout = std::rc::Rc::clone(&draft.layout);
        let Some(input) = layout.inputs.get(field.spot.input) else { return false };
        let is_valid = |draft: &Draft<'c>| {
            draft.value(field.spot.input).is_none_or(|all| known.is_valid(&input.ty, all))
        };
        let was_valid = is_valid(draft);
        let fits =
            |value: &Value| field.ty.as_ref().map_or(was_valid, |ty| known.is_valid(ty, value));

        if !fits(&field.value) {
            return false;
        }

        let mut candidates = similar_values(&field.value, self.unique_sampler.random());
        candidates.retain(fits);
        // A value that is not unique is still better than one that existing data is known to have.
        let mut is_unique = true;
        if let Some(ty) = field.ty.as_ref().filter(|_| candidates.is_empty()) {
            candidates = (0..SAMPLES).filter_map(|_| self.unique_sampler.value(ty)).collect();
            candidates.sort_by_key(|value| !is_random(ty, value));
            is_unique = candidates.first().is_some_and(|value| is_random(ty, value));
            candidates.retain(|value| {
                is_random(ty, value) == is_unique && (is_unique || field.kind != Kind::Name)
            });
        }

        for value in candidates {
            let Some(text) = scalar(&value).filter(|text| !known.provenance.is_borrowed(text))
            else {
                continue;
            };
            let mut changed = draft.clone();
            if equal.iter().all(|field| changed.insert(&field.spot, value.clone()))
                && is_valid(&changed) == was_valid
            {
                if is_unique {
                    known.provenance.note_replacement(&text);
                }
                *draft = changed;
                return true;
            }
        }
        false
    }
}

/// Keeps the number that a request now has in a field, or takes the smallest that the guard allows.
/// An invalid one is the point of its request, and stays.
fn avoid_listed_number<'c>(
    known: &Knowledge<'c>,
    at: OperationIndex,
    draft: &mut Draft<'c>,
    field: &Field,
) {
    let fits = |value: &Value| known.field_allows(field, value);
    let is_free = |value: &Value| {
        let other = Field { value: value.clone(), ..field.clone() };
        fits(value) && known.clash(at, &other) <= Some(Clash::Possible)
    };

    let present = draft.at(&field.spot).cloned();
    let above_all = known.keys.highest(&field.name).map(|highest| highest + 1);
    let mut numbers = present.into_iter().chain((1..=MAX_SMALL).chain(above_all).map(Value::from));
    if fits(&field.value)
        && let Some(number) = numbers.find(is_free)
    {
        draft.insert(&field.spot, number);
    }
}

/// Unique values of the same form, since the server may have rules that the schema lacks.
fn similar_values(value: &Value, random: &mut crate::Random) -> Vec<Value> {
    let Value::String(text) = value else {
        return Vec::from_iter(
            value.is_number().then(|| (2_000_000_000 + random.below(100_000_000)).into()),
        );
    };
    let alphabet: &[u8] = match text {
        _ if !text.is_empty() && text.chars().all(|c| c.is_ascii_digit()) => b"0123456789",
        _ if text.contains(char::is_uppercase) && !text.contains(char::is_lowercase) => {
            b"ABCDEFGHIJKLMNOPQRSTUVWXYZ"
        }
        _ => b"abcdefghijklmnopqrstuvwxyz",
    };

    let suffix: String =
        (0..SUFFIX).filter_map(|_| random.pick(alphabet).copied().map(char::from)).collect();
    // The server may contact an address, so it stays within its domain.
    let texts = match text.split_once('@') {
        _ if text.contains("://") => vec![format!("{}/{suffix}", text.trim_end_matches('/'))],
        Some((user, domain)) => vec![format!("{user}{suffix}@{domain}")],
        None if text.contains('.') && !text.contains(' ') => vec![format!("{suffix}.{text}")],
        None => {
            let start: String =
                text.chars().take(text.chars().count().saturating_sub(SUFFIX)).collect();
            vec![format!("{text}{suffix}"), format!("{start}{suffix}")]
        }
    };
    texts.into_iter().map(Value::String).collect()
}

/// Whether a sampled value is plain enough to be accepted, and has enough characters that its
/// schema does not dictate.
fn is_random(ty: &Type, value: &Value) -> bool {
    match value {
        Value::String(text) => {
            text.chars().all(|c| c.is_ascii_graphic()) && is_varied(&free_part(ty, text))
        }
        number => is_unguessable(&number.to_string()),
    }
}
