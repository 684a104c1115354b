package flow_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/rules/identity"
)

// Each row names the first of some lines whose condition holds, at and next to the figures of the sources.
func TestTemplatesBranchAtTheirFigures(t *testing.T) {
	t.Parallel()
	first := func(template, stage string, lines ...string) func(string, ...any) string {
		return func(form string, args ...any) string {
			r := flowtest.ReadAt(t, template, stage, fmt.Sprintf(form, args...))
			for _, name := range lines {
				if r.Values.Hold(r.Definition.Line(name).When) {
					return name
				}
			}
			return ""
		}
	}

	expenses := first("expenses", "", "deputy_approves", "chief_approves")
	receipts := `"receipts":[{"day":"2026-11-02","item":"纸","amount":150000},{"day":"2026-11-03","item":"笔","amount":%d}]`
	relief := first("relief", "inquiry", "small", "large")
	remainder := first("relief", "inquiry", "pay")
	means, income := first("subsistence", "means", "excess"), `"heads":1,"standard":80000,"verified":%d`
	admit := first("membership", "admit", "few_attending", "few_in_favour")
	counts := `"entitled":20,"attending":%d,"in_favour":%d`
	party := first("resolution", "party_meeting", "few_members", "few_members_agree")

	members := `"party_all":30,"party_present":%d,"party_ayes":%d`
	forum := first("resolution", "decide", "few_residents", "few_delegates", "few_agree")
	heads := `"forum":%q,"forum_all":60,"forum_present":%d,"forum_ayes":%d`
	for i, row := range [][2]string{
		{expenses(receipts, 50_000), "deputy_approves"},
		{expenses(receipts, 50_001), "chief_approves"},
		{relief(`"amount":200000`), "small"},
		{relief(`"amount":200001`), "large"},
		{remainder(`"amount":150000,"advanced":149999`), "pay"},
		{remainder(`"amount":150000,"advanced":150000`), ""},
		{means(income, 79_999), ""},
		{means(income, 80_000), "excess"},
		{admit(counts, 10, 10), "few_attending"},
		{admit(counts, 11, 10), "few_in_favour"},
		{admit(counts, 11, 11), ""},
		{party(members, 19, 19), "few_members"},
		{party(members, 20, 14), "few_members_agree"},
		{party(members, 20, 15), ""},
		{forum(heads, "居民会议", 30, 30), "few_residents"},
		{forum(heads, "居民会议", 31, 16), ""},
		{forum(heads, "居民代表会议", 39, 39), "few_delegates"},
		{forum(heads, "居民代表会议", 40, 20), "few_agree"},
		{forum(heads, "居民代表会议", 40, 21), ""},
	} {
		require.Equal(t, row[1], row[0], "row %d", i)
	}
}

func TestTemplatesComputeTheirAmounts(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		years, days int // before today
		amount      any
	}{
		{years: 80, days: -1, amount: nil},
		{years: 80, days: 0, amount: int64(10_000)},
		{years: 85, days: -1, amount: int64(10_000)},
		{years: 85, days: 0, amount: int64(20_000)},
		{years: 100, days: -1, amount: int64(20_000)},
		{years: 100, days: 0, amount: int64(600_000)},
	} {
		card := identity.NewCard(
			flow.SampleRegion,
			calendar.DateOf(flowtest.Friday).AddMonths(-12*row.years).AddDays(-row.days),
			1,
		)
		require.Equal(
			t,
			row.amount,
			flowtest.ReadAt(t, "allowance", "", fmt.Sprintf(`"card":%q`, card)).Derived["amount"],
			row,
		)
	}

	r := flowtest.ReadAt(t, "subsistence", "means", `"heads":3,"standard":80000,"verified":100000`)
	require.Equal(t, int64(140_000), r.Derived["grant"])
}

func TestACopyKeepsWhatTheLawFixesInItsTemplate(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*flow.Definition){
		"lift":       func(d *flow.Definition) { d.Line("vote").Open.Set["rule"] = "lift.two_thirds_heads" },
		"assembly":   func(d *flow.Definition) { d.Line("posted").Show.For.N = 7 },
		"membership": func(d *flow.Definition) { d.Line("few_in_favour").When[0].Share.Of = "attending" },
		"resolution": func(d *flow.Definition) { d.Line("decision_shown").Show.For.N = 7 },
	} {
		d := library.Template(name)
		change(d)
		require.NotEmpty(t, checker.CheckLaw(d), name)
	}
}

func TestBindingLeavesNoPlaceholder(t *testing.T) {
	t.Parallel()
	for _, name := range library.Templates() {
		d := library.Template(name)
		d.BindUnits([]flow.NamedUnit{{"A", "区民政局"}, {"B", "区住房和城乡建设局"}, {"C", "区市场监督管理局"}, {"D", "区城市管理局"}})
		for _, role := range d.OwnPosts() {
			d.ReplacePost(role, procedure.StreetOffice)
		}
		require.False(t, d.NeedsBinding(), name)
	}
}

func TestEverydayTemplatesHaveNoFindings(t *testing.T) {
	t.Parallel()
	for _, d := range []*flow.Definition{
		library.Template("simple"),
		library.Template("leave"),
		library.Template("expenses"),
		library.Template("claim"),
		library.StreetTemplate("report"),
	} {
		t.Run(d.Template, func(t *testing.T) {
			t.Parallel()
			proof := checker.Check(d)
			require.Empty(t, proof.Flaws)
			require.Empty(t, proof.Doubts)
			require.Empty(t, checker.CheckVacancies(d.Expand(), func(r procedure.Role) bool {
				return r.Level() != procedure.Department
			}))
		})
	}
}

// The server refuses only the answer Unfounded while an objection is upheld.
func TestTemplatesCallObjectionsUnfoundedByOneCode(t *testing.T) {
	t.Parallel()
	found := 0
	for _, name := range library.Templates() {
		d := library.Template(name).Expand()
		for _, l := range d.Lines() {
			if l.ObjectionStage() == "" {
				continue
			}
			for _, a := range d.Stage(l.ObjectionStage()).Answers {
				if strings.Contains(a.Label+a.Said, "不成立") {
					found++
					require.Equal(t, flow.Unfounded, a.Answer, name)
				}
			}
		}
	}
	require.NotZero(t, found)
}

func TestTheWorkflowOfATransferDoesNotGetTheMembersName(t *testing.T) {
	t.Parallel()
	facts := library.Template("transfer").Expand().Facts(flow.Values{{Name: "member", Is: "丁一"}}, procedure.Holder{})
	require.Contains(t, facts.Title, "丁一")
	require.Empty(t, facts.Values.Get("member").Is)
}
