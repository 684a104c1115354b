#!/bin/sh
# Runs a command of gongzhi-server that needs Temporal's databases as well: backup, restore.
set -eu
PGPASSWORD=$(cat "${SECRETS_DIR:-/run/secrets}/temporal_db_password")
export PGPASSWORD
export GONGZHI_TEMPORAL_DATABASE_URL=postgres://temporal@postgres/temporal
export GONGZHI_TEMPORAL_VISIBILITY_URL=postgres://temporal@postgres/temporal_visibility
exec gongzhi-server "$@"
