//! Contracts that are split into files.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod public;
mod refile;
mod sections;
mod snapshots;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use counterpart_build::LoadedDocument;
use counterpart_document::load::Disk;
use counterpart_test_support::components::slow_tests;
use counterpart_test_support::dependencies::{manifest_table, reusing_cargo};
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::programs::Program;
use serde_json::{Value, json};

use crate::command::{counterpart, folder, text};
use crate::workspace::run;

const PET: &str = "{ type: object, required: [kind], properties: { kind: { type: string } }";
const FAMILY: &str = "
Pet: { type: object, required: [kind], properties: { kind: { type: string } }, discriminator: { propertyName: kind } }
Cat: { allOf: [{ $ref: '#/Pet' }, { required: [name, color], properties: { name: { type: string }, color: { type: string }, chip: { type: string, writeOnly: true } } }] }
Dog: { allOf: [{ $ref: '#/Pet' }, { properties: { tricks: { type: integer } } }] }
";
const LISTED: &str = "Pet: { $ref: 'models.yaml#/Pet' }, Cat: { $ref: 'models.yaml#/Cat' }";
const ENTRY: &str = "{ $ref: '#/components/schemas/Pet' }";

/// A document whose only operation takes and returns `schema`.
fn document(schema: &str, schemas: &str) -> String {
    let content = format!("content: {{ application/json: {{ schema: {schema} }} }}");
    format!(
        "openapi: 3.1.0
info: {{ title: Pets, version: 1.0.0 }}
paths:
  /pets:
    post:
      operationId: addPet
      requestBody: {{ required: true, {content} }}
      responses: {{ '200': {{ description: A., {content} }}, '400': {{ description: B. }} }}
components: {{ schemas: {{ {schemas} }} }}
"
    )
}

/// A workspace with a root document, other files, and the options of an `api` crate.
fn project(name: &str, document: &str, files: &[(&str, &str)]) -> PathBuf {
    let root = folder(name);
    write_if_changed(&root.join("Cargo.toml"), "[workspace]\n");
    write_if_changed(&root.join("openapi.yaml"), document);
    files.iter().for_each(|(name, text)| write_if_changed(&root.join(name), text));
    set_options(&root, "");
    root
}

fn family(name: &str) -> PathBuf {
    project(name, &document(ENTRY, LISTED), &[("models.yaml", FAMILY)])
}

fn set_options(root: &Path, options: &str) {
    let text = format!("document = '../openapi.yaml'\n{options}\n");
    write_if_changed(&root.join("api/counterpart.toml"), &text);
}

fn generate(root: &Path) -> String {
    run(&root.join("api"), "generate", 0)
}

fn read(root: &Path, file: &str) -> String {
    fs::read_to_string(root.join(file)).unwrap()
}

fn edit(root: &Path, file: &str, old: &str, new: &str) {
    let text = read(root, file);
    assert!(text.contains(old), "{text}");
    write_if_changed(&root.join(file), &text.replace(old, new));
}

fn bundled_schemas(root: &Path) -> Value {
    serde_json::from_str::<Value>(&read(root, "api/openapi.json")).unwrap()["components"]["schemas"]
        .take()
}

#[track_caller]
fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "`{part}` is missing from:\n{text}");
    }
}

#[test]
fn a_parent_finds_its_children() {
    let root = family("layouts-family");
    assert!(!generate(&root).contains("CP11"));
    assert!(!run(&root, "check", 0).contains("CP11"));
    let types = read(&root, "api/src/types.rs");
    assert_has(&types, &["pub enum Pet by", "Dog(Dog)"]);
    assert!(!types.contains("ModelsPet"), "{types}");
    let schemas = bundled_schemas(&root);
    let mut names: Vec<_> = schemas.as_object().unwrap().keys().collect();
    names.sort();
    assert_eq!(names, ["Cat", "Dog", "Pet"]);
}

