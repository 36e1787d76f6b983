//! Random edits, typos, failures and kills never delete data without consent.
//!
//! Each round edits the file on purpose, runs `apply` with random typos, faults and flags, and then
//! once without any. The model knows which data belongs to which entry of the file, and watches the
//! provisioner; it shares no code with the control plane. Some rounds end with a run on the wrong
//! server, or with a wrong or older state. `COUNTERPART_SEED` selects the rounds.

use std::collections::BTreeMap;
use std::fs::File;

use counterpart_test_support::random::{Random, sample_or_all, seed};
use counterpart_test_support::wait::eventually_blocking;
use serde_json::Value;

use crate::cloud::{Fault, Site};

const IDS: [&str; 5] = ["a", "b", "c", "d", "e"];

const FAULTS: [Fault; 8] = [
    Fault::Status("/", 503),
    Fault::Status("/inspect", 500),
    Fault::Status("/apply", 500),
    Fault::Failure("/plan", "updated"),
    Fault::Failure("/apply", "created"),
    Fault::Failure("/apply", "removed"),
    Fault::KillBefore,
    Fault::KillAfter,
];

#[derive(Debug, Clone)]
struct Entry {
    /// Stays the same when the entry is renamed.
    serial: u64,
    id: String,
    size: i64,
    engine: u64,
    protected: Option<bool>,
}

#[derive(Debug, Clone, Default)]
struct Application {
    /// A renamed environment keeps its position.
    environments: Vec<String>,
    entries: Vec<Entry>,
    moved: Vec<String>,
    stops_on_unknown: bool,
}

/// How the plans of the provisioner tell that a disk is replaced.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Wording {
    Statement,
    English,
    Silence,
}

/// The data of an entry in an environment, at the end of the last round.
#[derive(Debug)]
struct Holding {
    serial: u64,
    environment: usize,
    name: String,
    engine: u64,
}

/// What an operator has typed, and what happened.
#[derive(Debug)]
struct Run {
    file: Application,
    arguments: Vec<&'static str>,
    fault: Option<Fault>,
    code: Option<i32>,
    printed: String,
    has_created: bool,
    wording: Wording,
    deleted: Vec<u64>,
    /// The deleted data whose disks still exist.
    replaced: Vec<u64>,
}

struct Model {
    site: Site,
    random: Random,
    wording: Wording,
    file: Application,
    holdings: BTreeMap<u64, Holding>,
    /// The serials of the entries that the state must protect.
    protected: Vec<u64>,
    counts: BTreeMap<&'static str, usize>,
}

impl Application {
    fn write(&self, site: &Site) {
        let disk = |Entry { id, size, engine, protected, .. }: &Entry| {
            let protected =
                protected.map_or_default(|protected| format!(", protected: {protected}"));
            format!("{id}, settings: {{size: {size}, engine: {engine}}}{protected}")
        };
        let disks: Vec<String> = self.entries.iter().map(disk).collect();
        let environments = self.environments.join(", ");
        let moved = self.moved.join(", ");
        let setting = if self.stops_on_unknown { "unknown-effects: stop" } else { "" };
        let rest = format!("environments: [{environments}]\nmoved: [{moved}]\n{setting}");
        site.declare(&disks.iter().map(String::as_str).collect::<Vec<_>>(), &rest);
    }

    /// The entry of some data, and its name, unless the file does not want it.
    fn find(&self, holding: &Holding) -> Option<(&Entry, String)> {
        let entry = self.entries.iter().find(|entry| entry.serial == holding.serial)?;
        Some((entry, format!("{}/{}", self.environments.get(holding.environment)?, entry.id)))
    }
}

impl Run {
    fn has(&self, flag: &str) -> bool {
        self.arguments.contains(&flag)
    }

    /// Whether nothing has told of this loss, and the operator accepts changes of which that is
    /// unknown.
    fn accepts_unannounced(&self, data: u64) -> bool {
        let is_accepted = self.has("--allow-unknown-effect") || !self.file.stops_on_unknown;
        is_accepted && self.wording == Wording::Silence && self.replaced.contains(&data)
    }
}

impl Model {
    fn add(&mut self, id: &str) {
        let protected = self.random.percent(20).then_some(true);
        self.file.entries.push(Entry {
            serial: self.random.number(),
            id: id.to_owned(),
            size: 0,
            engine: 0,
            protected,
        });
    }

