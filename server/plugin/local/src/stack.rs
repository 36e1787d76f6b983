//! The settings and the state of a stack, and its place on the machine.

use std::fs::{DirBuilder, File};
use std::io;
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};

use counterpart_plugin_sdk::problem::{Conflict, Invalid, Upstream};
use counterpart_plugin_sdk::settings::{self, error};
use counterpart_plugin_sdk::types::progress::Action;
use counterpart_plugin_sdk::types::{ChangeCounts, Problem, ResourceChange};
use counterpart_plugin_sdk::{Outcome, Secret, State};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::site::{Site, SiteSettings, Token, read};

/// The user's settings, in the block `target.local`.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Settings {
    title: Option<String>,
    port: Option<u16>,
    password: Option<Secret>,
}

/// The schema of [`Settings`], which hosts check before they ask the provider.
pub(crate) const SCHEMA: &str = r#"{
  "$schema": "https://json-schema.org/draft/2020-12/schema",
  "type": "object",
  "properties": {
    "title": { "type": "string", "minLength": 1, "maxLength": 100, "description": "Title of the list of notes" },
    "port": { "type": "integer", "minimum": 1, "maximum": 65535, "description": "By default, the system chooses one" },
    "password": { "type": "string", "minLength": 8, "writeOnly": true, "description": "Token for new notes" }
  },
  "additionalProperties": false
}"#;

impl Settings {
    /// Problems that the schema does not find.
    pub(crate) fn problems(&self) -> Vec<Problem> {
        let mut problems = Vec::new();
        if self.title.as_ref().is_some_and(|title| title.is_empty() || title.contains(char::is_control)) {
            problems.push(error("/title", "title", "the title must be a line of text"));
        }
        if self.password.as_ref().is_some_and(|password| password.reveal().len() < 8) {
            problems.push(error("/password", "password", "the password must have at least 8 characters"));
        }
        if self.port.is_some_and(|port| port < 1024) {
            problems.push(settings::warning("/port", "port", "ports below 1024 often need an administrator"));
        }
        problems
    }
}

/// What the provider has to know about a stack. The host stores it.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct StackState {
    title: String,
    port: Option<u16>,
    pub(crate) password: Secret,
}

impl State for StackState {}

impl StackState {
    /// The state for new settings. A random password stays the same.
    pub(crate) fn new(settings: Settings, prior: Option<Self>) -> Self {
        let password = settings.password.or_else(|| prior.map(|prior| prior.password));
        Self {
            title: settings.title.unwrap_or_else(|| "Notes".to_owned()),
            port: settings.port,
            password: password.unwrap_or_else(|| Secret::new(Uuid::new_v4().simple().to_string())),
        }
    }

    pub(crate) fn site_settings(&self) -> SiteSettings {
        let password = Token::new(self.password.reveal(), None);
        SiteSettings { title: self.title.clone(), port: self.port, password }
    }
}

/// The folder of a stack. It contains the application's files and, next to them, the backups, which remain when the stack is
/// destroyed.
#[derive(Debug, Clone)]
pub(crate) struct Stack {
    pub(crate) folder: PathBuf,
}

impl Stack {
    /// The name comes from the host, and must not lead to another folder.
    pub(crate) fn new(root: &Path, name: &str) -> Result<Self, Invalid> {
        let is_safe = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte);
        if name.is_empty() || name.len() > 100 || name.starts_with('.') || !name.bytes().all(is_safe) {
            let message = "the name of the stack must consist of letters, digits, `-`, `_` and `.`";
            return Err(Invalid::new(Outcome::NothingChanged, message));
        }
        Ok(Self { folder: root.join(name) })
    }

    pub(crate) fn site(&self) -> Site {
        Site { folder: self.folder.join("site") }
    }

    /// Rejects other operations on the stack as long as the result exists.
    pub(crate) fn lock(&self) -> Result<StackLock, Conflict> {
        let conflict =
            |message: String| Conflict { retryable: true, ..Conflict::new(Outcome::NothingChanged, message) };
        let created = DirBuilder::new().recursive(true).mode(0o700).create(&self.folder);
        let lock = created.and_then(|()| File::create(self.folder.join("operation.lock")));
        let lock = lock.map_err(|error| conflict(format!("the stack cannot be locked: {error}")))?;
        match lock.try_lock() {
            Ok(()) => Ok(StackLock(lock)),
            Err(_) => Err(conflict("another operation is changing the stack".to_owned())),
        }
    }
}

pub(crate) struct StackLock(File);

/// Closing the file is not enough: a process that another thread is just starting shares it for a moment.
impl Drop for StackLock {
    fn drop(&mut self) {
        let _ = self.0.unlock();
    }
}

/// The difference between the state of a stack and the machine.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Changes {
    pub(crate) database: Action,
    pub(crate) application: Action,
}

impl Changes {
    pub(crate) fn find(site: &Site, state: &StackState) -> io::Result<Self> {
        let is_current = || Ok::<_, io::Error>(read(&site.settings())? == Some(state.site_settings()));
        Ok(Self {
            database: if site.exists() { Action::Same } else { Action::Create },
            application: match site.running()? {
                None => Action::Create,
                Some(_) if is_current()? => Action::Same,
                Some(_) => Action::Update,
            },
        })
    }

    pub(crate) fn counts(self) -> ChangeCounts {
        let count = |action| [self.database, self.application].iter().map(|found| u32::from(*found == action)).sum();
        ChangeCounts {
            create: count(Action::Create),
            update: count(Action::Update),
            same: count(Action::Same),
            ..ChangeCounts::default()
        }
    }

    pub(crate) fn list(self) -> Vec<ResourceChange> {
        let resources = [("database", "file", self.database), ("application", "process", self.application)];
        let changes = resources.into_iter().filter(|(_, _, action)| *action != Action::Same);
        let change = |(resource, r#type, action): (&str, &str, Action)| ResourceChange {
            resource: resource.to_owned(),
            r#type: r#type.to_owned(),
            action: action.into(),
            changed_paths: Vec::new(),
        };
        changes.map(change).collect()
    }
}

/// Converts errors of the machine, which is the cloud of this provider.
pub(crate) fn machine(outcome: Outcome) -> impl Fn(io::Error) -> Upstream {
    move |error| Upstream::new(outcome, error.to_string())
}
