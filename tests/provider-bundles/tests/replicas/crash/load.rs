//! Clients that compete for a few bundles and Clouds, and replace them now and then.

use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use counterpart_provider_bundles_tests::process::{MARK, attached, bundle, content};
use counterpart_test_support::random::Random;
use serde_json::{Value, json};

use super::cluster::Cluster;
use super::exchange::{Action, Exchange, Kind, Outcome, Request};

/// The number of bundles, and of Clouds, that are in use at a time.
const IN_USE: usize = 3;
/// A client would send thousands of requests to a replica that refuses connections.
const PAUSE_AFTER_FAILURE: Duration = Duration::from_millis(30);

#[derive(Default)]
pub(super) struct Load {
    bundles: Mutex<Vec<String>>,
    clouds: Mutex<Vec<String>>,
    /// Makes each value unique, so that a response tells which request it has seen.
    values: AtomicUsize,
    has_ended: AtomicBool,
}

impl Load {
    /// A client stays with its replica. Otherwise all of them would soon wait for one that is
    /// paused.
    pub(super) async fn run_client(
        self: Arc<Self>,
        cluster: Arc<Cluster>,
        replica: usize,
        mut random: Random,
    ) {
        while !self.has_ended() {
            let exchange = cluster.send(replica, self.draw(&mut random)).await;
            self.update_objects(&exchange);
            if matches!(exchange.outcome(), Outcome::Failed | Outcome::Lost) {
                tokio::time::sleep(PAUSE_AFTER_FAILURE).await;
            }
        }
    }

    pub(super) fn end(&self) {
        self.has_ended.store(true, Ordering::Relaxed);
    }

    pub(super) fn has_ended(&self) -> bool {
        self.has_ended.load(Ordering::Relaxed)
    }

    fn draw(&self, random: &mut Random) -> Request {
        let kind = if random.percent(80) { Kind::Bundle } else { Kind::Cloud };
        let objects = self.objects(kind).lock().unwrap().clone();
        if objects.len() < IN_USE && random.percent(30) {
            return self.create(kind, random);
        }
        let target = random.pick(&objects).map(String::as_str);
        let request = match random.below(100) {
            0..2 => {
                return Request {
                    subject: random.one_of(&["eve", "oscar", "ida"]),
                    ..self.create(kind, random)
                };
            }
            _ if target.is_none() => Request::new(Action::List, kind, None),
            2..12 => Request::new(Action::List, kind, None),
            12..18 => Request::new(Action::Delete, kind, target),
            18..32 if kind == Kind::Bundle => Request::new(Action::Versions, kind, target),
            18..60 => Request::new(Action::Read, kind, target),
            _ => Request::new(Action::Patch, kind, target).with_body(self.patch(kind, random)),
        };
        let subject = if random.percent(50) {
            "ada"
        } else {
            random.one_of(&["zoe", "zoe", "ida", "oscar", "eve"])
        };
        Request { subject, ..request }
    }

    fn create(&self, kind: Kind, random: &mut Random) -> Request {
        let number = self.values.fetch_add(1, Ordering::Relaxed);
        let slug = format!("object-{number}");
        match random.pick(&self.bundles.lock().unwrap()).filter(|_| kind == Kind::Cloud) {
            Some(id) => {
                Request::new(Action::Create, Kind::Cloud, Some(id)).with_body(attached(&slug, id))
            }
            None => {
                Request::new(Action::Create, Kind::Bundle, None).with_body(bundle(&slug, number))
            }
        }
    }

    /// Sets a single property. The service reads the others and writes them back, which is how
    /// updates get lost.
    fn patch(&self, kind: Kind, random: &mut Random) -> Value {
        let number = self.values.fetch_add(1, Ordering::Relaxed);
        match (kind, random.below(3)) {
            (Kind::Bundle, 0) => {
                json!({ "provider_packages": content(number)["provider_packages"] })
            }
            (Kind::Bundle, 1) => {
                json!({ "provider_config_api_version": format!("{MARK}.example.org/v{}", number + 2) })
            }
            _ => json!({ "display_name": format!("Name {number}, {MARK}") }),
        }
    }

    /// A bundle whose deletion was refused is replaced too, so that some objects are left to be
    /// examined at the end.
    fn update_objects(&self, exchange: &Exchange) {
        let Request { action, kind, target, .. } = &exchange.request;
        let mut objects = self.objects(*kind).lock().unwrap();
        match action {
            Action::Create => objects.extend(exchange.object().map(str::to_owned)),
            Action::Delete if exchange.outcome() != Outcome::Denied => {
                objects.retain(|id| Some(id) != target.as_ref());
            }
            _ => {}
        }
    }

    fn objects(&self, kind: Kind) -> &Mutex<Vec<String>> {
        if kind == Kind::Bundle { &self.bundles } else { &self.clouds }
    }
}
