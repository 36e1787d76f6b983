//! The functions of kube's library, and replacements for those that differ from the API server's.

use std::sync::{Arc, LazyLock};

use counterpart_formats::cel::is_refused_by_go;
use counterpart_formats::{go_duration, re2};
use kube::core::cel::KubeCelExt;
use kube::core::cel::cel::extractors::This;
use kube::core::cel::cel::functions::time;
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
        functions::timestamp(text)
    });
    for (name, convert) in [("uint", functions::uint as Conversion), ("double", functions::double)]
    {
        context.add_function(name, move |call: &FunctionContext<'_, '_>, value: This<Value>| {
            check_text(name, &value.0)?;
            convert(call, value)
        });
    }
    add_time_getters(&mut context);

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

pub(super) fn timestamp(text: &str) -> ResolveResult {
    functions::timestamp(Arc::new(text.to_owned()))
}

/// Those of the library use the offset of the time, and the API server's use UTC.
fn add_time_getters(context: &mut Context<'_>) {
    let of_dates: [(_, fn(_) -> _); 6] = [
        ("getFullYear", time::timestamp_year),
        ("getMonth", time::timestamp_month),
        ("getDate", time::timestamp_date),
        ("getDayOfMonth", time::timestamp_month_day),
        ("getDayOfWeek", time::timestamp_weekday),
        ("getDayOfYear", time::timestamp_year_day),
    ];
    for (name, get) in of_dates {
        context.add_function(name, move |call: &FunctionContext<'_, '_>, value: This<Value>| {
            let Value::Timestamp(time) = in_utc(call, value)? else { return Err(malformed(name)) };
            get(This(time))
        });
    }

    // These also take a duration.
    let of_times: [(_, fn(_) -> _); 2] =
        [("getHours", time::get_hours), ("getMinutes", time::get_minutes)];
    for (name, get) in of_times {
        context.add_function(name, move |call: &FunctionContext<'_, '_>, value: This<Value>| {
            get(This(in_utc(call, value)?))
        });
    }
}

fn in_utc(call: &FunctionContext<'_, '_>, This(value): This<Value>) -> ResolveResult {
    match value {
        // The library would ignore the time zone. With an error, the rule is skipped.
        _ if !call.args.is_empty() => Err(call.error("time zones are not supported")),
        Value::Timestamp(time) => Ok(Value::Timestamp(time.to_utc().fixed_offset())),
        other => Ok(other),
    }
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
