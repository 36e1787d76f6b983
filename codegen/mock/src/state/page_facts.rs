//! Writes the counts, cursors and links of a page into the properties and header fields with the
//! usual names.

use counterpart_core::names::folded;
use counterpart_model::{Format, HeaderField, Presence, Type};
use counterpart_values::json::scalar;
use counterpart_values::names::{has_word, stem, words};
use serde_json::{Map, Value, json};

use super::declared;
use super::ids::typed;
use super::page::Page;
use crate::resources::Kind;
use crate::values::Composer;

/// The most objects around a fact, as in `/links/pages/next`.
const DEPTH: usize = 3;

/// The value of a property or a header field.
enum Fact {
    /// The first of these that the type allows.
    OneOf(Vec<String>),
    /// There is none, as for the next page after the last one.
    Absent,
}

pub(super) struct Facts<'f, 'd> {
    pub(super) composer: &'f Composer<'f, 'd>,
    pub(super) kind: &'f Kind,
    pub(super) page: &'f Page,
}

impl Facts<'_, '_> {
    /// Corrects a generated body. `items` is the place of the array in it.
    pub(super) fn write_body(&self, ty: &Type, body: &mut Value, items: &[String]) {
        self.write_object(ty, body, (&[], items));
    }

    /// The value of a header field, or none if it is not sent. `None` if its meaning is unknown.
    pub(super) fn header(&self, field: &HeaderField) -> Option<Vec<String>> {
        let name = folded(&field.name.wire);
        if name == "link" {
            let links = self.page.links.iter();
            let links: Vec<_> =
                links.map(|(relation, url)| format!("<{url}>; rel=\"{relation}\"")).collect();
            let is_only_page = self.page.start == 0 && !self.page.has_more();
            let is_sent = !is_only_page || field.presence == Presence::Required;
            return Some(Vec::from_iter(is_sent.then(|| links.join(", "))));
        }

        let name = name.trim_prefix('x');
        let name = name.trim_prefix("pagination");
        let fact = self.fact(name, &field.ty, false)?;
        let value = self.value(fact, &field.ty, field.presence == Presence::Required)?;
        Some(Vec::from_iter(scalar(&value)))
    }

    fn write_object(&self, ty: &Type, object: &mut Value, (outer, items): (&[&str], &[String])) {
        let types = self.composer.types();
        let members = declared::members(self.composer, ty, object);
        let has_total = members.iter().any(|member| has_word(&member.name.wire, &["total"]));
        let Some(properties) = object.as_object_mut() else { return };

        for member in members {
            let name = &member.name.wire;
            let place = [outer, &[name]].concat();
            if place == items {
                continue;
            }

            // `next` may be an object with a URL or a cursor in it.
            let direction =
                outer.last().map(|outer| folded(outer)).filter(|outer| is_direction(outer));
            let is_object = types.properties_of(&member.ty).next().is_some();
            let fact = match direction {
                Some(direction) => self.fact(&(direction + &folded(name)), &member.ty, has_total),
                None if outer.last().is_some_and(|outer| stem(outer) == "link") && !is_object => {
                    self.fact(&(folded(name) + "url"), &member.ty, has_total)
                }
                None => self.fact(&self.plain_name(name), &member.ty, has_total),
            };

            let is_required = self.composer.validator().requires(member);
            match fact {
                Some(fact) if !is_object || matches!(fact, Fact::Absent) && !is_required => {
                    // `declared` omits a `null` that the type does not allow.
                    let value = self.value(fact, &member.ty, is_required);
                    properties.extend(value.map(|value| (name.clone(), value)));
                }
                Some(Fact::Absent) if self.allows(&member.ty, &Value::Null) => {
                    properties.insert(name.clone(), Value::Null);
                }
                _ if is_object && place.len() < DEPTH => {
                    let old = properties.get(name).filter(|old| old.is_object());
                    let mut inner = old.cloned().unwrap_or_else(|| Map::new().into());
                    self.write_object(&member.ty, &mut inner, (&place, items));
                    if inner
                        .as_object()
                        .is_some_and(|inner| inner.values().any(|one| !one.is_null()))
                        || old.is_some()
                    {
                        properties.insert(name.clone(), inner);
                    }
                }
                _ => {}
            }
        }
    }

    /// The folded name, with `total` for names such as `articlesCount` and `totalArticles`.
    fn plain_name(&self, name: &str) -> String {
        let mut words = words(name);
        let count = words.len();
        words.retain(|word| word != "count" && word != "total");
        let is_total = words.len() < count && stem(&words.join(" ")) == self.kind.path.noun;
        if is_total && !words.is_empty() { "total".to_owned() } else { folded(name) }
    }

