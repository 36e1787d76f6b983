//! `counterpart conform --pages`: checks the rules for pages of a crate against a running server.

use std::path::{Path, PathBuf};

use counterpart_build::config::{Owner, SavedPages};
use counterpart_conform::http::{Document, PageCheck, Report};
use counterpart_diagnostic::render::escape;

use super::{Conform, Format, options, read, select_operations};
use crate::exit_status::ExitStatus;
use crate::{diagnostics, remote};

pub(super) fn run(
    arguments: &Conform,
    file: &Path,
    headers: Vec<(String, String)>,
) -> Result<ExitStatus, String> {
    if arguments.format == Format::Accepted {
        return Err("`--format accepted` has no effect with `--pages`; remove it".to_owned());
    }

    let format = arguments.format.of_diagnostics();
    let owner = Owner::read_file(file)
        .map_err(|error| diagnostics::unreadable(error, format, &str::to_owned))?;
    let saved = SavedPages::new(&owner).map_err(|error| format!("{}: {error}", file.display()))?;

    // No other command loads a URL that the user has not typed.
    let written = owner.options.document.0.first().map(PathBuf::from);
    if arguments.document.is_none() && written.is_none() {
        return Err(
            "the `--pages` file doesn't set `document`; pass a document after the URL".to_owned()
        );
    }
    let document = arguments.document.clone().or(written.filter(|path| remote::is_url(path)));
    let (mut loaded, source) = read(arguments, document.as_ref(), Some(&owner), &headers)?;
    saved.apply(&mut loaded)?;
    let (document, hints) = Document::from_loaded(loaded);

    let selection = select_operations(arguments, &source, (&document, &hints))?;
    let check = PageCheck::new(options(arguments, &document)?).select(selection).hints(hints);
    let check = if saved.is_tolerant() { check.tolerant() } else { check };

    let client = super::client(arguments, headers)?;
    let title = format!("{} {}", document.contract.title, document.contract.version.text);
    eprintln!("checking pagination for {} at {}", escape(&title), client.base());

    let mut report = Report::new(arguments.format.into());
    check.check_server(&client, &document, &mut report).map_err(|error| error.to_string())?;
    Ok(if report.finish(&title) == 0 { ExitStatus::Success } else { ExitStatus::Failure })
}
