//! The operations on one instance of a module.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::{ExitStatus, Stdio};
use std::sync::{Arc, Weak};

use serde_json::Value;
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};

use crate::error::{AtPath, Error};
use crate::folder::{APPLY_LOG, CHECKPOINT, Folder, LOCK, PREVIOUS_STATE, STATE, write_json};
use crate::import;
use crate::messages::{self, Event};
use crate::pins::{INITIALIZED, Pins};
use crate::plan::{Effect, Plan};
use crate::plan_text;
use crate::process::{self, Canceller, Process};
use crate::program::Tofu;
use crate::secrets::Secrets;
use crate::snapshot::Edit;
use crate::snapshot::copy::{self, COPY};
use crate::state::{Import, Outputs, State, is_cut_off};
use crate::variables::{self, Variable, Variables};

/// The description of the present copy.
const DECLARATIONS: &str = "module.json";
/// Exists if OpenTofu can't load the current copy without variable values.
const NEEDS_VALUES: &str = "module-needs-values";
const SHOW_MODULE: &[&str] = &["show", "-json", "-no-color", "-module=."];
pub(crate) const VARIABLES: &str = "variables.tfvars.json";
const APPLIED_VARIABLES: &str = "applied.tfvars.json";
const PLAN: &str = "saved.tfplan";
pub(crate) const OUTPUT: &str = "output.log";

/// One instance of a module, locked. It runs `tofu init` when that is needed.
///
/// If the future of a call is dropped or this process is killed, OpenTofu gets one SIGINT and stops
/// in order. Dropping the Tokio runtime blocks until it has stopped.
#[derive(Debug)]
pub struct Workspace {
    pub(crate) tofu: Tofu,
    pub(crate) module: PathBuf,
    pub(crate) canceller: Canceller,
    pub(crate) folder: Folder,
    pub(crate) pinned: Pins,
    pub(crate) edit: Edit,
    /// The paths of the files of a [`Snapshot`](crate::Snapshot), if the module is one.
    pub(crate) unpacked: Vec<PathBuf>,
    /// The variables that the caller can give again.
    supplied: Vec<String>,
    /// The flags of each deletion.
    destroy_flags: Vec<&'static str>,
    secrets: Secrets,
    events: Option<UnboundedSender<Event>>,
    /// Identifies the plan in the file [`PLAN`].
    saved_plan: Weak<Variables>,
    /// The latest `tofu`. It outlasts a call if the future was dropped or recovery failed.
    running: Option<Process>,
}

impl Workspace {
    /// The events of all later calls. Those of a call are in the channel when it returns.
    pub fn events(&mut self) -> UnboundedReceiver<Event> {
        let (sender, receiver) = unbounded_channel();
        self.events = Some(sender);
        receiver
    }

    /// A handle that cancels the running call and all later ones.
    pub fn canceller(&self) -> Canceller {
        self.canceller.clone()
    }

    /// The variables of the module, sorted by name. It needs no providers.
    pub async fn variables(&mut self) -> Result<Vec<Variable>, Error> {
        if self.folder.read(DECLARATIONS)?.is_none_or(|shown| is_cut_off(&shown)) {
            let shown = self.run_tofu(SHOW_MODULE, OUTPUT).await?;
            self.folder.write(DECLARATIONS, &shown)?;
        }
        self.declared()
    }

