//! Types of resources that are OpenTofu modules. Settings are the variables of the module, and
//! outputs are its outputs.
//!
//! The API has no id that leads from a plan to its apply. So a plan records which of its steps put
//! data at risk, and an apply plans again, compares the risks with that record, and has OpenTofu
//! apply exactly this second plan. The apply of a saved plan also compares its [`fingerprint`].
//!
//! Creations and updates use the module as it is now, with the [`pins`] of the type. Inspections
//! and removals use it as it was [`applied`].

mod applied;
mod declaration;
mod details;
mod fingerprint;
mod import_lock;
mod imports;
mod instance;
mod maintenance;
mod pins;
mod record;
mod recovery;
mod review;

use std::collections::BTreeSet;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::time::Duration;

use counterpart_provisioner_starter::api::types::Action;
use counterpart_provisioner_starter::{
    Details, DynamicResource, Failure, Inspected, Kind, Planned, Target,
};
use counterpart_tofu::{Error, Event, Outputs, Pins, Tofu, Variable, Variables, Workspace};
use serde_json::{Map, Value};

use self::applied::{Purpose, Replanned};
pub(crate) use self::declaration::Declaration;
use self::instance::Instance;
pub(crate) use self::instance::Instances;
pub(crate) use self::maintenance::Export;
use self::record::Record;
pub(crate) use self::recovery::Resolutions;
use self::review::Review;
use crate::secrets::Secrets;

/// As long as an operation may take: the OpenTofu of a killed provisioner first completes the
/// resources that it has begun.
pub(crate) const LOCK_LIMIT: Duration = Duration::from_mins(30);

const NOT_LOADABLE: &str = "the module can't be loaded with the settings known so far, so all \
                            settings are treated as sensitive, and a saved plan will stop at this \
                            resource";

#[derive(Debug)]
pub(crate) struct Module {
    pub(crate) declaration: Declaration,
    pub(crate) tofu: Tofu,
    pub(crate) instances: Instances,
    pub(crate) secrets: Secrets,
    pub(crate) inspection_limit: Duration,
    /// The file passed to `--config`, which the recovery command needs too.
    pub(crate) settings_file: Option<PathBuf>,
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
        let instance = self.instances.find_for(target, action).await?;
        let variables = self.declaration.complete(&instance.name, settings)?;
        let (mut workspace, pins) = self.open_for_plan(&instance, target).await?;
        let plan = workspace.plan(&variables).await?;
        let secret_addresses = self.check_inputs(&mut workspace, &instance, &variables).await?;
        self.check_import_blocks(&instance, target, &plan).await?;
        self.instances.pins.follow(pins.as_ref(), &workspace.pins(&plan)?)?;
        let fingerprint = workspace.fingerprint(&plan)?;
        target.report_fingerprint(&fingerprint.with_key(self.instances.key()));

        let review = Review::new(&plan, action, &instance);
        let mut details = details::of_plan(&mut workspace, &plan, &variables).await?;
        review.name_parts(&mut details);
        details.unchanged_outputs = self.unchanged_outputs(target, &plan);
        details.secret_addresses = Some(secret_addresses);
        target.report_details(details);

