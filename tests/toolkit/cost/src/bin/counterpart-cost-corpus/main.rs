//! Counts the instructions for decoding bodies of public documents, and for routing among GitHub's
//! operations.

mod bodies;
mod routing;

use clap::{Parser, Subcommand};
use counterpart_cost::Outcome;
use counterpart_cost::callgrind::Run;
use counterpart_cost::table::{Case, Selection, Side, argument};

/// Counts the instructions for decoding bodies of public documents, and for routing among GitHub's
/// operations.
#[derive(Debug, Parser)]
struct Arguments {
    #[command(flatten)]
    selection: Selection,
    #[command(subcommand)]
    child: Option<Child>,
}

#[derive(Debug, Subcommand)]
enum Child {
    /// Do the work of one case.
    #[command(hide = true)]
    Work { name: String, side: Side },
}

/// A measurement that needs no second process.
struct Work {
    name: String,
    aim: Option<f64>,
    /// The number of bodies or requests between the checkpoints.
    count: u32,
    run: Box<dyn Fn(Side) -> Outcome>,
}

impl Work {
    fn into_case(self) -> Case {
        let Self { name, aim, count, .. } = self;
        let in_child = name.clone();
        let profile = move |side| Run::start(&["work", &in_child, &argument(&side)])?.finish(count);
        Case { name, aim, profile: Box::new(profile) }
    }
}

fn main() -> Outcome {
    let Arguments { selection, child } = Arguments::parse();
    if let Some(Child::Work { name, side }) = child {
        let work = bodies::all().into_iter().chain(routing::all()).find(|work| work.name == name);
        return (work.ok_or("there is no such case")?.run)(side);
    }
    let cases = |all: Vec<Work>| all.into_iter().map(Work::into_case).collect();
    let title = "Decoding 20 random values, compared with the serde types of progenitor, which \
                 validate less";
    selection.count(title, cases(bodies::all()))?;
    selection.count(
        "One request among all operations of GitHub, compared with the same among two",
        cases(routing::all()),
    )
}
