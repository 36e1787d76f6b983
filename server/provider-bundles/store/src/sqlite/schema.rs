//! The versions of the schema. Readers cannot migrate, and still read the files and backups of
//! earlier releases.

use counterpart_database::{OpenError, Schema};
use sqlx::sqlite::SqliteConnectOptions;
use sqlx::{ConnectOptions, SqliteConnection};

pub(super) const SCHEMA: Schema = Schema::new(
    *b"CPB1",
    &[
        include_str!("migrations/0001.sql"),
        include_str!("migrations/0002.sql"),
        include_str!("migrations/0003.sql"),
        include_str!("migrations/0004.sql"),
    ],
);

/// The tables of the second migration with the content that it would give them. The file is not
/// changed.
const VIEWS_FOR_FIRST: &str = "
    CREATE TEMP VIEW relationship_changes AS
    SELECT relationship, row_number() OVER (ORDER BY relationship) AS sequence, 'present' AS state FROM relationships;
    CREATE TEMP VIEW relationship_head AS
    SELECT 1 AS id, count(*) AS head, count(*) AS urgent, 0 AS copy_position, '' AS copy_marker, '' AS copy_token,
           lower(hex(randomblob(16))) AS installation
    FROM relationships;
    CREATE TEMP VIEW revivals AS SELECT object FROM deletions;";

/// The same for the third migration.
const VIEWS_FOR_SECOND: &str = "
    CREATE TEMP VIEW announcements AS SELECT '' AS marker, 0 AS at WHERE false;
    CREATE TEMP VIEW audit_anchors AS SELECT sequence, hash FROM audit WHERE false;";

/// The same for the fourth migration.
const VIEWS_FOR_THIRD: &str =
    "CREATE TEMP VIEW file_relationships AS SELECT '' AS relationship WHERE false;";

/// The schema of a file that can be read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum FileSchema {
    First,
    Second,
    Third,
    Current,
}

impl FileSchema {
    pub(super) async fn of(file: &SqliteConnectOptions) -> Result<Self, OpenError> {
        match SCHEMA.check(file).await {
            Err(OpenError::Older { found: 1, .. }) => Ok(Self::First),
            Err(OpenError::Older { found: 2, .. }) => Ok(Self::Second),
            Err(OpenError::Older { found: 3, .. }) => Ok(Self::Third),
            checked => checked.map(|()| Self::Current),
        }
    }

    /// Opens a connection on which all queries of the current schema work.
    pub(super) async fn connect(
        self,
        file: &SqliteConnectOptions,
    ) -> Result<SqliteConnection, sqlx::Error> {
        let mut connection = file.connect().await?;
        for views in &[VIEWS_FOR_FIRST, VIEWS_FOR_SECOND, VIEWS_FOR_THIRD][self as usize..] {
            sqlx::raw_sql(*views).execute(&mut connection).await?;
        }
        Ok(connection)
    }
}
