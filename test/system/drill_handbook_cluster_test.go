//go:build drill

package system

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/system/systemtest"
)

// ownCluster is the part of TestDrillHandbook that installs the .tar.gz, whose programs lie outside cron's path.
// Server, worker, PostgreSQL and Temporal share one machine.
type ownCluster struct {
	*handbookReader
}

const stopCluster = "systemctl stop gongzhi-server gongzhi-worker"

func followCluster(t *testing.T, r *handbookReader) {
	c := ownCluster{r}
	url := c.site(t)
	c.install(t)
	w := systemtest.NewTown(url, drillPassword)
	kept := w.FileAtLength(t, "备份以前的")
	w.Answer(t, "office.qian", kept, "formal-review", procedure.Accept, "", w.Attach(t, "office.qian"))

	c.follow(t, "cluster.md#集群备份", "install -d")
	later := w.FileAtLength(t, "只在定时备份里的")
	c.backUpWithCron(t)
	w.FileAtLength(t, "备份以后的")
	c.restore(t)
	w = systemtest.NewTown(url, drillPassword)
	requireOpenCases(t, w, kept, later)

	c.upgrade(t)
	c.followInline(t, "cluster.md", stopCluster)
	c.followAsService(t, "cluster.md", "gongzhi-server recover --dry-run")
	c.followAsService(t, "cluster.md", "gongzhi-server recover")
	c.followInline(t, "cluster.md", "systemctl start gongzhi-worker gongzhi-server")
	c.awaitService(t)
	systemtest.GoOn(t, w)
}

func (c ownCluster) install(t *testing.T) {
	c.installWith(t, "tar -C")
	c.follow(t, "install.md#安装程序", "useradd")
	c.await(t, "pg_isready")
	c.run(t, `runuser -u postgres -- psql -c "CREATE USER gongzhi PASSWORD 'drill'"`)
	c.prepareStorage(t, "first", "/etc/gongzhi/env")

	c.copyIn(t, filepath.Join(systemtest.FolderWith(t, "engine"), "engine"), "/usr/local/bin")
	c.copyIn(t, systemtest.Installed(t, "temporal", "need-temporal"), "/usr/local/bin")
	c.startTemporal(t, "first")
	// unlike a new Temporal, the tests' engine comes with it
	c.await(t, "temporal operator namespace delete --yes --namespace gongzhi")
	c.follow(t, "cluster.md#集群安装", "namespace create")
	// Temporal takes some seconds to serve a new namespace
	c.await(t, "temporal workflow count --namespace gongzhi-sweeps")

	c.followAsService(t, "cluster.md", "gongzhi-server migrate")
	c.followAsService(t, "cluster.md", "gongzhi-server doctor")
	c.followAsService(t, "cluster.md", "gongzhi-worker doctor")
	c.followInline(t, "cluster.md", "systemctl enable --now gongzhi-server gongzhi-worker")
	c.await(t, c.inline(t, "cluster.md", "journalctl -u gongzhi-server")+" | grep /start")

	c.run(t, stopCluster)
	socket := c.expose(t, ".s.PGSQL.5432", "5432")
	systemtest.SeedDistrict(t, "postgres://gongzhi:drill@/first?host="+filepath.Dir(socket), drillPassword)
	c.start(t)
}

// followAsService runs a command that a sentence prints, under the account of the services.
func (c ownCluster) followAsService(t *testing.T, page, line string) {
	t.Helper()
	c.run(t, "runuser -u gongzhi -- "+c.inline(t, page, line))
}

func (c ownCluster) start(t *testing.T) {
	c.run(t, "systemctl start gongzhi-worker gongzhi-server")
	c.awaitService(t)
}

// databaseInContainer returns the URL of a database in the container's own PostgreSQL.
func databaseInContainer(name string) string {
	return "postgres://gongzhi:drill@127.0.0.1:5432/" + name
}

// prepareStorage creates empty databases and a folder for attachments, and writes a file of settings that names them.
func (c ownCluster) prepareStorage(t *testing.T, name, settings string) {
	for _, database := range []string{name, name + "_temporal"} {
		c.run(t, "runuser -u postgres -- createdb --owner=gongzhi --encoding=UTF8 --template=template0 "+database)
	}
	c.run(t, "install -d -o gongzhi -g gongzhi /srv/"+name)
	c.write(t, settings,
		"GONGZHI_DATABASE_URL="+databaseInContainer(name),
		"GONGZHI_TEMPORAL_DATABASE_URL="+databaseInContainer(name+"_temporal"),
		"GONGZHI_BLOB_URL=file:///srv/"+name,
		"GONGZHI_BALLOT_KEY="+strings.Repeat("0b", 32),
		"GONGZHI_PAYLOAD_KEY="+strings.Repeat("0c", 32),
		"GONGZHI_BACKUP_PASSPHRASE=一句够长的口令 of words")
	c.run(t, "chgrp gongzhi "+settings+"; chmod 640 "+settings)
}

// startTemporal starts Temporal on the storage of that name, with the settings that the package brings.
func (c ownCluster) startTemporal(t *testing.T, name string) {
	const settings = "DYNAMIC_CONFIG_FILE_PATH=/usr/local/share/doc/gongzhi/deploy/temporal/dynamicconfig.yaml"
	c.run(t, "systemd-run --unit=temporal-"+name+" --setenv="+settings+" engine "+
		databaseInContainer(name+"_temporal")+" 127.0.0.1:7233")
	c.await(t, "temporal operator cluster health")
}

// backUpWithCron lets cron run the printed job. Only its minute and hour are changed, so that it is due at once.
func (c ownCluster) backUpWithCron(t *testing.T) {
	const table = "/etc/cron.d/gongzhi"
	c.follow(t, "cluster.md#集群备份", table)
	c.run(t, `sed -i -E 's/^[0-9]+ [0-9]+ /* * /' `+table)
	c.await(t, "journalctl -t CRON | grep 'CMD.*gongzhi-server'")
	c.run(t, "rm "+table)
	const noJobRuns = `journalctl -t CRON | awk '/session opened/ { n++ } /session closed/ { n-- } END { exit n }'`
	c.await(t, noJobRuns)
	c.run(t, "journalctl --sync")
	require.Contains(t, c.followInline(t, "cluster.md", "journalctl -t gongzhi-backup"), "2 件在办的办件")
}

// restore restores the newest backup into empty storage, and moves the cluster there.
func (c ownCluster) restore(t *testing.T) {
	c.prepareStorage(t, "second", "/etc/gongzhi/drill.env")
	c.write(t, "/backup/gongzhi-2020-01-01-023000.zip", "an older backup that was copied here last")
	c.follow(t, "cluster.md#集群恢复", "gongzhi-server restore")
	c.run(t, stopCluster)
	c.run(t, "systemctl stop temporal-first; mv /etc/gongzhi/drill.env /etc/gongzhi/env")
	c.startTemporal(t, "second")
	c.start(t)
}

// upgrade follows the checklist for an upgrade with a stop, which asks for a backup before and another one after it.
func (c ownCluster) upgrade(t *testing.T) {
	c.run(t, stopCluster)
	c.follow(t, "cluster.md#集群备份", "install -d")
	c.installWith(t, "tar -C")
	c.followAsService(t, "upgrade.md", "gongzhi-server migrate")
	c.start(t)
	c.followAsService(t, "upgrade.md", "gongzhi-server doctor")
	c.follow(t, "cluster.md#集群备份", "install -d")
	c.followAsService(t, "upgrade.md", "gongzhi-server rebuild")
	c.followAsService(t, "upgrade.md", "gongzhi-worker version")
}
