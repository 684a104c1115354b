package polls_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
	"gongzhi/verify"
)

const (
	pollPath    = "/polls/" + servertest.PollNumber
	areaWarning = "他人可能据此推算出您的表决意见"
)

func withholding(terms *ballot.Terms) { terms.WithholdAreas = true }

// differentAreas returns n areas between 50 and 150 m².
func differentAreas(n int) []int64 {
	areas := make([]int64, n)
	for i := range areas {
		areas[i] = 5_000 + int64((i+3)*(i+3)*(i+3)*7_919%9_973)
	}
	return areas
}

func rollOf(areas []int64) []byte {
	file := []byte("编号,楼栋,单元,房号,用途,建筑面积（平方米）,面积来源,业主姓名,证件号码\n")
	for i, a := range areas {
		file = fmt.Appendf(file, "1-1-%[1]d01,1,1,%[1]d01,住宅,%d.%02d,登记簿,示例-业主%02[1]d,990101********%04[1]d\n",
			i+1, a/100, a%100)
	}
	return file
}

func withRoll(t *testing.T, areas []int64, change ...func(*ballot.Terms)) *pollstest.Voting {
	t.Helper()
	w := pollstest.NewVoting(t)
	w.Prepare(change...)
	servertest.Read[ballot.RollVersion](t,
		w.As("director").Roll(pollPath+"/roll", "清册.csv", rollOf(areas), map[string]string{"accept": "true"}))
	return w
}

// voted has the first n voters vote, those at the given indexes no and the others yes, and counts.
func voted(w *pollstest.Voting, n int, against ...int) *pollstest.Voting {
	w.Freeze()
	w.Begin()
	for i := range n {
		w.Votes(fmt.Sprintf("%04d", i+1),
			map[bool]ballot.Choice{true: ballot.No, false: ballot.Yes}[slices.Contains(against, i)])
	}
	w.Counted()
	return w
}

func download(t *testing.T, c *servertest.Client, path string) []byte {
	t.Helper()
	r := c.Do(http.MethodGet, path, nil)
	require.Equal(t, http.StatusOK, r.Code, r.Body.String())
	return r.Body.Bytes()
}

// states recounts an export and returns the state of each check.
func states(t *testing.T, export []byte) (verify.Report, map[string]verify.State) {
	t.Helper()
	report, err := verify.Verify(bytes.NewReader(export))
	require.NoError(t, err)
	found := map[string]verify.State{}
	for _, c := range report.Checks {
		found[c.Code] = c.State
	}
	return report, found
}

// everythingPublic is what somebody without the right can read of a counted vote.
func everythingPublic(t *testing.T, w *pollstest.Voting) string {
	t.Helper()
	// goes into notices, messages and the case's record
	tally, err := w.Activities.CountPoll(t.Context(), servertest.PollNumber)
	require.NoError(t, err)
	page := "/gs/" + servertest.PollNumber

	return strings.Join([]string{
		tally.Text,
		tally.Short,
		w.Get(page).Body.String(),
		w.Get(page + "/ballots").Body.String(),
		string(download(t, w.Client(), "/public"+pollPath)),
		string(download(t, w.Client(), "/public"+pollPath+"/export")),
		string(download(t, w.As("operator"), pollPath)),
		string(download(t, w.As("operator"), "/polls")),
	}, "\n")
}

// figures returns every word of a text without separators of digits, so 1,234.50 m² and 123450 are the same.
func figures(text string) map[string]bool {
	text = strings.NewReplacer(`,"`, " ", `\n`, " ", ",", "", ".", "").Replace(text)
	found := map[string]bool{}
	for _, word := range strings.FieldsFunc(text, func(r rune) bool {
		return (r < '0' || r > '9') && (r < 'A' || r > 'z')
	}) {
		found[word] = true
	}
	return found
}

// fitting returns the sets of k homes whose area, and that of all the others, both stand among the figures.
func fitting(areas []int64, k int, known map[string]bool) (sets [][]int) {
	var all int64
	for _, a := range areas {
		all += a
	}
	var search func(set []int, from int, sum int64)

	search = func(set []int, from int, sum int64) {
		if len(set) == k {
			if known[fmt.Sprint(all-sum)] && known[fmt.Sprint(sum)] {
				sets = append(sets, slices.Clone(set))
			}
			return
		}
		for i := from; i < len(areas); i++ {
			search(append(set, i), i+1, sum+areas[i])
		}
	}

	search(nil, 0, 0)
	return sets
}

