package definitions

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/test/sim"
)

// plainLeave returns the least that the template asks for a leave which begins in so many days.
func plainLeave(w *sim.World, in, days int) sim.Object {
	first := w.Today().AddDays(in)
	return sim.Object{"sort": "病假", "first": first.String(), "last": first.AddDays(days - 1).String()}
}

// requireApprovers has the given people consent, one after the other.
func requireApprovers(t *testing.T, c *sim.Case, people ...*sim.Actor) {
	t.Helper()
	for _, a := range people {
		require.Len(t, c.OpenTasks(), 1)
		sim.Say(a, c.OpenTasks()[0].ID, procedure.Agree).Must()
	}
}

func TestACommunitysLeaveEndsWithoutATask(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, community := publishBound(w, "leave"), w.Communities[0].Code
		head := sim.AppointOnly(w, w.StreetOf(community), procedure.StreetHead)
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		secretary := sim.AppointOnly(w, community, procedure.PartySecretary)
		worker := w.Appoint(community, procedure.GridWorker)
		for _, pair := range [][2]*sim.Actor{
			{worker, director},
			{appointMember(w, community), director},
			{director, secretary},
			{secretary, director},
		} {
			c := sim.MustFile(pair[0], kind, plainLeave(w, -3, 1))
			requireApprovers(t, c, pair[1])
			require.Equal(t, procedure.Completed, c.Case.State, "it was filed afterwards")
		}

		form := plainLeave(w, 1, 1)
		form["half"] = "下午"
		c := sim.MustFile(worker, kind, form)
		requireApprovers(t, c, director)
		require.Len(t, sim.CopyReasons(c), 1)
		sim.RequireWords(t, sim.CopyReasons(c)[0], worker.Name, "下午，半天")
		beginChange(c, worker, "early").Must()
		sim.SendAnswer(c, "early", "unused", sim.Reply{By: worker}).Must()
		sim.RequireWords(t, sim.CopyReasons(c)[1], worker.Name, "已取消")

		c = sim.MustFile(worker, kind, plainLeave(w, 0, 2))
		requireApprovers(t, c, director, head)
		w.Advance(w.Today().AddDays(1).End().Add(time.Hour))
		require.Equal(t, procedure.Completed, c.Case.State)

		w.Dismiss(secretary)
		sim.SecondPost(w, director, community, procedure.PartySecretary, w.Today().String())
		requireApprovers(t, sim.MustFile(director, kind, plainLeave(w, 1, 1)), head)
	})
}

func TestAllStaffClaimExpensesAndNobodySignsHisOwn(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		ofCommunity, ofStreet := publishBound(w, "expenses"), publishBound(w, "claim")
		community := w.Communities[0].Code
		street := w.StreetOf(community)
		head := sim.AppointOnly(w, street, procedure.StreetHead)
		office := sim.AppointOnly(w, street, procedure.StreetOffice)
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		secretary := sim.AppointOnly(w, community, procedure.PartySecretary)
		claim := func(kind procedure.Kind, filer *sim.Actor, approvers ...*sim.Actor) *sim.Case {
			form := sim.Object{
				"purpose":  "办公用品",
				"payee":    "丁一",
				"bank":     "示例银行",
				"account":  "62220001",
				"vouchers": []string{filer.Attach()},
				"receipts": []sim.Object{{"day": w.Today().String(), "item": "纸", "amount": 300_00}},
			}
			if kind == ofCommunity {
				form["heading"] = "办公经费"
			}
			c := sim.MustFile(filer, kind, form)
			requireApprovers(t, c, approvers...)
			require.Equal(t, []string{"recheck"}, sim.OpenStageNames(c))
			return c
		}
		member := appointMember(w, community)
		c := claim(ofCommunity, member, secretary, director, office, head)
		sim.SendAnswer(c, "recheck", "more", sim.Reply{Opinion: "账号不全"}).Must()
		require.Equal(t, member.User, c.OpenTasks()[0].Holder.User)
		claim(ofCommunity, director, office, secretary, head)
		claim(ofCommunity, secretary, office, director, head)
		w.Dismiss(secretary)
		sim.SecondPost(w, director, community, procedure.PartySecretary, w.Today().String())
		claim(ofCommunity, director, office, head, head)
		deputy := appointMember(w, street)
		w.Place(director, record.Placement{Superior: deputy.User}).Must()
		claim(ofCommunity, director, office, deputy, deputy)

		claim(ofStreet, deputy, head, head)
		w.Admin.Post("/post-types", sim.Object{"title": "党工委书记", "level": "street"}).Must()
		claim(ofStreet, head, w.Appoint(street, "own.street.党工委书记"))
		accountant := w.Actor(street, procedure.StreetFinance)
		c = claim(ofStreet, accountant, head, head)
		require.False(t, sim.Say(accountant, c.OpenTasks()[0].ID, procedure.Agree).OK())
	})
}

func TestOnlyAReportWithoutAResidentSkipsTheCallBack(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, community := w.PublishTemplate("report").Kind, w.Communities[0].Code
		worker := sim.AppointOnly(w, community, procedure.GridWorker)
		form := sim.Object{"topic": "路灯、楼道灯不亮", "what": "灯泡坏了", "community": community, "place": "3 号楼"}
		settle := func(c *sim.Case) *sim.Response { return sim.Say(worker, c.OpenTasks()[0].ID, "unreported") }
		c := sim.MustFile(worker, kind, form)
		settle(c).Must()
		require.Equal(t, procedure.Completed, c.Case.State)
		require.False(t, settle(FileOnline(w, kind, form)).OK())
		form["phone"] = "13800000000"
		require.True(t, settle(sim.MustFile(worker, kind, form)).Says("answer.has_contact"))
	})
}

