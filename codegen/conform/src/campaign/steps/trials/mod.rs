//! Sends the variants of the baselines, and shares the time of a run among the operations.
//!
//! Each operation has an [`Agenda`], and works on it in turns. A turn is an equal share of the time
//! that is left, so what one operation does not need goes to the others. With enough time, each
//! finishes in its first turn, and the order of the requests depends only on the seed.
//!
//! A [`Tester`] performs the tasks. `variants` lists the trials, `verdict` sends and judges them,
//! and `combination` combines those that were accepted. `protos` knows what ProtoJSON leaves open,
//! and `duplicates` recognises a value that is only refused because another resource has it.

mod combination;
mod duplicates;
mod protos;
mod variants;
mod verdict;

use std::collections::{HashMap, VecDeque};
use std::hash::Hash;
use std::rc::Rc;
use std::time::Duration;

use counterpart_values::resources::is_reading;
use serde_json::Value;

use crate::campaign::findings::Record;
use crate::campaign::probe::{Exchange, Probe, Purpose};
use crate::campaign::sender::Sender;
use crate::campaign::session::Session;
use crate::draft::{Layout, Spot};
use crate::operation_index::OperationIndex;
use crate::report::{Outcome, Report};
use crate::trial_count::Hindrance;
use combination::{Combination, Transition};
use variants::{Expectation, Trial};
use verdict::{Control, Series};

/// The time after the run in which the remaining trials are listed, only to count them.
const TIME_FOR_COUNTING: Duration = Duration::from_secs(2);

/// The trials that have yet to take place.
pub(crate) struct Trials<'c> {
    agendas: Vec<Agenda<'c>>,
}

/// The work that is left for an operation.
struct Agenda<'c> {
    at: OperationIndex,
    tasks: VecDeque<Task<'c>>,
    baseline: Control<'c>,
    /// For the media type whose tasks come next.
    series: Series<'c>,
}

/// Sends and judges the trials of one operation in one media type.
struct Tester<'t, 'c> {
    session: &'t mut Session<'c>,
    at: OperationIndex,
    series: &'t mut Series<'c>,
}

