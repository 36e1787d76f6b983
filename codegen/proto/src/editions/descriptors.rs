//! Writes the features of linked files in the terms of proto2 or proto3, and reports those that
//! neither can express.

use counterpart_diagnostic::{Diagnostic, Diagnostics, Span, codes};
use prost::Message as _;
use prost_reflect::{
    DescriptorPool, DynamicMessage, EnumDescriptor, ExtensionDescriptor, FileDescriptor,
    MessageDescriptor, ReflectMessage as _, Syntax,
};
use prost_types::FileDescriptorProto;

use super::features::{
    CLOSED, DELIMITED, EXPANDED, Field, IMPLICIT, LEGACY_REQUIRED, PACKED, is_closed,
};
use crate::documents::Files;
use crate::failure;
use crate::place::{FilePlaces, Places};

/// The path of an item in its file, and the fields to merge into its descriptor, in text format.
type Patch = (Vec<i32>, String);

/// Links all files again, with those of an edition lowered. Returns `None` after an error.
pub(crate) fn lower(
    linked: &DescriptorPool,
    files: &Files,
    places: &Places,
    diagnostics: &mut Diagnostics,
) -> Option<DescriptorPool> {
    let mut lowered = DescriptorPool::new();
    // A file comes after its imports.
    for file in linked.files() {
        let edition = files.get(file.name()).and_then(|document| document.edition.as_ref());
        let mut patches = Vec::new();
        if edition.is_some() {
            let items = Items::new(&file, places);
            items.check_fields(diagnostics);
            let syntax = items.choose_syntax(&lowered, diagnostics);
            patches = items.patches(syntax);
        }

        let Some(encoded) = apply_patches(&file, &patches) else {
            diagnostics.push(failure::undecodable());
            return None;
        };
        if let Err(error) = lowered.decode_file_descriptor_proto(encoded.as_slice()) {
            let source = edition.map_or("", |edition| &edition.proto2.text);
            failure::report(&error.with_source_code(source).into(), places, diagnostics);
            return None;
        }
    }
    (!diagnostics.has_errors()).then_some(lowered)
}

/// The definitions of one file, including nested ones.
struct Items<'a> {
    places: FilePlaces<'a>,
    /// Without the entries of maps.
    messages: Vec<MessageDescriptor>,
    closed_enums: Vec<EnumDescriptor>,
    open_enums: Vec<EnumDescriptor>,
    extensions: Vec<ExtensionDescriptor>,
    /// The fields of the messages, and the extensions.
    fields: Vec<Field>,
}

impl<'a> Items<'a> {
    fn new(file: &FileDescriptor, places: &'a Places) -> Self {
        let pool = file.parent_pool();
        let messages: Vec<_> = pool
            .all_messages()
            .filter(|one| one.parent_file() == *file && !one.is_map_entry())
            .collect();
        let extensions: Vec<_> =
            pool.all_extensions().filter(|one| one.parent_file() == *file).collect();
        let enums = pool.all_enums().filter(|one| one.parent_file() == *file);
        let (closed_enums, open_enums) = enums.partition(|one| CLOSED.holds(&one.options(), file));

        let fields =
            messages.iter().flat_map(MessageDescriptor::fields).map(|one| Field::new(&one));
        let fields = fields.chain(extensions.iter().map(Field::of_extension)).collect();
        Self { places: places.of(file), messages, closed_enums, open_enums, extensions, fields }
    }

    fn check_fields(&self, diagnostics: &mut Diagnostics) {
        for field in &self.fields {
            let name = &field.full_name;
            let error = if let Some(feature) = field.misplaced_feature() {
                let message = format!("this `features.{feature}` value is not valid for `{name}`");
                Diagnostic::error(codes::proto::SYNTAX, message).help("remove the option")
            } else if field.is(DELIMITED) {
                let message = format!("`{name}` uses the unsupported `DELIMITED` encoding");
                Diagnostic::error(codes::proto::FEATURE, message).help(
                    "declare it as a `group` in a proto2 file to keep the same encoding, or \
                     change the encoding with `features.message_encoding = LENGTH_PREFIXED`",
                )
            } else {
                continue;
            };
            diagnostics.push(error.at(self.places.span(&field.path), "this field"));
        }
    }

