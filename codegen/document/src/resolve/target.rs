//! Finding the target of a single reference.

use super::identifiers::{Identifiers, absolute, base, own_id};
use super::{Resolver, messages};
use crate::load::reference::{Base, Reference, has_scheme, percent_decode};
use crate::load::{Lookup, Node, Version};
use counterpart_core::formats::json_pointer;
use counterpart_diagnostic::nearest_name;
use counterpart_diagnostic::{Diagnostic, Diagnostics, Severity, SourceId, codes};
use std::path::Path;

impl<'w> Resolver<'w> {
    /// All identifiers, collected at the first use.
    pub(super) fn identifiers(&self) -> &Identifiers<'w> {
        self.identifiers.get_or_init(|| Identifiers::of(self.workspace, self.version))
    }

    pub(super) fn target(
        &self,
        node: Node<'w>,
        reference: Node<'w>,
        diagnostics: &mut Diagnostics,
    ) -> Option<Node<'w>> {
        if reference.key() == Some("$dynamicRef") {
            return self.dynamic_target(node, reference, diagnostics);
        }
        self.text_target(node, reference, diagnostics)
    }

    /// Finds the target of a string that is a reference.
    pub(super) fn text_target(
        &self,
        node: Node<'w>,
        reference: Node<'w>,
        diagnostics: &mut Diagnostics,
    ) -> Option<Node<'w>> {
        let Some(text) = reference.as_str() else {
            diagnostics.push(messages::not_a_string(reference));
            return None;
        };
        if let Some(known) = self.workspace.converted_target(reference) {
            let target = known.map_err(|missing| diagnostics.push(missing.clone())).ok()?;
            self.enter(target.source(), diagnostics);
            return Some(target);
        }
        let parsed = Reference::parse(text);
        let resource = self.resource(node, reference, parsed.base, diagnostics)?;
        self.within(resource, reference, parsed.fragment, diagnostics)
    }

    /// The document, or the schema with an `$id`, that the part before `#` names.
    fn resource(
        &self,
        node: Node<'w>,
        reference: Node<'w>,
        named: Base<'w>,
        diagnostics: &mut Diagnostics,
    ) -> Option<Node<'w>> {
        let (Base::File(text) | Base::Remote(text)) = named else {
            return Some(self.identifiers().resource(node));
        };
        let around = base(self.workspace, node);
        let uri = match self.version {
            Version::V3_0 => text.to_owned(),
            Version::V3_1 => absolute(&around, text),
        };
        if let Some(schema) = self.identifiers().schema(&uri) {
            return Some(schema);
        }
        if let Base::Remote(_) = named {
            diagnostics.push(messages::remote(reference, text));
            return None;
        }
        if self.version == Version::V3_1 && has_scheme(&around) {
            let holder = self.identifiers().resource(node);
            diagnostics.push(messages::unknown_identifier(
                reference,
                &uri,
                own_id(holder).unwrap_or(holder),
            ));
            return None;
        }
        self.file(node, reference, text, diagnostics)
    }

    fn file(
        &self,
        node: Node<'w>,
        reference: Node<'w>,
        file: &str,
        diagnostics: &mut Diagnostics,
    ) -> Option<Node<'w>> {
        match self.workspace.lookup(node.source(), file) {
            Some(Lookup::Document(document)) => {
                self.enter(document.source(), diagnostics);
                Some(document.root())
            }
            Some(Lookup::Broken(source, found)) => {
                if self.entered.borrow_mut().insert(source) {
                    for mut diagnostic in found.iter().cloned() {
                        if diagnostic.severity <= Severity::Skipped {
                            diagnostic = diagnostic.at(reference.span(), "referenced here");
                        }
                        diagnostics.push(diagnostic);
                    }
                }
                None
            }
            Some(Lookup::Failed(failure)) => {
                let mut diagnostic = failure.diagnostic(Some(reference.span()));
                if let Some(help) = meant_as_pointer(node, file) {
                    diagnostic = diagnostic.help(help);
                }
                diagnostics.push(diagnostic);
                None
            }
            None => {
                let path = Path::new(file).display();
                diagnostics.push(
                    Diagnostic::skipped(codes::load::FILE, format!("file `{path}` was not loaded"))
                        .at(reference.span(), "not a `$ref`")
                        .help("refer to the file with `$ref`"),
                );
                None
            }
        }
    }

    /// Reports the warnings of a file when the first reference leads to it. Loading has reported
    /// those of the root.
    fn enter(&self, source: SourceId, diagnostics: &mut Diagnostics) {
        if self.entered.borrow_mut().insert(source) && source != self.workspace.root().source() {
            diagnostics.extend(self.workspace.diagnostics(source).cloned().unwrap_or_default());
        }
    }

    /// Follows the part after `#`.
    fn within(
        &self,
        resource: Node<'w>,
        reference: Node<'w>,
        fragment: &str,
        diagnostics: &mut Diagnostics,
    ) -> Option<Node<'w>> {
        let Some(decoded) = percent_decode(fragment) else {
            let help =
                "follow `%` with two hexadecimal digits, or use `%25` for a literal `%`".to_owned();
            diagnostics.push(messages::bad_fragment(reference, fragment, Some(help)));
            return None;
        };
        if decoded.is_empty() {
            return Some(resource);
        }
        if !decoded.starts_with('/') {
            return self.anchor(resource, reference, &decoded, diagnostics);
        }
        let mut node = resource;
        for token in decoded.split('/').skip(1) {
            let name = json_pointer::unescape(token);
            let Some(next) = node.step(&name) else {
                diagnostics.push(self.dangling(reference, node, &name));
                return None;
            };
            node = next;
        }
        Some(node)
    }

    fn anchor(
        &self,
        resource: Node<'w>,
        reference: Node<'w>,
        name: &str,
        diagnostics: &mut Diagnostics,
    ) -> Option<Node<'w>> {
        let pointer = format!("/{name}");
        let slash = resource.at(&pointer).is_some();
        if self.version == Version::V3_0 || slash {
            let help = slash.then(|| format!("did you mean `#{pointer}`?"));
            diagnostics.push(messages::bad_fragment(reference, name, help));
            return None;
        }
        let anchors = self.identifiers().anchors(name, resource);
        match anchors.as_slice() {
            [anchor] => anchor.parent(),
            [] => {
                let mut dangling = Diagnostic::skipped(
                    codes::resolve::DANGLING,
                    format!("no schema has the anchor `{name}`"),
                )
                .at(reference.span(), "not found");
                dangling.help = self.suggest(name, self.identifiers().names());
                diagnostics.push(dangling);
                None
            }
            several => {
                diagnostics.push(messages::ambiguous(reference, name, several));
                None
            }
        }
    }

    /// The diagnostic for a JSON pointer that cannot be followed beyond `reached`.
    fn dangling(&self, reference: Node<'w>, reached: Node<'w>, name: &str) -> Diagnostic {
        let text = reference.as_str().unwrap_or_default();
        let pointer = reached.pointer();
        let place =
            if pointer.is_empty() { "the document".to_owned() } else { format!("`{pointer}`") };
        let label = if reached.is_object() {
            format!("no `{name}` in {place}")
        } else if reached.is_array() {
            format!("no item `{name}` in {place}, which has {} items", reached.len())
        } else {
            format!("{place} is {}", reached.kind().noun())
        };
        let mut dangling = Diagnostic::skipped(
            codes::resolve::DANGLING,
            format!("reference target `{text}` does not exist"),
        )
        .at(reference.span(), label);
        if reached.get("$ref").is_some() {
            dangling = dangling
                .note(format!("{place} is itself a reference; refer to its target instead"));
        }
        dangling.help = self.suggest(name, reached.members().map(|member| member.name));
        dangling
    }

    /// Suggests a similar name, for a limited number of diagnostics.
    fn suggest<'n>(&self, name: &str, names: impl Iterator<Item = &'n str>) -> Option<String> {
        let left = self.suggestions.get().checked_sub(1)?;
        self.suggestions.set(left);
        let near = nearest_name(name, names)?;
        Some(format!("did you mean `{near}`?"))
    }
}

/// Recognises `components/schemas/Pet` and `Pet`, which are often written for
/// `#/components/schemas/Pet`.
fn meant_as_pointer(node: Node<'_>, file: &str) -> Option<String> {
    let root = node.document().root();
    let trimmed = file.trim_start_matches('/');
    let pointers = [format!("/{trimmed}"), format!("/components/schemas/{trimmed}")];
    let meant = pointers.into_iter().find(|pointer| root.at(pointer).is_some())?;
    Some(format!("did you mean `#{meant}`?"))
}
