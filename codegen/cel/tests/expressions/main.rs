//! Expressions as rules of the message `shop.Order`.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod compilation;
mod cost;
mod values;

use std::sync::LazyLock;

use counterpart_cel::{Budget, CompileError, Input, Program, Subject, Verdict};
use prost_reflect::{DynamicMessage, MessageDescriptor};

static ORDER: LazyLock<MessageDescriptor> = LazyLock::new(|| {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/expressions");
    let mut compiler = protox::Compiler::new([folder]).unwrap();
    compiler.open_file("shop.proto").unwrap();
    compiler.descriptor_pool().get_message_by_name("shop.Order").unwrap()
});

fn order(text: &str) -> DynamicMessage {
    DynamicMessage::parse_text_format(ORDER.clone(), text).unwrap()
}

fn compile(expression: &str) -> Result<Program, CompileError> {
    Program::compile(expression, &Subject::Message(ORDER.clone()), None)
}

fn evaluate(expression: &str, order: &DynamicMessage, steps: usize) -> Result<Verdict, String> {
    let program = compile(expression).map_err(|error| format!("{error:?}"))?;
    let budget = Budget::new(steps);
    let this = Input::message(order).into_this(&Subject::Message(ORDER.clone()), &budget);
    this.and_then(|this| program.evaluate(&this, &budget)).map_err(|error| error.to_string())
}
