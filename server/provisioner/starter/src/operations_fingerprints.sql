-- The header `x-fingerprint` of operations that have one and have not ended.
CREATE TABLE IF NOT EXISTS fingerprints (
    operation TEXT PRIMARY KEY,
    header TEXT NOT NULL
) STRICT, WITHOUT ROWID;
