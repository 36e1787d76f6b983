//! The tables of the control plane on both engines.

use counterpart_clients::journal::{Author, Migration, Program, Table, Version};

pub(super) static PROGRAM: Program =
    Program { schema: "counterpart_control", migrations: MIGRATIONS, tables: &[RESOURCE] };

const MIGRATIONS: &[Migration] = &[
    Migration {
        sqlite: "CREATE TABLE resource (
    application TEXT NOT NULL, environment TEXT NOT NULL, kind TEXT NOT NULL, type TEXT NOT NULL, id TEXT NOT NULL,
    action TEXT NOT NULL, progress TEXT NOT NULL, settings TEXT NOT NULL, sent TEXT NOT NULL, outputs TEXT NOT NULL,
    entry INTEGER NOT NULL, operation TEXT,
    PRIMARY KEY (application, environment, kind, type, id)
) STRICT, WITHOUT ROWID",
        postgres: "CREATE TABLE resource (
    application text NOT NULL, environment text NOT NULL, kind text NOT NULL, type text NOT NULL, id text NOT NULL,
    action text NOT NULL, progress text NOT NULL, settings text NOT NULL, sent text NOT NULL, outputs text NOT NULL,
    entry bigint NOT NULL, operation text,
    PRIMARY KEY (application, environment, kind, type, id)
)",
    },
    Migration { sqlite: MOVES_AND_PROTECTION, postgres: MOVES_AND_PROTECTION },
    Version::MIGRATION,
    Author::MIGRATION,
    Migration { sqlite: SENSITIVE_SETTINGS, postgres: SENSITIVE_SETTINGS },
];

const SENSITIVE_SETTINGS: &str = "ALTER TABLE resource ADD COLUMN sensitive TEXT";

const MOVES_AND_PROTECTION: &str = "
ALTER TABLE resource ADD COLUMN known_environment TEXT;
ALTER TABLE resource ADD COLUMN known_id TEXT;
ALTER TABLE resource ADD COLUMN protection TEXT;
ALTER TABLE resource ADD COLUMN past_moves TEXT;
ALTER TABLE resource ADD COLUMN earlier TEXT;
";

pub(super) const RESOURCE: Table = Table {
    name: "resource",
    columns: &[
        "application",
        "environment",
        "kind",
        "type",
        "id",
        "action",
        "progress",
        "settings",
        "sent",
        "outputs",
        "entry",
        "operation",
        "known_environment",
        "known_id",
        "protection",
        "past_moves",
        "earlier",
        "sensitive",
    ],
    entry_column: Some("entry"),
};
