//! Finds the types of two versions that correspond.

use counterpart_model::{
    Additional, Content, Contract, Definition, ErrorKind, HeaderField, Media, MemberSource,
    Operation, Problem, Shape, Type, TypeId, UnionVariant,
};
use std::collections::{BTreeMap, BTreeSet};

/// Pairs of corresponding definitions, the newer one first.
#[derive(Debug, Default)]
pub(super) struct Pairs {
    /// Definitions that are used in the same place. Both can be aliases.
    pub(super) names: BTreeSet<(TypeId, TypeId)>,
    /// The definitions behind aliases. Each newer one has a single pair.
    pub(super) shapes: Vec<(TypeId, TypeId)>,
}

impl Pairs {
    pub(super) fn new(contract: &Contract, earlier: &Contract) -> Self {
        let mut walk = Walk {
            contract,
            earlier,
            pairs: Self::default(),
            paired: BTreeSet::new(),
            found: Vec::new(),
        };
        walk.components();
        let mut operations: Vec<&Operation> = contract.all_operations().collect();
        operations.sort_by_key(|operation| &operation.names.wire);
        for operation in operations {
            let before =
                earlier.all_operations().find(|before| before.names.wire == operation.names.wire);
            before.into_iter().for_each(|before| walk.operation(operation, before));
        }
        for problem in &contract.problems {
            let same =
                |other: &&Problem| other.code == problem.code && other.status == problem.status;
            earlier.problems.iter().filter(same).for_each(|before| walk.problem(problem, before));
        }
        walk.definitions();
        walk.further_names();
        walk.pairs
    }
}

/// Returns whether a definition is a schema with a name of its own, such as those under
/// `components`.
pub(super) fn is_named(definition: &Definition) -> bool {
    definition.pointer().rsplit('/').nth(1) == Some("schemas")
}

struct Walk<'c> {
    contract: &'c Contract,
    earlier: &'c Contract,
    pairs: Pairs,
    /// Newer definitions that are already in `shapes`.
    paired: BTreeSet<TypeId>,
    /// Pairs whose definitions are still to be compared. A chain of them can be too long for
    /// recursion.
    found: Vec<(TypeId, TypeId)>,
}

