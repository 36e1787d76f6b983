//! Types of resources that are OpenTofu modules. Settings are the variables of the module, and
//! outputs are its outputs.
//!
//! The API has no id that leads from a plan to its apply. So a plan records which of its steps put
//! data at risk, and an apply plans again, compares the risks with that record, and has OpenTofu
//! apply exactly this second plan. The apply of a saved plan also compares its [`fingerprint`].

mod declaration;
mod fingerprint;
mod instance;
mod record;
mod review;

use std::collections::BTreeSet;
use std::time::Duration;

use counterpart_provisioner_starter::api::types::Action;
use counterpart_provisioner_starter::{DynamicResource, Failure, Inspected, Kind, Planned, Target};
use counterpart_tofu::{Error, Event, Outputs, Tofu, Variables, Workspace};
use serde_json::{Map, Value};

pub(crate) use self::declaration::Declaration;
use self::instance::Instance;
pub(crate) use self::instance::Instances;
use self::record::Record;
use self::review::Review;
use crate::secrets::Secrets;

#[derive(Debug)]
pub(crate) struct Module {
    pub(crate) declaration: Declaration,
    pub(crate) tofu: Tofu,
    pub(crate) instances: Instances,
    pub(crate) secrets: Secrets,
}

impl DynamicResource for Module {
    fn kind(&self) -> Kind {
        self.declaration.kind
    }

    fn name(&self) -> &str {
        &self.declaration.name
    }

    async fn plan(
        &self,
        target: &Target,
        action: Action,
        settings: Variables,
    ) -> Result<Planned, Failure> {
        let variables = self.declaration.complete(target, settings)?;
        let instance = self.instances.find_for(target, action).await?;
        let mut workspace = self.open_for_plan(&instance, target).await?;
        let plan = workspace.plan(&variables).await?;
        let fingerprint = workspace.fingerprint(&plan)?;
        target.report_fingerprint(&fingerprint.with_key(self.instances.key()));

        let review = Review::new(&plan, action);
        if instance.state.is_some() {
            let mut record = Record::read(&instance).await?;
            record.show(&variables, review.risks());
            record.write(&instance).await?;
        }
        Ok(review.planned(fingerprint.uncompared()))
    }

    async fn plan_unresolved(&self, target: &Target, known: Variables) -> Result<(), Failure> {
        let known = self.declaration.complete(target, known)?;
        let instance = self.instances.find(target).await?;
        let mut workspace = self.open_for_plan(&instance, target).await?;
        target.report_fingerprint(&self.module_fingerprint(&mut workspace, target, &known).await?);
        Ok(())
    }

    async fn sensitive_settings(&self) -> Result<Vec<String>, Failure> {
        self.instances.check_folder().await?;
        let mut workspace =
            self.tofu.open(&self.declaration.folder, &self.instances.scratch()).await?;
        let declared = workspace.variables().await?.into_iter();
        let sensitive = declared
            .filter(|variable| variable.sensitive && !self.declaration.fixes(&variable.name));
        Ok(sensitive.map(|variable| variable.name).collect())
    }

    async fn plan_removal(&self, target: &Target) -> Result<Option<String>, Failure> {
        let instance = self.instances.find(target).await?;
        if instance.is_empty() {
            return Ok(None);
        }
        let mut workspace = self.open(&instance, target).await?;
        let variables = self.last_variables(&mut workspace, target).await?;
        let plan = workspace.plan_destroy(&variables).await?;
        target.report_fingerprint(&self.plan_fingerprint(&workspace, &plan)?);
        Ok(Some(format!("{}; all their data is deleted", plan.summary())))
    }

    async fn apply(
        &self,
        target: &Target,
        action: Action,
        settings: Variables,
    ) -> Result<Map<String, Value>, Failure> {
        let variables = self.declaration.complete(target, settings)?;
        let instance = self.instances.find_for(target, action).await?;
        let mut workspace = self.open(&instance, target).await?;
        let plan = workspace.plan(&variables).await?;
        self.require_saved(&mut workspace, target, &plan, &variables).await?;
        let mut record = Record::read(&instance).await?;
        let admitted = record.admit(&variables, &Review::new(&plan, action).risks());
        record.write(&instance).await?;
        admitted?;
        let applied = workspace.apply(&plan).await;
        // A failed apply may have created resources too.
        instance.register().await?;
        let outputs = self.publish(target, applied?, &mut record).await;
        record.forget_plans();
        record.write(&instance).await?;
        outputs
    }

    async fn remove(&self, target: &Target) -> Result<(), Failure> {
        let instance = self.instances.find(target).await?;
        if !instance.has_folder().await? {
            return Ok(());
        }
        // This waits for the OpenTofu of a killed provisioner, which may only now write the first
        // state.
        let mut workspace = self.open(&instance, target).await?;
        let variables = self.last_variables(&mut workspace, target).await?;
        if target.saved_fingerprint().is_some() && !instance.is_empty() {
            let plan = workspace.plan_destroy(&variables).await?;
            self.require_saved(&mut workspace, target, &plan, &variables).await?;
            workspace.apply(&plan).await?;
        }
        // Even without a state: it fails if a killed OpenTofu has left resources that it did not
        // record.
        workspace.destroy(&variables).await?;
        for name in Record::read(&instance).await?.secrets {
            self.secrets.remove(&name).await?;
        }
        instance.delete().await
    }

