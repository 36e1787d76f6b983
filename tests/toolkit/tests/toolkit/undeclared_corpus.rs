//! Adds undeclared properties at random depths of the corpus's schemas, and checks that they all
//! survive in a client with `keep-undeclared-properties`.
//!
//! The types of a few small documents are compiled, or those of the whole corpus in a soak run.

use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};

use counterpart_build::{Build, Product, Sides};
use counterpart_model::{Additional, Shape, Type, TypeId, UnionVariant};
use counterpart_test_support::components::slow_tests;
use counterpart_test_support::dependencies::{manifest_table, reusing_cargo};
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::random::{Random, sample_or_all, sample_within, seed};
use counterpart_test_support::{corpus, root};
use counterpart_values::{Sampler, Side, Validator};
use serde_json::{Value, json};

/// The size of the documents that are compiled outside a soak run, in bytes.
const SAMPLE_BYTES: u64 = 150_000;

/// Reads a type's path and a body from each line of `cases.tsv`, and prints the body encoded again.
const PROGRAM: &str = r#"
fn recode<T: counterpart::Decode + counterpart::Encode>(body: &str) -> String {
    match counterpart::decode_tolerantly::<T>(body.as_bytes()) {
        Ok(value) => counterpart::encode_to_string(&value),
        Err(error) => counterpart::encode_to_string(&error.to_string()),
    }
}

fn main() {
    for line in std::fs::read_to_string("cases.tsv").unwrap().lines() {
        let (name, body) = line.split_once('\t').unwrap();
        println!("{}", TYPES.iter().find(|(known, _)| *known == name).unwrap().1(body));
    }
}
"#;

struct Case {
    /// The type's path in the program.
    ty: String,
    body: Value,
    /// The JSON pointers of the undeclared properties.
    added: Vec<String>,
}

#[test]
fn undeclared_properties_survive_at_every_depth() {
    if !slow_tests() {
        return;
    }
    let documents = corpus::documents_up_to(sample_or_all(SAMPLE_BYTES / 2, u64::MAX));
    let mut documents =
        sample_within(documents, SAMPLE_BYTES, |path| fs::metadata(path).unwrap().len());
    // This one has nested objects, whichever others the seed picks.
    documents.push(root().join("tests/toolkit/constructs/borrowed/zoo.yaml"));

    let mut depths = Vec::new();
    // A soak run would need too much memory to compile everything at once.
    for batch in documents.chunks(sample_or_all(usize::MAX, 1)) {
        let project = Path::new(env!("CARGO_TARGET_TMPDIR")).join("undeclared");
        let cases = write_project(batch, &project);
        let output = reusing_cargo(&project)
            .args(["run", "--quiet"])
            .current_dir(&project)
            .output()
            .unwrap();
        assert!(output.status.success(), "{batch:?}\n{}", String::from_utf8_lossy(&output.stderr));

        let printed = String::from_utf8(output.stdout).unwrap();
        assert_eq!(printed.lines().count(), cases.len());
        for (Case { ty, body, added }, line) in cases.iter().zip(printed.lines()) {
            let sent: Value = serde_json::from_str(line).unwrap();
            for pointer in added {
                let place = format!("{ty} of {batch:?} at {pointer}, seed {}", seed());
                assert_eq!(sent.pointer(pointer), body.pointer(pointer), "{place}\n{body}\n{sent}");
                depths.push(pointer.matches('/').count());
            }
        }
    }
    println!("{} properties in {} documents", depths.len(), documents.len());
    assert!(depths.contains(&1) && depths.iter().any(|depth| *depth > 2));
}

/// Writes a program with the types of these documents, and the cases that it reads.
fn write_project(documents: &[PathBuf], project: &Path) -> Vec<Case> {
    let mut main = "#![allow(warnings)]\n#![recursion_limit = \"2048\"]\n".to_owned();
    let mut cases = Vec::new();
    for (index, document) in documents.iter().enumerate() {
        let build = Build::new(document).sides(Sides::Client);
        let build = build.tolerant().keep_undeclared_properties();
        let product = build.generate(&mut |_| ()).unwrap().into_product();
        let found = cases_of(&product, &format!("api{index}::types"));
        if found.is_empty() {
            continue;
        }

        for file in product.files.iter().filter(|file| file.path.starts_with("types")) {
            write_if_changed(&project.join(format!("src/api{index}/{}", file.path)), &file.text);
        }
        writeln!(main, "mod api{index} {{ pub mod types; }}").unwrap();
        cases.extend(found);
    }

    main += "const TYPES: &[(&str, fn(&str) -> String)] = &[\n";
    for same_type in cases.chunk_by(|one, other| one.ty == other.ty) {
        writeln!(main, "    ({0:?}, recode::<{0}>),", same_type[0].ty).unwrap();
    }
    write_if_changed(&project.join("src/main.rs"), &(main + "];\n" + PROGRAM));
    let lines: Vec<String> =
        cases.iter().map(|case| format!("{}\t{}\n", case.ty, case.body)).collect();
    write_if_changed(&project.join("cases.tsv"), &lines.concat());

    let manifest = format!(
        "[package]\nname = \"undeclared\"\nedition = \"2024\"\n[workspace]\n[dependencies]\n\
         counterpart = {{ path = {:?}, features = [\"pattern\"] }}\n{}",
        root().join("codegen/runtime").display().to_string(),
        manifest_table()
    );
    write_if_changed(&project.join("Cargo.toml"), &manifest);
    fs::copy(root().join("Cargo.lock"), project.join("Cargo.lock")).unwrap();
    cases
}

