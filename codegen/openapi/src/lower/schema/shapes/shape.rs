//! Creates types for schemas.

use super::format::{self, Known};
use crate::lower::schema::reading::facts::{All, Facts};
use crate::lower::schema::reading::keywords::Keyword;
use crate::lower::schema::reading::type_set::TypeSet;
use crate::lower::schema::{Hint, SchemaReader, Schemas};
use counterpart_diagnostic::{Diagnostic, codes::lower as codes};
use counterpart_document::load::Node;
use counterpart_model::{
    Assertion, Docs, Integer, Number, Shape, Type, UnionRule, UnionVariant, UntaggedUnion,
};

/// Maximum depth of inline schemas.
pub(super) const DEEPEST: usize = 100;

/// The result of lowering a schema.
#[derive(Debug, Clone)]
pub(crate) struct LoweredSchema {
    pub(crate) shape: Form,
    /// Restrictions that the type does not cover.
    pub(crate) assertions: Vec<Assertion>,
    /// Whether `null` is also allowed.
    pub(crate) nullable: bool,
}

/// How Rust code can refer to a lowered schema.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Form {
    /// A type that can be written in place, such as `Vec<String>`.
    Inline(Type),
    /// A struct, enum or newtype, which needs a name.
    Definition(Shape),
}

impl LoweredSchema {
    pub(crate) fn ty(ty: Type) -> Self {
        Self { shape: Form::Inline(ty), assertions: Vec::new(), nullable: false }
    }

    pub(crate) fn shape(shape: Shape) -> Self {
        Self { shape: Form::Definition(shape), assertions: Vec::new(), nullable: false }
    }

    /// A schema that accepts no value.
    pub(crate) fn never() -> Self {
        Self { assertions: vec![Assertion::Never], ..Self::ty(Type::Json) }
    }
}

impl<'a> Schemas<'a> {
    /// The type of values that satisfy all of these schemas.
    pub(crate) fn lower_all(&mut self, all: &All<'a>, hint: &Hint) -> Type {
        if all.iter().all(|node| self.reader.is_unrestricted(*node)) {
            all.iter().for_each(|node| self.reader.report_lost_restrictions(*node));
            return Type::Json;
        }
        if let [one] = all.as_slice()
            && self.slots.contains_key(&one.identity())
        {
            return self.reference(*one);
        }
        if let Some(pointed) = self.reader.pointed_by_all(all) {
            let ty = self.reference(pointed.target);
            let wrapped = matches!(ty, Type::Nullable(_));
            return if pointed.nullable && !wrapped { Type::Nullable(Box::new(ty)) } else { ty };
        }
        if let Some(narrowed) = self.recursive_narrowing(all) {
            return self.lower_all(&vec![narrowed], hint);
        }
        let facts = self.reader.facts_of_all(all);
        if let Some(union) = self.inline_parent(all, &facts, hint) {
            return union;
        }
        self.report_inline_parent(&facts);
        for schema in all {
            self.record_inline_parts(*schema, &facts);
        }
        self.find_cycle(all);
        if let Some(ty) = self.cycle_type(all, &facts) {
            return ty;
        }

        self.cycles.enter(all, &facts, hint);
        let lowered = self.shape_within(&facts, hint);
        self.cycles.leave();
        // Lowering its parts may have revealed that this schema is on a cycle.
        self.cycle_type(all, &facts).unwrap_or_else(|| self.place(lowered, &facts, hint))
    }

