//! `cargo xtask book`: builds the manual with mdBook, and checks its links.
//!
//! The toolkit and the systems are separate books, so that each has its own search index.
//!
//! The pages are written to be read in the repository, so they also link to source files, and some
//! are outside `docs/`. mdBook gets copies of the pages in a book's summary, at the same paths.
//! Links that leave the book are rewritten to point to the other book, the repository or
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

struct Book {
    title: &'static str,
    /// The path of the table of contents.
    summary: &'static str,
    /// The book's directory within the output, with a trailing slash unless it's the root.
    prefix: &'static str,
    /// The pages in reading order, as paths from the repository root.
    pages: Vec<String>,
}

/// The books, and everything else that their pages can link to.
struct Manual {
    /// The outer book comes first, because mdBook empties its output directory.
    books: [Book; 2],
    rustdoc: Rustdoc,
    files_url: String,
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

    let books = [
        Book::read("Counterpart", "docs/SUMMARY.md", "")?,
        Book::read("Counterpart systems", "docs/SUMMARY-systems.md", "systems/")?,
    ];
    let manual = Manual { books, rustdoc, files_url };

    let html = folder.join("html");
    let mut problems = manual.check_unlisted_pages();
    let mut pages = BTreeSet::new();
    for book in &manual.books {
        let staging = folder.join(book.prefix);
        for page in &book.pages {
            problems.extend(manual.copy_page(book, page, &staging.join("src"))?);
            pages.insert(format!("{}{page}", book.prefix));
        }
        book.build(&staging, &html.join(book.prefix))?;
    }
    copy_folder(&rustdoc_folder, &html.join(rustdoc::FOLDER))
        .map_err(|error| format!("failed to copy {}: {error}", rustdoc_folder.display()))?;
    problems.extend(anchors::check(&html, &pages)?);

    if !problems.is_empty() {
        return Err(problems.join("\n"));
    }
    for book in &manual.books {
        let index = html.join(book.prefix).join("index.html");
        println!("{}, {} pages: open {}", book.title, book.pages.len(), index.display());
    }
    Ok(())
}

impl Book {
    fn read(title: &'static str, summary: &'static str, prefix: &'static str) -> Outcome<Self> {
        let mut pages = Vec::new();
        links::rewrite(&read(summary)?, |link, _| {
            pages.push(Destination::resolve(summary, link)?.path);
            None
        });
        Ok(Self { title, summary, prefix, pages })
    }

    fn contains(&self, path: &str) -> bool {
        self.pages.iter().any(|page| page == path)
    }

    /// Runs mdBook on the pages that were copied into `staging`.
    fn build(&self, staging: &Path, html: &Path) -> Outcome {
        let summary = links::rewrite(&read(self.summary)?, |link, _| {
            Some(Destination::resolve(self.summary, link)?.path)
        });
        write(&staging.join("src/SUMMARY.md"), summary.as_bytes())?;
        write(&staging.join("book.toml"), read(SETTINGS)?.as_bytes())?;
        write(&staging.join("theme/head.hbs"), read(STYLES)?.as_bytes())?;

        let mut mdbook = Command::new("mdbook");
        mdbook.arg("build").arg(staging).arg("--dest-dir").arg(html);
        workspace::run(mdbook.env("MDBOOK_LOG", "warn").env("MDBOOK_BOOK__TITLE", self.title))?;

        // mdBook copies the first page to `index.html` without adjusting its relative links.
        if let Some(first) = self.pages.first().filter(|page| page.contains('/')) {
            let url = Path::new(first).with_extension("html");
            let redirect =
                format!(r#"<meta http-equiv="refresh" content="0; url={}">"#, url.display());
            write(&html.join("index.html"), redirect.as_bytes())?;
        }
        Ok(())
    }
}

impl Manual {
    /// Copies a page and its images into `source`, and returns a message for each broken link.
    fn copy_page(&self, book: &Book, page: &str, source: &Path) -> Outcome<Vec<String>> {
        let to_root = "../".repeat(book.prefix.matches('/').count() + page.matches('/').count());
        let mut problems = Vec::new();
        let mut images = Vec::new();
        let text = links::rewrite(&read(page)?, |link, code| {
            let destination = Destination::resolve(page, link)?;
            if !root().join(&destination.path).exists() {
                problems.push(format!("{page}: the link `{link}` leads to no file"));
            } else if is_image(&destination.path) {
                images.push(destination.path);
            } else if !book.contains(&destination.path) {
                match self.outside_url(&destination, code, &to_root) {
                    Ok(url) => return Some(url),
                    Err(problem) => problems.push(format!("{page}: {problem}")),
                }
            }
            None
        });

        for image in images {
            let bytes =
                std::fs::read(root().join(&image)).map_err(|error| format!("{image}: {error}"))?;
            write(&source.join(image), &bytes)?;
        }
        write(&source.join(page), text.as_bytes())?;
        Ok(problems)
    }

    /// Returns the URL for a link that leaves its book. `code` is the link's text, if that's code.
    fn outside_url(
        &self,
        destination: &Destination<'_>,
        code: &str,
        to_root: &str,
    ) -> Outcome<String> {
        let Destination { path, fragment } = destination;
        if let Some(other) = self.books.iter().find(|book| book.contains(path)) {
            return Ok(format!("{to_root}{}{path}{fragment}", other.prefix));
        }
        Ok(match self.rustdoc.find(path, code)? {
            Some(item) => format!("{to_root}{}/{item}", rustdoc::FOLDER),
            None => format!("{}/{path}{fragment}", self.files_url.trim_end_matches('/')),
        })
    }

    /// Returns a message for each page in `docs/` that isn't in either book.
    fn check_unlisted_pages(&self) -> Vec<String> {
        let summaries = self.books.each_ref().map(|book| book.summary).join(" or ");
        let mut problems = Vec::new();
        for file in workspace::files(&root().join("docs"), "md") {
            let page = file.strip_prefix(root()).unwrap_or(&file).to_string_lossy();
            if !self.books.iter().any(|book| page == book.summary || book.contains(&page)) {
                problems.push(format!("{page}: the page is not in {summaries}"));
            }
        }
        problems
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
