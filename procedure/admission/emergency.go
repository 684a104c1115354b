package admission

import (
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
