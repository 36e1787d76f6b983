//! What a reviewer sees of a plan besides its description.

use counterpart_provisioner_starter::{Details, Failure, Target};
use counterpart_tofu::{Plan, SecretSettings, Variables, Workspace, local_states};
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

    let mut details = Details::default();
    details.text = workspace.describe(plan, secrets).await?;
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

    /// Warns of inputs that do not reach the module as their author has probably meant them.
    pub(super) async fn warn_of_inputs(
        &self,
        details: &mut Details,
        workspace: &mut Workspace,
        instance: &Instance,
        variables: &Variables,
    ) -> Result<(), Failure> {
        let mut addresses = Vec::new();
        for variable in workspace.variables().await? {
            let Some(value) = variables.get(&variable.name) else { continue };
            if !variable.numbers_for_strings(value).is_empty() {
                details.warnings.push(format!(
                    "`{}` has a number where the module expects a string, and 15.10 would arrive \
                     as \"15.1\"; put it in quotes",
                    variable.name
                ));
            }
            if self.secrets.has_output_address(&value.to_string()) {
                addresses.push(variable.name);
            }
        }
        details.secret_addresses = Some(addresses);

        if instance.is_empty() {
            for file in local_states(&self.declaration.folder) {
                details.warnings.push(format!(
                    "the module's folder has a `{}`, which is ignored, so its resources are \
                     created a second time; `counterpart-provisioner import-state` takes them over",
                    file.display()
                ));
            }
        }
        Ok(())
    }
}
