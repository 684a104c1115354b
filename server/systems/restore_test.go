package systems_test

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/events"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
	"gongzhi/server/systems"
)

func TestReadersAndSubscribersAreToldOfARestore(t *testing.T) {
	t.Parallel()
	s := subscribe(t, loopback)
	city := s.System("city", "XW", record.ScopeRead)
	read := func(after int64, filter string) (found []string) {
		for page := (systems.FeedPage{Next: fmt.Sprint(after), More: true}); page.More; {
			page = servertest.ReadOK[systems.FeedPage](t, city.Do(get, "/events?after="+page.Next+filter, nil))
			for _, e := range page.Items {
				found = append(found, e.ID)
			}
		}
		return found
	}
	start, err := s.LastChange(t.Context())
	require.NoError(t, err)
	kept := s.files("XW-TJ")
	restore, err := s.RecordRestore(t.Context(), s.Now, s.Now)
	require.NoError(t, err)
	told := fmt.Sprint("restored_", restore.Position)
	fresh := s.files("XW-TJ")

	require.Equal(t, []string{kept, told, fresh}, read(start, ""))
	require.Equal(t, []string{told, fresh}, read(restore.KeptPosition+500, ""),
		"a cursor that was given out after the backup")
	require.Equal(t, []string{told}, read(start, "&type=case.closed"))
	require.Equal(t, []string{fresh}, read(restore.Position, ""))

	got := s.after(0)
	require.Equal(t, []string{kept, told, fresh}, ids(got))
	var pushed events.FeedEvent
	require.NoError(t, json.Unmarshal(got[1].body, &pushed))
	require.Equal(t, record.Restored, pushed.Type)
	require.Contains(t, string(got[0].body), `"timestamp":"`+pushed.Data.KeptUntil.Format("2006-01-02T15:04:05Z07:00"))
}

func TestAnEventOfAnEarlierReleaseKeepsItsID(t *testing.T) {
	t.Parallel()
	s := subscribe(t, loopback)
	require.Regexp(t, `^XW-ZR-2026-101_1_[A-Z2-7]{10}$`, s.files("XW-TJ"))
	s.Exec("UPDATE changes SET tag = ''")
	require.Equal(t, []string{"XW-ZR-2026-101_1"}, ids(s.after(0)))
}
