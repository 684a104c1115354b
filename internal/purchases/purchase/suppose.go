package purchase

import (
	"encoding/json"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/purchases/planning"
)

// A forecast runs a case ahead with assumed answers, to predict its dates. This file supplies the assumptions for a
// purchase.

// Suppose returns the outcome that a forecast assumes for a stage.
func (intake) Suppose(s schedule.Supposing) (schedule.Supposed, error) {
	switch s.Stage {
	case Invitation.Name:
		return supposeOpening(s)
	case AgencyReport.Name: // its days are not known yet
		return schedule.Supposed{Unknown: true}, nil
	case Opening.Name:
		return schedule.Supposed{Facts: map[string]any{"enough": true}, Text: "合格供应商达到规定数量"}, nil
	case Evaluation.Name:
		return schedule.Supposed{Facts: map[string]any{"ranked": 1}, Text: "第一名成交，无新的质疑和投诉"}, nil
	case Signature.Name:
		f, err := Parse(s.Form)
		return schedule.Supposed{
			Facts: map[string]any{"parts": []calendar.Date{f.Until}},
			Text:  "服务期满一次验收",
		}, err
	case Appraisal.Name:
		return schedule.Supposed{Text: "考核合格，下一年度另立办件续签"}, nil
	case Acceptance.Name:
		return schedule.Supposed{Facts: map[string]any{"refused": 0}, Text: "验收合格"}, nil
	}
	return schedule.Supposed{Unused: s.Stage == Change.Name}, nil
}

// supposeOpening assumes that the offers are opened on the day that the plan proposes.
func supposeOpening(s schedule.Supposing) (schedule.Supposed, error) {
	var f Facts
	if err := json.Unmarshal(s.Facts, &f); err != nil {
		return schedule.Supposed{}, err
	}

	pack, err := procedure.Filing{Figures: s.Figures}.Load(PackID)
	if err != nil {
		return schedule.Supposed{}, err
	}

	plan, err := planning.MakePlan(s.Calendar, planning.Draft{Channel: f.Channel, Start: s.Day, Today: s.Day}, pack)
	if step, ok := plan.Step(Open); ok {
		return schedule.Supposed{
			Facts: map[string]any{"open": step.Day, "lapse": nil},
			Text:  "按日程确定的日期开标",
		}, err
	}

	return schedule.Supposed{Unknown: true}, err
}
