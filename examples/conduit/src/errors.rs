//! Mistakes of callers, and their response.

use conduit_api::prelude::*;

/// The reason why a valid request cannot be done. Handlers return it with `?`.
#[derive(Debug, thiserror::Error)]
pub(crate) enum Mistake {
    #[error("there is no article with this slug")]
    NoArticle,
    #[error("there is no user with this name")]
    NoUser,
    #[error("you have no article with this slug")]
    NotOwnArticle,
    #[error("you have no comment with this id on the article")]
    NotOwnComment,
    #[error("username or email is already taken")]
    NameTaken,
}

impl Mistake {
    /// RealWorld's contract has the status 422 for every mistake.
    pub(crate) fn to_problem(&self) -> Problem {
        let errors = types::Reasons { body: vec![self.to_string()] };
        Problem::UnprocessableContent(types::Invalid { errors })
    }
}
