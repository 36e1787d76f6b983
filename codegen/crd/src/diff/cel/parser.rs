//! Turns tokens into a formula, with what the schemas tell about the properties of old values.

use std::cmp::Ordering;
use std::collections::HashMap;

use super::super::schemas::{Role, unnamed};
use super::formula::{Formula, Value, Variable};
use super::tokens::Token;
use super::{Versions, is_always};
use crate::schema::Flag;

/// Deeper parts of a rule are not interpreted.
const DEEPEST: usize = 64;

pub(super) struct Parser<'s> {
    /// `self`, `oldSelf`, and the variables of macros, the innermost last.
    scope: Vec<(String, Versions<'s>)>,
    /// The numbers of variables. Equal tokens have the same value in all rules of a schema.
    numbers: HashMap<Vec<Token>, usize>,
    depth: usize,
}

/// A value that names select, such as `self.spec.tls`.
struct Selection<'s> {
    /// Conditions for the value to be there, the outermost first.
    steps: Vec<Formula>,
    /// `None` if no old object has the value.
    schemas: Option<Versions<'s>>,
}

impl<'s> Parser<'s> {
    pub(super) fn new(schemas: Versions<'s>, has_old_self: bool) -> Self {
        let names = ["self"].into_iter().chain(has_old_self.then_some("oldSelf"));
        let scope = names.map(|name| (name.to_owned(), schemas)).collect();
        Self { scope, numbers: HashMap::new(), depth: 0 }
    }

    pub(super) fn formula(&mut self, tokens: &[Token]) -> Formula {
        self.depth += 1;
        let interpreted = if self.depth < DEEPEST { self.operation(tokens) } else { None };
        self.depth -= 1;
        interpreted.unwrap_or_else(|| Formula::Variable(Variable::Opaque(self.number(tokens))))
    }

    /// Splits at the operator that binds least.
    fn operation(&mut self, tokens: &[Token]) -> Option<Formula> {
        if let Some((condition, results)) = split_once(tokens, "?") {
            let (then, otherwise) = split_once(results, ":")?;
            return Some(Formula::Choice(Box::new(
                [condition, then, otherwise].map(|part| self.formula(part)),
            )));
        }
        if let Some(operands) = self.operands(tokens, "||") {
            return Some(Formula::Any(operands));
        }
        if let Some(operands) = self.operands(tokens, "&&") {
            return Some(Formula::All(operands));
        }
        if tokens.iter().any(|token| token.is("in")) {
            return None;
        }
        if let Some((at, holds)) =
            tokens.iter().enumerate().rev().find_map(|(at, it)| Some((at, comparison(it)?)))
        {
            let sides = [tokens.get(..at)?, tokens.get(at + 1..)?].map(|side| self.formula(side));
            return (!sides.iter().any(Formula::may_be_opaque))
                .then(|| Formula::Comparison(holds, Box::new(sides)));
        }
        if let Some(terms) = self.operands(tokens, "+") {
            return Some(Formula::Sum(terms));
        }
        self.operand(tokens)
    }

    fn operands(&mut self, tokens: &[Token], operator: &str) -> Option<Vec<Formula>> {
        let is_operator = |token: &Token| token.is(operator);
        tokens
            .iter()
            .any(is_operator)
            .then(|| tokens.split(is_operator).map(|part| self.formula(part)).collect())
    }

    fn operand(&mut self, tokens: &[Token]) -> Option<Formula> {
        match tokens {
            [Token::Group('(', inner)] => Some(self.formula(inner)),
            [word] if word.is("true") || word.is("false") => {
                Some(Formula::boolean(word.is("true")))
            }
            [Token::Text(number)] => Some(Formula::Constant(Value::Integer(number.parse().ok()?))),
            [not, rest @ ..] if not.is("!") => Some(Formula::Not(Box::new(self.formula(rest)))),
            [has, Token::Group('(', path)] if has.is("has") => {
                let mut steps = self.select(path)?.steps;
                let last = steps.pop()?;
                Some(if_present(steps, last))
            }
            [range @ .., dot, method, Token::Group('(', arguments)] if dot.is(".") => {
                self.quantifier(range, method.name()?, arguments)
            }
            _ => None,
        }
    }

