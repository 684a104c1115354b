package purchase

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

func disclosed(l caseLog) purchases.Disclosure {
	l.t.Helper()
	d, err := intake{}.Disclose(encoded(l.t, l.form), l.events)
	require.NoError(l.t, err)
	return d
}

func lastDisclosed(l caseLog) purchases.Notice {
	notices := disclosed(l).Notices
	return notices[len(notices)-1]
}

func TestOpenDataFollowsTheStepsThatWerePublic(t *testing.T) {
	t.Parallel()
	c := courseOf(t)
	type steps = []purchases.Step

	invited, awarded := purchases.Invited, purchases.Awarded
	for name, row := range map[string]struct {
		log  caseLog
		want steps
	}{
		"ended unannounced": {c.preparing.close(procedure.Withdrawn), steps{}},
		"planned": {
			c.preparing.post(NoticeNeed).post(NoticeIntent).close(procedure.Withdrawn),
			steps{purchases.Planned, purchases.Cancelled},
		},
		"ended with a notice": {
			c.invited.post(NoticeVoid).close(procedure.Withdrawn),
			steps{invited, purchases.Cancelled},
		},
		"ended after a failure": {c.opened.fail().close(procedure.Rejected), steps{invited, purchases.Failed}},
		"resumed":               {c.opened.fail().goBack(), steps{invited}},
		"ended with a contract": {c.signed.close(procedure.Withdrawn), steps{invited, awarded, purchases.Contracted}},
	} {
		got := steps{}
		for _, n := range disclosed(row.log).Notices {
			got = append(got, n.Step)
		}
		require.Equal(t, row.want, slices.Compact(got), name)
	}
}

func TestOpenDataStatesTheTermsButNoPeople(t *testing.T) {
	t.Parallel()
	c := courseOf(t, func(f *Form) { f.Ceiling, f.OpenAt = 950_000_00, "09:30" })
	f := c.invited.form
	need, intent := lastDisclosed(c.preparing.post(NoticeNeed)), lastDisclosed(c.preparing.post(NoticeIntent))
	require.Equal(t, f.Need, need.Need)
	require.Equal(t, int64(0), need.Budget)
	require.Equal(t, f.Budget, intent.Budget)

	n := lastDisclosed(c.invited)
	require.Equal(t, "CG-1", n.Process)
	require.Equal(t, f.Item, n.Item)
	require.Equal(t, f.Ceiling, n.Ceiling)
	require.Equal(t, f.Closes(), n.Closes)
	require.Equal(t, purchases.HighestScore, n.Basis)
	require.Empty(t, n.Change)
	says(t, n.Criteria, "价格 20 分")

	changed := c.invited.typed(func(f *Form) { f.Place, f.Contact.Name = "302 室", "周七" }).
		answer(Change, procedure.Publish).post(NoticeChange)
	require.Equal(t, "更正内容：更正联系电话。\n地点原为：街道办事处 301 室\n地点现为：302 室", lastDisclosed(changed).Change)
	require.Equal(t, purchases.LowestPrice,
		lastDisclosed(courseOf(t, func(f *Form) { f.Channel = rules.Negotiation }).invited).Basis)

	sole := lastDisclosed(courseOf(t, func(f *Form) { f.Channel = rules.SoleSource }).invited)
	require.Zero(t, sole.Basis)
	require.Zero(t, sole.Closes)
}

func TestOpenDataFollowsTheAwardInForce(t *testing.T) {
	t.Parallel()
	c := courseOf(t, func(f *Form) { f.ContractNo = "HT-1" })
	first := lastDisclosed(c.awarded)
	require.Equal(t, []purchases.PublicAward{
		{ID: first.ID, Firms: []purchases.ConsortiumMember{{Name: "丙", Code: codeD}}, Fen: 912_000_00},
	}, first.Awards)
	require.Equal(t, []purchases.ConsortiumMember{
		{Name: "甲"},
		{Name: "乙", Code: codeC},
		{Name: "丙", Code: codeD},
		{Name: "丁"},
	}, first.Tenderers)
	require.Empty(t, first.Withdrawn)

	contract := lastDisclosed(c.signed)
	require.Equal(t, first.ID, contract.Award)
	require.Equal(t, "HT-1", contract.Contract.Number)
	require.Equal(t, day(t, "2026-11-20"), contract.Contract.Signed)
	for _, l := range []caseLog{c.declined.award(2), c.awarded.fail(), c.awarded.close(procedure.Withdrawn)} {
		require.Equal(t, []string{first.ID}, lastDisclosed(l).Withdrawn)
	}

	retry := lastDisclosed(c.awarded.fail().invite())
	require.Equal(t, []string{"CG-1-r2", "CG-1"}, []string{retry.Process, retry.Retries})
}

func TestOpenDataLinksLotsAndRenewals(t *testing.T) {
	t.Parallel()
	project, lots := projectWithLots(t)
	require.Equal(t, []string{"CG-1-1", "CG-1-2"}, disclosed(project).Parts)
	require.Equal(t, purchases.InvitedLot{
		Title:   "助餐",
		Need:    "每日送餐",
		Budget:  700_000_00,
		Ceiling: 680_000_00,
	}, lastDisclosed(project).Lots[0])
	notices := disclosed(lots[0].invite().fail().invite()).Notices
	require.Equal(t,
		[]string{"CG-1  1", "CG-1  1", "CG-1-1-r2 CG-1 0"},
		slicex.Map(notices, func(n purchases.Notice) string {
			return fmt.Sprintf("%s %s %d", n.Process, n.Retries, n.Lot)
		}),
	)

	r := current(t)
	secondYear(r)
	d := disclosed(filedAs(t, "CG-2", r.Form).pass(Signature, procedure.Submit).post(NoticeContract))
	n := d.Notices[0]
	require.Equal(t, "CG-1", d.Renews)
	require.Equal(t, rules.SoleSource, n.Channel)
	require.Equal(t, n.ID, n.Award)
	require.Equal(t, int64(900_000_00), n.Awards[0].Fen)
	require.Equal(t, time.Time{}, n.Closes)
	says(t, n.Renewal, "原合同的采购方式为竞争性磋商。本合同是 CG-1")
}
