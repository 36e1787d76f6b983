//! Everything that the host knows about a stack. It is one row, so an export of that row is enough
//! to go on.

use std::time::SystemTime;

use counterpart_clients::console::Failure;
use counterpart_clients::journal::{Author, Entry, JournalError, Row, Value};
use plugin::method::{APPLY, BACKUP, DESTROY, EXEC, RESTORE, TEARDOWN};
use plugin::types::{Application, BackupItem, Envelope, PreviewOwnership, StoredPlan};
use prost::Message;
use prost_types::Timestamp;
use sha2::{Digest, Sha256};
use uuid::Uuid;

use super::{INTERRUPTED, SUCCEEDED};

#[derive(Clone)]
pub(crate) struct Record {
    /// The plan of the last `apply` that may have changed something, with the latest state of the
    /// provider.
    pub(crate) plan: StoredPlan,
    pub(crate) facts: Facts,
}

/// Stored as a protobuf message, so never reuse a tag.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct Facts {
    /// Begins when an `apply` asks for it, and ends only when one with `protected: false` has
    /// succeeded.
    #[prost(bool, tag = "1")]
    pub(crate) is_protected: bool,
    /// Whether a deletion has succeeded since the last operation that may have created something.
    #[prost(bool, tag = "2")]
    pub(crate) is_destroyed: bool,
    #[prost(message, optional, tag = "3")]
    pub(crate) unsettled: Option<Unsettled>,
    /// Plans for other places, where an incomplete `apply` may have left resources.
    #[prost(message, repeated, tag = "4")]
    pub(crate) elsewhere: Vec<StoredPlan>,
    #[prost(message, repeated, tag = "5")]
    pub(crate) backups: Vec<KnownBackup>,
    /// Read it with [`Record::expectation`], which also considers the other facts.
    #[prost(enumeration = "Expectation", tag = "6")]
    pub(crate) expectation: i32,
    /// One for each of [`Record::plans`] whose settings have `!env` or `!file`.
    #[prost(message, repeated, tag = "7")]
    pub(crate) origins: Vec<Origin>,
    /// It stays with an empty owner if the file no longer has one, so that a generation is never
    /// used twice.
    #[prost(message, optional, tag = "8")]
    pub(crate) ownership: Option<PreviewOwnership>,
    /// Unlike `unsettled`, it outlasts a `refresh`, which can't find these resources. Releases up
    /// to 0.1.10 ignore it, and drop it when they store the record.
    #[prost(message, optional, tag = "9")]
    pub(crate) unrecorded: Option<Unrecorded>,
}

/// The resources that the latest interrupted `apply` may have created without recording them. A
/// provider's own list may only exist on the machine where that ran.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct Unrecorded {
    /// The apply's author or, if its host was killed, whoever ran `refresh` next.
    #[prost(string, tag = "1")]
    pub(crate) author: String,
    /// Those that `recover` hasn't resolved yet. Empty if the provider failed to list them.
    #[prost(string, repeated, tag = "2")]
    pub(crate) addresses: Vec<String>,
}

/// What a stored plan was made from, so that it can be made again with renewed credentials.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct Origin {
    /// JSON, with `null` for each reference: only the provider decides whether the state has those
    /// secrets.
    #[prost(string, tag = "1")]
    pub(crate) settings: String,
    /// The JSON pointers of the references.
    #[prost(string, repeated, tag = "2")]
    pub(crate) references: Vec<String>,
    /// Tells whether their values have changed.
    #[prost(bytes = "vec", tag = "3")]
    pub(crate) digest: Vec<u8>,
    #[prost(message, optional, tag = "4")]
    pub(crate) application: Option<Application>,
    #[prost(string, tag = "5")]
    pub(crate) plan_id: String,
    /// Tells whether the references still name the same account and resources.
    #[prost(bytes = "vec", tag = "6")]
    pub(crate) digest_without_credentials: Vec<u8>,
}

/// Which resources of the stored plan the provider should find.
#[derive(Debug, Clone, Copy, PartialEq, Eq, prost::Enumeration)]
pub(crate) enum Expectation {
    All = 0,
    /// The stack has existed, and the last `apply` is incomplete.
    Part = 1,
    /// No `apply` has succeeded yet, or a deletion has begun since.
    Nothing = 2,
}

