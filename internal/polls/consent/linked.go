package consent

import (
	"slices"

	"gongzhi/internal/procedure"
)

// LinkedStage adapts a stage for a vote that was opened by another case, an application to add a lift. If the vote is
// not held, the applicant is told why. The plan that came with the application is not asked for again.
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
