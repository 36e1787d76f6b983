//! Copies the files of a contract into a single document, without `x-counterpart`.

mod inline;

use self::inline::Inlining;
use super::json::{self, entry, object, string};
use crate::Lowered;
use crate::files::{Entries, Family, FamilyMember, fragment};
use crate::lower::schema::literal;
use counterpart_diagnostic::Diagnostics;
use counterpart_document::load::place::{Kind, Place};
use counterpart_document::load::{Identity, Node};
use counterpart_document::resolve::{Position, Resolver};
use counterpart_model::Literal;
use std::collections::{BTreeSet, HashMap, HashSet, VecDeque};
use std::rc::Rc;

/// For each discriminator, pairs of a value and the reference that its `mapping` must have.
pub(super) type Mappings = HashMap<Identity, Vec<(String, String)>>;

pub(super) struct Bundle<'a> {
    resolver: &'a Resolver<'a>,
    root: Node<'a>,
    /// The components that are replaced with their targets. `None` unless files are merged.
    entries: Option<Entries<'a>>,
    /// Schemas that are copied even if nothing refers to them, such as a parent's children.
    variants: Vec<Node<'a>>,
    mappings: Mappings,
    /// The document without its excluded operations. `None` unless there is an exclusion.
    draft: Option<Rc<Literal>>,
    /// New references to values that were copied from other files.
    taken: HashMap<Identity, String>,
    /// Values from other files that still have to be copied to `components`, with their new name.
    waiting: VecDeque<(Kind, String, Node<'a>)>,
    /// Used names in each section of `components`.
    names: HashMap<&'static str, BTreeSet<String>>,
    inlining: Inlining<'a>,
    /// The number of nested copies in progress.
    depth: usize,
    /// Ignored, since lowering has already reported all problems.
    said: Diagnostics,
}

impl<'a> Bundle<'a> {
    pub(super) fn new(resolver: &'a Resolver<'a>) -> Self {
        Self {
            resolver,
            root: resolver.workspace().root(),
            entries: None,
            variants: Vec::new(),
            mappings: Mappings::new(),
            draft: None,
            taken: HashMap::new(),
            waiting: VecDeque::new(),
            names: HashMap::new(),
            inlining: Inlining::new(resolver.workspace()),
            depth: 0,
            said: Diagnostics::default(),
        }
    }

    /// Puts each target under its entry, if the document was lowered that way.
    pub(super) fn with_entries(mut self, lowered: &Lowered<'a>) -> Self {
        if lowered.is_merged {
            let mut entries = Entries::new(self.resolver.workspace());
            for section in self.root.members_of("components") {
                let place = Place::Components.member(section.name);
                if matches!(place, Place::All(kind) if kind.section().is_some()) {
                    entries.add(self.resolver, section.value.members().map(|entry| entry.value));
                }
            }
            self.entries = Some(entries);
            let members = lowered.families.iter().flat_map(|family| &family.members);
            self.variants = members.map(|member| member.schema).collect();
        }
        self
    }

    pub(super) fn with_mappings(self, mappings: Mappings) -> Self {
        Self { mappings, ..self }
    }

    /// Copies a target that `draft` lacks to `components`, as if it were in another file.
    pub(super) fn with_draft(self, draft: Option<Rc<Literal>>) -> Self {
        Self { draft, ..self }
    }

