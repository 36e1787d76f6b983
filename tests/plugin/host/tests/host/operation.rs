//! Commands for daily operation.
