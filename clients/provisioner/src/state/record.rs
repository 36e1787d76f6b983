//! The record of a resource, and its row in the state.

use std::collections::BTreeSet;
use std::fmt::Display;

use counterpart_clients::journal::{EntryId, JournalError, Row, Value};
use provisioner::types::{Action, OperationId};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::protection::Protection;
use crate::resource::{Pair, ResourceKey, Settings};

/// The stored progress of a resource that was imported, and not applied since.
const IMPORTED: &str = "imported";

/// A resource that exists, or may exist. Sensitive settings are replaced by digests.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Record {
    #[serde(flatten)]
    pub key: ResourceKey,
    /// The name in requests. Provisioners find the data by it, so it stays the same when the
    /// resource is moved.
    pub known_as: ResourceKey,
    /// The last change.
    pub action: Action,
    pub progress: Progress,
    /// The resource was imported, and has no outputs until it is applied.
    pub imported: bool,
    pub protection: Protection,
    /// The settings of the last change, as in the application file.
    pub settings: Settings,
    /// The same settings with the values of references.
    #[serde(skip)]
    pub sent: Settings,
    /// The outputs of the last successful change.
    pub outputs: Settings,
    /// The last successful change, if a later one is running or has failed.
    #[serde(skip)]
    pub(crate) earlier: Option<Applied>,
    /// The settings that the provisioner has called sensitive. Their values are stored.
    #[serde(skip)]
    pub(crate) sensitive: BTreeSet<String>,
    /// The entries of `moved` that it has followed, or that are older than it.
    #[serde(skip)]
    pub(crate) past_moves: BTreeSet<String>,
    #[serde(skip)]
    pub(crate) entry: EntryId,
    /// The operation that the provisioner accepted, while the change is running.
    pub operation: Option<OperationId>,
}

/// The settings of a successful change.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Applied {
    pub(crate) settings: Settings,
    pub(crate) sent: Settings,
}

/// How far the last change of a resource has come.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Progress {
    Running,
    Applied,
    /// The change failed, or its outcome is unknown. It is applied again.
    Failed,
}

impl Progress {
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Running => "running",
            Self::Applied => "applied",
            Self::Failed => "failed",
        }
    }
}

impl Record {
    /// The settings of the last successful change, as in the application file.
    pub fn applied_settings(&self) -> Option<&Settings> {
        if self.progress == Progress::Applied {
            return Some(&self.settings);
        }
        self.earlier.as_ref().map(|earlier| &earlier.settings)
    }

    /// Whether the resource has existed, and nobody has asked for its removal.
    pub fn should_exist(&self) -> bool {
        match self.action {
            Action::Created => self.applied_settings().is_some(),
            Action::Updated => true,
            Action::Removed => false,
        }
    }

    pub(crate) fn applied(&self) -> Option<Applied> {
        if self.progress == Progress::Applied {
            return Some(Applied { settings: self.settings.clone(), sent: self.sent.clone() });
        }
        self.earlier.clone()
    }

    /// The values of all columns after the primary key.
    pub(super) fn values(&self) -> [Value; 13] {
        [
            self.action.as_str().into(),
            if self.imported { IMPORTED } else { self.progress.as_str() }.into(),
            json!(self.settings).to_string().into(),
            json!(self.sent).to_string().into(),
            json!(self.outputs).to_string().into(),
            self.entry.0.into(),
            self.operation.map(|id| id.get().to_string()).into(),
            self.known_as.environment.clone().into(),
            self.known_as.id.as_str().into(),
            json!(self.protection).to_string().into(),
            json!(self.past_moves).to_string().into(),
            self.earlier.as_ref().map(|earlier| json!(earlier).to_string()).into(),
            (!self.sensitive.is_empty()).then(|| json!(self.sensitive).to_string()).into(),
        ]
    }

    pub(super) fn from_row(row: &Row) -> Result<Self, JournalError> {
        let key = ResourceKey {
            environment: Some(row.text("environment")?.to_owned())
                .filter(|environment| !environment.is_empty()),
            id: row.text("id")?.to_owned(),
            pair: Pair {
                kind: row.text("kind")?.parse().map_err(damaged("kind"))?,
                resource_type: row.text("type")?.to_owned(),
            },
        };
        let known_as = match row.optional_text("known_id")? {
            Some(id) => key.renamed(row.optional_text("known_environment")?, id),
            None => key.clone(),
        };
        let imported = row.text("progress")? == IMPORTED;
        let progress = match row.text("progress")? {
            "running" => Progress::Running,
            "applied" | IMPORTED => Progress::Applied,
            _ => Progress::Failed,
        };
        let operation = row.optional_text("operation")?.map(|id| serde_json::from_value(id.into()));
        // Exports and kept states of earlier releases lack the column.
        let has_sensitive = row.optional_text("sensitive").is_ok();
        Ok(Self {
            key,
            known_as,
            action: row.text("action")?.parse().map_err(damaged("action"))?,
            progress,
            imported,
            protection: parse(row, "protection")?,
            settings: parse(row, "settings")?,
            sent: parse(row, "sent")?,
            outputs: parse(row, "outputs")?,
            earlier: parse(row, "earlier")?,
            sensitive: if has_sensitive { parse(row, "sensitive")? } else { BTreeSet::new() },
            past_moves: parse(row, "past_moves")?,
            entry: EntryId(row.integer("entry")?),
            operation: operation.transpose().map_err(damaged("operation"))?,
        })
    }
}

/// A column with JSON. It is null in rows that are older than the column.
fn parse<T: DeserializeOwned + Default>(row: &Row, column: &str) -> Result<T, JournalError> {
    row.optional_text(column)?.map_or_else(
        || Ok(T::default()),
        |text| serde_json::from_str(text).map_err(damaged(column)),
    )
}

/// The message of the parser is dropped, since it could quote a secret.
fn damaged<E: Display>(column: &str) -> impl FnOnce(E) -> JournalError + '_ {
    move |_| JournalError::unusable(format!("a resource's `{column}` column is damaged"))
}
