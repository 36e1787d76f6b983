//! The process of a provider: its log, its terminal and its end.
