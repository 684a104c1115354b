package party

import (
	"slices"

	"gongzhi/procedure"
)

// In version 2 the street's Party office decides and enters the count a second time. The candidates may come with the request, and
// the secretary with the count. The case ends with the approval, whose letter orders the handover.

// SecondVersion is the value of Form.Version that asks for these steps.
const SecondVersion = 2

// particularsField is the private field with what vetting bodies need to know of each candidate.
const particularsField = "particulars"

func secondSteps(stages []procedure.Stage) *procedure.SecondSteps {
	return &procedure.SecondSteps{Stages: procedure.Map(stages, inSecondVersion), PrivateFields: []string{particularsField}, NoAddedSigners: true}
}

// IsSecondVersion reports whether the election has the steps of SecondVersion.
func (f Facts) IsSecondVersion() bool { return f.Version >= SecondVersion }

// inSecondVersion returns a stage as version 2 has it.
func inSecondVersion(s procedure.Stage) procedure.Stage {
	if s.Seat == street {
		s.Seat.Role, s.Fallback = procedure.StreetParty, procedure.StreetOffice
	}
	s.Options = slices.Clone(s.Options)
	for i, o := range s.Options {
		if o.Answer != procedure.Object { // what follows depends on the form, so the flowchart tells
			s.Options[i].Then = nil
		}
	}
	switch s.Name {
	case Request.Name:
		s.Does += "；已经推荐出人选的，一并填写"
		s.Asks, s.FormOptional = Recommend.Asks, true
	case Recommend.Name:
		s.Options[0].Label = "提交人选"
	case Assembly.Name:
		s.Does += "；委员会已经选出书记的，一并填写"
		s.Asks = slices.Concat(s.Asks, Session.Asks)
	case Approval.Name:
		s.Options[0].Last = true
	}
	return s
}

// ApproveStage edits the stage Approve. If no department has vetted on the platform, approving needs their signed form.
func (f Facts) ApproveStage(s procedure.Stage) procedure.Stage {
	if f.IsSecondVersion() && len(f.Departments) == 0 {
		s.Options = slices.Clone(s.Options)
		s.Options[0].Label, s.Options[0].Attachment = "附上联审表，批准并公示人选", true
	}
	return s
}
