package elections

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/procedure"
)

// BoxView is what has been decided about a polling station in one ballot (a round of voting), for example that voting
// is suspended there or that its ballot box is void.
type BoxView struct {
	State elections.BoxState `json:"state,omitempty" enum:"suspended,void,repolled" doc:"the state of the station's ballot box. suspended: it is sealed until a ruling; void: it does not count; repolled: its first poll is discarded, and the station votes again; absent: nothing of the kind is decided"`
	Note  string             `json:"note,omitempty" doc:"the decision in force, in Chinese"`
	// NoHandouts and NoSheet say why the station cannot issue ballot papers, or have its count sheet entered. They
	// are set only if a decision about some station is the cause.
	NoHandouts string `json:"no_handouts,omitempty" doc:"the reason why the station issues no ballot papers now"`
	NoSheet    string `json:"no_sheet,omitempty" doc:"the reason why the station's count sheet cannot be entered now"`
}

// addStationDecisions adds to each sheet of v the decision in force about its station, and what that decision blocks.
func addStationDecisions(v *ElectionBallot, b count.Ballot, now time.Time) {
	why := func(refusal error) string {
		h, _ := procedure.AsBlockReason(refusal)
		return h.Why
	}
	for i, s := range v.Sheets {
		v.Sheets[i].BoxView = BoxView{
			State:      b.Box(s.Station).State,
			Note:       b.BoxNote(s.Station),
			NoHandouts: why(b.CheckIssuing(s.Station, calendar.DateOf(now))),
			NoSheet:    why(b.CheckCounting(s.Station, now)),
		}
	}
}
