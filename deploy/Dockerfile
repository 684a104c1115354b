# The two programs of a cluster, with the console. The context is the repository's root:
#   docker build -f deploy/Dockerfile --build-arg VERSION=1.0 -t gongzhi .
#
# The build downloads only images, npm packages and Go modules. IMAGE_MIRROR, NPM_CONFIG_REGISTRY and GOPROXY name mirrors of them.

ARG IMAGE_MIRROR

FROM ${IMAGE_MIRROR:+${IMAGE_MIRROR}/library/}node:26.15.1-bookworm-slim AS console
WORKDIR /src/web
COPY web/package.json web/package-lock.json ./
ARG NPM_CONFIG_REGISTRY
RUN npm ci --no-audit --no-fund
COPY web/ ./
COPY docs/handbook/ ../docs/handbook/
RUN npm run build

FROM ${IMAGE_MIRROR:+${IMAGE_MIRROR}/library/}golang:1.27.5-bookworm AS build
WORKDIR /src
# The Makefile explains the flags.
ENV CGO_ENABLED=0 GOFLAGS="-buildvcs=false -tags=nomsgpack -trimpath -gcflags=all=-dwarf=false"
COPY go.mod go.sum ./
COPY internal/embedded/unused internal/embedded/unused
ARG GOPROXY
RUN go mod download
COPY . .
COPY --from=console /src/web/dist ./web/dist
ARG VERSION
RUN go build -ldflags="-s -w -X gongzhi/internal/app/installation/config.version=$VERSION" -o bin/ ./cmd/gongzhi-server ./cmd/gongzhi-worker

# For backup and restore: pg_dump has to be of the database's own version.
FROM ${IMAGE_MIRROR:+${IMAGE_MIRROR}/library/}postgres:16.10-bookworm AS backup
RUN useradd --system --uid 10001 --home-dir /var/lib/gongzhi --create-home gongzhi
COPY --from=build /src/bin/gongzhi-server /usr/local/bin/
# For an object store with https.
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
COPY rules/identity/strokes/NOTICE /usr/share/doc/gongzhi/
USER 10001
ENTRYPOINT ["gongzhi-server"]

FROM ${IMAGE_MIRROR:+${IMAGE_MIRROR}/library/}debian:bookworm-slim
RUN useradd --system --uid 10001 --home-dir /var/lib/gongzhi --create-home gongzhi \
 && install --directory --owner=gongzhi --group=gongzhi --mode=700 /var/lib/gongzhi-checkpoints \
 && install --directory --owner=gongzhi --group=gongzhi --mode=770 /var/lib/gongzhi-sms
COPY --from=build /src/bin/ /usr/local/bin/
# Copied, because installing them would need a mirror of Debian as well.
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
COPY rules/identity/strokes/NOTICE /usr/share/doc/gongzhi/
USER 10001
# Attachments, when GONGZHI_BLOB_URL names a folder and not an object store.
VOLUME /var/lib/gongzhi
# Signed states of votes, when GONGZHI_CHECKPOINT_DIR names it: never put back from a backup.
VOLUME /var/lib/gongzhi-checkpoints
EXPOSE 8080
CMD ["gongzhi-server"]
