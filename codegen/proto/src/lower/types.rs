//! Messages and enums.

use counterpart_model::Name;
use counterpart_model::rpc::{
    Cardinality, Enum, EnumValue, Field, FieldKind, Message, Oneof, Scalar, TypeName,
};
use prost_reflect::{
    EnumDescriptor, FieldDescriptor, Kind, MessageDescriptor, OneofDescriptor, Syntax,
};

use super::Lowering;
use super::paths::is_foreign;
use super::selection::Selected;
use crate::name;
use crate::options::{FieldOption, flag};

/// Lowers the selected messages and enums, and those that are nested in them.
pub(super) fn lower(lowering: &Lowering<'_>, selected: &Selected) -> (Vec<Message>, Vec<Enum>) {
    let mut all = Types { lowering, messages: Vec::new(), enums: Vec::new() };
    selected.messages.iter().for_each(|message| all.add_message(message));
    all.enums.extend(selected.enums.iter().map(|enumeration| lower_enum(lowering, enumeration)));
    (all.messages, all.enums)
}

/// The names of all messages and enums that come from other crates.
pub(super) fn extern_types(lowering: &Lowering<'_>) -> Vec<TypeName> {
    let pool = &lowering.compiled.pool;
    let messages = pool.all_messages().map(|message| lowering.message_name(&message));
    let names =
        messages.chain(pool.all_enums().map(|enumeration| lowering.enum_name(&enumeration)));
    names.filter(|name| is_foreign(&lowering.compiled.extern_packages, &name.wire)).collect()
}

struct Types<'a, 'b> {
    lowering: &'a Lowering<'b>,
    messages: Vec<Message>,
    enums: Vec<Enum>,
}

impl Types<'_, '_> {
    fn add_message(&mut self, message: &MessageDescriptor) {
        let lowering = self.lowering;
        // A nested type can come from another crate although its message does not.
        if message.is_map_entry() || lowering.paths.is_extern(message.full_name()) {
            return;
        }
        self.messages.push(lower_message(lowering, message));
        message.child_messages().for_each(|inner| self.add_message(&inner));
        let enums =
            message.child_enums().filter(|inner| !lowering.paths.is_extern(inner.full_name()));
        self.enums.extend(enums.map(|inner| lower_enum(lowering, &inner)));
    }
}

pub(super) fn lower_message(lowering: &Lowering<'_>, message: &MessageDescriptor) -> Message {
    let places = lowering.places(&message.parent_file());
    let oneofs = written_oneofs(message);
    Message {
        name: lowering.message_name(message),
        docs: places.docs(message.path()),
        origin: places.origin(message.path(), message.full_name()),
        fields: others(lowering, message, &[]),
        oneofs: oneofs.map(|oneof| lower_oneof(lowering, message, &oneof)).collect(),
    }
}

/// The path of the module with the nested types of a message.
pub(super) fn module_of(message: &TypeName) -> String {
    let own = name::snake(message.wire.rsplit('.').next().unwrap_or_default());
    match message.rust.rsplit_once("::") {
        Some((outer, _)) => format!("{outer}::{own}"),
        None => own,
    }
}

/// The message's `oneof`s, without those that the compiler added for `optional` fields.
pub(super) fn written_oneofs(message: &MessageDescriptor) -> impl Iterator<Item = OneofDescriptor> {
    let is_optional = |field: FieldDescriptor| field.field_descriptor_proto().proto3_optional();
    message.oneofs().filter(move |oneof| !oneof.fields().all(is_optional))
}

pub(super) fn lower_oneof(
    lowering: &Lowering<'_>,
    message: &MessageDescriptor,
    oneof: &OneofDescriptor,
) -> Oneof {
    let mut rust = name::pascal(oneof.name());
    let is_same = |inner: &str| name::pascal(inner) == rust;
    if message.child_messages().any(|inner| is_same(inner.name()))
        || message.child_enums().any(|inner| is_same(inner.name()))
    {
        rust.push_str("OneOf");
    }
    let path = format!("{}::{rust}", module_of(&lowering.message_name(message)));
    Oneof { name: Name::new(oneof.name(), name::snake(oneof.name())), rust: path }
}

fn lower_field(
    lowering: &Lowering<'_>,
    oneofs: &[OneofDescriptor],
    field: &FieldDescriptor,
) -> Field {
    let places = lowering.places(&field.parent_file());
    let oneof =
        field.containing_oneof().and_then(|own| oneofs.iter().position(|oneof| *oneof == own));
    let option = FieldOption::of(field);
    let declared = lowering.declarations.field(field.full_name());
    let (cardinality, kind) = lower_type(lowering, field);
    Field {
        name: Name::new(field.name(), name::snake(field.name())),
        variant: name::pascal(field.name()),
        number: field.number(),
        kind,
        cardinality,
        oneof,
        secret: option.secret || declared.secret || flag(&field.options(), "debug_redact"),
        opaque: option.opaque,
        required: declared.required,
        deprecated: flag(&field.options(), "deprecated"),
        default: field.field_descriptor_proto().default_value.clone(),
        boxed: lowering.cycles.is_recursive(field),
        docs: places.docs(field.path()),
        origin: places.origin(field.path(), field.full_name()),
    }
}

