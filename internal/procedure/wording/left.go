package wording

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// TimeLeft is the remaining time of a deadline as every row, list and tab shows it. It is computed only here, so
// that they all agree.
type TimeLeft struct {
	Text string `json:"text" doc:"the time that is left or overdue, in Chinese, as every page shows it"`
	Tone Tone   `json:"tone" doc:"the colour for the text. yellow: the deadline is near; red: it has passed; paused: its clock stands still"`
	Late bool   `json:"late,omitempty" doc:"the deadline has passed, and the text says so"`
}

// FormatTimeLeft returns the text and colour of the time left or overdue, such as 剩余 3 个工作日 ("3 working days
// left"). card is the task's warning level: CardYellow, CardRed or "".
func FormatTimeLeft(l calendar.Left, card string) TimeLeft {
	said := TimeLeft{Text: "剩余 " + formatPeriod(l.N, l.Unit), Tone: ToneNormal}
	switch {
	case l.Late && l.Overdue == 0:
		said = TimeLeft{Text: "已超期", Tone: ToneRed, Late: true}
	case l.Late:
		said = TimeLeft{Text: "超期 " + formatPeriod(l.Overdue, l.Unit), Tone: ToneRed, Late: true}
	case l.N == 0:
		said = TimeLeft{Text: "今天到期", Tone: ToneYellow}
	case (l.N == 1 && l.Unit != calendar.Hour) || card == procedure.CardYellow:
		said.Tone = ToneYellow
	}

	if card == procedure.CardRed {
		said.Tone = ToneRed
	}
	if l.Provisional {
		said.Text += "（暂定）"
	}

	return said
}

// DaysLeft formats the calendar days from now until end, the midnight that ends the last day. Displays and votes are
// counted that way.
func DaysLeft(end, now time.Time) *TimeLeft {
	d := calendar.Deadline{
		Day:  calendar.DateOf(end.Add(-1)),
		Due:  end,
		Rule: calendar.Rule{Period: calendar.Period{Unit: calendar.Day}},
	}
	return new(FormatTimeLeft(d.Left(nil, now), ""))
}
