//! For each code of this crate, a document that causes it and the complete output.

use counterpart_diagnostic::render::{Style, text};
use counterpart_diagnostic::{Code, Diagnostics, Sources, codes};
use counterpart_document::load::{Document, Node, Version, Workspace};
use counterpart_document::resolve::{Position, Resolver};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

enum Content {
    Bytes(Vec<u8>),
    Fault(ErrorKind),
}

/// A code, and the files of a contract that causes it. The first file is the root document.
struct Fixture {
    code: &'static Code,
    files: Vec<(&'static str, Content)>,
}

fn bytes(content: impl AsRef<[u8]>) -> Content {
    Content::Bytes(content.as_ref().to_vec())
}

/// A contract with a single file.
fn one(code: &'static Code, name: &'static str, content: impl AsRef<[u8]>) -> Fixture {
    Fixture { code, files: vec![(name, bytes(content))] }
}

/// A contract with a reference to a second file.
fn two(code: &'static Code, content: Content) -> Fixture {
    let root = "openapi: 3.1.0\ncomponents:\n  schemas:\n    A: { $ref: 'other.yaml#/A' }\n";
    Fixture { code, files: vec![("openapi.yaml", bytes(root)), ("other.yaml", content)] }
}

/// A document with an overlay that has one action.
fn overlaid(code: &'static Code, action: &str) -> Fixture {
    let overlay = bytes(format!("overlay: 1.0.0\nactions:\n  - {action}\n"));
    Fixture {
        code,
        files: vec![
            ("openapi.yaml", bytes("openapi: 3.1.0\ninfo: {}\n")),
            ("overlay.yaml", overlay),
        ],
    }
}

/// A document with two paths, and an overlay whose target also names others.
fn with_paths(target: &str) -> Fixture {
    let action = format!("{{ target: {target:?}, update: {{ summary: Pots. }} }}");
    let mut fixture = overlaid(codes::load::OVERLAY_PATH, &action);
    let document = "openapi: 3.1.0\npaths: { /pots: { get: {} }, '/pots/{id}': {} }\n";
    fixture.files[0] = ("openapi.yaml", bytes(document));
    fixture
}

/// An overlay with a filter that also has two valid conditions.
fn compared(condition: &str) -> Fixture {
    let target = format!("$[?{condition} || @.tags[0] == 'a' || !@.tags[?@ == 'a']]");
    overlaid(codes::load::OVERLAY_COMPARISON, &format!("{{ target: {target:?}, remove: false }}"))
}

fn schemas(code: &'static Code, version: &str, schemas: &str) -> Fixture {
    let indented: String = schemas.lines().flat_map(|line| ["    ", line, "\n"]).collect();
    one(code, "openapi.yaml", format!("openapi: {version}\ncomponents:\n  schemas:\n{indented}"))
}

fn load() -> Vec<Fixture> {
    use codes::load::{
        ALIAS_EXPANSION, BYTE_ORDER_MARK, DUPLICATE_MEMBER, EMPTY, ENCODING, FILE, JSON_STRING,
        JSON_SYNTAX, LIMIT, MARKUP, MERGE_KEY, NO_VERSION, SEVERAL_DOCUMENTS, TOO_DEEP, VERSION,
        VERSION_FORM, YAML_ALIAS, YAML_IN_EXTENSION, YAML_NAME, YAML_NUMBER, YAML_SYNTAX, YAML_TAG,
    };
    let bomb = (1..9)
        .map(|level| format!("a{level}: &a{level} [{}]\n", format!("*a{}, ", level - 1).repeat(9)))
        .collect::<Vec<_>>()
        .concat();
    vec![
        overlaid(codes::load::OVERLAY, "{ target: '$.paths[/pets]', remove: true }"),
        overlaid(codes::load::OVERLAY, "{ target: $.info, updates: {} }"),
        overlaid(codes::load::OVERLAY, "{ target: $, update: { info: null } }"),
        overlaid(codes::load::OVERLAY, "{ target: $.*, update: {} }"),
        overlaid(codes::load::OVERLAY, "{ target: $, $ref: '#/components/actions/gone' }"),
        overlaid(codes::load::OVERLAY_TARGET, "{ target: $.info.description, update: Pets. }"),
        with_paths("$.paths['/lids','/pots','/pans'].get"),
        // The two spellings of a parameter name one path.
        with_paths("$['paths']['/pots/:id','/pots/{id}','/pots/{id}:fill']"),
        with_paths("$.paths['/pots','/pots{?page}','/pots/{id}'].get"),
        compared("@.tags[*] == 'admin'"),
        compared("('admin' != @.tags.*)"),
        compared("@.*[?1 < @.a[*].b[*]['c']]"),
        compared("@..name == 'id'"),
        compared("@.tags[0, 1] == 'admin'"),
        compared("$.tags[*].name == @.title"),
        one(VERSION, "openapi.yaml", "swagger: '1.2'\ninfo: {}\n"),
        one(VERSION, "openapi.yaml", "swagger: '2.0'\nopenapi: 3.0.3\n"),
        one(VERSION, "openapi.yaml", "openapi: 4.0.0\ninfo: {}\n"),
        one(VERSION, "openapi.json", "{ \"openapi\": {} }"),
        one(NO_VERSION, "openapi.yaml", "info: {}\npaths: {}\n"),
        one(NO_VERSION, "openapi.json", "[1]"),
        one(MARKUP, "openapi.json", "<!DOCTYPE html>\n<title>Sign in</title>\n"),
        one(MARKUP, "openapi.yaml", "<?xml version=\"1.0\"?>\n<Error/>\n"),
        one(
            YAML_SYNTAX,
            "openapi.yaml",
            "openapi: 3.1.0\ninfo:\n  title: Pets\n \u{a0}version: 1.0.0\n",
        ),
        one(VERSION_FORM, "openapi.yaml", "openapi: 3.1\n"),
        Fixture { code: FILE, files: vec![("openapi.yaml", Content::Fault(ErrorKind::NotFound))] },
        two(FILE, Content::Fault(ErrorKind::NotFound)),
        two(FILE, Content::Fault(ErrorKind::IsADirectory)),
        two(FILE, Content::Fault(ErrorKind::PermissionDenied)),
        schemas(FILE, "3.0.3", "A: { $ref: components/schemas/B }\nB: {}"),
        schemas(FILE, "3.0.3", "A: { $ref: B }\nB: {}"),
        two(LIMIT, Content::Fault(ErrorKind::FileTooLarge)),
        two(ENCODING, bytes(b"A:\n  title: caf\xe9\n")),
        one(ENCODING, "openapi.yaml", b"\xff\xfeo\0p"),
        one(BYTE_ORDER_MARK, "openapi.json", "\u{feff}{ \"openapi\": \"3.1.0\" }"),
        one(EMPTY, "openapi.yaml", "# nothing yet\n"),
        one(TOO_DEEP, "openapi.json", "[".repeat(600)),
        one(
            DUPLICATE_MEMBER,
            "openapi.yaml",
            "openapi: 3.1.0\ninfo: { title: A, title: B }\ninfo: {}\n",
        ),
        two(DUPLICATE_MEMBER, bytes("A: { type: string }\nA: { type: string }\n")),
        one(JSON_SYNTAX, "openapi.json", "{ \"openapi\": \"3.1.0\", }"),
        one(JSON_SYNTAX, "openapi.json", "{ // a comment\n}"),
        one(JSON_SYNTAX, "openapi.json", "{ \"a\": 01 }"),
        one(JSON_SYNTAX, "openapi.json", "{ \"a\": nul }"),
        one(JSON_SYNTAX, "openapi.json", "{ \"a\": \"\\x\" }"),
        one(JSON_SYNTAX, "openapi.json", "{ \"a\": \"b\n"),
        one(JSON_SYNTAX, "openapi.json", "{\n  \"a\": [1\n"),
        one(JSON_SYNTAX, "openapi.json", "{} {}"),
        one(
            JSON_STRING,
            "openapi.json",
            "{ \"openapi\": \"3.1.0\", \"a\": \"\\ud83d\", \"b\": \"\t\" }",
        ),
        one(YAML_SYNTAX, "openapi.yaml", "openapi: 3.1.0\ninfo:\n  title: A: B\n"),
        one(YAML_SYNTAX, "openapi.yaml", "openapi: 3.1.0\ninfo:\n\ttitle: A\n"),
        one(YAML_SYNTAX, "openapi.yaml", "openapi: 3.1.0\ntags: [a, b\n"),
        two(YAML_SYNTAX, bytes("A: [\n")),
        one(YAML_ALIAS, "openapi.yaml", "openapi: 3.1.0\ninfo: *info\n"),
        one(ALIAS_EXPANSION, "openapi.yaml", format!("a0: &a0 [x]\n{bomb}")),
        one(YAML_TAG, "openapi.yaml", "openapi: 3.1.0\ninfo: !include info.yaml\npaths: !!int x\n"),
        one(YAML_NAME, "openapi.yaml", "openapi: 3.1.0\n? [a, b]\n: c\n{id}: d\n"),
        one(SEVERAL_DOCUMENTS, "openapi.yaml", "openapi: 3.1.0\n---\nopenapi: 3.1.0\n"),
        one(MERGE_KEY, "openapi.yaml", "openapi: 3.1.0\ninfo:\n  <<: text\n"),
        one(YAML_NUMBER, "openapi.yaml", "openapi: 3.1.0\nmaximum: .inf\n"),
        one(YAML_IN_EXTENSION, "openapi.yaml", "openapi: 3.1.0\nx-role: !GetAtt Role.Arn\n"),
    ]
}

fn split() -> Vec<Fixture> {
    let mut missed =
        overlaid(codes::load::OVERLAY_OTHER_FILE, "{ target: $.paths.*.get, remove: true }");
    let document = "openapi: 3.1.0\npaths: { /a: { get: {} }, /b: { $ref: b.yaml } }\n";
    missed.files[0] = ("openapi.yaml", bytes(document));
    missed.files.push(("b.yaml", bytes("get: {}")));

    let described = "openapi: 3.1.0\ninfo: { description: { $ref: intro.md } }\n";
    let taking = "openapi: 3.1.0\ncomponents: { schemas: { A: { $ref: .env } } }\n";
    let mut hidden = one(codes::load::UNRELATED_FILE, "openapi.yaml", taking);
    hidden.files.push((".env", bytes("TOKEN=dummy")));

    let mut beside = overlaid(
        codes::load::OVERLAY_REFERENCE,
        "{ target: \"$['x-a']\", update: { maxLength: 3 } }",
    );
    beside.files[0] = ("openapi.yaml", bytes("openapi: 3.0.3\nx-a: { $ref: '#/x-b' }\nx-b: {}\n"));
    vec![missed, one(codes::load::DESCRIPTION_FILE, "openapi.yaml", described), hidden, beside]
}

fn swagger() -> Vec<Fixture> {
    use codes::load::{COLLECTION_FORMAT, NO_SCHEME, NOT_CONVERTED};
    let document =
        |code, lines: &str| one(code, "swagger.yaml", format!("swagger: '2.0'\n{lines}\n"));
    vec![
        document(
            COLLECTION_FORMAT,
            "parameters:\n  ids: { name: ids, type: array, collectionFormat: tsv }",
        ),
        document(NOT_CONVERTED, "host: 5"),
        document(NO_SCHEME, "host: example.com"),
    ]
}

fn resolve() -> Vec<Fixture> {
    use codes::resolve::{
        AMBIGUOUS_ANCHOR, CHAIN, CIRCLE, DANGLING, DYNAMIC_REFERENCE, IGNORED_SIBLINGS,
        REFERENCE_FORM, REMOTE, UNKNOWN_ID,
    };
    let chain = (0..102)
        .map(|link| format!("A{link}: {{ $ref: '#/components/schemas/A{}' }}\n", link + 1))
        .collect::<Vec<_>>()
        .concat();
    vec![
        schemas(DANGLING, "3.0.3", "Pet: {}\nA: { $ref: '#/components/schemas/Petz' }"),
        schemas(
            DANGLING,
            "3.0.3",
            "A: { $ref: '#/components/schemas/B/items' }\nB: { $ref: '#/components/schemas/C' }\nC: {}",
        ),
        schemas(DANGLING, "3.0.3", "A: { $ref: '#/openapi/a' }\nB: { $ref: '#/x-list/3' }"),
        schemas(DANGLING, "3.1.0", "A: { $ref: '#pett' }\nB: { $anchor: pet }"),
        schemas(
            REFERENCE_FORM,
            "3.0.3",
            "A: { $ref: 1 }\nB: { $ref: '#components/schemas/A' }\nC: { $ref: '#/%zz' }\nD: { $ref: '#d' }",
        ),
        schemas(CIRCLE, "3.0.3", "A: { $ref: '#/components/schemas/A' }"),
        schemas(
            CIRCLE,
            "3.1.0",
            "A: { $ref: '#/components/schemas/B' }\nB: { $ref: '#/components/schemas/C' }\nC: { $ref: '#/components/schemas/B' }",
        ),
        schemas(CHAIN, "3.1.0", &chain),
        schemas(REMOTE, "3.0.3", "A: { $ref: 'https://example.com/a.yaml#/A' }"),
        schemas(
            IGNORED_SIBLINGS,
            "3.0.3",
            "A: { $ref: '#/components/schemas/B', description: kept, nullable: true, maxLength: 3 }\nB: {}",
        ),
        schemas(
            AMBIGUOUS_ANCHOR,
            "3.1.0",
            "A: { $anchor: item }\nB: { $anchor: item }\nC: { $ref: '#item' }",
        ),
        schemas(
            DYNAMIC_REFERENCE,
            "3.1.0",
            "A: { $dynamicAnchor: item }\nB: { $dynamicAnchor: item }\nC: { $dynamicRef: '#item' }",
        ),
        schemas(
            UNKNOWN_ID,
            "3.1.0",
            "A: { $id: 'https://example.com/a', properties: { b: { $ref: b } } }",
        ),
    ]
}

/// Loads a contract and follows all references. Returns the codes and the text of the diagnostics.
fn run(fixture: &Fixture) -> (Vec<&'static str>, String) {
    let files = |path: &Path| -> io::Result<Vec<u8>> {
        match fixture.files.iter().find(|(name, _)| Path::new(name) == path) {
            Some((_, Content::Bytes(content))) => Ok(content.clone()),
            Some((_, Content::Fault(kind))) => Err(io::Error::from(*kind)),
            None => Err(io::Error::from(ErrorKind::NotFound)),
        }
    };
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let root = Path::new(fixture.files[0].0);
    let names = fixture.files.iter().map(|(name, _)| PathBuf::from(name));
    let overlays: Vec<PathBuf> = names.filter(|name| name.ends_with("overlay.yaml")).collect();
    let workspace =
        Workspace::load_with_overlays(root, &overlays, &files, &mut sources, &mut diagnostics);
    if let Some(workspace) = &workspace
        && let Some(version) = Version::of(workspace.root(), &mut diagnostics)
    {
        let resolver = Resolver::new(workspace, version);
        for node in
            workspace.documents().flat_map(Document::nodes).filter(|node| Node::is_object(*node))
        {
            resolver.follow(node, Position::Schema, &mut diagnostics);
            resolver.follow(node, Position::Schema, &mut diagnostics);
        }
    }
    let codes = diagnostics.iter().map(|diagnostic| diagnostic.code.id).collect();
    (codes, text(&diagnostics, &sources, Style::Plain))
}

#[test]
fn every_code_has_a_document() {
    let fixtures: Vec<Fixture> =
        [load(), split(), swagger(), resolve()].into_iter().flatten().collect();
    // Only the CLI knows what git ignores.
    let of_loader = codes::load::ALL.iter().filter(|code| **code != codes::load::PRIVATE_FILE);
    for code in of_loader.chain(codes::resolve::ALL) {
        let mut all = String::new();
        for fixture in fixtures.iter().filter(|fixture| fixture.code == *code) {
            let (codes, shown) = run(fixture);
            assert!(codes.contains(&code.id), "{code} expected:\n{shown}");
            all.push_str(&shown);
        }
        assert!(!all.is_empty(), "{code} has no fixture");
        insta::assert_snapshot!(code.id.to_lowercase(), all);
    }
}
