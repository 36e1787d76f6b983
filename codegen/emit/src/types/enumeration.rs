//! Enumerations of values.

use counterpart_model::{Definition, Enum, Literal, Type, UntaggedUnion};

use super::{assertion, definition_docs, value_docs};
use crate::context::scope::Scope;
use crate::options::Enums;
use crate::print::declaration::{Declaration, Entry};
use crate::print::free_name::with_suffix;
use crate::print::literal::{integer, string};

/// Declares an enumeration of strings, of integers, or of any JSON values. The last kind is always
/// closed.
pub(crate) fn declare_enum(
    definition: &Definition,
    set: &Enum,
    enums: Enums,
    scope: &mut Scope<'_>,
) -> Declaration {
    let all = |is: fn(&Literal) -> bool| set.variants.iter().all(|variant| is(&variant.value));
    let keyword = if all(|value| matches!(value, Literal::String(_))) {
        "string_enum"
    } else if all(|value| matches!(value, Literal::Integer(value) if i64::try_from(*value).is_ok()))
    {
        "integer_enum"
    } else {
        "literal_enum"
    };
    let keeps_others = enums == Enums::Open && definition.direction.response;
    let (declared, head) = match keyword {
        "string_enum" if keeps_others => ("open_string_enum", others(set)),
        "integer_enum" if keeps_others => ("open_integer_enum", others(set)),
        closed => (closed, String::new()),
    };
    let entries = set.variants.iter().map(|variant| {
        let wire = match (keyword, &variant.value) {
            ("string_enum", Literal::String(text)) => string(text),
            ("integer_enum", Literal::Integer(value)) => integer(*value),
            (_, value) => string(&value.to_json()),
        };
        Entry::new(value_docs(&variant.docs, &variant.value), variant.rust.clone(), wire)
    });
    Declaration {
        keyword: declared,
        docs: definition_docs(definition, scope),
        head: format!("pub enum {}{head}", definition.name.rust),
        rules: assertion::rules(&definition.assertions, scope),
        entries: Some(entries.collect()),
        ..Declaration::default()
    }
}

/// Declares a union of any string with listed ones, which the arrangement has flattened.
pub(crate) fn declare_listed_strings(
    definition: &Definition,
    union: &UntaggedUnion,
    scope: &Scope<'_>,
) -> Declaration {
    let entries = union.variants.iter().filter_map(|variant| {
        let Type::Literal(value) = &variant.ty else { return None };
        let docs = value_docs(&variant.docs, value);
        Some(Entry::new(docs, variant.rust.clone(), string(value.as_str()?)))
    });
    let other = union.variants.last().map_or("", |variant| variant.rust.as_str());
    Declaration {
        keyword: "open_string_enum",
        docs: definition_docs(definition, scope),
        head: format!("pub enum {} or {other} = any_string", definition.name.rust),
        entries: Some(entries.collect()),
        ..Declaration::default()
    }
}

/// ` or Unrecognized`: the variant for values that are not listed.
fn others(set: &Enum) -> String {
    let is_taken = |name: &str| set.variants.iter().any(|variant| variant.rust == name);
    format!(" or {}", with_suffix("Unrecognized", "Value", is_taken))
}
