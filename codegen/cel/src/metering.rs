//! Rewrites an expression so that it pays for its work.
//!
//! The interpreter can only limit iterations, but one iteration of `a.all(x, x in b)` reads all of
//! `b`. Operands and calls therefore pass through functions of ours, whose names no rule can spell:
//!
//! ```text
//! x == y           @whole(@meter, x) == @whole(@meter, y)
//! x in y           @whole(@meter, x) in @searched(@meter, y)
//! x.contains(y)    @method(@meter, "contains", x, y)
//! has(x.f)         @function(@meter, "has", x, "f")
//! x.all(y, y > 0)  @range(@meter, x, 2).all(y, …)
//! ```
//!
//! Literals, operators and selections cost the same each time. They are [counted](fixed_cost) once,
//! and paid in advance for each evaluation and each iteration.
//!
//! `has` is among them because the interpreter takes every field that can be read for set, while an
//! unset field of a message has a default.

use std::any::Any;
use std::sync::Arc;

use cel::common::ast::{CallExpr, EntryExpr, Expr, LiteralValue, operators as op};
use cel::common::types::{CelBool, CelBytes, CelInt, CelList, CelString, DYN_TYPE, Kind, Type};
use cel::common::value::{CowVal, StaticVal, Val};
use cel::{DeclarationError, Env, ExecutionError, IdedExpr};

use crate::budget::{BYTES_PER_STEP, Budget, weight};
use crate::check::qualified_function;
use crate::error::malformed;
use crate::functions::{Style, call_declared};
use crate::message::Message;
use crate::patterns::Patterns;

/// The variable that holds the [`Meter`].
pub(crate) const METER: &str = "@meter";
const WHOLE: &str = "@whole";
const SEARCHED: &str = "@searched";
const RANGE: &str = "@range";
const FUNCTION: &str = "@function";
const METHOD: &str = "@method";

/// The interpreter first tries each prefix of `this.a.b` as the name of a variable.
const STEPS_TO_SELECT: usize = 3;

/// A `double` can have 400 digits.
const STEPS_TO_FORMAT: usize = 100;

/// `text.replace(old, new, count)`
const MOST_ARGUMENTS: usize = 4;

type Arguments<'b, 'v> = Vec<CowVal<'b, 'v>>;
type Outcome<'b, 'v> = Result<CowVal<'b, 'v>, ExecutionError>;

/// What the functions of this file need from an evaluation.
#[derive(Debug, Clone)]
pub(crate) struct Meter {
    pub(crate) budget: Budget,
    pub(crate) patterns: Arc<Patterns>,
}

pub(crate) fn declare(env: &mut Env) -> Result<(), DeclarationError> {
    let any = |count: usize| (0..count).map(|_| DYN_TYPE).collect::<Vec<_>>();
    env.add_overload(WHOLE, WHOLE, any(2), whole)?;
    env.add_overload(SEARCHED, SEARCHED, any(2), searched)?;
    env.add_overload(RANGE, RANGE, any(3), range)?;
    for count in 0..=MOST_ARGUMENTS {
        let id = count.to_string();
        env.add_overload(FUNCTION, &id, any(2 + count), |all| call(Style::Function, all))?;
        env.add_overload(METHOD, &id, any(2 + count), |all| call(Style::Method, all))?;
    }
    Ok(())
}

/// The steps of an expression that no request changes, without the iterations of its macros. It
/// must not be rewritten yet.
pub(crate) fn fixed_cost(expression: &IdedExpr) -> usize {
    match &expression.expr {
        Expr::Literal(LiteralValue::String(text)) => 1 + text.inner().len() / BYTES_PER_STEP,
        Expr::Literal(LiteralValue::Bytes(bytes)) => 1 + bytes.inner().len() / BYTES_PER_STEP,
        Expr::Literal(_) => 1,
        Expr::Call(call) => {
            let operands = call.target.as_deref().into_iter().chain(&call.args);
            1 + operands.map(fixed_cost).sum::<usize>()
        }
        Expr::Select(select) => STEPS_TO_SELECT + fixed_cost(&select.operand),
        Expr::Comprehension(parts) => 1 + fixed_cost(&parts.iter_range),
        Expr::List(list) => 1 + list.elements.iter().map(fixed_cost).sum::<usize>(),
        Expr::Map(map) => {
            let entries = map.entries.iter().map(|entry| match &entry.expr {
                EntryExpr::MapEntry(entry) => 1 + fixed_cost(&entry.key) + fixed_cost(&entry.value),
                EntryExpr::StructField(_) => 0,
            });
            1 + entries.sum::<usize>()
        }
        // A variable pays where it is used.
        Expr::Ident(_) | Expr::Struct(_) | Expr::Unspecified => 0,
    }
}

