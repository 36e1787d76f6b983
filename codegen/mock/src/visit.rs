//! The state of one request. It is local to the task, because the runtime calls back through plain
//! function pointers.

use std::sync::{Arc, Mutex};

use counterpart_model::Operation;
use counterpart_values::resources::Address;
use http::HeaderMap;

use crate::document::Document;
use crate::prefer::Preferences;
use crate::resources::Kind;
use crate::sent::Sent;
use crate::state::Store;
use crate::statics::lock;
use crate::surface::Route;

tokio::task_local! {
    static VISIT: Arc<Visit>;
}

#[derive(Debug)]
pub(crate) struct Visit {
    pub(crate) document: Arc<Document>,
    pub(crate) route: Option<Route>,
    /// The error describes a preference that cannot be read.
    pub(crate) preferences: Result<Preferences, String>,
    /// `None` for a mock without state.
    pub(crate) store: Option<Arc<Mutex<Store>>>,
    /// The mock as the caller has named it: `http://localhost:4010`.
    pub(crate) origin: String,
    /// The path of `servers`, if the caller has sent it.
    pub(crate) base: String,
    /// The path that the caller sent.
    pub(crate) path: String,
    pub(crate) query: String,
    pub(crate) seed: u64,
    /// It is kept here and not in the decoded request, which the runtime discards when it rejects
    /// one.
    pub(crate) sent: Mutex<Sent>,
    pub(crate) remarks: Mutex<Remarks>,
}

/// Additions to the response that the runtime writes.
#[derive(Debug, Default)]
pub(crate) struct Remarks {
    pub(crate) headers: HeaderMap,
    /// The code of the problem in the body.
    pub(crate) code: Option<String>,
    /// Sentences for the developer, such as the reason for a rejection.
    pub(crate) notes: Vec<String>,
    /// True once the runtime has rejected the request.
    pub(crate) is_rejected: bool,
}

impl Visit {
    /// The request that is being handled.
    ///
    /// # Panics
    ///
    /// Outside of [`scope`](Self::scope), which is the only place where the service of a mock runs.
    pub(crate) fn current() -> Arc<Self> {
        VISIT.get()
    }

    pub(crate) async fn scope<F: Future>(self: Arc<Self>, work: F) -> F::Output {
        VISIT.scope(self, work).await
    }

    pub(crate) fn operation(&self) -> Option<&Operation> {
        let Some(Route::Operation(index)) = self.route else { return None };
        self.document.contract.operations.get(index)
    }

    /// The path at which this caller reaches a resource.
    pub(crate) fn path_of(&self, kind: &Kind, address: &Address) -> String {
        format!("{}{}{}", self.base, address.path(), kind.path_suffix)
    }

    pub(crate) fn is_rejected(&self) -> bool {
        lock(&self.remarks).is_rejected
    }

    pub(crate) fn note(&self, note: String) {
        lock(&self.remarks).notes.push(note);
    }
}
