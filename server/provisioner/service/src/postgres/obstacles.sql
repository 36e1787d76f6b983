-- What would make `DROP DATABASE` or `DROP ROLE` fail for a name, as a JSON array of sentences.
WITH db AS (SELECT oid, datname, datistemplate FROM pg_database WHERE datname::text = $name)
SELECT coalesce(json_agg(DISTINCT obstacle), '[]')::text FROM (
    SELECT CASE
        WHEN dbid <> 0 THEN format(
            'the role has objects or privileges in database %I (use REASSIGN OWNED and DROP OWNED there)',
            (SELECT datname FROM pg_database WHERE oid = dbid)
        )
        WHEN deptype = 'o' THEN format('the role owns %s', pg_describe_object(classid, objid, 0))
        ELSE format('the role has or has granted privileges for %s', pg_describe_object(classid, objid, 0))
    END
    FROM pg_shdepend
    WHERE refclassid = 'pg_authid'::regclass AND refobjid = (SELECT oid FROM pg_roles WHERE rolname::text = $name)
        AND NOT EXISTS (SELECT FROM db WHERE dbid = db.oid OR (classid = 'pg_database'::regclass AND objid = db.oid))
    UNION ALL
    SELECT format('the transaction %L is prepared (use COMMIT PREPARED or ROLLBACK PREPARED)', gid)
    FROM pg_prepared_xacts, db WHERE database = datname
    UNION ALL
    SELECT format('the replication slot %I is active', slot_name) FROM pg_replication_slots, db WHERE datoid = db.oid AND active
    UNION ALL
    SELECT format('the database has the subscription %I', subname) FROM pg_subscription, db WHERE subdbid = db.oid
    UNION ALL
    SELECT 'the database is a template' FROM db WHERE datistemplate
    UNION ALL
    SELECT CASE
        WHEN visitor.rolsuper THEN format('the superuser %I is connected', visitor.rolname)
        ELSE format(
            '%I is connected, and the administrator may not end its sessions (use GRANT pg_signal_backend TO %I)',
            visitor.rolname, me.rolname
        )
    END
    FROM pg_stat_activity, db, pg_roles visitor, pg_roles me
    WHERE datid = db.oid AND visitor.oid = usesysid AND me.rolname = current_user
        AND NOT me.rolsuper AND visitor.rolname::text <> $name
        AND (visitor.rolsuper OR NOT (pg_has_role(visitor.oid, 'USAGE') OR pg_has_role('pg_signal_backend', 'USAGE')))
) AS obstacles (obstacle)
