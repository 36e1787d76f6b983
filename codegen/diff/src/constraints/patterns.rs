//! Decides whether one regular expression matches every string that others match.
//!
//! Their automata read all possible strings together, until a string is found that all but the
//! first one match, or no new combination of states is left.

use std::collections::{HashSet, VecDeque};
use std::sync::OnceLock;

use regex_automata::MatchKind;
use regex_automata::hybrid::LazyStateID;
use regex_automata::hybrid::dfa::{Cache, DFA};
use regex_automata::nfa::thompson::{self, pikevm::PikeVM};
use regex_automata::util::start;

/// Maximum number of combinations of states.
const MOST_STATES: usize = 10_000;

/// A regular expression in the syntax of the crate `regex`. It is compiled when it first has to
/// match a string.
#[derive(Debug)]
pub struct Expression {
    text: String,
    compiled: OnceLock<Option<PikeVM>>,
}

impl PartialEq for Expression {
    fn eq(&self, other: &Self) -> bool {
        self.text == other.text
    }
}

impl Expression {
    pub(super) fn new(text: &str) -> Self {
        Self { text: text.to_owned(), compiled: OnceLock::new() }
    }

    pub(super) fn as_str(&self) -> &str {
        &self.text
    }

    /// `None` if the expression is too large.
    pub(super) fn is_match(&self, text: &str) -> Option<bool> {
        let compile = || PikeVM::builder().thompson(within_size_limit()).build(&self.text).ok();
        let compiled = self.compiled.get_or_init(compile).as_ref()?;
        Some(compiled.is_match(&mut compiled.create_cache(), text))
    }
}

/// Nested repetitions multiply, so a short expression can need any amount of memory. The limit is
/// that of `regex`.
fn within_size_limit() -> thompson::Config {
    thompson::Config::new().nfa_size_limit(Some(10 << 20))
}

/// Returns true if `wide` certainly matches every string that all of `narrow` match.
pub(super) fn includes(wide: &str, narrow: &[&str]) -> bool {
    search(wide, narrow).unwrap_or(false)
}

/// Returns `None` if the expressions are too large.
fn search(wide: &str, narrow: &[&str]) -> Option<bool> {
    let mut wide = Automaton::new(wide)?;
    let mut narrow: Vec<Automaton> =
        narrow.iter().copied().map(Automaton::new).collect::<Option<_>>()?;
    let mut classes = HashSet::new();
    let class = |byte| {
        narrow
            .iter()
            .chain([&wide])
            .map(|one| one.dfa.byte_classes().get(byte))
            .collect::<Vec<u8>>()
    };
    let bytes: Vec<u8> = (0..=u8::MAX).filter(|byte| classes.insert(class(*byte))).collect();

    let first =
        (wide.start()?, narrow.iter_mut().map(Automaton::start).collect::<Option<Vec<State>>>()?);
    // Breadth first, since most differences show in short strings.
    let mut seen = HashSet::from([first.clone()]);
    let mut waiting = VecDeque::from([first]);
    while let Some((in_wide, in_narrow)) = waiting.pop_front() {
        let mut all_match = true;
        for (automaton, state) in narrow.iter_mut().zip(&in_narrow) {
            all_match &= automaton.matches_at_end(*state)?;
        }
        if all_match && !wide.matches_at_end(in_wide)? {
            return Some(false);
        }
        for byte in &bytes {
            let steps = narrow
                .iter_mut()
                .zip(&in_narrow)
                .map(|(automaton, state)| automaton.next(*state, *byte));
            let next = (wide.next(in_wide, *byte)?, steps.collect::<Option<Vec<State>>>()?);
            let is_dead = |state: &State| matches!(state, State::Reading(id) if id.is_dead());
            let is_decided = next.0 == State::Matched || next.1.iter().any(is_dead);
            if !is_decided && seen.insert(next.clone()) {
                waiting.push_back(next);
            }
        }
        if seen.len() > MOST_STATES {
            return None;
        }
    }
    Some(true)
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum State {
    Reading(LazyStateID),
    /// A part of the string matched, so the rest does not matter.
    Matched,
}

struct Automaton {
    dfa: DFA,
    cache: Cache,
}

impl Automaton {
    fn new(pattern: &str) -> Option<Self> {
        // Clearing a full cache would invalidate the states that the search holds, so it has to be
        // an error.
        let config = DFA::config().match_kind(MatchKind::All).minimum_cache_clear_count(Some(0));
        let dfa =
            DFA::builder().configure(config).thompson(within_size_limit()).build(pattern).ok()?;
        Some(Self { cache: dfa.create_cache(), dfa })
    }

    fn start(&mut self) -> Option<State> {
        self.dfa.start_state(&mut self.cache, &start::Config::new()).ok().map(State::Reading)
    }

    fn next(&mut self, state: State, byte: u8) -> Option<State> {
        let State::Reading(id) = state else { return Some(state) };
        let next =
            self.dfa.next_state(&mut self.cache, id, byte).ok().filter(|next| !next.is_quit())?;
        Some(if next.is_match() { State::Matched } else { State::Reading(next) })
    }

    fn matches_at_end(&mut self, state: State) -> Option<bool> {
        let State::Reading(id) = state else { return Some(true) };
        Some(self.dfa.next_eoi_state(&mut self.cache, id).ok()?.is_match())
    }
}
