//! Splits an expression into tokens, with the content of brackets as one group.

/// Longer and deeper expressions are not read, which bounds the recursion over them.
const LONGEST: usize = 10_000;
const DEEPEST: usize = 32;

const PAIRS: [&str; 7] = ["&&", "||", "==", "!=", "<=", ">=", ".?"];

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) enum Token {
    /// A name, a number, an operator, or a string with its quotes.
    Text(String),
    /// The opening bracket, and the tokens inside.
    Group(char, Vec<Token>),
}

impl Token {
    pub(super) fn is(&self, text: &str) -> bool {
        matches!(self, Self::Text(own) if own == text)
    }

    pub(super) fn name(&self) -> Option<&str> {
        match self {
            Self::Text(text)
                if text.starts_with(|first: char| first.is_ascii_alphabetic() || first == '_') =>
            {
                text.chars().all(is_in_word).then_some(text)
            }
            _ => None,
        }
    }
}

/// `None` if brackets or quotes do not match, or the expression is too large.
pub(super) fn read(expression: &str) -> Option<Vec<Token>> {
    let mut outer: Vec<(char, Vec<Token>)> = Vec::new();
    let mut tokens = Vec::new();
    let mut rest = Some(expression.trim_start()).filter(|all| all.len() <= LONGEST)?;
    while let Some(first) = rest.chars().next() {
        let mut length = first.len_utf8();
        match first {
            '/' if rest.starts_with("//") => length = rest.find(['\n', '\r']).unwrap_or(rest.len()),
            '(' | '[' | '{' if outer.len() == DEEPEST => return None,
            '(' | '[' | '{' => outer.push((first, std::mem::take(&mut tokens))),
            ')' | ']' | '}' => {
                let matches = |(open, _): &(char, _)| {
                    matches!((open, first), ('(', ')') | ('[', ']') | ('{', '}'))
                };
                let (open, before) = outer.pop().filter(matches)?;
                let inner = std::mem::replace(&mut tokens, before);
                tokens.push(Token::Group(open, inner));
            }
            _ => {
                length = token_length(rest)?;
                tokens.push(Token::Text(rest.get(..length)?.to_owned()));
            }
        }
        rest = rest.get(length..)?.trim_start();
    }
    outer.is_empty().then_some(tokens)
}

/// The length of the word, string or operator at the beginning. `None` if a string does not end.
fn token_length(text: &str) -> Option<usize> {
    let word = text.find(|next| !is_in_word(next)).unwrap_or(text.len());
    let (prefix, rest) = text.split_at(word);
    let is_prefix = matches!(prefix.to_ascii_lowercase().as_str(), "" | "r" | "b" | "br" | "rb");
    let quote = ["'''", "\"\"\"", "'", "\"", "`"]
        .into_iter()
        .find(|quote| is_prefix && rest.starts_with(quote));
    let Some(quote) = quote else {
        let symbol = if PAIRS.iter().any(|pair| text.starts_with(pair)) {
            2
        } else {
            text.chars().next()?.len_utf8()
        };
        return Some(if word > 0 { word } else { symbol });
    };
    let is_raw = prefix.contains(['r', 'R']);
    let mut content = rest.get(quote.len()..)?.chars();
    while !content.as_str().starts_with(quote) {
        if content.next()? == '\\' && !is_raw {
            content.next();
        }
    }
    Some(text.len() - content.as_str().len() + quote.len())
}

fn is_in_word(character: char) -> bool {
    character.is_ascii_alphanumeric() || character == '_'
}
