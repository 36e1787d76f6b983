//! Implements the `Provider` trait, with one method per operation that a host can call.

mod cloud;

use counterpart_plugin_sdk::event::{Steps, now};
use counterpart_plugin_sdk::events::*;
use counterpart_plugin_sdk::operations::*;
use counterpart_plugin_sdk::problem::{Invalid, Upstream};
use counterpart_plugin_sdk::types::progress::Action;
use counterpart_plugin_sdk::types::*;
use counterpart_plugin_sdk::{Call, Outcome, Profile, Provider, Receiver, State, method, output, settings, version};
use serde::{Deserialize, Serialize};

pub use cloud::Cloud;

const PROFILE: Profile = Profile {
    id: "my-project",
    version: env!("CARGO_PKG_VERSION"),
    runtimes: &[("static", Tier::Certified)],
    settings_schema: r#"{
        "type": "object",
        "properties": { "text": { "type": "string" } },
        "required": ["text"],
        "additionalProperties": false
    }"#,
    outputs: &[output::Declaration { key: "path", secret: false, description: "Location of the page" }],
    capabilities: &[],
    unsupported: &[&method::LOGS, &method::EXEC, &method::BACKUP, &method::RESTORE, &method::REFRESH_CREDENTIALS],
};

/// The `target.my-project` section of the user's configuration.
///
/// Use `counterpart_plugin_sdk::Secret` for passwords.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Settings {
    text: String,
}

/// A stack's state, which the host stores and sends back with each request.
#[derive(Serialize, Deserialize)]
struct Page {
    stack: String,
    text: String,
}

impl State for Page {}

impl Provider for Cloud {
    type Implements = version::V1_0_0;

    async fn describe(&self, _: Call, request: DescribeRequest) -> Result<DescribeResponse, DescribeError> {
        Ok(PROFILE.describe::<Page>(&request)?)
    }

    async fn validate_config(
        &self,
        _: Call,
        request: ValidateConfigRequest,
    ) -> Result<ValidateConfigResponse, ValidateConfigError> {
        let problem = settings::read::<Settings>(request.target.as_ref()).err();
        Ok(ValidateConfigResponse { problems: problem.into_iter().collect() })
    }

    async fn plan(&self, _: Call, request: PlanRequest) -> Result<PlanResponse, PlanError> {
        let Settings { text } =
            settings::read(request.target.as_ref()).map_err(|problem| settings::invalid(vec![problem]))?;
        let page = Page { stack: request.envelope.clone().unwrap_or_default().stack, text };
        let cost = CostInput { sku: "page".into(), unit: "month".into(), quantity: 1.0, ..Default::default() };
        Ok(PlanResponse { plan: Some(PROFILE.plan(request, &page)?), cost_inputs: vec![cost], warnings: Vec::new() })
    }

    async fn preview(
        &self,
        _: Call,
        request: StackRequest,
        events: PreviewEventSender,
    ) -> Result<ChangeReport, PreviewError> {
        let page: Page = PROFILE.open(request.envelope.as_ref(), request.plan.as_ref())?;
        events.started(PROFILE.started(request.context.as_ref())).await?;
        let (action, counts) = compare(self, &page)?;
        let change = ResourceChange { resource: "page".into(), action: action.into(), ..Default::default() };
        Ok(ChangeReport { counts: Some(counts), changes: vec![change], truncated: false })
    }

    async fn apply(&self, _: Call, request: StackRequest, events: ApplyEventSender) -> Result<StackResult, ApplyError> {
        let page: Page = PROFILE.open(request.envelope.as_ref(), request.plan.as_ref())?;
        let (action, counts) = compare(self, &page)?;
        let mut steps = Steps::start(events, PROFILE.started(request.context.as_ref()), 1).await?;
        steps.next(action, "page", &format!("{} bytes", page.text.len())).await?;
        self.write(&page.stack, &page.text).map_err(upstream(Outcome::Unknown))?;
        Ok(StackResult { counts: Some(counts), state: Some(page.store()?), warnings: Vec::new() })
    }

    async fn destroy(
        &self,
        _: Call,
        request: StackRequest,
        events: DestroyEventSender,
    ) -> Result<StackResult, DestroyError> {
        let page: Page = PROFILE.open(request.envelope.as_ref(), request.plan.as_ref())?;
        events.started(PROFILE.started(request.context.as_ref())).await?;
        let existed = self.delete(&page.stack).map_err(upstream(Outcome::Unknown))?;
        let counts = ChangeCounts { delete: existed.into(), ..Default::default() };
        Ok(StackResult { counts: Some(counts), state: Some(page.store()?), warnings: Vec::new() })
    }

