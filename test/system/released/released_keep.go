package released

import (
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/demorolls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/rules"
	"gongzhi/test/system/systemtest"
)

// Kept is what a later program needs to know of a folder of data, beside which it lies.
type Kept struct {
	At    time.Time         `json:"at"`    // the demonstration's time when it was put away
	Cases map[string]string `json:"cases"` // numbers of the running cases, by what is to be done next
	Codes []string          `json:"codes"` // of voters who have not voted yet in the vote under way
	Key   string            `json:"key"`   // that the export and the receipt are signed with

	// Empty in the oldest release, which has no archive and no backup either.
	Stories    map[string]string `json:"stories,omitempty"`     // numbers of the cases of releasedStories
	ArchiveKey string            `json:"archive_key,omitempty"` // that archive.zip is signed with

	// Nil in releases without service accounts. Cases["report"] is its report.
	Hotline *hotline `json:"hotline,omitempty"`
}

// The people of the votes of 听雨花园.
const (
	Organiser = "ywh0103.wan"
	witness   = "sq0103.mei"
)

func allCases(t *testing.T, w *systemtest.Town) []record.Case {
	t.Helper()
	var all record.Page[record.Case]
	w.As(t, "audit.dou").Get(t, "/cases?limit=200", &all)
	return all.Items
}

// importOwners gives a vote the owners of 听雨花园 as its roll.
func importOwners(t *testing.T, w *systemtest.Town, number string) {
	t.Helper()
	roll, err := ballot.RollFile(demorolls.TingyuRoll(), rules.ByOwner)
	require.NoError(t, err)
	host := w.As(t, Organiser)
	require.NoError(t, host.Upload(t.Context(), "/polls/"+number+"/roll", "清册.csv", roll,
		map[string]string{"accept": "true", "why": "首次导入"}, nil))
}

// votingCodes waits until a vote is open, and returns the codes of its letters.
func votingCodes(t *testing.T, w *systemtest.Town, number string) (codes []string) {
	t.Helper()
	systemtest.Eventually(t, "the vote is open", systemtest.SettleLimit,
		func() bool { return Poll(t, w, number).State == ballot.Open })
	var letters struct{ Items []struct{ Code string } }
	w.As(t, Organiser).Post(t, "/polls/"+number+"/letters", map[string]any{"limit": 200}, &letters)
	for _, l := range letters.Items {
		codes = append(codes, l.Code)
	}

	return codes
}

// Poll reads the poll of a case.
func Poll(t *testing.T, w *systemtest.Town, number string) ballot.Poll {
	t.Helper()
	var board struct{ Poll ballot.Poll }
	w.As(t, Organiser).Get(t, "/polls/"+number, &board)
	return board.Poll
}

// Cast votes with a voting code, and returns the receipt.
func Cast(t *testing.T, w *systemtest.Town, code string, c ballot.Choice) (r ballot.Receipt) {
	t.Helper()
	systemtest.Stranger(w.Base).Post(t, "/vote/cast", map[string]any{"code": code, "choice": c}, &r)
	return r
}

// pass lets a period of a case go by, and waits until the case has noticed.
func pass(t *testing.T, w *systemtest.Town, number, clock string) {
	t.Helper()
	period := func(state string) (due time.Time) {
		systemtest.Eventually(t, clock+" of "+number+" is "+state, systemtest.SettleLimit, func() bool {
			d := w.Look(t, number).Deadlines
			i := slices.IndexFunc(d, func(d record.Deadline) bool { return d.Clock == clock && d.State == state })
			if i >= 0 {
				due = d[i].Deadline.Due
			}
			return i >= 0
		})
		return due
	}

	end := period("running").Add(time.Minute)
	if w.Meanwhile != nil {
		w.Meanwhile(t, end)
	}
	w.Jump(t, end)
	period("stopped")
}

// settle takes a vote whose window is over to its final result.
func settle(t *testing.T, w *systemtest.Town, number string) {
	t.Helper()
	w.Answer(t, Organiser, number, "count", procedure.Submit, "")
	w.Answer(t, witness, number, "witness", procedure.Agree, "")
	pass(t, w, number, "opinions")
	w.Answer(t, Organiser, number, "settle", procedure.Submit, "")
	systemtest.Eventually(t, "the result is final", systemtest.SettleLimit,
		func() bool { return Poll(t, w, number).State == ballot.Final })
}

// setTime gives a stopped demonstration another time. Its next start finds that the speed has changed, and
// tells every open case.
func setTime(t *testing.T, data string, at time.Time) {
	t.Helper()
	db := systemtest.OpenFile(t, filepath.Join(data, "gongzhi.db"))
	clock := systemtest.MustJSON(t, procedure.Clock{Since: time.Now(), At: at, Speed: 2})
	r, err := db.ExecContext(t.Context(), "UPDATE settings SET value = $1 WHERE id = 'demo.clock'", string(clock))
	require.NoError(t, err)
	changed, err := r.RowsAffected()
	require.NoError(t, err)
	require.EqualValues(t, 1, changed)
	require.NoError(t, db.Close())
}
