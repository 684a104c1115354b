package figures_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
	purchasestore "gongzhi/internal/purchases/store"
	"gongzhi/internal/record"
	"gongzhi/rules"
	"gongzhi/test/filetest"
	"gongzhi/test/sim"
	"gongzhi/test/sim/purchases"
)

// This file recounts the yearly table of everything bought, from the books' entries and the cases' events.

const (
	boughtSheet = "采购明细"
	agreedHead  = "约定金额（元）"
	inYearHead  = "本年支付（元）"
	paidHead    = "累计支付（元）"
)

func TestTheTableOfEverythingBoughtEqualsARecount(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		w := s.W
		clerk := s.Clerk()
		head := w.Actor(s.Street, procedure.StreetHead)
		year := w.Today().Year
		january := calendar.Date{Year: year + 1, Month: 1, Day: 12}
		check := func() {
			w.Observe()
			for _, by := range []*sim.Actor{clerk, w.Auditor} {
				checkBought(t, w, by, year)
				checkBought(t, w, by, year+1)
			}
		}

		corrected := approveSmall(s, 4000, "音响")
		s.Accept(corrected, 400).Must()
		s.Pay(corrected, "0012").Must()
		s.CorrectAndConfirm(corrected, sim.Object{"final": 3900_00}, procedure.StreetHead)
		paidNextYear := approveSmall(s, 2000, "横幅")
		s.Accept(paidNextYear, 2000).Must()
		awaited := approveSmall(s, 1000, "茶水")
		s.Answer(approveSmall(s, 700, "桌椅"), "acceptance", "abandon", nil).Must()
		s.File(600, sim.Object{"item": "文具"})
		s.Answer(s.File(800, sim.Object{"item": "春联", "from": january.String(), "until": january.String()}),
			"approval", "agree", nil).Must()
		grant := registerGrant(s)

		contracted := s.Approve(100_000, w.Today().AddDays(20), january)
		check()
		s.Sign(contracted, sim.Object{"advance": 40_000_00})
		s.Enter(head, contracted, "review", sim.Object{"seq": 1, "approved": true}).Must()
		s.Enter(clerk, contracted, "payment", sim.Object{"milestone": 1, "fen": 40_000_00, "voucher": "P-0"}).Must()
		s.Enter(clerk, contracted, "undo", sim.Object{"seq": 3, "why": "凭证号写错"}).Must()
		s.Enter(clerk, contracted, "payment", sim.Object{"milestone": 1, "fen": 40_000_00, "voucher": "P-1"}).Must()
		s.SignYear(nil)
		check()

		w.Advance(sim.AtHour(january, 10))
		s.Pay(paidNextYear, "0001").Must()
		reduced := sim.Object{"verdict": "reduced", "fen": 30_000_00, "why": "少做了一部分"}
		s.Enter(clerk, contracted, "acceptance", purchases.AcceptanceOf(2, reduced)).Must()
		s.Enter(clerk, contracted, "return", sim.Object{"fen": 10_000_00, "voucher": "T-1"}).Must()
		check()

		rows, _ := readBought(t, clerk, year)
		assert.Len(t, rows, 6)
		assert.Subset(t, rows[corrected.Number], map[string]string{
			"类别":     "小额采购",
			"经费来源":   "社区工作经费",
			"品目":     "音响",
			"供应商":    "示例-安康养老",
			"本年凭证号":  "0012",
			paidHead: "3900",
		})
		assert.Subset(t, rows[grant], map[string]string{"类别": "公益创投", "经费来源": "", "预算批复文件": "财预12号"})
		assert.Equal(t, "政府购买服务", rows[s.C.Number]["类别"])
		assert.Equal(t, "待验收", rows[awaited.Number]["状态"])

		rows, _ = readBought(t, clerk, year+1)
		assert.Subset(t, rows[contracted.Number], map[string]string{
			"类别":      "小额采购",
			"本年凭证号":   "T-1（退回）",
			"其他年度凭证号": fmt.Sprint(year, " 年：P-1"),
		})
	})
}

