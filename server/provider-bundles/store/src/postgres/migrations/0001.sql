-- The tables of the SQLite file, and what replicas need in addition.
-- Times are microseconds since 1970. Texts that are sorted or looked up compare as bytes, whatever the locale of the database.

-- The clock that all replicas share.
CREATE FUNCTION now_micros() RETURNS bigint LANGUAGE sql STABLE
AS 'SELECT (extract(epoch FROM statement_timestamp()) * 1000000)::bigint';

CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql
AS $$ BEGIN RAISE EXCEPTION '%', TG_ARGV[0]; END $$;

CREATE TABLE bundles (
    id uuid PRIMARY KEY,
    display_name text NOT NULL,
    slug text COLLATE "C" NOT NULL UNIQUE,
    provider text NOT NULL,
    packages text NOT NULL,
    config_api_version text NOT NULL,
    latest_version bigint NOT NULL CHECK (latest_version >= 1),
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    revision bigint NOT NULL,
    CHECK (updated_at >= created_at)
);

CREATE TRIGGER bundles_identity BEFORE UPDATE OF id, slug, provider, created_at ON bundles
FOR EACH ROW WHEN ((old.id, old.slug, old.provider, old.created_at) <> (new.id, new.slug, new.provider, new.created_at))
EXECUTE FUNCTION refuse('id, slug, provider and time of creation of a bundle never change');

CREATE TABLE versions (
    bundle_id uuid NOT NULL REFERENCES bundles (id) ON DELETE CASCADE,
    version bigint NOT NULL CHECK (version >= 1),
    packages text NOT NULL,
    config_api_version text NOT NULL,
    created_by text NOT NULL,
    created_at bigint NOT NULL,
    PRIMARY KEY (bundle_id, version)
);

CREATE TRIGGER versions_immutable BEFORE UPDATE ON versions
EXECUTE FUNCTION refuse('a published version never changes');

CREATE TABLE clouds (
    id uuid PRIMARY KEY,
    display_name text NOT NULL,
    slug text COLLATE "C" NOT NULL UNIQUE,
    provider text NOT NULL,
    bundle_id uuid,
    bundle_version bigint,
    packages text NOT NULL,
    config_api_version text NOT NULL,
    created_at bigint NOT NULL,
    updated_at bigint NOT NULL,
    revision bigint NOT NULL,
    FOREIGN KEY (bundle_id, bundle_version) REFERENCES versions (bundle_id, version) MATCH FULL,
    CHECK (updated_at >= created_at)
);

-- Used to list and count the Clouds of a bundle, and to check the foreign key.
CREATE INDEX clouds_roster ON clouds (bundle_id, id);

CREATE TRIGGER clouds_identity BEFORE UPDATE OF id, slug, provider, created_at ON clouds
FOR EACH ROW WHEN ((old.id, old.slug, old.provider, old.created_at) <> (new.id, new.slug, new.provider, new.created_at))
EXECUTE FUNCTION refuse('id, slug, provider and time of creation of a Cloud never change');

CREATE TABLE deletions (
    object text COLLATE "C" PRIMARY KEY,
    at bigint NOT NULL
);

CREATE TABLE relationships (
    relationship text COLLATE "C" PRIMARY KEY,
    object text COLLATE "C" NOT NULL
);

CREATE INDEX relationships_object ON relationships (object);

-- The latest change of each relationship.
CREATE TABLE relationship_changes (
    relationship text COLLATE "C" PRIMARY KEY,
    sequence bigint NOT NULL UNIQUE,
    state text NOT NULL CHECK (state IN ('present', 'deleted', 'revoked'))
);

CREATE INDEX relationship_changes_revoked ON relationship_changes (relationship) WHERE state = 'revoked';

CREATE TABLE relationship_head (
    id bigint PRIMARY KEY CHECK (id = 1),
    head bigint NOT NULL,
    urgent bigint NOT NULL,
    copy_position bigint NOT NULL,
    copy_marker text NOT NULL,
    copy_token text NOT NULL,
    -- A random name that backups and copies of this database keep.
    installation text NOT NULL
);

