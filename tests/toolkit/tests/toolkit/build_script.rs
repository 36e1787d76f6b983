//! A build script of one line generates modules, and tells cargo which files to watch.
//!
//! The script runs as a program with `OUT_DIR`, because compiling the generator again for a real
//! build script takes more than a minute. That the modules compile is tested in
//! `generated_crates.rs`.

use std::path::{Path, PathBuf};
use std::process::{Command, Output};

const DOCUMENT: &str = "openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
paths:
  /pets:
    get:
      operationId: listPets
      responses:
        '200':
          description: All pets.
          content: { application/json: { schema: { type: array, items: { $ref: 'schemas.yaml#/Pet' } } } }
";
const SCHEMAS: &str =
    "Pet: { type: object, required: [name], properties: { name: { type: string } } }\n";

fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("build-script").join(name);
    let _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(folder.join("out")).unwrap();
    std::fs::write(folder.join("openapi.yaml"), DOCUMENT).unwrap();
    std::fs::write(folder.join("schemas.yaml"), SCHEMAS).unwrap();
    folder
}

fn run_script(folder: &Path) -> Output {
    let mut script = Command::new(env!("CARGO_BIN_EXE_build-script"));
    script.current_dir(folder).env("OUT_DIR", folder.join("out")).output().unwrap()
}

#[test]
fn all_files_of_the_document_are_watched() {
    let folder = folder("watched");
    let output = run_script(&folder);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let printed = String::from_utf8(output.stdout).unwrap();
    for file in ["openapi.yaml", "schemas.yaml"] {
        let watched =
            |line: &str| line.starts_with("cargo::rerun-if-changed=") && line.ends_with(file);
        assert!(printed.lines().any(watched), "{file} is not watched:\n{printed}");
    }
    let modules = folder.join("out/openapi");
    assert!(modules.join("mod.rs").is_file());
    assert!(std::fs::read_to_string(modules.join("types.rs")).unwrap().contains("Pet"));
}

#[test]
fn an_invalid_document_fails_the_build() {
    let folder = folder("invalid");
    std::fs::write(folder.join("schemas.yaml"), "Pet: [\n").unwrap();
    let output = run_script(&folder);
    let errors = String::from_utf8(output.stderr).unwrap();
    assert!(!output.status.success() && errors.contains("CP00"), "{errors}");
}
