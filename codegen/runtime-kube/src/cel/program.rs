//! Compiles and runs one expression, with the functions and operators of the API server.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Arc, LazyLock};

use cel::common::ast::{CallExpr, EntryExpr, Expr, operators};
use cel::common::functions::Function;
use cel::common::types::{CelDuration, DYN_TYPE};
use cel::common::value::CowVal;
use cel::{Context, Env, ExecutionError, FunctionContext, IdedExpr, Value, extensions};

use super::{functions, library, unordered};

/// The names of functions that [`rewrite`] inserts. No rule can contain a name with `@`.
const ORDERED: &str = "@ordered";
const IN_RANGE: &str = "@inRange";

pub(super) static ENVIRONMENT: LazyLock<Arc<Env>> = LazyLock::new(|| {
    let mut environment = Env::stdlib();
    for extend in [
        extensions::lists,
        extensions::math,
        extensions::network,
        extensions::sets,
        extensions::strings,
        extensions::two_var_comprehensions,
    ] {
        extend(&mut environment).expect("the extensions have distinct functions");
    }
    for (name, function) in [(ORDERED, ordered as Function), (IN_RANGE, in_range)] {
        environment.add_overload(name, name, vec![DYN_TYPE], function).expect("the name is new");
    }
    Arc::new(environment)
});

/// The context without variables.
pub(super) static CONTEXT: LazyLock<Context<'static, 'static>> = LazyLock::new(|| {
    let mut context = Context::with_env(Arc::clone(&ENVIRONMENT));
    // The interpreter's functions cannot be replaced, so `rewrite` gives their calls another name.
    for (prefix, names) in
        [("", functions::ADDED), ("", library::FUNCTIONS), ("@", functions::CORRECTED)]
    {
        for name in names.split(' ') {
            let function = move |call: &FunctionContext<'_, '_>| functions::call(name, call);
            context.add_function(&format!("{prefix}{name}"), function).expect("the name is new");
        }
    }
    context
});

#[derive(Debug)]
pub(super) struct Program(IdedExpr);

pub(super) enum Outcome {
    Holds,
    IsFalse,
    /// The API server gets the error too.
    Fails(ExecutionError),
    /// The interpreter lacks something that the rule needs.
    Unknown,
}

impl Program {
    pub(super) fn compile(text: &str) -> Option<Self> {
        // If the parser panics, only this rule is lost.
        let mut expression = catch_unwind(|| ENVIRONMENT.parser().parse(text).ok()).ok()??;
        rewrite(&mut expression);
        Some(Self(expression))
    }

    pub(super) fn has_optional_values(&self) -> bool {
        let references = self.0.references();
        [operators::OPT_SELECT, operators::OPT_INDEX]
            .iter()
            .any(|name| references.has_function(name))
    }

    /// The API server has checked the types of each rule. So an error is caused by the object,
    /// unless it names an unknown function or type.
    pub(super) fn run(&self, context: &Context<'_, '_>) -> Outcome {
        // kube's library panics if a quantity overflows.
        match catch_unwind(AssertUnwindSafe(|| context.resolve(&self.0))) {
            Ok(Ok(Value::Bool(true))) => Outcome::Holds,
            Ok(Ok(Value::Bool(false))) => Outcome::IsFalse,
            Ok(Ok(_) | Err(ExecutionError::UndeclaredReference(_)))
            | Ok(Err(ExecutionError::UnexpectedType { .. }))
            | Err(_) => Outcome::Unknown,
            Ok(Err(error)) => Outcome::Fails(error),
        }
    }
}

/// Changes the calls for which the interpreter's result would differ from the API server's.
fn rewrite(expression: &mut IdedExpr) {
    operands(&mut expression.expr).into_iter().for_each(rewrite);

    let Expr::Call(call) = &mut expression.expr else { return };
    match (call.func_name.as_str(), call.args.as_mut_slice()) {
        // The left list decides whether the order matters, and an ordinary one only knows its like.
        (operators::EQUALS | operators::NOT_EQUALS, [_, right]) => wrap(right, ORDERED),
        // The interpreter has to recognise this step of `map` and `filter`, to append in place.
        (operators::ADD, [_, IdedExpr { expr: Expr::List(_), .. }]) => {}
        (operators::ADD | operators::SUBSTRACT, _) => wrap(expression, IN_RANGE),
        (name, _) if functions::CORRECTED.split(' ').any(|corrected| corrected == name) => {
            call.func_name.insert(0, '@');
        }
        _ => {}
    }
}

fn operands(expression: &mut Expr) -> Vec<&mut IdedExpr> {
    match expression {
        Expr::Call(call) => call.target.as_deref_mut().into_iter().chain(&mut call.args).collect(),
        Expr::Select(select) => vec![&mut select.operand],
        Expr::Comprehension(parts) => {
            vec![
                &mut parts.iter_range,
                &mut parts.accu_init,
                &mut parts.loop_step,
                &mut parts.result,
            ]
        }
        Expr::List(list) => list.elements.iter_mut().collect(),
        Expr::Map(map) => {
            let entries = map.entries.iter_mut().filter_map(|entry| match &mut entry.expr {
                EntryExpr::MapEntry(entry) => Some([&mut entry.key, &mut entry.value]),
                EntryExpr::StructField(_) => None,
            });
            entries.flatten().collect()
        }
        Expr::Ident(_) | Expr::Literal(_) | Expr::Struct(_) | Expr::Unspecified => Vec::new(),
    }
}

fn wrap(expression: &mut IdedExpr, function: &str) {
    let args = vec![std::mem::take(expression)];
    expression.expr = Expr::Call(CallExpr { func_name: function.to_owned(), target: None, args });
}

fn ordered<'b, 'v>(mut arguments: Vec<CowVal<'b, 'v>>) -> Result<CowVal<'b, 'v>, ExecutionError> {
    Ok(unordered::ordered(arguments.remove(0)))
}

/// A duration of Go has at most 292 years.
fn in_range<'b, 'v>(mut arguments: Vec<CowVal<'b, 'v>>) -> Result<CowVal<'b, 'v>, ExecutionError> {
    let value = arguments.remove(0);
    match value.downcast_ref::<CelDuration>().map(|duration| duration.inner().num_nanoseconds()) {
        Some(None) => Err(ExecutionError::function_error(IN_RANGE, "overflow")),
        _ => Ok(value),
    }
}
