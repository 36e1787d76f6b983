//! Changes of the state that leave the resources as they are: `import`, `forget`, and the transfer
//! of the whole state.

use counterpart_clients::journal::{Existing, Export, Setback, SubjectLock};
use provisioner::types::Action;

use crate::control_plane::ControlPlane;
use crate::error::ControlError;
use crate::protection::Protection;
use crate::protocol::inspect::{Inspection, Subject};
use crate::resource::{ResourceKey, Settings};
use crate::state::{Amendment, Event, Progress, Record};

/// An export that is about to replace the state. It holds the lock.
#[derive(Debug)]
pub struct Replacement {
    /// The newer changes and the protections that the state would lose.
    pub setback: Setback,
    /// The present state, unless it has no records or damaged ones.
    pub replaced: Option<Export>,
    export: Export,
    _lock: SubjectLock,
}

impl ControlPlane {
    /// Records a declared resource that exists already. `name` is `ENVIRONMENT/ID`. The next
    /// `apply` updates it.
    ///
    /// `known_as` is the `ID` or `ENVIRONMENT/ID` by which the provisioner knows it, if that is
    /// another one. The caller holds the [lock](Self::lock).
    pub async fn import(&self, name: &str, known_as: Option<&str>) -> Result<Record, ControlError> {
        let refused =
            |reason: String| ControlError::Refused(format!("failed to import `{name}`: {reason}"));
        let resource = self.resources.iter().find(|resource| resource.key.to_string() == name);
        let resource = resource.ok_or_else(|| {
            let reason = "the application file doesn't declare it (expected `ENVIRONMENT/ID`)";
            refused(reason.to_owned())
        })?;
        let key = &resource.key;
        self.require_secrets_of(&[key], &[])?;
        let known_as = match known_as.map(|text| (text, text.split_once('/'))) {
            Some((_, Some((environment, id)))) if key.environment.is_some() => {
                key.renamed(Some(environment), id)
            }
            Some((id, _)) => key.renamed(key.environment.as_deref(), id),
            None => key.clone(),
        };
        let records = self.records().await?;
        if let Some(other) =
            records.values().find(|record| record.key == *key || record.known_as == known_as)
        {
            return Err(refused(format!("it's already in the state as `{}`", other.key)));
        }
        let subject = Subject {
            key: key.clone(),
            known_as: known_as.clone(),
            settings: resource.settings.clone(),
        };
        let unconfirmed = |reason: &str| {
            ControlError::Unconfirmed(format!("failed to import `{name}`: {reason}"))
        };
        let actual = match self.inspect_subjects(vec![subject]).await.remove(key) {
            Some(Inspection::Present(actual)) => actual,
            Some(Inspection::Absent) => {
                let reason = format!(
                    "the provisioner can't find `{known_as}`; use `--known-as` to specify the name \
                     that it uses"
                );
                return Err(unconfirmed(&reason));
            }
            Some(Inspection::Unknown(reason)) => return Err(unconfirmed(&reason)),
            None => return Err(refused("tools cannot be inspected".to_owned())),
        };
        let settings: Settings =
            actual.into_iter().filter(|(name, _)| resource.settings.contains_key(name)).collect();
        let record = Record {
            action: Action::Updated,
            progress: Progress::Applied,
            imported: true,
            sent: settings.clone(),
            settings,
            ..self.new_record(key, &known_as)
        };
        let events = vec![Event::succeeded(key, "imported", String::new())];
        self.keep_version("import").await?;
        self.amend(Amendment { written: vec![record.clone()], events, ..Amendment::default() })
            .await?;
        Ok(record)
    }