/// A change after which the stored state may differ from the cloud.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct Unsettled {
    #[prost(string, tag = "1")]
    pub(crate) operation: String,
    #[prost(string, tag = "2")]
    pub(crate) id: String,
    #[prost(message, optional, tag = "3")]
    pub(crate) begun_at: Option<Timestamp>,
    /// Empty while it runs.
    #[prost(string, tag = "4")]
    pub(crate) outcome: String,
}

#[derive(Clone, PartialEq, Message)]
pub(crate) struct KnownBackup {
    #[prost(message, required, tag = "1")]
    pub(crate) item: BackupItem,
    #[prost(message, optional, tag = "2")]
    pub(crate) expires_at: Option<Timestamp>,
    /// A backup stays where it is when its stack moves.
    #[prost(string, tag = "3")]
    pub(crate) region: String,
}

/// The content of a row that matches its digest.
pub(super) struct Decoded {
    pub(super) plan: StoredPlan,
    /// Missing in rows from before the second migration.
    pub(super) facts: Option<Facts>,
}

impl Record {
    /// The record while `plan` is applied, and after that has failed halfway.
    pub(crate) fn attempt(before: Option<&Self>, mut plan: StoredPlan) -> Self {
        let mut facts = before.map_or_default(|before| before.facts.clone());
        if let Some(before) = before {
            plan.state = plan.state.or_else(|| before.plan.state.clone());
            if !facts.is_destroyed {
                facts.elsewhere.push(before.plan.clone());
            }
        }
        facts.elsewhere.retain(|other| !is_same_place(other, &plan));
        facts.is_protected |= envelope(&plan).protected;
        facts.is_destroyed = false;
        let has_existed = before.is_some_and(|before| before.expectation() != Expectation::Nothing);
        facts.set_expectation(if has_existed { Expectation::Part } else { Expectation::Nothing });
        Self { plan, facts }
    }

    /// Sets the origin of the present plan, and forgets those of plans that are gone.
    pub(crate) fn set_origin(&mut self, origin: Option<Origin>) {
        let present = &self.plan.plan_id;
        let Facts { origins, elsewhere, .. } = &mut self.facts;
        origins.retain(|old| {
            old.plan_id != *present && elsewhere.iter().any(|plan| plan.plan_id == old.plan_id)
        });
        origins.extend(origin.map(|origin| Origin { plan_id: present.clone(), ..origin }));
    }

    /// Completes an [attempt](Self::attempt).
    pub(crate) fn applied(&mut self, before: Option<&Self>) {
        self.facts.is_protected = envelope(&self.plan).protected;
        self.facts.unsettled = None;
        self.facts.unrecorded = None;
        self.facts.set_expectation(Expectation::All);
        // The provider had an exact state of that place, so it has moved or deleted what was there.
        if let Some(before) = before.filter(|before| before.facts.unsettled.is_none()) {
            self.facts.elsewhere.retain(|other| !is_same_place(other, &before.plan));
        }
    }

    /// The record after an operation that leaves no doubt about the stack.
    pub(crate) fn settled(mut self) -> Self {
        self.facts.unsettled = None;
        self
    }

    /// Fails if the stored state may differ from the cloud, and no running operation will correct
    /// that.
    pub(crate) fn require_settled(&self) -> Result<(), Failure> {
        let Some(unsettled) =
            self.facts.unsettled.as_ref().filter(|unsettled| !unsettled.is_running())
        else {
            return Ok(());
        };
        let operation = &unsettled.operation;
        let advice = if self.facts.unrecorded.is_some() {
            "recover the unrecorded resources, then run `refresh`"
        } else {
            "run `refresh`"
        };
        Err(Failure::work(format!(
            "the result may be wrong, because the last `{operation}` is incomplete; {advice}"
        )))
    }

    /// Fails while a change could duplicate or abandon resources.
    pub(crate) fn require_recorded(&self) -> Result<(), Failure> {
        // Without addresses, `recover` couldn't lift the refusal. The provider then has the list.
        match self.facts.unrecorded.as_ref().filter(|list| !list.addresses.is_empty()) {
            Some(list) => Err(Failure::work(format!("nothing was changed: {}", list.describe()))),
            None => Ok(()),
        }
    }

