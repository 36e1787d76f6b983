//! The pages of `docs/guide`: their code compiles without warnings, and the tests in it succeed.
//!
//! Most pages have an OpenAPI document and the code of a crate that uses it. All of them are
//! packages of one workspace, so that their dependencies are compiled once. `readme.rs` and
//! `sdk.rs` test the pages without `openapi.yaml` or `crds.yaml`.
//!
//! Each page gets the crate, the features and the dependencies that `counterpart init` gives it. To
//! test only some pages, name them: `GUIDE_PAGES=errors,login`.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;

use counterpart_build::{Build, Layout, Membership, Package, Runtime, Sides, write};
use counterpart_diagnostic::{Diagnostic, codes, render};
use counterpart_test_support::cargo::shared_target;
use counterpart_test_support::components::slow_tests;
use counterpart_test_support::dependencies::{manifest_table, reusing_cargo};
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::markdown::blocks;
use counterpart_test_support::{programs, root};

const OPTIONS: &str = "api/counterpart.toml";

#[test]
fn the_code_of_all_pages_works() {
    if std::env::var_os("GUIDE_PAGES").is_none() && !slow_tests() {
        return;
    }

    let workspace = Path::new(env!("CARGO_TARGET_TMPDIR")).join("guide");
    let files =
        std::fs::read_dir(root().join("docs/guide")).unwrap().map(|entry| entry.unwrap().path());
    let mut pages: Vec<Page> = files.map(|file| Page::read(&file)).collect();
    pages.retain(|page| page.document().is_some());
    if let Ok(selected) = std::env::var("GUIDE_PAGES") {
        let names: Vec<&str> = selected.split(',').collect();
        pages.retain(|page| names.contains(&page.name.as_str()));
        assert_eq!(pages.len(), names.len(), "`GUIDE_PAGES` names a page without a document");
    }
    pages.sort_by(|one, other| one.name.cmp(&other.name));
    pages.iter().for_each(|page| page.write(&workspace.join(&page.name)));
    let members: Vec<&str> = pages.iter().map(|page| page.name.as_str()).collect();
    write_if_changed(
        &workspace.join("Cargo.toml"),
        &format!("[workspace]\nresolver = \"3\"\nmembers = {members:?}\n"),
    );
    std::fs::copy(root().join("Cargo.lock"), workspace.join("Cargo.lock")).unwrap();

    let output =
        reusing_cargo(&workspace).args(["test", "--workspace", "--quiet"]).output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(output.status.success() && !text.contains("warning: "), "{text}");
    // With all targets, the features are those of the tests, and nothing is compiled again.
    let built = reusing_cargo(&workspace)
        .args(["build", "--workspace", "--all-targets", "--quiet"])
        .status();
    assert!(built.unwrap().success());
    for Page { name, output, .. } in &pages {
        let Some(expected) = output else { continue };
        let mut run = Command::new(shared_target().join(format!("debug/guide-{name}")));
        run.current_dir(&workspace).env("NO_COLOR", "1");
        let text = String::from_utf8(run.output().unwrap().stdout).unwrap();
        assert!(matches(&text, expected), "{name}.md prints:\n{text}");
    }
    pages.iter().for_each(|page| page.check_change(&workspace));
}

/// The name of a file in the opening fence is invisible on a rendered page.
#[test]
fn readers_see_the_names_of_files() {
    let pages =
        std::fs::read_dir(root().join("docs/guide")).unwrap().map(|entry| entry.unwrap().path());
    for page in pages.chain([root().join("README.md")]) {
        let text = std::fs::read_to_string(&page).unwrap();
        let lines: Vec<&str> = text.lines().filter(|line| !line.is_empty()).collect();
        for pair in lines.windows(2) {
            let Some((_, file)) = pair[1].strip_prefix("```").and_then(|head| head.split_once(' '))
            else {
                continue;
            };
            assert!(
                file == "fails" || pair[0].contains(&format!("`{file}`")),
                "{}: {}",
                page.display(),
                pair[1]
            );
        }
    }
}

/// A newcomer reads only these pages, so each has to create the crate that its code imports.
#[test]
fn the_quick_start_pages_create_their_projects() {
    let read = |page: &str| std::fs::read_to_string(root().join("docs").join(page)).unwrap();
    let overview = read("README.md");
    let names: Vec<&str> = overview
        .lines()
        .filter(|line| line.starts_with(char::is_numeric))
        .filter_map(|line| line.split_once("(guide/")?.1.strip_suffix(".md)"))
        .collect();
    assert_eq!(names.len(), 8);

    for name in names {
        let blocks = blocks(&read(&format!("guide/{name}.md")));
        let expected = format!("cargo new --lib --name my-service {name} && cd {name}\n");
        assert_eq!(blocks[0].text, expected);
    }
}

