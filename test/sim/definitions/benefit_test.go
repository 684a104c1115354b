package definitions

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/rules/identity"
	"gongzhi/server/definitions"
	"gongzhi/test/sim"
)

// passDisplay lets a display of seven days end.
func passDisplay(w *sim.World) { w.Advance(w.Now().AddDate(0, 0, 20)) }

// reportAccount answers the stage at which a new account is reported.
func reportAccount(c *sim.Case, by *sim.Actor, account string) *sim.Response {
	form := sim.Object{"new_bank": "示例银行", "new_account": account}
	return sim.SendAnswer(c, "moved", "reported", sim.Reply{By: by, Opinion: "换了银行卡", Form: form})
}

// reportDeath answers the stage at which the death of a whole household is reported.
func reportDeath(c *sim.Case, by *sim.Actor, day calendar.Date) *sim.Response {
	return sim.SendAnswer(c, "died", "died", sim.Reply{By: by, Opinion: "已去世", Form: sim.Object{"died_on": day}})
}

func TestAnAllowanceFollowsTheAgeAndEndsWithADeath(t *testing.T) {
	sim.Story(t, func(world *sim.World) {
		kind, community := publishBound(world, "allowance"), world.Communities[0].Code
		director := sim.AppointOnly(world, community, procedure.CommunityDirector)
		office := sim.AppointOnly(world, world.StreetOf(community), procedure.StreetOffice)
		card := identity.NewCard("990101", world.Today().AddMonths(-84*12-3), 1)
		c := sim.MustFile(director, kind, sim.Object{
			"elder":     "丁一",
			"community": community,
			"card":      card,
			"phone":     "13900000000",
			"bank":      "示例银行",
			"account":   "62220001",
			"papers":    []string{director.Attach()},
		})
		require.Equal(t, []string{"登记去世或迁出"}, offeredChanges(director, c))
		sim.SendAnswer(c, "verify", procedure.Submit, sim.Reply{}).Must()
		passDisplay(world)
		sim.AgreeAt(c, "examine", "grant")
		bureau := world.Actor(sim.OpenTask(c, "first_pay").Holder.Unit, procedure.DepartmentClerk)
		sim.SendAnswer(c, "first_pay", "paid", sim.Reply{}).Must()
		for _, a := range []*sim.Actor{director, office, bureau} {
			require.Contains(t, offeredChanges(a, c), "登记去世或迁出", a.Role)
		}

		world.Advance(world.Now().AddDate(1, 0, 2))
		sim.SendAnswer(c, "alive", "same", sim.Reply{Form: sim.Object{"age": 100}}).Must()
		require.EqualValues(t, []any{85.0, 200_00.0}, []any{c.Form()["age"], c.Form()["amount"]})
		sim.Correct(c, director, sim.Object{"phone": "13900000002"}).Must()
		require.EqualValues(t, 85, c.Form()["age"], "a correction keeps the present age")
		sim.SendAnswer(c, "yearly_pay", "paid", sim.Reply{}).Must()
		sim.RequireWords(t, c.Sentence.Text, "当前等待至", "办理「年度核实」")
		require.Empty(t, c.OpenTasks(), "a higher amount is not displayed and approved anew")
		sim.RequireWords(t, readRegister(director, "高龄津贴对象"), "200.00 元", "发放中")

		beginChange(c, director, "moved").Must()
		require.True(t, reportAccount(c, director, "6222 0001").Says("amend.unchanged"))
		reportAccount(c, director, "６２２２-０００２").Must()
		require.Equal(t, "62220001", c.Form()["account"], "the filer does not change the account himself")
		retyped := sim.Reply{Form: sim.Object{"account": "62220003"}}
		require.True(t, sim.SendAnswer(c, "rebank", "changed", retyped).Says("form.fixed"))
		sim.SendAnswer(c, "rebank", "changed", sim.Reply{By: office}).Must()
		require.Equal(t, "62220002", c.Form()["account"])
		require.Empty(t, c.OpenTasks())
		require.True(t, sim.Correct(c, director, sim.Object{"new_account": "62220003"}).Says("correction.final"))

		world.Advance(world.Now().AddDate(1, 0, 2))
		sim.SendAnswer(c, "alive", "same", sim.Reply{}).Must() // the stage has nothing to fill in
		require.EqualValues(t, 86, c.Form()["age"])
		sim.SendAnswer(c, "yearly_pay", "paid", sim.Reply{}).Must()
		require.Empty(t, sim.PaymentWarnings(c), "a second person has verified the account")

		beginChange(c, office, "moved").Must()
		reportAccount(c, office, "62220003").Must()
		require.False(t, sim.SendAnswer(c, "rebank", "changed", sim.Reply{By: office}).OK(), "she has reported it")
		sim.SendAnswer(c, "rebank", "keep", sim.Reply{Opinion: "不是本人的"}).Must()
		require.Equal(t, "62220002", c.Form()["account"])

		world.Advance(world.Now().AddDate(0, 2, 0))
		beginChange(c, bureau, "gone").Must()
		sim.SendAnswer(c, "gone", "gone", sim.Reply{
			By:      bureau,
			Opinion: "已去世",
			Form:    sim.Object{"gone_on": world.Today().AddDays(-3).String()},
		}).Must()
		require.Equal(t, procedure.Completed, c.Case.State)
		sim.RequireWords(t, readRegister(director, "高龄津贴对象"), "已停发")
	})
}

