package definitions

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/payments"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
	"gongzhi/server/definitions"
	"gongzhi/test/sim"
)

// allowances is a district that pays 100 yuan a year to people of 81.
type allowances struct {
	*sim.World
	t      *testing.T
	kind   procedure.Kind
	bureau *sim.Actor
}

func newAllowances(t *testing.T, w *sim.World) allowances {
	kind := publishBound(w, "allowance")
	return allowances{
		World: w,
		t:     t,
		kind:  kind,
		bureau: sim.AppointOnly(w, w.Library().Newest(kind).Stage("grant").Who.Units[0].Code,
			procedure.DepartmentClerk),
	}
}

func (a allowances) file(director *sim.Actor) *sim.Case {
	card := identity.NewCard("990101", a.Today().AddMonths(-81*12), len(a.Cases)+1)
	return sim.MustFile(director, a.kind, sim.Object{
		"elder":     "丁一",
		"community": director.Unit,
		"card":      card,
		"phone":     "13900000000",
		"bank":      "示例银行",
		"account":   "62220001",
		"papers":    []string{director.Attach()},
	})
}

// grant returns a case whose first payment is open, and its filer.
func (a allowances) grant() (*sim.Case, *sim.Actor) {
	director := sim.AppointOnly(a.World, a.Communities[0].Code, procedure.CommunityDirector)
	c := a.file(director)
	sim.SendAnswer(c, "verify", procedure.Submit, sim.Reply{}).Must()
	passDisplay(a.World)
	sim.AgreeAt(c, "examine", "grant")
	return c, director
}

func publishChange(t *testing.T, w *sim.World, kind procedure.Kind, change func(*flow.Definition)) {
	var next flow.Definition
	require.NoError(t, json.Unmarshal(w.Library().Newest(kind).Text(), &next))
	change(&next)
	if !w.Publish(DraftDefinition(w, kind, &next)) {
		t.Fatal(checker.Check(&next).Flaws)
	}
}

func (a allowances) publish(fen int64) {
	publishChange(a.t, a.World, a.kind, func(d *flow.Definition) { d.Field("amount").Computed.Bands[2].Value = fen })
}

func (a allowances) apply(fen int64, from calendar.Date) {
	a.publish(fen)
	answerStandard(a.bureau, a.kind, orderStandard(a.World, a.kind, from).ID, true).Must()
	applyStandards(a.World)
}

func (a allowances) arrears() []int64 {
	return slicex.Map(readStandard(a.bureau, a.kind).Arrears, func(row definitions.ArrearRow) int64 { return row.Fen })
}

func hasDuty(a *sim.Actor, title string) bool {
	return slices.ContainsFunc(sim.DutiesOf(a), func(d awaited.DutyView) bool { return d.Title == title })
}

func TestStandard_ReachesFiftyCasesAtAnyStage(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		a := newAllowances(t, w)
		paid, _ := a.grant()
		sim.SendAnswer(paid, "first_pay", "paid", sim.Reply{}).Must()
		unpaid, director := a.grant()
		displayed := a.file(director)
		sim.SendAnswer(displayed, "verify", procedure.Submit, sim.Reply{}).Must()
		distant := sim.AppointOnly(w, w.Communities[len(w.Communities)-1].Code, procedure.CommunityDirector)
		for len(w.Cases) < 50 {
			a.file(distant)
		}
		a.apply(150_00, w.Today())
		for _, c := range w.Cases {
			require.EqualValues(t, 150_00, c.Form()["amount"], c.Number)
		}
		require.Empty(t, a.arrears())
		require.NotContains(t, readRegister(director, "高龄津贴对象"), `"每年的津贴":"100.00 元"`)
		sim.RequireWords(t, readRegister(director, "高龄津贴对象"), "150.00 元", "发放中")
		record := string(sim.AppointOnly(w, w.StreetOf(director.Unit), procedure.StreetHead).
			Get("/cases/" + paid.Number + "/events").Must().Body)
		sim.RequireWords(t, record, "由 100.00 元调整为 150.00 元", "区政府调整了标准", "高龄津贴标准调整告知书")
		require.NotContains(t, record, "13900000000")

		require.EqualValues(t, 150_00, sim.DeskTasksOf(a.bureau, unpaid.Number)[0].Payment.Fen)
		sim.SendAnswer(unpaid, "first_pay", "paid", sim.Reply{By: a.bureau}).Must()
		require.Empty(t, sim.PaymentWarnings(unpaid))
	})
}