    async fn inspect(&self, target: &Target) -> Result<Option<Inspected>, Failure> {
        let instance = self.instances.find(target).await?;
        if instance.is_empty() {
            return Ok(None);
        }
        let mut workspace = self.open(&instance, target).await?;
        let mut variables = self.last_variables(&mut workspace, target).await?;
        // Unlike a mere refresh, a plan tells the drift that matters from attributes that the
        // module leaves open.
        let plan = workspace.plan(&variables).await?;
        if plan.changes().is_empty() {
            let declared = workspace.variables().await?;
            let is_public = |name: &str| {
                declared.iter().any(|variable| variable.name == name && !variable.sensitive)
            };
            variables.retain(|name, _| is_public(name) && !self.declaration.fixes(name));
            return Ok(Some(Inspected::new(variables, Vec::new())));
        }
        // No variable can be read from a resource, so it is unknown which of them still hold.
        Ok((!plan.resources().is_empty())
            .then(|| Inspected::new(Map::new(), review::damage(&plan))))
    }

    async fn check_ready(&self) -> Result<(), Failure> {
        self.instances.check_folder().await
    }
}

impl Module {
    /// Compares the operator's values with the module's variables, which needs no network.
    ///
    /// Any other failure is left to the plans, so that one broken or busy module does not stop the
    /// other types.
    pub(crate) async fn check_declaration(&self) -> Result<(), String> {
        let Declaration { name, folder, .. } = &self.declaration;
        let tofu = self.tofu.clone().wait_for_lock(Duration::ZERO);
        let Ok(mut workspace) = tofu.open(folder, &self.instances.scratch()).await else {
            return Ok(());
        };
        let fixed = self.declaration.fixed("name");
        let Err(Error::Settings(mut problems)) = workspace.check(&fixed).await else {
            return Ok(());
        };
        problems.retain(|problem| fixed.contains_key(&problem.variable));
        if problems.is_empty() {
            Ok(())
        } else {
            Err(format!("--module `{name}`: {}", Error::Settings(problems)))
        }
    }

    /// A resource whose first apply was refused has a folder without a state. Its downloads can be
    /// newer than those for other new resources, and only a plan with them can be applied there.
    async fn open_for_plan(
        &self,
        instance: &Instance,
        target: &Target,
    ) -> Result<Workspace, Failure> {
        if instance.has_folder().await? {
            return self.open(instance, target).await;
        }
        Ok(self.tofu.open(&self.declaration.folder, &self.instances.scratch()).await?)
    }

    /// Locks the resource until the workspace is dropped, and reports the progress of OpenTofu.
    async fn open(&self, instance: &Instance, target: &Target) -> Result<Workspace, Failure> {
        let mut workspace = self.tofu.open(&self.declaration.folder, &instance.workspace()).await?;
        let mut events = workspace.events();
        let target = target.clone();
        tokio::spawn(async move {
            while let Some(event) = events.recv().await {
                if let Event::Started { address, action } = event {
                    target.report_progress(&format!("{action} {address}"));
                }
            }
        });
        Ok(workspace)
    }

    /// Removals have no settings, and inspections lack those with references. The module and the
    /// operator's values, such as a password, may have changed since the last apply.
    async fn last_variables(
        &self,
        workspace: &mut Workspace,
        target: &Target,
    ) -> Result<Variables, Failure> {
        let declared = workspace.variables().await?;
        let mut settings = workspace.applied_variables()?.unwrap_or_default();
        settings.retain(|name, _| {
            declared.iter().any(|variable| variable.name == *name) && !self.declaration.fixes(name)
        });
        self.declaration.complete(target, settings)
    }

    /// Replaces each sensitive output with the address of a file, and deletes the files of outputs
    /// that are gone.
    async fn publish(
        &self,
        target: &Target,
        outputs: Outputs,
        record: &mut Record,
    ) -> Result<Map<String, Value>, Failure> {
        let mut published = Map::new();
        let mut stored = BTreeSet::new();
        for (name, output) in outputs {
            if !output.sensitive {
                published.insert(name, output.value);
                continue;
            }
            let secret = self.secret_name(target, &name);
            record.secrets.insert(secret.clone());
            let written = self.secrets.write(&secret, &output.text()).await;
            written.map_err(|error| {
                Failure::new(format!("the output `{name}` cannot be stored: {error}"))
            })?;
            published.insert(name, self.secrets.url(&secret).as_str().into());
            stored.insert(secret);
        }
        for secret in record.secrets.difference(&stored) {
            self.secrets.remove(secret).await?;
        }
        record.secrets = stored;
        Ok(published)
    }

    /// No part contains a dot, so the names of different outputs differ. A URL has only ASCII,
    /// unlike the name of an output.
    fn secret_name(&self, target: &Target, output: &str) -> String {
        let spell =
            |c: char| if is_plain(c) { c.to_string() } else { format!(".{:x}.", u32::from(c)) };
        let output: String = output.chars().map(spell).collect();
        format!("{}.{}.{output}.output", self.declaration.name, target.safe_name())
    }
}

/// Whether a character can be in the name of a file and in a URL.
fn is_plain(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '-' | '_')
}
