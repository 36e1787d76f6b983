//! The resource that a call is about.

use std::sync::{Arc, OnceLock};

use counterpart::Uuid;
use counterpart_process::Failure;
use parking_lot::Mutex;
use serde::Serialize;
use sha2::{Digest, Sha256};

use crate::details::Details;
use crate::settings::to_properties;
use crate::text;

/// The resource that a call is about.
///
/// Two resources can have the same id if they belong to different applications or environments.
#[derive(Debug, Clone)]
pub struct Target {
    pub(crate) application: Uuid,
    pub(crate) environment: Option<String>,
    pub(crate) id: String,
    pub(crate) progress: Progress,
    pub(crate) saved_fingerprint: Option<String>,
    /// Clones share it.
    pub(crate) reported_fingerprint: Arc<OnceLock<String>>,
    pub(crate) reported_details: Arc<OnceLock<Details>>,
}

impl Target {
    /// A resource outside of a request, for example one that an operator names in a command.
    pub fn new(application: Uuid, environment: Option<&str>, id: &str) -> Self {
        let environment = environment.map(str::to_owned);
        let id = id.to_owned();
        Self {
            application,
            environment,
            id,
            progress: Progress::default(),
            saved_fingerprint: None,
            reported_fingerprint: Arc::default(),
            reported_details: Arc::default(),
        }
    }

    /// A resource in the environment `test`, for tests.
    pub fn example(id: &str) -> Self {
        Self::new(Uuid::nil(), Some("test"), id)
    }

    /// The application that the resource belongs to.
    pub fn application(&self) -> Uuid {
        self.application
    }

    /// The environment, as the control plane names it; `None` for changes of tooling. Can contain
    /// any characters.
    pub fn environment(&self) -> Option<&str> {
        self.environment.as_deref()
    }

    /// The id that users gave the resource. Can contain any characters, so prefer
    /// [`safe_name`](Self::safe_name).
    pub fn id(&self) -> &str {
        &self.id
    }

    /// A name for files, databases and the like, such as `shop_db_4f1c…`. No other resource has the
    /// same.
    ///
    /// It consists of up to 53 lower-case letters, digits and underscores, and can begin with any
    /// of them. Add a prefix if your system reserves some beginnings, as PostgreSQL does with
    /// `pg_`.
    pub fn safe_name(&self) -> String {
        let mut hash = Sha256::new();
        hash.update(self.application);
        for part in [self.environment.as_deref(), Some(&self.id)] {
            hash.update([u8::from(part.is_some())]);
            hash.update(part.unwrap_or_default().len().to_le_bytes());
            hash.update(part.unwrap_or_default());
        }
        let readable = self.id.chars().take(20);
        let name: String = readable
            .map(|c| if c.is_ascii_alphanumeric() { c.to_ascii_lowercase() } else { '_' })
            .collect();
        format!("{name}_{}", hex::encode(&hash.finalize()[..16]))
    }

    /// Tells users what is happening, for example `waiting for the load balancer`. They see it
    /// while slow work continues.
    pub fn report_progress(&self, note: &str) {
        self.progress.set_note(format!("{}: {note}", text::shorten_name(&self.id)));
    }

    /// Binds a saved plan to inputs that the control plane cannot see, such as a template on this
    /// machine. Call it once while you plan, with a text that changes whenever the apply would do
    /// something else. The control plane accepts 1 to 80 ASCII letters, digits, `.` and `=`.
    ///
    /// Everyone who reviews the plan can read it, so a digest that covers secrets needs a random
    /// key.
    pub fn report_fingerprint(&self, fingerprint: &str) {
        self.reported_fingerprint.get_or_init(|| fingerprint.to_owned());
    }

    /// Adds a longer text, warnings and the affected parts to a plan. Call it once while you plan.
    pub fn report_details(&self, details: Details) {
        self.reported_details.get_or_init(|| details);
    }

    /// Tells the control plane which outputs an update is certain to keep, so that the resources
    /// which refer to them need no change. Call it while you plan, in place of
    /// [`report_details`](Self::report_details).
    pub fn report_unchanged_outputs(&self, outputs: &impl Serialize) -> Result<(), Failure> {
        let unchanged_outputs = to_properties(outputs)?;
        self.report_details(Details { unchanged_outputs, ..Details::default() });
        Ok(())
    }

    /// While a saved plan is applied, the fingerprint that was reported for it. Fail without a
    /// change if the present one differs. If the plan has several changes, it lacks a part such as
    /// `.values=c41d`, since they may alter each other's values.
    ///
    /// A plan that the operator has confirmed counts as a saved one.
    pub fn saved_fingerprint(&self) -> Option<&str> {
        self.saved_fingerprint.as_deref()
    }
}

/// The progress of a change set.
#[derive(Debug, Clone, Default)]
pub(crate) struct Progress(Arc<Mutex<Notes>>);

#[derive(Debug, Default)]
struct Notes {
    complete: usize,
    note: String,
}

impl Progress {
    pub(crate) fn complete_one(&self) {
        self.0.lock().complete += 1;
    }

    pub(crate) fn set_note(&self, note: String) {
        self.0.lock().note = note;
    }

    /// A sentence for users.
    pub(crate) fn describe(&self) -> String {
        let notes = self.0.lock();
        let changes = if notes.complete == 1 { "change is" } else { "changes are" };
        let count = format!("{} {changes} complete", notes.complete);
        if notes.note.is_empty() { count } else { format!("{count}; {}", notes.note) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn target(environment: Option<&str>, id: &str) -> Target {
        Target::new(Uuid::nil(), environment, id)
    }

    #[test]
    fn safe_names_are_safe_and_distinct() {
        let long = "a".repeat(255);
        let ids = [
            "",
            "shop-db",
            "shop_db",
            "Shop-DB",
            "../../etc",
            "a\0b",
            "'; DROP--",
            "ä",
            "a\u{308}",
            "🦀",
            &long,
        ];
        let environments = [None, Some(""), Some("test"), Some("tes")];
        let mut names = std::collections::BTreeSet::new();
        for (environment, id) in
            environments.iter().flat_map(|environment| ids.map(|id| (*environment, id)))
        {
            let name = target(environment, id).safe_name();
            assert!(
                name.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '_'),
                "{name}"
            );
            assert!(name.len() <= 53, "{name}");
            assert!(names.insert(name), "{environment:?} {id}");
        }
        assert!(target(Some("test"), "shop-db").safe_name().starts_with("shop_db_"));
        // Resources keep their names after an update of the starter.
        assert_eq!(
            target(Some("test"), "shop-db").safe_name(),
            "shop_db_0925083b31a5de08060d7efd7bd53acb"
        );
    }
}