/// Tasks that list others put them at the front of the agenda.
enum Task<'c> {
    /// Lists the trials of the baseline. The requests that the operation has left are divided among
    /// `shares` media types.
    ListTrials {
        shares: usize,
    },
    /// Sends the baseline in another media type, and lists the trials of that.
    ChangeMediaType {
        layout: Rc<Layout<'c>>,
        shares: usize,
    },
    Trial(Trial<'c>),
    /// Checks that the last refusals were due to the trials.
    ConfirmRefusals,
    ListCombinations,
    Combination(Combination<'c>),
    Transition(Transition<'c>),
    ListReads,
    Read(Probe<'c>),
}

impl<'c> Trials<'c> {
    /// The trials of those operations that have let the caller in.
    pub(crate) fn new(session: &mut Session<'c>, operations: &[OperationIndex]) -> Self {
        // An operation without a baseline can still succeed, as a `DELETE` does in the clean-up.
        for at in operations {
            if session.sender.have_tests_ended() && session.known.baseline(*at).is_none() {
                miss_unlisted_trials(session, *at);
            }
        }

        let mut agendas: Vec<_> =
            operations.iter().filter_map(|at| Agenda::new(session, *at)).collect();
        // Reading comes last, so that lists contain the resources with unusual values.
        agendas.sort_by_key(|agenda| is_reading(session.known.operation(agenda.at)));
        Self { agendas }
    }

    pub(crate) fn is_finished(&self) -> bool {
        self.agendas.is_empty()
    }

    pub(crate) fn append(&mut self, other: Self) {
        self.agendas.extend(other.agendas);
    }

    /// Gives the operations turns until they are finished, or have used their part of the time.
    /// `later` is the number of shares that are kept for other work.
    pub(crate) fn take_turns(
        &mut self,
        session: &mut Session<'c>,
        later: usize,
        report: &mut Report,
    ) {
        let agendas = &mut self.agendas;
        let sender = &session.sender;
        let end =
            end_of_shares(sender, sender.end_of_tests(), agendas.len(), agendas.len() + later);

        while !agendas.is_empty()
            && !session.sender.have_tests_ended()
            && session.sender.now() <= end
        {
            // An operation whose server has asked for a pause lets the others go first.
            let must_wait = agendas.iter().all(|agenda| session.sender.is_paused(agenda.at));
            if must_wait && later > 0 {
                return;
            }

            let count = agendas.len();
            for (done, agenda) in agendas.iter_mut().enumerate() {
                let sender = &session.sender;
                if !sender.have_tests_ended() && (must_wait || !sender.is_paused(agenda.at)) {
                    let operation = session.known.title(agenda.at);
                    let activity = format!("checking {operation} ({} of {count})", done + 1);
                    report.progress(&sender.progress(&activity));
                    let end_of_turn = end_of_shares(sender, end, 1, count - done);
                    agenda.take_turn(session, end_of_turn);
                }
            }
            agendas.retain(|agenda| !agenda.tasks.is_empty());
        }
    }

    /// Counts the trials that the end of the run has prevented. It sends nothing.
    pub(crate) fn count_unfinished(self, session: &mut Session<'c>) {
        let end = session.sender.now() + TIME_FOR_COUNTING;
        for mut agenda in self.agendas {
            while let Some(task) = agenda.tasks.pop_front() {
                if task.lists_trials() && session.sender.now() > end {
                    miss_unlisted_trials(session, agenda.at);
                } else {
                    agenda.perform(session, task);
                }
            }
        }
    }
}

impl<'c> Agenda<'c> {
    fn new(session: &Session<'c>, at: OperationIndex) -> Option<Self> {
        let record = &session.records[at];
        if record.reach.responses.is_empty() || record.refuses_caller() {
            return None;
        }
        let baseline = Control::from_baseline(session.known.baseline(at)?, &record.findings);

        let mut others = session.known.operations[at].layouts.clone();
        others.retain(|layout| !Rc::ptr_eq(layout, &baseline.draft.layout));
        let count = others.len();

        let mut tasks = VecDeque::from([Task::ListTrials { shares: count + 1 }]);
        for (done, layout) in others.into_iter().enumerate() {
            tasks.push_back(Task::ChangeMediaType { layout, shares: count - done });
        }
        tasks.push_back(Task::ListReads);
        Some(Self { at, tasks, series: Series::new(baseline.clone(), None), baseline })
    }

    fn take_turn(&mut self, session: &mut Session<'c>, end: Duration) {
        let sent = session.sender.counted(self.at);
        self.prioritise(&session.sender, end);

        while let Some(task) = self.tasks.pop_front() {
            let lists_trials = task.lists_trials();
            self.perform(session, task);
            let sender = &session.sender;
            if lists_trials {
                self.prioritise(sender, end);
            }

            // However short a turn is, it has one request.
            let is_over = sender.now() > end && sender.counted(self.at) > sent;
            if is_over || sender.have_tests_ended() || sender.is_paused(self.at) {
                return;
            }
        }
    }

    /// If the next trials will not fit into a turn, those that are likeliest to find a fault come
    /// first, and the inputs alternate.
    fn prioritise(&mut self, sender: &Sender, end: Duration) {
        let count = self.tasks.iter().take_while(|task| matches!(task, Task::Trial(_))).count();
        let needed = sender.pace().saturating_mul(as_factor(count));
        if needed <= end.saturating_sub(sender.now()) {
            return;
        }

        let mut occurrences = HashMap::<_, usize>::new();
        let mut ranked = Vec::new();
        for task in self.tasks.drain(..count) {
            let Task::Trial(trial) = task else { continue };
            let urgency = urgency(&trial);
            let is_valid = trial.probe.purpose == Purpose::Valid;
            let occurrence =
                occurrences.entry((trial.spot.clone(), urgency, is_valid)).or_default();
            *occurrence += 1;

            let round = if urgency == Urgency::Structure { 0 } else { *occurrence };
            ranked.push(((urgency, round), trial));
        }
        ranked.sort_by_key(|(rank, _)| *rank);
        self.prepend(ranked.into_iter().map(|(_, trial)| Task::Trial(trial)).collect());
    }

    fn perform(&mut self, session: &mut Session<'c>, task: Task<'c>) {
        let at = self.at;
        let mut tester = Tester { session, at, series: &mut self.series };
        let mut next = Vec::new();

        match task {
            Task::ListTrials { shares } => {
                let trials = tester.trials(&self.baseline.draft, 0);
                next = tester.begin_series(self.baseline.clone(), trials, shares);
            }
            Task::ChangeMediaType { layout, shares } => {
                if let Some((base, trials)) = tester.change_media_type(&self.baseline, &layout) {
                    next = tester.begin_series(base, trials, shares);
                }
            }
            Task::Trial(trial) => tester.run_in_series(trial),
            Task::ConfirmRefusals => tester.confirm_refusals(),
            Task::ListCombinations => next = tester.combinations(),
            Task::Combination(combination) => {
                // The cause of a server error would come back in many combinations.
                if tester.send_combination(combination) {
                    self.tasks.retain(|task| !matches!(task, Task::Combination(_)));
                }
            }
            Task::Transition(transition) => tester.send_transition(&transition),
            Task::ListReads => {
                next.extend(tester.further_reads(&self.baseline.draft).into_iter().map(Task::Read));
            }
            Task::Read(probe) => {
                session.count_trial(at, |session| session.send(at, &probe));
            }
        }
        self.prepend(next);
    }

    fn prepend(&mut self, tasks: Vec<Task<'c>>) {
        tasks.into_iter().rev().for_each(|task| self.tasks.push_front(task));
    }
}

impl Task<'_> {
    fn lists_trials(&self) -> bool {
        matches!(self, Self::ListTrials { .. } | Self::ChangeMediaType { .. })
    }
}

impl<'c> Tester<'_, 'c> {
    /// Returns the tasks of the new series.
    fn begin_series(
        &mut self,
        base: Control<'c>,
        mut trials: Vec<Trial<'c>>,
        shares: usize,
    ) -> Vec<Task<'c>> {
        // A third is kept for confirming refusals, and for creating and reading the resources of
        // other operations.
        self.select(&mut trials, self.session.sender.requests_left(self.at) * 2 / 3 / shares);

        let full = self.full(&base.draft);
        *self.series = Series::new(base, full);
        let trials = trials.into_iter().map(Task::Trial);
        trials.chain([Task::ConfirmRefusals, Task::ListCombinations]).collect()
    }

    /// Keeps at most `most` trials, in their order. Additions and trials with a definite
    /// expectation are preferred.
    fn select(&mut self, trials: &mut Vec<Trial<'c>>, most: usize) {
        let rank = |trial: &Trial<'_>| {
            let is_open = trial.expectation == Expectation::Declared;
            (!trial.is_addition, is_open, self.session.builder.random().number())
        };
        let ranks: Vec<_> = trials.iter().map(rank).collect();
        let mut sorted = ranks.clone();
        sorted.sort_unstable();

        if let Some(limit) = sorted.get(most) {
            self.record().reach.trials.miss(trials.len() - most, Hindrance::Requests);
            let mut ranks = ranks.iter();
            trials.retain(|_| ranks.next().is_some_and(|rank| rank < limit));
        }
    }

    fn send_renewed(&mut self, probe: Probe<'c>, changed: Option<&Spot>) -> Option<Exchange> {
        self.session.send_renewed(self.at, probe, changed)
    }

    fn record(&mut self) -> &mut Record {
        &mut self.session.records[self.at]
    }
}

