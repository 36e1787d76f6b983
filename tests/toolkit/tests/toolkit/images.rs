//! A new service builds from exactly the files that its image's build context contains.
//!
//! No container runtime is involved. The tests copy the context and run the Dockerfile's Cargo
//! command there, in the dev profile so that the workspace's compiled dependencies are reused.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use counterpart_test_support::dependencies::{
    manifest_table, reusing_cargo, without_profile_overrides,
};
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::programs::program;
use counterpart_test_support::root;

#[test]
fn a_lone_service_builds_from_its_directory() {
    let home = new_directory("lone");
    let service = home.join("image-lone");
    scaffold(&service);
    write_files(&service, &[".env", ".git/config", "target/debug/old"]);

    let context = build_image(&service, &home.join("context"));

    assert_eq!(existing(&context, &[".env", ".git", "target", "src"]), ["src"]);
    fs::remove_dir_all(home).unwrap();
}

#[test]
fn a_workspace_member_builds_with_the_lock_file_and_a_sibling_crate() {
    let home = new_directory("member");
    let workspace = home.join("shop");
    let service = workspace.join("services/image-member");
    for (path, text) in [
        // Without `-p`, Cargo would only look for the binary in the default member.
        (
            "Cargo.toml",
            "[workspace]\nresolver = '3'\nmembers = ['libs/*', 'services/*']\n\
             default-members = ['libs/money']\n",
        ),
        (".dockerignore", "# Keys\r\n**/*.pem"),
        ("libs/money/Cargo.toml", "package = { name = 'image-money', edition = '2024' }"),
        ("libs/money/src/lib.rs", "pub mod target;"),
        ("libs/money/src/target/mod.rs", ""),
    ] {
        write_if_changed(&workspace.join(path), text);
    }
    scaffold(&service);
    edit(&service.join("Cargo.toml"), |text| {
        text + "[dependencies.image-money]\npath = '../../libs/money'\n"
    });
    let kept = ["vendor/a/.env", "vendor/a/test.pem", "vendor/a/target/mod.rs"];
    let ignored =
        [".env", ".git/config", "target/old", "libs/key.pem", "services/image-member/.env"];
    let all = [&kept[..], &ignored].concat();
    write_files(&workspace, &all);

    let context = build_image(&service, &home.join("context"));

    assert_eq!(existing(&context, &all), kept);
    fs::remove_dir_all(home).unwrap();
}

/// Returns a directory outside this repository, whose workspace Cargo would otherwise find.
fn new_directory(name: &str) -> PathBuf {
    std::env::temp_dir().join(format!("counterpart-image-{name}-{}", std::process::id()))
}

fn scaffold(service: &Path) {
    let document = fs::read_to_string(root().join("codegen/cli/templates/service/openapi.yaml"));
    write_if_changed(&service.join("openapi.yaml"), &document.unwrap());
    let name = format!("{}-api", service.file_name().unwrap().display());

    let mut init = Command::new(program("counterpart"));
    init.args(["init", "openapi.yaml", "--name", &name, "--runtime"]);
    succeed(init.arg(root().join("codegen/runtime")).current_dir(service));
    edit(&service.join("Cargo.toml"), |text| without_profile_overrides(&text) + &manifest_table());
}

/// Follows the README's `docker build` command up to the end of its Cargo command, and checks that
/// the locked versions stay the same. Returns the copy of the context.
fn build_image(service: &Path, copy: &Path) -> PathBuf {
    let readme = fs::read_to_string(service.join("README.md")).unwrap();
    let command = readme.lines().find(|line| line.starts_with("docker build")).unwrap();
    let context =
        service.join(command.split('#').next().unwrap().split_whitespace().last().unwrap());

    // The user has built the project, which leaves only its own packages in the lock file.
    fs::copy(root().join("Cargo.lock"), context.join("Cargo.lock")).unwrap();
    succeed(reusing_cargo(service).args(["tree", "--offline", "--depth=0"]));
    let locked = fs::read_to_string(context.join("Cargo.lock")).unwrap();
    assert!(locked.contains(&format!("\"{}\"", service.file_name().unwrap().display())));

    let patterns = fs::read_to_string(service.join("Dockerfile.dockerignore"))
        .or_else(|_| fs::read_to_string(context.join(".dockerignore")));
    copy_context(&context, Path::new(""), &patterns.unwrap(), copy);

    let dockerfile = fs::read_to_string(service.join("Dockerfile")).unwrap();
    let (_, build) = dockerfile.split_once("cargo build --release ").unwrap();
    let arguments = build.split(' ').take_while(|word| *word != "&&");
    succeed(reusing_cargo(copy).args(["build", "--offline"]).args(arguments));
    assert_eq!(fs::read_to_string(copy.join("Cargo.lock")).unwrap(), locked);
    copy.to_owned()
}

fn copy_context(context: &Path, directory: &Path, patterns: &str, copy: &Path) {
    for entry in fs::read_dir(context.join(directory)).unwrap().map(Result::unwrap) {
        let path = directory.join(entry.file_name());
        if entry.path().is_dir() {
            copy_context(context, &path, patterns, copy);
        } else if !is_ignored(path.to_str().unwrap(), patterns) {
            write_if_changed(&copy.join(path), &fs::read_to_string(entry.path()).unwrap());
        }
    }
}

/// Docker's rule: the last pattern that matches a path or one of its parents decides. Unlike in
/// `.gitignore`, every pattern starts at the root.
fn is_ignored(path: &str, patterns: &str) -> bool {
    let names: Vec<&str> = path.split('/').collect();
    let mut patterns = patterns.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let last = patterns.rfind(|pattern| {
        let parts: Vec<&str> = pattern.trim_start_matches(['!', '/']).split('/').collect();
        starts_with_pattern(&names, &parts)
    });
    last.is_some_and(|pattern| !pattern.starts_with('!'))
}

/// Supports `**` and one `*` per part, which is all that these tests meet.
fn starts_with_pattern(names: &[&str], pattern: &[&str]) -> bool {
    match (pattern, names) {
        ([], _) => true,
        (_, []) => false,
        (["**", rest @ ..], [_, below @ ..]) => {
            starts_with_pattern(names, rest) || starts_with_pattern(below, pattern)
        }
        ([part, rest @ ..], [name, below @ ..]) => {
            let is_match = match part.split_once('*') {
                Some((start, end)) => name.starts_with(start) && name.ends_with(end),
                None => part == name,
            };
            is_match && starts_with_pattern(below, rest)
        }
    }
}

fn write_files(directory: &Path, paths: &[&str]) {
    paths.iter().for_each(|path| write_if_changed(&directory.join(path), "content"));
}

fn existing<'p>(directory: &Path, paths: &[&'p str]) -> Vec<&'p str> {
    paths.iter().copied().filter(|path| directory.join(path).exists()).collect()
}

fn edit(path: &Path, change: impl FnOnce(String) -> String) {
    write_if_changed(path, &change(fs::read_to_string(path).unwrap()));
}

fn succeed(command: &mut Command) {
    let output = command.output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}
