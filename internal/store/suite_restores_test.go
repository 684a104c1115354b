package store_test

import (
	"bytes"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/platform/seal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store"
	"gongzhi/internal/store/restorestore"
	"gongzhi/internal/store/stores"
	"gongzhi/internal/store/storetest"
	"gongzhi/test/pgtest"
)

// fileWithPrefix stores a filing in a year, and returns its number.
func fileWithPrefix(t *testing.T, s *stores.Store, id, prefix string, year int) string {
	t.Helper()
	in := storetest.Filing(id)
	in.Prefix = prefix
	in.Command.At = time.Date(year, time.June, 1, 0, 0, 0, 0, time.UTC)
	c, _, err := s.StartCase(t.Context(), in)
	require.NoError(t, err)
	return c.Case
}

func testRestoreSkipsNumbers(t *testing.T, b storetest.Bundle) {
	ctx := t.Context()
	require.Equal(t, "XW-ZR-2026-001", fileWithPrefix(t, b.Store, "kept", "ZR", 2026))
	hour := storetest.Now.Truncate(time.Hour)
	restore, err := b.RecordRestore(ctx, hour.Add(30*time.Second), hour.Add(100*time.Second))
	require.NoError(t, err)
	require.EqualValues(t, 2000, restore.Skipped)
	require.Equal(t, "XW-ZR-2026-2002", fileWithPrefix(t, b.Store, "known counter", "ZR", 2026))
	require.Equal(t, "XW-BJ-2026-2001", fileWithPrefix(t, b.Store, "new counter", "BJ", 2026))
	require.Equal(t, "XW-ZR-2027-001", fileWithPrefix(t, b.Store, "next year", "ZR", 2027))
	version, _, err := b.AllocateListVersion(ctx, "XW", 2026, "key")
	require.NoError(t, err)
	require.Equal(t, "2026.2001", version)

	again, err := b.RecordRestore(ctx, hour, hour.Add(-time.Hour))
	require.NoError(t, err)
	require.EqualValues(t, 1000, again.Skipped, "on a machine whose clock is behind")
	require.Greater(t, again.Position, restore.Position)
	require.Equal(t, "XW-CG-2026-3001", fileWithPrefix(t, b.Store, "after both", "CG", 2026))
}

func testStatedNumbers(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	ctx := storetest.Administers(t, storetest.Now)
	prefixes := []string{"BJ", "CG", "GY", "ZR"}
	state := func(numbers ...string) error {
		_, err := b.StateLastNumbers(ctx, prefixes, numbers)
		return err
	}
	fileWithPrefix(t, b.Store, "kept", "ZR", 2026)
	require.NoError(t, b.SetCounter(ctx, "XW", "GY", 2026, 13))
	require.ErrorContains(t, state("XW-ZR-2026-005"), "未曾从备份恢复")
	_, err := b.RecordRestore(ctx, storetest.Now, storetest.Now)
	require.NoError(t, err)

	for _, wrong := range []string{
		"XW-ZR-2026-000", "XW-GY-2026-012", "XW-BJ-2026-009", "XW-XX-2026-005", "WX-ZR-2026-005", "XW-ZR-2027-005",
		"61",
	} {
		storetest.Refused(t, state("XW-BJ-2026-002", wrong), store.CodeCounter)
	}
	all, err := b.NumberingsAfterRestore(ctx, prefixes)
	require.NoError(t, err)
	require.Contains(t, all, restorestore.Numbering{
		Prefix: "BJ",
		Known:  "XW-BJ-2026-000",
		Next:   "XW-BJ-2026-1001",
	}, "a refusal changes nothing")

	for range 2 {
		require.NoError(t, state("XW-ZR-2026-5000", "XW-BJ-2026-000"))
	}
	require.Equal(t,
		[]string{"恢复以后声明最后发出的编号  下一个编号:XW-ZR-2026-1002→XW-ZR-2026-5001 下一个编号:XW-BJ-2026-1001→XW-BJ-2026-001"},
		storetest.AuditLines(t, b, record.AuditFilter{Kind: record.AuditOperation}),
	)
	require.NoError(t, state("XW-ZR-2026-005", "XW-GY-2026-013"), "a slip can be put right")
	require.ErrorContains(t, state("XW-GY-2026-012"), "已编至 XW-GY-2026-013")

	require.Equal(t, "XW-ZR-2026-006", fileWithPrefix(t, b.Store, "stated", "ZR", 2026))
	require.Equal(t, "XW-BJ-2026-001", fileWithPrefix(t, b.Store, "stated as unused", "BJ", 2026))
	require.Equal(t, "XW-CG-2026-1001", fileWithPrefix(t, b.Store, "not stated", "CG", 2026))
	require.ErrorContains(t, state("XW-ZR-2026-005"), "已编至 XW-ZR-2026-006")
	require.ErrorContains(t, state("XW-CG-2026-999"), "已编至 XW-CG-2026-1001")

	_, err = b.RecordRestore(ctx, storetest.Now, storetest.Now)
	require.NoError(t, err)
	require.ErrorContains(t, state("XW-GY-2026-012"), "已编至 XW-GY-2026-013",
		"a stated number outlasts the next restore")
	require.NoError(t, state("XW-GY-2026-013"))
	require.Equal(t, "XW-ZR-2026-1007", fileWithPrefix(t, b.Store, "after another restore", "ZR", 2026))
}

