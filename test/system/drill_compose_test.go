//go:build drill

package system

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/demo"
	"gongzhi/internal/procedure"
	"gongzhi/test/system/systemtest"
)

// composeLimit is how long a service may take to start. Temporal opens 512 shards, and the machine may be busy.
const composeLimit = 10 * time.Minute

// notRunWithoutDocker lists the printed lines on Compose that the drill does not run.
var notRunWithoutDocker = []exemption{
	{section: "cluster.md#Compose 离线安装", prefix: "", reason: "it builds, saves and loads images"},
	{
		section: "upgrade.md#Compose 不停机升级",
		prefix:  "docker compose ",
		reason:  "it needs two images, and Compose's own scaling and replacement of containers",
	},
	{
		section: "cluster.md#Compose 维护命令",
		prefix:  "docker compose up -d --no-deps --force-recreate ",
		reason:  "it relies on Compose to replace containers",
	},
	{
		section: "cluster.md#Compose 维护命令",
		prefix:  "docker compose run --rm server gongzhi-server key retire ",
		reason:  "it needs those replaced containers",
	},
	{
		section: "cluster.md#Compose 维护命令",
		prefix:  "docker compose -f ",
		reason:  "it needs the images of Prometheus and of Temporal's UI",
	},
	{section: "cluster.md#Compose 清空流程引擎", prefix: "", reason: "it needs a shell in the container of PostgreSQL"},
	{section: "upgrade.md#Compose", prefix: "docker compose --profile backup build", reason: "it builds images"},
}

// TestDrillCompose follows the handbook's sections on Compose without a Docker engine. Each service is a process with
// the command, environment, secrets and health check that `docker compose config` gives, and no word of these is
// changed. The drill substitutes:
//
//   - Docker's commands: composeHost.compose lists those of the handbook, and starts or stops processes in
//     a fixed order.
//   - Hosts: each process has an address in a network that leads nowhere else, and finds the services in its
//     /etc/hosts. A proxy serves the published port.
//   - Paths: each process has a folder as its root, in which volumes and secrets are at their targets.
//   - Images: this machine's /usr, with the programs of tools/scripts/need-images and the images' users. Temporal is
//     built with the libraries of our go.mod, and testdata/compose/start-postgres replaces the entry script of
//     PostgreSQL's image.
//
// Builds, restart policies, log limits and the separation of the networks are not run.
func TestDrillCompose(t *testing.T) {
	if !enterOwnNamespaces(t) {
		return
	}
	host := newComposeHost(t)
	address := host.follow(t, "cluster.md#Compose 部署", "new-secrets")
	w := foundDistrict(t, strings.TrimSpace(address))
	approved := w.FileAtLength(t, "办到批准的")
	w.Approve(t, approved, "sq0101.tao", "sq0102.jiang", "sq0103.qi", "sq0201.xie", "sq0202.zou")
	running := w.FileAtLength(t, "恢复以后接着办的")

	host.typeLine(t, "docker compose --profile temporal-ui down")
	host.typeLine(t, "docker compose up -d")
	host.follow(t, "cluster.md#Compose 备份", "install -d")
	attachment := w.Attach(t, "office.qian")
	w.Answer(t, "office.qian", running, "formal-review", procedure.Accept, "", attachment)

	host.follow(t, "cluster.md#Compose 备份", "/etc/cron.d")
	host.runCronJob(t) // Only this backup has the attachment.
	host.typeLine(t, "echo an older backup that was copied here last >/backup/gongzhi-2020-01-01-023000.zip")
	host.follow(t, "cluster.md#Compose 备份", "backup restore")
	lost := w.FileAtLength(t, "备份以后的")
	host.follow(t, "cluster.md#Compose 恢复", "backup restore")
	host.upgrade(t)

	office := w.As(t, "office.qian")
	office.Expect(t, http.StatusNotFound, request{Method: "GET", Path: "/cases/" + lost})
	require.Equal(t, systemtest.Voucher,
		office.Expect(t, http.StatusOK, request{Method: "GET", Path: "/attachments/" + attachment}).Body)
	require.True(t, slices.ContainsFunc(w.List(t, "current").Items, func(item procedure.ListItem) bool {
		return item.Case == approved
	}))
	w.Answer(t, "jd01.jin", running, "street-hearing", procedure.Agree, "")
	w.RequireWhole(t, approved)
	w.RequireWhole(t, running)
	require.NotContains(t, []string{approved, running, lost}, w.FileAtLength(t, "恢复以后的"))

	host.follow(t, "cluster.md#Compose 设置", "doctor")
	host.follow(t, "cluster.md#Compose 维护命令", "recover")
	onCompose := slices.DeleteFunc(host.blocks, func(block printedBlock) bool {
		return !block.isOnCompose()
	})
	require.Empty(t, unaccounted(onCompose, notRunWithoutDocker))
}

