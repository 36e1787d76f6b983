//! What a request costs as the number of bundles grows, on SQLite and on PostgreSQL with SpiceDB.
//!
//! The databases on PostgreSQL are filled as an operator would move an installation, with
//! `migrate-data` and a first start on SpiceDB. All servers take turns, so that other load on the
//! machine affects all of them.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use crate::engines::Engines;
use crate::load::{CONNECTIONS, Operation, Requests};
use crate::round::token;
use crate::target::{Side, Target, ours};
use crate::{Outcome, seed, table};

const ROUNDS: u32 = 5;
const TURN: Duration = Duration::from_millis(800);

/// A server with its data.
struct Subject {
    bundles: u64,
    target: Target,
    requests: Requests,
    engines: Option<Engines>,
}

/// Counters of a subject. Times are in microseconds of CPU.
#[derive(Debug, Clone, Copy, Default)]
struct Cost {
    server: f64,
    postgres: f64,
    spicedb: f64,
    database_trips: f64,
    spicedb_trips: f64,
}

/// The files that all servers share.
struct Setup<'p> {
    server: &'p Path,
    folder: &'p Path,
    secret: PathBuf,
    token: String,
}

pub(crate) async fn measure(server: &Path, sizes: &[u64]) -> Outcome {
    let folder = tempfile::tempdir().map_err(|error| error.to_string())?;
    let secret = folder.path().join("secret");
    fs::write(&secret, "a secret of a service that is measured\n")
        .map_err(|error| error.to_string())?;
    let setup = Setup { server, folder: folder.path(), token: token(server, &secret)?, secret };
    let mut subjects = Vec::new();
    for bundles in sizes {
        subjects.extend(setup.subjects(*bundles).await?);
    }
    subjects.sort_by_key(|subject| subject.engines.is_some());

    println!("{ROUNDS} rounds of {TURN:?} a server, {CONNECTIONS} connections; {}", table::load());
    println!(
        "for one request: µs of CPU, round trips, and the growth of CPU time since the smallest \
         size"
    );
    println!(
        "{:<11} {:<20} {:>8} {:>7} {:>10} {:>8} {:>9} {:>11} {:>10} {:>8} {:>10}",
        "operation",
        "engines",
        "bundles",
        "server",
        "PostgreSQL",
        "SpiceDB",
        "DB trips",
        "Spice trips",
        "server ×",
        "all ×",
        "requests/s"
    );
    for operation in Operation::ALL {
        measure_operation(&subjects, operation)?;
    }
    for subject in &subjects {
        let peak = subject.target.memory()?.peak.div_ceil(1024);
        println!(
            "{:<11} {:<20} {:>8} at most {peak} MiB since the start",
            "memory",
            subject.name(),
            subject.bundles
        );
    }
    Ok(())
}

impl Setup<'_> {
    async fn subjects(&self, bundles: u64) -> Outcome<Vec<Subject>> {
        println!("creating {bundles} bundles");
        let file = self.folder.join(format!("{bundles}.db"));
        let ids = seed::fill(&file, bundles).await?;
        let subject = |target: Target, engines| {
            let requests = Requests::new(target.address, self.token.clone(), ids.clone())?;
            Outcome::Ok(Subject { bundles, target, requests, engines })
        };
        let mut subjects = Vec::new();
        match Engines::start()? {
            Some(engines) => subjects.push(subject(self.move_to(&engines, &file)?, Some(engines))?),
            None => println!(
                "PostgreSQL and SpiceDB are skipped; set COUNTERPART_POSTGRES and \
                 COUNTERPART_SPICEDB"
            ),
        }
        subjects.push(subject(Target::start(Side::Ours, self.server, &file, &self.secret)?, None)?);
        Ok(subjects)
    }

    /// Moves the data of a file to the engines, and starts a replica.
    fn move_to(&self, engines: &Engines, file: &Path) -> Outcome<Target> {
        let begun = Instant::now();
        let mut migrate = Command::new(self.server);
        migrate.args(["migrate-data", "--from", &format!("sqlite://{}", file.display())]);
        let output = migrate.args(["--to", &engines.database_url()]).stdout(Stdio::null()).output();
        let output = output.map_err(|error| error.to_string())?;
        if !output.status.success() {
            return Err(String::from_utf8_lossy(&output.stderr).into_owned());
        }
        let migrated = begun.elapsed();

        let token_file = self.folder.join("spicedb-token");
        fs::write(&token_file, counterpart_test_support::spicedb::KEY)
            .map_err(|error| error.to_string())?;
        let mut serve = ours(self.server, &engines.database_url(), &self.secret);
        serve.args([
            "--spicedb-url",
            &format!("http://{}", engines.spicedb.address()),
            "--spicedb-timeout",
            "25s",
        ]);
        serve.arg("--spicedb-token-file").arg(token_file);
        let target = Target::spawn(Side::Ours, serve, &file.with_extension("replica.log"))?;
        let copied = begun.elapsed().saturating_sub(migrated);
        println!("`migrate-data` took {migrated:.0?}, and the first start on SpiceDB {copied:.0?}");
        engines.settle().map(|()| target)
    }
}

