//! Rules in CEL. Generated code lists them, and each is compiled when it is first used.

use std::cell::Cell;
use std::sync::OnceLock;

use counterpart_cel::{self as cel, Budget, EvaluationError, Predefined, Program, Verdict};
use prost_reflect::{DescriptorPool, DynamicMessage};
use prost_types::field_descriptor_proto::Type;

pub use counterpart_cel::Input;

use super::checker::Checker;
use super::path::Field;
use super::rule::{Group, RuleField};
use super::violations::Violation;

/// The budget of one message.
const STEPS: usize = 1_000_000;

/// The steps after which a request stream lets other tasks run.
const STEPS_BETWEEN_PAUSES: usize = 10_000;

thread_local! {
    /// The steps that this thread has taken since a stream last paused.
    static STEPS_SINCE_PAUSE: Cell<usize> = const { Cell::new(0) };
}

/// Whether a request stream has to let other tasks run before it checks its next message.
///
/// Each message has a budget of its own, and a caller can send a thousand at once. Neither tonic
/// nor tokio interrupts a task that reads messages from a buffer.
pub(crate) fn take_pause() -> bool {
    let is_due = STEPS_SINCE_PAUSE.get() >= STEPS_BETWEEN_PAUSES;
    if is_due {
        STEPS_SINCE_PAUSE.set(0);
    }
    is_due
}

/// The descriptors of a contract, which are decoded on their first use.
#[derive(Debug)]
pub struct Protos {
    encoded: &'static [u8],
    pool: OnceLock<Option<DescriptorPool>>,
}

