//! The user's own application: a command with its variables.

use std::collections::BTreeMap;
use std::io;
use std::path::PathBuf;
use std::process::Command;

use counterpart_plugin_sdk::Secret;
use serde::{Deserialize, Serialize};
use serde_json::json;
use sha2::{Digest, Sha256};

use crate::health::Probe;
use crate::settings::{Settings, texts};
use crate::site::{CommandSettings, Site};

/// The only variables of the user's shell that reach the command. The others can be credentials for
/// something else.
const INHERITED: [&str; 8] = ["HOME", "LANG", "LC_ALL", "LOGNAME", "PATH", "TMPDIR", "TZ", "USER"];

const START_SECONDS: u16 = 60;
const STOP_SECONDS: u16 = 30;

/// The command as the state of a stack stores it: with placeholders such as `{port}`.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct UserCommand {
    arguments: Vec<String>,
    directory: String,
    env: BTreeMap<String, String>,
    secret_env: BTreeMap<String, Secret>,
    /// From the time of the plan, so that a backup from `cron` can start the same program again.
    inherited: BTreeMap<String, String>,
    pub(crate) probe: Probe,
    pub(crate) start_seconds: u16,
    stop_seconds: u16,
    /// Programs with their arguments, by the name of their phase.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    phases: BTreeMap<String, Vec<String>>,
}

/// The command as it is started. It contains secrets, so it is never written to a file.
#[derive(Serialize, Deserialize)]
pub(crate) struct Launch {
    pub(crate) arguments: Vec<String>,
    directory: PathBuf,
    env: BTreeMap<String, String>,
    pub(crate) port: u16,
    pub(crate) stop_seconds: u16,
    /// Reading them tells the supervisor what to remove from the log.
    secrets: Vec<Secret>,
}

impl UserCommand {
    /// Nothing if the settings have no command.
    pub(crate) fn new(settings: &Settings) -> io::Result<Option<Self>> {
        let Some(arguments) = &settings.command else { return Ok(None) };
        let directory = match settings.directory.as_deref().unwrap_or("{data}") {
            inside if inside.starts_with("{data}") => inside.to_owned(),
            other => std::path::absolute(other)?.display().to_string(),
        };
        let inherit = |name: &str| Some((name.to_owned(), std::env::var(name).ok()?));
        Ok(Some(Self {
            arguments: texts(arguments),
            directory,
            env: settings.env.iter().map(|(name, value)| (name.clone(), value.text())).collect(),
            secret_env: settings.secret_env.clone(),
            inherited: INHERITED.into_iter().filter_map(inherit).collect(),
            probe: settings.health.as_deref().map_or(Probe::Port, Probe::new),
            start_seconds: settings.start_timeout_seconds.unwrap_or(START_SECONDS),
            stop_seconds: settings.stop_timeout_seconds.unwrap_or(STOP_SECONDS),
            phases: settings
                .phases
                .iter()
                .map(|(name, words)| (name.clone(), texts(words)))
                .collect(),
        }))
    }

    /// The command of a phase, which has the folder and the variables of the application.
    pub(crate) fn phase(&self, name: &str) -> Option<Self> {
        Some(Self { arguments: self.phases.get(name)?.clone(), ..self.clone() })
    }

    pub(crate) fn site_settings(&self) -> CommandSettings {
        let settings = [
            ("command", json!(self.arguments)),
            ("directory", json!(self.directory)),
            ("env", json!(self.env)),
            ("secret_env", json!(self.secret_env)),
        ];
        let digests = settings
            .map(|(name, value)| (name.to_owned(), Sha256::digest(value.to_string()).to_vec()));
        CommandSettings {
            digests: digests.into(),
            probe: self.probe.clone(),
            stop_seconds: self.stop_seconds,
        }
    }

    pub(crate) fn launch(&self, site: &Site, port: u16, password: &Secret) -> Launch {
        let data = site.data().display().to_string();
        let number = port.to_string();
        let values =
            [("{data}", data.as_str()), ("{port}", &number), ("{password}", password.reveal())];
        let mut env = self.inherited.clone();
        env.extend(self.env.iter().map(|(name, value)| (name.clone(), fill(value, &values))));
        env.extend(
            self.secret_env.iter().map(|(name, value)| (name.clone(), value.reveal().to_owned())),
        );
        env.extend([("DATA_DIR".to_owned(), data.clone()), ("PORT".to_owned(), number.clone())]);
        Launch {
            arguments: self.arguments.iter().map(|argument| fill(argument, &values)).collect(),
            directory: fill(&self.directory, &values).into(),
            env,
            port,
            stop_seconds: self.stop_seconds,
            secrets: self.secret_env.values().chain([password]).cloned().collect(),
        }
    }
}

impl Launch {
    /// A program in the folder and with the variables of the application.
    pub(crate) fn command(&self, program: &str) -> Command {
        // Systems differ in the folder that a relative path begins in.
        let mut command = Command::new(if program.contains('/') {
            self.directory.join(program)
        } else {
            program.into()
        });
        command.current_dir(&self.directory).env_clear().envs(&self.env);
        command
    }

    /// Finds mistakes for which a running application should not be stopped.
    pub(crate) fn check(&self, site: &Site) -> Result<(), String> {
        if self.directory != site.data() && !self.directory.is_dir() {
            return Err(format!("`directory` is no folder: `{}`", self.directory.display()));
        }
        let program = self.arguments.first().map_or_default(String::as_str);
        let path = self.env.get("PATH");
        match which::which_in(program, path, &self.directory) {
            Err(_) if program.contains('/') => {
                Err(format!("`{}` is no executable file", self.directory.join(program).display()))
            }
            Err(_) if path.is_some() => Err(format!("there is no program `{program}` in `PATH`")),
            _ => Ok(()),
        }
    }
}

/// Replaces placeholders in one pass, since a password or a path could contain another one.
fn fill(text: &str, values: &[(&str, &str)]) -> String {
    let mut filled = String::new();
    let mut rest = text;
    while let Some(start) = rest.find('{') {
        let found = values.iter().find(|(name, _)| rest[start..].starts_with(name));
        let (name, value) = found.copied().unwrap_or(("{", "{"));
        filled.extend([&rest[..start], value]);
        rest = &rest[start + name.len()..];
    }
    filled + rest
}
