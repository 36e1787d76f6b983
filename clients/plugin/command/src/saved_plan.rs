//! A plan in a file, for review.
//!
//! The file has nothing that could be sent. `apply` plans again, and goes on only if the state, the
//! settings, the provider, the changes, their effects and the provider's fingerprint of them are
//! all the same. So the file needs no secrets, and an edit cannot change what is applied.

use std::io;
use std::path::Path;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use counterpart_clients::console::{Agreement, Failure, Risk};
use counterpart_clients::journal::Location;
use counterpart_clients::plan_file::{self, PlanFile};
use plugin::types::progress::Action;
use plugin::types::{ChangeCounts, ChangeReport, ResourceChange};
use prost::Message;
use serde::{Deserialize, Serialize};
use serde_json::{Value as Json, json};
use sha2::{Digest, Sha256};

use crate::config::Block;
use crate::event::action;
use crate::host::Project;
use crate::secrets::Secrets;
use crate::session::Session;
use crate::store::record::{Facts, Record};

const FORMAT: &str = "counterpart-plugins plan 1";

/// What an `apply` would do now.
pub(crate) struct Proposal<'p> {
    pub(crate) stack: &'p str,
    pub(crate) record: Option<&'p Record>,
    /// Nothing if the provider has no preview.
    pub(crate) changes: Option<&'p ChangeReport>,
    /// Nothing if the provider has none.
    pub(crate) fingerprint: Option<&'p str>,
    /// The JSON pointers of the settings in which each job can have its own `!env` and `!file`.
    pub(crate) credentials: &'p [String],
    pub(crate) risks: &'p [Risk],
    /// What stacks that are no longer in the configuration demand.
    pub(crate) for_names: Agreement,
    pub(crate) upgrades_modules: bool,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct SavedPlan {
    format: String,
    stack: String,
    provider: String,
    basis: Basis,
    preview: Json,
    effects: Vec<String>,
    /// Whether it was made with `--upgrade-modules`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) upgrades_modules: bool,
}

/// Digests of what a proposal was computed from.
#[derive(Serialize, Deserialize)]
struct Basis {
    location: String,
    state: String,
    settings: String,
    /// Covers what only the provider sees, such as the files of a module. Plans of earlier releases
    /// lack it.
    #[serde(skip_serializing_if = "Option::is_none")]
    fingerprint: Option<String>,
}

impl PlanFile for SavedPlan {
    fn has_known_format(&self) -> bool {
        self.format == FORMAT
    }
}

impl SavedPlan {
    pub(crate) fn new(
        project: &Project,
        session: &Session<'_>,
        proposal: &Proposal<'_>,
    ) -> Result<Self, Failure> {
        let description = session.provider.description();
        Ok(Self {
            format: FORMAT.to_owned(),
            stack: proposal.stack.to_owned(),
            provider: format!("{} {}", description.provider_id, description.provider_version),
            basis: Basis::new(project, proposal)?,
            preview: proposal
                .changes
                .map_or(Json::Null, |changes| preview(changes, &session.reporter.secrets())),
            effects: effects(proposal),
            upgrades_modules: proposal.upgrades_modules,
        })
    }

    pub(crate) fn read(path: &Path) -> Result<Self, Failure> {
        plan_file::read(path).map_err(Failure::usage)
    }

    /// Writes a file that only its owner can read. It replaces an earlier plan, but nothing else.
    pub(crate) fn save(&self, path: &Path) -> Result<(), Failure> {
        plan_file::write(self, path).map_err(Failure::usage)
    }

    pub(crate) fn fingerprint(&self) -> Option<&str> {
        self.basis.fingerprint.as_deref()
    }

    /// Checks that a new proposal is this plan.
    pub(crate) fn check(
        &self,
        project: &Project,
        session: &Session<'_>,
        proposal: &Proposal<'_>,
    ) -> Result<(), Failure> {
        let present = Self::new(project, session, proposal)?;
        let changed = self.fingerprint().filter(|saved| Some(*saved) != present.fingerprint());
        let difference =
            changed.map(|saved| plan_file::fingerprint_difference(saved, present.fingerprint()));
        // The digest of an earlier release includes the credentials.
        let has_same_settings = self.basis.settings == present.basis.settings
            || self.basis.settings
                == Basis::new(project, &Proposal { credentials: &[], ..*proposal })?.settings;
        let causes = [
            (self.stack != present.stack, "it was made for another stack"),
            (self.basis.location != present.basis.location, "it was made for another state"),
            (self.basis.state != present.basis.state, "the state has changed"),
            (!has_same_settings, "the configuration or an `!env` or `!file` value has changed"),
            (
                self.provider != present.provider,
                "it was made with a different version of the provider",
            ),
            (difference.is_some(), difference.as_deref().unwrap_or_default()),
            (
                self.preview != present.preview,
                "the provider now plans different changes, or the file was edited",
            ),
            (
                self.effects != present.effects,
                "the changes now have different effects, or the file was edited",
            ),
        ];
        let Some((_, cause)) = causes.into_iter().find(|(differs, _)| *differs) else {
            return Ok(());
        };
        Err(Failure::usage(format!(
            "the saved plan is stale: {cause}; nothing was changed, so plan again"
        )))
    }
}

