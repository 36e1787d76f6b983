//! Applies the user's settings to prost, and finds mistakes in them.
//!
//! prost ignores a path that matches nothing, and panics on an attribute that does not parse.

use counterpart_diagnostic::nearest_name;
use counterpart_model::rpc::{
    Cardinality, Contract, Field, FieldKind, Message, Output, PathSetting, ProstSettings, Scalar,
    path_matches,
};
use prost_build::Config;
use syn::parse::Parser;

/// The well-known types in the error message and the events of a strict service, which the runtime
/// reads.
const READ_BY_RUNTIME: [&str; 2] = ["google.protobuf.Duration", "google.protobuf.Timestamp"];

/// Returns a message for each attribute and domain that cannot be copied into generated code.
pub fn malformed_settings(settings: &ProstSettings) -> Vec<String> {
    let ProstSettings {
        type_attributes,
        message_attributes,
        enum_attributes,
        field_attributes,
        ..
    } = settings;
    let mut messages = Vec::new();
    for PathSetting { path, value } in
        [type_attributes, message_attributes, enum_attributes, field_attributes]
            .into_iter()
            .flatten()
    {
        if !syn::Attribute::parse_outer
            .parse_str(value)
            .is_ok_and(|attributes| !attributes.is_empty())
        {
            messages.push(format!(
                "`{value}` for `{path}` is not a Rust attribute, such as `#[derive(PartialOrd)]`"
            ));
        }
    }
    let is_allowed = |letter: char| letter.is_ascii_graphic() && !matches!(letter, '"' | '\\');
    for PathSetting { path, value } in &settings.type_name_domains {
        if !value.chars().all(is_allowed) || value.ends_with('/') {
            messages.push(format!(
                "`{value}` for `{path}` is not a domain, such as `type.googleapis.com`"
            ));
        }
    }
    messages
}

/// Returns a message for each path that matches nothing, and for each extern type that a strict
/// service cannot use.
pub fn unfitting_settings(contract: &Contract) -> Vec<String> {
    let mut messages = unusable_extern_types(contract);
    let settings = &contract.prost;
    if *settings == ProstSettings::default() {
        return messages;
    }
    let mut check = |key: &str, paths: &[String], noun: &str, names: &[String]| {
        // `.` cannot be misspelled, and many projects set it before their protos need it.
        let is_unmatched =
            |path: &&String| *path != "." && !names.iter().any(|name| path_matches(path, name));
        for path in paths.iter().filter(is_unmatched) {
            let advice = suggestion(path, names)
                .map(|meant| format!("; did you mean `.{meant}`?"))
                .unwrap_or_default();
            messages.push(format!("`{path}` in `prost.{key}` matches no generated {noun}{advice}"));
        }
    };
    let paths = |settings: &[PathSetting]| {
        settings.iter().map(|setting| setting.path.clone()).collect::<Vec<_>>()
    };
    let names = Names::new(contract);
    let types = [names.messages.as_slice(), names.enums.as_slice()].concat();
    check("bytes", &settings.bytes, "field of the type `bytes`", &names.bytes);
    check("btree-map", &settings.btree_map, "map", &names.maps);
    check("type-attribute", &paths(&settings.type_attributes), "message, enum or `oneof`", &types);
    check("message-attribute", &paths(&settings.message_attributes), "message", &names.messages);
    check("enum-attribute", &paths(&settings.enum_attributes), "enum or `oneof`", &names.enums);
    check(
        "field-attribute",
        &paths(&settings.field_attributes),
        "field or variant",
        &names.members,
    );
    check("type-name-domain", &paths(&settings.type_name_domains), "message", &names.messages);
    messages
}

pub(super) fn configure(config: &mut Config, settings: &ProstSettings) {
    config.bytes(&settings.bytes).btree_map(&settings.btree_map);
    for PathSetting { path, value } in &settings.type_attributes {
        config.type_attribute(path, value);
    }
    for PathSetting { path, value } in &settings.message_attributes {
        config.message_attribute(path, value);
    }
    for PathSetting { path, value } in &settings.enum_attributes {
        config.enum_attribute(path, value);
    }
    for PathSetting { path, value } in &settings.field_attributes {
        config.field_attribute(path, value);
    }
    for PathSetting { path, value } in &settings.type_name_domains {
        config.type_name_domain([path], value);
    }
    if settings.has_type_names {
        config.enable_type_names();
    }
}