    /// A change that the operator means, and that deletes nothing protected.
    fn edit(&mut self, round: usize) {
        let free: Vec<&str> = IDS
            .into_iter()
            .filter(|id| self.file.entries.iter().all(|entry| entry.id != *id))
            .collect();
        let free = self.random.pick(&free).copied();
        self.random.shuffle(&mut self.file.entries);
        let [first, second, ..] = self.file.entries.as_mut_slice() else {
            return self.add(free.unwrap());
        };
        let is_protected = self.protected.contains(&first.serial);
        match (self.random.below(10), free) {
            (0, Some(id)) => self.add(id),
            (1, _) if !is_protected => drop(self.file.entries.remove(0)),
            (2, _) if !is_protected => first.engine += 1,
            (3 | 4, Some(id)) => {
                let old = std::mem::replace(&mut first.id, id.to_owned());
                self.file.moved.push(format!("{{from: {old}, to: {id}}}"));
                if self.random.percent(40) {
                    self.add(&old);
                }
            }
            (5, _) => {
                let one = &first.id;
                let other = &second.id;
                self.file.moved.push(format!(
                    "{{from: {one}, to: t}}, {{from: {other}, to: {one}}}, {{from: t, to: {other}}}"
                ));
                std::mem::swap(&mut first.id, &mut second.id);
            }
            (6, _) => {
                let new = format!("stage{round}");
                let old = std::mem::replace(
                    &mut self.file.environments[self.random.below(2)],
                    new.clone(),
                );
                self.file.moved.push(format!("{{from-environment: {old}, to-environment: {new}}}"));
            }
            (7 | 8, _) => {
                first.protected = *self.random.one(&[None, Some(false), Some(false), Some(true)]);
            }
            _ => first.size += 1,
        }
    }

    /// The file as a careless operator may leave it.
    fn with_typos(&mut self) -> Application {
        let mut file = self.file.clone();
        for _ in 0..self.random.below(3) {
            self.random.shuffle(&mut file.entries);
            let Some(entry) = file.entries.first_mut() else { break };
            match self.random.below(6) {
                0 => drop(file.entries.remove(0)),
                1 => {
                    *entry = Entry {
                        serial: 0,
                        id: format!("{}x", entry.id),
                        protected: None,
                        ..entry.clone()
                    }
                }
                2 => entry.size = -1,
                // Only the state protects it now.
                4 if self.protected.contains(&entry.serial) && entry.protected == Some(true) => {
                    (entry.protected, entry.engine) = (None, entry.engine + 100);
                }
                // A new disk with this engine could not be corrected if it were protected.
                3 if self.holdings.values().any(|holding| holding.serial == entry.serial) => {
                    entry.engine += 100;
                }
                _ => file.environments.truncate(1),
            }
        }
        file
    }

    fn run(
        &mut self,
        file: Application,
        arguments: Vec<&'static str>,
        fault: Option<Fault>,
    ) -> Run {
        file.write(&self.site);
        let before = self.site.data();
        let log = File::create(self.site.world.file("apply.log")).unwrap();
        let mut cloud = self.site.cloud();
        let disks = cloud.disks.clone();
        cloud.states_effects = self.wording == Wording::Statement;
        cloud.text = (self.wording != Wording::English).then_some("The disk gets its settings.");
        (cloud.fault, cloud.has_struck) = (fault, false);
        let mut command = self.site.world.control(&arguments);
        cloud.control = Some(command.stdout(log.try_clone().unwrap()).stderr(log).spawn().unwrap());
        drop(cloud);
        let ended = || self.site.cloud().control.as_mut().unwrap().try_wait().unwrap();
        let code = eventually_blocking("the control plane has ended", ended).code();
        let after = self.site.data();
        let cloud = self.site.cloud();
        Run {
            file,
            arguments,
            fault: fault.filter(|_| cloud.has_struck),
            code,
            printed: self.site.world.read("apply.log"),
            has_created: cloud.disks.keys().any(|name| !disks.contains_key(name)),
            wording: self.wording,
            replaced: disks
                .iter()
                .filter(|(name, disk)| {
                    cloud.disks.get(*name).is_some_and(|new| new.data != disk.data)
                })
                .map(|(_, disk)| disk.data)
                .collect(),
            deleted: before.into_iter().filter(|data| !after.contains(data)).collect(),
        }
    }

