//! `--only types`, and the table `extern-schemas` of `counterpart.toml`.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::{Path, PathBuf};

use counterpart_test_support::drift::write_if_changed;

use crate::command::folder;
use crate::workspace::run;

const COMMON: &str = "
Currency: { enum: [EUR, USD] }
Money: { type: object, properties: { currency: { $ref: '#/Currency' } }, $defs: { Unused: { enum: [a, b] } } }
Payment: { type: object, required: [kind], properties: { kind: { type: string } }, discriminator: { propertyName: kind } }
";
const PRICE: &str = "Price: { $ref: 'common.yaml#/Money' }";
const SHARING: &str =
    "extern-schemas.'../common.yaml' = '::common'\ndependencies.common.path = '../common'\n";

/// Returns the folder of the crate for a contract with these schemas. The crate `common` is next to
/// it.
fn project(name: &str, schemas: &str, options: &str) -> PathBuf {
    let root = folder(name);
    let head = "openapi: 3.1.0\ninfo: { title: Shop, version: 1.0.0 }\npaths: {}";
    write_if_changed(
        &root.join("openapi.yaml"),
        &format!("{head}\ncomponents: {{ schemas: {{ {schemas} }} }}\n"),
    );
    write_if_changed(&root.join("common.yaml"), COMMON);
    write_if_changed(
        &root.join("api/counterpart.toml"),
        &format!("document = '../openapi.yaml'\n{options}"),
    );
    root.join("api")
}

fn read(folder: &Path, file: &str) -> String {
    fs::read_to_string(folder.join(file)).unwrap()
}

#[test]
fn each_form_of_a_file_of_schemas_gives_a_crate_without_warnings() {
    let money = "{ type: object, properties: { cents: { type: integer } } }";
    let forms = [
        format!(
            "openapi: 3.0.3\ninfo: {{ title: A, version: 1.0.0 }}\ncomponents: {{ schemas: {{ Money: {money} }} }}"
        ),
        format!("components: {{ schemas: {{ Money: {money} }} }}"),
        format!("$defs: {{ Money: {money} }}"),
        format!("Money: {money}"),
        money.to_owned(),
    ];
    for form in forms {
        let root = folder("shared-forms");
        write_if_changed(&root.join("money.yaml"), &form);
        let printed = run(&root, "generate money.yaml --output common --only types", 0);
        // The summary would also count diagnostics.
        assert!(printed.lines().any(|line| line == "1 type"), "{form}\n{printed}");
        assert!(read(&root, "common/src/types.rs").contains("pub struct Money,"), "{form}");
        assert!(!read(&root, "common/Cargo.toml").contains("counterpart/server"));
        run(&root.join("common"), "check", 0);
    }
}

#[test]
fn a_crate_of_types_accepts_the_formats_of_its_contracts() {
    let folder = project("shared-formats", "", "");
    let options = "document = '../common.yaml'\nonly = 'types'\nformats.decimal = 'f64'";
    write_if_changed(&folder.join("counterpart.toml"), options);
    run(&folder, "check", 0);
    run(&folder, "generate", 0);
}

#[test]
fn fingerprints_differ_for_the_types_that_an_option_changes() {
    let cases =
        [("", [true, true]), ("only = 'client'", [true, true]), ("tolerant = true", [true, false])];
    for (options, expected) in cases {
        let api = project("shared-fingerprints", PRICE, &format!("{options}\n{SHARING}"));
        run(api.parent().unwrap(), "generate common.yaml --output common --only types", 0);
        run(&api, "generate", 0);
        let declared = read(&api, "../common/src/fingerprints.rs");
        let types = read(&api, "src/types.rs");
        let agrees = |name: &str| {
            let (_, rest) =
                types.split_once(&format!("::common::fingerprints::{name} == ")).unwrap();
            declared
                .contains(&format!("pub const {name}: u32 = {};", rest.split(',').next().unwrap()))
        };
        assert_eq!(["Money", "Currency"].map(agrees), expected, "{options}");
    }
}

