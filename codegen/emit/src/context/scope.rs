//! The names of one generated file: its imports, its patterns, and how it spells the types of the
//! model.

use std::collections::BTreeSet;
use std::rc::Rc;

use counterpart_model::{
    Contract, Definition, Format, IntegerRepr, Map, Pattern, Shape, Text, Tuple, Type, TypeId,
};

use super::patterns::Patterns;
use crate::custom_types::Own;
use crate::options::{Enums, Sides};
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::uses::Uses;

/// Names of the prelude in generated code, and what to write instead if the contract has a type of
/// that name.
const PRELUDE: &[(&str, &str)] = &[
    ("Option", "::std::option::Option"),
    ("Vec", "::std::vec::Vec"),
    ("String", "::std::string::String"),
    ("Box", "::std::boxed::Box"),
    ("Result", "::std::result::Result"),
];

#[derive(Debug)]
pub(crate) struct Scope<'a> {
    pub contract: &'a Contract,
    pub sides: Sides,
    /// True if a client or a webhook sender decodes the responses of these operations.
    pub decodes_responses: bool,
    pub enums: Enums,
    pub is_sdk: bool,
    /// The path of definitions: `types::`, or nothing inside that module.
    prefix: &'static str,
    /// Names that the file declares itself or imports with a glob.
    declared: Rc<BTreeSet<&'a str>>,
    uses: Uses,
    patterns: Patterns,
    /// Definitions that the file refers to.
    named: BTreeSet<&'a str>,
}

impl<'a> Scope<'a> {
    /// The scope of a file in the module `types`.
    pub(crate) fn within_types(contract: &'a Contract) -> Self {
        let declared = contract.types.iter().map(|(_, one)| one.name.rust.as_str()).collect();
        Self::new(contract, "", Rc::new(declared))
    }

    /// The scope of a file outside the module `types`.
    pub(crate) fn beside_types(contract: &'a Contract, declared: BTreeSet<&'a str>) -> Self {
        Self::new(contract, "types::", Rc::new(declared))
    }

    /// The scope of another file that sees the same names. Collecting them again for each file
    /// would take quadratic time.
    pub(crate) fn for_another_file(&self) -> Self {
        let scope = Self::new(self.contract, self.prefix, Rc::clone(&self.declared));
        let Self { sides, decodes_responses, enums, is_sdk, .. } = *self;
        Self { sides, decodes_responses, enums, is_sdk, ..scope }
    }

    fn new(contract: &'a Contract, prefix: &'static str, declared: Rc<BTreeSet<&'a str>>) -> Self {
        Self {
            contract,
            sides: Sides::default(),
            decodes_responses: true,
            enums: Enums::default(),
            is_sdk: false,
            prefix,
            declared,
            uses: Uses::default(),
            patterns: Patterns::default(),
            named: BTreeSet::new(),
        }
    }

    /// The attribute that lets a minor release of an SDK add a field or a variant. In other crates,
    /// code that does not know of such an addition must fail to compile.
    pub(crate) fn non_exhaustive(&self) -> Option<String> {
        self.is_sdk.then(|| "#[non_exhaustive]".to_owned())
    }

    /// Imports a name of another crate and returns it, or returns its path if the file declares
    /// that name itself.
    pub(crate) fn import(&mut self, path: &str) -> String {
        match path.rsplit_once("::") {
            Some((module, name)) if !self.declared.contains(name) => {
                self.uses.add(module, name);
                name.to_owned()
            }
            _ => format!("::{path}"),
        }
    }

    /// Returns true if the file declares this name, or imports it with a glob.
    pub(crate) fn is_declared(&self, name: &str) -> bool {
        self.declared.contains(name)
    }

    /// A name that only decoding needs. Outside of the module `types` it is written with its path,
    /// since an import would be unused in a crate whose features leave out the side that decodes.
    pub(crate) fn decoding_name(&mut self, path: &str) -> String {
        if self.prefix.is_empty() { self.import(path) } else { path.to_owned() }
    }

    /// A name of the prelude, or its path if the contract has a type of that name.
    pub(crate) fn prelude(&self, name: &str) -> String {
        let known =
            PRELUDE.iter().find(|(known, _)| *known == name && self.declared.contains(name));
        known.map_or(name, |(_, path)| path).to_owned()
    }

