//! `counterpart diff`: compares two versions of a contract, and reports whom each change breaks.

use std::path::PathBuf;

use clap::Args;
use counterpart_build::verdict::{Position, Side};
use counterpart_build::{Build, Sources};
use counterpart_diagnostic::render::{self, Style};
use serde_json::{Value, json};

use crate::ExitStatus;
use crate::arguments::{Format, InterfaceName};

#[derive(Debug, Args)]
pub(crate) struct Diff {
    /// The old version.
    old: PathBuf,
    /// The new version.
    new: PathBuf,
    /// Folder in which the imports of protos are looked up. Can be repeated.
    #[arg(short = 'I', long, value_name = "FOLDER")]
    include: Vec<PathBuf>,
    /// Format of the report.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
}

pub(crate) fn run(arguments: &Diff) -> Result<ExitStatus, String> {
    let interface = InterfaceName::newest(Build::new(&arguments.new).language()?).into();
    let build = |path| arguments.include.iter().fold(Build::new(path), Build::include).interface(interface);
    let diff = build(&arguments.new).diff(&build(&arguments.old))?;
    let Some(report) = &diff.report else {
        for version in [&diff.old, &diff.new] {
            anstream::eprint!("{}", render::text(&version.diagnostics, &diff.sources, Style::Coloured));
        }
        return Err("a version has errors, so nothing was compared".to_owned());
    };
    let changes = report.changes.iter().map(|change| {
        json!({
            "id": change.id(), "rule": change.rule.id, "place": change.place, "operations": change.operations,
            "message": change.sentence, "position": position(change.position, &diff.sources),
            "breaks": change.breaks.names().collect::<Vec<_>>(), "step": change.step.to_string(),
        })
    });
    let gaps = report.not_compared.iter();
    let gaps = gaps.map(|gap| json!({ "message": gap.sentence, "position": position(gap.position, &diff.sources) }));
    let all = json!({ "changes": changes.collect::<Value>(), "not_compared": gaps.collect::<Value>() });
    match arguments.format {
        Format::Json => anstream::println!("{all}"),
        Format::Text => anstream::println!("{all:#}"),
    }
    let breaks_callers = report.changes.iter().any(|change| change.breaks.hurts_callers());
    Ok(if breaks_callers { ExitStatus::Failure } else { ExitStatus::Success })
}

fn position(position: Option<Position>, sources: &Sources) -> Option<Value> {
    let Position { side, span } = position?;
    let source = sources.get(span.source);
    let at = source.position(span.start);
    let side = if side == Side::Old { "old" } else { "new" };
    Some(json!({ "version": side, "file": source.name(), "line": at.line, "column": at.column }))
}
