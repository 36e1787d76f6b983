//! CP3xxx: published versions of a contract.

crate::code::codes! {
    /// The contract has changed since this version was published, and the changes go beyond
    /// documentation.
    ///
    /// Published versions must never change, because clients and servers rely on the version
    /// number.
    ///
    /// ```yaml
    /// info:
    ///   version: 1.4.0   # `published/1.4.0.yaml` has other operations
    /// ```
    ///
    /// Bump the version, and publish it when it's ready. If this is the only snapshot and the
    /// contract has no releases, accept the changes with `counterpart publish --replace` instead.
    ///
    /// This is only a warning if all changes are behind a reference to a whole section.
    VERSION_REUSED = "CP3001" "contract changed without a new version" Plain;
    /// This version has already been published with different content.
    ///
    /// Bump the version first, even if only the documentation changed. If this is the only snapshot
    /// and the contract has no releases, pass `--replace` instead.
    ALREADY_PUBLISHED = "CP3002" "version is already published with different content" Plain;
    /// A document in `published/` has errors, so the current contract can't be compared with it.
    ///
    /// Published versions never change. Restore the file from version control.
    PUBLISHED_BROKEN = "CP3003" "published version has errors" Plain;
    /// Publishing creates a file or directory named after the version, but this version isn't a
    /// valid file name.
    ///
    /// ```yaml
    /// info:
    ///   version: 2.0 / beta
    /// ```
    ///
    /// Use only letters, digits, `.`, `-`, `_` and `+`, as in `2.0-beta`.
    VERSION_NAME = "CP3005" "version cannot be a file name" Plain;
    /// The changes since the last published version require a bigger version bump.
    ///
    /// Changes that break callers require a major bump, and additions require a minor bump. Before
    /// 1.0.0, the first nonzero component counts as the major version. Pre-releases can change in
    /// any way. Non-SemVer versions, such as dates, just have to be different.
    ///
    /// ```yaml
    /// info:
    ///   version: 1.0.1   # an operation of 1.0.0 was removed
    /// ```
    ///
    /// Bump the version, or revert the change. `counterpart check` shows who is affected by each
    /// breaking change.
    STEP_TOO_SMALL = "CP3006" "version bump is too small for the changes" Plain;
    /// The version is lower than the highest published one.
    ///
    /// The contract is always compared with the highest published version. Bump the version, unless
    /// you're deliberately maintaining an older release line.
    VERSION_LOWER = "CP3007" "version is lower than a published one" Plain;
    /// A published version is a directory, but it has no root document at the expected path, so the
    /// contract isn't compared with it. This happens when you rename the document. If an earlier
    /// release published files from outside the document's directory, renaming that directory has
    /// the same effect.
    ///
    /// ```text
    /// openapi.yaml
    /// published/1.0.0/openapi.yml
    /// ```
    ///
    /// Rename the file or directory in the snapshot to match.
    ROOT_NOT_FOUND = "CP3008" "published version is ignored" Plain;
}
