//! The rustdoc of the runtimes, which the book includes.
//!
//! A page names a type or a member in the text of a link, and links to the file that defines it, as
//! in ``[`Repetition::budget`](../codegen/runtime/src/client/repetition.rs)``. In the repository,
//! the reader finds the doc comment in that file. In the book, the link leads to rustdoc.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use crate::workspace::{self, Outcome, target};

/// The folder in the book.
pub(super) const FOLDER: &str = "rustdoc";

/// The name of each crate, and the folder of its source. `.ci/rustdoc-check` has the names too.
const CRATES: [(&str, &str); 2] =
    [("counterpart", "codegen/runtime/src/"), ("counterpart_grpc", "codegen/runtime-grpc/src/")];

pub(super) struct Rustdoc {
    /// The HTML of each page, by its path in rustdoc's folder.
    pages: BTreeMap<String, String>,
}

/// Runs rustdoc with `folder` as the target folder, and returns the folder of its pages.
pub(super) fn build(folder: &Path) -> Outcome<PathBuf> {
    let mut command = workspace::cargo();
    command.args(["doc", "--all-features", "--no-deps", "--locked"]);
    command.args(CRATES.map(|(name, _)| format!("--package={}", name.replace('_', "-"))));
    // The dependencies stay in the usual folder, whose `doc` can have the pages of other crates.
    command.arg("--target-dir").arg(folder).env("CARGO_BUILD_BUILD_DIR", target());
    workspace::run(&mut command)?;

    Ok(folder.join("doc"))
}

impl Rustdoc {
    pub(super) fn read(folder: &Path) -> Outcome<Self> {
        let mut pages = BTreeMap::new();
        for (name, _) in CRATES {
            if !folder.join(name).join("index.html").exists() {
                return Err(format!("{} has no rustdoc of `{name}`", folder.display()));
            }
            for file in workspace::files(&folder.join(name), "html") {
                let html = std::fs::read_to_string(&file)
                    .map_err(|error| format!("{}: {error}", file.display()))?;
                let page = file.strip_prefix(folder).unwrap_or(&file).to_string_lossy();
                pages.insert(page.replace('\\', "/"), html);
            }
        }
        Ok(Self { pages })
    }

    /// Returns the page and anchor for a link to `file` whose text is `code`, or `None` if the link
    /// names neither a runtime nor a type of one.
    pub(super) fn find(&self, file: &str, code: &str) -> Outcome<Option<String>> {
        let in_crate = |(name, source)| Some((name, file.strip_prefix(source)?));
        let Some((crate_name, module_file)) = CRATES.into_iter().find_map(in_crate) else {
            return Ok(None);
        };
        if module_file == "lib.rs" && code.replace('-', "_") == crate_name {
            return Ok(Some(format!("{crate_name}/index.html")));
        }
        if !code.starts_with(char::is_uppercase) {
            return Ok(None);
        }

        let (name, member) = code.split_once("::").unwrap_or((code, ""));
        let ending = format!(".{name}.html");
        let source = format!("src/{crate_name}/{module_file}.html");
        for (page, html) in self.pages.iter().filter(|(page, _)| page.ends_with(&ending)) {
            if let Some((fragment, section)) = find_member(html, member)
                && first_source(section).is_some_and(|path| path.ends_with(&source))
            {
                return Ok(Some(format!("{page}{fragment}")));
            }
        }
        Err(format!("rustdoc has no `{code}` from {file}"))
    }
}

/// Returns the fragment for a member, or an empty one for the type, and the part of the page whose
/// first link to source is its own. Fields and variants have only the link of their type.
fn find_member<'h>(html: &'h str, member: &str) -> Option<(String, &'h str)> {
    if member.is_empty() {
        return Some((String::new(), html));
    }

    ["structfield", "variant", "tymethod", "method"].into_iter().find_map(|kind| {
        let (_, after) = html.split_once(&format!(" id=\"{kind}.{member}\""))?;
        let section = if kind.ends_with("method") { after } else { html };
        Some((format!("#{kind}.{member}"), section))
    })
}

fn first_source(html: &str) -> Option<&str> {
    let (_, link) = html.split_once("<a class=\"src")?;
    let (_, destination) = link.split_once("href=\"")?;
    destination.split(['#', '"']).next()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn find(file: &str, code: &str) -> Outcome<Option<String>> {
        let source =
            |file| format!(r#"<a class="src" href="../../src/counterpart/{file}.html#3">"#);
        let page = |side: &str, member: &str| {
            let own = source(format!("{side}/options.rs"));
            let other = source(format!("{side}/more.rs"));
            let html = format!(r#"{own} <section id="{member}">{other}"#);
            (format!("counterpart/{side}/struct.Options.html"), html)
        };
        let pages = [page("client", "method.new"), page("server", "structfield.deadline")];
        Rustdoc { pages: pages.into() }.find(&format!("codegen/{file}"), code)
    }

    #[test]
    fn the_file_selects_among_types_of_one_name() {
        assert_eq!(
            find("runtime/src/server/options.rs", "Options::deadline").unwrap().unwrap(),
            "counterpart/server/struct.Options.html#structfield.deadline"
        );
        assert_eq!(
            find("runtime/src/client/options.rs", "Options").unwrap().unwrap(),
            "counterpart/client/struct.Options.html"
        );
        assert_eq!(
            find("runtime/src/client/more.rs", "Options::new").unwrap().unwrap(),
            "counterpart/client/struct.Options.html#method.new"
        );
    }

    #[test]
    fn an_item_of_another_file_and_a_missing_member_are_reported() {
        for code in ["Options::new", "Options::deadline", "Repetition"] {
            assert_eq!(
                find("runtime/src/client/options.rs", code).unwrap_err(),
                format!("rustdoc has no `{code}` from codegen/runtime/src/client/options.rs")
            );
        }
    }

    #[test]
    fn only_the_runtimes_and_their_types_lead_to_rustdoc() {
        assert_eq!(
            find("runtime-grpc/src/lib.rs", "counterpart-grpc").unwrap().unwrap(),
            "counterpart_grpc/index.html"
        );
        assert_eq!(find("runtime/src/json/mod.rs", "json"), Ok(None));
        assert_eq!(find("model/src/types.rs", "Array"), Ok(None));
    }
}
