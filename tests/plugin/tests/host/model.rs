//! Random edits, typos, failures and kills, with real data.
//!
//! The model knows the configuration, the commands and the files of the cloud, but not the state of
//! the host. After each command it checks the rule: data is deleted only after a check without
//! errors has said so and the operator has agreed, protection holds if the file or the state asks
//! for it, and what is unknown is neither healthy nor a success. Sometimes the provider has no
//! preview or looks in another account, the file lacks `protected`, or an old export is imported.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use counterpart_test_support::random::{Random, sample_or_all, seed};
use counterpart_test_support::wait::eventually_blocking;

use crate::world::{Finished, World};

type Data = BTreeMap<String, String>;

#[test]
fn no_sequence_of_commands_breaks_the_rule() {
    let mut run = Run::new(seed());
    for _ in 0..sample_or_all(50, 1000) {
        run.edit();
        run.step();
        if run.random.percent(25) {
            run.step_in_another_account();
        }
        if run.random.percent(12) {
            run.import_first_export();
        }
    }
    assert!(
        run.deletions > 0 && run.doubts > 0 && run.wrong_accounts > 0,
        "the sample is too tame:\n{}",
        run.log
    );
}

/// The content of the configuration file.
#[derive(Debug)]
struct File {
    project: &'static str,
    region: &'static str,
    /// Nothing if the line is missing.
    protected: Option<bool>,
    stops_on_unknown: bool,
    volumes: BTreeMap<&'static str, &'static str>,
    typo: Option<Typo>,
}

#[derive(Debug, Clone, Copy)]
enum Typo {
    Key,
    Indentation,
    Syntax,
}

/// What the commands so far mean for a stack.
#[derive(Debug, Clone, Default)]
struct Known {
    is_protected: bool,
    /// The operation that has stopped halfway.
    incomplete: Option<&'static str>,
    /// The volumes that the last `apply` has created or found, until a deletion begins.
    expected: BTreeSet<String>,
    /// Whether an `apply` has succeeded since the last deletion began.
    has_existed: bool,
}

#[derive(Debug)]
struct Step {
    operation: &'static str,
    stack: String,
    flags: Vec<&'static str>,
    fault: String,
    /// Whether it runs as in a fresh checkout, with an empty state.
    is_stranger: bool,
    has_preview: bool,
}

struct Run {
    world: World,
    random: Random,
    file: File,
    stacks: BTreeMap<String, Known>,
    log: String,
    deletions: usize,
    doubts: usize,
    wrong_accounts: usize,
}

impl Run {
    fn new(seed: u64) -> Self {
        let file = File {
            project: "shop",
            region: "eu",
            protected: Some(false),
            stops_on_unknown: false,
            volumes: [("db", "ssd")].into(),
            typo: None,
        };
        let world = World::live_cloud();
        let random = Random::new(seed);
        let log = format!("seed {seed}\n");
        world.succeed(&["state", "export", "first.json"]);
        let known = Known { expected: file.paths(), has_existed: true, ..Known::default() };
        Self {
            world,
            random,
            file,
            stacks: [("shop.staging".to_owned(), known)].into(),
            log,
            deletions: 0,
            doubts: 0,
            wrong_accounts: 0,
        }
    }

    fn edit(&mut self) {
        let Self { random, file, .. } = self;
        file.typo = None;
        match random.below(20) {
            0..4 => drop(
                file.volumes
                    .insert(random.one_of(&["db", "media"]), random.one_of(&["ssd", "disk"])),
            ),
            4 => drop(file.volumes.remove("media")),
            5..9 => file.region = random.one_of(&["eu", "us"]),
            9..12 => file.protected = Some(random.percent(30)),
            12 => file.project = random.one_of(&["shop", "shop", "store"]),
            13 | 14 => file.typo = Some(*random.one(&[Typo::Key, Typo::Indentation, Typo::Syntax])),
            15 | 16 => file.stops_on_unknown = !file.stops_on_unknown,
            17 => file.protected = None,
            _ => {}
        }
        self.world.configure(&file.text());
    }

