//! What a reviewer sees of a plan besides its description.

use counterpart_provisioner_starter::{Details, Failure, Target};
use counterpart_secret_names::{
    has_reference_as_password, is_secret_name, looks_like_reference, redact_patterns,
};
use counterpart_tofu::{
    Plan, SecretSettings, Variables, Workspace, check_unambiguous, local_states, texts,
};
use serde_json::{Map, Value};

use super::Module;
use super::instance::Instance;

/// OpenTofu's own text and warnings. `variables` are those that the plan is about to set.
pub(super) async fn of_plan(
    workspace: &mut Workspace,
    plan: &Plan,
    variables: &Variables,
) -> Result<Details, Failure> {
    // Users read this text, and the module need not mark the credentials of the operator.
    let unmarked = SecretSettings::default();
    let mut secrets = unmarked.texts(variables);
    secrets.extend(unmarked.texts(&workspace.applied_variables()?.unwrap_or_default()));
    let outputs = plan.outputs().iter().map(|(name, it)| (name.clone(), it.value.clone()));
    for text in unmarked.texts(&outputs.collect()) {
        // Only hide a name as a whole value, since an address can contain it.
        let is_name = text.chars().all(|it| it.is_alphabetic() || "-_".contains(it));
        secrets.insert(if is_name { format!("{text:?}") } else { text });
    }

    let mut details = Details::default();
    // Word by word, this finds a connection string's `password=…`, but no attribute's `name = …`.
    for spaced in workspace.describe(plan, secrets).await?.split_inclusive(char::is_whitespace) {
        let word = spaced.trim_end();
        details.text += &(redact_patterns(word, "(sensitive)") + &spaced[word.len()..]);
    }
    details.warnings = plan.warnings().to_vec();
    Ok(details)
}

impl Module {
    /// The outputs that a plan leaves as they are, with the values that an apply would publish.
    pub(super) fn unchanged_outputs(&self, target: &Target, plan: &Plan) -> Map<String, Value> {
        let published = plan.unchanged_outputs().into_iter().map(|(name, output)| {
            let value = if output.sensitive {
                self.secrets.url(&self.secret_name(target, &name)).as_str().into()
            } else {
                output.value
            };
            (name, value)
        });
        published.collect()
    }

    /// Refuses inputs that wouldn't reach the module as their author meant them. Inspections and
    /// removals don't call this, so they work with whatever was applied.
    ///
    /// Returns the other variables that have a secret's address, which a reviewer can see.
    pub(super) async fn check_inputs(
        &self,
        workspace: &mut Workspace,
        instance: &Instance,
        variables: &Variables,
    ) -> Result<Vec<String>, Failure> {
        check_unambiguous(&self.declaration.folder, &self.declaration.base)?;
        if instance.is_empty()
            && let Some(file) = local_states(&self.declaration.folder).first()
        {
            return Err(Failure::new(format!(
                "the resources in the module's `{}` would be created a second time; move that \
                 file out of the module, and take them over with `counterpart-provisioner \
                 import-state`",
                file.display()
            )));
        }

        let mut addresses = Vec::new();
        for variable in workspace.variables().await? {
            let Some(value) = variables.get(&variable.name) else { continue };
            if let Some((_, message)) = variable.inexact_strings(value).pop() {
                return Err(Failure::new(message));
            }
            // The control plane checks a user's settings, but never sees the operator's.
            let is_unexpanded = |(path, text): &(String, &str)| {
                let is_hidden =
                    variable.sensitive || path.rsplit('/').next().is_some_and(is_secret_name);
                has_reference_as_password(text) || is_hidden && looks_like_reference(text)
            };
            if self.declaration.fixes(&variable.name)
                && texts(value, &variable.name).iter().any(is_unexpanded)
            {
                return Err(Failure::new(format!(
                    "the provisioner's value for `{0}` looks like a reference, but would be used \
                     literally; write the value itself, or, if users may override it, set \
                     `TF_VAR_{0}` instead",
                    variable.name
                )));
            }
            if !self.secrets.has_address(&value.to_string()) {
                continue;
            }
            // A control plane from 0.2.0 only warns about this.
            if variable.sensitive {
                return Err(Failure::new(format!(
                    "`{}` would receive a secret's URL, not its value; to pass the value, use \
                     `!env` or `!file`",
                    variable.name
                )));
            }
            addresses.push(variable.name);
        }
        Ok(addresses)
    }
}
