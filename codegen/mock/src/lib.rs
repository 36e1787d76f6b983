//! Serves an OpenAPI document with examples or generated values.
