package elections

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/hook"
)

func TestALaterRulingOvertakesTheNoticeOfAnEarlierOne(t *testing.T) {
	t.Parallel()
	at := func(month time.Month) time.Time { return time.Date(2027, month, 1, 0, 0, 0, 0, time.UTC) }
	postponed := func(notice, community string, on, until time.Month) Ruling {
		r := Ruling{Case: notice, Notice: notice, Kind: Postponement, Communities: []string{community}}
		r.At, r.Until = at(on), calendar.DateOf(at(until))
		return r
	}
	all := Rulings{
		{Case: "reseated", Notice: "reseated", Kind: Complaint, Election: "E", At: at(1)},
		{Case: "annulled", Notice: "annulled", Kind: Annulment, Election: "E", At: at(2), Scope: Whole},
		{Case: "other", Notice: "other", Kind: Annulment, Election: "F", At: at(3), Scope: Whole},
		postponed("first", "0101", 1, 4),
		postponed("second", "0101", 3, 6),
		postponed("elsewhere", "0102", 4, 9),
		postponed("next term", "0101", 8, 9),
	}

	var got []string
	for _, r := range all {
		b, err := hook.NewNoticeBoard(hook.Intake{}, nil, nil)
		require.NoError(t, err)
		all.MarkOwnNotice(b, r.Case)
		for _, o := range b.Overtakings(r.Notice) {
			got = append(got, r.Notice+" "+string(o.State)+" "+o.By)
		}
	}
	require.Equal(t, []string{"reseated void annulled", "first amended second"}, got)
}