/// Returns valid bodies with undeclared properties, for each component that responses contain.
fn cases_of(product: &Product, module: &str) -> Vec<Case> {
    let Some(contract) = product.contract.as_ref().filter(|_| !product.has_errors()) else {
        return Vec::new();
    };
    let mut sampler = Sampler::for_side(&contract.types, Side::Response, seed());
    let validator = Validator::new(&contract.types, Side::Response);
    let mut random = Random::new(seed());

    let mut cases = Vec::new();
    for (id, definition) in contract.types.iter() {
        if !definition.direction.response || !definition.has_name() {
            continue;
        }
        let ty = Type::Named(id);
        for _ in 0..8 {
            let Some(mut body) = sampler.value(&ty) else { break };
            let mut walk = Walk { validator: &validator, random: &mut random, added: Vec::new() };
            walk.extend(&ty, &mut body, "");
            // `maxProperties` and the like can rule the additions out.
            if !walk.added.is_empty() && validator.check(&ty, &body).is_ok() {
                let ty = format!("{module}::{}", definition.name.rust);
                cases.push(Case { ty, body, added: walk.added });
            }
        }
    }
    cases
}

/// Adds properties to the objects in a value whose schemas don't set `additionalProperties`.
struct Walk<'w> {
    validator: &'w Validator<'w>,
    random: &'w mut Random,
    added: Vec<String>,
}

impl Walk<'_> {
    fn extend(&mut self, ty: &Type, value: &mut Value, pointer: &str) {
        match (self.validator.types().behind(ty), value) {
            (Type::Array(array), Value::Array(items)) => {
                for (index, item) in items.iter_mut().enumerate() {
                    self.extend(&array.items, item, &format!("{pointer}/{index}"));
                }
            }
            (Type::Map(map), Value::Object(entries)) => {
                for (name, entry) in entries {
                    self.extend(&map.values, entry, &below(pointer, name));
                }
            }
            (Type::Named(id) | Type::Boxed(id), value) => self.definition(*id, value, pointer),
            _ => {}
        }
    }

    fn definition(&mut self, id: TypeId, value: &mut Value, pointer: &str) {
        match (&self.validator.types().get(id).shape, value) {
            (Shape::Object(object), Value::Object(properties)) => {
                for member in &object.members {
                    if let Some(property) = properties.get_mut(&member.name.wire) {
                        self.extend(&member.ty, property, &below(pointer, &member.name.wire));
                    }
                }
                if object.additional == Additional::Ignored && self.random.percent(60) {
                    let name = self.random.one_of(&["added", "Added/\"é\"", "@added.type"]);
                    let values = [json!(null), json!(-1.5), json!("a"), json!([{ "b": {} }])];
                    properties.insert(name.to_owned(), self.random.one(&values).clone());
                    self.added.push(below(pointer, name));
                }
            }
            (Shape::Tagged(union), value) => {
                let tag = value[&union.tag].as_str().unwrap_or_default().to_owned();
                let selected = union.variants.iter().filter(|one| one.tags.contains(&tag));
                self.variant(selected, value, pointer);
            }
            (Shape::Untagged(union), value) => self.variant(&union.variants, value, pointer),
            _ => {}
        }
    }

    fn variant<'v>(
        &mut self,
        variants: impl IntoIterator<Item = &'v UnionVariant>,
        value: &mut Value,
        pointer: &str,
    ) {
        let mut variants = variants.into_iter();
        if let Some(variant) = variants.find(|one| self.validator.check(&one.ty, value).is_ok()) {
            self.extend(&variant.ty, value, pointer);
        }
    }
}

fn below(pointer: &str, name: &str) -> String {
    format!("{pointer}/{}", name.replace('~', "~0").replace('/', "~1"))
}
