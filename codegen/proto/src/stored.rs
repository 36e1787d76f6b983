//! The copy of its contract that a generated crate stores, so that the next run can list changes.
//!
//! ```toml
//! [[declarations]]
//! errors.NoOrder.status = "NOT_FOUND"
//!
//! [entries]
//! "shop.proto" = [
//!     "%0A%0Ashop.proto",
//!
//!     [
//!         "%0A%04Shop",
//!     ],
//! ]
//!
//! [imports]
//! ```
//!
//! A file is its encoded descriptor, with one field on each line so that git can merge unrelated
//! changes. A nested list is a service. Files that are built into the generator are left out.
//!
//! The crate may be public while its protos aren't. So there are no comments, and the only custom
//! options are those that the crate's code was generated from. Validation rules are stored whole,
//! with their examples.

use std::collections::{BTreeMap, HashSet};

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_model::rpc::{Contract, ExpressionOrigin, MessageRules};
use percent_encoding::{AsciiSet, CONTROLS, percent_decode_str, percent_encode};
use prost::decode_length_delimiter;
use prost::encoding::{DecodeContext, bytes, decode_key, skip_field};
use prost_reflect::{ExtensionDescriptor, Kind, MessageDescriptor, ReflectMessage as _};
use prost_types::FileDescriptorProto;
use serde::Deserialize;

use crate::documents::OPTIONS_NAME;
use crate::input::descriptor_set;
use crate::{CelRules, Documents, Model, Purpose, Request, declarations};

/// The copy's path in the crate.
pub const FILE: &str = "compiled-protos.toml";

/// The field numbers of `FileDescriptorSet.file` and `FileDescriptorProto.service`.
const FILE_FIELD: u32 = 1;
const SERVICE_FIELD: u32 = 6;

/// The bytes that a TOML string can't contain, and the escape character.
const ESCAPED: &AsciiSet = &CONTROLS.add(b'"').add(b'\\').add(b'%');

/// The custom options that affect generated code, by the start of their full names.
const USED_OPTIONS: [&str; 4] =
    ["buf.validate.", "counterpart.v1.", "google.api.field_behavior", "google.api.http"];

/// The descriptor fields that define something with a full name.
const DEFINITIONS: [&str; 5] = ["message_type", "nested_type", "enum_type", "service", "extension"];

/// Returns the text of the copy. `header` is its first comment.
pub fn write(model: &Model, header: &str) -> String {
    let compiled = &model.compiled;
    let is_used = |option: &ExtensionDescriptor| {
        USED_OPTIONS.iter().any(|start| option.full_name().starts_with(start))
    };
    let filter = Filter {
        options: compiled.pool.all_extensions().filter(is_used).collect(),
        definitions: used_definitions(model.contract()),
    };

    let file_type = FileDescriptorProto::default().descriptor();
    let mut files = BTreeMap::new();
    for encoded in fields(&compiled.encoded).map(|field| field.content) {
        let name = descriptor_name(encoded);
        let is_built_in = name == OPTIONS_NAME || !compiled.places.has_file(name);
        if let Some(file) = compiled.pool.get_file_by_name(name).filter(|_| !is_built_in) {
            files.insert(name, filter.apply(encoded, &file_type, file.package_name()));
        }
    }

    let declarations = declarations::stored(&compiled.declarations, &filter.definitions);
    let mut text = format!(
        "# {header}\n# The next run compares the protos with this copy, to list their changes.\n\n\
         {declarations}"
    );
    let is_entry = |name: &str| compiled.roots.iter().any(|root| root == name);
    let (entries, imports): (Vec<_>, _) = files.iter().partition(|(name, _)| is_entry(name));
    for (table, files) in [("entries", entries), ("imports", imports)] {
        text += &format!("\n[{table}]\n");
        for (name, encoded) in files {
            let key = serde_json::Value::from(*name);
            text += &format!("\n{key} = [\n{}]\n", file_lines(encoded));
        }
    }
    text
}

/// Compiles a copy for [`judge`](crate::judge). Returns `None` if it's invalid.
pub fn read(text: &str, sources: &mut Sources) -> Option<Model> {
    let stored: Stored = toml::from_str(text).ok()?;
    let mut encoded = Vec::new();
    for parts in stored.entries.values().chain(stored.imports.values()) {
        bytes::encode(FILE_FIELD, &join(parts), &mut encoded);
    }

    let set = descriptor_set::decode(FILE.as_ref(), encoded, sources).ok()?;
    let mut documents = Documents::parsed(set.files).with_cel_rules(CelRules::Uncompiled);
    for table in &stored.declarations {
        documents = documents.with_declarations(FILE, table.to_string());
    }
    let roots: Vec<String> = stored.entries.into_keys().collect();
    let request = Request { name: "api", version: "0.0.0", roots: &roots, documents };
    Model::load(&request, Purpose::Comparison, sources, &mut Diagnostics::default())
}

