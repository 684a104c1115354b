package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

func TestTheRefusalOfACodeListsTheAllowedOnes(t *testing.T) {
	t.Parallel()
	needs := Needs{
		ReturnTo:  []StageRef{{"intake", "受理"}},
		Ground:    []Ground{{"hearing", "听证"}},
		Notice:    []NoticeRef{{Notice: "n1", Title: "公示"}},
		Removable: []TaskRef{{"X.2", "加签"}},
	}
	offered := func() []Action {
		return []Action{
			{ActionView: ActionView{Action: procedure.ActAnswer, Answer: "agree", Label: "同意", Allowed: true}},
			{ActionView: ActionView{Action: procedure.ActAnswer, Answer: "reject", Label: "不同意"}},
			{ActionView: ActionView{Action: procedure.ActAmend, Stage: "move", Label: "改期", Allowed: true}},
			{ActionView: ActionView{Action: procedure.ActSendBack, Needs: needs, Allowed: true}},
		}
	}

	for code, want := range map[string]string{
		"answer.unknown": "agree（同意）",
		"amend.unknown":  "move（改期）",
		"return.stage":   "intake（受理）",
		"return.mode":    "rerun（逐级重审）、straight（直达本环节）",
		"ground.choice":  "hearing（听证）",
		"notice.choice":  "n1（公示）",
		"signer.choice":  "X.2（加签）",
	} {
		refusal := procedure.Invalidf(code, "不对。")
		require.Equal(t, procedure.Invalidf(code, "不对。可用代码：%s。", want), withOfferedChoices(refusal, offered))
		require.Equal(t, "不对。", refusal.Message, "a shared refusal stays as it is")
	}

	other := procedure.Invalidf("opinion.required", "请填写意见。")
	require.Same(t, other, withOfferedChoices(other, offered))
}

func TestAnUnknownChoiceInACellJoinsTheRefusalOfItsTable(t *testing.T) {
	t.Parallel()
	var ofTable, ofCell procedure.Findings
	ofTable.Block("election.checks", "checks", "请选择理由")
	ofCell.Block("form.unknown_choice", "checks.0.ground", "可用代码：age。")

	joined := withUnknownChoices(ofTable, ofCell)

	require.Len(t, joined, 1)
	require.Equal(t, "election.checks", joined[0].Code)
	require.Equal(t, "请选择理由。可用代码：age。", joined[0].Message)
}
