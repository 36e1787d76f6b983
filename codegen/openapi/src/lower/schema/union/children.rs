//! Finds the schemas that extend a parent with `allOf`.

use super::super::SchemaReader;
use crate::files::{mapping_advice, reference_to};
use crate::lower::schema_file::listed_schemas;
use counterpart_diagnostic::{Diagnostic, codes::lower as codes};
use counterpart_document::load::Node;
use counterpart_document::resolve::{Position, Resolver};
use std::collections::{HashMap, HashSet};
use std::rc::Rc;

/// Maximum depth of inheritance.
const GENERATIONS: usize = 16;

/// For each schema, the named schemas that extend it directly.
#[derive(Debug, Default)]
pub(in crate::lower::schema) struct Subtypes<'a> {
    /// The children that become variants.
    of: HashMap<Node<'a>, Vec<Node<'a>>>,
    /// The children that are neither listed nor in their parent's file.
    unlisted: HashMap<Node<'a>, Vec<Node<'a>>>,
}

impl<'a> Subtypes<'a> {
    pub(super) fn has_child(&self, base: Node<'a>, child: Node<'a>) -> bool {
        self.of.get(&base).is_some_and(|children| children.contains(&child))
    }

    /// All schemas that extend a base, also indirectly.
    pub(super) fn descendants(&self, base: Node<'a>) -> Vec<Node<'a>> {
        let mut all: Vec<Node<'a>> = Vec::new();
        let mut generation = vec![base];
        for _ in 0..GENERATIONS {
            let mut next = Vec::new();
            for subtype in generation.iter().filter_map(|base| self.of.get(base)).flatten() {
                if *subtype != base && !all.contains(subtype) {
                    all.push(*subtype);
                    if subtype.get("discriminator").is_none() {
                        next.push(*subtype);
                    }
                }
            }
            generation = next;
        }
        all
    }
}

impl<'a> SchemaReader<'a> {
    pub(super) fn subtypes(&mut self) -> Rc<Subtypes<'a>> {
        if let Some(known) = &self.subtypes {
            return Rc::clone(known);
        }

        let listed = self.components.iter().chain(&self.shared);
        let listed: Vec<Node<'a>> = listed.map(|(_, schema)| self.merged(*schema)).collect();
        let mut subtypes = Subtypes::default();
        for child in &listed {
            for part in child.items_of("allOf") {
                if let Some(base) = self.target_of_reference(part) {
                    subtypes.of.entry(base).or_default().push(*child);
                }
            }
        }
        if self.merges_files {
            self.add_unlisted(&listed.into_iter().collect(), &mut subtypes);
        }

        let subtypes = Rc::new(subtypes);
        self.subtypes = Some(Rc::clone(&subtypes));
        subtypes
    }

    /// Adds the children in other files that no list has.
    fn add_unlisted(&self, listed: &HashSet<Node<'a>>, subtypes: &mut Subtypes<'a>) {
        // Most of these schemas may be unused, so their broken references aren't reported.
        let resolver = Resolver::new(self.resolver.workspace(), self.version);
        let parent = |part: Node<'a>| {
            let followed = resolver.follow_silently(part, Position::Schema)?;
            followed.is_reference().then(|| self.merged(followed.direct_target()))
        };

        for file in resolver.workspace().documents().skip(1) {
            let schemas = listed_schemas(file.root()).into_iter().map(|(_, schema)| schema);
            for child in schemas.chain([file.root()]).filter(|child| !listed.contains(child)) {
                let parts = child.items_of("allOf");
                for base in parts.filter_map(parent) {
                    let is_beside = base.source() == child.source();
                    let children =
                        if is_beside { &mut subtypes.of } else { &mut subtypes.unlisted };
                    children.entry(base).or_default().push(child);
                }
            }
        }
    }

    /// Reports the children of `base` that aren't among its `variants`. Files that nothing refers
    /// to aren't loaded, so an unlisted parent without any children is reported too.
    pub(super) fn report_unlisted_children(
        &mut self,
        base: Node<'a>,
        discriminator: Node<'a>,
        variants: &[Node<'a>],
    ) {
        if !self.merges_files {
            return;
        }

        let subtypes = self.subtypes();
        let heirs = variants.iter().filter(|variant| variant.get("discriminator").is_none());
        let children = heirs.chain([&base]).filter_map(|parent| subtypes.unlisted.get(parent));
        let descendants = subtypes.descendants(base);
        let mut missing = children.flatten().chain(&descendants);
        let name = self.name(base).unwrap_or_default();
        let (message, example) = match missing.find(|child| !variants.contains(child)) {
            Some(child) => {
                let value = self.name(*child).unwrap_or_default();
                let target = reference_to(self.resolver.workspace(), discriminator, *child);
                let message = format!("`{value}` extends `{name}`, but isn't one of its variants");
                (message, (value, target))
            }
            None if variants.is_empty()
                && base.source() != self.root.source()
                && self.entry(base).is_none() =>
            {
                let message = format!("`{name}` has a discriminator, but no known children");
                (message, ("Child", "Child.yaml".to_owned()))
            }
            None => return,
        };

        let help = if self.resolver.workspace().is_converted() {
            "list each child in the root document's `definitions`".to_owned()
        } else {
            format!("map each child; for example, {}", mapping_advice(discriminator, &[example]))
        };
        let warning = Diagnostic::warning(codes::UNLISTED_CHILD, message)
            .at(discriminator.place(), "a child's values are rejected, or lose properties");
        self.report.push_once(discriminator, warning.help(help));
    }
}
