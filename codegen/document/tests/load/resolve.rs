//! Tests for following references.

use counterpart_diagnostic::render::{Style, text};
use counterpart_diagnostic::{Diagnostics, Severity, Sources};
use counterpart_document::load::{Document, Node, Version, Workspace};
use counterpart_document::resolve::{Position, Resolver};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

struct Contract {
    sources: Sources,
    diagnostics: Diagnostics,
    workspace: Workspace,
    version: Version,
}

impl Contract {
    /// The first file is the root document.
    fn new(files: &[(&str, &str)]) -> Self {
        let content: BTreeMap<PathBuf, Vec<u8>> = files
            .iter()
            .map(|(name, text)| (PathBuf::from(name), text.as_bytes().to_vec()))
            .collect();
        let mut sources = Sources::default();
        let mut diagnostics = Diagnostics::default();
        let root = Path::new(files[0].0);
        let workspace =
            Workspace::load_with_overlays(root, &[], &content, &mut sources, &mut diagnostics)
                .expect("the root is whole");
        let version =
            Version::of(workspace.root(), &mut diagnostics).expect("a version that is read");
        Self { sources, diagnostics, workspace, version }
    }

    /// Follows the reference at a JSON pointer of the root document. Returns the file and JSON
    /// pointer of its target.
    fn leads(&self, pointer: &str, position: Position) -> Result<String, String> {
        let mut diagnostics = Diagnostics::default();
        let node = self.workspace.root().at(pointer).expect("a place in the document");
        let resolver = Resolver::new(&self.workspace, self.version);
        match resolver.follow(node, position, &mut diagnostics) {
            Some(found) => Ok(self.place(found.node)),
            None => Err(text(&diagnostics, &self.sources, Style::Plain)),
        }
    }

    fn place(&self, node: Node<'_>) -> String {
        format!("{}#{}", self.sources.get(node.source()).name(), node.pointer())
    }
}

fn leads(version: &str, schemas: &str) -> Result<String, String> {
    let contract = Contract::new(&[(
        "openapi.yaml",
        &format!(
            "openapi: {version}\ncomponents:\n  schemas: {schemas}\n  parameters: {{ 'a/b~c': {{ name: x }} }}\n"
        ),
    )]);
    contract.leads("/components/schemas/A", Position::Schema)
}

#[test]
fn pointers_within_a_document() {
    for (reference, target) in [
        ("#/components/schemas/B", "/components/schemas/B"),
        ("#/components/schemas/B/properties/x", "/components/schemas/B/properties/x"),
        ("#/components/schemas/B/allOf/1", "/components/schemas/B/allOf/1"),
        ("#/components/parameters/a~1b~0c", "/components/parameters/a~1b~0c"),
        ("#/components/parameters/a%7E1b~0c", "/components/parameters/a~1b~0c"),
        ("#/components/schemas/%C3%A9t%C3%A9", "/components/schemas/été"),
        ("#", ""),
        ("openapi.yaml#/components/schemas/B", "/components/schemas/B"),
        ("./openapi.yaml#/components/schemas/C", "/components/schemas/B"),
    ] {
        let schemas = format!(
            "{{ A: {{ $ref: '{reference}' }}, B: {{ properties: {{ x: {{}} }}, allOf: [{{}}, \
             {{}}] }}, C: {{ $ref: '#/components/schemas/B' }}, été: {{}} }}"
        );
        assert_eq!(leads("3.0.3", &schemas), Ok(format!("openapi.yaml#{target}")), "{reference}");
    }
}

#[test]
fn property_named_ref_is_not_a_reference() {
    let target = leads("3.0.3", "{ A: { $ref: { type: string } } }");
    assert_eq!(target, Ok("openapi.yaml#/components/schemas/A".to_owned()));
}