/// The name that prost compares with the paths of `bytes`. For a map, it uses that of the entry's
/// field.
pub(super) fn name_of_values(holder: &str, field: &Field) -> String {
    let is_map = matches!(field.cardinality, Cardinality::Map(_));
    format!("{holder}.{}", if is_map { "value" } else { field.name.wire.as_str() })
}

/// The full names that prost compares with the paths of each setting.
#[derive(Default)]
struct Names {
    messages: Vec<String>,
    /// A `oneof` is an enum too.
    enums: Vec<String>,
    /// Fields, `oneof`s, their variants, and the values of enums.
    members: Vec<String>,
    bytes: Vec<String>,
    maps: Vec<String>,
}

impl Names {
    fn new(contract: &Contract) -> Self {
        let mut names = Self::default();
        contract.messages.iter().for_each(|message| names.add_message(message));
        for enumeration in &contract.enums {
            let holder = &enumeration.name.wire;
            names.enums.push(holder.clone());
            // The name of a value in the model lacks the prefix of its enum, but its origin has it.
            let values = enumeration
                .values
                .iter()
                .filter_map(|value| value.origin.pointer.rsplit('.').next());
            names.members.extend(values.map(|value| format!("{holder}.{value}")));
        }
        names
    }

    fn add_message(&mut self, message: &Message) {
        let holder = &message.name.wire;
        self.messages.push(holder.clone());
        for oneof in &message.oneofs {
            self.enums.push(format!("{holder}.{}", oneof.name.wire));
            self.members.push(format!("{holder}.{}", oneof.name.wire));
        }
        for field in &message.fields {
            let name = &field.name.wire;
            self.members.push(match field.oneof.and_then(|index| message.oneofs.get(index)) {
                Some(oneof) => format!("{holder}.{}.{name}", oneof.name.wire),
                None => format!("{holder}.{name}"),
            });
            if field.kind == FieldKind::Scalar(Scalar::Bytes) {
                self.bytes.push(name_of_values(holder, field));
            }
            if matches!(field.cardinality, Cardinality::Map(_)) {
                self.maps.push(format!("{holder}.{name}"));
            }
        }
    }
}

/// The beginning of a name that the user may have meant.
fn suggestion<'n>(path: &str, names: &'n [String]) -> Option<&'n str> {
    let written = path.trim_matches('.');
    // The most common mistakes are a path that lacks its leading dot, and one that lacks its
    // package.
    let with_rest = |name: &'n String| {
        let start = format!(".{name}.").find(&format!(".{written}."))?;
        name.get(..start + written.len())
    };
    names
        .iter()
        .find_map(with_rest)
        .or_else(|| nearest_name(written, names.iter().map(String::as_str)))
}

/// Generated code implements traits of the runtime for the error message and the events of a strict
/// service.
fn unusable_extern_types(contract: &Contract) -> Vec<String> {
    let mut messages = Vec::new();
    for service in &contract.services {
        let events =
            service.methods.iter().filter(|method| matches!(method.output, Output::Events(_)));
        let own =
            events.map(|method| method.output.message()).chain([&service.problems.detail.message]);
        let read = contract
            .extern_types
            .iter()
            .filter(|name| READ_BY_RUNTIME.contains(&name.wire.as_str()));
        let replaced = read.filter(|name| !name.rust.starts_with("::prost_types::"));
        for name in own.filter(|name| name.rust.starts_with("::")).chain(replaced) {
            let service = &service.name.wire;
            let wire = &name.wire;
            let rust = &name.rust;
            messages.push(format!(
                "the strict service `{service}` cannot use `{rust}` for `{wire}`; remove that \
                 extern path"
            ));
        }
    }
    messages
}
