# The app in 企业微信 or 钉钉 (docs/handbook/workplace.md). The settings stand in .env. The worker sends the messages, so it is connected
# to the outside; the server signs people in and keeps the to-dos.
#   docker compose -f docker-compose.yml -f deploy/compose.workplace.yml up -d
services:
  server:
    environment: &workplace
      GONGZHI_PUBLIC_URL: ${GONGZHI_PUBLIC_URL:-}
      GONGZHI_WORKPLACE: ${GONGZHI_WORKPLACE:-}
      GONGZHI_WORKPLACE_CORP_ID: ${GONGZHI_WORKPLACE_CORP_ID:-}
      GONGZHI_WORKPLACE_AGENT_ID: ${GONGZHI_WORKPLACE_AGENT_ID:-}
      GONGZHI_WORKPLACE_CLIENT_ID: ${GONGZHI_WORKPLACE_CLIENT_ID:-}
      GONGZHI_WORKPLACE_SECRET_FILE: /run/secrets/gongzhi_workplace_secret
      GONGZHI_WORKPLACE_API_URL: ${GONGZHI_WORKPLACE_API_URL:-}
      GONGZHI_WORKPLACE_OAPI_URL: ${GONGZHI_WORKPLACE_OAPI_URL:-}
      GONGZHI_WORKPLACE_AUTHORIZE_URL: ${GONGZHI_WORKPLACE_AUTHORIZE_URL:-}
      GONGZHI_WORKPLACE_USER_PATH: ${GONGZHI_WORKPLACE_USER_PATH:-}
      GONGZHI_WORKPLACE_MONTHLY_CALLS: ${GONGZHI_WORKPLACE_MONTHLY_CALLS:-}
      GONGZHI_WORKPLACE_VERIFY: ${GONGZHI_WORKPLACE_VERIFY:-}
    secrets: [gongzhi_workplace_secret]
  worker:
    environment: *workplace
    secrets: [gongzhi_workplace_secret]
    networks: [data, engine, front]

secrets:
  gongzhi_workplace_secret:
    environment: GONGZHI_WORKPLACE_SECRET
