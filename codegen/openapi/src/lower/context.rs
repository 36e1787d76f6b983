//! The common state of lowering, and functions that read values of a document.

use super::Options;
use super::operation::Site;
use super::problem::Problems;
use super::schema::Schemas;
use super::security::Schemes;
use super::skipped::Skipped;
use super::x_counterpart::Notation;
use counterpart_diagnostic::nearest_name;
use counterpart_diagnostic::{Diagnostic, Diagnostics, LossKind, codes};
use counterpart_document::load::Node;
use counterpart_document::resolve::{Position, Resolved, Resolver};
use counterpart_model::Docs;

pub(super) use super::schema::{docs, origin};

const EXAMPLE: &[&str] =
    &["summary", "description", "value", "dataValue", "serializedValue", "externalValue", "$ref"];

/// A message such as "`parameters` expects an array".
pub(super) fn expectation(node: Node<'_>, wanted: &str) -> String {
    match (node.key(), node.parent().and_then(Node::key)) {
        (Some(name), _) => format!("`{name}` expects {wanted}"),
        (None, Some(list)) => format!("expected {wanted} in `{list}`"),
        (None, None) => format!("expected {wanted}"),
    }
}

/// Returned after a diagnostic was added, to skip the operation or another part of the document.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Reported;

pub(super) struct Lowering<'a> {
    pub(super) resolver: &'a Resolver<'a>,
    /// For parts outside the selection. A resolver reports a broken reference only once, so they
    /// must not use up the report that a selected operation needs.
    pub(super) silent: Resolver<'a>,
    pub(super) root: Node<'a>,
    pub(super) schemas: Schemas<'a>,
    pub(super) diagnostics: Diagnostics,
    pub(super) skipped: Skipped<'a>,
    /// `x-counterpart` at the root of the document.
    pub(super) notation: Notation<'a>,
    pub(super) problems: Problems,
    pub(super) schemes: Schemes,
    pub(super) options: Options,
    /// The broken path items that were passed over because the selection seems to be of names.
    passed_over: Vec<Node<'a>>,
    /// True once a name in the selection has turned out to be a pattern.
    selects_by_pattern: bool,
}

impl<'a> Lowering<'a> {
    pub(super) fn new(resolver: &'a Resolver<'a>, options: Options) -> Self {
        Self {
            resolver,
            silent: Resolver::new(resolver.workspace(), resolver.version()),
            root: resolver.workspace().root(),
            schemas: Schemas::with_options(resolver, &options),
            diagnostics: Diagnostics::default(),
            skipped: Skipped::default(),
            notation: Notation::default(),
            problems: Problems::default(),
            schemes: Schemes::default(),
            options,
            passed_over: Vec::new(),
            selects_by_pattern: false,
        }
    }

    /// Returns true if the user has written Swagger 2.0, so that advice has to be in its syntax.
    pub(super) fn is_swagger(&self) -> bool {
        self.resolver.workspace().is_converted()
    }