#[test]
fn a_file_is_named_by_its_entry_or_else_its_stem() {
    let union = "{ oneOf: [{ $ref: ./cat_v1.yaml }, { $ref: Dog.yaml }], \
                 discriminator: { propertyName: kind } }";
    let variant = format!("{PET} }}");
    let files = [("Pet.yaml", union), ("cat_v1.yaml", &variant), ("Dog.yaml", &variant)];
    let listed = "Pet: { $ref: Pet.yaml }, Cat: { $ref: cat_v1.yaml }, Tom: { $ref: cat_v1.yaml }";
    let root = project("layouts-files", &document(ENTRY, listed), &files);
    // The variants are alike, so only their assumed values are still reported.
    assert!(!generate(&root).replace("CP1169", "").contains("CP11"));
    let parts = ["Cat(Cat) adds \"Cat\"", "Dog(Dog) adds \"Dog\"", "pub type Tom = Cat;"];
    assert_has(&read(&root, "api/src/types.rs"), &parts);
}

#[test]
fn a_mapping_can_name_an_entry() {
    let models = format!(
        "Pet: {{ oneOf: [{{ $ref: '#/Cat' }}, {{ $ref: '#/Dog' }}], \
         discriminator: {{ propertyName: kind, mapping: {{ cat: Cat }} }} }}
Cat: {PET} }}
Dog: {PET} }}"
    );
    let root = project("layouts-mapping", &document(ENTRY, LISTED), &[("models.yaml", &models)]);
    assert!(!generate(&root).contains("CP11"));
    assert_has(&read(&root, "api/src/types.rs"), &["Cat(Cat) adds \"cat\""]);
}

#[test]
fn a_renamed_variant_keeps_its_value_except_for_progenitor() {
    let models = format!(
        "Pet: {{ oneOf: [{{ $ref: '#/Cat' }}, {{ $ref: '#/Dog' }}], \
         discriminator: {{ propertyName: kind }} }}
Cat: {PET} }}
Dog: {PET} }}"
    );
    // An entry with another name stays an alias, and the root has a `Cat` of its own.
    let listed = "Animal: { $ref: 'models.yaml#/Pet' }, Cat: { type: string }";
    let document = document("{ $ref: '#/components/schemas/Animal' }", listed);
    let root = project("layouts-clash", &document, &[("models.yaml", &models)]);
    generate(&root);
    let mapping = &bundled_schemas(&root)["Pet"]["discriminator"]["mapping"];
    assert_eq!(*mapping, json!({ "Cat": "#/components/schemas/Cat2" }));
    assert_has(&read(&root, "api/src/types.rs"), &["pub type Animal = Pet;"]);

    let root = family("layouts-progenitor");
    edit(&root, "openapi.yaml", "3.1.0", "3.0.3");
    set_options(&root, "client = 'progenitor'");
    generate(&root);
    assert_has(&read(&root, "api/src/lib.rs"), &["pub struct Cat2"]);
}

#[test]
fn an_xml_element_is_named_after_its_schema() {
    let list = "{ type: array, xml: { name: pets }, items: { $ref: 'models.yaml#/Cat' } }";
    let document = document(list, "").replace("application/json", "application/xml");
    let models = format!("Cat: {PET} }}");
    let root = project("layouts-xml", &document, &[("models.yaml", &models)]);
    generate(&root);
    assert_has(&read(&root, "api/src/operations.rs"), &["\"Cat\""]);
}

#[test]
fn a_swagger_family_in_another_file_includes_its_parent() {
    let document = "swagger: '2.0'
info: { title: Pets, version: 1.0.0 }
paths: { /pets: { get: { responses: { 200: { description: A., schema: { $ref: 'models.yaml#/Pet' } } } } } }
";
    let models = FAMILY.replace("{ propertyName: kind }", "kind");
    let root = project("layouts-swagger", document, &[("models.yaml", &models)]);
    generate(&root);
    assert_has(&read(&root, "api/src/types.rs"), &["Cat(Cat)", "Dog(Dog)", "Pet(PetBase)"]);
}