func testCaseKeys(t *testing.T, b storetest.Bundle) {
	keyOf := func(number, scope string) seal.Key {
		key, err := b.CaseKey(t.Context(), number, scope)
		require.NoError(t, err)
		return key
	}

	former := fileWithPrefix(t, b.Store, "former", "BJ", 2026)
	storetest.Exec(t, b, "UPDATE filings SET uid = ''")
	require.Equal(t, seal.Key(storetest.SealKey), keyOf(former, "roll"), "a case of an earlier release keeps its codes")
	first, second := fileWithPrefix(t, b.Store, "first", "BJ", 2026), fileWithPrefix(t, b.Store, "second", "BJ", 2026)

	distinct := map[seal.Key]bool{
		storetest.SealKey:    true,
		keyOf(first, ""):     true,
		keyOf(first, "roll"): true,
		keyOf(second, ""):    true,
	}
	require.Len(t, distinct, 4)
}

// TestMessageIDsAreNotRepeatedAfterARestore sends the message of one event in databases that have all reached it.
func TestMessageIDsAreNotRepeatedAfterARestore(t *testing.T) {
	t.Parallel()
	restore := func(b storetest.Bundle) {
		_, err := b.RecordRestore(t.Context(), storetest.Now, storetest.Now)
		require.NoError(t, err)
	}

	file := func(b storetest.Bundle) { fileWithPrefix(t, b.Store, "start", "ZR", 2026) }
	seen := map[string]bool{}
	for _, prepare := range []func(storetest.Bundle){func(storetest.Bundle) {}, restore, file, file} {
		url := storetest.SQLite(t)
		b := storetest.Bundle{Store: storetest.OpenURL(t, url), URL: url}
		prepare(b)
		storetest.SaveUsers(t, b, "li")

		message := notify.Message{
			Source: "XW-ZR-2026-001.2",
			Case:   "XW-ZR-2026-001",
			Kind:   notify.Incident,
			At:     storetest.Now,
			To:     procedure.Holder{User: "li"},
		}
		require.NoError(t, b.QueueMessages(t.Context(), []notify.Message{message}))
		_, err := b.FanOut(t.Context(), notify.Tick{Case: storetest.Now, Engine: storetest.Now})
		require.NoError(t, err)

		ids := storetest.QueryRows(t, b.Raw(t), "SELECT id FROM deliveries")
		require.NotEmpty(t, ids)
		require.NotContains(t, seen, ids[0])
		seen[ids[0]] = true
	}
}

func TestARestoreWithPostgresToolsIsDetected(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	url, restoredURL := pgtest.Schema(t), pgtest.Schema(t)
	tools, err := pgtest.FindBinaries()
	require.NoError(t, err)
	server, err := filepath.EvalSymlinks(filepath.Join(tools, "postgres")) // the tools of its own version lie beside it
	require.NoError(t, err)
	tools = filepath.Dir(server)
	detects := func(s *stores.Store) bool {
		restore, err := s.DetectRestore(ctx, time.Now())
		require.NoError(t, err)
		return restore != nil
	}
	live := storetest.OpenURL(t, url)
	require.False(t, detects(live), "the first start")
	require.False(t, detects(live), "a later start")
	fileWithPrefix(t, live, "kept", "ZR", 2026)
	dump, err := exec.CommandContext(ctx, filepath.Join(tools, "pg_dump"), "--format=custom", url).Output()
	require.NoError(t, err)
	lost := fileWithPrefix(t, live, "lost", "ZR", 2026)

	load := exec.CommandContext(ctx, filepath.Join(tools, "pg_restore"), "--dbname", restoredURL)
	load.Stdin = bytes.NewReader(dump)
	out, err := load.CombinedOutput()
	require.NoError(t, err, "%s", out)
	restored := storetest.Bundle{Store: storetest.OpenURL(t, restoredURL), URL: restoredURL}
	require.True(t, detects(restored.Store))
	require.False(t, detects(restored.Store), "the second server")
	require.NotEqual(t, lost, fileWithPrefix(t, restored.Store, "new", "ZR", 2026))

	const replace = "UPDATE settings SET value = 'another' WHERE id = 'database.instance'"
	storetest.Exec(t, restored, replace)
	require.True(t, detects(restored.Store),
		"a standby takes over, which has all that the last check saw and may lack the rest")
	require.False(t, detects(restored.Store), "the next check")

	storetest.Exec(t, restored, replace)
	_, err = restored.RecordRestore(ctx, time.Now(), time.Now())
	require.NoError(t, err)
	require.False(t, detects(restored.Store), "the command restore has recorded it")
}
