//! Compares SpiceDB with the database, and makes it equal on the operator's demand.
//!
//! A take-over deletes with markers that it does not announce. So until its last write every
//! database is behind: no server decides or writes, and a take-over that is interrupted can be run
//! again. If it has found SpiceDB emptied or restored, its markers record that. Otherwise the next
//! run would take them for a sign of a restored database, and all that SpiceDB lacks for revoked.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_store::{AccessChange, Actor, Database, RelationshipLog};
use spicedb::types::authzed::api::v1 as api;

use crate::client::{Error, ErrorKind};
use crate::copy::BATCH;
use crate::copy::marker::Marker;
use crate::{SpiceDb, messages};

/// The differences between a database and its SpiceDB. Changes that are being copied are among
/// them.
#[derive(Debug, Clone)]
pub struct Comparison {
    /// Whether SpiceDB has a write that the database does not know. The relationships can be equal
    /// all the same.
    pub is_behind: bool,
    /// Sorted, and only of the definitions of the service.
    pub only_in_spicedb: Vec<String>,
    /// Sorted. After a restore, these include what was revoked since the backup.
    pub only_in_database: Vec<String>,
    /// Those of `only_in_database` that SpiceDB has had, so a later state of the database has
    /// revoked them or deleted their objects. A take-over puts them in force again. Sorted.
    pub probably_revoked: Vec<String>,
    /// The objects of `probably_revoked` that have no relationship left in SpiceDB, such as
    /// `cloud:1`. Sorted.
    pub vanished_objects: Vec<String>,
    marker: Marker,
    /// Whether SpiceDB was emptied or restored, so that what it lacks is no sign of a revocation.
    is_partial: bool,
}

impl Comparison {
    pub fn has_differences(&self) -> bool {
        self.is_behind || !self.only_in_spicedb.is_empty() || !self.only_in_database.is_empty()
    }

    fn marker_after(&self, marker: &Marker) -> Marker {
        if self.is_partial { marker.next_partial() } else { marker.next() }
    }
}

/// A take-over that has stopped all writers, and has not changed a relationship yet.
struct Plan {
    current: Marker,
    /// It does not follow the recorded marker, so whoever finds it copies from the first change.
    last: Marker,
    surplus: BTreeMap<String, api::Relationship>,
    missing: Vec<String>,
}

impl SpiceDb<Database> {
    /// Deletes the relationships that the database lacks, and copies all that it has. Every other
    /// copy of the database is behind afterwards. Fails if one of them has written since the
    /// comparison, which the operator has agreed to.
    ///
    /// The audit rows are committed first, so that a take-over that is interrupted has changed
    /// nothing without a row.
    pub async fn take_over(&self, agreed: &Comparison, actor: &Actor) -> Result<(), Error> {
        let plan = self.plan_take_over(agreed).await?;
        let deleted: Vec<String> = plan.surplus.keys().cloned().collect();
        let change = AccessChange::TakeOver {
            marker: &plan.last.0,
            deleted: &deleted,
            added: &plan.missing,
        };
        self.log.change_access(change, actor).await?;
        self.complete_take_over(plan, agreed).await
    }
}

impl<R: RelationshipLog> SpiceDb<R> {
    /// Reads all relationships of both into memory, and changes neither. Fails for another
    /// installation's SpiceDB.
    pub async fn compare(&self) -> Result<Comparison, Error> {
        or_empty(self.refuse_other_owner().await)?;
        // Read before SpiceDB, so that it includes no change that arrives there in the meantime.
        let progress = self.log.log_state().await?.copy;
        let marker = or_empty(Marker::read(&self.client).await)?;
        let is_behind = !self.is_recorded_or_own(&marker).await?;
        let copied = self.read_all().await?;
        let stored = BTreeSet::from_iter(self.log.load().await?);

        let only_in_spicedb =
            copied.keys().filter(|text| !stored.contains(*text)).cloned().collect();
        let only_in_database: Vec<_> =
            stored.into_iter().filter(|text| !copied.contains_key(text)).collect();

        let has_other_own_marker = !is_behind && marker.0 != progress.marker;
        let is_partial = has_other_own_marker || marker.is_partial() || copied.is_empty();
        let probably_revoked = if is_partial {
            Vec::new()
        } else {
            self.copied_up_to(progress.position, &only_in_database).await?
        };
        let vanished_objects = vanished_objects(&probably_revoked, &copied);

        Ok(Comparison {
            is_behind,
            only_in_spicedb,
            only_in_database,
            probably_revoked,
            vanished_objects,
            marker,
            is_partial,
        })
    }

