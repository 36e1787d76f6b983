-- The last row of each archive of the audit log. The chain continues from the newest one.
CREATE TABLE audit_anchors (
    sequence bigint PRIMARY KEY,
    hash bytea NOT NULL
);

DROP TRIGGER audit_only_grows ON audit;

CREATE TRIGGER audit_only_grows BEFORE UPDATE OR TRUNCATE ON audit
EXECUTE FUNCTION refuse('the audit log only grows');

CREATE FUNCTION refuse_unarchived() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    IF (SELECT max(sequence) FROM deleted) > (SELECT coalesce(max(sequence), 0) FROM audit_anchors) THEN
        RAISE EXCEPTION 'the audit log only grows; shorten it with `audit archive`';
    END IF;
    RETURN NULL;
END $$;

CREATE TRIGGER audit_keeps_rows AFTER DELETE ON audit REFERENCING OLD TABLE AS deleted
EXECUTE FUNCTION refuse_unarchived();

-- The locks of servers behind a pooler. Unlogged, so that a crash or a failover ends them, as it ends advisory locks.
CREATE UNLOGGED TABLE server_leases (
    id uuid PRIMARY KEY,
    is_exclusive boolean NOT NULL,
    -- Identifies the run of PostgreSQL and the copy of this table in which the lease was taken.
    incarnation text NOT NULL,
    renewed_at timestamptz NOT NULL,
    duration interval NOT NULL
);

-- The marker of each write to SpiceDB, committed before it is sent, with the time in seconds.
CREATE TABLE announcements (
    marker text COLLATE "C" PRIMARY KEY,
    at bigint NOT NULL
);

CREATE INDEX announcements_at ON announcements (at);

-- The roles that use the earlier tables get the same rights on the new ones, whichever role runs this migration.
DO $$
DECLARE
    statement text;
BEGIN
    FOR statement IN
        SELECT format('GRANT %s ON %I TO %s', privilege_type, added,
                      CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END)
        FROM (VALUES ('audit_anchors', 'audit'), ('server_leases', 'outbox'), ('announcements', 'outbox'))
                 AS tables (added, model)
             JOIN pg_class ON oid = model::regclass,
             aclexplode(coalesce(relacl, acldefault('r', relowner)))
    LOOP
        EXECUTE statement;
    END LOOP;
END $$;
