//! Makes sure that `Apply` does what was previewed, and what a saved plan has shown.
//!
//! The fingerprint in a saved plan covers secrets, so it needs a key that the plan's readers lack
//! and all machines have. That is the lineage of OpenTofu's state, a random UUID. Before the first
//! apply there is none, and machines share no secret. Then the fingerprint is a digest without
//! secrets, followed by one with them that only the machine which has made it can check.

use std::collections::HashMap;

use counterpart_plugin_sdk::Outcome;
use counterpart_plugin_sdk::event::log;
use counterpart_plugin_sdk::operations::{ApplyError, PreviewError};
use counterpart_plugin_sdk::preview::{self, FingerprintRequest};
use counterpart_plugin_sdk::problem::Conflict;
use counterpart_plugin_sdk::types::log_line::Level;
use counterpart_plugin_sdk::types::{LogLine, StackRequest};
use counterpart_tofu::{Effect, Fingerprint, Layout, Pins, Plan};
use parking_lot::Mutex;

use crate::failure::{machine, unchanged};
use crate::settings;
use crate::stack::{Stack, StackState};

/// Begins the fingerprint for a first apply with [`Layout::Checkout`].
const CHECKOUT: &str = "layout=checkout.";

/// What `Preview` has reported, by the ID of the host's plan.
#[derive(Default)]
pub(crate) struct Previews(Mutex<HashMap<String, Preview>>);

#[derive(Clone)]
struct Preview {
    digest: String,
    pins: Pins,
    layout: Layout,
    /// The fingerprint of the plan's inputs, which `apply` compares to detect a stale plan. Only a
    /// saved plan has one, so that other applies work even if the module reads data that always
    /// differs.
    fingerprint: Option<Fingerprint>,
}

impl Previews {
    /// Notes a preview, and returns the lines about its fingerprint if the host has asked for that.
    pub(crate) fn note(
        &self,
        request: &StackRequest,
        asked: Option<FingerprintRequest>,
        stack: &Stack,
        plan: &Plan,
    ) -> Result<Vec<LogLine>, PreviewError> {
        let pins = stack.workspace.pins(plan).map_err(unchanged::<PreviewError>)?;
        let layout = stack.state.layout;
        let mut preview =
            Preview { digest: plan.digest().to_owned(), pins, layout, fingerprint: None };
        let mut lines = Vec::new();
        if let Some(asked) = asked {
            let fingerprint =
                stack.workspace.fingerprint(plan).map_err(unchanged::<PreviewError>)?;
            let state = stack.state.tofu_state().map_err(unchanged::<PreviewError>)?;
            let state = state.filter(|state| !state.lineage().is_empty());
            let text = if let Some(state) = state {
                fingerprint.with_key(state.lineage().as_bytes())
            } else {
                let key = stack.folder.key().map_err(machine("store the key for plans"))?;
                let mark = if layout == Layout::Checkout { CHECKOUT } else { "" };
                let saved = asked.saved().map(|saved| saved.trim_start_matches(CHECKOUT));
                format!("{mark}{}", before_first_apply(&fingerprint, &key, saved))
            };
            lines.push(preview::fingerprint(&text));
            let credentials = fingerprint.credentials().iter();
            lines.extend(credentials.map(|name| preview::credential(&settings::pointer(name))));
            lines.extend(fingerprint.uncompared().iter().map(|argument| warning(argument)));
            preview.fingerprint = Some(fingerprint);
        }

        self.0.lock().insert(plan_id(request).to_owned(), preview);
        Ok(lines)
    }

    /// Gives a state the layout and the revisions that its preview has used.
    pub(crate) fn restore(&self, request: &StackRequest, state: &mut StackState) {
        if let Some(preview) = self.0.lock().get(plan_id(request)) {
            state.module.pins = preview.pins.clone();
            state.layout = preview.layout;
        }
    }

    /// A host that has not asked for a preview gets only changes that keep all data.
    pub(crate) fn require(
        &self,
        request: &StackRequest,
        stack: &Stack,
        plan: &Plan,
    ) -> Result<(), ApplyError> {
        let preview = self.0.lock().get(plan_id(request)).cloned();
        let is_protected = request.envelope.as_ref().is_some_and(|envelope| envelope.protected);
        let mut way_out = "";
        let reason = match preview {
            // The digest would also differ by the time of the plan.
            Some(Preview { fingerprint: Some(previewed), .. }) => {
                let present = stack.workspace.fingerprint(plan).map_err(unchanged::<ApplyError>)?;
                let previewed = previewed.with_key(b"");
                let parts = Fingerprint::changed_parts(&previewed, &present.with_key(b""));
                if parts.is_empty() {
                    return Ok(());
                }
                &format!("the saved plan is stale: its inputs have changed ({})", parts.join(", "))
            }
            Some(preview) if preview.digest != plan.digest() => {
                way_out = "; a value that differs in every plan must be in `sensitive(…)`";
                "the changes differ from their preview"
            }
            None if plan.effect() == Effect::DeletesData => {
                "changes that delete data need a preview"
            }
            None if is_protected && !plan.vanished().is_empty() => {
                "resources of the protected stack are missing, and the changes had no preview"
            }
            _ => return Ok(()),
        };
        let message = format!("{reason}, so review them again: {}{way_out}", plan.summary());
        Err(Conflict::new(Outcome::NothingChanged, message).into())
    }
}

/// The layout for a preview. If an earlier release has saved the plan for a new stack, the reviewer
/// has seen the values of its layout.
pub(crate) fn layout(state: &StackState, asked: Option<&FingerprintRequest>) -> Layout {
    match asked.and_then(FingerprintRequest::saved) {
        Some(saved) if state.tofu.is_none() && !saved.starts_with(CHECKOUT) => Layout::Legacy,
        _ => state.layout,
    }
}

/// Adds the part `secrets`, which begins with a mark of this machine. The saved one is repeated if
/// it is from another machine, or if it would differ only because another part does.
fn before_first_apply(fingerprint: &Fingerprint, key: &str, saved: Option<&str>) -> String {
    const SECRETS: &str = ".secrets=";
    let public = fingerprint.without_secrets();
    // The rest of the UUID has 90 random bits.
    let machine = key.get(..8).unwrap_or_default();
    if let Some((saved_public, secrets)) = saved.and_then(|saved| saved.split_once(SECRETS))
        && (saved_public != public || !secrets.starts_with(machine))
    {
        return format!("{public}{SECRETS}{secrets}");
    }

    let keyed = fingerprint.with_key(key.as_bytes());
    let values = keyed.rsplit('=').next().unwrap_or_default();
    format!("{public}{SECRETS}{machine}{values}")
}

fn warning(argument: &str) -> LogLine {
    let text = format!(
        "a saved plan cannot compare `{argument}`, since it is computed from the time or the \
         folder of the plan; another value than the reviewed one may be applied"
    );
    log(Level::Warn, "tofu", &text)
}

fn plan_id(request: &StackRequest) -> &str {
    request.plan.as_ref().map_or("", |plan| &plan.plan_id)
}