#[test]
fn what_cannot_be_shared_is_refused() {
    let subtype = "Card: { allOf: [{ $ref: 'common.yaml#/Payment' }, { properties: { holder: { type: string } } }] }, \
                   Any: { $ref: 'common.yaml#/Payment' }";
    let cases = [
        (subtype, SHARING.to_owned(), "needs another type for `Payment` than `::common` has"),
        (
            "A: { $ref: 'common.yaml#/Money/$defs/Unused' }",
            SHARING.to_owned(),
            "has no type for `#/Money/$defs/Unused`",
        ),
        ("A: { type: string }", SHARING.to_owned(), "does not refer to"),
        (PRICE, format!("schemas.Money.derive = 'Ord'\n{SHARING}"), "`[schemas]` cannot change it"),
        (
            PRICE,
            format!("client = 'progenitor'\n{SHARING}"),
            "`extern-schemas` has no effect on progenitor-style clients",
        ),
        (PRICE, SHARING.replace("'::common'", "'common'"), "is not an absolute crate path"),
        (PRICE, SHARING.replace("'::common'", "'::common::types'"), "use `::common`"),
        (
            PRICE,
            SHARING.replace("'::common'", "'::other'"),
            "`other` crate in `extern-schemas` is not a dependency",
        ),
        (PRICE, SHARING.replace("common.yaml", "missing.yaml"), "does not exist"),
        (
            PRICE,
            "only = 'types'\ntolerant = true".to_owned(),
            "`--tolerant` has no effect on a types-only crate",
        ),
    ];
    for (schemas, options, expected) in cases {
        let printed = run(&project("shared-refused", schemas, &options), "generate", 2);
        assert!(printed.contains(expected), "{options}\n{printed}");
    }
}

#[test]
fn the_advice_fits_a_file_of_schemas() {
    let root = folder("shared-advice");
    write_if_changed(&root.join("common.yaml"), COMMON);
    assert!(run(&root, "generate common.yaml --output common", 1).contains("`--only types`"));

    let head = "openapi: 3.1.0\ninfo: { title: Common, version: 1.0.0 }";
    write_if_changed(
        &root.join("common.yaml"),
        &format!("{head}\ncomponents: {{ schemas: {{ Id: {{ type: string }} }} }}"),
    );
    run(&root, "generate common.yaml --output common --only types", 0);
    let printed = run(&root.join("common"), "publish", 0);
    assert!(printed.contains("published as") && !printed.contains("type Implements"), "{printed}");
}

/// OpenAPI 3.0 ignores what is next to `$ref`.
const JAR: &str = "
Lid: { type: string }
Jar: { type: object, properties: { lid: { $ref: '#/Lid', nullable: true } } }
";

/// Like [`project`], with a contract of this version that uses `Jar`. It generates `common`.
fn project_with_jar(version: &str, common: &str) -> PathBuf {
    let api = project("shared-dialects", "A: { $ref: 'common.yaml#/Jar' }", SHARING);
    let root = api.parent().unwrap();
    write_if_changed(
        &root.join("openapi.yaml"),
        &read(root, "openapi.yaml").replace("3.1.0", version),
    );
    write_if_changed(&root.join("common.yaml"), common);

    let printed = run(root, "generate common.yaml --output common --only types", 0);
    assert!(read(root, "common/src/types.rs").contains("pub struct Jar"), "{common}\n{printed}");
    api
}

