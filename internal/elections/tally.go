package elections

import (
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/rules"
)

// Tally is the counted result of one round of voting (a ballot), with the names of the people. It is stored with the
// ballot and in its BallotCounted event.
type Tally struct {
	Sheet rules.CountSheet `json:"sheet"`          // all stations together
	Void  []string         `json:"void,omitempty"` // mobile boxes with more ballots than voters: they do not count
	// Excess are stations that returned more ballots than they issued. They count: the law compares the totals
	// only (四川 art. 30).
	Excess []string `json:"excess,omitempty"`
	// Doubts are the stations whose sheets are implausible. The witness is asked for a reason to confirm such a result.
	Doubts []Questioned         `json:"doubts,omitempty"`
	Result rules.ElectionResult `json:"result"`
	// Open holds the contests of the next ballot, before any further nomination. It is empty if no ballot follows.
	Open []rules.Contest `json:"open,omitempty"`
	// Runners are the runners-up who, in the order of their votes, replace candidates of Open who withdraw.
	Runners []rules.Runners `json:"runners,omitempty"`
	Women   []string        `json:"women,omitempty"`
	Barred  []string        `json:"barred,omitempty"`
	// Announced is set once the result has been computed again after its announcement.
	Announced *Announcement `json:"announced,omitempty"`
	// Unlisted are those of the elected whose right to be elected the voters' roll puts in doubt.
	Unlisted []string `json:"unlisted,omitempty"`
	// Organisers are the elected write-ins who are on the election committee, and Strangers the write-ins who are not
	// elected and not on the voters' roll. Tasks warn of both, and no notice names them as such.
	Organisers []string `json:"organisers,omitempty"`
	Strangers  []string `json:"strangers,omitempty"`
	// Day is the day of the poll. The counts of earlier releases have none.
	Day calendar.Date `json:"day,omitzero"`
	// LaterDay is the last day on which a station has repeated or resumed the poll; zero unless that is after Day.
	LaterDay calendar.Date `json:"later_day,omitzero"`
	// Incidents say in Chinese whether the polls closed too early, which boxes were voided or polled again, and
	// the effect of that.
	Incidents []string `json:"incidents,omitempty"`
	// Voided is what the void and the over-full boxes have done to the result; empty: there are none.
	Voided VoidEffect `json:"voided,omitempty"`
	Signed []string   `json:"signed"` // who entered the sheets
	At     time.Time  `json:"at"`
}

// VotedOn returns the last day on which people voted. A count that does not name it gives the day of its confirmation.
func (c Count) VotedOn() calendar.Date {
	if c.Tally == nil || c.Tally.Day.IsZero() {
		return calendar.DateOf(c.At)
	}
	return calendar.Later(c.Tally.Day, c.Tally.LaterDay)
}

// Announcement is whom a ballot's first announced result has elected, and who could take no seat at that time.
type Announcement struct {
	Elected []rules.Seated `json:"elected"`
	Barred  []string       `json:"barred,omitempty"`
	Retired []string       `json:"retired,omitempty"` // only those who had enough votes
}

// StationRemarks returns the sentences of a notice or report about over-full boxes and implausible sheets.
func (t Tally) StationRemarks() (remarks []string) {
	if len(t.Void) > 0 {
		remarks = append(remarks, strings.Join(t.Void, "、")+"收回的选票多于公布的流动投票人数，未计入。")
	}
	if len(t.Excess) > 0 && t.Result.State != rules.ElectionVoid {
		remarks = append(remarks,
			strings.Join(t.Excess, "、")+"收回的选票多于本站发出的选票；因各站收回总数未超过发出总数，已计入。")
	}
	for _, doubt := range t.Doubts {
		remarks = append(remarks, doubt.String())
	}
	return remarks
}
