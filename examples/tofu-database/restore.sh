#!/bin/sh
set -eu
# Other users can read the arguments of a process, so the password goes into the environment.
export PGHOST="$TOFU_OUTPUT_HOST" PGPORT="$TOFU_OUTPUT_PORT" PGUSER="$TOFU_OUTPUT_USER" PGPASSWORD="$TOFU_OUTPUT_PASSWORD"
export PGSSLMODE="${TOFU_OUTPUT_URL##*sslmode=}"
exec pg_restore --clean --if-exists --single-transaction --dbname="$TOFU_OUTPUT_DATABASE" "$COUNTERPART_BACKUP_FILE"
