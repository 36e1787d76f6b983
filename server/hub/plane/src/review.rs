//! `SubjectAccessReview`: tells whether any user may do something in a workspace. Reviews are not
//! stored.

use crate::access::User;
use crate::failure::{Failure, cause};
use crate::json::ValueExt as _;
use crate::patch::check_shape;
use crate::request::Request;
use crate::roles::Action;
use crate::scope::Scope;
use crate::state::State;
use serde_json::{Value, json};

impl State {
    /// Only the groups in the review count: not even `system:authenticated` is added.
    pub(crate) fn review(&self, scope: &Scope, request: Request) -> Result<Value, Failure> {
        if request.verb != "create" {
            return Err(Failure::method_not_allowed());
        }
        let mut review = request.body;
        check_shape(&review)?;
        let mut causes = scope.kind.schema.complete(&mut review).causes;
        causes.extend(check_review(&review));
        if !causes.is_empty() {
            return Err(request.address.invalid(scope.kind.name(), &causes));
        }
        let spec = &review["spec"];
        let user = User {
            name: spec["user"].text().to_owned(),
            groups: spec["groups"].items().iter().map(|group| group.text().to_owned()).collect(),
            home: spec["extra"]["authentication.kcp.io/cluster-name"][0]
                .as_str()
                .map(str::to_owned),
        };
        let on_path = &spec["nonResourceAttributes"];
        let on_resource = &spec["resourceAttributes"];
        let resource =
            format!("{}/{}", on_resource["resource"].text(), on_resource["subresource"].text());
        let action = if on_path.is_null() {
            let [verb, group, name] =
                ["verb", "group", "name"].map(|field| on_resource[field].text());
            Action::Resource { verb, group, resource: resource.trim_end_matches('/'), name }
        } else {
            Action::Path { verb: on_path["verb"].text(), path: on_path["path"].text() }
        };
        let status = json!({"allowed": self.is_allowed(&user, &scope.key.cluster, action)});
        let kind = &scope.kind;
        Ok(
            json!({"apiVersion": kind.api_version(), "kind": kind.name(), "metadata": {}, "spec": spec, "status": status}),
        )
    }
}

fn check_review(review: &Value) -> Vec<Value> {
    let spec = &review["spec"];
    let mut causes = Vec::new();
    if spec["resourceAttributes"].is_null() == spec["nonResourceAttributes"].is_null() {
        let message =
            "exactly one of nonResourceAttributes or resourceAttributes must be specified";
        causes.push(cause("Invalid", "spec.resourceAttributes", message));
    }
    if spec["user"].text().is_empty() && spec["groups"].items().is_empty() {
        causes.push(cause(
            "Invalid",
            "spec.user",
            "at least one of user or group must be specified",
        ));
    }
    if review["metadata"].members().next().is_some() {
        causes.push(cause("Invalid", "metadata", "must be empty"));
    }
    causes
}
