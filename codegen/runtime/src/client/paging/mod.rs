//! Requesting one page of a list after the other, by a rule in `counterpart.toml`.
//!
//! A pager changes the encoded request and reads the received JSON, so it does not depend on the
//! Rust types of either. Generated code only describes the rule and names the type of the items:
//!
//! ```text
//! let paging = Paging::cursor(PageInput::Query("after"), &["meta", "next"]).items(&["data"]);
//! self.0.pager(request, paging, |v| v.value())
//! ```
//!
//! | file | job |
//! |---|---|
//! | `rule.rs` | the rule, as generated code states it |
//! | `stream.rs` | makes the calls, and yields items or pages |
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
mod progress;
mod rule;
pub(crate) mod seen;
mod stream;

pub use error::{PageError, PageErrorKind, PagingError};
pub use input::PageInput;
pub use rule::Paging;
pub use stream::{Page, PageStream, Pager};

use self::omitted::Declarations;
use self::progress::Progress;
use super::Client;
use crate::json::Value;
use crate::message::{Draft, Read, Request, Response, Write};

impl Client {
    /// Creates a pager that starts with the page that `request` asks for. `read` decodes one item.
    #[doc(hidden)]
    pub fn pager<Q, R, E, I>(
        &self,
        request: &Q,
        paging: Paging,
        read: fn(Value<'_>) -> Option<I>,
    ) -> Pager<'_, R, E, I>
    where
        Q: Request + Write,
        R: Response + Read,
        E: Response + Read,
    {
        let mut draft = Draft::request(Q::SPEC.fields);
        draft.keeps_percent_signs = self.mode().is_tolerant();
        request.write(&mut draft);
        let progress = Progress::new(Q::SPEC, paging, draft, Declarations::of::<R, E>(self.mode()));
        // Each page is an ordinary call, with the credentials, checks and retries of any other.
        Pager::new(self, progress, Self::call_encoded::<Q, R, E>, read)
    }
}
