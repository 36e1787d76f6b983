//! `counterpart conform --pages`: checks the rules for pages of a crate against a running server.

use std::path::Path;
use std::time::Duration;

use counterpart_build::LoadedDocument;
use counterpart_build::config::SavedPages;
use counterpart_conform::http::{Client, Document, DocumentInput, PageCheck, Report};
use counterpart_diagnostic::render::escape;
use counterpart_document::load::Disk;

use super::{Conform, Format, headers_for_document, options, selection};
use crate::source::{Location, Source};
use crate::{ExitStatus, remote};

pub(super) fn run(
    arguments: &Conform,
    file: &Path,
    headers: Vec<(String, String)>,
) -> Result<ExitStatus, String> {
    if arguments.format == Format::Accepted {
        return Err("`--format accepted` has no effect with `--pages`; remove it".to_owned());
    }

    let saved = SavedPages::read(file)?;
    let mut loaded = load(arguments, &saved, &headers)?;
    saved.apply(&mut loaded)?;
    let (document, hints) = Document::from_loaded(loaded);

    let selection = selection(arguments, &document, &hints)?;
    let check = PageCheck::new(options(arguments, &document)?).select(selection).hints(hints);
    let check = if saved.is_tolerant() { check.tolerant() } else { check };

    remote::install_tls_provider();
    let client = Client::new(&arguments.url, headers, Duration::from_secs(arguments.timeout))?;
    let title = format!("{} {}", document.contract.title, document.contract.version.text);
    anstream::eprintln!("reading the lists of {} at {}", escape(&title), client.base());

    let mut report = Report::new(arguments.format.into());
    check.check_server(&client, &document, &mut report).map_err(|error| error.to_string())?;
    Ok(if report.finish(&title) == 0 { ExitStatus::Success } else { ExitStatus::Failure })
}

/// Arguments replace the document and the overlays of the crate, as they do for `check`.
fn load(
    arguments: &Conform,
    saved: &SavedPages,
    headers: &[(String, String)],
) -> Result<LoadedDocument, String> {
    let document = arguments.document.as_ref().or(saved.document.as_ref());
    let document =
        document.ok_or("the file of `--pages` has no `document`; name one after the URL")?;
    let overlays = if arguments.overlay.is_empty() { &saved.overlays } else { &arguments.overlay };

    let headers = headers_for_document(headers);
    let credentials = remote::Credentials { server: &arguments.url, headers: &headers };
    let location = Location { document: Some(document), other: None, includes: &[], overlays };
    if let Some(loaded) = remote::load(location, Some(&credentials))? {
        return Ok(loaded);
    }
    let source = Source::find(location)?;
    LoadedDocument::open(DocumentInput::new(&source.input).overlays(overlays), &Disk)
        .map_err(|errors| source.shown(&format!("the document is invalid\n{errors}")))
}