/// What a reader of a page writes and sees.
#[derive(Default)]
struct Page {
    name: String,
    /// Blocks with the same file name are parts of one file.
    files: BTreeMap<String, String>,
    /// Lines for the manifest.
    dependencies: String,
    /// Features of the generated crate.
    features: Vec<String>,
    /// Arguments of `counterpart init` after the document.
    options: Vec<String>,
    /// The output of the program.
    output: Option<String>,
    /// The call of `sed` that changes the document, so that the code no longer compiles.
    change: Option<String>,
    compiler_error: Option<String>,
}

impl Page {
    fn read(file: &Path) -> Self {
        let mut page = Self {
            name: file.file_stem().unwrap().to_str().unwrap().to_owned(),
            ..Self::default()
        };
        for block in blocks(&std::fs::read_to_string(file).unwrap()) {
            match block.head.split_whitespace().collect::<Vec<_>>().as_slice() {
                ["sh", ..] => block.text.lines().for_each(|command| page.run(command)),
                ["text"] if page.change.is_some() => page.compiler_error = Some(block.text),
                ["text"] => page.output = Some(block.text),
                [_, file] => {
                    let text = page.files.entry((*file).to_owned()).or_default();
                    *text += if text.is_empty() { "" } else { "\n" };
                    *text += &block.text;
                }
                head => panic!("{}.md: a block {head:?} is not tested", page.name),
            }
        }
        page
    }

    fn check_change(&self, workspace: &Path) {
        let Some((change, expected)) = self.change.as_ref().zip(self.compiler_error.as_ref())
        else {
            return;
        };
        let folder = workspace.join(&self.name);
        let changed = Command::new("sh").args(["-c", change]).current_dir(&folder).status();
        assert!(changed.unwrap().success());
        self.generate(&folder);

        let arguments = ["build", "--workspace", "--all-targets", "--quiet"];
        let output = reusing_cargo(workspace).args(arguments).output().unwrap();
        // The pages share a workspace, in which each crate `api` has a longer name.
        let own_name = format!("guide_{}_api", self.name.replace('-', "_"));
        let text = String::from_utf8(output.stderr).unwrap().replace(&own_name, "api");
        assert!(text.contains(expected), "{}.md after its change:\n{text}", self.name);
    }

    fn run(&mut self, command: &str) {
        if command.starts_with("sed ") {
            self.change = Some(command.to_owned());
        }
        if let Some(arguments) = command.strip_prefix("counterpart init ") {
            self.options = arguments.split_whitespace().skip(1).map(str::to_owned).collect();
        }
        match command.strip_prefix("cargo add --path api --features ") {
            Some(features) => self.features.extend(features.split(',').map(str::to_owned)),
            None => self.dependencies.extend(dependency(command)),
        }
    }

    /// The value of `--only`.
    fn only(&self) -> Option<&str> {
        self.options.iter().skip_while(|option| *option != "--only").nth(1).map(String::as_str)
    }

    fn has_crds(&self) -> bool {
        self.document() == Some("crds.yaml")
    }

    /// `init` enables the features that serve and call over a network.
    fn features(&self) -> Vec<&str> {
        let of_init: &[&str] = match self.only() {
            _ if self.has_crds() => &[],
            Some("client") => &["reqwest"],
            Some(_) => &["serve"],
            None => &["reqwest", "serve"],
        };
        self.features.iter().map(String::as_str).chain(of_init.iter().copied()).collect()
    }

    /// The lines for the crates that the page adds, and for those that `init` does.
    fn dependencies(&self) -> String {
        let mut lines = self.dependencies.clone();
        if !lines.lines().any(|line| line.starts_with("tokio =")) {
            lines.extend(dependency("cargo add tokio --features macros,net,rt-multi-thread"));
        }
        if self.has_crds() {
            lines.extend(dependency(
                "cargo add kube --no-default-features --features client,rustls-tls,aws-lc-rs",
            ));
        }
        lines
    }

    fn document(&self) -> Option<&str> {
        ["openapi.yaml", "crds.yaml"].into_iter().find(|name| self.files.contains_key(*name))
    }

    fn write(&self, folder: &Path) {
        // Files of earlier versions of the page.
        for file in
            ["src", "tests"].iter().flat_map(|part| std::fs::read_dir(folder.join(part))).flatten()
        {
            let path = file.unwrap().path();
            if !self.files.contains_key(path.strip_prefix(folder).unwrap().to_str().unwrap()) {
                std::fs::remove_file(path).unwrap();
            }
        }
        for (file, text) in self.files.iter().filter(|(file, _)| *file != OPTIONS) {
            let text = if file == "build.rs" { &build_script(text) } else { text };
            write_if_changed(&folder.join(file), text);
        }
        let name = &self.name;
        let dependencies = self.dependencies();
        let features = self.features();
        let library = if self.files.contains_key("src/lib.rs") {
            "[lib]\nname = \"my_service\"\n"
        } else {
            ""
        };
        let manifest = format!(
            "[package]\nname = \"guide-{name}\"\nversion = \"0.0.0\"\nedition = \"2024\"\n{library}\
             [dependencies]\napi = {{ package = \"guide-{name}-api\", path = \"api\", features = {features:?} }}\n{dependencies}"
        );
        write_if_changed(&folder.join("Cargo.toml"), &(manifest + &manifest_table()));
        match self.files.get(OPTIONS) {
            Some(options) => self.generate_by_command(folder, options),
            None => self.generate(folder),
        }
    }

