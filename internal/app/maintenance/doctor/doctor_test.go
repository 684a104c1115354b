package doctor

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestRunGoesOnAfterAFailureAndAHang(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		never := make(chan Finding)
		defer close(never)
		good := Check{Name: "丙", Run: func(context.Context) Finding { return Findingf(Warning, "慢") }}
		var out strings.Builder

		err := Run(t.Context(), &out, time.Minute, []string{"", "p@ss word"}, []Check{
			{Name: "甲", Settings: "SETTING", Run: func(context.Context) Finding { return <-never }},
			{
				Name: "乙",
				Run: func(context.Context) Finding {
					return Explain(errors.New("p@ss word, p%40ss+word\n\x1b[2J https://u:other@h/x?key=token"), "S")
				},
			},
			good,
		})
		require.EqualError(t, err, "2 项没有通过：甲、乙")
		require.Regexp(t, `(?s)^\[失败\] 甲：超时.*SETTING.*\[失败\] 乙.*\[注意\] 丙`, out.String())
		require.Contains(t, out.String(), "***, *** [2J https://***@h/x?***\n")
		require.NoError(t, Run(t.Context(), &out, time.Minute, nil, []Check{good}))
	})
}

func FuzzAddress(f *testing.F) {
	for _, seed := range []string{"", "a", "/", "#", "?", "@", "%", " ", "1/", "1?", "1#", "@h/", "@h?", "@/"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, part string) { // of a password that nobody has escaped
		public, _, _ := SplitURLSecrets("postgres://u:" + part + "SECRET@db/name?sslmode=require")
		require.NotContains(t, public, "SECRET")
	})
}

func TestAddress(t *testing.T) {
	public, secrets, ok := SplitURLSecrets("postgres://u:a%2Fb@db:5432/name?password=c@d")
	require.True(t, ok)
	require.Equal(t, "postgres://db:5432/name", public)
	require.Subset(t, secrets, []string{"a/b", "c@d"})
}

func TestPathsAreLeftAsTheyAre(t *testing.T) {
	dir := t.TempDir()
	missing, file := filepath.Join(dir, "a", "b"), filepath.Join(dir, "file")
	require.NoError(t,
		errors.Join(CheckWritableFolder(dir, false), CheckWritableFolder(missing, true), CheckWritableFile(file)))
	left, err := os.ReadDir(dir)
	require.NoError(t, err)
	require.Empty(t, left)
	require.NoError(t, os.WriteFile(file, nil, 0o600))
	require.Equal(t, "不存在", Explain(CheckWritableFolder(missing, false), "").Text)
	require.Equal(t, "不存在", Explain(CheckWritableFile(missing), "").Text)
	require.Equal(t, "不是目录", Explain(CheckWritableFolder(file, true), "").Text)
	require.Equal(t, "是目录，不是文件", Explain(CheckWritableFile(dir), "").Text)
}