#[test]
fn across_files() {
    let contract = Contract::new(&[
        (
            "api/openapi.yaml",
            "openapi: 3.0.3\npaths:\n  /pets: { $ref: paths/pets.yaml }\nx-counterpart: { schema: { $ref: 'schemas/all.json#/Pet' } }\ncomponents: { schemas: { A: { $ref: '../common/a%20b.yaml#/A' } } }\n",
        ),
        ("api/paths/pets.yaml", "get: { schema: { $ref: '../schemas/all.json#/Pet' } }\n"),
        (
            "api/schemas/all.json",
            "{ \"Pet\": { \"$ref\": \"#/Animal\" }, \"Animal\": { \"$ref\": \"../openapi.yaml#/components/schemas/A\" } }",
        ),
        ("common/a b.yaml", "A: { type: object }\n"),
        ("common/unused.yaml", "{"),
    ]);
    let target = Ok("common/a b.yaml#/A".to_owned());
    assert_eq!(contract.leads("/x-counterpart/schema", Position::Schema), target);
    assert_eq!(contract.leads("/components/schemas/A", Position::Schema), target);
    assert_eq!(
        contract.leads("/paths/~1pets", Position::PathItem),
        Ok("api/paths/pets.yaml#".to_owned())
    );
    let read: Vec<_> = contract.workspace.files().map(|path| path.display().to_string()).collect();
    assert_eq!(
        read,
        ["api/openapi.yaml", "api/paths/pets.yaml", "api/schemas/all.json", "common/a b.yaml"]
    );
    let resolver = Resolver::new(&contract.workspace, contract.version);
    let mut diagnostics = Diagnostics::default();
    let nodes = contract.workspace.documents().flat_map(Document::nodes);
    let schema = nodes.filter(|node| node.key() == Some("schema"));
    let targets =
        schema.map(|node| resolver.follow(node, Position::Schema, &mut diagnostics).unwrap());
    let identities: Vec<_> =
        targets.map(|resolved| (resolved.node.identity(), resolved.through.len())).collect();
    assert_eq!(identities.len(), 2);
    assert_eq!(identities[0], identities[1], "the same target whichever way leads to it");
    assert_eq!(identities[0].1, 4);
}

#[test]
fn references_in_examples_are_ignored() {
    let contract = Contract::new(&[(
        "openapi.yaml",
        "openapi: 3.1.0\nexample: { $ref: missing.yaml }\nother: { $ref: 'https://example.com/Users/1' }\n",
    )]);
    assert!(contract.diagnostics.is_empty());
}

#[test]
fn anchors_and_identifiers() {
    let to = |pointer: &str| Ok(format!("openapi.yaml#/components/schemas/{pointer}"));
    assert_eq!(
        leads("3.1.0", "{ A: { $ref: '#b' }, B: { properties: { x: { $anchor: b } } } }"),
        to("B/properties/x")
    );
    assert_eq!(leads("3.1.0", "{ A: { $ref: '#b' }, B: { $dynamicAnchor: b } }"), to("B"));
    assert_eq!(leads("3.1.0", "{ A: { $dynamicRef: '#b' }, B: { $dynamicAnchor: b } }"), to("B"));
    assert_eq!(
        leads(
            "3.1.0",
            "{ A: { $ref: 'https://example.com/b' }, B: { $id: 'https://example.com/b' } }"
        ),
        to("B")
    );
    assert_eq!(
        leads(
            "3.1.0",
            "{ A: { $ref: 'https://example.com/b#/properties/x' }, B: { $id: 'https://example.com/b', properties: { x: {} } } }"
        ),
        to("B/properties/x")
    );
    assert_eq!(leads("3.1.0", "{ A: { $ref: b.json }, B: { $id: b.json } }"), to("B"));
    assert_eq!(
        leads(
            "3.1.0",
            "{ A: { $id: 'https://example.com/a', $ref: 'c#x' }, B: { $id: 'https://example.com/c', $anchor: x }, C: { $anchor: x } }"
        ),
        to("B")
    );
    assert_eq!(
        leads(
            "3.1.0",
            "{ A: { $id: 'https://example.com/a', $ref: '#/$defs/x', $defs: { x: {} } } }"
        ),
        to("A/$defs/x")
    );
    assert!(
        leads("3.1.0", "{ A: { $ref: '#x' }, B: { $id: 'https://example.com/c', $anchor: x } }")
            .is_err()
    );
    assert!(leads("3.0.3", "{ A: { $ref: '#b' }, B: { $anchor: b } }").is_err());
}

