//! Arranges progenitor's output as modules or as a crate.

use counterpart_emit::{File, Layout, Manifest, Options, header};
use counterpart_progenitor::{Addition, Dependency, Output};

use crate::build::Build;
use crate::manifest_text::ManifestText;

/// The first text of `src/extra.rs`. Once the file exists, it belongs to the owner of the crate.
const EXTRA: &str = r"//! Handwritten additions to the generated client.

// This file is yours: the generator has created it, and never changes it.
// Put hooks here, and implementations for `crate::Client` and `crate::types`.
// List the crates that you need below `[dependencies]` in `counterpart.toml`.
";

/// A module that a crate has behind a feature.
struct Module<'o> {
    name: &'static str,
    feature: &'static str,
    code: &'o Addition,
}

pub(super) fn all(build: &Build, contract: &str, options: &Options, output: &Output) -> Vec<File> {
    let header = header(&options.command, &options.source);
    let Layout::Crate(package) = &options.layout else {
        let others = modules(output).map(|module| (module.name, &module.code.text));
        let texts = [("mod", &output.client.text)].into_iter().chain(others);
        return texts
            .map(|(name, text)| file(&format!("{name}.rs"), format!("// {header}\n\n{text}")))
            .collect();
    };
    let features = modules(output).map(|module| feature(build, &module)).collect();
    // The user's entries replace ours, for example to choose the features of reqwest.
    let mut ours: Vec<_> =
        dependencies(output).filter(|one| !build.dependencies.contains_key(one.name)).collect();
    ours.sort_by_key(|one| one.name);
    let dependencies =
        ours.iter().map(|one| format!("{} = {}", one.name, one.requirement)).collect();
    let mut manifest = ManifestText::new(
        &Manifest { package, header: &header, contract, features, dependencies }.text(),
    );
    // progenitor implements `JsonSchema` for an enumeration of numbers with a name that is a
    // keyword since 2024.
    if output.client.text.contains("::schemars::gen::") {
        manifest.set("package", "edition", "2021");
    }

    let top = format!("//! {header}\n#![cfg_attr(rustfmt, rustfmt_skip)]\n");
    let mut library = format!("{top}\n{}", output.client.text);
    let mut others = Vec::new();
    for Module { name, feature, code } in modules(output) {
        library += &format!("#[cfg(feature = \"{feature}\")]\npub mod {name};\n");
        let text =
            format!("{top}#![allow(unused, reason = \"made by progenitor\")]\n\n{}", code.text);
        others.push(file(&format!("src/{name}.rs"), text));
    }
    if super::has_extra(build) {
        library += "pub mod extra;\n";
        others.push(file("src/extra.rs", EXTRA.to_owned()));
        // Handwritten code can have tests.
        manifest.set("lib", "test", true);
    }
    [file("Cargo.toml", manifest.text()), file("src/lib.rs", library)]
        .into_iter()
        .chain(others)
        .collect()
}

/// The crates that all of the output needs.
pub(super) fn dependencies(output: &Output) -> impl Iterator<Item = &Dependency> {
    output
        .client
        .dependencies
        .iter()
        .chain(modules(output).flat_map(|module| module.code.dependencies))
}

fn modules(output: &Output) -> impl Iterator<Item = Module<'_>> {
    // A module `httpmock` would be ambiguous with the crate wherever everything is imported.
    let all = [("cli", "cli", &output.cli), ("mock", "httpmock", &output.httpmock)];
    all.into_iter()
        .filter_map(|(name, feature, code)| Some(Module { name, feature, code: code.as_ref()? }))
}

/// The line of `[features]` for a module. It cannot name a dependency that the user has made
/// mandatory.
fn feature(build: &Build, module: &Module<'_>) -> String {
    let is_optional = |value: &String| {
        let value = value.parse::<toml::Value>().ok();
        value.and_then(|value| value.get("optional")?.as_bool()).unwrap_or(false)
    };
    let names = module.code.dependencies.iter().map(|one| one.name);
    let optional = names.filter(|name| build.dependencies.get(*name).is_none_or(is_optional));
    let entries: Vec<String> = optional.map(|name| format!("\"dep:{name}\"")).collect();
    format!("{} = [{}]", module.feature, entries.join(", "))
}

fn file(path: &str, text: String) -> File {
    File { path: path.to_owned(), text }
}
