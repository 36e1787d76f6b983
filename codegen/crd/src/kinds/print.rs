//! The module of one version of a kind.

use std::collections::{BTreeSet, HashMap};

use counterpart_emit::doc_comment;
use counterpart_openapi::identifiers;
use itertools::Itertools;

use super::types::{Declared, Field, Presence, Shape, Type, Types, nullable_defaults};
use super::{checks, names};
use crate::definition::Definition;
use crate::layout::Resource;
use crate::schema::Schema;

/// Allows the lints that kinds such as `New` and `V1` trigger, for a whole group's module.
/// Naming them would conflict with a `forbid` in a crate that includes the module.
pub(super) const STYLE_ALLOWANCE: &str =
    "#![cfg_attr(clippy, allow(warnings, reason = \"names come from the contract\"))]\n\n";

pub(super) fn file_head(title: &str, header: &str) -> String {
    format!("//! {title}\n//!\n//! {header}\n\n#![cfg_attr(rustfmt, rustfmt_skip)]\n\n")
}

/// The text of the file. `name` is the struct of the kind.
pub(super) fn module(resource: Resource<'_>, name: &str) -> String {
    let Definition { group, kind, .. } = resource.copied.definition;
    let types = Types::new(&resource.version.schema, name);
    let names = names::of_types(&types.declared, name);
    let mut printer =
        Printer { names: &names, imports: BTreeSet::from(["k8s", "kind"]), text: String::new() };
    printer.kind(resource, name, &types.fields);
    printer.null_accessors(name, &types.fields, &nullable_defaults(&resource.version.schema));
    // Outer types come first. Of those with the same shape, the one nearest to the root is the
    // struct.
    let mut declared: Vec<(&Declared<'_>, &String)> = types.declared.iter().zip(&names).collect();
    declared.sort_by_key(|(one, _)| one.path.len());
    let mut main: HashMap<&Shape, &String> = HashMap::new();
    let mut places = format!("    {name} = \"\",\n");
    for (one, name) in declared {
        let main = *main.entry(&one.shape).or_insert(name);
        printer.declared(one, name, main);
        if name == main {
            if let (Shape::Struct(fields), Some(nullable)) =
                (&one.shape, types.nullable_defaults.get(&one.shape))
            {
                printer.null_accessors(name, fields, nullable);
            }
            places.push_str(&format!("    {name} = {:?},\n", one.pointer));
        }
    }
    printer
        .text
        .push_str(&format!("\ncounterpart_kube::json_schemas! {{ {name} {{\n{places}}} }}\n"));
    printer.text.push_str(&format!(
        "\nconst SCHEMA: &str = {};\n",
        raw(&checks::text(&resource.version.schema))
    ));
    let whole = &resource.version.schema_json;
    printer.text.push_str(&format!("\nconst WHOLE_SCHEMA: &str = {whole:?};\n"));

    let title = format!(
        "The `{kind}` resource in `{group}/{}`, and its related types.",
        resource.version.name
    );
    let mut text = file_head(&title, &resource.copied.header);
    if printer.imports.remove("BTreeMap") {
        text.push_str("use std::collections::BTreeMap;\n\n");
    }
    let imports = printer.imports.into_iter().join(", ");
    format!("{text}use counterpart_kube::{{{imports}}};\n{}", printer.text)
}

struct Printer<'n> {
    /// Of the declared types.
    names: &'n [String],
    imports: BTreeSet<&'static str>,
    text: String,
}

