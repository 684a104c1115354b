package main

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// This file invents the admissions of the burden ledger, in which every community has its own tasks.

// isTurnedDown reports whether the formal review refuses the application, as it does one in eight.
func (c invented) isTurnedDown() bool { return !c.open && c.index%8 == 0 }

// planWork moves an application into its year, and chooses its communities: up to eight in six of ten cases, a whole
// street in three, and the whole district in one. The work of an open case is long-term.
func (s *script) planWork(form *admission.Form) {
	filed := calendar.Date{Year: s.year, Month: time.January, Day: 1}.AddDays(s.random.IntN(300))
	s.at = filed.Start().Add(9 * time.Hour)
	form.Start = filed.AddDays(45)
	form.End = form.Start.AddDays(14)
	if s.open {
		form.Term = admission.LongTerm
		form.End = calendar.Date{}
	}

	all := s.area.communities
	street := all[s.random.IntN(districtStreets)*streetCommunities:][:streetCommunities]
	switch draw := s.random.IntN(10); {
	case draw == 0:
		s.doers = all
	case draw <= 3:
		s.doers = street
	default:
		s.doers = street[s.random.IntN(streetCommunities-8):][:1+s.random.IntN(8)]
	}
	form.Communities = slicex.Map(s.doers, func(h procedure.Holder) string { return h.Unit })
}

// carryOut records an application from its review to the communities' final reports, or to its execution if it is open.
func (s *script) carryOut(applicant procedure.Actor) {
	if s.isTurnedDown() {
		refusing := admission.FormalReview
		option, _ := refusing.Option(procedure.Refuse)
		refusing.Options = []procedure.Option{option}
		s.step(refusing, false, s.area.office)
		s.end(procedure.Refused)
		return
	}

	s.step(admission.FormalReview, false, s.area.office)
	s.step(admission.CommunityHearing, false, s.doers...)
	s.step(admission.JointReview, false, s.area.members...)
	s.step(admission.Decision, false, s.area.joint)
	s.step(admission.Publication, false, s.area.office)
	for _, department := range s.area.departments {
		if department.Unit == applicant.Unit {
			s.step(admission.Funding, false, department)
		}
	}
	s.step(admission.Handover, false, s.doers...)
	s.add(procedure.CasePhased, procedure.SystemEngine, "", procedure.Phased{State: procedure.Executing})
	if s.open {
		return
	}

	s.pass(55 * 24)
	s.step(admission.Progress, false, s.doers...)
	s.end(procedure.Completed)
}

func (s *script) end(state procedure.CaseState) {
	s.add(procedure.CaseClosed, procedure.SystemEngine, "", procedure.Closed{Outcome: procedure.Outcome{State: state}})
}
