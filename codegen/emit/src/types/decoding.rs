//! Decoding of values: which method of the runtime's `Value` decodes a type, and with which limits.

use counterpart_model::{
    Array, Bound, Format, Integer, IntegerRepr, Map, Member, Number, Presence, Text, Type,
};

use crate::context::scope::{Scope, repr};
use crate::custom_types::{Form, Own};
use crate::print::literal::{float, integer, string, string_list};

/// A method of `Value` and its arguments: `text(1, 64)`, `value`, `array(0, 9, |v| v.i32(1, 5))`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Decoding {
    method: String,
    arguments: Vec<String>,
}

/// Methods that the runtime's `Members` has too. The others are passed to its method `with`.
const METHODS_OF_MEMBERS: &[&str] = &[
    "string",
    "text",
    "text_where",
    "boolean",
    "i32",
    "i64",
    "u32",
    "u64",
    "i32_multiple",
    "i64_multiple",
    "u32_multiple",
    "u64_multiple",
    "f64",
    "f32",
    "f64_where",
    "f32_where",
    "items",
    "map",
    "value",
];

impl Decoding {
    fn new(method: impl Into<String>, arguments: Vec<String>) -> Self {
        Self { method: method.into(), arguments }
    }

    fn value() -> Self {
        Self::new("value", Vec::new())
    }

    /// The call behind a dot: `value()`.
    fn call(&self) -> String {
        format!("{}({})", self.method, self.arguments.join(", "))
    }

    /// The call in a declaration, where empty parentheses are omitted: `value`.
    pub(crate) fn declared(&self) -> String {
        if self.arguments.is_empty() { self.method.clone() } else { self.call() }
    }

    /// A closure that decodes a value.
    pub(crate) fn closure(&self) -> String {
        format!("|v| v.{}", self.call())
    }

    /// A closure for code outside of macros, where clippy would suggest a path that does not
    /// compile.
    pub(crate) fn typed_closure(&self) -> String {
        format!("|v: counterpart::Value<'_>| v.{}", self.call())
    }

    /// A closure for a place in which the compiler cannot infer the type of the value.
    pub(crate) fn closure_of(&self, ty: &str) -> String {
        match self.method.as_str() {
            "value" | "with" => {
                format!("|v| v.{}::<{ty}>({})", self.method, self.arguments.join(", "))
            }
            _ => format!("|v| v.with::<{ty}>({})", self.closure()),
        }
    }

    /// The call of `Members` that decodes a property. The suffix says whether it may be missing or
    /// null.
    fn of_member(&self, suffix: &str) -> String {
        if METHODS_OF_MEMBERS.contains(&self.method.as_str()) {
            return Self::new(format!("{}{suffix}", self.method), self.arguments.clone())
                .declared();
        }
        self.with(suffix)
    }

    /// The call of `Members` that decodes a property with a closure.
    fn with(&self, suffix: &str) -> String {
        let function =
            if self.method == "with" { self.arguments.join(", ") } else { self.closure() };
        Self::new(format!("with{suffix}"), vec![function]).declared()
    }
}

/// Decodes a property of an object.
pub(crate) fn decode_member(member: &Member, scope: &mut Scope<'_>) -> String {
    let (inner, nullable) = nullable(&member.ty, scope);
    let decoding = decode_value(&inner, scope);
    if member.null_is_absent {
        return if is_plain(&inner, scope) {
            "value_unless_null".to_owned()
        } else {
            decoding.with("_unless_null")
        };
    }
    decoding.of_member(match (&member.presence, nullable) {
        (Presence::Required, false) => "",
        (Presence::Required, true) => "_or_null",
        (_, false) => "_if",
        (_, true) => "_if_or_null",
    })
}

/// Like [`decode_member`], in an object that may omit its required lists and maps.
pub(crate) fn decode_omissible_member(member: &Member, scope: &mut Scope<'_>) -> String {
    let is_list = matches!(scope.contract.types.target(&member.ty), Type::Array(_) | Type::Map(_));
    if is_list && member.presence == Presence::Required {
        return decode_value(&member.ty, scope).with("_or_empty");
    }
    decode_member(member, scope)
}

