#!/bin/sh
set -eu
# Other users can read the arguments of a process, so the password goes into the environment.
export PGHOST="$TOFU_OUTPUT_HOST" PGPORT="$TOFU_OUTPUT_PORT" PGUSER="$TOFU_OUTPUT_USER" PGPASSWORD="$TOFU_OUTPUT_PASSWORD"
export PGSSLMODE="${TOFU_OUTPUT_URL##*sslmode=}"
exec pg_dump --format=custom --file="$COUNTERPART_BACKUP_FILE" --dbname="$TOFU_OUTPUT_DATABASE"
