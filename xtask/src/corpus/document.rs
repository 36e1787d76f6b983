//! Generates and compiles one document, and measures both.

use std::collections::BTreeMap;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::path::{Path, PathBuf};
use std::process::Command;

use counterpart_build::write;
use counterpart_build::{Build, Layout, Membership, Package, Product, Runtime, Severity};
use serde::{Deserialize, Serialize};

use crate::cost::Cost;
use crate::workspace::{Outcome, nested_cargo, root, target};

/// With `--quick`, each compilation costs about this many lines on average: a crate of ten times
/// the size is compiled with a probability of one in ten.
const SAMPLED_LINES: u64 = 160;
/// Cargo's own start takes as long as a crate of this many lines, so smaller ones count as such.
const LEAST_LINES: u64 = 1600;

/// One way in which the crate of a document is generated and compiled.
struct Variant {
    name: &'static str,
    /// `None` stands for the crate that the table describes.
    change: Option<fn(Build) -> Build>,
    features: &'static str,
}

const BOTH: &str = "both";

const VARIANTS: [Variant; 4] = [
    Variant { name: "client", change: None, features: "client" },
    Variant { name: "server", change: None, features: "server" },
    Variant { name: BOTH, change: None, features: "client,server" },
    Variant { name: "sdk", change: Some(sdk), features: "client,full" },
];

/// The codes of the mistakes that would stop a document's server. OpenAI's requests have
/// `exclusiveMinimum: true` from OpenAPI 3.0, and `min_items`.
const ACCEPTED: [(&str, &str); 2] = [("openai31.json", "CP1102"), ("openai31.json", "CP1103")];

/// Generated code has this text once for each list.
const PAGER: &str = "pub fn pages(self)";

/// The cell `compiles` of a crate that was not compiled.
pub(super) const NOT_TRIED: &str = "not tried";

#[derive(Debug, clap::Args)]
pub(crate) struct DocumentArguments {
    path: PathBuf,
    /// The name in the table.
    #[arg(long)]
    shown: String,
    /// Do not compile the generated code.
    #[arg(long)]
    no_check: bool,
    /// Compile only a seeded sample, in which small documents are more likely than large ones.
    #[arg(long)]
    quick: bool,
}

/// The results of one document.
#[derive(Debug, Default, Clone, Serialize, Deserialize)]
pub(crate) struct Row {
    pub(crate) name: String,
    /// Operations that the document declares.
    pub(crate) declared: usize,
    /// Operations that were generated.
    pub(crate) covered: usize,
    /// How often each diagnostic code skipped an operation or type, or stopped generation.
    pub(crate) skipped: BTreeMap<String, usize>,
    /// How often each diagnostic code reported an unsupported keyword.
    pub(crate) unsupported: BTreeMap<String, usize>,
    /// Number of (operation, status, problem code) triples.
    pub(crate) triples: usize,
    /// Operations that get a pager from the rules that `counterpart check` suggests.
    pub(crate) pagers: usize,
    pub(crate) lines: usize,
    pub(crate) generate: Cost,
    /// Cost of compiling client and server together.
    pub(crate) check: Cost,
    /// `yes`, `not tried`, `crashed`, or the variants that do not compile.
    pub(crate) compiles: String,
    /// The first error message.
    pub(crate) fault: Option<String>,
}

impl Row {
    /// A document on which the generator crashed.
    pub(crate) fn crashed(name: &str, fault: &str) -> Self {
        Self {
            name: name.to_owned(),
            compiles: "crashed".to_owned(),
            fault: Some(fault.to_owned()),
            ..Self::default()
        }
    }
}

/// `cargo xtask corpus-document`: prints the row as JSON.
pub(crate) fn run(arguments: &DocumentArguments) -> Outcome {
    let build = build(&arguments.path, &arguments.shown).apply_suggested_pages();
    let (generation, cost) = Cost::own(|| build.generate(&mut |_| ()))?;
    let product = generation?.into_product();
    let mut row = row(arguments, &product);
    row.generate = cost;
    if !arguments.no_check && !product.files.is_empty() {
        compile(arguments, &build, &product, &mut row)?;
    }
    let text = serde_json::to_string(&row).map_err(|error| error.to_string())?;
    println!("{text}");
    Ok(())
}

fn row(arguments: &DocumentArguments, product: &Product) -> Row {
    let mut row =
        Row { name: arguments.shown.clone(), compiles: NOT_TRIED.to_owned(), ..Row::default() };
    for diagnostic in &product.diagnostics {
        let counts = match diagnostic.severity {
            Severity::Error | Severity::Skipped => &mut row.skipped,
            Severity::Unsupported => &mut row.unsupported,
            Severity::Warning => continue,
        };
        *counts.entry(diagnostic.code.id.to_owned()).or_default() += 1;
    }
    row.declared = product.declared;
    row.covered = if product.files.is_empty() {
        0
    } else {
        product.contract.as_ref().map_or(0, |c| c.operations.len())
    };
    row.triples = product.contract.as_ref().map_or(0, counterpart_build::triples);
    row.pagers = product.files.iter().map(|file| file.text.matches(PAGER).count()).sum();
    row.lines = lines(&product.files);
    row
}