pub(crate) fn rewrite(expression: &mut IdedExpr) {
    match &mut expression.expr {
        Expr::Call(call) => rewrite_call(call),
        Expr::Select(select) => {
            rewrite(&mut select.operand);
            if select.test {
                let operand = std::mem::take(&mut *select.operand);
                let arguments = [text("has"), operand, text(&select.field)];
                expression.expr = Expr::Call(metered(FUNCTION, arguments));
            }
        }
        Expr::Comprehension(parts) => {
            // The weight of the range pays for the operator that the macro has added.
            let steps = fixed_cost(&parts.loop_step).saturating_sub(1);
            let steps = LiteralValue::Int(i64::try_from(steps).unwrap_or(i64::MAX).into());
            let steps = IdedExpr { id: 0, expr: Expr::Literal(steps) };

            rewrite(&mut parts.iter_range);
            let items = std::mem::take(&mut parts.iter_range);
            parts.iter_range.expr = Expr::Call(metered(RANGE, [items, steps]));
            rewrite(&mut parts.loop_step);
        }
        Expr::List(list) => list.elements.iter_mut().for_each(|item| rewrite_operand(WHOLE, item)),
        Expr::Map(map) => {
            for entry in &mut map.entries {
                if let EntryExpr::MapEntry(entry) = &mut entry.expr {
                    rewrite_operand(WHOLE, &mut entry.key);
                    rewrite_operand(WHOLE, &mut entry.value);
                }
            }
        }
        Expr::Ident(_) | Expr::Literal(_) | Expr::Struct(_) | Expr::Unspecified => {}
    }
}

fn rewrite_call(call: &mut CallExpr) {
    let is_function = call.func_name.starts_with(|first: char| first.is_ascii_alphabetic());
    match (call.func_name.as_str(), call.args.as_mut_slice()) {
        _ if is_function => {
            let qualified = qualified_function(call);
            let receiver = call.target.take().filter(|_| qualified.is_none());
            let dispatcher = if receiver.is_some() { METHOD } else { FUNCTION };
            let name = text(qualified.as_deref().unwrap_or(&call.func_name));

            let mut arguments: Vec<_> = receiver.map(|one| *one).into_iter().collect();
            arguments.append(&mut call.args);
            arguments.iter_mut().for_each(rewrite);
            *call = metered(dispatcher, std::iter::once(name).chain(arguments));
        }
        (op::IN, [item, collection]) => {
            rewrite_operand(WHOLE, item);
            rewrite_operand(SEARCHED, collection);
        }
        (op::INDEX, [collection, index]) => {
            rewrite(collection);
            rewrite_operand(WHOLE, index);
        }
        (op::CONDITIONAL | op::LOGICAL_AND | op::LOGICAL_OR | op::LOGICAL_NOT, operands) => {
            operands.iter_mut().for_each(rewrite);
        }
        (_, operands) => operands.iter_mut().for_each(|operand| rewrite_operand(WHOLE, operand)),
    }
}

/// Only references need to pay. A value that is computed has paid for its inputs.
fn rewrite_operand(payment: &str, operand: &mut IdedExpr) {
    rewrite(operand);
    let is_reference = match &operand.expr {
        // The interpreter appends to the `@result` of a macro in place, if it recognises the step.
        Expr::Ident(name) => !name.starts_with('@'),
        Expr::Select(_) => true,
        Expr::Call(call) => [op::INDEX, op::CONDITIONAL].contains(&call.func_name.as_str()),
        _ => false,
    };
    if is_reference {
        wrap(payment, operand);
    }
}

fn wrap(payment: &str, operand: &mut IdedExpr) {
    let inner = std::mem::take(operand);
    operand.expr = Expr::Call(metered(payment, [inner]));
}

fn metered(function: &str, arguments: impl IntoIterator<Item = IdedExpr>) -> CallExpr {
    let meter = IdedExpr { id: 0, expr: Expr::Ident(METER.to_owned()) };
    let args = std::iter::once(meter).chain(arguments).collect();
    CallExpr { func_name: function.to_owned(), target: None, args }
}

fn text(text: &str) -> IdedExpr {
    IdedExpr { id: 0, expr: Expr::Literal(LiteralValue::String(text.to_owned().into())) }
}

fn whole<'b, 'v>(mut arguments: Arguments<'b, 'v>) -> Outcome<'b, 'v> {
    let value = arguments.pop().ok_or_else(malformed)?;
    meter(&arguments)?.budget.spend(1 + weight(value.as_ref()))?;
    Ok(value)
}

