//! Adds code to the text of a user's file. No character of the file is changed or removed.

use std::io::Write as _;
use std::path::Path;
use std::process::{Command, Stdio};

use super::outline::{FileOutline, Implementation};

/// Like [`into_implementation`], but only parses that block, so that filling every block of a long
/// file doesn't take quadratic time. Returns `None` unless its header is unique in the text.
pub(super) fn into_only_implementation(
    text: &str,
    target: &Implementation,
    code: &str,
    count: usize,
) -> Option<String> {
    let header = format!(" {} for ", target.path);
    // rustfmt wraps a long header before `for`, so any whitespace can separate the words.
    let headers =
        text.split(&target.path).skip(1).filter(|rest| rest.trim_start().starts_with("for"));
    if !target.is_plain || headers.count() != 1 {
        return None;
    }

    let (head, rest) = text.split_at_checked(text.find(&format!("\nimpl{header}"))?)?;
    let (block, tail) = rest.split_at_checked(rest.find("\n}")? + 2)?;
    let found = FileOutline::parse(block)?.implementations.into_iter().next()?;
    if found.type_name != target.type_name || found.methods != target.methods {
        return None;
    }
    Some(format!("{head}{}{tail}", into_implementation(block, 0, code, count)?))
}

/// Adds `code`, which has `count` methods, at the end of the implementation with this index.
///
/// The parser tells no positions. So each closing brace that the layout suggests is tried, and the
/// result counts only if it is parsed as that implementation with these methods. It is `None` if no
/// brace gives that.
pub(super) fn into_implementation(
    text: &str,
    index: usize,
    code: &str,
    count: usize,
) -> Option<String> {
    let before = FileOutline::parse(text)?.implementations;
    let target = before.get(index)?;
    let name = target.path.rsplit("::").next()?;
    let is_right = |changed: &String| {
        FileOutline::parse(changed).is_some_and(|FileOutline { implementations: after, .. }| {
            let methods = after.get(index).map(|found| found.methods.len());
            after.len() == before.len() && methods == Some(target.methods.len() + count)
        })
    };
    let mut candidates = text.match_indices(name).filter_map(|(at, _)| with_code(text, at, code));
    candidates.find(is_right)
}

/// Adds the code to the block that follows the name of a trait at the position `name`.
fn with_code(text: &str, name: usize, code: &str) -> Option<String> {
    let (head, rest) = text.split_at_checked(name)?;
    let header = rest.get(..rest.find('{')?)?;
    header.split_whitespace().nth(1).filter(|word| *word == "for")?;

    let line = head.rsplit('\n').next()?;
    let indent = line.get(..line.len() - line.trim_start_matches([' ', '\t']).len())?;
    let indented = |line: &str| match line {
        "\n" => line.to_owned(),
        line => format!("{indent}{line}"),
    };
    let code: String = code.split_inclusive('\n').map(indented).collect();

    let start = name + header.len() + 1;
    let block = text.get(start..)?;
    let (at, added) = if block.trim_start_matches(' ').starts_with('}') {
        (start, format!("\n{code}{indent}"))
    } else {
        let end = block.find(&format!("\n{indent}}}"))? + 1;
        let previous = block.get(..end)?.lines().next_back()?;
        let gap = if previous.trim().is_empty() { "" } else { "\n" };
        (start + end, format!("{gap}{code}"))
    };
    let (head, tail) = text.split_at_checked(at)?;
    Some(format!("{head}{}{tail}", with_line_ends_of(text, &added)))
}

/// Adds items at the end of a file.
pub(super) fn at_end(text: &str, code: &str) -> String {
    let gap = if text.ends_with('\n') { "\n" } else { "\n\n" };
    format!("{text}{}", with_line_ends_of(text, &format!("{gap}{code}")))
}

/// Adds `mod name;` to the modules of a file in the order of the alphabet, or above its imports. It
/// is `None` if the file has neither.
pub(super) fn module(text: &str, name: &str) -> Option<String> {
    let mut lines: Vec<&str> = text.split_inclusive('\n').collect();
    let is_module = |line: &&str| line.starts_with("mod ") && line.trim_end().ends_with(';');
    let first = lines.iter().position(is_module);
    let first = first.or_else(|| lines.iter().position(|line| line.starts_with("use ")))?;
    // A comment or an attribute above the line belongs to it.
    let above = first.checked_sub(1).and_then(|at| lines.get(at));
    if above.is_some_and(|line| !line.trim().is_empty()) {
        return None;
    }

    let modules: Vec<&str> = lines.iter().copied().skip(first).take_while(is_module).collect();
    let gap = if modules.is_empty() { "\n" } else { "" };
    let added = with_line_ends_of(text, &format!("mod {name};\n{gap}"));
    let plain = |line: &str| line.replace("r#", "").replace(';', " ");
    let earlier = modules.iter().take_while(|line| plain(line) < plain(&added)).count();
    lines.insert(first + earlier, &added);

    let changed = lines.concat();
    let declares = |item: &syn::Item| matches!(item, syn::Item::Mod(own) if own.ident == name);
    syn::parse_file(&changed).ok()?.items.iter().any(declares).then_some(changed)
}

fn with_line_ends_of(text: &str, code: &str) -> String {
    if text.contains("\r\n") { code.replace('\n', "\r\n") } else { code.to_owned() }
}

/// Formats items with the settings of the user's project. Without rustfmt they stay as they are.
pub(super) fn formatted(code: &str, folder: &Path) -> String {
    let run = || {
        let mut rustfmt = Command::new("rustfmt");
        rustfmt.args(["--edition", "2024"]).current_dir(folder);
        rustfmt.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
        let mut child = rustfmt.spawn().ok()?;
        // It reads all input before it writes.
        let written = child.stdin.take()?.write_all(code.as_bytes());
        let output = child.wait_with_output().ok().filter(|output| output.status.success())?;
        written.ok().and(String::from_utf8(output.stdout).ok())
    };
    run()
        .filter(|text| !text.is_empty())
        .map_or_else(|| code.to_owned(), |text| text.replace("\r\n", "\n"))
}

/// Like [`formatted`], for the inside of an `impl`.
pub(super) fn formatted_methods(code: &str, folder: &Path) -> String {
    let whole = formatted(&format!("impl Handlers {{\n{code}}}\n"), folder);
    let inside = whole.strip_circumfix("impl Handlers {\n", "}\n");
    inside.unwrap_or(code).to_owned()
}