/// Records that an operation lacks an unknown number of trials.
fn miss_unlisted_trials(session: &mut Session<'_>, at: OperationIndex) {
    let hindrance = session.sender.hindrance_to_trial(at);
    let trials = &mut session.records[at].reach.trials;
    trials.miss(1, hindrance.unwrap_or(Hindrance::Time));
    trials.is_lower_bound = true;
}

/// The time at which `part` of `whole` equal shares of the time until `end` have passed.
fn end_of_shares(sender: &Sender, end: Duration, part: usize, whole: usize) -> Duration {
    let now = sender.now();
    let share = end.saturating_sub(now) / as_factor(whole.max(1));
    now.saturating_add(share * as_factor(part))
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Urgency {
    /// Adds a part or selects a variant. The trials within that are compared with this one.
    Structure,
    /// The other response would be a failure.
    Definite,
    Other,
}

fn urgency(trial: &Trial<'_>) -> Urgency {
    let value = trial.spot.as_ref().and_then(|spot| trial.probe.draft.at(spot));
    let is_variant = trial.probe.purpose == Purpose::Valid && value.is_some_and(Value::is_object);
    match trial.expectation {
        _ if trial.is_addition || is_variant => Urgency::Structure,
        Expectation::Accepted(Outcome::Fail) | Expectation::Refused(Outcome::Fail) => {
            Urgency::Definite
        }
        _ => Urgency::Other,
    }
}

fn as_factor(count: usize) -> u32 {
    u32::try_from(count).unwrap_or(u32::MAX)
}
