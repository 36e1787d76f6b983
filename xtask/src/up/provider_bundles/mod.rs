//! `cargo xtask up provider-bundles`: starts the provider-bundle service, with sample data.

mod engines;

use std::fs;
use std::io::Write;
use std::net::{SocketAddr, TcpStream};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use self::engines::{Engine, find_postgres, free_address};
use super::process::{get, random, shown, stop};
use crate::workspace::{Outcome, PROGRAMS, cargo, output, root, run, target};
use crate::{components, regenerate};

/// The sample users: their ID, and their role.
const PEOPLE: &[(&str, &str)] = &[
    ("ada", "administers the platform"),
    ("grace", "audits the platform: sees every bundle, changes nothing"),
    ("linus", "operator: sees one bundle and one Cloud"),
    ("mallory", "has no permissions"),
];

/// Relationships of the sample users. Those of the sample data are added after the data was
/// created.
const RELATIONSHIPS: &str = "\
relationships: |-
  // Permissions of users. The server reads this file again on SIGHUP (`kill -HUP`).
  platform:plexsphere#admin@user:ada
  platform:plexsphere#auditor@user:grace
  group:operators#member@user:linus
";

pub(super) const SELECTION: &[&str] =
    &["--package", "counterpart-server", "--package", "portal", "--bins", "--examples"];

#[derive(Debug, clap::Args)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag")]
pub(super) struct Arguments {
    /// Delete the data of the previous run first.
    #[arg(long)]
    fresh: bool,
    /// The address on which the server listens.
    #[arg(long, default_value = "127.0.0.1:8080", value_name = "ADDRESS")]
    listen: SocketAddr,
    /// Start PostgreSQL, and use it in place of SQLite.
    #[arg(long)]
    postgres: bool,
    /// Start SpiceDB, and use it in place of the embedded checker. With `--postgres`, a second
    /// replica starts too.
    #[arg(long)]
    spicedb: bool,
    /// The folder for the data.
    #[arg(
        long,
        value_name = "FOLDER",
        default_value = "target/up/provider-bundles",
        default_value_if("postgres", "true", "target/up/provider-bundles-postgres")
    )]
    data: PathBuf,
    /// Build with optimisations.
    #[arg(long)]
    release: bool,
}

/// `cargo xtask up provider-bundles`
pub(super) fn run_up(arguments: &Arguments) -> Outcome {
    // Before the build, which takes minutes.
    let postgres = arguments.postgres.then(find_postgres).transpose();
    let spicedb = arguments.spicedb.then(|| components::require("COUNTERPART_SPICEDB")).transpose();
    let (postgres, spicedb) = match (postgres, spicedb) {
        (Err(first), Err(second)) => return Err(format!("{first}\n{second}")),
        (postgres, spicedb) => (postgres?, spicedb?),
    };
    regenerate::check()?;
    let mut build = cargo();
    build.arg("build").args(SELECTION);
    if arguments.release {
        build.arg("--release");
    }
    // Under `cargo xtask test`, a second build would replace programs that other tests are running.
    if arguments.release || std::env::var_os(PROGRAMS).is_none() {
        println!("building the server");
        run(&mut build)?;
    }
    if TcpStream::connect(arguments.listen).is_ok() {
        return Err(format!(
            "{} is in use; choose another address with `--listen`",
            arguments.listen
        ));
    }
    let mut place = Place::prepare(arguments)?;
    // The terminal sends Ctrl-C to the servers too. This process ignores it and waits until they
    // have ended.
    ctrlc::set_handler(|| ()).map_err(|error| format!("signals cannot be handled: {error}"))?;
    place.postgres = postgres.map(|programs| Engine::postgres(&place, &programs)).transpose()?;
    place.spicedb = spicedb.map(|program| Engine::spicedb(&place, &program)).transpose()?;

    let mut servers = Vec::new();
    let outcome = place.serve(arguments.listen, &mut servers);
    if outcome.is_err() {
        servers.iter().for_each(stop);
    }
    let ends: Vec<_> = servers.iter_mut().map(Child::wait).collect();
    outcome?;
    ends.into_iter().try_for_each(|ended| match ended {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(format!("a server ended with {status}")),
        Err(error) => Err(format!("a server was lost: {error}")),
    })
}