/// Pays for all iterations, and for the copy of the item in each.
fn range<'b, 'v>(mut arguments: Arguments<'b, 'v>) -> Outcome<'b, 'v> {
    let steps = arguments.pop().ok_or_else(malformed)?;
    let steps = *steps.downcast_ref::<CelInt>().ok_or_else(malformed)?.inner();
    let items = arguments.last().and_then(|items| items.as_sizer());
    let count = items.map_or(0, |items| *items.size().inner());

    let total = usize::try_from(count.saturating_mul(steps)).unwrap_or(usize::MAX);
    meter(&arguments)?.budget.spend(total)?;
    whole(arguments)
}

/// A key is found in a map without reading the others.
fn searched<'b, 'v>(mut arguments: Arguments<'b, 'v>) -> Outcome<'b, 'v> {
    let map = arguments.pop_if(|collection| collection.get_type().kind() == Kind::Map);
    map.map_or_else(|| whole(arguments), Ok)
}

fn call<'b, 'v>(style: Style, mut head: Arguments<'b, 'v>) -> Outcome<'b, 'v> {
    let arguments = head.split_off(2);
    let Meter { budget, patterns } = meter(&head)?;
    let name = head.last().and_then(as_text).ok_or_else(malformed)?;
    let wrong_types = || ExecutionError::no_such_overload(name, Vec::new());
    let boolean = |value: bool| CowVal::owned(CelBool::from(value));

    match (name, arguments.as_slice()) {
        ("matches", [text, pattern]) => {
            let (text, pattern) = as_text(text).zip(as_text(pattern)).ok_or_else(wrong_types)?;
            patterns.is_match(text, pattern, budget).map(boolean)
        }
        ("has", [value, field]) => {
            budget.spend(1)?;
            match (value.downcast_ref::<Message>(), value.as_container()) {
                (Some(message), _) => message.has(as_text(field).unwrap_or_default()).map(boolean),
                (_, Some(map)) if value.get_type().kind() == Kind::Map => {
                    map.contains(field.as_ref()).map(boolean)
                }
                _ => Err(wrong_types()),
            }
        }
        _ => {
            budget.spend(cost(name, &arguments).saturating_add(1))?;
            let result = call_declared(name, style, arguments).ok_or_else(wrong_types)??;
            if name == "getField" {
                // The field is copied, which can take much more than its encoding.
                budget.spend(weight(result.as_ref()))?;
            }
            Ok(result)
        }
    }
}

/// The steps of a call. Most functions read each argument once.
fn cost(function: &str, arguments: &[CowVal<'_, '_>]) -> usize {
    let weight_of = |index: usize| arguments.get(index).map_or(0, |one| weight(one.as_ref()));
    let text_at = |index: usize| arguments.get(index).and_then(as_text).unwrap_or_default();
    let first = arguments.first();
    let occurrences = || text_at(0).matches(text_at(1)).count();

    let further = match function {
        "size" if first.and_then(as_text).is_none() => return 0,
        "startsWith" | "endsWith" => return weight_of(1),
        // These compare at each position.
        "indexOf" | "lastIndexOf" => weight_of(0).saturating_mul(text_at(1).len() / 16),
        "contains" if first.is_some_and(|one| one.downcast_ref::<CelBytes>().is_some()) => {
            weight_of(0).saturating_mul(4 * weight_of(1))
        }
        "duration" | "timestamp" => text_at(0).len() / 2,
        "format" => {
            let items = arguments.get(1).and_then(|one| one.downcast_ref::<CelList>());
            items.map_or(0, |items| items.inner().len()) * STEPS_TO_FORMAT + 16 * weight_of(1)
        }
        // The results of these can be much larger than their arguments.
        "split" => occurrences(),
        "replace" => occurrences().saturating_mul(1 + text_at(2).len()) / BYTES_PER_STEP,
        "join" => {
            let items = first.and_then(|one| one.downcast_ref::<CelList>());
            items.map_or(0, |items| items.inner().len()).saturating_mul(weight_of(1))
        }
        _ => 0,
    };
    further.saturating_add((0..arguments.len()).map(weight_of).sum())
}

/// Fails once the budget is used up, since even weighing a value takes time.
fn meter<'a>(arguments: &'a [CowVal<'_, '_>]) -> Result<&'a Meter, ExecutionError> {
    let meter = arguments.first().and_then(|first| first.downcast_ref::<Meter>());
    meter.filter(|meter| !meter.budget.is_used_up()).ok_or(ExecutionError::Interrupted)
}

fn as_text<'a>(value: &'a CowVal<'_, '_>) -> Option<&'a str> {
    value.downcast_ref::<CelString>().map(CelString::inner)
}

impl Val for Meter {
    fn get_type(&self) -> &Type {
        Self::cel_type()
    }

    fn cel_type() -> &'static Type {
        static TYPE: Type = Type::simple_type(Kind::Opaque, "meter");
        &TYPE
    }

    fn clone_as_boxed<'v>(&self) -> Box<dyn Val + 'v> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }
}

impl StaticVal for Meter {}
