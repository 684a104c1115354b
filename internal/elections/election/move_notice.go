package election

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/elections/election/timetable"
	"gongzhi/internal/procedure/blocks"
)

// This file finds what the notice of a new election day must say about the dates that earlier notices gave, so that a
// resident needs no other notice to know them.

// Move is what a new election day changes of the things that residents were told.
type Move struct {
	From  calendar.Date `json:"from"`
	Dates []MovedDate   `json:"dates,omitempty"`
	// Again has the codes of the notices that must be published anew.
	Again []string `json:"again,omitempty"`
	// Admits is true if the day is put off after the registration was announced, so that more people may vote.
	Admits bool `json:"admits,omitempty"`
}

// MovedDate is an announced date that is still to come. From and To are equal if it stays.
type MovedDate struct {
	Title string        `json:"title"`
	From  calendar.Date `json:"from"`
	To    calendar.Date `json:"to"`
}

// forecastDates are the milestones whose planned day a notice names. They move with the election day.
var forecastDates = map[string]struct{ notice, title string }{
	Preselection.Name: {notice: noticePreselection, title: "预选的最后一天"},
	Final.Name:        {notice: NoticeNominees, title: "公布正式候选人、对被提名人提出异议的截止"},
}

// repeatedNotices are the notices that a new election day may outdate, with what residents are told instead.
var repeatedNotices = map[string]blocks.Row{
	NoticeRoll:    {Head: "选民名单", Text: "重新核实后另行公布，申诉期限以届时的公告为准"},
	NoticePlace:   {Head: "投票时间和地点", Text: "按新的日期另行公告，原公告不再适用"},
	NoticeProxies: {Head: "委托投票名单", Text: "按新的日期另行公告，未重新公布的委托无效"},
}

// describeMove returns what changes if the election day moves to day. moved is the progress after that decision.
func (h *history) describeMove(moved progress, day, today calendar.Date) (*Move, error) {
	move := &Move{From: h.DaysIn(h.Last.Form).Day}
	if move.From.IsZero() {
		return nil, nil
	}
	was, err := h.progress.plan(move.From, today)
	if err != nil {
		return nil, err
	}
	plan, err := moved.plan(day, today)
	if err != nil {
		return nil, err
	}

	_, isRepublished := moved.draft.Chosen[timetable.RollAgain]
	renewsRoll := moved.draft.Renewed && !isRepublished
	hasRoll := slices.Contains(h.published, NoticeRoll)
	for _, step := range plan.Steps {
		former, _ := was.Step(step.Key)
		forecast, isForecast := forecastDates[step.Key]
		isAnnouncedPeriod := (timetable.IsWindowBound(step.Key) && step.Chosen) ||
			(step.Key == "objection" && hasRoll && !renewsRoll)
		switch {
		case isForecast && !step.Chosen && slices.Contains(h.published, forecast.notice):
			to := calendar.Later(step.Day, today)
			move.Dates = append(move.Dates, MovedDate{Title: forecast.title, From: former.Day, To: to})
		case isAnnouncedPeriod && !step.Day.Before(today):
			move.Dates = append(move.Dates, MovedDate{Title: step.Title, From: step.Day, To: step.Day})
		}
	}

	if renewsRoll {
		move.Again = []string{NoticeRoll}
	}
	for _, what := range []string{NoticePlace, NoticeProxies} {
		if slices.Contains(h.published, what) {
			move.Again = append(move.Again, what)
		}
	}

	hasRegistration := hasRoll || slices.Contains(h.published, noticeRegistration)
	move.Admits = hasRegistration && day.After(move.From) && !h.decided
	return move, nil
}

// body returns the part of the notice that follows the sentence with the two election days.
func (m Move) body() (body blocks.Body) {
	for _, date := range m.Dates {
		text := date.To.Long() + "，不变"
		if date.From != date.To {
			text = "由" + date.From.Long() + "改为" + date.To.Long()
		}
		body = blocks.Join(body, blocks.Pair(date.Title, text))
	}
	for _, what := range m.Again {
		body = blocks.Join(body, blocks.Table("", repeatedNotices[what]))
	}

	if m.Admits {
		body = blocks.Join(body, blocks.Text("至新的日期年满 18 周岁或符合其他登记条件、尚未登记的居民，请在投票日前向选举委员会申请补登。"))
	}
	return body
}
