package contracts

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLimitsOfAddedBudget(t *testing.T) {
	t.Parallel()
	p := started(t) // 2027 has 660,000 of 960,000 yuan
	asked := p.after(funded(2027, 1))

	attempts{
		"the year after the end":      {p, funded(2028, 1), ""},
		"two years after it":          {p, funded(2029, 1), "不涉及"},
		"that year has come":          {&play{t, p.book, day(t, "2029-01-01")}, funded(2029, 1), ""},
		"up to the budget":            {p, funded(2027, 300_000_00), ""},
		"up to the raised price":      {p.after(supplement(t)), funded(2027, 343_200_00), ""},
		"pending budget counts":       {asked, funded(2027, 300_000_00), "最多再增加 299,999.99 元"},
		"approved budget counts once": {asked.after(review(2, true)), funded(2027, 299_999_99), ""},
		"twice":                       {asked, funded(2027, 1), "第 2 笔"},
		"again after a refusal":       {asked.after(review(2, false)), funded(2027, 1), ""},
		"the same for another year":   {asked, funded(2028, 1), ""},
		"the same by another paper":   {asked, Entry{Fund: &Fund{2027, 1, "财预10号"}}, ""},
	}.check(t)

	mixed := asked.after(funded(2027, 2), funded(2027, 4), review(3, false), review(4, true))
	require.Equal(t, int64(960_000_04), mixed.book.Balances[Funds])
	require.Equal(t, int64(660_000_04), mixed.book.FundsOf(2027), "only approved budget counts")
}

func TestWhatIsLeftOfABudgetPaysTheNextYear(t *testing.T) {
	t.Parallel()
	p := registered(t, func(c *Terms) { c.Funds = []Fund{{2026, 100, "预算"}, {2027, 20, "预算"}, {2028, 3, "预算"}} })
	p.today = day(t, "2028-01-10")
	p.does(passed(t, 2))
	require.Equal(t, int64(120), p.book.availableFunds(2027))
	require.Equal(t, int64(23), p.book.availableFunds(2028))
	require.Equal(t, int64(120), p.after(on(p.today, paid(t, 2, 3, "P1"))).book.availableFunds(2027))
	require.Equal(t, int64(19), p.after(on(p.today, paid(t, 2, 4, "P1"))).book.availableFunds(2027),
		"a year spends its own budget first")
	p = p.after(funded(2027, 1), review(3, true))
	attempts{
		"unspent budget is reversed": {p.after(paid(t, 2, 120, "P1")), undo(3), ""},
		"spent budget is not":        {p.after(paid(t, 2, 121, "P1")), undo(3), "已用于支付"},
	}.check(t)
}
