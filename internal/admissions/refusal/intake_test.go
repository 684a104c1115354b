package refusal

import (
	"context"
	"encoding/json"
	"iter"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/slicex"
)

const (
	admittedTitle  = "行政执法满意度问卷"
	emergencyTitle = "台风受灾情况排查"
)

// district has admitted work whose title has a keyword of the negative list, and emergency work. Both are for 0101,
// and for 0102, which has been merged into 0103.
type district struct{ procedure.Reads }

func (district) CurrentList(context.Context, string) (procedure.List, error) {
	return procedure.List{IsImported: true, Items: []procedure.ListItem{
		{No: "1", Title: "行政执法", Kind: "negative", Keywords: []string{"执法"}},
		{No: "2026.2-1", Title: admittedTitle, Kind: "assist", Case: "XW-ZR-2026-001"},
	}}, nil
}

func (district) Filed(context.Context, string) (*procedure.Filed, error) {
	return &procedure.Filed{Form: []byte(`{"communities":["0101","0102"]}`)}, nil
}

func (district) RunningTitled(
	_ context.Context, _ string, _ procedure.Kind, match func(string) bool,
) iter.Seq2[procedure.Filed, error] {
	form := `{"title":"` + emergencyTitle + `","urgent":true,"communities":["0101","0102"],"start":"2026-10-12"}`
	return func(yield func(procedure.Filed, error) bool) {
		if match(emergencyTitle) {
			yield(procedure.Filed{Number: "XW-ZR-2026-002", UnitName: "区应急局", Form: []byte(form)}, nil)
		}
	}
}

func (district) Events(context.Context, string, int64, int) ([]procedure.Event, error) {
	data, err := json.Marshal(procedure.Clocked{
		Clock:    procedure.EmergencyClock,
		Deadline: calendar.Deadline{Day: refusalDay().AddDays(10)},
	})
	return []procedure.Event{{Type: procedure.ClockStarted, Data: data}}, err
}

func (district) Successors(_ context.Context, codes ...string) ([]string, error) {
	return slicex.Map(codes, func(code string) string {
		if code == "0102" {
			return "0103"
		}
		return code
	}), nil
}

func (district) UnitsAt(_ context.Context, _ string, level procedure.Level) ([]string, error) {
	return map[procedure.Level][]string{procedure.Department: {"XW-TJJ"}}[level], nil
}

func (district) UnitNames(_ context.Context, codes ...string) ([]string, error) { return codes, nil }

func refusalDay() calendar.Date {
	day, _ := calendar.ParseDate("2026-10-13")
	return day
}

// refuse returns the check of a community's refusal in district, and the text of its receipt.
func refuse(t *testing.T, community, matter string, reason Reason) (hook.Check, string) {
	t.Helper()
	form := Form{Version: versions.Latest(), Matter: matter, Department: "XW-TJJ", Reason: reason}
	who := procedure.Filer{Actor: procedure.Actor{Unit: community}}
	check, err := intake{district{}}.Check(t.Context(), form, who, refusalDay().Start())
	require.NoError(t, err)
	filing, _, err := intake{district{}}.File(t.Context(), form, who, refusalDay().Start())
	require.NoError(t, err)

	var facts Facts
	require.NoError(t, json.Unmarshal(filing.Facts, &facts))
	return check, facts.Receipt
}

func listCodes(check hook.Check) []string {
	return slicex.Map(check.Findings, func(f procedure.Finding) string { return string(f.Level) + " " + f.Code })
}

func TestARefusalOfEmergencyWorkWarnsItsOwnCommunities(t *testing.T) {
	t.Parallel()
	for _, community := range []string{"0101", "0103"} {
		for _, reason := range []Reason{OffList, Unfunded} {
			check, _ := refuse(t, community, "入户开展台风受灾情况排查", reason)
			require.Equal(t, []string{"warn refusal.emergency"}, listCodes(check), community)
			require.Contains(t, check.Findings[0].Message, "「"+emergencyTitle+"」由区应急局按紧急通道交办")
			require.NotContains(t, check.Proposed, "reason")
		}
	}

	for community, matter := range map[string]string{"0201": emergencyTitle, "0101": "上门推销保险"} {
		check, _ := refuse(t, community, matter, "")
		require.Empty(t, check.Findings, community)
		require.Equal(t, OffList, check.Proposed["reason"], community)
	}
}

func TestAdmittedWorkIsNotForbiddenByTheWordsOfItsTitle(t *testing.T) {
	t.Parallel()
	check, receipt := refuse(t, "0101", admittedTitle, Unfunded)
	require.NotContains(t, check.Proposed, "reason")
	require.Equal(t, []string{"warn refusal.list"}, listCodes(check))
	require.NotContains(t, receipt, "负面清单")

	check, receipt = refuse(t, "0101", admittedTitle, Negative)
	require.Contains(t, listCodes(check), "warn refusal.not_found")
	require.NotContains(t, receipt, "负面清单「")

	check, receipt = refuse(t, "0201", admittedTitle, "")
	require.Equal(t, OffList, check.Proposed["reason"])
	require.Contains(t, receipt, "仅对其他社区准入")

	for _, forbidden := range []string{"行政执法", "上街执法检查"} {
		check, receipt = refuse(t, "0101", forbidden, "")
		require.Equal(t, Negative, check.Proposed["reason"])
		require.Contains(t, receipt, "属于负面清单「行政执法」")
	}
}
