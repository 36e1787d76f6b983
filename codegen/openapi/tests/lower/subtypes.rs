//! Inheritance across files, and from inline parents.

use counterpart_model::Shape;
use counterpart_openapi::{FormerRules, Interpretation, Options};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use crate::{Lowered, for_progenitor, lowered_from, lowered_with};

const ROOT: &str = "openapi: 3.0.3
info: { title: Pets, version: 1.0.0 }
paths: {}
components:
  schemas:
    Animal: { $ref: pet.yaml }
    Feline: { $ref: cat.yaml }
    Eel: { allOf: [{ $ref: '#/components/schemas/Animal' }] }
";

const PET: &str = "type: object
required: [kind]
properties: { kind: { type: string } }
discriminator: { propertyName: kind, mapping: { dog: ./dog.yaml, cat: Feline, eel: Eel, other: Animal } }
";

#[test]
fn a_mapped_subtype_that_adds_nothing_is_no_alias_of_its_base() {
    let subtype = "allOf: [{ $ref: pet.yaml }]";
    let files =
        [("api.yaml", ROOT), ("pet.yaml", PET), ("dog.yaml", subtype), ("cat.yaml", subtype)];
    let files =
        BTreeMap::from(files.map(|(name, text)| (PathBuf::from(name), text.as_bytes().to_vec())));
    let lowered = lowered_from(Path::new("api.yaml"), &files);
    assert!(!lowered.text().contains("infinitely recursive"), "{}", lowered.text());

    let types = &lowered.contract.as_ref().expect("a contract").types;
    let objects =
        types.iter().filter(|(_, definition)| matches!(definition.shape, Shape::Object(_)));
    let mut names: Vec<&str> =
        objects.map(|(_, definition)| definition.name.rust.as_str()).collect();
    names.sort_unstable();
    assert_eq!(names, ["AnimalBase", "Dog", "Eel", "Feline"], "{}", lowered.text());
}

const KIND: &str = "type: object, required: [kind], properties: { kind: { type: string } }";

/// Lowers a document whose only response has `schema`.
fn with_response(
    schema: &str,
    schemas: &str,
    others: &[(&str, &str)],
    options: &Options,
) -> Lowered {
    let root = format!(
        "openapi: 3.1.0
info: {{ title: Pets, version: 1.0.0 }}
paths:
  /pet:
    get:
      operationId: getPet
      responses:
        '200': {{ description: Found., content: {{ application/json: {{ schema: {schema} }} }} }}
components: {{ schemas: {{ {schemas} }} }}"
    );
    let files = others.iter().copied().chain([("api.yaml", root.as_str())]);
    let files: BTreeMap<PathBuf, Vec<u8>> =
        files.map(|(name, text)| (name.into(), text.into())).collect();
    lowered_with(Path::new("api.yaml"), &files, options)
}

/// Returns the discriminator values of all tagged unions.
fn values(lowered: &Lowered) -> Vec<&str> {
    let types = &lowered.contract.as_ref().expect("a contract").types;
    let unions = types.iter().filter_map(|(_, definition)| match &definition.shape {
        Shape::Tagged(union) => Some(&union.variants),
        _ => None,
    });
    unions.flatten().flat_map(|variant| &variant.tags).map(String::as_str).collect()
}

fn child(parent: &str, property: &str) -> String {
    format!(
        "{{ allOf: [{{ $ref: '{parent}' }}, {{ properties: {{ {property}: {{ type: integer }} }} }}] }}"
    )
}

fn models() -> String {
    format!(
        "Pet: {{ {KIND}, discriminator: {{ propertyName: kind }} }}\nCat: {}",
        child("#/Pet", "lives")
    )
}

#[test]
fn a_family_in_another_file_is_an_enum_except_for_progenitor() {
    let lower = |options: &Options| {
        with_response("{ $ref: 'models.yaml#/Pet' }", "", &[("models.yaml", &models())], options)
    };
    assert_eq!(values(&lower(&Options::default())), ["Cat"]);
    assert_eq!(values(&lower(&for_progenitor())), [""; 0]);
}