func TestTheTableOfEverythingBoughtSaysWhatItDoesNotKnow(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		w := s.W
		year := w.Today().Year
		paid := approveSmall(s, 3000, "音响")
		s.Accept(paid, 3000).Must()
		s.Pay(paid, "0012").Must()
		w.AllowEarlierSteps()
		unregistered := s.File(50_000, sim.Object{
			"version": 1, // its contract is registered by hand
			"quotes":  purchases.OtherQuotes(51_000, 52_000),
			"from":    w.Today().AddDays(20).String(),
			"until":   w.Today().AddDays(40).String(),
		})
		s.Answer(unregistered, "approval", "agree", nil).Must()
		s.Answer(unregistered, "meeting", "agree", nil).Must()
		s.Task(unregistered, "signing")
		s.Sign(unregistered, nil)

		rows, totals := readBought(t, s.Clerk(), year)
		assert.Subset(
			t,
			rows[unregistered.Number],
			map[string]string{agreedHead: "50000", inYearHead: "", paidHead: ""},
		)
		assert.Subset(t, totals[0], map[string]string{"类别": "合计", agreedHead: "53000", paidHead: "3000"})
		assert.Contains(t, totals[0]["名称"], "1 项支付情况不详")
		assert.Empty(t, totals[2][paidHead], "the subtotal of the unregistered contract")
		assert.Contains(t, string(s.Clerk().Get("/payments?from="+w.Today().String()).Must().Body), "支付情况不详")

		book := filetest.OpenWorkbook(t, s.Clerk().Get("/purchases.xlsx").Must().Body)
		for cell, isText := range map[string]bool{"H2": false, "M2": false, "N2": false, "P2": false, "Q2": true} {
			kind, err := book.GetCellType(boughtSheet, cell)
			require.NoError(t, err)
			assert.Equal(
				t,
				isText,
				kind == excelize.CellTypeSharedString || kind == excelize.CellTypeInlineString,
				cell,
			)
		}

		cashier := s.AppointToFinance(s.Street, "出纳")
		rows, totals = readBought(t, cashier, year)
		assert.Len(t, rows, 2)
		assert.Equal(t, "合计", totals[0]["类别"])

		otherStreet := w.Streets[1].Code
		rows, _ = readBought(t, w.Actor(otherStreet, procedure.StreetOffice), year)
		assert.Empty(t, rows)
		assert.Len(t, w.Auditor.Get("/purchases.xlsx?unit=" + otherStreet).Sheets()[boughtSheet], 1, "only the total")

		rows, totals = readBought(t, w.Actor(sim.StatisticsBureau, procedure.DepartmentClerk), year)
		assert.Empty(t, rows)
		assert.Equal(t, "可查看部分的合计", totals[0]["类别"])
	})
}

func TestACommunityIsToldThatItReadsAPartOfEverythingBought(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		communities := s.W.CommunitiesOf(s.Street)
		director := s.W.Actor(communities[0].Code, procedure.CommunityDirector)
		own := sim.MustFile(director, "small-purchase", s.Form(300, nil))
		named := s.File(400, sim.Object{"communities": []string{communities[0].Code}})
		other := s.File(500, sim.Object{"communities": []string{communities[1].Code}})
		for _, c := range []*sim.Case{own, named, other} {
			s.Answer(c, "approval", "agree", nil).Must()
		}

		rows, totals := readBought(t, director, s.W.Today().Year)
		narrowed := s.Clerk().Get("/purchases.xlsx?unit=" + communities[0].Code).Sheets()

		assert.Subset(t, totals[0], map[string]string{"类别": "可查看部分的合计", agreedHead: "300"})
		assert.Equal(t, s.W.Streets[0].Name, rows[own.Number]["购买主体"])
		assert.Contains(t, rows[own.Number]["采购单位"], communities[0].Name)

		ofCommunity, ofStreet := narrowed[boughtSheet], narrowed["街道等其他单位采购"]
		require.Len(t, ofCommunity, 2)
		require.Len(t, ofStreet, 2)
		assert.Subset(t, ofCommunity[1], map[string]string{"类别": "合计", agreedHead: "300"})
		assert.Equal(t, named.Number, ofStreet[0]["办件编号"])
		assert.Contains(t, ofStreet[0]["服务社区"], communities[0].Name)

		filter := record.AuditFilter{Kind: record.AuditExport, Limit: 10}
		exports, err := s.W.Program.Store.AuditEntries(t.Context(), filter)
		require.NoError(t, err)
		assert.Len(t, exports.Items, 2)
	})
}