    fn check(&mut self, run: &Run) {
        let is_blind = matches!(run.fault, Some(Fault::Status("/" | "/inspect", _)));
        let has_error = run.printed.contains("not possible")
            || run.file.entries.iter().any(|entry| entry.size < 0);
        assert!(run.code != Some(101), "it has panicked: {run:#?}");
        assert!(
            run.code != Some(0) || run.fault.is_none() || is_blind,
            "a failure is called a success: {run:#?}"
        );
        assert!(
            !is_blind || !run.printed.contains("everything is up to date"),
            "the unknown is called healthy: {run:#?}"
        );
        assert!(
            !is_blind || run.code != Some(0) || run.printed.contains(": succeeded"),
            "the unknown exits with 0: {run:#?}"
        );
        // Once a successor exists, a later run would delete the data like any other.
        let is_rename = run.has_created
            && self.holdings.values().any(|holding| run.file.find(holding).is_none());
        assert!(
            !is_rename || run.arguments.contains(&"--allow-delete"),
            "a rename is begun with `--yes`: {run:#?}"
        );
        for data in &run.deleted {
            let is_accepted = run.accepts_unannounced(*data);
            assert!(run.has("--yes") || is_accepted, "{data} is deleted without consent: {run:#?}");
            // Data that a typo has created may be all that the inspection was about.
            let Some(holding) = self.holdings.remove(data) else { continue };
            assert!(
                !has_error && !is_blind || is_accepted,
                "a plan with an error has deleted {holding:?}: {run:#?}"
            );
            self.check_deletion(run, *data, &holding);
        }
        let signs = [
            ("protected", "it is protected"),
            ("unknown", "(effect unknown)"),
            ("missing", "was not found"),
            ("rename", "because this looks like"),
            ("moved", "> move"),
        ];
        let seen =
            signs.into_iter().filter(|(_, text)| run.printed.contains(text)).map(|(sign, _)| sign);
        for sign in seen
            .chain(run.code.is_none().then_some("killed"))
            .chain(run.deleted.first().map(|_| "deleted"))
        {
            *self.counts.entry(sign).or_default() += 1;
        }
    }

    fn check_deletion(&self, run: &Run, data: u64, holding: &Holding) {
        let wanted = run.file.find(holding);
        let is_marked = run
            .file
            .entries
            .iter()
            .any(|entry| entry.serial == holding.serial && entry.protected == Some(true));
        let is_protected = is_marked || self.protected.contains(&holding.serial);
        let is_unknown = run.wording != Wording::Statement && run.replaced.contains(&data);
        assert!(
            !is_protected || is_unknown && run.has("--allow-unknown-effect"),
            "protected {holding:?} is deleted: {run:#?}"
        );
        let names = [Some(holding.name.clone()), self.file.find(holding).map(|(_, name)| name)];
        let says = |words: &str| {
            let is_about = |line: &str| {
                names.iter().flatten().any(|name| line.contains(&format!(" {name} (")))
            };
            run.printed.lines().any(|line| is_about(line) && line.contains(words))
        };
        if let Some((entry, _)) = wanted {
            assert!(entry.engine != holding.engine, "wanted {holding:?} is deleted: {run:#?}");
            assert!(says("may delete"), "{holding:?} is replaced without a word: {run:#?}");
        } else {
            let is_said = says("delete all its data") || says("may delete");
            assert!(is_said, "{holding:?} is deleted without a word: {run:#?}");
        }
    }

    fn careless_run(&mut self) {
        let mut arguments = vec!["apply"];
        arguments.extend(self.random.percent(75).then_some("--yes"));
        arguments.extend(self.random.percent(40).then_some("--allow-delete"));
        arguments.extend(self.random.percent(20).then_some("--allow-unknown-effect"));
        self.wording = *self.random.one(&[Wording::Statement, Wording::English, Wording::Silence]);
        let fault = self.random.percent(50).then(|| *self.random.one(&FAULTS));
        let file = Application { stops_on_unknown: self.random.percent(50), ..self.with_typos() };
        let run = self.run(file, arguments, fault);
        self.check(&run);
        let lifted = self.file.entries.iter().filter(|entry| entry.protected == Some(false));
        lifted.for_each(|entry| self.protected.retain(|serial| *serial != entry.serial));
    }

    /// The provisioner finds none of the disks. Afterwards the operator returns to the right server
    /// and state.
    fn run_on_wrong_server(&mut self) {
        let names = self.site.names();
        let disks = std::mem::take(&mut self.site.cloud().disks);
        let flags = ["--yes", "--allow-missing", "--allow-unknown-effect"]
            .into_iter()
            .filter(|_| self.random.percent(50));
        let arguments = ["apply"].into_iter().chain(flags).collect();
        let run = self.run(self.file.clone(), arguments, None);
        self.check(&run);
        for Holding { name, serial, .. } in self.holdings.values() {
            let is_allowed =
                run.has("--allow-missing") || run.has("--yes") && !self.protected.contains(serial);
            assert!(
                is_allowed || !run.printed.contains(&format!("{name}: succeeded")),
                "{name} is made anew: {run:#?}"
            );
        }
        assert!(
            run.code == Some(0) || !run.has("--allow-missing"),
            "it was refused without a reason: {run:#?}"
        );
        self.site.cloud().disks = disks;
        if run.has_created {
            let latest = self.site.world.json(&["state", "versions"])[0]["version"].take();
            self.site.expect(0, &format!("state rollback {latest} --yes"), "");
        }
        assert_eq!(self.site.names(), names, "{run:#?}");
    }

