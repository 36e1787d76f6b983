//! Runs a kcp program.
