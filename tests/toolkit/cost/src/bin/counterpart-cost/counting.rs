//! Counts the instructions and allocations of servers under callgrind.

use counterpart_cost::Outcome;
use counterpart_cost::callgrind::{Counts, Run};
use counterpart_cost::connection::Connection;
use counterpart_cost::table::{Selection, begin_table};

use crate::Arguments;
use crate::chart::{self, Bar, Panel};
use crate::server::{ALLOCATOR_NOTE, Load, Program};

/// The name of each case, and the highest acceptable ratio of the instructions of the service from
/// `init` to those of the baseline.
const CASES: [(&str, Load, f64); 2] =
    [("server-small", Load::Small, 0.86), ("server-large", Load::Large, 0.52)];

/// The servers in the chart, with their labels.
const CHARTED: [(&str, &str); 5] = [
    (Program::FROM_INIT, "Counterpart, with health and metrics"),
    (Program::IN_ROUTER, "Counterpart, the same in an axum router"),
    (Program::BASELINE, "axum by hand, with serde_json"),
    (Program::SONIC, "axum by hand, with sonic-rs"),
    (Program::WITH_METRICS, "axum by hand, with health and metrics"),
];

pub(crate) fn compare(arguments: &Arguments) -> Outcome {
    let selection = &arguments.selection;
    let cases: Vec<_> = CASES.into_iter().filter(|(name, ..)| selection.contains(name)).collect();
    if cases.is_empty()
        || !begin_table("One request; the servers with axum validate the same rules by hand")
    {
        return Ok(());
    }
    println!("{ALLOCATOR_NOTE}");
    println!("{:<32}{:>14}{:>7}{:>13}{:>6}", "", "instructions", "ratio", "allocations", "aim");
    let programs = Program::in_rust(arguments)?;
    let mut panels = Vec::new();
    for (case, load, aim) in cases {
        let mut rows = Vec::new();
        for program in &programs {
            let counts = count(selection, case, program, load);
            rows.push((
                program,
                counts.map_err(|error| format!("{case}, {}: {error}", program.name))?,
            ));
        }
        let instructions_of = |wanted: &str| {
            let row = rows.iter().find(|(program, _)| program.name == wanted);
            row.map(|(_, counts)| counts.instructions).ok_or(format!("{wanted} was not counted"))
        };
        let baseline = instructions_of(Program::BASELINE)?;
        let system_baseline = instructions_of(Program::SYSTEM_BASELINE)?;
        let bars = CHARTED.iter().filter_map(|&(name, label)| {
            let ratio = instructions_of(name).ok()? / baseline;
            Some(Bar { label, is_ours: name.starts_with(Program::OURS), ratio })
        });
        panels.push(Panel { title: title(load), bars: bars.collect() });

        for (program, Counts { instructions, allocations }) in rows {
            let name = program.name;
            let baseline = if program.has_system_allocator() { system_baseline } else { baseline };
            let ratio = instructions / baseline;
            let verdict = if ratio <= aim { "met" } else { "not met" };
            let verdict = if name == Program::FROM_INIT {
                format!("{aim:>6.2}  {verdict}")
            } else {
                String::new()
            };
            println!(
                "{case:<14}{name:<18}{instructions:>14.0}{ratio:>7.3}{allocations:>13.1}{verdict}"
            );
        }
    }

    if let Some(file) = &arguments.chart {
        std::fs::write(file, chart::draw(&panels)?)?;
        println!("the chart is in {}", file.display());
    }
    Ok(())
}

fn title(load: Load) -> &'static str {
    match load {
        Load::Small => "Instructions for a small PUT, with mimalloc",
        Load::Large => "The same for a POST of 22 KB",
    }
}

fn count(selection: &Selection, case: &str, program: &Program, load: Load) -> Outcome<Counts> {
    let run = Run::start_program(&program.path, &program.arguments)?;
    let request = load.request(program.base_path);
    let send = |connection: &mut Connection, times| connection.repeat(&request, times);
    let profile = run.profile_server(load.repetitions(), Connection::open, send)?;
    selection.keep_and_count(case, program.name, &profile)
}
