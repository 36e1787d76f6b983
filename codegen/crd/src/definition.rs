//! Reads the names and versions of a definition.

use counterpart_diagnostic::{Diagnostic, Diagnostics, Span, codes};
use counterpart_document::load::Node;
use counterpart_model::Literal;
use counterpart_openapi::literal;

use crate::findings::Findings;
use crate::input::KIND;
use crate::schema::{self, Schema};

/// The path of the schema below a version.
pub(crate) const SCHEMA: &str = "/schema/openAPIV3Schema";

const API_VERSION: &str = "apiextensions.k8s.io/v1";

/// A kind of object.
#[derive(Debug)]
pub(crate) struct Definition {
    pub text: Text,
    /// The position of the kind's name.
    pub place: Span,
    pub group: String,
    pub kind: String,
    pub plural: String,
    pub scope: Scope,
    /// Those that are served or stored, or else all. Never empty.
    pub versions: Vec<KindVersion>,
    pub release: Option<Release>,
    pub extras: Extras,
}

/// The parts of a definition that do not affect generated code.
#[derive(Debug)]
pub(crate) struct Extras {
    /// Further names of the kind, each with its role: "short name `gr`".
    pub names: Vec<String>,
    /// `None` or `Webhook`.
    pub conversion: String,
    /// The names of all versions, including those that are neither served nor stored.
    pub version_names: Vec<String>,
}

/// A definition as a document of its own.
#[derive(Debug)]
pub(crate) struct Text {
    /// The name of the file in which it was found.
    pub file: String,
    pub content: String,
    pub is_whole_file: bool,
}

/// The label `app.kubernetes.io/version`.
#[derive(Debug)]
pub(crate) struct Release {
    pub text: String,
    pub place: Span,
}

#[derive(Debug)]
pub(crate) struct KindVersion {
    pub name: String,
    pub is_served: bool,
    pub is_stored: bool,
    /// The warning, if the version is deprecated.
    pub deprecation: Option<String>,
    pub subresources: Vec<String>,
    /// Selectable fields and the paths of the subresource `scale`, in words: "selectable field
    /// `.spec.color`".
    pub features: Vec<String>,
    /// The position of the name.
    pub place: Span,
    pub schema: Schema,
    /// The whole schema, with the rules and descriptions that only some features need.
    pub schema_json: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Scope {
    Cluster,
    Namespaced,
}

impl Scope {
    /// The type of k8s-openapi.
    pub(crate) fn rust(self) -> &'static str {
        match self {
            Self::Cluster => "ClusterResourceScope",
            Self::Namespaced => "NamespaceResourceScope",
        }
    }
}

/// Problems are reported; without the values that generated code needs, there is no definition.
pub(crate) fn read(
    root: Node<'_>,
    text: Text,
    findings: &mut Findings,
    diagnostics: &mut Diagnostics,
) -> Option<Definition> {
    let mut reader = Reader { findings, diagnostics };
    let is_bare_item = root.parent().is_some() && root.get("kind").is_none();
    if !is_bare_item {
        reader.expect(root, "/apiVersion", &[API_VERSION])?;
        reader.expect(root, "/kind", &[KIND])?;
    }
    let group = reader.name(root, "/spec/group", ".-");
    let kind = reader.name(root, "/spec/names/kind", "-");
    let plural = reader.name(root, "/spec/names/plural", "-");
    let scope = reader.expect(root, "/spec/scope", &["Cluster", "Namespaced"]);
    let versions = reader.versions(root);
    let label = root.at("/metadata/labels/app.kubernetes.io~1version");
    Some(Definition {
        text,
        extras: extras(root),
        place: root.at("/spec/names/kind")?.span(),
        group: group?,
        kind: kind?,
        plural: plural?,
        scope: if scope? == "Cluster" { Scope::Cluster } else { Scope::Namespaced },
        versions: versions?,
        release: label.and_then(|label| {
            Some(Release { text: label.scalar_text()?.to_owned(), place: label.span() })
        }),
    })
}

fn extras(root: Node<'_>) -> Extras {
    let text = |pointer: &str| root.at(pointer).and_then(Node::as_str);
    let items = |pointer: &str| root.at(pointer).into_iter().flat_map(Node::items);
    let kind = text("/spec/names/kind").unwrap_or_default();
    let mut names = vec![
        format!("singular name `{}`", text("/spec/names/singular").unwrap_or(&kind.to_lowercase())),
        format!(
            "kind of lists `{}`",
            text("/spec/names/listKind").unwrap_or(&format!("{kind}List"))
        ),
    ];
    for (role, pointer) in
        [("short name", "/spec/names/shortNames"), ("category", "/spec/names/categories")]
    {
        names
            .extend(items(pointer).filter_map(Node::as_str).map(|name| format!("{role} `{name}`")));
    }
    let version_names = items("/spec/versions").filter_map(|version| version.get("name")?.as_str());
    Extras {
        names,
        conversion: text("/spec/conversion/strategy").unwrap_or("None").to_owned(),
        version_names: version_names.map(str::to_owned).collect(),
    }
}

