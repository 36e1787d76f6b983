//! Places as an API owner names them: "request property `Bundle.slug`", "response 200, header
//! `Age`".

use super::graph::{Component, Node, Part};
use super::labels::phrase_label;

/// The way from an operation or a component to a part of it.
#[derive(Debug, Clone, Default)]
pub(super) struct Place {
    /// Everything before the last path: "response 200".
    sections: Vec<String>,
    /// `Bundle.slug`, `lines[].count`
    path: String,
    /// The kind of thing at the end of the path: "property". Empty for an operation.
    noun: &'static str,
    /// Whether the path begins with the name of a schema or message.
    is_component: bool,
    is_in_problem: bool,
    is_in_xml: bool,
}

impl Place {
    /// A component.
    pub(super) fn component(component: &Component) -> Self {
        let noun = match component {
            Component::Schema(_) => "schema",
            Component::Message(_) => "message",
            Component::Enum(_) => "enum",
            Component::Problem(code) => {
                return Self {
                    sections: vec![format!("problem `{code}`")],
                    is_in_problem: true,
                    ..Self::default()
                };
            }
        };
        Self { path: component.name().to_owned(), noun, is_component: true, ..Self::default() }
    }

    /// Is true for places in a schema or message, which need "request" or "response" in front of
    /// them.
    pub(super) fn is_in_schema(&self) -> bool {
        self.is_component
    }

    /// Returns true for places in a component, which do not depend on an operation.
    pub(super) fn is_shared(&self) -> bool {
        self.is_component || self.is_in_problem
    }

    /// Whether it is in the XML form of a schema.
    pub(super) fn is_in_xml(&self) -> bool {
        self.is_in_xml
    }

    /// The place of a part whose node has a label.
    pub(super) fn step_to(&self, part: &Part, node: &Node) -> Self {
        let Some(label) = &node.label else { return self.step(part) };
        self.step(&Part::Section(label.clone()))
    }

    /// The place of a part.
    pub(super) fn step(&self, part: &Part) -> Self {
        let mut next = self.clone();
        match part {
            Part::Request(words) | Part::Response(words) | Part::Section(words) => {
                next.section(words.clone());
            }
            Part::Media(name) => next.section(format!("media type `{name}`")),
            Part::Property(name) => next.member("property", name),
            Part::Field(name) => next.member("field", name),
            Part::Matching(pattern) => next.member("property", &format!("<{pattern}>")),
            Part::Others => next.member("property", "*"),
            Part::Items => next.index("[]"),
            Part::Item(number) => next.index(&format!("[{number}]")),
            Part::Condition(keyword) => next.section(format!("condition `{keyword}`")),
            Part::Variant(tag) => next.section(format!("variant `{tag}`")),
            Part::Xml => next.is_in_xml = true,
            Part::Schema | Part::OneOf | Part::AnyOf(_) => {}
        }
        next
    }

    /// The text to display for this place.
    pub(super) fn label(&self) -> String {
        self.join(phrase_label)
    }

    /// The text that IDs hash, which must never change.
    pub(super) fn key(&self) -> String {
        self.join(|section| section)
    }

    /// The last step of this place: `slug` for "property `Bundle.slug`".
    pub(super) fn last_name(&self) -> &str {
        let member = self.path.rsplit('.').next().filter(|name| !name.is_empty());
        member.or(self.sections.last().map(String::as_str)).unwrap_or_default()
    }

    fn join(&self, name: fn(&str) -> &str) -> String {
        let sections = self.sections.iter().map(|section| name(section).to_owned());
        sections.chain(self.path_in_words()).collect::<Vec<_>>().join(", ")
    }

    fn member(&mut self, noun: &'static str, name: &str) {
        if !self.path.is_empty() {
            self.path.push('.');
        }
        self.path.push_str(name);
        self.noun = noun;
    }

    fn index(&mut self, index: &str) {
        if self.noun.is_empty() {
            self.noun = "items";
        }
        self.path.push_str(index);
    }

    fn section(&mut self, words: String) {
        let path = self.path_in_words();
        self.sections.extend(path);
        self.sections.push(words);
        (self.path, self.noun) = (String::new(), "");
    }

    fn path_in_words(&self) -> Option<String> {
        (!self.path.is_empty()).then(|| format!("{} `{}`", self.noun, self.path))
    }
}
