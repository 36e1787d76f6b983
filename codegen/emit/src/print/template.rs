//! Multi-line templates, which let an emitter read like the code that it prints.

use std::iter::Peekable;
use std::str::Lines;

use super::Sheet;
use super::docs::Paragraphs;

/// Prints a multi-line [`format!`] string to a [`Sheet`].
///
/// ```text
/// template!(
///     sheet,
///     "
///     /// A client for the API.
///     impl {client} {{
///         {methods}
///     }}
///     ",
///     methods => print_methods(service, sheet),
/// );
/// ```
///
/// A placeholder names a variable, like `{client}`, or a *section*, like `{methods}`. A section has
/// a line to itself, and is replaced by whatever its expression prints: any number of lines, or
/// none. Loops and conditions go in that expression. It runs each time its placeholder appears, so
/// it can't move a variable.
///
/// - Indentation is relative to the first line.
/// - Long lines are [broken at their brackets](super::layout), unless they end with [`NO_WRAP`].
/// - A trailing `\` joins two lines, as in any string literal that isn't raw.
/// - `///` comments are rewrapped.
/// - An empty line is dropped at the start of a block or after another one.
///
/// A variable must not contain a line break. Quote text from the contract with
/// [`string`](super::literal::string), or pass it through [`one_line`](super::docs::one_line) for
/// a comment. Print Markdown in a section with [`Sheet::docs`].
macro_rules! template {
    ($sheet:expr, $source:literal $(, $section:ident => $print:expr)* $(,)?) => {{
        let text = format!($source $(, $section = concat!('\0', stringify!($section)))*);
        let mut printer = $crate::print::TemplatePrinter::new($source, &text);
        while let Some(_name) = $sheet.print_to_next_section(&mut printer) {
            $(if _name == stringify!($section) {
                $print;
            })*
        }
    }};
}
pub(crate) use template;

/// A placeholder for the end of a template line, which keeps the line whole however long it is.
pub(crate) const NO_WRAP: char = '\u{1}';

/// The character that [`template!`] puts before a section's name.
const SECTION_MARKER: char = '\0';

/// The position in a template whose variables are filled in.
pub(crate) struct TemplatePrinter<'t> {
    lines: Peekable<Lines<'t>>,
    /// The indentation level of the template's first line.
    first_level: usize,
    /// The indentation level of the last printed line.
    level: usize,
}

impl<'t> TemplatePrinter<'t> {
    pub(crate) fn new(source: &str, text: &'t str) -> Self {
        debug_assert_eq!(source.lines().count(), text.lines().count(), "line break in: {text}");

        let text = text.trim_start_matches('\n').trim_end();
        let level = indentation_level(text);
        Self { lines: text.lines().peekable(), first_level: level, level }
    }

    fn move_to_level(&mut self, level: usize, sheet: &mut Sheet) {
        (self.level..level).for_each(|_| sheet.indent());
        (level..self.level).for_each(|_| sheet.dedent());
        self.level = level;
    }

    /// Consumes the rest of the doc comment that starts with `first_line`.
    fn take_docs(&mut self, first_line: &'t str) -> Paragraphs {
        let mut lines = vec![first_line];
        while let Some(line) = self.lines.peek().copied().and_then(doc_text) {
            lines.push(line);
            self.lines.next();
        }

        let paragraphs = lines.split(|line| line.is_empty()).map(|lines| lines.join(" "));
        paragraphs.fold(Paragraphs::default(), Paragraphs::and)
    }
}

impl Sheet {
    /// Prints a template up to its next section, and returns that section's name.
    pub(crate) fn print_to_next_section<'t>(
        &mut self,
        printer: &mut TemplatePrinter<'t>,
    ) -> Option<&'t str> {
        while let Some(line) = printer.lines.next() {
            let code = line.trim_start();
            if code.is_empty() {
                self.blank();
                continue;
            }

            printer.move_to_level(indentation_level(line), self);
            if let Some((before, section)) = code.split_once(SECTION_MARKER) {
                let is_name = section.chars().all(|c| c.is_alphanumeric() || c == '_');
                debug_assert!(before.is_empty() && is_name, "a section shares a line: {line}");
                return Some(section);
            }
            if let Some(code) = code.strip_suffix(NO_WRAP) {
                self.line(code);
            } else if let Some(text) = doc_text(code) {
                self.docs(&printer.take_docs(text));
            } else {
                self.code(code);
            }
        }
        printer.move_to_level(printer.first_level, self);
        None
    }
}

fn indentation_level(line: &str) -> usize {
    (line.len() - line.trim_start().len()) / 4
}

fn doc_text(line: &str) -> Option<&str> {
    line.trim_start().strip_prefix("///").map(str::trim_start)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn print_method(name: &str, sheet: &mut Sheet) {
        sheet.blank();
        template!(
            sheet,
            "
            /// Calls
            /// `{name}`.
            ///
            /// It never fails.
            fn {name}(&self, first: u8, second: u8) {{
                self.inner.{name}(first, second){NO_WRAP}
            }}
            "
        );
    }

    #[test]
    fn sections_are_indented_and_long_lines_wrapped() {
        let long = "x".repeat(70);
        let mut sheet = Sheet::default();
        template!(
            sheet,
            "
            impl Client {{
                {nothing}

                {methods}
            }}
            ",
            methods => for name in ["get", &long] {
                print_method(name, &mut sheet);
            },
            nothing => sheet.docs(&Paragraphs::default()),
        );

        insta::assert_snapshot!(sheet.finish().replace(&long, "LONG"), @"
        impl Client {
            /// Calls `get`.
            ///
            /// It never fails.
            fn get(&self, first: u8, second: u8) {
                self.inner.get(first, second)
            }

            /// Calls `LONG`.
            ///
            /// It never fails.
            fn LONG(
                &self,
                first: u8,
                second: u8,
            ) {
                self.inner.LONG(first, second)
            }
        }
        ");
    }
}