#[test]
fn moving_a_schema_to_another_file_changes_no_type() {
    let models = format!("Pet: {PET} }}");
    let single = document(ENTRY, &models);
    let root = project("layouts-move", &single, &[("models.yaml", &models)]);
    generate(&root);
    let types = read(&root, "api/src/types.rs");

    let split = document(ENTRY, "Pet: { $ref: 'models.yaml#/Pet' }");
    write_if_changed(&root.join("openapi.yaml"), &split);
    generate(&root);
    assert_eq!(read(&root, "api/src/types.rs"), types);
}

#[test]
fn tools_and_diff_merge_files() {
    let root = family("layouts-tools");
    let contract = LoadedDocument::open(root.join("openapi.yaml"), &Disk).unwrap().contract;
    let names: Vec<_> = contract.types.iter().map(|(_, one)| &one.name.rust).collect();
    assert_eq!(names, ["Pet", "Cat", "Dog"]);

    let single = FAMILY.trim().replace('\n', ", ").replace("#/", "#/components/schemas/");
    write_if_changed(&root.join("old.yaml"), &document(ENTRY, &single));
    run(&root, "diff old.yaml openapi.yaml", 0);
}

#[test]
fn conform_merges_files() {
    let listing = |content: &str| {
        format!(
            "openapi: 3.1.0
info: {{ title: Pets, version: 1.0.0 }}
paths: {{ /pet: {{ get: {{ responses: {{ '200': {{ description: A., content: {{ application/json: {content} }} }} }} }} }} }}
"
        )
    };
    // The server's cat has no name, which only matters if `Pet` has children.
    let server = listing("{ example: { kind: Cat } }");
    let files = [("models.yaml", FAMILY), ("server.yaml", &server)];
    let root =
        project("layouts-conform", &listing("{ schema: { $ref: 'models.yaml#/Pet' } }"), &files);
    let mut mock = Command::new(env!("CARGO_BIN_EXE_counterpart"));
    mock.args(["mock", "server.yaml", "--listen", "0"]).current_dir(&root);
    let mut mock = Program::start(mock.stdout(Stdio::piped()).stderr(Stdio::null()));
    let conform =
        format!("conform http://{} --timeout=120 --time=600", mock.read_address().unwrap());

    assert_has(&run(&root, &conform, 1), &["`name`"]);
}

#[test]
fn accepted_ids_from_unmerged_files_match() {
    let models = "Pet: { type: object, properties: { name: { type: string, maxLength: 9 }, \
                  data: { type: string, contentSchema: { items: { $ref: '#/Cat' } } } } }
Cat: { type: integer }";
    let files = [("models.yaml", models), ("old/models.yaml", models)];
    let document = document("{ $ref: 'models.yaml#/Pet' }", LISTED);
    let root = project("layouts-ids", &document, &files);
    write_if_changed(&root.join("old/openapi.yaml"), &document);
    edit(&root, "models.yaml", "maxLength: 9", "maxLength: 5");
    edit(&root, "models.yaml", "type: integer", "type: boolean");

    // These are the IDs that 0.1.9 prints.
    write_if_changed(&root.join("accepted.txt"), include_str!("accepted.txt"));
    run(&root, "diff old/openapi.yaml openapi.yaml", 1);
    let output = run(&root, "diff old/openapi.yaml openapi.yaml --accept accepted.txt", 0);
    assert!(!output.contains("warning"), "{output}");
}

