//! Verdicts on OpenAPI documents.
