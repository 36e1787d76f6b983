//! Inheritance across files.

use counterpart_model::Shape;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use crate::lowered_from;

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
    assert_eq!(names, ["Cat", "Dog", "Eel", "PetBase"], "{}", lowered.text());
}