#[test]
fn an_accepted_id_only_matches_its_own_change_among_several_at_one_position() {
    let models = |variants: &str| {
        let schemas =
            ["Cat", "Dog", "Fox", "Hen"].map(|name| format!("{name}: {PET} }}\n")).concat();
        format!(
            "{schemas}Pet: {{ oneOf: [{{ $ref: '#/Cat' }}, {{ $ref: '#/Dog' }}, {variants}], \
                 discriminator: {{ propertyName: kind }} }}"
        )
    };
    let listed =
        ["Pet", "Fox", "Hen"].map(|name| format!("{name}: {{ $ref: 'models.yaml#/{name}' }}"));
    let document = document(ENTRY, &listed.join(", "));
    let (old, new) = (models("{ $ref: '#/Fox' }, { $ref: '#/Hen' }"), models(""));
    let files =
        [("models.yaml", &*new), ("old/models.yaml", &old), ("old/openapi.yaml", &document)];
    let root = project("layouts-siblings", &document, &files);
    let diff = "diff old/openapi.yaml openapi.yaml --accept accepted.txt";

    // These are the IDs that 0.1.9 prints.
    let (fox, hen) =
        ("request-variant-removed:e2ded342da4c", "request-variant-removed:493214a7e137");
    write_if_changed(&root.join("accepted.txt"), &format!("{fox}\n{hen}\n"));
    run(&root, diff, 0);
    for (id, accepted, open) in [(fox, "`Fox`", "`Hen`"), (hen, "`Hen`", "`Fox`")] {
        write_if_changed(&root.join("accepted.txt"), id);
        let output = run(&root, &format!("{diff} --format accepted"), 1);
        assert!(output.contains(open) && !output.contains(accepted), "{output}");
    }
}

#[test]
fn accepted_ids_match_if_merging_renames_several_removed_variants() {
    let variant = |name| format!("{{ required: [{name}], properties: {{ {name}: {{}} }} }}");
    let models = format!("Fox: {}\nHen: {}", variant("fox"), variant("hen"));
    let (fox, hen) = (variant("fox"), variant("hen"));
    let diff = "diff old/openapi.yaml openapi.yaml --accept accepted.txt";

    // These are the IDs that 0.1.9 prints. It takes the variants in `models.yaml` for one change.
    for ([first, second], ids) in [
        (["fox_v1.yaml", "hen_v1.yaml"], &["1fc6bffe9b28", "1fc42081ac94"][..]),
        (["models.yaml#/Fox", "models.yaml#/Hen"], &["8b5db4b6de39"]),
    ] {
        let listed = format!("Fox: {{ $ref: '{first}' }}, Hen: {{ $ref: '{second}' }}");
        let union = |rest: &str| {
            document(
                &format!("{{ anyOf: [{{ type: string }}, {{ type: integer }}, {rest}] }}"),
                &listed,
            )
        };
        let root = project("layouts-renamed-variants", &union(""), &[]);
        let old = union(&format!("{{ $ref: '{first}' }}, {{ $ref: '{second}' }}"));
        write_if_changed(&root.join("old/openapi.yaml"), &old);
        for (file, text) in [("fox_v1.yaml", &fox), ("hen_v1.yaml", &hen), ("models.yaml", &models)]
        {
            write_if_changed(&root.join(file), text);
            write_if_changed(&root.join("old").join(file), text);
        }

        for count in 0..=ids.len() {
            let lines = ids[..count].iter().map(|id| format!("request-variant-removed:{id}"));
            let lines: Vec<_> = lines.collect();
            write_if_changed(&root.join("accepted.txt"), &lines.join("\n"));
            run(&root, diff, i32::from(count < ids.len()));
        }
    }
}

