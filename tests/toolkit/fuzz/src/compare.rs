//! Compares generated decoding with the oracle on generated bodies.

use counterpart::DecodeError;
use serde_json::Value;

use crate::body::{Bodies, Extent};
use crate::fault::{Apply, Case, Fault};
use crate::place::{Place, places};
use crate::report::{Difference, Kind, Report};
use crate::same::{differs_at_most_in_order, is_same};
use crate::{Document, Instead, Judge, Oracle, Stricter, Type, read, write};

#[derive(Debug, Clone, Copy)]
pub struct Amount {
    /// How many bodies at least one side must reject.
    pub faulty: usize,
    pub seed: u64,
}

/// The number of faults that are tried on a body, each on its own. Single values and large bodies
/// get few.
fn faults_of(length: usize, places: usize) -> usize {
    const BYTES: usize = 120_000;
    (BYTES / (length + 1)).clamp(2, if places > 1 { 60 } else { 20 })
}

/// Compares generated types with their schemas, on valid bodies and on bodies with one fault each.
pub fn compare(types: &[Type], document: &Document, faults: &[Fault], amount: Amount) -> Report {
    let judged: Vec<(Type, Oracle)> =
        types.iter().map(|one| (*one, Oracle::new(document, one.schema))).collect();
    let mut report = Report::default();
    let mut bodies = Bodies::new(amount.seed);
    let mut judge = Judge::default();
    // Every body yields at least one fault, unless none of these faults can be applied to it.
    for (one, oracle) in judged.iter().cycle().take(amount.faulty) {
        if report.faulty() >= amount.faulty {
            break;
        }
        let schema = document.schema(one.schema);
        let body = bodies.valid(document, one.schema, oracle);
        let mut subject =
            Subject { one, oracle, document, schema, judge: &mut judge, report: &mut report };
        let text = write(&body, None, &mut bodies.random);
        subject.ask("none", "", text.as_bytes());
        let places = places(document, schema, &body, &mut bodies.judge);
        for _ in 0..faults_of(text.len(), places.len()) {
            if let Some((fault, place, text)) = faulty(&body, &places, faults, &mut bodies) {
                subject.ask(fault, place, &text);
            }
        }
    }
    report
}

/// Compares a generated type with its schema on a large valid body of each extent.
pub fn compare_large(one: &Type, document: &Document, extents: &[Extent], seed: u64) -> Report {
    let mut report = Report::default();
    let mut bodies = Bodies::new(seed);
    let oracle = &Oracle::new(document, one.schema);
    for extent in extents {
        bodies.extent = Some(*extent);
        let text = write(&bodies.valid(document, one.schema, oracle), None, &mut bodies.random);
        let schema = document.schema(one.schema);
        let mut subject = Subject {
            one,
            oracle,
            document,
            schema,
            judge: &mut bodies.judge,
            report: &mut report,
        };
        subject.ask("none", "", text.as_bytes());
    }
    report
}

/// A body with one fault: the fault's name, its place, and the text.
fn faulty<'p>(
    body: &Value,
    places: &'p [Place<'_>],
    faults: &[Fault],
    bodies: &mut Bodies,
) -> Option<(&'static str, &'p str, Vec<u8>)> {
    let fault = *bodies.random.pick(faults)?;
    match fault.apply {
        Apply::Text(apply) => {
            let text = write(body, None, &mut bodies.random);
            Some((fault.name, "", apply(text.as_bytes(), &mut bodies.random)?))
        }
        Apply::Value(apply) => (0..8).find_map(|_| {
            let place = bodies.random.pick(places)?;
            let value = body.pointer(&place.pointer)?;
            let text = apply(&mut Case { value, all: &place.all, held: &place.held, bodies })?;
            let text = write(body, Some(Instead { of: value, text: &text }), &mut bodies.random);
            Some((fault.name, place.pointer.as_str(), text.into_bytes()))
        }),
    }
}

struct Subject<'a> {
    one: &'a Type,
    oracle: &'a Oracle,
    document: &'a Document,
    schema: &'a Value,
    judge: &'a mut Judge,
    report: &'a mut Report,
}

impl Subject<'_> {
    /// Compares the results for a body.
    fn ask(&mut self, fault: &'static str, place: &str, body: &[u8]) {
        let answer = (self.one.recode)(body);
        let kind = match (self.oracle.accepts(body), &answer) {
            (false, Err(error)) if says_why(error) => return self.report.refused(fault),
            (false, Err(_)) => Kind::Unexplained,
            (false, Ok(_)) => Kind::FalseAccept,
            (true, Ok(written)) if self.is_same(body, written) => {
                return self.report.accepted(fault);
            }
            (true, Ok(_)) => Kind::Altered,
            (true, Err(_)) => match Stricter::of(body) {
                Some(reason) => return self.report.stricter(fault, reason),
                None => Kind::FalseReject,
            },
        };
        let said = match answer {
            Ok(written) => String::from_utf8_lossy(&written).into_owned(),
            Err(DecodeError::Syntax(error)) => error.to_string(),
            Err(DecodeError::Invalid(invalid)) => invalid.to_string(),
        };
        let body = String::from_utf8_lossy(body).into_owned();
        let schema = self.one.schema;
        let place = place.to_owned();
        self.report.differ(Difference { kind, schema, fault, place, body, said });
    }

    fn is_same(&mut self, body: &[u8], written: &[u8]) -> bool {
        let values = read::<Value>(body).zip(read::<Value>(written));
        values.is_some_and(|(body, written)| {
            is_same(self.document, &[self.schema], &body, &written, self.judge)
        }) && (self.one.recode)(written)
            .is_ok_and(|again| differs_at_most_in_order(&again, written))
    }
}

/// Whether the error message explains the rejection.
fn says_why(error: &DecodeError) -> bool {
    match error {
        DecodeError::Syntax(error) => !error.message.is_empty(),
        DecodeError::Invalid(invalid) => !invalid.violations().is_empty(),
    }
}
