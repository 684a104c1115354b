package demo

import (
	"net/http"
	"slices"
	"strings"

	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/rules"
)

// makeChildFailed causes a child_failed incident: it files a new procedure that opens a poll, with a title
// too long for a poll.
func (s *incidentStory) makeChildFailed() error {
	const applicant = "sq0101.tao"
	e := &editor{player: s.player}
	opensVote := func(d *flow.Definition) {
		d.Name, d.Prefix = "卡点演示：提请表决", "KDYS"
		d.Order = slices.Insert(
			d.Order,
			0,
			flow.Line{
				Name: "vote",
				Open: &flow.Open{
					Kind: consent.Kind,
					Take: map[string]string{"title": "matter"},
					Set: map[string]any{
						"animal":   consent.Resident,
						"estate":   "槐荫社区",
						"question": "是否同意更新楼道照明？",
						"rule":     "seed75.of_all",
						"counting": rules.ByHousehold,
						"proposer": consent.ByResidents,
					},
				},
			},
			flow.Line{
				Name: "outvoted",
				When: []flow.Test{{Of: "vote", Is: []string{string(procedure.Rejected)}}},
				Go:   "rejected",
			},
		)
	}

	err := runSteps(
		e.requestStep(designer, http.MethodPost, "", map[string]any{"template": "simple"}),
		e.editStep("做一个会发起表决的事项", opensVote),
		e.publish,
		func() error {
			return s.fileStep(applicant, e.open.Kind, map[string]any{
				"matter": "卡点演示 " + s.tag + "：" + strings.Repeat("名称太长", 12),
				"reason": "演示",
			})()
		},
		e.requestStep(designer, http.MethodPut, "/retirement", map[string]any{"retired": true}),
	)
	if err != nil {
		return err
	}

	number := s.number
	s.logf("%s 的表决发起不了：名称超过了表决的上限", number)
	s.registerExpectedIncident("child_failed", number, func(t *stagedIncident) error {
		if err := s.applyRepair(t, map[string]any{"remedy": "urge", "reason": "请改短名称后重新申请"}); err != nil {
			return err
		}
		s.number = number
		return s.answer(applicant, "vote"+procedure.ChildFailedSuffix, flow.GiveUp, "名称太长，改短后重新申请")
	})
	return nil
}