    /// Like [`variables`](Self::variables), but also supports modules that need values while they
    /// load, such as in a provider's `for_each`. Returns [`Error::Settings`] if one is missing.
    pub async fn variables_with(&mut self, known: &Variables) -> Result<Vec<Variable>, Error> {
        // The cache is bypassed for such modules, so the result doesn't depend on earlier calls.
        let mut failure_without_values = None;
        if !self.folder.path(NEEDS_VALUES).exists() {
            match self.variables().await {
                Err(Error::Failed(text)) => failure_without_values = Some(text),
                result => return result,
            }
        }

        self.write_variables(VARIABLES, known)?;
        let values = self.path_flag("-var-file", VARIABLES);
        let text = match self.run_tofu(&[SHOW_MODULE, &[&values]].concat(), OUTPUT).await {
            Err(Error::Failed(text)) => text,
            result => {
                let shown = result?;
                self.folder.write(NEEDS_VALUES, b"")?;
                self.folder.write(DECLARATIONS, &shown)?;
                return self.declared();
            }
        };
        variables::check_supplied(&text)?;
        if failure_without_values.as_ref() == Some(&text) {
            return Err(Error::Failed(text));
        }

        // The error may quote a value, and without the declarations, any value may be sensitive.
        self.secrets.add(&known.clone().into());
        Err(Error::Failed(self.read_stderr()))
    }

    /// Finds unknown names, missing variables and wrong types. Only [`plan`](Self::plan) runs
    /// `validation` blocks.
    pub async fn check(&mut self, variables: &Variables) -> Result<(), Error> {
        let declared = self.variables_with(variables).await?;
        self.add_secrets(&declared, variables);
        variables::check(&declared, variables)
    }

    /// Checks the variables, refreshes and plans. Neither resources nor the state change.
    pub async fn plan(&mut self, variables: &Variables) -> Result<Plan, Error> {
        self.check_recorded().await?;
        self.save_plan(&[], variables).await
    }

    /// Plans the deletion of all resources.
    pub async fn plan_destroy(&mut self, variables: &Variables) -> Result<Plan, Error> {
        self.check_recorded().await?;
        self.save_plan(&self.destroy_flags.clone(), variables).await
    }

    /// Makes deletions trust the state, and read neither resources nor data sources first. That is
    /// the way on if one of them can no longer be read.
    pub fn skip_refresh(&mut self) {
        self.destroy_flags = vec!["-destroy", "-refresh=false"];
    }

    /// Names the variables that the caller can give again for a deletion. Those that are
    /// `ephemeral` are left out of the [applied variables](Self::applied_variables).
    pub fn supply_again(&mut self, names: impl IntoIterator<Item = String>) {
        self.supplied = names.into_iter().collect();
    }

    /// Finds drift and the present resources, and changes nothing. Applying the result only updates
    /// the state.
    pub async fn refresh(&mut self, variables: &Variables) -> Result<Plan, Error> {
        let mut plan = self.save_plan(&["-refresh-only"], variables).await?;
        plan.is_refresh = true;
        Ok(plan)
    }

    /// OpenTofu's own text of the latest plan, with its values except sensitive ones. It is empty
    /// if the plan changes nothing. `unmarked` has further secrets to hide.
    pub async fn describe(
        &mut self,
        plan: &Plan,
        unmarked: impl IntoIterator<Item = String>,
    ) -> Result<String, Error> {
        self.require_latest(plan)?;
        if plan.effect() == Effect::Nothing {
            return Ok(String::new());
        }

        let shown = self.show_plan(&[]).await?;
        let mut secrets = self.secrets.clone();
        for text in unmarked {
            secrets.add(&text.into());
        }
        Ok(plan_text::for_review(&String::from_utf8_lossy(&shown), &secrets))
    }

    /// Applies exactly this plan, which must be the latest of this workspace.
    ///
    /// Even after an error, [`state`](Self::state) has what was created.
    pub async fn apply(&mut self, plan: &Plan) -> Result<Outputs, Error> {
        self.require_latest(plan)?;
        self.saved_plan = Weak::new();
        self.canceller.check()?;
        let mut stored = Variables::clone(&plan.variables);
        for variable in self.declared()? {
            if variable.ephemeral && self.supplied.contains(&variable.name) {
                stored.remove(&variable.name);
            }
        }
        self.write_variables(APPLIED_VARIABLES, &stored)?;

        // A plan does not contain ephemeral variables.
        self.write_variables(VARIABLES, &plan.variables)?;
        let values = self.path_flag("-var-file", VARIABLES);
        let file = self.folder.path(PLAN).display().to_string();
        let flags = [values.as_str(), file.as_str()];
        if plan.is_refresh {
            let before = self.state()?;
            self.run_apply(&flags, &[]).await?;
            before.map_or(Ok(()), |before| self.folder.note_refresh(&before))?;
        } else {
            self.change(&flags, &plan.creations()).await?;
        }
        self.outputs()
    }

