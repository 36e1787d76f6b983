//! Derives invalid values, and valid ones at the limits, from a valid value.
//!
//! Changes are proposed without regard to the type; the validator decides which of them break a
//! rule. It therefore finds every limit, wherever the contract states it, and its message describes
//! the only fault of the case.

use std::collections::HashSet;

use counterpart_model::Type;
use serde_json::{Value, json};

use crate::json::step;
use crate::{Validator, Violation};

/// Maximum number of parts of a value that are changed.
const MAX_PLACES: usize = 200;
/// Longer strings are not generated, even if they are valid.
const MAX_CHARACTERS: u64 = 100_000;
/// Longer arrays are not generated, even if they are valid.
const MAX_ITEMS: u64 = 10_000;

/// A variant of a valid value.
#[derive(Debug, Clone, PartialEq)]
pub struct Case {
    /// The changed value.
    pub value: Value,
    /// The only fault. `None` if the value is valid, and at a limit.
    pub fault: Option<Violation>,
}

/// Values with exactly one fault, and valid values at the limits of the type.
///
/// ```
/// use counterpart_values::{Side, Validator, cases};
/// use counterpart_model::{Text, Type, Types};
/// use serde_json::json;
///
/// let (types, ty) = (Types::default(), Type::Text(Text { max_length: Some(3), ..Text::default() }));
/// let cases = cases(&Validator::new(&types, Side::Request), &ty, &json!("a"));
/// assert!(cases.iter().any(|case| case.value == json!("aaa") && case.fault.is_none()));
/// let too_long = cases.iter().find(|case| case.value == json!("aaaa")).unwrap();
/// assert_eq!(too_long.fault.as_ref().unwrap().message, "must have at most 3 characters, not 4");
/// ```
pub fn cases(validator: &Validator<'_>, ty: &Type, valid: &Value) -> Vec<Case> {
    let mut places = Vec::new();
    collect(valid, "", &mut places);
    let mut probe =
        Probe { validator, ty, whole: valid.clone(), cases: Vec::new(), seen: HashSet::new() };
    for pointer in places.into_iter().take(MAX_PLACES) {
        let Some(value) = valid.pointer(&pointer) else { continue };
        probe.other_types(&pointer, value);
        match value {
            Value::Object(members) => {
                for name in members.keys() {
                    let mut fewer = members.clone();
                    fewer.remove(name);
                    probe.add_fault(&pointer, fewer.into());
                }
                let mut more = members.clone();
                more.insert("unknownProperty".to_owned(), json!("text"));
                probe.add_fault(&pointer, more.into());
            }
            Value::Array(items) => probe.array(&pointer, items),
            Value::String(text) => {
                probe.add_fault(&pointer, json!(""));
                let last = text.chars().last().unwrap_or('a').to_string();
                let grown = |count: u64| {
                    json!(text.clone() + &last.repeat(usize::try_from(count).unwrap_or(0)))
                };
                probe.grow(&pointer, MAX_CHARACTERS, &grown);
            }
            Value::Number(number) => probe.number(&pointer, number.as_i64()),
            Value::Null | Value::Bool(_) => {}
        }
    }
    probe.cases
}

/// The pointers of all parts, outer ones first. Of an array only the first item is visited.
fn collect(value: &Value, pointer: &str, places: &mut Vec<String>) {
    places.push(pointer.to_owned());
    match value {
        Value::Array(items) => {
            items.iter().take(1).for_each(|item| collect(item, &format!("{pointer}/0"), places));
        }
        Value::Object(members) => {
            for (name, member) in members {
                collect(member, &format!("{pointer}{}", step(name)), places);
            }
        }
        _ => {}
    }
}

struct Probe<'v, 'c> {
    validator: &'v Validator<'c>,
    ty: &'v Type,
    whole: Value,
    cases: Vec<Case>,
    /// Descriptions of the faults. Each is added once.
    seen: HashSet<String>,
}

