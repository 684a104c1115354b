package consent

import (
	"slices"

	"gongzhi/procedure"
)

// LinkedStage adapts a stage to a vote that an application for a lift has opened. The applicant is told why there is no
// vote, and the plan that the application has given is not asked for again.
func (f Facts) LinkedStage(s procedure.Stage) procedure.Stage {
	if f.LegalKind != UnitLift {
		return s
	}
	s.Options = slices.Clone(s.Options)
	switch {
	case s.Name == Advice.Name:
		for i, o := range s.Options {
			s.Options[i].Told = o.Answer == procedure.Object
		}
	case s.Name == Scheme.Name && f.Effect != "":
		s.Does = "核对方案，发布表决公告"
		s.Options[0].Attachment = false
	}
	return s
}
