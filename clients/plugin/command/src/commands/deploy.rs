//! `deploy`: one phase of a deployment, which the provider defines and runs.

use std::fs::File;
use std::io;
use std::path::Path;

use counterpart_clients::console::{Failure, Risk, RiskFlags};
use counterpart_files::read_at_most;
use counterpart_plugin_launcher::transcode;
use plugin_deploy::method::DEPLOY_APP_PHASE;
use plugin_deploy::types::{DeployAppPhaseRequest, deploy_app_phase_event};

use super::consent::{self, Subject};
use crate::arguments::Deploy;
use crate::event::Event;
use crate::host::Project;
use crate::report::Report;
use crate::session::Session;

/// Largest inputs, in MiB. They share a message with the state of the stack.
const MAX_INPUTS_MIB: u64 = 16;

pub(super) async fn deploy(project: &Project, arguments: &Deploy) -> Result<(), Failure> {
    let inputs = arguments.inputs.as_deref().map(read_inputs).transpose()?.unwrap_or_default();
    let (mut stack, record) = project.lock_existing(&arguments.stack.environment).await?;
    // The user has named the phase, so only protection needs more agreement.
    let flags =
        RiskFlags { allow_unknown_effect: arguments.allow_unknown_effect, ..RiskFlags::default() };
    consent::judge(
        project,
        Subject { name: &stack.name, record: Some(&record) },
        flags,
        Risk::Unknown,
    )?;
    let summary = format!("ran the `{}` phase on `{}`", arguments.phase, stack.name);
    let work = async |session: &Session<'_>| {
        let record = project.renew(session, &record).await?;
        let mut client = session.provider.deploy_client();
        if let Some(timeout) = arguments.limit.timeout {
            client = client.with_timeout(timeout);
        }
        let mut change = stack.begin(session, &DEPLOY_APP_PHASE, Some(record.clone())).await?;
        change.summary.clone_from(&arguments.phase);
        let request = DeployAppPhaseRequest {
            context: Some(transcode(&change.context())),
            envelope: record.plan.envelope.as_ref().map(transcode),
            plan: Some(transcode(&record.plan)),
            phase: arguments.phase.clone(),
            inputs,
        };
        let result = change.call(0, client.deploy_app_phase(request), |_| None).await;
        change.end(result, |record, _| Some(record)).await?;
        session.reporter.done(&Report::new(summary.as_str()))
    };
    project.with_provider_of(&record.plan, &DEPLOY_APP_PHASE, work).await
}

fn read_inputs(path: &Path) -> Result<Vec<u8>, Failure> {
    let read = if path == Path::new("-") {
        read_at_most(io::stdin(), MAX_INPUTS_MIB)
    } else {
        File::open(path).and_then(|file| read_at_most(file, MAX_INPUTS_MIB))
    };
    read.map_err(|error| {
        Failure::usage(format!("failed to read the inputs file `{}`: {error}", path.display()))
    })
}

impl From<deploy_app_phase_event::Event> for Event {
    fn from(event: deploy_app_phase_event::Event) -> Self {
        match event {
            deploy_app_phase_event::Event::Started(started) => Self::Started(transcode(&started)),
            deploy_app_phase_event::Event::Progress(progress) => {
                Self::Progress(transcode(&progress))
            }
            deploy_app_phase_event::Event::Log(line) => Self::Log(transcode(&line)),
            deploy_app_phase_event::Event::Done(_) => Self::Done,
        }
    }
}