    /// Deletes all resources, except that [retained](State::retained) ones only leave the state.
    pub async fn destroy(&mut self, variables: &Variables) -> Result<(), Error> {
        self.check_recorded().await?;
        if self.state()?.is_none_or(|state| state.resources().is_empty()) {
            return Ok(());
        }
        self.prepare(variables).await?;
        let values = self.path_flag("-var-file", VARIABLES);
        let flags = [&self.destroy_flags[..], &["-auto-approve", values.as_str()]].concat();
        match self.change(&flags, &[]).await {
            Err(error) if needs_init(&error) => self.init().await?,
            result => return result,
        }
        self.change(&flags, &[]).await
    }

    /// The stored state; `None` if nothing was applied.
    pub fn state(&self) -> Result<Option<State>, Error> {
        State::read(&self.folder.root)
    }

    /// The outputs in the stored state.
    pub fn outputs(&self) -> Result<Outputs, Error> {
        Ok(self.state()?.map_or_default(|state| state.outputs().clone()))
    }

    /// Stores a state, unless the stored one is newer. Of two unrelated states, the one with
    /// resources counts as newer.
    pub fn import_state(&mut self, state: &State) -> Result<Import, Error> {
        let import = match self.state()? {
            Some(stored) => state.import_over(&stored, &self.folder.root)?,
            None => Import::Stored,
        };
        if import == Import::Stored {
            self.replace_state(state)?;
        }
        Ok(import)
    }

    /// Stores a state, even an older one. The folder keeps the one before as `previous.tfstate`.
    pub fn replace_state(&mut self, state: &State) -> Result<(), Error> {
        match &self.running {
            Some(tofu) if tofu.has_ended() => self.folder.recover()?,
            Some(_) => return Err(Error::Busy),
            None => {}
        }
        self.secrets.add_state(state);
        if self.folder.read(STATE)?.as_deref() == Some(state.as_bytes()) {
            return Ok(());
        }
        self.keep_previous_state()?;
        self.folder.write(STATE, state.as_bytes())
    }

    /// The variables of the latest apply that was started in this folder.
    pub fn applied_variables(&self) -> Result<Option<Variables>, Error> {
        let Some(bytes) = self.folder.read(APPLIED_VARIABLES)? else { return Ok(None) };
        let damaged = |_| {
            Error::State(format!("{} is damaged", self.folder.path(APPLIED_VARIABLES).display()))
        };
        serde_json::from_slice(&bytes).map(Some).map_err(damaged)
    }

    /// Replaces the sensitive variables, attributes and outputs that this workspace has seen by
    /// `(sensitive)`.
    pub fn redact(&self, text: &str) -> String {
        self.secrets.redact(text)
    }

    pub(crate) async fn open(tofu: Tofu, module: &Path, folder: &Path) -> Result<Self, Error> {
        let module = Self::find_module(module, folder)?;
        let folder = Folder::lock(folder, tofu.lock_wait).await?;
        Self::open_locked(tofu, module, folder).await
    }

    /// The canonical path of the user's module.
    pub(crate) fn find_module(module: &Path, folder: &Path) -> Result<PathBuf, Error> {
        let missing = |error| {
            Error::Module(format!("the module {} cannot be read: {error}", module.display()))
        };
        let module = module.canonicalize().map_err(missing)?;
        if folder.canonicalize().is_ok_and(|folder| module.starts_with(folder)) {
            return Err(Error::Module(format!(
                "the module {} is in the folder of its instance",
                module.display()
            )));
        }
        Ok(module)
    }

