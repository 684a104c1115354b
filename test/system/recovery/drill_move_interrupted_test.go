//go:build drill

package recovery

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/app/demo"
	"gongzhi/internal/procedure"
	"gongzhi/test/system/systemtest"
)

// TestDrillMoveInterrupted kills the move in each of its steps, and then goes back to the folder.
func TestDrillMoveInterrupted(t *testing.T) {
	t.Parallel()
	data, k := releasedFolder(t, "b10c125")
	c := emptyCluster(t, data)
	for _, step := range []string{"核验数据目录", "个文件\n", "复制数据库", "  events ", "核验集群里的数据", "在 Temporal 里"} {
		p := systemtest.Launch(t, c.Env, "gongzhi", "move", "--data", data, "--demo")
		// A move rehearses every running case before it copies, which is slow on a busy machine. One that has
		// ended fails at once.
		systemtest.Eventually(t, "the move reaches "+step, 5*systemtest.SweepLimit, func() bool {
			select {
			case <-p.Exited:
				t.Fatalf("the move has ended before it could be killed at %q: %s", step, p.Out)
			default:
			}
			return strings.Contains(p.Out.String(), step) ||
				(strings.Contains(p.Out.String(), "上一次") && !strings.Contains(step, "Temporal"))
		})
		p.Kill()
	}
	require.Contains(t, mustFail(t, "up", "--data", data, "--demo", "--listen", "127.0.0.1:0"), "move.marked")
	move(t, c, data, true, "", "--demo")
	move(t, c, data, true, "没有要做的", "--demo")
	require.Equal(t, "1", count(t, c.Open(t), "deeds WHERE what = '从单机搬到集群'"))
	hasNoScratch(t, data)
	demonstrate(t, c).Answer(t, "lxh.zhao", k.Cases["decision"], "decision", procedure.Agree, "")

	require.NoError(t, os.Remove(filepath.Join(data, "moved.json")))
	systemtest.NewTown(systemtest.Up(t, nil, data, "--demo").URL, demo.Password).
		Answer(t, "lxh.zhao", k.Cases["decision"], "decision", procedure.Agree, "")
}