/// What `this` is: the full name of a message, and the number of a field.
#[derive(Debug, Clone, Copy)]
pub enum Subject {
    Message(&'static str),
    Field(&'static str, u32),
    Key(&'static str, u32),
    Element(&'static str, u32),
}

/// The option that specifies a rule.
#[derive(Debug, Clone, Copy)]
pub enum Origin {
    /// `cel`, with the index in that list.
    Cel(u64),
    /// `cel_expression`, with the index in that list.
    CelExpression(u64),
    /// The full name of an extension in brackets, and the encoded rules of the group.
    Predefined(Group, &'static str, &'static [u8]),
}

#[derive(Debug)]
pub struct Expression {
    origin: Origin,
    id: &'static str,
    /// For the result `false`.
    message: &'static str,
    source: &'static str,
}

/// The rules of one subject.
#[derive(Debug)]
pub struct Expressions {
    protos: &'static Protos,
    subject: Subject,
    all: &'static [Expression],
    compiled: OnceLock<Option<Compiled>>,
}

#[derive(Debug)]
struct Compiled {
    subject: cel::Subject,
    programs: Vec<(Program, Option<RuleField>)>,
}

impl Protos {
    /// Takes an encoded `FileDescriptorSet`.
    pub const fn new(encoded: &'static [u8]) -> Self {
        Self { encoded, pool: OnceLock::new() }
    }

    fn pool(&self) -> Option<&DescriptorPool> {
        self.pool.get_or_init(|| DescriptorPool::decode(self.encoded).ok()).as_ref()
    }
}

impl Expressions {
    pub const fn new(
        protos: &'static Protos,
        subject: Subject,
        all: &'static [Expression],
    ) -> Self {
        Self { protos, subject, all, compiled: OnceLock::new() }
    }

    fn compiled(&self) -> Option<&Compiled> {
        let compile = || {
            let pool = self.protos.pool()?;
            let subject = self.subject.find(pool)?;
            let programs = self.all.iter().map(|one| one.compile(pool, &subject));
            Some(Compiled { programs: programs.collect::<Option<_>>()?, subject })
        };
        let logged = || {
            compile().or_else(|| {
                tracing::error!(subject = ?self.subject, "a rule in CEL does not compile");
                None
            })
        };
        self.compiled.get_or_init(logged).as_ref()
    }
}

impl Subject {
    fn find(self, pool: &DescriptorPool) -> Option<cel::Subject> {
        let field = |message, number| pool.get_message_by_name(message)?.get_field(number);
        match self {
            Self::Message(name) => pool.get_message_by_name(name).map(cel::Subject::Message),
            Self::Field(message, number) => field(message, number).map(cel::Subject::Field),
            Self::Key(message, number) => field(message, number).map(cel::Subject::Key),
            Self::Element(message, number) => field(message, number).map(cel::Subject::Element),
        }
    }
}

impl Expression {
    pub const fn new(
        origin: Origin,
        id: &'static str,
        message: &'static str,
        source: &'static str,
    ) -> Self {
        Self { origin, id, message, source }
    }

    /// Also returns the field by which a violation refers to the rule. Rules of messages have none.
    fn compile(
        &self,
        pool: &DescriptorPool,
        subject: &cel::Subject,
    ) -> Option<(Program, Option<RuleField>)> {
        let listed = |field: Field, index: u64| {
            let rule = RuleField { group: None, field, index: Some(index) };
            let is_of_field = !matches!(subject, cel::Subject::Message(_));
            Some((Program::compile(self.source, subject, None).ok()?, is_of_field.then_some(rule)))
        };
        match self.origin {
            Origin::Cel(index) => listed(Field::new(23, "cel", Type::Message), index),
            Origin::CelExpression(index) => {
                listed(Field::new(29, "cel_expression", Type::String), index)
            }
            Origin::Predefined(group, name, rules) => {
                let extension = pool.get_extension_by_name(name.trim_matches(['[', ']']))?;
                let rules = DynamicMessage::decode(extension.containing_message(), rules).ok()?;
                let predefined = Predefined { extension: &extension, rules: &rules };
                let program = Program::compile(self.source, subject, Some(predefined)).ok()?;

                let declared = extension.field_descriptor_proto();
                Some((program, Some(group.typed(declared.number(), name, declared.r#type()))))
            }
        }
    }

    fn violation(&self, result: Result<Verdict, EvaluationError>, program: &Program) -> Violation {
        match result {
            Ok(Verdict::Message(text)) if program.can_quote_request() => {
                Violation::new(self.id, text).quoting_request()
            }
            Ok(Verdict::Message(text)) => Violation::new(self.id, text),
            Ok(_) if self.message.is_empty() => {
                Violation::new(self.id, format!("{:?} returned false", self.source))
            }
            Ok(_) => Violation::new(self.id, self.message),
            Err(error) => Violation::new(self.id, format!("cannot be checked: {error}")),
        }
    }
}

impl Checker {
    pub(super) fn with_budget(steps: usize) -> Self {
        let mut checker = Self::default();
        checker.budget = Some(Budget::new(steps));
        checker
    }

    /// Each rule without a verdict is a violation of its own, so that a handler's filter cannot
    /// drop the only sign of it.
    pub fn expressions(&mut self, rules: &Expressions, input: Input<'_>) {
        // The generator has compiled them. Should that still fail here, nothing is valid.
        let Some(Compiled { subject, programs }) = rules.compiled() else {
            return self.report(|| Violation::new("cel", "cannot be checked"));
        };
        let budget = self.budget.get_or_insert_with(|| Budget::new(STEPS)).clone();
        let before = budget.left();
        let this = input.into_this(subject, &budget);

        for (expression, (program, rule)) in rules.all.iter().zip(programs) {
            let result = match &this {
                Ok(this) => program.evaluate(this, &budget),
                Err(error) => Err(*error),
            };
            if result != Ok(Verdict::Valid) {
                self.report(|| {
                    let mut violation = expression.violation(result, program);
                    violation.rule = *rule;
                    violation
                });
            }
        }
        STEPS_SINCE_PAUSE.set(STEPS_SINCE_PAUSE.get().saturating_add(before - budget.left()));
    }
}
