//! Relative links in Markdown.

use pulldown_cmark::{Event, Options, Parser, Tag};

/// The file that a relative link leads to.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Destination<'l> {
    /// From the root of the repository.
    pub(super) path: String,
    /// With its `#`, or empty.
    pub(super) fragment: &'l str,
}

impl<'l> Destination<'l> {
    /// Resolves a link of a page. Returns `None` for a link with a scheme, such as `https:`.
    pub(super) fn resolve(page: &str, link: &'l str) -> Option<Self> {
        let (relative, fragment) = link.split_at(link.find('#').unwrap_or(link.len()));
        if relative.contains(':') {
            return None;
        }
        let mut names: Vec<&str> = page.split('/').collect();
        if !relative.is_empty() {
            names.pop();
        }
        for name in relative.split('/') {
            match name {
                "" | "." => {}
                ".." if names.last().is_some_and(|last| *last != "..") => drop(names.pop()),
                _ => names.push(name),
            }
        }
        Some(Self { path: names.join("/"), fragment })
    }
}

/// Passes the destination of each link and image to `replace`, and replaces it if that returns
/// another. The second argument is the text of the link if that is code, and otherwise empty.
pub(super) fn rewrite(
    markdown: &str,
    mut replace: impl FnMut(&str, &str) -> Option<String>,
) -> String {
    let mut rewritten = String::new();
    let mut copied = 0;
    for (event, range) in Parser::new_ext(markdown, Options::ENABLE_TABLES).into_offset_iter() {
        let Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) = event else {
            continue;
        };
        let code =
            markdown[range.clone()].strip_prefix("[`").and_then(|rest| rest.split_once("`]("));
        let code = code.map_or("", |(code, _)| code);
        let Some(replacement) = replace(&dest_url, code) else { continue };
        // The text of a link can repeat its destination, which comes last.
        let start =
            markdown[range.clone()].rfind(dest_url.as_ref()).map(|offset| range.start + offset);
        if let Some(start) = start.filter(|start| *start >= copied) {
            rewritten += &markdown[copied..start];
            // The brackets allow spaces in the path of a clone.
            rewritten += &format!("<{replacement}>");
            copied = start + dest_url.len();
        }
    }
    rewritten + &markdown[copied..]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_are_resolved_from_the_folder_of_their_page() {
        let resolve =
            |link| Destination::resolve("docs/guide/a.md", link).map(|to| to.path + to.fragment);
        assert_eq!(resolve("b.md#x").unwrap(), "docs/guide/b.md#x");
        assert_eq!(resolve("#x").unwrap(), "docs/guide/a.md#x");
        assert_eq!(resolve("../../examples/").unwrap(), "examples");
        assert_eq!(resolve("../../../../out.md").unwrap(), "../../out.md");
        assert_eq!(resolve("https://example.com/b.md"), None);
    }

    #[test]
    fn only_the_destinations_of_links_are_replaced() {
        let rewritten = rewrite("[`a`](a), `[a](a)` and [b](b).", |link, code| {
            (link == "a").then(|| format!("x {code}"))
        });
        assert_eq!(rewritten, "[`a`](<x a>), `[a](a)` and [b](b).");
    }
}
