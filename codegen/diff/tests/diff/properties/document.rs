//! Documents as trees that can be edited.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use counterpart_diagnostic::{Diagnostics, Severity, Sources};
use counterpart_document::load::{Disk, Files, Kind, Node, Version, Workspace};
use counterpart_document::resolve::Resolver;
use counterpart_model::{Contract, Literal};
use counterpart_openapi::Options;
use counterpart_test_support::corpus::documents_up_to;

/// The largest document of others that is tested, in bytes: larger ones take long in a build
/// without optimisation.
const LARGEST: u64 = 500_000;

/// Documents with their names, and how many random edits each of them is tested with.
pub(crate) fn documents() -> Vec<(String, Literal, u64)> {
    let contracts = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../contracts");
    let own = ["provider-bundles", "provisioner"]
        .map(|name| (contracts.join(name).join("openapi.yaml"), 12));
    let others = documents_up_to(LARGEST).into_iter().map(|path| (path, 1));
    let all = own.into_iter().chain(others);
    all.filter_map(|(path, edits)| Some((path.display().to_string(), read(&path)?, edits)))
        .collect()
}

/// Reads a document. `None` where it is not OpenAPI, or not of a version that is lowered.
fn read(path: &Path) -> Option<Literal> {
    let document = with_workspace(path, &Disk, |workspace, _| tree(workspace.root()))?;
    // Names made for repeated operation ids depend on the order of the operations.
    let ids = operation_ids(&document);
    (ids.iter().collect::<BTreeSet<_>>().len() == ids.len()).then_some(document)
}

fn operation_ids(tree: &Literal) -> Vec<&str> {
    match tree {
        Literal::Object(members) => {
            let own = members
                .iter()
                .filter(|(name, _)| name == "operationId")
                .filter_map(|(_, id)| id.as_str());
            own.chain(members.iter().flat_map(|(_, value)| operation_ids(value))).collect()
        }
        Literal::Array(items) => items.iter().flat_map(operation_ids).collect(),
        _ => Vec::new(),
    }
}

/// Lowers a document, or returns its errors.
pub(crate) fn lowered(document: &Literal) -> Result<Contract, String> {
    let path = PathBuf::from("document.json");
    let files = BTreeMap::from([(path.clone(), document.to_json().into_bytes())]);
    let found = with_workspace(&path, &files, |workspace, version| {
        let resolver = Resolver::new(workspace, version);
        let (lowered, diagnostics) = counterpart_openapi::lower(
            &resolver,
            &Options { name: "document".to_owned(), version: None, ..Options::default() },
        );
        let errors = diagnostics.iter().filter(|diagnostic| diagnostic.severity == Severity::Error);
        let errors: Vec<&str> = errors.map(|diagnostic| diagnostic.message.as_str()).collect();
        lowered
            .filter(|_| errors.is_empty())
            .map(|lowered| lowered.contract)
            .ok_or_else(|| errors.join("; "))
    });
    found.unwrap_or_else(|| Err("it cannot be read".to_owned()))
}

fn with_workspace<T>(
    path: &Path,
    files: &dyn Files,
    then: impl FnOnce(&Workspace, Version) -> T,
) -> Option<T> {
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let workspace =
        Workspace::load_with_overlays(path, &[], files, &mut sources, &mut diagnostics)?;
    workspace.root().get("openapi")?;
    let version = Version::of(workspace.root(), &mut diagnostics)?;
    Some(then(&workspace, version))
}

fn tree(node: Node<'_>) -> Literal {
    match node.kind() {
        Kind::Null => Literal::Null,
        Kind::Bool(value) => Literal::Boolean(value),
        Kind::Number(text) => Literal::Number(text.to_owned()),
        Kind::String(text) => Literal::String(text.to_owned()),
        Kind::Array => Literal::Array(node.items().map(tree).collect()),
        Kind::Object => Literal::Object(
            node.members().map(|member| (member.name.to_owned(), tree(member.value))).collect(),
        ),
    }
}

/// Shorthands for trees.
pub(crate) trait Tree {
    fn get(&self, name: &str) -> Option<&Literal>;

    fn at(&self, pointer: &[String]) -> Option<&Literal>;

    fn at_mut(&mut self, pointer: &[String]) -> Option<&mut Literal>;

    /// The members of the object with this name, which is made where it is missing.
    fn object(&mut self, name: &str) -> &mut Vec<(String, Literal)>;
}

impl Tree for Literal {
    fn get(&self, name: &str) -> Option<&Literal> {
        self.at(&[name.to_owned()])
    }

    fn at(&self, pointer: &[String]) -> Option<&Literal> {
        pointer.iter().try_fold(self, |tree, token| match tree {
            Literal::Object(members) => {
                members.iter().find(|(name, _)| name == token).map(|(_, value)| value)
            }
            Literal::Array(items) => items.get(token.parse::<usize>().ok()?),
            _ => None,
        })
    }

    fn at_mut(&mut self, pointer: &[String]) -> Option<&mut Literal> {
        pointer.iter().try_fold(self, |tree, token| match tree {
            Literal::Object(members) => {
                members.iter_mut().find(|(name, _)| name == token).map(|(_, value)| value)
            }
            Literal::Array(items) => items.get_mut(token.parse::<usize>().ok()?),
            _ => None,
        })
    }

    fn object(&mut self, name: &str) -> &mut Vec<(String, Literal)> {
        if self.get(name).is_none()
            && let Literal::Object(members) = self
        {
            members.push((name.to_owned(), Literal::Object(Vec::new())));
        }
        match self.at_mut(&[name.to_owned()]) {
            Some(Literal::Object(members)) => members,
            other => panic!("`{name}` is an object, not {other:?}"),
        }
    }
}

/// `{ "name": value, ... }`
pub(crate) fn object<const N: usize>(members: [(&str, Literal); N]) -> Literal {
    Literal::Object(members.into_iter().map(|(name, value)| (name.to_owned(), value)).collect())
}

pub(crate) fn text(text: impl Into<String>) -> Literal {
    Literal::String(text.into())
}
