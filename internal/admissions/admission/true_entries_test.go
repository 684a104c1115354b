package admission

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// onDays returns an application for work from start to end.
func onDays(start, end string) Form {
	return changed(func(f *Form) { f.Start, f.End = day(start), day(end) })
}

func TestTrueDatesPass(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct{ start, end, want string }{
		"the lead time is kept": {start: "2026-12-14", end: "2026-12-20"},
		"one day":               {start: "2026-12-14", end: "2026-12-14"},
		"an earlier start":      {start: today, end: "2026-11-20", want: "^warn admission.short_lead start"},
		"a start in the past":   {start: "2026-11-01", end: "2026-11-20", want: "^warn form.start_past.*未经准入"},
		"a mistyped year":       {start: "2006-11-01", end: "2026-11-20", want: "^block form.date_far"},
		"an end before it":      {start: "2026-12-14", end: "2026-12-13", want: "^block form.end_before_start"},
	} {
		found := objections(Check(onDays(row.start, row.end), district()))
		if row.want == "" {
			require.Empty(t, found, name)
			continue
		}
		require.Len(t, found, 1, name)
		require.Regexp(t, row.want, found[0], name)
	}
}

func TestOnlyAStartBeforeTheFilingIsIrregular(t *testing.T) {
	t.Parallel()
	supplemented := district()
	supplemented.Filed = day("2026-08-03")
	isIrregular := func(found []procedure.Finding) bool {
		return slices.ContainsFunc(found, procedure.Finding.IsIrregular)
	}
	require.True(t, isIrregular(Check(onDays("2026-08-02", "2026-11-20"), supplemented)))

	for version := range versions.Latest() {
		f := onDays("2026-10-26", "2026-11-20")
		f.Version = version + 1
		found := Check(f, supplemented)
		require.False(t, isIrregular(found))
		requireObjections(t, "warn form.start_past start 开始日期2026年10月26日（周一）已过：各社区在事项公布并接收任务后开始执行",
			found, "a supplement after the start")
	}
	require.Contains(t, codes(Check(onDays("2026-10-26", "2026-11-01"), supplemented)), "admission.ended")
}

func TestAnEmergencyNamesItsDocumentOrItsOrder(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		form    Form
		blocked string
	}{
		"a document":   {form: Form{Declaration: "临政发7号"}},
		"a call":       {form: Form{OrderedBy: "区防汛指挥部王明", OrderedOn: day(today)}},
		"nothing":      {blocked: "declaration"},
		"no caller":    {form: Form{OrderedOn: day(today)}, blocked: "ordered_by"},
		"no day":       {form: Form{OrderedBy: "王明"}, blocked: "ordered_on"},
		"a future day": {form: Form{OrderedBy: "王明", OrderedOn: day(today).AddDays(1)}, blocked: "ordered_on"},
	} {
		var ch checker
		ch.checkOrder(row.form, day(today))
		blocked := slicex.Map(ch.Findings, procedure.Finding.RootField)
		require.Equal(t, row.blocked, strings.Join(blocked, " "), name)
	}
}

func TestTheTimetableHasNoPaymentBeforeThePublicationOrWithoutMoney(t *testing.T) {
	t.Parallel()
	f := onDays("2026-11-10", "2026-12-20")
	plan := records{}.check(t, encode(f), clerk()).Plan
	publication, funding := plan[len(plan)-2], plan[len(plan)-1]
	require.Equal(t, Funding.Name, funding.Stage)
	require.Greater(t, funding.DueDay, publication.DueDay)

	f.Fen = 0
	require.Equal(t, plan[:len(plan)-1], records{}.check(t, encode(f), clerk()).Plan)
}

func TestWorkIsNotListedFromBeforeItsPublication(t *testing.T) {
	t.Parallel()
	answer := procedure.Answered{Stage: Publication.Name, Answer: procedure.Publish}
	published := procedure.NewEvent(procedure.TaskAnswered, day("2026-11-12").Start(), procedure.Actor{}, "", answer)
	names := func(codes []string) ([]string, error) { return codes, nil }
	for want, f := range map[string]Form{
		"2026-11-12": onDays("2026-11-10", "2026-11-20"),
		"2026-11-13": onDays("2026-11-13", "2026-11-20"),
		"2026-11-10": changed(func(f *Form) { f.Urgent, f.Start = true, day("2026-11-10") }),
	} {
		work, err := intake{}.ListEntry(encode(f), []procedure.Event{published}, names)
		require.NoError(t, err)
		require.Equal(t, want, work.From)
	}
}