// displaySubsistence takes a household of two, without income, to its display: 1,600 yuan a month. first is the
// serial number in the first member's identity number.
func displaySubsistence(w *sim.World, kind procedure.Kind, first int) (*sim.Case, *sim.Actor) {
	community := w.Communities[0].Code
	director := sim.AppointOnly(w, community, procedure.CommunityDirector)
	members := []sim.Object{}
	for n, relation := range []string{"本人", "配偶"} {
		card := identity.NewCard("990101", w.Today().AddMonths(-600), n+first)
		members = append(members, sim.Object{"name": "丁" + relation, "relation": relation, "card": card, "income": 0})
	}

	c := sim.MustFile(director, kind, sim.Object{
		"applicant": "丁本人",
		"community": community,
		"card":      members[0]["card"],
		"phone":     "13900000000",
		"household": members,
		"hardship":  "生病",
		"hukou":     []string{director.Attach()},
		"mandate":   []string{director.Attach()},
	})

	sim.SendAnswer(c, "intake", "accept", sim.Reply{}).Must()
	sim.SendAnswer(c, "means", procedure.Submit, sim.Reply{
		Form:   sim.Object{"standard": 800_00, "verified": 0},
		Attach: true,
	}).Must()
	return c, director
}

// grantSubsistence takes that household to its confirmation.
func grantSubsistence(w *sim.World, kind procedure.Kind) (*sim.Case, *sim.Actor) {
	c, director := displaySubsistence(w, kind, 1)
	passDisplay(w)
	sim.AgreeAt(c, "confirm")
	return c, director
}

// pickUpdated returns the present values of the fields that an adjustment of a subsistence allowance updates.
func pickUpdated(c *sim.Case) sim.Object {
	form := sim.Object{}
	for _, name := range library.Template("subsistence").Stage("readjust").Updates {
		form[name] = c.Form()[name]
	}
	return form
}