#[test]
fn an_unmerged_id_accepts_exactly_the_changes_for_its_edit() {
    let pet = |name: &str, limit: &str| {
        let note = format!("note: {{ type: string, maxLength: {limit} }}");
        format!("{{ required: [{name}], properties: {{ {name}: {{ type: string }}, {note} }} }}")
    };
    let both = "{ properties: { new: { $ref: v2.yaml }, old: { $ref: Pet.yaml } } }";
    let union = format!("Pet: {{ anyOf: [{}, {}] }}", pet("a", "99"), pet("b", "199"));
    let family = FAMILY.replacen("{ kind:", "{ note: { type: string, maxLength: 99 }, kind:", 1);
    // Each row has the body, the entries, the files, and the IDs that 0.1.12 prints without
    // `merge-files`, each with the number of changes that it accepts.
    for (body, listed, files, expected) in [
        // Merging names another schema `Pet`.
        (
            both,
            "Pet: { $ref: v2.yaml }, Legacy: { $ref: Pet.yaml }",
            vec![("v2.yaml", pet("a", "99")), ("Pet.yaml", pet("b", "99"))],
            // The last ID is what it prints for `v2.yaml` with the key.
            &[("215346e6bc92", 1), ("215346e6bc92 94728c130ff7", 2), ("46cdf63bac5a", 1)][..],
        ),
        (
            ENTRY,
            "Pet: { $ref: 'models.yaml#/Pet' }",
            vec![("models.yaml", union)],
            &[("9be6e3bfaea7", 1), ("ab5a3e5e3dab", 1)],
        ),
        (ENTRY, LISTED, vec![("models.yaml", family)], &[("ab5a3e5e3dab", 2)]),
    ] {
        let document = document(body, listed);
        let root = project("layouts-same-edit", &document, &[]);
        write_if_changed(&root.join("old/openapi.yaml"), &document);
        for (file, text) in files {
            write_if_changed(&root.join("old").join(file), &text);
            write_if_changed(&root.join(file), &text.replace("99", "11"));
        }
        for (hashes, count) in expected {
            let line = |hash| format!("request-max-length-decreased:{hash}\n");
            let id: String = hashes.split(' ').map(line).collect();
            write_if_changed(&root.join("accepted.txt"), &id);
            let arguments = [
                "diff",
                "old/openapi.yaml",
                "openapi.yaml",
                "--accept=accepted.txt",
                "--format=json",
            ];
            let report: Value =
                serde_json::from_slice(&counterpart(&root, &arguments).stdout).unwrap();
            let changes = report["changes"].as_array().unwrap().iter();
            assert_eq!(changes.filter(|change| change["accepted"] == true).count(), *count, "{id}");
        }
    }
}

#[test]
fn a_mapping_inside_all_of_is_reported_for_the_parent_only() {
    let mapping = "discriminator: { propertyName: kind, mapping: { cat: Cat } }";
    for (parent, warnings) in [
        (format!("allOf: [{PET} }}, {{ {mapping} }}]"), 1),
        (format!("allOf: [{PET} }}], {mapping}"), 0),
    ] {
        let schemas = format!(
            "Pet: {{ {parent} }}, Cat: {{ allOf: [{ENTRY}, {{ required: [name], properties: {{ name: {{}} }} }}] }}"
        );
        let output = generate(&project("layouts-all-of", &document(ENTRY, &schemas), &[]));
        assert_eq!(output.matches("warning[CP1167]").count(), warnings, "{output}");
    }
}

#[test]
fn a_mapping_inside_all_of_is_not_reported_if_a_union_uses_it() {
    let mapping = "discriminator: { propertyName: kind, mapping: { cat: Cat, dog: Dog } }";
    let child =
        |property| format!("{{ allOf: [{ENTRY}, {{ properties: {{ {property}: {{}} }} }}] }}");
    let schemas = format!(
        "Pet: {{ allOf: [{PET} }}, {{ {mapping} }}] }}, Cat: {}, Dog: {}",
        child("lives"),
        child("tricks")
    );
    let union =
        "{ oneOf: [{ $ref: '#/components/schemas/Cat' }, { $ref: '#/components/schemas/Dog' }] }";
    let output = generate(&project("layouts-all-of-union", &document(union, &schemas), &[]));
    assert!(!output.contains("CP1167"), "{output}");
}

#[test]
fn moving_a_schema_out_of_an_unsupported_part_is_no_change() {
    let with_header = |schema: &str, schemas: &str| {
        let header = format!("{{ content: {{ application/json: {{ schema: {schema} }} }} }}");
        let response = format!("description: B., headers: {{ Pet: {header} }}");
        document("{ type: string }", schemas).replace("description: B.", &response)
    };
    let models = format!("Pet: {PET} }}");
    let old = with_header(ENTRY, &models);
    let new = with_header("{ $ref: 'models.yaml#/Pet' }", "");
    let root = project("layouts-header", &new, &[("models.yaml", &models), ("old.yaml", &old)]);
    run(&root, "diff old.yaml openapi.yaml", 0);

    edit(&root, "models.yaml", "type: string", "type: integer");
    assert_has(&run(&root, "diff old.yaml openapi.yaml", 1), &["unsupported-part-changed"]);
}

