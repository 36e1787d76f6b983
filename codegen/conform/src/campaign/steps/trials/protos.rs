//! The requests that the REST server of a proto may accept or refuse, whatever its document shows.
//!
//! A strict server refuses what a lenient one drops, and the protos do not tell which one it is.

use counterpart_model::Method;
use counterpart_values::fault::Rule;
use counterpart_values::names::has_word;
use serde_json::Value;

use super::Tester;
use super::variants::{Expectation, Trial};
use crate::draft::Input;
use crate::report::Outcome;

impl<'c> Tester<'_, 'c> {
    /// Lets those trials of an input pass with any declared response.
    pub(super) fn relax_for_protos(&self, input: &Input<'c>, trials: &mut [Trial<'c>]) {
        if !self.session.plan.hints.is_from_protos {
            return;
        }
        for trial in trials {
            let is_open = match trial.expectation {
                Expectation::Accepted(_) => may_be_refused(input, trial),
                // ProtoJSON allows such conversions as `"7"` for a number.
                Expectation::Refused(Outcome::Warn) => true,
                Expectation::Refused(_) => self.has_unknown_enum_name(input, trial),
                Expectation::Declared => false,
            };
            if is_open {
                trial.expectation = Expectation::Declared;
            }
        }
    }

    /// In a path or a query, every server refuses such a name.
    fn has_unknown_enum_name(&self, input: &Input<'c>, trial: &Trial<'c>) -> bool {
        let value = trial.spot.as_ref().and_then(|spot| trial.probe.draft.value(spot.input));
        let Some(body) = value.filter(|_| !input.is_parameter()) else { return false };
        self.session.known.validator.find_fault(&input.ty, body).is_err_and(|fault| {
            matches!(*fault.rule, Rule::Enum(_))
                && body.pointer(&fault.pointer).is_some_and(Value::is_string)
        })
    }
}

/// An unknown property, a mask with invented paths, or an update that names no field.
fn may_be_refused(input: &Input<'_>, trial: &Trial<'_>) -> bool {
    let draft = &trial.probe.draft;
    let has_properties = draft.present().any(|(input, value)| {
        !input.is_parameter() && value.as_object().is_some_and(|object| !object.is_empty())
    });
    trial.spot.as_ref().is_some_and(|spot| spot.pointer.ends_with("/unknownProperty"))
        || (input.is_parameter() && has_word(input.name, &["mask"]))
        || (draft.layout.operation.method == Method::Patch && !has_properties)
}
