//! Enums over the kinds of server-sent events.

use counterpart_model::{Definition, Text, Type, UntaggedUnion};

use super::decoding::decode_value;
use super::union::free_name;
use super::{definition_docs, variant_docs};
use crate::context::scope::Scope;
use crate::custom_types::Declared;
use crate::options::Enums;
use crate::print::declaration::{Declaration, Entry};
use crate::print::literal::string;

/// Declares a union whose variant is chosen by the name of the event.
pub(super) fn declare_events(
    definition: &Definition,
    union: &UntaggedUnion,
    enums: Enums,
    scope: &mut Scope<'_>,
) -> Declaration {
    let entries = union.variants.iter().map(|variant| {
        let name = string(&variant.tags.concat());
        let form = if variant.ty == Type::Text(Text::default()) { "text" } else { "json" };
        let left = format!("{}({})", variant.rust, Declared::hiding(&variant.ty, scope));
        let right = format!("{name} {form} {}", decode_value(&variant.ty, scope).declared());
        Entry::new(variant_docs(variant), left, right)
    });
    let entries = entries.collect();
    let keeps_others = enums == Enums::Open && definition.direction.response;
    let others = if keeps_others {
        format!(" or {}", free_name("Unrecognized", "Event", &union.variants))
    } else {
        String::new()
    };
    Declaration {
        keyword: "named_events",
        docs: definition_docs(definition, scope),
        head: format!("pub enum {}{others}", definition.name.rust),
        entries: Some(entries),
        ..Declaration::default()
    }
}
