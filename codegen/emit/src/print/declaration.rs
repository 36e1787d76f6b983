//! Declarative items: invocations of the runtime's macros.

use super::Sheet;
use super::docs::Paragraphs;
use crate::context::outline::{FieldOutline, TypeOutline};

/// One invocation, such as `object! { /// Docs. pub struct Name, closed { ... } }`.
#[derive(Debug, Default)]
pub(crate) struct Declaration {
    /// The macro: `object`. Without one, the declaration is plain Rust.
    pub keyword: &'static str,
    /// The name of a struct whose entries are its fields, for the outline. Not printed.
    pub struct_name: Option<String>,
    /// The same for a body with several media types, with each variant's name and payload.
    pub body_variants: Option<(String, Vec<(String, String)>)>,
    /// Documentation of the declared type.
    pub docs: Paragraphs,
    /// Attributes of the declared type: `#[derive(Copy)]`.
    pub attributes: Vec<String>,
    /// Everything before the braces: `pub struct Change, closed`.
    pub head: String,
    /// Assertions that follow the head as `where [...]`.
    pub rules: Vec<String>,
    /// Follows the rules: `, secret`.
    pub tail: String,
    /// Lines between the braces. A declaration without braces ends with a semicolon.
    pub entries: Option<Vec<Entry>>,
    /// Lines behind the braces.
    pub clauses: Vec<String>,
    /// The block `setters`, which follows the clauses.
    pub setters: Vec<Entry>,
    /// The path of a struct's `new` and its arguments, if they're passed by position. Not printed.
    pub signature: Option<(String, Vec<String>)>,
}

/// A property, variant or parameter: `left = right`.
#[derive(Debug, Default, Clone)]
pub(crate) struct Entry {
    pub docs: Paragraphs,
    /// `pub limit: Option<i32>`
    pub left: String,
    /// The word between both sides, `=` by default.
    pub joint: &'static str,
    /// `optional "limit" i32_if(1, 200)`, or nothing.
    pub right: String,
    /// Fields of a variant, in braces.
    pub inner: Vec<Self>,
    /// Set for the entry with everything that has no entry of its own. It follows `..`.
    pub rest: bool,
    /// Set for fields without which a struct cannot be created.
    pub required: bool,
    /// Set for fields with `#[deprecated]`.
    pub deprecated: bool,
}

impl Declaration {
    /// Prints the invocation behind an empty line.
    pub(crate) fn print(&self, sheet: &mut Sheet) {
        self.record(sheet);
        sheet.blank();
        if self.keyword.is_empty() {
            return self.print_item(sheet);
        }
        sheet.open(format!("{}! {{", self.keyword));
        self.print_item(sheet);
        sheet.close("}");
    }

    fn record(&self, sheet: &mut Sheet) {
        if let Some((name, variants)) = &self.body_variants {
            sheet.record_type(name, TypeOutline::Body(variants.clone()));
        }

        let is_exhaustive = !self.attributes.iter().any(|one| one == "#[non_exhaustive]");
        let Some(name) = self.struct_name.as_ref().filter(|_| is_exhaustive) else { return };
        let fields = self.entries.iter().flatten().filter_map(|entry| {
            let (name, ty) = entry.field()?;
            Some(FieldOutline { name: name.into(), ty: ty.into(), is_deprecated: entry.deprecated })
        });
        sheet.record_type(name, TypeOutline::Struct(fields.collect()));
    }

    fn print_item(&self, sheet: &mut Sheet) {
        sheet.docs(&self.docs);
        self.attributes.iter().for_each(|attribute| sheet.line(attribute));
        let head = self.print_rules(sheet);
        match &self.entries {
            None => sheet.code(format!("{head};")),
            Some(entries) if entries.is_empty() => sheet.line(format!("{head} {{}}")),
            Some(entries) => {
                sheet.open(format!("{head} {{"));
                entries.iter().for_each(|entry| entry.print(sheet));
                sheet.close("}");
            }
        }
        self.clauses.iter().for_each(|clause| sheet.code(clause));
        if !self.setters.is_empty() {
            sheet.open("setters {");
            self.setters.iter().for_each(|setter| setter.print(sheet));
            sheet.close("}");
        }
    }

    /// Prints the head and the rules, except for the last line, which the entries follow.
    fn print_rules(&self, sheet: &mut Sheet) -> String {
        let Self { head, rules, tail, .. } = self;
        if rules.is_empty() {
            return format!("{head}{tail}");
        }
        sheet.open(format!("{head} where ["));
        rules.iter().for_each(|rule| sheet.code(format!("{rule},")));
        sheet.dedent();
        format!("]{tail}")
    }
}

impl Entry {
    pub(crate) fn new(docs: Paragraphs, left: String, right: String) -> Self {
        Self { docs, left, right, ..Self::default() }
    }

    /// The name and the Rust type, if this is a field.
    pub(crate) fn field(&self) -> Option<(&str, &str)> {
        let (name, ty) = self.left.trim_start_matches("pub ").split_once(": ")?;
        Some((name, ty.split(" as ").next()?))
    }

    fn print(&self, sheet: &mut Sheet) {
        let Self { docs, left, right, .. } = self;
        if self.rest {
            sheet.line("..");
        }
        sheet.docs(docs);
        if self.deprecated {
            sheet.line("#[deprecated]");
        }
        if !self.inner.is_empty() {
            sheet.open(format!("{left} {{"));
            self.inner.iter().for_each(|entry| entry.print(sheet));
            sheet.close("},");
        } else if right.is_empty() {
            sheet.code(format!("{left},"));
        } else {
            let joint = if self.joint.is_empty() { "=" } else { self.joint };
            sheet.code(format!("{left} {joint} {right},"));
        }
    }
}