/// The kind of a field, or of the values of a map.
pub(crate) fn value_kind(field: &FieldDescriptor) -> Kind {
    match field.kind() {
        Kind::Message(entry) if field.is_map() => entry.map_entry_value_field().kind(),
        kind => kind,
    }
}

fn lower_type(lowering: &Lowering<'_>, field: &FieldDescriptor) -> (Cardinality, FieldKind) {
    if field.is_map()
        && let Kind::Message(entry) = field.kind()
        && let FieldKind::Scalar(key) = lower_kind(lowering, &entry.map_entry_key_field().kind())
    {
        return (
            Cardinality::Map(key),
            lower_kind(lowering, &entry.map_entry_value_field().kind()),
        );
    }
    let cardinality = match () {
        () if field.is_list() => Cardinality::Repeated,
        () if field.field_descriptor_proto().proto3_optional() => Cardinality::Optional,
        () if field.cardinality() == prost_reflect::Cardinality::Required => Cardinality::Required,
        () if field.parent_file().syntax() == Syntax::Proto2
            && field.containing_oneof().is_none() =>
        {
            Cardinality::Optional
        }
        () => Cardinality::Implicit,
    };
    (cardinality, lower_kind(lowering, &field.kind()))
}

pub(super) fn lower_kind(lowering: &Lowering<'_>, kind: &Kind) -> FieldKind {
    let scalar = match kind {
        Kind::Message(message) => return FieldKind::Message(lowering.message_name(message)),
        Kind::Enum(enumeration) => return FieldKind::Enum(lowering.enum_name(enumeration)),
        Kind::Double => Scalar::Double,
        Kind::Float => Scalar::Float,
        Kind::Int32 => Scalar::Int32,
        Kind::Int64 => Scalar::Int64,
        Kind::Uint32 => Scalar::Uint32,
        Kind::Uint64 => Scalar::Uint64,
        Kind::Sint32 => Scalar::Sint32,
        Kind::Sint64 => Scalar::Sint64,
        Kind::Fixed32 => Scalar::Fixed32,
        Kind::Fixed64 => Scalar::Fixed64,
        Kind::Sfixed32 => Scalar::Sfixed32,
        Kind::Sfixed64 => Scalar::Sfixed64,
        Kind::Bool => Scalar::Bool,
        Kind::String => Scalar::String,
        Kind::Bytes => Scalar::Bytes,
    };
    FieldKind::Scalar(scalar)
}

fn lower_enum(lowering: &Lowering<'_>, enumeration: &EnumDescriptor) -> Enum {
    let places = lowering.places(&enumeration.parent_file());
    let values = enumeration.values().map(|value| EnumValue {
        name: Name::new(
            name::short_value(enumeration.name(), value.name()),
            name::variant(enumeration.name(), value.name()),
        ),
        number: value.number(),
        docs: places.docs(value.path()),
        origin: places.origin(value.path(), value.full_name()),
    });
    let mut values: Vec<_> = values.collect();
    values.sort_by_key(|value| value.origin.span);
    Enum {
        name: lowering.enum_name(enumeration),
        docs: places.docs(enumeration.path()),
        origin: places.origin(enumeration.path(), enumeration.full_name()),
        values,
    }
}

/// Returns true if a field is as proto3 has it without a label: prost makes a message an `Option`,
/// and nothing else.
fn is_plain(field: &FieldDescriptor) -> bool {
    let is_message = field.kind().as_message().is_some();
    !field.is_list() && !field.is_required() && field.supports_presence() == is_message
}

/// The type of the field `name`, if the message has that field and it's plain.
pub(super) fn plain_kind(message: &MessageDescriptor, name: &str) -> Option<Kind> {
    message.get_field_by_name(name).filter(is_plain).map(|field| field.kind())
}

pub(crate) fn is_message(kind: &Kind, full_name: &str) -> bool {
    kind.as_message().is_some_and(|message| message.full_name() == full_name)
}

/// All fields of a message except for the given ones.
pub(super) fn others(
    lowering: &Lowering<'_>,
    message: &MessageDescriptor,
    named: &[&str],
) -> Vec<Field> {
    let oneofs: Vec<_> = written_oneofs(message).collect();
    let others = message.fields().filter(|field| !named.contains(&field.name()));
    let mut others: Vec<_> = others.map(|field| lower_field(lowering, &oneofs, &field)).collect();
    others.sort_by_key(|field| field.origin.span);
    others
}