    pub(crate) async fn open_locked(
        tofu: Tofu,
        module: PathBuf,
        folder: Folder,
    ) -> Result<Self, Error> {
        folder.recover()?;
        let original = module.clone();
        let layout = tofu.layout;
        let update = move |folder: &Folder| {
            copy::update(
                &original,
                &folder.root,
                layout,
                &[INITIALIZED, DECLARATIONS, NEEDS_VALUES],
            )
        };
        let (folder, ()) = in_background(folder, update).await?;

        let canceller = Canceller::new();
        let secrets = Secrets::default();
        let mut workspace = Self {
            tofu,
            module,
            canceller,
            folder,
            pinned: Pins::default(),
            edit: Edit::None,
            unpacked: Vec::new(),
            supplied: Vec::new(),
            destroy_flags: vec!["-destroy"],
            secrets,
            events: None,
            saved_plan: Weak::new(),
            running: None,
        };
        workspace.remove_state_link()?;
        workspace.remove_partial_module_list()?;
        workspace.add_stored_secrets();
        if let (Ok(declared), Ok(Some(applied))) =
            (workspace.declared(), workspace.applied_variables())
        {
            workspace.add_secrets(&declared, &applied);
        }
        Ok(workspace)
    }

    /// The module with those that it calls, as in a plan. Required variables may be missing.
    pub(crate) async fn configuration(&mut self, known: &Variables) -> Result<Value, Error> {
        self.initialize(known).await?;
        let values = self.path_flag("-var-file", VARIABLES);
        let shown =
            self.run_initialized(&["show", "-json", "-no-color", "-config", &values]).await?;
        serde_json::from_slice(&shown)
            .map_err(|_| Error::Failed("its description of the module is not JSON".to_owned()))
    }

    fn declared(&self) -> Result<Vec<Variable>, Error> {
        let mut declared = variables::parse(&self.folder.read(DECLARATIONS)?.unwrap_or_default())?;
        let files = copy::read_values_files(&self.module);
        for variable in &mut declared {
            variable.is_preset = self.tofu.preset(&variable.name).is_some()
                || files.iter().any(|text| variables::assigns(text, &variable.name));
            // OpenTofu has the last word on what a file sets.
            variable.required &= files.is_empty() && !variable.is_preset;
        }
        Ok(declared)
    }

    fn add_secrets(&mut self, declared: &[Variable], values: &Variables) {
        for Variable { name, .. } in declared.iter().filter(|variable| variable.sensitive) {
            if let Some(value) =
                values.get(name).cloned().or_else(|| self.tofu.preset(name).map(Into::into))
            {
                self.secrets.add(&value);
            }
        }
    }

    fn require_latest(&self, plan: &Plan) -> Result<(), Error> {
        if !self.saved_plan.ptr_eq(&Arc::downgrade(&plan.variables)) {
            return Err(Error::Failed(
                "the plan was applied already, or is not the latest; plan again".to_owned(),
            ));
        }
        Ok(())
    }

    fn add_stored_secrets(&mut self) {
        if let Ok(Some(state)) = self.state() {
            self.secrets.add_state(&state);
        }
    }

    pub(crate) fn write_variables(&self, name: &str, variables: &Variables) -> Result<(), Error> {
        write_json(&self.folder.path(name), variables)
    }

    fn keep_previous_state(&self) -> Result<(), Error> {
        match self.folder.read(STATE)? {
            Some(bytes) if !bytes.is_empty() => self.folder.write(PREVIOUS_STATE, &bytes),
            _ => Ok(()),
        }
    }

    pub(crate) fn path_flag(&self, flag: &str, name: &str) -> String {
        format!("{flag}={}", self.folder.path(name).display())
    }

    pub(crate) async fn prepare(&mut self, variables: &Variables) -> Result<(), Error> {
        self.check(variables).await?;
        self.initialize(variables).await?;
        self.refuse_encryption().await
    }

