package store_test

import (
	"log/slog"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/payments"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/purchases/purchasestest"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/storetest"
	"gongzhi/rules"
)

// testContracts: what is written into a contract is there once, whole, and never too much, also when many write
// at the same moment.
func testContracts(t *testing.T, bundle bundle) {
	ctx, today := t.Context(), calendar.DateOf(storetest.Now)
	l, err := contracts.LoadLimits(rules.District{})
	require.NoError(t, err)
	by := procedure.Actor{
		User:    "zhou",
		Name:    "示例-周六",
		Unit:    "XW-01",
		Role:    procedure.StreetOffice,
		For:     "wu",
		ForName: "示例-吴七",
	}
	write := func(id, key string, e contracts.Entry) error {
		e.Key = key
		e.By = by
		e.At = storetest.Now.UTC()
		_, err := bundle.WriteContract(ctx, id, e, l, today)
		return err
	}
	terms := purchasestest.AContract("HT-1")
	for range 2 { // told twice
		require.NoError(t, write("c1", "k1", contracts.Entry{Agreed: &terms}))
	}
	storetest.Refused(t, write("c2", "k2", contracts.Entry{Agreed: &terms}), contracts.CodeNumber)
	storetest.Refused(t, write("c3", "k1", contracts.Entry{Fund: &terms.Funds[0]}), contracts.CodeNone)
	dear := purchasestest.AContract("HT-3")
	dear.Price++
	storetest.Refused(t, write("c3", "k1", contracts.Entry{Agreed: &dear}), contracts.CodeTerms)
	_, err = bundle.Contract(ctx, "c3")
	storetest.Refused(t, err, contracts.CodeNone)
	bad := purchasestest.AContract("HT\x00")
	storetest.Refused(t, write("c4", "k1", contracts.Entry{Agreed: &bad}), db.CodeText)

	accepted := contracts.Entry{
		Acceptance: &contracts.Acceptance{
			Milestone: 1,
			Day:       today,
			WhyEarly:  "次数已经做完",
			Items:     []contracts.Judged{{Item: 1, Verdict: contracts.Passed}},
			Asked:     20,
			Satisfied: 19,
			Opinion:   "菜可以再软一些",
			PayBy:     today.AddDays(30),
		},
	}
	require.NoError(t, write("c1", "k3", accepted))
	refused := storetest.Race(8, func(i int) error {
		voucher := string(rune('A' + i))
		return write("c1", "pay"+voucher, contracts.Entry{
			Payment: &contracts.Payment{Milestone: 1, Fen: 4_000_00, Day: today, Voucher: voucher},
		})
	})
	require.Len(t, storetest.Winners(t, refused, contracts.CodeAbove), 2, "two of 4,000 fit into 10,000")
	unfinished, err := bundle.UnfinishedContracts(ctx, "")
	require.NoError(t, err)
	require.Len(t, unfinished, 1)
	unfinished, err = bundle.UnfinishedContracts(ctx, "XW-CG-2026-999")
	require.NoError(t, err)
	require.Empty(t, unfinished)

	book, err := bundle.Contract(ctx, "c1")
	require.NoError(t, err)
	require.Len(t, book.Entries, 4)
	require.Equal(t, by, book.Entries[3].By)
	require.True(t, book.Entries[3].At.Equal(storetest.Now))
	require.Equal(t, terms, *book.Entries[0].Agreed)
	all, err := bundle.Contracts(ctx)
	require.NoError(t, err)
	require.Len(t, all, 1)
	storetest.Exec(t, bundle.Bundle, `UPDATE contracts SET summary = '{"id":"c1"}'`)
	require.NoError(t, bundle.UpgradeContracts(ctx, slog.New(slog.DiscardHandler)))
	void, err := bundle.VoidContracts(ctx, terms.Unit)
	require.NoError(t, err)
	require.Empty(t, void)
	upgraded, err := bundle.Contracts(ctx)
	require.NoError(t, err)
	require.Equal(t, all, upgraded, "the summary of an earlier release is computed anew")
	summary := book.Summary("c1")
	summary.Head = book.Head
	require.Equal(t, summary, all[0])
	require.Equal(t, int64(2_000_00), all[0].Owed)

	later := purchasestest.AContract("HT-2")
	later.Signed = later.Signed.AddDays(5)
	require.NoError(t, write("c5", "k1", contracts.Entry{Agreed: &later}))
	all, err = bundle.Contracts(ctx)
	require.NoError(t, err)
	require.Equal(t, "c5", all[0].ID, "the last signed first")

	again := purchasestest.AContract("ｈｔ－２")
	storetest.Refused(t, write("c7", "k1", contracts.Entry{Agreed: &again}), contracts.CodeNumber)

	require.NoError(t, write("c5", "k2", contracts.Entry{Void: &contracts.Void{Why: "重复登记"}}))
	require.NoError(t, write("c6", "k1", contracts.Entry{Agreed: &later}), "its number may be used again")

	storetest.Exec(t, bundle.Bundle, `UPDATE contracts SET rows_until = '2020-01-01', rows_head = 'an earlier one'`)
	paying, err := bundle.ContractsWithPayments(ctx, payments.Filter{From: today})
	require.NoError(t, err)
	require.Len(t, paying, 3, "an earlier release has written to each since its last day was computed")
	require.NoError(t, bundle.UpgradeContracts(ctx, slog.New(slog.DiscardHandler)))
	paying, err = bundle.ContractsWithPayments(ctx, payments.Filter{From: today})
	require.NoError(t, err)
	require.Len(t, paying, 2, "the void contract of an earlier release has got the last day of its rows")

	require.NoError(t, write("c6", "k2", accepted))
	refused = storetest.Race(4, func(i int) error { // one voucher, in two books at the same moment
		id := []string{"c1", "c6"}[i%2]
		voucher := []string{"P-1", "p-1", "Ｐ－１", "P-1 "}[i]
		return write(id, "pay"+voucher, contracts.Entry{
			Payment: &contracts.Payment{Milestone: 1, Fen: 1, Day: today, Voucher: voucher},
		})
	})
	twice := slices.DeleteFunc(refused, func(err error) bool { return err == nil })
	require.Len(t, twice, 3)
	for _, err := range twice {
		storetest.Refused(t, err, contracts.CodeTwice)
	}

	for seq, how := range []string{ // the first entry that is wrong, from 1
		"UPDATE contract_entries SET body = replace(body, 'HT-1', 'HT-9') WHERE contract = 'c1' AND seq = 1",
		"DELETE FROM contract_entries WHERE contract = 'c1' AND seq = 2",
		"UPDATE contract_entries SET body = replace(body, '\"fen\":400000', '\"fen\":300000') WHERE contract = 'c1' AND seq = 3",
		"DELETE FROM contract_entries WHERE contract = 'c1' AND seq = 4",
	} {
		keep := func(statements ...string) {
			for _, text := range statements {
				storetest.Exec(t, bundle.Bundle, text)
			}
		}

		keep("CREATE TABLE spare AS SELECT * FROM contract_entries", how)
		changed, err := bundle.Contract(ctx, "c1")
		if seq == 0 {
			storetest.Refused(t, err, contracts.CodeBroken)
		} else {
			require.NoError(t, err)
			require.Equal(t, seq+1, changed.Broken, how)
		}

		storetest.Refused(t, write("c1", "later", accepted), contracts.CodeBroken)
		keep("DELETE FROM contract_entries", "INSERT INTO contract_entries SELECT * FROM spare", "DROP TABLE spare")
		whole, err := bundle.Contract(ctx, "c1")
		require.NoError(t, err)
		require.Zero(t, whole.Broken)
	}
}

