//! Compares the checks in two versions of a crate's `validation.rs`.
//!
//! That file is the only record of every rule, including CEL. Its text also depends on the
//! generator's version and on how fields are stored, so each statement is reduced to its rule
//! first. A change names the message and fields, and leaves the rules to `counterpart diff`.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_diff::verdict::Change;
use counterpart_model::rpc::{Contract, Field, FieldKind, Message, TypeName};

use super::advice::VALIDATION_CHANGED;
use super::first_few;

/// The checks of each message, by its Rust type. The first block is for the message as a whole.
type Checks = BTreeMap<String, Vec<Block>>;

/// The checks of one field.
#[derive(Default)]
struct Block {
    number: String,
    name: String,
    rules: Vec<String>,
    /// The call that validates the message in this field.
    nested: Option<String>,
}

impl Block {
    /// Returns true for the same field, even if it was renamed or renumbered.
    fn is_for(&self, number: &str, name: &str) -> bool {
        self.number == number || self.name == name
    }

    fn field_in<'m>(&self, message: &'m Message) -> Option<&'m Field> {
        message.fields.iter().find(|field| self.is_for(&field.number.to_string(), &field.name.wire))
    }
}

/// `contracts` tell which messages and fields exist in the old and the new version.
pub(super) fn changes(sources: [&str; 2], contracts: Option<[&Contract; 2]>) -> Vec<Change> {
    if sources[0] == sources[1] {
        return Vec::new();
    }
    let [old, new] = sources.map(read_checks);
    // A field's message is only validated if it has rules, and their arrival has its own line.
    let keeps_rules = |field: &Field| {
        let FieldKind::Message(name) = &field.kind else { return false };
        [&old, &new].iter().all(|checks| checks.keys().any(|ty| is_type_of(ty, name)))
    };

    let mut changes = Vec::new();
    for ty in old.keys().chain(new.keys()).collect::<BTreeSet<_>>() {
        let [before, after] = [0, 1].map(|side| {
            contracts?[side].messages.iter().find(|message| is_type_of(ty, &message.name))
        });
        if before.is_some() != after.is_some() {
            continue;
        }

        let blocks = [&old, &new].map(|checks| checks.get(ty).map_or_default(Vec::as_slice));
        let fields = changed_fields(blocks, [before, after], &keeps_rules);
        changes.extend((!fields.is_empty()).then(|| change(ty, after, &fields)));
    }
    changes
}

/// Returns the names of the blocks that have no equal in the other version, except removed fields.
fn changed_fields<'b>(
    [old, new]: [&'b [Block]; 2],
    messages: [Option<&Message>; 2],
    keeps_rules: &dyn Fn(&Field) -> bool,
) -> BTreeSet<&'b str> {
    let mut changed = BTreeSet::new();
    for (own, others) in [(old, new), (new, old)] {
        for block in own {
            let [was, is] = messages.map(|message| block.field_in(message?));
            let is_removed = was.is_some() && is.is_none();
            let compares_nested = was.and(is).is_some_and(keeps_rules);
            let is_same = |other: &Block| {
                other.rules == block.rules && (other.nested == block.nested || !compares_nested)
            };
            let mut same_field = others.iter().filter(|one| one.is_for(&block.number, &block.name));
            if !is_removed && !same_field.any(is_same) && !is_same(&Block::default()) {
                changed.insert(block.name.as_str());
            }
        }
    }
    changed
}

/// An empty name in `fields` stands for the message as a whole.
fn change(ty: &str, message: Option<&Message>, fields: &BTreeSet<&str>) -> Change {
    let name = message.map_or(ty, |message| &message.name.wire);
    let parts = fields.iter().map(|field| match *field {
        "" => "the message itself".to_owned(),
        _ => format!("`{field}`"),
    });
    let parts = first_few(&parts.collect::<Vec<_>>());
    let sentence = format!("the validation of `{name}` changed for {parts}");
    Change::new(&VALIDATION_CHANGED, ty, sentence)
}

