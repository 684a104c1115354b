# Starts Prometheus with our alert rules. It has no login and is reached from this machine only:
#   docker compose -f docker-compose.yml -f deploy/compose.observe.yml up -d
# The dashboard for Grafana is deploy/grafana/gongzhi.json.
services:
  server:
    networks: [watch]
  worker:
    networks: [watch]
  prometheus:
    image: ${IMAGE_MIRROR:+${IMAGE_MIRROR:-}/}prom/prometheus:v3.5.0
    logging:
      driver: json-file
      options: { max-size: 100m, max-file: "5" }
    restart: unless-stopped
    volumes:
      - ./deploy/prometheus:/etc/prometheus:ro
      - prometheus:/prometheus
    networks: [watch, front]
    ports:
      - 127.0.0.1:${PROMETHEUS_PORT:-9090}:9090

volumes:
  prometheus:

networks:
  watch:
    internal: true
