//! Renders diagnostics as text.

mod actions;
mod causes;
mod excerpt;
mod line;
mod losses;
mod text;

pub use actions::combined as combined_actions;
pub use causes::grouped;
pub use losses::{loss_report, missing_operations, without_losses};
pub use text::{summary, text, text_of};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Style {
    #[default]
    Plain,
    /// With ANSI color codes.
    Coloured,
}

/// The role of a piece of text, which determines its colour.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Role {
    Error,
    Skipped,
    Warning,
    Unsupported,
    /// Line numbers, arrows and vertical lines.
    Frame,
    /// The message.
    Strong,
}

impl Style {
    fn paint(self, role: Role, text: &str) -> String {
        let colour = match role {
            Role::Error => "1;31",
            Role::Skipped => "1;35",
            Role::Warning => "1;33",
            Role::Unsupported => "1;36",
            Role::Frame => "1;34",
            Role::Strong => "1",
        };
        match self {
            Self::Coloured if !text.trim().is_empty() => format!("\u{1b}[{colour}m{text}\u{1b}[0m"),
            _ => text.to_owned(),
        }
    }
}

/// Escapes control characters and characters that reorder or hide text, so that a document's
/// contents are safe to print to a terminal.
#[must_use]
pub fn escape(text: &str) -> std::borrow::Cow<'_, str> {
    if !text.chars().any(is_harmful) {
        return text.into();
    }
    let mut escaped = String::with_capacity(text.len() + 8);
    for found in text.chars() {
        if is_harmful(found) {
            escaped.extend(found.escape_unicode());
        } else {
            escaped.push(found);
        }
    }
    escaped.into()
}

fn is_harmful(found: char) -> bool {
    found.is_control()
        || matches!(found,
            '\u{061c}' | '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{feff}'
            | '\u{e0000}'..='\u{e007f}')
}