func TestStandard_APastDayLeavesArrears(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		a := newAllowances(t, w)
		c, director := a.grant()
		sim.SendAnswer(c, "first_pay", "paid", sim.Reply{}).Must()
		from := w.Today().AddDays(-3)
		a.apply(1500_00, from)
		mistyped := readStandard(a.bureau, a.kind).Arrears
		a.apply(150_00, from)
		require.Equal(t, []int64{50_00}, a.arrears())
		sim.RequireWords(t, printLetters(a.bureau, c), "自"+procedure.WithoutWeekdays(w.Today().Long())+"起",
			"应补发 50.00 元")
		require.True(t, hasDuty(a.bureau, "结清新标准的差额"))
		require.True(t, settleArrears(a.bureau, a.kind, mistyped).Says("standard.arrears"))
		require.True(t,
			settleArrears(director, a.kind, readStandard(a.bureau, a.kind).Arrears).Says("standard.arrears"))
		settleArrears(a.bureau, a.kind, readStandard(a.bureau, a.kind).Arrears).Must()
		require.False(t, hasDuty(a.bureau, "结清新标准的差额"))
		a.apply(120_00, from)
		require.Equal(t, []int64{-30_00}, a.arrears())

		w.LoseEngine()
		sim.Correct(c, director, sim.Object{"phone": "13900000002"}).Must()
		require.Equal(t, 120_00.0, c.Form()["amount"])
		require.Equal(t, "13900000002", c.Form()["phone"])
		w.Advance(w.Now().AddDate(1, 0, 2))
		sim.SendAnswer(c, "alive", "same", sim.Reply{Form: sim.Object{"age": 82}}).Must()
		require.EqualValues(t, 120_00, sim.DeskTasksOf(a.bureau, c.Number)[0].Payment.Fen)
		sim.SendAnswer(c, "yearly_pay", "paid", sim.Reply{By: a.bureau}).Must()
		require.Empty(t, sim.PaymentWarnings(c))
	})
}

func TestStandard_APaymentThatIsEnteredLateHasItsArrear(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		a := newAllowances(t, w)
		c, _ := a.grant()
		early, _ := a.grant()
		before, from := w.Today().String(), w.Today().AddDays(1)
		w.Advance(w.Now().AddDate(0, 0, 3))
		a.apply(150_00, from)

		sim.SendAnswer(early, "first_pay", "paid", sim.Reply{By: a.bureau, Happened: before}).Must()
		require.Empty(t, a.arrears(), "the standard did not apply yet")
		sim.SendAnswer(c, "first_pay", "paid", sim.Reply{By: a.bureau, Happened: from.String()}).Must()
		require.Equal(t, []int64{50_00}, a.arrears())

		a.apply(120_00, from)
		require.Equal(t, []int64{20_00}, a.arrears())

		redated := []corrections.RightOpinion{{Task: sim.LastTaskOf(c, "first_pay").ID, Day: before}}
		a.bureau.Post("/cases/"+c.Number+"/corrections", sim.Object{"opinions": redated, "reason": "日期有误"}).Must()
		w.Observe()
		if c.Case.Correction != nil {
			sim.ConfirmCorrection(c)
		}
		require.Empty(t, a.arrears())
	})
}

