package procedure

import (
	"fmt"
	"time"

	"gongzhi/calendar"
)

// A community's refusal of work takes effect when it is filed, and may be wrong. The admission office can then set it
// aside (撤销拒绝): by its ruling on an objection, or with ActSetAside while the case is open or after it has ended.

// AfterSettingAside says what follows when a refusal of work is set aside.
const AfterSettingAside = "布置单位仍布置该项工作的，社区应当办理"

// RefusalWithdrawn says that a community has withdrawn its own refusal of work.
const RefusalWithdrawn = "社区撤回拒绝，回执不再有效"

// Overruled is the payload of ReceiptSetAside.
type Overruled struct {
	Receipt string `json:"receipt"`
	Office  string `json:"office"` // the name of the unit that has set the refusal aside
	// Stage is set if an answer to that stage has decided it. The reason is then the opinion of that answer, and
	// otherwise the note of this event.
	Stage string `json:"stage,omitempty"`
}

// Outcome returns the outcome of a case whose refusal was set aside at a moment.
func (o Overruled) Outcome(at time.Time) Outcome {
	day := WithoutWeekdays(calendar.DateOf(at).Long())
	return Outcome{
		State:  Completed,
		Cause:  SetAside,
		Result: fmt.Sprintf("%s于%s撤销该拒绝，回执不再有效", o.Office, day),
	}
}

// Announcement returns the text of the copies that tell those concerned.
func (o Overruled) Announcement() string {
	return o.Office + "已撤销该拒绝，回执不再有效。" + AfterSettingAside
}

// OverruledBy returns the payload of the event that records a command with ActSetAside.
func OverruledBy(c Command) Overruled { return Overruled{Receipt: c.Case, Office: c.Target.UnitName} }

// checkSetAside refuses to set aside a case that is no refusal in force. The procedure of a case that
// has ended may be unknown here, and is checked by the server.
func (d Snapshot) checkSetAside() *Error {
	switch {
	case d.State.Open() && !d.Procedure.Refuses:
		return errUnknownAction(ActSetAside)
	case d.IsSetAside:
		return Errorf(Conflict, "refusal.set_aside", "该拒绝已被撤销，无需重复撤销。")
	case !d.State.Open() && d.State != Completed:
		return CaseOver()
	}
	return nil
}