#[test]
fn a_child_in_another_file_that_disables_its_parent_is_reported() {
    let pinned = |parent: &str| {
        format!(
            "{{ allOf: [{{ $ref: '{parent}' }}, {{ properties: {{ kind: {{ const: dog }} }} }}] }}"
        )
    };
    let schemas = format!("Dog: {}", pinned("models.yaml#/Pet"));
    let models = format!("{}\nPuppy: {}", models(), pinned("#/Pet"));
    let lower = |options: &Options| {
        with_response(
            "{ $ref: 'models.yaml#/Pet' }",
            &schemas,
            &[("models.yaml", &models)],
            options,
        )
    };

    let rules = FormerRules { keeps_files_apart: true, ..FormerRules::default() };
    let apart =
        lower(&Options { interpretation: Interpretation::Former(rules), ..Options::default() });
    assert_eq!(values(&apart), ["dog"]);
    let merged = lower(&Options::default());
    assert_eq!(values(&merged), [""; 0]);
    assert!(merged.text().contains("two schemas have the value `dog`"), "{}", merged.text());
}

#[test]
fn namesakes_that_disable_an_inherited_discriminator_are_reported() {
    let parent = format!("{{ {KIND}, discriminator: {{ propertyName: kind }} }}");
    let [wild, tame] = ["claws", "lives"].map(|property| child("../pet.yaml", property));
    let files = [("pet.yaml", &*parent), ("wild/Cat.yaml", &*wild), ("tame/Cat.yaml", &*tame)];
    let union = "{ oneOf: [{ $ref: wild/Cat.yaml }, { $ref: tame/Cat.yaml }] }";

    let text = with_response(union, "", &files, &Options::default()).text();
    assert!(text.contains("two schemas have the value `Cat`"), "{text}");
}

/// Lowers an inline schema in which `MAPPING` stands for a discriminator of `Cat` and `Dog`.
fn inline(schema: &str, options: &Options) -> Lowered {
    let mapping = "discriminator: { propertyName: kind, mapping: { cat: Cat, dog: Dog } }";
    let animal = |property| {
        format!("{{ allOf: [{{ {KIND} }}, {{ properties: {{ age: {{}}, {property}: {{}} }} }}] }}")
    };
    let schemas = format!("Cat: {}, Dog: {}", animal("lives"), animal("tricks"));
    with_response(&schema.replace("MAPPING", mapping), &schemas, &[], options)
}

#[test]
fn an_inline_parent_is_an_enum_of_its_mapping() {
    let parent = format!("{{ {KIND}, MAPPING }}");
    for schema in [&parent, &format!("{{ type: array, items: {parent} }}")] {
        let lowered = inline(schema, &Options::default());
        assert_eq!(values(&lowered), ["cat", "dog"], "{}", lowered.text());
        assert!(lowered.diagnostics.is_empty(), "{}", lowered.text());
    }

    let progenitor = inline(&parent, &for_progenitor());
    assert_eq!(values(&progenitor), [""; 0]);
    assert!(progenitor.text().contains("CP1167"), "{}", progenitor.text());
}

#[test]
fn an_inline_parent_can_be_null() {
    let lowered = inline("{ type: [object, 'null'], MAPPING }", &Options::default());
    assert_eq!(values(&lowered), ["cat", "dog"]);
    assert!(lowered.text().contains("json GetPetOk?"), "{}", lowered.text());
}

#[test]
fn an_inline_schema_that_a_mapped_one_does_not_fit_stays_a_struct() {
    for schema in [
        "{ properties: { kind: { type: string }, lives: {} }, MAPPING }",
        "{ properties: { kind: { const: cat } }, MAPPING }",
        "{ properties: { kind: { type: string }, age: { type: integer } }, MAPPING }",
        "{ properties: { kind: { type: string }, age: { maximum: 30 } }, MAPPING }",
        "{ properties: { kind: { type: string }, age: { writeOnly: true } }, MAPPING }",
        "{ properties: { kind: { type: string } }, maxProperties: 2, MAPPING }",
        "{ required: [age], properties: { kind: { type: string }, age: {} }, MAPPING }",
        "{ allOf: [{ properties: { kind: { type: string } }, MAPPING }, { required: [age] }] }",
    ] {
        let lowered = inline(schema, &Options::default());
        assert_eq!(values(&lowered), [""; 0], "{schema}");
        assert!(lowered.text().contains("CP1167"), "{}", lowered.text());
    }
}