#[test]
fn a_file_of_schemas_has_the_version_that_it_names_or_that_its_keywords_show() {
    let named = format!("openapi: 3.0.3\n{JAR}");
    let in_example =
        JAR.replace("nullable: true } }", "maxLength: 1 } }, example: { nullable: true }");
    let mixed = JAR.replace("type: object,", "type: object, unevaluatedProperties: false,");
    for (version, common) in
        [("3.0.3", JAR), ("3.0.3", &named), ("3.1.0", &in_example), ("3.1.0", &mixed)]
    {
        let api = project_with_jar(version, common);
        run(&api, "generate", 0);

        let types = read(&api, "src/types.rs");
        let (_, rest) = types.split_once("::common::fingerprints::Jar == ").unwrap();
        let constant = format!("pub const Jar: u32 = {};", rest.split(',').next().unwrap());
        assert!(read(&api, "../common/src/fingerprints.rs").contains(&constant), "{common}");
    }

    let printed = run(&project_with_jar("3.1.0", JAR), "generate", 2);
    assert!(printed.contains("because the property `lid` differs"), "{printed}");
    assert!(printed.contains("add `openapi: 3.1.0` at the top"), "{printed}");
}

#[test]
fn a_file_without_schemas_is_a_warning() {
    let root = folder("shared-empty");
    write_if_changed(
        &root.join("common.yaml"),
        "openapi: 3.0.3\ninfo: { title: A, version: 1.0.0 }\npaths: {}",
    );
    let printed = run(&root, "generate common.yaml --output common --only types", 0);
    assert!(
        printed.contains("the file has no schemas") && printed.contains("0 types"),
        "{printed}"
    );
}

#[test]
fn a_contract_in_swagger_advises_its_own_version() {
    let common = "definitions: { Jar: { type: object, required: [lid], properties: { lid: { type: string, x-nullable: true } } } }";
    let api = project("shared-swagger", "", SHARING);
    let root = api.parent().unwrap();
    let contract = "swagger: '2.0'\ninfo: { title: Shop, version: 1.0.0 }\npaths: {}\n\
                    definitions: { A: { $ref: 'common.yaml#/definitions/Jar' } }";
    write_if_changed(&root.join("openapi.yaml"), contract);
    write_if_changed(&root.join("common.yaml"), common);
    let printed = run(&api, "generate", 2);
    assert!(printed.contains("add `swagger: '2.0'` at the top"), "{printed}");

    write_if_changed(&root.join("common.yaml"), &format!("swagger: '2.0'\n{common}"));
    run(&api, "generate", 0);
}

#[test]
fn shared_types_are_read_with_the_words_of_the_contract() {
    let options = format!("words = 'IDs'\n{SHARING}");
    let api = project("shared-words", "A: { $ref: 'common.yaml#/JarIDs' }", &options);
    let common = "JarIDs: { type: object, properties: { IDs: { type: string } } }";
    write_if_changed(&api.join("../common.yaml"), common);
    run(&api, "generate", 0);
    assert!(read(&api, "src/types.rs").contains("::common::types::JarIds"));
}

#[test]
fn a_read_only_discriminator_that_only_the_contract_knows_is_explained() {
    let variants = "[{ $ref: 'common.yaml#/Cat' }, { $ref: 'common.yaml#/Dog' }]";
    let pet = format!("Pet: {{ oneOf: {variants}, discriminator: {{ propertyName: kind }} }}");
    let api = project("shared-discriminator", &pet, SHARING);
    let read_only = "{ type: string, readOnly: true }";
    let cat =
        format!("Cat: {{ type: object, properties: {{ id: {read_only}, kind: {read_only} }} }}");
    write_if_changed(&api.join("../common.yaml"), &format!("{cat}\nDog: {{ type: object }}"));

    let body =
        "{ content: { application/json: { schema: { $ref: '#/components/schemas/Pet' } } } }";
    let put =
        format!("{{ requestBody: {body}, responses: {{ '204': {{ description: Done. }} }} }}");
    let paths = format!("paths: {{ /: {{ put: {put} }} }}");
    let document = read(&api, "../openapi.yaml").replace("paths: {}", &paths);
    write_if_changed(&api.join("../openapi.yaml"), &document);

    let printed = run(&api, "generate", 2);
    assert!(printed.contains("`kind` is a union's discriminator in only one"), "{printed}");
}
