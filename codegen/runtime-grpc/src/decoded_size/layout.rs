//! What prost allocates for the fields of each message, on a 64-bit machine.

use std::collections::{BTreeMap, BTreeSet};

use prost::Message as _;
use prost_types::field_descriptor_proto::{Label, Type};
use prost_types::{DescriptorProto, FieldDescriptorProto, FileDescriptorSet};

use super::Direction;

const POINTER: usize = 8;
/// A `Vec`, a `String`, or a `BTreeMap`.
const VECTOR: usize = 24;
/// `bytes::Bytes`, which a setting of prost puts in the place of a `Vec`.
const BYTES: usize = 32;
const HASH_MAP: usize = 48;
/// The items for which a `Vec` makes room at first.
const FIRST_ITEMS: usize = 4;
/// The entries in a node of a `BTreeMap`. A `HashMap` begins with fewer.
const FIRST_ENTRIES: usize = 11;

/// A message is known by its index.
pub(super) struct Layouts {
    /// The fields of each message that allocate or contain a message, sorted by number.
    messages: Vec<Vec<Field>>,
    /// The request and the response for the path of each method.
    methods: BTreeMap<String, (usize, usize)>,
    /// For each message, the most memory that one byte of its encoding can count for.
    bounds: Vec<usize>,
    /// The largest of `bounds`.
    pub(super) most_per_byte: usize,
}

pub(super) struct Field {
    number: u32,
    pub(super) content: Content,
    /// The bytes that each value takes outside of the message that has the field.
    pub(super) item_size: usize,
    /// The values for which the first one makes room.
    pub(super) first_items: usize,
}

#[derive(Clone, Copy)]
pub(super) enum Content {
    Message(usize),
    /// A string, or bytes.
    Text,
    Varint,
    /// A number that is encoded in this many bytes.
    Fixed(usize),
}

impl Layouts {
    pub(super) fn new(descriptors: &[u8]) -> Self {
        // The generator has encoded them, so they are valid.
        let set = FileDescriptorSet::decode(descriptors).unwrap_or_default();
        let mut types = Types::new(&set);

        let messages: Vec<_> = (0..types.messages.len()).map(|index| types.fields(index)).collect();
        let bounds = bounds_per_byte(&messages);
        let most_per_byte = bounds.iter().copied().max().unwrap_or(0);
        Self { messages, methods: types.methods(&set), bounds, most_per_byte }
    }

    pub(super) fn most_per_byte_of(&self, message: usize) -> usize {
        self.bounds.get(message).copied().unwrap_or(self.most_per_byte)
    }

    pub(super) fn of_method(&self, path: &str, direction: Direction) -> Option<usize> {
        let (request, response) = *self.methods.get(path)?;
        Some(match direction {
            Direction::Request => request,
            Direction::Response => response,
        })
    }

    pub(super) fn field(&self, message: usize, number: u32) -> Option<&Field> {
        let fields = self.messages.get(message)?;
        fields.get(fields.binary_search_by_key(&number, |field| field.number).ok()?)
    }
}

/// Returns each message's largest first allocation for a field, including those of nested messages.
fn bounds_per_byte(messages: &[Vec<Field>]) -> Vec<usize> {
    let mut bounds = vec![0; messages.len()];
    // Messages can be recursive, so this repeats until no bound grows.
    loop {
        let before = bounds.clone();
        for (holder, fields) in messages.iter().enumerate() {
            for field in fields {
                let own = field.item_size.saturating_mul(field.first_items);
                let nested =
                    if let Content::Message(inner) = field.content { bounds[inner] } else { 0 };
                bounds[holder] = bounds[holder].max(own).max(nested);
            }
        }
        if bounds == before {
            return bounds;
        }
    }
}

/// The messages of all files.
#[derive(Default)]
struct Types<'s> {
    messages: Vec<&'s DescriptorProto>,
    /// By full name, with a leading dot.
    indices: BTreeMap<String, usize>,
    /// The sizes of the structs that are known so far.
    sizes: BTreeMap<usize, usize>,
}

impl<'s> Types<'s> {
    fn new(set: &'s FileDescriptorSet) -> Self {
        let mut types = Self::default();
        for file in &set.file {
            match file.package() {
                "" => types.add("", &file.message_type),
                package => types.add(&format!(".{package}"), &file.message_type),
            }
        }
        types
    }

    fn add(&mut self, scope: &str, messages: &'s [DescriptorProto]) {
        for message in messages {
            let name = format!("{scope}.{}", message.name());
            self.add(&name, &message.nested_type);
            self.indices.insert(name, self.messages.len());
            self.messages.push(message);
        }
    }

