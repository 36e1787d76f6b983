//! States that a provider hands over during an operation.
