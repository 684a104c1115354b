package system

import (
	"bytes"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/admission"
	"gongzhi/test/filetest"
)

// TestPayloadKey: with a key, whoever gets the engine's file cannot read a case in it; the case itself works as ever.
func TestPayloadKey(t *testing.T) {
	t.Parallel()
	const title = "密级较高的摸底登记"
	for name, c := range map[string]struct {
		env      []string
		readable bool
	}{
		"with a key":    {[]string{"GONGZHI_PAYLOAD_KEY=" + strings.Repeat("0f", 32)}, false},
		"without a key": {nil, true}, // the control: the search would find it
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			p, w := startDemo(t, c.env, dir)
			number := w.file(t, "tjj.sun", admission.Kind, application(title))
			w.answer(t, "office.qian", number, "formal-review", procedure.Accept, "")
			w.answer(t, "jd01.jin", number, "street-hearing", procedure.Agree, "")
			p.stopCleanly(t)
			require.Equal(t, c.readable, contains(t, dir, title), "the engine's files contain the title")

			again := up(t, c.env, dir, "--demo")
			w = w.moved(again.url)
			w.answer(t, "jd02.wei", number, "street-hearing", procedure.Agree, "")
			require.Equal(t, title, w.look(t, number).Case.Title)
			if len(c.env) == 0 {
				return
			}
			again.stopCleanly(t)
			// With another key, or none, the program does not start; with a new one before the old one everything goes on.
			for _, env := range [][]string{{"GONGZHI_PAYLOAD_KEY=" + strings.Repeat("a0", 32)}, nil} {
				wrong := launch(t, env, "gongzhi", "up", "--data", dir, "--listen", "127.0.0.1:0", "--demo")
				require.NotZero(t, wrong.ends(t))
				require.Contains(t, wrong.out.String(), "payload.key_")
			}
			right := up(t, []string{"GONGZHI_PAYLOAD_KEY=" + strings.Repeat("a0", 32) + "," + strings.Repeat("0f", 32)}, dir, "--demo")
			w = w.moved(right.url)
			w.answer(t, "sq0101.tao", number, "community-hearing", procedure.Agree, "")
		})
	}
}

// contains searches every file of the engine, its backups and logs included.
func contains(t *testing.T, dir, text string) bool {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "temporal*"))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		content := filetest.Read(t, file)
		if bytes.Contains(content, []byte(text)) {
			return true
		}
	}
	return false
}
