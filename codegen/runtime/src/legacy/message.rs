//! Earlier names of the descriptions of messages.

use crate::message;
#[doc(hidden)]
pub use message::CodedProblem as Coded;

#[doc(hidden)]
#[deprecated = "use `RequestSpec`"]
pub type Asked = message::RequestSpec;
#[doc(hidden)]
#[deprecated = "use `ResponseSpec`"]
pub type Answered = message::ResponseSpec;