fn features(version: Node<'_>) -> Vec<String> {
    let fields = version.get("selectableFields").into_iter().flat_map(Node::items);
    let fields = fields.filter_map(|field| {
        Some(format!("selectable field `{}`", field.get("jsonPath")?.as_str()?))
    });
    let paths = version.at("/subresources/scale").into_iter().flat_map(Node::members);
    fields
        .chain(paths.filter_map(|path| {
            Some(format!("`{}: {}` of `scale`", path.name, path.value.as_str()?))
        }))
        .collect()
}

/// Adds the kind and API version, which items of a `CustomResourceDefinitionList` lack, and removes
/// what a cluster has added.
pub(crate) fn installable(mut item: Literal) -> Literal {
    const OF_CLUSTER: [&str; 5] =
        ["creationTimestamp", "generation", "managedFields", "resourceVersion", "uid"];
    if let Literal::Object(properties) = &mut item {
        properties.retain(|(name, _)| name != "status");
        if let Some((_, Literal::Object(metadata))) =
            properties.iter_mut().find(|(name, _)| name == "metadata")
        {
            metadata.retain(|(name, _)| !OF_CLUSTER.contains(&name.as_str()));
        }
        for (name, value) in [("kind", KIND), ("apiVersion", API_VERSION)] {
            if properties.iter().all(|(present, _)| present != name) {
                properties.insert(0, (name.to_owned(), Literal::String(value.to_owned())));
            }
        }
    }
    item
}

struct Reader<'d> {
    findings: &'d mut Findings,
    diagnostics: &'d mut Diagnostics,
}

impl Reader<'_> {
    fn invalid(&mut self, place: Node<'_>, message: String) {
        let error = Diagnostic::error(codes::crd::INVALID, message);
        self.diagnostics.push(error.at(place.place(), "invalid or incomplete definition"));
    }

    /// A name that becomes a part of paths and identifiers. Kubernetes allows no other characters
    /// either.
    fn name(&mut self, node: Node<'_>, pointer: &str, signs: &str) -> Option<String> {
        let Some(text) = node.at(pointer).and_then(Node::as_str).filter(|text| !text.is_empty())
        else {
            self.invalid(
                node.at(pointer).unwrap_or(node),
                format!("`{}` must be a string", dotted(pointer)),
            );
            return None;
        };
        let is_allowed =
            |character: char| character.is_ascii_alphanumeric() || signs.contains(character);
        if !text.starts_with(|first: char| first.is_ascii_alphanumeric())
            || !text.chars().all(is_allowed)
        {
            let message = format!(
                "`{}` must start with a letter or digit, and contain only letters, digits and \
                 `{signs}`",
                dotted(pointer)
            );
            self.invalid(node.at(pointer)?, message);
            return None;
        }
        Some(text.to_owned())
    }

    /// One of several texts.
    fn expect<'a>(&mut self, node: Node<'a>, pointer: &str, values: &[&str]) -> Option<&'a str> {
        let text = node.at(pointer).and_then(Node::as_str).filter(|text| values.contains(text));
        if text.is_none() {
            let message = format!("`{}` must be `{}`", dotted(pointer), values.join("` or `"));
            self.invalid(node.at(pointer).unwrap_or(node), message);
        }
        text
    }

    fn versions(&mut self, root: Node<'_>) -> Option<Vec<KindVersion>> {
        let nodes = || root.at("/spec/versions").into_iter().flat_map(Node::items);
        let stored = nodes().position(|node| flag(node, "storage") == Some(true));
        if nodes().next().is_none() {
            self.invalid(
                root.get("spec").unwrap_or(root),
                "`spec.versions` must not be empty".to_owned(),
            );
        }
        // Catalogues have a file for each version, so a definition may lack both a stored and a
        // served one.
        let has_any_in_use =
            stored.is_some() || nodes().any(|node| flag(node, "served") != Some(false));
        let mut versions: Vec<KindVersion> = Vec::new();
        for (index, node) in nodes().enumerate() {
            let is_served = flag(node, "served") != Some(false);
            let is_stored = stored == Some(index);
            if has_any_in_use && !is_served && !is_stored {
                continue;
            }
            let name = self.name(node, "/name", "-")?;
            if versions.iter().any(|other| other.name == name) {
                self.invalid(node, format!("duplicate version `{name}` in `spec.versions`"));
            }
            let Some(schema) = node.at(SCHEMA).filter(|schema| schema.is_object()) else {
                self.invalid(node, format!("version `{name}` is missing `schema.openAPIV3Schema`"));
                continue;
            };
            let warning = node.get("deprecationWarning").and_then(Node::as_str).unwrap_or_default();
            let subresources = node.get("subresources").into_iter().flat_map(Node::members);
            versions.push(KindVersion {
                name,
                is_served,
                is_stored,
                deprecation: (flag(node, "deprecated") == Some(true)).then(|| warning.to_owned()),
                subresources: subresources.map(|member| member.name.to_owned()).collect(),
                features: features(node),
                place: node.get("name").unwrap_or(node).span(),
                schema: schema::read(schema, self.findings),
                schema_json: literal(schema).to_json(),
            });
        }
        Some(versions)
    }
}

fn flag(node: Node<'_>, name: &str) -> Option<bool> {
    node.get(name).and_then(Node::as_bool)
}

fn dotted(pointer: &str) -> String {
    pointer.trim_start_matches('/').replace('/', ".")
}
