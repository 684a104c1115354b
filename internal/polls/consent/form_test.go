package consent

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func good() Form {
	return Form{
		Version:   versions.Latest(),
		LegalKind: Owners278,
		Estate:    "听雨花园",
		Title:     "外墙改造",
		Question:  "是否同意？",
		Rule:      "cc278.special",
		Counting:  rules.ByOwner,
		BuyerKey:  rules.ExactSet,
		Silent:    rules.SilentAbsent,
		Proxy:     true,
		Proposer:  ByCommittee,
	}
}

func refusals(f Form) []string {
	var out []string
	for _, x := range Check(f, Context{Today: day("2026-11-22")}) {
		if x.Level == procedure.Block {
			out = append(out, x.Code)
		}
	}
	return out
}

func day(s string) calendar.Date {
	d, err := calendar.ParseDate(s)
	if err != nil {
		panic(err)
	}
	return d
}

func TestCheck(t *testing.T) {
	t.Parallel()
	require.Empty(t, refusals(good()))
	for name, tc := range map[string]struct {
		change func(*Form)
		code   string
	}{
		"no estate": {func(f *Form) { f.Estate = " " }, "form.required"},
		"a question too long": {
			func(f *Form) { f.Question = string(slices.Repeat([]rune{'问'}, 301)) },
			"form.required",
		},
		"no legal kind":   {func(f *Form) { f.LegalKind = "" }, "consent.animal"},
		"an unknown rule": {func(f *Form) { f.Rule = "cc278.easy" }, "consent.rule"},
		"a rule of another kind": {
			func(f *Form) { f.Rule, f.Counting = "seed75.of_all", rules.ByHousehold },
			"consent.rule",
		},
		"an owners' rule by household": {func(f *Form) { f.Counting = rules.ByHousehold }, "consent.counting"},
		"an unknown mode of silence":   {func(f *Form) { f.Silent = "yes" }, "consent.rule"},
		"a cost too long": {
			func(f *Form) { f.Cost = string(slices.Repeat([]rune{'费'}, MaxCost+1)) },
			"consent.cost",
		},
		"an effect too long": {
			func(f *Form) { f.Effect = string(slices.Repeat([]rune{'费'}, MaxEffect+1)) },
			"consent.effect",
		},
		"an extension of 91 days":          {func(f *Form) { f.Extension = MaxExtension + 1 }, "consent.extension"},
		"a meeting after a vote of owners": {func(f *Form) { f.AffectsAll = true }, "consent.affects_all"},
		"a negative extension":             {func(f *Form) { f.Extension = -1 }, "consent.extension"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := good()
			tc.change(&f)
			require.Equal(t, []string{tc.code}, refusals(f))
		})
	}
}

// What is doubtful in law is said, and does not block.
func TestCheck_FollowMajorityIsWarnedAbout(t *testing.T) {
	t.Parallel()
	f := good()
	f.Silent = rules.SilentFollows
	require.True(t, slices.ContainsFunc(Check(f, Context{Today: day("2026-11-22")}), func(x procedure.Finding) bool {
		return x.Level == procedure.Warn && x.Code == "consent.silent"
	}))
}

// A stored form that chooses nothing has the defaults that the law and the estate have.
func TestParse_Defaults(t *testing.T) {
	t.Parallel()
	f, err := Parse([]byte(
		`{"animal":"OWNER_278","estate":"一","title":"二","question":"三","rule":"cc278.special","counting":"owner"}`,
	))
	require.NoError(t, err)
	require.Equal(t, rules.ExactSet, f.BuyerKey)
	require.Equal(t, rules.SilentAbsent, f.Silent)
	_, err = Parse([]byte(`{"animal":"OWNER_278","quorum":1}`))
	require.Error(t, err)
	facts, err := f.Facts(procedure.Actor{Unit: "0103", Role: procedure.OwnersCommittee}, 3)
	require.NoError(t, err)
	require.True(t, facts.Hidden, "nobody reads before the close how people vote")
}

// Whoever wants the running result says so, and the notice says it to everybody.
func TestFacts_Open(t *testing.T) {
	t.Parallel()
	for hidden, says := range map[bool]string{true: "也无法查询各户的表决意见", false: "和审计均可随时查看各选项的票数和各户的表决意见"} {
		form := good()
		form.Hidden = &hidden
		facts, err := form.Facts(procedure.Actor{Unit: "0103", Role: procedure.OwnersCommittee}, 3)
		require.NoError(t, err)
		require.Equal(t, hidden, facts.Hidden)
		require.Contains(t, facts.describeChoiceReaders("公布票数。"), says)
		facts.Sealed = false
		require.Empty(t, facts.describeChoiceReaders(""), "a notice of a vote that was filed before stays as it was")
	}
}

