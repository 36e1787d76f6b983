-- Gives the objects of the roles in `counterpart.holders` to the role that is named like the current database.
-- `REASSIGN OWNED` would also give away their other databases.
DO $$
DECLARE
    object record;
BEGIN
    FOR object IN
        SELECT found.type, found.identity
        FROM (
            -- Schemas come first: the new owner of an object must be able to create it there.
            SELECT 1, tableoid, oid, nspowner FROM pg_namespace WHERE nspname !~ '^pg_'
            UNION ALL SELECT 2, tableoid, oid, relowner FROM pg_class
                WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S') AND relpersistence <> 't'
            UNION ALL SELECT 2, tableoid, oid, typowner FROM pg_type
            UNION ALL SELECT 2, tableoid, oid, proowner FROM pg_proc
            UNION ALL SELECT 2, tableoid, oid, collowner FROM pg_collation
            UNION ALL SELECT 2, tableoid, oid, oprowner FROM pg_operator
            UNION ALL SELECT 2, tableoid, oid, stxowner FROM pg_statistic_ext
            UNION ALL SELECT 2, tableoid, oid, cfgowner FROM pg_ts_config
            UNION ALL SELECT 2, tableoid, oid, dictowner FROM pg_ts_dict
            UNION ALL SELECT 2, 'pg_largeobject'::regclass::oid, oid, lomowner FROM pg_largeobject_metadata
        ) AS owned (step, class, id, owner), pg_identify_object(class, id, 0) AS found
        WHERE pg_get_userbyid(owner)::text IN (SELECT json_array_elements_text(current_setting('counterpart.holders')::json))
            -- Lower ids are those of the system.
            AND (id >= 16384 OR found.type = 'large object' OR (found.type = 'schema' AND found.identity = 'public'))
            -- Members of extensions stay. Types of rows and arrays, and sequences of columns, follow their object.
            AND NOT EXISTS (
                SELECT FROM pg_depend
                WHERE classid = class AND objid = id AND objsubid = 0
                    AND (deptype IN ('e', 'i') OR (deptype = 'a' AND found.type = 'sequence'))
            )
        ORDER BY step
    LOOP
        EXECUTE format(
            'ALTER %s %s OWNER TO %I',
            replace(object.type, 'statistics object', 'statistics'), object.identity, current_database()
        );
    END LOOP;
END
$$