fn measure_operation(subjects: &[Subject], operation: Operation) -> Outcome {
    let mut totals = vec![Total::default(); subjects.len()];
    // The first round fills caches and connection pools.
    for round in 0..=ROUNDS {
        for (subject, total) in subjects.iter().zip(&mut totals) {
            let before = subject.counters()?;
            let (rate, answers) = subject
                .requests
                .ask(operation, TURN)
                .map_err(|error| subject.target.explain(&error))?;
            subject.target.settle()?;
            if round > 0 {
                let used = subject.counters()?.combine(before, |after, before| after - before);
                total.cost = total.cost.combine(used, |sum, used| sum + used);
                total.answers +=
                    f64::from(u32::try_from(answers).map_err(|error| error.to_string())?);
                total.rate += rate / f64::from(ROUNDS);
            }
        }
    }
    for (subject, total) in subjects.iter().zip(&totals) {
        let smallest =
            subjects.iter().zip(&totals).find(|(other, _)| other.name() == subject.name());
        let each = total.each();
        let smallest = smallest.map_or(*total, |(_, total)| *total).each();
        let Cost { server, postgres, spicedb, database_trips, spicedb_trips } = each;
        println!(
            "{:<11} {:<20} {:>8} {server:>7.0} {postgres:>10.0} {spicedb:>8.0} \
             {database_trips:>9.1} {spicedb_trips:>11.1} {:>10.2} {:>8.2} {:>10.0}",
            operation.name(),
            subject.name(),
            subject.bundles,
            server / smallest.server,
            each.all_cpu() / smallest.all_cpu(),
            total.rate,
        );
    }
    Ok(())
}

#[derive(Debug, Clone, Copy, Default)]
struct Total {
    cost: Cost,
    answers: f64,
    rate: f64,
}

impl Total {
    fn each(self) -> Cost {
        self.cost.combine(Cost::default(), |sum, _| sum / self.answers.max(1.0))
    }
}

impl Subject {
    fn name(&self) -> &'static str {
        if self.engines.is_some() { "PostgreSQL, SpiceDB" } else { "SQLite, embedded" }
    }

    /// They include the work in the background, such as the outbox and the audit chain.
    fn counters(&self) -> Outcome<Cost> {
        let microseconds = |time: Duration| time.as_secs_f64() * 1e6;
        let of_engines = |cpu: fn(&Engines) -> Duration| {
            self.engines.as_ref().map(cpu).map_or(0.0, microseconds)
        };
        Ok(Cost {
            database_trips: self
                .target
                .metric("counterpart_database_round_trips_total")?
                .unwrap_or_default(),
            spicedb_trips: self
                .target
                .metric("counterpart_spicedb_round_trips_total")?
                .unwrap_or_default(),
            server: microseconds(self.target.cpu()?),
            postgres: of_engines(Engines::postgres_cpu),
            spicedb: of_engines(Engines::spicedb_cpu),
        })
    }
}

impl Cost {
    fn combine(self, other: Self, operation: impl Fn(f64, f64) -> f64) -> Self {
        Self {
            server: operation(self.server, other.server),
            postgres: operation(self.postgres, other.postgres),
            spicedb: operation(self.spicedb, other.spicedb),
            database_trips: operation(self.database_trips, other.database_trips),
            spicedb_trips: operation(self.spicedb_trips, other.spicedb_trips),
        }
    }

    fn all_cpu(self) -> f64 {
        self.server + self.postgres + self.spicedb
    }
}
