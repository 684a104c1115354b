package purchase

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// A filing may say that steps have been taken on paper: the consultation on the need, or an agency's whole tender. The
// case then does not wait for them. This file checks such a filing, and lists what those steps have left out.

// PaperRecords has the fields of a filing about steps that precede it.
type PaperRecords struct {
	// Finished says that the agency has finished the tender, which is entered at AgencyReport.
	Finished bool `json:"finished,omitempty"`
	// ConsultedFrom and ConsultedUntil are the days of a consultation on the need that was held outside this platform.
	ConsultedFrom  calendar.Date `json:"consulted_from,omitzero"`
	ConsultedUntil calendar.Date `json:"consulted_until,omitzero"`
}

const codeConsulted = "purchase.consulted"

// ownPaperRecords returns the records that count for the case. A lot and a renewal only copy those of their parent.
func (f Form) ownPaperRecords() PaperRecords {
	if f.Origin != nil || f.Has(NoAgencyReport) {
		return PaperRecords{}
	}
	return f.PaperRecords
}

func (f Form) isFinished() bool { return f.ownPaperRecords().Finished && f.hasAgency() }

// beganOnPaper reports whether the case skips the consultation on this platform.
func (f Form) beganOnPaper() bool {
	return f.isFinished() || !f.ownPaperRecords().ConsultedUntil.IsZero()
}

// reworkOfPaperRecords returns the rule that ends or begins the consultation here when a correction says whether the
// purchase began on paper.
func reworkOfPaperRecords() procedure.Consequence {
	return procedure.Consequence{
		Trigger: procedure.Trigger{Facts: []string{"began_on_paper"}, Once: isPreparing},
		Rework:  &procedure.Rework{Notices: []string{NoticeNeed}},
		Steps:   "补办或不再办理「" + Voices.Title + "」",
	}
}

// checkPaperRecords blocks paper records that the case cannot have.
func (ch *checker) checkPaperRecords() {
	f := ch.form
	switch {
	case f.Origin != nil, f.PaperRecords == PaperRecords{}:
	case f.Has(NoAgencyReport):
		ch.Block("purchase.finished", "finished", "本办件按较早版本的步骤办理，不能事后一次登记，请清空「事后登记」各项")
	case f.Finished && !f.hasAgency():
		ch.Block("purchase.finished", "agency", "代理机构已办完采购的，请填写采购代理机构")
	case f.Finished && !f.Start.Before(ch.entryDay()):
		ch.Block("purchase.finished", "start",
			"请填写代理机构发布采购公告的实际日期；尚未发布的，请取消勾选「代理机构已办完采购」")
	}
}

// checkConsultation checks the days of a consultation on paper, and lists a short or a missing one.
func (ch *checker) checkConsultation() {
	held := ch.form.ownPaperRecords()
	from, until := held.ConsultedFrom, held.ConsultedUntil
	switch {
	case from.IsZero() && until.IsZero():
		if ch.form.isFinished() {
			ch.Irregular(codeConsulted, "consulted_from",
				"未登记需求征求意见的日期，按未征求意见记录（%s第十五条）", lawDetail)
		}
	case from.IsZero():
		ch.Block(codeConsulted, "consulted_from", "请填写征求意见的开始日期")
	case until.Before(from):
		ch.Block(codeConsulted, "consulted_until", "请填写征求意见的结束日期，不得早于开始日期")
	case until.After(ch.Today):
		ch.Block(codeConsulted, "consulted_until", "结束日期不得晚于今日；尚未征求意见的无需填写，由系统公示")
	default:
		ch.listPaperConsultation(from, until)
	}
}

// listPaperConsultation records that nobody is consulted here, and lists a consultation that was too short.
func (ch *checker) listPaperConsultation(from, until calendar.Date) {
	if days, least := from.DaysUntil(until)+1, int(ch.figure("opinions")); days < least {
		ch.Irregular(codeConsulted, "consulted_until", "需求征求意见仅 %d 日，不足 %d 日", days, least)
	}
	if !ch.form.isFinished() {
		ch.Doubt(procedure.CodeHeldOnPaper, "consulted_from",
			"登记为已于%s至%s在线下征求意见，本系统不再公示需求和征求社区意见，请核对纸面材料", from.Long(), until.Long())
	}
}
