//! A simple and slow implementation of the rules that shares no code with the one under test.
//!
//! SpiceDB evaluates the parts of a permission concurrently, and many objects in one request. If
//! one part has a result and another exceeds the depth limit, the outcome depends on which finishes
//! first. [`Rule`] covers both cases.

use std::collections::HashMap;

use crate::spicedb::model::{Member, Model, Term};

/// The result of a check.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Answer {
    Yes,
    No,
    /// The depth limit was exceeded.
    Deep,
}

/// What counts if one part has a result and another exceeds the depth limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Rule {
    /// The result, if it decides.
    Decides,
    /// The exceeded limit.
    Spoils,
}

/// Checks one subject, `type:id` or `type:id#relation`.
pub struct Plain<'a> {
    model: &'a Model,
    subject: &'a str,
    rule: Rule,
    known: HashMap<(String, String, u8), Answer>,
}

impl<'a> Plain<'a> {
    #[must_use]
    pub fn new(model: &'a Model, subject: &'a str, rule: Rule) -> Self {
        Self { model, subject, rule, known: HashMap::new() }
    }

    /// Whether the subject has this relation or permission on the object.
    pub fn ask(&mut self, object: &str, name: &str) -> Answer {
        self.step(object, name, 50)
    }

    fn step(&mut self, object: &str, name: &str, depth: u8) -> Answer {
        if depth == 0 {
            return Answer::Deep;
        }
        let name = self.meant(object, name);
        if self.subject == format!("{object}#{name}") {
            return Answer::Yes;
        }
        let key = (object.to_owned(), name.clone(), depth);
        if let Some(known) = self.known.get(&key) {
            return *known;
        }
        let answer = match self.model.types.member(kind(object), &name) {
            Some(Member::Relation(_)) => self.relation(object, &name, depth),
            Some(Member::Permission(term)) => self.term(object, term, depth),
            None => Answer::No,
        };
        self.known.insert(key, answer);
        answer
    }

    /// The name for which this name is an alias, unless the subject has the same type.
    fn meant(&self, object: &str, name: &str) -> String {
        let mut name = name.to_owned();
        while let Some(Member::Permission(Term::Name(other))) =
            self.model.types.member(kind(object), &name)
            && kind(object) != kind(self.subject)
        {
            name.clone_from(other);
        }
        name
    }

    fn relation(&mut self, object: &str, name: &str, depth: u8) -> Answer {
        let Some(row) = self.model.written.get(&(object.to_owned(), name.to_owned())) else {
            return Answer::No;
        };
        let everyone = format!("{}:*", kind(self.subject));
        if row.iter().any(|one| *one == self.subject || *one == everyone) {
            return Answer::Yes;
        }
        let through = row.iter().filter_map(|one| one.split_once('#'));
        let answers: Vec<Answer> =
            through.map(|(object, name)| self.step(object, name, depth - 1)).collect();
        self.sum(&answers)
    }

    fn term(&mut self, object: &str, term: &Term, depth: u8) -> Answer {
        match term {
            Term::Nil => Answer::No,
            Term::Name(name) => self.next(object, name, depth),
            Term::Arrow(relation, name) => {
                let Some(row) = self.model.written.get(&(object.to_owned(), relation.clone()))
                else {
                    return Answer::No;
                };
                let objects =
                    row.iter().map(|one| one.split_once('#').map_or(&**one, |(object, _)| object));
                let answers: Vec<Answer> =
                    objects.map(|object| self.next(object, name, depth)).collect();
                self.sum(&answers)
            }
            Term::Sum(parts) => {
                let answers: Vec<Answer> =
                    parts.iter().map(|part| self.term(object, part, depth)).collect();
                self.sum(&answers)
            }
            Term::Both(parts) => {
                let answers: Vec<Answer> =
                    parts.iter().map(|part| self.term(object, part, depth)).collect();
                self.decide(&answers, Answer::No, Answer::Yes)
            }
            Term::Less(from, what) => {
                let from = self.term(object, from, depth);
                let what = self.term(object, what, depth);
                match (from, what) {
                    (Answer::No, Answer::Deep) if self.rule == Rule::Decides => Answer::No,
                    (Answer::Deep, _) | (_, Answer::Deep) => Answer::Deep,
                    (Answer::Yes, Answer::No) => Answer::Yes,
                    _ => Answer::No,
                }
            }
        }
    }

    fn next(&mut self, object: &str, name: &str, depth: u8) -> Answer {
        if self.subject == format!("{object}#{name}") {
            return Answer::Yes;
        }
        if self.model.types.member(kind(object), name).is_none() {
            return Answer::No;
        }
        self.step(object, name, depth - 1)
    }

    fn sum(&self, answers: &[Answer]) -> Answer {
        self.decide(answers, Answer::Yes, Answer::No)
    }

    fn decide(&self, answers: &[Answer], deciding: Answer, otherwise: Answer) -> Answer {
        let [has, deep] = [deciding, Answer::Deep].map(|sought| answers.contains(&sought));
        match (has, deep) {
            (true, true) if self.rule == Rule::Spoils => Answer::Deep,
            (true, _) => deciding,
            (false, true) => Answer::Deep,
            (false, false) => otherwise,
        }
    }
}

fn kind(object: &str) -> &str {
    object.split(':').next().unwrap_or_default()
}