#[test]
fn properties_next_to_references() {
    let document = |version: &str| {
        format!(
            "openapi: {version}\ncomponents:\n  schemas: {{ A: {{ $ref: '#/components/schemas/B', description: near, maxLength: 3 }}, B: {{ description: far, title: t }} }}\n"
        )
    };
    for (version, position, kept, reported) in [
        ("3.0.3", Position::Schema, 0, 1),
        ("3.1.0", Position::Schema, 1, 0),
        ("3.0.3", Position::PathItem, 1, 0),
        ("3.1.0", Position::Object, 0, 1),
    ] {
        let contract = Contract::new(&[("openapi.yaml", &document(version))]);
        let node = contract.workspace.root().at("/components/schemas/A").unwrap();
        let mut diagnostics = Diagnostics::default();
        let resolver = Resolver::new(&contract.workspace, contract.version);
        let found = resolver.follow(node, position, &mut diagnostics).unwrap();
        assert_eq!(found.siblings().count(), kept);
        assert_eq!(diagnostics.count(Severity::Unsupported), reported);
        assert_eq!(found.description().and_then(Node::as_str), Some("near"));
        assert_eq!(found.node.get("description").and_then(Node::as_str), Some("far"));
        resolver.follow(node, position, &mut diagnostics);
        assert_eq!(diagnostics.count(Severity::Unsupported), reported, "reported once");
    }
}

#[test]
fn mappings_and_texts() {
    let contract = Contract::new(&[(
        "openapi.yaml",
        "openapi: 3.1.0\ncomponents:\n  schemas: { Cat: {}, Dog: {}, 'a.yaml': {} }\nmapping: { a: Cat, b: '#/components/schemas/Dog', c: a.yaml, d: '#/components/schemas/Cow' }\n",
    )]);
    let resolver = Resolver::new(&contract.workspace, contract.version);
    let mut diagnostics = Diagnostics::default();
    let mapping = contract.workspace.root().get("mapping").unwrap();
    let targets: Vec<_> = mapping
        .members()
        .map(|member| resolver.resolve_mapping(member.value, &mut diagnostics).map(Node::pointer))
        .collect();
    let schema = |name: &str| Some(format!("/components/schemas/{name}"));
    assert_eq!(targets, [schema("Cat"), schema("Dog"), schema("a.yaml"), None]);
    assert_eq!(diagnostics.len(), 1);
}

#[test]
fn invalid_files_are_reported_once_if_used() {
    let contract = Contract::new(&[
        (
            "openapi.yaml",
            "openapi: 3.1.0\ndefinitions: { A: { $ref: 'b.yaml#/x' }, B: { $ref: 'b.yaml#/y' } }",
        ),
        ("b.yaml", "x: [\n"),
    ]);
    assert!(contract.diagnostics.is_empty());
    let resolver = Resolver::new(&contract.workspace, contract.version);
    let mut diagnostics = Diagnostics::default();
    for member in contract.workspace.root().get("definitions").unwrap().members() {
        assert_eq!(resolver.follow(member.value, Position::Schema, &mut diagnostics), None);
    }
    assert_eq!(diagnostics.len(), 1);
}

#[test]
fn hostile_references() {
    let follow_all = |schemas: String| {
        let contract =
            Contract::new(&[("openapi.yaml", &format!("openapi: 3.1.0\nschemas:\n{schemas}"))]);
        let resolver = Resolver::new(&contract.workspace, contract.version);
        let mut diagnostics = Diagnostics::default();
        for node in contract.workspace.documents().flat_map(Document::nodes) {
            resolver.follow(node, Position::Schema, &mut diagnostics);
        }
        assert!(!diagnostics.is_empty());
        assert!(!text(&diagnostics, &contract.sources, Style::Plain).is_empty());
    };
    let lines = |line: &dyn Fn(usize) -> String| (0..5_000).map(line).collect::<Vec<_>>().concat();
    follow_all(lines(&|at| format!("  s{at}: {{ $ref: '#/schemas/s{}' }}\n", (at + 1) % 5_000)));
    follow_all(lines(&|at| format!("  s{at}: {{ $ref: '#/schemas/t{at}' }}\n")));
    follow_all(lines(&|at| format!("  s{at}: {{ $ref: 'missing{at}.yaml' }}\n")));
    follow_all(lines(&|at| format!("  s{at}: {{ $ref: '#item' , $anchor: item }}\n")));
    follow_all(format!("  s: {{ $ref: '#{}' }}\n", "/a".repeat(100_000)));
    follow_all(format!("  s: {{ $ref: '#{}' }}\n", "%".repeat(100_000)));
    follow_all(lines(&|at| {
        format!(
            "  s{at}: {{ $ref: 'https://example.com/{at}', $id: 'https://example.com/x{at}' }}\n"
        )
    }));
}

