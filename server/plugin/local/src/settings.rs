//! The user's settings, in the block `target.local`.

use std::collections::BTreeMap;
use std::time::SystemTime;

use counterpart_core::formats::json_pointer;
use counterpart_plugin_sdk::Call;
use counterpart_plugin_sdk::Secret;
use counterpart_plugin_sdk::extensions::Requests;
use counterpart_plugin_sdk::settings::{error, ignored_names, warning};
use counterpart_plugin_sdk::types::{PlanRequest, Problem};
use serde::Deserialize;

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Settings {
    pub(crate) title: Option<String>,
    pub(crate) port: Option<u16>,
    pub(crate) password: Option<Secret>,
    pub(crate) command: Option<Vec<Word>>,
    pub(crate) directory: Option<String>,
    pub(crate) env: BTreeMap<String, Word>,
    pub(crate) secret_env: BTreeMap<String, Secret>,
    pub(crate) phases: BTreeMap<String, Vec<Word>>,
    pub(crate) health: Option<String>,
    pub(crate) start_timeout_seconds: Option<u16>,
    pub(crate) stop_timeout_seconds: Option<u16>,
    pub(crate) delete_expired_backups: bool,
    pub(crate) adopt: bool,
}

/// An argument or the value of a variable. Fractions need quotes, since `1.10` would become `1.1`.
#[derive(Debug, Deserialize)]
#[serde(untagged, expecting = "expected text; put the value in quotes")]
pub(crate) enum Word {
    Text(String),
    Integer(i64),
    Flag(bool),
}

impl Word {
    pub(crate) fn text(&self) -> String {
        match self {
            Self::Text(text) => text.clone(),
            Self::Integer(integer) => integer.to_string(),
            Self::Flag(flag) => flag.to_string(),
        }
    }
}

pub(crate) fn texts(words: &[Word]) -> Vec<String> {
    words.iter().map(Word::text).collect()
}

/// The schema of [`Settings`], which hosts check before they ask the provider.
pub(crate) const SCHEMA: &str = r##"{
  "$schema": "https://json-schema.org/draft/2020-12/schema",
  "type": "object",
  "properties": {
    "title": { "type": "string", "minLength": 1, "maxLength": 100, "description": "Title of the list of notes" },
    "port": { "type": "integer", "minimum": 1, "maximum": 65535, "description": "By default, the system chooses one" },
    "password": { "type": "string", "minLength": 8, "writeOnly": true, "description": "By default, a random one" },
    "command": { "type": "array", "minItems": 1, "items": { "$ref": "#/$defs/word" }, "description": "Program and arguments" },
    "directory": { "type": "string", "minLength": 1, "description": "Where the command runs; by default, its data folder" },
    "env": { "type": "object", "additionalProperties": { "$ref": "#/$defs/word" }, "description": "Variables of the command" },
    "secret_env": { "type": "object", "additionalProperties": { "type": "string", "writeOnly": true } },
    "phases": {
      "type": "object",
      "additionalProperties": { "type": "array", "minItems": 1, "items": { "$ref": "#/$defs/word" } },
      "description": "Commands that `deploy` runs, by name"
    },
    "health": { "type": "string", "description": "`port`, `process`, or the path of an HTTP request" },
    "start_timeout_seconds": { "type": "integer", "minimum": 1, "maximum": 3000 },
    "stop_timeout_seconds": { "type": "integer", "minimum": 1, "maximum": 500 },
    "delete_expired_backups": { "type": "boolean", "description": "Whether a backup deletes those that have expired" },
    "adopt": { "type": "boolean", "description": "Whether to take over a stack whose state is lost" }
  },
  "additionalProperties": false,
  "$defs": { "word": { "type": ["string", "integer", "boolean"] } }
}"##;

/// Variables that the provider sets for the command.
const RESERVED: [&str; 2] = ["DATA_DIR", "PORT"];