    /// Chooses the syntax that can express the file. `imports` are lowered already.
    fn choose_syntax(&self, imports: &DescriptorPool, diagnostics: &mut Diagnostics) -> Syntax {
        let implicit = self.fields.iter().find(|field| field.is(IMPLICIT));
        // Clients of reflection refuse an enum of proto2 in a file of proto3. That is a reason to
        // prefer proto2, but generated code needs it only for a closed enum.
        let needs_proto2 = |enumeration: &EnumDescriptor| {
            imports.get_enum_by_name(enumeration.full_name()).is_some_and(|one| {
                is_closed(&one)
                    || (implicit.is_none() && one.parent_file().syntax() == Syntax::Proto2)
            })
        };
        let Some((cause, reason)) = self.first_need_of_proto2(needs_proto2) else {
            return Syntax::Proto3;
        };

        if let Some(field) = implicit {
            let message = format!(
                "`{}` has implicit presence, which is not supported in a file with {reason}",
                field.full_name
            );
            diagnostics.push(
                Diagnostic::error(codes::proto::FEATURE, message)
                    .at(self.places.span(&field.path), "this needs proto3")
                    .at(cause, "this needs proto2")
                    .help("move one of them to another file, or set `features.field_presence = EXPLICIT`"),
            );
        } else if let Some(enumeration) = self.open_enums.first() {
            let message = format!(
                "reflection describes the open enum `{}` as closed, since its file has {reason}",
                enumeration.full_name()
            );
            diagnostics.push(
                Diagnostic::unsupported(codes::proto::OPEN_ENUM, message)
                    .at(self.places.span(enumeration.path()), "generated code treats it as open")
                    .at(cause, "this needs proto2")
                    .help("if you serve reflection, move the open enums to a separate file"),
            );
        }
        Syntax::Proto2
    }

    /// The position and the description of the first item that proto3 does not allow.
    fn first_need_of_proto2(
        &self,
        needs_proto2: impl Fn(&EnumDescriptor) -> bool,
    ) -> Option<(Span, &'static str)> {
        let mut needs: Vec<_> =
            self.closed_enums.iter().map(|one| (one.path(), "a closed enum")).collect();
        for field in &self.fields {
            if field.has_default {
                needs.push((&field.path, "a default value"));
            } else if field.is(LEGACY_REQUIRED) {
                needs.push((&field.path, "a required field"));
            } else if field.kind.as_enum().is_some_and(&needs_proto2) {
                needs.push((&field.path, "a field whose enum needs proto2"));
            }
        }

        let extended = self.messages.iter().filter(|one| one.extension_ranges().len() > 0);
        needs.extend(extended.map(|one| (one.path(), "an extension range")));
        // proto3 allows the extensions that define options.
        let of_data = self
            .extensions
            .iter()
            .filter(|one| one.containing_message().package_name() != "google.protobuf");
        needs.extend(of_data.map(|one| (one.path(), "an extension")));
        needs.into_iter().map(|(path, reason)| (self.places.span(path), reason)).min()
    }

    fn patches(&self, syntax: Syntax) -> Vec<Patch> {
        let is_proto3 = syntax == Syntax::Proto3;
        let mut patches = Vec::new();
        for field in &self.fields {
            let is_packed = !field.is(EXPANDED);
            if field.can_be(PACKED) && is_packed != is_proto3 {
                patches.push((field.path.clone(), format!("options {{ packed: {is_packed} }}")));
            } else if field.is(LEGACY_REQUIRED) {
                patches.push((field.path.clone(), "label: LABEL_REQUIRED".to_owned()));
            }
        }

        if is_proto3 {
            patches.push((Vec::new(), "syntax: 'proto3'".to_owned()));
            patches.extend(self.messages.iter().flat_map(optional_labels));
        } else {
            let open = "options { features { enum_type: OPEN } }";
            patches
                .extend(self.open_enums.iter().map(|one| (one.path().to_vec(), open.to_owned())));
        }
        patches
    }
}

/// Gives proto3's `optional` to the scalars with presence. In a descriptor, each such field is in a
/// `oneof` of its own.
fn optional_labels(message: &MessageDescriptor) -> Vec<Patch> {
    let optional = message.fields().filter(|field| {
        let field = Field::new(field);
        field.can_be(IMPLICIT) && !field.is(IMPLICIT)
    });

    let mut patches = Vec::new();
    for (field, index) in optional.zip(message.oneofs().len()..) {
        let name = format!("_{}", field.name());
        patches.push((message.path().to_vec(), format!("oneof_decl {{ name: {name:?} }}")));
        patches
            .push((field.path().to_vec(), format!("proto3_optional: true oneof_index: {index}")));
    }
    patches
}

/// Encodes a file with changes. The types of `prost-types` would drop its custom options.
fn apply_patches(file: &FileDescriptor, patches: &[Patch]) -> Option<Vec<u8>> {
    let encoded = file.encode_to_vec();
    if patches.is_empty() {
        return Some(encoded);
    }

    let descriptor = FileDescriptorProto::default().descriptor();
    let mut file = DynamicMessage::decode(descriptor, encoded.as_slice()).ok()?;
    for (path, fields) in patches {
        let mut item = &mut file;
        for [number, index] in path.as_chunks().0 {
            let list = item.get_field_by_number_mut(number.cast_unsigned())?.as_list_mut()?;
            item = list.get_mut(usize::try_from(*index).ok()?)?.as_message_mut()?;
        }
        let patch = DynamicMessage::parse_text_format(item.descriptor(), fields).ok()?;
        item.merge(patch.encode_to_vec().as_slice()).ok()?;
    }
    Some(file.encode_to_vec())
}
