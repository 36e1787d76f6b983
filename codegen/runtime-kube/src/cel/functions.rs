//! The functions of kube's library, and replacements for those that differ from the API server's.

use std::sync::{Arc, LazyLock};

use counterpart_formats::cel::is_refused_by_go;
use counterpart_formats::{go_duration, re2};
use kube::core::cel::KubeCelExt;
use kube::core::cel::cel::extractors::This;
use kube::core::cel::cel::{
    Context, ExecutionError, FunctionContext, ResolveResult, Value, functions,
};

/// A function of the library that converts a value.
type Conversion = fn(&FunctionContext<'_, '_>, This<Value>) -> ResolveResult;

pub(super) static CONTEXT: LazyLock<Context<'static>> = LazyLock::new(|| {
    let mut context = Context::default().with_all();
    context.add_function("size", size);
    context.add_function("matches", matches);
    context.add_function("duration", |text: Arc<String>| {
        duration(go_duration::nanoseconds(&text).ok_or_else(|| malformed("duration"))?)
    });
    context.add_function("timestamp", |text: Arc<String>| {
        check_text("timestamp", &Value::String(Arc::clone(&text)))?;
        timestamp(&text)
    });
    for (name, convert) in [("uint", functions::uint as Conversion), ("double", functions::double)]
    {
        context.add_function(name, move |call: &FunctionContext<'_, '_>, value: This<Value>| {
            check_text(name, &value.0)?;
            convert(call, value)
        });
    }

    // The library has no values for types, so their names stand for them. Only an integer or a
    // string needs that, since all other values have a fixed type.
    context.add_function("type", |This(value): This<Value>| Arc::new(value.type_of().to_string()));
    for name in ["int", "string"] {
        context.add_variable_from_value(name, name);
    }
    context
});

pub(super) fn duration(nanoseconds: i64) -> ResolveResult {
    functions::duration(Arc::new(format!("{nanoseconds}ns")))
}

/// The library would keep the offset, and `getHours()` is in UTC.
pub(super) fn timestamp(text: &str) -> ResolveResult {
    Ok(match functions::timestamp(Arc::new(text.to_owned()))? {
        Value::Timestamp(time) => Value::Timestamp(time.to_utc().fixed_offset()),
        other => other,
    })
}

/// The library counts the bytes of a string, and the API server its characters.
fn size(call: &FunctionContext<'_, '_>, value: This<Value>) -> Result<i64, ExecutionError> {
    match &value.0 {
        Value::String(text) => Ok(i64::try_from(text.chars().count()).unwrap_or(i64::MAX)),
        _ => functions::size(call, value),
    }
}

/// In the syntax of Go, `\d` and `\w` only match ASCII.
#[expect(clippy::needless_pass_by_value, reason = "the library decides the signature")]
fn matches(
    call: &FunctionContext<'_, '_>,
    text: This<Arc<String>>,
    pattern: Arc<String>,
) -> Result<bool, ExecutionError> {
    let pattern = re2::translate(&pattern).map_err(|reason| call.error(reason))?;
    functions::matches(call, text, Arc::new(pattern))
}

fn check_text(conversion: &str, value: &Value) -> Result<(), ExecutionError> {
    match value {
        Value::String(text) if is_refused_by_go(conversion, text) => Err(malformed(conversion)),
        _ => Ok(()),
    }
}

fn malformed(conversion: &str) -> ExecutionError {
    ExecutionError::function_error(conversion, "the text is malformed")
}