    pub(super) fn follow(&mut self, node: Node<'a>) -> Option<Resolved<'a>> {
        let resolved = self.resolver.follow(node, Position::Object, &mut self.diagnostics);
        if resolved.is_none() {
            self.skipped.causes.extend(self.resolver.broken_link(node).map(Node::span));
        }
        resolved
    }

    /// Follows references in a part that a selection may omit. With a selection, a broken one is
    /// only reported if the part is lowered later.
    pub(super) fn survey(&mut self, node: Node<'a>, position: Position) -> Option<Resolved<'a>> {
        if self.options.selection.is_empty() {
            return self.resolver.follow(node, position, &mut self.diagnostics);
        }
        self.silent.follow_silently(node, position)
    }

    /// Returns true if a path item is a broken reference that the selection does not need.
    ///
    /// That is only certain for a selection by names, since a name that is not found is an error of
    /// its own. With tags or patterns, the unreadable operations might match.
    pub(super) fn is_unused_and_broken(&mut self, item: Node<'a>) -> bool {
        let selection = &self.options.selection;
        let has_only_names =
            selection.tags.is_empty() && !selection.is_empty() && !self.selects_by_pattern;
        let is_unused = has_only_names && self.survey(item, Position::PathItem).is_none();
        self.passed_over.extend(is_unused.then_some(item));
        is_unused
    }

    /// Replaces the selection's patterns with names. If it had any, the broken path items are
    /// reported after all. That can't be known earlier, since an operation's name can contain `*`.
    pub(super) fn expand_selection(&mut self, operations: &[Site<'a>], webhooks: &[Site<'a>]) {
        let expanded = self.options.selection.expanded(operations, webhooks);
        self.selects_by_pattern = expanded != self.options.selection;
        self.options.selection = expanded;
        if self.selects_by_pattern {
            for item in std::mem::take(&mut self.passed_over) {
                self.resolver.follow(item, Position::PathItem, &mut self.diagnostics);
            }
        }
    }

    /// Follows references to an object. Reports any other value.
    pub(super) fn object(&mut self, node: Node<'a>) -> Option<Node<'a>> {
        let target = self.follow(node)?.node;
        if !target.is_object() {
            self.skipped.causes.push(target.span());
        }
        self.expect(target, target.is_object(), "an object").then_some(target)
    }

    /// Reads an optional string.
    pub(super) fn text(&mut self, node: Node<'a>, member: &str) -> Option<&'a str> {
        let value = node.get(member)?;
        let text = value.scalar_text();
        self.expect(value, text.is_some(), "a string");
        text
    }

    /// Reads a required string.
    pub(super) fn required_text(
        &mut self,
        node: Node<'a>,
        member: &str,
    ) -> Result<&'a str, Reported> {
        if node.get(member).is_none() {
            self.missing(node, member);
        }
        self.text(node, member).ok_or(Reported)
    }

    pub(super) fn missing(&mut self, node: Node<'a>, member: &str) {
        self.report(
            Diagnostic::skipped(
                codes::operation::MISSING_MEMBER,
                format!("missing property `{member}`"),
            )
            .at(node.place(), "required here")
            .help(format!("add `{member}`")),
        );
    }

    pub(super) fn flag(&mut self, node: Node<'a>, member: &str, otherwise: bool) -> bool {
        let Some(value) = node.get(member) else { return otherwise };
        let truth = value.as_bool();
        self.expect(value, truth.is_some(), "`true` or `false`");
        truth.unwrap_or(otherwise)
    }

    /// Reads an array. Empty if it is missing.
    pub(super) fn list(&mut self, node: Node<'a>, member: &str) -> Vec<Node<'a>> {
        let Some(value) = node.get(member) else { return Vec::new() };
        self.expect(value, value.is_array(), "an array");
        value.items().collect()
    }

    /// Reads an object. Empty if it is missing.
    pub(super) fn map(&mut self, node: Node<'a>, member: &str) -> Vec<(&'a str, Node<'a>)> {
        let Some(value) = node.get(member) else { return Vec::new() };
        self.expect(value, value.is_object(), "an object");
        value.members().map(|member| (member.name, member.value)).collect()
    }

    /// Reports a value of the wrong type unless `holds`, which it returns.
    fn expect(&mut self, node: Node<'a>, holds: bool, wanted: &str) -> bool {
        if !holds {
            let message = format!("{}, found {}", expectation(node, wanted), node.described());
            let mut warning = Diagnostic::warning(codes::operation::WRONG_TYPE, message)
                .at(node.span(), "ignored");
            // PHP serializes an empty map as `[]`.
            if wanted == "an object" && node.is_array() && node.is_empty() {
                warning = warning.help("write `{}` for an empty object");
            }
            self.diagnostics.push(warning);
        }
        holds
    }

    /// Reports properties that OpenAPI does not define for this object.
    pub(super) fn known(&mut self, node: Node<'a>, what: &str, known: &[&str]) {
        let strange = node
            .members()
            .filter(|member| !member.name.starts_with("x-") && !known.contains(&member.name));
        for member in strange {
            let mut diagnostic = Diagnostic::unsupported(
                codes::operation::UNKNOWN_MEMBER,
                format!("`{}` is not a property of {what}", member.name),
            )
            .at(member.name_span, "ignored");
            let meant = nearest_name(member.name, known.iter().copied());
            if let Some(meant) = meant {
                diagnostic = diagnostic.help(format!("did you mean `{meant}`?"));
            }
            let diagnostic = diagnostic.unless_invisible(member.name);
            if meant == Some("requestBody") {
                self.report_loss(LossKind::Body, node, diagnostic);
            } else {
                self.diagnostics.push(diagnostic);
            }
        }
    }

    /// Reports properties that have no effect.
    pub(super) fn unused(&mut self, node: Node<'a>, members: &[&str], why: &str) {
        for member in members.iter().filter_map(|name| node.get(name)) {
            let message = format!("`{}` has no effect: {why}", member.key().unwrap_or_default());
            let diagnostic = Diagnostic::unsupported(codes::operation::UNUSED_MEMBER, message);
            self.diagnostics.push(diagnostic.at(member.place(), "ignored"));
        }
    }

    /// Checks the names of properties in `examples` and `externalDocs`.
    pub(super) fn known_aside(&mut self, node: Node<'a>) {
        for example in node.members_of("examples") {
            self.known(example.value, "an example", EXAMPLE);
        }
        if let Some(elsewhere) = node.get("externalDocs") {
            self.known(elsewhere, "external documentation", &["description", "url"]);
        }
    }

    /// Reports that generated code lacks something of the operation or schema around a value.
    pub(super) fn report_loss(&mut self, kind: LossKind, node: Node<'_>, diagnostic: Diagnostic) {
        self.diagnostics.push_loss(kind, self.resolver.workspace().name_of(node), diagnostic);
    }

    /// Reports why a part is skipped.
    pub(super) fn report(&mut self, diagnostic: Diagnostic) -> Reported {
        self.skipped.causes.extend(diagnostic.labels.first().map(|label| label.span));
        self.diagnostics.push(diagnostic);
        Reported
    }
}

/// The documentation of the first reference that has any, or of the target.
pub(super) fn resolved_docs(resolved: &Resolved<'_>) -> Docs {
    let mut docs = docs(resolved.node);
    for beside in resolved.through.iter().rev().map(|node| super::schema::docs(*node)) {
        docs = Docs {
            summary: beside.summary.or(docs.summary),
            description: beside.description.or(docs.description),
        };
    }
    docs
}