func TestAContractThatNoTierRequiresIsCountedOnce(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		today := s.W.Today()
		typed := approveSmall(s, 3000, "维修")
		acceptance := sim.Object{"accepted_on": today.String(), "final": 3000_00, "own_contract": "HT-6"}
		s.Answer(typed, "acceptance", "submit", acceptance).Must()
		added := approveSmall(s, 4000, "粉刷")
		s.Accept(added, 4000).Must()
		s.Pay(added, "0012").Must()

		terms := newTermsWithoutCase(s, "HT-7", rules.BelowLimit, 4000_00)
		terms["provider"] = sim.Object{"name": "示例-安康养老", "code": purchases.ScriptedFirms[0].Code}
		terms["case"] = added.Number
		sim.RequireWords(t, string(s.Clerk().Post("/contracts", terms).Body), "书面合同编号")

		delete(terms, "case")
		terms["number"] = "ht 6"
		s.Refused(s.Clerk().Post("/contracts", terms), contracts.CodeNumber)

		terms["number"] = "HT-8"
		var registered struct{ ID string }
		reply := s.Clerk().Post("/contracts", terms).Must()
		reply.Into(&registered)
		sim.RequireWords(t, string(reply.Body), "本合同与小额采购 "+added.Number)
		assert.NotContains(t, string(reply.Body), "本合同与小额采购 "+typed.Number)
		renumber := func(number string) *sim.Response {
			entry := sim.Object{"renumbering": sim.Object{"number": number, "why": "录入有误"}}
			return s.Clerk().Post("/contracts/"+registered.ID+"/entries", entry)
		}
		s.Refused(renumber("HT-6"), contracts.CodeNumber)
		renumber("HT-7").Must()
		rows, _ := readBought(t, s.Clerk(), today.Year)
		assert.Contains(t, rows["HT-7"]["备注"], added.Number)
		s.Refused(sim.Correct(added, s.Clerk(), sim.Object{"own_contract": "HT-7"}), "purchase.contract_no")

		asStoredEarlier := contracts.Entry{Key: "twice", Renumbering: &contracts.Renumbering{Number: "HT-6", Why: "重复"}}
		_, err := purchasestore.New(s.W.Program.Store.Core).
			WriteContract(t.Context(), registered.ID, asStoredEarlier, contracts.Limits{}, today)
		require.NoError(t, err)
		_, totals := readBought(t, s.Clerk(), today.Year)
		assert.Equal(t, "7000", totals[0][agreedHead])

		void := sim.Object{"void": sim.Object{"why": "与小额采购重复"}}
		s.Clerk().Post("/contracts/"+registered.ID+"/entries", void).Must()
		s.CorrectAndConfirm(added, sim.Object{"own_contract": "HT-7"}, procedure.StreetHead)

		rows, totals = readBought(t, s.Clerk(), today.Year)
		assert.Equal(t, "HT-6", rows[typed.Number]["合同编号"])
		assert.Subset(t, rows[added.Number], map[string]string{"合同编号": "HT-7", paidHead: "4000"})
		assert.Empty(t, rows[added.Number]["备注"])
		assert.Equal(t, "7000", totals[0][agreedHead])
	})
}