    /// Prefers the commands that can break the rule in the present situation, since each step
    /// starts a provider.
    fn choose_operation(&mut self) -> &'static str {
        let stack = format!("{}.staging", self.file.project);
        let present = volumes(&self.world.data(), &stack);
        let regions: BTreeSet<_> = present.iter().map(|path| path.split('/').next()).collect();
        let is_applied = self.stacks.get(&stack).is_some_and(|known| known.is_protected);
        let weighted = if present.is_empty() {
            "apply apply apply apply teardown"
        } else if regions.len() > 1 || self.file.is_protected() != is_applied {
            "destroy destroy destroy teardown apply apply"
        } else if !present.is_subset(&self.file.paths()) {
            "apply apply apply apply destroy"
        } else {
            "apply apply destroy destroy teardown restore restore backup backup refresh"
        };
        self.random.one_of(&weighted.split(' ').collect::<Vec<_>>())
    }

    fn choose(&mut self) -> Step {
        let operation = self.choose_operation();
        let random = &mut self.random;
        let options: &[(&str, usize)] = match operation {
            "apply" => &[("--yes", 80), ("--allow-unknown-effect", 20), ("--allow-missing", 20)],
            "destroy" => &[("--yes", 80)],
            "teardown" => &[
                ("--yes", 75),
                ("--without-destroy", 40),
                ("--delete-backups", 30),
                ("--dry-run", 10),
            ],
            "restore" => &[("copy-1", 100), ("--yes", 75), ("--despite-protection", 25)],
            _ => &[],
        };
        let flags: Vec<&str> = options
            .iter()
            .filter(|(_, chance)| random.percent(*chance))
            .map(|(flag, _)| *flag)
            .collect();
        let fault = match random.below(20) {
            0..3 => format!("{}:refuse", random.one_of(checks(operation))),
            3..9 => format!(
                "{operation}:{}",
                random.one_of(&["refuse", "partly", "partly", "crash", "pause"])
            ),
            _ => String::new(),
        };
        let project = if random.percent(90) {
            self.file.project
        } else {
            random.one_of(&["shop", "store", "shpo"])
        };
        let stack = format!("{project}.staging");
        // Elsewhere, a stranger would rightly create a stack of its own.
        let is_live = !volumes(&self.world.data(), &stack).is_empty();
        let is_stranger = is_live && random.percent(12) && !flags.contains(&"--without-destroy");
        let has_preview =
            operation != "apply" || fault.starts_with("preview") || random.percent(75);
        Step { operation, stack, flags, fault, is_stranger, has_preview }
    }

    /// The provider finds nothing. If the operator accepts that, a rollback has to undo it.
    fn step_in_another_account(&mut self) {
        let stack = format!("{}.staging", self.file.project);
        let has_existed = self.stacks.get(&stack).is_some_and(|known| known.has_existed);
        if !has_existed || self.file.typo.is_some() {
            return;
        }
        self.wrong_accounts += 1;
        let operation = self.random.one_of(&["apply", "refresh"]);
        let flags: Vec<&str> =
            ["--yes", "--allow-missing"].into_iter().filter(|_| self.random.percent(40)).collect();
        let is_allowed = flags.contains(&"--allow-missing")
            || flags.contains(&"--yes") && !self.is_protected(&stack);
        let status = || self.world.run(&["status", &stack]).stdout;
        let before = status();
        let account = self.world.path("another-account");
        let mut command = self.world.command(&[operation, &stack]);
        let finished =
            self.world.finish(command.args(&flags).env("CLOUD_ROOT", &account).spawn().unwrap());
        self.log
            .push_str(&format!("\nanother account: {operation} {flags:?}\n{}", finished.text()));
        assert!(
            is_allowed || finished.code != Some(0) && !account.exists(),
            "{}\nit has not asked",
            self.log
        );
        if finished.code == Some(0) {
            let latest = self.world.json(&["state", "versions", &stack]).pop().unwrap()["versions"]
                [0]["version"]
                .take();
            self.world.succeed(&["state", "rollback", &stack, &latest.to_string(), "--yes"]);
            let _ = fs::remove_dir_all(account);
        }
        assert_eq!(status(), before, "{}\nthe state has changed", self.log);
        if finished.code == Some(0) && operation == "apply" {
            self.stacks.entry(stack).or_default().is_protected |= self.file.is_protected();
        }
    }

    /// The export is from before any protection. If it is accepted, an export of the present state
    /// undoes that.
    fn import_first_export(&mut self) {
        let Some(known) = self.stacks.get("shop.staging").filter(|known| known.has_existed) else {
            return;
        };
        if self.file.typo.is_some() {
            return;
        }
        let flags: Vec<&str> =
            ["--yes", "--end-protection"].into_iter().filter(|_| self.random.percent(50)).collect();
        let import = |file: &str, flags: &[&str]| {
            self.world.run(&[&["state", "import", file, "--replace"], flags].concat())
        };
        let status = || self.world.run(&["status", "shop.staging"]).stdout;
        fs::write(self.world.path("present.json"), self.world.succeed(&["state", "export"]))
            .unwrap();
        let before = status();
        let finished = import("first.json", &flags);
        self.log.push_str(&format!("\nimport {flags:?}\n{}", finished.text()));
        let is_success = finished.code == Some(0);
        let is_undone = status() != before;
        let keeps_protection = known.is_protected && !flags.contains(&"--end-protection");
        assert!(!(is_success && keeps_protection), "{}\nit has ended the protection", self.log);
        let is_agreed = flags.contains(&"--yes") || !self.file.stops_on_unknown;
        let is_allowed = is_success && is_agreed && finished.stderr.contains("warning");
        assert!(is_allowed || !is_undone, "{}\nit has undone changes unasked", self.log);
        if is_success {
            assert_eq!(
                import("present.json", &["--yes", "--end-protection"]).code,
                Some(0),
                "{}",
                self.log
            );
        }
    }

    fn step(&mut self) {
        // The application writes to each new volume.
        for (path, _) in self
            .world
            .data()
            .iter()
            .filter(|(path, data)| data.is_empty() && path.contains("/volumes/"))
        {
            fs::write(self.world.path("cloud").join(path), self.random.number().to_string())
                .unwrap();
        }
        let step = self.choose();
        let before = self.world.data();
        let _ = fs::remove_file(self.world.path("cloud/halfway"));
        let finished = self.execute(&step);
        let after = self.world.data();
        let has_begun = self.world.path("cloud/halfway").exists();
        self.log.push_str(&format!(
            "\n{:?}\n{step:?}\n{}exit: {:?}\n",
            self.file,
            finished.text(),
            finished.code
        ));

        for path in before.keys().filter(|path| before.get(*path) != after.get(*path)) {
            self.deletions += 1;
            let broken = self.broken_rule(&step, path, &finished);
            assert_eq!(broken, None, "{}\n`{path}` was lost", self.log);
        }
        let has_stopped = has_begun && step.fault.starts_with(step.operation);
        let is_success = finished.code == Some(0);
        assert!(!(has_stopped && is_success), "{}\nan incomplete operation exits with 0", self.log);
        if step.is_stranger {
            assert_eq!(before, after, "{}\na stranger has changed the stack", self.log);
            return;
        }
        assert!(
            is_success || !self.must_succeed(&step, &before),
            "{}\nit was refused without a reason",
            self.log
        );
        if is_success && !step.has("--dry-run") {
            self.check_result(&step, &after);
        }
        if has_stopped || is_success && !step.has("--dry-run") {
            self.learn(&step, &finished);
        }
    }

    /// Kills the host if its provider pauses.
    fn execute(&self, step: &Step) -> Finished {
        let mut command = self.world.command(&[step.operation, &step.stack]);
        command.args(&step.flags).env("CLOUD_FAULT", &step.fault);
        if !step.has_preview {
            command.env("CLOUD_NO_PREVIEW", "1");
        }
        if step.is_stranger {
            command.args(["--state", "stranger.db"]);
        }
        let mut host = command.spawn().unwrap();
        let is_paused = || self.world.path("cloud/paused").exists();
        if step.fault.ends_with(":pause") {
            eventually_blocking("a pause or the end", || {
                is_paused() || host.try_wait().unwrap().is_some()
            });
        }
        if is_paused() { self.world.kill(host) } else { self.world.finish(host) }
    }

    /// Why this step must not have deleted or overwritten this file.
    fn broken_rule(&self, step: &Step, path: &str, finished: &Finished) -> Option<&'static str> {
        let parts: Vec<&str> = path.split('/').collect();
        let region = parts[0];
        let stack = parts[1];
        let is_backup = parts[2] == "backups";
        let name = parts[3];
        if ["backup", "refresh"].contains(&step.operation) {
            return Some("the command deletes nothing");
        }
        let named = match step.operation {
            "destroy" => format!("region `{region}`"),
            "restore" => "`copy-1`".to_owned(),
            _ => format!("`{name}`"),
        };
        let needs_flag = if is_backup { "--delete-backups" } else { "--without-destroy" };
        // The block of the provider does not concern a stack that is no longer in the file.
        let is_broken = self
            .file
            .typo
            .is_some_and(|typo| !matches!(typo, Typo::Indentation) || self.is_declared(stack));
        let has_flag = !step.has_preview && step.has("--allow-unknown-effect");
        let accepts_unknown = has_flag || !step.has_preview && !self.file.stops_on_unknown;
        let is_announced = if step.has_preview {
            finished.stderr.contains("will be lost") && finished.stderr.contains(&named)
        } else {
            finished.stderr.contains("may delete data")
        };
        [
            (stack != step.stack, "it belongs to another stack"),
            (
                !step.has("--yes") && !accepts_unknown || step.has("--dry-run"),
                "the operator has not agreed",
            ),
            (is_broken, "the configuration is broken"),
            (
                checks(step.operation).iter().any(|check| step.fault == format!("{check}:refuse")),
                "the check has failed",
            ),
            (
                self.is_protected(stack) && !step.has("--despite-protection") && !has_flag,
                "the stack is protected",
            ),
            (!is_announced, "it was not announced"),
            (
                (is_backup || step.operation == "teardown") && !step.has(needs_flag),
                "it needs another flag",
            ),
        ]
        .into_iter()
        .find_map(|(is_broken, rule)| is_broken.then_some(rule))
    }

    /// A host that refuses everything would keep the rule too.
    fn must_succeed(&self, step: &Step, before: &Data) -> bool {
        let present = volumes(before, &step.stack);
        let may_delete = step.has("--yes") && !self.is_protected(&step.stack);
        let has_all =
            self.stacks.get(&step.stack).is_none_or(|known| known.expected.is_subset(&present));
        let is_harmless = step.has_preview && has_all && present.is_subset(&self.file.paths());
        let is_allowed = match step.operation {
            "apply" => self.is_declared(&step.stack) && (may_delete || is_harmless),
            "destroy" => may_delete && !present.is_empty(),
            "refresh" => has_all && !present.is_empty(),
            "backup" => !present.is_empty(),
            _ => false,
        };
        is_allowed && step.fault.is_empty() && self.file.typo.is_none()
    }

    fn check_result(&self, step: &Step, after: &Data) {
        let present = volumes(after, &step.stack);
        let is_reached = match step.operation {
            "apply" => self.file.paths().is_subset(&present),
            "teardown" if step.has("--delete-backups") => {
                after.keys().all(|path| !path.contains(&step.stack))
            }
            "destroy" | "teardown" => present.is_empty(),
            _ => true,
        };
        assert!(is_reached, "{}\nthe success is not true: {after:?}", self.log);
    }

    /// Updates the model after a step that has reached the cloud, and compares `status` with it.
    fn learn(&mut self, step: &Step, finished: &Finished) {
        let is_success = finished.code == Some(0);
        let known = self.stacks.entry(step.stack.clone()).or_default();
        if step.operation == "apply" {
            let has_ended = is_success && self.file.protected == Some(false);
            known.is_protected = self.file.is_protected() || known.is_protected && !has_ended;
            known.expected = self.file.paths();
            known.has_existed |= is_success;
        } else if ["destroy", "teardown"].contains(&step.operation) {
            known.expected.clear();
            known.has_existed = false;
        }
        known.incomplete = match (step.operation, is_success) {
            ("backup", _) => known.incomplete,
            ("restore", true) => known.incomplete.filter(|operation| *operation != "restore"),
            (operation, _) => (!is_success).then_some(operation),
        };
        if known.incomplete.is_some() {
            self.doubts += 1;
            let status = self.world.run(&["status", &step.stack]);
            assert!(
                status.code != Some(0) && !status.stdout.contains("is healthy"),
                "{}\n{status:?}",
                self.log
            );
        }
    }

    fn is_declared(&self, stack: &str) -> bool {
        stack == format!("{}.staging", self.file.project)
    }

    fn is_protected(&self, stack: &str) -> bool {
        self.file.is_protected() && self.is_declared(stack)
            || self.stacks.get(stack).is_some_and(|known| known.is_protected)
    }
}