/// Returns true if a reference is refused as a URI, rather than looked up as a file.
fn is_remote(reference: &str) -> bool {
    let found = leads("3.0.3", &format!("{{ A: {{ $ref: '{reference}' }} }}"));
    found.is_err_and(|error| error.contains("is not downloaded"))
}

#[test]
fn a_reference_is_divided_at_the_hash() {
    for text in ["https://example.com/a.yaml", "//example.com/a.yaml", "urn:uuid:1"] {
        assert!(is_remote(text), "{text}");
    }
    for text in ["#/components", "", "a.yaml#/b", "#/urn:a", "c:/a.yaml"] {
        assert!(!is_remote(text), "{text}");
    }
}

#[test]
fn two_leading_slashes_of_either_kind_are_remote() {
    for text in [r"\\host\a", r"/\host/a", r"\/host", "%2F%2fhost", "%5C%5Chost", r"\??\UNC\a"] {
        assert!(is_remote(text), "{text}");
    }
    for text in ["/a", r"\a", "%2Fa", "a//b", "%252F%252Fa"] {
        assert!(!is_remote(text), "{text}");
    }
}

#[test]
fn a_path_starts_at_the_folder_of_the_referrer() {
    for (referrer, file, path) in [
        ("api/openapi.yaml", "schemas/pet.yaml", "api/schemas/pet.yaml"),
        ("api/schemas/pet.yaml", "../common.yaml", "api/common.yaml"),
        ("api/openapi.yaml", "./a/../b.yaml", "api/b.yaml"),
        ("openapi.yaml", "../b.yaml", "../b.yaml"),
        ("../openapi.yaml", "../b.yaml", "../../b.yaml"),
        ("openapi.yaml", "/../a/b.yaml", "/a/b.yaml"),
        ("openapi.yaml", "my%20pet.yaml", "my pet.yaml"),
        ("openapi.yaml", "a%7Bid%7d-%C3%BC.yaml", "a{id}-ü.yaml"),
        // If the encoding is invalid, `%` stands for itself.
        ("openapi.yaml", "%C3.yaml", "%C3.yaml"),
        ("openapi.yaml", "a%20%4", "a%20%4"),
        ("openapi.yaml", "a%20%zz.yaml", "a%20%zz.yaml"),
    ] {
        for version in ["3.0.3", "3.1.0"] {
            let root = format!(
                "openapi: {version}\ncomponents: {{ schemas: {{ A: {{ $ref: '{file}' }} }} }}"
            );
            let contract = Contract::new(&[(referrer, &root), (path, "type: object")]);
            let found = contract.leads("/components/schemas/A", Position::Schema);
            assert_eq!(found, Ok(format!("{path}#")), "{file}");
        }
    }
}

#[test]
fn references_apply_to_their_base() {
    let pet = "https://example.com/schemas/pet.json";
    for (base, reference, id) in [
        (pet, "cat.json", "https://example.com/schemas/cat.json"),
        (pet, "../cat.json", "https://example.com/cat.json"),
        (pet, "/cat.json", "https://example.com/cat.json"),
        (pet, "//example.org/cat.json", "https://example.org/cat.json"),
        (pet, "urn:cat", "urn:cat"),
        (pet, "../../a/./b/../cat", "https://example.com/a/cat"),
        ("https://example.com", "cat.json", "https://example.com/cat.json"),
        ("https://example.com/a/", "cat.json", "https://example.com/a/cat.json"),
    ] {
        let schemas =
            format!("{{ A: {{ $id: '{base}', $ref: '{reference}' }}, B: {{ $id: '{id}' }} }}");
        let expected = "openapi.yaml#/components/schemas/B".to_owned();
        assert_eq!(leads("3.1.0", &schemas), Ok(expected), "{reference}");
    }
}
