//! Splits OpenTofu's syntax into the few tokens that tell blocks and references apart.
//!
//! The text may be invalid, which is left to OpenTofu to report. This is not a parser such as
//! `hcl-edit`, since that fails on any syntax that a later OpenTofu adds, and a saved plan must
//! work for every module that OpenTofu accepts.

/// How deep interpolations can be nested. Each level takes space on the stack.
pub(super) const MAX_NESTING: usize = 100;

/// A text exceeds [`MAX_NESTING`].
pub(super) struct TooDeep;

#[derive(Clone, Copy)]
pub(super) enum Token<'t> {
    /// An identifier with the attributes that follow it, such as `var.size`.
    Name(&'t str),
    /// What is between quotes, such as the label of a block.
    Quoted(&'t str),
    /// Any opening bracket, with the function whose arguments it begins.
    Open(Option<&'t str>),
    Close,
    Comma,
    Newline,
}

/// The tokens of a `.tf` file.
pub(super) fn of_code(text: &str) -> Result<Vec<Token<'_>>, TooDeep> {
    let mut lexer = Lexer { rest: text, ..Lexer::default() };
    lexer.read_code();
    lexer.finish()
}

/// The tokens of the interpolations in a template file, or in a string of a `.tf.json` file.
pub(super) fn of_template(text: &str) -> Result<Vec<Token<'_>>, TooDeep> {
    let mut lexer = Lexer::default();
    lexer.read_template(text);
    lexer.finish()
}

#[derive(Default)]
struct Lexer<'t> {
    rest: &'t str,
    tokens: Vec<Token<'t>>,
    nesting: usize,
    is_too_deep: bool,
}

impl<'t> Lexer<'t> {
    fn finish(self) -> Result<Vec<Token<'t>>, TooDeep> {
        if self.is_too_deep { Err(TooDeep) } else { Ok(self.tokens) }
    }

    fn read_template(&mut self, text: &'t str) {
        self.rest = text;
        while self.next_literal().is_some() {}
    }

    /// Stops at the end of the text, or after the bracket that ends an interpolation.
    fn read_code(&mut self) {
        let mut depth = 0_usize;
        while let Some(token) = self.next_token() {
            self.tokens.push(token);
            match token {
                Token::Open(_) => depth += 1,
                Token::Close if depth == 0 => return,
                Token::Close => depth -= 1,
                _ => {}
            }
        }
    }

    fn next_token(&mut self) -> Option<Token<'t>> {
        loop {
            if self.skip("#") || self.skip("//") {
                self.take_while(|character| character != '\n');
            } else if self.skip("/*") {
                self.rest = self.rest.split_once("*/").map_or("", |(_, rest)| rest);
            } else if self.skip("<<") {
                self.read_heredoc();
            } else if self.rest.starts_with(|first: char| first.is_alphabetic() || first == '_') {
                let name = self.take_while(|it| it.is_alphanumeric() || "_-.".contains(it));
                let is_call = self.skip("(");
                return Some(if is_call { Token::Open(Some(name)) } else { Token::Name(name) });
            } else {
                match self.next_character()? {
                    '"' => return Some(self.read_quoted()),
                    '(' | '[' | '{' => return Some(Token::Open(None)),
                    ')' | ']' | '}' => return Some(Token::Close),
                    ',' => return Some(Token::Comma),
                    '\n' => return Some(Token::Newline),
                    _ => {}
                }
            }
        }
    }

    fn read_quoted(&mut self) -> Token<'t> {
        let start = self.rest;
        while let Some(character) = self.next_literal() {
            match character {
                '"' => break,
                '\\' => _ = self.next_character(),
                _ => {}
            }
        }
        Token::Quoted(start[..start.len() - self.rest.len()].trim_end_matches('"'))
    }

    fn read_heredoc(&mut self) {
        self.skip("-");
        let marker = self.take_while(|character| character != '\n').trim();
        let lines = self.rest.split_inclusive('\n').take_while(|line| line.trim() != marker);
        let (body, rest) = self.rest.split_at(lines.map(str::len).sum());
        self.read_template(body);

        self.rest = rest;
        self.take_while(|character| character != '\n');
    }

    /// The next character of a template that is not in an interpolation or a directive.
    fn next_literal(&mut self) -> Option<char> {
        loop {
            if self.skip("$${") || self.skip("%%{") {
                return Some('{');
            }
            if !self.skip("${") && !self.skip("%{") {
                return self.next_character();
            }
            if self.nesting == MAX_NESTING {
                self.is_too_deep = true;
                self.rest = "";
                return None;
            }

            self.tokens.push(Token::Open(None));
            self.nesting += 1;
            self.read_code();
            self.nesting -= 1;
        }
    }

    fn next_character(&mut self) -> Option<char> {
        let mut characters = self.rest.chars();
        let first = characters.next();
        self.rest = characters.as_str();
        first
    }

    fn skip(&mut self, prefix: &str) -> bool {
        let Some(rest) = self.rest.strip_prefix(prefix) else { return false };
        self.rest = rest;
        true
    }

    fn take_while(&mut self, is_taken: impl Fn(char) -> bool) -> &'t str {
        let end = self.rest.find(|character| !is_taken(character)).unwrap_or(self.rest.len());
        let (taken, rest) = self.rest.split_at(end);
        self.rest = rest;
        taken
    }
}