    /// Only the command reads `counterpart.toml`. The page shows what the reader appends to it.
    fn generate_by_command(&self, folder: &Path, options: &str) {
        let runtime = root().join("codegen/runtime").display().to_string();
        let saved = format!(
            "document = '../openapi.yaml'\nname = 'guide-{}-api'\nruntime = {runtime:?}\n",
            self.name
        );
        let sides =
            if self.only() == Some("client") { "only = 'client'\ntolerant = true\n" } else { "" };
        write_if_changed(&folder.join(OPTIONS), &(saved + sides + options));
        let mut command = Command::new(programs::program("counterpart"));
        let output = command.arg("generate").current_dir(folder.join("api")).output().unwrap();
        let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        assert!(
            output.status.success() && !text.contains(codes::lower::UNKNOWN_FORMAT.id),
            "{}.md:\n{text}",
            self.name
        );
    }

    fn generate(&self, folder: &Path) {
        let runtime = Runtime::Path(root().join("codegen/runtime").display().to_string());
        let package = Package {
            name: format!("guide-{}-api", self.name),
            runtime,
            membership: Membership::Plain,
        };
        let build = Build::new(folder.join(self.document().unwrap())).name("api");
        let build = self.with_options(build, folder);
        let product =
            build.layout(Layout::Crate(package)).generate(&mut |_| ()).unwrap().into_product();
        let text = render::text(&product.diagnostics, &product.sources, render::Style::Plain);
        // For brevity, most pages document no response to invalid requests.
        let is_expected = |found: &Diagnostic| found.code == codes::policy::FAULT_UNANSWERED;
        assert!(
            !product.has_errors() && product.diagnostics.iter().all(is_expected),
            "{}.md:\n{text}",
            self.name
        );
        write::write(&folder.join("api"), &product.files).unwrap();
    }

    fn with_options(&self, mut build: Build, folder: &Path) -> Build {
        let mut options = self.options.iter();
        while let Some(option) = options.next() {
            build = match option.as_str() {
                "--tolerant" => build.tolerant(),
                "--overlay" => build.overlay(folder.join(options.next().unwrap())),
                "--only" => match options.next().unwrap().as_str() {
                    "client" => build.sides(Sides::Client).tolerant(),
                    _ => build.sides(Sides::Server),
                },
                "--operation" => build.operation(options.next().unwrap()),
                "--tag" => build.tag(options.next().unwrap()),
                _ => panic!("{}.md: the option `{option}` is not tested", self.name),
            };
        }
        build
    }
}

/// Runs a program with the same source that is already compiled. Compiling the generator for a
/// build script takes minutes.
fn build_script(source: &str) -> String {
    let programs = [
        (include_str!("../../build_script/main.rs"), env!("CARGO_BIN_EXE_build-script")),
        (
            include_str!("../../build_script/progenitor.rs"),
            env!("CARGO_BIN_EXE_build-script-for-progenitor"),
        ),
    ];
    let found = programs.into_iter().find(|(text, _)| text.ends_with(&format!("\n\n{source}")));
    let (_, program) = found.unwrap_or_else(|| panic!("no program has this source:\n{source}"));
    format!(
        "fn main() {{\n    assert!(std::process::Command::new({program:?}).status().unwrap().success());\n}}\n"
    )
}

/// `tokio = { version = "*", features = ["macros", "rt"] }` for
/// `cargo add tokio --features macros,rt`.
fn dependency(command: &str) -> Option<String> {
    let (name, features) = match command.split_whitespace().collect::<Vec<_>>().as_slice() {
        ["cargo", "add", name] | ["cargo", "add", name, "--git", _, "--rev", _] => (*name, ""),
        ["cargo", "add", name, .., "--features", features] => (*name, *features),
        _ => return None,
    };
    let (name, version) = name.split_once('@').unwrap_or((name, "*"));
    let source = match name {
        "counterpart" => format!("path = '{}'", root().join("codegen/runtime").display()),
        "counterpart-oidc" => format!("path = '{}'", root().join("codegen/runtime-oidc").display()),
        _ => format!("version = \"{version}\""),
    };
    let features: Vec<&str> = features.split(',').filter(|feature| !feature.is_empty()).collect();
    let defaults = !command.contains("--no-default-features");
    Some(format!(
        "{name} = {{ {source}, default-features = {defaults}, features = {features:?} }}\n"
    ))
}

/// Whether a text is the expected one, in which each `…` stands for any text.
fn matches(text: &str, expected: &str) -> bool {
    let mut parts = expected.split('…');
    let rest = parts.next().and_then(|first| text.strip_prefix(first));
    parts
        .try_fold(rest, |rest, part| rest?.split_once(part).map(|(_, rest)| Some(rest)))
        .flatten()
        .is_some()
}
