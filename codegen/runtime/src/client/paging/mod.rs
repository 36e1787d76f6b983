//! Requesting one page of a list after the other, by a rule in `counterpart.toml`.
//!
//! A pager changes the encoded request and reads the received JSON, so it does not depend on the
//! Rust types of either. Generated code only describes the rule and names the type of the items:
//!
//! ```text
//! let paging = Paging::cursor(PageInput::Query("after"), &["meta", "next"]).items(&["data"]);
//! self.0.into_pages(paging, |v| v.value())
//! ```
//!
//! If the items are in a plain field, it also names that field, so that they're decoded once.
//!
//! | file | job |
//! |---|---|
//! | `rule.rs` | the rule, as generated code states it |
//! | `stream.rs` | makes the calls, and yields items or pages |
//! | `walk.rs` | the same steps without a client, for `counterpart conform` |
//! | `page.rs` | takes the items from a response |
//! | `progress.rs` | reads each response, and decides what to request next |
//! | `numbering.rs` | counts pages and offsets, and notices if the server counts in another way |
//! | `omitted.rs` | tells an empty page from a failure with the status 200 |
//! | `input.rs` | puts a cursor or a number into a request |
//! | `link.rs`, `next_url.rs` | find and check the URL of the next page |

mod error;
mod input;
mod link;
mod next_url;
mod numbering;
mod omitted;
mod page;
mod progress;
mod rule;
pub(crate) mod seen;
mod stream;
mod walk;

pub use error::{PageError, PageErrorKind};
pub use input::PageInput;
pub use page::Page;
pub use rule::Paging;
pub use stream::{ListItems, ListPages};
pub use walk::{ListStart, ListWalk};

use self::omitted::Declarations;
use self::progress::Progress;
use super::Client;
use crate::message::{Draft, Read, Request, Response};

impl Client {
    /// The position before the page that `draft` asks for.
    fn begin_list<Q, R, E>(&self, draft: Draft, paging: Paging) -> Progress
    where
        Q: Request,
        R: Response + Read,
        E: Response + Read,
    {
        let declarations = Declarations::of::<R, E>(self);
        Progress::new(Q::SPEC, paging, draft, declarations)
    }
}
