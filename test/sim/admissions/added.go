package admissions

import (
	"maps"
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// addedAudit extends an admissionAudit by the invariants of a community that the joint meeting adds. It is heard before
// the publication, with its street unless that was asked. Only an objection leads to another decision.
type addedAudit struct {
	*admissionAudit
	followOthers func(r *sim.AuditedRound, result procedure.Answered)

	heard        []string            // the communities of the form that the meeting has got
	asked        map[string][]string // by stage, the units that are being heard after a decision
	hasAdded     bool
	hasObjection bool
}

// auditAddedCommunities makes an audit follow the communities that the meeting adds.
func auditAddedCommunities(audit *admissionAudit) {
	a := &addedAudit{admissionAudit: audit, followOthers: audit.OnLeave}
	audit.OnLeave = a.followRound

	followEvent, checkOpening := audit.OnEvent, audit.OnOpen
	audit.OnEvent = func(e cases.EventView) {
		followEvent(e)
		if e.Type == procedure.TaskAnswered && a.asked != nil {
			var p procedure.Answered
			a.C.Decode(e.Data, &p)
			a.hasObjection = a.hasObjection || (p.Answer == procedure.Object && a.Seats[p.Task].Added == "")
		}
	}
	audit.OnOpen = func(r *sim.AuditedRound, p procedure.Opened) {
		checkOpening(r, p)
		if r.Stage == "decision" {
			a.heard = a.form.Communities
		}
	}

	for _, stage := range []string{"street-hearing", "community-hearing"} {
		rule := audit.rules[stage]
		usual := rule.Units
		rule.Units = func(c *sim.Case) []string {
			if a.asked != nil {
				return a.asked[stage]
			}
			return usual(c)
		}
		audit.rules[stage] = rule
	}
}

// followRound says what must follow a round.
func (a *addedAudit) followRound(r *sim.AuditedRound, result procedure.Answered) {
	admits := r.Stage == "decision" && (result.Answer == procedure.Agree || result.Answer == procedure.AgreeIf)
	isHearing := r.Stage == "street-hearing" || r.Stage == "community-hearing"
	switch {
	case admits && a.expectHearing():
	case admits && a.hasAdded:
		a.admit()
	case !isHearing || a.asked == nil:
		a.followOthers(r, result)
	case a.OpenRound("street-hearing") != nil || a.OpenRound("community-hearing") != nil:
	case a.hasObjection:
		a.asked = nil
		a.acceptedAt = a.Now // the second decision has a period of its own
		a.Next = []string{"decision"}
	default:
		a.asked = nil
		a.admit()
	}
}

// admit notes that the decision with its conditions stands.
func (a *addedAudit) admit() {
	a.followOthers(&sim.AuditedRound{Stage: "decision"}, procedure.Answered{Answer: procedure.AgreeIf})
}

// expectHearing notes who must be heard after a decision, and reports whether anybody must.
func (a *addedAudit) expectHearing() bool {
	w := a.C.W
	asked := map[string][]string{}
	for _, unit := range a.form.Communities {
		if !slices.ContainsFunc(a.heard, func(o string) bool { return w.Successor(o) == w.Successor(unit) }) {
			asked["community-hearing"] = append(asked["community-hearing"], unit)
		}
		if street := w.StreetOf(unit); !a.hasAskedStreet(street) { // a heard community may have moved to it
			asked["street-hearing"] = append(asked["street-hearing"], street)
		}
	}
	if len(asked["community-hearing"]) == 0 {
		return false
	}

	a.noteScope()
	a.asked = asked
	a.hasAdded, a.hasObjection = true, false
	a.Next = slices.Sorted(maps.Keys(asked))
	return true
}

func (a *addedAudit) hasAskedStreet(street string) bool {
	for _, s := range a.Seats {
		if s.Round.Stage == "street-hearing" && s.Added == "" && s.Unit == street {
			return true
		}
	}
	return false
}
