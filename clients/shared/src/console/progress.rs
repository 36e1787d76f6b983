//! Progress on standard error: lines that change on a terminal, and lines that follow each other
//! elsewhere.

use std::fmt;
use std::io::Write;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use indicatif::{MultiProgress, ProgressBar, ProgressStyle};

/// The flag `--json`, for commands with a result that programs read.
#[derive(Debug, Clone, Copy, Default, clap::Args)]
pub struct JsonFlag {
    /// Print the result as JSON, without progress output
    #[arg(long, global = true)]
    pub json: bool,
}

/// The progress of a program that works on several items at a time.
#[derive(Clone)]
pub struct Progress(Target);

#[derive(Clone)]
enum Target {
    Silent,
    Plain(Arc<Mutex<dyn Write + Send>>),
    Terminal(MultiProgress),
}

impl Progress {
    /// Shows progress on standard error, or nothing with `--json`.
    pub fn new(flag: JsonFlag) -> Self {
        if flag.json {
            return Self::silent();
        }
        // Bars are also hidden on a terminal if `TERM` is `dumb` or missing, and then they drop
        // each printed line.
        let bars = MultiProgress::new();
        if bars.is_hidden() { Self::plain(std::io::stderr()) } else { Self(Target::Terminal(bars)) }
    }

    pub fn silent() -> Self {
        Self(Target::Silent)
    }

    /// Writes a line for each change of an item.
    pub fn plain(output: impl Write + Send + 'static) -> Self {
        Self(Target::Plain(Arc::new(Mutex::new(output))))
    }

    /// Begins a line for an item. On a terminal it shows the elapsed time until it is finished.
    pub fn line(&self, name: &str) -> Line {
        let bar = match &self.0 {
            Target::Terminal(bars) => {
                let bar = bars.add(ProgressBar::new_spinner().with_prefix(name.to_owned()));
                bar.set_style(style("{spinner} {prefix}  {wide_msg} {elapsed}"));
                bar.enable_steady_tick(Duration::from_millis(120));
                Some(bar)
            }
            _ => None,
        };
        Line { progress: self.clone(), name: name.to_owned(), last: Mutex::default(), bar }
    }

    /// Prints a line that stays, above those that change.
    pub fn print(&self, text: &str) {
        // Progress is a courtesy: the work goes on if standard error is closed.
        match &self.0 {
            Target::Silent => {}
            Target::Plain(output) => {
                let _ = writeln!(output.lock().unwrap_or_else(PoisonError::into_inner), "{text}");
            }
            Target::Terminal(bars) => {
                let _ = bars.println(text);
            }
        }
    }
}

impl fmt::Debug for Progress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Progress").finish_non_exhaustive()
    }
}

/// The progress of one item.
#[derive(Debug)]
pub struct Line {
    progress: Progress,
    name: String,
    last: Mutex<String>,
    bar: Option<ProgressBar>,
}

impl Line {
    /// Replaces the text. Repeating the same text prints nothing.
    pub fn update(&self, text: &str) {
        let mut last = self.last.lock().unwrap_or_else(PoisonError::into_inner);
        if *last == text {
            return;
        }
        text.clone_into(&mut last);
        match &self.bar {
            Some(bar) => bar.set_message(text.to_owned()),
            None => self.progress.print(&format!("{}: {text}", self.name)),
        }
    }

    /// Shows the final text, which stays on the terminal.
    pub fn finish(&self, text: &str) {
        self.update(text);
        if let Some(bar) = &self.bar {
            bar.set_style(style("  {prefix}  {wide_msg} {elapsed}"));
            bar.finish();
        }
    }
}

fn style(template: &str) -> ProgressStyle {
    ProgressStyle::with_template(template).unwrap_or_else(|_| ProgressStyle::default_spinner())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Clone, Default)]
    struct Written(Arc<Mutex<Vec<u8>>>);

    impl Write for Written {
        fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
            self.0.lock().unwrap().write(bytes)
        }

        fn flush(&mut self) -> std::io::Result<()> {
            Ok(())
        }
    }

    #[test]
    fn without_a_terminal_each_change_is_a_line() {
        let written = Written::default();
        let progress = Progress::plain(written.clone());
        let orders = progress.line("orders");
        let users = progress.line("users");
        orders.update("waiting");
        orders.update("waiting");
        users.update("waiting");
        progress.print("a note");
        orders.finish("created");
        let text = String::from_utf8(written.0.lock().unwrap().clone()).unwrap();
        assert_eq!(text, "orders: waiting\nusers: waiting\na note\norders: created\n");
    }
}