/// The folders of the data and of the programs, and the engines that use the data.
struct Place {
    data: PathBuf,
    programs: PathBuf,
    postgres: Option<Engine>,
    spicedb: Option<Engine>,
}

impl Place {
    fn prepare(arguments: &Arguments) -> Outcome<Self> {
        let data = root().join(&arguments.data);
        if arguments.fresh && data.exists() {
            // The folder may hold something else: only data of this command is deleted.
            if !data.join("relationships.yaml").is_file() {
                return Err(format!(
                    "{} was not created by `cargo xtask up provider-bundles`, and is not deleted",
                    data.display()
                ));
            }
            fs::remove_dir_all(&data).map_err(|error| format!("{}: {error}", data.display()))?;
        }
        fs::create_dir_all(&data).map_err(|error| format!("{}: {error}", data.display()))?;
        let programs = target().join(if arguments.release { "release" } else { "debug" });
        let place = Self { data, programs, postgres: None, spicedb: None };
        place.create("jwt.secret", || Ok(format!("{}\n", random(48)?)))?;
        place.create("relationships.yaml", || Ok(RELATIONSHIPS.to_owned()))?;
        Ok(place)
    }

    fn file(&self, name: &str) -> PathBuf {
        self.data.join(name)
    }

    /// Creates a file that only its owner can read, unless it exists.
    fn create(&self, name: &str, text: impl FnOnce() -> Outcome<String>) -> Outcome {
        use std::os::unix::fs::OpenOptionsExt;
        let path = self.file(name);
        if path.exists() {
            return Ok(());
        }
        let text = text()?;
        let file = fs::OpenOptions::new().write(true).create_new(true).mode(0o600).open(&path);
        let written = file.and_then(|mut file| file.write_all(text.as_bytes()));
        written.map_err(|error| format!("{}: {error}", path.display()))
    }

    fn command(&self) -> Command {
        let mut command = Command::new(self.programs.join("counterpart-server"));
        command.env("COUNTERPART_JWT_SECRET_FILE", self.file("jwt.secret"));
        let sqlite = format!("sqlite://{}", self.file("bundles.db").display());
        command.env(
            "COUNTERPART_DATABASE_URL",
            self.postgres.as_ref().map_or(&sqlite, |postgres| &postgres.url),
        );
        command
    }

    /// Starts the servers and prints how to use them. Those that have started are in `servers` even
    /// after a failure.
    fn serve(&self, listen: SocketAddr, servers: &mut Vec<Child>) -> Outcome {
        self.start(listen, "server.log", servers)?;
        self.fill(listen)?;
        if self.postgres.is_some() && self.spicedb.is_some() {
            let second = free_address()?;
            self.start(second, "replica.log", servers)?;
            println!(
                "\na second replica listens on http://{second}; each command below works with either address"
            );
        }
        self.print_instructions(listen)
    }

    fn start(&self, listen: SocketAddr, log: &str, servers: &mut Vec<Child>) -> Outcome {
        let mut command = self.command();
        command.arg("serve").env("COUNTERPART_LISTEN", listen.to_string());
        command.env("COUNTERPART_RELATIONSHIPS_FILE", self.file("relationships.yaml"));
        if let Some(spicedb) = &self.spicedb {
            command.env("COUNTERPART_SPICEDB_URL", &spicedb.url);
            command.env("COUNTERPART_SPICEDB_TOKEN_FILE", self.file("spicedb.token"));
        }
        command.stdout(Stdio::null()).stderr(self.log(log)?);
        let mut server =
            command.spawn().map_err(|error| format!("the server cannot be started: {error}"))?;
        let ready = self.wait_for(&mut server, log, || get(listen, "/readyz") == Some(200));
        servers.push(server);
        ready
    }

    fn log(&self, name: &str) -> Outcome<fs::File> {
        let log = fs::OpenOptions::new().create(true).append(true).open(self.file(name));
        log.map_err(|error| format!("{}: {error}", self.file(name).display()))
    }

