//! Releases as people make them, and the lock file.
