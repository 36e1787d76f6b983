//! Reports names for which the code of prost would not compile.

use std::collections::BTreeSet;

use counterpart_diagnostic::{Diagnostic, Diagnostics, Span, codes};
use counterpart_model::rpc::{Cardinality, Enum, Field, FieldKind, Message, Package};

use super::scope::Scope;

/// Types that prost declares inside `Debug::fmt`, where they hide an enum of the same module.
const DEBUG_WRAPPERS: [&str; 5] =
    ["Inner", "KeyWrapper", "MapWrapper", "ScalarWrapper", "ValueWrapper"];

/// The parts of `descriptor.proto` that `prost-types` lacks, with the types inside them.
const NOT_IN_PROST: [&str; 11] = [
    "Edition",
    "ExtensionRangeOptions.Declaration",
    "ExtensionRangeOptions.VerificationState",
    "FeatureSet",
    "FeatureSetDefaults",
    "FieldOptions.EditionDefault",
    "FieldOptions.FeatureSupport",
    "FieldOptions.OptionRetention",
    "FieldOptions.OptionTargetType",
    "GeneratedCodeInfo.Annotation.Semantic",
    "SymbolVisibility",
];

pub(super) fn check(
    messages: &[Message],
    enums: &[Enum],
    packages: &[Package],
    diagnostics: &mut Diagnostics,
) {
    let mut types = Scope::default();
    for message in messages {
        types.take(&message.name.rust, &message.name.wire, message.origin.span, diagnostics);
        check_members(message, diagnostics);
        for field in &message.fields {
            check_enum_field(message, field, diagnostics);
            check_well_known(field, diagnostics);
        }
    }
    for enumeration in enums {
        types.take(
            &enumeration.name.rust,
            &enumeration.name.wire,
            enumeration.origin.span,
            diagnostics,
        );
        check_values(enumeration, diagnostics);
    }
    for message in messages {
        for oneof in &message.oneofs {
            let wire = format!("{}.{}", message.name.wire, oneof.name.wire);
            types.take(&oneof.rust, &wire, message.origin.span, diagnostics);
        }
    }
    if !diagnostics.has_errors() {
        check_modules(messages, enums, packages, &mut types, diagnostics);
    }
}

fn check_members(message: &Message, diagnostics: &mut Diagnostics) {
    let mut members = Scope::default();
    let mut variants = Scope::default();
    let mut functions = Scope::default();
    for field in &message.fields {
        let wire = &field.name.wire;
        let span = field.origin.span;
        if let Some(oneof) = field.oneof.and_then(|at| message.oneofs.get(at)) {
            variants.take(&format!("{}::{}", oneof.rust, field.variant), wire, span, diagnostics);
        } else if members.take(&field.name.rust, wire, span, diagnostics) {
            for function in accessors(field) {
                functions.take(&function, wire, span, diagnostics);
            }
        }
    }
    for oneof in &message.oneofs {
        members.take(&oneof.name.rust, &oneof.name.wire, message.origin.span, diagnostics);
    }
}

/// The functions that prost generates for a field.
fn accessors(field: &Field) -> Vec<String> {
    let name = field.name.rust.trim_start_matches("r#");
    let prefixes: &[&str] = match (&field.kind, &field.cardinality) {
        (FieldKind::Enum(_), Cardinality::Repeated) => &["", "push_"],
        (FieldKind::Enum(_), Cardinality::Map(_)) => &["get_", "insert_"],
        (FieldKind::Enum(_), _) => &["", "set_"],
        (FieldKind::Scalar(_), Cardinality::Optional) => &[""],
        (FieldKind::Scalar(_) | FieldKind::Message(_), _) => &[],
    };
    prefixes.iter().map(|prefix| format!("{prefix}{name}")).collect()
}

fn check_enum_field(message: &Message, field: &Field, diagnostics: &mut Diagnostics) {
    let FieldKind::Enum(enumeration) = &field.kind else { return };
    let mut refuse = |name: &str, span: Span| {
        let text =
            format!("prost cannot generate the field `{}.{}`", message.name.wire, field.name.wire);
        let help = format!("rename `{name}`; the binary format does not depend on names");
        diagnostics.push(
            Diagnostic::error(codes::proto::MESSAGES, text).at(span, "this field").help(help),
        );
    };
    if matches!(field.cardinality, Cardinality::Map(_)) && field.name.rust.starts_with("r#") {
        refuse(&field.name.wire, field.origin.span);
    }
    let holder = field
        .oneof
        .and_then(|at| message.oneofs.get(at))
        .map_or(&message.name.rust, |oneof| &oneof.rust);
    let (module, name) = split_path(&enumeration.rust);
    if module == split_path(holder).0 && DEBUG_WRAPPERS.contains(&name) {
        refuse(&enumeration.wire, field.origin.span);
    }
}

fn check_well_known(field: &Field, diagnostics: &mut Diagnostics) {
    let (FieldKind::Enum(name) | FieldKind::Message(name)) = &field.kind else { return };
    let Some(inside) = name.wire.strip_prefix("google.protobuf.") else { return };
    if name.rust.starts_with("::prost_types::")
        && NOT_IN_PROST
            .iter()
            .any(|lacking| format!("{inside}.").starts_with(&format!("{lacking}.")))
    {
        let text = format!("the `prost-types` crate has no type for `{}`", name.wire);
        let help = "use `bytes` in place of a message and `int32` in place of an enum; the binary \
                    format is the same";
        diagnostics.push(
            Diagnostic::error(codes::proto::MESSAGES, text)
                .at(field.origin.span, "this field")
                .help(help),
        );
    }
}

fn check_values(enumeration: &Enum, diagnostics: &mut Diagnostics) {
    let mut variants = Scope::default();
    let mut numbers = BTreeSet::new();
    // prost generates only the first of the names that a number has.
    for value in enumeration.values.iter().filter(|value| numbers.insert(value.number)) {
        variants.take(&value.name.rust, &value.name.wire, value.origin.span, diagnostics);
    }
}

/// A message with nested types has a module. Modules and types share their scope, and `_1` can be
/// the name of either.
fn check_modules(
    messages: &[Message],
    enums: &[Enum],
    packages: &[Package],
    types: &mut Scope,
    diagnostics: &mut Diagnostics,
) {
    let nested =
        messages.iter().map(|message| &message.name).chain(enums.iter().map(|one| &one.name));
    let outer: BTreeSet<&str> =
        nested.filter_map(|name| Some(name.wire.rsplit_once('.')?.0)).collect();
    for message in messages
        .iter()
        .filter(|one| !one.oneofs.is_empty() || outer.contains(one.name.wire.as_str()))
    {
        let wire = format!("{}.*", message.name.wire);
        types.take(
            &super::types::module_of(&message.name),
            &wire,
            message.origin.span,
            diagnostics,
        );
    }
    for package in packages {
        let mut modules =
            (1..=package.modules.len()).map(|depth| package.modules[..depth].join("::"));
        if let Some((span, module)) =
            modules.find_map(|module| Some((types.span_of(&module)?, module)))
        {
            diagnostics.push(
                Diagnostic::error(
                    codes::proto::NAME_CLASH,
                    format!(
                        "package `{}` needs a module named `{module}`, but that name is taken",
                        package.name
                    ),
                )
                .at(span, "this type uses that module name for its nested types")
                .help("rename the type; the binary format does not depend on names"),
            );
        }
    }
}

fn split_path(path: &str) -> (&str, &str) {
    path.rsplit_once("::").unwrap_or(("", path))
}