// testDamagedContracts: a summary that was cut short is derived from the book, and a contract whose book is damaged
// too is named.
func testDamagedContracts(t *testing.T, bundle bundle) {
	ctx := t.Context()
	limits, err := contracts.LoadLimits(rules.District{})
	require.NoError(t, err)
	by := procedure.Actor{User: "zhou", Name: "示例-周六", Unit: "XW-01", Role: procedure.StreetOffice}
	for _, number := range []string{"1", "2"} {
		terms := purchasestest.AContract("HT-" + number)
		e := contracts.Entry{Key: "k", By: by, At: storetest.Now.UTC(), Agreed: &terms}
		_, err := bundle.WriteContract(ctx, "c"+number, e, limits, calendar.DateOf(storetest.Now))
		require.NoError(t, err)
	}
	whole, err := bundle.UnfinishedContracts(ctx, "")
	require.NoError(t, err)
	require.Len(t, whole, 2)

	for _, kept := range []string{"length(summary) - 1", "length(summary) - 12", "20"} {
		storetest.Exec(t, bundle.Bundle, "UPDATE contracts SET summary = substr(summary, 1, "+kept+") WHERE id = 'c1'")
		unfinished, err := bundle.UnfinishedContracts(ctx, "")
		require.NoError(t, err, kept)
		require.Equal(t, whole, unfinished, kept)

		all, err := bundle.Contracts(ctx)
		require.NoError(t, err, kept)
		require.Len(t, all, 2, kept)
	}

	storetest.Exec(t, bundle.Bundle, "UPDATE contract_entries SET body = '{' WHERE contract = 'c1'")
	unfinished, err := bundle.UnfinishedContracts(ctx, "")
	require.ErrorContains(t, err, "合同 HT-1")
	require.Equal(t, whole[1:], unfinished)
}
