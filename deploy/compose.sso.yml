# Sign-in with the city's identity (docs/handbook/sso.md). The settings stand in .env:
#   docker compose -f docker-compose.yml -f deploy/compose.sso.yml up -d server
services:
  server:
    environment:
      GONGZHI_OIDC_ISSUER: ${GONGZHI_OIDC_ISSUER:-}
      GONGZHI_OIDC_CLIENT_ID: ${GONGZHI_OIDC_CLIENT_ID:-}
      GONGZHI_OIDC_CLIENT_SECRET_FILE: /run/secrets/gongzhi_oidc_client_secret
      GONGZHI_OIDC_SCOPES: ${GONGZHI_OIDC_SCOPES:-}
      GONGZHI_OIDC_LOGIN_CLAIM: ${GONGZHI_OIDC_LOGIN_CLAIM:-}
      GONGZHI_OIDC_CREATE: ${GONGZHI_OIDC_CREATE:-}
    secrets: [gongzhi_oidc_client_secret]

secrets:
  gongzhi_oidc_client_secret:
    environment: GONGZHI_OIDC_CLIENT_SECRET
