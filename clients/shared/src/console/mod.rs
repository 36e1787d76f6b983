//! Output, questions and exit codes of command-line programs.
//!
//! Results go to standard output with [`print()`], everything else to standard error: [`Progress`]
//! shows a line for each item that the program works on, and [`exit_code`] reports the error at the
//! end of `main`. [`Safeguards`] decides which changes need a question.
//!
//! ```no_run
//! use std::process::ExitCode;
//!
//! use clap::Parser;
//! use counterpart_clients::console::{Failure, JsonFlag, Progress, YesFlag, exit_code, print, printable};
//!
//! #[derive(Parser)]
//! struct Arguments {
//!     #[command(flatten)]
//!     json: JsonFlag,
//!     #[command(flatten)]
//!     yes: YesFlag,
//! }
//!
//! fn remove(arguments: &Arguments) -> Result<(), Failure> {
//!     if !arguments.yes.confirm("Remove the database orders?")? {
//!         return Err(Failure::work("nothing was removed"));
//!     }
//!     let progress = Progress::new(arguments.json);
//!     let line = progress.line("orders");
//!     line.update(&printable("connecting\u{1b}[2J", 200));
//!     line.finish("removed");
//!     print("{\"removed\": 1}\n")
//! }
//!
//! fn main() -> ExitCode {
//!     exit_code(remove(&Arguments::parse()))
//! }
//! ```

mod allowed_losses;
mod confirm;
mod failure;
mod printable;
mod progress;
mod safeguards;
mod state_flags;

pub use self::allowed_losses::AllowedLosses;
pub use self::confirm::YesFlag;
pub use self::failure::{Failure, exit_code, print};
pub use self::printable::printable;
pub use self::progress::{JsonFlag, Line, Progress};
pub use self::safeguards::{Agreement, Refusal, Risk, RiskFlags, Safeguards, UnknownEffects};
pub use self::state_flags::{ImportFlags, LockFlag};
