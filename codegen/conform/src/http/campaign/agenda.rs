//! Shares the time of a run among the operations, and counts the trials that do not take place.
//!
//! Each operation has an [`Agenda`], and works on it in turns. A turn is an equal share of the time
//! that is left, so what one operation does not need goes to the others. With enough time, each
//! finishes in its first turn, and the order of the requests depends only on the seed.

use std::collections::{HashMap, VecDeque};
use std::rc::Rc;
use std::time::Duration;

use counterpart_values::resources::{is_reading, title};
use serde_json::Value;

use super::Campaign;
use super::sending::exchange::{Exchange, Probe, Purpose};
use super::steps::combination::{Combination, Transition};
use super::steps::trials::{Expectation, Trial};
use super::steps::verdict::{Control, Series};
use crate::http::draft::Layout;
use crate::http::report::{Outcome, Report};
use crate::http::trial_count::Hindrance;

/// The time after the run in which the remaining trials are listed, only to count them.
const TIME_FOR_COUNTING: Duration = Duration::from_secs(2);

/// The work that is left for an operation.
pub(super) struct Agenda<'c> {
    at: usize,
    tasks: VecDeque<Task<'c>>,
    baseline: Control<'c>,
    /// For the media type whose tasks come next.
    series: Series<'c>,
}

/// Tasks that list others put them at the front of the agenda.
pub(super) enum Task<'c> {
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

