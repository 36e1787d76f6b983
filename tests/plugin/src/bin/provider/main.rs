//! A provider for tests of hosts. Its stacks exist only in their states, and variables control it:
//!
//! | variable | effect |
//! |---|---|
//! | `EXAMPLE_ERROR=apply:UPSTREAM:2` | `apply` fails with this code and this number of an `Outcome` |
//! | `EXAMPLE_WAIT=apply` | `apply` finishes one step, and then waits for its cancellation |
//! | `EXAMPLE_GATE=FILE` | cleaning up after that cancellation lasts until the file exists |
//! | `EXAMPLE_CHECKPOINT=apply` | `apply` checkpoints its revision plus 100 after one step, and plus 200 after a cancellation |
//! | `EXAMPLE_PANIC=apply` | `apply` panics |
//! | `EXAMPLE_NOISE=apply` | `apply` starts an endless log |
//! | `EXAMPLE_SURPRISE_DELETIONS=1` | `apply` reports this number of deletions, unlike `preview` |
//! | `EXAMPLE_UNREADABLE_LOG=web` | `logs` reports that it failed to read this source |
//! | `EXAMPLE_PADDING=5000000` | new states are larger by this number of bytes |
//! | `EXAMPLE_TIER=experimental` | its runtime is described as experimental |
//! | `EXAMPLE_FORMAT=2` | it declares that it reads and writes only this format of states |
//! | `EXAMPLE_CAPABILITY=reads.slow` | it declares this capability |
//! | `EXAMPLE_LIMITS=1` | the record also has the `grpc-timeout` of each call |
//! | `EXAMPLE_RECORD=FILE` | a line for each call with the ID of the process, and for each cancellation |
//!
//! It repeats the password in its settings in every message, as a careless provider would. The host
//! has to remove that. It also puts a key from its state into its log and its errors, which the SDK
//! has to remove.

mod behavior;
mod operations;

use std::process::ExitCode;

fn main() -> ExitCode {
    counterpart_plugin_sdk::serve(operations::Example)
}
