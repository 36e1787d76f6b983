//! Splits the text of a schema into tokens.

use super::SchemaError;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind<'a> {
    /// A name or a keyword.
    Word(&'a str),
    Sign(&'static str),
    /// The end of a statement: a semicolon, or the end of a line after a token that can end a
    /// statement.
    Terminator,
    End,
}

#[derive(Debug, Clone, Copy)]
pub(super) struct Token<'a> {
    pub(super) kind: Kind<'a>,
    /// Offset of the first byte in the text.
    pub(super) offset: usize,
}

/// Longer signs come first, because the first match is taken.
const SIGNS: [&str; 13] = ["...", "->", "{", "}", "(", ")", "|", "+", "-", "&", "/", "=", ":"];
const SIGNS_OF_SUBJECTS: [&str; 2] = ["#", "*"];

/// Signs that can end a statement.
const ENDS: [&str; 3] = ["}", ")", "*"];

pub(super) fn tokens(text: &str) -> Result<Vec<Token<'_>>, SchemaError> {
    let mut found: Vec<Token<'_>> = Vec::new();
    let mut offset = 0;
    while let Some(rest) = text.get(offset..).filter(|rest| !rest.is_empty()) {
        let (kind, length) =
            next(rest).map_err(|message| SchemaError::at(text, offset, message))?;
        let ends = || found.last().is_some_and(|token| is_end(token.kind));
        match kind {
            Next::Token(kind) => found.push(Token { kind, offset }),
            Next::Line if ends() => found.push(Token { kind: Kind::Terminator, offset }),
            Next::Line | Next::Nothing => {}
        }
        offset += length;
    }
    found.push(Token { kind: Kind::End, offset: text.len() });
    Ok(found)
}

enum Next<'a> {
    Token(Kind<'a>),
    Line,
    /// White space and comments.
    Nothing,
}

fn is_end(kind: Kind<'_>) -> bool {
    matches!(kind, Kind::Word(_)) || matches!(kind, Kind::Sign(sign) if ENDS.contains(&sign))
}

/// Reads the next token, and its length in bytes.
fn next(rest: &str) -> Result<(Next<'_>, usize), String> {
    if rest.starts_with("//") {
        return Ok((Next::Nothing, rest.find(['\r', '\n']).unwrap_or(rest.len())));
    }
    if rest.starts_with("/*") {
        let inside = rest.get(2..).and_then(|inside| inside.find("*/"));
        return inside
            .map(|length| (Next::Nothing, length + 4))
            .ok_or_else(|| "the comment is not closed".to_owned());
    }
    if let Some(sign) = SIGNS.iter().chain(&SIGNS_OF_SUBJECTS).find(|sign| rest.starts_with(**sign))
    {
        return Ok((Next::Token(Kind::Sign(sign)), sign.len()));
    }
    let Some(first) = rest.chars().next() else { return Ok((Next::Nothing, 0)) };
    match first {
        ' ' | '\t' => Ok((Next::Nothing, 1)),
        '\r' | '\n' => Ok((Next::Line, 1)),
        ';' => Ok((Next::Token(Kind::Terminator), 1)),
        '_' | 'a'..='z' | 'A'..='Z' | '0'..='9' => {
            let length = rest
                .find(|next: char| !next.is_ascii_alphanumeric() && next != '_')
                .unwrap_or(rest.len());
            Ok((Next::Token(Kind::Word(rest.get(..length).unwrap_or(rest))), length))
        }
        '.' => {
            Err("`.any` and `.all` are not supported; use an arrow, such as `parent->view`"
                .to_owned())
        }
        other => Err(format!("unexpected character `{}`", other.escape_debug())),
    }
}
