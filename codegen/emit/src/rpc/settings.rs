//! Finds mistakes in the user's prost settings.
//!
//! prost ignores a path that matches nothing, and panics on an attribute that does not parse.

use counterpart_diagnostic::nearest_name;
use counterpart_model::rpc::{
    Cardinality, Contract, Field, FieldKind, Message, Output, PathSetting, ProstSettings, Scalar,
    path_matches,
};
use syn::parse::Parser;

/// The well-known types that the runtime reads from a strict service's errors and events.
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
    for PathSetting { path, value } in &settings.type_name_domains {
        if !is_domain(value) {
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

    let names = Names::new(contract);
    let types = [names.messages.as_slice(), names.enums.as_slice()].concat();
    let checks = [
        ("bytes", &settings.bytes, "field of the type `bytes`", &names.bytes),
        ("btree-map", &settings.btree_map, "map", &names.maps),
        ("type-attribute", &paths(&settings.type_attributes), "message, enum or `oneof`", &types),
        ("message-attribute", &paths(&settings.message_attributes), "message", &names.messages),
        ("enum-attribute", &paths(&settings.enum_attributes), "enum or `oneof`", &names.enums),
        ("field-attribute", &paths(&settings.field_attributes), "field or variant", &names.members),
        ("type-name-domain", &paths(&settings.type_name_domains), "message", &names.messages),
    ];
    for (key, paths, noun, names) in checks {
        for path in paths.iter().filter(|path| is_unmatched(path, names)) {
            let advice = suggestion(path, names)
                .map_or_default(|meant| format!("; did you mean `.{meant}`?"));
            messages.push(format!("`{path}` in `prost.{key}` matches no generated {noun}{advice}"));
        }
    }
    messages
}

/// Returns the name that prost matches against the `bytes` setting. For a map, it uses the entry's
/// `value` field.
pub(super) fn name_of_values(holder: &str, field: &Field) -> String {
    let is_map = matches!(field.cardinality, Cardinality::Map(_));
    format!("{holder}.{}", if is_map { "value" } else { field.name.wire.as_str() })
}

fn is_domain(text: &str) -> bool {
    text.chars().all(|letter| letter.is_ascii_graphic())
        && !text.contains(['"', '\\'])
        && !text.ends_with('/')
}

fn paths(settings: &[PathSetting]) -> Vec<String> {
    settings.iter().map(|setting| setting.path.clone()).collect()
}

fn is_unmatched(path: &str, names: &[String]) -> bool {
    // `.` can't be misspelled, and many projects set it before their protos need it.
    path != "." && !names.iter().any(|name| path_matches(path, name))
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
            // The model strips the enum's prefix from a value's name, but its origin keeps it.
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

/// Returns the full name or prefix that the user may have meant by `path`.
fn suggestion<'n>(path: &str, names: &'n [String]) -> Option<&'n str> {
    let written = path.trim_matches('.');
    // The most common mistakes are leaving out the leading dot or the package.
    names
        .iter()
        .find_map(|name| prefix_through(name, written))
        .or_else(|| nearest_name(written, names.iter().map(String::as_str)))
}

/// Cuts `name` after `segments`, so `shop.Order.id` and `Order` give `shop.Order`.
fn prefix_through<'n>(name: &'n str, segments: &str) -> Option<&'n str> {
    let start = format!(".{name}.").find(&format!(".{segments}."))?;
    name.get(..start + segments.len())
}

/// Returns a message for each extern type that a strict service can't use. Its error detail and
/// events must be local, because generated code implements runtime traits for them.
fn unusable_extern_types(contract: &Contract) -> Vec<String> {
    let mut messages = Vec::new();
    for service in &contract.strict_services {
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
