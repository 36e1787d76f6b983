//! Passes requests on to the user interfaces and backends of providers.
//!
//! OpenAPI can express neither paths of any length nor responses that another server defines. The contract therefore
//! describes one operation for user interfaces and one for backends, and [`Front`] sends two kinds of requests through
//! them:
//!
//! 1. It hands the operation a small request with the name of the provider and the rest of the path. The generated code
//!    authenticates the caller as for any other operation.
//! 2. The handler finds the provider, and takes the original request out of the [`Passage`] to send it there. If anything
//!    is wrong, it returns one of the contract's problems.
//! 3. If there is a response from the provider, it replaces that of the operation.

mod forward;
mod front;
mod headers;
mod identity;
mod passage;

pub(crate) use self::forward::{ForwardError, Forwarder};
pub(crate) use self::front::Front;
pub(crate) use self::identity::Identity;
pub(crate) use self::passage::Passage;
