package elections_test

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/archive"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/electionstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

const (
	formerDoubt       = "主任的无效票 0 张、弃权票 2 张，超过收回选票的一半"
	formerExplanation = "两位老人没有选"
	formerCasePath    = "/cases/" + electionstest.ElectionNumber
)

// countedByAFormerRelease returns an election whose result, events and notice give the figures of its mobile box.
func countedByAFormerRelease(t *testing.T) *servertest.World {
	t.Helper()
	w := electingWithMobileBox(t)
	for _, login := range []string{"committee", "witness"} {
		enterSheet(t, w, login, sheetOfMobileBox)
		enterSheet(t, w, login, electionstest.CountSheet(75))
	}
	acts, opening := electionstest.Tallying(w, t)
	judged, err := acts.CountBallot(t.Context(), opening)
	require.NoError(t, err)
	require.Empty(t, judged.Why)

	ballots, err := acts.Store.ElectionBallots(t.Context(), electionstest.ElectionNumber)
	require.NoError(t, err)
	result := ballots[0].Result
	result.Doubts = []elections.Questioned{
		{Station: "东箱", Doubts: []string{formerDoubt}, Explanations: []string{formerExplanation}},
	}
	require.NoError(t, acts.Store.SettleBallot(t.Context(), electionstest.ElectionNumber, 1, result))

	w.Record(electionstest.ElectionNumber, procedure.BallotCounted, judged.Counted) // the store adds the result
	hang(w, t, posted("n3", "result", "选举结果公告", "16", false, blocks.Text(result.Doubts[0].String())))
	return w
}

func requireReworded(t *testing.T, text, where string) {
	t.Helper()
	require.Contains(t, text, "各栏的票数须核对", where)
	require.NotContains(t, text, "弃权票 2 张", where)
	require.NotContains(t, text, formerExplanation, where)
}

// exportRecord returns the files of an archive whose signature is valid.
func exportRecord(t *testing.T, w *servertest.World, login string) map[string]string {
	t.Helper()
	r := servertest.Expect(t, http.StatusOK, w.As(login).Do(http.MethodPost, formerCasePath+"/archive.zip", "{}"))
	_, err := archive.Open(bytes.NewReader(r.Body.Bytes()), int64(r.Body.Len()), "")
	require.NoError(t, err)
	return filetest.Unzip(t, r.Body.Bytes())
}

func TestFormerRemarksAreRewordedWhereverTheyAreShown(t *testing.T) {
	t.Parallel()
	w := countedByAFormerRelease(t)
	street := w.As("street")

	requireReworded(t, w.Get("/gs/"+electionstest.ElectionNumber).Body.String(), "the public page")
	for _, path := range []string{electionPath, formerCasePath + "/events", "/notices"} {
		requireReworded(t, street.Do(http.MethodGet, path, nil).Body.String(), path)
	}

	at := slices.IndexFunc(w.App.Cases.Extensions, func(e cases.Extension) bool { return e.Conceal != nil })
	_, previewed, err := w.App.Cases.Extensions[at].LastCount(t.Context(), electionstest.ElectionNumber)
	require.NoError(t, err)
	requireReworded(t, string(previewed), "the count from which a notice is previewed")

	for text, hits := range map[string]int{"东箱，疑点": 1, "超过收回选票的一半": 0, formerExplanation: 0} {
		r := street.Do(http.MethodGet, "/notices?text="+url.QueryEscape(text), nil)
		require.Len(t, servertest.Read[record.Page[cases.NoticeView]](t, r).Items, hits, text)
	}

	files := exportRecord(t, w, "street")
	requireReworded(t, files["记录.ndjson"], "the archive")
	require.Contains(t, files["目录.txt"], "已改写")
	require.NotContains(t, files["目录.txt"], "涉及个人情况")

	verified := servertest.Read[cases.Verification](t, street.Do(http.MethodGet, formerCasePath+"/verify", nil))
	require.Empty(t, verified.Head, "it would confirm a guess at the figures")
}

func TestAnAuditorRecomputesTheHashesOfFormerRemarks(t *testing.T) {
	t.Parallel()
	w := countedByAFormerRelease(t)
	auditor := w.As("auditor")

	stored := exportRecord(t, w, "auditor")["记录.ndjson"]
	require.Contains(t, stored, formerDoubt)
	var head string
	for line := range strings.Lines(stored) {
		var e procedure.Event
		require.NoError(t, json.Unmarshal([]byte(line), &e))
		require.Equal(t, head, e.Prev)
		head = e.Sum()
	}

	verified := servertest.Read[cases.Verification](t, auditor.Do(http.MethodGet, formerCasePath+"/verify", nil))
	require.Equal(t, head, verified.Head)
	require.Contains(t, auditor.Do(http.MethodGet, formerCasePath+"/events", nil).Body.String(), head)
	requireReworded(t, auditor.Do(http.MethodGet, electionPath, nil).Body.String(), "the election's page")
}
