//! The fields of a request: one for each parameter, and one for the body.

use super::super::names::{Claim, Scope, snake};
use counterpart_model::Parameter;

/// The field that holds the request body.
pub(in super::super) const BODY: &str = "body";

/// Gives every parameter its field. Parameters with the same name have their place in front:
/// `path_id` and `query_id`.
pub(super) fn name(parameters: &mut [Parameter]) {
    let claim = |parameter: &Parameter| {
        let wire = &parameter.name.wire;
        let place = parameter.place.as_str();
        Claim::field(wire)
            .or(snake(&format!("{place} {wire}")))
            .ordered_by(&format!("{wire} {place}"))
    };
    let claims: Vec<Claim> = parameters.iter().map(claim).collect();
    let mut scope = Scope::new();
    scope.take(BODY);
    for (parameter, rust) in parameters.iter_mut().zip(scope.assign(&claims)) {
        parameter.name.rust = rust;
    }
}
