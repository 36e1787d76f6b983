//! What is removed from the output, and what is not.
