package opsapi

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/ops"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// This file offers and applies repairs (ops.Remedy): the actions that an operator can take to unblock the cases of an
// incident.

// maxRepairedCases limits the cases of one repair. More need a batch.
const maxRepairedCases = 50

// repairActions returns the repairs of an incident, each with the reason if it is not allowed now.
func (s *Service) repairActions(ctx context.Context, i ops.Incident, affected []ops.Affected) ([]RemedyAction, error) {
	offers := []RemedyAction{}
	var loaded *cases.Loaded
	var task *record.Task
	isDamaged := false
	if i.Count == 1 && len(affected) == 1 { // only a single case is checked in advance
		one, err := s.Cases.Load(ctx, affected[0].Number)
		switch {
		case err == nil:
			loaded = &one
			if n := slices.IndexFunc(one.Tasks, func(t record.Task) bool { return t.ID == affected[0].Task }); n >= 0 {
				task = &one.Tasks[n]
			}
		case damage.Is(err):
			isDamaged = true
		case procedure.AsError(err) == nil:
			return nil, err
		}
	}

	for _, remedy := range i.Remedies() {
		o := RemedyAction{Remedy: remedy, Label: remedy.Label(), Next: remedy.Next(), Second: remedy.NeedsApproval()}
		action, onCase := remedy.Action()
		if onCase {
			o.Needs = repairInputs[remedy]
		}
		if onCase && loaded != nil {
			o.restrictToCase(*loaded, task, action)
		}
		if remedy == ops.Republish && loaded != nil && loaded.Case.State.Open() {
			o.restrictToIncidentNotices(i.Facts, loaded.Notices)
		}
		if remedy == ops.SendBack && loaded == nil { // each has been through other stages
			o.WhyNot = "涉及多件办件，请打开各办件分别退回。"
		}

		switch {
		case !access.From(ctx).Has(access.Operators...):
			o.WhyNot = "仅运行监控岗位可处置。"
		case i.State == ops.Resolved:
			o.WhyNot = "该卡点已解决。"
		case onCase && isDamaged:
			o.WhyNot = "本办件的" + damage.Title + "，请先处置「" + ops.Unreadable.Title() + "」。"
		}

		o.Allowed = o.WhyNot == ""
		offers = append(offers, o)
	}

	return offers, nil
}

// restrictToCase looks action up among the actions of task (may be nil) and of loaded case, and sets o's inputs (Needs)
// and refusal (WhyNot).
func (o *RemedyAction) restrictToCase(loaded cases.Loaded, task *record.Task, action procedure.Action) {
	offers := loaded.CaseActions()
	if task != nil {
		offers = append(loaded.TaskActions(*task), offers...)
	}
	found, err := cases.FindAction(offers, action, "")
	if err != nil {
		o.WhyNot = "本办件暂无可「" + o.Label + "」的待办。"
		return
	}
	o.Needs, o.WhyNot = found.Needs, found.WhyNot
	o.Needs.Ground, o.Needs.Removable = nil, nil
	if action == procedure.ActExtend { // what follows depends on the period
		o.Next = found.Next
	}
}

// restrictToIncidentNotices keeps in o.Needs only the notices that an incident's facts name, and sets the
// minimum display days. If none is left it sets o.WhyNot: a notice that was never displayed has no text, and
// the operator cannot write it.
func (o *RemedyAction) restrictToIncidentNotices(facts map[string]string, notices []record.Notice) {
	o.Needs.Notice = slices.DeleteFunc(o.Needs.Notice, func(ref cases.NoticeRef) bool {
		return !slices.ContainsFunc(notices, func(n record.Notice) bool {
			return n.ID == ref.Notice && n.What == facts[ops.FactNotice]
		})
	})
	o.Needs.Least, _ = strconv.Atoi(facts[ops.FactLeast]) // without one, any number of days will do
	if len(o.Needs.Notice) == 0 {
		o.WhyNot = "「" + facts[ops.FactTitle] +
			"」从未公示，没有可补充公示的内容。请召集协调，由组织者纠正；无法纠正的，终止办件后重新发起。"
	}
}

// repairInputs lists the inputs that repairs need when they apply to many cases.
var repairInputs = map[ops.Remedy]cases.Needs{
	ops.Reassign: {Target: true}, ops.Copy: {Target: true}, ops.Extend: {Days: 30},
}

// errUnknownRemedy returns the refusal of a repair that an incident does not have, with those that it has.
func errUnknownRemedy(i ops.Incident) error {
	var choices []cases.Choice
	for _, remedy := range i.Remedies() {
		choices = append(choices, cases.Choice{Code: string(remedy), Title: remedy.Label()})
	}
	return cases.WithChoices(procedure.Invalidf("remedy.kind", "「%s」类卡点不支持该处置方式。", i.Kind.Title()), choices)
}

