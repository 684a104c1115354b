# Optional: docker-compose.yml alone reads these settings from .env. With this file the password of the mail server reaches
# the programs as a file, which docker inspect does not show. .env must then have a line for GONGZHI_SMTP_PASSWORD, even an empty one.
#   docker compose -f docker-compose.yml -f deploy/compose.notify.yml up -d
services:
  server:
    environment: &notify
      GONGZHI_SMTP_ADDRESS: ${GONGZHI_SMTP_ADDRESS:-}
      GONGZHI_SMTP_USER: ${GONGZHI_SMTP_USER:-}
      GONGZHI_SMTP_PASSWORD: ""
      GONGZHI_SMTP_PASSWORD_FILE: /run/secrets/gongzhi_smtp_password
      GONGZHI_SMTP_FROM: ${GONGZHI_SMTP_FROM:-}
      GONGZHI_SMTP_TLS: ${GONGZHI_SMTP_TLS:-starttls}
      GONGZHI_SMTP_HELO: ${GONGZHI_SMTP_HELO:-}
      GONGZHI_SMTP_PER_MINUTE: ${GONGZHI_SMTP_PER_MINUTE:-}
      GONGZHI_WEBHOOK_HOSTS: ${GONGZHI_WEBHOOK_HOSTS:-}
    secrets: [gongzhi_smtp_password]
  worker:
    environment: *notify
    secrets: [gongzhi_smtp_password]

secrets:
  gongzhi_smtp_password:
    environment: GONGZHI_SMTP_PASSWORD