    /// Whether the last change has left resources in the cloud for certain.
    pub(crate) fn has_resources(&self) -> bool {
        !self.facts.is_destroyed && self.facts.unsettled.is_none()
    }

    pub(crate) fn expectation(&self) -> Expectation {
        let unsettled = self.facts.unsettled.as_ref().map_or("", |unsettled| &unsettled.operation);
        let is_deleted =
            self.facts.is_destroyed || [DESTROY.operation, TEARDOWN.operation].contains(&unsettled);
        match self.facts.expectation() {
            _ if is_deleted => Expectation::Nothing,
            // Only a row from before this fact has both, and the incomplete `apply` may be its
            // first.
            Expectation::All if unsettled == APPLY.operation => Expectation::Nothing,
            stored => stored,
        }
    }

    /// This earlier record in place of the present one. Protection, ownership and the knowledge of
    /// backups and unrecorded resources stay.
    pub(crate) fn in_place_of(mut self, present: &Self) -> Self {
        self.facts.is_protected |= present.facts.is_protected;
        self.facts.ownership.clone_from(&present.facts.ownership);
        self.facts.unrecorded.clone_from(&present.facts.unrecorded);
        let is_new = |backup: &&KnownBackup| !self.facts.backups.contains(backup);
        let new: Vec<KnownBackup> = present.facts.backups.iter().filter(is_new).cloned().collect();
        self.facts.backups.extend(new);
        self
    }

    pub(crate) fn ownership(&self) -> Option<&PreviewOwnership> {
        self.facts.ownership.as_ref()
    }

    /// The present plan, and then those for other places.
    pub(crate) fn plans(&self) -> impl Iterator<Item = &StoredPlan> {
        std::iter::once(&self.plan).chain(&self.facts.elsewhere)
    }

    /// The regions that may have resources or backups of the stack. One can appear several times.
    pub(crate) fn regions(&self) -> Vec<String> {
        let of_backups = self.facts.backups.iter().map(|backup| backup.region.clone());
        self.plans().map(|plan| envelope(plan).region).chain(of_backups).collect()
    }

    /// One of [`plans`](Self::plans).
    pub(crate) fn plan_mut(&mut self, index: usize) -> Option<&mut StoredPlan> {
        std::iter::once(&mut self.plan).chain(&mut self.facts.elsewhere).nth(index)
    }

    /// The values for the columns of the table, in their order.
    pub(super) fn encode(&self, stack: &str) -> [Value; 4] {
        let plan = self.plan.encode_to_vec();
        let facts = self.facts.encode_to_vec();
        let sha256 = digest(&plan, &facts);
        [stack.into(), plan.into(), sha256.into(), facts.into()]
    }
}

impl Decoded {
    pub(super) fn is_protected(&self) -> bool {
        self.facts
            .as_ref()
            .map_or_else(|| envelope(&self.plan).protected, |facts| facts.is_protected)
    }

    /// Returns nothing if the row is damaged.
    pub(super) fn from_row(row: &Row) -> Option<Self> {
        let columns = || Ok::<_, JournalError>((row.bytes("plan")?, row.bytes("sha256")?));
        let (plan, sha256) = columns().ok()?;
        let facts = row.bytes("facts").ok();
        if digest(plan, facts.unwrap_or_default()) != sha256 {
            return None;
        }
        Some(Self {
            plan: StoredPlan::decode(plan).ok()?,
            facts: facts.map(Facts::decode).transpose().ok()?,
        })
    }
}

impl Facts {
    /// Takes a resource off the unrecorded list, and removes the list once it's empty.
    pub(crate) fn resolve(&mut self, address: &str) {
        self.unrecorded.take_if(|Unrecorded { addresses, .. }| {
            addresses.retain(|other| other != address);
            addresses.is_empty()
        });
    }

