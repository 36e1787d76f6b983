//! Lowers JSON Schema to types.
//!
//! A schema is lowered in these steps:
//!
//! 1. [`reading`] reads the keywords and extensions of one schema, and combines them with `$ref`
//!    and `allOf`. The result is called *facts*. Properties and items stay lists of schemas that
//!    must all be satisfied.
//! 2. If a schema only refers to another one, the type of the other schema is used.
//! 3. Otherwise, [`shapes`] creates a type, or [`union`] does for `oneOf` and `anyOf`. Structs,
//!    enums and other types with a name get a definition. Components keep their name, and inline
//!    schemas get one from their position. Identical inline schemas use the same definition.
//! 4. Keywords for which there is no type become assertions ([`checks`]). What only they declare
//!    gets an untyped field, or is reported ([`unheld`]).
//! 5. [`finish`] inserts boxes into recursive types, and determines which types are used in
//!    requests and responses.
//!
//! This file has [`Schemas`], through which the rest of lowering gets a schema's type. The steps
//! share these:
//!
//! - [`hint`] derives an inline schema's name from its position, and [`naming`] assigns all final
//!   type names and resolves their collisions.
//! - [`messages`] has the general diagnostics, such as an unknown keyword, type or format. The
//!   others are in the file that detects the problem. [`report`] deduplicates and groups them,
//!   and [`request_parts`] tells it which ones concern a server.
//! - [`slips`] tells whether a malformed keyword was meant as a restriction, and how to write it.
//! - [`default_mapping`] reports a discriminator's `defaultMapping` as unsupported.
//! - [`budget`] limits the number of inline schemas and properties that `allOf` and unions produce.
//! - `print.rs` prints types for the snapshots in `tests/`.
//!
//! These rules are visible in generated code:
//!
//! - A schema without `type` is an object if it has keywords for objects, and an array if it has
//!   keywords for arrays.
//! - If a component allows `null`, its type does not include it. Instead, every reference to it is
//!   an `Option`.
//! - A required property with a single allowed value is sent and checked, but not part of the
//!   struct. An optional one is.
//! - A required `readOnly` property is optional if requests use its type, and a required
//!   `writeOnly` property if responses do. The emitter makes two types where this makes a
//!   difference.
//! - If the schemas of `oneOf` differ in their JSON type, or in the value of a property, the first
//!   match is used. Otherwise, all schemas are checked, since exactly one must match. It is
//!   reported if a value can match two of them ([`checks::sample`]).
//! - The schemas of `anyOf` are tried in the order that preserves most of a value: constants before
//!   strings, integers before other numbers, and objects with more required properties before those
//!   with fewer.
//! - Keywords next to `oneOf` or `anyOf` apply to each variant.
//! - A schema with a discriminator but without a union is a base schema. Its type is an enum of all
//!   schemas that extend it with `allOf` or that its `mapping` names. Inside `allOf`, it is the
//!   object that it describes.
//! - A schema that lists others in a union, and that they name in `allOf`, is an object without
//!   that union there.
//! - A discriminator that the variants of a union only inherit, or whose values are no strings,
//!   selects the variant and stays a field of it.
//! - The discriminator is a property of a variant, unless the schema of the variant has a constant
//!   value for it. The emitter removes the field where the union decides its value.
//! - A format applies only if the schema also has the matching `type`.
//! - Recursive types are boxed, and so are types with more than 32 values inside other types.

mod budget;
mod checks;
mod default_mapping;
mod finish;
mod hint;
mod messages;
mod naming;
#[cfg(test)]
pub(super) mod print;
mod reading;
mod report;
mod request_parts;
mod shapes;
mod slips;
#[cfg(test)]
mod tests;
mod unheld;
mod union;

pub(crate) use hint::Hint;
pub(crate) use reading::keywords::is_keyword;
pub use reading::literal::literal;
pub(crate) use shapes::members::name_fields;

use crate::files::Family;
use crate::lower::Options;
use budget::{Budget, MOST};
use checks::assert::Inlining;
use counterpart_diagnostic::Diagnostics;
use counterpart_document::load::{Identity, Node};
use counterpart_document::resolve::Resolver;
use counterpart_model::{
    Assertion, Definition, Direction, Docs, Literal, Object, Origin, Presence, Shape, Type, TypeId,
    Types,
};
use naming::TypeNames;
use reading::reader::SchemaReader;
use shapes::cycles::Cycles;
use shapes::define::is_named;
use shapes::share::Sharing;
use std::collections::{HashMap, HashSet, VecDeque};
use unheld::Declarations;

