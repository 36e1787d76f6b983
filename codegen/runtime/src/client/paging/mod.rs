//! Requesting one page of a list after the other, by a rule in `counterpart.toml`.
//!
//! A pager changes the encoded request and reads the received JSON, so it does not depend on the
//! Rust types of either. Generated code only describes the rule and names the type of the items:
//!
//! ```text
//! let paging = Paging::cursor(PageInput::Query("after"), &["meta", "next"]).items(&["data"]);
//! self.0.pager(request, paging, |v| v.value())
//! ```

mod error;
mod input;
mod link;
mod next_url;
mod progress;
mod rule;
mod stream;

pub use error::{PageError, PageErrorKind, PagingError};
pub use input::PageInput;
pub use rule::Paging;
pub use stream::{Page, PageStream, Pager};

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
        // Each page is an ordinary call, with the credentials, checks and retries of any other.
        Pager::new(self, Progress::new(Q::SPEC, paging, draft), Self::call_encoded::<Q, R, E>, read)
    }
}
