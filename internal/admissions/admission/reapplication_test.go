package admission

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// afterRejection returns a district in which the joint meeting has rejected application() as ZR-1, which has this
// many reapplications.
func afterRejection(reapplications int, later ...procedure.Filed) records {
	first := filed("ZR-1", procedure.Rejected, application())
	first.Followers = reapplications
	return records{
		cases:  append([]procedure.Filed{first}, later...),
		events: []procedure.Event{answered("a", 1, procedure.Object, "属部门\n自身职责。")},
	}
}

func withNewFacts(f *Form) { f.NewFacts = "经费已经落实" }

func TestWhatRepeatsARejectedApplication(t *testing.T) {
	t.Parallel()
	between := func(start, end string) func(*Form) {
		return func(f *Form) { f.Start, f.End = day(start), day(end) }
	}

	c := Context{Rejected: []Rejected{{Number: "ZR-1", Own: true, Form: application()}}}
	for name, tc := range map[string]formCase{
		"the same":                     {func(*Form) {}, "ZR-1"},
		"other punctuation":            {func(f *Form) { f.Title = "协助 燃气安全入户宣传。" }, "ZR-1"},
		"another title":                {func(f *Form) { f.Title = "协助用电安全入户宣传" }, ""},
		"other communities":            {func(f *Form) { f.Communities = []string{"0201"} }, ""},
		"other content":                {func(f *Form) { f.Content = "只张贴一次" }, ""},
		"other content with new facts": {func(f *Form) { f.Content, f.NewFacts = "只张贴一次", "减少了工作" }, "ZR-1"},
		"less than six months later":   {between("2027-06-13", "2027-06-30"), "ZR-1"},
		"six months later":             {between("2027-06-14", "2027-06-30"), ""},
		"less than six months earlier": {between("2026-06-15", "2026-06-30"), "ZR-1"},
		"six months earlier":           {between("2026-06-14", "2026-06-30"), ""},
		"much earlier but overlapping": {between("2026-01-05", "2026-12-14"), "ZR-1"},
	} {
		require.Equal(t, tc.want, changed(tc.change).findRepeatedRejection(c), name)
	}

	c.Rejected[0].Own = false
	require.Empty(t, application().findRepeatedRejection(c), "of another department")
}

func TestAReapplicationWithoutNewFactsOrForTheSecondTimeIsWarnedOf(t *testing.T) {
	t.Parallel()
	const rejected = "该事项曾提出申请（ZR-1），联席会议不予准入"
	// its readers may not open ZR-1, so it quotes no reason
	const allowed = "warn admission.reapplies reapplies " + rejected + "。本办件为再次申请"
	const needsFacts = allowed + "\nwarn admission.new_facts new_facts 再次申请未写明新的事实"
	const third = allowed + "\nwarn admission.reapplies_again reapplies 本次为该事项的第 3 次申请，未通过的事项一般只再申请 1 次"
	other := filed("ZR-2", procedure.Executing, changed(func(f *Form) { f.Title = "流动人口登记" }))
	for name, tc := range map[string]formCase{
		"unchanged":          {func(*Form) {}, needsFacts},
		"filed as a renewal": {func(f *Form) { f.Renews = "ZR-2" }, needsFacts},
		"with new facts":     {withNewFacts, allowed},
	} {
		check := afterRejection(0, other).check(t, encode(changed(tc.change)), clerk())
		requireObjections(t, tc.want, check.Findings, name)
		require.Equal(t, map[string]any{"reapplies": "ZR-1"}, check.Derived, name)
		require.Contains(t, notes(check.Findings), "上次不予准入的理由：属部门 自身职责", name)
	}
	requireObjections(t, third, afterRejection(1).check(t, encode(changed(withNewFacts)), clerk()).Findings, "again")

	supplementing := clerk()
	supplementing.Case = "ZR-3"
	named := changed(func(f *Form) { f.Reapplies, f.NewFacts = "ZR-1", "经费已经落实" })
	requireObjections(t, allowed, afterRejection(1).check(t, encode(named), supplementing).Findings,
		"the reapplication itself")
	requireObjections(t, third, afterRejection(2).check(t, encode(named), supplementing).Findings, "it stays the third")
	require.Nil(t, afterRejection(0).check(t, encode(application()), supplementing).Derived,
		"a filed case does not become a reapplication")
	require.Nil(t, afterRejection(0).check(t, encode(named), clerk()).Derived)

	unexplained := afterRejection(0)
	unexplained.events = nil
	require.NotContains(t, fmt.Sprint(unexplained.check(t, encode(application()), clerk()).Findings), "理由")
}

func TestAReapplicationNamesARejectedCaseOfItsUnit(t *testing.T) {
	t.Parallel()
	r := records{cases: []procedure.Filed{filed("ZR-1", procedure.Withdrawn, application())}}
	for number, want := range map[string]string{
		"ZR-1": "warn admission.reapplies_state reapplies 办件 ZR-1 的办理结果并非「未通过」，请核对编号",
		"ZR-9": "block admission.reapplies_unknown reapplies 未找到本单位的办件 ZR-9",
	} {
		requireObjections(t, want,
			r.check(t, encode(changed(func(f *Form) { f.Reapplies = number })), clerk()).Findings, number)
	}
}

