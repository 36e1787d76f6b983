//! Replaces references with their targets, where `components` has no section for those.
//!
//! References can form a cycle, or double the output with each link of a chain. Such a reference
//! stays one. Unless it points to a value around it, its target is copied to a list at the root:
//!
//! ```json
//! { "info": { "contact": { "$ref": "#/x-referenced/0" } }, "x-referenced": [{ "name": "Ada" }] }
//! ```

use std::collections::{HashMap, HashSet};

use counterpart_document::load::place::{Kind, Place};
use counterpart_document::load::{Node, Workspace};
use counterpart_document::resolve::{Position, Resolved};
use counterpart_model::Literal;

use super::Bundle;
use crate::expand::json::{entry, string};
use crate::files::fragment;

/// The bytes that can be inlined in addition to twice the contract's own size.
const EXTRA_BUDGET: usize = 16 << 20;

/// Roughly the bytes that a copied value takes, apart from its text.
const VALUE_SIZE: usize = 64;

/// The depth in the output up to which references are inlined. It limits the recursion.
const MAX_DEPTH: usize = 128;

pub(super) struct Inlining<'a> {
    /// The targets that are being copied, outermost first.
    open: Vec<Node<'a>>,
    /// The bytes that can still be inlined.
    budget: usize,
    /// The name of the list at the root.
    list_name: String,
    /// The targets in that list.
    listed: Vec<(Node<'a>, Place)>,
    indices: HashMap<(Node<'a>, Place), usize>,
}

impl<'a> Inlining<'a> {
    pub(super) fn new(workspace: &'a Workspace) -> Self {
        let own_size: usize = workspace.documents().map(|document| size(document.root(), 0)).sum();
        let mut list_name = "x-referenced".to_owned();
        while workspace.root().get(&list_name).is_some() {
            list_name.push('_');
        }
        Self {
            open: Vec::new(),
            budget: own_size.saturating_mul(2).saturating_add(EXTRA_BUDGET),
            list_name,
            listed: Vec::new(),
            indices: HashMap::new(),
        }
    }

    /// Takes a value's size from the budget, if it's copied as part of a target.
    pub(super) fn charge(&mut self, node: Node<'a>, depth: usize) {
        if !self.open.is_empty() {
            self.budget = self.budget.saturating_sub(size(node, depth));
        }
    }

    /// Returns the reference to a target in the list, and adds the target if it's new.
    fn list(&mut self, target: Node<'a>, place: Place) -> String {
        let index = self.indices.entry((target, place)).or_insert_with(|| {
            self.listed.push((target, place));
            self.listed.len() - 1
        });
        format!("#/{}/{index}", self.list_name)
    }

    /// Writes the list, given the results of [`Bundle::copy_listed`].
    pub(super) fn write_list(&self, copies: Vec<Literal>, document: &mut Literal) {
        if !copies.is_empty()
            && let Some(list) = entry(document, &self.list_name)
        {
            *list = Literal::Array(copies);
        }
    }
}

impl<'a> Bundle<'a> {
    /// Copies the target of a reference, or keeps the reference if it can't be inlined. Returns
    /// `None` if `holder` isn't a reference, or is a broken one.
    pub(super) fn inline(&mut self, holder: Node<'a>, place: Place) -> Option<Literal> {
        let is_path_item = place == Place::One(Kind::PathItem);
        let position = if is_path_item { Position::PathItem } else { Position::Object };
        holder.get_str("$ref")?;
        let resolved = self.resolver.follow(holder, position, &mut self.said)?;
        let target = resolved.direct_target();

        if let Some(address) = self.kept_address(holder, target, place) {
            let mut copy = self.merged_members([holder].into_iter(), place);
            *entry(&mut copy, "$ref")? = string(address);
            return Some(copy);
        }

        self.inlining.open.push(target);
        for part in resolved.through.iter().skip(1).chain([&resolved.node]) {
            self.inlining.charge(*part, self.depth);
        }
        let copy = self.copy_target(&resolved, place);
        self.inlining.open.pop();
        Some(copy)
    }

    /// Copies the target with this index in the list, if there is one.
    pub(super) fn copy_listed(&mut self, index: usize) -> Option<Literal> {
        let (target, place) = *self.inlining.listed.get(index)?;
        self.inlining.open.push(target);
        let copy = self.copy(target, place);
        self.inlining.open.pop();
        Some(copy)
    }

    /// Returns what a reference has to point to, if it can't be inlined.
    fn kept_address(&mut self, holder: Node<'a>, target: Node<'a>, place: Place) -> Option<String> {
        // Other parts of the root document may be left out, but not those around the reference.
        let Inlining { open, budget, .. } = &self.inlining;
        let is_in_place = open.is_empty() && holder.source() == self.root.source();
        let mut around = holder.ancestors().skip(1);
        if is_in_place && around.any(|outer| outer == target) {
            return Some(format!("#{}", fragment(&target.pointer())));
        }

        let is_kept = open.contains(&target) || *budget == 0 || self.depth > MAX_DEPTH;
        is_kept.then(|| self.inlining.list(target, place))
    }

    /// Only a path item can have other properties next to `$ref`.
    fn copy_target(&mut self, resolved: &Resolved<'a>, place: Place) -> Literal {
        if place == Place::One(Kind::PathItem) {
            self.merged_members(resolved.siblings().chain([resolved.node]), place)
        } else {
            self.copy(resolved.node, place)
        }
    }

    /// Copies the properties of some objects into one, without `$ref`. The first of each name wins.
    pub(super) fn merged_members(
        &mut self,
        parts: impl Iterator<Item = Node<'a>>,
        place: Place,
    ) -> Literal {
        let mut seen = HashSet::from(["$ref", "x-counterpart"]);
        let members = parts.flat_map(Node::members).filter(|member| seen.insert(member.name));
        let copies = members.map(|member| {
            (member.name.to_owned(), self.copy(member.value, place.member(member.name)))
        });
        Literal::Object(copies.collect())
    }
}

/// Estimates the bytes that a copy of a value takes, including its indentation.
fn size(node: Node<'_>, depth: usize) -> usize {
    let texts = [node.key(), node.scalar_text()].into_iter().flatten();
    let children = node.children();
    let inner = texts.map(str::len).chain(children.map(|child| size(child, depth + 1)));
    VALUE_SIZE + 2 * depth + inner.sum::<usize>()
}
