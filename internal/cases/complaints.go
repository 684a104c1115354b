package cases

import (
	"context"
	"math"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
)

// A community may report that a department demands more than was admitted (反映加码). It must go on working with that
// department, so this file hides from the department which community has complained, and in which words.

// withheldComplaint stands in for the text of a complaint.
const withheldComplaint = "（反映的内容不向申请单位显示）"

// IsAccused reports whether a user works in the unit that filed a case, and has no post that examines complaints.
func IsAccused(who *access.Principal, applicant string) bool {
	examines := who.Has(ExaminerRoles...) || who.Has(procedure.AdmissionOffice)
	return !examines && who.Tenure().WorksIn(applicant)
}

func (loaded Loaded) isAccused() bool { return IsAccused(loaded.Who, loaded.Case.Unit) }

// mayBeAccused reports whether the case can have complaints, and they would be hidden from the user.
func (loaded Loaded) mayBeAccused() bool {
	return loaded.Proc.WorkAcceptance != nil && loaded.isAccused()
}

// hidesComplaint reports whether e is a complaint whose author, text and files the user may not read.
func (loaded Loaded) hidesComplaint(e procedure.Event) bool {
	return e.Type == procedure.CaseComplained && loaded.isAccused()
}

// hasHiddenComplaint reports whether the record of the case has a complaint that is hidden from the user.
func (s *Service) hasHiddenComplaint(ctx context.Context, loaded Loaded) (bool, error) {
	if !loaded.mayBeAccused() {
		return false, nil
	}

	// There is no upper bound, so that events recorded since the case was loaded are read too.
	types := []procedure.EventType{procedure.CaseComplained}
	complaints, err := s.Reader.EventsOfTypes(ctx, loaded.Case.Number, math.MaxInt64, types)
	return len(complaints) > 0, err
}

// anonymousComplaint returns an event that only says when a complaint was made.
func anonymousComplaint(e procedure.Event) procedure.Event {
	somebody := procedure.Actor{User: "@community", Name: "某社区"}
	anonymous := procedure.NewEvent(e.Type, e.At, somebody, "", procedure.Complained{})
	anonymous.Case = e.Case
	anonymous.Seq = e.Seq
	anonymous.Note = withheldComplaint
	return anonymous
}
