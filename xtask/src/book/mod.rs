//! `cargo xtask book`: builds the manual as a book with mdBook, and checks its links.
//!
//! The pages are written to be read in the repository, so they also link to source files, and some
//! are outside `docs/`. mdBook gets copies of the pages that `docs/SUMMARY.md` lists, at the same
//! paths. In these, a link to anything but a page leads to the repository, or to
//! [`rustdoc`].

mod anchors;
mod links;
mod rustdoc;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

use self::links::Destination;
use self::rustdoc::Rustdoc;
use crate::workspace::{self, Outcome, root, target};

const SUMMARY: &str = "docs/SUMMARY.md";
const SETTINGS: &str = "docs/book.toml";
const STYLES: &str = "docs/theme/head.hbs";

#[derive(Debug, clap::Args)]
pub(crate) struct Arguments {
    /// The start of links to source files, such as `https://example.com/counterpart/blob/main`
    /// [default: this clone]
    #[arg(long, value_name = "URL")]
    files: Option<String>,
    /// Include the rustdoc of the runtimes from this folder [default: run `cargo doc`]
    #[arg(long, value_name = "FOLDER")]
    rustdoc: Option<PathBuf>,
}

/// The pages of the book, as paths from the root of the repository.
struct Book {
    pages: BTreeSet<String>,
    files_url: String,
    problems: Vec<String>,
}

pub(crate) fn run(arguments: &Arguments) -> Outcome {
    if workspace::output(Command::new("mdbook").arg("--version")).is_err() {
        return Err("mdBook is missing: run `cargo install --locked mdbook`, or install it from \
                    conda-forge"
            .to_owned());
    }
    let folder = target().join("book");
    // Pages that were removed must not stay.
    let _ = std::fs::remove_dir_all(&folder);
    let files_url =
        arguments.files.clone().unwrap_or_else(|| format!("file://{}", root().display()));

    let rustdoc_folder = match &arguments.rustdoc {
        Some(given) => given.clone(),
        None => rustdoc::build(&folder.join("cargo"))?,
    };
    let rustdoc = Rustdoc::read(&rustdoc_folder)?;

    let mut book = Book::from_summary(files_url, &folder.join("src"))?;
    for page in book.pages.clone() {
        book.copy_page(&page, &rustdoc, &folder.join("src"))?;
    }
    book.report_unlisted_pages();
    write(&folder.join("book.toml"), read(SETTINGS)?.as_bytes())?;
    write(&folder.join("theme/head.hbs"), read(STYLES)?.as_bytes())?;
    workspace::run(Command::new("mdbook").arg("build").arg(&folder).env("MDBOOK_LOG", "warn"))?;
    let html = folder.join("html");
    copy_folder(&rustdoc_folder, &html.join(rustdoc::FOLDER))
        .map_err(|error| format!("{} cannot be copied: {error}", rustdoc_folder.display()))?;
    book.problems.extend(anchors::check(&html, &book.pages)?);

    if !book.problems.is_empty() {
        return Err(book.problems.join("\n"));
    }
    println!("{} pages: open {}", book.pages.len(), html.join("index.html").display());
    Ok(())
}

impl Book {
    /// Also writes the summary to the root of `source`, where mdBook expects it.
    fn from_summary(files_url: String, source: &Path) -> Outcome<Self> {
        let mut pages = BTreeSet::new();
        let summary = links::rewrite(&read(SUMMARY)?, |link, _| {
            let page = Destination::resolve(SUMMARY, link)?.path;
            pages.insert(page.clone());
            Some(page)
        });
        write(&source.join("SUMMARY.md"), summary.as_bytes())?;
        Ok(Self { pages, files_url, problems: Vec::new() })
    }

    fn copy_page(&mut self, page: &str, rustdoc: &Rustdoc, source: &Path) -> Outcome {
        let to_root = "../".repeat(page.matches('/').count());
        let mut images = Vec::new();
        let text = links::rewrite(&read(page)?, |link, code| {
            let Destination { path, fragment } = Destination::resolve(page, link)?;
            if !root().join(&path).exists() {
                self.problems.push(format!("{page}: the link `{link}` leads to no file"));
            } else if is_image(&path) {
                images.push(path);
            } else if !self.pages.contains(&path) {
                let files_url = self.files_url.trim_end_matches('/');
                match rustdoc.find(&path, code) {
                    Ok(Some(item)) => return Some(format!("{to_root}{}/{item}", rustdoc::FOLDER)),
                    Ok(None) => return Some(format!("{files_url}/{path}{fragment}")),
                    Err(problem) => self.problems.push(format!("{page}: {problem}")),
                }
            }
            None
        });
        for image in images {
            let bytes =
                std::fs::read(root().join(&image)).map_err(|error| format!("{image}: {error}"))?;
            write(&source.join(image), &bytes)?;
        }
        write(&source.join(page), text.as_bytes())
    }

    fn report_unlisted_pages(&mut self) {
        for file in workspace::files(&root().join("docs"), "md") {
            let page = file.strip_prefix(root()).unwrap_or(&file).to_string_lossy();
            if page != SUMMARY && !self.pages.contains(page.as_ref()) {
                self.problems.push(format!("{page}: the page is not in {SUMMARY}"));
            }
        }
    }
}

fn is_image(path: &str) -> bool {
    Path::new(path).extension().is_some_and(|extension| extension == "png" || extension == "svg")
}

fn copy_folder(from: &Path, to: &Path) -> std::io::Result<()> {
    std::fs::create_dir_all(to)?;
    for entry in std::fs::read_dir(from)? {
        let entry = entry?;
        let copy = to.join(entry.file_name());
        if entry.file_type()?.is_dir() {
            copy_folder(&entry.path(), &copy)?;
        } else {
            std::fs::copy(entry.path(), copy)?;
        }
    }
    Ok(())
}

fn read(path: &str) -> Outcome<String> {
    std::fs::read_to_string(root().join(path)).map_err(|error| format!("{path}: {error}"))
}

fn write(path: &Path, bytes: &[u8]) -> Outcome {
    let folder = path.parent().unwrap_or(path);
    let written = std::fs::create_dir_all(folder).and_then(|()| std::fs::write(path, bytes));
    written.map_err(|error| format!("{}: {error}", path.display()))
}
