//go:build drill

package deploy_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestDrillDockerfile runs the Dockerfile without a container. Each stage is an empty folder that gets exactly the
// files of its COPY lines, and this machine's Node and Go stand in for the base images. The two last stages only get
// their files: their commands create an account and its folders, which would change this machine.
func TestDrillDockerfile(t *testing.T) {
	const version = "1.2-drill"
	checkout := buildContext(t)
	roots := map[string]string{}
	exports := ""
	for _, in := range instructions(t) {
		switch in.verb {
		case "FROM":
			roots[in.stage] = t.TempDir()
			exports = ""
		case "ARG":
			if in.rest == "VERSION" {
				exports += "export VERSION=" + version + "\n"
			}
		case "ENV":
			exports += "export " + in.rest + "\n"
		case "COPY":
			stage, sources, _ := in.copyArguments()
			if strings.HasPrefix(sources[0], "/etc/") { // This file belongs to a base image.
				continue
			}
			from := checkout
			if stage != "" {
				from = filesBelow(t, roots[stage], func(string) bool { return false })
			}
			writeFiles(t, roots[in.stage], in.copied(t, from))
		case "RUN":
			if in.stage != "console" && in.stage != "build" {
				continue
			}
			t.Log(in.stage, "runs", in.rest)
			run := exec.CommandContext(t.Context(), "sh", "-ec", exports+in.rest)
			run.Dir = filepath.Join(roots[in.stage], in.dir)
			out, err := run.CombinedOutput()
			require.NoError(t, err, "%s", out)
		}
	}

	require.FileExists(t, filepath.Join(roots["build"], "src/web/dist/index.html"))
	for _, program := range [][2]string{
		{"final", "gongzhi-server"},
		{"final", "gongzhi-worker"},
		{"backup", "gongzhi-server"},
	} {
		out, err := exec.CommandContext(t.Context(),
			filepath.Join(roots[program[0]], "usr/local/bin", program[1]), "version").CombinedOutput()
		require.NoError(t, err, "%s", out)
		require.Contains(t, string(out), version)
	}
}

// writeFiles copies files below root, with their permissions.
func writeFiles(t *testing.T, root string, copied files) {
	t.Helper()
	for name, file := range copied {
		content, err := os.ReadFile(file)
		require.NoError(t, err)
		info, err := os.Stat(file)
		require.NoError(t, err)
		target := filepath.Join(root, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(target), 0o700))
		require.NoError(t, os.WriteFile(target, content, info.Mode().Perm()))
	}
}
