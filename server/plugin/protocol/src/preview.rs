//! What a provider can add to a preview, for which the contract has no fields.
//!
//! Each addition is a `log` event of `Preview` with a certain `source`, so hosts and providers that
//! do not know it keep working with those that do.

/// The capability of a provider whose previews name every resource that its state has and that it
/// does not find. Its `Refresh` counts only those as deleted.
pub const NAMES_MISSING: &str = "preview.missing";

/// The source of a line whose message is the name of such a resource.
pub const MISSING: &str = "missing";

/// The metadata with which a host asks for a fingerprint, and the source of the line that has it.
///
/// A fingerprint is a short text in printable ASCII that changes with anything that decides what
/// `Apply` does. The host writes it into a saved plan, so it must reveal no secret. The value of
/// the metadata is [`NEW_FINGERPRINT`], or the fingerprint of the saved plan that the host is about
/// to apply, which the provider returns if it still holds.
pub const FINGERPRINT: &str = "x-fingerprint";

/// Asks for the fingerprint of a plan that is about to be saved.
pub const NEW_FINGERPRINT: &str = "new";

/// The source of a line next to a fingerprint, with the JSON pointer of a setting that decides none
/// of the changes. A saved plan holds for any values of `!env` and `!file` in that setting.
pub const CREDENTIAL: &str = "x-credential";

/// The metadata with which a host asks for the changes as a text for people, and the source of its
/// lines. It also asks for the lines of [`ACTION`].
pub const DESCRIPTION: &str = "x-description";

/// The source of a line `WORD: RESOURCE`, with a more exact word than the contract has for the
/// action on that resource. Hosts count the words [`FORGET`], `import` and `move` by themselves.
pub const ACTION: &str = "x-action";

/// The word for a resource that leaves the state and continues to exist.
pub const FORGET: &str = "forget";
