//! Settings of a run.

use std::collections::HashSet;
use std::str::FromStr;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::time::Duration;

use counterpart_model::{Contract, Operation};
use counterpart_values::resources::{is_reading, title};

use crate::draft::Layout;
use crate::hints::Hints;
use crate::names::{counts_as_read, is_destructive_read};
use crate::overlay::Overlay;
use crate::selection::Selection;

/// The operations that are called.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Calls {
    /// Only `GET`, `HEAD` and the other safe methods.
    #[default]
    Reading,
    /// Also `POST`, `PUT`, `PATCH` and `DELETE`. The run avoids the existing data that responses
    /// show, but cannot rule out a change, so this is for a server whose data can be restored.
    All,
}

/// Limits and inputs of [`Plan::check_server`](super::Plan::check_server).
#[derive(Debug, Clone)]
pub struct Options {
    /// The operations that are called.
    pub calls: Calls,
    /// The same seed yields the same requests, if there is enough time for all of them.
    pub seed: u64,
    /// Maximum number of requests to each operation. Those that locate or remove test data, or
    /// check existing data for changes, do not count.
    pub requests: usize,
    /// Maximum duration of the tests and the cleanup. Reading the existing data before and after
    /// them takes additional time.
    pub time: Duration,
    /// Values for parameters and properties by name, such as the id of an existing resource, or an
    /// API key for the query.
    pub values: Vec<(String, String)>,
}

impl Default for Options {
    fn default() -> Self {
        let time = Duration::from_mins(1);
        Self { calls: Calls::default(), seed: 1, requests: 1_000, time, values: Vec::new() }
    }
}

/// Checks that a correct server may fail for reasons that a document cannot express.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Topic {
    /// Requests without the right credentials are refused.
    Security,
    /// A new resource can be read, and a deleted one cannot.
    LifeCycle,
    /// Valid requests are accepted.
    Acceptance,
}

impl FromStr for Topic {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        match text {
            "security" => Ok(Self::Security),
            "life-cycle" => Ok(Self::LifeCycle),
            "acceptance" => Ok(Self::Acceptance),
            _ => Err("expected `security`, `life-cycle` or `acceptance`".to_owned()),
        }
    }
}

/// All settings of a run.
///
/// ```no_run
/// # use counterpart_conform::http::{Client, Document, Format, Options, Plan, Report, Topic};
/// # let client = Client::new("http://localhost:8080", Vec::new(), std::time::Duration::from_secs(10))?;
/// let (document, hints) = Document::open("openapi.yaml")?;
/// let plan = Plan::new(Options::default()).hints(hints).skip(Topic::Security);
/// let mut report = Report::new(Format::Text);
/// plan.check_server(&client, &document, &mut report).map_err(|error| error.to_string())?;
/// # Ok::<(), String>(())
/// ```
#[derive(Debug, Clone, Default)]
pub struct Plan {
    pub(super) options: Options,
    pub(super) hints: Hints,
    pub(super) selection: Selection,
    pub(super) accepted: HashSet<String>,
    pub(super) former_contracts: Vec<Contract>,
    pub(super) overlay: Option<Overlay>,
    pub(super) fails_untested: bool,
    pub(super) fails_on_changes: bool,
    pub(super) interruption: Arc<AtomicBool>,
    overwritten: Vec<String>,
    skipped: Vec<Topic>,
}

impl Plan {
    /// A plan with all checks, and without hints.
    pub fn new(options: Options) -> Self {
        Self { options, ..Self::default() }
    }

    /// Uses the examples and links of the document. They must have been read together with it.
    #[must_use]
    pub fn hints(self, hints: Hints) -> Self {
        Self { hints, ..self }
    }

    /// Limits the run to some operations. The others get no request, not even to create or remove
    /// test data.
    #[must_use]
    pub fn select(self, selection: Selection) -> Self {
        Self { selection, ..self }
    }

    /// Keeps the difference with this [id](crate::http::Difference::id) out of the checks.
    #[must_use]
    pub fn accept(mut self, id: &str) -> Self {
        self.accepted.insert(id.to_owned());
        self
    }

