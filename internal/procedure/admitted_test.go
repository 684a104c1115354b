package procedure_test

import (
	stdcontext "context"
	"encoding/json"
	"fmt"
	"iter"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/worklist"
	"gongzhi/rules"
)

// admitted is a district whose list has one item, admitted for 0101 and for 0102, which has been merged into 0103.
type admitted struct{ procedure.Reads }

func (admitted) CurrentList(stdcontext.Context, string) (procedure.List, error) {
	return procedure.List{
		IsImported: true,
		Items: []procedure.ListItem{
			{No: "2026.2-1", Title: sample().Title, Kind: "assist", Case: "XW-ZR-2026-001"},
		},
	}, nil
}

func (admitted) Filed(stdcontext.Context, string) (*procedure.Filed, error) {
	return &procedure.Filed{Form: []byte(`{"communities":["0101","0102"]}`)}, nil
}

func (admitted) RunningTitled(
	stdcontext.Context, string, procedure.Kind, func(string) bool,
) iter.Seq2[procedure.Filed, error] {
	return func(func(procedure.Filed, error) bool) {}
}

func (admitted) Successors(_ stdcontext.Context, codes ...string) ([]string, error) {
	return strings.Fields(strings.Replace(strings.Join(codes, " "), "0102", "0103", 1)), nil
}

func (admitted) UnitsAt(_ stdcontext.Context, _ string, level procedure.Level) ([]string, error) {
	if level != procedure.Department {
		return nil, nil
	}
	return []string{"XW-TJJ"}, nil
}

func (admitted) UnitNames(_ stdcontext.Context, codes ...string) ([]string, error) { return codes, nil }

func TestAnAdmittedItemBindsItsOwnCommunitiesOnly(t *testing.T) {
	t.Parallel()
	c := context()
	form, err := json.Marshal(refusal.Form{Matter: sample().Title, Department: "XW-TJJ", Reason: refusal.OffList})
	require.NoError(t, err)

	list, _ := admitted{}.CurrentList(t.Context(), "XW")
	for community, bound := range map[string]bool{"0101": true, "0103": true, "0201": false} {
		has := func(found []procedure.Finding, code string) bool {
			return slices.ContainsFunc(found, func(f procedure.Finding) bool { return f.Code == code })
		}
		who := procedure.Filer{Actor: procedure.Actor{Unit: community}}
		check, err := refusal.Intake(admitted{}).Check(t.Context(), form, who, c.Today.Start())
		require.NoError(t, err)
		require.Equal(t, []bool{bound, !bound}, []bool{
			has(check.Findings, "refusal.listed"),
			has(check.Findings, "refusal.other_communities"),
		}, community)
		filing, _, err := refusal.Intake(admitted{}).File(t.Context(), form, who, c.Today.Start())
		require.NoError(t, err)
		require.Equal(t, !bound, strings.Contains(string(filing.Facts), "对本社区未经准入"), community)

		c.Items = list.ItemsOn(c.Today)
		c.Uncovered, err = worklist.UnboundCommunities(t.Context(), list, admitted{}, c.Today, sample().Text(),
			[]string{community})
		require.NoError(t, err)
		found := admission.Check(sample(), c)
		require.Equal(t, []bool{bound, !bound}, []bool{
			has(found, "admission.on_list"),
			has(found, "admission.other_communities"),
		}, community)
	}
}

func TestAnAdmittedItemBindsOnItsOwnDaysOnly(t *testing.T) {
	t.Parallel()
	c, f := context(), sample()
	with := func(start, end string) []rules.Item {
		return procedure.List{
			Items: []procedure.ListItem{
				{No: "2026.2-1", Title: f.Title, Kind: "assist", Start: start, ValidUntil: end},
			},
		}.ItemsOn(c.Today)
	}
	for days, want := range map[[2]string]string{
		{"2026-10-26", "2026-12-20"}: "无须申请准入",
		{"2026-10-26", "2026-12-19"}: "此后的工作须申请准入",
		{"2026-10-27", ""}:           "此前的工作须申请准入",
	} {
		c.Items = with(days[0], days[1])
		require.Contains(t, fmt.Sprint(admission.Check(f, c)), want, days)
	}

	form := refusal.Form{Matter: f.Title, Department: "XW-TJJ", Reason: refusal.OffList}
	require.Contains(t, fmt.Sprint(refusal.Check(form, c.Today, []string{"XW-TJJ"}, with(c.Today.String(), ""))),
		"refusal.listed")
	later := with(c.Today.AddDays(1).String(), "")
	found := refusal.Check(form, c.Today, []string{"XW-TJJ"}, later)
	require.Len(t, found, 1)
	require.Equal(t, "refusal.not_begun", found[0].Code)
	require.Contains(t, refusal.Receipt(form.Normalized(later, c.Today), later, "槐荫社区", "区统计局", c.Today),
		c.Today.AddDays(1).Long()+"起执行")
}