    /// `has_total` is true if the object has another property for the number of all items.
    fn fact(&self, name: &str, ty: &Type, has_total: bool) -> Option<Fact> {
        let page = self.page;
        let ty = self.composer.types().behind(ty);
        if *ty == Type::Boolean {
            return self.flag(name).map(|flag| Fact::OneOf(vec![flag.to_string()]));
        }
        if let Some(fact) = self.neighbour(name, ty) {
            return Some(fact);
        }

        let id = |item: Option<&super::selection::Item>| {
            item.map_or(Fact::Absent, |item| Fact::OneOf(vec![item.id.clone()]))
        };
        let number = match name {
            "firstid" => return Some(id(page.items.first())),
            "lastid" => return Some(id(page.items.last())),
            "count" | "numberofelements" | "returned" | "itemcount" if has_total => {
                page.items.len()
            }
            "count" | "total" | "totalcount" | "totalitems" | "totalitemcount"
            | "totalelements" | "totalresults" | "totalrecords" | "totalentries" | "totalsize"
            | "totalhits" | "itemcount" | "itemstotal" | "resultcount" | "odatacount" => page.total,
            "remainingitemcount" | "remaining" => page.total.saturating_sub(page.end()),
            "pages" | "totalpages" | "pagecount" | "pagestotal" | "numpages" => page.count(),
            "lastpage" => page.first_number + page.count() - 1,
            "page" | "currentpage" | "pagenumber" | "pagenum" | "pageno" | "pageindex"
            | "number" => page.number,
            "offset" | "skip" | "start" | "startat" | "startindex" => {
                page.start.saturating_add(page.first_offset)
            }
            "limit" | "size" | "pagesize" | "pagelen" | "perpage" | "itemsperpage"
            | "maxresults" => page.size.unwrap_or(page.total.max(1)),
            _ => return None,
        };
        Some(Fact::OneOf(vec![number.to_string()]))
    }

    fn flag(&self, name: &str) -> Option<bool> {
        let page = self.page;
        Some(match name {
            "more" | "hasmore" | "hasmoreitems" | "hasmorepages" | "moreresults" | "hasnext"
            | "hasnextpage" | "truncated" | "istruncated" => page.has_more(),
            "done" | "last" | "islast" | "lastpage" | "islastpage" => !page.has_more(),
            "hasprev" | "hasprevious" | "hasprevpage" | "haspreviouspage" => page.start > 0,
            "first" | "isfirst" | "isfirstpage" => page.start == 0,
            "empty" => page.items.is_empty(),
            _ => return None,
        })
    }

    /// The URL, the cursor or the number of another page.
    fn neighbour(&self, name: &str, ty: &Type) -> Option<Fact> {
        let page = self.page;
        let name = name.trim_prefix("odata");
        let cursors = [
            "cursor",
            "endcursor",
            "after",
            "continue",
            "continuationtoken",
            "iterator",
            "marker",
            "pagetoken",
        ];
        let (relation, rest) = if cursors.contains(&name) {
            ("next", "cursor")
        } else {
            let directions = [
                ("next", "next"),
                ("previous", "prev"),
                ("prev", "prev"),
                ("first", "first"),
                ("last", "last"),
            ];
            directions
                .iter()
                .find_map(|(start, relation)| Some((*relation, name.strip_prefix(start)?)))?
        };

        let rest = rest.trim_prefix("page");
        let format = if let Type::Text(text) = ty { text.format } else { None };
        let has_format = matches!(format, Some(Format::Uri | Format::UriReference));
        let is_url = ["url", "uri", "link", "href"].contains(&rest) || has_format;
        let is_cursor =
            ["cursor", "token", "marker", "after", "startingafter", "iterator"].contains(&rest);
        let is_position = ["", "number", "offset"].contains(&rest);
        let is_neighbour = matches!(relation, "next" | "prev");
        if !(is_url || is_neighbour && (is_cursor || is_position)) {
            return None;
        }

        let size = page.size.unwrap_or(page.total);
        let (exists, number, offset) = if relation == "next" {
            (page.has_more(), page.number.saturating_add(1), page.end())
        } else {
            (page.start > 0, page.number.saturating_sub(1), page.start.saturating_sub(size))
        };
        let by_offset = rest == "offset" || page.counts_items;
        let position = if by_offset { offset.saturating_add(page.first_offset) } else { number };

        // A bare `next` is a cursor if the operation takes one, and else a URL or a number.
        let url = page.link(relation).map(str::to_owned);
        let values: Vec<String> = match rest {
            _ if is_url => Vec::from_iter(url),
            _ if !exists => Vec::new(),
            _ if page.has_cursors && relation == "next" => {
                let id = page.items.last().map(|item| item.id.clone());
                let cursors = page.cursor.iter().cloned().chain(id.filter(|_| is_cursor));
                cursors.chain([position.to_string()]).collect()
            }
            _ if page.has_cursors && !matches!(ty, Type::Integer(_)) => Vec::new(),
            "" if !name.ends_with("page") => {
                url.into_iter().chain([position.to_string()]).collect()
            }
            _ => vec![position.to_string()],
        };
        Some(if values.is_empty() { Fact::Absent } else { Fact::OneOf(values) })
    }

    /// `null` stands for a missing value too. `None` if the type allows nothing suitable.
    fn value(&self, fact: Fact, ty: &Type, is_required: bool) -> Option<Value> {
        match fact {
            Fact::OneOf(texts) => {
                texts.iter().find_map(|text| typed(self.composer.validator(), ty, text))
            }
            Fact::Absent if !is_required => Some(Value::Null),
            Fact::Absent => {
                [json!(null), json!(""), json!(0)].into_iter().find(|one| self.allows(ty, one))
            }
        }
    }

    fn allows(&self, ty: &Type, value: &Value) -> bool {
        self.composer.validator().check(ty, value).is_ok()
    }
}

fn is_direction(name: &str) -> bool {
    ["next", "prev", "previous", "first", "last"].contains(&name.trim_suffix("page"))
}
