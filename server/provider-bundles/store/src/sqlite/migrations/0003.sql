-- The last row of each archive of the audit log. The chain continues from the newest one.
CREATE TABLE audit_anchors (
    sequence INTEGER NOT NULL PRIMARY KEY,
    hash BLOB NOT NULL
) STRICT;

DROP TRIGGER audit_keeps_rows;

CREATE TRIGGER audit_keeps_rows BEFORE DELETE ON audit
WHEN old.sequence > (SELECT coalesce(max(sequence), 0) FROM audit_anchors)
BEGIN
    SELECT raise(ABORT, 'the audit log only grows; shorten it with `audit archive`');
END;

-- The marker of each write to SpiceDB, committed before it is sent, with the time in seconds.
CREATE TABLE announcements (
    marker TEXT NOT NULL PRIMARY KEY,
    at INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

CREATE INDEX announcements_at ON announcements (at);