    async fn save_plan(&mut self, mode: &[&str], variables: &Variables) -> Result<Plan, Error> {
        self.saved_plan = Weak::new();
        self.prepare(variables).await?;
        let files = [
            self.path_flag("-state", STATE),
            self.path_flag("-var-file", VARIABLES),
            self.path_flag("-out", PLAN),
        ];
        let mut arguments = vec!["plan", "-json", "-input=false"];
        arguments.extend(mode);
        arguments.extend(files.iter().map(String::as_str));
        let log = self.run_initialized(&arguments).await?;
        let shown = self.show_plan(&["-json"]).await?;
        let mut plan = Plan::parse(&shown, Arc::new(variables.clone()), &mut self.secrets)?;
        plan.warnings = messages::warnings(&log, &self.secrets);
        if let Some(state) = self.state()? {
            plan.add_unreported_drift(&state);
            plan.warnings.extend(self.warning_of_moved_paths(&plan, &state));
        }
        self.saved_plan = Arc::downgrade(&plan.variables);
        Ok(plan)
    }

    /// Prints the saved plan. OpenTofu loads the module first, which may need the variables.
    async fn show_plan(&mut self, format: &[&str]) -> Result<Vec<u8>, Error> {
        let values = self.path_flag("-var-file", VARIABLES);
        let file = self.folder.path(PLAN).display().to_string();
        self.run_tofu(&[&["show"], format, &["-no-color", &values, &file]].concat(), OUTPUT).await
    }

    /// Runs a command that changes nothing, again after `init` if it asks for that.
    pub(crate) async fn run_initialized(&mut self, arguments: &[&str]) -> Result<Vec<u8>, Error> {
        match self.run_tofu(arguments, OUTPUT).await {
            Err(error) if needs_init(&error) => self.init().await?,
            result => return result,
        }
        self.run_tofu(arguments, OUTPUT).await
    }

    async fn change(&mut self, flags: &[&str], creations: &[&str]) -> Result<(), Error> {
        let result = self.run_apply(flags, creations).await;
        // A history that stays behind allows nothing, unless the state is still the same.
        _ = match result {
            Ok(()) => self.folder.remove_import_history(),
            Err(_) => self.folder.expire_import_history(),
        };
        result.map_err(|error| self.folder.report_unrecorded(error, &self.tofu.recovery_command))
    }

    async fn run_apply(&mut self, flags: &[&str], creations: &[&str]) -> Result<(), Error> {
        self.settle().await?;
        self.keep_previous_state()?;
        self.folder.begin_apply(creations)?;

        let state = self.path_flag("-state", STATE);
        let mut arguments = vec!["apply", "-json", "-input=false", state.as_str()];
        arguments.extend(flags);
        self.run_tofu(&arguments, APPLY_LOG).await.map(drop)
    }

    /// Waits until the latest `tofu` has ended, and accounts for the resources that it created.
    pub(crate) async fn settle(&mut self) -> Result<(), Error> {
        let Some(tofu) = &mut self.running else { return Ok(()) };
        if tofu.wait().await?.success() {
            self.folder.end_apply()?;
        } else {
            self.folder.recover()?;
        }
        self.running = None;
        self.add_stored_secrets();
        Ok(())
    }

    /// Runs OpenTofu with its standard output in the file `log`, and returns that output.
    pub(crate) async fn run_tofu(
        &mut self,
        arguments: &[&str],
        log: &str,
    ) -> Result<Vec<u8>, Error> {
        self.settle().await?;
        self.canceller.check()?;
        let path = self.folder.path(log);
        let mut command = self.tofu.command(&self.tofu.program);
        command.args(arguments).current_dir(self.folder.path(COPY)).env("TF_IN_AUTOMATION", "1");
        command
            .stdin(Stdio::null())
            .stdout(File::create(&path).at(&path)?)
            .stderr(self.folder.share_lock()?);
        let mut reporter = Reporter::new(self.events.as_ref(), &self.folder, &mut self.secrets);
        let (tofu, lifeline) = Process::start(command)?;
        let tofu = (self.running.insert(tofu), lifeline);
        let status =
            process::follow(tofu, &path, &self.canceller, |lines| reporter.report(lines)).await?;
        let output = self.folder.read(log)?.unwrap_or_default();

        // OpenTofu can't report a full disk in a file on that disk, and ignores failures to print.
        // The check comes first because recovery frees space.
        let is_complete = status.success() && (log == APPLY_LOG || output.ends_with(b"\n"));
        let space = if is_complete { Ok(()) } else { self.folder.check_space() };
        space.and(self.settle().await)?;
        if status.success() || messages::is_successful_destroy(&output) {
            return Ok(output);
        }

        self.canceller.check()?;
        let failure = messages::failure(&output, &self.secrets);
        Err(failure.unwrap_or_else(|| self.plain_failure(status, &output)))
    }

