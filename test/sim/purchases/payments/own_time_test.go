package payments

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
	"gongzhi/test/sim/definitions"
	"gongzhi/test/sim/purchases"
)

func isListedAs(c *sim.Case, how string) bool {
	return c.W.Auditor.Get("/cases?altered=" + how).Must().Mentions(c.Number)
}

// fileAndPassUp files a report, and passes it up to a stage.
func fileAndPassUp(w *sim.World, topic, stage string) (*sim.Case, *sim.Actor) {
	c, hotline := definitions.FileReport(w, sim.Object{"topic": topic})
	for !c.At(stage) {
		sim.SendAnswer(c, c.OpenTasks()[0].Stage, "up", sim.Reply{Opinion: "办不了。"}).Must()
	}
	return c, hotline
}

// answerAsHolder answers the first open task, and returns who has done so.
func answerAsHolder(c *sim.Case, answer sim.Object) *sim.Actor {
	task := c.OpenTasks()[0]
	holder := c.W.Actor(task.Holder.Unit, task.Holder.Role)
	answer["action"], answer["opinion"] = "answer", "已经核对。"
	sim.Act(holder, task.ID, answer).Must()
	return holder
}

func TestLateness_ListsWhoGivesHimselfTime(t *testing.T) {
	pauses := func(c *sim.Case, hotline *sim.Actor) {
		c.Act(hotline, sim.Object{"action": procedure.ActPause, "ground": "review", "opinion": "请专家评审。"}).Must()
	}

	revises := func(c *sim.Case, _ *sim.Actor) {
		sim.SendAnswer(c, "street", "revise", sim.Reply{
			Opinion: "类别选错了。",
			Form:    sim.WholeForm(c, sim.Object{"topic": "其他"}),
		}).Must()
	}

	resumesAfter := func(days int) func(*sim.Case, *sim.Actor) {
		return func(c *sim.Case, hotline *sim.Actor) {
			pauses(c, hotline)
			c.W.Advance(c.W.Now().AddDate(0, 0, days).Add(time.Minute))
			c.Act(hotline, sim.Object{"action": procedure.ActResume, "opinion": "继续办理。"}).Must()
		}
	}

	revisesAtOnce := func(c *sim.Case, _ *sim.Actor) {
		c.W.Advance(c.W.Now().Add(time.Minute))
		sim.SendAnswer(c, "grid", "revise", sim.Reply{
			Opinion: "类别选错了。",
			Form:    sim.WholeForm(c, sim.Object{"topic": "其他"}),
		}).Must()
	}

	takesBackAfter := func(days int) func(*sim.Case, *sim.Actor) {
		return func(c *sim.Case, _ *sim.Actor) {
			handler := c.W.Actor(sim.StatisticsBureau, procedure.DepartmentClerk)
			answerAsHolder(c, sim.Object{
				"answer": "assign",
				"target": sim.Object{"unit": handler.Unit, "role": handler.Role},
			})
			task := c.OpenTasks()[0]
			holder := answerAsHolder(c, sim.Object{"answer": "sign"})
			c.W.Advance(c.W.Now().AddDate(0, 0, days))
			sim.Act(holder, task.ID, sim.Object{"action": procedure.ActTakeBack, "opinion": "再看看。"}).Must()
		}
	}

	asks := func(answer string, grantsHimself bool) func(*sim.Case, *sim.Actor) {
		return func(c *sim.Case, granter *sim.Actor) {
			task := c.OpenTasks()[0]
			clerk := c.W.Actor(task.Holder.Unit, task.Holder.Role)
			sim.Act(clerk, task.ID, sim.Object{"action": "answer", "answer": answer, "opinion": "要等配件。"}).Must()
			if grantsHimself {
				today := c.W.Today().String()
				granter.Post("/delegations", sim.Object{"to": clerk.User, "begin": today, "end": today}).Must()
				granter = clerk
			}
			sim.Act(granter, c.OpenTasks()[0].ID, sim.Object{"action": "answer", "answer": "agree", "opinion": "同意。"}).
				Must()
		}
	}

	for name, route := range map[string]struct {
		topic, stage string
		act          func(*sim.Case, *sim.Actor)
		isListed     bool
	}{
		"a pause of his own task":    {"其他", "dispatch", pauses, true},
		"a pause of another's task":  {"其他", "street", pauses, false},
		"a pause that ends at once":  {"其他", "dispatch", resumesAfter(0), false},
		"a pause of a week":          {"其他", "dispatch", resumesAfter(7), true},
		"a topic with the same step": {"垃圾、卫生", "grid", revisesAtOnce, false},
		"taken back at once":         {"其他", "dispatch", takesBackAfter(0), false},
		"taken back a week later":    {"其他", "dispatch", takesBackAfter(7), true},
		"no longer urgent":           {"井盖缺失等安全隐患", "street", revises, true},
		"a topic with a longer step": {"垃圾、卫生", "street", revises, true},
		"an extension by another":    {"其他", "street", asks("longer", false), false},
		"an extension as the deputy": {"其他", "street", asks("longer", true), true},
		"put on hold as the deputy":  {"其他", "street", asks("lasting", true), true},
	} {
		t.Run(name, func(t *testing.T) {
			purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
				c, hotline := fileAndPassUp(s.W, route.topic, route.stage)
				route.act(c, hotline)
				require.Equal(t, route.isListed, isListedAs(c, "own_deadline"))
			})
		})
	}
}

