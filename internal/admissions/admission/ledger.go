package admission

import (
	"gongzhi/calendar"
	"gongzhi/internal/admissions"
	"gongzhi/internal/procedure"
)

// Hooks returns what the burden ledger (减负台账) and the joint meeting's sheet need of the procedure.
func Hooks() admissions.Hooks {
	return admissions.Hooks{
		Stages: admissions.Stages{
			FormalReview: FormalReview.Name,
			Decision:     Decision.Name,
			Publication:  Publication.Name,
			Funding:      Funding.Name,
			Handover:     Handover.Name,
			Inquiry:      Inquiry.Name,
			Reviews:      []string{Supplement.Name, StreetHearing.Name, CommunityHearing.Name, JointReview.Name},
			Hearings:     []string{StreetHearing.Name, CommunityHearing.Name},
			JointReview:  JointReview.Name,
		},
		NotBegun:       NotBegun,
		Rectified:      Rectified,
		FirstDay:       firstDayOfPublished,
		ProposeReports: proposeReportsOfTerm,
		StateName:      Procedure().StateName,
		EndName:        Procedure().EndName,
	}
}

// firstDayOfPublished is State.FirstDay for a reader that knows only the day of the publication.
func firstDayOfPublished(term admissions.Term, published calendar.Date) calendar.Date {
	var publication procedure.TaskAnswer
	publication.Stage = Publication.Name
	publication.Typed = published.Start()

	var s State
	s.Answers = []procedure.TaskAnswer{publication}
	return s.FirstDay(Form{Start: term.Start, End: term.End, Urgent: term.Urgent})
}

// proposeReportsOfTerm is proposeReportsAfter for a reader that knows only when the work is done.
func proposeReportsOfTerm(term admissions.Term, today calendar.Date) string {
	form := Form{Term: Temporary, End: term.End, Urgent: term.Urgent}
	if term.End.IsZero() {
		form.Term = LongTerm
	}
	return string(proposeReportsAfter(Reports(term.Reports), form, today))
}