    /// Of several references, the one whose target extends the others, if their combination would
    /// contain itself without end: `Node` has a `next: Node`, which `Leaf` narrows to `next: Leaf`.
    fn recursive_narrowing(&mut self, all: &All<'a>) -> Option<Node<'a>> {
        if all.len() < 2 {
            return None;
        }
        let restricting: All<'a> =
            all.iter().copied().filter(|node| !self.reader.is_unrestricted(*node)).collect();
        let pointed: Vec<_> =
            restricting.iter().map(|node| self.reader.pointed(*node)).collect::<Option<_>>()?;
        restricting.into_iter().zip(&pointed).find_map(|(node, own)| {
            let is_inside = node.ancestors().any(|outer| outer == own.target);
            let facts = self.reader.facts(own.target);
            let extends = pointed.iter().all(|other| {
                facts.sources.contains(&other.target) && (other.nullable || !own.nullable)
            });
            (extends && (is_inside || self.cycles.is_inside(all))).then_some(node)
        })
    }

    /// Lowers an inline schema, unless a limit is exceeded.
    pub(crate) fn place_within(&mut self, facts: &Facts<'a>, hint: &Hint) -> Type {
        let lowered = self.shape_within(facts, hint);
        self.place(lowered, facts, hint)
    }

    fn shape_within(&mut self, facts: &Facts<'a>, hint: &Hint) -> LoweredSchema {
        if self.is_beyond_bounds(facts) {
            return LoweredSchema::ty(Type::Json);
        }
        self.depth += 1;
        self.budget.spend();
        let lowered = self.shape(facts, hint);
        self.depth -= 1;
        lowered
    }

    /// Returns `true` if inline schemas are too deep or too many. Reports it if so.
    pub(crate) fn is_beyond_bounds(&mut self, facts: &Facts<'a>) -> bool {
        let message = if self.depth >= DEEPEST {
            format!(
                "schemas are nested more than {DEEPEST} levels deep; deeper schemas accept any \
                 JSON value"
            )
        } else if self.budget.is_spent() {
            "a schema expands to too many inline schemas and properties; the rest accept any JSON \
             value"
                .to_owned()
        } else {
            return false;
        };
        let Some(place) = facts.place() else { return true };
        if self.budget.is_unrolling {
            // `report_cycles` names the cause, which is more useful than the limit.
            self.cycles.reached_limit = true;
            self.reader.report.untyped.insert(place.identity());
        } else {
            self.reader.report_untyped(place, &message);
        }
        true
    }

    pub(crate) fn shape(&mut self, facts: &Facts<'a>, hint: &Hint) -> LoweredSchema {
        let mut nullable = self.reader.admits_null(facts);
        let types = facts.effective();
        let mut lowered = if types == TypeSet::NULL {
            nullable = false;
            LoweredSchema::ty(Type::Null)
        } else if facts.values.is_some() {
            self.reader.enumeration(facts)
        } else if !facts.unions.is_empty() {
            self.union(facts, hint)
        } else {
            self.by_type(facts, types, nullable, hint)
        };
        self.note_checks(facts, &lowered.shape);
        let asserted = self.asserted(facts);
        lowered.assertions.extend(asserted);
        lowered.nullable |= nullable;
        lowered
    }

    /// Lowers a schema without `enum`, `const` and unions.
    pub(crate) fn by_type(
        &mut self,
        facts: &Facts<'a>,
        types: TypeSet,
        nullable: bool,
        hint: &Hint,
    ) -> LoweredSchema {
        if types == TypeSet::ALL {
            return self.open(facts);
        }
        let inner = if nullable || facts.typed { types.without(TypeSet::NULL) } else { types };
        let mut kinds = inner.kinds();
        match (kinds.next(), kinds.next()) {
            (None, _) => LoweredSchema::never(),
            (Some(kind), None) => self.one_kind(facts, kind, hint),
            _ if inner == TypeSet::ALL.without(TypeSet::NULL) && !facts.typed => self.open(facts),
            _ => self
                .quoted_number(facts, inner)
                .unwrap_or_else(|| self.several_kinds(facts, inner, hint)),
        }
    }

    /// ASP.NET also reads numbers in strings, and describes that as `type: [integer, string]` with
    /// a pattern.
    fn quoted_number(&mut self, facts: &Facts<'a>, types: TypeSet) -> Option<LoweredSchema> {
        let [pattern] = facts.text.patterns.as_slice() else { return None };
        let after_digits = pattern
            .as_str()?
            .trim_start_matches(['^', '-', '?'])
            .strip_prefix(r"(?:0|[1-9]\d*)")?;
        let is_number =
            ["$", r"(?:\.\d+)?$", r"(?:\.\d+)?(?:[eE][+-]?\d+)?$"].contains(&after_digits);
        let kind = types.without(TypeSet::STRING);
        let mut lowered = match kind {
            _ if self.reader.is_for_progenitor || !is_number || kind == types => {
                return None;
            }
            TypeSet::INTEGER => self.reader.integer(&facts.of_kind(kind)),
            TypeSet::NUMBER => self.reader.number(&facts.of_kind(kind)),
            _ => return None,
        };
        if let Form::Inline(
            Type::Integer(Integer { quoted, .. }) | Type::Number(Number { quoted, .. }),
        ) = &mut lowered.shape
        {
            *quoted = true;
        }
        Some(lowered)
    }

    /// Lowers a schema that accepts any type.
    fn open(&mut self, facts: &Facts<'a>) -> LoweredSchema {
        let mut lowered = LoweredSchema::ty(Type::Json);
        if facts.is_plain() {
            return lowered;
        }
        for node in &facts.formats {
            let name = node.as_str().unwrap_or_default();
            if format::of_strings(name) != Some(Known::Binary) {
                self.reader.report_untyped_format(*node, name);
            }
        }
        for source in facts.sources.clone() {
            let assertions = self.assert_own(source);
            lowered.assertions.extend(assertions);
        }
        let closing = self.assert_closing(facts);
        lowered.assertions.extend(closing);
        lowered
    }

    fn one_kind(&mut self, facts: &Facts<'a>, kind: TypeSet, hint: &Hint) -> LoweredSchema {
        self.reader.report_ineffective(facts, kind);
        if !kind.meets(TypeSet::NUMBER.with(TypeSet::STRING)) {
            self.reader.report_formats(facts, kind);
        }
        match kind {
            TypeSet::BOOLEAN => LoweredSchema::ty(Type::Boolean),
            TypeSet::INTEGER => self.reader.integer(facts),
            TypeSet::NUMBER | TypeSet::FRACTION => self.reader.number(facts),
            TypeSet::STRING => self.reader.text(facts),
            TypeSet::ARRAY => self.array(facts, hint),
            TypeSet::OBJECT => self.object_or_map(facts, hint),
            _ => LoweredSchema::ty(Type::Null),
        }
    }

    /// Lowers `type: [string, integer]` to an enum with one variant per type.
    fn several_kinds(&mut self, facts: &Facts<'a>, types: TypeSet, hint: &Hint) -> LoweredSchema {
        let mut variants = Vec::new();
        for kind in types.kinds() {
            let narrowed = facts.of_kind(kind);
            let ty = self.place_within(&narrowed, &hint.then(kind.variant()));
            variants.push(UnionVariant {
                rust: kind.variant().to_owned(),
                docs: Docs::default(),
                ty,
                tags: Vec::new(),
                carries_tag: false,
                requires_tag: false,
            });
        }
        LoweredSchema::shape(Shape::Untagged(UntaggedUnion {
            rule: UnionRule::AnyOf,
            variants,
            selector: None,
        }))
    }
}

impl<'a> SchemaReader<'a> {
    /// Reports keywords that only restrict values of another type, such as `maxLength` of an
    /// integer.
    fn report_ineffective(&mut self, facts: &Facts<'a>, kind: TypeSet) {
        if !facts.typed || facts.effective().kinds().count() != 1 {
            return;
        }
        // With a list of types or `int-or-string`, the keywords may be meant for another one.
        let sources = facts.sources.iter().filter(|source| {
            let format = source.get_str("format");
            let types = source.items_of("type");
            types.filter(|name| name.as_str() != Some("null")).count() < 2
                && (self.is_literal || format != Some("int-or-string"))
        });
        let sources: Vec<_> = sources.collect();
        for member in sources.into_iter().flat_map(|source| source.members()) {
            let restricted = Keyword::named(member.name).and_then(Keyword::restricts);
            if restricted.is_none_or(|types| types.meets(kind)) {
                continue;
            }
            let message = format!("`{}` has no effect on `type: {}`", member.name, kind.name());
            self.report.push_grouped(member.value, &message, codes::INEFFECTIVE_KEYWORD, || {
                let help = "remove the keyword, or change `type`";
                (Diagnostic::warning(codes::INEFFECTIVE_KEYWORD, &message).help(help), "ignored")
            });
        }
    }
}
