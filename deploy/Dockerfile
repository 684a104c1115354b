# The two programs of a cluster, with the console. The context is the repository's root:
#   docker build -f deploy/Dockerfile --build-arg VERSION=1.0 -t gongzhi .

FROM node:20.20.2-bookworm-slim AS console
WORKDIR /src/web
COPY web/package.json web/package-lock.json ./
RUN npm ci --no-audit --no-fund
COPY web/ ./
COPY docs/handbook/ ../docs/handbook/
RUN npm run build

FROM golang:1.26.10-bookworm AS build
WORKDIR /src
ENV CGO_ENABLED=0 GOFLAGS=-buildvcs=false
COPY go.mod go.sum ./
COPY internal/embedded/unused internal/embedded/unused
RUN go mod download
COPY . .
COPY --from=console /src/web/dist ./web/dist
ARG VERSION
RUN mkdir /out && go build -trimpath -ldflags="-s -w -X gongzhi/app/installation/config.version=$VERSION" -o /out/ ./cmd/gongzhi-server ./cmd/gongzhi-worker

# For backup and restore: pg_dump has to be of the database's own version.
FROM postgres:16.10-bookworm AS backup
RUN useradd --system --uid 10001 --home-dir /var/lib/gongzhi --create-home gongzhi
COPY --from=build /out/gongzhi-server /usr/local/bin/
# For an object store with https.
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
COPY rules/identity/strokes/NOTICE /usr/share/doc/gongzhi/
USER 10001
ENTRYPOINT ["gongzhi-server"]

FROM debian:bookworm-slim
RUN apt-get update \
 && apt-get install --yes --no-install-recommends ca-certificates \
 && rm -rf /var/lib/apt/lists/* \
 && useradd --system --uid 10001 --home-dir /var/lib/gongzhi --create-home gongzhi \
 && install --directory --owner=gongzhi --group=gongzhi --mode=700 /var/lib/gongzhi-checkpoints \
 && install --directory --owner=gongzhi --group=gongzhi --mode=770 /var/lib/gongzhi-sms
COPY --from=build /out/ /usr/local/bin/
COPY rules/identity/strokes/NOTICE /usr/share/doc/gongzhi/
USER 10001
# Attachments, when GONGZHI_BLOB_URL names a folder and not an object store.
VOLUME /var/lib/gongzhi
# Signed states of votes, when GONGZHI_CHECKPOINT_DIR names it: never put back from a backup.
VOLUME /var/lib/gongzhi-checkpoints
EXPOSE 8080
CMD ["gongzhi-server"]
