//! Questions before something is lost.

use std::io::{BufRead, IsTerminal, Write};

use crate::console::Failure;

/// The flag `--yes`, for commands that ask before they remove something.
#[derive(Debug, Clone, Copy, Default, clap::Args)]
pub struct YesFlag {
    /// Do not ask for confirmation
    #[arg(long, short = 'y')]
    pub yes: bool,
}

impl YesFlag {
    /// What [`confirm`](Self::confirm) advises if there's no terminal.
    pub const ADVICE: &str = "pass `--yes` to confirm in advance";

    /// Asks a question on the terminal. Everything except `y` and `yes` means no.
    ///
    /// On Unix, what was typed before the question is discarded: it cannot be an agreement to what
    /// has just been shown.
    ///
    /// # Errors
    ///
    /// If there is no terminal to ask on.
    pub fn confirm(self, question: &str) -> Result<bool, Failure> {
        self.confirm_with_advice(question, Self::ADVICE)
    }

    /// Like [`confirm`](Self::confirm), but the error recommends `advice` instead of `--yes`, which
    /// would approve more than this question.
    pub fn confirm_with_advice(self, question: &str, advice: &str) -> Result<bool, Failure> {
        let input = std::io::stdin();
        let mut output = std::io::stderr();
        if self.yes {
            return Ok(true);
        }
        if !has_terminal() {
            return Err(Failure::usage(format!(
                "{question} Cannot prompt without a terminal; {advice}"
            )));
        }
        #[cfg(unix)]
        discard_typed(&input)?;
        ask(question, &mut input.lock(), &mut output)
    }
}

pub(crate) fn has_terminal() -> bool {
    std::io::stdin().is_terminal() && std::io::stderr().is_terminal()
}

#[cfg(unix)]
fn discard_typed(terminal: impl std::os::fd::AsFd) -> std::io::Result<()> {
    Ok(nix::sys::termios::tcflush(terminal, nix::sys::termios::FlushArg::TCIFLUSH)?)
}

fn ask(question: &str, input: &mut impl BufRead, output: &mut impl Write) -> Result<bool, Failure> {
    write!(output, "{question} [y/N] ")?;
    output.flush()?;
    let mut answer = String::new();
    input.read_line(&mut answer)?;
    Ok(matches!(answer.trim().to_ascii_lowercase().as_str(), "y" | "yes"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_explicit_yes_confirms() {
        for (answer, expected) in [
            ("y\n", true),
            (" YES \n", true),
            ("\n", false),
            ("", false),
            ("no\n", false),
            ("yep\n", false),
        ] {
            let mut shown = Vec::new();
            assert_eq!(
                ask("Remove it?", &mut answer.as_bytes(), &mut shown),
                Ok(expected),
                "{answer:?}"
            );
            assert_eq!(shown, b"Remove it? [y/N] ");
        }
    }

    #[cfg(unix)]
    #[test]
    fn a_line_that_was_typed_earlier_is_no_answer() {
        use std::fs::File;
        use std::io::BufReader;

        let pair = nix::pty::openpty(None, None).unwrap();
        let mut keyboard = File::from(pair.master);
        let terminal = File::from(pair.slave);
        keyboard.write_all(b"yes\n").unwrap();
        // The echo shows that the line has arrived.
        BufReader::new(&keyboard).read_line(&mut String::new()).unwrap();
        discard_typed(&terminal).unwrap();
        keyboard.write_all(b"no\n").unwrap();
        assert_eq!(ask("Remove it?", &mut BufReader::new(terminal), &mut Vec::new()), Ok(false));
    }

    #[test]
    fn yes_answers_in_advance() {
        assert_eq!(YesFlag { yes: true }.confirm("Remove it?"), Ok(true));
    }
}
