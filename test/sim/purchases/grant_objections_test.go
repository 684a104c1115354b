package purchases

import (
	"net/url"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// displayGrantList plays a call of a version until its proposed list is on display.
func (s *ScriptedTender) displayGrantList(version int) *sim.Case {
	s.W.HasCorrections = true // turns off the invariants of the model, which knows only its own proposals
	s.W.Actor(s.Street, procedure.StreetHead)
	from := s.W.Today().AddDays(60)
	c := sim.MustFile(s.Clerk(), "grant", sim.Object{
		"version":    version,
		"title":      "公益创投",
		"needs":      []sim.Object{{"community": s.W.CommunitiesOf(s.Street)[0].Code, "field": "为老", "text": "陪聊"}},
		"budget":     60_000_00,
		"source":     "社区公益金",
		"ceiling":    50_000_00,
		"expected":   1,
		"conditions": "依法登记。",
		"from":       from.String(),
		"until":      from.AddDays(200).String(),
		"criteria":   []sim.Object{{"name": "切合需求", "most": 100}},
	})

	s.Answer(c, "approval", "agree", nil).Must()
	s.Task(c, "notice")
	sim.SendAnswer(c, "notice", "publish", sim.Reply{
		Form:   sim.WholeForm(c, sim.Object{"last": s.W.Today().AddDays(20).String()}),
		Attach: true,
	}).Must()
	s.Answer(c, "screening", "submit", sim.Object{"proposals": ProposalRows(2)}).Must()
	judges := []sim.Object{{"name": "评一"}, {"name": "评二"}, {"name": "评三"}}
	s.Answer(c, "review", "submit", sim.Object{"judges": judges, "sheets": ProposalSheets("90")}).Must()
	s.Answer(c, "selection", "submit", sim.Object{"grants": []sim.Object{
		{"name": "示例-甲", "points": "90.00", "fen": 50_000_00},
		{"name": "示例-乙", "points": "80.00", "fen": 0},
	}}).Must()
	s.Answer(c, "decision", "agree", nil).Must()
	return c
}

// object sends a letter about the list that is on display, and returns the address of its sender's page.
func (s *ScriptedTender) object(c *sim.Case) string {
	s.W.Advance(s.W.Now().Add(time.Hour))
	page := "//gys/cg/" + c.Number
	mustPage(signIn(s.W, s.W.Suppliers()[0]).PostForm(page+"/letter",
		url.Values{"about": {"call"}, "points": {"第一名未年检"}}))
	return page
}

func TestGrant_AnObjectionIsAnsweredWhenTheListIsPublished(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		c := s.displayGrantList(LatestGrantVersion())
		page := s.object(c)

		s.Refused(s.Answer(c, "objections", "agree", sim.Object{"answers": ""}), "grant.unanswered")
		s.Answer(c, "objections", "agree", sim.Object{"answers": "经核实，已年检。"}).Must()
		sim.RequireWords(t, sim.NoticeTexts(c, "result")[0], "异议 1 件", "经核实，已年检。")
		require.Contains(t, string(signIn(s.W, s.W.Suppliers()[0]).Get(page).Must().Body), "答复：经核实，已年检。")
		require.Len(t, sim.EventsOf[procedure.Child](c, procedure.ChildOpened), 1)
	})
}

func TestGrant_AnEarlierVersionPublishesAnUnansweredObjectionTruly(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		c := s.displayGrantList(4)
		s.object(c)

		s.Answer(c, "objections", "agree", sim.Object{"answers": ""}).Must()
		sim.SendAnswer(c, "result", "publish", sim.Reply{}).Must()
		sim.RequireWords(t, sim.NoticeTexts(c, "result")[0], "异议 1 件，处理后名单不变")
	})
}
