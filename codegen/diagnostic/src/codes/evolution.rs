//! CP3xxx: published versions of a contract.

crate::code::codes! {
    /// The contract differs from its published version of the same number, and not only in its
    /// documentation.
    ///
    /// A published version never changes: clients and servers rely on its number.
    ///
    /// ```yaml
    /// info:
    ///   version: 1.4.0   # `published/1.4.0.yaml` has other operations
    /// ```
    ///
    /// Raise the version, and publish it when it is ready.
    VERSION_REUSED = "CP3001" "contract changed without a new version";
    /// This version is already published, and its content differs from the present document.
    ///
    /// A published version is never overwritten, not even to correct its documentation. Raise the
    /// version first.
    ALREADY_PUBLISHED = "CP3002" "version is already published with different content";
    /// A document in `published/` has errors, so the present contract cannot be compared with it.
    ///
    /// Published versions never change. Restore the file from version control.
    PUBLISHED_BROKEN = "CP3003" "published version has errors";
    /// A version is published as a file or folder of its name, and this version cannot be one.
    ///
    /// ```yaml
    /// info:
    ///   version: 2.0 / beta
    /// ```
    ///
    /// Use letters, digits, `.`, `-`, `_` and `+`: `2.0-beta`.
    VERSION_NAME = "CP3005" "version cannot be a file name";
    /// The version number takes a smaller step than the changes since the last published version
    /// need.
    ///
    /// A change that breaks callers needs a major step, and an addition a minor one. Below 1.0.0,
    /// the first number that is not zero counts as the major one. A pre-release may change in any
    /// way. Versions that are not semantic, such as dates, only have to differ.
    ///
    /// ```yaml
    /// info:
    ///   version: 1.0.1   # an operation of 1.0.0 was removed
    /// ```
    ///
    /// Raise the version, or take the change back. `counterpart check` lists whom each change
    /// breaks.
    STEP_TOO_SMALL = "CP3006" "version step is too small for the changes";
    /// The version is lower than the highest published one.
    ///
    /// The contract is always compared with the highest published version. Raise the version,
    /// unless you are maintaining an older line on purpose.
    VERSION_LOWER = "CP3007" "version is lower than a published one";
}
