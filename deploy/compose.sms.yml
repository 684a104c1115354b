# Sends text messages through 阿里云 or 移动云MAS. The worker is connected to the outside for it. The key comes from .env (GONGZHI_SMS_SECRET).
#   docker compose -f docker-compose.yml -f deploy/compose.sms.yml up --build
services:
  server:
    environment: &sms
      GONGZHI_SMS_PROVIDER: ${GONGZHI_SMS_PROVIDER:-}
      GONGZHI_SMS_URL: ${GONGZHI_SMS_URL:-}
      GONGZHI_SMS_ACCOUNT: ${GONGZHI_SMS_ACCOUNT:-}
      GONGZHI_SMS_SECRET_FILE: /run/secrets/gongzhi_sms_secret
      GONGZHI_SMS_SIGN: ${GONGZHI_SMS_SIGN:-}
      GONGZHI_SMS_COMPANY: ${GONGZHI_SMS_COMPANY:-}
      GONGZHI_SMS_TEMPLATE_REMINDER: ${GONGZHI_SMS_TEMPLATE_REMINDER:-}
      GONGZHI_SMS_TEMPLATE_RECEIVED: ${GONGZHI_SMS_TEMPLATE_RECEIVED:-}
      GONGZHI_SMS_TEMPLATE_RESULT: ${GONGZHI_SMS_TEMPLATE_RESULT:-}
      GONGZHI_WEBHOOK_HOSTS: ${GONGZHI_WEBHOOK_HOSTS:-}
    secrets: [gongzhi_sms_secret]
  worker:
    environment: *sms
    secrets: [gongzhi_sms_secret]
    networks: [data, engine, front]

secrets:
  gongzhi_sms_secret:
    environment: GONGZHI_SMS_SECRET
