//go:build drill

package system

import (
	"net/http"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/system/systemtest"
)

// oneMachine is the part of TestDrillHandbook that installs the .deb and runs the single program.
type oneMachine struct {
	*handbookReader
	url string
}

func followOneMachine(t *testing.T, r *handbookReader) {
	m := oneMachine{handbookReader: r, url: r.site(t)}
	m.install(t)
	kept := m.town(t).FileAtLength(t, "备份以前的")
	m.backUp(t)

	m.town(t).FileAtLength(t, "备份以后的")
	m.follow(t, "install.md#恢复", "gongzhi restore")
	requireOpenCases(t, m.town(t), kept)
	require.Contains(t, m.follow(t, "backup.md#编号接续", "last-numbers"), kept)

	later := m.town(t).FileAtLength(t, "升级以前的")
	m.bringNewerPackage(t)
	m.upgrade(t)
	m.town(t).FileAtLength(t, "升级以后的")
	m.goBack(t)
	requireOpenCases(t, m.town(t), kept, later)
	m.upgrade(t)
	m.checkAfterUpgrade(t)

	m.follow(t, "backup.md#仅备份记录", "--record-only")
	m.run(t, "systemctl stop gongzhi; rm /var/lib/gongzhi/data/temporal.db*")
	m.follow(t, "install.md#按记录重建", "gongzhi recover")
	requireOpenCases(t, m.town(t), kept, later)
	m.follow(t, "install.md#服务器时间错误", "gongzhi recover")
	w := m.town(t)
	requireOpenCases(t, w, kept, later)
	systemtest.GoOn(t, w)

	m.encryptBackups(t)
	m.followInline(t, "install.md", "systemctl status gongzhi")
	m.followInline(t, "install.md", "journalctl -u gongzhi -n 50")
	m.followInline(t, "install.md", "curl http://127.0.0.1:8080/readyz")
}

// town waits for the service. Its people sign in anew, since a restore may have lost their sessions.
func (m oneMachine) town(t *testing.T) *systemtest.Town {
	t.Helper()
	m.awaitService(t)
	return systemtest.NewTown(m.url, drillPassword)
}

func (m oneMachine) install(t *testing.T) {
	m.installWith(t, "apt install")
	m.follow(t, "install.md#设置", "gongzhi doctor")
	m.follow(t, "install.md#首次启动", "systemctl enable")
	m.await(t, m.inline(t, "install.md", "journalctl -u gongzhi | grep /start"))

	m.followInline(t, "install.md", "systemctl stop gongzhi")
	systemtest.SeedDistrict(t, "sqlite:"+filepath.Join(m.root, "var/lib/gongzhi/data/gongzhi.db"), drillPassword)
	m.followInline(t, "install.md", "chown -R gongzhi: /var/lib/gongzhi")
	m.followInline(t, "install.md", "systemctl restart gongzhi")
}

const defaultBackups = "/var/lib/gongzhi/data-backups"

// backUp confirms a recovery phrase, leaves the backups' folder as it is on most days, without a manual backup, and
// rehearses a restore. The rehearsal must take neither an older backup nor one that has failed its check.
func (m oneMachine) backUp(t *testing.T) {
	administrator := m.town(t).As(t, "admin.shui")
	var phrase fields
	administrator.Post(t, "/backup-phrase", nil, &phrase)
	administrator.Expect(t, http.StatusNoContent, request{Method: "PUT", Path: "/backup-phrase", Body: phrase})

	m.await(t, "journalctl -u gongzhi | grep 'backup written and checked'")
	m.follow(t, "install.md#备份", "gongzhi backup")
	m.run(t, "rm "+defaultBackups+"/gongzhi-[0-9]*.zip")
	m.write(t, defaultBackups+"/gongzhi-auto-20200101-023000.zip", "older")
	m.write(t, defaultBackups+"/gongzhi-auto-29990101-023000.unchecked.zip", "failed")
	require.Contains(t, m.follow(t, "install.md#备份", "gongzhi restore"), "1 件在办的办件")
}

// bringNewerPackage moves the installed package to /root/old, and puts a copy with a higher version in its place.
func (m oneMachine) bringNewerPackage(t *testing.T) {
	m.run(t, `mkdir old
		mv gongzhi_*.deb old
		dpkg-deb --raw-extract old/*.deb newer
		sed -i '/^Version:/s/$/+newer/' newer/DEBIAN/control
		dpkg-deb -Znone --build newer .`)
}

func (m oneMachine) upgrade(t *testing.T) {
	m.run(t, m.block(t, "install.md#备份", "GONGZHI_BACKUP_DIR")[0].text) // the page asks for /backup
	m.run(t, "rm -f /backup/before-*.zip")                              // the drill upgrades twice on one day
	m.follow(t, "upgrade.md#单机", "apt install")
	require.Contains(t, m.run(t, "dpkg-query --show gongzhi"), "+newer")
	m.awaitService(t)
}

var doubleQuoted = regexp.MustCompile(`".*"`)

// goBack returns to the old package. As the page says, the backup from before the upgrade goes between the
// quotes of the restore.
func (m oneMachine) goBack(t *testing.T) {
	m.followInline(t, "upgrade.md", "systemctl stop gongzhi")
	m.run(t, m.inline(t, "upgrade.md", "apt install --allow-downgrades")+" /root/old/*.deb")
	require.NotContains(t, m.run(t, "dpkg-query --show gongzhi"), "+newer")
	m.run(t, "mv /var/lib/gongzhi/data.old /var/lib/gongzhi/data.older")
	for _, line := range m.block(t, "install.md#恢复", "gongzhi restore") {
		m.run(t, doubleQuoted.ReplaceAllString(line.text, "/backup/before-*.zip"))
	}
}

func (m oneMachine) checkAfterUpgrade(t *testing.T) {
	prefix := m.inline(t, "upgrade.md", "runuser -u gongzhi --")
	suffix := m.inline(t, "upgrade.md", "--data /var/lib/gongzhi/data")
	for _, line := range []string{
		"gongzhi backup /backup/after-$(date +%F).zip",
		"gongzhi verify all",
		"gongzhi doctor",
		"gongzhi rebuild",
	} {
		m.run(t, prefix+" "+m.inline(t, "upgrade.md", line)+" "+suffix)
	}
}

// encryptBackups rehearses a restore from a daily backup under the operator's passphrase. Then it moves the backups to
// another folder, and opens the one there with the program age.
func (m oneMachine) encryptBackups(t *testing.T) {
	m.follow(t, "backup.md#备份加密", "GONGZHI_BACKUP_PASSPHRASE_FILE")
	m.run(t, "systemctl stop gongzhi; rm "+defaultBackups+"/gongzhi-auto-*; systemctl start gongzhi") // one is due
	m.await(t, "ls "+defaultBackups+"/gongzhi-auto-*[0-9].zip.age")
	require.Contains(t, m.follow(t, "install.md#备份", "gongzhi restore"), "2 件在办的办件")

	m.follow(t, "install.md#备份", "GONGZHI_BACKUP_DIR")
	m.await(t, "ls /backup/gongzhi-auto-*[0-9].zip.age")
	decrypt := m.inline(t, "backup.md", "age -d") + " -o plain.zip /backup/*.age"
	m.run(t, "script --return --command '"+decrypt+"' </etc/gongzhi/backup.passphrase") // age asks only on a terminal
	m.run(t, "grep --quiet manifest.json plain.zip")
}
