-- The lines of the relationships file that was loaded last. Those that the next one lacks are withdrawn.
CREATE TABLE file_relationships (
    relationship text COLLATE "C" PRIMARY KEY
);

-- The roles that use `relationships` get the same rights on the new table, whichever role runs this migration.
DO $$
DECLARE
    statement text;
BEGIN
    FOR statement IN
        SELECT format('GRANT %s ON file_relationships TO %s', privilege_type,
                      CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END)
        FROM pg_class, aclexplode(coalesce(relacl, acldefault('r', relowner)))
        WHERE oid = 'relationships'::regclass
    LOOP
        EXECUTE statement;
    END LOOP;
END $$;