    /// The name of a definition, with its path.
    pub(crate) fn named(&mut self, id: TypeId) -> String {
        let contract = self.contract;
        let name = &contract.types.get(id).name.rust;
        self.named.insert(name);
        format!("{}{name}", self.prefix)
    }

    /// The definitions that the file refers to so far.
    pub(crate) fn names(&self) -> impl Iterator<Item = &'a str> {
        self.named.iter().copied()
    }

    /// [Imports](Self::import) an item from `counterpart::server`, and returns how to refer to it.
    pub(crate) fn server_item(&mut self, name: &str) -> String {
        self.import(&format!("counterpart::server::{name}"))
    }

    /// Imports everything that a module declares.
    pub(crate) fn glob(&mut self, module: &str) {
        self.uses.add(module, "*");
    }

    /// Imports a macro of the runtime.
    pub(crate) fn import_macro(&mut self, keyword: &str) {
        self.uses.add("counterpart", keyword);
    }

    /// Imports the `types` module from `root` if the file refers to a definition so far.
    pub(crate) fn import_used_types(&mut self, root: &str) {
        if !self.named.is_empty() {
            self.module(root, "types");
        }
    }

    /// Imports a name of the generated crate.
    pub(crate) fn module(&mut self, path: &str, name: &str) {
        self.uses.add(path, name);
    }

    /// Names the patterns that follow after the type, problem or operation that is about to be
    /// declared.
    pub(crate) fn name_patterns_after(&mut self, owner: &str) {
        self.patterns.begin(owner);
    }

    /// The name of the static that holds a pattern.
    pub(crate) fn pattern(&mut self, pattern: &Pattern) -> String {
        self.patterns.name(pattern, &self.declared)
    }

    /// Follows aliases, except those of a type of the user. Any other type is returned as it is.
    pub(crate) fn resolved<'t>(&'t self, ty: &'t Type) -> &'t Type {
        let types = &self.contract.types;
        let is_alias = |ty: &Type| {
            let Type::Named(id) = ty else { return false };
            let Definition { shape, assertions, choices, .. } = types.get(*id);
            matches!(shape, Shape::Alias(_)) && assertions.is_empty() && choices.own.is_none()
        };
        types.chain(ty).find(|ty| !is_alias(ty)).unwrap_or(ty)
    }

    /// The limits of a type that is a string, or a newtype around one.
    pub(crate) fn text_of<'t>(&'t self, ty: &'t Type) -> Option<&'t Text> {
        match self.resolved(ty) {
            Type::Text(text) => Some(text),
            Type::Named(id) | Type::Boxed(id) => match &self.contract.types.get(*id).shape {
                Shape::Newtype(Type::Text(text)) => Some(text),
                _ => None,
            },
            _ => None,
        }
    }

    /// Returns true if values of the type are Rust strings, possibly in a newtype.
    pub(crate) fn is_string(&self, ty: &Type) -> bool {
        self.text_of(ty).is_some_and(Text::is_string)
    }

    /// Returns the Rust type.
    pub(crate) fn ty(&mut self, ty: &Type) -> String {
        if let Some(own) = ty.own() {
            return own.path.clone();
        }
        match ty {
            Type::Json => self.import("counterpart::Json"),
            Type::Null | Type::Literal(_) => "()".to_owned(),
            Type::Boolean => "bool".to_owned(),
            Type::Integer(integer) => repr(integer.repr).to_owned(),
            Type::Number(number) => if number.single { "f32" } else { "f64" }.to_owned(),
            Type::Text(text) => self.text_type(text.format),
            Type::Array(array) => {
                let items = self.ty(&array.items);
                format!("{}<{items}>", self.prelude("Vec"))
            }
            Type::Tuple(tuple) => self.tuple_type(tuple),
            Type::Map(map) if self.is_free_form(map) => self.import("counterpart::JsonObject"),
            Type::Map(map) => {
                let key = self.prelude("String");
                let values = self.ty(&map.values);
                format!("{}<{key}, {values}>", self.import("std::collections::BTreeMap"))
            }
            Type::Named(id) => self.named(*id),
            Type::Boxed(id) if Own::of(&self.contract.types, ty).is_some() => self.named(*id),
            Type::Boxed(id) => format!("{}<{}>", self.prelude("Box"), self.named(*id)),
            Type::Nullable(ty) => self.optional(ty),
            Type::Cursor(cursor) => {
                let position = self.ty(&cursor.position);
                format!("{}<{position}>", self.import("counterpart::Cursor"))
            }
        }
    }

    /// Returns true if a map is an object without any schema. Such an object is kept as JSON text.
    pub(crate) fn is_free_form(&self, map: &Map) -> bool {
        let any = map.min_members.is_none()
            && map.max_members.is_none()
            && map.keys.as_ref().is_none_or(Text::is_plain);
        any && matches!(self.resolved(&map.values), Type::Json)
    }

    pub(crate) fn optional(&mut self, ty: &Type) -> String {
        let ty = self.ty(ty);
        format!("{}<{ty}>", self.prelude("Option"))
    }

    fn text_type(&mut self, format: Option<Format>) -> String {
        match format.and_then(format_path) {
            None => self.prelude("String"),
            Some(path) => self.import(path),
        }
    }

    fn tuple_type(&mut self, tuple: &Tuple) -> String {
        let mut parts: Vec<String> = Vec::new();
        for (index, ty) in tuple.prefix.iter().enumerate() {
            parts.push(if index < tuple.required { self.ty(ty) } else { self.optional(ty) });
        }
        if let Some(rest) = &tuple.rest {
            let rest = self.ty(rest);
            parts.push(format!("{}<{rest}>", self.prelude("Vec")));
        }
        match parts.as_slice() {
            [only] => format!("({only},)"),
            _ => format!("({})", parts.join(", ")),
        }
    }

    /// Returns the text of the file: documentation, imports, items, and the patterns that the items
    /// refer to.
    pub(crate) fn file_text(self, docs: &Paragraphs, body: Sheet) -> String {
        self.file_sheet(docs, body).finish()
    }

    /// Like [`Self::file_text`], for a file whose outline is needed.
    pub(crate) fn file_sheet(mut self, docs: &Paragraphs, body: Sheet) -> Sheet {
        let patterns = self.print_patterns();
        let mut sheet = Sheet::default();
        sheet.file_docs(docs);
        self.uses.print(&mut sheet);
        sheet.append(body);
        sheet.append(patterns);
        sheet
    }

    fn print_patterns(&mut self) -> Sheet {
        const MAYBE_UNUSED: &str = "#[allow(unused, reason = \"only used for decoding\")]";
        let mut sheet = Sheet::default();
        if !self.patterns.is_empty() {
            let ty = self.decoding_name("counterpart::Pattern");
            let is_beside_types = !self.prefix.is_empty();
            sheet.line("");
            self.patterns.print(&ty, is_beside_types.then_some(MAYBE_UNUSED), &mut sheet);
        }
        sheet
    }
}

/// The Rust type of an integer.
pub(crate) fn repr(repr: IntegerRepr) -> &'static str {
    match repr {
        IntegerRepr::I32 => "i32",
        IntegerRepr::I64 => "i64",
        IntegerRepr::U32 => "u32",
        IntegerRepr::U64 => "u64",
    }
}

/// The Rust type of a format. Others are strings that are checked when they are decoded.
fn format_path(format: Format) -> Option<&'static str> {
    Some(match format {
        Format::Uuid => "counterpart::Uuid",
        Format::DateTime => "counterpart::DateTime",
        Format::Date => "counterpart::Date",
        Format::Time => "counterpart::Time",
        Format::Duration => "counterpart::Duration",
        Format::Uri => "counterpart::Uri",
        Format::Ipv4 => "std::net::Ipv4Addr",
        Format::Ipv6 => "std::net::Ipv6Addr",
        Format::Base64 => "counterpart::Base64",
        Format::Email
        | Format::IdnEmail
        | Format::Hostname
        | Format::UriReference
        | Format::Iri
        | Format::IriReference
        | Format::UriTemplate
        | Format::JsonPointer
        | Format::RelativeJsonPointer
        | Format::Regex => return None,
    })
}