    /// The records with the name `ENVIRONMENT/ID`, or `ID` for a tool. There are two while its type
    /// is being changed.
    pub async fn records_named(&self, name: &str) -> Result<Vec<Record>, ControlError> {
        let records = self.records().await?.into_values();
        let named: Vec<Record> = records.filter(|record| record.key.to_string() == name).collect();
        if named.is_empty() {
            return Err(ControlError::Refused(format!(
                "the state has no resource `{name}`; run `status` to list the resources"
            )));
        }
        // Of two, the one that the file does not declare is on its way out.
        let is_undeclared =
            |record: &&Record| self.resources.iter().all(|resource| resource.key != record.key);
        let undeclared: Vec<Record> = named.iter().filter(is_undeclared).cloned().collect();
        Ok(if undeclared.is_empty() { named } else { undeclared })
    }

    /// Deletes records. The resources and their data stay. The caller holds the [lock](Self::lock).
    pub async fn forget(&self, records: &[Record]) -> Result<(), ControlError> {
        if let Some(running) = records.iter().find(|record| record.operation.is_some()) {
            let key = &running.key;
            return Err(ControlError::Refused(format!(
                "the provisioner is still working on `{key}`; run `apply` first"
            )));
        }
        let event = |it: &Record| {
            Event::succeeded(&it.key, "forgotten", format!("known as {}", it.known_as))
        };
        let deleted: Vec<ResourceKey> = records.iter().map(|record| record.key.clone()).collect();
        self.keep_version("forget").await?;
        self.amend(Amendment {
            deleted,
            events: records.iter().map(event).collect(),
            ..Amendment::default()
        })
        .await
    }

    /// The records and the history of the application.
    pub async fn export_state(&self) -> Result<Export, ControlError> {
        self.require_state().await?;
        self.seal_state().await?;
        Ok(self.state.lock().await.export().await?)
    }

    /// Writes an export of this application into the state. It takes the lock itself.
    pub async fn import_state(
        &self,
        document: &[u8],
        existing: Existing,
    ) -> Result<(), ControlError> {
        let (export, _) = self.state.lock().await.parse_export(document)?;
        self.state.lock().await.import(&export, existing).await?;
        self.seal_state().await
    }

    /// Takes the lock, and compares the state with an export of this application.
    pub async fn prepare_replacement(&self, document: &[u8]) -> Result<Replacement, ControlError> {
        let (export, imported) = self.state.lock().await.parse_export(document)?;
        let lock = self.lock().await?;
        let mut setback = self.state.lock().await.setback_of_import(&export).await?;
        // Records that cannot be read must not keep a backup from being restored.
        let present = self.records().await.unwrap_or_default();
        let is_protected = |record: &&Record| record.protection == Protection::Protected;
        for record in present.values().filter(is_protected) {
            if !imported.iter().filter(is_protected).any(|other| other.known_as == record.known_as)
            {
                setback.ends_protection_of(&record.key);
            }
        }
        let mut replaced = None;
        if !present.is_empty() {
            self.amend(self.sealing().await?).await?;
            replaced = Some(self.state.lock().await.export().await?);
        }
        Ok(Replacement { setback, replaced, export, _lock: lock })
    }

    /// Replaces the state, and keeps the present one as a version. The operator has agreed to the
    /// setback.
    pub async fn replace_state(&self, replacement: &Replacement) -> Result<(), ControlError> {
        if replacement.replaced.is_some() {
            self.keep_version("state import").await?;
        }
        self.state.lock().await.import(&replacement.export, Existing::Replace).await?;
        self.amend(self.sealing().await?).await
    }

    /// [Seals](Self::sealing) the stored records. It takes the lock itself, and only if there is
    /// something to seal.
    async fn seal_state(&self) -> Result<(), ControlError> {
        if self.sealing().await?.is_empty() {
            return Ok(());
        }
        let _lock = self.lock().await?;
        self.amend(self.sealing().await?).await
    }

    async fn amend(&self, amendment: Amendment) -> Result<(), ControlError> {
        let mut state = self.state.lock().await;
        state.amend(&amendment).await?;
        state.merge_log().await;
        Ok(())
    }
}
