package purchases

import (
	"net/url"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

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
		c := s.DisplayGrantList()
		page := s.object(c)

		s.Refused(s.Answer(c, "objections", "agree", sim.Object{"answers": ""}), "grant.unanswered")
		s.Answer(c, "objections", "agree", sim.Object{"answers": "经核实，已年检。"}).Must()
		sim.RequireWords(t, sim.NoticeTexts(c, "result")[0], "异议 1 件", "经核实，已年检。")
		require.Contains(t, string(signIn(s.W, s.W.Suppliers()[0]).Get(page).Must().Body), "答复：经核实，已年检。")
		require.Len(t, sim.EventsOf[procedure.Child](c, procedure.ChildOpened), 1)
	})
}
