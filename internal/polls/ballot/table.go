package ballot

import (
	"time"

	"gongzhi/internal/polls"
)

// This file is about the table of households and their choices, which an organiser hands to the housing authority.

// Arrival says how the ballot that counts for a voter came in.
type Arrival struct {
	Voter     string
	At        time.Time // for a paper or door ballot, the time of its second entry
	IsByProxy bool
}

// AnnouncesTable reports whether the voters are told that the table of their choices may go to the housing authority.
func (t Terms) AnnouncesTable() bool { return t.Platform == "" && !t.Has(polls.TableIsNotAnnounced) }

// describeTable tells voters where the table of their choices may go. It is empty unless AnnouncesTable.
func (t Terms) describeTable() string {
	if !t.AnnouncesTable() {
		return ""
	}
	return "载有姓名、房号和表决意见的明细表可能报送住房城乡建设主管部门。"
}