/// Decodes the properties or items that have no declaration of their own.
pub(crate) fn decode_rest(ty: &Type, scope: &mut Scope<'_>) -> String {
    if is_plain(ty, scope) {
        return "rest".to_owned();
    }
    Decoding::new("rest_with", vec![decode_value(ty, scope).closure()]).declared()
}

/// The type of values other than null, and whether null is allowed.
fn nullable(ty: &Type, scope: &Scope<'_>) -> (Type, bool) {
    match scope.resolved(ty) {
        Type::Nullable(inner) => (nullable(inner, scope).0, true),
        _ => (ty.clone(), false),
    }
}

/// Decodes a value of a type.
pub(crate) fn decode_value(ty: &Type, scope: &mut Scope<'_>) -> Decoding {
    let resolved = scope.resolved(ty).clone();
    if let Some(unquoted) = without_quotes(&resolved) {
        return Decoding::new("quoted", vec![decode_value(&unquoted, scope).closure()]);
    }
    if let Some(own) = Own::of(&scope.contract.types, &resolved) {
        return decode_own(own, scope);
    }
    if let Type::Text(text) = &resolved {
        return decode_text(text, scope);
    }
    if is_plain(&resolved, scope) {
        return decode_plain(&resolved, scope);
    }
    match &resolved {
        Type::Integer(integer) => decode_integer(integer),
        Type::Number(number) => decode_number(number, scope),
        Type::Array(array) => decode_array(array, scope),
        Type::Map(map) => decode_map(map, scope),
        Type::Nullable(inner) => {
            Decoding::new("nullable", vec![decode_value(inner, scope).closure()])
        }
        Type::Cursor(cursor) => {
            Decoding::new("cursor", vec![format!("&{}", text_literal(&cursor.text, scope))])
        }
        _ => Decoding::value(),
    }
}

/// Checks a value like any other, and converts it to a type of the user.
fn decode_own(own: Own<'_>, scope: &mut Scope<'_>) -> Decoding {
    let is_float = matches!(own.ty.format.as_deref(), Some("float" | "double"));
    let method = match (own.form, own.uses_serde()) {
        (Form::String | Form::DateTime, true) => "deserialized_string",
        (Form::DateTime, false) if matches!(own.checked, Type::Text(_)) => "parsed_date_time",
        (Form::String | Form::DateTime, false) => "parsed",
        (Form::Number, false) if is_float => "parsed_float",
        (Form::Number, false) => "parsed_number",
        (Form::Number, true) | (Form::Other, _) => "deserialized",
    };
    let mut checked = own.checked.clone();
    checked.own_mut().map(Option::take);
    let check = match &checked {
        Type::Number(number) if !is_float && number.has_long_limit() => {
            let others = Number { minimum: None, maximum: None, ..number.clone() };
            let (minimum, maximum) =
                (exact_bound(number.minimum.as_ref()), exact_bound(number.maximum.as_ref()));
            format!(
                "|v| v.exact_between({minimum}, {maximum}, &{})",
                number_literal(&others, scope)
            )
        }
        Type::Number(number) if !is_float => {
            format!("|v| v.exact(&{})", number_literal(number, scope))
        }
        Type::Integer(integer) => decode_integer(integer).closure(),
        // The type of the user gets the text, and not the bytes.
        Type::Text(text) if text.format == Some(Format::Base64) => {
            decode_text_where(text, scope).closure()
        }
        Type::Text(text) if text.is_string() => decode_text(text, scope).closure(),
        Type::Named(id) if matches!(own.form, Form::String | Form::DateTime) => {
            format!("|v| v.value::<{}>().and_then(|_| v.string())", scope.named(*id))
        }
        other => decode_value(other, scope).closure_of(&scope.ty(other)),
    };
    Decoding::new(method, vec![check])
}