    /// Interprets `all` over a list if its condition holds for each old item, and `exists` if it
    /// holds for none.
    fn quantifier(
        &mut self,
        range: &[Token],
        method: &str,
        arguments: &[Token],
    ) -> Option<Formula> {
        let result = match method {
            "all" => true,
            "exists" => false,
            _ => return None,
        };
        let ([variable], condition) = split_once(arguments, ",")? else { return None };
        let Selection { steps, schemas } = self.select(range)?;
        let (old, new) =
            schemas.and_then(|list| list.old.items.as_deref().zip(list.new.items.as_deref()))?;
        if old.is(Flag::Nullable)
            || old.default != new.default
            || condition.iter().any(|token| token.is(","))
        {
            return None;
        }
        self.scope.push((variable.name()?.to_owned(), Versions { old, new, role: Role::of(old) }));
        let condition = self.formula(condition);
        self.scope.pop();
        is_always(&condition, Value::Boolean(result), &[])
            .then(|| if_present(steps, Formula::boolean(result)))
    }

    /// `None` unless the tokens are names with dots between them, and the schemas tell what the
    /// names select.
    fn select(&mut self, path: &[Token]) -> Option<Selection<'s>> {
        let (first, rest) = path.split_first()?;
        let (_, start) = self.scope.iter().rfind(|(name, _)| first.is(name))?;
        let mut selection = Selection { steps: Vec::new(), schemas: Some(*start) };
        for (index, step) in rest.chunks(2).enumerate().take(DEEPEST) {
            let [dot, name] = step else { return None };
            let name = property_name(name.name().filter(|_| dot.is("."))?);
            let Some(object) = selection.schemas else {
                selection.steps.push(Formula::boolean(false));
                continue;
            };
            let new = object.new.property(&name).filter(|_| !object.role.keeps(&name))?;
            let old = object.old.property(&name);
            // A new default can give old objects the property.
            if old.and_then(|old| old.default.as_ref()) != new.default.as_ref() {
                return None;
            }
            selection.schemas = old.map(|old| Versions { old, new, role: Role::of(old) });
            selection.steps.push(match old {
                None if unnamed(object.old).is_some() => return None,
                None => Formula::boolean(false),
                Some(old) if object.old.requires(&name) && !old.is(Flag::Nullable) => {
                    Formula::boolean(true)
                }
                Some(_) => {
                    Formula::Variable(Variable::Presence(self.number(path.get(..2 * index + 3)?)))
                }
            });
        }
        (rest.len() == 2 * selection.steps.len()).then_some(selection)
    }

    fn number(&mut self, tokens: &[Token]) -> usize {
        let next = self.numbers.len();
        *self.numbers.entry(tokens.to_vec()).or_insert(next)
    }
}

/// The result if all steps are there. The access to a missing property is an error.
fn if_present(steps: Vec<Formula>, result: Formula) -> Formula {
    Formula::Choice(Box::new([Formula::All(steps), result, Formula::Constant(Value::Error)]))
}

fn comparison(operator: &Token) -> Option<fn(Ordering) -> bool> {
    let Token::Text(operator) = operator else { return None };
    Some(match operator.as_str() {
        "==" => Ordering::is_eq,
        "!=" => Ordering::is_ne,
        "<" => Ordering::is_lt,
        "<=" => Ordering::is_le,
        ">" => Ordering::is_gt,
        ">=" => Ordering::is_ge,
        _ => return None,
    })
}

fn split_once<'t>(tokens: &'t [Token], separator: &str) -> Option<(&'t [Token], &'t [Token])> {
    let at = tokens.iter().position(|token| token.is(separator))?;
    tokens.get(..at).zip(tokens.get(at + 1..))
}

/// Kubernetes escapes the names of properties that are no identifiers: `__namespace__`,
/// `max__dash__age`.
fn property_name(identifier: &str) -> String {
    const ESCAPES: [(&str, &str); 4] =
        [("dash", "-"), ("dot", "."), ("slash", "/"), ("underscores", "__")];
    let unescaped = identifier.split("__").enumerate().map(|(index, piece)| {
        let escape = ESCAPES.iter().find(|(name, _)| index % 2 == 1 && *name == piece);
        escape.map_or(piece, |(_, text)| text)
    });
    unescaped.collect()
}
