package figures_test

import (
	"encoding/json"
	"fmt"
	"math"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	purchasestore "gongzhi/internal/purchases/store"
	"gongzhi/test/sim"
	"gongzhi/test/sim/purchases"
)

// This file recounts the exports of contracts. The events of a contract are the entries of its book.

// TestContractExportsEqualARecountOfTheEntries plays a contract of 100,000 yuan with an advance of 40,000, whose
// money moves in two years.
func TestContractExportsEqualARecountOfTheEntries(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		w := s.W
		clerk := s.Clerk()
		head := s.W.Actor(s.Street, procedure.StreetHead)
		day := calendar.Date{Year: w.Today().Year + 1, Month: 1, Day: 12}
		c := s.Approve(100_000, w.Today().AddDays(20), day)
		s.Sign(c, sim.Object{"advance": 40_000_00})

		id, reached := s.ContractOf(c).ID, map[string]bool{}
		enter := func(by *sim.Actor, kind string, entry sim.Object) {
			s.Enter(by, c, kind, entry).Must()
			want := recountContract(t, w, id)
			for _, by := range []*sim.Actor{clerk, head, w.Auditor} {
				exported := readContractExports(t, recount{reader: reader{Actor: by}}, id)
				for column, fen := range exported {
					reached[column] = reached[column] || fen != 0
					assert.Equal(t, want[column], fen, "%s after the %s", column, kind)
				}
				for column, fen := range want {
					assert.Equal(t, fen, exported[column], "%s after the %s", column, kind)
				}
			}
		}
		acceptFor := func(fen int) sim.Object {
			return purchases.AcceptanceOf(2, sim.Object{"verdict": "reduced", "fen": fen, "why": "少做了一部分"})
		}

		enter(head, "review", sim.Object{"seq": 1, "approved": true})
		enter(clerk, "payment", sim.Object{"milestone": 1, "fen": 40_000_00, "voucher": "P-1"})
		w.Advance(sim.AtHour(day, 10))
		enter(clerk, "acceptance", acceptFor(90_000_00))
		enter(clerk, "payment", sim.Object{"milestone": 2, "fen": 20_000_00, "voucher": "P-2"})
		enter(clerk, "undo", sim.Object{"seq": 5, "why": "凭证号写错"})
		enter(clerk, "undo", sim.Object{"seq": 4, "why": "金额写错"})
		enter(clerk, "acceptance", acceptFor(30_000_00))
		enter(clerk, "return", sim.Object{"fen": 10_000_00, "voucher": "T-1"})

		for column, isReached := range reached {
			assert.True(t, isReached || strings.Contains(column, "退回"), "%s is above zero in no recount", column)
		}
	})
}

// bookEntry is what the recount reads of an entry.
type bookEntry struct {
	Seq    int
	Agreed *struct {
		Price      int
		Signed     string
		Milestones []struct {
			Advance bool
			Items   []struct{ Fen int }
		}
	}
	Acceptance      *struct{ Items []struct{ Fen int } }
	Payment, Return *struct {
		Milestone, Fen int
		Day            string
	}
	Supplement *struct {
		Milestone struct{ Items []struct{ Fen int } }
	}
	Undo *struct{ Seq int }
}

// readEntriesInForce returns the stored entries of a contract that no later one has reversed.
func readEntriesInForce(t *testing.T, w *sim.World, id string) map[int]bookEntry {
	book, err := purchasestore.New(w.Program.Store.Core).Contract(t.Context(), id)
	require.NoError(t, err)
	var entries []bookEntry
	require.NoError(t, json.Unmarshal(sim.Encode(book.Entries), &entries))

	inForce := map[int]bookEntry{}
	for _, e := range entries {
		inForce[e.Seq] = e
		if e.Undo != nil {
			delete(inForce, e.Undo.Seq)
		}
	}
	return inForce
}

// recountContract returns the sum in fen that each column must have. It knows a contract with an advance and one item,
// which is accepted at a reduced price.
func recountContract(t *testing.T, w *sim.World, id string) numbers {
	sums := numbers{}
	var price, advance, accepted, paid, advancePaid int
	countYear := func(day, column string, fen, net int) {
		for _, workbook := range []string{"all", "one"} {
			sums[workbook+" 分年度支付 "+day[:4]+" "+column] += fen
			sums[workbook+" 分年度支付 "+day[:4]+" 净支付（元）"] += net
		}
		paid += net
	}

	for _, e := range readEntriesInForce(t, w, id) {
		switch {
		case e.Agreed != nil:
			price, advance = e.Agreed.Price, e.Agreed.Milestones[0].Items[0].Fen
		case e.Acceptance != nil:
			accepted = e.Acceptance.Items[0].Fen
		case e.Return != nil:
			countYear(e.Return.Day, "退回（元）", e.Return.Fen, -e.Return.Fen)
		case e.Payment != nil:
			countYear(e.Payment.Day, "支付（元）", e.Payment.Fen, e.Payment.Fen)
			if e.Payment.Milestone == 1 {
				advancePaid += e.Payment.Fen
			}
		}
	}

	sums["all 合同台账 合同金额（元）"] = price
	sums["all 合同台账 已支付（元）"] = paid
	sums["all 合同台账 已验收待付（元）"] = max(accepted-paid, 0)
	sums["all 合同台账 预付款待付（元）"] = advance - advancePaid
	sums["one 节点 金额（元）"] = price
	sums["one 节点 另有预付款（元）"] = advance
	sums["one 节点 应付（元）"] = max(accepted, advance)
	sums["one 节点 认定价款（元）"] = accepted
	sums["one 账簿 已支付"] = paid
	return sums
}

// readContractExports returns the sum in fen of each column of money, by workbook, sheet, year and heading. Of the
// postings it returns the balance of the account 已支付.
func readContractExports(t *testing.T, r recount, id string) numbers {
	sums := numbers{}
	for workbook, path := range map[string]string{"all": "/contracts.xlsx", "one": "/contracts/" + id + "/xlsx"} {
		for sheet, rows := range r.Get(path).Sheets() {
			for _, row := range rows {
				assert.False(t, row["节点"] == "预付款" && row["验收"] == "合格", "nobody has accepted the advance")
				addRow(t, sums, strings.TrimSpace(fmt.Sprint(workbook, " ", sheet, " ", row["年度"])), row)
			}
		}
	}
	return sums
}

func addRow(t *testing.T, sums numbers, prefix string, row map[string]string) {
	for heading, cell := range row {
		if !strings.HasSuffix(heading, "（元）") {
			continue
		}
		yuan, err := strconv.ParseFloat(strings.ReplaceAll(cell, ",", ""), 64)
		require.NoError(t, err, heading)

		fen := int(math.Round(yuan * 100))
		switch {
		case row["转入"] == "":
			sums[prefix+" "+heading] += fen
		case row["转入"] == "已支付":
			sums[prefix+" 已支付"] += fen
		case row["转出"] == "已支付":
			sums[prefix+" 已支付"] -= fen
		}
	}
}
