//! The local provider with a command of the user.
