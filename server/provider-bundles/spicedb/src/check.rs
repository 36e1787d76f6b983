//! Checks, and the explanations of denials.
//!
//! Each call also checks for the recorded marker, which SpiceDB does at the same revision. So no
//! decision comes from relationships that another database has written, or from a SpiceDB that has
//! just lost its data.
//!
//! A check makes one call, also for a whole page of a list; explaining a denial can take more.

use std::collections::HashSet;

use counterpart_provider_bundles::Explainer;
use counterpart_relationships::{
    CheckError, Checker, Decision, Graph, Object, Relationship, Subject, arrows, check_bulk, grants,
};
use counterpart_store::{CopyProgress, RelationshipLog};
use prost::Message;
use spicedb::grpc::Code;
use spicedb::grpc::details::{Detail, ErrorInfo};
use spicedb::types::authzed::api::v1 as api;

use crate::client::{Error, ErrorKind};
use crate::copy::marker::{self, Marker};
use crate::{SpiceDb, messages};

/// Checks in one call. SpiceDB accepts 10,000, but repeats each in its response, which may have 4
/// MiB.
const BATCH: usize = 1000;
/// An explanation lists no more relations than this.
const EXPLAINED: u32 = 64;

impl<R: RelationshipLog> SpiceDb<R> {
    /// Succeeds if the database is not behind SpiceDB, and a check of each relation and permission
    /// gets a decision.
    pub async fn probe(&self) -> Result<(), Error> {
        self.compare_markers(&self.log.log_state().await?.copy).await?;
        self.client
            .within(self.client.timeout, Box::pin(self.decide(&self.sample_checks())))
            .await
            .map(drop)
    }

    fn sample_checks(&self) -> Vec<api::Check> {
        let object = |of: &str| {
            Some(api::Object { object_type: of.to_owned(), id: "readiness-probe".to_owned() })
        };
        let mut checks = Vec::new();
        for object_type in self.schema.object_types() {
            checks.extend(self.schema.members(object_type).map(|member| api::Check {
                object: object(object_type),
                permission: member.to_owned(),
                subject: Some(api::Subject {
                    object: object(marker::TYPE),
                    relation: String::new(),
                }),
            }));
        }
        checks
    }

    fn empty_graph(&self) -> Graph {
        Graph::new(self.schema.clone())
    }

    /// The caller limits the duration.
    async fn decide(&self, checks: &[api::Check]) -> Result<Vec<Decision>, Error> {
        loop {
            let copy = self.required_copy().await?;
            match self.decide_with(&copy, checks).await {
                Ok(Some(decisions)) => return Ok(decisions),
                Err(error) if error.kind != ErrorKind::RefusedRevision || copy.token.is_empty() => {
                    return Err(error);
                }
                Ok(None) | Err(_) => {}
            }
            // Usually a replica has written since. If the newest revision has the marker, the token
            // is at fault.
            if self.compare_markers(&copy).await? && !copy.token.is_empty() {
                let without_token = CopyProgress { token: String::new(), ..copy.clone() };
                if self.log.record_copy(&copy.marker, &without_token).await? {
                    tracing::warn!(
                        "SpiceDB does not accept the consistency token; checking at its newest \
                         revision"
                    );
                }
            }
        }
    }

    /// Returns `None` if SpiceDB has decided at a revision with another marker.
    async fn decide_with(
        &self,
        copy: &CopyProgress,
        checks: &[api::Check],
    ) -> Result<Option<Vec<Decision>>, Error> {
        let freshness = messages::at_least(copy.token.clone());
        let mut decisions = Vec::with_capacity(checks.len());
        let mut batches: Vec<_> = checks.chunks(BATCH).rev().collect();
        while let Some(batch) = batches.pop() {
            let mut request =
                api::CheckRequest { freshness: Some(freshness.clone()), checks: batch.to_vec() };
            request.checks.push(Marker(copy.marker.clone()).check());
            let results = self.client.check(request).await?;
            if results.len() != batch.len() + 1 {
                return Err(Error::new(
                    "SpiceDB returned another number of results than of checks",
                ));
            }
            let mut decided = results.into_iter().map(decision).collect::<Result<Vec<_>, _>>()?;
            if decided.pop() != Some(Decision::Held) {
                return Ok(None);
            }
            // If one check is too deep, SpiceDB reports that for its neighbours too, which would
            // hide them.
            if batch.len() > 1 && decided.contains(&Decision::TooDeep) {
                let (first, second) = batch.split_at(batch.len() / 2);
                batches.extend([second, first]);
            } else {
                decisions.extend(decided);
            }
        }
        Ok(Some(decisions))
    }

