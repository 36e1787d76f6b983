//! Lists the arguments in a configuration file, with what they refer to.
//!
//! The JSON form of a plan cannot tell that, since it lacks `locals` and the calls of functions.

use serde_json::Value;

use super::tokens::{self, Token, TooDeep};
use crate::state::{items, properties};

/// Functions whose result still has the text of their arguments.
const COPYING: &[&str] = &[
    "abspath",
    "coalesce",
    "concat",
    "flatten",
    "format",
    "join",
    "jsonencode",
    "lookup",
    "merge",
    "sensitive",
    "templatefile",
    "tolist",
    "tomap",
    "toset",
    "tostring",
    "try",
    "yamlencode",
];

/// An argument or a nested block, directly in a block of the top level.
pub(super) struct Argument {
    /// The type and the labels of that block, such as `["resource", "local_file", "page"]`.
    pub(super) block: Vec<String>,
    pub(super) name: String,
    pub(super) references: Vec<Reference>,
}

pub(super) struct Reference {
    /// Such as `var.size`, or `plantimestamp()` for a call.
    pub(super) target: String,
    pub(super) usage: Usage,
    /// For a call that reads a file, the name as it is between the quotes.
    pub(super) file: Option<String>,
}

/// What a template file does besides copying its variables.
#[derive(Default)]
pub(super) struct Template {
    pub(super) calls: Vec<Reference>,
    pub(super) transforms_variables: bool,
}

/// What an expression does with a value.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Usage {
    /// Its text can be found in the result.
    Copied,
    /// It names a file that is read.
    FileName,
    /// Something is computed from it, such as a digest.
    Transformed,
}

/// An argument at any depth, as [`assignments`] finds it.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Assignment {
    /// The type and labels of the top-level block. In JSON, all keys that lead to the argument.
    block: Vec<String>,
    /// The first line of the expression, without whitespace.
    pub(crate) value: String,
}

pub(super) fn arguments(file_name: &str, text: &str) -> Result<Vec<Argument>, TooDeep> {
    if !is_json(file_name) {
        return Ok(native_arguments(&tokens::of_code(text)?));
    }
    let mut arguments = Vec::new();
    add_json(&[], &serde_json::from_str(text).unwrap_or_default(), &mut arguments)?;
    Ok(arguments)
}

/// Finds every argument with this name, except in comments and strings.
pub(crate) fn assignments(file_name: &str, text: &str, name: &str) -> Vec<Assignment> {
    let mut found = Vec::new();
    if is_json(file_name) {
        add_json_assignments(
            &[],
            &serde_json::from_str(text).unwrap_or_default(),
            name,
            &mut found,
        );
        return found;
    }

    for block in lines(&tokens::of_code(text).unwrap_or_default()) {
        for token in block {
            let Token::Name(identifier) = *token else { continue };
            if identifier != name {
                continue;
            }

            // Tokens omit operators and numbers, so the value is read from the text.
            let end = identifier.as_bytes().as_ptr_range().end.addr() - text.as_ptr().addr();
            let rest = text.get(end..).and_then(|rest| rest.lines().next()).unwrap_or_default();
            let value: String = rest.split_whitespace().collect();
            found.push(Assignment {
                block: header(block),
                value: value.trim_start_matches('=').trim_end_matches('}').to_owned(),
            });
        }
    }
    found
}

pub(super) fn template(text: &str) -> Result<Template, TooDeep> {
    let (calls, variables): (Vec<_>, Vec<_>) =
        names(&tokens::of_template(text)?).into_iter().partition(|it| it.target.ends_with("()"));
    let transforms_variables = variables.iter().any(|it| it.usage == Usage::Transformed);
    Ok(Template { calls, transforms_variables })
}

fn is_json(file_name: &str) -> bool {
    file_name.rsplit('.').next() == Some("json")
}

fn header(block: &[Token<'_>]) -> Vec<String> {
    block.iter().map_while(word).map(str::to_owned).collect()
}

fn native_arguments(tokens: &[Token<'_>]) -> Vec<Argument> {
    let mut arguments = Vec::new();
    for block in lines(tokens) {
        let header = header(block);
        let body = block.get(header.len() + 1..block.len().saturating_sub(1)).unwrap_or_default();
        for line in lines(body) {
            // `dynamic "rule"` makes blocks with the name `rule`.
            let mut words = line.iter().map_while(word);
            let Some(name) = words.find(|name| *name != "dynamic") else { continue };
            let references = references(line);
            arguments.push(Argument { block: header.clone(), name: name.to_owned(), references });
        }
    }
    arguments
}

/// Splits at the newlines that are not in brackets.
fn lines<'s, 't>(tokens: &'s [Token<'t>]) -> impl Iterator<Item = &'s [Token<'t>]> {
    let mut depth = 0_usize;
    tokens.split(move |token| {
        match token {
            Token::Open(_) => depth += 1,
            Token::Close => depth = depth.saturating_sub(1),
            _ => {}
        }
        depth == 0 && matches!(token, Token::Newline)
    })
}

