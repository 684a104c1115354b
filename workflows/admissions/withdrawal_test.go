package admissions

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// withdrawalScripts withdraw an admitted emergency before its payment, before its first handover and in its execution.
func withdrawalScripts() []wt.Script {
	script := func(name string, played int, moment string) wt.Script {
		withdrawal := wt.Does(moment, "", wt.Withdrawing(wt.Clerk))
		return wt.Script{
			Name:   "admission-emergency-withdrawn-" + name,
			Start:  wt.Monday,
			Filing: emergency("2026-10-30"),
			State:  procedure.Cancelled,
			Scenes: slices.Insert(admitted(), played, withdrawal),
		}
	}
	return []wt.Script{
		script("listed", 6, "2026-09-14 15:00"),
		script("funded", 7, "2026-09-15 15:00"),
		script("executing", 9, "2026-09-16 15:00"),
	}
}

func TestWithdrawal_AnEmergencyLeavesTheListAtOnceAndClosesWhenItIsPaid(t *testing.T) {
	t.Parallel()
	for _, s := range withdrawalScripts() {
		c := family.PerformOnce(t, s)

		withdrawal := c.Of(procedure.CaseWithdrawn)[0]
		require.Equal(t, wt.Clerk, withdrawal.Actor, s.Name)
		removal := c.Of(procedure.ListPublished)[1]
		require.Equal(t, wt.When(withdrawal), wt.When(removal), s.Name)
		require.Contains(t, wt.Payload[procedure.Published](removal).Why, "撤销", s.Name)
		require.Equal(t, "2026-09-18 10:00", wt.When(c.Of(procedure.CaseClosed)[0]), s.Name)
	}
}

func TestWithdrawal_DoesNotEndThePaymentOfARefusedEmergency(t *testing.T) {
	c := wt.NewParallel(t)
	c.Say("2026-09-07 10:00", "formal-review", wt.Office, procedure.Refuse, "")
	c.Order("2026-09-08 10:00", wt.Withdrawing(wt.Clerk), "")
	c.Say("2026-09-09 10:00", "funding", wt.Clerk, procedure.Paid, "")
	c.Say("2026-09-10 10:00", "handover", wt.Director("0101"), procedure.Received, "")
	c.Say("2026-09-10 11:00", "handover", wt.Director("0102"), procedure.Received, "")

	o := c.Play(Admission, emergency("2026-10-30"))

	require.Equal(t, procedure.Refused, o.State)
}

func TestWithdrawal_AnEmergencyThatHasRunToItsEndIsCompleted(t *testing.T) {
	t.Parallel()
	withdrawal := wt.Does("2026-09-17 15:00", "", wt.Withdrawing(wt.Clerk))

	c := family.PerformOnce(t, wt.Script{
		Name:   "admission-emergency-withdrawn-ended",
		Start:  wt.Monday,
		Filing: emergency("2026-09-16"),
		State:  procedure.Completed,
		Scenes: slices.Insert(admitted(), 9, withdrawal),
	})

	require.Len(t, c.Of(procedure.CaseWithdrawn), 1)
	require.Contains(t, wt.Payload[procedure.Published](c.Of(procedure.ListPublished)[1]).Why, "到期自动退出")
	require.Equal(t, procedure.Completed, wt.Payload[procedure.Closed](c.Of(procedure.CaseClosed)[0]).Outcome.State)
}

func TestWithdrawal_StopsTheWorkWhileAddedMoneyIsUnpaid(t *testing.T) {
	t.Parallel()
	filing := withAmount(0)
	filing.Facts = wt.SetFacts(filing.Facts, map[string]any{"urgent": true, "start": "2026-09-07"})

	c := family.PerformOnce(t, wt.Script{
		Name:   "admission-emergency-withdrawn-money-added",
		Start:  wt.Monday,
		Filing: filing,
		State:  procedure.Cancelled,
		Scenes: slices.Concat(admitted()[:6], []wt.Scene{
			correctsAmount("2026-09-14 15:00", filing, 200_000),
			wt.Does("2026-09-15 15:00", "", wt.Withdrawing(wt.Clerk)),
			wt.Says("2026-09-16 10:00", "funding", procedure.Paid, wt.Clerk),
			wt.Says("2026-09-17 10:00", "handover", procedure.Received, wt.Director("0101"), wt.Director("0102")),
		}),
	})

	published := c.Of(procedure.ListPublished)
	removal := published[len(published)-1]
	require.Contains(t, wt.Payload[procedure.Published](removal).Why, "撤销")
	require.Equal(t, "2026-09-15 15:00", wt.When(removal))
	require.Equal(t, "2026-09-17 10:00", wt.When(c.Of(procedure.CaseClosed)[0]))
}

func TestWithdrawal_ThePageAndTheCaseAgreeOnWhatIsLeft(t *testing.T) {
	t.Parallel()
	family.CheckButtons(t, withdrawalScripts()[0])
}
