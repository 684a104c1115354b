//go:build drill

package system

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/filetest"
	"gongzhi/test/system/systemtest"
)

// composeImage is what stands in for an image. Users, entry points and signals are those of the images' Dockerfiles.
type composeImage struct {
	user        string
	mounts      []string // as testdata/compose/enter takes them
	environment []string
	entrypoint  []string
	stopSignal  os.Signal
}

// image returns the stand-in for an image, and prepares it at its first use.
func (h *composeHost) image(t *testing.T, reference string) composeImage {
	t.Helper()
	if image, ok := h.images[reference]; ok {
		return image
	}

	image := composeImage{stopSignal: syscall.SIGTERM}
	// Temporal's images are Alpine, whose shell is BusyBox.
	alpineShell := systemtest.Installed(t, "busybox", "need-images") + ":/bin/sh:ro"
	own := systemtest.FolderWith(t, "gongzhi-server", "gongzhi-worker")
	var programs []string
	switch name, _, _ := strings.Cut(reference, ":"); name {
	case "postgres":
		image.user = "999"
		image.environment = []string{"PGDATA=/var/lib/postgresql/data"}
		image.entrypoint = []string{"start-postgres"}
		image.stopSignal = syscall.SIGINT
		image.addPostgres(imageFolder(t, reference))
		programs = []string{"testdata/compose/start-postgres"}
	case "temporalio/admin-tools":
		image.user = "1000"
		image.mounts = []string{alpineShell}
		programs = []string{
			imageFolder(t, reference) + "/bin/temporal-sql-tool",
			systemtest.Installed(t, "temporal", "need-images"),
		}
	case "temporalio/server":
		image.user = "1000"
		image.mounts = []string{alpineShell, imageFolder(t, reference) + ":/etc/temporal:ro"}
		programs = []string{imageFolder(t, reference) + "/bin/temporal-server"}
	case "gongzhi":
		image.user = "10001"
		programs = []string{own + "/gongzhi-server", own + "/gongzhi-worker"}
	case "gongzhi-backup":
		image.user = "10001"
		base := regexp.MustCompile(`postgres:\S+`).Find(filetest.Read(t, "../../deploy/Dockerfile"))
		image.addPostgres(imageFolder(t, string(base)))
		programs = []string{own + "/gongzhi-server"}
	default:
		t.Fatalf("the drill has no programs for the image %s", reference)
	}

	bin := filepath.Join(t.TempDir(), "bin")
	h.script(t, `install -D -t "$@"`, append([]string{bin}, programs...)...)
	image.mounts = append(image.mounts, bin+":/usr/local/bin:ro")
	h.images[reference] = image
	return image
}

// addPostgres shows PostgreSQL at the path at which it was installed, because it looks for its time zones there.
func (i *composeImage) addPostgres(folder string) {
	i.mounts = append(i.mounts, folder+":"+folder+":ro")
	i.environment = append(i.environment, "PATH="+folder+"/bin:/usr/local/bin:/usr/bin:/bin")
}

// imageFolder returns where tools/scripts/need-images has put the programs of an image's version.
func imageFolder(t *testing.T, reference string) string {
	t.Helper()
	name, tag, _ := strings.Cut(filepath.Base(reference), ":")
	version, _, _ := strings.Cut(tag, "-")
	folder, err := filepath.Abs("../../bin/tools/images/" + name + "-" + version)
	require.NoError(t, err)
	require.DirExists(t, folder, "run make need-images")
	return folder
}
