//! The modules of a run form layers, so that the guard depends on nothing that sends.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::Path;

/// The lowest first.
const LAYERS: [&str; 13] = [
    "options",
    "probe",
    "knowledge",
    "safety",
    "long_lists",
    "sender",
    "builder",
    "findings",
    "lists",
    "existing_data",
    "learning",
    "session",
    "steps",
];

/// The modules of `campaign` that the files at a path import. `depth` is the number of `super`s
/// that lead from the path's module to `campaign`.
fn imports(path: &Path, depth: usize) -> Vec<String> {
    if path.is_dir() {
        let files = fs::read_dir(path).unwrap().map(|entry| entry.unwrap().path());
        let below = |file: &Path| imports(file, depth + usize::from(!file.ends_with("mod.rs")));
        return files.flat_map(|file| below(&file)).collect();
    }

    let text = fs::read_to_string(path).unwrap();
    let code = text.lines().filter(|line| !line.trim_start().starts_with("//"));
    let paths =
        code.flat_map(|line| line.split(|c: char| !c.is_alphanumeric() && !"_:".contains(c)));

    let relative = "super::".repeat(depth);
    let module = |path: &str| {
        let rest = path.strip_prefix("crate::campaign::").or(path.strip_prefix(&relative))?;
        LAYERS.into_iter().find(|layer| rest.split(':').next() == Some(*layer)).map(str::to_owned)
    };
    paths.filter_map(module).collect()
}

#[test]
fn no_import_runs_upward() {
    let campaign = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/campaign");
    for entry in fs::read_dir(campaign).unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_stem().unwrap().to_str().unwrap();
        if name == "mod" {
            continue;
        }

        let level = LAYERS.iter().position(|layer| *layer == name).expect(name);
        for import in imports(&path, 1) {
            assert!(LAYERS[..=level].contains(&import.as_str()), "`{name}` imports `{import}`");
        }
    }
}
