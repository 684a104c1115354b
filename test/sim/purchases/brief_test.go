package purchases

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestTheAwardShowsTheRankingToThoseWhoMayReadIt(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(nil)
		s.Task(s.C, "open")
		require.Contains(t, sim.TaskAs(s.C, s.Clerk(), "open").Brief.Basis, "竞争性磋商")
		s.Answer(s.C, "open", "submit", sim.Object{"bidders": qualified(3)}).Must()
		s.Answer(s.C, "report", "submit", sim.Object{
			"offers": paperOffers(),
			"judges": threeJudges,
			"sheets": markSheets(70),
		}).Must()

		head := s.W.Actor(s.Street, procedure.StreetHead)
		b := sim.TaskAs(s.C, head, "decide").Brief
		require.Equal(t, "第 1 名：示例-甲，900,000.00 元", b.Headline)
		require.Len(t, b.Tables[0].Rows, 3)
		require.Equal(t, []string{"2", "示例-乙", "901,000.00"}, b.Tables[0].Rows[1].Cells[:3])
		require.Empty(t, b.Fields)

		s.award(s.C)
		text := sim.RequireWords(t, sim.ApprovalText(s.C, head), "成交供应商：示例-甲，900,000.00 元", "示例-乙901,000.00")
		require.NotContains(t, text, "本人在线评分")
		director := s.W.Actor(s.C.Form()["communities"].([]any)[0].(string), procedure.CommunityDirector)
		require.NotContains(t, sim.RequireWords(t, sim.ApprovalText(s.C, director), "成交供应商：示例-甲"), "示例-乙")
	})
}

func TestTheOpeningLeadsToTheFilesOfTheOffers(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(nil)
		s.bidOnline(0, "900000")
		s.bidOnline(1, "901000")
		require.Empty(t, sim.TaskAs(s.C, s.Clerk(), "change").Brief.Links)

		s.Task(s.C, "open")
		b := sim.TaskAs(s.C, s.Clerk(), "open").Brief
		require.Equal(t, "网上递交的响应文件：2 份", b.Headline)
		require.Equal(t, []string{"1. 示例-安康养老", "每日送餐。"}, b.Tables[0].Rows[0].Cells)
		require.Len(t, b.Links, 2)
		require.Equal(t, "2. 示例-安康养老：方案.txt", b.Links[1].Label)

		var contents []string
		for _, link := range b.Links {
			contents = append(contents, string(s.Clerk().Get(strings.TrimPrefix(link.Link, "/api/v1")).Must().Body))
		}
		require.ElementsMatch(t, []string{"方案" + ScriptedFirms[0].Code, "方案" + ScriptedFirms[1].Code}, contents)
	})
}
