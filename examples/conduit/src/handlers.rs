//! Handlers of the operations, in a module for each tag of the contract.

mod articles;
mod comments;
mod favorites;
mod profiles;
mod tags;
mod users;
