//! The `types` module, which contains the messages that prost generates.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use counterpart_model::rpc::{Contract, PathSetting, ProstSettings, path_matches};
use prost_build::{Config, Module};
use prost_types::{DescriptorProto, EnumDescriptorProto, FileDescriptorSet};

use super::comments::Comments;
use super::folder::{file_stem, path, sheet};
use super::name_impls::name_impls;
use super::{Input, aliases, redacted, rust_type, stand_ins};
use crate::context::outline::{FieldOutline, Outline, TypeOutline};
use crate::options::File;

/// A package's module, with its code and submodules.
#[derive(Default)]
struct Node {
    text: String,
    inner: BTreeMap<String, Node>,
}

/// Returns a file for each package.
pub(super) fn message_files(
    input: Input<'_>,
    mut set: FileDescriptorSet,
    diagnostics: &mut Diagnostics,
) -> Vec<File> {
    let mut comments = Comments::default();
    set.file.iter_mut().for_each(|file| comments.take_from(file));
    aliases::resolve_defaults(&mut set);
    let mut texts = match run_prost(input.contract, set) {
        Ok(texts) => texts,
        Err(message) => {
            diagnostics.push(Diagnostic::error(codes::proto::MESSAGES, message));
            return Vec::new();
        }
    };
    let mut root = Node::default();
    for package in &input.contract.packages {
        let node = package
            .modules
            .iter()
            .fold(&mut root, |node, module| node.inner.entry(module.clone()).or_default());
        // Packages whose names differ only in case share their module.
        node.text +=
            &texts.remove(&Module::from_protobuf_package_name(&package.name)).unwrap_or_default();
    }
    if input.contract.prost.has_type_names {
        root.text += &name_impls(input.contract);
    }
    let mut files = Vec::new();
    print_module(input, &comments, "types", &root, &mut files);
    files
}

/// Adds the struct that prost generates for each message, which has one field for each `oneof`.
pub(super) fn add_structs(contract: &Contract, outline: &mut Outline) {
    let ProstSettings { type_attributes, message_attributes, field_attributes, .. } =
        &contract.prost;
    for message in &contract.messages {
        let holder = &message.name.wire;
        let mut attributes = [type_attributes, message_attributes].into_iter();
        if attributes.any(|settings| has_attribute(settings, holder, "non_exhaustive")) {
            continue;
        }

        let fields = message.fields.iter().filter(|field| field.oneof.is_none());
        let fields = fields.map(|field| (&field.name, field.deprecated));
        let oneofs = message.oneofs.iter().map(|oneof| (&oneof.name, false));
        let fields = fields.chain(oneofs).map(|(name, has_option)| {
            let path = format!("{holder}.{}", name.wire);
            let is_deprecated = has_option || has_attribute(field_attributes, &path, "deprecated");
            FieldOutline { name: name.rust.clone(), ty: String::new(), is_deprecated }
        });
        outline
            .types
            .insert(rust_type::message(&message.name), TypeOutline::Struct(fields.collect()));
    }
}

/// Returns true if the user's settings give an item the attribute with this name.
fn has_attribute(settings: &[PathSetting], item: &str, name: &str) -> bool {
    settings
        .iter()
        .any(|one| path_matches(&one.path, item) && one.value.contains(&format!("#[{name}")))
}

/// Returns prost's code for each package.
fn run_prost(
    contract: &Contract,
    mut set: FileDescriptorSet,
) -> Result<HashMap<Module, String>, String> {
    let mut config = Config::new();
    // Reformatting would take a third of the time for Temporal's API. prost indents its code
    // anyway, apart from its `Name` implementations, so `name_impls` prints those.
    config.format(false);
    config.skip_debug(redacted::messages_with_secrets(contract));
    apply_settings(&mut config, &contract.prost);
    // Pass every extern type's path, including well-known types, so that prost's code agrees with
    // ours.
    config.compile_well_known_types();
    for name in &contract.extern_types {
        config.extern_path(format!(".{}", name.wire), &name.rust);
    }
    // prost needs all files to analyze the messages, so mark unused types as extern to skip them.
    for unused in unused_types(contract, &set) {
        config.extern_path(format!(".{unused}"), "::unused");
    }
    stand_ins::insert(contract, &mut set, &mut config);
    let mut requests = Vec::new();
    for mut file in set.file {
        file.service.clear();
        requests.push((Module::from_protobuf_package_name(file.package()), file));
    }
    // prost panics on constructs that it does not know.
    let generated =
        std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| config.generate(requests)));
    let generated =
        generated.map_err(|_| "prost does not know a construct of the documents".to_owned())?;
    generated.map_err(|error| error.to_string())
}

fn apply_settings(config: &mut Config, settings: &ProstSettings) {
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
}

/// Returns the full names of the top-level types that are neither generated nor extern.
fn unused_types(contract: &Contract, set: &FileDescriptorSet) -> Vec<String> {
    let own = contract
        .messages
        .iter()
        .map(|one| &one.name)
        .chain(contract.enums.iter().map(|one| &one.name));
    let provided: BTreeSet<&str> =
        own.chain(&contract.extern_types).map(|name| name.wire.as_str()).collect();
    let mut unused = Vec::new();
    for file in &set.file {
        let package = file.package();
        let messages = file.message_type.iter().map(DescriptorProto::name);
        let names = messages.chain(file.enum_type.iter().map(EnumDescriptorProto::name));
        let full_names = names.map(|name| {
            if package.is_empty() { name.to_owned() } else { format!("{package}.{name}") }
        });
        unused.extend(full_names.filter(|name| !provided.contains(name.as_str())));
    }
    unused
}

fn print_module(
    input: Input<'_>,
    comments: &Comments,
    name: &str,
    node: &Node,
    files: &mut Vec<File>,
) {
    let mut sheet = sheet(input, "Message types generated by prost.");
    for (module, inner) in &node.inner {
        let stem = file_stem(module);
        if stem != module.trim_start_matches("r#") {
            let file = inner.file_name(&stem);
            sheet.line(format!("#[path = \"{file}\"]"));
        }
        sheet.line(format!("pub mod {module};"));
    }
    sheet.blank();
    // The first line of prost's text only repeats our header.
    for line in node.text.lines().skip_while(|line| line.starts_with("// ")) {
        match comments.restore(line) {
            Some(lines) => lines.iter().for_each(|line| sheet.line(line)),
            None => sheet.line(line),
        }
    }
    files.push(File { path: path(input, &node.file_name(name)), text: sheet.finish() });
    for (module, inner) in &node.inner {
        print_module(input, comments, &format!("{name}/{}", file_stem(module)), inner, files);
    }
}

impl Node {
    fn file_name(&self, stem: &str) -> String {
        if self.inner.is_empty() { format!("{stem}.rs") } else { format!("{stem}/mod.rs") }
    }
}
