//! Verdicts on protos.
