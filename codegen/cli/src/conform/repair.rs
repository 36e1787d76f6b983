//! `--write-overlay`: collects responses, writes the file, and reports the result.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use counterpart_build::config::is_same_file;
use counterpart_conform::http::{
    self, Client, Document, Hints, Options, Outcome, Overlay, Plan, RepairSummary, Report,
    Selection, WrittenOverlay,
};
use counterpart_diagnostic::render::escape;

use super::overlay::{next_step, print_changes};
use super::{
    Conform, Format, advise_on_missing_parameter, begin, client, named_values, options_of_run,
    plan, title,
};
use crate::exit_status::ExitStatus;
use crate::report::counted;
use crate::source::Source;

const WRITES: &str = "no write was called; to repair one, save its response and pass `--response`";
const OTHER_TYPES: &str = "a value of yet another type arrives as the union's `Unrecognized` \
                           variant; to add it, run this again with a response that has one";

pub(super) struct Repair<'a> {
    pub(super) arguments: &'a Conform,
    pub(super) source: &'a Source,
    /// The overlay to write.
    pub(super) path: &'a Path,
}

/// The operations to call.
pub(super) struct Subject {
    pub(super) document: Document,
    pub(super) hints: Hints,
    pub(super) selection: Selection,
}

/// The result of the runs with all values, or of one look at a saved response.
pub(super) struct Pass {
    pub(super) written: WrittenOverlay,
    pub(super) reports: Vec<Report>,
}

impl Repair<'_> {
    pub(super) fn run(
        &self,
        subject: Subject,
        headers: Vec<(String, String)>,
    ) -> Result<ExitStatus, String> {
        let Self { arguments, source, path } = *self;
        if arguments.format == Format::Accepted {
            return Err(
                "`--format accepted` has no effect with `--write-overlay`; remove it".into()
            );
        }
        let contract = &subject.document.contract;
        // The run may append to one of these overlays.
        let generated = source.load_selected(&source.files.overlays);
        let had_actions = Overlay::has_written(path);
        let passes = match &arguments.response {
            Some(file) => self.observe_saved(&subject, file)?,
            None => self.call_server(&subject, &client(arguments, headers)?)?,
        };

        let actions = passes.iter().map(|pass| pass.written.actions).sum();
        eprintln!("wrote {} to {}", counted(actions, "action", "actions"), path.display());
        if actions > 0 {
            match generated.zip(source.load_selected(&self.overlays())) {
                Some((before, after)) => print_changes(&before.contract, &after.contract),
                None => print_changes(contract, &self.load_repaired()?.0.contract),
            }
        }
        let status = self.print_report(&passes, &title(contract));

        if let Some([report]) = passes.first().map(|pass| &pass.reports[..]) {
            advise_on_missing_parameter(report, contract, &subject.selection);
        }
        let plan = Plan::new(Options::default()).select(subject.selection);
        if arguments.response.is_none() && !arguments.all && plan.omits_writes(contract) {
            eprintln!("note: {WRITES}");
        }
        if arguments.response.is_some() && actions == 0 && status == ExitStatus::Success {
            eprintln!("note: the status and the body need no repair; headers aren't compared");
        }
        if passes.iter().any(|pass| pass.written.has_union) {
            eprintln!("note: {OTHER_TYPES}");
        }
        if actions > 0 || had_actions && status == ExitStatus::Success {
            eprintln!("help: review the overlay, then {}", escape(&next_step(path, source)?));
        }
        Ok(status)
    }

    fn call_server(&self, subject: &Subject, client: &Client) -> Result<Vec<Pass>, String> {
        let plans = self.plans(subject)?;
        let overlay = Overlay::open(self.path, &subject.hints, &self.source.files.overlays)?;
        let interruption = begin(self.arguments, client, &subject.document.contract)?;
        let first = pass(client, &subject.document, &overlay, &plans, &interruption)?;
        if first.written.moved.is_empty() || interruption.load(Ordering::Relaxed) {
            return Ok(vec![first]);
        }

        // The responses at a corrected path haven't been seen yet. The other operations run again,
        // since they supply its IDs, need them, or delete what it creates.
        let (document, hints) = self.load_repaired()?;
        let selection = subject.selection.after_moves(&first.written.moved);
        let overlay = Overlay::open(self.path, &hints, &self.overlays())?;
        let moved = |plan: &Plan| plan.clone().select(selection.clone()).hints(hints.clone());
        let plans: Vec<Plan> = plans.iter().map(moved).collect();
        Ok(vec![first, pass(client, &document, &overlay, &plans, &interruption)?])
    }

    /// One plan for each value of the name that has the most.
    fn plans(&self, Subject { document, hints, selection }: &Subject) -> Result<Vec<Plan>, String> {
        let values = named_values(self.arguments, document)?;
        let count = values.values().map(Vec::len).max().unwrap_or(1);
        let plans = (0..count).map(|index| {
            let options = options_of_run(self.arguments, &values, index);
            let plan = plan(self.arguments, document, options)?;
            Ok(plan.select(selection.clone()).hints(hints.clone()))
        });
        plans.collect()
    }

    pub(super) fn load_repaired(&self) -> Result<(Document, Hints), String> {
        let loaded = self.source.load_with(&self.overlays());
        loaded.map(Document::from_loaded).map_err(|error| {
            format!("failed to apply the new actions in `{}`: {error}", self.path.display())
        })
    }

    /// The overlays that the document was read with, and the written one as the last.
    pub(super) fn overlays(&self) -> Vec<PathBuf> {
        let mut overlays = self.source.files.overlays.clone();
        if !overlays.iter().any(|applied| is_same_file(applied, self.path)) {
            overlays.push(self.path.to_owned());
        }
        overlays
    }

    fn print_report(&self, passes: &[Pass], title: &str) -> ExitStatus {
        let mut summary = RepairSummary::default();
        passes.iter().for_each(|pass| summary.add(&pass.written, &pass.reports));

        let mut report = Report::new(self.arguments.format.into());
        summary.checks().into_iter().for_each(|check| report.add(check));
        // The text is complete, and its last line would count lists rather than mismatches.
        if self.arguments.format != Format::Text {
            report.finish(title);
        }
        if report.count(Outcome::Fail) == 0 { ExitStatus::Success } else { ExitStatus::Failure }
    }
}

/// Runs each plan, and writes the actions for all responses.
fn pass(
    client: &Client,
    document: &Document,
    overlay: &Overlay,
    plans: &[Plan],
    interruption: &Arc<AtomicBool>,
) -> Result<Pass, String> {
    let mut reports = Vec::new();
    for plan in plans {
        let plan = plan.clone().record(overlay).interrupt_on(Arc::clone(interruption));
        // Such a report prints nothing before it is finished.
        let mut report = Report::new(http::Format::Json);
        plan.check_server(client, document, &mut report).map_err(|error| error.to_string())?;
        reports.push(report);
        if interruption.load(Ordering::Relaxed) {
            break;
        }
    }
    Ok(Pass { written: overlay.write()?, reports })
}
