//! Output of a running command: events and results on standard output, progress and notes on
//! standard error.
//!
//! Everything passes through here, so that known secrets are removed from all free text.

use std::io::{self, ErrorKind, Write};
use std::path::Path;
use std::sync::OnceLock;

use counterpart_clients::console::{Failure, JsonFlag, Line, Progress, printable};
use counterpart_grpc::{EventHead, Method};
use counterpart_plugin_launcher::extensions::NEEDS_RECOVERY;
use counterpart_plugin_launcher::internal::PreviewNote;
use counterpart_yaml::{Problem, Severity};
use itertools::Itertools;
use parking_lot::{Mutex, MutexGuard};
use plugin::types::LogLine;
use plugin::types::log_line::Level;
use serde_json::{Value as Json, json};

use crate::arguments::{Command, ProjectCommand};
use crate::call_failure::{CallFailure, RECOVER};
use crate::event::{Event, level, time};
use crate::report::Report;
use crate::secrets::Secrets;

const MAX_LABEL: usize = 500;

pub(crate) struct Reporter {
    format: JsonFlag,
    /// Whether the command is [`RECOVER`].
    pub(crate) is_recovering: bool,
    progress: Progress,
    secrets: Mutex<Secrets>,
    /// The last line for `--json`, if a call of the provider has failed.
    failed_call: OnceLock<Json>,
}

impl Reporter {
    pub(crate) fn new(format: JsonFlag, command: &Command) -> Self {
        Self {
            format,
            is_recovering: matches!(command, Command::Project(ProjectCommand::Recover(_))),
            progress: Progress::new(format),
            secrets: Mutex::default(),
            failed_call: OnceLock::new(),
        }
    }

    pub(crate) fn is_json(&self) -> bool {
        self.format.json
    }

    /// The name by which the user knows a call.
    pub(crate) fn name_of(&self, method: &Method) -> &'static str {
        if self.is_recovering { RECOVER } else { method.operation }
    }

    /// Secrets that are not printed from now on.
    pub(crate) fn secrets(&self) -> MutexGuard<'_, Secrets> {
        self.secrets.lock()
    }

    /// Begins a line for an operation that takes time.
    pub(crate) fn line(&self, name: &str) -> Line {
        self.progress.line(name)
    }

    /// Prints a warning or another sentence that is not the result.
    pub(crate) fn note(&self, text: &str) {
        if self.format.json {
            // The result is what counts; it reports a closed output.
            let _ = self.write_json(json!({"event": "note", "message": text}));
        } else {
            self.progress.print(&self.secrets().printable(text));
        }
    }

    /// Prints an event, except for progress, which people see in a line. Fails if standard output
    /// is closed.
    pub(crate) fn event(&self, head: EventHead, event: &Event) -> io::Result<()> {
        if self.format.json {
            return self.write_json(event.to_json(head));
        }
        match event {
            Event::Log(log) if is_description(log) => self.note(&log.message),
            Event::Log(log) if !matches!(log.level(), Level::Trace | Level::Debug) => {
                self.progress.print(
                    &self
                        .labelled(&format!("{}: {}", level(log.level()), log.source), &log.message),
                );
            }
            Event::Entry(entry) => {
                let label = format!("{} {}", time(entry.at.as_ref()), entry.workload);
                return write(
                    &mut io::stdout(),
                    (self.labelled(&label, &entry.message) + "\n").as_bytes(),
                );
            }
            Event::Stdout(bytes) => return write(&mut io::stdout(), bytes),
            Event::Stderr(bytes) => return write(&mut io::stderr(), bytes),
            Event::Log(_) | Event::Started(_) | Event::Progress(_) | Event::Done => {}
        }
        Ok(())
    }

    /// Prints a problem in a file.
    pub(crate) fn problem(&self, file: &Path, problem: &Problem) {
        if self.format.json {
            let Problem { at, message, severity } = problem;
            let severity = if *severity == Severity::Error { "error" } else { "warning" };
            let _ = self.write_json(json!({
                "event": "problem", "severity": severity, "line": at.line, "column": at.column, "message": message,
            }));
        } else {
            let problem =
                Problem { message: self.secrets().printable(&problem.message), ..problem.clone() };
            self.progress.print(&printable(&format!("{}:{problem}", file.display()), usize::MAX));
        }
    }

    /// Prints the result of the command.
    pub(crate) fn done(&self, report: &Report) -> Result<(), Failure> {
        let printed = if self.format.json {
            let line = report.to_json(&self.secrets());
            self.write_json(line)
        } else {
            write(&mut io::stdout(), report.to_text(&self.secrets()).as_bytes())
        };
        match printed {
            Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(error.into()),
            _ => Ok(()),
        }
    }

    /// Prints the details of a failed call, and returns the error for the end of the program.
    pub(crate) fn failed(&self, failure: &CallFailure) -> Failure {
        for problem in failure.detail.problems.iter().filter(|it| it.rule != NEEDS_RECOVERY) {
            // Not `path: message`, which would hide the first word after `/password`.
            self.note(&format!("{} (at `{}`)", problem.message, problem.path));
        }
        for line in &failure.detail.recent_log {
            self.note(&format!("log: {line}"));
        }
        self.failed_call.get_or_init(|| failure.to_json());
        // In full, since the end tells what was changed.
        let text = failure.to_text_for(self.name_of(failure.method));
        Failure::work(self.secrets().printable_in_full(&text))
    }

    /// Prints the last line for `--json`, and makes the error safe to print: it can quote the
    /// provider.
    pub(crate) fn end_with(&self, mut failure: Failure) -> Failure {
        let (Failure::Work(message) | Failure::Usage(message)) = &mut failure;
        *message = message.lines().map(|line| self.secrets().printable_in_full(line)).join("\n");
        if self.format.json {
            let line = self.failed_call.get().cloned();
            let _ = self
                .write_json(line.unwrap_or_else(|| json!({"event": "failed", "message": message})));
        }
        failure
    }

    /// A message after a name, such as that of a workload. The name is not free text.
    fn labelled(&self, label: &str, message: &str) -> String {
        format!("{}: {}", printable(label, MAX_LABEL), self.secrets().printable(message))
    }

    fn write_json(&self, mut line: Json) -> io::Result<()> {
        self.secrets().clean(&mut line);
        write(&mut io::stdout(), format!("{line}\n").as_bytes())
    }
}

fn write(output: &mut impl Write, bytes: &[u8]) -> io::Result<()> {
    output.write_all(bytes)?;
    output.flush()
}

fn is_description(line: &LogLine) -> bool {
    let note = PreviewNote::from_log_line(&line.source, &line.message);
    matches!(note, Some(PreviewNote::Description(_)))
}