    fn methods(&self, set: &FileDescriptorSet) -> BTreeMap<String, (usize, usize)> {
        let mut methods = BTreeMap::new();
        for file in &set.file {
            let dot = if file.package().is_empty() { "" } else { "." };
            for service in &file.service {
                let prefix = format!("/{}{dot}{}", file.package(), service.name());
                methods.extend(service.method.iter().filter_map(|method| {
                    let request = *self.indices.get(method.input_type())?;
                    let response = *self.indices.get(method.output_type())?;
                    Some((format!("{prefix}/{}", method.name()), (request, response)))
                }));
            }
        }
        methods
    }

    fn fields(&mut self, holder: usize) -> Vec<Field> {
        let mut fields = Vec::new();
        for field in &self.messages[holder].field {
            let content = self.content(field);
            let (item_size, first_items) = match content {
                // The nodes of a map may be half empty.
                _ if self.is_map(field) => {
                    (self.value_size(field).saturating_mul(2), FIRST_ENTRIES.div_ceil(2))
                }
                _ if field.label() == Label::Repeated => (self.value_size(field), FIRST_ITEMS),
                Content::Message(_) if self.is_boxed(holder, field) => (self.value_size(field), 1),
                Content::Message(_) => (0, 1),
                Content::Text | Content::Varint | Content::Fixed(_) => continue,
            };
            let number = field.number().cast_unsigned();
            fields.push(Field { number, content, item_size, first_items });
        }
        fields.sort_by_key(|field| field.number);
        fields
    }

    fn content(&self, field: &FieldDescriptorProto) -> Content {
        match field.r#type() {
            Type::Message | Type::Group => {
                self.message(field).map_or(Content::Text, Content::Message)
            }
            Type::String | Type::Bytes => Content::Text,
            Type::Float | Type::Fixed32 | Type::Sfixed32 => Content::Fixed(4),
            Type::Double | Type::Fixed64 | Type::Sfixed64 => Content::Fixed(8),
            _ => Content::Varint,
        }
    }

    fn message(&self, field: &FieldDescriptorProto) -> Option<usize> {
        self.indices.get(field.type_name()).copied()
    }

    fn is_map(&self, field: &FieldDescriptorProto) -> bool {
        let options = self.message(field).and_then(|entry| self.messages[entry].options.as_ref());
        options.is_some_and(prost_types::MessageOptions::map_entry)
    }

    /// prost boxes a single message that contains its holder, lists and maps not counted.
    fn is_boxed(&self, holder: usize, field: &FieldDescriptorProto) -> bool {
        let mut seen = BTreeSet::new();
        let mut open = Vec::from_iter(self.message(field));
        while let Some(next) = open.pop() {
            if next == holder {
                return true;
            }
            if seen.insert(next) {
                let fields = self.messages[next].field.iter();
                let single = fields.filter(|field| field.label() != Label::Repeated);
                open.extend(single.filter_map(|field| self.message(field)));
            }
        }
        false
    }

    fn value_size(&mut self, field: &FieldDescriptorProto) -> usize {
        match (self.content(field), field.r#type()) {
            (Content::Message(message), _) => self.struct_size(message),
            (Content::Text, Type::Bytes) => BYTES,
            (Content::Text, _) => VECTOR,
            (Content::Fixed(size), _) => size,
            (Content::Varint, Type::Bool) => 1,
            (Content::Varint, Type::Int64 | Type::Uint64 | Type::Sint64) => 8,
            (Content::Varint, _) => 4,
        }
    }

    /// The bytes of a field in its struct.
    fn field_size(&mut self, holder: usize, field: &FieldDescriptorProto) -> usize {
        if field.label() == Label::Repeated {
            return if self.is_map(field) { HASH_MAP } else { VECTOR };
        }
        if self.is_boxed(holder, field) {
            return POINTER;
        }

        // An `Option` needs a tag, unless its value has a pointer, as large values usually do.
        let size = self.value_size(field);
        let tag = if size < VECTOR { size.clamp(1, POINTER) } else { 0 };
        size.saturating_add(tag)
    }

    fn struct_size(&mut self, message: usize) -> usize {
        if let Some(size) = self.sizes.get(&message) {
            return *size;
        }

        let mut size = 0_usize;
        let mut oneofs = BTreeMap::new();
        for field in &self.messages[message].field {
            let field_size = self.field_size(message, field);
            match field.oneof_index {
                Some(oneof) => {
                    let largest = oneofs.entry(oneof).or_insert(0);
                    *largest = field_size.max(*largest);
                }
                None => size = size.saturating_add(field_size),
            }
        }

        let size = oneofs.into_values().fold(size, usize::saturating_add);
        self.sizes.insert(message, size);
        size
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_bound_covers_only_the_messages_that_can_be_nested() {
        let field = |content, item_size| Field { number: 1, content, item_size, first_items: 4 };
        let messages = [
            vec![field(Content::Message(1), 0)],
            vec![field(Content::Message(0), 2), field(Content::Message(2), 0)],
            vec![field(Content::Text, 24)],
            vec![field(Content::Message(2), 500)],
            vec![],
        ];
        assert_eq!(bounds_per_byte(&messages), [96, 96, 96, 2000, 0]);
    }
}
