//! Line breaks in code.
//!
//! Emitters write each item as one line. If it is too long, it is broken at its brackets:
//!
//! ```text
//! fn check(&self, caller: &Caller, check: Check<'_>) -> impl Future<Output = Result<(), Refusal>> + Send;
//!
//! fn check(
//!     &self,
//!     caller: &Caller,
//!     check: Check<'_>,
//! ) -> impl Future<Output = Result<(), Refusal>> + Send;
//! ```
//!
//! - A value moves below its `=` if it fits on a line of its own.
//! - Otherwise the longest list is broken, with an item on each line. Items without spaces share
//!   lines.
//! - The rest of the item is treated the same way.
//!
//! The result need not be what rustfmt would write, since generated files tell rustfmt to skip
//! them.

use super::brackets::{self, Brackets};
use super::{Sheet, WIDTH};

pub(super) fn print(code: &str, sheet: &mut Sheet) {
    if fits(code, sheet.column()) {
        sheet.line(code);
        return;
    }
    let value = brackets::assignment(code);
    if let Some((name, value)) = value.filter(|(_, value)| fits(value, sheet.column() + 4)) {
        print_below(name, value, sheet);
        return;
    }
    let Some(list) = brackets::longest(code) else {
        sheet.line(code);
        return;
    };
    let list = innermost(code, list, sheet.column());
    let head = code.get(..=list.open).unwrap_or_default();
    match value {
        Some((name, value)) if !fits(head, sheet.column()) => print_below(name, value, sheet),
        _ => {
            sheet.line(head);
            sheet.indent();
            print_items(list.inside(code), head.ends_with('{'), sheet);
            sheet.dedent();
            print(code.get(list.close..).unwrap_or_default(), sheet);
        }
    }
}

fn fits(code: &str, column: usize) -> bool {
    column + code.chars().count() <= WIDTH
}

/// Prints `name =`, and the value one level deeper.
fn print_below(name: &str, value: &str, sheet: &mut Sheet) {
    sheet.line(name);
    sheet.indent();
    print(value, sheet);
    sheet.dedent();
}

/// The list that is broken instead of one that only wraps it: in `Some(Rule { a, b })` that of the
/// fields.
fn innermost(code: &str, list: Brackets, column: usize) -> Brackets {
    if code.as_bytes().get(list.open) != Some(&b'(') {
        return list;
    }
    let inside = list.inside(code);
    let items = brackets::items(inside);
    let Some((wrapping, others)) = items.split_last() else { return list };
    let start = list.open + 1 + inside.rfind(wrapping).unwrap_or_default();
    let wrapped = brackets::around(wrapping)
        .map(|inner| Brackets { open: start + inner.open, close: start + inner.close });
    let fits = |inner: &Brackets| fits(code.get(..=inner.open).unwrap_or_default(), column);
    match wrapped.filter(|inner| inner.is_worth_breaking(code) && fits(inner)) {
        Some(inner) if others.iter().all(|other| !other.contains('(')) => {
            innermost(code, inner, column)
        }
        _ => list,
    }
}

fn print_items(list: &str, is_block: bool, sheet: &mut Sheet) {
    let items = brackets::items(list);
    // The macros of the runtime take a comma behind several items, but not behind a single one.
    let needs_none = items.len() == 1 || is_block && list.contains(';');
    let with_comma = |item: &&str| {
        let is_complete = item.ends_with([',', ';']) || item.starts_with("..");
        if needs_none || is_complete { (*item).to_owned() } else { format!("{item},") }
    };
    let items: Vec<String> = items.iter().map(with_comma).collect();
    if items.iter().any(|item| item.contains([' ', '['])) {
        items.iter().for_each(|item| print(item, sheet));
        return;
    }
    let mut row = String::new();
    for item in items {
        if !row.is_empty() && !fits(&row, sheet.column() + item.chars().count() + 1) {
            sheet.line(std::mem::take(&mut row));
        }
        row.push_str(if row.is_empty() { "" } else { " " });
        row.push_str(&item);
    }
    sheet.line(row);
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Prints every line, with an empty line behind it.
    fn check(lines: &[&str]) -> String {
        let mut sheet = Sheet::default();
        for line in lines {
            print(line, &mut sheet);
            sheet.line("");
        }
        sheet.finish()
    }

    #[test]
    fn long_lines_are_broken_at_brackets() {
        insta::assert_snapshot!(check(&[
            "fn plan(&self, call: Call, request: PlanRequest) -> impl Future<Output = \
             Result<PlanResponse, PlanError>> + Send;",
            "pub fn bundles(&self, request: &ListBundlesRequest) -> Pages<'_, ListBundlesRequest, \
             ListBundlesResponse, ListBundlesError, types::Bundle, types::Slug> {",
            "pub struct Name = text_where(&Text { min: 1, max: 256, pattern: Some(&PATTERN), \
             trim: true, ..Text::ANY });",
            "pub struct Id(Uuid) = with(|v| v.text_where(&Text { pattern: Some(&PATTERN), \
             ..Text::ANY }).and_then(|_| v.value()));",
            r##"static PATTERN: Pattern = Pattern::new("^(a, b|[^\"<(]{1,4096})$ and some more (so that the line is full)", r#"^(?:a",b)#"#);"##,
            r#"gate: Some(GateRule { object: "cloud", id: GateId::Typed("id", canonical::<types::CloudId>), permission: "observe" }),"#,
            r#""ListProviderBundleClouds" => exchange.answer(|call, request| service.list_provider_bundle_clouds(call, request)),"#,
            "use counterpart::server::{Answer, AuditEntry, Authenticate, Caller, Check, \
             CheckRows, CursorKeys, Demand, Exchange, Unavailable};",
            "pub hosts: BTreeMap<String, i32> = required \"hosts\" with(|v| v.map_where({ static \
             NAMES: Names = Names { min: 1, ..Names::ANY }; &NAMES }, |v| v.i32(0, 5))),",
        ]));
    }
}