func TestReapplicationsAreCountedOnTheFirstApplication(t *testing.T) {
	t.Parallel()
	r := afterRejection(1, filed("ZR-2", procedure.Rejected, changed(func(f *Form) { f.Reapplies = "ZR-1" })))
	third := encode(changed(func(f *Form) { f.Reapplies, f.NewFacts = "ZR-2", "又有变化" }))
	require.Contains(t, codes(r.check(t, third, clerk()).Findings), "admission.reapplies_again")

	filing, title, err := Intake(r).File(t.Context(), third, clerk(), time.Time{})
	require.NoError(t, err)
	require.Equal(t, application().Title, title)
	require.Equal(t, "ZR-1", filing.Follows)
	require.Zero(t, filing.Most, "the store sets no limit")
	require.JSONEq(t, string(encode(application().Facts("单位CG"))), string(filing.Facts))
}

func TestAdmissionRejectionCountsUntilTheMatterIsAdmitted(t *testing.T) {
	t.Parallel()
	renamed := changed(func(f *Form) { f.Title, f.Reapplies = "流动人口登记", "ZR-1" })
	foreign := filed("ZR-2", procedure.Completed, application())

	foreign.Unit = "MZ"
	earlier := afterRejection(1)
	earlier.cases = append([]procedure.Filed{filed("ZR-0", procedure.Completed, application())}, earlier.cases...)
	for name, c := range map[string]struct {
		district records
		counts   bool
	}{
		"admitted":                    {afterRejection(1, filed("ZR-2", procedure.Executing, application())), false},
		"admitted under another name": {afterRejection(1, filed("ZR-2", procedure.Completed, renamed)), false},
		"admitted and revoked":        {afterRejection(1, filed("ZR-2", procedure.Revoked, application())), false},
		"not accepted":                {afterRejection(1, filed("ZR-2", procedure.Refused, application())), true},
		"admitted for another unit":   {afterRejection(1, foreign), true},
		"admitted before":             {earlier, true},
	} {
		found := c.district.check(t, encode(application()), clerk()).Findings
		require.Equal(t, c.counts, slices.Contains(codes(found), "admission.reapplies_again"), name)
	}
}

func TestThreeAlikeRejectionsAreNamedIfTheyAreOwnOrShareACommunity(t *testing.T) {
	t.Parallel()
	elsewhere := Form{Communities: []string{"0201"}}
	var ch checker

	ch.checkReapplication(application(), Context{
		Rejected: []Rejected{
			{Number: "ZR-5", Form: elsewhere},
			{Number: "ZR-4", Own: true, Form: elsewhere},
			{Number: "ZR-3", Form: application()},
			{Number: "ZR-2", Own: true},
			{Number: "ZR-1", Own: true},
		},
	})
	require.Equal(t, slicex.Map([]string{"ZR-4", "ZR-3", "ZR-2"}, func(number string) string {
		return "warn admission.rejected_alike title 曾申请类似事项（" + number + "），联席会议决定不予准入。请核对是否为同一事项"
	}), objections(ch.Findings))
}

func TestManyAlikeRejectionsDoNotHideOneOfTheSameTitle(t *testing.T) {
	t.Parallel()
	rejectedAs := func(title string, n int) (cases []procedure.Filed) {
		for i := range n {
			cases = append(cases,
				filed(fmt.Sprint(title, i), procedure.Rejected, changed(func(f *Form) { f.Title = title })))
		}
		return cases
	}

	find := func(cases ...[]procedure.Filed) []Rejected {
		found, err := intake{records{cases: slices.Concat(cases...)}}.findRejected(t.Context(), application(), clerk())
		require.NoError(t, err)
		return found
	}

	title := application().Title
	found := find(rejectedAs(title, 1), rejectedAs(title+"活动", 25), rejectedAs("流动人口登记", 1))
	require.Len(t, found, 21)
	require.Equal(t, title+"活动", found[0].Form.Title)
	require.Equal(t, title, found[20].Form.Title)
	require.Len(t, find(rejectedAs(title, 41)), 40)
}

func TestTheReasonOfARejectionIsCutShort(t *testing.T) {
	t.Parallel()
	s, err := Fold([]procedure.Event{
		answered("a", 1, procedure.Object, strings.Repeat("理", 121)),
		answered("b", 1, procedure.Agree, "同意"),
	})
	require.NoError(t, err)
	require.Equal(t, strings.Repeat("理", 120)+"…", s.rejectionReason())
}

func TestARejectionSaysWhetherOneMayApplyAgain(t *testing.T) {
	t.Parallel()
	for most, advice := range []string{"", "；如有新的事实，可再申请一次", "；如有新的事实，可再申请"} {
		require.Equal(t, "联席会议不予准入"+advice, Rejection(map[string]int64{Reapplications: int64(most)}).Result)
	}
}
