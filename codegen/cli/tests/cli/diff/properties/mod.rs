//! Verdicts and examples on random edits, compared with what the validator accepts.

mod corpus;
mod schemas;
mod values;

use std::collections::BTreeSet;
use std::path::Path;

use counterpart_build::verdict::Change;
use counterpart_build::{Build, Diff};
use counterpart_model::{Content, Contract, Type};
use counterpart_test_support::random::{Random, sample_or_all, seed};
use counterpart_values::union::actual_type;
use counterpart_values::witness::Search;
use counterpart_values::{Side, Validator};
use serde_json::{Value, json};

use super::{folder_with, write};

const BODY: &str = "/paths/~1a/post/requestBody/content/application~1json/schema";
const PARAMETER: &str = "/paths/~1a/post/parameters/0/schema";
const SHARED: &str = "/components/schemas/Shared";

/// Compares two documents in this process. `None` if one has errors.
fn compare(folder: &Path, old: &Value, new: &Value) -> Option<Diff> {
    write(folder, &[("old.json", &old.to_string()), ("new.json", &new.to_string())]);
    let [old, new] = ["old.json", "new.json"].map(|name| Build::new(folder.join(name)));
    Some(new.diff(&old).unwrap()).filter(|diff| diff.verdict.is_some())
}

fn contracts(diff: &Diff) -> [&Contract; 2] {
    [&diff.old, &diff.new].map(|version| version.contract.as_ref().unwrap())
}

fn breaking(diff: &Diff) -> Vec<&Change> {
    diff.verdict
        .iter()
        .flat_map(|verdict| &verdict.report.changes)
        .filter(|change| change.breaks.hurts_callers())
        .collect()
}

fn random_pair(random: &mut Random) -> [Value; 2] {
    let body = json!({ "required": true, "content": { "application/json": { "schema": schemas::schema(random, 2) } } });
    let parameter = json!({ "name": "p", "in": "query", "schema": schemas::scalar(random) });
    let operation = json!({ "parameters": [parameter], "requestBody": body, "responses": { "204": { "description": "Done." } } });
    let old = json!({
        "openapi": "3.1.0",
        "info": { "title": "A", "version": "1.0.0" },
        "paths": { "/a": { "post": operation } },
        "components": { "schemas": { "Shared": schemas::object(random, 2) } },
    });
    let mut new = old.clone();
    for _ in 0..=random.below(2) {
        let uses_shared = new.pointer(BODY).unwrap().to_string().contains(schemas::SHARED);
        let roots = [BODY, SHARED].into_iter().take(1 + usize::from(uses_shared));
        let places: Vec<String> =
            roots.flat_map(|root| schemas::places(new.pointer(root).unwrap(), root)).collect();
        match random.pick(&places).filter(|_| random.percent(85)) {
            Some(place) => schemas::edit(new.pointer_mut(place).unwrap(), random),
            None => schemas::edit_scalar(new.pointer_mut(PARAMETER).unwrap(), random),
        }
    }
    [old, new]
}

/// The types of the body and of the parameter. `None` if a schema is not supported.
fn request_types(contract: &Contract) -> Option<[&Type; 2]> {
    let operation = contract.operations.first()?;
    let Content::Json(body) = &operation.body.as_ref()?.media.first()?.content else { return None };
    Some([body, &operation.parameters.first()?.ty])
}

/// The number of generated values that the old version accepts, and those of them that the new one
/// rejects.
fn lost_values(diff: &Diff, old: &Value, random: &mut Random) -> Option<(usize, Vec<Value>)> {
    let [before, after] =
        contracts(diff).map(|contract| Validator::new(&contract.types, Side::Request));
    let [old_types, new_types] = contracts(diff).map(request_types);
    let mut valid = 0;
    let mut lost = Vec::new();
    for ((place, old_type), new_type) in
        [BODY, PARAMETER].into_iter().zip(old_types?).zip(new_types?)
    {
        let mut all = values::values(old.pointer(place)?, old.pointer(SHARED)?, random);
        // A query has no null.
        all.retain(|value| {
            !(place == PARAMETER && value.is_null()) && before.check(old_type, value).is_ok()
        });
        valid += all.len();
        let rejected = all.into_iter().filter(|value| after.check(new_type, value).is_err());
        lost.extend(rejected.filter(|value| {
            after.check(new_type, &without_foreign_properties(&before, old_type, value)).is_err()
        }));
    }
    Some((valid, lost))
}

/// Removes what an object only has because it was made for another variant of a union than the one
/// that accepts it. The accepting variant can safely declare such a property later.
fn without_foreign_properties<'t>(validator: &Validator<'t>, ty: &'t Type, value: &Value) -> Value {
    let mut value = value.clone();
    let definition = validator.types().definition_of(actual_type(validator, ty, &value));
    if let Some(object) = definition.and_then(|one| one.shape.object())
        && object.additional.kept_values().is_none()
        && let Some(properties) = value.as_object_mut()
    {
        properties.retain(|name, _| name.starts_with("other") || object.declares(name));
    }
    value
}

