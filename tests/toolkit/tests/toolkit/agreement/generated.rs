//! Compiles the types of all rows into one program, which prints their verdicts.

use std::fmt::Write as _;
use std::path::Path;

use counterpart_build::{Build, Layout};
use counterpart_test_support::cargo::nested_cargo;
use counterpart_test_support::root;

use super::{Row, by_conform, differences, supported_rows};
use crate::generated_crates::put;

const JUDGE: &str = r#"
fn judge<T: counterpart::Decode>(bodies: &[&str]) {
    let verdict = |body: &&str| if counterpart::decode::<T>(body.as_bytes()).is_ok() { '+' } else { '-' };
    println!("{}", bodies.iter().map(verdict).collect::<String>());
}
"#;

fn types(row: &Row, folder: &Path) -> String {
    let path = folder.join("openapi.json");
    put(&path, &row.with_value());

    let build = Build::new(&path).published(Vec::new()).layout(Layout::Modules);
    let files = build.generate(&mut |_| ()).unwrap().into_product().files;
    files.into_iter().find(|file| file.path == "types.rs").unwrap().text
}

fn write_program(rows: &[Row], folder: &Path) {
    let mut modules = String::new();
    let mut calls = String::new();
    for (index, row) in rows.iter().enumerate() {
        put(&folder.join(format!("src/row{index}.rs")), &types(row, folder));
        let bodies: Vec<String> = row.cases.iter().map(|case| case.body().to_string()).collect();
        writeln!(modules, "mod row{index};").unwrap();
        writeln!(calls, "judge::<row{index}::Holder>(&{bodies:?});").unwrap();
    }
    put(
        &folder.join("src/main.rs"),
        &format!("#![allow(dead_code)]\n{modules}{JUDGE}fn main() {{\n{calls}}}\n"),
    );
    let runtime = root().join("codegen/runtime").display().to_string();
    let manifest = format!(
        "[workspace]\n\n[package]\nname = \"agreement\"\nedition = \"2024\"\n\n[dependencies]\n\
         counterpart = {{ path = {runtime:?}, default-features = false, features = [\"pattern\"] }}\n"
    );
    put(&folder.join("Cargo.toml"), &manifest);
    std::fs::copy(root().join("Cargo.lock"), folder.join("Cargo.lock")).unwrap();
}

#[test]
fn generated_code_agrees_with_conform() {
    let rows = supported_rows();
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("agreement");
    write_program(&rows, &folder);
    let output = nested_cargo(&folder).args(["run", "--quiet", "--offline"]).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let printed = String::from_utf8(output.stdout).unwrap();
    assert_eq!(printed.lines().count(), rows.len());
    let mut found = String::new();
    for (row, line) in rows.iter().zip(printed.lines()) {
        let verdicts: Vec<bool> = line.chars().map(|verdict| verdict == '+').collect();
        found += &differences(row, &verdicts, &by_conform(row));
    }
    assert!(found.is_empty(), "{found}");
}
