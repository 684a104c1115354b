package indicators

import (
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Period is a range of whole months. Targets are prorated by month.
type Period struct {
	First  calendar.Date // the first day of the first month
	Months int
}

// MonthLayout is the time layout of a month.
const MonthLayout = "2006-01"

// ReadPeriod parses a period of at most 12 months from its first and last month (2026-01). If both are empty, it
// returns today's year.
func ReadPeriod(from, to string, today calendar.Date) (Period, error) {
	if from == "" && to == "" {
		return Period{First: calendar.Date{Year: today.Year, Month: time.January, Day: 1}, Months: 12}, nil
	}
	first, err := calendar.ParseDate(from + "-01")
	last, other := calendar.ParseDate(to + "-01")
	months := (last.Year-first.Year)*12 + int(last.Month-first.Month) + 1
	if err != nil || other != nil || months < 1 || months > 12 {
		return Period{}, procedure.Errorf(procedure.Invalid, "indicators.period",
			"请填写起止月份，格式如 2026-01，期间最长 12 个月。")
	}
	return Period{First: first, Months: months}, nil
}

// Last returns the last day of the period's last month.
func (p Period) Last() calendar.Date { return p.First.AddMonths(p.Months).AddDays(-1) }

// Question selects the unit and the period for which a source is counted.
type Question struct {
	District string
	Unit     string // includes the units below it
	Period   Period
	Now      time.Time // case time: what is open and was due before is late
}

// Tally is the number of items that a source examined (Whole), and of those that count (Part).
type Tally struct{ Part, Whole int }

// Item is one thing that a source examined: a case, a task or a register row.
type Item struct {
	ID     string `json:"id" doc:"the id of the case, the task or the row"`
	Counts bool   `json:"counts"`
	Case   string `json:"case,omitempty" doc:"the number of the case; empty for a row of a register"`
	Title  string `json:"title"`
	Unit   string `json:"unit" doc:"the unit that filed the case, had the task, or has the row"`
	Day    string `json:"day" doc:"the day on which the item ended, fell due, or was written last"`
	Note   string `json:"note" doc:"the reason why the item counts, or does not"`
}

// Listing selects a page of the items behind a tally.
type Listing struct {
	Counts *bool // only items that count, or only those that do not; nil: all
	After  string
	Limit  int
}

// Score (得分) is the result of an indicator.
type Score struct {
	Part    int  `json:"part"`
	Whole   int  `json:"whole" doc:"the number of things that were looked at"`
	Counted bool `json:"counted" doc:"whether there is data; a share of nothing has none, nor has a source that the district lacks or has not begun to use, nor a target per community in a unit without communities. Any other count of none is 0"`
	Share   bool `json:"share" doc:"whether the target is a share in percent, and not a number"`
	Percent int  `json:"percent" doc:"the part of the whole, rounded down"`
	Target  int  `json:"target" doc:"the target for this unit and period"`
	Tenths  int  `json:"tenths" doc:"the score in tenths of points, rounded down"`
}

// Score awards points in proportion to the target reached, up to the full weight. A yearly target of cases is
// prorated to p. If i.Each is set, the target is multiplied by communities, which is the number of communities in
// the unit. A unit without any is not scored against such a target.
func (i Indicator) Score(t Tally, p Period, communities int) Score {
	s := Score{Part: t.Part, Whole: t.Whole, Share: i.Source.Way.Share(), Target: i.Target}
	isPerCommunity := i.Each && !s.Share
	if isPerCommunity {
		s.Target *= max(communities, 1)
	}
	if i.Source.Way == Cases {
		s.Target = (s.Target*p.Months + 11) / 12 // up: half a meeting cannot be held
	}

	if isPerCommunity && communities == 0 {
		return s
	}

	s.Counted = t.Whole > 0 || !s.Share
	if t.Whole == 0 {
		return s
	}
	s.Percent = t.Part * 100 / t.Whole
	reached, wanted := int64(t.Part), int64(s.Target)
	if s.Share { // from the fraction itself, not from its rounded percentage
		reached, wanted = reached*100, wanted*int64(t.Whole)
	}

	s.Tenths = int(int64(i.Weight) * 10 * min(reached, wanted) / wanted)
	return s
}

// Sum is a total of scores. Indicators without data are left out of both the points and the maximum.
type Sum struct {
	Tenths  int `json:"tenths"`
	Of      int `json:"of" doc:"the points that the indicators with data are worth"`
	Weight  int `json:"weight" doc:"the points that all are worth"`
	Without int `json:"without" doc:"the number of indicators that have no data"`
}

// Add adds an indicator's points and weight to the sum. An indicator without data adds only to s.Weight and s.Without.
func (s *Sum) Add(i Indicator, score Score) {
	s.Weight += i.Weight
	if !score.Counted {
		s.Without++
		return
	}
	s.Tenths += score.Tenths
	s.Of += i.Weight
}
