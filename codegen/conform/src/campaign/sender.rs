//! Sends the requests of a run within its limits, and waits when the server asks for that.
//!
//! The sender knows nothing about resources or schemas. It tells operations apart only by their
//! index, so that one which is busy or silent does not hold up the others.
//!
//! After status 429, or 403 or 503 with `Retry-After`, the whole run waits as long as that field
//! says, and sends the request again. It repeats a request up to four times, and waits at least
//! 0.1, 0.3, 0.9 and 2.7 seconds. If a pause is longer than two seconds and than half of the
//! remaining time, only that operation waits, and the others go on.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant, SystemTime};

use counterpart_values::bodies::WrongPart;

use super::long_lists::shortened;
use super::options::Plan;
use super::probe::Sent;
use super::safety::gate::Cleared;
use crate::client::{Client, Failure, Response, SendError};
use crate::excerpt::Excerpt;
use crate::operation_index::OperationIndex;
use crate::trial_count::Hindrance;

/// An operation is given up after this many requests without a response, since each may take until
/// the timeout.
const MAX_UNANSWERED: usize = 3;
/// It is also given up after this many requests in a row for which waiting was in vain.
const MAX_POSTPONED: usize = 2;
/// The least pause before each repetition of a request. Many servers send no `Retry-After`, or
/// round it down to 0.
const BACKOFF_MILLIS: [u64; 4] = [100, 300, 900, 2_700];
/// The whole run waits this long, however little time it has left.
const SHORT_PAUSE: Duration = Duration::from_secs(2);

pub(crate) struct Sender {
    /// With the base path, and with all secrets. It's private because it can send any request.
    client: Client,
    /// The same with the URL that the user passed.
    given: Client,
    started: Instant,
    /// All points in time count from the start, so that no `--time` can overflow the clock.
    end: Duration,
    end_of_tests: Duration,
    /// The end of the tests, and then that of the clean-up.
    end_of_phase: Duration,
    /// The duration of the first reads, which the clock leaves out.
    discounted: Duration,
    sent: u32,
    /// Maximum number of counted requests to each operation.
    limit: usize,
    interruption: Arc<AtomicBool>,
    /// Set once no operation can get another request.
    stop: Option<Hindrance>,
    /// `None` is the key for undeclared paths and methods.
    states: HashMap<Option<OperationIndex>, OperationState>,
    /// The operations that have returned a list that was [`shortened`].
    pub(crate) with_long_lists: HashSet<OperationIndex>,
}

#[derive(Clone, Copy, Default)]
struct OperationState {
    counted: usize,
    /// The part of the limit that only a life cycle may use.
    kept: usize,
    unanswered: usize,
    postponed: usize,
    /// The server has asked for no request before this time.
    resumes: Duration,
}

pub(crate) struct Delivery {
    pub(crate) response: Response,
    /// The first response, if it asked for a pause and the request was then repeated.
    pub(crate) postponement: Option<Response>,
}

impl Sender {
    pub(crate) fn new(client: Client, plan: &Plan) -> Self {
        let options = &plan.options;
        // The last fifth is for removing the test data.
        let end = options.time;
        let end_of_tests = if plan.allows_writes() { end / 5 * 4 } else { end };
        let client = client.accepting_only_decodable();
        Self {
            given: client.clone(),
            client,
            started: Instant::now(),
            end,
            end_of_tests,
            end_of_phase: end_of_tests,
            discounted: Duration::ZERO,
            sent: 0,
            limit: options.requests,
            interruption: Arc::clone(&plan.interruption),
            stop: None,
            states: HashMap::new(),
            with_long_lists: HashSet::new(),
        }
    }

    pub(crate) fn base(&self) -> &str {
        self.client.base()
    }

    /// Sends later requests to this path below the user's URL.
    pub(crate) fn set_base_path(&mut self, path: &str) {
        self.client = self.given.below(path);
    }

    /// The value of a header that's added to each request.
    pub(crate) fn header(&self, name: &str) -> Option<&str> {
        self.client.header(name)
    }

    pub(crate) fn redact(&self, text: &str) -> String {
        self.client.redact(text)
    }

    pub(crate) fn redact_for_id(&self, text: &str) -> String {
        self.client.redact_for_id(text)
    }

    pub(crate) fn curl(&self, sent: &Sent) -> String {
        self.client.curl_without(&sent.request, &sent.without)
    }

    pub(crate) fn excerpt(&self, response: &Response, part: Option<&WrongPart>) -> Excerpt {
        Excerpt::new(response, part, &self.client)
    }

    pub(crate) fn now(&self) -> Duration {
        self.started.elapsed()
    }

    pub(crate) fn end_of_tests(&self) -> Duration {
        self.end_of_tests
    }