fn exact_bound(bound: Option<&Bound>) -> String {
    let variant = match bound {
        Some(bound) if bound.exclusive => format!("Excluded({})", string(&bound.to_json())),
        Some(bound) => format!("Included({})", string(&bound.to_json())),
        None => "Unbounded".to_owned(),
    };
    format!("::std::ops::Bound::{variant}")
}

/// The plain number of a type that also reads numbers in strings.
fn without_quotes(ty: &Type) -> Option<Type> {
    match ty {
        Type::Integer(integer) if integer.quoted => {
            Some(Type::Integer(Integer { quoted: false, ..integer.clone() }))
        }
        Type::Number(number) if number.quoted => {
            Some(Type::Number(Number { quoted: false, ..number.clone() }))
        }
        _ => None,
    }
}

/// Returns true if the `Decode` of the Rust type checks everything that the contract demands.
fn is_plain(ty: &Type, scope: &Scope<'_>) -> bool {
    match scope.resolved(ty) {
        own if Own::of(&scope.contract.types, own).is_some() => false,
        Type::Integer(Integer { quoted: true, .. }) | Type::Number(Number { quoted: true, .. }) => {
            false
        }
        Type::Integer(integer) => {
            let (least, greatest) = integer.repr.range();
            integer.minimum <= least && integer.maximum >= greatest && integer.multiple_of.is_none()
        }
        Type::Number(number) => {
            number.minimum.is_none() && number.maximum.is_none() && number.multiple_of.is_none()
        }
        Type::Text(text) => {
            // A format with a type of its own is checked by that type.
            let format = text.format.filter(|format| !counterpart_model::has_own_type(*format));
            Text { format, ..text.clone() } == Text { secret: text.secret, ..Text::default() }
        }
        Type::Array(array) => {
            let counted = array.min_items.is_some() || array.max_items.is_some();
            !counted && !array.unique && array.unique_by.is_empty() && is_plain(&array.items, scope)
        }
        Type::Map(map) => {
            let counted = map.min_members.is_some() || map.max_members.is_some();
            !counted && map.keys.as_ref().is_none_or(Text::is_plain) && is_plain(&map.values, scope)
        }
        Type::Nullable(inner) => is_plain(inner, scope),
        Type::Cursor(cursor) => cursor.text.is_plain(),
        _ => true,
    }
}

fn decode_plain(ty: &Type, scope: &Scope<'_>) -> Decoding {
    match ty {
        Type::Boolean => Decoding::new("boolean", Vec::new()),
        Type::Map(map) if scope.is_free_form(map) => Decoding::value(),
        Type::Map(_) => Decoding::new("map", Vec::new()),
        Type::Integer(integer) => decode_integer(integer),
        Type::Array(_) => Decoding::new("items", vec!["0".to_owned(), "usize::MAX".to_owned()]),
        _ => Decoding::value(),
    }
}

fn decode_integer(number: &Integer) -> Decoding {
    let name = repr(number.repr);
    let (least, greatest) = number.repr.range();
    let minimum = number.minimum.clamp(least, greatest);
    let maximum = number.maximum.clamp(least, greatest);
    let minimum =
        if minimum == least && least < 0 { format!("{name}::MIN") } else { integer(minimum) };
    let maximum = match number.repr {
        _ if maximum == greatest => format!("{name}::MAX"),
        // `format: int32` or `int64` with `minimum: 0`
        IntegerRepr::U32 if maximum == i32::MAX.into() => "i32::MAX as u32".to_owned(),
        IntegerRepr::U64 if maximum == i64::MAX.into() => "i64::MAX as u64".to_owned(),
        _ => integer(maximum),
    };
    match number.multiple_of {
        None | Some(1) => Decoding::new(name, vec![minimum, maximum]),
        Some(of) => {
            Decoding::new(format!("{name}_multiple"), vec![minimum, maximum, integer(of.into())])
        }
    }
}

