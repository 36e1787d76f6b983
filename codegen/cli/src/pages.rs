//! The rules for pages that `check` and `init` suggest, as TOML.

use counterpart_build::{PageSuggestion, config};
use counterpart_diagnostic::render::escape;

pub(crate) fn print_suggestions(suggestions: &[PageSuggestion]) {
    let count: usize = suggestions.iter().map(|suggestion| suggestion.operations.len()).sum();
    let subject = match count {
        0 => return,
        1 => "1 operation looks".to_owned(),
        _ => format!("{count} operations look"),
    };
    let advice = format!(
        "check these rules against the API's documentation and append them to `{}`",
        config::FILE
    );
    eprintln!("note: {subject} paginated; to enable pagination in the client, {advice}:");
    suggestions.iter().for_each(|suggestion| eprint!("\n{}", table(suggestion)));
    eprintln!();
}

/// The rules as comments for the end of a `counterpart.toml`.
pub(crate) fn as_comments(suggestions: &[PageSuggestion]) -> String {
    if suggestions.is_empty() {
        return String::new();
    }
    let mut text = "\n# These operations look paginated. Check each rule against the API docs,\n\
                    # then uncomment it (remove the first `# `) to enable `.items()`.\n"
        .to_owned();
    for suggestion in suggestions {
        text.push('\n');
        table(suggestion).lines().for_each(|line| text += &format!("# {line}\n"));
    }
    text
}

fn table(suggestion: &PageSuggestion) -> String {
    let covered = match suggestion.operations.as_slice() {
        [] => String::new(),
        [only] => format!("1 operation, `{only}`"),
        all @ [first, ..] => format!("{} operations, such as `{first}`", all.len()),
    };
    let source = suggestion.extension.map_or_default(|name| format!("; from `{name}`"));
    let keys =
        toml::to_string(&suggestion.rule).expect("a rule is a table of strings and small numbers");
    let keys: Vec<_> = keys.lines().map(escape).collect();
    let open = suggestion.open_question.as_deref().map(|question| {
        format!(
            "# The document doesn't say {}.\n\
             # Check the API docs, since the wrong number skips or repeats items:\n\
             # first = ?\n",
            escape(question)
        )
    });
    let open = open.unwrap_or_default();
    format!("# {}{source}\n[[pages]]\n{}\n{open}", escape(&covered), keys.join("\n"))
}
