package remedy

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
)

// replyTexts has, for each decision on a supplier's challenge (质疑), the sentence that the supplier reads.
var replyTexts = map[procedure.Answer]string{
	procedure.Object: "质疑不成立。",
	procedure.Keep:   "质疑成立，但不影响采购结果，采购活动继续进行。",
	purchase.Next:    "质疑成立，影响采购结果。原采购结果无效，从其他合格的候选供应商中依次另行确定。",
	purchase.Anew:    "质疑成立，影响或者可能影响采购结果，重新开展采购活动。",
	Compensate:       "质疑成立。合同已履行或解除，造成损失的，由责任人承担赔偿责任。",
	procedure.Refuse: "质疑未在法定期限内提出，不予受理。提前提出的，可以在所质疑的环节结束后再提出。",
}

// replyText returns the sentence that the supplier reads for an answer to this challenge.
func (s State) replyText(a procedure.Answer) string {
	if facts := s.filedFacts(); a == procedure.Refuse && facts.Ended {
		return facts.DescribeDismissal() + "。"
	}
	return replyTexts[a]
}

// Dossier returns the data for printing a supplier's inquiry, challenge or complaint: the letter, its answers, and
// the written reply to a challenge.
func (i intake) Dossier(
	ctx context.Context, number string, unsent purchases.Unsent,
) (d purchases.Dossier, err error) {
	r, err := purchases.ReadRecord[storedForm](ctx, i, number, Fold)
	if err != nil || r == nil {
		return d, err
	}

	f := r.Form
	d.Figures = r.State.Pinned.Figures
	d.Remedy = &purchases.Remedy{
		Purchase: f.Purchase,
		By:       f.By,
		Code:     f.Code,
		Received: f.Received,
		About:    f.About.Title(),
		Points:   f.Points,
	}

	of, err := purchases.ReadForm[purchase.Form](ctx, i, f.Purchase, purchase.Kind)
	if err != nil || of == nil {
		return d, err
	}

	d.Remedy.Project = of.Title
	d.Remedy.Number = of.ProjectNumber(f.Purchase)
	d.Channel = of.Channel
	for _, a := range r.State.Answers {
		d.Remedy.Steps = append(d.Remedy.Steps, purchases.RemedyStep{
			At:      a.At,
			Title:   a.Title,
			Label:   a.Label,
			Opinion: a.Note,
		})
	}

	reply := r.State.writtenReply(unsent)
	if reply == nil {
		return d, nil
	}
	d.Remedy.Reply = reply
	pack, cal, err := procedure.LoadLaw(ctx, i, r.State.Pinned, purchase.PackID)
	if err != nil {
		return d, err
	}

	answerBy, _ := cal.AddWorkdays(f.Received, int(pack.Figures["challenge_answer"].Value))
	if day, provisional := cal.AddWorkdays(answerBy, int(pack.Figures["complaint"].Value)); !provisional {
		reply.ComplainBy = day
	}

	holders, err := i.Holders(ctx, procedure.HolderQuery{
		District:      r.Filed.District,
		InitiatorUnit: r.Filed.Unit,
		Seat:          procedure.Seat{Role: procedure.PurchaseOffice, Where: procedure.AtDistrict},
		Day:           calendar.DateOf(reply.At).String(),
	})
	if len(holders) == 1 && !holders[0].IsMissing() {
		reply.Authority = holders[0].UnitName
	}

	return d, err
}

// writtenReply returns the reply to a challenge, or its draft from unsent. It returns nil without a ruling, or if the
// reply was uploaded.
func (s State) writtenReply(unsent purchases.Unsent) *purchases.Reply {
	for _, stage := range []string{Dismissal.Name, Answer.Name} {
		if !s.IsStageOpen(stage) {
			continue
		}
		draft := &purchases.Reply{Act: purchases.DraftAct(s.History, stage)}
		if unsent.Stage == stage {
			draft.Ruling, draft.Reasons = s.replyText(unsent.Answer), unsent.Opinion
		}
		return draft
	}
	if s.Ruling == nil || purchases.RequiredUpload(s.History, s.Ruling.Stage, s.Ruling.Moment) {
		return nil
	}
	return &purchases.Reply{
		Act:     purchases.Act{At: s.Ruling.At, Stage: s.Ruling.Stage},
		Ruling:  s.replyText(s.Ruling.Answer),
		Reasons: s.Reasons,
	}
}