    /// The facts of a row that has none. The history is newest first.
    pub(super) fn from_history(plan: &StoredPlan, history: &[Entry]) -> Self {
        let is_one_of =
            |entry: &Entry, operations: [&str; 2]| operations.contains(&entry.action.as_str());
        let changes = history.iter().filter(|entry| affects_stack(entry));
        let mut since = changes
            .clone()
            .take_while(|entry| !is_one_of(entry, [APPLY.operation, RESTORE.operation]));
        let deletes = |entry: &Entry| is_one_of(entry, [DESTROY.operation, TEARDOWN.operation]);
        let unsettled =
            changes.take(1).find(|entry| outcome(entry) != SUCCEEDED).map(|entry| Unsettled {
                operation: entry.action.clone(),
                id: String::new(),
                begun_at: Some(entry.begun_at.into()),
                outcome: outcome(entry).to_owned(),
            });
        Self {
            is_protected: envelope(plan).protected,
            is_destroyed: since.any(|entry| deletes(entry) && outcome(entry) == SUCCEEDED),
            unsettled,
            ..Self::default()
        }
    }
}

impl Unrecorded {
    pub(crate) fn on_this_machine(addresses: Vec<String>) -> Self {
        Self { author: Author::of_this_process().to_string(), addresses }
    }

    /// Explains what to do on any machine.
    pub(crate) fn describe(&self) -> String {
        self.list_after(&format!(
            "an `apply` by {} may have left unrecorded resources; run `recover` to resolve them",
            self.author
        ))
    }

    /// Appends the known addresses to a message. They come last, since long text is cut off.
    pub(crate) fn list_after(&self, message: &str) -> String {
        if self.addresses.is_empty() {
            return message.to_owned();
        }
        format!("{message}: {}", self.addresses.join(", "))
    }
}

impl Unsettled {
    pub(crate) fn new(operation: &str, id: Uuid) -> Self {
        let since = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default();
        let begun_at =
            Timestamp { seconds: since.as_secs().try_into().unwrap_or_default(), nanos: 0 };
        Self {
            operation: operation.to_owned(),
            id: id.to_string(),
            begun_at: Some(begun_at),
            outcome: String::new(),
        }
    }

    pub(crate) fn is_running(&self) -> bool {
        self.outcome.is_empty()
    }

    /// Whether its host has ended without storing a result.
    pub(crate) fn was_interrupted(&self) -> bool {
        self.outcome == INTERRUPTED
    }

    /// Returns true for an `apply` that failed while its host was still there to record it.
    pub(crate) fn is_failed_apply(&self) -> bool {
        self.operation == APPLY.operation && !self.is_running() && !self.was_interrupted()
    }

    pub(crate) fn describe(&self) -> String {
        let text = match self.outcome.as_str() {
            "" => "is still running in another process",
            "PARTLY_CHANGED" => {
                "failed after making some changes; run `refresh` to update the state"
            }
            _ => "was interrupted, and may have made changes; run `refresh` to update the state",
        };
        format!("the `{}` started at {} {text}", self.operation, self.begun_at.unwrap_or_default())
    }
}

pub(crate) fn envelope(plan: &StoredPlan) -> Envelope {
    plan.envelope.clone().unwrap_or_default()
}

/// Whether a provider that receives one plan looks for resources where the other one has created
/// them.
pub(crate) fn is_same_place(left: &StoredPlan, right: &StoredPlan) -> bool {
    let ours = envelope(left);
    let theirs = envelope(right);
    left.runtime == right.runtime
        && ours.region == theirs.region
        && ours.state_backend == theirs.state_backend
}

/// The place of a plan in words.
pub(crate) fn place(plan: &StoredPlan) -> String {
    let Envelope { region, state_backend, .. } = envelope(plan);
    let parts =
        [("region", &region), ("runtime", &plan.runtime), ("state backend", &state_backend)];
    let parts = parts
        .iter()
        .filter(|(_, value)| !value.is_empty())
        .map(|(name, value)| format!("{name} `{value}`"));
    parts
        .reduce(|text, part| format!("{text}, {part}"))
        .unwrap_or_else(|| "the default region".to_owned())
}

fn digest(plan: &[u8], facts: &[u8]) -> Vec<u8> {
    Sha256::new().chain_update(plan).chain_update(facts).finalize().to_vec()
}

fn outcome(entry: &Entry) -> &str {
    entry.end.as_ref().map_or("", |end| &end.outcome)
}

/// A backup, a command, an import or a rejected call does not settle what an earlier operation has
/// left uncertain.
fn affects_stack(entry: &Entry) -> bool {
    let is_neutral =
        [BACKUP.operation, EXEC.operation, "state import"].contains(&entry.action.as_str());
    !is_neutral && outcome(entry) != "NOTHING_CHANGED"
}
