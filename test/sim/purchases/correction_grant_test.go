package purchases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestACallGoesBackUntilItsListIsPublished(t *testing.T) {
	PlayTender(t, func(script *ScriptedTender) {
		script.W.Actor(script.Street, procedure.StreetHead)
		from := script.W.Today().AddDays(60)
		c := sim.MustFile(script.Clerk(), "grant", sim.Object{
			"title": "公益创投",
			"needs": []sim.Object{
				{"community": script.W.CommunitiesOf(script.Street)[0].Code, "field": "为老", "text": "独居老人没有人说话"},
			},
			"budget":     60_000_00,
			"source":     "社区公益金",
			"ceiling":    50_000_00,
			"expected":   2,
			"conditions": "依法登记。",
			"from":       from.String(),
			"until":      from.AddDays(200).String(),
			"criteria":   []sim.Object{{"name": "切合需求", "most": 100}},
		})
		script.Answer(c, "approval", "agree", nil).Must()
		script.Answer(c, "notice", "publish", sim.Object{"last": script.W.Today().AddDays(20).String()}).Must()
		script.requireFinal(c, sim.Object{"ceiling": 40_000_00}, "更正征集公告")
		script.Answer(c, "screening", "submit", sim.Object{"proposals": ProposalRows(1)}).Must()
		require.Equal(t, []string{"few"}, sim.OpenStageNames(c))
		// his task is removed
		script.CorrectAndConfirm(c, sim.Object{"proposals": ProposalRows(2)}, procedure.StreetHead)
		require.Equal(t, []string{"review"}, sim.OpenStageNames(c))

		decide := func(grants ...sim.Object) {
			script.Answer(c, "selection", "submit", sim.Object{"grants": grants}).Must()
			script.Answer(c, "decision", "agree", nil).Must()
		}
		judges := []sim.Object{{"name": "评一"}, {"name": "评二"}, {"name": "评三"}}
		script.Answer(c, "review", "submit", sim.Object{"judges": judges, "sheets": ProposalSheets("9")}).Must()
		decide(sim.Object{
			"name":   "示例-乙",
			"points": "80.00",
			"fen":    50_000_00,
		}, sim.Object{"name": "示例-甲", "points": "63.00", "fen": 0})
		script.Task(c, "objections")
		script.CorrectAndConfirm(c, sim.Object{"sheets": ProposalSheets("90")}, procedure.StreetHead)
		require.Equal(t, []string{"selection"}, sim.OpenStageNames(c))
		sim.RequireWords(t, sim.NoticeTexts(c, procedure.NoticeOfCorrection)[0], "拟资助名单", "公告作废")
		decide(sim.Object{
			"name":   "示例-甲",
			"points": "90.00",
			"fen":    50_000_00,
		}, sim.Object{"name": "示例-乙", "points": "80.00", "fen": 0})
		sim.RequireWords(t, sim.NoticeTexts(c, "list")[1], "1. 示例-甲")
		require.Empty(t, sim.OpenStageNames(c), "the new list is on display")
		script.Answer(c, "objections", "agree", sim.Object{"answers": "没有异议。"}).Must()
		script.requireFinal(c, sim.Object{"sheets": ProposalSheets("9")}, "终止项目")

		project := script.W.Case(sim.EventsOf[procedure.Child](c, procedure.ChildOpened)[0].Value.Case)
		mid := from.AddDays(100)
		script.Answer(project, "agreement", "submit", sim.Object{
			"communities": []string{script.W.CommunitiesOf(script.Street)[0].Code},
			"from":        from.String(),
			"until":       from.AddDays(200).String(),
			"mid":         mid.String(),
			"first":       0,
			"second":      30_000_00,
			"rest":        20_000_00,
		}).Must()
		require.Empty(t, sim.OpenStageNames(project))
		script.CorrectAndConfirm(project, sim.Object{"first": 20_000_00, "second": 10_000_00}, procedure.StreetHead)
		require.Equal(t, []string{"first"}, sim.OpenStageNames(project))

		script.RegisterContract(sim.Object{
			"number":     "XY-1",
			"pay_within": 30,
			"provider":   sim.Object{"name": "示例-甲", "code": ScriptedFirms[0].Code},
		}).Must()
		renamed := ProposalRows(2)
		renamed[0]["title"] = "家访"
		script.requireFinal(c, sim.Object{"proposals": renamed}, "作废登记")
		script.requireFinal(c, sim.Object{"source": "福彩公益金"}, "作废登记")
	})
}
