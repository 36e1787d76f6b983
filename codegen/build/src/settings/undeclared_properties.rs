//! The `keep-undeclared-properties` option.

use counterpart_diagnostic::{Source, Sources};
use counterpart_emit::Sides;
use counterpart_model::{Additional, Definition, Shape};

use super::{Settings, UsageError, without_effect};
use crate::build::Build;
use crate::read::{Language, Reading};

pub(crate) const KEY: &str = "keep-undeclared-properties";

impl Build {
    /// Keeps properties that the document doesn't declare, so that a client can fetch an object,
    /// modify it and send it back without erasing them. Requires [`Sides::Client`].
    ///
    /// Every struct gets an `additional` map, unless its schema sets `additionalProperties`. If a
    /// property already has that name, the map is called `additional_properties`. A tolerant client
    /// still drops the undeclared properties of a schema with `additionalProperties: false`.
    ///
    /// XML can't represent these properties. Undeclared elements are still dropped, and a call that
    /// sends XML fails unless the maps are empty.
    #[must_use]
    pub fn keep_undeclared_properties(mut self) -> Self {
        self.settings.keeps_undeclared = true;
        self
    }
}

pub(super) fn check_options(settings: &Settings, language: Language) -> Result<(), UsageError> {
    if !settings.keeps_undeclared {
        Ok(())
    } else if language != Language::OpenApi {
        Err(without_effect(KEY, &language))
    } else if settings.is_for_progenitor() {
        Err(without_effect(KEY, &"progenitor-style clients"))
    } else if settings.sides != Sides::Client {
        Err(UsageError(format!(
            "`{KEY}` is only for client-only crates, because a server would accept any property \
             from its callers; set `only = \"client\"`, or remove the key"
        )))
    } else {
        Ok(())
    }
}

/// Returns a note if the option has no effect on some responses, because their schemas are closed.
/// A strict client needs none, since it rejects such a response instead of losing data.
pub(crate) fn note_on_closed_schemas(settings: &Settings, reading: &Reading) -> Option<String> {
    if !settings.keeps_undeclared || !settings.reads_as_tolerant_client() {
        return None;
    }
    let contract = reading.http_contract()?;
    let is_closed = |definition: &&Definition| {
        definition.direction.response
            && matches!(&definition.shape, Shape::Object(one) if one.additional == Additional::Closed)
    };
    let closed: Vec<&Definition> =
        contract.types.iter().map(|(_, definition)| definition).filter(is_closed).collect();

    let first = &closed.first()?.name.rust;
    let subject = match closed.len() {
        1 => format!("the closed schema `{first}`"),
        count => format!("{count} closed schemas, such as `{first}`"),
    };
    let keywords = closing_keywords(&reading.sources);
    // Overlays only change the root document.
    let root = contract.origin.span.source;
    let how = if closed.iter().all(|definition| definition.origin.span.source == root) {
        let action = |keyword: &&str| {
            format!("`{{ target: \"$..[?@.{keyword} == false].{keyword}\", remove: true }}`")
        };
        let actions: Vec<String> = keywords.iter().map(action).collect();
        let these =
            if actions.len() == 1 { "this overlay action" } else { "these overlay actions" };
        format!("with {these}: {}", actions.join(", "))
    } else {
        "from the referenced files, which overlays can't change".to_owned()
    };
    Some(format!(
        "`{KEY}` has no effect on {subject}, whose undeclared properties are still dropped; to \
         keep them, remove `{}: false` {how}",
        keywords.join(": false` and `")
    ))
}

/// Returns the keywords that the documents close schemas with. The model doesn't record them, and
/// an action for an unused one would match nothing.
fn closing_keywords(sources: &Sources) -> Vec<&'static str> {
    let is_used = |keyword: &&str| {
        let texts = sources.all().iter().map(Source::text);
        texts.flat_map(|text| text.split(*keyword).skip(1)).any(|rest| {
            let value = rest.trim_start_matches(['"', '\'']).trim_start().strip_prefix(':');
            value.is_some_and(|value| value.trim_start().starts_with("false"))
        })
    };
    let keywords = ["additionalProperties", "unevaluatedProperties"];
    let used: Vec<&str> = keywords.into_iter().filter(is_used).collect();
    if used.is_empty() { vec![keywords[0]] } else { used }
}
