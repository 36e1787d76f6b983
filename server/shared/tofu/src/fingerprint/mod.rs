//! Tells whether a plan is still the one that was reviewed.
//!
//! OpenTofu's own file of a plan contains secrets and paths of one machine, so it cannot be handed
//! to a reviewer. A caller keeps a fingerprint instead, plans again later, and applies the new plan
//! only if it has the same one. It covers the configuration files and the providers' versions
//! ([`sources`]), the changes with their [`values`], and the other [`files`] that the apply can
//! read. Unlike that file, it has only the variables that reach a change, an output or a provider,
//! and no secrets that only providers use.
//!
//! Some values differ between any two plans. [`flow`] finds them, in the [`outline`] of the files.
//! The variables and the files from which they are computed are compared in their place.

pub(crate) mod byproducts;
mod files;
mod flow;
mod mentions;
mod moved_paths;
pub(crate) mod outline;
mod sources;
mod tokens;
mod values;

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::{fmt, fs};

use serde_json::{Value, json};

use self::files::{Digests, Files};
use self::flow::Flow;
use self::sources::Module;
use crate::error::{AtPath, Error};
use crate::pins::lock_file::used_versions;
use crate::plan::Plan;
use crate::snapshot::copy::{COPY, digest};
use crate::snapshot::normalize;
use crate::state::{properties, text};
use crate::variables::Variables;
use crate::workspace::Workspace;

/// The name of the part that only a module has which cannot be planned yet.
const VARIABLES: &str = "variables";

/// Digests of what decides an apply. They are the same on every machine.
///
/// As text, it has named parts and at most 80 characters:
/// `configuration=9f3a….providers=c41d….values=07be…`. Only `values` can be changed by the apply
/// of another instance.
///
/// If a plan can run a program, or read a file whose name is not known, the digests cover "all"
/// files of the module. In the provisioner, "all" includes the scripts outside of the modules that
/// the configuration names by a relative path, such as `../scripts/migrate.sh`, and those that they
/// name in turn. A script is a file that begins with `#!`, or ends with `.sh`, `.bash`, `.py`,
/// `.rb`, `.pl`, `.js`, `.mjs`, `.ps1` or `.sql`.
///
/// `.git`, `.terraform`, `.counterpart`, OpenTofu's states, and the provisioner's database and
/// secrets never count. The following files are not part of "all", or of a folder that counts:
///
/// - saved plans, and the state file of the plugin host or the control plane
/// - `.tfvars` files and `.terraform.lock.hcl`
/// - names that end with `.log`, `.swp` or `~` or begin with `.#`, and `.DS_Store`
///
/// One of these counts if a value is exactly its path, such as `"${path.module}/seed.log"`.
///
/// A report in the top folder of a module, as from `> plan.txt`, is treated like the files of this
/// list. Its name has the word `plan`, `tfplan`, `preview`, `apply`, `report`, `out`, `output` or
/// `outputs`, and ends with `.txt`, `.md`, `.json`, `.jsonl` or `.out`. But it counts like any
/// other file if the configuration, or a script that it names, has its name or a pattern such as
/// `*.json`.
///
/// If a file that counts has changed, the part `configuration` differs, or `values` for a secret
/// and for a file outside of the root module's folder.
///
/// A configuration file with more than 100 levels of nested interpolations has no fingerprint, and
/// causes an error.
///
/// In the provisioner, a change can wait for another resource's output, and has no plan yet. Its
/// fingerprint then covers all files, and has the part `variables` in place of the planned values.
/// That part covers the operator's `variables` and `TF_VAR_…`, but no `.tfvars` files. The
/// description of such a change does not name the arguments that a saved plan cannot compare.
#[derive(Clone, PartialEq, Eq)]
pub struct Fingerprint {
    configuration: String,
    providers: String,
    variables: Option<VariableDigests>,
    values: String,
    public_values: String,
    uncompared: Vec<String>,
    credentials: Vec<String>,
}