impl<'c> Campaign<'c> {
    /// The agendas of those operations that have let the caller in.
    pub(super) fn agendas(&self, operations: &[usize]) -> Vec<Agenda<'c>> {
        let mut agendas: Vec<_> = operations.iter().filter_map(|at| self.agenda(*at)).collect();
        // Reading comes last, so that lists contain the resources with unusual values.
        agendas.sort_by_key(|agenda| is_reading(self.operation(agenda.at)));
        agendas
    }

    fn agenda(&self, at: usize) -> Option<Agenda<'c>> {
        let progress = &self.progress[at];
        if progress.reach.responses.is_empty() || progress.refuses_caller() {
            return None;
        }
        let baseline = self.baseline_control(at)?;

        let mut others = progress.layouts.clone();
        others.retain(|layout| !Rc::ptr_eq(layout, &baseline.draft.layout));
        let count = others.len();

        let mut tasks = VecDeque::from([Task::ListTrials { shares: count + 1 }]);
        for (done, layout) in others.into_iter().enumerate() {
            tasks.push_back(Task::ChangeMediaType { layout, shares: count - done });
        }
        tasks.push_back(Task::ListReads);
        Some(Agenda { at, tasks, series: Series::new(baseline.clone(), None), baseline })
    }

    /// Gives the agendas turns until they are finished, or have used their part of the time.
    /// `later` is the number of shares that are kept for other work. Finished agendas are removed.
    pub(super) fn take_turns(
        &mut self,
        agendas: &mut Vec<Agenda<'c>>,
        later: usize,
        report: &mut Report,
    ) {
        let all = agendas.len() + later;
        let end = self.end_of_shares(self.sender.end_of_tests(), agendas.len(), all);

        while !agendas.is_empty() && !self.has_ended() && self.sender.now() <= end {
            // An operation whose server has asked for a pause lets the others go first.
            let is_paused = |agenda: &Agenda<'_>| self.sender.is_paused(agenda.at);
            let must_wait = agendas.iter().all(is_paused);
            if must_wait && later > 0 {
                return;
            }

            let count = agendas.len();
            for (done, agenda) in agendas.iter_mut().enumerate() {
                if !self.has_ended() && (must_wait || !self.sender.is_paused(agenda.at)) {
                    let operation = title(self.operation(agenda.at));
                    let activity = format!("checking {operation} ({} of {count})", done + 1);
                    report.progress(&self.sender.progress(&activity));
                    self.take_turn(agenda, self.end_of_shares(end, 1, count - done));
                }
            }
            agendas.retain(|agenda| !agenda.tasks.is_empty());
        }
    }

    /// The time at which `part` of `whole` equal shares of the time until `end` have passed.
    fn end_of_shares(&self, end: Duration, part: usize, whole: usize) -> Duration {
        let now = self.sender.now();
        let share = end.saturating_sub(now) / as_factor(whole.max(1));
        now.saturating_add(share * as_factor(part))
    }

    fn take_turn(&mut self, agenda: &mut Agenda<'c>, end: Duration) {
        let at = agenda.at;
        let sent = self.progress[at].sent;
        self.prioritise(agenda, end);

        while let Some(task) = agenda.tasks.pop_front() {
            let lists_trials =
                matches!(task, Task::ListTrials { .. } | Task::ChangeMediaType { .. });
            self.perform(agenda, task);
            if lists_trials {
                self.prioritise(agenda, end);
            }

            // However short a turn is, it has one request.
            let is_over = self.sender.now() > end && self.progress[at].sent > sent;
            if is_over || self.has_ended() || self.sender.is_paused(at) {
                return;
            }
        }
    }

    /// If the next trials will not fit into a turn, those that are likeliest to find a fault come
    /// first, and the inputs alternate.
    fn prioritise(&self, agenda: &mut Agenda<'c>, end: Duration) {
        let count = agenda.tasks.iter().take_while(|task| matches!(task, Task::Trial(_))).count();
        let needed = self.sender.pace().saturating_mul(as_factor(count));
        if needed <= end.saturating_sub(self.sender.now()) {
            return;
        }

        let mut occurrences = HashMap::<_, usize>::new();
        let mut ranked = Vec::new();
        for task in agenda.tasks.drain(..count) {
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
        agenda.prepend(ranked.into_iter().map(|(_, trial)| Task::Trial(trial)).collect());
    }

    /// Counts the trials of agendas that the end of the run has interrupted. It sends nothing.
    pub(super) fn count_unfinished(&mut self, agendas: Vec<Agenda<'c>>) {
        let end = self.sender.now() + TIME_FOR_COUNTING;
        for mut agenda in agendas {
            while let Some(task) = agenda.tasks.pop_front() {
                let is_slow =
                    matches!(task, Task::ListTrials { .. } | Task::ChangeMediaType { .. });
                if is_slow && self.sender.now() > end {
                    let hindrance = self.hindrance(agenda.at).unwrap_or(Hindrance::Time);
                    let trials = &mut self.progress[agenda.at].reach.trials;
                    trials.miss(1, hindrance);
                    trials.is_lower_bound = true;
                } else {
                    self.perform(&mut agenda, task);
                }
            }
        }
    }

    fn perform(&mut self, agenda: &mut Agenda<'c>, task: Task<'c>) {
        let at = agenda.at;
        match task {
            Task::ListTrials { shares } => {
                let trials = self.trials(at, &agenda.baseline.draft, 0);
                self.begin_series(agenda, agenda.baseline.clone(), trials, shares);
            }
            Task::ChangeMediaType { layout, shares } => {
                if let Some((base, trials)) = self.change_media_type(at, &agenda.baseline, &layout)
                {
                    self.begin_series(agenda, base, trials, shares);
                }
            }
            Task::Trial(trial) => self.run_in_series(at, &mut agenda.series, trial),
            Task::ConfirmRefusals => self.confirm_refusals(at, &agenda.series),
            Task::ListCombinations => agenda.prepend(self.combinations(at, &agenda.series)),
            Task::Combination(combination) => {
                // The cause of a server error would come back in many combinations.
                if self.send_combination(at, combination, &agenda.series) {
                    agenda.tasks.retain(|task| !matches!(task, Task::Combination(_)));
                }
            }
            Task::Transition(transition) => self.send_transition(at, &transition),
            Task::ListReads => {
                let probes = self.further_reads(at, &agenda.baseline.draft);
                agenda.prepend(probes.into_iter().map(Task::Read).collect());
            }
            Task::Read(probe) => {
                self.count_trial(at, |campaign| campaign.send(at, &probe));
            }
        }
    }

    fn begin_series(
        &mut self,
        agenda: &mut Agenda<'c>,
        base: Control<'c>,
        mut trials: Vec<Trial<'c>>,
        shares: usize,
    ) {
        // A third is kept for confirming refusals, and for creating and reading the resources of
        // other operations.
        let at = agenda.at;
        self.select(at, &mut trials, self.requests_left(at) * 2 / 3 / shares);

        let full = self.full(at, &base.draft);
        agenda.series = Series::new(base, full);
        let trials = trials.into_iter().map(Task::Trial);
        agenda.prepend(trials.chain([Task::ConfirmRefusals, Task::ListCombinations]).collect());
    }

    /// Keeps at most `most` trials, in their order. Additions and trials with a definite
    /// expectation are preferred.
    fn select(&mut self, at: usize, trials: &mut Vec<Trial<'c>>, most: usize) {
        let rank = |trial: &Trial<'_>| {
            let is_open = trial.expectation == Expectation::Declared;
            (!trial.is_addition, is_open, self.builder.random().number())
        };
        let ranks: Vec<_> = trials.iter().map(rank).collect();
        let mut sorted = ranks.clone();
        sorted.sort_unstable();

        if let Some(limit) = sorted.get(most) {
            self.progress[at].reach.trials.miss(trials.len() - most, Hindrance::Requests);
            let mut ranks = ranks.iter();
            trials.retain(|_| ranks.next().is_some_and(|rank| rank < limit));
        }
    }

    /// Makes a trial with `send` if the limits allow it, and counts it. Returns `None` unless a
    /// response says something about the request.
    pub(super) fn count_trial(
        &mut self,
        at: usize,
        send: impl FnOnce(&mut Self) -> Option<Exchange>,
    ) -> Option<Exchange> {
        let requests_before = self.progress[at].sent;
        let exchange = if self.hindrance(at).is_none() { send(self) } else { None };
        let hindrance = match &exchange {
            Some(exchange) => exchange.is_inconclusive.then_some(Hindrance::Busy),
            None => self.hindrance(at),
        };

        let progress = &mut self.progress[at];
        match hindrance {
            Some(hindrance) => progress.reach.trials.miss(1, hindrance),
            None if progress.sent == requests_before => progress.reach.trials.withheld += 1,
            None => progress.reach.trials.made += 1,
        }
        exchange.filter(|exchange| !exchange.is_inconclusive)
    }
}

impl<'c> Agenda<'c> {
    fn prepend(&mut self, tasks: Vec<Task<'c>>) {
        tasks.into_iter().rev().for_each(|task| self.tasks.push_front(task));
    }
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
