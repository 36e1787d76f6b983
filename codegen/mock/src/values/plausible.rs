//! Values that suit the name of their property. The caller checks whether the schema allows them.

use counterpart_model::Text;
use counterpart_values::names::words;
use counterpart_values::numerals::{digits, is_number_format};
use counterpart_values::{Random, uuid};

use super::Context;

/// 2026-01-31T12:30:00Z, which the sampler uses for `date-time`.
const UNIX_TIME: i128 = 1_769_862_600;

const FIRST_NAMES: &[&str] = &["Alex", "Maria", "Kenji", "Amara", "Noah", "Priya"];
const LAST_NAMES: &[&str] = &["Miller", "Garcia", "Tanaka", "Okafor", "Novak", "Singh"];
const WORDS: &[&str] = &["amber", "birch", "cedar", "delta", "harbor", "maple", "orbit", "summit"];

/// Whether a query parameter limits the length of a list.
pub(crate) fn is_page_size(name: &str) -> bool {
    ["limit", "pagesize", "pagelimit", "perpage", "maxresults", "size", "top"]
        .contains(&&*Words::of(name).joined())
}

/// The words of a name in lower case: `createdAt` and `Created-At` have `created` and `at`.
pub(super) struct Words(Vec<String>);

impl Words {
    pub(super) fn of(name: &str) -> Self {
        Self(words(name))
    }

    /// Equal for `pet_id` and `petId`.
    pub(super) fn joined(&self) -> String {
        self.0.concat()
    }

    fn has(&self, any: &[&str]) -> bool {
        self.0.iter().any(|word| any.contains(&word.as_str()))
    }

    fn last(&self) -> &str {
        self.0.last().map_or_default(String::as_str)
    }

    /// Whether the property leads to a further page. With a value, clients would request pages
    /// forever.
    pub(super) fn is_next_page(&self) -> bool {
        let is_next = self.has(&["next"])
            && (self.0.len() == 1
                || self.has(&["page", "cursor", "token", "link", "url", "uri", "marker"]));
        is_next || self.joined() == "continue" || self.has(&["continuation"])
    }

    /// Whether clients take a value of the property for a failure, or for a resource that is gone.
    pub(super) fn is_failure(&self) -> bool {
        ["error", "errors", "errorcode", "errormessage", "deletedat"].contains(&&*self.joined())
    }

    /// Whether the property or header is the number of items on all pages.
    fn is_total(&self) -> bool {
        let parts = ["x", "total", "count", "items", "elements", "results", "records"];
        self.has(&["total", "count"]) && self.0.iter().all(|word| parts.contains(&word.as_str()))
    }

    pub(super) fn boolean(&self, context: &Context) -> bool {
        if ["success", "ok"].contains(&self.last()) {
            return !context.is_failure();
        }
        if self.has(&["error", "failed"]) {
            return context.is_failure();
        }
        !self.has(&[
            "empty",
            "more",
            "next",
            "truncated",
            "deleted",
            "disabled",
            "archived",
            "locked",
            "deprecated",
        ])
    }

    pub(super) fn integer(&self, context: &Context, random: &mut Random) -> i128 {
        let mut within = |min, max| i128::try_from(random.within(min, max)).unwrap_or(1);
        match self.last() {
            _ if self.is_total() => i128::try_from(context.list_length).unwrap_or(1),
            "code" if context.is_failure() => context.status.into(),
            "at" | "created" | "updated" | "timestamp" | "date" | "expires" | "reset" => UNIX_TIME,
            "year" => 2026,
            "port" => 8080,
            "page" | "pages" | "version" | "month" | "day" | "after" => 1,
            "offset" => 0,
            "id" => within(1, 9999),
            "amount" | "price" => within(1, 99) * 100,
            _ => within(1, 20),
        }
    }

    /// `format` is one that the model does not check, such as `int64` on a string.
    pub(super) fn text(&self, format: Option<&str>, limits: &Text, random: &mut Random) -> String {
        let word = random.word(WORDS);
        let number = random.within(1000, 9999);
        let first = random.word(FIRST_NAMES);
        let last = random.word(LAST_NAMES);
        if format.is_some_and(is_number_format) {
            return digits(number, limits);
        }

        match format.filter(|format| *format == "url").unwrap_or(self.last()) {
            "number" | "amount" | "price" | "total" | "balance" => number.to_string(),
            "msg" | "error" => "An example message.".to_owned(),
            "id" | "ids" | "key" | "token" => format!("{word}-{number}"),
            "uuid" | "guid" | "uid" => uuid(random),
            "email" => format!("{}@example.com", first.to_lowercase()),
            "url" | "uri" | "href" | "link" | "website" => format!("https://example.com/{word}"),
            "location" | "path" => format!("/{word}/{number}"),
            "name" if self.has(&["first", "given"]) => first.to_owned(),
            "name" if self.has(&["last", "family"]) => last.to_owned(),
            "name" if self.has(&["full", "display", "customer"]) => format!("{first} {last}"),
            "name" if self.has(&["file"]) => format!("{word}.txt"),
            "username" | "login" | "author" | "owner" => first.to_lowercase(),
            "description" | "summary" | "message" | "detail" | "text" | "body" | "comment"
            | "title" => {
                format!("An example {}.", self.last())
            }
            "at" | "time" | "timestamp" | "created" | "updated" => {
                "2026-01-31T12:30:00Z".to_owned()
            }
            "etag" => format!("\"{number}\""),
            "cookie" => format!("{word}={number}"),
            other => fixed(other).unwrap_or(word).to_owned(),
        }
    }
}

fn fixed(word: &str) -> Option<&'static str> {
    Some(match word {
        "date" => "2026-01-31",
        "phone" => "+12025550142",
        "country" => "US",
        "currency" => "USD",
        "language" | "locale" => "en-US",
        "timezone" => "Europe/Berlin",
        "city" => "Springfield",
        "street" | "address" | "line1" => "12 Main Street",
        "zip" => "12345",
        "color" | "colour" => "#336699",
        "version" => "1.0.0",
        "host" | "hostname" | "domain" => "example.com",
        "ip" => "192.0.2.1",
        "status" | "state" => "active",
        "authenticate" => "Bearer",
        "control" => "no-store",
        "disposition" => "attachment",
        _ => return None,
    })
}
