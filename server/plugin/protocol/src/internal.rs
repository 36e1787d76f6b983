//! Typed forms of the [request metadata](crate::extensions) and [preview notes](crate::preview),
//! with the code that writes and parses them.
//!
//! The host and the SDK match on these enums exhaustively, so a new variant doesn't compile until
//! it's handled. **They may change in any release**, so both pin this crate with `=`.

use tonic::metadata::MetadataMap;

use crate::extensions::{
    AS_APPLIED, CONFIG_DIRECTORY, CORRECTABLE_IMPORTS, NATIVE_STATE, NO_REFRESH, RECOVERY,
    SHARED_STATE, SUPPLIED_VALUES, UNAPPLIED_EDITS, UPGRADE_MODULES, YES,
};
use crate::preview::{
    ACTION, CREDENTIAL, DESCRIPTION, FINGERPRINT, FORGET, MISSING, NEW_FINGERPRINT,
};

/// A request in a call's metadata. Each variant is documented on the constant for its key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HostRequest<'a> {
    AsApplied,
    UnappliedEdits,
    SuppliedValues,
    UpgradeModules,
    NoRefresh,
    NativeState,
    SharedState,
    Description,
    CorrectableImports,
    Fingerprint { saved: Option<&'a str> },
    Recovery { value: &'a str },
    ConfigDirectory { value: &'a str },
}

impl<'a> HostRequest<'a> {
    /// The requests whose value doesn't matter.
    const FLAGS: [Self; 9] = [
        Self::AsApplied,
        Self::UnappliedEdits,
        Self::SuppliedValues,
        Self::UpgradeModules,
        Self::NoRefresh,
        Self::NativeState,
        Self::SharedState,
        Self::Description,
        Self::CorrectableImports,
    ];

    /// Returns the metadata key, which also names the request's capability if it needs one.
    pub fn key(self) -> &'static str {
        self.to_metadata().0
    }

    /// Returns the metadata key and value.
    pub fn to_metadata(self) -> (&'static str, &'a str) {
        match self {
            Self::AsApplied => (AS_APPLIED, YES),
            Self::UnappliedEdits => (UNAPPLIED_EDITS, YES),
            Self::SuppliedValues => (SUPPLIED_VALUES, YES),
            Self::UpgradeModules => (UPGRADE_MODULES, YES),
            Self::NoRefresh => (NO_REFRESH, YES),
            Self::NativeState => (NATIVE_STATE, YES),
            Self::SharedState => (SHARED_STATE, YES),
            Self::Description => (DESCRIPTION, YES),
            Self::CorrectableImports => (CORRECTABLE_IMPORTS, YES),
            Self::Fingerprint { saved } => (FINGERPRINT, saved.unwrap_or(NEW_FINGERPRINT)),
            Self::Recovery { value } => (RECOVERY, value),
            Self::ConfigDirectory { value } => (CONFIG_DIRECTORY, value),
        }
    }

    /// Parses a call's metadata, ignoring unknown keys.
    pub fn from_metadata(metadata: &'a MetadataMap) -> Vec<Self> {
        let mut requests = Self::FLAGS.to_vec();
        requests.retain(|flag| metadata.contains_key(flag.key()));
        if let Some(value) = metadata.get(FINGERPRINT).and_then(|value| value.to_str().ok()) {
            requests.push(Self::Fingerprint { saved: (value != NEW_FINGERPRINT).then_some(value) });
        }
        if let Some(value) = metadata.get(RECOVERY) {
            requests.push(Self::Recovery { value: value.to_str().unwrap_or_default() });
        }
        if let Some(value) = metadata.get(CONFIG_DIRECTORY).and_then(|value| value.to_str().ok()) {
            requests.push(Self::ConfigDirectory { value });
        }
        requests
    }
}

/// A note in a preview's log. Each variant is documented on the constant for its source.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PreviewNote<'a> {
    Missing(&'a str),
    Fingerprint(&'a str),
    Credential(&'a str),
    Description(&'a str),
    Action { word: ActionWord, resource: &'a str },
}

impl<'a> PreviewNote<'a> {
    /// Returns the log line's source and message.
    pub fn to_log_line(&self) -> (&'static str, String) {
        match *self {
            Self::Missing(resource) => (MISSING, resource.to_owned()),
            Self::Fingerprint(text) => (FINGERPRINT, text.to_owned()),
            Self::Credential(pointer) => (CREDENTIAL, pointer.to_owned()),
            Self::Description(line) => (DESCRIPTION, line.to_owned()),
            Self::Action { ref word, resource } => {
                (ACTION, format!("{}: {resource}", word.as_str()))
            }
        }
    }

    /// Parses a log line. Returns `None` if it's an ordinary one.
    pub fn from_log_line(source: &str, message: &'a str) -> Option<Self> {
        match source {
            MISSING => Some(Self::Missing(message)),
            FINGERPRINT => Some(Self::Fingerprint(message)),
            CREDENTIAL => Some(Self::Credential(message)),
            DESCRIPTION => Some(Self::Description(message)),
            ACTION => {
                let (word, resource) = message.split_once(": ")?;
                Some(Self::Action { word: word.into(), resource })
            }
            _ => None,
        }
    }
}

/// A more precise word for an action that the contract calls an update or a replacement.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ActionWord {
    Forget,
    Import,
    Move,
    /// A word that hosts only display.
    Other(String),
}

impl ActionWord {
    pub fn as_str(&self) -> &str {
        match self {
            Self::Forget => FORGET,
            Self::Import => "import",
            Self::Move => "move",
            Self::Other(word) => word,
        }
    }
}

impl From<&str> for ActionWord {
    fn from(word: &str) -> Self {
        [Self::Forget, Self::Import, Self::Move]
            .into_iter()
            .find(|known| known.as_str() == word)
            .unwrap_or_else(|| Self::Other(word.to_owned()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn requests_keep_their_released_metadata() {
        for (request, key, value) in [
            (HostRequest::AsApplied, "x-as-applied", "1"),
            (HostRequest::UnappliedEdits, "x-unapplied-edits", "1"),
            (HostRequest::SuppliedValues, "x-supplied-values", "1"),
            (HostRequest::UpgradeModules, "x-upgrade-modules", "1"),
            (HostRequest::NoRefresh, "x-no-refresh", "1"),
            (HostRequest::NativeState, "x-native-state", "1"),
            (HostRequest::SharedState, "x-shared-state", "1"),
            (HostRequest::Description, "x-description", "1"),
            (HostRequest::Fingerprint { saved: None }, "x-fingerprint", "new"),
            (HostRequest::Fingerprint { saved: Some("9f") }, "x-fingerprint", "9f"),
            (HostRequest::Recovery { value: "1" }, "x-recovery", "1"),
            (HostRequest::CorrectableImports, "x-correctable-imports", "1"),
            (HostRequest::ConfigDirectory { value: "Li4=" }, "x-config-directory", "Li4="),
        ] {
            assert_eq!(request.to_metadata(), (key, value));

            let mut metadata = MetadataMap::new();
            metadata.insert(key, value.parse().unwrap());
            metadata.insert("x-later", value.parse().unwrap());
            assert_eq!(HostRequest::from_metadata(&metadata), [request]);
        }
    }

    #[test]
    fn notes_keep_their_released_log_lines() {
        let action = |word| PreviewNote::Action { word, resource: "a: b" };
        for (note, source, message) in [
            (PreviewNote::Missing("a"), "missing", "a"),
            (PreviewNote::Fingerprint("9f"), "x-fingerprint", "9f"),
            (PreviewNote::Credential("/token"), "x-credential", "/token"),
            (PreviewNote::Description(""), "x-description", ""),
            (action(ActionWord::Forget), "x-action", "forget: a: b"),
            (action(ActionWord::Import), "x-action", "import: a: b"),
            (action(ActionWord::Move), "x-action", "move: a: b"),
            (action(ActionWord::Other("shrink".to_owned())), "x-action", "shrink: a: b"),
        ] {
            assert_eq!(note.to_log_line(), (source, message.to_owned()));
            assert_eq!(PreviewNote::from_log_line(source, message), Some(note));
        }
        assert_eq!(PreviewNote::from_log_line("x-action", "forget"), None);
        assert_eq!(PreviewNote::from_log_line("x-later", "a"), None);
    }
}
