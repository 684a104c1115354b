package polls

import (
	"cmp"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/polls/convention"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// The periods of a convention, in days.
const (
	draftOpinionDays  = 7
	meetingNoticeDays = 10 // 城市居民委员会组织法 art. 26
)

func checkConvention(c *sim.Case) {
	checkConventionPeriods(c)
	checkAssemblies(c)
}

// checkConventionPeriods holds that the draft, the notice of each meeting and the adopted text are displayed for
// their whole periods. A text that was posted on paper counts from that day.
func checkConventionPeriods(c *sim.Case) {
	displays := sim.NewNoticeDisplays(c, map[string]int{
		"opinions": draftOpinionDays,
		"notice":   meetingNoticeDays,
		"display":  disclosureDays,
	})
	form := conventionOf(c)
	var lastHappened calendar.Date
	for _, e := range c.Events {
		if e.Type == procedure.TaskAnswered {
			var answer struct{ Happened procedure.Happened }
			c.Decode(e.Data, &answer)
			lastHappened = answer.Happened.Day
		}

		switch paperNoticeOf(c, e) {
		case "":
			displays.Read(e)
		case "opinions":
			displays.Until["opinions"] = sim.DatesInNotice(string(e.Data))[0].AddDays(draftOpinionDays)
		case "display":
			displays.Until["display"] = lastHappened.AddDays(disclosureDays)
		}

		switch stage := stageEntered(c, e); {
		case stage == "draft":
			displays.RequireOver("opinions", e)
		case stage == "assembly" && form.Has(convention.MeetingAwaitsNotice):
			displays.RequireOver("notice", e)
			delete(displays.Until, "notice") // the next meeting needs its own
		case e.Type == procedure.CaseClosed && c.Case.State == procedure.Completed:
			displays.RequireOver("display", e)
		}
	}
}

// paperNoticeOf returns the kind of an event's notice if that only states a display on paper, and otherwise "".
func paperNoticeOf(c *sim.Case, e cases.EventView) string {
	var notice struct {
		What   string
		Stated struct {
			OnPaper bool `json:"on_paper"`
		}
	}
	if e.Type != procedure.NoticePosted {
		return ""
	}

	c.Decode(e.Data, &notice)
	if !notice.Stated.OnPaper {
		return ""
	}
	return notice.What
}

// checkAssemblies holds that a meeting without a quorum is called again, that one which rejects the draft goes no
// further, and that what is published was adopted in the wording of the last draft and filed with the street
// (城市居民委员会组织法 arts. 27, 29, 31).
func checkAssemblies(c *sim.Case) {
	var draft, met assembly
	var called calendar.Date
	filed, undecided := false, false

	treatAs := func(outcome string) {
		if undecided && met.tests().outcome() != outcome {
			c.Failf("convention.outcome", "the meeting %+v is treated as %s", met, outcome)
		}
		undecided = false
	}
	for _, e := range c.Events {
		var p struct{ Stage, Answer, What string }
		c.Decode(e.Data, &p)
		switch answered := e.Type == procedure.TaskAnswered && len(e.Fields) > 0; {
		case answered && p.Stage == "draft":
			c.Decode(e.Fields, &draft)
			met, filed = assembly{}, false
		case answered && p.Stage == "assembly":
			met, undecided = assembly{}, true
			c.Decode(e.Fields, &met)
			called = cmp.Or(met.Called, called)
			if met.Held.Before(called) {
				c.Failf("convention.held", "the meeting of %s was called on %s", met.Held, called)
			}
		case e.Type == procedure.NoticePosted && p.What == "notice" && e.Actor.IsSystem():
			called = calendar.DateOf(e.At)
			treatAs(voteInvalid)
		case e.Type == procedure.StageEntered && (p.Stage == "report" || p.Stage == "filing"):
			treatAs(votePassed)
		case e.Type == procedure.StageEntered && p.Stage == "rejection",
			e.Type == procedure.CaseClosed && c.Case.State == procedure.Rejected:
			treatAs(voteRejected)
		case e.Type == procedure.StageLeft && p.Stage == "filing":
			filed = p.Answer == "accept"
		case e.Type == procedure.NoticePosted && p.What == "display":
			if met.tests().outcome() != votePassed || met.Yes > met.Present || met.Text != draft.Text || !filed {
				c.Failf("convention.unadopted", "published after the meeting %+v on the draft %q; filed: %t",
					met, draft.Text, filed)
			}
		}
	}
}
