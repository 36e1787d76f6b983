//! Compiles and runs one expression, with the functions and operators of the API server.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Arc, LazyLock};

use cel::common::ast::{CallExpr, EntryExpr, Expr, operators};
use cel::common::functions::Function;
use cel::common::types::{CelDuration, DYN_TYPE};
use cel::common::value::CowVal;
use cel::{Context, Env, ExecutionError, FunctionContext, IdedExpr, Value, extensions};

use super::{functions, library, unordered};

/// The names of functions that [`Program::rewrite`] inserts. No rule can contain a name with `@`.
const ORDERED: &str = "@ordered";
const IS_IN: &str = "@isIn";
const IN_RANGE: &str = "@inRange";

/// Without optimisations, the parser and the interpreter need up to 53 KB for each level of a rule.
const LARGE_STACK_BYTES: usize = 64 << 20;

/// Rules with more levels run on a large stack.
const MOST_LEVELS: usize = 12;

pub(super) static ENVIRONMENT: LazyLock<Arc<Env>> = LazyLock::new(|| {
    let mut environment = Env::stdlib();
    for extend in [
        extensions::lists,
        extensions::network,
        extensions::sets,
        extensions::strings,
        extensions::two_var_comprehensions,
    ] {
        extend(&mut environment).expect("the extensions have distinct functions");
    }
    let ordered: Function = |mut arguments| Ok(unordered::ordered(arguments.remove(0)));
    let inserted = [(ORDERED, 1, ordered), (IS_IN, 2, unordered::is_in), (IN_RANGE, 1, in_range)];
    for (name, count, function) in inserted {
        let types: Vec<_> = (0..count).map(|_| DYN_TYPE).collect();
        environment.add_overload(name, name, types, function).expect("the name is new");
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
            // If a later version of the interpreter has the function, that one is used.
            let _ = context.add_function(&format!("{prefix}{name}"), function);
        }
    }
    context
});

#[derive(Debug, Default)]
pub(super) struct Program {
    expression: IdedExpr,
    is_deep: bool,
    /// Set by `.?`, `[?` and macros with two variables, which ask for the keys that an object has.
    pub(super) inspects_keys: bool,
}

pub(super) enum Outcome {
    Holds,
    IsFalse,
    Fails(ExecutionError),
}

impl Program {
    /// It needs a large stack.
    pub(super) fn compile(text: &str) -> Option<Self> {
        // If the parser panics, only this rule is lost.
        let mut expression = catch_unwind(|| ENVIRONMENT.parser().parse(text).ok()).ok()??;
        let mut program = Self::default();
        program.rewrite(&mut expression, 1);
        Some(Self { expression, ..program })
    }

    /// Returns `None` if the interpreter lacks a function or a type. The API server has checked the
    /// types of each rule, so other errors are caused by the object.
    pub(super) fn run(&self, context: &Context<'_, '_>) -> Option<Outcome> {
        // kube's library panics if a quantity overflows.
        let run = || catch_unwind(AssertUnwindSafe(|| context.resolve(&self.expression))).ok();
        let result = if self.is_deep { on_large_stack(run) } else { run() };
        match result? {
            Ok(Value::Bool(true)) => Some(Outcome::Holds),
            Ok(Value::Bool(false)) => Some(Outcome::IsFalse),
            Ok(_) => None,
            Err(error) if is_gap(&error) => None,
            Err(error) => Some(Outcome::Fails(error)),
        }
    }

    /// Changes the calls for which the interpreter's result would differ from the API server's.
    fn rewrite(&mut self, expression: &mut IdedExpr, level: usize) {
        self.is_deep |= level > MOST_LEVELS;
        for operand in operands(&mut expression.expr) {
            self.rewrite(operand, level + 1);
        }

        if let Expr::Comprehension(parts) = &expression.expr {
            self.inspects_keys |= parts.iter_var2.is_some();
        }
        let Expr::Call(call) = &mut expression.expr else { return };
        match (call.func_name.as_str(), call.args.as_mut_slice()) {
            (operators::OPT_SELECT | operators::OPT_INDEX, _) => self.inspects_keys = true,
            // The left list decides whether the order matters. An ordinary one only knows its like.
            (operators::EQUALS | operators::NOT_EQUALS, [_, right]) => wrap(right, ORDERED),
            (operators::IN, _) => IS_IN.clone_into(&mut call.func_name),
            // The interpreter has to recognise this step of `map` and `filter`, to append in place.
            (operators::ADD, [_, IdedExpr { expr: Expr::List(_), .. }]) => {}
            (operators::ADD | operators::SUBSTRACT, _) => wrap(expression, IN_RANGE),
            (name, _) if functions::CORRECTED.split(' ').any(|corrected| corrected == name) => {
                call.func_name.insert(0, '@');
            }
            _ => {}
        }
    }
}

fn is_gap(error: &ExecutionError) -> bool {
    matches!(error, ExecutionError::UndeclaredReference(_) | ExecutionError::UnexpectedType { .. })
}

pub(super) fn on_large_stack<T: Send>(work: impl FnOnce() -> Option<T> + Send) -> Option<T> {
    std::thread::scope(|scope| {
        let thread = std::thread::Builder::new().stack_size(LARGE_STACK_BYTES);
        thread.spawn_scoped(scope, work).ok()?.join().ok()?
    })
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

/// A duration of Go has at most 292 years.
fn in_range<'b, 'v>(mut arguments: Vec<CowVal<'b, 'v>>) -> Result<CowVal<'b, 'v>, ExecutionError> {
    let value = arguments.remove(0);
    match value.downcast_ref::<CelDuration>().map(|duration| duration.inner().num_nanoseconds()) {
        Some(None) => Err(ExecutionError::function_error(IN_RANGE, "overflow")),
        _ => Ok(value),
    }
}
