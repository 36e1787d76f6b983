//! Checks links to headings in the HTML that mdBook has written, so that its own rules for their
//! IDs apply.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use super::links::Destination;
use crate::workspace::Outcome;

/// Returns a sentence for each link to a heading that its page lacks.
pub(super) fn check(folder: &Path, pages: &BTreeSet<String>) -> Outcome<Vec<String>> {
    let mut texts = BTreeMap::new();
    for page in pages {
        let file = Path::new(page).with_extension("html");
        let text = std::fs::read_to_string(folder.join(&file))
            .map_err(|error| format!("{page}: {error}"))?;
        texts.insert(file.to_string_lossy().into_owned(), text);
    }
    Ok(broken_links(&texts))
}

fn broken_links(texts: &BTreeMap<String, String>) -> Vec<String> {
    let mut problems = Vec::new();
    for (file, html) in texts {
        for link in html.split("<a href=\"").skip(1).filter_map(|rest| rest.split('"').next()) {
            let Some(Destination { path, fragment }) = Destination::resolve(file, link) else {
                continue;
            };
            let (Some(linked), Some(id)) = (texts.get(&path), fragment.strip_prefix('#')) else {
                continue;
            };
            if !linked.contains(&format!(" id=\"{id}\"")) {
                let page = Path::new(file).with_extension("md");
                problems.push(format!("{}: the link `{link}` leads to no heading", page.display()));
            }
        }
    }
    problems
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_to_a_missing_heading_is_reported() {
        let first =
            r##"<h1 id="top"><a href="#top"> <a href="../b.html#end"> <a href="../b.html#top">"##;
        let texts = [("docs/a.html", first), ("b.html", r#"<h2 id="end">"#)];
        let texts =
            texts.into_iter().map(|(file, html)| (file.to_owned(), html.to_owned())).collect();
        assert_eq!(
            broken_links(&texts),
            ["docs/a.md: the link `../b.html#top` leads to no heading"]
        );
    }
}
