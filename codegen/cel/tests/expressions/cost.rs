//! Work that grows faster than the request uses up the budget.

use counterpart_cel::Verdict;
use prost_reflect::DynamicMessage;

use crate::{evaluate, order};

const STEPS: usize = 20_000;
const TOO_LARGE: &str = "the request is too large for its rules";

/// Lists of 300 items, and a text of 300 steps.
fn large() -> DynamicMessage {
    let item =
        |n| format!("numbers: {n} words: 'w{n}' stock {{ key: 'w{n}' }} parts {{ count: {n} }} ");
    let text = "a".repeat(300 * 64);
    order(&format!("name: '{text}' token: '{text}' {}", (0..300).map(item).collect::<String>()))
}

#[test]
fn linear_work_fits() {
    let order = large();
    for rule in [
        "this.numbers.all(n, n < size(this.numbers) && n >= this.count)",
        "this.words.all(w, w in this.stock && this.stock[w] == 0 && w.matches('^w[0-9]+$'))",
        "this.parts.map(p, p.count).unique()",
        "this.words.all(w, !this.name.startsWith(w))",
    ] {
        assert_eq!(evaluate(rule, &order, STEPS), Ok(Verdict::Valid), "{rule}");
    }
}

#[test]
fn quadratic_work_does_not() {
    let order = large();
    for rule in [
        "this.numbers.all(a, this.numbers.all(b, true))",
        "this.numbers.all(n, n in this.numbers)",
        "this.numbers.all(n, this.words == this.words)",
        "this.numbers.all(n, this == this)",
        "this.numbers.all(n, size(this.name) > 0)",
        "this.numbers.all(n, this.numbers.unique())",
        "this.numbers.all(n, !(this.name in this.stock))",
        "this.numbers.map(n, this.name).size() > 0",
        "this.numbers.map(n, {1: true ? this.name : ''}).size() > 0",
        "this.words.all(w, !this.name.contains(w))",
        "this.words.all(w, !this.name.matches('b'))",
        "this.words.all(w, w.matches(w))",
        "this.name.replace('a', this.name) != ''",
        "this.words.join(this.name) != ''",
        "(this.name + this.name).split('').size() > 0",
        "this.name.indexOf(this.name) == 0",
        "this.token.contains(this.token)",
        // `||` ignores other errors.
        "this.numbers.all(n, n in this.numbers) || true",
    ] {
        assert_eq!(evaluate(rule, &order, STEPS), Err(TOO_LARGE.to_owned()), "{rule}");
    }
}

#[test]
fn each_iteration_pays_for_the_length_of_its_condition() {
    let order = large();
    let list = format!("[{}]", ["1"; 100].join(","));
    for condition in [
        format!("!(n + 1000 in {list})"),
        format!("size({{1: {list}}}) > 0"),
        format!("!'{}'.isEmail()", "a".repeat(100 * 64)),
        format!("this{}.count == 0", ".parent".repeat(25)),
        "'%f'.format([1e300]) != ''".to_owned(),
    ] {
        let rule = format!("this.numbers.all(n, {condition})");
        assert_eq!(evaluate(&rule, &order, STEPS), Err(TOO_LARGE.to_owned()), "{rule}");
        assert_eq!(evaluate(&rule, &order, 10 * STEPS), Ok(Verdict::Valid), "{rule}");
    }

    // The rule of an item is evaluated once for each.
    let rule = format!("1 in {list}");
    assert_eq!(evaluate(&rule, &crate::order(""), 100), Err(TOO_LARGE.to_owned()));
}

#[test]
fn a_pattern_from_the_request_pays_for_its_classes_and_its_size() {
    let matches = |pattern: &str, length| {
        let order = order(&format!("card: '{pattern}' name: '{}'", "a".repeat(length)));
        evaluate("this.name.matches(this.card)", &order, 100_000)
    };
    for (pattern, length) in [("(?i)^[a-z]+$", 2000), (r"\\pL", 100), ("a{0,900}", 100)] {
        assert_eq!(matches(pattern, length), Ok(Verdict::Valid), "{pattern}");
    }
    for (pattern, length) in
        [(r"(?i)[a-\\x{10FFFF}]", 1), (r"(?si:[\\W])", 1), (r"(?i)\\pL", 1), ("a{0,900}", 2000)]
    {
        assert_eq!(matches(pattern, length), Err(TOO_LARGE.to_owned()), "{pattern}");
    }
}

#[test]
fn a_copied_list_costs_more_than_its_encoding() {
    let order = order(&"numbers: 1 ".repeat(300));
    let in_place = "this.numbers.all(n, size(this.numbers) > 0)";
    assert_eq!(evaluate(in_place, &order, STEPS), Ok(Verdict::Valid));

    let copied = "this.numbers.all(n, size(getField(this, 'numbers')) > 0)";
    assert_eq!(evaluate(copied, &order, STEPS), Err(TOO_LARGE.to_owned()));
}

#[test]
fn empty_messages_pay_for_their_memory() {
    let size = |count| evaluate("size(this.parts) > 0", &order(&"parts {} ".repeat(count)), 1000);
    assert_eq!(size(150), Ok(Verdict::Valid));
    assert_eq!(size(250), Err(TOO_LARGE.to_owned()));
}

#[test]
fn encoding_costs_more_at_each_level() {
    for items in ["parts {} ", "numbers: 1 "] {
        let at_depth = |depth| {
            let text = "parent { ".repeat(depth) + &items.repeat(1000) + &"}".repeat(depth);
            evaluate("true", &order(&text), 1000)
        };
        assert_eq!(at_depth(3), Ok(Verdict::Valid), "{items}");
        assert_eq!(at_depth(20), Err(TOO_LARGE.to_owned()), "{items}");
    }
}