fn word<'t>(token: &Token<'t>) -> Option<&'t str> {
    match *token {
        Token::Name(word) | Token::Quoted(word) => Some(word),
        _ => None,
    }
}

/// `header` has the keys that lead to the value. Each level can also be an array of objects.
fn add_json(
    header: &[String],
    value: &Value,
    arguments: &mut Vec<Argument>,
) -> Result<(), TooDeep> {
    let header_length = match header.first().map(String::as_str) {
        Some("resource" | "data" | "ephemeral") => 3,
        Some("module" | "output" | "provider" | "variable" | "check") => 2,
        _ => 1,
    };
    for item in items(value) {
        add_json(header, item, arguments)?;
    }

    for (name, inner) in properties(value).filter(|(name, _)| *name != "//") {
        if header.len() < header_length {
            add_json(&[header, std::slice::from_ref(name)].concat(), inner, arguments)?;
        } else if name == "dynamic" {
            add_json(header, inner, arguments)?;
        } else {
            let references = references(&json_tokens(inner)?);
            arguments.push(Argument { block: header.to_vec(), name: name.clone(), references });
        }
    }
    Ok(())
}

fn add_json_assignments(keys: &[String], value: &Value, name: &str, found: &mut Vec<Assignment>) {
    for item in items(value) {
        add_json_assignments(keys, item, name, found);
    }
    for (key, inner) in properties(value) {
        if key == name {
            found.push(Assignment { block: keys.to_vec(), value: inner.to_string() });
        } else {
            add_json_assignments(&[keys, std::slice::from_ref(key)].concat(), inner, name, found);
        }
    }
}

/// The tokens of all keys and strings. Each value is in brackets, which limit a `for_each`.
fn json_tokens(value: &Value) -> Result<Vec<Token<'_>>, TooDeep> {
    let mut tokens = vec![Token::Open(None)];
    tokens.extend(tokens::of_template(value.as_str().unwrap_or_default())?);
    for item in items(value) {
        tokens.extend(json_tokens(item)?);
    }
    if value.get("for_each").is_some() {
        tokens.push(Token::Name("for_each"));
    }
    for (name, inner) in properties(value) {
        tokens.extend(tokens::of_template(name)?);
        tokens.extend(json_tokens(inner)?);
    }
    tokens.push(Token::Close);
    Ok(tokens)
}

/// A name without a dot is a keyword, a key or the variable of a loop.
fn references(tokens: &[Token<'_>]) -> Vec<Reference> {
    names(tokens).into_iter().filter(|it| it.target.contains(['.', '('])).collect()
}

fn names(tokens: &[Token<'_>]) -> Vec<Reference> {
    // For each open bracket, its function and the number of the present argument.
    let mut open: Vec<(Option<&str>, usize)> = Vec::new();
    let mut names = Vec::new();
    for token in tokens {
        match *token {
            // The variable of a loop is not followed, so the loop counts as a computation.
            Token::Name("for" | "for_each") => {
                if let Some((function, _)) = open.last_mut() {
                    *function = Some("for");
                }
            }
            Token::Name(name) => {
                let target = name.trim_end_matches('.').to_owned();
                names.push(Reference { target, usage: usage(&open), file: None });
            }
            Token::Quoted(name) => {
                if let [outer @ .., (Some(function), 0)] = open.as_slice()
                    && takes_file(function)
                    && *function != "fileexists"
                {
                    let target = format!("{function}()");
                    let file = Some(name.to_owned());
                    names.push(Reference { target, usage: usage(outer), file });
                }
            }
            Token::Open(function) => {
                if let Some(name) = function {
                    let target = format!("{name}()");
                    names.push(Reference { target, usage: usage(&open), file: None });
                }
                open.push((function, 0));
            }
            Token::Close => _ = open.pop(),
            Token::Comma => {
                if let Some((_, position)) = open.last_mut() {
                    *position += 1;
                }
            }
            Token::Newline => {}
        }
    }
    names
}

pub(super) fn takes_file(function: &str) -> bool {
    function.starts_with("file") || function == "templatefile"
}

/// The innermost call that does not copy its argument decides.
fn usage(open: &[(Option<&str>, usize)]) -> Usage {
    for (function, position) in open.iter().rev() {
        let Some(function) = function else { continue };
        if *position == 0 && takes_file(function) {
            return Usage::FileName;
        }
        if !COPYING.contains(function) {
            return Usage::Transformed;
        }
    }
    Usage::Copied
}