// repairIncident applies a repair to the cases of an incident, or stores it for a second person's approval. The action
// and its outcome go into the incident's history; a change to a case is also in that case's record.
func (s *Service) repairIncident(ctx context.Context, in *rest.IDBody[RemedyOrder]) (*rest.Reply[RemedyResult], error) {
	area := monitoredArea(ctx)
	i, err := s.Incidents.Incident(ctx, area, in.ID)
	if err != nil {
		return nil, err
	}

	order := in.Body
	if !slices.Contains(i.Remedies(), order.Remedy) {
		return nil, errUnknownRemedy(i)
	}
	order.extendsCase = i.Kind == ops.Lapsing
	cases, err := s.selectRepairCases(ctx, i, order.Cases)
	if err != nil {
		return nil, err
	}

	if order.Remedy.NeedsApproval() {
		if err := s.requireApplicable(ctx, order, cases); err != nil {
			return nil, err
		}
		if err := s.Auth.RequireProof(ctx); err != nil {
			return nil, err
		}
	}

	who := access.From(ctx)
	act := ops.Act{
		What:    ops.ActRemedy,
		Version: order.Version,
		By:      who.User.ID,
		ByName:  who.User.Title(),
		At:      s.Clock.Now(),
		Text:    fmt.Sprintf("%s（%d 件）：%s", order.Remedy.Label(), len(cases), order.Reason),
	}

	if order.Remedy.NeedsApproval() {
		act.Text = "提出" + act.Text + "，待他人复核"
	}
	if _, err := s.Incidents.ActOnIncident(ctx, area, i.ID, act); err != nil {
		return nil, err
	}
	if !order.Remedy.NeedsApproval() {
		return rest.ReplyOf(s.applyRepair(ctx, area, i, order, cases))
	}

	offers, err := s.repairActions(ctx, i, cases)
	if err != nil {
		return nil, err
	}

	return s.proposeRepair(ctx, order, ops.Proposal{
		ID:       idempotency.SubKey(rest.CallOf(ctx).Key, i.ID),
		Incident: i.ID,
		Details:  describeOrder(order, offers),
		Sentence: i.Sentence.Text,
		Cases:    cases,
	})
}

// proposeRepair stores an order as the caller's pending proposal. p has its id, and says what it is about.
func (s *Service) proposeRepair(
	ctx context.Context, order RemedyOrder, p ops.Proposal,
) (_ *rest.Reply[RemedyResult], err error) {
	if p.Order, err = json.Marshal(order); err != nil {
		return nil, fmt.Errorf("proposal cannot be kept: %w", err)
	}

	who := access.From(ctx)
	p.Remedy = order.Remedy
	p.Label = order.Remedy.Label()
	p.Reason = order.Reason
	p.By = who.User.ID
	p.ByName = who.User.Title()
	p.Post = who.Active.ID
	p.At, p.State = s.Clock.Now(), ops.Pending
	if p.Recused, err = s.findRecusedConfirmers(ctx, p); err != nil {
		return nil, err
	}

	return rest.Answer(RemedyResult{
		Results: []CaseRemedied{},
		Pending: p.ID,
		Text:    "已提出，待他人复核后执行。",
	}), s.Proposals.Propose(ctx, p)
}

// describeOrder describes an order's return stage, target and effect of abandoning, for the second person. offers
// supplies stage titles.
func describeOrder(order RemedyOrder, offers []RemedyAction) string {
	var parts []string
	if order.ReturnTo != "" {
		title := order.ReturnTo
		for _, o := range offers {
			for _, ref := range o.Needs.ReturnTo {
				if o.Remedy == order.Remedy && ref.Stage == order.ReturnTo {
					title = ref.Title
				}
			}
		}
		how := "其后各环节逐级重审"
		if order.Mode == procedure.Straight {
			how = "补办后直达本环节"
		}
		parts = append(parts, "退回到「"+title+"」，"+how)
	}

	if order.Remedy == ops.Abandon {
		parts = append(parts, order.Remedy.Next())
	}
	if order.Target != nil {
		parts = append(parts, "转交 "+order.Target.Unit+" "+order.Target.User+order.Target.Role.Title())
	}

	return strings.Join(parts, "；")
}

// selectRepairCases returns i's visible cases or, if there are none, the case that i.Facts names. If numbers is not
// empty, only those cases are kept. It refuses a result that is empty or has more than maxRepairedCases.
func (s *Service) selectRepairCases(ctx context.Context, i ops.Incident, numbers []string) ([]ops.Affected, error) {
	cases, err := record.ReadAll(func(after string) (record.Page[ops.Affected], error) {
		return s.Incidents.IncidentCases(ctx, access.From(ctx).Scope, i.ID, after, maxRepairedCases)
	})
	if err != nil {
		return nil, err
	}

	if number := i.Facts[ops.FactCase]; len(cases) == 0 && number != "" {
		cases = []ops.Affected{{Number: number}}
	}
	if len(numbers) > 0 {
		cases = slices.DeleteFunc(cases, func(a ops.Affected) bool { return !slices.Contains(numbers, a.Number) })
	}

	switch {
	case len(cases) == 0:
		return nil, procedure.Conflictf("remedy.none", "该卡点下暂无可处置的办件，办件可能已恢复。")
	case len(cases) > maxRepairedCases:
		return nil, procedure.Invalidf("remedy.many", "一次最多处置 %d 件，请选择部分办件。", maxRepairedCases)
	}

	return cases, nil
}