#[test]
fn a_borrower_reuses_the_types_of_a_split_contract() {
    for only in ["client", "types"] {
        let root = family("layouts-lender");
        set_options(&root, &format!("only = '{only}'"));
        generate(&root);
        let borrower = document("{ $ref: 'openapi.yaml#/components/schemas/Pet' }", "");
        write_if_changed(&root.join("shop.yaml"), &borrower);

        let options = "document = '../shop.yaml'\nonly = 'client'
extern-schemas.'../openapi.yaml' = '::api'\ndependencies.api.path = '../api'\n";
        write_if_changed(&root.join("shop/counterpart.toml"), options);
        run(&root.join("shop"), "generate", 0);
        assert_has(&read(&root, "shop/src/types.rs"), &["pub use ::api::types::Pet;"]);
    }
}

#[test]
fn a_lender_with_unreadable_options_is_refused() {
    let document = document("{ $ref: 'models.yaml#/Pet' }", "");
    let root =
        project("layouts-registry", &document, &[("models.yaml", &format!("Pet: {PET} }}"))]);
    let borrowing = "extern-schemas.'../models.yaml' = '::common'\ndependencies.common";
    set_options(&root, &format!("{borrowing}.path = '../common'"));
    write_if_changed(&root.join("common/src/fingerprints.rs"), "");
    write_if_changed(&root.join("common/counterpart.toml"), "merge-files = 7");
    assert_has(&run(&root.join("api"), "generate", 2), &["common", "counterpart.toml"]);
}

const PROGRAM: &str = r#"
use api::prelude::*;
use api::types::{Cat, CatFields, CatRequest, CatRequestFields};
use api::types::{Pet, PetRequest};

struct Shelter;

impl Api for Shelter {
    async fn add_pet(&self, _call: Call, request: AddPetRequest) -> AddPetResult {
        let PetRequest::Cat(cat) = request.body else { panic!("expected a cat") };
        let name = format!("{} {}", cat.name, cat.chip.unwrap());
        Ok(Pet::Cat(Cat::new(CatFields { name, color: cat.color })))
    }
}

#[tokio::main(flavor = "current_thread")]
async fn main() {
    let client = Client::new(Router { api: Shelter }.into_service());
    let fields = CatRequestFields { name: "Tom".into(), color: "gray".into() };
    let cat = PetRequest::Cat(CatRequest::new(fields).with_chip("7"));
    let Pet::Cat(Cat { name, .. }) = client.add_pet(cat).await.unwrap() else { return };
    print!("{name}");
}
"#;

#[test]
fn a_merged_crate_is_compiled_and_called() {
    if !slow_tests() {
        return;
    }
    let root = family("layouts-compiled");
    let repository = counterpart_test_support::root();
    let runtime = repository.join("codegen/runtime");
    set_options(&root, &format!("runtime = '{}'", runtime.display()));
    generate(&root);

    let manifest = "[package]\nname = 'split-pets'\nedition = '2024'\n[workspace]
[dependencies]\napi.path = 'api'\ntokio = { version = '1', features = ['macros', 'rt'] }\n";
    write_if_changed(&root.join("Cargo.toml"), &format!("{manifest}{}", manifest_table()));
    write_if_changed(&root.join("src/main.rs"), PROGRAM);
    fs::copy(repository.join("Cargo.lock"), root.join("Cargo.lock")).unwrap();
    let output = reusing_cargo(&root).arg("run").output().unwrap();
    assert_eq!(String::from_utf8_lossy(&output.stdout), "Tom 7", "{}", text(&output));
}
