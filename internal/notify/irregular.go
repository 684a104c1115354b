package notify

import (
	"fmt"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// ReportIrregular returns the message that tells a head of the irregular findings that came with the event e. Messages
// leave the platform, so it does not quote them.
func ReportIrregular(c record.Case, e procedure.Event, to procedure.Holder) Message {
	return Message{
		Source:    fmt.Sprintf("%s.%d.irregular", e.Case, e.Seq),
		Kind:      Irregular,
		At:        e.At,
		Case:      e.Case,
		Title:     TitleOf(c),
		Procedure: c.Kind,
		From:      e.Actor.Name,
		To:        to,
	}
}
