//! Prints the CPU time that rules take for requests that are made to be expensive. Each has the
//! budget of a server, so the longest time is that for which a request can hold a thread. It needs
//! Linux.
//!
//! `cargo run --profile comparison -p counterpart-cel --example budget`

#![expect(clippy::unwrap_used, reason = "a measurement fails by a panic")]

use std::time::Duration;

use counterpart_cel::{Budget, Input, Program, Subject};
use prost_reflect::DynamicMessage;

const STEPS: usize = 1_000_000;

/// A request in the text format, and the rules that it is measured with.
type Case = (String, Vec<String>);

fn main() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/expressions");
    let mut compiler = protox::Compiler::new([folder]).unwrap();
    compiler.open_file("shop.proto").unwrap();
    let descriptor = compiler.descriptor_pool().get_message_by_name("shop.Order").unwrap();
    let subject = Subject::Message(descriptor.clone());

    for (text, rules) in loops().into_iter().chain(messages()).chain(texts()).chain(patterns()) {
        let order = DynamicMessage::parse_text_format(descriptor.clone(), &text).unwrap();
        for rule in rules {
            let program = Program::compile(&rule, &subject, None).unwrap();
            let budget = Budget::new(STEPS);

            let start = processor_time();
            let this = Input::message(&order).into_this(&subject, &budget);
            let result = this.and_then(|this| program.evaluate(&this, &budget));
            let elapsed = processor_time().saturating_sub(start).as_millis();

            let result = result.map_or_else(|error| error.to_string(), |one| format!("{one:?}"));
            println!("{elapsed:6} ms  {rule:70.70}  {text:24.24}  {result:.24}");
        }
    }
}

fn processor_time() -> Duration {
    let statistics = std::fs::read_to_string("/proc/thread-self/schedstat").unwrap();
    Duration::from_nanos(statistics.split(' ').next().unwrap().parse().unwrap())
}

fn case(request: String, rules: &[&str]) -> Case {
    (request, rules.iter().map(|rule| (*rule).to_owned()).collect())
}

/// A rule that evaluates a condition for each pair of numbers, which no budget is enough for.
fn repeated(condition: &str) -> String {
    format!("this.numbers.all(m, this.numbers.all(n, {condition}))")
}

fn loops() -> Vec<Case> {
    let literals: Vec<_> = (0..250).map(|number| format!("'{number}'")).collect();
    let conditions = [
        "true",
        "n > 0",
        "n in this.numbers",
        "n * 2 + 1 - 3 + 4 * 5 > 0 && !(1 > 2)",
        &format!("!(this.card in [{}])", literals.join(",")),
        "1 / (n - n) > 0",
        "this.stock['a'] > 0",
        "has(this.parent.parent.parent.parent.cash) || true",
        "[1].map(k, k).exists_one(k, k > 0)",
        "string(n).size() > 0 && int('1') > 0",
        "'%d %s %.9f'.format([n, now, 1e300]) != ''",
        "timestamp('2026-01-01T00:00:00Z') + duration('1h2m3s') > this.time",
        "now.getHours('+01:00') >= 0",
        "'a@example.com'.isEmail() && 'https://example.com/a'.isUri() && '::1'.isIp()",
        "this.card.matches('^[a-z]*$')",
    ];
    vec![("numbers: 1 ".repeat(2000), conditions.map(repeated).into())]
}

fn messages() -> Vec<Case> {
    let entries = (0..150_000).map(|key| format!("stock {{ key: '{key}' }}"));
    vec![
        case(
            "parts {} ".repeat(60_000),
            &[
                "this.parts.all(p, p.name == '' && p.count == 0 && p.cash == 0)",
                "this.parts.all(p, p.time < now && p.wait < duration('1s'))",
                "this.parts.all(p, p in this.parts)",
                "this.parts == this.parts",
            ],
        ),
        case("parts { time {} } ".repeat(60_000), &["this.parts.all(p, p.time < now)"]),
        case(entries.collect::<Vec<_>>().join(" "), &["this.stock.all(k, this.stock[k] == 0)"]),
        case("words: 'a' ".repeat(300_000), &["this.words.map(w, w + w).unique()"]),
    ]
}

fn texts() -> Vec<Case> {
    let conditions = [
        "this.name.lowerAscii() != ''",
        "this.name.reverse() != ''",
        "this.name.charAt(50000) != ''",
        "this.name.substring(1) != ''",
        "this.name.split('').size() > 0",
        "this.name.replace('a', '') != 'b'",
        "this.name.indexOf('aaaaaaaaaaaaaab') < 0",
        "this.name.lastIndexOf('aaaaaaaaaaaaaab') < 0",
        "!this.name.contains('aaab')",
        "!this.token.contains(b'aaab')",
        "strings.quote(this.name) != ''",
        "'%x'.format([this.name]) != ''",
        "this.name.isUriRef()",
        "!this.name.isEmail()",
        "this.name.matches('^[a-z]+$')",
        "duration(this.card) > this.wait",
    ];
    let text = "a".repeat(100_000);
    let duration = "1s".repeat(50_000);
    let numbers = "numbers: 1 ".repeat(1000);
    let request = format!("name: '{text}' token: '{text}' card: '{duration}' {numbers}");
    let precision = format!("name: '{}' {numbers}", "%.100f".repeat(3));
    vec![
        (request, conditions.map(repeated).into()),
        (precision, vec![repeated("this.name.format([1e308, 1e-308, 1e308]) != ''")]),
    ]
}

/// Patterns from the request. In a text without repetition, the search cannot reuse its states.
fn patterns() -> Vec<Case> {
    let irregular = |length: u32| -> String {
        let bits = (0..length).map(|index| index.wrapping_pow(3).wrapping_mul(2_654_435_761));
        bits.map(|bits| if bits.count_ones() % 2 == 0 { 'a' } else { 'b' }).collect()
    };
    let any_case = r"(?i:[\\x00-\\x{10FFFF}])";
    let numbers = "numbers: 1 ".repeat(1000);
    let rule = repeated("!this.name.matches(this.card)");
    let inputs = [
        ("c".to_owned(), 1),
        (r"\\pL{4}c".to_owned(), 1),
        (any_case.to_owned(), 0),
        (any_case.repeat(10), 0),
        (any_case.repeat(300), 0),
        (r"(?i)\\pL".repeat(100), 0),
        ("a[ab]{999}[ab]{999}[^ab]".to_owned(), 2000),
        ("(?:[ab]?){999}a[ab]{30}[^ab]".to_owned(), 2000),
        ("(?:[ab]?){999}(?:[ab]?){500}a[ab]{30}[^ab]".to_owned(), 2000),
        ("(?:[ab]?){10}a[ab]{20}[^ab]".to_owned(), 50_000),
        ("(?:[ab]?){25}a[ab]{20}[^ab]".to_owned(), 50_000),
        ("a[ab]{30}[^ab]".to_owned(), 50_000),
    ];
    let request =
        |(pattern, length)| format!("card: '{pattern}' name: '{}' {numbers}", irregular(length));
    inputs.into_iter().map(|input| (request(input), vec![rule.clone()])).collect()
}
