package ballot

import (
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// CodeReminder refuses a reminder by text message.
const CodeReminder = "poll.reminder"

// SentReminder records the one reminder by text message of a vote.
type SentReminder struct {
	By    string    `json:"by" doc:"the person who sent the reminder, as text for display"`
	At    time.Time `json:"at" doc:"the time at which the reminder was ordered, on the case's clock"`
	Texts int64     `json:"texts" doc:"the number of mobile numbers for which a text message was queued"`
}

// NeedsReminder reports whether the voter has neither voted nor handed in a ballot.
func (v Voter) NeedsReminder() bool { return v.Choice == "" && v.Uncounted == "" }

// Mobile returns the voter's first mobile number on the roll, or "" if there is none.
func (v Voter) Mobile() string {
	if mobiles := record.Mobiles(v.Contact); len(mobiles) > 0 {
		return mobiles[0]
	}
	return ""
}

// IsOpenAt reports whether web ballots are received at a moment.
func (p Poll) IsOpenAt(at time.Time) bool {
	return p.State == Open && p.Closes != nil && at.Before(*p.Closes)
}

// CheckReminder refuses a reminder by text message that is ordered now, and would leave at sendsAt.
func (p Poll) CheckReminder(now, sendsAt time.Time) error {
	switch {
	case !p.IsOpenAt(now):
		return refuse(procedure.Conflict, CodeNotOpen, "仅可在表决期内发送提醒。")
	case p.HasFormerNotice():
		return refuse(procedure.Conflict, CodeReminder,
			"本次表决的个人信息告知未包含短信提醒，不得将住户电话用于发送短信（《个人信息保护法》第十七条）。")
	case !p.IsOpenAt(sendsAt):
		return refuse(procedure.Conflict, CodeReminder, "夜间不发送短信，次日可发送时表决已截止。")
	}
	return nil
}
