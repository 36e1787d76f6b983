//! Follows accepted operations to their end.

use std::time::{Duration, Instant};

use counterpart_conform::http::{Request, Response};
use serde_json::Value;

use super::{Blocked, Checked, Session};
use crate::change::{Change, Work};
use crate::response_rules::Source;

/// The longest pause between two polls. Control planes wait 10 seconds.
const LONGEST_PAUSE: Duration = Duration::from_secs(1);

impl Session<'_> {
    /// Polls an operation until it ends.
    pub(super) fn wait(
        &mut self,
        request: &Request,
        changes: &[Change],
        response: &Response,
    ) -> Checked<Work> {
        let id = self.accepted(request, response)?;
        let poll = Request::new("GET", format!("/operations/{id}"));
        let started = Instant::now();
        let mut pause = Duration::from_millis(10);
        let mut is_first = true;
        loop {
            let response = self.send(&poll)?;
            self.exercise(&["P-51", "P-55", "P-58"]);
            if response.status == 404 && is_first {
                self.violate(
                    "P-58",
                    "the first poll of an accepted operation returns status 404",
                    &poll,
                );
            } else if response.status != 200 {
                self.violate("P-51", format!("the status is {}", response.status), &poll);
                return Err(Blocked(format!(
                    "polling an operation returns status {}",
                    response.status
                )));
            } else if response.json().is_none_or(|body| body["outcome"] != "in_progress") {
                self.check_final(&poll, &response);
                return self.check_outcome(request, changes, (&poll, &response), Source::Operation);
            } else {
                self.check_progress(&poll, &response);
            }
            if started.elapsed() > self.limit {
                let message =
                    format!("an operation didn't finish within {} s", self.limit.as_secs_f32());
                self.violate("P-55", message.clone(), &poll);
                self.give_up(message.clone());
                return Err(Blocked(message));
            }
            self.progress(&format!("waiting for an operation ({} s)", started.elapsed().as_secs()));
            std::thread::sleep(pause);
            (pause, is_first) = ((pause * 2).min(LONGEST_PAUSE), false);
        }
    }

    /// Returns the result of a request, without checking any rule. That is the body of `response`,
    /// or after a 202, the last body from polling the operation until it ends or the time is up.
    pub(crate) fn final_body(&mut self, response: &Response) -> Checked<Value> {
        let body = response.json().unwrap_or_default();
        let Some(id) = body["operationId"].as_str().filter(|_| response.status == 202) else {
            return Ok(body);
        };
        let poll = Request::new("GET", format!("/operations/{id}"));
        let started = Instant::now();
        let mut pause = Duration::from_millis(10);
        loop {
            let body = self.send(&poll)?.json().unwrap_or_default();
            if body["outcome"] != "in_progress" || started.elapsed() > self.limit {
                return Ok(body);
            }
            std::thread::sleep(pause);
            pause = (pause * 2).min(LONGEST_PAUSE);
        }
    }

    /// The id of an accepted operation.
    fn accepted(&mut self, request: &Request, response: &Response) -> Checked<String> {
        self.exercise(&["P-50", "P-57"]);
        if let Err(mismatch) = self.compare(request, response) {
            self.violate("P-50", mismatch, request);
        }
        let body = response.json().unwrap_or_default();
        let Some(id) = body["operationId"].as_str() else {
            return Err(Blocked("a 202 response has no `operationId`".to_owned()));
        };
        // The same request again may be answered with the operation that it has started before.
        let is_other =
            |earlier: Request| (&earlier.path, &earlier.body) != (&request.path, &request.body);
        if self.operations.insert(id.to_owned(), request.clone()).is_some_and(is_other) {
            self.violate("P-57", "two different requests have the same operation id", request);
            // Work whose end cannot be seen would show up as an effect of later requests.
            let reason = "an operation id is used twice".to_owned();
            self.give_up(reason.clone());
            return Err(Blocked(reason));
        }
        Ok(id.to_owned())
    }

    fn check_progress(&mut self, poll: &Request, response: &Response) {
        self.exercise(&["P-52"]);
        let body = response.json().unwrap_or_default();
        if body["results"].as_array().is_some_and(|results| !results.is_empty()) {
            self.violate("P-52", "an operation in progress has results", poll);
        } else if let Err(mismatch) = self.compare(poll, response) {
            self.violate("P-03", mismatch, poll);
        }
    }

    /// Asks again for an operation that has ended. Control planes do not, so it may be forgotten by
    /// now.
    fn check_final(&mut self, poll: &Request, response: &Response) {
        self.exercise(&["P-54"]);
        let essence = |response: &Response| {
            response.json().map(|body| (body["outcome"].clone(), body["results"].clone()))
        };
        if self
            .client
            .send(poll)
            .is_ok_and(|again| again.status == 200 && essence(&again) != essence(response))
        {
            self.violate(
                "P-54",
                "polling a finished operation again returns a different outcome",
                poll,
            );
        }
    }
}