impl Settings {
    /// Problems that the schema does not find.
    pub(crate) fn problems(&self, call: &Call) -> Vec<Problem> {
        let mut problems = Vec::new();
        if self
            .title
            .as_ref()
            .is_some_and(|title| title.is_empty() || title.contains(char::is_control))
        {
            problems.push(error("/title", "title", "the title must be a line of text"));
        }
        if self.password.as_ref().is_some_and(|password| password.reveal().len() < 8) {
            problems.push(error(
                "/password",
                "password",
                "the password must have at least 8 characters",
            ));
        }
        if self.port.is_some_and(|port| port < 1024) {
            problems.push(warning("/port", "port", "ports below 1024 often need an administrator"));
        }
        let is_path =
            |text: &str| text.starts_with('/') && text.bytes().all(|byte| byte.is_ascii_graphic());
        if self
            .health
            .as_deref()
            .is_some_and(|health| !["port", "process"].contains(&health) && !is_path(health))
        {
            problems.push(error(
                "/health",
                "health",
                "`health` must be `port`, `process`, or a path such as `/ready`",
            ));
        }
        problems.extend(self.command_problems());
        problems.extend(self.variable_problems());
        if self.command.is_some() && self.title.is_some() {
            let message =
                "`title` is ignored: it belongs to the list of notes, and `command` runs instead";
            problems.push(warning("/title", "ignored", message));
        }
        // Earlier releases applied such settings, and those stacks must stay removable.
        if self.command.is_none() && !Requests::from_call(call).as_applied {
            problems.extend(self.needing_a_command());
        }
        problems
    }

    fn command_problems(&self) -> Vec<Problem> {
        let application = self.command.iter().map(|words| ("/command".to_owned(), words));
        let phases = self
            .phases
            .iter()
            .map(|(name, words)| (format!("/phases/{}", json_pointer::escape(name)), words));
        let problem = |(path, words): (String, &Vec<Word>)| {
            let words = texts(words);
            let is_valid = words.first().is_some_and(|program| !program.is_empty())
                && !words.concat().contains('\0');
            (!is_valid).then(|| {
                error(&path, "command", "the command must name a program, and contain no NUL")
            })
        };
        application.chain(phases).filter_map(problem).collect()
    }

    fn variable_problems(&self) -> Vec<Problem> {
        let plain = self.env.iter().map(|(name, value)| ("env", name, value.text()));
        let secret = self
            .secret_env
            .iter()
            .map(|(name, value)| ("secret_env", name, value.reveal().to_owned()));
        let problem = |(key, name, value): (&str, &String, String)| {
            let message = if name.is_empty() || name.contains(['=', '\0']) || value.contains('\0') {
                "a variable needs a name without `=`, and can contain no NUL".to_owned()
            } else if RESERVED.contains(&name.as_str()) {
                format!("the provider sets `{name}` itself; the setting `port` selects the port")
            } else if key == "env" && self.secret_env.contains_key(name) {
                format!("`{name}` is also set in `secret_env`")
            } else {
                return None;
            };
            Some(error(&format!("/{key}/{}", json_pointer::escape(name)), "variable", &message))
        };
        plain.chain(secret).filter_map(problem).collect()
    }

    fn needing_a_command(&self) -> Vec<Problem> {
        let settings = [
            ("directory", self.directory.is_some()),
            ("env", !self.env.is_empty()),
            ("secret_env", !self.secret_env.is_empty()),
            ("phases", !self.phases.is_empty()),
            ("health", self.health.is_some()),
            ("start_timeout_seconds", self.start_timeout_seconds.is_some()),
            ("stop_timeout_seconds", self.stop_timeout_seconds.is_some()),
        ];
        let ignored = |name| {
            let message =
                format!("`{name}` has no effect without `command`; set that, or remove it");
            error(&format!("/{name}"), "ignored", &message)
        };
        settings.into_iter().filter(|(_, is_set)| *is_set).map(|(name, _)| ignored(name)).collect()
    }
}

/// Returns warnings about the general settings of a stack that this provider ignores, such as
/// `region` and the time of expiry. A provider for a cloud would apply them.
pub(crate) fn ignored(request: &PlanRequest) -> Vec<Problem> {
    let mut warnings = Vec::new();
    // `expires_at` has its own warning below.
    if let Some(names) = ignored_names(request, &["application.version", "expires_at"]) {
        let message =
            format!("this provider ignores {names}; it runs `command`, or a list of notes");
        warnings.push(warning("", "ignored", &message));
    }
    if let Some(end) = request.envelope.as_ref().and_then(|envelope| envelope.expires_at) {
        let has_expired = SystemTime::try_from(end).is_ok_and(|end| end <= SystemTime::now());
        let verb = if has_expired { "expired" } else { "expires" };
        let message = format!(
            "the environment {verb} at {end}, but this provider keeps its stack until `destroy`"
        );
        warnings.push(warning("", "expiry", &message));
    }
    warnings
}
