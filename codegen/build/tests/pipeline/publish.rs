//! Publishing contracts: copies, rejected changes, and where both are reported.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::path::{Path, PathBuf};

use counterpart_build::{
    Build, Product, Project, Publication, projects, publish, published_versions,
};

const MANIFEST: &str = "name = \"shop\"\nversion = \"1.0.0\"\ndocument = \"shop.proto\"\n";
const SHOP: &str = include_str!("../../../proto/tests/fixtures/whole.proto");

/// An empty folder for one test.
fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("publish").join(name);
    let _ = std::fs::remove_dir_all(&folder);
    folder
}

fn write(path: &Path, text: &str) {
    std::fs::create_dir_all(path.parent().unwrap()).unwrap();
    std::fs::write(path, text).unwrap();
}

/// The code and place of each diagnostic.
fn found(product: &Product) -> Vec<String> {
    let place = |diagnostic: &counterpart_build::diagnostic::Diagnostic| {
        let span = diagnostic.labels.first()?.span;
        let source = product.sources.get(span.source);
        let at = source.position(span.start);
        Some(format!(
            "{} {}:{}:{}",
            diagnostic.code,
            source.name().rsplit("publish/protos/").next()?,
            at.line,
            at.column
        ))
    };
    product.diagnostics.iter().map(|diagnostic| place(diagnostic).unwrap_or_default()).collect()
}

fn publish_protos(folder: &Path, shop: &str) -> (Vec<String>, Publication) {
    write(&folder.join("shop/contract.toml"), MANIFEST);
    write(&folder.join("shop/shop.proto"), shop);
    let project = projects(folder).unwrap().remove(0);
    let mut product = Build::from(&project).generate(&mut |_| ()).unwrap().into_product();
    let publication = publish(&project, &mut product).unwrap();
    (found(&product), publication)
}

#[test]
fn published_protos_never_change() {
    let folder = folder("protos");
    let target = folder.join("shop/published/1.0.0");

    assert_eq!(publish_protos(&folder, SHOP), (vec![], Publication::New(target.clone())));
    assert_eq!(std::fs::read_to_string(target.join("shop.proto")).unwrap(), SHOP);
    assert_eq!(publish_protos(&folder, SHOP), (vec![], Publication::Unchanged(target.clone())));

    let rejected =
        |code: &str| (vec![format!("{code} shop/contract.toml:2:1")], Publication::Rejected);
    assert_eq!(publish_protos(&folder, &format!("// A comment.\n{SHOP}")), rejected("CP3002"));
    assert!(SHOP.contains("string article = 1;"));
    let changed = SHOP.replace("string article = 1;", "uint32 article = 1;");
    assert_eq!(publish_protos(&folder, &changed), rejected("CP3001"));
    assert_eq!(std::fs::read_to_string(target.join("shop.proto")).unwrap(), SHOP);

    std::fs::write(target.join("shop.proto"), "syntax = \"proto3\";\n").unwrap();
    let place = "shop/published/1.0.0/shop.proto:1:1";
    assert_eq!(
        publish_protos(&folder, SHOP).0,
        [format!("CP3003 {place}"), format!("CP5004 {place}")]
    );
}

const PETS: &str = "openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
paths:
  /pets:
    get:
      operationId: listPets
      responses:
        '200': { description: All pets., content: { application/json: { schema: { $ref: '../common/pet.yaml' } } } }
";

fn generated(document: &Path) -> Product {
    Build::new(document).generate(&mut |_| ()).unwrap().into_product()
}

fn publish_document(document: &Path) -> (Vec<String>, Publication) {
    let mut product = generated(document);
    let publication = publish(&Project::of_document(document), &mut product).unwrap();
    (found(&product), publication)
}

#[test]
fn a_document_of_several_files_is_published_with_all_of_them() {
    let folder = folder("several");
    let document = folder.join("api/pets.yaml");
    let pet = folder.join("common/pet.yaml");
    write(&document, PETS);
    write(&pet, "{ type: string, maxLength: 40 }\n");
    assert!(
        generated(&document).files.iter().all(|file| file.path != "version.rs"),
        "nothing is published yet"
    );

    let version = folder.join("api/published/pets/1.0.0");
    assert_eq!(publish_document(&document), (vec![], Publication::New(version.clone())));
    assert_eq!(published_versions(&document), [version.join("api/pets.yaml")]);
    assert_eq!(publish_document(&document), (vec![], Publication::Unchanged(version)));

    // The change is in the other file, and found there.
    write(&pet, "{ type: string, maxLength: 50 }\n");
    assert_eq!(publish_document(&document).1, Publication::Rejected);
    write(&document, &PETS.replace("1.0.0", "1.1.0"));
    let product = generated(&document);
    assert!(!product.has_errors(), "{:?}", found(&product));
    let changes = product.changes.unwrap();
    assert_eq!(changes.since, "1.0.0");
    assert!(
        changes.notes.iter().any(|note| note.contains("listPets") && note.contains("50")),
        "{:?}",
        changes.notes
    );
    assert!(
        product
            .files
            .iter()
            .any(|file| file.path == "version.rs" && file.text.contains("pub struct V1_0_0;"))
    );
}

#[test]
fn a_version_cannot_lead_out_of_its_folder() {
    let document = folder("path").join("openapi.yaml");
    let text = PETS.replace("$ref: '../common/pet.yaml'", "type: string");
    write(&document, &text.replace("version: 1.0.0", "version: ../../1.0.0"));
    let (diagnostics, publication) = publish_document(&document);
    assert!(
        diagnostics.iter().all(|found| found.starts_with("CP3005 ")) && !diagnostics.is_empty(),
        "{diagnostics:?}"
    );
    assert_eq!(publication, Publication::Rejected);
}
