//! proto2 default values that refer to an enum alias.
//!
//! prost only generates a variant for each number's first name, but copies defaults as written. So
//! an alias has to be replaced with that first name.

use std::collections::HashMap;

use prost_types::{DescriptorProto, EnumDescriptorProto, FileDescriptorSet};

/// Enums that allow aliases, keyed by a full name such as `.shop.v1.Order.State`.
type Enums = HashMap<String, EnumDescriptorProto>;

pub(super) fn resolve_defaults(set: &mut FileDescriptorSet) {
    let mut enums = Enums::new();
    for file in &set.file {
        let scope =
            if file.package().is_empty() { String::new() } else { format!(".{}", file.package()) };
        collect_aliased(&scope, &file.enum_type, &file.message_type, &mut enums);
    }
    set.file.iter_mut().for_each(|file| resolve_in(&mut file.message_type, &enums));
}

fn collect_aliased(
    scope: &str,
    own: &[EnumDescriptorProto],
    messages: &[DescriptorProto],
    enums: &mut Enums,
) {
    let aliased = own
        .iter()
        .filter(|one| one.options.as_ref().is_some_and(prost_types::EnumOptions::allow_alias));
    enums.extend(aliased.map(|one| (format!("{scope}.{}", one.name()), one.clone())));
    for message in messages {
        collect_aliased(
            &format!("{scope}.{}", message.name()),
            &message.enum_type,
            &message.nested_type,
            enums,
        );
    }
}

fn resolve_in(messages: &mut [DescriptorProto], enums: &Enums) {
    for message in messages {
        for field in &mut message.field {
            if let Some(first) =
                enums.get(field.type_name()).and_then(|one| first_name(one, field.default_value()))
            {
                field.default_value = Some(first.to_owned());
            }
        }
        resolve_in(&mut message.nested_type, enums);
    }
}

fn first_name<'e>(enumeration: &'e EnumDescriptorProto, name: &str) -> Option<&'e str> {
    let number = enumeration.value.iter().find(|value| value.name() == name)?.number();
    Some(enumeration.value.iter().find(|value| value.number() == number)?.name())
}