    /// Waits until a program is ready. An error ends with the last lines of its log.
    fn wait_for(&self, program: &mut Child, log: &str, is_ready: impl Fn() -> bool) -> Outcome {
        let since = Instant::now();
        while !is_ready() {
            let problem = match program.try_wait() {
                Ok(Some(ended)) => format!("has ended with {ended}"),
                _ if since.elapsed() > Duration::from_mins(1) => {
                    "is not ready after a minute".to_owned()
                }
                _ => {
                    std::thread::sleep(Duration::from_millis(50));
                    continue;
                }
            };
            let text =
                String::from_utf8_lossy(&fs::read(self.file(log)).unwrap_or_default()).into_owned();
            let lines: Vec<&str> = text.lines().collect();
            let tail = lines.get(lines.len().saturating_sub(5)..).unwrap_or_default().join("\n");
            return Err(format!(
                "the program that writes {} {problem}:\n{tail}",
                shown(&self.file(log))
            ));
        }
        Ok(())
    }

    fn token(&self, subject: &str) -> Outcome<String> {
        let token = output(self.command().args(["token", "--subject", subject, "--ttl", "12h"]))?;
        Ok(token.trim().to_owned())
    }

    /// Creates the sample data, unless it was created before.
    fn fill(&self, listen: SocketAddr) -> Outcome {
        let mark = self.file(if self.postgres.is_some() { "filled-postgres" } else { "filled" });
        if mark.exists() {
            return Ok(());
        }
        println!("creating sample data");
        let mut seed = Command::new(self.programs.join("examples/seed"));
        seed.env("ADDRESS", format!("http://{listen}")).env("TOKEN", self.token("ada")?);
        let relationships = output(&mut seed)?;
        let lines =
            relationships.lines().fold(String::new(), |lines, line| lines + "  " + line + "\n");
        let path = self.file("relationships.yaml");
        let fault = |error: std::io::Error| format!("{}: {error}", path.display());
        let mut file = fs::OpenOptions::new().append(true).open(&path).map_err(fault)?;
        file.write_all(lines.as_bytes()).map_err(fault)?;
        // Unlike SIGHUP, the command returns when the grants are in force.
        output(self.command().args(["relationships", "touch"]).arg(&path))?;
        fs::write(&mark, "").map_err(|error| format!("{}: {error}", mark.display()))
    }

    fn print_instructions(&self, listen: SocketAddr) -> Outcome {
        println!(
            "\nthe provider-bundle service listens on http://{listen}, its documentation is at http://{listen}/docs"
        );
        println!("data and log are in {}\n", shown(&self.data));
        for (name, role) in PEOPLE {
            println!("# {name} {role}\n{}='{}'", name.to_uppercase(), self.token(name)?);
        }
        println!(
            "\n# an administrator sees all bundles, an operator one; other users may not create any"
        );
        for name in ["ADA", "LINUS"] {
            println!(
                "curl -sS -H \"Authorization: Bearer ${name}\" 'http://{listen}/v1/provider-bundles'"
            );
        }
        println!("{}", create("MALLORY", listen, "mine"));
        println!("\n# create a bundle of your own, then read it");
        println!("{}", create("ADA", listen, "first-steps"));
        println!("curl -sS -H \"Authorization: Bearer $ADA\" 'http://{listen}/v1/clouds?limit=2'");
        println!(
            "\nCtrl-C stops the server; the next `cargo xtask up provider-bundles` keeps the data, `--fresh` deletes it"
        );
        Ok(())
    }
}

/// A shell command that creates a bundle.
fn create(who: &str, listen: SocketAddr, slug: &str) -> String {
    let body = format!(
        r#"{{"display_name":"First steps","slug":"{slug}","provider":"aws","provider_packages":[{{"source":"xpkg.upbound.io/upbound/provider-aws-s3","version":"v1.21.0"}}],"provider_config_api_version":"aws.upbound.io/v1beta1"}}"#
    );
    format!(
        "curl -sS -H \"Authorization: Bearer ${who}\" -H 'Content-Type: application/json' -d '{body}' 'http://{listen}/v1/provider-bundles'"
    )
}
