//! Preserves code spans, absolute links and hard line breaks, and escapes the text around them.

use std::ops::Range;

use pulldown_cmark::{Event, LinkType, RefDefs, Tag};

use super::escape::{BareUrls, has_scheme, push_escaped};

/// The parts of a text that aren't escaped.
#[derive(Default)]
pub(super) struct Markup(Vec<(Range<usize>, Syntax)>);

enum Syntax {
    /// A code span or an autolink.
    Verbatim,
    LinkStart,
    /// The end of a link, with the `](target)` to write for it.
    LinkEnd(String),
    /// A link definition that's no longer needed.
    Definition,
    HardBreak,
}

impl Markup {
    pub(super) fn add(
        &mut self,
        event: &Event<'_>,
        range: Range<usize>,
        source: &str,
        definitions: &RefDefs<'_>,
    ) {
        match event {
            Event::Code(_) => self.0.push((range, Syntax::Verbatim)),
            Event::HardBreak => self.0.push((range, Syntax::HardBreak)),
            Event::Start(
                Tag::Link { link_type, dest_url, id, .. }
                | Tag::Image { link_type, dest_url, id, .. },
            ) if has_scheme(dest_url) => {
                if *link_type == LinkType::Autolink {
                    self.0.push((range, Syntax::Verbatim));
                } else if let Some(brackets) = link_brackets(*link_type, dest_url, range, source) {
                    self.0.extend(brackets);
                    let span = definitions.get(id).map(|definition| definition.span.clone());
                    self.0.extend(span.map(|span| (span, Syntax::Definition)));
                }
            }
            _ => {}
        }
    }

    /// Escapes everything else in `source`, without changing its line numbers.
    pub(super) fn escape_rest(mut self, source: &str) -> String {
        self.0.sort_by_key(|(range, _)| range.start);
        let mut escaped = String::with_capacity(source.len());
        let mut done = 0;
        let mut open_links = 0;
        for (range, syntax) in self.0 {
            // A definition is listed once for each link that uses it.
            let Some(text) = source.get(done..range.start) else { continue };
            let urls = if open_links == 0 { BareUrls::Link } else { BareUrls::Keep };
            push_escaped(text, urls, &mut escaped);

            done = range.end;
            let written = source.get(range).unwrap_or_default();
            match syntax {
                Syntax::Verbatim => escaped.push_str(written),
                Syntax::LinkStart => {
                    open_links += 1;
                    escaped.push_str(written);
                }
                Syntax::LinkEnd(target) => {
                    open_links -= 1;
                    escaped.push_str(&target);
                }
                Syntax::Definition => escaped.extend(written.matches('\n')),
                // Clippy warns about the other spelling, two trailing spaces.
                Syntax::HardBreak => escaped.push_str("\\\n"),
            }
        }
        push_escaped(source.get(done..).unwrap_or_default(), BareUrls::Link, &mut escaped);
        escaped
    }
}

/// Returns the syntax on either side of a link's text, or `None` if the link must be escaped.
///
/// Reference links become inline links, because a comment can combine several descriptions whose
/// labels would collide.
fn link_brackets(
    link_type: LinkType,
    url: &str,
    mut range: Range<usize>,
    source: &str,
) -> Option<[(Range<usize>, Syntax); 2]> {
    if link_type == LinkType::Collapsed && source.get(range.end..)?.starts_with("[]") {
        range.end += 2;
    }
    let written = source.get(range.clone())?;
    let text_start = written.find('[')? + 1;
    let text_end = written.rfind(match link_type {
        LinkType::Inline => "](",
        LinkType::Shortcut => "]",
        _ => "][",
    })?;

    let end = written.get(text_end..)?;
    let target = if link_type == LinkType::Inline {
        let target = end.trim_start_matches([']', '(', '<', ' ', '\n']);
        (has_scheme(target) && !target.contains('<')).then(|| end.to_owned())?
    } else {
        // The parser has decoded the URL's entities, so it can contain any character.
        let is_plain = url.chars().all(|c| c.is_ascii_graphic() && !"<>|\\".contains(c));
        let url = url.replace('(', "\\(").replace(')', "\\)");
        (is_plain && !end.contains('\n')).then(|| format!("]({url})"))?
    };
    Some([
        (range.start..range.start + text_start, Syntax::LinkStart),
        (range.start + text_end..range.end, Syntax::LinkEnd(target)),
    ])
}
