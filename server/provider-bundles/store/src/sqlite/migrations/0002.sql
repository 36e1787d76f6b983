-- The log of relationships, and indexes for the queries that run periodically.

-- The latest change of each relationship.
CREATE TABLE relationship_changes (
    relationship TEXT NOT NULL PRIMARY KEY,
    sequence INTEGER NOT NULL UNIQUE,
    state TEXT NOT NULL CHECK (state IN ('present', 'deleted', 'revoked'))
) STRICT, WITHOUT ROWID;

CREATE INDEX relationship_changes_revoked ON relationship_changes (relationship) WHERE state = 'revoked';

INSERT INTO relationship_changes (relationship, sequence, state)
SELECT relationship, row_number() OVER (ORDER BY relationship), 'present' FROM relationships;

CREATE TABLE relationship_head (
    id INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    head INTEGER NOT NULL,
    urgent INTEGER NOT NULL,
    copy_position INTEGER NOT NULL,
    copy_marker TEXT NOT NULL,
    copy_token TEXT NOT NULL,
    -- A random name that backups and copies of this database keep.
    installation TEXT NOT NULL
) STRICT;

INSERT INTO relationship_head SELECT 1, count(*), count(*), 0, '', '', lower(hex(randomblob(16))) FROM relationships;

-- Deleted objects that may have relationships.
CREATE TABLE revivals (
    object TEXT NOT NULL PRIMARY KEY
) STRICT, WITHOUT ROWID;

INSERT INTO revivals (object)
SELECT object FROM deletions WHERE EXISTS (SELECT 1 FROM relationships WHERE relationships.object = deletions.object);

CREATE TRIGGER deletions_revive AFTER INSERT ON deletions
WHEN EXISTS (SELECT 1 FROM relationships WHERE object = new.object)
BEGIN
    INSERT INTO revivals (object) VALUES (new.object) ON CONFLICT DO NOTHING;
END;

CREATE TRIGGER relationships_revive AFTER INSERT ON relationships
WHEN EXISTS (SELECT 1 FROM deletions WHERE object = new.object)
BEGIN
    INSERT INTO revivals (object) VALUES (new.object) ON CONFLICT DO NOTHING;
END;

CREATE INDEX outbox_state ON outbox (state, id);
