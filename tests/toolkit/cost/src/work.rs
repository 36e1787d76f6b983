//! The command line of the programs whose measurements need no peer process.
//!
//! Such a program starts itself under callgrind, once for each side of each case.

use clap::{Parser, Subcommand};

use crate::Outcome;
use crate::callgrind::Run;
use crate::table::{Case, Selection, Side, argument};

/// A measurement that needs no second process.
pub struct Work {
    pub name: String,
    pub aim: Option<f64>,
    /// The number of bodies or requests between the checkpoints.
    pub count: u32,
    pub run: Box<dyn Fn(Side) -> Outcome>,
}

/// Counts the instructions of generated code and of a baseline.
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

impl Work {
    fn into_case(self) -> Case {
        let Self { name, aim, count, .. } = self;
        let in_child = name.clone();
        let profile = move |side| Run::start(&["work", &in_child, &argument(&side)])?.finish(count);
        Case { name, aim, profile: Box::new(profile) }
    }
}

/// Prints a table for each title, or does the work of one case if this is the child process.
pub fn count_tables(tables: Vec<(&str, Vec<Work>)>) -> Outcome {
    let Arguments { selection, child } = Arguments::parse();
    if let Some(Child::Work { name, side }) = child {
        let work = tables.into_iter().flat_map(|(_, rows)| rows).find(|work| work.name == name);
        return (work.ok_or("there is no such case")?.run)(side);
    }

    for (title, rows) in tables {
        selection.count(title, rows.into_iter().map(Work::into_case).collect())?;
    }
    Ok(())
}
