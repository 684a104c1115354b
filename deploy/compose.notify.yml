# Lets messages leave the platform: mail and robots. The worker sends them and is connected to the outside for it; the server needs
# the same settings. The password of the mail server comes from .env (GONGZHI_SMTP_PASSWORD), like the other secrets.
# For robots alone, or a mail server without a login, that line stays empty: GONGZHI_SMTP_PASSWORD=
#   docker compose -f docker-compose.yml -f deploy/compose.notify.yml up --build
services:
  server:
    environment: &notify
      GONGZHI_SMTP_ADDRESS: ${GONGZHI_SMTP_ADDRESS:-}
      GONGZHI_SMTP_USER: ${GONGZHI_SMTP_USER:-}
      GONGZHI_SMTP_PASSWORD_FILE: /run/secrets/gongzhi_smtp_password
      GONGZHI_SMTP_FROM: ${GONGZHI_SMTP_FROM:-}
      GONGZHI_SMTP_TLS: ${GONGZHI_SMTP_TLS:-starttls}
      GONGZHI_SMTP_HELO: ${GONGZHI_SMTP_HELO:-}
      GONGZHI_SMTP_PER_MINUTE: ${GONGZHI_SMTP_PER_MINUTE:-}
      GONGZHI_WEBHOOK_HOSTS: ${GONGZHI_WEBHOOK_HOSTS:-}
    secrets: [gongzhi_smtp_password]
  worker:
    environment:
      <<: *notify
      # Links in the messages lead here.
      GONGZHI_PUBLIC_URL: ${GONGZHI_PUBLIC_URL:-}
    secrets: [gongzhi_smtp_password]
    networks: [data, engine, front]

secrets:
  gongzhi_smtp_password:
    environment: GONGZHI_SMTP_PASSWORD