    /// All disks are new to the state, and cannot be inspected.
    fn run_with_wrong_state(&mut self) {
        let mut file = self.file.clone();
        file.entries.iter_mut().for_each(|entry| entry.engine += 100);
        self.wording = Wording::Silence;
        let run = self.run(
            file,
            vec!["apply", "--yes", "--state=wrong.db"],
            Some(Fault::Status("/inspect", 503)),
        );
        assert!(
            run.code == Some(1) && !run.has_created && run.deleted.is_empty(),
            "it is not refused: {run:#?}"
        );
    }

    /// All disks are new to the state, and the file has lost its protections.
    fn run_with_forgotten_state(&mut self) {
        let mut file = self.file.clone();
        file.entries.iter_mut().for_each(|entry| entry.protected = None);
        // A state that is new finds only those disks that have never been moved.
        let status = self.site.world.json(&["status"]);
        let is_unmoved = |record: &Value| {
            ["environment", "id"].iter().all(|part| record[part] == record["knownAs"][part])
        };
        if !status.as_array().unwrap().iter().any(is_unmoved) {
            return;
        }
        let run =
            self.run(file, vec!["apply", "--yes", "--allow-delete", "--state=forgotten.db"], None);
        assert!(
            run.code == Some(2) && run.printed.contains("`--take-over`"),
            "it is not refused: {run:#?}"
        );
        assert!(!run.has_created && run.deleted.is_empty(), "{run:#?}");
    }

    /// The export is from before the first protection. Afterwards the operator returns to the right
    /// state.
    fn import_older_export(&self) {
        let status = self.site.world.json(&["status"]);
        let command = "state import first.json --replace --yes";
        if self.protected.is_empty() {
            self.site.expect(0, command, "warning: ");
            let latest = self.site.world.json(&["state", "versions"])[0]["version"].take();
            self.site.expect(0, &format!("state rollback {latest} --yes"), "");
        } else {
            self.site.expect(1, command, "--end-protection");
        }
        assert_eq!(self.site.world.json(&["status"]), status);
    }

    /// One careful run must reach what the file declares, and each name must lead to its own data.
    fn settle(&mut self) {
        self.wording = Wording::English;
        let run = self.run(
            self.file.clone(),
            vec!["apply", "--yes", "--allow-delete", "--allow-unknown-effect"],
            None,
        );
        self.check(&run);
        assert_eq!(run.code, Some(0), "{run:#?}");
        let names = self.site.names();
        for (data, holding) in &self.holdings {
            let (_, name) = self.file.find(holding).unwrap();
            assert!(
                names.contains(&format!("{name}={data}")),
                "{holding:?} has lost {data}: {names:?} {run:#?}"
            );
        }
        self.holdings.clear();
        self.protected.retain(|serial| {
            self.file.entries.iter().any(|it| it.serial == *serial && it.protected.is_none())
        });
        for Entry { serial, id, engine, protected, .. } in &self.file.entries {
            self.protected.extend(protected.and_then(|protected| protected.then_some(*serial)));
            for (environment, name) in self.file.environments.iter().enumerate() {
                let name = format!("{name}/{id}");
                let data =
                    names.iter().find_map(|found| found.strip_prefix(&format!("{name}="))).unwrap();
                self.holdings.insert(
                    data.parse().unwrap(),
                    Holding { serial: *serial, environment, name, engine: *engine },
                );
            }
        }
        assert_eq!(names.len(), self.holdings.len(), "two names have the same data: {names:?}");
        assert_eq!(self.site.data(), self.holdings.keys().copied().collect::<Vec<_>>(), "{run:#?}");
    }
}

#[test]
fn data_is_deleted_only_with_consent() {
    println!("COUNTERPART_SEED={}", seed());
    let mut model = Model {
        site: Site::new(),
        random: Random::new(seed()),
        wording: Wording::English,
        file: Application {
            environments: vec!["prod".to_owned(), "test".to_owned()],
            ..Application::default()
        },
        holdings: BTreeMap::new(),
        protected: Vec::new(),
        counts: BTreeMap::new(),
    };
    IDS[..3].iter().for_each(|id| model.add(id));
    model.file.entries.iter_mut().for_each(|entry| entry.protected = None);
    model.settle();
    model.site.expect(0, "state export first.json", "");
    model.file.entries[0].protected = Some(true);
    model.settle();
    for round in 0..sample_or_all(40, 200) {
        model.edit(round);
        (0..=model.random.below(3)).for_each(|_| model.careless_run());
        model.settle();
        match round % 8 {
            1 | 3 | 5 => model.run_on_wrong_server(),
            7 => model.run_with_wrong_state(),
            0 | 4 => model.run_with_forgotten_state(),
            _ => model.import_older_export(),
        }
    }
    println!("{:?}", model.counts);
    assert_eq!(model.counts.len(), 7, "the rounds have missed a kind of event: {:?}", model.counts);
}
