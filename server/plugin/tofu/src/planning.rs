//! The state with which a plan begins.

use counterpart_plugin_sdk::extensions::Requests;
use counterpart_plugin_sdk::operations::PlanError;
use counterpart_plugin_sdk::settings::{error, ignored_names, invalid, read, warning};
use counterpart_plugin_sdk::types::{PlanRequest, Problem};
use counterpart_plugin_sdk::{Call, State};
use counterpart_tofu::{Layout, SecretSettings, State as TofuState};

use crate::ephemeral::{Supplied, Withheld};
use crate::failure::refusal;
use crate::folder::{Folder, WORK};
use crate::settings::{self, Checked};
use crate::stack::StackState;

pub(crate) async fn state(
    call: &Call,
    request: &PlanRequest,
    supplied: &Supplied,
) -> Result<StackState, PlanError> {
    let prior = match &request.prior_state {
        Some(file) if Requests::from_call(call).native_state => {
            let mut state = with_present_module(call, request, supplied).await?;
            state.set_tofu_state(&imported(request, &file.content).await?);
            return Ok(state);
        }
        Some(stored) => StackState::load(Some(stored))?,
        None => return for_new_stack(call, request, supplied).await,
    };

    if Requests::from_call(call).as_applied {
        let renewed = read(request.target.as_ref()).map_err(|problem| invalid(vec![problem]))?;
        let mut state = prior;
        let before = std::mem::replace(&mut state.settings, renewed);
        state.withheld = Withheld::take(&mut state.settings.variables, state.withheld.pointers());
        let earlier = state.secret_settings.texts(&before.variables);
        state.secret_settings.note_replaced(earlier, &state.settings.variables);
        return Ok(state);
    }
    let mut state = with_present_module(call, request, supplied).await?;
    if prior.tofu_state().is_ok_and(|tofu| tofu.is_none_or(|it| it.resources().is_empty())) {
        refuse_ignored_states(&state)?;
    }
    let mut earlier = prior.secret_settings.texts(&prior.settings.variables);
    // The state of an earlier release lists no references.
    earlier.extend(state.secret_settings.texts(&prior.settings.variables));
    state.secret_settings.note_replaced(earlier, &state.settings.variables);
    state.module.pins = prior.module.pins;
    state.layout = prior.layout;
    state.tofu = prior.tofu;
    state.unrecorded = prior.unrecorded;
    state.apply_id = prior.apply_id;
    Ok(state)
}

/// A warning about the settings outside the block, none of which reaches the module.
pub(crate) fn ignored(request: &PlanRequest) -> Option<Problem> {
    let names = ignored_names(request, &[])?;
    let message = format!("this provider ignores {names}; the module gets only `variables`");
    Some(warning("", "ignored", &message))
}

/// Errors for settings such as `region`, if the module would use its own default of that name.
fn overridden_by_defaults(request: &PlanRequest, checked: &Checked) -> Vec<Problem> {
    let envelope = request.envelope.clone().unwrap_or_default();
    let image = request.application.clone().unwrap_or_default().image;
    let mut problems = Vec::new();
    for (name, value) in
        [("region", envelope.region), ("domain", envelope.domain), ("image", image)]
    {
        let has_other_default = checked.declared.iter().any(|variable| {
            variable.name == name
                && !variable.is_preset
                && variable.default.as_ref().is_none_or(|default| *default != value)
        });
        let is_set = checked.state.settings.variables.contains_key(name);
        if has_other_default && !is_set && !value.is_empty() {
            let message = format!(
                "the module would use its default `{name}` instead of `{value}`, since it only \
                 gets `variables`; set `{name}` there too"
            );
            problems.push(error("/variables", "variable", &message));
        }
    }
    problems
}

async fn for_new_stack(
    call: &Call,
    request: &PlanRequest,
    supplied: &Supplied,
) -> Result<StackState, PlanError> {
    let mut state = with_present_module(call, request, supplied).await?;
    refuse_ignored_states(&state)?;

    let name = request.envelope.as_ref().map_or("", |envelope| &envelope.stack);
    if let Ok(folder) = Folder::path_of(name) {
        state.layout = Layout::for_folder(&folder.join(WORK));
    }
    Ok(state)
}

fn refuse_ignored_states(state: &StackState) -> Result<(), PlanError> {
    match state.settings.ignored_states() {
        Some(message) => Err(invalid(vec![error("/module", "module", &message)]).into()),
        None => Ok(()),
    }
}

async fn with_present_module(
    call: &Call,
    request: &PlanRequest,
    supplied: &Supplied,
) -> Result<StackState, PlanError> {
    let checked = settings::check(request.target.as_ref()).await.map_err(invalid)?;
    let mut mistakes = checked.mistakes(call, supplied);
    mistakes.extend(overridden_by_defaults(request, &checked));
    if !mistakes.is_empty() {
        return Err(invalid(mistakes).into());
    }

    let mut state = checked.state;
    let ephemeral = checked.declared.into_iter().filter(|variable| variable.ephemeral);
    let pointers = supplied.pointers_in(&Vec::from_iter(ephemeral.map(|variable| variable.name)));
    state.withheld = Withheld::take(&mut state.settings.variables, pointers);
    state.secret_settings = SecretSettings::new(supplied.pointers());
    Ok(state)
}

/// Reads a state file of the user. The next operation replaces the state in the stack's folder with
/// it, and that may be the only one which names other resources.
async fn imported(request: &PlanRequest, file: &[u8]) -> Result<TofuState, PlanError> {
    let state = TofuState::from_foreign(file).map_err(|error| refusal(error.to_string()))?;

    let name = request.envelope.as_ref().map_or("", |envelope| &envelope.stack);
    let folder = Folder::lock::<PlanError>(name).await?;
    let work = folder.path.join(WORK);
    if let Ok(Some(present)) = TofuState::read(&work)
        && !present.resources().is_empty()
        && (present.lineage() != state.lineage() || present.serial() > state.serial())
    {
        return Err(refusal(format!(
            "`{}` has a newer or unrelated state with resources; move that folder away if they \
             are gone or managed elsewhere",
            work.display()
        ))
        .into());
    }
    Ok(state)
}