#[derive(Clone, PartialEq, Eq)]
struct VariableDigests {
    all: String,
    public: String,
}

impl Fingerprint {
    /// The text that also covers secrets. Whoever has the key can test guesses of a secret against
    /// it, so the key must be random, and as private as the state.
    pub fn with_key(&self, key: &[u8]) -> String {
        self.text(key, self.variables.as_ref().map(|it| &*it.all), &self.values)
    }

    /// A text that needs no key. It stays the same if only a sensitive value changes.
    pub fn without_secrets(&self) -> String {
        self.text(b"", self.variables.as_ref().map(|it| &*it.public), &self.public_values)
    }

    /// The arguments that are computed from the time of the plan or the path of its folder, such as
    /// `local_file.page.content`. Their values are not covered, so tell the reviewer.
    pub fn uncompared(&self) -> &[String] {
        &self.uncompared
    }

    /// The variables for which each job can have its own value: those that are `ephemeral`, and the
    /// `sensitive` ones that only `provider` blocks use.
    pub fn credentials(&self) -> &[String] {
        &self.credentials
    }

    /// Whether a text is from [`Workspace::module_fingerprint`].
    pub fn is_of_module(text: &str) -> bool {
        text.split('.').any(|part| name_of(part) == VARIABLES)
    }

    /// The names of the parts of an earlier text that the present one does not have.
    pub fn changed_parts<'t>(earlier: &'t str, present: &str) -> Vec<&'t str> {
        let is_changed = |part: &&str| !present.split('.').any(|other| other == *part);
        earlier.split('.').filter(is_changed).map(name_of).collect()
    }

    fn text(&self, key: &[u8], variables: Option<&str>, values: &str) -> String {
        let keyed = |part: &str| digest((digest(key) + part).as_bytes());
        let configuration = keyed(&self.configuration);
        let providers = keyed(&self.providers);
        let values = keyed(values);

        match variables.map(keyed) {
            None => format!(
                "configuration={configuration:.18}.providers={providers:.8}.values={values:.18}"
            ),
            Some(variables) => format!(
                "configuration={configuration:.10}.providers={providers:.6}.\
                 {VARIABLES}={variables:.10}.values={values:.10}"
            ),
        }
    }
}

impl fmt::Debug for Fingerprint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Fingerprint").finish_non_exhaustive()
    }
}

impl Workspace {
    /// The fingerprint of the latest plan of this workspace.
    pub fn fingerprint(&self, plan: &Plan) -> Result<Fingerprint, Error> {
        let plan = &*plan.shown;
        let copy = self.folder.path(COPY);
        let modules = sources::modules(&copy, &plan["configuration"])?;
        let flow = Flow::new(&copy, &modules)?;

        let mut replacements = self.local_paths(&modules);
        let time = text(&plan["timestamp"]);
        if !time.is_empty() {
            replacements.push((time.to_owned(), "<time>".to_owned()));
        }
        let values = values::describe(plan, &flow);
        let public_values = values::without_secrets(&values, plan, &flow);

        let mut derived = values::derived_arguments(plan, &flow);
        let secret_files = flow.files_of(&values::secret_arguments(plan, &flow));
        let mut files = Vec::new();
        let mut public_files = Vec::new();
        for path in flow.files_of(&derived) {
            let content = digest(&fs::read(&path).at(&path)?);
            if !secret_files.contains(&path) {
                public_files.push(content.clone());
            }
            files.push(content);
        }
        derived.extend(flow.provider_arguments().into_iter().filter(|it| flow.is_derived(it)));

        let read = Files::list(self, &modules)?.read_by(plan, &flow);
        Ok(Fingerprint {
            configuration: self.digest_of_sources(&plan["configuration"], &modules, &read)?,
            providers: digest_of(json!(used_versions(&copy, &plan["configuration"])?), &[]),
            variables: None,
            values: digest_of(json!([values, files, read.in_place, read.secret]), &replacements),
            public_values: digest_of(
                json!([public_values, public_files, read.in_place]),
                &replacements,
            ),
            uncompared: derived.iter().map(|it| it.trim_end_matches('.').to_owned()).collect(),
            credentials: credentials(&plan["configuration"], &flow),
        })
    }

