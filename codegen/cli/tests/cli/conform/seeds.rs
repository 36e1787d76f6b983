//! Soak tests: whatever the seed is, `counterpart conform --all` leaves the existing data of real
//! servers as it was. Each seed gets a new server.

use std::fs::{self, File};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use counterpart_conform::http::Request;
use counterpart_test_support::components::soak_component;
use counterpart_test_support::gitea::Gitea;
use counterpart_test_support::programs::Program;
use counterpart_test_support::random::seed;
use counterpart_test_support::wait::eventually_blocking;
use serde_json::{Value, json};

use super::real::{OUTGOING, Run, Server, add_to_gitea, empty_folder, read_from_gitea};

/// In a soak run, calls `check` with a program, an empty folder, and the flag for each of ten
/// seeds.
fn for_ten_seeds(variable: &str, check: impl Fn(&Path, &Path, &str) -> Run) {
    let Some(program) = soak_component(variable) else {
        return;
    };
    for seed in (1..=10).map(|number| seed() * 10 + number) {
        let folder = empty_folder(&format!("{variable}-{seed}"));
        let run = check(&program, &folder, &format!("--seed={seed}"));

        // A run that has not changed or deleted anything proves nothing.
        assert_eq!(run.late, 0, "seed {seed}: {run:?}");
        assert!(run.deleting.succeeded > 0 && run.deleting.with_trials > 0, "seed {seed}: {run:?}");

        // The harness would hide the output of `println!`, and a silent test program is killed.
        let Run { reached, selected, changing, deleting, .. } = run;
        let _ = writeln!(
            std::io::stderr(),
            "{variable}, seed {seed}: {reached} of {selected}\n  changing: {}\n  deleting: {}",
            changing.summary(),
            deleting.summary()
        );
    }
}

fn without_credentials(url: &str) -> Server {
    Server::new(url, ("User-Agent", "test".to_owned()))
}

#[test]
fn django_keeps_its_data() {
    for_ten_seeds("COUNTERPART_DJANGO", |python, folder, seed| {
        let mut command = Command::new(python);
        command.args(["-B", "tests/fixtures/library.py"]);
        let mut process = Program::start(command.stdout(Stdio::piped()).stderr(Stdio::null()));
        let server = without_credentials(&format!("http://{}", process.read_address().unwrap()));
        let data = || {
            ["/authors/", "/books/", "/reviews/", "/tags/"]
                .map(|path| server.send(&Request::new("GET", path)))
        };
        let before = data();

        let run = server.conform("/openapi.json", folder, &[seed]);

        assert_eq!(data(), before, "{seed}: {run:?}");
        assert_eq!((run.reached, run.leftovers.len()), (run.selected, 0), "{seed}: {run:?}");
        run
    });
}

#[test]
fn alertmanager_keeps_its_data() {
    for_ten_seeds("COUNTERPART_ALERTMANAGER", |program, folder, seed| {
        let (url, _process) = start_alertmanager(program, folder);
        let server = without_credentials(&format!("{url}/api/v2"));
        add_to_alertmanager(&server);
        let list = |path: &str| server.send(&Request::new("GET", path)).as_array().unwrap().clone();
        let silences = list("/silences");
        let alerts = list("/alerts");

        let run = server.conform_with(&document_of_alertmanager(program, folder), folder, &[seed]);

        // Alertmanager keeps a deleted silence in its list, as an expired one.
        let mut remaining = list("/silences");
        assert!(silences.iter().all(|old| remaining.contains(old)), "{seed}: {run:?}");
        remaining.retain(|silence| silence["status"]["state"] != "expired");
        assert_eq!(remaining.len(), silences.len(), "{seed}: {remaining:#?}");

        // It cannot delete alerts.
        let remaining = list("/alerts");
        assert!(alerts.iter().all(|old| remaining.contains(old)), "{seed}: {run:?}");
        assert_eq!(run.leftovers.len(), remaining.len() - alerts.len(), "{seed}: {run:?}");
        assert_eq!(run.reached, run.selected, "{seed}: {run:?}");
        run
    });
}

/// Returns its URL. It has no port for a cluster, no peers, and no receiver that it could contact.
fn start_alertmanager(program: &Path, folder: &Path) -> (String, Program) {
    let settings = "route: { receiver: nobody }\nreceivers: [{ name: nobody }]\n";
    fs::write(folder.join("settings.yml"), settings).unwrap();

    let log = folder.join("log");
    let mut command = Command::new(program);
    command.current_dir(folder).args(["--config.file=settings.yml", "--storage.path=data"]);
    command.args(["--web.listen-address=127.0.0.1:0", "--cluster.listen-address="]);
    let mut process = Program::start(command.stderr(File::create(&log).unwrap()));

    let address = || {
        let printed = fs::read_to_string(&log).unwrap();
        let (_, rest) = printed.split_once("msg=\"Listening on\" address=")?;
        Some(rest.split_once('\n')?.0.to_owned())
    };
    eventually_blocking("Alertmanager listens", || {
        assert!(
            matches!(process.try_wait(), Ok(None)),
            "Alertmanager has ended; see {}",
            log.display()
        );
        address().is_some()
    });
    (format!("http://{}", address().unwrap()), process)
}

fn add_to_alertmanager(server: &Server) {
    let end = "2040-01-01T00:00:00Z";
    for name in ["DiskFull", "a"] {
        let silence = json!({
            "matchers": [{ "name": "alertname", "value": name, "isRegex": false }],
            "startsAt": "2020-01-01T00:00:00Z",
            "endsAt": end,
            "createdBy": "ada",
            "comment": "Planned work",
        });
        server.post("/silences", &silence);
        server.post("/alerts", &json!([{ "labels": { "alertname": name }, "endsAt": end }]));
    }
}

/// Alertmanager does not serve its document, but its program contains it as text.
fn document_of_alertmanager(program: &Path, folder: &Path) -> PathBuf {
    const START: &str = "{\n  \"consumes\"";
    let program = fs::read(program).unwrap();
    let start = program.utf8_chunks().find_map(|chunk| {
        let text = chunk.valid();
        text.get(text.find(START)?..)
    });
    let mut values = serde_json::Deserializer::from_str(start.unwrap()).into_iter::<Value>();

    let path = folder.join("document.json");
    fs::write(&path, values.next().unwrap().unwrap().to_string()).unwrap();
    path
}

/// The limit is on requests, so that a busy machine gets as far as the removals too. New
/// repositories get no commit, since each push starts Gitea's program again for its hooks.
#[test]
fn gitea_keeps_its_data() {
    for_ten_seeds("COUNTERPART_GITEA", |program, folder, seed| {
        let gitea = Gitea::start(program, folder);
        let server =
            Server::new(&gitea.url(), ("Authorization", format!("token {}", gitea.token())));
        add_to_gitea(&server);
        let data = || read_from_gitea(&server, &["/repos/ada/notes", "/orgs/acme"]);
        let before = data();

        let mut flags = vec![seed, "--requests=8"];
        flags.extend(OUTGOING.iter().flat_map(|pattern| ["--skip", pattern]));
        let run = server.conform("/swagger.v1.json", folder, &flags);

        assert_eq!(data(), before, "{seed}: {run:?}");
        assert!(run.reached > 50, "{seed}: {run:?}");
        run
    });
}
