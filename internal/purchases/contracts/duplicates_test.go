package contracts

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAVoucherIsFoundInTheBuyersContracts(t *testing.T) {
	t.Parallel()
	p := started(t).after(passed(t, 2), paid(t, 2, 1, "P1"))
	for name, c := range map[string]struct {
		shelf      shelf
		unit, want string
	}{
		"paid":            {shelf{book: p.book}, "XW-01", "HT-2026-08"},
		"another buyer":   {shelf{book: p.book}, "XW-02", ""},
		"reversed":        {shelf{book: p.after(undo(3)).book}, "XW-01", ""},
		"an altered book": {shelf{book: p.book, readErr: conflictf(CodeBroken, "被改动")}, "XW-01", ""},
	} {
		byVoucher, err := ContractWithVoucher(t.Context(), c.shelf, c.unit, "P1", 2027)
		require.NoError(t, err)
		assert.Equal(t, c.want, byVoucher, name)
	}
}

func TestAContractThatCannotBeReadFailsTheComparison(t *testing.T) {
	t.Parallel()
	b, failure := started(t).book, conflictf(CodeNone, "未找到该合同")
	for _, s := range []shelf{{book: b, listErr: failure}, {book: b, readErr: failure}} {
		_, err := Purchases(t.Context(), s, b.Unit, "", nil)
		require.ErrorIs(t, err, failure)
		_, err = b.ProviderDoubts(t.Context(), s)
		require.ErrorIs(t, err, failure)
	}
}

func TestANumberIsTakenUntilItsContractIsVoid(t *testing.T) {
	t.Parallel()
	p, same := started(t), Entry{Agreed: &Terms{Number: "ht-2026-08"}}
	_, err := p.book.CheckUnique(same)
	require.ErrorContains(t, err, "已登记")
	_, err = p.book.CheckUnique(Entry{Agreed: &Terms{Number: "HT-2026-09"}})
	require.NoError(t, err)
	_, err = p.after(voided()).book.CheckUnique(same)
	require.NoError(t, err)
}

func TestAProviderKeepsItsNameAndCode(t *testing.T) {
	t.Parallel()
	const differs, other = doubt + "合同 HT-2026-08 登记为", "示例-暖阳"
	p, firm := started(t), care(t).Provider
	for name, c := range map[string]struct {
		earlier               *play
		name, code, why, says string
	}{
		"the same":      {earlier: p, name: firm.Name, code: firm.Code},
		"another firm":  {earlier: p, name: other, code: otherCode},
		"another name":  {earlier: p, name: other, code: firm.Code, why: "无", says: differs},
		"another code":  {earlier: p, name: firm.Name, code: otherCode, says: differs},
		"with a reason": {earlier: p, name: other, code: firm.Code, why: "去年更名"},
		"no code now":   {earlier: p, name: firm.Name},
		"no code then": {
			earlier: registered(t, func(c *Terms) { c.Case, c.Provider.Code = caseNumber, "" }),
			name:    firm.Name,
			code:    firm.Code,
		},
		"a void contract": {earlier: p.after(voided()), name: other, code: firm.Code},
		"another buyer's": {earlier: registered(t, func(c *Terms) { c.Unit = "XW-02" }), name: other, code: firm.Code},
	} {
		t.Run(name, func(t *testing.T) {
			terms := Terms{Unit: "XW-01", Provider: Provider{Name: c.name, Code: c.code}, Renamed: c.why}
			doubts, err := terms.ProviderDoubts(t.Context(), shelf{book: c.earlier.book})
			requireOutcome(t, c.says, doubts, err)
		})
	}
}