/// Lowers all schemas of a document.
pub(crate) struct Schemas<'a> {
    reader: SchemaReader<'a>,
    types: Types,
    names: TypeNames<'a>,
    sharing: Sharing,
    /// Definitions of schemas with a name.
    slots: HashMap<Identity, TypeId>,
    /// Definitions that are named but not lowered yet.
    waiting: VecDeque<(TypeId, Node<'a>)>,
    /// Components that no selected operation has used so far.
    unused: HashMap<TypeId, Node<'a>>,
    /// Inline schemas that are being lowered for a reference, to detect recursion.
    unnamed: Vec<Identity>,
    /// Types of requests and responses.
    roots: Vec<(Type, Direction)>,
    /// `xml` keywords that were used. All others are reported at the end.
    modelled: HashSet<Identity>,
    inlining: Inlining,
    declarations: Declarations<'a>,
    /// Current depth of inline schemas.
    depth: usize,
    cycles: Cycles<'a>,
    budget: Budget,
}

impl<'a> Schemas<'a> {
    /// Lowers all schemas in `components`. With a selection of operations, each one is lowered when
    /// it is first used.
    pub(crate) fn with_options(resolver: &'a Resolver<'a>, options: &Options) -> Self {
        let root = resolver.workspace().root();
        let reader = SchemaReader::new(resolver, root, resolver.version(), options);
        let mut schemas = Self::with_reader(reader, MOST);
        schemas.cycles = Cycles::new(options);
        if !options.selection.is_empty() {
            schemas.unused = schemas.waiting.drain(..).collect();
        }
        if options.only_schemas && super::schema_file::is_schema(root) {
            schemas.slot(root);
        }
        schemas.settle();
        schemas
    }

    #[cfg(test)]
    fn new(resolver: &'a Resolver<'a>) -> Self {
        let (root, version) = (resolver.workspace().root(), resolver.version());
        Self::with_most(SchemaReader::new(resolver, root, version, &Options::default()), MOST)
    }

    #[cfg(test)]
    fn with_most(reader: SchemaReader<'a>, most: usize) -> Self {
        let mut schemas = Self::with_reader(reader, most);
        schemas.settle();
        schemas
    }

    fn with_reader(reader: SchemaReader<'a>, most: usize) -> Self {
        let mut components = reader.components.clone();
        let mut schemas = Self {
            reader,
            types: Types::default(),
            names: TypeNames::new(),
            sharing: Sharing::default(),
            slots: HashMap::new(),
            waiting: VecDeque::new(),
            unused: HashMap::new(),
            unnamed: Vec::new(),
            roots: Vec::new(),
            modelled: HashSet::new(),
            inlining: Inlining::default(),
            declarations: Declarations::default(),
            depth: 0,
            cycles: Cycles::default(),
            budget: Budget::new(most),
        };
        if let Some(reference) = schemas.reader.schemas_reference() {
            schemas.reader.report_schemas_reference(reference);
            // A progenitor-style client keeps the type `Ref`. Without it, a type `Ref2` would
            // change its name.
            if !schemas.reader.has_plain_types {
                components.retain(|(name, _)| *name != "$ref");
            }
        }
        let names: Vec<&str> = components.iter().map(|(name, _)| *name).collect();
        for ((name, component), hint) in
            components.into_iter().zip(schemas.names.components(&names))
        {
            let target = schemas.reader.merged(component);
            if target != component {
                // This reports the warnings of the target's file.
                schemas.reader.target_of_reference(component);
            }
            let id = schemas.reserve(target, name, &hint);
            schemas.names.add_component(id, hint);
        }
        schemas
    }

    /// Returns the type of a schema. Unsupported schemas are reported, and become any JSON value.
    pub(crate) fn lower(&mut self, schema: Node<'a>, hint: &Hint, direction: Direction) -> Type {
        self.budget.begin_schema();
        let ty = self.lower_all(&vec![schema], hint);
        self.settle();
        self.roots.push((ty.clone(), direction));
        if direction.response {
            self.declarations.responses.push((schema, ty.clone()));
        }
        ty
    }

    /// Returns the object of a schema, without creating a definition. `None` if the schema is not
    /// an object.
    pub(crate) fn object(
        &mut self,
        schema: Node<'a>,
        hint: &Hint,
        direction: Direction,
    ) -> Option<(Object, Vec<Assertion>)> {
        self.budget.begin_schema();
        let object = self.lower_object(schema, hint)?;
        self.settle();
        let shape = Shape::Object(object.0.clone());
        self.roots.extend(shape.parts().into_iter().map(|ty| (ty.clone(), direction)));
        Some(object)
    }