func TestLateness_ListsWhoJoinsAndSeparates(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		lead, hotline := fileAndPassUp(s.W, "其他", "local")
		s.W.Advance(s.W.Now().Add(time.Minute))
		c := sim.MustFile(hotline, lead.Case.Kind, sim.Object{
			"topic":     "其他",
			"what":      "没有人管。",
			"community": s.W.Communities[0].Code,
			"place":     "服务站",
		})
		answerAsHolder(c, sim.Object{"answer": "up"})
		director := answerAsHolder(c, sim.Object{"answer": "join", "join": lead.Number})
		s.W.Advance(s.W.Now().AddDate(0, 0, 7))
		require.False(t, isListedAs(c, "own_deadline"))
		c.Act(director, sim.Object{"action": procedure.ActSeparate, "opinion": "不是一处。"}).Must()
		require.True(t, isListedAs(c, "own_deadline"))
	})
}

func TestLateness_ASecondAcceptanceKeepsTheDayOfPayment(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		today := s.W.Today().String()
		c := s.File(1_000, sim.Object{"from": today, "until": today})
		s.Answer(c, "approval", "agree", nil).Must()
		s.Accept(c, 1_000).Must()
		day := s.Task(c, "payment").Day
		s.W.Advance(s.W.Now().AddDate(0, 0, 20))
		for _, days := range []int{0, 0, 25} {
			s.Answer(c, "payment", "redo", nil).Must()
			s.W.Advance(s.W.Now().AddDate(0, 0, days))
			s.Accept(c, 1_000).Must()
			require.Equal(t, day, s.Task(c, "payment").Day)
		}
		require.Equal(t, procedure.CardRed, c.Case.Card)
	})
}

func TestLateness_TheHeadConfirmsACorrectedSecondAcceptance(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		c := s.File(1_000, nil)
		s.Answer(c, "approval", "agree", nil).Must()
		s.Accept(c, 1_000).Must()
		day := s.Task(c, "payment").Day
		s.W.Advance(s.W.Now().AddDate(0, 0, 20))
		s.Answer(c, "payment", "redo", nil).Must()
		s.Accept(c, 1_000).Must()
		sim.Correct(c, s.Clerk(), sim.Object{"accepted_on": s.W.Today().AddDays(-1).String()}).Must()
		require.Equal(t, day, sim.OpenTask(c, "payment").Day)
		require.Equal(t, procedure.StreetHead, sim.OpenTask(c, procedure.ConfirmationStage).Holder.Role)
		sim.ConfirmCorrection(c)
		require.Greater(t, sim.OpenTask(c, "payment").Day, day)
	})
}

