//! rustfmt leaves generated files alone, so that `cargo fmt` and `counterpart generate --check`
//! agree.

use std::path::Path;
use std::process::Command;

use counterpart_build::write::{File, compare, write};
use counterpart_build::{Build, projects};
use counterpart_test_support::root;

/// The crates of all contracts in this repository, by name.
fn generated_crates() -> Vec<(String, Vec<File>)> {
    let projects = projects(&root().join("contracts")).unwrap();
    let files = projects.into_iter().map(|project| {
        let product = Build::from(&project).generate(&mut |_| ()).unwrap().into_product();
        (project.name, product.files)
    });
    files.collect()
}

#[test]
fn rustfmt_changes_nothing_whatever_its_settings() {
    let crates = generated_crates();
    assert!(crates.len() > 2 && crates.iter().all(|(_, files)| !files.is_empty()));
    for (index, settings) in ["", "max_width = 60\nhard_tabs = true\n"].into_iter().enumerate() {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("rustfmt-{index}"));
        std::fs::create_dir_all(&folder).unwrap();
        std::fs::write(folder.join("rustfmt.toml"), settings).unwrap();
        for (name, files) in &crates {
            let folder = folder.join(name);
            write(&folder, files).unwrap();
            // One by one, as editors do it. `cargo fmt` only names the root.
            let paths = files.iter().map(|file| folder.join(&file.path));
            let sources =
                paths.filter(|path| path.extension().is_some_and(|extension| extension == "rs"));
            let status =
                Command::new("rustfmt").args(["--edition", "2024"]).args(sources).status().unwrap();
            assert!(status.success(), "rustfmt fails on `{name}`");
            let difference = compare(&folder, files).unwrap();
            assert!(difference.is_empty(), "{:?}", difference.lines().collect::<Vec<_>>());
        }
    }
}