    pub(crate) fn presence(&mut self, schema: Node<'a>, required: bool) -> Presence {
        if required {
            return Presence::Required;
        }
        self.default(schema).map_or(Presence::Optional, Presence::Defaulted)
    }

    /// Returns true if a property with this schema is `readOnly` and in a request, or `writeOnly` and
    /// in a response.
    pub(crate) fn is_for_other_direction(
        &mut self,
        schema: Node<'a>,
        direction: Direction,
    ) -> bool {
        let facts = self.reader.facts(schema);
        let access = self.reader.access(&facts);
        if direction.request { access.is_read_only } else { access.is_write_only }
    }

    /// Returns true if a property with this schema is `readOnly` or `writeOnly`.
    pub(crate) fn is_one_way(&mut self, schema: Node<'a>) -> bool {
        let facts = self.reader.facts(schema);
        let access = self.reader.access(&facts);
        access.is_read_only || access.is_write_only
    }

    pub(crate) fn admits_null(&mut self, schema: Node<'a>) -> bool {
        let facts = self.reader.facts(schema);
        self.reader.admits_null(&facts)
    }

    pub(crate) fn default(&mut self, schema: Node<'a>) -> Option<Literal> {
        let facts = self.reader.facts(schema);
        self.reader.checked_default(&vec![schema], &facts)
    }

    /// Returns the name of a schema in another file, unless files are kept apart.
    pub(crate) fn merged_name(&self, target: Node<'a>) -> Option<&'a str> {
        let entries = self.reader.merges_files.then_some(&self.reader.entries)?;
        let target = entries.target(target);
        let is_named = target.source() != self.reader.root.source() && is_named(target);
        entries.name(target).filter(|_| is_named || entries.entry(target).is_some())
    }

    /// Marks `xml` keywords as used.
    pub(crate) fn model_xml(&mut self, read: impl IntoIterator<Item = Identity>) {
        self.modelled.extend(read);
    }

    pub(crate) fn get(&self, id: TypeId) -> &Definition {
        self.types.get(id)
    }

    /// Resolves aliases and newtypes.
    pub(crate) fn target<'t>(&'t self, ty: &'t Type) -> &'t Type {
        self.types.target(ty)
    }

    /// Resolves aliases, newtypes and `null`.
    pub(crate) fn behind<'t>(&'t self, ty: &'t Type) -> &'t Type {
        self.types.behind(ty)
    }

    pub(crate) fn constant<'t>(&'t self, ty: &'t Type) -> Option<&'t Literal> {
        self.types.constant(ty)
    }

    /// Returns all definitions.
    pub(crate) fn finish(mut self, diagnostics: &mut Diagnostics) -> FinishedSchemas<'a> {
        self.settle();
        let mut unheld = self.unheld();
        let aliases = self.unify();
        unheld.add_fields(&mut self.types);
        finish::finish(&mut self);
        for (alias, main) in aliases {
            self.types.get_mut(alias).direction = self.types.get(main).direction;
        }
        self.report_unheld(unheld);
        self.report_cycles();
        self.report_unmapped();
        self.reader.report_unused_parts();
        let unenforced = self.reader.report.unenforced();
        for node in std::mem::take(&mut self.reader.xml) {
            if !self.modelled.contains(&node.identity()) {
                self.reader.report_unsupported(reading::keywords::Keyword::Xml, node);
            }
        }
        self.names.assign(&mut self.types, |node| self.reader.pointer(node));
        let report = std::mem::take(&mut self.reader.report);
        report.finish(|| self.reader.request_parts(), diagnostics);
        FinishedSchemas { types: self.types, unenforced, families: self.reader.families }
    }
}

pub(crate) struct FinishedSchemas<'a> {
    pub(crate) types: Types,
    /// The values of the keywords that are not enforced.
    pub(crate) unenforced: HashSet<Identity>,
    pub(crate) families: Vec<Family<'a>>,
}

/// The title or summary, and the description.
pub(crate) fn docs(node: Node<'_>) -> Docs {
    let text = |name: &str| {
        let text: Vec<&str> = node.get_str(name)?.trim().lines().map(str::trim_end).collect();
        (!text.is_empty()).then(|| text.join("\n"))
    };
    Docs { summary: text("title").or_else(|| text("summary")), description: text("description") }
}

pub(crate) fn origin(node: Node<'_>) -> Origin {
    Origin { span: node.place(), pointer: node.pointer() }
}