// upgrade follows the checklist for an upgrade with a stop. The programs stay the same.
func (h *composeHost) upgrade(t *testing.T) {
	t.Helper()
	h.typeLine(t, h.inline(t, "upgrade.md", "docker compose stop server worker"))
	h.follow(t, "cluster.md#Compose 备份", "install -d")
	h.typeLine(t, "chmod -R go= deploy") // A new checkout under a strict umask has these permissions.
	said := h.typeLine(t, "! "+h.inline(t, "upgrade.md", "deploy/new-secrets"))
	require.Contains(t, said, h.inline(t, "upgrade.md", "has passwords or keys and is left as it is"))
	h.follow(t, "upgrade.md#Compose", "up -d")
	h.follow(t, "cluster.md#Compose 备份", "install -d")
}

// follow runs the first block of a section that contains a text, without its exempt lines. It returns what the
// last line printed.
func (h *composeHost) follow(t *testing.T, section, text string) (printed string) {
	t.Helper()
	for _, line := range h.block(t, section, text) {
		if slices.ContainsFunc(notRunWithoutDocker, func(e exemption) bool { return e.covers(line) }) {
			continue
		}
		printed = h.typeLine(t, line.text)
		line.wasRun = true
	}
	return printed
}

// foundDistrict creates a district at the address that the server printed, with those people of the demo whom
// an admission needs.
func foundDistrict(t *testing.T, address string) *systemtest.Town {
	t.Helper()
	const initial, password = "Seven-Lakes-2026", "Nine-Rivers-2026"
	base, secret, found := strings.Cut(address, "/start#")
	require.True(t, found, address)
	systemtest.Stranger(base).Post(t, "/founding", fields{
		"secret":   secret,
		"district": fields{"code": demo.District, "name": "星梧区"},
		"user":     fields{"id": "first", "name": "示例-首任", "password": password},
	}, nil)
	w := systemtest.NewTown(base, password)
	administrator := w.As(t, "first")
	addUnits := func(level procedure.Level, parent string, codes ...string) {
		for _, code := range codes {
			administrator.Post(t, "/units", fields{
				"code":   code,
				"name":   "示例单位" + code,
				"level":  level,
				"parent": parent,
			}, nil)
		}
	}
	addUnits(procedure.Department, demo.District, "XW-TJJ", "XW-SGB", "XW-ZZB", "XW-MZJ", "XW-CZJ", "XW-SFJ", "XW-JW",
		"XW-LXH", "XW-SJJ")
	addUnits(procedure.Street, demo.District, "XW-01", "XW-02")
	addUnits(procedure.Community, "XW-01", "0101", "0102", "0103")
	addUnits(procedure.Community, "XW-02", "0201", "0202")

	needed := strings.Fields(
		`tjj.sun office.qian office.xu zzb.he sgb.lv mzj.shi czj.zhang sfj.kong jw.cao lxh.zhao jd01.jin jd02.wei
		sq0101.tao sq0102.jiang sq0103.qi sq0201.xie sq0202.zou ops.bai audit.dou`,
	)
	for _, p := range demo.People() {
		if !slices.Contains(needed, p.Login) {
			continue
		}
		administrator.Post(t, "/users", fields{"id": p.Login, "name": p.Name, "password": initial}, nil)
		administrator.Post(t, "/posts", fields{
			"user": p.Login,
			"unit": p.Posts[0].Unit,
			"role": p.Posts[0].Role,
			"from": "2026-01-01",
		}, nil)
		holder, err := systemtest.SignIn(base, p.Login, initial)
		require.NoError(t, err)
		holder.Expect(t, http.StatusNoContent, request{
			Method: "PUT",
			Path:   "/session/password",
			Body:   fields{"old": initial, "new": password},
		})
	}
	return w
}
