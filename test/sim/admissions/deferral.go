package admissions

import (
	"net/http"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// The moves with which the admission office gains time for the joint meeting.

// refusalsOfDeferral are the codes with which a deferral is refused if the case has moved on or is held up, or if the
// office is recused.
var refusalsOfDeferral = []string{
	"meeting.not_waiting",
	"meeting.before_hearing",
	"meeting.day_pending",
	"meeting.handed_on",
	"meeting.no_convenor",
	"case.suspended",
	"task.recused",
}

// putOff has the office enter that a meeting of today has put the case off, up to three weeks later.
func (r *admissionRun) putOff() {
	w, day := r.W, r.W.Today()
	if delay := sim.Pick(w, []int{0, 0, 2, 21}); delay > 0 {
		w.Advance(sim.AtHour(day.AddDays(delay), 10))
	}

	entry := sim.Object{"day": day.String(), "answer": "deferred", "opinion": "经费来源待明确。"}
	for _, office := range w.Holders("", procedure.AdmissionOffice) {
		response := office.Do(http.MethodPut, "/cases/"+r.Number+"/meeting-result", entry)
		if !slices.ContainsFunc(refusalsOfDeferral, response.Says) {
			response.Must()
			return
		}
	}
}

// extendEmergency has the office extend the period of an emergency, if the page of the case lets it.
func (r *admissionRun) extendEmergency() {
	for _, office := range r.W.Holders("", procedure.AdmissionOffice) {
		var page cases.CaseDetail
		office.Get("/cases/" + r.Number).Must().Into(&page)

		isOffered := slices.ContainsFunc(page.Actions, func(o cases.ActionView) bool {
			return o.Action == procedure.ActExtend && o.Task == "" && o.Allowed
		})
		if isOffered {
			r.Act(office, sim.Object{"action": procedure.ActExtend, "days": 3, "opinion": "等待例会。"}).Must()
			return
		}
	}
}
