//! The time between the cancellation of a call and the end of its handler.

use std::time::Duration;

use counterpart_clients::console::Failure;
use counterpart_grpc::{Effect, Method};
use counterpart_plugin_launcher::extensions::YES;
use counterpart_plugin_launcher::internal::HostRequest;
use plugin::method::{EXEC, LOGS};
use plugin::types::StoredPlan;

use super::Session;
use crate::stack::status_request;

const IDLE_VARIABLE: &str = "COUNTERPART_CLEANUP_IDLE";

/// Time without a sign of work after which a cancelled change is taken to be over, if the provider
/// cannot report that. It exceeds the ten seconds after which earlier releases of the SDK abort a
/// handler.
const IDLE: Duration = Duration::from_secs(15);

/// The same for calls that do not change the stack.
const IDLE_AFTER_READ: Duration = Duration::from_millis(1500);

/// Limit for `logs` and `exec`. Ctrl-C is their ordinary end, and input that the command of `exec`
/// does not read can keep the cancellation from reaching the provider.
const STREAM_LIMIT: Duration = Duration::from_secs(10);

/// Timeout for listing unrecorded resources. It's short because the user is waiting to exit.
const LIST_LIMIT: Duration = Duration::from_secs(5);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Cleanup {
    Over,
    Killed,
}

/// Reads the idle time of changes from the environment.
pub(super) fn idle_time() -> Result<Duration, Failure> {
    let Some(text) = std::env::var_os(IDLE_VARIABLE).filter(|text| !text.is_empty()) else {
        return Ok(IDLE);
    };
    humantime::parse_duration(text.to_string_lossy().trim()).map_err(|error| {
        Failure::usage(format!("`{IDLE_VARIABLE}` must be a duration such as `2m`: {error}"))
    })
}

impl Session<'_> {
    /// Waits until the provider has cleaned up after a call that was just dropped, or kills it at
    /// the next Ctrl-C.
    pub(super) async fn wait_for_cleanup(&self, method: &Method) -> Cleanup {
        let ctrl_c = self.interrupt.next_ctrl_c();
        tokio::select! {
            () = self.cleanup(method) => return Cleanup::Over,
            () = ctrl_c => {}
        }
        self.reporter.note("killing the provider");
        self.provider.terminate().await;
        Cleanup::Killed
    }

    /// Returns the addresses of the unrecorded resources on this machine, or none if the provider
    /// can't list them. This takes a separate call, because the host never receives a cancelled
    /// call's error.
    pub(crate) async fn unrecorded(&self, plan: &StoredPlan) -> Vec<String> {
        let list = HostRequest::Recovery { value: YES };
        if !self.has_capability(list.key()) || !self.provider.is_running() {
            return Vec::new();
        }

        let request = status_request(plan);
        let client = self.client_for(&[list], Some(LIST_LIMIT));
        let checks = tokio::select! {
            status = client.status(request) => status.unwrap_or_default().checks,
            // Otherwise, Ctrl-C would end the process before the failure is stored.
            () = self.interrupt.next_ctrl_c() => Vec::new(),
        };
        checks.into_iter().map(|check| check.id).collect()
    }

    async fn cleanup(&self, method: &Method) {
        if [LOGS.operation, EXEC.operation].contains(&method.operation) {
            let _ = tokio::time::timeout(STREAM_LIMIT, self.cleanup_after_read()).await;
            return;
        }
        self.reporter.note(&format!(
            "cancelling `{}`: waiting for the provider to clean up; press Ctrl-C to kill it",
            method.operation
        ));
        if method.effect != Effect::Mutate {
            // After a time limit nobody may be there to press Ctrl-C, and a script must not hang on
            // a mere read.
            let limit =
                if self.interrupt.reason().is_some() { Duration::MAX } else { self.idle_time };
            let _ = tokio::time::timeout(limit, self.cleanup_after_read()).await;
        } else if !self.provider.drain().await {
            let time = humantime::format_duration(self.idle_time);
            self.reporter.note(&format!(
                "the provider does not report when it is done; waiting until it has been idle for \
                 {time}"
            ));
            self.provider.idle(self.idle_time).await;
        }
    }

    async fn cleanup_after_read(&self) {
        if !self.provider.drain().await {
            self.provider.idle(IDLE_AFTER_READ).await;
        }
    }
}
