//! CEL rules, as data for the runtime.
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
use crate::print::{NO_WRAP, Sheet, literal, template};
use crate::rpc::Input;
use crate::rpc::descriptor_set::print_descriptor_set;
use crate::rpc::folder::has_only_strict_services;

/// Prints `PROTOS`, which the runtime uses to look up message fields.
pub(super) fn print_protos(input: Input<'_>, set: &FileDescriptorSet, sheet: &mut Sheet) {
    sheet.blank();
    if has_only_strict_services(input.contract) {
        // These contracts have no `descriptors` module.
        print_descriptor_set("const", set.clone(), sheet);
    } else {
        sheet.line("use super::descriptors::FILE_DESCRIPTOR_SET;");
    }
    sheet.blank();
    sheet.line("static PROTOS: Protos = Protos::new(FILE_DESCRIPTOR_SET);");
}

/// Prints a check of the expressions, if there are any. In the example above, `subject` is
/// `Field("shop.Order", 2)` and `input` is `scalar(value)`.
pub(super) fn print_check(all: &[Expression], subject: &str, input: &str, sheet: &mut Sheet) {
    if all.is_empty() {
        return;
    }

    template!(
        sheet,
        "
        static RULES: Expressions = Expressions::new(&PROTOS, Subject::{subject}, &[{NO_WRAP}
            {expressions}
        ]);
        at.expressions(&RULES, Input::{input});
        ",
        expressions => for expression in all {
            print_expression(expression, sheet);
        },
    );
}

fn print_expression(expression: &Expression, sheet: &mut Sheet) {
    let origin = match &expression.origin {
        ExpressionOrigin::Cel(index) => format!("Cel({index})"),
        ExpressionOrigin::CelExpression(index) => format!("CelExpression({index})"),
        ExpressionOrigin::Predefined { group, extension, rules } => {
            let group = pascal(group.word());
            let extension = literal::string(&format!("[{extension}]"));
            let rules = rules.escape_ascii();
            format!("Predefined(Group::{group}, {extension}, b\"{rules}\")")
        }
    };
    let id = literal::string(&expression.id);
    let message = literal::string(&expression.message);
    let source = literal::string(&expression.source);
    sheet.line(format!("Expression::new(Origin::{origin}, {id}, {message}, {source}),"));
}
