package admission

import (
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

// EmergencyClock is the name and the title of the period in which an emergency must be published.
const EmergencyClock = "紧急事项补办时限"

// Emergency is the basis of that period.
var Emergency = procedure.Basis{Text: "本平台设定：紧急先行的，10 个工作日内补办，逾期失效", Tag: "D"}

func (f Form) isFinishedEmergency(today calendar.Date) bool {
	return f.Urgent && !f.End.IsZero() && today.After(f.End)
}

// InArrears words Funding or Handover for emergency work, which the communities have begun before its money.
func InArrears(s procedure.Stage) procedure.Stage {
	if s.Name == Funding.Name {
		s.Does = "向社区拨付先行工作的经费并上传凭证"
		s.Basis.Text += "；本平台设定：紧急先行的，拨付的天数与「公布与下达」相同"
		return s
	}
	s.Does = "确认先行工作的经费到位"
	labels := map[procedure.Answer]string{procedure.Received: "经费到位", procedure.Missing: "费未到"}
	for i, o := range s.Options {
		s.Options[i].Label = labels[o.Answer]
		s.Options[i].Said = labels[o.Answer]
	}
	return s
}

// NotBegun says that a community has done nothing of an emergency, so that nothing is owed to it.
const NotBegun procedure.Answer = "not_begun"

// AfterWork is InArrears for work that is over. It adds the answer NotBegun, which counts only when the community gives it.
func AfterWork(s procedure.Stage) procedure.Stage {
	s = InArrears(s)
	nothing := procedure.Option{Answer: NotBegun, Label: "社区没有开展，请社区确认", Said: "没有开展", Effect: procedure.Forward, Opinion: true,
		Then: []string{Handover.Name}}
	if s.Name == Handover.Name {
		nothing.Label = "没有开展，不用拨付"
		nothing.Then = nil
		nothing.After = "申请单位不再向本社区拨付"
		s.Options[0].After = "本社区的经费结清"
	}
	s.Options = append(s.Options, nothing)
	return s
}

// RefuseWithdrawal keeps the applicant from ending an emergency for which he owes money. A filing by mistake can be withdrawn on
// its day, unless the payment is being asked for.
func (i intake) RefuseWithdrawal(ctx context.Context, number string, filed time.Time, d procedure.Snapshot) (*procedure.Error, error) {
	today := calendar.DateOf(d.Now)
	isPaying := slices.Contains(d.Open, Funding.Name) || slices.Contains(d.Open, Handover.Name)
	if !isPaying && (d.State == procedure.Executing || calendar.DateOf(filed) == today) {
		return nil, nil
	}
	_, form, err := i.loadFiledForm(ctx, number)
	if err != nil || !form.Urgent || form.Fen == 0 || form.Start.After(today) {
		return nil, err
	}
	return procedure.Conflictf("admission.unpaid",
		"紧急事项已经开始，经费结清以前不能撤销。要提前停止的，请「更正」结束日期；社区都没有开展的，可以请运行监控终止。"), nil
}
