//! Names of XML elements and attributes.

use super::{Walk, Why};
use crate::lower::overlay;
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_document::load::Node;
use counterpart_document::resolve::Position;
use counterpart_model::XmlName;

/// The supported properties of an `xml` object, and `nodeType`, which has its own diagnostic.
const READ: &[&str] = &["name", "namespace", "prefix", "attribute", "wrapped", "nodeType"];

impl<'a> Walk<'_, 'a> {
    /// The `xml` object of a schema. The one closest to the schema takes precedence.
    pub(super) fn xml(&mut self, schema: Node<'a>) -> Option<Node<'a>> {
        let conjuncts = self.lowering.conjuncts(schema);
        let all: Vec<Node<'a>> =
            conjuncts.into_iter().filter_map(|conjunct| conjunct.get("xml")).collect();
        let whole = |xml: &&Node<'a>| {
            let prefixed = xml.get("prefix").is_none() || xml.get("namespace").is_some();
            prefixed && xml.members().all(|member| READ.contains(&member.name))
        };
        self.read.extend(all.iter().filter(whole).map(|xml| xml.identity()));
        for node_type in all.iter().filter_map(|xml| xml.get("nodeType")) {
            self.report_node_type(schema, node_type);
        }
        all.first().copied()
    }

    /// Reports OpenAPI 3.2's `nodeType`, with the earlier keyword that means the same, if any.
    fn report_node_type(&mut self, schema: Node<'a>, node_type: Node<'a>) {
        let is_array = self.lowering.type_besides_null(schema) == Some("array");
        let workspace = self.lowering.resolver.workspace();
        let replace = |flag: &str| {
            let actions = overlay::replace(workspace, node_type, &format!("{{ {flag}: true }}"));
            (format!("write `{flag}: true` instead"), actions)
        };
        let (advice, actions) = match (node_type.as_str(), is_array) {
            (Some("attribute"), _) => replace("attribute"),
            (Some("element"), true) => replace("wrapped"),
            (Some("element"), false) | (Some("none"), true) => {
                let removal = overlay::target(workspace, node_type).map(|at| at.remove());
                ("remove it, since that's the default".to_owned(), Vec::from_iter(removal))
            }
            _ => ("remove the body's `schema` to handle the XML as bytes".to_owned(), Vec::new()),
        };

        let message = "`nodeType` from OpenAPI 3.2 is not supported";
        let found = Diagnostic::unsupported(codes::lower::UNSUPPORTED_KEYWORD, message)
            .at(node_type.place(), "ignored")
            .help_with_actions(&advice, &actions);
        if self.lowering.diagnostics.iter().all(|known| *known != found) {
            self.lowering.diagnostics.push(found);
        }
    }

    /// The name of an element: from the `xml` object, or else the given one.
    pub(super) fn name(&mut self, schema: Node<'a>, otherwise: &str) -> Result<XmlName, Why> {
        let xml = self.xml(schema);
        let text = |member: &str| xml.and_then(|xml| xml.get(member)).and_then(Node::as_str);
        let local = text("name").unwrap_or(otherwise);
        let prefix = text("prefix").unwrap_or_default();
        if !is_name(local)
            || !(prefix.is_empty() || is_name(prefix))
            || prefix.to_ascii_lowercase().starts_with("xml")
        {
            return Err(format!("`{local}` is not a valid element name"));
        }
        // A prefix without a namespace is not valid XML.
        let namespace = text("namespace").filter(|namespace| !namespace.is_empty());
        let namespace = namespace.map(|namespace| (namespace.to_owned(), prefix.to_owned()));
        Ok(XmlName { local: local.to_owned(), namespace })
    }

    /// The name of the root element: from the `xml` object, or else of the component.
    pub(super) fn root_name(&mut self, schema: Node<'a>) -> Result<Option<XmlName>, Why> {
        let named = self.xml(schema).is_some_and(|xml| xml.get("name").is_some());
        match self.component(schema) {
            Some(component) => self.name(schema, component).map(Some),
            None if named => self.name(schema, "").map(Some),
            None => Ok(None),
        }
    }

    /// The name of the element for an item: from the `xml` object, or else of the list.
    pub(super) fn item_name(&mut self, items: Node<'a>, list: &XmlName) -> Result<XmlName, Why> {
        // A list at the root has no property that could name its items.
        let component = if self.depth == 1 { self.component(items) } else { None };
        self.name(items, component.unwrap_or(&list.local))
    }

    fn component(&mut self, schema: Node<'a>) -> Option<&'a str> {
        let resolved = self.lowering.resolver.follow(
            schema,
            Position::Schema,
            &mut self.lowering.diagnostics,
        )?;
        let target = resolved.direct_target();
        let merged = self.lowering.schemas.merged_name(target).filter(|_| resolved.is_reference());
        merged.or_else(|| component_name(target))
    }
}

/// Returns the key of a schema in `components`.
fn component_name(schema: Node<'_>) -> Option<&str> {
    let list = schema.parent()?;
    let is_component = list.key() == Some("schemas") && list.parent()?.key() == Some("components");
    schema.key().filter(|_| is_component)
}

/// Returns whether a text is a valid name without a prefix.
fn is_name(text: &str) -> bool {
    let starts = |c: char| c == '_' || c.is_alphabetic();
    let continues = |c: char| starts(c) || c.is_numeric() || matches!(c, '-' | '.');
    text.chars().next().is_some_and(starts) && text.chars().all(continues)
}