impl Probe<'_, '_> {
    /// Puts another value at a place for the time of a function.
    fn with<T>(
        &mut self,
        pointer: &str,
        value: Value,
        run: impl FnOnce(&Validator<'_>, &Type, &Value) -> T,
    ) -> Option<T> {
        let original = std::mem::replace(self.whole.pointer_mut(pointer)?, value);
        let result = run(self.validator, self.ty, &self.whole);
        *self.whole.pointer_mut(pointer)? = original;
        Some(result)
    }

    fn is_valid(&mut self, pointer: &str, value: Value) -> bool {
        self.with(pointer, value, |validator, ty, whole| validator.check(ty, whole).is_ok())
            == Some(true)
    }

    /// Adds a case if the value is invalid.
    fn add_fault(&mut self, pointer: &str, value: Value) {
        let found = self.with(pointer, value, |validator, ty, whole| {
            let fault = validator.check(ty, whole).err()?;
            Some((whole.clone(), fault))
        });
        if let Some((value, fault)) = found.flatten()
            && self.seen.insert(fault.to_string())
        {
            self.cases.push(Case { value, fault: Some(fault) });
        }
    }

    /// Values of other types, among them those that a lenient parser takes: an array for an object,
    /// and an object for the value of an enumeration.
    fn other_types(&mut self, pointer: &str, value: &Value) {
        let others = match value {
            Value::String(text) => vec![json!(7), json!({ text: null })],
            Value::Array(_) => vec![json!({})],
            Value::Object(members) => vec![members.values().cloned().collect()],
            _ => vec![json!("text")],
        };
        others.into_iter().chain([Value::Null]).for_each(|other| self.add_fault(pointer, other));
    }

    /// Searches for the limit of values that grow with a number. Adds the last valid value and the
    /// first invalid one.
    fn grow(&mut self, pointer: &str, most: u64, grown: &dyn Fn(u64) -> Value) {
        let mut valid = 0;
        let mut invalid = 1;
        while self.is_valid(pointer, grown(invalid)) {
            if invalid >= most {
                return;
            }
            (valid, invalid) = (invalid, invalid.saturating_mul(2).min(most));
        }
        while valid + 1 < invalid {
            let middle = u64::midpoint(valid, invalid);
            if self.is_valid(pointer, grown(middle)) { valid = middle } else { invalid = middle }
        }
        if valid > 0 {
            let whole = self.with(pointer, grown(valid), |_, _, whole| whole.clone());
            self.cases.extend(whole.map(|value| Case { value, fault: None }));
        }
        self.add_fault(pointer, grown(invalid));
    }

    fn array(&mut self, pointer: &str, items: &[Value]) {
        self.add_fault(pointer, json!([]));
        let Some(last) = items.last() else { return };
        let at = format!("{pointer}/{}", items.len() - 1);
        let names: Vec<&String> =
            last.as_object().into_iter().flatten().map(|(name, _)| name).collect();
        // Items have to differ where the type allows it, since they may have to be unique.
        let free: Vec<&String> = names
            .into_iter()
            .filter(|name| {
                self.is_valid(&at, numbered(last, &[name], 1))
                    && last.get(*name).is_some_and(Value::is_string)
            })
            .collect();
        let more = |count: u64| (1..=count).map(|number| numbered(last, &free, number));
        self.grow(pointer, MAX_ITEMS, &|count| items.iter().cloned().chain(more(count)).collect());
    }

    fn number(&mut self, pointer: &str, number: Option<i64>) {
        let Some(number) = number else { return };
        self.add_fault(pointer, json!(0.5));
        for direction in [1, -1] {
            let far =
                |count: u64| i64::try_from(count).unwrap_or(i64::MAX).saturating_mul(direction);
            self.grow(pointer, 1 << 62, &|count| json!(number.saturating_add(far(count))));
        }
    }
}

/// An item that differs from others in these properties.
fn numbered(item: &Value, names: &[&String], number: u64) -> Value {
    let mut item = item.clone();
    match &mut item {
        Value::String(text) => *text = format!("{text}-{number}"),
        Value::Object(members) => {
            for name in names {
                if let Some(Value::String(text)) = members.get_mut(*name) {
                    *text = format!("{text}-{number}");
                }
            }
        }
        _ => {}
    }
    item
}