    /// Those of the stored relationships that the copy had written when it was at this position.
    async fn copied_up_to(&self, position: i64, stored: &[String]) -> Result<Vec<String>, Error> {
        // The copy skips invalid ones.
        let mut copied: BTreeSet<_> =
            stored.iter().filter(|text| self.parse_valid(text).is_some()).cloned().collect();

        let mut after = position;
        while !copied.is_empty() {
            let later = self.log.changes(after, BATCH).await?;
            let Some(last) = later.last() else { break };
            after = last.sequence;
            for change in &later {
                copied.remove(&change.relationship);
            }
        }
        Ok(copied.into_iter().collect())
    }

    async fn plan_take_over(&self, agreed: &Comparison) -> Result<Plan, Error> {
        self.install().await?;
        let current = self.stop_writers(agreed).await?;
        let mut surplus = self.read_all().await?;
        let mut missing = self.log.load().await?;
        missing.retain(|text| surplus.remove(text).is_none());
        let last = agreed.marker_after(&current);
        Ok(Plan { current, last, surplus, missing })
    }

    /// The last marker of the plan has to be announced.
    async fn complete_take_over(&self, plan: Plan, agreed: &Comparison) -> Result<(), Error> {
        let Plan { current: mut marker, last, surplus, .. } = plan;
        let delete = |relationship| api::Update {
            action: api::Action::Delete.into(),
            relationship: Some(relationship),
        };
        let deletions: Vec<_> = surplus.into_values().map(delete).collect();
        for batch in deletions.chunks(BATCH as usize) {
            let next = agreed.marker_after(&marker);
            self.client.write(marker.replace(&next, batch.to_vec())).await?;
            marker = next;
        }
        self.client.write(marker.replace(&last, Vec::new())).await?;
        self.compare_and_copy().await
    }

    /// Replaces the marker with one that no database knows, and returns that.
    async fn stop_writers(&self, agreed: &Comparison) -> Result<Marker, Error> {
        loop {
            let found = Marker::read(&self.client).await?;
            if found != agreed.marker && !self.is_recorded_or_own(&found).await? {
                return Err(Error::new(
                    "another copy of the database has written to SpiceDB since the comparison; \
                     stop its servers, or give this database its own SpiceDB",
                ));
            }
            let unknown = agreed.marker_after(&found);
            match self.client.write(found.replace(&unknown, Vec::new())).await {
                Err(error) if error.kind == ErrorKind::Conflict => {}
                result => return result.map(|_| unknown),
            }
        }
    }

    /// Earlier releases recorded their markers without announcing them.
    async fn is_recorded_or_own(&self, marker: &Marker) -> Result<bool, Error> {
        Ok(self.log.log_state().await?.copy.marker == marker.0 || self.is_own(marker).await?)
    }

    /// The relationships of the service's definitions, by their text.
    async fn read_all(&self) -> Result<BTreeMap<String, api::Relationship>, Error> {
        // Other applications may share a definition without relations, such as `user`.
        let has_members = |name: &&str| self.schema.members(name).next().is_some();
        let object_types: Vec<_> =
            self.schema.object_types().filter(has_members).map(str::to_owned).collect();
        let mut all = BTreeMap::new();
        for object_type in object_types {
            let filter = api::Filter { object_type, ..api::Filter::default() };
            let request = api::ReadRequest {
                freshness: Some(messages::newest()),
                filter: Some(filter),
                limit: 0,
            };
            for relationship in or_empty(self.client.read(request).await)? {
                all.insert(messages::text(&relationship), relationship);
            }
        }
        Ok(all)
    }
}

fn vanished_objects(
    missing: &[String],
    copied: &BTreeMap<String, api::Relationship>,
) -> Vec<String> {
    fn object(relationship: &str) -> &str {
        relationship.split_once('#').map_or(relationship, |(object, _)| object)
    }

    let mut objects: BTreeSet<_> = missing.iter().map(|text| object(text)).collect();
    for text in copied.keys() {
        objects.remove(object(text));
    }
    objects.into_iter().map(str::to_owned).collect()
}

/// A definition that SpiceDB lacks has no relationships.
fn or_empty<T: Default>(read: Result<T, Error>) -> Result<T, Error> {
    match read {
        Err(error) if error.kind == ErrorKind::Undefined => Ok(T::default()),
        read => read,
    }
}
