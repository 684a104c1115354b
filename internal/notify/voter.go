package notify

import (
	"cmp"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/plaintext"
)

// VoterReminder is what a message of the kind RemindVoter holds. It has no voting code, link or phone number of a
// voter, because a number on a roll may be wrong.
type VoterReminder struct {
	// Voters are the ballot numbers of those who share one mobile number, which is read from the roll at sending.
	Voters    []string      `json:"voters"`
	Organiser string        `json:"organiser"`
	Title     string        `json:"title"`
	LastDay   calendar.Date `json:"last_day"`
	Phone     string        `json:"phone,omitempty"` // that of the organiser's office
}

// Brief returns the reminder's fixed text with its variables.
func (r VoterReminder) Brief() Brief {
	fit := func(text string) string { return plaintext.Truncate(cleanForSMS(oneLine(text)), maxVariable) }
	return Brief{VoteBrief, map[string]string{
		"organiser": fit(r.Organiser),
		"title":     fit(r.Title),
		"day":       r.LastDay.Long(),
		"contact":   fit(cmp.Or(r.Phone, "组织单位")),
	}}
}

// Reach says where an SMS to a resident goes now.
type Reach struct {
	Mobile string // empty: there is none
	// Obsolete is the reason why the message is no longer to be sent, or "".
	Obsolete string
}

// ResidentSendTime returns the earliest case time at which an SMS that is queued now goes to a resident.
func ResidentSendTime(now time.Time) time.Time {
	return DefaultQuietHours().EarliestSendTime(Message{}, SMS, now)
}
