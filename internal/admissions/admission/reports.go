package admission

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Reports says how often the communities must report on admitted work, as chosen by the joint meeting that admits it.
// It is empty until the decision, and in a decision that an earlier release has stored without a choice. The
// communities then report monthly, and each task closes on the last day of its period.
type Reports string

// The choices of the joint meeting.
const (
	NoReports      Reports = "none"
	FinalReport    Reports = "final"
	MonthlyReports Reports = "monthly"
)

// Sentence returns the words in which the communities are told of the choice, or "" if it is none of the three.
func (r Reports) Sentence() string {
	return map[Reports]string{
		NoReports:      "无需报送进展",
		FinalReport:    "进展仅在结束时报送一次",
		MonthlyReports: "进展按期报送",
	}[r]
}

// ChosenProgress edits Progress for a report that the joint meeting has ordered. Its task stays open after the due day.
func ChosenProgress(s procedure.Stage) procedure.Stage {
	s.Silence = procedure.Duty
	s.Basis = procedure.Basis{Text: "系统默认：按联席会议的决定报送进展，办结前可补报", Tag: rules.Default}
	return s
}

// ClosingReportDays is how many working days after the work's last day its last report is due.
const ClosingReportDays = 5

// ClosingProgress edits Progress for the last report, which the case awaits after the work has ended.
func ClosingProgress(s procedure.Stage) procedure.Stage {
	s.Basis = closingReports
	return s
}

var closingReports = procedure.Basis{Text: "系统默认：工作结束后 5 个工作日内报送，各社区报送后即办结", Tag: rules.Default}

// AwaitingReports returns the wait of a case whose work has ended before all communities have reported.
func AwaitingReports() procedure.Waiting {
	return procedure.Waiting{
		Wait:         procedure.AwaitsLastReports,
		What:         procedure.AwaitsLastReports,
		For:          "社区报送完成情况（工作已结束，已退出清单）",
		AwaitedParty: "社区",
		Basis:        closingReports,
	}
}

// LastProgress edits Progress for the one report of a community whose money arrives after the last day of an emergency.
func LastProgress(s procedure.Stage) procedure.Stage {
	s.Basis = procedure.Basis{Text: "系统默认：紧急事项结束后确认经费的，按联席会议的决定补报一次", Tag: rules.Default}
	return s
}

// proposeReports returns the choice that is proposed to the meeting, and that a decision without one gets. Long-term
// work has no end at which to report.
func proposeReports(f Form, today calendar.Date) Reports {
	if f.Term == LongTerm || f.isFinishedEmergency(today) {
		return NoReports
	}
	return FinalReport
}

// proposeReportsAfter is proposeReports for a meeting that may have decided the case before. Its earlier choice stands
// if the work still allows it.
func proposeReportsAfter(earlier Reports, f Form, today calendar.Date) Reports {
	if earlier == "" || (earlier == FinalReport && f.Term == LongTerm) {
		return proposeReports(f, today)
	}
	return earlier
}

func askForReports() procedure.Finding {
	return procedure.Finding{
		Level:   procedure.Block,
		Code:    "form.reports",
		Field:   "reports",
		Message: "请选择无需报送、结束时报送一次或每月报送",
	}
}

// checkReports blocks an unknown choice, and a final report of work that has no end.
func (ch *checker) checkReports(f Form) {
	switch {
	case f.Reports != "" && f.Reports.Sentence() == "":
		ch.Findings = append(ch.Findings, askForReports())
	case f.Reports == FinalReport && f.Term == LongTerm:
		ch.Block("admission.no_end", "reports", "长期事项无结束日期，请选择无需报送或每月报送")
	}
}
