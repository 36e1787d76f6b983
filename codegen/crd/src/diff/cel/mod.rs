//! Proves that no value of the old schema fails a new rule in CEL.
//!
//! Operators add the optional property `b` together with the rule `!has(self.b) || self.a == 'x'`.
//! The API server dropped `b` from all old objects, so the rule holds for them, whatever
//! `self.a == 'x'` means.
//!
//! Only the logic of a rule is interpreted, and any other part is a variable. The rule has to be
//! true for all values of the variables with which the rules of the old schema are true.

mod formula;
mod parser;
mod tokens;

use formula::{Formula, Value, Variables};
use parser::Parser;
use tokens::Token;

use super::schemas::Role;
use crate::schema::Schema;

/// Maximum number of combinations of variables that are tried for one rule.
const MOST_CASES: usize = 5_000;

/// The two versions of the schema of a value.
#[derive(Clone, Copy)]
pub(super) struct Versions<'s> {
    pub old: &'s Schema,
    pub new: &'s Schema,
    pub role: Role,
}

/// Returns true if a rule of the new schema certainly accepts each value of the old schema.
pub(super) fn holds_for_old_values(rule: &str, schemas: Versions<'_>) -> bool {
    let Some(tokens) = tokens::read(rule) else { return false };
    let needs_old = |source: &str, schema: &Schema| {
        !schema.rules_without_old.iter().any(|other| other == source)
    };
    // With `optionalOldSelf`, `oldSelf` is an optional, on which the same expressions have other
    // meanings.
    let is_for_updates = needs_old(rule, schemas.new) && uses_old_self(&tokens);
    let mut parser = Parser::new(schemas, is_for_updates);
    let goal = parser.formula(&tokens);

    // A rule with `oldSelf` was not checked when the object was created.
    let mut premises = Vec::new();
    for source in &schemas.old.rules {
        let applies = |tokens: &Vec<Token>| {
            !uses_old_self(tokens) || is_for_updates && needs_old(source, schemas.old)
        };
        premises.extend(tokens::read(source).filter(applies).map(|tokens| parser.formula(&tokens)));
    }
    is_always(&goal, Value::Boolean(true), &premises)
}

fn uses_old_self(tokens: &[Token]) -> bool {
    tokens.iter().any(|token| match token {
        Token::Group(_, inner) => uses_old_self(inner),
        Token::Text(_) => token.is("oldSelf"),
    })
}

/// Returns true if a formula has a value whenever all premises are true.
fn is_always(formula: &Formula, wanted: Value, premises: &[Formula]) -> bool {
    let mut open = vec![Variables::new()];
    for _ in 0..MOST_CASES {
        let Some(case) = open.pop() else { return true };
        let result = formula.evaluate(&case);
        let checked: Vec<_> = premises.iter().map(|premise| premise.evaluate(&case)).collect();
        let is_impossible =
            checked.iter().any(|premise| premise.is_ok_and(|value| value != Value::Boolean(true)));
        if result == Ok(wanted) || is_impossible {
            continue;
        }
        let Some(missing) = [result].into_iter().chain(checked).find_map(Result::err) else {
            return false;
        };
        for value in missing.values() {
            let mut case = case.clone();
            case.insert(missing, *value);
            open.push(case);
        }
    }
    false
}