fn decode_number(number: &Number, scope: &mut Scope<'_>) -> Decoding {
    let name = if number.single { "f32" } else { "f64" };
    let is_special = |end: &Bound| end.exclusive || number.single && !fits_f32(end.value);
    if number.minimum.iter().chain(&number.maximum).any(is_special) || number.multiple_of.is_some()
    {
        return Decoding::new(
            format!("{name}_where"),
            vec![format!("&{}", number_literal(number, scope))],
        );
    }
    let end = |bound: &Option<Bound>, none: &str| {
        bound.as_ref().map_or(format!("{name}::{none}"), |end| float(end.value))
    };
    Decoding::new(
        name,
        vec![end(&number.minimum, "NEG_INFINITY"), end(&number.maximum, "INFINITY")],
    )
}

/// Returns true if the runtime can tell the limit from the nearest `f32`.
#[expect(clippy::cast_possible_truncation, reason = "the question is what the cast loses")]
fn fits_f32(limit: f64) -> bool {
    limit.abs() <= f64::from(1 << f32::MANTISSA_DIGITS)
        && (limit as f32).to_string().parse() == Ok(limit)
}

fn number_literal(number: &Number, scope: &mut Scope<'_>) -> String {
    let bounds = [("minimum", &number.minimum), ("maximum", &number.maximum)];
    let mut fields: Vec<String> = bounds
        .iter()
        .filter_map(|(name, bound)| bound.as_ref().map(|bound| (name, bound)))
        .map(|(name, bound)| {
            let exclusive = if bound.exclusive { "exclusive_" } else { "" };
            format!("{exclusive}{name}: {}", float(bound.value))
        })
        .collect();
    fields.extend(number.multiple_of.iter().map(|of| format!("multiple_of: Some({})", string(of))));
    let name = scope.decoding_name("counterpart::Number");
    if fields.is_empty() {
        return format!("{name}::ANY");
    }
    format!("{name} {{ {}, ..{name}::ANY }}", fields.join(", "))
}

fn decode_text(text: &Text, scope: &mut Scope<'_>) -> Decoding {
    let limited = !is_plain(&Type::Text(text.clone()), scope);
    if !text.is_string() {
        if !limited {
            return Decoding::value();
        }
        let limits = Text { format: None, ..text.clone() };
        let checked = decode_text(&limits, scope);
        return Decoding::new(
            "with",
            vec![format!("|v| v.{}.and_then(|_| v.value())", checked.call())],
        );
    }
    let only_length = text.patterns.is_empty() && !text.trim && text.format.is_none();
    match (limited, only_length) {
        (false, _) => Decoding::new("string", Vec::new()),
        (true, true) => {
            Decoding::new("text", length_range(text.min_length, text.max_length).into())
        }
        (true, false) => decode_text_where(text, scope),
    }
}

/// The runtime's `Text` has room for one pattern. Each further one needs another call.
fn decode_text_where(text: &Text, scope: &mut Scope<'_>) -> Decoding {
    let first = Text { patterns: text.patterns.iter().take(1).cloned().collect(), ..text.clone() };
    let read = Decoding::new("text_where", vec![format!("&{}", text_literal(&first, scope))]);
    let others: Vec<String> = text
        .patterns
        .iter()
        .skip(1)
        .map(|pattern| Text { patterns: vec![pattern.clone()], trim: text.trim, ..Text::default() })
        .map(|text| format!(".and_then(|_| v.text_where(&{}))", text_literal(&text, scope)))
        .collect();
    if others.is_empty() {
        return read;
    }
    Decoding::new("with", vec![format!("{}{}", read.closure(), others.concat())])
}