/// Returns true if `ty` is how `validation.rs` writes a message. The descriptors don't know the
/// path of another crate's message, so only its name is compared.
fn is_type_of(ty: &str, message: &TypeName) -> bool {
    match ty.strip_suffix('>') {
        Some(wrapped) => wrapped.rsplit("::").next() == message.rust.rsplit("::").next(),
        None => ty.strip_prefix("types::") == Some(&message.rust),
    }
}

fn read_checks(source: &str) -> Checks {
    let statements = statements(source);
    let patterns = patterns(&statements);
    let mut all = Checks::new();
    let mut blocks = &mut Vec::new();
    // The map keys, map values or list items that the following checks apply to.
    let mut part = "";
    for statement in &statements {
        let (head, rest) = statement.split_once('(').unwrap_or_default();
        if let Some(ty) = statement.strip_prefix("impl Validate for ") {
            blocks = all.entry(ty.trim_end_matches(" {").to_owned()).or_default();
            blocks.push(Block::default());
            part = "";
        } else if head == "at.field" {
            let mut arguments = rest.trim_start_matches("Field::new(").split(", ");
            let mut next = || arguments.next().unwrap_or_default().trim_matches('"').to_owned();
            blocks.push(Block { number: next(), name: next(), ..Block::default() });
            part = "";
        } else if ["at.keys", "at.values", "at.items"].contains(&head) {
            part = head;
        } else if let Some(block) = blocks.last_mut() {
            if ["at.message", "at.partial_message"].contains(&head) {
                block.nested = Some(head.to_owned());
            } else {
                block.rules.extend(rule(statement, &patterns).map(|rule| format!("{part} {rule}")));
            }
        }
    }
    all
}

/// Reduces a statement to the rule that it checks. Returns `None` if it's not a check.
fn rule(statement: &str, patterns: &BTreeMap<&str, &str>) -> Option<String> {
    let (head, rest) = statement.split_once('(')?;
    let rule = match head {
        "at.expressions" => return None,
        // Its argument lists the enum's values.
        "at.defined_only" | "at.unique" => head,
        "at.exactly_one" | "at.at_most_one" => statement.split_once(", &[")?.0,
        _ if statement.starts_with("static RULES:") => statement.split_once("&[")?.1,
        _ if statement.starts_with("if ") => {
            // The condition depends on how the field is stored, and the call on the runtime.
            let (_, action) = statement.rsplit_once('{')?;
            let oneof = action.split('"').nth(1).unwrap_or(action);
            return Some(format!("{oneof} {}", statement.contains("is_partial()")));
        }
        _ if head.starts_with("at.") => {
            let name =
                rest.rsplit_once("::Pattern(&").and_then(|(_, name)| name.strip_suffix("));"));
            name.and_then(|name| patterns.get(name).copied()).unwrap_or(statement)
        }
        _ => return None,
    };
    Some(rule.to_owned())
}

/// Returns the source of each pattern, by the names of its static.
fn patterns(statements: &[String]) -> BTreeMap<&str, &str> {
    let mut all = BTreeMap::new();
    for statement in statements {
        if let Some((name, rest)) = statement.split_once(": Pattern = Pattern::new(") {
            // The second argument is a translation, which depends on the generator.
            let source = rest.split_once("\", \"").map_or(rest, |(source, _)| source);
            all.insert(name.trim_start_matches("static "), source);
        } else if let Some(rest) = statement.strip_prefix("use self::")
            && let Some((name, alias)) = rest.trim_end_matches(';').split_once(" as ")
            && let Some(source) = all.get(name)
        {
            all.insert(alias, source);
        }
    }
    all
}

/// Splits generated code after each `;`, `{` or `}` that ends a line, and undoes its line breaks.
fn statements(source: &str) -> Vec<String> {
    let mut all = Vec::new();
    let mut statement = String::new();
    for line in source.lines().map(str::trim).filter(|line| !line.starts_with(['/', '#'])) {
        if line.starts_with([')', ']']) && statement.ends_with(',') {
            statement.pop();
        } else if statement.ends_with([',', '=']) {
            statement.push(' ');
        }
        statement += line;
        if line.ends_with([';', '{', '}']) {
            all.push(std::mem::take(&mut statement));
        }
    }
    all
}
