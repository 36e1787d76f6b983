-- The tables, views and sequences that the current user has no privilege on. See `damage.rs` for the fields.
SELECT coalesce(json_agg(denied ORDER BY name), '[]')::text
FROM (
    SELECT format('%I.%I', n.nspname, c.relname) AS name, pg_get_userbyid(c.relowner) AS owner
    FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace JOIN pg_roles keeper ON keeper.oid = n.nspowner
    -- Lower ids are those of the system. Partitions are used through their table.
    WHERE c.oid >= 16384 AND c.relkind IN ('r', 'p', 'v', 'm', 'f', 'S') AND c.relpersistence <> 't'
        AND NOT c.relispartition AND NOT pg_has_role(c.relowner, 'USAGE')
        -- Members of extensions, and sequences of identity columns.
        AND NOT EXISTS (
            SELECT FROM pg_depend
            WHERE classid = c.tableoid AND objid = c.oid AND objsubid = 0
                AND (deptype = 'e' OR (deptype = 'i' AND c.relkind = 'S'))
        )
        AND CASE
            -- A closed schema of an ordinary role, such as one for auditing, is not meant for the application.
            WHEN NOT has_schema_privilege(n.oid, 'USAGE') THEN keeper.rolsuper OR keeper.rolcreaterole
            WHEN c.relkind = 'S' THEN NOT has_sequence_privilege(c.oid, 'USAGE, SELECT, UPDATE')
            ELSE NOT has_any_column_privilege(c.oid, 'SELECT, INSERT, UPDATE')
        END
) AS denied