    async fn refresh(
        &self,
        _: Call,
        request: StackRequest,
        events: RefreshEventSender,
    ) -> Result<StackResult, RefreshError> {
        let mut page: Page = PROFILE.open(request.envelope.as_ref(), request.plan.as_ref())?;
        events.started(PROFILE.started(request.context.as_ref())).await?;
        let mut counts = ChangeCounts::default();
        match self.read(&page.stack).map_err(upstream(Outcome::NothingChanged))? {
            None => counts.delete = 1,
            Some(text) if text == page.text => counts.same = 1,
            Some(text) => (page.text, counts.update) = (text, 1),
        }
        Ok(StackResult { counts: Some(counts), state: Some(page.store()?), warnings: Vec::new() })
    }

    async fn outputs(&self, _: Call, request: OutputsRequest) -> Result<OutputsResponse, OutputsError> {
        let page: Page = PROFILE.open(request.envelope.as_ref(), request.plan.as_ref())?;
        let path = self.path(&page.stack).map_err(upstream(Outcome::NothingChanged))?;
        Ok(output::select(&request, [("path", output::plain(path.to_string_lossy()))])?)
    }

    async fn redacted_outputs(
        &self,
        call: Call,
        request: OutputsRequest,
    ) -> Result<RedactedOutputsResponse, RedactedOutputsError> {
        Ok(output::redacted(self.outputs(call, request).await?))
    }

    async fn status(&self, _: Call, request: StatusRequest) -> Result<StatusResponse, StatusError> {
        let page: Page = PROFILE.open(request.envelope.as_ref(), request.plan.as_ref())?;
        let text = self.read(&page.stack).map_err(upstream(Outcome::NothingChanged))?;
        let health = if text.is_some() { Health::Healthy } else { Health::Unavailable };
        Ok(StatusResponse { overall: health.into(), observed_at: now(), ..Default::default() })
    }

    /// Deletes a stack without its saved state. Here, `request.marker` is the stack name.
    async fn teardown(
        &self,
        _: Call,
        request: TeardownRequest,
        events: TeardownEventSender,
    ) -> Result<TeardownResult, TeardownError> {
        events.started(PROFILE.started(request.context.as_ref())).await?;
        let found = self.read(&request.marker).map_err(upstream(Outcome::NothingChanged))?;
        if !request.dry_run {
            self.delete(&request.marker).map_err(upstream(Outcome::Unknown))?;
        }
        let page = found.map(|_| OwnedResource { id: request.marker, r#type: "page".into(), ..Default::default() });
        Ok(TeardownResult { deleted: page.into_iter().collect(), left: Vec::new() })
    }

    async fn logs(&self, call: Call, _: LogsRequest, _: LogsEventSender) -> Result<LogsDone, LogsError> {
        Err(unsupported(&call).into())
    }

    async fn exec(&self, call: Call, _: Receiver<ExecInput>, _: ExecEventSender) -> Result<ExecDone, ExecError> {
        Err(unsupported(&call).into())
    }

    async fn backup(&self, call: Call, _: BackupRequest, _: BackupEventSender) -> Result<BackupResult, BackupError> {
        Err(unsupported(&call).into())
    }

    async fn restore(
        &self,
        call: Call,
        _: RestoreRequest,
        _: RestoreEventSender,
    ) -> Result<RestoreResult, RestoreError> {
        Err(unsupported(&call).into())
    }

    async fn refresh_credentials(
        &self,
        call: Call,
        _: RefreshCredentialsRequest,
    ) -> Result<RefreshCredentialsResponse, RefreshCredentialsError> {
        Err(unsupported(&call).into())
    }
}

/// Compares the desired page with the deployed one to work out what `apply` will change.
fn compare(cloud: &Cloud, page: &Page) -> Result<(Action, ChangeCounts), Upstream> {
    Ok(match cloud.read(&page.stack).map_err(upstream(Outcome::NothingChanged))? {
        None => (Action::Create, ChangeCounts { create: 1, ..Default::default() }),
        Some(text) if text == page.text => (Action::Same, ChangeCounts { same: 1, ..Default::default() }),
        Some(_) => (Action::Update, ChangeCounts { update: 1, ..Default::default() }),
    })
}

/// Maps a cloud error to `Upstream`. `outcome` tells the user whether the stack may have changed.
fn upstream(outcome: Outcome) -> impl Fn(std::io::Error) -> Upstream {
    move |error| Upstream::new(outcome, error.to_string())
}

fn unsupported(call: &Call) -> Invalid {
    Invalid::new(Outcome::NothingChanged, format!("`{}` is not supported", call.method().operation))
}
