package contracts

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/rules"
)

// TestGrant: a grant is paid before the work is done; what was not spent comes back once, goes where it came from, and
// leaves the ledger at zero.
func TestGrant(t *testing.T) {
	t.Parallel()
	thisPlay := &play{t, &Book{}, day(t, "2027-01-10")}
	terms := care(t)
	terms.Channel = rules.Grant
	terms.Bonds = nil
	terms.Price = 50_000_00
	terms.Budget = 50_000_00
	terms.Signed = day(t, "2027-01-10")
	terms.Term = rules.Term{From: "2027-01-15", Until: "2028-02-14"} // no law on purchases holds it to a year
	terms.Funds = []Fund{{Year: 2027, Fen: 50_000_00, Basis: "社区公益创投经费"}}
	terms.Milestones = []Milestone{
		{Name: "首期款", Due: day(t, "2027-01-20"), Advance: true, Items: []Item{{Name: "启动", Fen: 30_000_00}}},
		{Name: "尾款", Due: day(t, "2027-12-01"), Items: []Item{{Name: "互助活动", Fen: 20_000_00}}},
	}
	thisPlay.does(Entry{Agreed: &terms})
	back := func(fen int64, voucher string) Entry {
		return Entry{Return: &Return{Fen: fen, Day: thisPlay.today, Voucher: voucher}}
	}
	pays := func(milestone int, fen int64, voucher string) Entry {
		return Entry{Payment: &Payment{Milestone: milestone, Fen: fen, Day: thisPlay.today, Voucher: voucher}}
	}
	settles := func(spent int64) Entry {
		return Entry{
			Settlement: &Settlement{Spent: spent, Day: thisPlay.today, Text: "核减餐费 300 元", PayBy: day(t, "2027-12-31")},
		}
	}
	thisPlay.today = day(t, "2027-12-01")
	thisPlay.does(pays(1, 30_000_00, "Z1"))
	thisPlay.refused(CodeEntry, back(1, "T1")) // nobody knows yet what was spent
	thisPlay.refused(CodeAbove, settles(50_000_01))
	thisPlay.refused(CodeAbove, Entry{
		Supplement: &Supplement{Number: "B1", Signed: thisPlay.today, Why: "增加", Milestone: terms.Milestones[1]},
	})
	err := thisPlay.try(pays(2, 1, "Z2"))
	require.NotContains(t, err.Error(), "政府采购法", "it is no purchase")
	before := thisPlay.book

	thisPlay.does(settles(42_000_00)) // the last instalment is less than was agreed
	require.Equal(t, "支付“尾款” 12,000.00 元", thisPlay.book.Dues(thisPlay.today, limits(t))[0].What)
	thisPlay.refused(CodeAbove, pays(2, 12_000_01, "Z2"))
	thisPlay.refused(CodeEntry, Entry{Undo: &Undo{Seq: 2, Why: "写错"}})
	thisPlay.does(pays(2, 12_000_00, "Z2"))
	thisPlay.does(Entry{Undo: &Undo{Seq: 4, Why: "写错"}})
	require.Equal(t, day(t, "2027-12-31"), thisPlay.book.Stages[1].PayBy)
	thisPlay.does(pays(2, 12_000_00, "Z3"))
	require.True(t, thisPlay.book.Finished())
	require.Zero(t, thisPlay.book.Balances[Claim])

	thisPlay.book = before
	thisPlay.does(settles(25_000_00)) // less than was paid
	thisPlay.refused(CodeTwice, settles(25_000_00))
	thisPlay.refused(CodeAbove, back(5_000_01, "T1"))
	thisPlay.refused(CodeEntry, back(1, " "))
	thisPlay.refused(rules.CodeMoney, back(0, "T1"))
	require.Equal(t, "收回结余 5,000.00 元", thisPlay.book.Dues(thisPlay.today, limits(t))[0].What)
	require.False(t, thisPlay.book.Finished())
	thisPlay.does(back(2_000_00, "T1"))
	thisPlay.refused(CodeTwice, back(3_000_00, "T1"))
	thisPlay.does(back(3_000_00, "T2"))
	require.True(t, thisPlay.book.Finished())
	require.Equal(t, int64(20_000_00), thisPlay.book.Balances[Funds], "what came back is not spent here again")
	sum := int64(0)
	for _, fen := range thisPlay.book.Balances {
		sum += fen
	}
	require.Zero(t, sum)
	thisPlay.refused(CodeVoid, Entry{Void: &Void{Why: "重复"}})

	bought := started(t)
	bought.refused(CodeEntry, settles(1))
}