impl Walk<'_> {
    /// Pairs components with the same name.
    fn components(&mut self) {
        let contract = self.contract;
        let earlier = self.earlier;
        let named = earlier.types.iter().filter(|(_, definition)| is_named(definition));
        let named: BTreeMap<&str, TypeId> =
            named.map(|(id, definition)| (definition.pointer(), id)).collect();
        for (id, definition) in contract.types.iter().filter(|(_, definition)| is_named(definition))
        {
            let before = named.get(definition.pointer());
            self.found.extend(before.map(|before| (id, *before)));
        }
    }

    /// Aliases of the earlier version that are not used anywhere are further names of their
    /// targets.
    fn further_names(&mut self) {
        let paired: BTreeSet<TypeId> = self.pairs.names.iter().map(|(_, before)| *before).collect();
        let mut aliases: BTreeMap<TypeId, Vec<TypeId>> = BTreeMap::new();
        for (alias, _) in self.earlier.types.iter().filter(|(id, _)| !paired.contains(id)) {
            aliases.entry(self.earlier.types.original(alias)).or_default().push(alias);
        }
        let further = self.pairs.names.iter().flat_map(|(id, before)| {
            let aliases = aliases.get(&self.earlier.types.original(*before)).into_iter().flatten();
            aliases.map(|alias| (*id, *alias))
        });
        let further: Vec<_> = further.collect();
        self.pairs.names.extend(further);
    }

    fn operation(&mut self, operation: &Operation, before: &Operation) {
        for parameter in &operation.parameters {
            let same = |other: &&counterpart_model::Parameter| {
                other.place == parameter.place && other.name.wire == parameter.name.wire
            };
            before
                .parameters
                .iter()
                .find(same)
                .into_iter()
                .for_each(|before| self.ty(&parameter.ty, &before.ty));
        }
        if let (Some(body), Some(before)) = (&operation.body, &before.body) {
            self.media(&body.media, &before.media);
        }
        for response in &operation.responses {
            if let Some(before) =
                before.responses.iter().find(|before| before.status == response.status)
            {
                self.headers(&response.headers, &before.headers);
                self.media(&response.media, &before.media);
            }
        }
        for case in &operation.errors {
            let ErrorKind::Codeless { headers, media, .. } = &case.kind else { continue };
            for before in before.errors.iter().filter(|before| before.status == case.status) {
                if let ErrorKind::Codeless {
                    headers: earlier_headers, media: earlier_media, ..
                } = &before.kind
                {
                    self.headers(headers, earlier_headers);
                    self.media(media, earlier_media);
                }
            }
        }
        self.policy(operation, before);
    }

    fn policy(&mut self, operation: &Operation, before: &Operation) {
        let policy = &operation.policy;
        let before = &before.policy;
        if let (Some(event), Some(before)) = (&policy.event, &before.event) {
            self.ty(&event.ty, &before.ty);
        }
        if let (Some(page), Some(before)) = (&policy.page, &before.page) {
            self.ty(&page.cursor.position, &before.cursor.position);
        }
        for member in policy.audit.iter().flat_map(|audit| &audit.context) {
            let mut context = before.audit.iter().flat_map(|audit| &audit.context);
            let before = context.find(|before| before.name.wire == member.name.wire);
            before.into_iter().for_each(|before| self.ty(&member.ty, &before.ty));
        }
    }

    fn problem(&mut self, problem: &Problem, before: &Problem) {
        self.headers(&problem.headers, &before.headers);
        for member in &problem.members {
            let before = before.members.iter().find(|before| before.wire == member.wire);
            if let (MemberSource::Field(field), Some(MemberSource::Field(before))) =
                (&member.source, before.map(|before| &before.source))
            {
                self.ty(&field.ty, &before.ty);
            }
        }
    }

    fn headers(&mut self, headers: &[HeaderField], earlier: &[HeaderField]) {
        for header in headers {
            let before = earlier.iter().find(|before| before.name.wire == header.name.wire);
            before.into_iter().for_each(|before| self.ty(&header.ty, &before.ty));
        }
    }

    fn media(&mut self, media: &[Media], earlier: &[Media]) {
        for media in media {
            let before = earlier.iter().find(|before| before.media_type == media.media_type);
            before.into_iter().for_each(|before| self.content(&media.content, &before.content));
        }
    }

    fn content(&mut self, content: &Content, before: &Content) {
        if let (Content::Multipart(parts), Content::Multipart(earlier)) = (content, before) {
            for part in parts {
                if let Some(before) =
                    earlier.iter().find(|before| before.name.wire == part.name.wire)
                {
                    self.headers(&part.headers, &before.headers);
                    self.content(&part.content, &before.content);
                }
            }
        }
        if let (Some(ty), Some(before)) = (content.value_type(), before.value_type()) {
            self.ty(ty, before);
        }
    }

    fn ty(&mut self, ty: &Type, before: &Type) {
        match (ty, before) {
            (Type::Nullable(inner), before) => self.ty(inner, before),
            (ty, Type::Nullable(inner)) => self.ty(ty, inner),
            (Type::Named(id) | Type::Boxed(id), Type::Named(before) | Type::Boxed(before)) => {
                self.found.push((*id, *before));
            }
            (Type::Array(array), Type::Array(before)) => self.ty(&array.items, &before.items),
            (Type::Map(map), Type::Map(before)) => self.ty(&map.values, &before.values),
            (Type::Cursor(cursor), Type::Cursor(before)) => {
                self.ty(&cursor.position, &before.position);
            }
            (Type::Tuple(tuple), Type::Tuple(before)) => {
                tuple
                    .prefix
                    .iter()
                    .zip(&before.prefix)
                    .for_each(|(ty, before)| self.ty(ty, before));
                tuple.rest.iter().zip(&before.rest).for_each(|(ty, before)| self.ty(ty, before));
            }
            _ => {}
        }
    }

    /// Compares the pairs that were found, depth first. The order matters, since the first pair of
    /// a definition counts.
    fn definitions(&mut self) {
        let mut waiting: Vec<(TypeId, TypeId)> = self.found.drain(..).rev().collect();
        while let Some((id, before)) = waiting.pop() {
            self.definition(id, before);
            waiting.extend(self.found.drain(..).rev());
        }
    }

    fn definition(&mut self, id: TypeId, before: TypeId) {
        if !self.pairs.names.insert((id, before)) {
            return;
        }
        let id = self.contract.types.original(id);
        let before = self.earlier.types.original(before);
        if self.paired.insert(id) {
            self.pairs.shapes.push((id, before));
        }
        self.shape(&self.contract.types.get(id).shape, &self.earlier.types.get(before).shape);
    }

    fn shape(&mut self, shape: &Shape, before: &Shape) {
        match (shape, before) {
            (Shape::Object(object), Shape::Object(before)) => {
                for member in &object.members {
                    let before = before.member(&member.name.wire);
                    before.into_iter().for_each(|before| self.ty(&member.ty, &before.ty));
                }
                if let (Additional::Kept { values, .. }, Additional::Kept { values: before, .. }) =
                    (&object.additional, &before.additional)
                {
                    self.ty(values, before);
                }
            }
            (Shape::Tagged(_), Shape::Tagged(_)) | (Shape::Untagged(_), Shape::Untagged(_)) => {
                self.variants(shape.variants(), before.variants());
            }
            (
                Shape::Newtype(ty) | Shape::Alias(ty),
                Shape::Newtype(before) | Shape::Alias(before),
            ) => {
                self.ty(ty, before);
            }
            _ => {}
        }
    }

    fn variants(&mut self, variants: &[UnionVariant], earlier: &[UnionVariant]) {
        let before =
            corresponding(&outlined(self.contract, variants), &outlined(self.earlier, earlier));
        for (variant, before) in variants.iter().zip(before) {
            let before = before.and_then(|before| earlier.get(before));
            before.into_iter().for_each(|before| self.ty(&variant.ty, &before.ty));
        }
    }
}

