//! The `portable-openapi` setting, which spells `openapi.json` for other languages' generators.

use counterpart_emit::Sides;

use crate::build::Build;
use crate::language::Language;

impl Build {
    /// Writes a crate's `openapi.json`, and [`rest_document`](Self::rest_document), in the spelling
    /// that other languages' generators can read. It allows the same JSON, and doesn't affect Rust
    /// code.
    ///
    /// - The constants of an `x-counterpart` problem become `{ type: string, enum: [lent] }`.
    /// - A proto's enum or 64-bit field with a default becomes `{ anyOf: [SCHEMA], default: … }`.
    ///
    /// It's off by default, because it changes the types in clients that those generators produce.
    #[must_use]
    pub fn portable_openapi(mut self) -> Self {
        self.has_portable_openapi = true;
        self
    }

    /// Returns true if a new crate should get [`portable_openapi`](Self::portable_openapi): it has
    /// a server.
    #[doc(hidden)]
    pub fn should_write_portable_openapi(&self, language: Language) -> bool {
        self.sides != Sides::Client
            && !self.only_types
            && !self.is_for_progenitor()
            && language != Language::Crd
    }
}