func TestTheTableOfEverythingBoughtCountsASupplementAndAnEarlyEnd(t *testing.T) {
	purchases.PlayTender(t, func(s *purchases.ScriptedTender) {
		_, last := s.SignHalves()
		today := s.W.Today()
		s.Enter(s.Clerk(), s.C, "payment", sim.Object{"milestone": 1, "fen": 360_000_00, "voucher": "P-1"}).Must()
		items := []sim.Object{{"name": "追加的服务", "fen": 10_000_00}}
		s.Clerk().Post("/contracts/"+s.ContractOf(s.C).ID+"/entries", sim.Object{"supplement": sim.Object{
			"number":    "B-1",
			"signed":    today.String(),
			"why":       "服务对象增加",
			"milestone": sim.Object{"name": "追加", "due": last.String(), "items": items},
		}}).Must()
		checkBought(t, s.W, s.Clerk(), today.Year)

		s.Enter(s.Clerk(), s.C, "termination", sim.Object{"ground": "agreement", "why": "对方已经停业", "earned": 0}).Must()
		s.Enter(s.Clerk(), s.C, "return", sim.Object{"fen": 300_000_00, "voucher": "T-1"}).Must()
		checkBought(t, s.W, s.Clerk(), today.Year)

		rows, _ := readBought(t, s.Clerk(), today.Year)
		assert.Subset(t, rows[s.C.Number], map[string]string{"状态": "已解除", paidHead: "60000"})
	})
}

func TestTheTableOfEverythingBoughtCountsTheProjectOfAGrant(t *testing.T) {
	purchases.PlayTender(t, func(s *purchases.ScriptedTender) {
		call := s.DisplayGrantList()
		s.Answer(call, "objections", "agree", sim.Object{"answers": "没有异议。"}).Must()
		opened := sim.EventsOf[procedure.Child](call, procedure.ChildOpened)
		require.Len(t, opened, 1)

		project := s.W.Case(opened[0].Value.Case)
		from := s.W.Today().AddDays(20)
		s.Answer(project, "agreement", "submit", sim.Object{
			"communities": []string{s.W.CommunitiesOf(s.Street)[0].Code},
			"signed_on":   s.W.Today().String(),
			"from":        from.String(),
			"until":       from.AddDays(200).String(),
			"mid":         from.AddDays(100).String(),
			"first":       25_000_00,
			"second":      15_000_00,
			"rest":        10_000_00,
		}).Must()
		s.Enter(s.Clerk(), project, "payment", sim.Object{"milestone": 1, "fen": 25_000_00, "voucher": "P-1"}).Must()
		checkBought(t, s.W, s.Clerk(), s.W.Today().Year)

		rows, _ := readBought(t, s.Clerk(), s.W.Today().Year)
		assert.Subset(t, rows[project.Number], map[string]string{"类别": "公益创投", "经费来源": "社区公益金", "预算批复文件": ""})
	})
}

func approveSmall(s purchases.ScriptedSmall, yuan int64, item string) *sim.Case {
	c := s.File(yuan, sim.Object{"title": "重阳节" + item, "item": item})
	s.Answer(c, "approval", "agree", nil).Must()
	return c
}

// registerGrant registers the agreement of a grant that has no case, and returns its number.
func registerGrant(s purchases.ScriptedSmall) string {
	s.Clerk().Post("/contracts", newTermsWithoutCase(s, "XY-1", rules.Grant, 20_000_00)).Must()
	return "XY-1"
}

func newTermsWithoutCase(s purchases.ScriptedSmall, number string, channel rules.Channel, fen int) sim.Object {
	today := s.W.Today()
	until := today.AddDays(60).String()
	return sim.Object{
		"number":      number,
		"title":       "陪伴独居老人",
		"item":        "公益创投",
		"communities": []string{s.W.CommunitiesOf(s.Street)[0].Code},
		"channel":     channel,
		"provider":    sim.Object{"name": "示例-甲", "code": purchases.ScriptedFirms[1].Code},
		"price":       fen,
		"budget":      fen,
		"signed":      today.String(),
		"term":        rules.Term{From: today.String(), Until: until},
		"pay_within":  30,
		"funds":       []sim.Object{{"year": today.Year, "fen": fen, "basis": "财预12号"}},
		"milestones": []sim.Object{
			{"name": "结项", "due": until, "items": []sim.Object{{"name": "上门陪伴", "fen": fen}}},
		},
	}
}

