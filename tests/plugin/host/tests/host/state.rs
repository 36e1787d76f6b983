//! States that are shared, moved, rescued or damaged.