#[derive(Debug, Default)]
struct Tally {
    /// Pairs with changes that are all safe for callers, and the valid values that were tried on
    /// them.
    safe: usize,
    values: usize,
    /// Pairs that lose a value, and those of them for which the report has an example.
    narrower: usize,
    with_example: usize,
    /// The rules that were the only reason for such a verdict. If one of them were declared safe,
    /// this test would fail.
    guarded_rules: BTreeSet<&'static str>,
}

#[test]
fn old_requests_stay_valid_if_callers_are_safe() {
    let folder = folder_with(&[]);
    let rounds = sample_or_all(700, 8_000);
    let mut tally = Tally::default();
    let mut wrong = Vec::new();
    for round in 0..rounds {
        let mut random = Random::new(seed() << 32 | round as u64);
        let [old, new] = random_pair(&mut random);
        let Some(diff) = compare(&folder, &old, &new) else { continue };
        let Some((valid, lost)) = lost_values(&diff, &old, &mut random) else { continue };
        let rules: BTreeSet<&str> = breaking(&diff).iter().map(|change| change.rule.id).collect();
        match lost.iter().min_by_key(|value| value.to_string().len()) {
            Some(value) if rules.is_empty() => wrong.push(describe(round, value, [&old, &new])),
            Some(_) => {
                let [before, after] = contracts(&diff);
                let mut search = Search::new(before, after);
                let has_example = breaking(&diff)
                    .iter()
                    .flat_map(|change| &change.narrowing)
                    .any(|one| search.example(one).is_some());
                tally.narrower += 1;
                tally.with_example += usize::from(has_example);
                tally.guarded_rules.extend(rules.first().filter(|_| rules.len() == 1));
            }
            None if rules.is_empty() && !diff.verdict.unwrap().report.changes.is_empty() => {
                tally.safe += 1;
                tally.values += valid;
            }
            None => {}
        }
    }
    println!("{rounds} pairs: {tally:#?}");
    wrong.sort_by_key(String::len);
    assert!(
        wrong.is_empty(),
        "{} wrong verdicts; the shortest:\n{}",
        wrong.len(),
        wrong[..wrong.len().min(12)].join("\n")
    );
    assert!(
        tally.safe > rounds / 10 && tally.guarded_rules.len() >= 12,
        "too few cases: {tally:#?}"
    );
    assert!(tally.with_example * 100 >= tally.narrower * 85, "too few examples: {tally:#?}");
}

/// The same document with the request body as the body of the response.
fn as_response(document: &Value) -> Value {
    let content = &document["paths"]["/a"]["post"]["requestBody"]["content"];
    let mut changed = document.clone();
    changed["paths"]["/a"]["post"] =
        json!({ "responses": { "200": { "description": "Done.", "content": content } } });
    changed
}

#[test]
fn new_responses_were_valid_if_callers_are_safe() {
    let folder = folder_with(&[]);
    let rounds = sample_or_all(400, 8_000);
    let mut safe = 0;
    let mut wrong = Vec::new();
    for round in 0..rounds {
        let mut random = Random::new(seed() << 32 | round as u64);
        // Most edits narrow a schema or add to it, so both directions are needed for variety.
        let mut pair = random_pair(&mut random);
        pair.rotate_left(round % 2);
        let [old, mut new] = pair;
        *new.pointer_mut(PARAMETER).unwrap() = old.pointer(PARAMETER).unwrap().clone();
        let Some(diff) = compare(&folder, &as_response(&old), &as_response(&new)) else { continue };
        if old == new || !breaking(&diff).is_empty() {
            continue;
        }
        let Some(way_back) = compare(&folder, &new, &old) else { continue };
        let Some((_, gained)) = lost_values(&way_back, &new, &mut random) else { continue };
        wrong.extend(gained.first().map(|value| describe(round, value, [&new, &old])));
        safe += 1;
    }
    wrong.sort_by_key(String::len);
    assert!(
        wrong.is_empty(),
        "{} wrong verdicts, shown from new to old:\n{}",
        wrong.len(),
        wrong.join("\n")
    );
    assert!(safe > rounds / 10, "too few cases: {safe}");
}

fn describe(round: usize, value: &Value, [old, new]: [&Value; 2]) -> String {
    let is_relevant = |place: &&str| match *place {
        SHARED => [old, new]
            .iter()
            .any(|version| version.pointer(BODY).unwrap().to_string().contains(schemas::SHARED)),
        BODY if old.pointer(SHARED) != new.pointer(SHARED) => true,
        _ => old.pointer(place) != new.pointer(place),
    };
    let places = [BODY, PARAMETER, SHARED].into_iter().filter(is_relevant);
    places.fold(format!("round {round}: {value} is no longer valid\n"), |text, place| {
        text + &format!(
            "  {place}\n    old {}\n    new {}\n",
            old.pointer(place).unwrap(),
            new.pointer(place).unwrap()
        )
    })
}
