package caseforms

import (
	"encoding/json"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Standing says whether the receipt of a refusal is still valid. The zero value means that it is.
type Standing struct {
	// Ending says who has ended its validity, and when, in a sentence that may be shown to anybody.
	Ending string
	// Reason is why it was set aside. It is for those who see the case.
	Reason string
}

// ReadStanding reads from the events of a refusal whether its receipt is still valid.
func ReadStanding(events []procedure.Event) (s Standing, _ error) {
	opinions := map[string]string{} // by stage
	for _, e := range events {
		var payload struct {
			Office, Stage string
			Outcome       procedure.Outcome
		}
		switch e.Type {
		case procedure.TaskAnswered, procedure.ReceiptSetAside, procedure.CaseClosed:
			if err := json.Unmarshal(e.Data, &payload); err != nil {
				return s, err
			}
		}

		switch {
		case e.Type == procedure.TaskAnswered:
			opinions[payload.Stage] = e.Note
		case e.Type == procedure.ReceiptSetAside:
			s.Ending = "本回执已于" + formatDayOf(e.At) + "被" + payload.Office + "撤销，不再有效。"
			s.Reason = e.Note
			if payload.Stage != "" {
				s.Reason = opinions[payload.Stage]
			}
		case payload.Outcome.State == procedure.Withdrawn:
			s.Ending = "社区已于" + formatDayOf(e.At) + "撤回拒绝，本回执不再有效。"
		case payload.Outcome.State == procedure.Terminated:
			s.Ending = "本办件已于" + formatDayOf(e.At) + "终止，本回执不再有效。"
		}
	}
	return s, nil
}

// Notice returns what a printed receipt says before its text, or "" while it is valid.
func (s Standing) Notice() string {
	switch {
	case s.Ending == "":
		return ""
	case s.Reason == "":
		return "【" + s.Ending + "】"
	}
	return "【" + s.Ending + "撤销理由：" + procedure.FullStop(s.Reason) + "】"
}

func formatDayOf(t time.Time) string { return procedure.WithoutWeekdays(calendar.DateOf(t).Long()) }
