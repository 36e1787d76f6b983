-- What exists under a name. Any user can read all of it. See `survey.rs` for the meaning of the fields.
WITH me AS (
    SELECT *, current_setting('server_version_num')::int / 10000 AS version FROM pg_roles WHERE rolname = current_user
), db AS (
    SELECT * FROM pg_database WHERE datname::text = $name
), roles AS (
    SELECT r.oid, r.rolname, json_build_object(
        'name', r.rolname,
        'comment', coalesce(shobj_description(r.oid, 'pg_authid'), ''),
        'is_superuser', r.rolsuper,
        'can_log_in', r.rolcanlogin,
        'has_expired', coalesce(r.rolvaliduntil < now(), false),
        'connection_limit', r.rolconnlimit,
        'is_inherited', pg_has_role(r.oid, 'USAGE')
            AND pg_has_role(r.oid, CASE WHEN me.version < 16 THEN 'MEMBER' ELSE 'SET' END),
        'is_manageable', me.rolsuper OR (
            me.rolcreaterole AND NOT r.rolsuper AND (me.version < 16 OR pg_has_role(r.oid, 'MEMBER WITH ADMIN OPTION'))
        )
    ) AS facts
    FROM pg_roles r, me
    WHERE r.rolname::text = $name OR r.oid = (SELECT datdba FROM db)
)
SELECT json_build_object(
    'version', version,
    'administrator', json_build_object(
        'name', rolname,
        'creates_databases', rolsuper OR rolcreatedb,
        'creates_roles', rolsuper OR rolcreaterole,
        'inherits', rolsuper OR rolinherit OR version >= 16
    ),
    'role', (SELECT facts FROM roles WHERE rolname::text = $name),
    'database', (
        SELECT json_build_object(
            'comment', coalesce(shobj_description(db.oid, 'pg_database'), ''),
            'owner', (SELECT facts FROM roles WHERE roles.oid = datdba),
            'connection_limit', datconnlimit,
            'allows_connections', datallowconn,
            'is_public', has_database_privilege('public', db.oid, 'CONNECT, CREATE, TEMPORARY'),
            'is_system', datistemplate OR datname IN ('postgres', current_database()),
            'owner_has_privileges', has_database_privilege(datdba, db.oid, 'CONNECT')
                AND has_database_privilege(datdba, db.oid, 'CREATE')
                AND has_database_privilege(datdba, db.oid, 'TEMPORARY'),
            'is_read_only', coalesce((
                SELECT split_part(setting, '=', 2)::boolean
                FROM pg_db_role_setting, unnest(setconfig) AS setting
                WHERE split_part(setting, '=', 1) = 'default_transaction_read_only' AND setdatabase IN (0, db.oid)
                    AND (setrole = (SELECT oid FROM roles WHERE rolname::text = $name) OR (setrole = 0 AND setdatabase <> 0))
                -- A setting of the role overrides that of the database.
                ORDER BY setrole DESC, setdatabase DESC
                LIMIT 1
            ), false)
        )
        FROM db
    )
)::text
FROM me
