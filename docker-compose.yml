# A cluster on one machine. Secrets come from .env, which is not in the repository:
#
#   deploy/new-secrets        writes .env with random passwords, once
#   docker compose up --build
#
# .env may also set VERSION, which names the image and is what the programs report, and the settings that are passed on below.
#
# Only the server can be reached, and only from this machine: put a proxy with TLS before it. To look at Temporal's own
# console, which has no login, add -f docker-compose.yml -f deploy/compose.temporal-ui.yml.

name: gongzhi

services:
  postgres:
    image: postgres:16.10-bookworm
    # Temporal alone holds some fifty of the default hundred.
    command: [postgres, -c, max_connections=200]
    restart: unless-stopped
    environment:
      POSTGRES_PASSWORD_FILE: /run/secrets/postgres_password
      # Text is ordered by code point, as on SQLite.
      POSTGRES_INITDB_ARGS: --encoding=UTF8 --locale=C --auth-host=scram-sha-256
    secrets: [postgres_password, gongzhi_db_password, temporal_db_password]
    volumes:
      - postgres:/var/lib/postgresql/data
      - ./deploy/postgres:/docker-entrypoint-initdb.d:ro
    networks: [data]
    healthcheck:
      # Over TCP: while the databases are being created the server listens on its socket only.
      test: [CMD-SHELL, pg_isready --host=127.0.0.1 --username=postgres --dbname=gongzhi]
      interval: 5s
      timeout: 5s
      retries: 30
      start_period: 30s

  # Creates and upgrades Temporal's own tables, then ends. (The image auto-setup does both in one: nobody sees which comes first.)
  temporal-schema:
    image: temporalio/admin-tools:1.32.0
    restart: on-failure:3
    depends_on:
      postgres: { condition: service_healthy }
    environment:
      SQL_HOST: postgres
      SQL_USER: temporal
    entrypoint: [/bin/sh, /deploy/schema.sh]
    secrets: [temporal_db_password]
    volumes:
      - ./deploy/temporal:/deploy:ro
    networks: [data]

  temporal:
    image: temporalio/server:1.32.0
    restart: unless-stopped
    depends_on:
      temporal-schema: { condition: service_completed_successfully }
    environment:
      DB: postgres12
      POSTGRES_SEEDS: postgres
      POSTGRES_USER: temporal
      DBNAME: temporal
      VISIBILITY_DBNAME: temporal_visibility
      BIND_ON_IP: 0.0.0.0
      # Cannot be changed once the database is in use.
      NUM_HISTORY_SHARDS: "512"
      # The image holds no such file, and does not start without one.
      DYNAMIC_CONFIG_FILE_PATH: /deploy/dynamicconfig.yaml
    # The image takes the password from its environment only: read here, it is not shown by docker inspect.
    command: [/bin/sh, -c, 'POSTGRES_PWD="$$(cat /run/secrets/temporal_db_password)" exec /etc/temporal/entrypoint.sh']
    secrets: [temporal_db_password]
    volumes:
      - ./deploy/temporal:/deploy:ro
    networks: [data, engine]
    healthcheck:
      test: [CMD, nc, -z, 127.0.0.1, "7233"]
      interval: 5s
      timeout: 3s
      retries: 30
      start_period: 30s

  # Creates the namespace and its retention, then ends.
  temporal-namespace:
    image: temporalio/admin-tools:1.32.0
    restart: on-failure:3
    depends_on:
      temporal: { condition: service_healthy }
    environment:
      TEMPORAL_ADDRESS: temporal:7233
      TEMPORAL_NAMESPACE: gongzhi
      # How long the engine keeps a closed workflow. Our own record of a case is kept for ever.
      RETENTION: 90d
    entrypoint: [/bin/sh, /deploy/namespace.sh]
    volumes:
      - ./deploy/temporal:/deploy:ro
    networks: [engine]

  temporal-ui:
    image: temporalio/ui:2.54.1
    restart: unless-stopped
    depends_on:
      temporal: { condition: service_healthy }
    environment:
      TEMPORAL_ADDRESS: temporal:7233
      TEMPORAL_DEFAULT_NAMESPACE: gongzhi
      TEMPORAL_DISABLE_WRITE_ACTIONS: "true"
    networks: [engine]

  # Creates and upgrades our tables, then ends.
  migrate:
    image: &gongzhi gongzhi:${VERSION:-local}
    build: &build
      context: .
      dockerfile: deploy/Dockerfile
      args:
        VERSION: ${VERSION:-}
    command: [gongzhi-server, migrate]
    restart: on-failure:3
    depends_on:
      postgres: { condition: service_healthy }
    environment:
      GONGZHI_DATABASE_URL_FILE: /run/secrets/gongzhi_database_url
    secrets: [gongzhi_database_url]
    networks: [data]

  server:
    image: *gongzhi
    build: *build
    command: [gongzhi-server]
    restart: unless-stopped
    depends_on: &ready
      migrate: { condition: service_completed_successfully }
      temporal-namespace: { condition: service_completed_successfully }
    environment:
      <<: &settings
        GONGZHI_DATABASE_URL_FILE: /run/secrets/gongzhi_database_url
        # Encrypts what goes through Temporal. Losing it makes running cases unreadable: keep a copy of .env.
        GONGZHI_PAYLOAD_KEY_FILE: /run/secrets/gongzhi_payload_key
        # Personal codes and checkpoints of votes come from it. Losing it ends every running vote: keep a copy of .env.
        GONGZHI_BALLOT_KEY_FILE: /run/secrets/gongzhi_ballot_key
        GONGZHI_TEMPORAL_ADDRESS: temporal:7233
        GONGZHI_TEMPORAL_NAMESPACE: gongzhi
        # yes: Temporal's console finds new cases by unit, stage and last day.
        GONGZHI_TEMPORAL_SEARCH: ${GONGZHI_TEMPORAL_SEARCH:-}
        # yes: only the workers of one VERSION get work, for an upgrade without a stop.
        GONGZHI_WORKER_VERSIONS: ${GONGZHI_WORKER_VERSIONS:-}
        GONGZHI_BLOB_URL: file:///var/lib/gongzhi
        # Under which residents reach the votes: printed on letters, and the start of links in messages. Its path is the base path.
        GONGZHI_PUBLIC_URL: ${GONGZHI_PUBLIC_URL:-}
        # Portals that may show the pages in a frame: https://portal.example.cn, comma-separated.
        GONGZHI_FRAME_ORIGINS: ${GONGZHI_FRAME_ORIGINS:-}
        # Where text messages are written for a gateway: /var/lib/gongzhi-sms, which is the volume sms, or a file in it.
        GONGZHI_SMS_DIR: ${GONGZHI_SMS_DIR:-}
        GONGZHI_SMS_FILE: ${GONGZHI_SMS_FILE:-}
        # How this place numbers the notices of an election, where it does so differently: result=17,leaders=17-1.
        GONGZHI_NOTICE_NUMBERS: ${GONGZHI_NOTICE_NUMBERS:-}
        # How many days the record of what is done outside of cases is kept; at least 184.
        GONGZHI_RECORD_DAYS: ${GONGZHI_RECORD_DAYS:-}
        # How many days after its case has ended the telephones on a roll are erased, and the names; 0: never.
        GONGZHI_PRIVATE_DAYS: ${GONGZHI_PRIVATE_DAYS:-}
        GONGZHI_PHONE_DAYS: ${GONGZHI_PHONE_DAYS:-}
        GONGZHI_ROLL_DAYS: ${GONGZHI_ROLL_DAYS:-}
        # Also keeps the last signed state of each running vote: an older copy of the database is then known for one. Its volume is
        # never put back from a backup.
        GONGZHI_CHECKPOINT_DIR: /var/lib/gongzhi-checkpoints
        # Measures and health, for machines that watch: the port is published nowhere.
        GONGZHI_METRICS_LISTEN: 0.0.0.0:9464
      GONGZHI_LISTEN: 0.0.0.0:8080
      # The port is published on this machine's loopback only. Behind a proxy with TLS: remove this, name the proxy in
      # GONGZHI_TRUSTED_PROXIES.
      GONGZHI_PLAIN_HTTP: "yes"
      GONGZHI_TRUSTED_PROXIES: ${GONGZHI_TRUSTED_PROXIES:-}
      # Who else gets the signed states of votes: folders, https and mail addresses, comma-separated.
      GONGZHI_WITNESSES: ${GONGZHI_WITNESSES:-}
      # After how many hours without a good backup health and the alerts warn; 0: never.
      GONGZHI_BACKUP_ALERT_HOURS: ${GONGZHI_BACKUP_ALERT_HOURS:-}
    secrets: [gongzhi_database_url, gongzhi_payload_key, gongzhi_ballot_key]
    volumes:
      - blobs:/var/lib/gongzhi
      - checkpoints:/var/lib/gongzhi-checkpoints
      - sms:/var/lib/gongzhi-sms
    networks: [data, engine, front]
    ports:
      # For several servers (--scale server=2), GONGZHI_PORT is a range: 8080-8081.
      - 127.0.0.1:${GONGZHI_PORT:-8080}:8080
    healthcheck:
      test:
        - CMD
        - bash
        - -c
        - exec 3<>/dev/tcp/127.0.0.1/8080 && printf 'GET /readyz HTTP/1.0\r\n\r\n' >&3 && head -n 1 <&3 | grep -q ' 200 '
      interval: 10s
      timeout: 5s
      retries: 12
      start_period: 30s

  worker:
    image: *gongzhi
    build: *build
    command: [gongzhi-worker]
    restart: unless-stopped
    depends_on: *ready
    environment: *settings
    secrets: [gongzhi_database_url, gongzhi_payload_key, gongzhi_ballot_key]
    volumes:
      - blobs:/var/lib/gongzhi
      - checkpoints:/var/lib/gongzhi-checkpoints
      - sms:/var/lib/gongzhi-sms
    networks: [data, engine]
    healthcheck:
      test:
        - CMD
        - bash
        - -c
        - exec 3<>/dev/tcp/127.0.0.1/9464 && printf 'GET /readyz HTTP/1.0\r\n\r\n' >&3 && head -n 1 <&3 | grep -q ' 200 '
      interval: 10s
      timeout: 5s
      retries: 12
      start_period: 30s

  # Runs only when it is asked for: docs/handbook/backup.md.
  backup:
    profiles: [backup]
    image: gongzhi-backup:${VERSION:-local}
    build:
      <<: *build
      target: backup
    entrypoint: [/bin/sh, /deploy/backup.sh]
    depends_on:
      postgres: { condition: service_healthy }
    environment:
      GONGZHI_DATABASE_URL_FILE: /run/secrets/gongzhi_database_url
      GONGZHI_BLOB_URL: file:///var/lib/gongzhi
      # The keys are tried on the backup. They are not written into it.
      GONGZHI_PAYLOAD_KEY_FILE: /run/secrets/gongzhi_payload_key
      GONGZHI_BALLOT_KEY_FILE: /run/secrets/gongzhi_ballot_key
      # A file in the container, mounted with -v. Empty: backups are not encrypted.
      GONGZHI_BACKUP_PASSPHRASE_FILE: ${GONGZHI_BACKUP_PASSPHRASE_FILE:-}
    secrets: [gongzhi_database_url, temporal_db_password, gongzhi_payload_key, gongzhi_ballot_key]
    volumes:
      - blobs:/var/lib/gongzhi
      - ./deploy/temporal:/deploy:ro
    networks: [data]

# Passwords have no defaults: without .env, Compose says which is missing and starts nothing.
secrets:
  postgres_password:
    environment: POSTGRES_PASSWORD
  gongzhi_db_password:
    environment: GONGZHI_DB_PASSWORD
  temporal_db_password:
    environment: TEMPORAL_DB_PASSWORD
  gongzhi_database_url:
    environment: GONGZHI_DATABASE_URL
  gongzhi_payload_key:
    environment: GONGZHI_PAYLOAD_KEY
  gongzhi_ballot_key:
    environment: GONGZHI_BALLOT_KEY

volumes:
  postgres:
  blobs:
  checkpoints:
  sms:

# Only front is connected to the outside.
networks:
  data:
    internal: true
  engine:
    internal: true
  front:
