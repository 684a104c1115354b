package purchase

import (
	"cmp"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
)

// This file tells which steps of a purchase come from an agency's report, and on which days they have happened.

// isRoundReported reports whether the last invitation comes from an agency's report.
func (s State) isRoundReported() bool { return s.isReported(NoticeStart, s.Last.Index+1) }

// awaitsReport reports whether the next tender is going to be entered from an agency's report.
func (f Form) awaitsReport(s State) bool {
	isAhead := f.isFinished() && len(f.Lots) == 0 && s.currentRound().Invitation == nil &&
		!s.HasEntered(Invitation.Name)
	return isAhead || s.IsStageOpen(AgencyReport.Name)
}

// isAnnouncedByAgency reports whether an agency has announced the award to a place of the ranking, which is entered at
// a position among the events.
func (f Form) isAnnouncedByAgency(s State, place, index int) bool {
	return place == 1 && !f.ResultOn.IsZero() && s.isReported(NoticeStart, index)
}

// isSignedBeforeReport reports whether a contract was signed before the report on its tender was entered.
func (f Form) isSignedBeforeReport(s State, signing Signing) bool {
	invitation := s.Rounds[signing.Round-1].Invitation
	return invitation != nil && s.isReported(NoticeStart, invitation.Index) &&
		f.signingDay(calendar.DateOf(signing.At)).Before(calendar.DateOf(invitation.Typed))
}

// reportedDayOfExit returns the day on which a stage that ends at m has happened according to a report, or zero if it
// had a task. The day is read from the form, so it follows a correction.
func (s State) reportedDayOfExit(stage string, m procedure.Moment) calendar.Date {
	what, isOfReport := map[string]string{
		Invitation.Name: NoticeStart, Opening.Name: NoticeStart, Evaluation.Name: NoticeStart,
		Notice.Name: NoticeResult + "-1",
	}[stage]
	if !isOfReport || !s.isReported(what, m.Index) {
		return calendar.Date{}
	}

	f, _ := Parse(m.Form) // the report's answer has brought it
	return map[string]calendar.Date{
		Invitation.Name: f.Start, Opening.Name: f.Open, Evaluation.Name: cmp.Or(f.Meeting.Day, f.Open),
		Notice.Name: f.ResultOn,
	}[stage]
}

// withReportedDay returns the end of a stage, moved to the day that a corrected report gives for it.
func (s State) withReportedDay(stage string, m procedure.Moment) procedure.Moment {
	if day := s.reportedDayOfExit(stage, m); !day.IsZero() && day != calendar.DateOf(m.At) {
		m.At = procedure.Happened{Day: day}.Time()
	}
	return m
}

// isReported reports whether an invitation or a result that is posted at a position among the events comes from an
// agency's report, and not from a task of its own.
func (s State) isReported(what string, index int) bool {
	if what != NoticeStart && awardedPlace(what) != 1 {
		return false
	}

	for _, a := range slices.Backward(s.Answers) {
		switch {
		case a.Index >= index:
		case a.Stage == AgencyReport.Name && a.Answer == procedure.Submit:
			return true
		case a.Stage == Invitation.Name, a.Stage == stagePublishing(what):
			return false
		}
	}
	return false
}

// reportedDayOf returns the day that the report gives for a notice which is being published, or nil if that is today.
func (s State) reportedDayOf(what string) *procedure.Happened {
	f, _ := Parse(s.Last.Form) // the report's answer has brought it
	day := f.ResultOn
	if what == NoticeStart {
		day = f.Start
	}
	if day.IsZero() || !day.Before(calendar.DateOf(s.Last.Typed)) {
		return nil
	}
	return &procedure.Happened{Day: day}
}

// followReport adds a closed round of offers for a report, so that no offer of an earlier round is taken for its own.
func (s *State) followReport(m procedure.Moment, payload any) {
	switch p := payload.(type) {
	case procedure.Entered:
		if p.Stage == AgencyReport.Name { // the answer ByReport has published nothing
			delete(s.Days, Start)
		}
	case procedure.Answered:
		if p.Stage == AgencyReport.Name && p.Answer == procedure.Submit {
			f, _ := Parse(m.Form) // it was checked with the answer
			s.Tenders = append(
				s.Tenders,
				purchases.TenderRound{From: f.Start.Start(), Until: f.Closes(), Opened: true},
			)
			s.OnPaper = nil
		}
	}
}

// listReportedNotices implements procedure.CorrectionRules.Summaries.
func listReportedNotices(p procedure.Progress) (ids []string) {
	state := State{History: p.History}
	for _, n := range p.Notices {
		if state.isReported(n.What, n.Index) {
			ids = append(ids, n.Notice)
		}
	}
	return ids
}