func TestLateness_AnAcceptanceOfASmallContractIsLateByItsOwnDay(t *testing.T) {
	for name, isDatedBack := range map[string]bool{"with its true day": false, "dated back": true} {
		t.Run(name, func(t *testing.T) {
			purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
				c, due := signForOneDay(s)
				s.W.Advance(sim.AddWorkingDays(due, 11).Start())
				acceptance := purchases.AcceptanceOf(1, sim.Object{"verdict": "passed"})
				acceptance["day"] = s.W.Today().String()
				if isDatedBack {
					acceptance["day"] = due.String()
				}
				s.Clerk().Post("/contracts/"+s.ContractOf(c).ID+"/entries", sim.Object{"acceptance": acceptance}).Must()
				s.Enter(s.Clerk(), c, "payment", sim.Object{
					"milestone": 1,
					"fen":       40_000_00,
					"voucher":   "P-1",
					"invoice":   "F-1",
				}).Must()
				require.Equal(t, isDatedBack, s.W.Auditor.Get("/cases?altered=warned_payment").Mentions("所填验收日期"))

				require.Equal(t, isDatedBack, len(s.ContractOf(c).Missed) == 0)
			})
		})
	}
}

func TestLateness_TheRealDayMeetsTheTotalPeriod(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		c, _ := fileAndPassUp(s.W, "其他", "local")
		day := s.W.Today().String()
		s.W.Advance(s.W.Now().AddDate(0, 0, 20))
		sim.SendAnswer(c, "local", "solved", sim.Reply{Opinion: "已经办了。", Happened: day}).Must()
		require.False(t, c.Case.WasLate)
		for _, d := range c.Deadlines {
			require.NotEqual(t, "到期后结束", d.StateName, d.Title)
		}
	})
}

func TestLateness_APaymentThatIsDatedBackIsListedAndReviewed(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		c, day := missPayment(s)
		payment := sim.Object{"milestone": 1, "fen": 100, "voucher": "P-1", "invoice": "F-1"}
		s.Enter(s.Clerk(), c, "payment", payment).Must()
		s.W.Advance(s.W.Now().AddDate(0, 0, 1))
		s.Enter(s.Clerk(), c, "undo", sim.Object{"seq": 3, "why": "日期有误"}).Must()
		payment["day"], payment["fen"] = day.String(), 40_000_00
		s.Clerk().Post("/contracts/"+s.ContractOf(c).ID+"/entries", sim.Object{"payment": payment}).Must()
		s.W.Observe()
		require.True(t, s.W.Auditor.Get("/cases?altered=warned_payment").Mentions("届满后补登"))
		require.False(t, c.Case.State.Open())
		require.NotEmpty(t, s.ContractOf(c).Missed)
		s.Enter(s.W.Actor(s.Street, procedure.StreetHead), c, "review", sim.Object{"seq": 5, "approved": true}).Must()
		require.Empty(t, s.ContractOf(c).Missed)
	})
}

func TestTheWithdrawalOfAComplaintIsAuditedAndTold(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		first, _ := definitions.FileReport(s.W, nil)
		community := s.W.Communities[0].Code
		director := s.W.Actor(community, procedure.CommunityDirector)
		supervisor := sim.AppointOnly(s.W, sim.GovernmentOffice, procedure.Supervision)
		for topic, isReported := range map[string]bool{"投诉单位或工作人员": true, "垃圾、卫生": false} {
			c := sim.MustFile(director, first.Case.Kind, sim.Object{
				"topic":     topic,
				"what":      "没有人管。",
				"community": community,
				"place":     "服务站",
			})
			c.Act(director, sim.Object{"action": procedure.ActWithdraw, "opinion": "不办了。"}).Must()
			s.W.RunPeriodicWork()
			require.Equal(t, isReported, s.W.Auditor.Get("/deeds?kind=intervention").Must().Mentions(c.Number), topic)
			require.Equal(t, isReported, supervisor.Get("/me/messages").Must().Mentions(c.Number), topic)
		}
	})
}
