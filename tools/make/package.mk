##@ Package

# The tag of the commit, else its time and hash, which sort before every tag.
VERSION ?= $(patsubst v%,%,$(shell git describe --tags --exact-match --match 'v[0-9]*' 2>/dev/null || TZ=UTC git log -1 --date=format-local:%Y%m%d%H%M%S --format=0~%cd.%h))
PREFIX ?= /usr/local
# The folder that gets the folders release and package.
OUT := bin

# The programs of make build, linked again with their version, for the processor that GOARCH names. Each gets a bill of materials.
.PHONY: release
release: need-go web
	@[ -n '$(VERSION)' ] || { echo 'git names no version here: add VERSION=1.0' >&2; exit 1; }
	@$(OLDER_GO)
	$(GO_BUILD) -ldflags='-s -w -X gongzhi/internal/app/installation/config.version=$(VERSION)' -o $(OUT)/release/ $(PROGRAMS)
	set -e; for name in gongzhi gongzhi-server gongzhi-worker; do \
		GOARCH= GOOS= go run github.com/CycloneDX/cyclonedx-gomod/cmd/cyclonedx-gomod@v1.10.0 bin -json -std -version '$(VERSION)' -output $(OUT)/release/$$name.cdx.json $(OUT)/release/$$name; \
	done
	(cd web && npm sbom --sbom-format=cyclonedx --omit=dev --package-lock-only) >$(OUT)/release/console.cdx.json

.PHONY: install
install: release ## install programs, systemd units and handbook below PREFIX (/usr/local)
	deploy/package/install $(OUT)/release '$(PREFIX)' '$(DESTDIR)'

.PHONY: package
package: release ## build a .tar.gz, a .deb and an .rpm into ./bin/package; GOARCH=arm64 builds them for ARM
	rm -rf $(OUT)/package
	deploy/package/build $(OUT)/release '$(VERSION)' "$$(go env GOARCH)" $(OUT)/package
	deploy/package/build-rpm $(OUT)/release '$(VERSION)' "$$(go env GOARCH)" $(OUT)/package
	cd $(OUT)/package && sha256sum gongzhi* | tee SHA256SUMS

# The programs run here, so they are built for this machine whatever GOARCH says.
.PHONY: try-package
try-package: override export GOARCH :=
try-package: need-postgres package $(PGSTART) ## unpack the .tar.gz and the .deb into empty folders, and run one machine and a cluster from each
	set -e; to=$$(mktemp -d); trap 'rm -rf "$$to"' EXIT; \
	tar -C "$$to" -xzf $(OUT)/package/*.tar.gz; dpkg-deb -x $(OUT)/package/*.deb "$$to/deb"; \
	for programs in bin deb/usr/bin; do \
		$(PGSTART) -- $(GO_TEST) ./test/system/recovery ./test/system/clusters \
			-run '^Test(Backup|ClusterSurvives|VersionsAndMistypedCommands)$$' -args -programs="$$to/$$programs"; \
	done