func TestStandard_AReturnedPaymentGetsItOnlyAsAnArrear(t *testing.T) {
	for _, stage := range []string{"first_pay", "yearly_pay"} {
		t.Run(stage, func(t *testing.T) {
			sim.Story(t, func(w *sim.World) {
				a := newAllowances(t, w)
				c, _ := a.grant()
				var earlier []string
				if stage == "yearly_pay" {
					sim.SendAnswer(c, "first_pay", "paid", sim.Reply{By: a.bureau}).Must()
					w.Advance(w.Now().AddDate(1, 0, 2))
					sim.SendAnswer(c, "alive", "same", sim.Reply{Form: sim.Object{"age": 82}}).Must()
					earlier = []string{"paid 62220001 100"}
				}
				requireLast := func(want ...string) payments.Row {
					rows := requirePayments(t, a.bureau, c, slices.Concat(earlier, want)...)
					require.Equal(t, []int64{50_00}, a.arrears())
					return rows[len(rows)-1]
				}

				from := w.Today().AddDays(1)
				w.Advance(w.Now().AddDate(0, 0, 3))
				a.apply(150_00, from)
				sim.SendAnswer(c, stage, "paid", sim.Reply{By: a.bureau, Happened: from.String()}).Must()
				returnPayment(a.bureau, requireLast("paid 62220001 100")).Must()
				sim.ConfirmCorrection(c)

				repeatPayment(a.bureau, requireLast("returned 62220001 100", "due 62220001 100")).Must()
				requireLast("returned 62220001 100", "paid 62220001 100")
			})
		})
	}
}

func TestStandard_NoCorrectionAddsItToAReturnedPayment(t *testing.T) {
	for name, isBackdated := range map[string]bool{"entered late": true, "entered at once": false} {
		t.Run(name, func(t *testing.T) {
			sim.Story(t, func(w *sim.World) {
				a := newAllowances(t, w)
				c, director := a.grant()
				from := w.Today().AddDays(1)
				w.Advance(w.Now().AddDate(0, 0, 3))
				if isBackdated {
					a.apply(150_00, from)
					sim.SendAnswer(c, "first_pay", "paid", sim.Reply{By: a.bureau, Happened: from.String()}).Must()
				} else {
					sim.SendAnswer(c, "first_pay", "paid", sim.Reply{By: a.bureau}).Must()
					a.apply(150_00, from)
				}
				returnPayment(a.bureau, sim.PaymentsOf(c, a.bureau)[0]).Must()
				sim.ConfirmCorrection(c)

				card := identity.NewCard("990101", w.Today().AddMonths(-87*12), 1) // of a higher band
				require.True(t, sim.Correct(c, director, sim.Object{"card": card}).Says("correction.final"))
				requirePayments(t, a.bureau, c, "returned 62220001 100", "due 62220001 100")
				require.Equal(t, []int64{50_00}, a.arrears())
			})
		})
	}
}

func TestStandard_WaitsForItsApproverAndItsDay(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		a := newAllowances(t, w)
		c, director := a.grant()
		path := "/definitions/" + string(a.kind) + "/migration"
		a.publish(150_00)
		var order definitions.MigrationView
		request := sim.Object{"version": 2, "cases": []string{c.Number}, "reason": "调整"}
		w.Admin.Post(path, request).Into(&order)
		w.Operator.Post(path+"/review", sim.Object{"id": order.ID, "agree": true}).Must()
		sim.RequireWords(t, string(w.Admin.Post(path+"/progress", sim.Object{}).Must().Body), "执行日期")
		request["from"] = w.Today().AddMonths(13)
		require.True(t, w.Admin.Post(path, request).Says("standard.day"))

		order = orderStandard(w, a.kind, w.Today())
		w.Admin.Post(path+"/progress", sim.Object{}).Must()
		require.True(t, hasDuty(a.bureau, "确认新标准"))
		require.True(t, answerStandard(director, a.kind, order.ID, true).Says("standard.unasked"))
		answerStandard(a.bureau, a.kind, order.ID, false).Must()
		require.True(t, hasDuty(w.Admin, applyDuty))

		order = orderStandard(w, a.kind, w.Today())
		w.Admin.Post(path+"/review", sim.Object{"id": order.ID, "agree": false, "reason": "日期填错了"}).Must()
		require.False(t, hasDuty(a.bureau, "确认新标准"))

		answerStandard(a.bureau, a.kind, orderStandard(w, a.kind, w.Today().AddDays(2)).ID, true).Must()
		w.Advance(w.Now().AddDate(0, 0, 1))
		applyStandards(w)
		require.EqualValues(t, 100_00, c.Form()["amount"])
		w.Advance(w.Now().AddDate(0, 0, 1))
		applyStandards(w)
		require.EqualValues(t, 150_00, c.Form()["amount"])

		publishChange(t, w, a.kind, func(d *flow.Definition) {
			d.Stage("verify").Does = "核实"
			d.Field("amount").Computed.Bands[2].Value = 160_00
		})
		require.EqualValues(t, "proposed", orderStandard(w, a.kind, w.Today()).State, "other changes keep their review")
		publishChange(t, w, a.kind, func(d *flow.Definition) {
			d.Form = slices.Insert(d.Form, 0, flow.Field{Name: "lived", Title: "居住年数", Type: procedure.FieldNumber})
			d.Field("amount").Computed.Bands[0].When[0].Of = "lived"
		})
		sim.RequireWords(t, string(w.Admin.Get(path+"/preview").Must().Body), "需引用「居住年数」", "请发布")
	})
}

