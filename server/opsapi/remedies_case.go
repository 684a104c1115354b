package opsapi

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/notify"
	"gongzhi/internal/ops"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// CaseRemedyOrder proposes to end a case or to send it back, whether or not an incident lists it.
type CaseRemedyOrder struct {
	Remedy   ops.Remedy           `json:"remedy" enum:"terminate,send_back"`
	Reason   string               `json:"reason" minLength:"1" blank:"no" maxLength:"500" text:"lines"`
	Task     string               `json:"task,omitempty" maxLength:"100" doc:"the open task from which the case goes back, for send_back"`
	ReturnTo string               `json:"return_to,omitempty" maxLength:"64"`
	Mode     procedure.ReturnMode `json:"mode,omitempty" enum:"rerun,straight"`
}

type caseRemedyInput struct {
	rest.CasePath
	Body CaseRemedyOrder
}

// proposeCaseRepair checks a repair of one case as if it were applied now, and stores it for a second
// person's approval.
func (s *Service) proposeCaseRepair(ctx context.Context, in *caseRemedyInput) (*rest.Reply[RemedyResult], error) {
	loaded, err := s.Cases.Load(ctx, in.Number)
	if err != nil {
		return nil, err
	}

	b := in.Body
	var task *record.Task
	if b.Remedy == ops.SendBack {
		i := slices.IndexFunc(loaded.Tasks, func(t record.Task) bool { return t.ID == b.Task })
		if i < 0 {
			return nil, procedure.NoTask()
		}
		task = &loaded.Tasks[i]
	} else if b.Task != "" || b.ReturnTo != "" || b.Mode != "" {
		return nil, procedure.Invalidf("return.unexpected", "仅退回操作需选择待办、环节和方式。")
	}

	order := RemedyOrder{Remedy: b.Remedy, Reason: b.Reason, ReturnTo: b.ReturnTo, Mode: b.Mode}
	affected := ops.Affected{Number: loaded.Case.Number, Title: notify.TitleOf(loaded.Case), Task: b.Task}
	action, _ := order.Remedy.Action()
	if _, err := s.prepareAction(ctx, order, action, affected); err != nil {
		return nil, err
	}

	id := idempotency.SubKey(rest.CallOf(ctx).Key, affected.Number)
	if err := s.requireNotProposed(ctx, id, order.Remedy, affected); err != nil {
		return nil, err
	}
	if err := s.Auth.RequireProof(ctx); err != nil {
		return nil, err
	}

	offer := RemedyAction{Remedy: order.Remedy}
	offer.restrictToCase(loaded, task, action)
	return s.proposeRepair(ctx, order, ops.Proposal{
		ID:       id,
		Area:     cmp.Or(access.From(ctx).Units()[loaded.Case.Unit].Path, monitoredArea(ctx)),
		Cases:    []ops.Affected{affected},
		Sentence: affected.Number + "「" + affected.Title + "」",
		Details:  cmp.Or(describeOrder(order, []RemedyAction{offer}), order.Remedy.Next()),
	})
}

// requireNotProposed refuses a repair that another proposal than id asks for already. Two requests at once can both
// pass, and then only one of the proposals can be applied.
func (s *Service) requireNotProposed(ctx context.Context, id string, remedy ops.Remedy, a ops.Affected) error {
	const most = 5000
	pending, err := s.Proposals.Proposals(ctx, monitoredArea(ctx), ops.Pending, "", most)
	if err != nil {
		return err
	}
	isSame := func(o ops.Affected) bool { return o.Number == a.Number && (a.Task == "" || o.Task == a.Task) }
	for _, p := range pending {
		if p.ID != id && p.Remedy == remedy && slices.ContainsFunc(p.Cases, isSame) {
			return procedure.Conflictf("remedy.proposed",
				"%s已提出「%s」，正待他人复核，详见「运行监控」的「待复核的事项」。", p.ByName, p.Label)
		}
	}
	return nil
}

// applyCaseRepair applies a confirmed order that belongs to no incident.
func (s *Service) applyCaseRepair(ctx context.Context, order RemedyOrder, a ops.Affected) RemedyResult {
	result := s.repairAndDescribe(ctx, order, a)
	if !result.Done {
		return RemedyResult{
			Results: []CaseRemedied{result},
			Outcome: ops.Stands,
			Text:    "已复核，但执行失败。如仍需处置，请重新提出。",
		}
	}
	return RemedyResult{Results: []CaseRemedied{result}, Mended: true, Outcome: ops.Mended, Text: "已复核并执行。"}
}
