//! Parameters, header fields and the content of media types.

use counterpart_model::{
    Content, Field, FileLength, HeaderField, Media, Parameter, ParameterStyle, Part as FormPart,
    PathTemplate, Place, Xml, XmlForm, XmlMember, XmlName, XmlOthers, XmlPlace,
};

use super::super::graph::{Node, NodeId, Part, Role};
use super::super::topic::Topic;
use super::keywords::range;
use super::operation::position_in_path;
use super::{Builder, schema};
use crate::constraints::Constraint;

impl<'c> Builder<'c, '_> {
    /// Adds a parameter to its operation.
    pub(super) fn parameter(
        &mut self,
        operation: &mut Node,
        parameter: &'c Parameter,
        path: &PathTemplate,
    ) {
        // The conversion of the text follows from the type.
        let Parameter {
            name,
            place,
            style,
            ty,
            presence,
            allow_reserved,
            allow_empty,
            origin,
            deprecated,
            kind: _,
            json_kind: _,
            // They are compared as a part of the path.
            segments: _,
            docs: _,
        } = parameter;
        let mut node = Node { role: Role::Parameter(*place, name.wire.clone()), ..Node::default() };
        self.locate(&mut node, origin.span);
        self.remark(&mut node, Topic::RustName, &name.rust);
        self.remark_state(&mut node, Topic::Deprecated, *deprecated);
        schema::presence(&mut node, presence);
        self.style(&mut node, style);
        node.state(Topic::AllowReserved, *allow_reserved);
        node.state(Topic::AllowEmpty, *allow_empty);
        self.schema(&mut node, ty);
        node.data.exploded = self.exploded(parameter);
        let words = format!("{} parameter", place.as_str());
        let key = match place {
            Place::Path => {
                node.quoted(Topic::Name, [&name.wire]);
                position_in_path(path, &name.wire)
                    .map_or_else(|| name.wire.clone(), |position| position.to_string())
            }
            Place::Header => name.wire.to_ascii_lowercase(),
            Place::Query | Place::Cookie => name.wire.clone(),
        };
        node.label = Some(format!("{words} `{}`", name.wire));
        operation.part(Part::Request(format!("{words} `{key}`")), self.graph.add(node));
    }

    pub(super) fn style(&mut self, node: &mut Node, style: &'c ParameterStyle) {
        if let ParameterStyle::Content(media) = style {
            self.media(node, std::slice::from_ref(&**media));
        } else {
            node.data.style = Some(style.clone());
            node.value(Topic::Style, Some(style_name(style)));
        }
    }

    /// Adds the header fields of a response or of a part of a form.
    pub(super) fn headers(&mut self, node: &mut Node, headers: &'c [HeaderField]) {
        for HeaderField { name, ty, explode, presence, docs: _, kind: _ } in headers {
            let label = Some(format!("header `{}`", name.wire));
            let mut header = Node { role: Role::Header, label, ..Node::default() };
            self.remark(&mut header, Topic::RustName, &name.rust);
            schema::presence(&mut header, presence);
            header.value(Topic::Style, explode.then_some("simple, exploded"));
            self.schema(&mut header, ty);
            node.part(header_part(&name.wire), self.graph.add(header));
        }
    }

    /// Adds the media types of a request body, response or error.
    pub(super) fn media(&mut self, node: &mut Node, media: &'c [Media]) {
        for media in media {
            let Media {
                media_type,
                content,
                ends_with_done,
                refuses_other_parts,
                skipped_parts: _,
                file_length: FileLength { min, max },
                has_quoted_strings,
                rust: _,
            } = media;
            let mut content =
                Node { role: Role::Media(media_type.clone()), ..self.content(content) };
            range(&mut content, *min, *max, [Constraint::MinLength, Constraint::MaxLength]);
            if *ends_with_done {
                content.value(Topic::Content, Some("server-sent events that end with `[DONE]`"));
            }
            if *has_quoted_strings {
                content.value(Topic::STRING_ENCODING, Some("JSON"));
            }
            if *refuses_other_parts {
                content.value(Topic::Content, Some("multipart without other parts"));
            }
            node.part(Part::Media(self.media_type(media_type)), self.graph.add(content));
        }
    }

    /// The spelling by which a media type is compared. The compiler's check of versions uses that
    /// of the document.
    pub(super) fn media_type(&self, spelled: &str) -> String {
        if self.is_for_verdicts() { normalized_media_type(spelled) } else { spelled.to_owned() }
    }

    fn content(&mut self, content: &'c Content) -> Node {
        let mut node = Node::default();
        let mut holds = |words, ty| {
            node.value(Topic::Content, Some(words));
            self.schema(&mut node, ty);
        };
        match content {
            Content::Json(ty) => holds("JSON", ty),
            Content::Text(ty) => holds("text", ty),
            Content::EventStream(ty) => holds("server-sent events", ty),
            Content::JsonLines(ty) => holds("lines of JSON", ty),
            Content::Form { ty, fields, others: _ } => {
                holds("form", ty);
                for Field { wire, style, kind: _, json_kind: _ } in fields {
                    node.value(Topic::FieldStyle(wire.clone()), Some(style_name(style)));
                }
            }
            Content::Xml { ty, xml } => {
                holds("XML", ty);
                self.xml(&mut node, xml);
            }
            Content::Multipart(parts) => {
                node.value(Topic::Content, Some("multipart"));
                for part in parts {
                    let form_part = self.form_part(part);
                    node.part(Part::Property(part.name.wire.clone()), form_part);
                }
            }
            Content::Bytes => node.value(Topic::Content, Some("bytes")),
            Content::Empty => {}
        }
        node
    }

    fn form_part(&mut self, part: &'c FormPart) -> NodeId {
        let FormPart {
            media_type,
            content,
            repeated,
            min_items,
            max_items,
            presence,
            headers,
            name,
            docs: _,
            json_kind: _,
            file_length,
            is_read_only,
            is_write_only,
        } = part;
        let mut node = Node::default();
        self.remark(&mut node, Topic::RustName, &name.rust);
        schema::presence(&mut node, presence);
        node.quoted(Topic::MediaType, [self.media_type(media_type)]);
        node.data.media_type = Some(media_type.clone());
        node.state(Topic::Repeatable, *repeated);
        if self.is_for_verdicts() {
            node.state(Topic::ReadOnly, *is_read_only);
            node.state(Topic::WriteOnly, *is_write_only);
        }
        range(&mut node, *min_items, *max_items, [Constraint::MinItems, Constraint::MaxItems]);
        self.headers(&mut node, headers);
        let mut content = self.content(content);
        let FileLength { min, max } = *file_length;
        range(&mut content, min, max, [Constraint::MinLength, Constraint::MaxLength]);
        node.part(Part::Schema, self.graph.add(content));
        self.graph.add(node)
    }

    /// Adds the elements and attributes of XML. The model refers to forms by their place in a list;
    /// here they are nodes.
    fn xml(&mut self, content: &mut Node, xml: &Xml) {
        let Xml { root, forms } = xml;
        content.value("XML root element", Some(xml_name(root)));
        let nodes: Vec<NodeId> = forms.iter().map(|_| self.graph.add(Node::default())).collect();
        let link = |node: &mut Node, part: Part, form: usize| {
            if let Some(id) = nodes.get(form) {
                node.part(part, *id);
            }
        };
        link(content, Part::Xml, 0);
        for (form, id) in forms.iter().zip(&nodes) {
            let mut node = Node::default();
            match form {
                // The conversion of the text follows from the type.
                XmlForm::Text(_) => {}
                XmlForm::Items(name, items) => {
                    node.value("XML element of an item", Some(xml_name(name)));
                    link(&mut node, Part::Items, *items);
                }
                XmlForm::Object(members, others) => {
                    for XmlMember { wire, name, form, place } in members {
                        let mut member = Node::default();
                        member.value(
                            "XML form",
                            Some(format!("{} {}", xml_place(*place), xml_name(name))),
                        );
                        link(&mut member, Part::Xml, *form);
                        node.part(Part::Property(wire.clone()), self.graph.add(member));
                    }
                    match others {
                        XmlOthers::Closed | XmlOthers::Ignored => {}
                        XmlOthers::Kept(form) => link(&mut node, Part::Others, *form),
                    }
                }
            }
            self.graph.fill(*id, node);
        }
    }
}

