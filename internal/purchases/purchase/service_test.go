package purchase

import (
	"context"
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/rules"
)

func (purchased) WithContracts(_ context.Context, _ string, cases []rules.Bought) ([]rules.Bought, error) {
	return cases, nil
}

// booked is a signed purchase with the contract ledger.
type booked struct {
	purchases.Reads
	form Form
	book purchases.ContractBook
}

func (b booked) ContractBook(context.Context, string) (*purchases.ContractBook, error) {
	return &b.book, nil
}

func (b booked) Filed(context.Context, string) (*procedure.Filed, error) {
	raw, err := json.Marshal(b.form)
	return &procedure.Filed{Form: raw}, err
}

func (booked) Events(context.Context, string, int64, int) ([]procedure.Event, error) { return nil, nil }

// The steps of a termination stand on the book, and a part that has stopped is neither accepted nor paid.
func TestSettlesTermination(t *testing.T) {
	t.Parallel()
	total := int64(200_000_00)
	ended := purchases.ContractBook{
		Termination: "合同已解除。",
		Spent:       &total,
		Milestones:  []purchases.BookedMilestone{{Name: "第 1 期", Stopped: true}},
	}

	owing := ended
	overpaid := ended
	served := ended
	served.Milestones = []purchases.BookedMilestone{{Items: []purchases.AcceptedItem{{Name: "送餐", Passed: true}}}}
	owing.Owed, overpaid.Back = 1, 1
	for _, c := range []struct {
		stage       procedure.Stage
		book        purchases.ContractBook
		lacks, says string
	}{
		{Termination, purchases.ContractBook{}, "purchase.unterminated", ""},
		{Termination, ended, "", "合同已解除。"},
		{TerminationNotice, ended, "", "合同已解除。"},
		{TerminationNotice, served, "", "合同已解除。验收结果：送餐：合格。"},
		{Acceptance, ended, "purchase.terminated", ""},
		{Payment, ended, "purchase.terminated", ""},
		{FinalAccount, owing, "purchase.unpaid", ""},
		{FinalAccount, overpaid, "purchase.unpaid", ""},
		{FinalAccount, ended, "", "结算的 200,000.00 元已结清。"},
	} {
		s, err := intake{
			booked{form: Form{ContractTerms: ContractTerms{Parts: []Part{{}}}}, book: c.book},
		}.Settles(t.Context(), "XW-CG-2026-001", c.stage.Name)
		require.NoError(t, err)
		require.Equal(t, c.says, s.Says, c.stage.Name)
		if c.lacks == "" {
			require.Nil(t, s.Lacks, c.stage.Name)
		} else {
			require.Equal(t, c.lacks, s.Lacks.Code, c.stage.Name)
		}
	}
}

// A contract can be signed from the day on which that was first asked for, until a remedy has the award made anew.
func TestSignableFrom(t *testing.T) {
	t.Parallel()
	first := calendar.Date{Year: 2026, Month: 11, Day: 5}
	entered := func(s procedure.Stage, days int) procedure.Event {
		return procedure.NewEvent(procedure.StageEntered, first.AddDays(days).Start(), procedure.SystemEngine, "",
			procedure.Entered{Stage: s.Name})
	}

	events := []procedure.Event{
		entered(Award, -15),
		entered(Signature, 0),
		entered(Signature, 9),
		entered(Award, 12),
		entered(Signature, 30),
	}
	for n, want := range []calendar.Date{{}, first, first, {}, first.AddDays(30)} {
		require.Equal(t, want, folded(t, events[:n+1]...).SignableFrom)
	}
}

func TestOnlyItsOwnContractCancelsAPartOfAPurchase(t *testing.T) {
	t.Parallel()
	due := day(t, "2027-05-31")
	var f Form
	f.Parts = []Part{{Day: due}}
	dropped := purchases.BookedMilestone{Due: due, Items: []purchases.AcceptedItem{{Name: "助浴", Dropped: true}}}
	i := intake{booked{book: purchases.ContractBook{Milestones: []purchases.BookedMilestone{dropped}}}}

	parts, err := i.listCancelledParts(t.Context(), f, "XW-GM-2026-001")
	require.NoError(t, err)
	require.Equal(t, []int{1}, parts)

	parts, err = i.listCancelledParts(t.Context(), f, "")
	require.NoError(t, err)
	require.Empty(t, parts, "a purchase that is being filed has no contract")
}
