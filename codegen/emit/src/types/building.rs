//! The functions with which a program builds a struct: `new`, and a setter for each optional field.
//!
//! ```text
//! new(name: impl Into<String>, size: i32) into(name);
//! setters {
//!     with_due(due: DateTime).map(Some) or with_null_due,
//!     with_tag(tag: String),
//! }
//! ```

use std::collections::BTreeSet;

use counterpart_model::{Member, Type};

use super::limits::with_limits;
use super::named_docs;
use crate::context::scope::Scope;
use crate::custom_types::Own;
use crate::print::declaration::Entry;
use crate::print::docs::{Paragraphs, abridged};
use crate::print::free_name::with_suffix;
use crate::print::literal::joined;

/// An optional field, as its setter sees it.
#[derive(Debug)]
pub(crate) struct Settable<'a> {
    pub field: &'a str,
    /// The Rust type of the value that the setter takes.
    pub argument: String,
    /// The calls that turn an `Option` of that value into the field.
    pub conversion: String,
    pub is_nullable: bool,
    pub is_deprecated: bool,
    pub docs: Paragraphs,
}

impl<'a> Settable<'a> {
    /// The field of a property. Its setter shows the first paragraph of its text, and its limits.
    pub(crate) fn property(member: &'a Member, scope: &mut Scope<'_>) -> Self {
        let docs = named_docs(&abridged(&member.docs), &member.name);
        let docs = with_limits(docs, &member.ty, &member.presence, scope);
        Self { docs, ..Self::new(&member.name.rust, &member.ty, scope) }
    }

    /// A field that is an `Option` of this type. The setter takes the value without the `Option`
    /// for `null`, and without a `Box`, so that a call means the same if the type gains either.
    pub(crate) fn new(field: &'a str, ty: &Type, scope: &mut Scope<'_>) -> Self {
        let mut ty = ty.clone();
        let mut conversion = String::new();
        while let Type::Nullable(inner) = scope.resolved(&ty) {
            ty = Type::clone(inner);
            conversion.push_str(".map(Some)");
        }
        let is_nullable = !conversion.is_empty();

        if let Type::Boxed(id) = ty
            && Own::of(&scope.contract.types, &ty).is_none()
        {
            ty = Type::Named(id);
            conversion.insert_str(0, ".map(Box::new)");
        }
        Self { conversion, is_nullable, ..Self::plain(field, scope.ty(&ty)) }
    }

    /// A field that is an `Option` of this Rust type.
    pub(crate) fn plain(field: &'a str, argument: String) -> Self {
        Self {
            field,
            argument,
            conversion: String::new(),
            is_nullable: false,
            is_deprecated: false,
            docs: Paragraphs::default(),
        }
    }
}

/// The clause that gives a struct a constructor with all required fields.
///
/// The arguments are sorted by `order` and by name. If they followed the document, another order of
/// its properties would break callers. With the name of a [`fields_struct`], the constructor takes
/// that struct instead.
///
/// [`fields_struct`]: super::named_arguments::fields_struct
pub(crate) fn constructor<K: Ord>(
    entries: &[Entry],
    fields_struct: Option<String>,
    order: impl Fn(&str) -> K,
) -> String {
    let required = arguments(entries, order);

    if let Some(fields_struct) = fields_struct {
        let fields = required.iter().map(|(name, ty)| format!("{name}: {ty}"));
        return format!("new({}) into {fields_struct};", joined(fields));
    }

    let is_converted = |ty: &str| ty == "String" || ty.starts_with("Box<");
    let arguments = required.iter().map(|(name, ty)| {
        if is_converted(ty) { format!("{name}: impl Into<{ty}>") } else { format!("{name}: {ty}") }
    });
    let converted = required.iter().filter(|(_, ty)| is_converted(ty));
    let converted = joined(converted.map(|(name, _)| (*name).to_owned()));
    format!("new({}) into({converted});", joined(arguments))
}

/// Returns the path and the argument names of a [`constructor`] that has no special order.
pub(crate) fn signature(owner: &str, entries: &[Entry]) -> (String, Vec<String>) {
    let names = arguments(entries, |_| ()).into_iter().map(|(name, _)| name.to_owned());
    (format!("{owner}::new"), names.collect())
}

/// Returns the name and type of each required field, sorted by `order` and then by name.
fn arguments<K: Ord>(entries: &[Entry], order: impl Fn(&str) -> K) -> Vec<(&str, &str)> {
    let mut required: Vec<(&str, &str)> =
        entries.iter().filter(|entry| entry.required).filter_map(Entry::field).collect();
    required.sort_by_cached_key(|(name, _)| {
        let name = name.trim_start_matches("r#");
        (order(name), name)
    });
    required
}

/// Returns true if a field with a default value gets a method of its name that applies it. The name
/// `new` belongs to the constructor.
pub(crate) fn has_accessor(field: &str) -> bool {
    field != "new"
}

/// The setters of a struct with these entries.
///
/// A setter gets a trailing underscore while its name is taken: by a field, whose accessor can have
/// that name, or by another setter. Those for values come before those for `null`, and otherwise
/// the alphabet decides, so that the order of the document does not matter.
pub(crate) fn setters(mut fields: Vec<Settable<'_>>, entries: &[Entry]) -> Vec<Entry> {
    let mut taken: BTreeSet<String> =
        entries.iter().filter_map(Entry::field).map(|(name, _)| name.to_owned()).collect();
    let mut claim = |prefix: &str, field: &str| {
        let name = format!("{prefix}_{}", stem(field));
        let name = with_suffix(&name, "_", |name| taken.contains(name));
        taken.insert(name.clone());
        name
    };

    fields.sort_by_key(|one| (stem(one.field), one.field.len()));
    let names: Vec<String> = fields.iter().map(|one| claim("with", one.field)).collect();
    let entries = fields.into_iter().zip(names).map(|(one, name)| {
        let Settable { field, argument, conversion, docs, .. } = one;
        let left = format!("{name}({field}: {argument}){conversion}");
        let null = if one.is_nullable { claim("with_null", field) } else { String::new() };
        Entry { joint: "or", deprecated: one.is_deprecated, ..Entry::new(docs, left, null) }
    });
    entries.collect()
}

/// The name of a field as a part of another name, where rustc warns of two underscores.
fn stem(field: &str) -> &str {
    field.trim_start_matches("r#").trim_start_matches('_')
}
