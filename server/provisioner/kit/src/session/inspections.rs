//! Sends inspections, and checks their responses.

use counterpart_conform::http::Request;
use counterpart_provisioner_protocol::decode;
use counterpart_provisioner_protocol::types::InspectedSettings;
use serde_json::{Value, json};

use super::{Blocked, Checked, Session, post};
use crate::change::Change;
use crate::response_rules;

impl Session<'_> {
    /// The body of a request to inspect resources, with the settings that were applied.
    pub(crate) fn inspect_request(&self, pair: (&str, &str), resources: &[Change]) -> Value {
        let resource = |change: &Change| {
            let spec = change.spec.clone().unwrap_or_default();
            json!({ "kind": pair.0, "resourceType": pair.1, "id": change.id, "spec": spec })
        };
        let environment = resources.first().and_then(|change| change.environment.as_deref());
        json!({
            "applicationId": resources.first().map_or(&self.application, |change| &change.application),
            "environment": environment.unwrap_or(&self.fixture.environment),
            "resources": resources.iter().map(resource).collect::<Vec<_>>(),
        })
    }

    /// The results of an inspection, in the order of the resources.
    pub(crate) fn inspect(&mut self, resources: &[Change]) -> Checked<(Request, Vec<Value>)> {
        self.inspect_pair(self.fixture.pair(), resources)
    }

    pub(crate) fn inspect_pair(
        &mut self,
        pair: (&str, &str),
        resources: &[Change],
    ) -> Checked<(Request, Vec<Value>)> {
        if !self.has_inspect {
            return Err(Blocked("`POST /inspect` isn't implemented".to_owned()));
        }
        let request = post("/inspect", self.inspect_request(pair, resources));
        let response = self.send(&request)?;
        self.exercise(&["P-80"]);
        if matches!(response.status, 404 | 405 | 501) {
            self.has_inspect = false;
            let message = format!(
                "the status is {}, so this provisioner implements version 0.1.0",
                response.status
            );
            self.violate("P-80", message, &request);
            return self.inspect_pair(pair, resources);
        }
        if response.status != 200 {
            self.violate(
                "P-02",
                format!("inspect responds to a valid request with status {}", response.status),
                &request,
            );
            return Err(Blocked(format!("inspect responds with status {}", response.status)));
        }
        let body = response.json().unwrap_or_default();
        self.exercise(response_rules::INSPECT);
        if let Some((id, message)) = response_rules::check_inspection(resources, &body) {
            self.violate(id, message, &request);
        } else if let Err(mismatch) = self.compare(&request, &response) {
            self.violate("P-03", mismatch, &request);
        }
        let results = body["results"].as_array().map_or_default(Vec::as_slice);
        self.exercise(&["P-92"]);
        for result in results {
            for warning in decode::<InspectedSettings>(&result["spec"]).warnings {
                self.violate("P-92", warning, &request);
            }
        }
        let result =
            |change: &Change| results.iter().find(|result| result["id"] == *change.id).cloned();
        let found: Option<Vec<Value>> = resources.iter().map(result).collect();
        Ok((
            request,
            found.ok_or_else(|| Blocked("inspect returns no result for a resource".to_owned()))?,
        ))
    }

    /// An inspection that a provisioner may refuse; `None` if it does.
    pub(crate) fn try_inspection(
        &mut self,
        resource: &Change,
    ) -> Checked<(Request, Option<Value>)> {
        let body = self.inspect_request(self.fixture.pair(), std::slice::from_ref(resource));
        let request = post("/inspect", body);
        let response = self.send(&request)?;
        let result = response
            .json()
            .filter(|_| response.status == 200)
            .and_then(|body| body["results"].get(0).cloned());
        Ok((request, result))
    }

    /// The result for one resource.
    pub(crate) fn inspect_one(&mut self, resource: &Change) -> Checked<(Request, Value)> {
        let (request, results) = self.inspect(std::slice::from_ref(resource))?;
        Ok((request, results.into_iter().next().unwrap_or_default()))
    }
}