func TestStandard_MayAddABand(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		a := newAllowances(t, w)
		c, _ := a.grant()
		sim.SendAnswer(c, "first_pay", "paid", sim.Reply{}).Must()

		publishChange(t, w, a.kind, func(d *flow.Definition) {
			age, amount := int64(82), d.Field("amount").Computed
			amount.Bands[2].Value = 120_00
			amount.Bands = slices.Insert(amount.Bands, 2,
				flow.Band{When: []flow.Test{{Of: "age", AtLeast: &age}}, Value: 150_00})
		})
		require.True(t, hasDuty(w.Admin, "在办件按新标准执行"))
		answerStandard(a.bureau, a.kind, orderStandard(w, a.kind, w.Today()).ID, true).Must()
		applyStandards(w)
		require.EqualValues(t, 120_00, c.Form()["amount"], "at 81 the old band holds, with its new amount")

		w.Advance(w.Now().AddDate(1, 0, 2))
		sim.SendAnswer(c, "alive", "same", sim.Reply{Form: sim.Object{"age": 82}}).Must()
		require.EqualValues(t, 150_00, sim.DeskTasksOf(a.bureau, c.Number)[0].Payment.Fen)
		sim.SendAnswer(c, "yearly_pay", "paid", sim.Reply{By: a.bureau}).Must()
		require.Empty(t, sim.PaymentWarnings(c))
	})
}

func TestStandard_ReplacesOneThatWasTypedIntoEachCase(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind := publishPaidElsewhere(t, w)
		c, _ := grantSubsistence(w, kind)
		w.Advance(w.Now().AddDate(0, 2, 0))
		displayed, director := displaySubsistence(w, kind, 5)
		publishChange(t, w, kind, func(d *flow.Definition) {
			d.Field("standard").Computed = &flow.Computed{Op: flow.OpBands, Bands: []flow.Band{{Value: 850_00}}}
		})
		order := orderStandard(w, kind, w.Today().AddMonths(-1))
		head := sim.AppointOnly(w, w.StreetOf(director.Unit), procedure.StreetHead) // he has come after the order
		answerStandard(head, kind, order.ID, true).Must()
		applyStandards(w)
		require.EqualValues(t, 1700_00, c.Form()["grant"])
		sim.RequireWords(t, readRegister(director, "低保家庭"), "1,700.00 元", "在保")
		arrears := readStandard(head, kind).Arrears
		require.Len(t, arrears, 1)
		sim.RequireWords(t, arrears[0].Text, "每期应补发 100.00 元")

		passDisplay(w)
		sim.AgreeAt(displayed, "confirm")
		require.Equal(t, procedure.Executing, displayed.Case.State)
		require.Equal(t, 1700_00.0, displayed.Form()["grant"])
	})
}