    /// The fingerprint of a module that cannot be planned yet, because variables are missing. In
    /// place of values, it covers all files, `TF_VAR_…` and the variables in `fixed`. Those in
    /// `known` only serve to find called modules.
    pub async fn module_fingerprint(
        &mut self,
        known: &Variables,
        fixed: &Variables,
    ) -> Result<Fingerprint, Error> {
        let configuration = match self.configuration(known).await {
            // A plan reports that later. If it succeeds, the fingerprint is another one.
            Err(Error::Failed(_) | Error::Settings(_)) => Value::Null,
            result => result?,
        };
        let copy = self.folder.path(COPY);
        let modules = sources::modules(&copy, &configuration)?;
        let flow = Flow::new(&copy, &modules)?;

        let mut values = Variables::new();
        let mut public_values = Variables::new();
        let declared = &configuration["root_module"]["variables"];
        for name in &flow.deciding_variables(flow.blocks(), declared) {
            let value =
                fixed.get(name).cloned().or_else(|| self.tofu.preset(name).map(Value::from));
            let Some(value) = value else { continue };
            if declared[name]["sensitive"] != true {
                public_values.insert(name.clone(), value.clone());
            }
            values.insert(name.clone(), value);
        }

        let read = Files::list(self, &modules)?.all();
        Ok(Fingerprint {
            configuration: self.digest_of_sources(&configuration, &modules, &read)?,
            providers: digest_of(json!(used_versions(&copy, &configuration)?), &[]),
            variables: Some(VariableDigests {
                all: digest_of(values.into(), &[]),
                public: digest_of(public_values.into(), &[]),
            }),
            values: digest_of(json!([read.in_place, read.secret]), &[]),
            public_values: digest_of(json!(read.in_place), &[]),
            uncompared: Vec::new(),
            credentials: credentials(&configuration, &flow),
        })
    }

    /// The revision of a download stands for its files, among which an apply can write others.
    fn digest_of_sources(
        &self,
        configuration: &Value,
        modules: &[Module],
        read: &Digests,
    ) -> Result<String, Error> {
        let files: BTreeMap<_, _> = modules.iter().map(|it| (&it.address, &it.files)).collect();
        let revisions = self.pins_of(configuration)?.module_revisions();
        Ok(digest_of(json!([files, read.copied, revisions]), &[]))
    }

    /// The folders of this machine that `path.module` and `path.cwd` can put into values, with
    /// names that are the same everywhere. The longest is first.
    fn local_paths(&self, modules: &[Module]) -> Vec<(String, String)> {
        let mut paths = vec![(self.folder.root.display().to_string(), "<instance>".to_owned())];
        for module in modules.iter().filter(|module| module.folder.is_absolute()) {
            let absolute = normalize(&self.folder.path(COPY).join(&module.path));
            for path in [&module.folder, &module.path, &absolute] {
                paths.push((path.display().to_string(), format!("<{}>", module.address)));
            }
        }
        paths.sort_by_key(|(path, _)| Reverse(path.len()));
        paths
    }
}

fn credentials(configuration: &Value, flow: &Flow) -> Vec<String> {
    let declared = &configuration["root_module"]["variables"];
    let deciding = flow.deciding_variables(flow.blocks(), declared);
    let hidden =
        properties(declared).filter(|(_, it)| it["ephemeral"] == true || it["sensitive"] == true);
    hidden.map(|(name, _)| name.clone()).filter(|name| !deciding.contains(name)).collect()
}

fn name_of(part: &str) -> &str {
    part.split_once('=').map_or(part, |(name, _)| name)
}

fn digest_of(mut value: Value, replacements: &[(String, String)]) -> String {
    value.sort_all_objects();
    let mut text = value.to_string();
    for (local, portable) in replacements {
        text = text.replace(local, portable);
    }
    digest(text.as_bytes())
}