// TestAreasRevealDissenters: exact totals name those who voted no. With areas withheld, no such total is public, and
// the public result is the same when other homes vote no.
func TestAreasRevealDissenters(t *testing.T) {
	t.Parallel()
	for homes, against := range map[int][]int{24: {0, 1, 2, 3}, 12: {0, 1}} {
		areas := differentAreas(homes)
		exact := everythingPublic(t, voted(withRoll(t, areas), homes, against...))
		require.Equal(t, [][]int{against}, fitting(areas, len(against), figures(exact)), "control")
		require.Contains(t, exact, areaWarning)

		w := voted(withRoll(t, areas, withholding), homes, against...)
		public := figures(everythingPublic(t, w))
		result := board(w, "witness").Poll.Result
		require.NotZero(t, result.Totals.No.Area)
		require.Empty(t, fitting(areas, len(against), public))
		require.False(t, public[fmt.Sprint(result.Totals.Yes.Area)] || public[fmt.Sprint(result.Totals.No.Area)])
		require.NotContains(t, everythingPublic(t, w),
			rules.PercentFloor(result.Totals.Yes.Area, result.Totals.All.Area))

		other := voted(withRoll(t, areas, withholding), homes, []int{4, 5, 6, 7}[:len(against)]...)
		view := func(w *pollstest.Voting) []any {
			p := servertest.Read[polls.PublicPoll](t, w.Client().Do(http.MethodGet, "/public"+pollPath, nil))
			b := board(w, "operator")
			return []any{
				p.Result.Totals, p.Result.Verdict, p.Headline, p.Bars, b.Cells, b.Measures, b.Turnout, b.Totals,
				b.Forecast,
			}
		}
		require.Equal(t, view(w), view(other))
	}
}

func TestATaskShowsWithheldAreasOnlyToThoseWhoReadTheRoll(t *testing.T) {
	t.Parallel()
	w := voted(withRoll(t, differentAreas(12), withholding), 12, 0)
	briefFor := func(login string, holder procedure.Holder) string {
		task := servertest.SampleTask()
		task.Holder = holder
		id := w.OpenTask(servertest.PollNumber, task)
		detail := servertest.Read[cases.CaseDetail](t,
			w.As(login).Do(http.MethodGet, "/cases/"+servertest.PollNumber, nil))
		i := slices.IndexFunc(detail.Tasks, func(v cases.TaskView) bool { return v.ID == id })
		require.Contains(t, detail.Tasks[i].Brief.Headline, "计票结果")
		brief, err := json.Marshal(detail.Tasks[i].Brief)
		require.NoError(t, err)
		return string(brief)
	}
	totals := board(w, "witness").Poll.Result.Totals
	yes, no := fmt.Sprint(totals.Yes.Area), fmt.Sprint(totals.No.Area)

	shown := figures(briefFor("witness", procedure.Holder{Unit: "0101", Role: procedure.Witness}))
	require.True(t, shown[yes] && shown[no])
	shown = figures(briefFor("office", procedure.Holder{Unit: "XW-SG", Role: procedure.AdmissionOffice}))
	require.False(t, shown[yes] || shown[no])
}

func TestWithheldExports(t *testing.T) {
	t.Parallel()
	for _, silent := range []rules.Silent{rules.SilentAbsent, rules.SilentAbstains, rules.SilentFollows} {
		w := voted(withRoll(t, differentAreas(12), withholding, func(terms *ballot.Terms) {
			terms.Rule.Silent = silent
		}), 11, 0, 1)
		public := download(t, w.Client(), "/public"+pollPath+"/export")
		report, found := states(t, public)
		require.True(t, report.OK() && report.AreasWithheld, report.Checks)
		require.Contains(t, string(public), `"format":"gongzhi.vote/4"`)
		require.Equal(t, []verify.State{verify.Passed, verify.Passed, verify.Skipped, verify.Skipped},
			[]verify.State{found["sealed.heads"], found["lists.closed"], found["sealed.area"], found["result.outcome"]})

		full := download(t, w.As("auditor"), pollPath+"/export")
		report, found = states(t, full)
		require.True(t, report.OK() && !report.AreasWithheld, report.Checks)
		require.Equal(t, []verify.State{verify.Passed, verify.Passed}, []verify.State{
			found["sealed.area"],
			found["result.outcome"],
		})
		var line struct{ Lists struct{ Area string } }
		require.NoError(t,
			json.Unmarshal(full[bytes.Index(full, []byte(`{"lists"`)):bytes.Index(full, []byte(`{"leaf"`))], &line))
		require.Len(t, line.Lists.Area, 64)
		require.NotContains(t, string(public), line.Lists.Area, "the sum of salts opens the areas")

		no := fmt.Sprintf(`"no":{"heads":2,"area":%d}`, report.Totals.No.Area)
		_, found = states(t, bytes.Replace(full, []byte(no), []byte(`"no":{"heads":2,"area":9999}`), 1))
		require.Equal(t, verify.Failed, found["sealed.area"])
		servertest.RefusedWith(t, w.As("operator").Do(http.MethodGet, pollPath+"/export", nil), http.StatusForbidden,
			"poll.persons")
	}
}

