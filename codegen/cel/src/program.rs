//! One compiled rule.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::time::SystemTime;

use cel::common::ast::{Expr, operators};
use cel::common::types::{CelBool, CelInt, CelString, CelTimestamp};
use cel::common::value::CowVal;
use cel::context::VariableResolver;
use cel::{Context, IdedExpr, ParseErrors};
use chrono::{DateTime, Utc};
use prost_reflect::{DynamicMessage, ExtensionDescriptor, ReflectMessage as _};

use crate::Value;
use crate::budget::Budget;
use crate::check::Checker;
use crate::error::{CompileError, EvaluationError, malformed};
use crate::functions::environment;
use crate::input::This;
use crate::message::from_reflection;
use crate::metering::{self, METER, Meter};
use crate::patterns::Patterns;
use crate::types::{Subject, Type};

/// The parser recurses through a dozen large functions for each pair of brackets.
const STACK_OF_PARSER: usize = 64 << 20;

#[derive(Debug)]
pub struct Program {
    expression: IdedExpr,
    /// `rule`, `rules`, and the values of enums.
    constants: Vec<(String, Value)>,
    patterns: Arc<Patterns>,
    fixed_cost: usize,
    can_quote_request: bool,
}

/// The use of a predefined rule on a field.
#[derive(Debug, Clone, Copy)]
pub struct Predefined<'a> {
    /// Its value is the variable `rule`.
    pub extension: &'a ExtensionDescriptor,
    /// The variable `rules`, such as a `buf.validate.StringRules`.
    pub rules: &'a DynamicMessage,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Verdict {
    /// The result is `true`, or the empty string.
    Valid,
    False,
    /// Any other string.
    Message(String),
}

impl Program {
    pub fn compile(
        source: &str,
        subject: &Subject,
        predefined: Option<Predefined<'_>>,
    ) -> Result<Self, CompileError> {
        if source.trim().is_empty() {
            return Err(CompileError::Invalid("its `expression` is missing or empty".to_owned()));
        }
        let mut expression = parse(source)?;

        let mut variables =
            vec![("this".to_owned(), subject.value_type()), ("now".to_owned(), Type::Timestamp)];
        variables.extend(predefined.into_iter().flat_map(Predefined::types));
        let mut checker = Checker::new(subject.pool(), variables);
        let result = checker.check(&expression)?;
        if !result.can_be(&Type::Bool) && result != Type::String {
            let reason = format!("expected a `bool` or `string` result, found `{result}`");
            return Err(CompileError::Invalid(reason));
        }

        let numbers = checker.constants.into_iter();
        let mut constants: Vec<(String, Value)> = numbers
            .map(|(name, number)| (name, Box::new(CelInt::from(i64::from(number))) as Value))
            .collect();
        let mut texts = checker.texts;
        if let Some(predefined) = predefined {
            constants.extend(predefined.values()?);
            texts.extend(predefined.texts());
        }

        let can_quote_request = can_quote_request(&expression);
        let fixed_cost = metering::fixed_cost(&expression);
        metering::rewrite(&mut expression);
        let patterns = Arc::new(Patterns::new(texts));
        Ok(Self { expression, constants, patterns, fixed_cost, can_quote_request })
    }

    /// Whether a [`Verdict::Message`] can contain a value of the request.
    pub fn can_quote_request(&self) -> bool {
        self.can_quote_request
    }

    pub fn evaluate(&self, this: &This, budget: &Budget) -> Result<Verdict, EvaluationError> {
        budget.spend(1 + self.fixed_cost)?;
        let variables = Variables {
            this,
            now: DateTime::<Utc>::from(SystemTime::now()).fixed_offset().into(),
            meter: Meter { budget: budget.clone(), patterns: Arc::clone(&self.patterns) },
            constants: &self.constants,
        };
        let mut context = Context::with_env(Arc::clone(environment()));
        context.set_variable_resolver(&variables);
        // The interpreter's arithmetic on times can panic.
        let run = AssertUnwindSafe(|| cel::Value::resolve_val(&self.expression, &context));
        let result = catch_unwind(run).unwrap_or_else(|_| Err(malformed()));

        // A comparison of messages cannot return this error.
        if budget.is_used_up() {
            return Err(EvaluationError::TOO_COSTLY);
        }
        let result = result?;
        match (result.downcast_ref::<CelBool>(), result.downcast_ref::<CelString>()) {
            (Some(holds), _) => Ok(if *holds.inner() { Verdict::Valid } else { Verdict::False }),
            (_, Some(text)) if text.inner().is_empty() => Ok(Verdict::Valid),
            (_, Some(text)) => Ok(Verdict::Message(text.inner().to_owned())),
            (None, None) => Err(EvaluationError::WRONG_TYPE),
        }
    }
}