func TestADeathChangesTheHeadOfAHouseholdOrEndsTheCase(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind := publishBound(w, "subsistence")
		d := *w.Library().Newest(kind)
		d.Line("listed").Enter.Filer, d.Line("listed").Enter.Approver = true, true
		require.True(t, w.Publish(DraftDefinition(w, kind, &d)))

		head := sim.AppointOnly(w, w.StreetOf(w.Communities[0].Code), procedure.StreetHead)
		c, director := grantSubsistence(w, kind)
		sim.RequireWords(t, readRegister(director, "低保家庭"), `"发起人":"`+director.Name, `"审批人":"`+head.Name)
		beginChange(c, director, "reported").Must()
		sim.SendAnswer(c, "reported", "changed", sim.Reply{Opinion: "户主去世"}).Must()
		form := pickUpdated(c)
		widow := form["household"].([]any)[1].(map[string]any)
		form["household"] = []any{widow}
		require.True(t,
			sim.SendAnswer(c, "readjust", "adjust", sim.Reply{Opinion: "户主去世", Form: form}).Says(flow.CodeUnlisted))
		form["applicant"], form["card"] = widow["name"], widow["card"]
		sim.SendAnswer(c, "readjust", "adjust", sim.Reply{Opinion: "户主去世", Form: form}).Must()
		sim.AgreeAt(c, "readjust_check")
		require.Equal(t, "低保申请：丁配偶", c.Case.Title)
		sim.RequireWords(t, relief{World: w}.letters(director)["最低生活保障金调整通知书"], "丁配偶", "800.00 元")
		sim.RequireWords(t, readRegister(director, "低保家庭"), "丁配偶", widow["card"].(string))
		require.NotContains(t, readRegister(director, "低保家庭"), "丁本人")

		c, director = displaySubsistence(w, kind, 3)
		beginChange(c, director, "died").Must()
		require.False(t, reportDeath(c, director, w.Today()).OK(), "nothing has been granted")
		sim.SendAnswer(c, "died", "lapsed", sim.Reply{By: director, Opinion: "已去世"}).Must()
		require.Equal(t, procedure.Withdrawn, c.Case.State)
		var detail cases.CaseDetail
		director.Get("/cases/" + c.Number).Into(&detail)
		require.False(t, detail.Notices[0].Open || detail.Notices[0].MayObject, "the display has ended with the case")
		require.False(t, slices.ContainsFunc(c.Events, func(e cases.EventView) bool {
			return e.Type == procedure.LetterIssued
		}))
	})
}

func TestABenefitHasOneCurrentAmount(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director := grantSubsistence(w, publishBound(w, "subsistence"))
		adjust := func(stage string, verified int) *sim.Response {
			form := pickUpdated(c)
			form["verified"] = verified
			return sim.SendAnswer(c, stage, "adjust", sim.Reply{Opinion: "配偶已经就业", Form: form})
		}
		report := func() {
			beginChange(c, director, "reported").Must()
			sim.SendAnswer(c, "reported", "changed", sim.Reply{Opinion: "收入有变化"}).Must()
		}
		report()
		adjust("readjust", 100_00).Must()
		sim.SendAnswer(c, "readjust_check", "again", sim.Reply{Opinion: "收入有误"}).Must()
		require.False(t, sim.SendAnswer(c, "readjust", "keep", sim.Reply{Opinion: "维持"}).OK(), "100 yuan would stay")
		adjust("readjust", 1000_00).Must()
		sim.AgreeAt(c, "readjust_check")
		require.EqualValues(t, 600_00, c.Form()["grant"])
		sim.RequireWords(t, readRegister(director, "低保家庭"), `"每月低保金":"600.00 元"`)
		letters := relief{World: w}.letters(director)
		sim.RequireWords(t, letters["最低生活保障金调整通知书"], "600.00 元", "配偶已经就业")
		sim.RequireWords(t, letters["最低生活保障确认通知书"], "1,600.00 元")

		payMonth := func(fen int) {
			w.Advance(w.Now().AddDate(0, 1, 1))
			payer := w.Actor(sim.OpenTask(c, "monthly_pay").Holder.Unit, procedure.StreetOffice)
			require.EqualValues(t, fen, sim.DeskTasksOf(payer, c.Number)[0].Payment.Fen)
			sim.SendAnswer(c, "monthly_pay", "paid", sim.Reply{}).Must()
		}
		for range 5 {
			payMonth(600_00)
		}
		w.Advance(w.Now().AddDate(0, 1, 0))
		sim.SendAnswer(c, "monthly_pay", "paid", sim.Reply{}).Must() // it does not wait for the review
		sim.SendAnswer(c, "periodic", "changed", sim.Reply{Opinion: "收入减少"}).Must()
		adjust("adjust", 700_00).Must()
		sim.AgreeAt(c, "adjust_check")
		require.Empty(t, c.OpenTasks(), "the order does not go back to the display")
		payMonth(900_00)
		require.Empty(t, sim.PaymentWarnings(c))

		report()
		adjust("readjust", 1600_00).Must()
		require.Equal(t, "已退出低保", c.Case.Result)
	})
}

