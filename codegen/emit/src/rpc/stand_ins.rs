//! Keeps prost-build from searching the graph of messages.
//!
//! For each field, prost-build follows every path through the messages below it to decide on `Box`,
//! `Copy` and `Eq`. That takes quadratic time for linked messages, and hours for 30 nested `oneof`s.
//! So each message field gets a stand-in as its type: a tiny message that leads to the same
//! decisions, and whose extern path is the real type's. The generated code is the same.

use std::collections::{HashMap, HashSet};

use counterpart_model::graph::components;
use counterpart_model::rpc::{Contract, FieldKind, TypeName};
use prost_build::Config;
use prost_types::field_descriptor_proto::{Label, Type};
use prost_types::{DescriptorProto, FieldDescriptorProto, FileDescriptorProto, FileDescriptorSet};

/// No real package can have this name.
const PACKAGE: &str = "stand-ins";

/// The fields of each message, by its full name with a leading dot.
type Messages<'s> = HashMap<String, &'s mut Vec<FieldDescriptorProto>>;

/// The optional traits that prost derives for a type.
#[derive(Clone, Copy, Default)]
struct Traits {
    copy: bool,
    eq: bool,
}

/// Replaces the types of the generated messages' fields, and adds a file with the stand-ins.
pub(super) fn insert(contract: &Contract, set: &mut FileDescriptorSet, config: &mut Config) {
    let mut messages = Messages::new();
    for file in &mut set.file {
        let scope = format!(".{}", file.package());
        collect(scope.trim_end_matches('.'), &mut file.message_type, &mut messages);
    }
    let traits = traits_by_name(&messages);
    let extern_types: HashSet<&String> = contract.extern_types.iter().map(|ty| &ty.wire).collect();

    let mut stand_ins = Vec::new();
    for message in &contract.messages {
        let holder = format!(".{}", message.name.wire);
        let fields: HashMap<_, _> =
            message.fields.iter().map(|one| (&*one.name.wire, one)).collect();
        for descriptor in messages.remove(&holder).into_iter().flatten() {
            let field = fields.get(descriptor.name());
            let Some(field) = field.filter(|_| descriptor.label() != Label::Repeated) else {
                continue;
            };
            let FieldKind::Message(ty) = &field.kind else { continue };

            // A `oneof`'s enum is in its message's own module.
            let mut module: Vec<&str> = message.name.wire.split('.').collect();
            module.truncate(module.len() - usize::from(field.oneof.is_none()));
            let is_extern = extern_types.contains(&ty.wire);
            let path = if is_extern { ty.rust.clone() } else { relative_path(&module, ty) };

            let name = stand_ins.len().to_string();
            let full_name = format!(".{PACKAGE}.{name}");
            config.extern_path(&full_name, path);
            let traits = traits.get(descriptor.type_name()).copied().unwrap_or_default();
            stand_ins.push(stand_in(name, traits, field.boxed.then_some(&holder)));
            descriptor.type_name = Some(full_name);
        }
    }

    let package = Some(PACKAGE.to_owned());
    set.file.push(FileDescriptorProto { package, message_type: stand_ins, ..Default::default() });
}

fn collect<'s>(scope: &str, descriptors: &'s mut [DescriptorProto], messages: &mut Messages<'s>) {
    for message in descriptors {
        let name = format!("{scope}.{}", message.name());
        collect(&name, &mut message.nested_type, messages);
        messages.insert(name, &mut message.field);
    }
}

/// Applies prost's rules once to each message, innermost first. A recursive message always meets
/// one that has no traits yet, and so gets none either.
fn traits_by_name(messages: &Messages<'_>) -> HashMap<String, Traits> {
    let all: Vec<_> = messages.iter().collect();
    let indices: HashMap<&str, usize> =
        all.iter().map(|(name, _)| name.as_str()).zip(0..).collect();
    let inner = |field: &FieldDescriptorProto| {
        indices.get(field.type_name()).copied().filter(|_| field.label() != Label::Repeated)
    };
    let edges: Vec<Vec<usize>> =
        all.iter().map(|(_, fields)| fields.iter().filter_map(inner).collect()).collect();

    let mut known: HashMap<String, Traits> = HashMap::new();
    for index in components(&(0..all.len()).collect::<Vec<_>>(), &edges).into_iter().flatten() {
        let (name, fields) = all[index];
        let mut traits = Traits { copy: true, eq: true };
        for field in fields.iter() {
            let is_single = field.label() != Label::Repeated;
            let own = match field.r#type() {
                Type::Message if is_single => {
                    known.get(field.type_name()).copied().unwrap_or_default()
                }
                Type::Message | Type::Group => Traits::default(),
                Type::String | Type::Bytes => Traits { copy: false, eq: true },
                other => {
                    Traits { copy: is_single, eq: !matches!(other, Type::Float | Type::Double) }
                }
            };
            traits = Traits { copy: traits.copy && own.copy, eq: traits.eq && own.eq };
        }
        known.insert(name.clone(), traits);
    }
    known
}

/// The path by which prost refers to a generated type from the module of a package or message.
fn relative_path(module: &[&str], ty: &TypeName) -> String {
    let depth = ty.wire.matches('.').count();
    let outer = ty.wire.split('.').take(depth);
    let common = outer.zip(module).take_while(|(own, other)| own == *other).count();

    let mut parts: Vec<&str> = ty.rust.rsplit("::").take(depth + 1 - common).collect();
    parts.extend(std::iter::repeat_n("super", module.len() - common));
    parts.reverse();
    parts.join("::")
}

/// A message with these traits. If it contains the holder of its field, prost boxes that field.
fn stand_in(name: String, traits: Traits, holder: Option<&String>) -> DescriptorProto {
    let field = |ty: Type, type_name| FieldDescriptorProto {
        r#type: Some(ty.into()),
        type_name,
        ..Default::default()
    };
    let fields = [
        (!traits.copy).then(|| field(Type::String, None)),
        (!traits.eq).then(|| field(Type::Double, None)),
        holder.map(|holder| field(Type::Message, Some(holder.clone()))),
    ];
    let field = fields.into_iter().flatten().collect();
    DescriptorProto { name: Some(name), field, ..Default::default() }
}