impl Predefined<'_> {
    fn types(self) -> [(String, Type); 2] {
        let single = Type::of_kind(&self.extension.kind());
        let rule = if self.extension.is_list() { Type::list(single) } else { single };
        [("rule".to_owned(), rule), ("rules".to_owned(), Type::Message(self.rules.descriptor()))]
    }

    fn values(self) -> Result<[(String, Value); 2], CompileError> {
        // These come from the contract, so no request pays for them.
        let budget = Budget::new(usize::MAX);
        let convert = |name: &str, value: &prost_reflect::Value| {
            let invalid = |_| CompileError::Invalid(format!("the value of `{name}` is malformed"));
            Ok((name.to_owned(), from_reflection(value, &budget).map_err(invalid)?))
        };
        Ok([
            convert("rule", &self.rules.get_extension(self.extension))?,
            convert("rules", &prost_reflect::Value::Message(self.rules.clone()))?,
        ])
    }

    /// The strings in `rule`, which can be patterns.
    fn texts(self) -> Vec<String> {
        let rule = self.rules.get_extension(self.extension);
        let items = rule.as_list().unwrap_or(std::slice::from_ref(&*rule));
        items.iter().filter_map(|item| item.as_str().map(str::to_owned)).collect()
    }
}

struct Variables<'a> {
    this: &'a This,
    now: CelTimestamp,
    meter: Meter,
    constants: &'a [(String, Value)],
}

impl VariableResolver for Variables<'_> {
    fn resolve<'b>(&'b self, name: &str) -> Option<CowVal<'b, 'b>> {
        Some(CowVal::Borrowed(match name {
            "this" => self.this.0.as_ref(),
            "now" => &self.now,
            METER => &self.meter,
            _ => self.constants.iter().find(|(own, _)| own == name)?.1.as_ref(),
        }))
    }
}

fn parse(source: &str) -> Result<IdedExpr, CompileError> {
    let parse = || environment().parser().parse(source).map_err(|errors| syntax_error(&errors));
    std::thread::scope(|scope| {
        let thread = std::thread::Builder::new().stack_size(STACK_OF_PARSER);
        match thread.spawn_scoped(scope, parse) {
            Ok(thread) => thread
                .join()
                .unwrap_or_else(|_| Err(CompileError::Invalid("it cannot be parsed".to_owned()))),
            // The platform has no threads.
            Err(_) => parse(),
        }
    })
}

fn syntax_error(errors: &ParseErrors) -> CompileError {
    let Some(first) = errors.errors.first() else {
        return CompileError::Invalid("it cannot be parsed".to_owned());
    };
    // The list of all tokens that could follow is longer than most expressions.
    let reason = first.msg.split(" expecting {").next().unwrap_or_default();
    let reason = reason.trim_start_matches("Syntax error: ");
    CompileError::Invalid(match first.pos {
        (1, column) => format!("{reason}, at character {column}"),
        (line @ 2.., column) => {
            format!("{reason}, at character {column} of the rule's line {line}")
        }
        _ => reason.to_owned(),
    })
}

/// A condition only chooses between texts.
fn can_quote_request(expression: &IdedExpr) -> bool {
    match &expression.expr {
        Expr::Call(call) if call.func_name == operators::CONDITIONAL => {
            call.args.iter().skip(1).any(can_quote_request)
        }
        _ => expression.references().has_variable("this"),
    }
}