impl Step {
    fn has(&self, flag: &str) -> bool {
        self.flags.contains(&flag)
    }
}

impl File {
    fn is_protected(&self) -> bool {
        self.protected == Some(true)
    }

    fn text(&self) -> String {
        let Self { project, region, protected, stops_on_unknown, volumes, typo } = self;
        let unknown_effects = if *stops_on_unknown { "stop" } else { "warn" };
        let (own, misplaced) = match typo {
            None => (protected.map_or_default(|value| format!("protected: {value}")), ""),
            Some(Typo::Key) => ("protectd: true".to_owned(), ""),
            Some(Typo::Indentation) => (String::new(), "protected: true"),
            Some(Typo::Syntax) => ("protected: [true".to_owned(), ""),
        };
        format!(
            "project: {project}\nunknown_effects: {unknown_effects}\nenvironments:\n  staging:\n    region: {region}\n    {own}\n\
             target:\n  cloud:\n    volumes: {volumes:?}\n    {misplaced}\n"
        )
    }

    /// The volumes that it asks for.
    fn paths(&self) -> BTreeSet<String> {
        let Self { project, region, .. } = self;
        self.volumes
            .iter()
            .map(|(name, kind)| format!("{region}/{project}.staging/volumes/{name}.{kind}"))
            .collect()
    }
}

/// The calls that tell what an operation would delete.
fn checks(operation: &str) -> &'static [&'static str] {
    match operation {
        "apply" => &["plan", "preview"],
        "destroy" => &["preview", "check"],
        _ => &["check"],
    }
}

fn volumes(data: &Data, stack: &str) -> BTreeSet<String> {
    data.keys().filter(|path| path.contains(&format!("/{stack}/volumes/"))).cloned().collect()
}
