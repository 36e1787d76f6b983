//! Runs a server like `counterpart-cost serve`, but with mimalloc. It is a program of its own
//! because a program has only one allocator.

use clap::Parser;
use counterpart_cost::Outcome;
use counterpart_cost::stack::Stack;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Serves on a free port, prints the address, and stops at the end of the standard input.
#[derive(Debug, Parser)]
struct Arguments {
    stack: Stack,
}

fn main() -> Outcome {
    Arguments::parse().stack.start()?.report_checkpoints()
}
