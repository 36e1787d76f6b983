//! The difference between the state of a stack and the machine.

use std::io;

use counterpart_plugin_sdk::types::progress::Action;
use counterpart_plugin_sdk::types::{ChangeCounts, Health, ResourceChange};

use crate::site::{Site, SiteSettings};
use crate::stack::StackState;

/// What `apply` does. It never deletes data: that of a replaced application stays until the stack
/// is destroyed.
#[derive(Debug, Clone)]
pub(crate) struct Changes {
    pub(crate) database: Action,
    /// A restart is an update. Only a change between a command and the list of notes replaces the
    /// application.
    pub(crate) application: Action,
    database_type: &'static str,
    /// The reasons for a restart.
    settings: Vec<String>,
}

impl Changes {
    pub(crate) async fn find(site: &Site, state: &StackState) -> io::Result<Self> {
        let present = site.started_with()?;
        let planned = state.site_settings();
        let database = if site.has_data_for(state) { Action::Same } else { Action::Create };
        let mut settings =
            present.as_ref().map_or_default(|present| differences(present, &planned));
        let application = match present {
            Some(present) if present.command.is_some() != planned.command.is_some() => {
                Action::Replace
            }
            _ if site.running()?.is_none() => Action::Create,
            Some(_) if settings.is_empty() => {
                // The list of notes opens its file for each request, but a command may need a
                // restart to recover.
                let works = planned.command.is_none() || site.health().await?.0 == Health::Healthy;
                settings.extend((!works).then(|| "health".to_owned()));
                if works { Action::Same } else { Action::Update }
            }
            _ => Action::Update,
        };
        let database_type = if planned.command.is_some() { "folder" } else { "file" };
        Ok(Self { database, application, database_type, settings })
    }

    pub(crate) fn counts(&self) -> ChangeCounts {
        let count = |action| {
            [self.database, self.application].iter().map(|found| u32::from(*found == action)).sum()
        };
        ChangeCounts {
            create: count(Action::Create),
            update: count(Action::Update),
            replace: count(Action::Replace),
            same: count(Action::Same),
            delete: 0,
        }
    }

    pub(crate) fn list(&self) -> Vec<ResourceChange> {
        let change = |resource: &str, r#type: &str, action: Action, changed_paths| ResourceChange {
            resource: resource.to_owned(),
            r#type: r#type.to_owned(),
            action: action.into(),
            changed_paths,
        };
        let changes = [
            change("database", self.database_type, self.database, Vec::new()),
            change("application", "process", self.application, self.settings.clone()),
        ];
        changes.into_iter().filter(|change| change.action() != Action::Same).collect()
    }
}

/// The names of the settings that differ.
fn differences(present: &SiteSettings, planned: &SiteSettings) -> Vec<String> {
    let mut settings = vec![
        ("port", present.port != planned.port),
        ("password", present.password != planned.password),
    ];
    match (&present.command, &planned.command) {
        (None, None) => settings.push(("title", present.title != planned.title)),
        (Some(present), Some(planned)) => {
            let digests = planned.digests.iter();
            settings.extend(
                digests.map(|(name, digest)| {
                    (name.as_str(), present.digests.get(name) != Some(digest))
                }),
            );
            settings.push(("health", present.probe != planned.probe));
            settings.push(("stop_timeout_seconds", present.stop_seconds != planned.stop_seconds));
        }
        _ => settings.push(("command", true)),
    }
    settings.into_iter().filter(|(_, differs)| *differs).map(|(name, _)| name.to_owned()).collect()
}
