##@ Package

# The tag of the commit, else its time and hash, which sort before every tag.
VERSION ?= $(patsubst v%,%,$(shell git describe --tags --exact-match --match 'v[0-9]*' 2>/dev/null || TZ=UTC git log -1 --date=format-local:%Y%m%d%H%M%S --format=0~%cd.%h))
PREFIX ?= /usr/local

# The programs of make build, linked again with their version. Each gets a bill of materials.
.PHONY: release
release: need-go web
	@[ -n '$(VERSION)' ] || { echo 'git names no version here: add VERSION=1.0' >&2; exit 1; }
	@$(OLDER_GO)
	$(GO_BUILD) -ldflags='-s -w -X gongzhi/app/installation/config.version=$(VERSION)' -o bin/release/ $(PROGRAMS)
	set -e; for name in gongzhi gongzhi-server gongzhi-worker; do \
		GOARCH= GOOS= go run github.com/CycloneDX/cyclonedx-gomod/cmd/cyclonedx-gomod@v1.10.0 bin -json -std -version '$(VERSION)' -output bin/release/$$name.cdx.json bin/release/$$name; \
	done
	cd web && npm sbom --sbom-format=cyclonedx --omit=dev --package-lock-only >../bin/release/console.cdx.json

.PHONY: install
install: release ## install programs, systemd units and handbook below PREFIX (/usr/local)
	deploy/package/install bin/release '$(PREFIX)' '$(DESTDIR)'

.PHONY: package
package: release ## build a .tar.gz and a .deb into ./bin/package
	rm -rf bin/package
	deploy/package/build bin/release '$(VERSION)' "$$(go env GOARCH)" bin/package

.PHONY: try-package
try-package: need-postgres package $(PGSTART) ## unpack both packages into empty folders, and run one machine and a cluster from each
	set -e; to=$$(mktemp -d); trap 'rm -rf "$$to"' EXIT; \
	tar -C "$$to" -xzf bin/package/*.tar.gz; dpkg-deb -x bin/package/*.deb "$$to/deb"; \
	for programs in bin deb/usr/bin; do \
		$(PGSTART) -- $(GO_TEST) ./test/system/recovery ./test/system/clusters \
			-run '^Test(Backup|ClusterSurvives|VersionsAndMistypedCommands)$$' -args -programs="$$to/$$programs"; \
	done
