package sim

import (
	"fmt"
	"testing"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
)

// AdmissionApplication returns a valid form for temporary work.
func AdmissionApplication(w *World, start calendar.Date) Object {
	return sampleform.Override(sampleform.Admission(), Object{
		"title":       fmt.Sprintf("协助第 %d 批网点摸底登记", len(w.Cases)+1),
		"start":       start.String(),
		"end":         DrawAdmissionEnd(w, start).String(),
		"communities": w.SomeOf(w.Communities, 4),
		"person_days": w.Between(1, 20),
		"fen":         w.Between(1, 100) * 10_000,
		"demands":     Object{},
		"contact":     w.PersonName(),
	})
}

// AdmissionLeadDays is how many working days before its start an admission must be filed.
const AdmissionLeadDays = 30

// DrawAdmissionEnd returns a last day, often at the edge of a reporting period.
func DrawAdmissionEnd(w *World, start calendar.Date) calendar.Date {
	if w.Chance(50) {
		return AddCivilMonths(start, w.Between(1, 2)).AddDays(w.Between(-2, 0))
	}
	return start.AddDays(w.Between(1, 70))
}

// InCalmDistrict runs a script in a district in which every post of an admission is held.
func InCalmDistrict(t *testing.T, script func(w *World)) {
	t.Helper()
	PlayScript(t, ScriptSeed, Model{Name: "story"}, func(w *World) {
		StaffDepartments(w)
		script(w)
	})
}

// StaffDepartments puts somebody into every post of the district's departments.
func StaffDepartments(w *World) {
	for _, d := range departments {
		for _, role := range d.roles {
			w.Actor(DistrictCode+"-"+d.code, role)
		}
	}
}

// FileSampleAdmission files an application for two communities of different streets, with two reporting periods.
func FileSampleAdmission(w *World, urgent bool) *Case {
	start := AddWorkingDays(w.Today(), AdmissionLeadDays+10)
	form := AdmissionApplication(w, start)
	form["end"] = start.AddDays(40).String()
	form["communities"] = []string{"0101", "0201"}
	if urgent {
		form["urgent"] = true
		form["declaration"] = "临政发7号"
	}
	return MustFile(w.Actor(DistrictCode+"-TJJ", procedure.DepartmentClerk), "admission", form)
}

// Scripted stories of recusal, vacancy and lateness, through the whole program.

// The codes of the departments that stories name.
const (
	StatisticsBureau = DistrictCode + "-TJJ"
	SocialWorkOffice = DistrictCode + "-SGB"
	FinanceBureau    = DistrictCode + "-CZJ"
	GovernmentOffice = DistrictCode + "-ZFB"
)

// Apply files a sample admission for the first community.
func Apply(w *World, by *Actor) *Case {
	form := sampleform.AdmissionOn(w.Today(), "协助网点摸底登记", w.Communities[0].Code)
	return MustFile(by, "admission", sampleform.Override(form, Object{
		"start": w.Today().AddDays(70).String(),
		"end":   w.Today().AddDays(90).String(),
	}))
}