func TestAStreetTakesReportsWithoutTheHotline(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		sim.DismissAll(w, w.UnitsFor(procedure.Hotline)[0], procedure.Hotline)
		v, community := w.PublishTemplate("report"), w.Communities[0].Code
		require.NotContains(t, string(v.Definition.Text()), "district")
		street := w.StreetOf(community)
		head := sim.AppointOnly(w, street, procedure.StreetHead)
		office := sim.AppointOnly(w, street, procedure.StreetOffice)
		worker := sim.AppointOnly(w, community, procedure.GridWorker)
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		form := sim.Object{
			"topic":     "其他",
			"what":      "长椅坏了",
			"community": community,
			"place":     "3 号楼",
			"phone":     "13800000000",
		}
		c := sim.MustFile(office, v.Kind, form)
		say := func(by *sim.Actor, answer procedure.Answer) { sim.Say(by, c.OpenTasks()[0].ID, answer).Must() }
		say(worker, "solved")
		say(office, "unsolved")
		say(head, "assign_street")
		say(office, "solved")
		say(head, "satisfied")
		require.Equal(t, procedure.Completed, c.Case.State)

		form["topic"] = "投诉单位或工作人员"
		c = FileOnline(w, v.Kind, form)
		require.False(t, sees(director, c))
		require.NotContains(t, string(office.Get("/cases/"+c.Number).Body), "13800000000")
		say(head, "solved")
		say(head, "satisfied")
		require.Equal(t, procedure.Completed, c.Case.State)
	})
}

func TestAttendanceIsToldTheKindAndTheDaysOfALeave(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, street := publishBound(w, "leave"), w.Streets[0].Code
		head, filer := sim.AppointOnly(w, street, procedure.StreetHead), appointMember(w, street)
		c := sim.MustFile(filer, kind, plainLeave(w, 1, 1))
		requireApprovers(t, c, head)
		require.Regexp(t, "请病假，[^至]*，全天$", sim.CopyReasons(c)[0])

		c = sim.MustFile(filer, kind, plainLeave(w, 2, 7))
		requireApprovers(t, c, head, head)
		require.NotContains(t, sim.CopyReasons(c)[0], "7 天", "some of them are days of rest")
		beginChange(c, filer, "early").Must()
		day := w.Today().AddDays(4)
		sim.SendAnswer(c, "early", "done", sim.Reply{By: filer, Form: sim.Object{"resumed": day.String()}}).Must()
		require.Len(t, sim.CopyReasons(c), 2)
		sim.RequireWords(t, sim.CopyReasons(c)[1], "病假", day.Long(), "回岗")
	})
}

func TestACertificateIsAddedByACorrection(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, street := publishBound(w, "leave"), w.Streets[0].Code
		head, filer := sim.AppointOnly(w, street, procedure.StreetHead), appointMember(w, street)
		for _, in := range []int{1, -3} { // the second leave is over, and its case closed
			c := sim.MustFile(filer, kind, plainLeave(w, in, 1))
			requireApprovers(t, c, head)
			file := filer.Attach()
			sim.Correct(c, filer, sim.Object{"certificate": []string{file}}).Must()
			sim.ConfirmCorrection(c)
			head.Get("/attachments/" + file).Must()
		}
	})
}

func TestOnlyANewAmountIsSignedAgainAfterTheCashiersReturn(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		for _, name := range []string{"claim", "expenses"} {
			kind, unit := publishBound(w, name), w.Streets[0].Code
			receipts := func(fen int) []sim.Object {
				return []sim.Object{{"day": w.Today().String(), "item": "纸", "amount": fen}}
			}
			form := sim.Object{
				"purpose":  "办公用品",
				"payee":    "丁一",
				"bank":     "示例银行",
				"account":  "62220001",
				"receipts": receipts(300_00),
			}
			if name == "expenses" {
				unit, form["heading"] = w.Communities[0].Code, "办公经费"
			}

			filer := appointMember(w, unit)
			form["vouchers"] = []string{filer.Attach()}
			c := sim.MustFile(filer, kind, form)
			first := sim.OpenStageNames(c)

			resubmit := func(field string, value any) []string {
				for !c.At("pay") {
					sim.AgreeAt(c, c.OpenTasks()[0].Stage)
				}
				sim.SendAnswer(c, "pay", "more", sim.Reply{Opinion: "请核对"}).Must()
				form[field] = value
				sim.SendAnswer(c, c.OpenTasks()[0].Stage, procedure.Submit, sim.Reply{By: filer, Form: form}).Must()
				return sim.OpenStageNames(c)
			}
			require.Equal(t, first, resubmit("receipts", receipts(400_00)))
			require.Equal(t, []string{"recheck"}, resubmit("account", "62220002"))

			sim.AgreeAt(c, "recheck")
			copies := sim.CopyReasons(c)
			sim.SendAnswer(c, "pay", "paid", sim.Reply{Attach: true}).Must()
			require.Equal(t, copies, sim.CopyReasons(c), "nobody is told of a doubtful payment")
		}
	})
}

func TestAllStaffOfACommunityRegisterAReport(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		kind, community := w.PublishTemplate("report").Kind, w.Communities[0].Code
		worker := sim.AppointOnly(w, community, procedure.GridWorker)
		for _, filer := range []*sim.Actor{
			appointMember(w, community),
			w.Appoint(community, procedure.PartySecretary),
		} {
			c := sim.MustFile(filer, kind, sim.Object{
				"topic":     "其他",
				"what":      "长椅坏了",
				"community": community,
				"place":     "3 号楼",
			})
			sim.Say(worker, c.OpenTasks()[0].ID, "unreported").Must()
		}
	})
}
