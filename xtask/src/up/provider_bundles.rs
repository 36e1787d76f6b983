//! `cargo xtask up provider-bundles`: starts the provider-bundle service, with sample data.

use std::fs;
use std::io::Write;
use std::net::{SocketAddr, TcpStream};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use nix::sys::signal::Signal;

use super::process::{get, random, shown, signal, stop};
use crate::regenerate;
use crate::workspace::{Outcome, PROGRAMS, cargo, output, root, run, target};

/// The sample users: their ID, and their role.
const PEOPLE: &[(&str, &str)] = &[
    ("ada", "administers the platform"),
    ("grace", "audits the platform: sees every bundle, changes nothing"),
    ("linus", "operator: sees one bundle and one Cloud"),
    ("mallory", "has no permissions"),
];

/// Relationships of the sample users. Those of the sample data are added after the data was created.
const RELATIONSHIPS: &str = "\
relationships: |-
  // Permissions of users. The server reads this file again on SIGHUP (`kill -HUP`).
  platform:plexsphere#admin@user:ada
  platform:plexsphere#auditor@user:grace
  group:operators#member@user:linus
";

#[derive(Debug, clap::Args)]
pub(super) struct Arguments {
    /// Delete the data of the previous run first.
    #[arg(long)]
    fresh: bool,
    /// The address on which the server listens.
    #[arg(long, default_value = "127.0.0.1:8080", value_name = "ADDRESS")]
    listen: SocketAddr,
    /// The folder for the data.
    #[arg(long, value_name = "FOLDER", default_value = "target/up/provider-bundles")]
    data: PathBuf,
    /// Build with optimisations.
    #[arg(long)]
    release: bool,
}

/// `cargo xtask up provider-bundles`
pub(super) fn run_up(arguments: &Arguments) -> Outcome {
    regenerate::check()?;
    let mut build = cargo();
    build.args(["build", "--package", "counterpart-server", "--package", "portal", "--bins", "--examples"]);
    if arguments.release {
        build.arg("--release");
    }
    // Under `cargo xtask test`, a second build would replace programs that other tests are running.
    if arguments.release || std::env::var_os(PROGRAMS).is_none() {
        println!("building the server");
        run(&mut build)?;
    }
    let place = Place::prepare(arguments)?;
    let mut server = place.start(arguments.listen)?;
    let outcome = place.fill(arguments.listen, &server).and_then(|()| place.print_instructions(arguments.listen));
    if outcome.is_err() {
        stop(&server);
    }
    let ended = server.wait().map_err(|error| format!("the server was lost: {error}"))?;
    outcome?;
    if ended.success() { Ok(()) } else { Err(format!("the server ended with {ended}")) }
}

/// The folders of the data and of the programs.
struct Place {
    data: PathBuf,
    programs: PathBuf,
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
        let place = Self { data, programs };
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
        command
    }

    fn start(&self, listen: SocketAddr) -> Outcome<Child> {
        if TcpStream::connect(listen).is_ok() {
            return Err(format!("{listen} is in use; choose another address with `--listen`"));
        }
        // The terminal sends Ctrl-C to the server too. This process ignores it and waits until the server has ended.
        ctrlc::set_handler(|| ()).map_err(|error| format!("signals cannot be handled: {error}"))?;
        let mut command = self.command();
        command.arg("serve").env("COUNTERPART_LISTEN", listen.to_string());
        command.env("COUNTERPART_DATABASE_URL", format!("sqlite://{}", self.file("bundles.db").display()));
        command.env("COUNTERPART_RELATIONSHIPS_FILE", self.file("relationships.yaml"));
        let log = fs::OpenOptions::new().create(true).append(true).open(self.file("server.log"));
        let log = log.map_err(|error| format!("{}: {error}", self.file("server.log").display()))?;
        command.stdout(Stdio::null()).stderr(log);
        let mut server = command.spawn().map_err(|error| format!("the server cannot be started: {error}"))?;
        let since = Instant::now();
        while get(listen, "/readyz").is_none_or(|status| status != 200) {
            if let Ok(Some(ended)) = server.try_wait() {
                return Err(format!("the server ended with {ended}:\n{}", self.log_tail()));
            }
            if since.elapsed() > Duration::from_secs(30) {
                stop(&server);
                return Err("the server is not ready after 30 s".to_owned());
            }
            std::thread::sleep(Duration::from_millis(50));
        }
        Ok(server)
    }

    /// The last lines of the log.
    fn log_tail(&self) -> String {
        let log = fs::read(self.file("server.log")).unwrap_or_default();
        let text = String::from_utf8_lossy(&log);
        let lines: Vec<&str> = text.lines().collect();
        lines.get(lines.len().saturating_sub(5)..).unwrap_or_default().join("\n")
    }

    fn token(&self, subject: &str) -> Outcome<String> {
        let token = output(self.command().args(["token", "--subject", subject, "--ttl", "12h"]))?;
        Ok(token.trim().to_owned())
    }

    /// Creates the sample data, unless it was created before.
    fn fill(&self, listen: SocketAddr, server: &Child) -> Outcome {
        let mark = self.file("filled");
        if mark.exists() {
            return Ok(());
        }
        println!("creating sample data");
        let mut seed = Command::new(self.programs.join("examples/seed"));
        seed.env("ADDRESS", format!("http://{listen}")).env("TOKEN", self.token("ada")?);
        let relationships = output(&mut seed)?;
        let lines = relationships.lines().fold(String::new(), |lines, line| lines + "  " + line + "\n");
        let path = self.file("relationships.yaml");
        let fault = |error: std::io::Error| format!("{}: {error}", path.display());
        let mut file = fs::OpenOptions::new().append(true).open(&path).map_err(fault)?;
        file.write_all(lines.as_bytes()).map_err(fault)?;
        signal(server, Signal::SIGHUP);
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
        println!("\n# an administrator sees all bundles, an operator one; other users may not create any");
        for name in ["ADA", "LINUS"] {
            println!("curl -sS -H \"Authorization: Bearer ${name}\" 'http://{listen}/v1/provider-bundles'");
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