    /// The error of a run that has printed no diagnostics as JSON.
    fn plain_failure(&self, status: ExitStatus, output: &[u8]) -> Error {
        if messages::has_partial_line(output) {
            return Error::Failed(format!(
                "{status}; its log in `{}` was cut off, so the disk was probably full",
                self.folder.root.display()
            ));
        }

        let text = self.read_stderr();
        if text.contains("flag provided but not defined") {
            return Error::Failed(format!("version 1.11 or later is required: {text}"));
        }
        Error::Failed(if text.is_empty() { status.to_string() } else { text })
    }

    /// Returns the latest run's stderr on one line, without secrets.
    fn read_stderr(&self) -> String {
        let errors = self.folder.read(LOCK).ok().flatten().unwrap_or_default();
        messages::one_line(&String::from_utf8_lossy(&errors), &self.secrets)
    }
}

impl Drop for Workspace {
    /// These files contain secrets, and no later workspace reads them.
    fn drop(&mut self) {
        for name in [VARIABLES, PLAN, OUTPUT, import::DRAFT] {
            _ = self.folder.remove(name);
        }
    }
}

/// Sends the events of one run, and keeps a copy of each whole state that it writes.
struct Reporter<'a> {
    events: Option<&'a UnboundedSender<Event>>,
    folder: &'a Folder,
    secrets: &'a mut Secrets,
    /// The content of the state file when it was last read.
    known_state: Option<Vec<u8>>,
}

impl<'a> Reporter<'a> {
    fn new(
        events: Option<&'a UnboundedSender<Event>>,
        folder: &'a Folder,
        secrets: &'a mut Secrets,
    ) -> Self {
        Self { events, folder, secrets, known_state: folder.read(STATE).ok().flatten() }
    }

    fn report(&mut self, lines: &[u8]) {
        let stored = self.folder.read(STATE).ok().flatten();
        let mut state = None;
        if stored != self.known_state {
            // A file that is half written differs again at the next call.
            state = stored.clone().and_then(|bytes| State::from_bytes(bytes).ok());
            self.known_state = stored;
        }
        if let Some(state) = &state {
            self.secrets.add_state(state);
            // Without this copy, recovery uses an older state and lists more resources.
            _ = self.folder.write(CHECKPOINT, state.as_bytes());
        }

        let Some(sender) = self.events else { return };
        for event in
            messages::events(lines, self.secrets).into_iter().chain(state.map(Event::State))
        {
            _ = sender.send(event);
        }
    }
}

/// Works on many files in a thread of its own. That thread owns the lock, since it goes on if the
/// future is dropped.
pub(crate) async fn in_background<T: Send + 'static>(
    folder: Folder,
    work: impl FnOnce(&Folder) -> Result<T, Error> + Send + 'static,
) -> Result<(Folder, T), Error> {
    let task = tokio::task::spawn_blocking(move || work(&folder).map(|result| (folder, result)));
    task.await.map_err(|error| Error::Io(format!("the module was not copied: {error}")))?
}

/// A module outside of the copy can change unnoticed, and the cache of providers can be deleted.
fn needs_init(error: &Error) -> bool {
    matches!(error, Error::Failed(text) if text.contains("tofu init"))
}
