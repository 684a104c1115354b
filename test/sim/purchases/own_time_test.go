package purchases

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/test/sim"
	"gongzhi/test/sim/definitions"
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

func TestLateness_ListsWhoGivesHimselfTime(t *testing.T) {
	pauses := func(c *sim.Case, hotline *sim.Actor) {
		c.Act(hotline, sim.Object{"action": procedure.ActPause, "ground": "review", "opinion": "请专家评审。"}).Must()
	}
	revises := func(c *sim.Case, _ *sim.Actor) {
		sim.SendAnswer(c, "street", "revise", sim.Reply{Opinion: "类别选错了。", Form: sim.WholeForm(c, sim.Object{"topic": "其他"})}).Must()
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
			sim.Act(granter, c.OpenTasks()[0].ID, sim.Object{"action": "answer", "answer": "agree", "opinion": "同意。"}).Must()
		}
	}
	for name, route := range map[string]struct {
		topic, stage string
		act          func(*sim.Case, *sim.Actor)
		isListed     bool
	}{
		"a pause of his own task":    {"其他", "dispatch", pauses, true},
		"a pause of another's task":  {"其他", "street", pauses, false},
		"no longer urgent":           {"井盖缺失等安全隐患", "street", revises, true},
		"a topic with a longer step": {"垃圾、卫生", "street", revises, true},
		"an extension by another":    {"其他", "street", asks("longer", false), false},
		"an extension as the deputy": {"其他", "street", asks("longer", true), true},
		"put on hold as the deputy":  {"其他", "street", asks("lasting", true), true},
	} {
		t.Run(name, func(t *testing.T) {
			playSmall(t, func(s scriptedSmall) {
				c, hotline := fileAndPassUp(s.w, route.topic, route.stage)
				route.act(c, hotline)
				require.Equal(t, route.isListed, isListedAs(c, "own_deadline"))
			})
		})
	}
}

func TestLateness_ListsAnAcceptanceThatPostponesHisPayment(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		today := s.w.Today().String()
		c := s.file(1_000, sim.Object{"version": 2, "from": today, "until": today})
		s.answer(c, "approval", "agree", nil).Must()
		accept := func() {
			s.answer(c, "acceptance", "submit", sim.Object{"accepted_on": s.w.Today().String(), "final": 1_000_00}).Must()
		}
		accept()
		s.w.Advance(s.w.Now().AddDate(0, 0, 14))
		s.answer(c, "payment", "redo", nil).Must()
		require.False(t, isListedAs(c, "own_deadline"))
		accept()
		require.True(t, isListedAs(c, "own_deadline"))
	})
}

func TestLateness_AConfirmedDayMeetsTheTotalPeriod(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		c, _ := fileAndPassUp(s.w, "其他", "local")
		day := s.w.Today().String()
		s.w.Advance(s.w.Now().AddDate(0, 0, 20))
		sim.SendAnswer(c, "local", "solved", sim.Reply{Opinion: "已经办了。", Happened: day}).Must()
		s.w.Advance(s.w.Now().Add(3 * time.Hour))
		sim.ConfirmCorrection(c)
		require.False(t, c.Case.WasLate)
		for _, d := range c.Deadlines {
			require.NotEqual(t, "到期后结束", d.StateName, d.Title)
		}
	})
}

func TestLateness_APaymentThatIsDatedBackIsListedAndReviewed(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		c, day := s.missPayment()
		payment := sim.Object{"milestone": 1, "fen": 100, "voucher": "P-1", "invoice": "F-1"}
		s.enter(s.clerk(), c, "payment", payment).Must()
		s.w.Advance(s.w.Now().AddDate(0, 0, 1))
		s.enter(s.clerk(), c, "undo", sim.Object{"seq": 3, "why": "日期写错"}).Must()
		payment["day"], payment["fen"] = day.String(), 40_000_00
		s.clerk().Post("/contracts/"+s.contractOf(c).ID+"/entries", sim.Object{"payment": payment}).Must()
		s.w.Observe()
		require.True(t, s.w.Auditor.Get("/cases?altered=warned_payment").Mentions("过了以后才登记"))
		require.False(t, c.Case.State.Open())
		require.NotEmpty(t, s.contractOf(c).Missed)
		s.enter(s.w.Actor(s.street, procedure.StreetHead), c, "review", sim.Object{"seq": 5, "approved": true}).Must()
		require.Empty(t, s.contractOf(c).Missed)
	})
}

func TestAComplaintIsNotWithdrawnByItsCommunity(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		first, _ := definitions.FileReport(s.w, nil)
		community := s.w.Communities[0].Code
		director := s.w.Actor(community, procedure.CommunityDirector)
		for topic, status := range map[string]int{"投诉单位或工作人员": 403, "垃圾、卫生": 200} {
			c := sim.MustFile(director, first.Case.Kind, sim.Object{"topic": topic, "what": "没有人管。", "community": community, "place": "服务站"})
			require.Equal(t, status, c.Act(director, sim.Object{"action": procedure.ActWithdraw, "opinion": "不办了。"}).Status)
		}
	})
}
