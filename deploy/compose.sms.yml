# Optional: docker-compose.yml alone reads these settings from .env. With this file the key of the SMS provider reaches
# the programs as a file, which docker inspect does not show. .env must then have a line for GONGZHI_SMS_SECRET.
#   docker compose -f docker-compose.yml -f deploy/compose.sms.yml up -d
services:
  server:
    environment: &sms
      GONGZHI_SMS_PROVIDER: ${GONGZHI_SMS_PROVIDER:-}
      GONGZHI_SMS_URL: ${GONGZHI_SMS_URL:-}
      GONGZHI_SMS_ACCOUNT: ${GONGZHI_SMS_ACCOUNT:-}
      GONGZHI_SMS_SECRET: ""
      GONGZHI_SMS_SECRET_FILE: /run/secrets/gongzhi_sms_secret
      GONGZHI_SMS_SIGN: ${GONGZHI_SMS_SIGN:-}
      GONGZHI_SMS_COMPANY: ${GONGZHI_SMS_COMPANY:-}
      GONGZHI_SMS_TEMPLATE_REMINDER: ${GONGZHI_SMS_TEMPLATE_REMINDER:-}
      GONGZHI_SMS_TEMPLATE_RECEIVED: ${GONGZHI_SMS_TEMPLATE_RECEIVED:-}
      GONGZHI_SMS_TEMPLATE_RESULT: ${GONGZHI_SMS_TEMPLATE_RESULT:-}
      GONGZHI_SMS_TEMPLATE_VOTE: ${GONGZHI_SMS_TEMPLATE_VOTE:-}
      GONGZHI_WEBHOOK_HOSTS: ${GONGZHI_WEBHOOK_HOSTS:-}
    secrets: [gongzhi_sms_secret]
  worker:
    environment: *sms
    secrets: [gongzhi_sms_secret]

secrets:
  gongzhi_sms_secret:
    environment: GONGZHI_SMS_SECRET
