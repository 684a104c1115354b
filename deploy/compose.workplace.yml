# Optional: docker-compose.yml alone reads these settings from .env. With this file the secret of the app in 企业微信 or 钉钉 reaches
# the programs as a file, which docker inspect does not show. .env must then have a line for GONGZHI_WORKPLACE_SECRET.
#   docker compose -f docker-compose.yml -f deploy/compose.workplace.yml up -d
services:
  server:
    environment: &workplace
      GONGZHI_WORKPLACE: ${GONGZHI_WORKPLACE:-}
      GONGZHI_WORKPLACE_CORP_ID: ${GONGZHI_WORKPLACE_CORP_ID:-}
      GONGZHI_WORKPLACE_AGENT_ID: ${GONGZHI_WORKPLACE_AGENT_ID:-}
      GONGZHI_WORKPLACE_CLIENT_ID: ${GONGZHI_WORKPLACE_CLIENT_ID:-}
      GONGZHI_WORKPLACE_SECRET: ""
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

secrets:
  gongzhi_workplace_secret:
    environment: GONGZHI_WORKPLACE_SECRET