// A stored form that does not say how areas are published has the exact totals, and its notice has the roll's warning.
func TestFacts_Areas(t *testing.T) {
	t.Parallel()
	for areas, withheld := range map[string]bool{"": false, AreasExact: false, AreasThresholds: true} {
		form := good()
		form.Areas = areas
		facts, err := form.Facts(procedure.Actor{Unit: "0103", Role: procedure.OwnersCommittee}, 3)
		require.NoError(t, err)
		require.Equal(t, withheld, facts.WithholdAreas)
		require.Contains(t, facts.describeChoiceReaders("可能算得出。"), "可能算得出。")
		require.NotContains(t, facts.describeChoiceReaders("可能算得出。"), "看不出")
	}

	form := good()
	form.Areas = "rounded"
	require.Contains(t, Check(form, Context{}), procedure.Finding{
		Level:   procedure.Block,
		Code:    "consent.areas",
		Field:   "areas",
		Message: "请选择各选项面积的公布方式。",
	})
}

// Only a count by owner has areas. The organiser is warned where their exact totals will be published.
func TestCheck_AreasAreWarnedAbout(t *testing.T) {
	t.Parallel()
	warned := func(areas string, counting rules.Counting, platform string) bool {
		found := Check(Form{Areas: areas, Counting: counting, Platform: platform}, Context{})
		return slices.ContainsFunc(found, func(x procedure.Finding) bool {
			return x.Level == procedure.Warn && x.Code == "consent.areas"
		})
	}
	require.True(t, warned(AreasExact, rules.ByOwner, ""))
	require.False(t, warned(AreasExact, rules.ByHousehold, ""))
	require.False(t, warned(AreasThresholds, rules.ByOwner, ""))
	require.True(t, warned(AreasThresholds, rules.ByOwner, "省平台"))
	require.False(t, warned(AreasThresholds, rules.ByHousehold, "省平台"))
}

func TestAFormAtEveryLimitIsAccepted(t *testing.T) {
	t.Parallel()
	f := good()
	f.Estate = strings.Repeat("区", 60)
	f.Title = strings.Repeat("事", 60)
	f.Question = strings.Repeat("问", 300)
	f.Effect = strings.Repeat("做", 500)
	f.Cost = strings.Repeat("费", 200)
	f.Extension = 90
	require.Empty(t, refusals(f))
	f.Estate += "区"
	f.Title += "事"
	require.Equal(t, []string{
		finding(procedure.Block, "estate", "请填写小区、楼栋或单元，最多 60 字。"),
		finding(procedure.Block, "title", "请填写事项名称，最多 60 字。"),
	}, findingsOf("form.required", Check(f, Context{})))
}

func TestWhatAFormIsWarnedOf(t *testing.T) {
	t.Parallel()
	hidden, open := true, false
	for name, c := range map[string]struct {
		change func(*Form)
		want   []string
	}{
		"nothing":                      {func(*Form) {}, nil},
		"neither an effect nor a cost": {func(f *Form) { f.Cost = " " }, []string{"consent.effect"}},
		"an effect without a cost":     {func(f *Form) { f.Cost, f.Effect = "", "更换保温层" }, nil},
		"open totals":                  {func(f *Form) { f.Hidden = &open }, []string{"consent.late_entry"}},
		"hidden totals":                {func(f *Form) { f.Hidden = &hidden }, nil},
		"open totals on a platform":    {func(f *Form) { f.Hidden, f.Platform = &open, "省平台" }, nil},
		"owners without a proxy":       {func(f *Form) { f.Proxy = false }, []string{"consent.proxy"}},
		"no proxy on a platform":       {func(f *Form) { f.Proxy, f.Platform = false, "省平台" }, nil},
		"a platform without a choice":  {func(f *Form) { f.Platform = "省平台" }, nil},
		"thresholds only":              {func(f *Form) { f.Areas = AreasThresholds }, nil},
		"a meeting after a vote of residents": {
			func(f *Form) {
				f.LegalKind = Resident
				f.Rule = "seed75.of_all"
				f.Counting = rules.ByHousehold
				f.Proxy = false
				f.Proposer = ByResidents
				f.AffectsAll = true
			},
			nil,
		},
	} {
		f := good()
		f.Cost = "60 万元"
		c.change(&f)
		var warned []string
		for _, x := range Check(f, Context{}) {
			if x.Level != procedure.Fine {
				warned = append(warned, x.Code)
			}
		}
		require.Equal(t, c.want, warned, name)
	}
}

func TestTheFilerSeesTheRuleAsTheNoticeWillStateIt(t *testing.T) {
	t.Parallel()
	rule, err := goodFacts(t).Rule.Notice(rules.ByOwner)
	require.NoError(t, err)
	require.Equal(t, []string{
		finding(procedure.Fine, "rule", "公告将写明："+rule),
	}, findingsOf("consent.notice", Check(good(), Context{})))
}

func TestAreasAreWithheldOnlyInACountByOwnerThatIsHeldHere(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*Form){
		"by household":  func(f *Form) { f.Counting = rules.ByHousehold },
		"on a platform": func(f *Form) { f.Platform = "省平台" },
	} {
		f := good()
		f.Areas = AreasThresholds
		change(&f)
		facts, err := f.Facts(procedure.Actor{}, 0)
		require.NoError(t, err, name)
		require.False(t, facts.WithholdAreas, name)
	}
}
