# Opens Temporal's own console to this machine, for operators who need it now:
#   docker compose -f docker-compose.yml -f deploy/compose.temporal-ui.yml up -d temporal-ui codec server
services:
  temporal-ui:
    # Naming this file asks for the console, so a plain `up` starts it too.
    profiles: !reset []
    networks: [engine, front]
    ports:
      - 127.0.0.1:${TEMPORAL_UI_PORT:-8233}:8080
    environment:
      TEMPORAL_CODEC_ENDPOINT: http://127.0.0.1:8234
  # The operator's browser has it open what the engine keeps encrypted.
  codec:
    image: gongzhi:${VERSION:-local}
    pull_policy: never
    logging:
      driver: json-file
      options: { max-size: 100m, max-file: "5" }
    command: [gongzhi-server, codec, --listen, "0.0.0.0:8234"]
    environment:
      GONGZHI_PAYLOAD_KEY_FILE: /run/secrets/gongzhi_payload_key
      GONGZHI_TEMPORAL_UI_URL: ${GONGZHI_TEMPORAL_UI_URL:-http://127.0.0.1:${TEMPORAL_UI_PORT:-8233}}
    secrets: [gongzhi_payload_key]
    networks: [front]
    ports:
      - 127.0.0.1:8234:8234
  # On the page of a case, operators find a link to it: their browsers are on this machine, or reach it through a tunnel.
  server:
    environment:
      GONGZHI_TEMPORAL_UI_URL: ${GONGZHI_TEMPORAL_UI_URL:-http://127.0.0.1:${TEMPORAL_UI_PORT:-8233}}