    pub(crate) fn begin_clean_up(&mut self) {
        self.end_of_phase = self.end;
    }

    /// Turns the clock back, and forgets the failures since then, so that the first reads take
    /// nothing from the tests. A pause that the server asked for still holds, unless it would
    /// keep an operation from getting the one response that the report needs to explain it.
    pub(crate) fn discount_since(&mut self, start: Duration) {
        self.discounted = self.now().saturating_sub(start);
        self.started += self.discounted;
        self.sent = 0;
        self.stop = None;
        self.states.retain(|_, state| state.resumes <= self.end);
        for state in self.states.values_mut() {
            let resumes = state.resumes.saturating_sub(self.discounted);
            *state = OperationState { resumes, ..OperationState::default() };
        }
    }

    /// Makes time to read the existing data twice with pauses, even if the tests used it all up.
    pub(crate) fn begin_comparison(&mut self, pauses: Duration) {
        let needed = self.discounted * 2 + self.end / 5 + pauses;
        self.end = self.end.max(self.now().saturating_add(needed));
        self.end_of_phase = self.end;
    }

    pub(crate) fn is_out_of_time(&self) -> bool {
        self.now() > self.end_of_tests || self.stop == Some(Hindrance::Busy)
    }

    pub(crate) fn is_interrupted(&self) -> bool {
        self.interruption.load(Ordering::Relaxed)
    }

    pub(crate) fn have_tests_ended(&self) -> bool {
        self.stop.is_some() || self.is_out_of_time() || self.is_interrupted()
    }

    /// `12 of 60 s, 340 requests: ` and an activity, for the progress line.
    pub(crate) fn progress(&self, activity: &str) -> String {
        let (now, end) = (self.now().as_secs(), self.end.as_secs());
        format!("{now} of {end} s, {} requests: {activity} …", self.sent)
    }

    /// The time that the run has needed for each request so far.
    pub(crate) fn pace(&self) -> Duration {
        self.now() / self.sent.max(1)
    }

    /// Whether the next request to an operation would have to wait.
    pub(crate) fn is_paused(&self, at: OperationIndex) -> bool {
        self.state(Some(at)).resumes > self.now() && self.hindrance(Some(at)).is_none()
    }

    /// The reason for which an operation can get no request at all, not even to clean up.
    pub(crate) fn hindrance(&self, at: Option<OperationIndex>) -> Option<Hindrance> {
        let state = self.state(at);
        if self.stop.is_some() {
            self.stop
        } else if state.unanswered >= MAX_UNANSWERED {
            Some(Hindrance::NoResponse)
        } else if state.postponed >= MAX_POSTPONED || state.resumes > self.end_of_phase {
            Some(Hindrance::Busy)
        } else {
            (self.now() > self.end).then_some(Hindrance::Time)
        }
    }

    /// The reason for which an operation can get no further trial.
    pub(crate) fn hindrance_to_trial(&self, at: OperationIndex) -> Option<Hindrance> {
        match self.hindrance(Some(at)) {
            None if self.is_interrupted() => Some(Hindrance::Interruption),
            None if self.have_tests_ended() => Some(Hindrance::Time),
            None if self.requests_left(at) == 0 => Some(Hindrance::Requests),
            other => other,
        }
    }

    /// Returns true if an operation may get a request that does not count towards its limit: one
    /// that finds or removes test data, or reads existing data again.
    pub(crate) fn may_send_uncounted(&self, at: OperationIndex) -> bool {
        self.hindrance(Some(at)).is_none()
    }

    /// Counts a request towards the limit of its operation.
    pub(crate) fn count(&mut self, at: OperationIndex) {
        self.states.entry(Some(at)).or_default().counted += 1;
    }

    pub(crate) fn counted(&self, at: OperationIndex) -> usize {
        self.state(Some(at)).counted
    }

    /// Holds back some requests of an operation, until this is called with 0.
    pub(crate) fn keep(&mut self, at: OperationIndex, count: usize) {
        self.states.entry(Some(at)).or_default().kept = count;
    }

    pub(crate) fn requests_left(&self, at: OperationIndex) -> usize {
        let state = self.state(Some(at));
        self.limit.saturating_sub(state.counted + state.kept)
    }

