//! An operator who revokes and grants access with commands, again and again.

use std::sync::Mutex;
use std::time::Instant;

use counterpart_provider_bundles_tests::process::World;
use counterpart_test_support::wait::eventually_blocking;

use super::cluster::Cluster;
use super::exchange::Exchange;
use super::load::Load;

/// The requests of a user between two commands.
const REQUESTS: usize = 10;

#[derive(Debug, Clone, Copy)]
pub(super) struct Grant {
    subject: &'static str,
    relationship: &'static str,
}

pub(super) const GRANTS: [Grant; 2] = [
    // Each replica that starts reads this line in the relationships file.
    Grant { subject: "zoe", relationship: "platform:plexsphere#admin@user:zoe" },
    Grant { subject: "ida", relationship: "group:auditors#member@user:ida" },
];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Access {
    Granted,
    Revoked,
}

/// The time from the return of a command to the start of the next one for the same user.
#[derive(Debug, Clone)]
pub(super) struct Period {
    pub(super) subject: &'static str,
    pub(super) access: Access,
    start: Instant,
    end: Instant,
}

impl Period {
    pub(super) fn contains(&self, exchange: &Exchange) -> bool {
        self.subject == exchange.request.subject
            && self.start < exchange.start
            && exchange.end < self.end
    }
}

pub(super) fn create_group(world: &World) {
    set(
        world,
        Grant {
            subject: "auditors",
            relationship: "platform:plexsphere#auditor@group:auditors#member",
        },
        "touch",
    );
}

/// Runs until the load ends.
pub(super) fn alternate(
    cluster: &Cluster,
    load: &Load,
    grant: Grant,
    periods: &Mutex<Vec<Period>>,
) {
    while !load.has_ended() {
        for (command, access) in [("delete", Access::Revoked), ("touch", Access::Granted)] {
            set(&cluster.world, grant, command);
            let subject = grant.subject;
            let start = Instant::now();
            let is_later =
                |exchange: &Exchange| exchange.request.subject == subject && exchange.start > start;
            eventually_blocking("requests end", || {
                load.has_ended() || cluster.count_since(start, is_later) >= REQUESTS
            });
            periods.lock().unwrap().push(Period { subject, access, start, end: Instant::now() });
        }
    }
}

/// Repeats the command while the database is unavailable.
fn set(world: &World, grant: Grant, command: &str) {
    let file = format!("{}.txt", grant.subject);
    world.write(&file, grant.relationship);
    let mut arguments = vec!["relationships", command, &file];
    if command == "delete" {
        // An attempt that failed may have committed.
        arguments.push("--allow-absent");
    }
    eventually_blocking("the command succeeds", || world.run(&arguments).0 == Some(0));
}