impl Basis {
    fn new(project: &Project, proposal: &Proposal<'_>) -> Result<Self, Failure> {
        let environment = project.environment(proposal.stack)?;
        let record = proposal.record.map(|record| {
            // Earlier releases don't know this fact, and a plan must hold for them too.
            let facts = Facts { unrecorded: None, ..record.facts.clone() };
            [record.plan.encode_to_vec(), facts.encode_to_vec()]
        });
        let record = record.unwrap_or_default().concat();
        let settings = json!([
            environment.target.provider,
            without_credentials(&environment.target, proposal.credentials),
            environment.runtime,
            environment.ends_protection,
            environment.owner,
            environment.change_reference,
            environment.envelope.encode_to_vec(),
            project.configuration.application.encode_to_vec(),
        ]);
        Ok(Self {
            location: digest(identity(&project.location()?)?.as_bytes()),
            state: digest(&record),
            // With the record, which the file does not have, so that a weak password cannot be
            // guessed from the digest.
            settings: digest(&[settings.to_string().into_bytes(), record].concat()),
            fingerprint: proposal.fingerprint.map(str::to_owned),
        })
    }
}

/// A value that is written in the file stays, so that any edit of the block makes a plan stale.
fn without_credentials(block: &Block, credentials: &[String]) -> Json {
    let mut settings = block.to_json();
    for path in block.reference_paths() {
        let is_inside = |outer: &String| format!("{path}/").starts_with(&format!("{outer}/"));
        if credentials.iter().any(is_inside)
            && let Some(value) = settings.pointer_mut(&path)
        {
            *value = Json::Null;
        }
    }
    settings
}

/// The same for everyone who uses a state: the members of a team have their own logins.
fn identity(location: &Location) -> io::Result<String> {
    if let Location::File(path) = location {
        return Ok(std::path::absolute(path)?.display().to_string());
    }
    let url = location.to_string();
    Ok(url
        .split_once('@')
        .map_or(url.as_str(), |(_, place)| place)
        .trim_start_matches("postgres://")
        .to_owned())
}

/// The changes in a fixed order, since a provider may find them concurrently.
fn preview(report: &ChangeReport, secrets: &Secrets) -> Json {
    let describe = |change: &ResourceChange| {
        let mut paths: Vec<String> =
            change.changed_paths.iter().map(|path| secrets.for_saved_plan(path)).collect();
        paths.sort();
        let resource = secrets.for_saved_plan(&change.resource);
        json!({"action": action(change.action()), "type": change.r#type, "resource": resource, "properties": paths})
    };
    let differing = report.changes.iter().filter(|change| change.action() != Action::Same);
    let mut changes: Vec<Json> = differing.map(describe).collect();
    changes.sort_by_cached_key(ToString::to_string);
    let counts = report.counts.map(|ChangeCounts { create, update, delete, replace, same }| {
        json!({"create": create, "update": update, "delete": delete, "replace": replace, "same": same})
    });
    json!({"counts": counts, "changes": changes, "truncated": report.truncated})
}

fn effects(proposal: &Proposal<'_>) -> Vec<String> {
    let of_risks = proposal.risks.iter().map(|risk| match risk {
        Risk::Unknown | Risk::Suspected => "may-delete-data",
        Risk::Loss => "deletes-data",
        Risk::Missing => "creates-missing-resources",
    });
    let of_names = match proposal.for_names {
        Agreement::Needless => None,
        Agreement::OnTerminal => Some("leaves-another-stack"),
        Agreement::Required => Some("takes-domain-of-another-stack"),
    };
    of_risks.chain(of_names).map(str::to_owned).collect()
}

fn digest(bytes: &[u8]) -> String {
    STANDARD.encode(Sha256::digest(bytes))
}