    /// Finds the discriminator values whose schemas this finished bundle has renamed. If several
    /// families have a discriminator, the first one to use a value or a schema decides.
    pub(super) fn mappings(&mut self, families: &[Family<'a>]) -> Mappings {
        let mut mappings = Mappings::new();
        let mut values = HashSet::new();
        let mut addresses = HashMap::new();
        for (index, Family { discriminator, members, .. }) in families.iter().enumerate() {
            let key = discriminator.identity();
            for FamilyMember { value, schema, name, .. } in members {
                let is_in_root =
                    [discriminator, schema].iter().all(|node| node.source() == self.root.source());
                if !values.insert((key, value)) || is_in_root {
                    continue;
                }
                let Some(address) = self.copied_to(*schema) else { continue };
                let keeps_name = address.strip_prefix("#/components/schemas/") == *name;
                let is_first = *addresses.entry((key, address.clone())).or_insert(index) == index;
                if is_first && !keeps_name {
                    mappings.entry(key).or_default().push((value.clone(), address));
                }
            }
        }
        mappings
    }

    /// Returns the reference that the bundle uses for a schema, unless it lacks the schema.
    fn copied_to(&mut self, schema: Node<'a>) -> Option<String> {
        if self.entries.is_some() {
            return self.known_address(schema);
        }
        let target = self.resolver.follow(schema, Position::Schema, &mut self.said)?.node;
        self.known_address(target)
    }

    /// Copies the root document.
    pub(super) fn document(&mut self) -> Literal {
        self.copy(self.root, Place::Root)
    }

    /// Copies all values from other files that the document refers to.
    pub(super) fn finish(&mut self, document: &mut Literal) {
        for variant in std::mem::take(&mut self.variants) {
            self.address(variant, Kind::Schema);
        }
        // Each copy can refer to more values of either sort.
        let mut listed = Vec::new();
        loop {
            while let Some((kind, name, node)) = self.waiting.pop_front() {
                let copy = self.copy(node, Place::One(kind));
                add(document, kind.section().unwrap_or_default(), &name, copy);
            }
            let Some(copy) = self.copy_listed(listed.len()) else { break };
            listed.push(copy);
        }
        self.inlining.write_list(listed, document);
    }

    /// Returns an unused name for a component, which is `wanted` or begins with it.
    pub(super) fn free(&mut self, section: &'static str, wanted: &str) -> String {
        let root = self.root;
        let names = self.names.entry(section).or_insert_with(|| {
            let known = root.get("components").and_then(|components| components.get(section));
            known.into_iter().flat_map(Node::members).map(|member| member.name.to_owned()).collect()
        });
        let mut name = wanted.to_owned();
        let mut number = 2;
        while name.is_empty() || !names.insert(name.clone()) {
            name = format!("{wanted}{number}");
            number += 1;
        }
        name
    }

    /// Copies a value, and adapts its references to the new document.
    pub(super) fn copy(&mut self, node: Node<'a>, place: Place) -> Literal {
        self.depth += 1;
        let copy = self.copy_value(node, place);
        self.depth -= 1;
        copy
    }

    fn copy_value(&mut self, node: Node<'a>, place: Place) -> Literal {
        if node.is_array() {
            return Literal::Array(
                node.items().map(|item| self.copy(item, place.item())).collect(),
            );
        }
        if !node.is_object() {
            return literal(node);
        }
        if let Some(copy) = self.merged_entry(node, place) {
            return copy;
        }
        match place {
            Place::Data => return literal(node),
            Place::One(Kind::PathItem) => return self.path_item(node),
            Place::One(Kind::Discriminator) => return self.discriminator(node),
            Place::One(kind) if kind.section().is_some() => {}
            place => {
                if let Some(copy) = self.inline(node, place) {
                    return copy;
                }
            }
        }
        let mut members = Vec::new();
        for member in node.members().filter(|member| member.name != "x-counterpart") {
            let value = match place {
                Place::One(kind) if member.name == "$ref" => {
                    self.reference(node, member.value, kind)
                }
                _ => self.copy(member.value, place.member(member.name)),
            };
            members.push((member.name.to_owned(), value));
        }
        Literal::Object(members)
    }

    /// Copies the target of a root entry that stands for it. The entry's own description wins.
    fn merged_entry(&mut self, entry: Node<'a>, place: Place) -> Option<Literal> {
        let target = self.entries.as_ref()?.target(entry);
        if target == entry || entry.source() != self.root.source() {
            return None;
        }
        self.inlining.charge(target, self.depth);
        let mut copy = self.copy(target, place);
        for member in entry.members().filter(|member| member.name != "$ref") {
            if let Some(value) = json::entry(&mut copy, member.name) {
                *value = literal(member.value);
            }
        }
        Some(copy)
    }

    fn reference(&mut self, holder: Node<'a>, written: Node<'a>, kind: Kind) -> Literal {
        let own = holder.source() == self.root.source();
        let is_internal = own && written.as_str().is_some_and(|text| text.starts_with('#'));
        if is_internal && self.draft.is_none() {
            return literal(written);
        }
        let position = if kind == Kind::Schema { Position::Schema } else { Position::Object };
        let Some(resolved) = self.resolver.follow(holder, position, &mut self.said) else {
            return literal(written);
        };
        if is_internal && !self.is_excluded(resolved.direct_target()) {
            return literal(written);
        }
        // An alias has a name of its own, which can be a discriminator value.
        let keeps_aliases = is_internal || (self.entries.is_some() && kind == Kind::Schema);
        let target = if keeps_aliases { resolved.direct_target() } else { resolved.node };
        string(self.address(target, kind))
    }

    /// Returns true for a value in the root document that an exclusion removes with its operation.
    fn is_excluded(&self, value: Node<'a>) -> bool {
        value.source() == self.root.source()
            && self.draft.as_ref().is_some_and(|draft| json::at(draft, &value.pointer()).is_none())
    }

    /// Returns the reference to a value that already has a place in the new document.
    fn known_address(&self, target: Node<'a>) -> Option<String> {
        let pointer = if self.is_excluded(target) {
            None
        } else if target.source() == self.root.source() {
            Some(target.pointer())
        } else {
            self.entries.as_ref().and_then(|entries| entries.pointer(entries.target(target)))
        };
        let in_root = pointer.map(|pointer| format!("#{}", fragment(&pointer)));
        in_root.or_else(|| self.taken.get(&target.identity()).cloned())
    }

    /// The reference to a value in the new document.
    fn address(&mut self, target: Node<'a>, kind: Kind) -> String {
        if let Some(known) = self.known_address(target) {
            return known;
        }
        let section = kind.section().unwrap_or("schemas");
        let name = self.free_name(section, target);
        let address = format!("#/components/{section}/{name}");
        self.taken.insert(target.identity(), address.clone());
        self.waiting.push_back((kind, name, target));
        address
    }

    /// Derives a name for a component from its original name or file.
    fn free_name(&mut self, section: &'static str, node: Node<'a>) -> String {
        let stem = self.resolver.workspace().path(node.source()).and_then(|path| path.file_stem());
        let written = node.key().map(str::to_owned);
        let wanted = written
            .or_else(|| stem.map(|stem| stem.to_string_lossy().into_owned()))
            .unwrap_or_default();
        let plain =
            |character: char| character.is_ascii_alphanumeric() || "._-".contains(character);
        let wanted: String = wanted
            .chars()
            .map(|character| if plain(character) { character } else { '_' })
            .collect();
        self.free(section, &wanted)
    }

    /// Inlines references to path items, since `components` of OpenAPI 3.0 cannot contain them.
    fn path_item(&mut self, node: Node<'a>) -> Literal {
        let place = Place::One(Kind::PathItem);
        if node.get("$ref").is_some_and(|reference| !reference.is_object()) {
            return self.inline(node, place).unwrap_or_else(|| literal(node));
        }
        self.merged_members([node].into_iter(), place)
    }

    /// Copies a discriminator, whose `mapping` also contains references.
    fn discriminator(&mut self, node: Node<'a>) -> Literal {
        let mut members = Vec::new();
        for member in node.members() {
            let value = if member.name == "mapping" {
                self.mapping(member.value)
            } else {
                literal(member.value)
            };
            members.push((member.name.to_owned(), value));
        }

        let mut copy = Literal::Object(members);
        for (value, address) in self.mappings.get(&node.identity()).into_iter().flatten() {
            if let Some(target) = entry(&mut copy, "mapping").and_then(|all| entry(all, value)) {
                *target = string(address.clone());
            }
        }
        copy
    }

    fn mapping(&mut self, node: Node<'a>) -> Literal {
        let mut members = Vec::new();
        for member in node.members() {
            let text = member.value.as_str().unwrap_or_default();
            let own = node.source() == self.root.source();
            let holds_here = own && (text.starts_with('#') || !text.contains(['/', '#', '.']));
            let target = self.resolver.resolve_mapping(member.value, &mut self.said);
            let value = match target.filter(|target| !holds_here || self.is_excluded(*target)) {
                Some(target) => string(self.address(target, Kind::Schema)),
                None => literal(member.value),
            };
            members.push((member.name.to_owned(), value));
        }
        Literal::Object(members)
    }
}

pub(super) fn add(document: &mut Literal, section: &str, name: &str, component: Literal) {
    let components = entry(document, "components");
    let section = components.and_then(|components| entry(components, section));
    if let Some(place) = section.and_then(|section| entry(section, name)) {
        *place = component;
    }
}

pub(super) fn to_component(section: &str, name: &str) -> Literal {
    object([("$ref", string(format!("#/components/{section}/{name}")))])
}