impl Printer<'_> {
    fn kind(&mut self, Resource { copied, version }: Resource<'_>, name: &str, fields: &[Field]) {
        let Definition { group, kind, plural, scope, .. } = copied.definition;
        let description = &version.schema.description;
        let mut docs = if description.is_empty() {
            format!("The `{kind}` resource.")
        } else {
            description.clone()
        };
        docs.extend(
            version
                .deprecation
                .iter()
                .map(|warning| format!("\n\nThis version is deprecated. {warning}")),
        );
        self.text
            .push_str(&format!("\nkind! {{\n{}    pub struct {name} {{\n", doc_comment(&docs, 1)));
        self.fields(fields, &version.schema);
        let version = &version.name;
        let scope = scope.rust();
        self.text.push_str(&format!(
            "    }}\n    names: {group:?} {version:?} {kind:?} {plural:?} {scope},\n"
        ));
        for part in ["spec", "status"] {
            let ty =
                fields.iter().find(|field| field.property == part).map(|field| self.ty(&field.ty));
            self.text.extend(ty.map(|ty| format!("    {part}: {ty},\n")));
        }
        let path = format!("../../{}", copied.path);
        self.text.push_str(&format!(
            "    definition: include_str!({path:?}),\n    schema: SCHEMA,\n    whole_schema: WHOLE_SCHEMA,\n}}\n"
        ));
    }

    fn declared(&mut self, Declared { shape, schema, .. }: &Declared<'_>, name: &str, main: &str) {
        if name != main {
            return self.text.push_str(&format!(
                "\n{}pub type {name} = {main};\n",
                doc_comment(&schema.description, 0)
            ));
        }
        let docs = doc_comment(&schema.description, 1);
        match shape {
            Shape::Struct(fields) => {
                self.imports.insert("structure");
                self.text.push_str(&format!("\nstructure! {{\n{docs}    pub struct {name} {{\n"));
                self.fields(fields, schema);
            }
            Shape::Enum(values) => {
                self.imports.insert("enumeration");
                self.text.push_str(&format!("\nenumeration! {{\n{docs}    pub enum {name} {{\n"));
                let values: Vec<&str> = values.iter().map(String::as_str).collect();
                for (variant, value) in
                    identifiers::variants(&values, &["Unrecognized"]).iter().zip(values)
                {
                    // A backtick would end the code in Markdown.
                    let shown = format!("{value:?}").replace('`', r"\x60");
                    self.text.push_str(&doc_comment(&format!("`{shown}`"), 2));
                    self.text.push_str(&format!("        {variant} = {value:?},\n"));
                }
            }
        }
        self.text.push_str("    }\n}\n");
    }

    fn fields(&mut self, fields: &[Field], object: &Schema) {
        for (Field { property, ty, presence }, name) in fields.iter().zip(field_names(fields)) {
            self.text.extend(
                object.property(property).map(|schema| doc_comment(&schema.description, 2)),
            );
            let ty = self.ty(ty);
            let declaration = match presence {
                Presence::Required => format!("{ty} = required {property:?}"),
                Presence::Optional => format!("Option<{ty}> = optional {property:?}"),
                Presence::Defaulted(json) => {
                    let method = method_name(&name, "or_default");
                    format!(
                        "Option<{ty}> = optional {property:?}\n            default {method}: {ty} = {}",
                        raw(json)
                    )
                }
            };
            self.text.push_str(&format!("        pub {name}: {declaration},\n"));
        }
    }

    /// Prints a second accessor for each of these properties, since `…_or_default` can't return the
    /// `null` that the cluster keeps.
    fn null_accessors(&mut self, owner: &str, fields: &[Field], nullable: &BTreeSet<&str>) {
        for (Field { property, ty, presence }, name) in fields.iter().zip(field_names(fields)) {
            if !matches!(presence, Presence::Defaulted(_)) || !nullable.contains(property.as_str())
            {
                continue;
            }
            let ty = self.ty(ty);
            let (method, or_default) =
                (method_name(&name, "unless_null"), method_name(&name, "or_default"));
            self.text.push_str(&format!(
                "
impl {owner} {{
    /// Like [`{or_default}`](Self::{or_default}), but returns `None` for a `null`, which the API
    /// server keeps.
    pub fn {method}(&self) -> Option<{ty}> {{
        let is_null = self.unrecognized.get({property:?}).is_some_and(counterpart_kube::Value::is_null);
        (self.{name}.is_some() || !is_null).then(|| self.{or_default}())
    }}
}}
"
            ));
        }
    }

    fn ty(&mut self, ty: &Type) -> String {
        match ty {
            Type::Existing(name) => {
                self.imports.extend((*name == "Value").then_some("Value"));
                (*name).to_owned()
            }
            Type::Known(name) => format!("k8s::{name}"),
            Type::List(item) => format!("Vec<{}>", self.ty(item)),
            Type::Map(value) => {
                self.imports.insert("BTreeMap");
                format!("BTreeMap<String, {}>", self.ty(value))
            }
            Type::Nullable(inner) => format!("Option<{}>", self.ty(inner)),
            Type::Declared(index) => self.names.get(*index).cloned().unwrap_or_default(),
        }
    }
}

fn field_names(fields: &[Field]) -> Vec<String> {
    let properties: Vec<&str> = fields.iter().map(|field| field.property.as_str()).collect();
    identifiers::fields(&properties, &["unrecognized"])
}

fn method_name(field: &str, suffix: &str) -> String {
    format!("{}_{suffix}", field.trim_start_matches("r#").trim_end_matches('_'))
}

/// A literal for JSON text.
fn raw(json: &str) -> String {
    // `"#` would end the literal. JSON has a `#` only within strings, where it can be escaped.
    let json = json.replace("\"#", "\"\\u0023");
    if json.contains('"') { format!("r#\"{json}\"#") } else { format!("{json:?}") }
}