// TestWithheldThreshold: a large home defeats a majority of heads. The public export cannot prove that, but it shows a
// statement to be false that no set of as many homes could make true.
func TestWithheldThreshold(t *testing.T) {
	t.Parallel()
	areas := append([]int64{90_000}, differentAreas(11)...)
	w := voted(withRoll(t, areas, withholding), 12, 0)
	require.Contains(t, w.Get("/gs/"+servertest.PollNumber).Body.String(), "未通过：同意的面积未达到规定比例")
	report, _ := states(t, download(t, w.Client(), "/public"+pollPath+"/export"))
	require.True(t, report.OK(), report.Checks)
	require.Equal(t, "rejected", report.Outcome)

	public := download(t, voted(withRoll(t, differentAreas(12), withholding), 12, 0).Client(),
		"/public"+pollPath+"/export")
	head, rest, _ := bytes.Cut(public, []byte(`"left":0,`))
	_, found := states(t,
		slices.Concat(head, []byte(`"left":0,`), bytes.Replace(rest, []byte(`"met":true`), []byte(`"met":false`), 1)))
	require.Equal(t, verify.Failed, found["result.tests"])
}

func TestVotersAreTold(t *testing.T) {
	t.Parallel()
	for warned, areas := range map[bool][]int64{true: differentAreas(12), false: slices.Repeat([]int64{8_000}, 12)} {
		w := withRoll(t, areas)
		director := w.As("director")
		report := servertest.Read[polls.RollReport](t,
			director.Roll(pollPath+"/roll/check", "清册.csv", rollOf(areas), nil))
		require.Equal(t, warned, report.Reveals)
		require.Equal(t, warned, strings.Contains(report.Risk, "12 位业主的面积与其他业主均不相同"))
		require.Equal(t, report.Risk, board(w, "director").Secrecy.Risk)

		w.Freeze()
		require.Equal(t, report.Risk, board(w, "director").Secrecy.Risk)
		w.Begin()

		for _, text := range []string{
			open(w.Client(), codeOf(w, "0003")).Poll.ReadBy,
			w.Get("/gs/" + servertest.PollNumber).Body.String(),
			string(download(t, director, pollPath+"/sheets/print")),
			board(w, "director").Secrecy.Told,
			servertest.Read[polls.Letters](t,
				director.Do(http.MethodPost, pollPath+"/letters", `{"building":"1"}`)).Poll.ReadBy,
		} {
			require.Equal(t, warned, strings.Contains(text, areaWarning))
			require.Contains(t, text, "意见一致")
		}
	}
}

func TestWithholdAreasBeforeTheNotice(t *testing.T) {
	t.Parallel()
	const path = pollPath + "/withhold-areas"
	w := withRoll(t, differentAreas(12))
	require.True(t, board(w, "director").Secrecy.MayWithhold)
	require.Equal(t, http.StatusForbidden, w.As("witness").Do(http.MethodPost, path, nil).Code)
	for range 2 {
		require.Equal(t, http.StatusNoContent, w.As("director").Do(http.MethodPost, path, nil).Code)
	}
	w.Prepare() // a repeated activity neither fails nor undoes it
	w.Freeze()
	w.Begin()
	w.Votes("0001", ballot.No)
	require.NotNil(t, board(w, "director").Totals)
	b := board(w, "operator")
	require.True(t, b.Secrecy.Restricted && b.Totals == nil && b.Forecast == nil, "running totals")
	require.Contains(t, b.Secrecy.Told, "面积特别大的一户")
	w.Counted()
	report, _ := states(t, download(t, w.Client(), "/public"+pollPath+"/export"))
	require.True(t, report.OK() && report.AreasWithheld, report.Checks)

	late := pollstest.Opened(t)
	require.False(t, board(late, "director").Secrecy.MayWithhold)
	servertest.RefusedWith(t, late.As("director").Do(http.MethodPost, path, nil), http.StatusConflict, ballot.CodeTerms)
	require.Error(t, late.Polls.WithholdAreas(t.Context(), servertest.PollNumber))
}
