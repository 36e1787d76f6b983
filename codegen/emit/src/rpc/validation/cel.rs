//! Rules in CEL, as data for the runtime.
//!
//! ```text
//! static RULES: Expressions = Expressions::new(&PROTOS, Subject::Field("shop.Order", 2), &[
//!     Expression::new(Origin::Cel(0), "count.even", "must be even", "this % 2 == 0"),
//! ]);
//! at.expressions(&RULES, Input::scalar(value));
//! ```

use counterpart_model::rpc::{Expression, ExpressionOrigin};
use prost_types::FileDescriptorSet;

use super::rule::pascal;
use crate::print::{Sheet, literal};
use crate::rpc::Input;
use crate::rpc::descriptors::print_descriptor_set;
use crate::rpc::folder::is_compact;

/// Prints the descriptors, from which the runtime knows the fields of messages.
pub(super) fn print_protos(input: Input<'_>, set: &FileDescriptorSet, sheet: &mut Sheet) {
    sheet.blank();
    if is_compact(input.contract) {
        // These contracts have no module `descriptors`.
        print_descriptor_set(input, "const", set.clone(), sheet);
    } else {
        sheet.line("use super::descriptors::FILE_DESCRIPTOR_SET;");
    }
    sheet.blank();
    sheet.line("static PROTOS: Protos = Protos::new(FILE_DESCRIPTOR_SET);");
}

/// `subject` is a variant of `Subject`, and `input` a call of a function of `Input`.
pub(super) fn print_check(all: &[Expression], subject: &str, input: &str, sheet: &mut Sheet) {
    if all.is_empty() {
        return;
    }

    sheet.open_unbroken(format!(
        "static RULES: Expressions = Expressions::new(&PROTOS, Subject::{subject}, &["
    ));
    for Expression { origin, id, message, source } in all {
        let origin = match origin {
            ExpressionOrigin::Cel(index) => format!("Cel({index})"),
            ExpressionOrigin::CelExpression(index) => format!("CelExpression({index})"),
            ExpressionOrigin::Predefined { group, extension, rules } => format!(
                "Predefined(Group::{}, {}, b\"{}\")",
                pascal(group.word()),
                literal::string(&format!("[{extension}]")),
                rules.escape_ascii()
            ),
        };
        let texts = literal::joined([id, message, source].map(|text| literal::string(text)));
        sheet.line(format!("Expression::new(Origin::{origin}, {texts}),"));
    }
    sheet.close("]);");
    sheet.line(format!("at.expressions(&RULES, Input::{input});"));
}
