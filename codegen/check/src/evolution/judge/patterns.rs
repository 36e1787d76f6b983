//! Decides whether one regular expression matches every string that another one matches.
//!
//! The automata of both read all possible strings together, until a string is found that only one of them matches, or no
//! new pair of states is left.

use std::collections::HashSet;

use regex_automata::MatchKind;
use regex_automata::hybrid::LazyStateID;
use regex_automata::hybrid::dfa::{Cache, DFA};
use regex_automata::util::start;

/// Maximum number of pairs of states.
const MOST_STATES: usize = 10_000;

/// Returns true if `wide` certainly matches every string that `narrow` matches. Both have the syntax of the crate `regex`.
pub(super) fn includes(wide: &str, narrow: &str) -> bool {
    search(wide, narrow).unwrap_or(false)
}

/// Returns `None` if the expressions are too large.
fn search(wide: &str, narrow: &str) -> Option<bool> {
    let (mut wide, mut narrow) = (Automaton::new(wide)?, Automaton::new(narrow)?);
    let mut classes = HashSet::new();
    let class = |byte: u8| [&wide, &narrow].map(|automaton| automaton.dfa.byte_classes().get(byte));
    let bytes: Vec<u8> = (0..=u8::MAX).filter(|byte| classes.insert(class(*byte))).collect();

    let first = (wide.start()?, narrow.start()?);
    let (mut seen, mut waiting) = (HashSet::from([first]), vec![first]);
    while let Some((in_wide, in_narrow)) = waiting.pop() {
        if in_wide == State::Matched || matches!(in_narrow, State::Reading(id) if id.is_dead()) {
            continue;
        }
        if narrow.matches_at_end(in_narrow)? && !wide.matches_at_end(in_wide)? {
            return Some(false);
        }
        for byte in &bytes {
            let next = (wide.next(in_wide, *byte)?, narrow.next(in_narrow, *byte)?);
            waiting.extend(seen.insert(next).then_some(next));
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
        // Clearing a full cache would invalidate the states that the search holds, so it has to be an error.
        let config = DFA::config().match_kind(MatchKind::All).minimum_cache_clear_count(Some(0));
        let dfa = DFA::builder().configure(config).build(pattern).ok()?;
        Some(Self { cache: dfa.create_cache(), dfa })
    }

    fn start(&mut self) -> Option<State> {
        self.dfa.start_state(&mut self.cache, &start::Config::new()).ok().map(State::Reading)
    }

    fn next(&mut self, state: State, byte: u8) -> Option<State> {
        let State::Reading(id) = state else { return Some(state) };
        let next = self.dfa.next_state(&mut self.cache, id, byte).ok().filter(|next| !next.is_quit())?;
        Some(if next.is_match() { State::Matched } else { State::Reading(next) })
    }

    fn matches_at_end(&mut self, state: State) -> Option<bool> {
        let State::Reading(id) = state else { return Some(true) };
        Some(self.dfa.next_eoi_state(&mut self.cache, id).ok()?.is_match())
    }
}