    /// A graph with only those relationships that an explanation follows.
    async fn surroundings(&self, object: &Object, permission: &str) -> Result<Graph, Error> {
        self.required_copy().await?;
        let mut graph = self.empty_graph();
        let mut read = HashSet::new();
        for _ in 0..EXPLAINED {
            let followed = arrows(&graph, object, permission).unwrap_or_default();
            let Some((source, relation)) =
                followed.into_iter().find(|arrow| read.insert(arrow.clone()))
            else {
                break;
            };
            let filter = api::Filter {
                object_type: source.object_type().to_owned(),
                object_id: source.id().to_owned(),
                relation: relation.clone(),
                subject: None,
            };
            let request = api::ReadRequest {
                freshness: Some(messages::newest()),
                filter: Some(filter),
                limit: EXPLAINED,
            };
            for target in self.client.read(request).await?.into_iter().filter_map(messages::target)
            {
                let relationship = Subject::new(&target.object_type, &target.id)
                    .and_then(|subject| Relationship::new(source.clone(), &relation, subject));
                if !relationship.is_ok_and(|relationship| graph.touch(&relationship).is_ok()) {
                    tracing::warn!(%source, relation, "a relationship in SpiceDB does not fit the schema");
                }
            }
        }
        Ok(graph)
    }
}

/// Only a depth beyond the limit is a decision. Its status is also that of an exhausted pool, so
/// the reason decides.
fn decision(result: api::CheckResult) -> Result<Decision, Error> {
    use api::check_result::Outcome;
    match result.outcome {
        Some(Outcome::Decision(decision)) if decision.verdict() == api::Verdict::Held => {
            Ok(Decision::Held)
        }
        Some(Outcome::Decision(decision)) if decision.verdict() == api::Verdict::NotHeld => {
            Ok(Decision::NotHeld)
        }
        Some(Outcome::Failure(failure)) if is_too_deep(&failure) => Ok(Decision::TooDeep),
        Some(Outcome::Failure(failure)) => {
            let mut error = Error::new(format!("SpiceDB cannot decide: {}", failure.message));
            if failure.code == Code::OutOfRange as i32 {
                error.kind = ErrorKind::RefusedRevision;
            }
            Err(error)
        }
        Some(Outcome::Decision(_)) | None => {
            Err(Error::new("SpiceDB has neither granted nor denied a check"))
        }
    }
}

fn is_too_deep(failure: &api::CheckFailure) -> bool {
    let details =
        failure.details.iter().filter(|detail| detail.type_url.ends_with(ErrorInfo::NAME));
    let mut infos = details.filter_map(|detail| ErrorInfo::decode(&*detail.value).ok());
    infos.any(|info| info.reason == "ERROR_REASON_MAXIMUM_DEPTH_EXCEEDED")
}

impl<R: RelationshipLog> Checker for SpiceDb<R> {
    async fn check(
        &self,
        subject: &Subject,
        object: &Object,
        permission: &str,
    ) -> Result<Decision, CheckError> {
        let mut decisions =
            self.check_bulk(subject, std::slice::from_ref(object), permission).await?;
        Ok(decisions.pop().expect("there is a decision for each object"))
    }

    async fn check_bulk(
        &self,
        subject: &Subject,
        objects: &[Object],
        permission: &str,
    ) -> Result<Vec<Decision>, CheckError> {
        // Rejects the same checks as the embedded checker, without a call.
        check_bulk(&self.empty_graph(), subject, objects, permission)?;
        let check = |object| api::Check {
            object: Some(messages::object(object)),
            permission: permission.to_owned(),
            subject: Some(messages::subject(subject)),
        };
        let checks: Vec<_> = objects.iter().map(check).collect();
        Ok(self.client.within(self.client.timeout, Box::pin(self.decide(&checks))).await?)
    }
}

impl<R: RelationshipLog> Explainer for SpiceDb<R> {
    /// Without a call, only the relations of the object itself are known.
    fn explain(&self, object: &Object, permission: &str) -> Vec<String> {
        grants(&self.empty_graph(), object, permission).unwrap_or_default()
    }

    async fn look_up_grants(
        &self,
        object: &Object,
        permission: &str,
    ) -> Result<Vec<String>, CheckError> {
        let graph = self
            .client
            .within(self.client.timeout, Box::pin(self.surroundings(object, permission)))
            .await?;
        Ok(grants(&graph, object, permission)?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_exhausted_pool_and_an_unknown_verdict_are_no_decisions() {
        use api::check_result::Outcome;
        let exhausted =
            api::CheckFailure { code: 8, message: "no connection".to_owned(), details: Vec::new() };
        for outcome in [
            Some(Outcome::Failure(exhausted)),
            Some(Outcome::Decision(api::Decision { verdict: 3 })),
            None,
        ] {
            assert!(decision(api::CheckResult { outcome }).is_err());
        }
    }
}