        if instance.state.is_some() {
            let mut record = Record::read(&instance).await?;
            record.show(&variables, review.risks());
            record.write(&instance).await?;
        }
        Ok(review.planned(fingerprint.uncompared()))
    }

    async fn plan_unresolved(&self, target: &Target, known: Variables) -> Result<(), Failure> {
        let instance = self.instances.find(target).await?;
        let known = self.declaration.complete(&instance.name, known)?;
        let (mut workspace, _) = self.open_for_plan(&instance, target).await?;
        let is_loadable = declarations(&mut workspace, &known).await?.is_some();
        let fingerprint = self.module_fingerprint(&mut workspace, &instance, &known).await?;
        target.report_fingerprint(&fingerprint);

        let mut details = Details::default();
        if is_loadable {
            let addresses = self.check_inputs(&mut workspace, &instance, &known).await?;
            details.secret_addresses = Some(addresses);
        } else {
            details.warnings.push(NOT_LOADABLE.to_owned());
        }
        target.report_details(details);
        Ok(())
    }

    async fn sensitive_settings(&self) -> Result<Vec<String>, Failure> {
        self.instances.check_folder().await?;
        let mut workspace = self.open_scratch().await?;
        Ok(self.sensitive_names(workspace.variables().await?))
    }

    async fn sensitive_settings_with(
        &self,
        target: &Target,
        known: Variables,
    ) -> Result<Option<Vec<String>>, Failure> {
        let instance = self.instances.find(target).await?;
        let known = self.declaration.complete(&instance.name, known)?;
        let mut workspace = self.open_scratch().await?;
        let declared = declarations(&mut workspace, &known).await?;
        Ok(declared.map(|declared| {
            // A plan with unresolved settings succeeds without checking their names.
            let mut names = undeclared(known.keys().cloned(), &declared);
            names.retain(|name| !self.declaration.fixes(name));
            names.extend(self.sensitive_names(declared));
            names
        }))
    }

    async fn undeclared_settings(&self, given: Vec<String>) -> Result<Vec<String>, Failure> {
        let mut workspace = self.open_scratch().await?;
        let mut declared = workspace.variables().await?;
        declared.retain(|variable| !self.declaration.fixes(&variable.name));
        Ok(undeclared(given, &declared))
    }

    async fn plan_removal(&self, target: &Target) -> Result<Option<String>, Failure> {
        let instance = self.instances.find(target).await?;
        if instance.is_empty() {
            self.recovery_command(target).check_recorded(&instance.workspace(), LOCK_LIMIT).await?;
            return Ok(None);
        }
        let Replanned { mut workspace, plan, .. } =
            self.plan_applied(&instance, target, Purpose::Removal).await?;
        target.report_fingerprint(&self.plan_fingerprint(&workspace, &plan)?);
        let fixed = self.declaration.fixed(&instance.name);
        let mut details = details::of_plan(&mut workspace, &plan, &fixed).await?;
        details.forgotten = plan.forgotten().into_iter().map(str::to_owned).collect();
        let outcome = if details.forgotten.is_empty() {
            "all their data is deleted"
        } else {
            "only the forgotten resources keep their data"
        };
        target.report_details(details);
        Ok(Some(format!("{}; {outcome}", plan.summary())))
    }

    async fn apply(
        &self,
        target: &Target,
        action: Action,
        settings: Variables,
    ) -> Result<Map<String, Value>, Failure> {
        let instance = self.instances.find_for(target, action).await?;
        let variables = self.declaration.complete(&instance.name, settings)?;
        let (mut workspace, pins) = self.open(&instance, &instance.workspace(), target).await?;
        let plan = workspace.plan(&variables).await?;
        self.check_inputs(&mut workspace, &instance, &variables).await?;
        self.require_saved(&mut workspace, &instance, target, (&plan, &variables)).await?;
        let _imports = if plan.imports().is_empty() {
            None
        } else {
            Some(self.instances.lock_imports(|note| target.report_progress(note)).await?)
        };
        self.check_import_blocks(&instance, target, &plan).await?;

        let mut record = Record::read(&instance).await?;
        record.layout = instance.layout;
        record.owner = Some(self.describe(target));
        let admitted = record.admit(&variables, &Review::new(&plan, action, &instance).risks());
        record.write(&instance).await?;
        admitted?;

        self.instances.pins.follow(pins.as_ref(), &workspace.pins(&plan)?)?;
        workspace.keep_snapshot(&plan).await?;
        let applied = workspace.apply(&plan).await;
        // A failed apply may have created resources too.
        instance.register().await?;

        let outputs = self.publish(target, applied?, &mut record).await;
        record.forget_plans();
        record.is_imported = false;
        record.allowed_duplicates.clear();
        record.fixed_variables = self.declaration.fixed(&instance.name).keys().cloned().collect();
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
        let mut workspace = self.open_applied(&instance, target).await?;
        let needs_plan = target.saved_fingerprint().is_some() || workspace.is_edited();
        if needs_plan && !instance.is_empty() {
            drop(workspace);
            let Replanned { workspace: planned, variables, plan, .. } =
                self.plan_applied(&instance, target, Purpose::Removal).await?;
            workspace = planned;
            self.require_saved(&mut workspace, &instance, target, (&plan, &variables)).await?;
            workspace.apply(&plan).await?;
        }

        // Even without a state: it fails if a killed OpenTofu has left resources that it did not
        // record.
        let variables = self.last_variables(&mut workspace, &instance).await?;
        workspace.destroy(&variables).await?;
        self.delete_files(&instance).await
    }

    async fn inspect(&self, target: &Target) -> Result<Option<Inspected>, Failure> {
        let instance = self.instances.find(target).await?;
        if instance.is_empty() {
            return Ok(None);
        }
        self.inspect_instance(&instance, target).await
    }

    fn inspection_limit(&self) -> Duration {
        self.inspection_limit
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

    fn sensitive_names(&self, mut declared: Vec<Variable>) -> Vec<String> {
        declared.retain(|variable| variable.sensitive && !self.declaration.fixes(&variable.name));
        declared.into_iter().map(|variable| variable.name).collect()
    }

    /// Locks the scratch workspace, for work that needs the module but no resource's state.
    async fn open_scratch(&self) -> Result<Workspace, Error> {
        self.tofu.open(&self.declaration.folder, &self.instances.scratch()).await
    }

    /// A resource whose first apply was refused has a folder without a state. Its downloads can be
    /// newer than those for other new resources, and only a plan with them can be applied there.
    async fn open_for_plan(
        &self,
        instance: &Instance,
        target: &Target,
    ) -> Result<(Workspace, Option<Pins>), Failure> {
        let has_folder = instance.has_folder().await?;
        let folder = if has_folder { instance.workspace() } else { self.instances.scratch() };
        self.open(instance, &folder, target).await
    }

    /// Locks a folder until the workspace is dropped. It gets the module as it is now, and the pins
    /// of the type, which are returned too.
    async fn open(
        &self,
        instance: &Instance,
        folder: &Path,
        target: &Target,
    ) -> Result<(Workspace, Option<Pins>), Failure> {
        let tofu = self.tofu_for(instance, target);
        let mut workspace = tofu.open(&self.declaration.folder, folder).await?;
        let pins = self.instances.pins.read()?;
        if let Some(pins) = &pins {
            workspace.pin(pins.clone());
        }
        Ok((self.prepare(workspace, target), pins))
    }

    /// Like [`open`](Self::open), with the module and the pins of the resource's last apply.
    async fn open_applied(
        &self,
        instance: &Instance,
        target: &Target,
    ) -> Result<Workspace, Failure> {
        let folder = instance.workspace();
        let tofu = self.tofu_for(instance, target);
        Ok(self.prepare(tofu.open_applied(&self.declaration.folder, &folder).await?, target))
    }

    fn tofu_for(&self, instance: &Instance, target: &Target) -> Tofu {
        let tofu = self.tofu.clone().with_layout(instance.layout);
        tofu.with_recovery_command(self.recovery_command(target))
    }

    /// Reports the progress of OpenTofu, and keeps the operator's ephemeral values off the disk.
    fn prepare(&self, mut workspace: Workspace, target: &Target) -> Workspace {
        workspace.supply_again(self.declaration.fixed("").into_iter().map(|(name, _)| name));

        let mut events = workspace.events();
        let target = target.clone();
        tokio::spawn(async move {
            while let Some(event) = events.recv().await {
                if let Event::Started { address, action } = event {
                    target.report_progress(&format!("{action} {address}"));
                }
            }
        });
        workspace
    }

    /// Deletes the state of a resource and its sensitive outputs. The caller holds its workspace.
    async fn delete_files(&self, instance: &Instance) -> Result<(), Failure> {
        for name in Record::read(instance).await?.secrets {
            self.secrets.remove(&name).await?;
        }
        instance.delete().await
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
        record.sample_address = Some(self.sample_address());
        Ok(published)
    }

    /// Describes the sensitive outputs whose files are not as [`publish`](Self::publish) has left
    /// them.
    async fn damaged_secrets(
        &self,
        target: &Target,
        outputs: Outputs,
        record: &Record,
    ) -> Result<Vec<String>, Failure> {
        let has_moved =
            record.sample_address.as_ref().is_some_and(|it| *it != self.sample_address());
        let mut damage = Vec::new();
        for (name, output) in outputs.into_iter().filter(|(_, output)| output.sensitive) {
            let path = self.secrets.path(&self.secret_name(target, &name));
            let fault = match tokio::fs::read(&path).await {
                Ok(_) if has_moved => "has a new address",
                Ok(stored) if stored == output.text().as_bytes() => continue,
                Ok(_) => "has another value",
                Err(error) if error.kind() == ErrorKind::NotFound => "is missing",
                Err(error) => return Err(Failure::in_file(&path, &error)),
            };
            damage.push(format!("the file of the output `{name}` {fault}"));
        }
        Ok(damage)
    }

    fn sample_address(&self) -> String {
        self.secrets.url("_").as_str().to_owned()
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

/// Returns the module's variables, or `None` if loading it needs a value that isn't in `known`.
async fn declarations(
    workspace: &mut Workspace,
    known: &Variables,
) -> Result<Option<Vec<Variable>>, Error> {
    match workspace.variables_with(known).await {
        Err(Error::Settings(_)) => Ok(None),
        result => result.map(Some),
    }
}

fn undeclared(names: impl IntoIterator<Item = String>, declared: &[Variable]) -> Vec<String> {
    let is_undeclared = |name: &String| declared.iter().all(|variable| variable.name != *name);
    names.into_iter().filter(is_undeclared).collect()
}

/// Whether a character can be in the name of a file and in a URL.
fn is_plain(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '-' | '_')
}
