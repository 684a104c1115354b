package admissions

import (
	"slices"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// The invariants of the closing report, which is the one on the last period: it may be sent after the work has ended,
// and the case closes once none is open.

// admissionClosingDays is how many working days after the work's last day the closing report is due.
const admissionClosingDays = 5

// admissionClosing is what an admissionAudit knows of the closing reports.
type admissionClosing struct {
	reports, closingReports []*sim.AuditedRound // of all periods, and of the last one
	awaitsClosing           bool                // the work has ended, and one of them is open
}

// hasClosingReport reports whether the report of a period may be sent after the work has ended.
func (f admissionForm) hasClosingReport(n int) bool {
	return f.periodEnd(n) == f.End && !admission.Form{Version: f.Version}.Has(admission.ClosesOnLastDay)
}

// noteReport remembers a round that asks for the report of the current period.
func (a *admissionAudit) noteReport(r *sim.AuditedRound) {
	a.reports = append(a.reports, r)
	if a.form.hasClosingReport(a.period) {
		a.closingReports = append(a.closingReports, r)
	}
}

func (a *admissionAudit) isClosingReportOpen() bool {
	return slices.ContainsFunc(a.closingReports, (*sim.AuditedRound).IsOpen)
}

// expectClosingReports notes that the work has ended, and that the case stays open for its reports.
func (a *admissionAudit) expectClosingReports() {
	a.awaitsClosing = true
	a.endsAs = procedure.Completed
	a.VoidOpenRoundsOf("inquiry")
	if !a.form.Urgent || a.form.Fen == 0 {
		a.VoidOpenRoundsOf("funding", "handover")
	}
}

// followClosing notes that the late reports of earlier periods end with the last closing report, or a revocation.
func (a *admissionAudit) followClosing(e cases.EventView) {
	isOver := !a.isClosingReportOpen() || a.endsAs == procedure.Revoked
	if !a.awaitsClosing || !isOver || e.Type != procedure.TaskClosed {
		return
	}

	a.awaitsClosing = false
	a.VoidOpenRoundsOf("inquiry")
	for _, r := range a.reports {
		r.Void()
	}
}