/// The number of lines of Rust.
pub(crate) fn lines(files: &[write::File]) -> usize {
    let is_rust = |file: &&write::File| {
        Path::new(&file.path).extension().is_some_and(|extension| extension == "rs")
    };
    files.iter().filter(is_rust).map(|file| file.text.lines().count()).sum()
}

/// The build of a crate of its own that depends on the runtime of this repository.
pub(crate) fn build(document: &Path, shown: &str) -> Build {
    let runtime = Runtime::Path(root().join("codegen/runtime").display().to_string());
    let name = crate_name(shown);
    let layout =
        Layout::Crate(Package { name: name.clone(), runtime, membership: Membership::Alone });
    let accepted = ACCEPTED.iter().filter(|(document, _)| *document == shown);
    accepted
        .fold(Build::new(document), |build, (_, code)| build.accept(*code))
        .shown(shown)
        .name(name)
        .published(Vec::new())
        .layout(layout)
        .command("cargo xtask corpus")
}

/// `oai30-petstore.yaml` → `oai30-petstore`
pub(crate) fn crate_name(shown: &str) -> String {
    let stem = Path::new(shown).with_extension("");
    let text = stem.to_string_lossy().to_lowercase();
    let name: String =
        text.chars().map(|c| if c.is_ascii_alphanumeric() { c } else { '-' }).collect();
    let name = name.trim_matches('-').to_owned();
    if name.starts_with(|c: char| c.is_ascii_digit()) { format!("api-{name}") } else { name }
}

fn folder(shown: &str) -> PathBuf {
    target().join("corpus").join(crate_name(shown))
}

/// The build of a document's SDK. It accepts missing schemas, since the table already lists them.
fn sdk(build: Build) -> Build {
    build.sdk().accept("CP1001")
}

/// Compiles the variants, with warnings denied.
fn compile(
    arguments: &DocumentArguments,
    build: &Build,
    product: &Product,
    row: &mut Row,
) -> Outcome {
    let mut variants = Vec::from(VARIANTS);
    variants.retain(|variant| !arguments.quick || is_sampled(row, variant.name));
    if variants.is_empty() {
        return Ok(());
    }

    let mut failed = Vec::new();
    for Variant { name, change, features } in variants {
        let mut folder = folder(&arguments.shown);
        let mut files = product.files.clone();
        if let Some(change) = change {
            folder.add_extension(name);
            files = change(build.clone()).generate(&mut |_| ())?.into_product().files;
        }
        if files.is_empty() {
            return Err(format!("the variant `{name}` has errors, so nothing was generated"));
        }
        write_crate(&folder, files).map_err(|error| format!("{}: {error}", folder.display()))?;

        let (output, cost) = Cost::children(|| check(&folder, features).output())?;
        let output = output.map_err(|error| format!("cargo: {error}"))?;
        if name == BOTH {
            row.check = cost;
        }
        if !output.status.success() {
            failed.push(name);
            let text = String::from_utf8_lossy(&output.stderr);
            let fault =
                text.lines().find(|line| line.starts_with("error")).unwrap_or_default().to_owned();
            row.fault.get_or_insert(fault);
        }
    }
    row.compiles =
        if failed.is_empty() { "yes".to_owned() } else { format!("not {}", failed.join(", ")) };
    Ok(())
}

/// The names are the seed, so that a document keeps its place in the sample when others are added.
fn is_sampled(row: &Row, variant: &str) -> bool {
    let random = BuildHasherDefault::<DefaultHasher>::default().hash_one((&row.name, variant));
    let lines = (row.lines as u64).max(LEAST_LINES);
    random / (u64::MAX / lines) < SAMPLED_LINES
}

/// Warnings are denied in the manifest: `RUSTFLAGS` would compile the dependencies again.
fn write_crate(folder: &Path, mut files: Vec<write::File>) -> std::io::Result<()> {
    for manifest in files.iter_mut().filter(|file| file.path == "Cargo.toml") {
        manifest.text += "\n[lints.rust]\nwarnings = \"deny\"\n";
    }
    write::write(folder, &files)?;
    std::fs::copy(root().join("Cargo.lock"), folder.join("Cargo.lock")).map(drop)
}

/// Each crate is checked alone: in one workspace, a crate could use features of the runtime that
/// only another enables.
fn check(folder: &Path, features: &str) -> Command {
    let mut command = nested_cargo();
    command
        .args(["check", "--quiet", "--offline", "--no-default-features", "--features", features])
        .current_dir(folder);
    command
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn crate_names() {
        assert_eq!(crate_name("oai30-petstore.yaml"), "oai30-petstore");
        assert_eq!(
            crate_name("SimSwap/API_definitions/sim-swap.yaml"),
            "simswap-api-definitions-sim-swap"
        );
        assert_eq!(crate_name("2ch.yml"), "api-2ch");
    }
}
