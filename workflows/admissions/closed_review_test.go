package admissions

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

// closedReviewScript has the office close a review that only one member has answered. The meeting was held the day
// before.
func closedReviewScript() wt.Script {
	return wt.Script{
		Name:   "admission-closed-review",
		Start:  wt.Monday,
		Filing: two(unchanged),
		State:  procedure.Rejected,
		Scenes: append(admitted()[:3],
			wt.Says("2026-09-10 10:00", "joint-review", procedure.Agree, wt.Actors(wt.Member, wt.Members[0])...),
			wt.Does("2026-09-11 10:00", "", procedure.Command{Action: procedure.ActCloseReview, Actor: wt.Office}),
			wt.Does("2026-09-11 11:00", "decision", procedure.Command{
				Action:   procedure.ActAnswer,
				Actor:    wt.Meeting,
				Answer:   procedure.Object,
				Happened: &procedure.Happened{Day: calendar.Date{Year: 2026, Month: 9, Day: 10}},
				Minutes:  true,
			})),
	}
}
