//! The checker that the settings select, and the measurement of its checks.

use crate::metrics::ServiceMetrics;
use crate::server_lock::LockStatus;
use counterpart_provider_bundles::{Explainer, LiveGraph};
use counterpart_relationships::{
    CheckError, Checker, Decision, Object, Relationship, Subject, WriteError, Writer,
};
use counterpart_spicedb::SpiceDb;
use counterpart_store::Database;
use prometheus_client::registry::Registry;
use std::time::Instant;

/// Clones share it.
#[derive(Debug, Clone)]
pub(crate) enum AnyChecker {
    Embedded(LiveGraph<Database>),
    SpiceDb(SpiceDb<Database>),
}

/// Evaluates the same expression for either checker.
macro_rules! either {
    ($any:expr, $checker:ident => $call:expr) => {
        match $any {
            AnyChecker::Embedded($checker) => $call,
            AnyChecker::SpiceDb($checker) => $call,
        }
    };
}

impl AnyChecker {
    pub(crate) fn register_metrics(&self, registry: &mut Registry) {
        if let Self::SpiceDb(spicedb) = self {
            spicedb.register_metrics(registry);
        }
    }
}

impl Writer for AnyChecker {
    async fn touch(&self, relationships: Vec<Relationship>) -> Result<(), WriteError> {
        either!(self, writer => writer.touch(relationships).await)
    }

    async fn delete(&self, relationships: Vec<Relationship>) -> Result<(), WriteError> {
        either!(self, writer => writer.delete(relationships).await)
    }

    async fn delete_object(&self, object: &Object) -> Result<(), WriteError> {
        either!(self, writer => writer.delete_object(object).await)
    }
}

/// Records the duration of each check. Without the lock of the server all checks fail, so no
/// operation is served.
#[derive(Debug)]
pub(crate) struct MeasuredChecker {
    pub(crate) checker: AnyChecker,
    pub(crate) lock: LockStatus,
    pub(crate) metrics: ServiceMetrics,
}

impl MeasuredChecker {
    fn require_lock(&self) -> Result<(), CheckError> {
        let outages =
            self.lock.require().map_err(|reason| CheckError::Unavailable(reason.to_owned()))?;
        if let AnyChecker::Embedded(graph) = &self.checker {
            graph.note_outages(outages);
        }
        Ok(())
    }
}

impl Checker for MeasuredChecker {
    async fn check(
        &self,
        subject: &Subject,
        object: &Object,
        permission: &str,
    ) -> Result<Decision, CheckError> {
        self.require_lock()?;
        let since = Instant::now();
        let decision =
            either!(&self.checker, checker => checker.check(subject, object, permission).await);
        self.metrics.observe_check(since.elapsed());
        decision
    }

    async fn check_bulk(
        &self,
        subject: &Subject,
        objects: &[Object],
        permission: &str,
    ) -> Result<Vec<Decision>, CheckError> {
        self.require_lock()?;
        let since = Instant::now();
        let decisions = either!(&self.checker, checker => checker.check_bulk(subject, objects, permission).await);
        self.metrics.observe_check(since.elapsed());
        decisions
    }
}

impl Explainer for MeasuredChecker {
    fn explain(&self, object: &Object, permission: &str) -> Vec<String> {
        either!(&self.checker, checker => checker.explain(object, permission))
    }

    async fn look_up_grants(
        &self,
        object: &Object,
        permission: &str,
    ) -> Result<Vec<String>, CheckError> {
        either!(&self.checker, checker => checker.look_up_grants(object, permission).await)
    }
}
