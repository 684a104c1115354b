package stores

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/personal"
	pollstore "gongzhi/internal/polls/store"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

var periods = personal.Periods{Phones: 100, Names: 400}

// keptRolls are two rolls whose cases have begun.
type keptRolls struct {
	bundle
	t *testing.T
}

func keepRolls(t *testing.T, b bundle) keptRolls {
	t.Helper()
	saveRolls(t, b)
	for _, number := range []string{voteOf, electorateOf} {
		_, err := b.Append(t.Context(), number, storetest.NewScript(number).Events)
		require.NoError(t, err)
	}
	return keptRolls{b, t}
}

// end ends both cases today.
func (k keptRolls) end() {
	k.t.Helper()
	for _, number := range []string{voteOf, electorateOf} {
		s := storetest.NewScript(number).Add(procedure.CaseClosed, procedure.SystemEngine, "", procedure.Closed{
			Outcome: procedure.Outcome{State: procedure.Completed},
		})
		_, err := k.Append(k.t.Context(), number, s.Events)
		require.NoError(k.t, err)
	}
}

// after erases on some days from today, and says all that can still be read.
func (k keptRolls) after(p personal.Periods, days ...int) string {
	k.t.Helper()
	for _, day := range days {
		require.NoError(k.t, k.EraseExpired(k.t.Context(), p, storetest.Now.AddDate(0, 0, day)))
	}
	var left people
	require.NoError(k.t, left.read(k.t.Context(), k.bundle))
	return fmt.Sprint(left.Lines, left.Voters, left.Found, left.Objections, left.Papers, len(left.Sheets),
		left.Electors, left.Elected, left.Appeals)
}

// testErasure: telephones and then names go on their day and not one earlier. What is counted and proven stays.
func testErasure(t *testing.T, bundle bundle) {
	ctx, k := t.Context(), keepRolls(t, bundle)
	for id, content := range map[string]string{"photo": "own", "list": "shared", "plan": "shared"} {
		require.NoError(t, bundle.SaveAttachment(ctx, record.Attachment{
			ID:     id,
			Name:   id,
			SHA256: content,
			At:     storetest.Now,
		}))
	}
	for _, statement := range []string{
		"UPDATE attachments SET case_number = '" + voteOf + "', ballot = (id <> 'plan')",
		"UPDATE electorates SET settled = TRUE",
	} {
		storetest.Exec(t, bundle.Bundle, statement)
	}
	counted := func() []any {
		masked, err1 := bundle.MaskedVoters(ctx, voteOf, "", 1000)
		leaves, err2 := bundle.Leaves(ctx, voteOf, 0, 10)
		totals, err3 := bundle.CountBallots(ctx, voteOf)
		shares, err4 := bundle.Compositions(ctx, []string{electorateOf})
		require.NoError(t, errors.Join(err1, err2, err3, err4))
		return []any{masked, leaves, totals, shares}
	}
	former := func() string {
		f, err := bundle.PreviousRoll(ctx, "XW-BX-2027-001", electorate.Place{
			District:  "XW",
			Community: "0201",
			Day:       "2027-12-01",
		})
		require.NoError(t, err)
		return f.Case
	}
	before := counted()
	require.Contains(t, k.after(periods, 1000, 2000), "1990000", "a running case has no period")
	k.end()

	require.Contains(t, k.after(periods, 100, 101, 101+personal.Grace), "1990000")
	require.NotContains(t, k.after(periods, 102+personal.Grace), "1990000")
	named := k.after(periods, 400, 401, 401+personal.Grace)
	require.Equal(t, electorateOf, former())
	anonymous := k.after(periods, 402+personal.Grace, 500)
	for _, text := range []string{"示例-户主", "99010", "1-1599", "面积不对", "已核对", "示例-选", "7-101", "吴四", "漏了我"} {
		require.Contains(t, named, text)
		require.NotContains(t, anonymous, text)
	}
	require.Empty(t, storetest.Dump(t, bundle.Bundle, "poll_lines", "poll_sheets", "roll_texts"))
	require.Empty(t, former(), "no by-election takes it over")
	require.Equal(t, before, counted())

	var removed []string
	require.Error(t, bundle.RemoveErasedFiles(ctx, func(context.Context, string) error {
		return errors.New("not now")
	}))
	for range 2 {
		require.NoError(t, bundle.RemoveErasedFiles(ctx, func(_ context.Context, key string) error {
			removed = append(removed, key)
			return nil
		}))
	}
	require.Equal(t, []string{"own"}, removed)
	require.Len(t, storetest.Dump(t, bundle.Bundle, "attachments"), 1)

	require.Equal(t, []string{
		"联系电话保存期满，30 天以后删除 " + voteOf, "删除期满的联系电话 " + voteOf,
		"姓名、住址和证件号码保存期满，30 天以后删除 " + voteOf, "删除期满的姓名、住址和证件号码 " + voteOf,
	}, storetest.AuditLines(t, bundle.Bundle, record.AuditFilter{Of: voteOf}))
	auditEntries, err := bundle.VerifyAuditLog(ctx)
	require.NoError(t, err)
	require.True(t, auditEntries.IsIntact())
	storetest.Refused(t, bundle.HoldRoll(ctx, voteOf, true, personal.Hold{By: "示例-审", Why: "太迟", At: storetest.Now}),
		"roll.erased")
}

// testErasureWaits: a hold, a longer period and a clock that was wrong each take an announcement back.
func testErasureWaits(t *testing.T, b bundle) {
	k := keepRolls(t, b)
	k.end()
	require.Contains(t, k.after(periods, 9000, 1, 500), "1990000", "the clock was wrong once")
	require.Contains(t, k.after(personal.Periods{}, 600), "1990000", "kept for ever")
	require.Contains(t, k.after(periods, 700), "1990000", "announced anew")

	hold := personal.Hold{By: "示例-审", Why: "诉讼未了", At: storetest.Now.UTC()}
	require.NoError(t, b.HoldRoll(storetest.Administers(t, storetest.Now), voteOf, true, hold))
	left := k.after(periods, 800, 900)
	require.Contains(t, left, "1990000")
	require.NotContains(t, left, "示例-选", "the other roll is not held")
	_, held, err := b.Erasures(t.Context(), voteOf)
	require.NoError(t, err)
	require.Equal(t, &hold, held)

	require.NoError(t, b.HoldRoll(storetest.Administers(t, storetest.Now), voteOf, false, hold))
	require.Contains(t, k.after(periods, 901), "1990000")
	require.NotContains(t, k.after(periods, 902+personal.Grace), "示例-户主")
	require.Contains(t, storetest.AuditLines(t, b.Bundle, record.AuditFilter{Of: voteOf}), "暂缓删除名单 "+voteOf+" 原因:→诉讼未了")
}

// testMissingFeature: a program without the store of elections erases the rolls of polls, and leaves those of
// elections for a later one.
func testMissingFeature(t *testing.T, b bundle) {
	k := keepRolls(t, b)
	k.end()
	partial := storetest.OpenURL(t, b.URL)
	pollstore.New(partial.Core)
	for _, day := range []int{401, 402 + personal.Grace} {
		require.NoError(t, partial.EraseExpired(t.Context(), periods, storetest.Now.AddDate(0, 0, day)))
	}
	require.NotContains(t, k.after(periods), "示例-户主")
	require.Contains(t, k.after(periods), "示例-选")
	require.NotContains(t, k.after(periods, 500, 501+personal.Grace), "示例-选")
}