    /// Sends a request, and retries it while the server asks for a pause. The caller has checked
    /// that there is no [hindrance](Self::hindrance).
    pub(crate) fn send(&mut self, cleared: &Cleared) -> Result<Delivery, Failure> {
        let at = cleared.operation();
        self.sleep_until(self.state(at).resumes.min(self.end_of_phase));

        let mut backoffs = BACKOFF_MILLIS.into_iter().map(Duration::from_millis);
        let mut postponement = None;
        let mut waited = Duration::ZERO;
        let response = loop {
            let response = self.send_once(cleared)?;
            let Some(asked) = requested_pause(&response, SystemTime::now()) else {
                self.states.entry(at).or_default().postponed = 0;
                break response;
            };

            let backoff = backoffs.next();
            let pause = asked.max(backoff.unwrap_or_default());
            let resumes = self.now().saturating_add(pause);
            self.states.entry(at).or_default().resumes = resumes;

            // A limit may apply to this operation only, so it must not use up the others' time.
            waited = waited.saturating_add(pause);
            let affordable = self.end_of_phase.saturating_sub(self.now()) / 2;
            if backoff.is_none() || waited > affordable.max(SHORT_PAUSE) {
                self.states.entry(at).or_default().postponed += 1;
                break response;
            }
            if resumes > self.end {
                self.stop = Some(Hindrance::Busy);
                break response;
            }

            postponement.get_or_insert(response);
            self.sleep_until(resumes);
        };
        Ok(Delivery { response, postponement })
    }

    /// Sends a request whose failure is no finding, unless there is a hindrance.
    pub(crate) fn read(&mut self, cleared: &Cleared) -> Option<Response> {
        if self.hindrance(cleared.operation()).is_some() {
            return None;
        }
        self.send(cleared).ok().map(|delivery| delivery.response)
    }

    fn send_once(&mut self, cleared: &Cleared) -> Result<Response, Failure> {
        self.sent = self.sent.saturating_add(1);
        let mut result = self.client.send_decoding(cleared.request(), &cleared.sent().without);

        if let Ok(response) = &mut result
            && let Some(body) = shortened(&response.body)
        {
            response.body = body;
            self.with_long_lists.extend(cleared.operation());
        }
        if let Err(Failure { error, .. }) = &result {
            self.states.entry(cleared.operation()).or_default().unanswered += 1;
            if matches!(error, SendError::Unreachable(_)) {
                self.stop = Some(Hindrance::NoResponse);
            }
        }
        result
    }

    fn state(&self, at: Option<OperationIndex>) -> OperationState {
        self.states.get(&at).copied().unwrap_or_default()
    }

    fn sleep_until(&self, time: Duration) {
        std::thread::sleep(time.saturating_sub(self.now()));
    }
}

/// Returns true if the server has not looked at a request, and wants it again later.
pub(crate) fn is_postponement(response: &Response) -> bool {
    // GitHub, for one, limits the rate with status 403.
    response.status == 429
        || (matches!(response.status, 403 | 503) && response.header("retry-after").is_some())
}

/// The pause for which a response asks. It is zero if the response names none.
fn requested_pause(response: &Response, now: SystemTime) -> Option<Duration> {
    if !is_postponement(response) {
        return None;
    }

    let text = response.header("retry-after").unwrap_or_default().trim();
    if let Some(seconds) = text.parse::<f64>().ok().filter(|seconds| *seconds >= 0.0) {
        return Some(Duration::try_from_secs_f64(seconds).unwrap_or(Duration::MAX));
    }

    // The server's clock may differ from ours.
    let date = |text: &str| httpdate::parse_http_date(text).ok();
    let now = response.header("date").and_then(date).unwrap_or(now);
    Some(date(text).and_then(|end| end.duration_since(now).ok()).unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seconds(status: u16, fields: &[(&str, &str)]) -> Option<u64> {
        let headers = fields.iter().map(|(name, value)| ((*name).into(), (*value).into()));
        let response = Response { status, headers: headers.collect(), body: Vec::new() };
        let now = SystemTime::UNIX_EPOCH + Duration::from_secs(784_111_717);
        requested_pause(&response, now).map(|pause| pause.as_secs())
    }

    #[test]
    fn a_pause_is_a_number_of_seconds_or_a_date() {
        let date = ("retry-after", "Sun, 06 Nov 1994 08:49:37 GMT");
        assert_eq!(seconds(429, &[("retry-after", "7")]), Some(7));
        assert_eq!(seconds(503, &[date]), Some(60));
        assert_eq!(seconds(403, &[date, ("date", "Sun, 06 Nov 1994 08:49:35 GMT")]), Some(2));
        assert_eq!(seconds(429, &[("retry-after", "99999999999999999999999")]), Some(u64::MAX));
        for unusable in ["", "-1", "soon", "NaN", "Sun, 06 Nov 1983 08:49:37 GMT"] {
            assert_eq!(seconds(429, &[("retry-after", unusable)]), Some(0), "{unusable}");
        }
    }

    #[test]
    fn other_responses_ask_for_no_pause() {
        assert_eq!(seconds(503, &[]), None);
        assert_eq!(seconds(202, &[("retry-after", "7")]), None);
    }
}
