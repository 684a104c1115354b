package remedy

import (
	"context"
	"encoding/json"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	"gongzhi/procedure/purchase/purchasing"
)

// replies are the rulings on a 质疑 as its sender reads them.
var replies = map[procedure.Answer]string{
	procedure.Object: "质疑不成立。",
	procedure.Keep:   "质疑成立，但不影响采购结果，采购活动继续进行。",
	purchase.Next:    "质疑成立，影响采购结果。原采购结果无效，从其他合格的候选供应商中依次另行确定。",
	purchase.Anew:    "质疑成立，影响或者可能影响采购结果，重新开展采购活动。",
	Compensate:       "质疑成立。合同已经履行或者解除，造成损失的，由责任人承担赔偿责任。",
	procedure.Refuse: "质疑不在法定期限内提出，不予受理。提得过早的，可以在所质疑的环节结束以后再提出。",
}

// Dossier is part of purchasing.Hooks: the letter, its answers, and the written reply to a 质疑.
func (i intake) Dossier(ctx context.Context, number string, unsent purchasing.Unsent) (d purchasing.Dossier, err error) {
	r, err := purchase.ReadRecord[Form](ctx, i, number)
	if err != nil || r == nil {
		return d, err
	}
	f := r.Form
	d.Figures = r.History.Pinned.Figures
	d.Remedy = &purchasing.Remedy{Purchase: f.Purchase, By: f.By, Code: f.Code, Received: f.Received, About: purchasing.LetterAbout(f.About).Title(), Points: f.Points}
	bought, err := i.Filed(ctx, f.Purchase)
	if err != nil || bought == nil {
		return d, err
	}
	of, err := purchase.Parse(bought.Form)
	if err != nil {
		return d, err
	}
	d.Remedy.Project, d.Remedy.Number, d.Channel = of.Title, of.ProjectNumber(f.Purchase), of.Channel
	reply, err := readReply(r, d.Remedy, unsent)
	if err != nil || reply == nil {
		return d, err
	}
	d.Remedy.Reply = reply
	pack, cal, err := procedure.Law(ctx, i, r.History.Pinned, purchase.PackID)
	if err != nil {
		return d, err
	}
	answerBy, _ := cal.AddWorkdays(f.Received, int(pack.Figures["challenge_answer"].Value))
	if day, provisional := cal.AddWorkdays(answerBy, int(pack.Figures["complaint"].Value)); !provisional {
		reply.ComplainBy = day
	}
	holders, err := i.Holders(ctx, procedure.HolderQuery{District: r.Filed.District, InitiatorUnit: r.Filed.Unit,
		Seat: procedure.Seat{Role: procedure.PurchaseOffice, Where: procedure.AtDistrict}, Day: calendar.DateOf(reply.At).String()})
	if len(holders) == 1 && !holders[0].Missing() {
		reply.Authority = holders[0].UnitName
	}
	return d, err
}

// readReply adds the answered tasks to a remedy, and returns the reply to a 质疑 or its draft; nil: there is none.
func readReply(r *purchase.Record[Form], remedy *purchasing.Remedy, unsent purchasing.Unsent) (reply *purchasing.Reply, err error) {
	t, err := purchase.TimelineOf(r.Filed, r.Events)
	if err != nil {
		return nil, err
	}
	reasons := map[procedure.Answer]string{} // of whoever decides, not of advisers
	advice := map[string]bool{}
	for n, e := range r.Events {
		var answered procedure.Answered
		var opened procedure.Opened
		switch left := t.Left(n); {
		case e.Type == procedure.TaskOpened && json.Unmarshal(e.Data, &opened) == nil:
			advice[opened.Task] = opened.Added != ""
		case e.Type == procedure.TaskAnswered && json.Unmarshal(e.Data, &answered) == nil:
			remedy.Steps = append(remedy.Steps, purchasing.RemedyStep{At: e.At, Title: answered.Title, Label: answered.Label, Opinion: e.Note})
			if !advice[answered.Task] {
				reasons[answered.Answer] = e.Note
			}
		case (left.Stage == Answer.Name || left.Stage == Dismissal.Name) && replies[left.Answer] != "" && !t.Uploaded(left.Stage, n):
			reply = &purchasing.Reply{Act: purchasing.Act{At: e.At, Stage: left.Stage}, Ruling: replies[left.Answer], Reasons: reasons[left.Answer]}
		}
	}
	for _, stage := range []string{Answer.Name, Dismissal.Name} {
		if t.Awaits(stage) {
			reply = &purchasing.Reply{Act: t.Draft(stage)}
		}
		if t.Awaits(stage) && unsent.Stage == stage {
			reply.Ruling, reply.Reasons = replies[unsent.Answer], unsent.Opinion
		}
	}
	return reply, nil
}