#[derive(Deserialize)]
struct Stored {
    declarations: Vec<toml::Table>,
    entries: BTreeMap<String, Vec<Part>>,
    imports: BTreeMap<String, Vec<Part>>,
}

#[derive(Deserialize)]
#[serde(untagged)]
enum Part {
    /// An encoded field, with the [`ESCAPED`] bytes percent-encoded.
    Field(String),
    Service(Vec<Self>),
}

/// Returns the encoded descriptor that these parts were split from.
fn join(parts: &[Part]) -> Vec<u8> {
    let mut encoded = Vec::new();
    for part in parts {
        match part {
            Part::Field(text) => encoded.extend(percent_decode_str(text)),
            Part::Service(parts) => bytes::encode(SERVICE_FIELD, &join(parts), &mut encoded),
        }
    }
    encoded
}

/// Returns a file's [`Part`]s. The blank lines let git merge changes to neighboring fields.
fn file_lines(encoded: &[u8]) -> String {
    let line = |field: Field<'_>| format!("    \"{}\",\n", percent_encode(field.whole, ESCAPED));
    let parts = fields(encoded).map(|field| {
        if field.number != SERVICE_FIELD {
            return line(field);
        }
        let lines: Vec<_> =
            fields(field.content).map(|inner| format!("    {}", line(inner))).collect();
        format!("    [\n{}    ],\n", lines.join("\n"))
    });
    parts.collect::<Vec<_>>().join("\n")
}

/// Returns the full names of the services, types and predefined rules that the crate has code for.
fn used_definitions(contract: &Contract) -> HashSet<&str> {
    let messages = contract.messages.iter().chain(&contract.rules.extern_messages);
    let mut names: HashSet<&str> = messages.map(|message| &*message.name.wire).collect();
    names.extend(contract.services.iter().map(|service| &*service.name.wire));
    for service in &contract.strict_services {
        names.extend([&*service.name.wire, &service.problems.code_enum.wire]);
    }
    for rule in contract.rules.messages.values().flat_map(MessageRules::all_expressions) {
        if let ExpressionOrigin::Predefined { extension, .. } = &rule.origin {
            names.insert(extension);
        }
    }
    names
}

/// Removes comments from descriptors, and all custom options except `options` on `definitions`.
///
/// It works on the encoded form, since `prost-types` would drop every custom option.
struct Filter<'c> {
    options: Vec<ExtensionDescriptor>,
    definitions: HashSet<&'c str>,
}

impl Filter<'_> {
    /// `encoded` is a message of type `ty`, such as `FieldOptions`. `owner` is the full name of the
    /// definition or package that it belongs to.
    fn apply(&self, encoded: &[u8], ty: &MessageDescriptor, owner: &str) -> Vec<u8> {
        let mut kept = Vec::new();
        for Field { number, whole, content } in fields(encoded) {
            match ty.get_field(number) {
                Some(field) if field.name() == "source_code_info" => {}
                // Most messages have no custom option, whose key would have a byte above 127.
                Some(_) if content.is_ascii() => kept.extend_from_slice(whole),
                Some(field) if let Kind::Message(ty) = field.kind() => {
                    let name = DEFINITIONS
                        .contains(&field.name())
                        .then(|| format!("{owner}.{}", descriptor_name(content)));
                    let owner = name.as_deref().unwrap_or(owner).trim_start_matches('.');
                    bytes::encode(number, &self.apply(content, &ty, owner), &mut kept);
                }
                None if !self.keeps_option(ty, number, owner) => {}
                _ => kept.extend_from_slice(whole),
            }
        }
        kept
    }

    fn keeps_option(&self, ty: &MessageDescriptor, number: u32, owner: &str) -> bool {
        let is_same = |option: &ExtensionDescriptor| {
            option.number() == number && option.containing_message().full_name() == ty.full_name()
        };
        self.definitions.contains(owner) && self.options.iter().any(is_same)
    }
}

/// A field of an encoded message.
struct Field<'e> {
    number: u32,
    /// The key and the value.
    whole: &'e [u8],
    /// The value without its length. It's only meaningful for a string or a message.
    content: &'e [u8],
}

fn fields(mut rest: &[u8]) -> impl Iterator<Item = Field<'_>> {
    std::iter::from_fn(move || {
        let start = rest;
        let (number, wire_type) = decode_key(&mut rest).ok()?;
        let mut value = rest;
        skip_field(wire_type, number, &mut rest, DecodeContext::default()).ok()?;

        let content = decode_length_delimiter(&mut value).ok().and_then(|size| value.get(..size));
        let whole = start.get(..start.len() - rest.len())?;
        Some(Field { number, whole, content: content.unwrap_or_default() })
    })
}

/// Every kind of descriptor has its name in field 1.
fn descriptor_name(encoded: &[u8]) -> &str {
    let name = fields(encoded).find(|field| field.number == 1);
    name.and_then(|name| str::from_utf8(name.content).ok()).unwrap_or_default()
}