/// A variant of a union as it is compared with others.
#[derive(Debug, Clone)]
pub(super) struct Outlined {
    name: String,
    /// The place of the component that it refers to.
    component: Option<String>,
    tags: Vec<String>,
    outline: String,
}

pub(super) fn outlined(contract: &Contract, variants: &[UnionVariant]) -> Vec<Outlined> {
    let outlined = |variant: &UnionVariant| Outlined {
        name: variant.rust.clone(),
        component: match variant.ty {
            Type::Named(id) | Type::Boxed(id) if is_named(contract.types.get(id)) => {
                Some(contract.types.get(id).pointer().to_owned())
            }
            _ => None,
        },
        tags: variant.tags.clone(),
        outline: outline(contract, &variant.ty, 4),
    };
    variants.iter().map(outlined).collect()
}

/// For each variant the position of the corresponding earlier one: the one with the same component,
/// else with the same tags, else with the same outline, else with the same name.
pub(super) fn corresponding(variants: &[Outlined], earlier: &[Outlined]) -> Vec<Option<usize>> {
    let mut found = vec![None; variants.len()];
    let mut free: BTreeSet<usize> = (0..earlier.len()).collect();
    let rules: [fn(&Outlined, &Outlined) -> bool; 4] = [
        |one, other| one.component.is_some() && one.component == other.component,
        |one, other| !one.tags.is_empty() && one.tags == other.tags,
        |one, other| one.tags.is_empty() && one.outline == other.outline,
        |one, other| one.name == other.name,
    ];
    for is_same in rules {
        for (variant, found) in variants.iter().zip(&mut found).filter(|(_, found)| found.is_none())
        {
            *found = free
                .iter()
                .copied()
                .find(|at| earlier.get(*at).is_some_and(|before| is_same(variant, before)));
            if let Some(at) = found {
                free.remove(at);
            }
        }
    }
    found
}

/// Describes the content of a type without names of types: its properties, values or items.
fn outline(contract: &Contract, ty: &Type, depth: usize) -> String {
    let Some(depth) = depth.checked_sub(1) else { return String::new() };
    match ty {
        Type::Named(id) | Type::Boxed(id) => {
            match &contract.types.get(contract.types.original(*id)).shape {
                Shape::Object(object) => {
                    let members = object.members.iter().map(|member| member.name.wire.as_str());
                    let mut names: Vec<&str> =
                        members.chain(object.pins.iter().map(|pin| pin.wire.as_str())).collect();
                    names.sort_unstable();
                    format!("object {}", names.join(" "))
                }
                Shape::Enum(values) => {
                    let mut values: Vec<String> =
                        values.variants.iter().map(|variant| variant.value.to_json()).collect();
                    values.sort_unstable();
                    format!("enum {}", values.join(" "))
                }
                Shape::Tagged(union) => format!("union by {}", union.tag),
                Shape::Untagged(union) => {
                    let variants =
                        union.variants.iter().map(|variant| outline(contract, &variant.ty, depth));
                    format!("union {}", variants.collect::<Vec<_>>().join(" | "))
                }
                Shape::Newtype(inner) | Shape::Alias(inner) => outline(contract, inner, depth),
            }
        }
        Type::Nullable(inner) => outline(contract, inner, depth),
        Type::Array(array) => format!("array of {}", outline(contract, &array.items, depth)),
        Type::Map(map) => format!("map of {}", outline(contract, &map.values, depth)),
        Type::Json => "any".to_owned(),
        Type::Null => "null".to_owned(),
        Type::Boolean => "boolean".to_owned(),
        Type::Integer(_) => "integer".to_owned(),
        Type::Number(_) => "number".to_owned(),
        Type::Text(text) => format!("string {:?}", text.format),
        Type::Literal(value) => value.to_json(),
        Type::Tuple(_) => "tuple".to_owned(),
        Type::Cursor(_) => "cursor".to_owned(),
    }
}
