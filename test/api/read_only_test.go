package api

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/store/storetest"
)

// auditedReads show lists of people or files that are not public. Like every export of a workbook, they are refused if
// the audit log cannot record who has seen them.
var auditedReads = []string{
	"doorHomes", "exportFullPoll", "mandateFile", "printSheets", "rollLines", "rollVoters", "spotCheck",
	"tableVoters", "voterBallots", "voters",
}

// lockingReads open sealed offers. They take a lock, which is a write, so that no offer made in time is missing.
var lockingReads = []string{"offerFile"}

// TestReadsNeedNoWrite sends every GET to a database that cannot be written, when the last use of its session or token
// is due to be stored.
func TestReadsNeedNoWrite(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	all := samples(w)
	for _, r := range w.App.Server.Routes() {
		s := all[r.ID]
		if r.Method != http.MethodGet || s.streaming {
			continue
		}
		t.Run(r.ID, func(t *testing.T) {
			t.Parallel()
			v := arrive(t, s)
			caller := v.enter(t, s.by)
			v.After(time.Minute)
			storetest.RefuseWrites(t, v.Store)
			want := cmp.Or(s.status, http.StatusOK)
			isExport := strings.HasSuffix(r.Path, "xlsx") || r.ID == "briefingFile"
			if isExport || slices.Contains(auditedReads, r.ID) || slices.Contains(lockingReads, r.ID) {
				want = http.StatusServiceUnavailable
			}
			require.Equal(t, want, v.send(&caller.Client, r.Method))
		})
	}
}
