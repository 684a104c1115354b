package backupfile

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
)

func TestSchedule(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	others := []string{"gongzhi-2026-01-01.zip"}
	for _, name := range others {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), nil, 0o600))
	}

	var check error
	var lacking int64
	var damage []Damage
	started := func() *Schedule {
		return &Schedule{
			Dir:     dir,
			At:      150 * time.Minute,
			Keep:    2,
			Lacking: func() int64 { return lacking },
			Damage:  func(context.Context) ([]Damage, error) { return damage, nil },
			Take: func(_ context.Context, to string) error {
				return errors.Join(os.WriteFile(to, []byte("1"), 0o600), check)
			},
		}
	}

	s := started()
	tick := func(at string, failure error, want ...string) {
		t.Helper()
		now, err := time.ParseInLocation("2006-01-02 15:04", "2026-09-"+at, calendar.Zone)
		require.NoError(t, err)
		_, err = s.Tick(t.Context(), now.UTC())
		require.ErrorIs(t, err, failure)
		for i := range want {
			want[i] = "gongzhi-auto-202609" + want[i] + ".zip"
		}
		require.ElementsMatch(t, append(want, others...), names(t, dir))
	}

	tick("07 02:00", nil, "07-020000") // the one that was missed
	tick("07 02:29", nil, "07-020000")
	tick("07 02:30", nil, "07-020000", "07-023000")
	s = started()
	tick("08 02:29", nil, "07-020000", "07-023000")
	check = errors.New("damaged")
	tick("08 02:30", check, "07-020000", "07-023000", "08-023000.unchecked")
	tick("08 03:29", nil, "07-020000", "07-023000", "08-023000.unchecked")
	tick("08 03:30", check, "07-020000", "07-023000", "08-033000.unchecked")
	check = nil
	tick("08 04:30", nil, "07-023000", "08-043000")

	// A backup under a wrong date stands for no day's backup, and is the first to be deleted.
	tick("30 12:00", nil, "08-043000", "30-120000")
	s = started()
	tick("08 05:00", nil, "08-043000", "08-050000")
	tick("08 05:01", nil, "08-043000", "08-050000")

	s.Keep, s.Since = 7, time.Date(2026, 9, 8, 5, 2, 0, 0, calendar.Zone) // a new phrase
	tick("08 05:02", nil, "08-043000", "08-050000", "08-050200")
	tick("08 05:03", nil, "08-043000", "08-050000", "08-050200")

	// The oldest make room, but only if that is enough without the newest.
	lacking = 1
	tick("09 02:30", nil, "08-050000", "08-050200", "09-023000")
	lacking, check = 3, errors.New("no room")
	tick("10 02:30", check, "08-050000", "08-050200", "09-023000", "10-023000.unchecked")

	// The last backup with an intact file stays until the file is repaired.
	lacking, check = 0, nil
	s.Keep, damage = 1, []Damage{{IntactAt: time.Date(2026, 9, 9, 2, 31, 0, 0, calendar.Zone)}}
	tick("11 02:30", nil, "09-023000", "11-023000")
	tick("12 02:30", nil, "09-023000", "12-023000")
	s.Keep = 7
	tick("13 02:30", nil, "09-023000", "12-023000", "13-023000")
	lacking = 1
	tick("14 02:30", nil, "09-023000", "13-023000", "14-023000")
	s.Keep, damage = 1, nil
	tick("15 02:30", nil, "15-023000")
}