func TestABenefitMovesToANewHandlerOnceItsReadersAreConfirmed(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind := publishBound(w, "subsistence")
		c, _ := grantSubsistence(w, kind)
		d := *w.Library().Newest(kind)
		d.Stage("confirm").Who = flow.Who{Role: procedure.StreetParty, At: "streets"}
		require.True(t, w.Publish(DraftDefinition(w, kind, &d)))
		w.Advance(w.Now().Add(time.Hour))

		path := "/definitions/" + string(kind) + "/migration"
		var preview definitions.MigrationPreview
		w.Admin.Get(path + "/preview").Into(&preview)
		require.Empty(t, preview.Items[0].Refusal)
		sim.RequireWords(t, preview.Items[0].Readers[0], "街道党建办", "身份证号码")
		for _, confirmed := range []bool{false, true} {
			var order definitions.MigrationView
			w.Admin.Post(path, sim.Object{
				"version":     2,
				"cases":       []string{c.Number},
				"reason":      "换了办理人",
				"new_readers": confirmed,
			}).Into(&order)
			w.Operator.Post(path+"/review", sim.Object{"id": order.ID, "agree": true}).Must()
			w.Admin.Post(path+"/progress", sim.Object{}).Into(&order)
			require.Equal(t, confirmed, order.Cases[0].Moved, order.Cases[0].Refusal)
		}
	})
}

func TestACaseAtARemovedStageGoesOnAtTheNext(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, _ := fileGrantToPay(t, w)
		kind := c.Case.Kind
		waiting := sim.MustFile(sim.AppointOnly(w, c.Case.Unit, procedure.CommunityDirector), kind, sim.Object{
			"matter": "修路",
			"phone":  "13900000001",
			"name":   "王二",
			"amount": 7000_00,
		})
		sim.AgreeAt(waiting, "check")
		d := *w.Library().Newest(kind)
		d.Order = withoutLine(d.Order, "large")
		require.True(t, w.Publish(DraftDefinition(w, kind, &d)))
		for _, row := range Migrate(w, kind) {
			require.Empty(t, row.Refusal)
		}
		require.Equal(t, []string{"vet"}, sim.OpenStageNames(waiting))

		d.Order = withoutLine(d.Order, "vet") // a notice follows, which a migration would not publish
		require.True(t, w.Publish(DraftDefinition(w, kind, &d)))
		require.Contains(t, Migrate(w, kind)[1].Refusal, "无可继续办理的后续环节")
	})
}

func withoutLine(list []flow.Line, name string) (rest []flow.Line) {
	for _, l := range list {
		if l.Name != name {
			rest = append(rest, l)
		}
	}
	return rest
}

func TestOnlyTheReadersOfAHouseholdLearnThatItLacksTheApplicant(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		community := w.Communities[0]
		director := sim.AppointOnly(w, community.Code, procedure.CommunityDirector)
		card := func(n int) string { return identity.NewCard("990101", w.Today().AddMonths(-600), n) }

		c := sim.MustFile(director, publishBound(w, "subsistence"), sim.Object{
			"applicant": "丁本人",
			"community": community.Code,
			"card":      card(1),
			"household": []sim.Object{{"name": "丁配偶", "relation": "配偶", "card": card(2), "income": 0}},
			"phone":     "13900000000",
			"hardship":  "生病",
			"hukou":     []string{director.Attach()},
			"mandate":   []string{director.Attach()},
		})

		isWarned := func(reader *sim.Actor) bool {
			var detail cases.CaseDetail
			reader.Get("/cases/" + c.Number).Into(&detail)
			return slices.ContainsFunc(detail.Filing.Warnings, func(f procedure.Finding) bool {
				return f.Code == flow.CodeUnlisted
			})
		}
		require.True(t, isWarned(sim.AppointOnly(w, community.Parent, procedure.StreetOffice)))
		require.False(t, isWarned(w.Appoint(community.Parent, procedure.StreetParty)))
	})
}