    /// Lets the [accepted](Self::accept) ids also come from these other models of the document.
    #[doc(hidden)]
    #[must_use]
    pub fn accept_ids_of(self, former_contracts: Vec<Contract>) -> Self {
        Self { former_contracts, ..self }
    }

    /// Lets an operation change or delete data that the run has not created. Unless its method
    /// is a safe one such as `GET`, it needs [`Calls::All`], too.
    #[must_use]
    pub fn overwrite(mut self, operation: &Operation) -> Self {
        self.overwritten.push(title(operation));
        self
    }

    /// Records in an overlay where the responses differ from the document.
    #[must_use]
    pub fn record(self, overlay: &Overlay) -> Self {
        Self { overlay: Some(overlay.clone()), ..self }
    }

    /// Adds a failed check if an operation that the run was to call has not succeeded, or if some
    /// of its trials did not take place. Otherwise these are warnings.
    #[must_use]
    pub fn fail_on_untested(self) -> Self {
        Self { fails_untested: true, ..self }
    }

    /// Adds a failed check if existing data is gone, changed or can't be checked after the run.
    /// Otherwise that's a warning, since another client may have made the change.
    #[must_use]
    pub fn fail_on_changes(self) -> Self {
        Self { fails_on_changes: true, ..self }
    }

    /// Ends the tests once another thread sets the flag. The run still removes its resources and
    /// reads the existing data again, and its report has a failed check.
    #[must_use]
    pub fn interrupt_on(self, flag: Arc<AtomicBool>) -> Self {
        Self { interruption: flag, ..self }
    }

    /// Turns checks off.
    #[must_use]
    pub fn skip(mut self, topic: Topic) -> Self {
        self.skipped.push(topic);
        self
    }

    /// Returns true if the run would call another operation with [`Calls::All`].
    #[must_use]
    pub fn omits_writes(&self, contract: &Contract) -> bool {
        let mut all = self.clone();
        all.options.calls = Calls::All;
        contract.operations.iter().any(|operation| {
            self.reason_to_skip(operation).is_some() && all.reason_to_skip(operation).is_none()
        })
    }

    /// The reason for which an operation is not called, if there is one.
    pub(super) fn reason_to_skip(&self, operation: &Operation) -> Option<String> {
        let reason = if !self.selection.contains(operation) {
            "not selected"
        } else if !operation.is_served() {
            "its requests are indistinguishable from another operation's"
        } else if operation.policy.pass_through.is_some() {
            "pass-through operations can return any response"
        } else if operation.path_with_patterns() != operation.path.text {
            "multi-segment path parameters aren't supported"
        } else if !self.allows_writes() && !is_reading(operation) {
            "it may modify data"
        } else if self.withholds_read(operation) {
            "its name suggests that it deletes data; allow it with `--overwrite`"
        } else if Layout::all(operation).is_empty() {
            let media_type = &operation.body.as_ref()?.media.first()?.media_type;
            return Some(format!("generating `{media_type}` request bodies isn't supported"));
        } else {
            return None;
        };
        Some(reason.to_owned())
    }

    /// Whether a read is never called because of its name. The guard treats a read that ends in a
    /// bare verb, like `GET /notes/{id}/delete`, as a write instead.
    pub(super) fn withholds_read(&self, operation: &Operation) -> bool {
        is_destructive_read(operation)
            && counts_as_read(operation)
            && !self.may_overwrite(operation)
    }

    pub(super) fn may_overwrite(&self, operation: &Operation) -> bool {
        self.overwritten.contains(&title(operation))
    }

    pub(super) fn allows_writes(&self) -> bool {
        self.options.calls == Calls::All
    }

    pub(super) fn checks(&self, topic: Topic) -> bool {
        !self.skipped.contains(&topic)
    }

    pub(super) fn value(&self, name: &str) -> Option<&str> {
        self.options.values.iter().find(|(known, _)| known == name).map(|(_, value)| value.as_str())
    }
}