// readBought returns the rows of a year's table by the number of their case or else contract, and its rows of totals.
func readBought(t *testing.T, by *sim.Actor, year int) (rows map[string]map[string]string, totals []map[string]string) {
	rows = map[string]map[string]string{}
	for _, row := range by.Get(fmt.Sprint("/purchases.xlsx?year=", year)).Sheets()[boughtSheet] {
		number := cmp.Or(row["办件编号"], row["合同编号"])
		if number == "" {
			totals = append(totals, row)
			continue
		}
		require.NotContains(t, rows, number)
		rows[number] = row
	}
	return rows, totals
}

// checkBought compares a year's table with the recount, and its contracts with the export of the contract book.
func checkBought(t *testing.T, w *sim.World, by *sim.Actor, year int) {
	want := numbers{"合计 " + agreedHead: 0, "合计 " + inYearHead: 0, "合计 " + paidHead: 0}
	for number, p := range recountPurchases(t, w) {
		inYear, hasMoved := p.paidByYear[strconv.Itoa(year)]
		if !hasMoved && p.year != strconv.Itoa(year) {
			continue
		}

		paid := 0
		for _, fen := range p.paidByYear {
			paid += fen
		}
		for _, row := range []string{number, "合计"} {
			want[row+" "+agreedHead] += p.agreed
			want[row+" "+inYearHead] += inYear
			want[row+" "+paidHead] += paid
		}
	}

	got, parts := numbers{}, numbers{}
	rows, totals := readBought(t, by, year)
	addRow(t, got, "合计", totals[0])
	for number, row := range rows {
		addRow(t, got, number, row)
		addRow(t, parts, row["登记情况"], row)
		addRow(t, parts, row["登记情况"]+row["所属年度"], row)
	}
	require.Equal(t, want, got, year)

	for _, row := range totals[1:] {
		addRow(t, parts, "其中", row)
	}
	if len(totals) > 1 {
		assert.Equal(t, want["合计 "+agreedHead], parts["其中 "+agreedHead])
		assert.Equal(t, want["合计 "+inYearHead], parts["其中 "+inYearHead])
	}

	book := numbers{}
	sheets := by.Get("/contracts.xlsx").Sheets()
	for _, row := range sheets["合同台账"] {
		addRow(t, book, row["签订日期"][:4], row)
	}
	for _, row := range sheets["分年度支付"] {
		addRow(t, book, row["年度"], row)
	}
	assert.Equal(t, book[fmt.Sprint(year, " 合同金额（元）")], parts[fmt.Sprint("合同台账", year, " ", agreedHead)])
	assert.Equal(t, book[fmt.Sprint(year, " 已支付（元）")], parts[fmt.Sprint("合同台账", year, " ", paidHead)])
	assert.Equal(t, book[fmt.Sprint(year, " 净支付（元）")], parts["合同台账 "+inYearHead])
}

// recountedPurchase has the sums of one purchase in fen.
type recountedPurchase struct {
	year       string
	agreed     int
	paidByYear map[string]int
}

// recountPurchases returns everything bought, by the number of its case or else of its contract.
func recountPurchases(t *testing.T, w *sim.World) map[string]recountedPurchase {
	all := map[string]recountedPurchase{}
	for _, c := range w.Cases {
		if p, isBought := recountSmallPurchase(t, c); isBought {
			all[c.Number] = p
		}
	}

	contracts, err := purchasestore.New(w.Program.Store.Core).Contracts(t.Context())
	require.NoError(t, err)
	for _, c := range contracts {
		p := recountedPurchase{paidByYear: map[string]int{}}
		for _, e := range readEntriesInForce(t, w, c.ID) {
			switch {
			case e.Agreed != nil:
				p.year = e.Agreed.Signed[:4]
				p.agreed += e.Agreed.Price
			case e.Supplement != nil:
				p.agreed += e.Supplement.Milestone.Items[0].Fen
			case e.Payment != nil:
				p.paidByYear[e.Payment.Day[:4]] += e.Payment.Fen
			case e.Return != nil:
				p.paidByYear[e.Return.Day[:4]] -= e.Return.Fen
			}
		}
		all[cmp.Or(c.Case, c.Number)] = p
	}
	return all
}

