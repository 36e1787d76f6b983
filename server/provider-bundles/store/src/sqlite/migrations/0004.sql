-- The lines of the relationships file that was loaded last. Those that the next one lacks are withdrawn.
CREATE TABLE file_relationships (
    relationship TEXT NOT NULL PRIMARY KEY
) STRICT, WITHOUT ROWID;