/// Names of header fields are compared regardless of case.
pub(super) fn header_part(name: &str) -> Part {
    Part::Section(format!("header `{}`", name.to_ascii_lowercase()))
}

/// Removes the differences in case and spaces that HTTP ignores, and the charset that applies
/// anyway.
pub(in super::super) fn normalized_media_type(spelled: &str) -> String {
    let mut pieces = spelled.split(';').map(str::trim);
    let essence = pieces.next().unwrap_or_default().to_ascii_lowercase();
    let parameters = pieces
        .filter(|parameter| !parameter.replace('"', "").eq_ignore_ascii_case("charset=utf-8"));
    parameters.fold(essence, |text, parameter| text + "; " + parameter)
}

fn xml_name(name: &XmlName) -> String {
    let XmlName { local, namespace } = name;
    match namespace {
        Some((namespace, prefix)) if prefix.is_empty() => {
            format!("`{local}` of namespace `{namespace}`")
        }
        Some((namespace, prefix)) => format!("`{prefix}:{local}` of namespace `{namespace}`"),
        None => format!("`{local}`"),
    }
}

fn xml_place(place: XmlPlace) -> &'static str {
    match place {
        XmlPlace::Element => "element",
        XmlPlace::Attribute => "attribute",
        XmlPlace::Repeated { required: _ } => "repeated element",
    }
}

fn style_name(style: &ParameterStyle) -> String {
    let (name, explode) = match style {
        ParameterStyle::Simple { explode } => ("simple", *explode),
        ParameterStyle::Label { explode } => ("label", *explode),
        ParameterStyle::Matrix { explode } => ("matrix", *explode),
        ParameterStyle::Form { explode } => ("form", *explode),
        ParameterStyle::Cookie { explode } => ("cookie", *explode),
        ParameterStyle::SpaceDelimited => ("spaceDelimited", false),
        ParameterStyle::PipeDelimited => ("pipeDelimited", false),
        ParameterStyle::DeepObject => ("deepObject", false),
        ParameterStyle::Content(media) => return format!("`{}`", media.media_type),
    };
    if explode { format!("{name}, exploded") } else { name.to_owned() }
}