// recountSmallPurchase reads a small purchase without a contract from the last form in its events.
func recountSmallPurchase(t *testing.T, c *sim.Case) (p recountedPurchase, isBought bool) {
	isAccepting := func(e sim.Payload[procedure.Entered]) bool { return e.Value.Stage == "acceptance" }
	hasReached := slices.ContainsFunc(sim.EventsOf[procedure.Entered](c, procedure.StageEntered), isAccepting)
	if c.Case.Kind != "small-purchase" || !hasReached || c.Case.State == procedure.Withdrawn {
		return p, false
	}

	var form struct {
		From          string
		Amount, Final int
		PaidOn        string `json:"paid_on"`
	}
	require.NoError(t, json.Unmarshal(c.Filing.Form, &form))
	for _, e := range c.Events {
		if len(e.Fields) > 0 {
			require.NoError(t, json.Unmarshal(e.Fields, &form))
		}
	}

	if form.From > c.W.Today().String() && form.Final == 0 {
		return p, false
	}

	p = recountedPurchase{year: form.From[:4], agreed: form.Amount}
	if form.PaidOn != "" {
		p.paidByYear = map[string]int{form.PaidOn[:4]: form.Final}
	}
	return p, true
}

func TestAStoredCopyOfASmallPurchaseIsCountedOnceAndNotPaidAgain(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		today := s.W.Today()
		c := approveSmall(s, 4000, "维修")
		acceptance := sim.Object{"accepted_on": today.String(), "final": 4000_00, "own_contract": "HT-6"}
		s.Answer(c, "acceptance", "submit", acceptance).Must()

		var book struct{ ID string }
		s.Clerk().Post("/contracts", newTermsWithoutCase(s, "HT-8", rules.BelowLimit, 4000_00)).Must().Into(&book)
		path := "/contracts/" + book.ID + "/entries"
		payment := sim.Object{"milestone": 1, "fen": 3000_00, "day": today.String(), "voucher": "P-8"}
		storeNumber := func(key, number string) { // as an earlier release did, without a check
			entry := contracts.Entry{Key: key, Renumbering: &contracts.Renumbering{Number: number, Why: "重复"}}
			_, err := purchasestore.New(s.W.Program.Store.Core).
				WriteContract(t.Context(), book.ID, entry, contracts.Limits{}, today)
			require.NoError(t, err)
		}
		storeNumber("twice", "HT-6")

		s.Refused(s.Clerk().Post(path, sim.Object{"payment": payment}), contracts.CodeNumber)
		s.Clerk().Post(path, sim.Object{"already_paid": payment}).Must()

		rows, totals := readBought(t, s.Clerk(), today.Year)
		assert.Len(t, rows, 1)
		assert.Subset(t, totals[0], map[string]string{agreedHead: "4000", paidHead: "3000"})

		payment["voucher"], payment["fen"] = "P-9", 1000_00
		rest := s.Clerk().Post(path, sim.Object{"payment": payment})
		assert.NotContains(t, string(rest.Body), contracts.CodeNumber, "the case does not stop the book's next payment")
		s.Refused(s.Pay(c, "0012"), "purchase.contract_no")

		storeNumber("apart", "HT-8")
		s.Pay(c, "0012").Must()
		storeNumber("again", "HT-6")
		payment["voucher"] = "P-10"
		s.Refused(s.Clerk().Post(path, sim.Object{"payment": payment}), contracts.CodeNumber)
	})
}
