package program

import (
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAnUnreadableSettingsFile(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "env")
	require.NoError(t, os.WriteFile(file, nil, 0))
	runtime.LockOSThread() // the thread ends with the test
	if os.Geteuid() == 0 { // root reads every file
		_, _, _ = syscall.RawSyscall(syscall.SYS_SETFSUID, 65534, 0, 0) // this thread only; it reports no error
		defer func() { _, _, _ = syscall.RawSyscall(syscall.SYS_SETFSUID, 0, 0, 0) }()
	}
	_, err := readSettings(dir, nil, nil, io.Discard)
	require.ErrorContains(t, err, "没有权限读设置文件 "+file)
	var warned strings.Builder
	_, err = readSettings(dir, nil, []string{"GONGZHI_LISTEN=127.0.0.1:1"}, &warned)
	require.NoError(t, err, "systemd has read it")
	require.Contains(t, warned.String(), file)
}
