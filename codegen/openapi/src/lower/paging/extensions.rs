//! Translates the extensions with which other generators describe pages into rules.

use super::rule::PageRule;
use counterpart_core::formats::json_pointer::escape;
use counterpart_document::load::Node;

/// The statement of an extension about an operation.
pub(super) struct Extension {
    pub(super) name: &'static str,
    /// `None` if the list has only one page, or if no rule can express the extension.
    pub(super) rule: Option<PageRule>,
}

pub(super) fn extension(operation: Node<'_>) -> Option<Extension> {
    let read = |name: &'static str, translate: fn(Node<'_>) -> Option<PageRule>| {
        operation.get(name).map(|node| Extension { name, rule: translate(node) })
    };
    read("x-ms-pageable", azure)
        .or_else(|| read("x-dropshot-pagination", dropshot))
        .or_else(|| read("x-speakeasy-pagination", speakeasy))
}

fn azure(node: Node<'_>) -> Option<PageRule> {
    let next = node.get_str("nextLinkName")?;
    let items = node.get_str("itemName").unwrap_or("value");
    Some(PageRule::next_url(property(next)).items(property(items)))
}

/// Dropshot has fixed names. Its earlier versions write `true`.
fn dropshot(node: Node<'_>) -> Option<PageRule> {
    (node.as_bool() != Some(false))
        .then(|| PageRule::cursor("page_token", "/next_page").items("/items"))
}

fn speakeasy(node: Node<'_>) -> Option<PageRule> {
    let input = |kind: &str| {
        let mut inputs = node.get("inputs")?.items();
        let input = inputs.find(|input| input.get_str("type") == Some(kind))?;
        let name = input.get_str("name")?;
        let is_in_body = input.get_str("in") == Some("requestBody");
        Some(if is_in_body { property(name) } else { name.to_owned() })
    };
    let output = |name: &str| node.get("outputs")?.get_str(name);
    let rule = match node.get_str("type")? {
        "cursor" => speakeasy_cursor(input("cursor")?, output("nextCursor")?)?,
        "url" => PageRule::next_url(pointer(output("nextUrl")?)?),
        "offsetLimit" => match input("page") {
            Some(page) => PageRule {
                page_count: output("numPages").and_then(pointer),
                ..PageRule::page_number(page)
            },
            None => PageRule::offset(input("offset")?),
        },
        _ => return None,
    };
    let items = output("results").and_then(pointer).or_else(|| rule.items.clone());
    Some(PageRule { items, ..rule })
}

/// The cursor can be a property of the last item: `$.data[-1].id`.
fn speakeasy_cursor(parameter: String, next: &str) -> Option<PageRule> {
    match ["[-1]", "[-1:]", "[(@.length-1)]", "[(@length-1)]"]
        .into_iter()
        .find_map(|last| next.split_once(last))
    {
        Some((items, id)) => {
            Some(PageRule::last_item(parameter, pointer(&format!("${id}"))?).items(pointer(items)?))
        }
        None => Some(PageRule::cursor(parameter, pointer(next)?)),
    }
}

/// The JSON pointer for a JSONPath that only has names: `$.meta.next`.
fn pointer(path: &str) -> Option<String> {
    let names = path.strip_prefix('$').filter(|names| !names.contains(['[', '*']))?;
    Some(names.split('.').skip(1).map(property).collect())
}

pub(super) fn property(name: &str) -> String {
    format!("/{}", escape(name))
}