INSERT INTO relationship_head VALUES (1, 0, 0, 0, '', '', replace(gen_random_uuid()::text, '-', ''));

-- Deleted objects that may have relationships.
CREATE TABLE revivals (
    object text COLLATE "C" PRIMARY KEY
);

CREATE FUNCTION note_revivals() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    INSERT INTO revivals SELECT object FROM inserted
    WHERE (SELECT 1 FROM deletions WHERE deletions.object = inserted.object) = 1
    AND (SELECT 1 FROM relationships WHERE relationships.object = inserted.object LIMIT 1) = 1
    ON CONFLICT DO NOTHING;
    RETURN NULL;
END $$;

CREATE TRIGGER deletions_revive AFTER INSERT ON deletions REFERENCING NEW TABLE AS inserted
EXECUTE FUNCTION note_revivals();

CREATE TRIGGER relationships_revive AFTER INSERT ON relationships REFERENCING NEW TABLE AS inserted
EXECUTE FUNCTION note_revivals();

CREATE TABLE audit (
    sequence bigint PRIMARY KEY,
    at bigint NOT NULL,
    relation text NOT NULL,
    operation text NOT NULL,
    subject text NOT NULL,
    object text NOT NULL,
    decision text NOT NULL,
    item_count bigint,
    fields text NOT NULL,
    correlation_id text,
    request_id text NOT NULL,
    hash bytea NOT NULL
);

CREATE TRIGGER audit_only_grows BEFORE UPDATE OR DELETE OR TRUNCATE ON audit
EXECUTE FUNCTION refuse('the audit log only grows');

CREATE TABLE audit_head (
    id bigint PRIMARY KEY CHECK (id = 1),
    sequence bigint NOT NULL,
    hash bytea NOT NULL
);

INSERT INTO audit_head VALUES (1, 0, decode(repeat('00', 32), 'hex'));

-- Rows that are durable, and not yet in the chain.
-- With `CACHE 1`, a row that is written after the commit of another one has the higher id, on whichever connection.
CREATE TABLE audit_unsealed (
    id bigint GENERATED ALWAYS AS IDENTITY (CACHE 1) PRIMARY KEY,
    at bigint NOT NULL,
    relation text NOT NULL,
    operation text NOT NULL,
    subject text NOT NULL,
    object text NOT NULL,
    decision text NOT NULL CHECK (decision IN ('granted', 'denied')),
    item_count bigint,
    fields text NOT NULL,
    correlation_id text,
    request_id text NOT NULL
) WITH (vacuum_truncate = false); -- Truncating would lock the table, which every request writes to.

CREATE TRIGGER audit_unsealed_immutable BEFORE UPDATE OR TRUNCATE ON audit_unsealed
EXECUTE FUNCTION refuse('the audit log only grows');

-- Events that are not delivered yet. A change locks its object before it takes an id, so the ids of one object are in the
-- order of the commits.
CREATE TABLE outbox (
    id bigint GENERATED ALWAYS AS IDENTITY (CACHE 1) PRIMARY KEY,
    name text NOT NULL,
    aggregate text COLLATE "C" NOT NULL,
    body text NOT NULL,
    request_id text NOT NULL,
    at bigint NOT NULL DEFAULT now_micros(),
    next_at bigint NOT NULL DEFAULT 0,
    attempts bigint NOT NULL DEFAULT 0,
    state text NOT NULL DEFAULT 'pending' CHECK (state IN ('pending', 'dead')),
    last_error text,
    leased_by uuid,
    leased_until bigint NOT NULL DEFAULT 0
) WITH (vacuum_truncate = false);

CREATE INDEX outbox_aggregate ON outbox (aggregate, id);
CREATE INDEX outbox_state ON outbox (state, id);

CREATE TABLE cursor_keys (
    id bigint PRIMARY KEY CHECK (id = 1),
    keys text NOT NULL
);
