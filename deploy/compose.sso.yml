# Optional: docker-compose.yml alone reads these settings from .env. With this file the secret of single sign-on reaches
# the programs as a file, which docker inspect does not show. .env must then have a line for GONGZHI_OIDC_CLIENT_SECRET.
#   docker compose -f docker-compose.yml -f deploy/compose.sso.yml up -d
services:
  server:
    environment:
      GONGZHI_OIDC_ISSUER: ${GONGZHI_OIDC_ISSUER:-}
      GONGZHI_OIDC_CLIENT_ID: ${GONGZHI_OIDC_CLIENT_ID:-}
      GONGZHI_OIDC_CLIENT_SECRET: ""
      GONGZHI_OIDC_CLIENT_SECRET_FILE: /run/secrets/gongzhi_oidc_client_secret
      GONGZHI_OIDC_SCOPES: ${GONGZHI_OIDC_SCOPES:-}
      GONGZHI_OIDC_LOGIN_CLAIM: ${GONGZHI_OIDC_LOGIN_CLAIM:-}
      GONGZHI_OIDC_CREATE: ${GONGZHI_OIDC_CREATE:-}
    secrets: [gongzhi_oidc_client_secret]

secrets:
  gongzhi_oidc_client_secret:
    environment: GONGZHI_OIDC_CLIENT_SECRET
