//! Checks the text in calls such as `duration('1h')`. With an invalid one, a rule would refuse
//! every request.

use cel::common::ast::{CallExpr, Expr, LiteralValue};
use cel::common::types::{CelString, CelTimestamp};
use cel::common::value::CowVal;
use chrono::DateTime;

use crate::error::CompileError;
use crate::functions::{Style, call_declared};
use crate::patterns;

/// Checks the last argument of a call whose types fit, if it is a literal string.
pub(crate) fn check(call: &CallExpr, style: Style) -> Result<(), CompileError> {
    let Some(Expr::Literal(LiteralValue::String(text))) = call.args.last().map(|last| &last.expr)
    else {
        return Ok(());
    };
    let function = call.func_name.as_str();
    let text = text.inner();

    let expected = match (function, style) {
        ("matches", _) => return patterns::check(text),
        ("duration", Style::Function) => "a duration such as `1h30m` (the largest unit is `h`)",
        ("timestamp", Style::Function) => "a time such as `2030-01-31T12:00:00Z`",
        // `getHours` and the like.
        (_, Style::Method) if function.starts_with("get") => {
            "a time zone such as `Europe/Paris` or `+01:00`"
        }
        _ => return Ok(()),
    };
    if is_refused(function, style, text) {
        return Err(CompileError::Invalid(format!("`{text}` is not {expected}")));
    }
    Ok(())
}

/// Calls the function, on some timestamp if it is a method.
fn is_refused(function: &str, style: Style, text: &str) -> bool {
    let mut arguments = Vec::new();
    if style == Style::Method {
        arguments.push(CowVal::owned(CelTimestamp::from(DateTime::UNIX_EPOCH.fixed_offset())));
    }
    arguments.push(CowVal::owned(CelString::from(text.to_owned())));

    call_declared(function, style, arguments).is_some_and(|result| result.is_err())
}