/// The limits of a string as a value of the runtime's `Text`, which has room for one pattern.
pub(crate) fn text_literal(text: &Text, scope: &mut Scope<'_>) -> String {
    let name = scope.decoding_name("counterpart::Text");
    let mut fields = length_fields(text.min_length, text.max_length);
    fields.extend(
        text.patterns.first().map(|pattern| format!("pattern: Some(&{})", scope.pattern(pattern))),
    );
    fields.extend(text.format.map(|format| {
        format!(
            "format: Some({}::{})",
            scope.decoding_name("counterpart::Format"),
            format.rust_name()
        )
    }));
    fields.extend(text.trim.then(|| "trim: true".to_owned()));
    if fields.is_empty() {
        return format!("{name}::ANY");
    }
    format!("{name} {{ {}, ..{name}::ANY }}", fields.join(", "))
}

/// A limit of a length, which is a `usize`. More than 32 bits of it count as unlimited.
pub(crate) fn length_limit(limit: u64) -> String {
    if limit >= u64::from(u32::MAX) { "usize::MAX".to_owned() } else { integer(limit.into()) }
}

/// Both limits of a length. A missing one is `0` or `usize::MAX`.
pub(crate) fn length_range(min: Option<u64>, max: Option<u64>) -> [String; 2] {
    [min.unwrap_or(0), max.unwrap_or(u64::MAX)].map(length_limit)
}

/// The `min` and `max` fields of a struct literal, for the limits that exist.
fn length_fields(min: Option<u64>, max: Option<u64>) -> Vec<String> {
    let min = min.map(|min| format!("min: {}", length_limit(min)));
    let max = max.map(|max| format!("max: {}", length_limit(max)));
    min.into_iter().chain(max).collect()
}

fn decode_array(array: &Array, scope: &mut Scope<'_>) -> Decoding {
    let limits: Vec<String> = match (array.unique, array.unique_by.as_slice()) {
        (false, []) => length_range(array.min_items, array.max_items).into(),
        _ => vec![items_literal(array, scope)],
    };
    let described = limits.len() == 1;
    if is_plain(&array.items, scope) {
        return Decoding::new(if described { "items_where" } else { "items" }, limits);
    }
    let function = decode_value(&array.items, scope).closure();
    let arguments = limits.into_iter().chain([function]).collect();
    Decoding::new(if described { "array_where" } else { "array" }, arguments)
}

fn items_literal(array: &Array, scope: &mut Scope<'_>) -> String {
    let items = scope.decoding_name("counterpart::Items");
    let unique = scope.decoding_name("counterpart::Unique");
    let mut fields = length_fields(array.min_items, array.max_items);
    fields.push(match array.unique_by.as_slice() {
        [] => format!("unique: {unique}::Items"),
        by => format!("unique: {unique}::By({})", string_list(by)),
    });
    // `..ANY` would be a warning if there were no other fields.
    let rest = if fields.len() == 3 { String::new() } else { format!(", ..{items}::ANY") };
    format!("&{items} {{ {}{rest} }}", fields.join(", "))
}

fn decode_map(map: &Map, scope: &mut Scope<'_>) -> Decoding {
    let function = if is_plain(&map.values, scope) {
        format!("{}::decode", scope.decoding_name("counterpart::Decode"))
    } else {
        decode_value(&map.values, scope).closure()
    };
    let keyed = map.keys.as_ref().is_some_and(|keys| !keys.is_plain());
    if !keyed && map.min_members.is_none() && map.max_members.is_none() {
        return Decoding::new("map_with", vec![function]);
    }
    Decoding::new("map_where", vec![names_literal(map, scope), function])
}

/// The limits of a map's keys. They are a static, since they may refer to a pattern, which is one
/// too.
fn names_literal(map: &Map, scope: &mut Scope<'_>) -> String {
    let name = scope.decoding_name("counterpart::Names");
    let mut fields = length_fields(map.min_members, map.max_members);
    let keys = map.keys.as_ref().filter(|keys| !keys.is_plain());
    fields.extend(keys.map(|keys| format!("text: &{}", text_literal(keys, scope))));
    format!(
        "{{ static NAMES: {name} = {name} {{ {}, ..{name}::ANY }}; &NAMES }}",
        fields.join(", ")
    )
}
