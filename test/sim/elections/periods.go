package elections

import (
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// Days that the law leaves people (城市居民委员会组织法 art. 17; 四川 arts. 17, 21, 22, 25, 28).
const (
	rollObjectionDays = 5
	rollValidDays     = 30 // by which the election may be put off without a new roll
)

// noticeLeadDays is how long before the poll a notice must be published.
var noticeLeadDays = []struct {
	what string
	days int
}{{"roll", 20}, {"nominees", 15}, {"final", 5}, {"place", 5}, {"proxies", 1}}

// shortNoticeTitles are the words with which the doubt about a short notice begins. The roll has none, because its
// period is national law.
var shortNoticeTitles = map[string]string{
	"nominees": "公布被提名人名单",
	"final":    "公布正式候选人名单",
	"place":    "公布投票时间、地点和方式",
	"proxies":  "公布委托投票名单",
}

// electionPeriods holds that each period of an election was whole, and that people vote on the day they were told.
type electionPeriods struct {
	c         *sim.Case
	published map[string]calendar.Date // the last notice of each kind
	day       calendar.Date            // the day of the next ballot, as announced
	repeated  bool                     // that ballot follows another one, on the notices of the first
	placeFor  calendar.Date            // the day that the notice of the stations names
	rollFor   calendar.Date            // the election day when the roll was published
	windows   map[string]calendar.Date // the announced last day of a window, by the stage that must wait for it
	vetsLate  bool                     // the street's head has waived the period of the nominees
}

func (p *electionPeriods) read(e procedure.Event) {
	today := calendar.DateOf(e.At)
	switch e.Type {
	case procedure.NoticePosted:
		var notice procedure.Posted
		p.c.Decode(e.Data, &notice)
		p.posted(notice, today)
		if notice.What == "proxies" && strings.HasPrefix(e.Note, "无委托") { // no period protects an empty list
			delete(p.published, notice.What)
		}
	case procedure.TaskAnswered:
		var a procedure.Answered
		p.c.Decode(e.Data, &a)
		p.vetsLate = p.vetsLate || (a.Stage == "late_vetting" && a.Answer == procedure.Submit)
		if last := p.windows[a.Stage]; !today.After(last) {
			p.c.Failf("election.window.cut."+a.Stage, "%s is answered on %s, and people were given until %s",
				a.Title, today, last)
		}
	}
}

func (p *electionPeriods) posted(notice procedure.Posted, today calendar.Date) {
	if p.published == nil {
		p.published, p.windows = map[string]calendar.Date{}, map[string]calendar.Date{}
	}
	p.published[notice.What] = today
	text := notice.Text
	if notice.What == "new_day" { // it names the old day first
		text = text[max(strings.Index(text, "改为"), 0):]
	}
	dates := sim.DatesInNotice(text)
	if len(dates) == 0 {
		return
	}

	switch notice.What {
	case "day", "new_day", "again":
		p.day, p.repeated = dates[0], notice.What == "again"
		if p.day.Before(today) {
			p.c.Failf("election.day.past", "%s announces %s on %s", notice.Title, p.day, today)
		}
	case "place":
		p.placeFor = dates[0]
	case "registration", "nomination":
		p.windows[map[string]string{"registration": "roll", "nomination": "vetting"}[notice.What]] = dates[1]
		if dates[0].Before(today) {
			p.c.Failf("election.window.past."+notice.What, "%s announces on %s a window from %s to %s",
				notice.Title, today, dates[0], dates[1])
		}
	case "roll":
		p.rollFor, p.windows["decision"] = p.day, dates[0]
		if today.DaysUntil(dates[0]) < rollObjectionDays {
			p.c.Failf("election.objections.short", "the roll is published on %s, with objections until %s",
				today, dates[0])
		}
	}
}

// hasRecordedShortNotice reports whether the case lists as irregular that this notice has missed a default period.
func (p *electionPeriods) hasRecordedShortNotice(what string) bool {
	title, hasDefault := shortNoticeTitles[what]
	for _, doubt := range p.c.Warnings {
		isAboutNotice := hasDefault && strings.HasPrefix(doubt.Message, title)
		if doubt.Code == "election.short_notice" && doubt.Irregular && isAboutNotice {
			return true
		}
	}
	return false
}

// ballot is called when a ballot is first counted.
func (p *electionPeriods) ballot(b pollBallot, counted procedure.Event) {
	if b.Day != p.day || calendar.DateOf(counted.At).Before(p.day) {
		p.c.Failf("election.day.unannounced", "ballot %d is held on %s and counted on %s; announced was %s",
			b.N, b.Day, calendar.DateOf(counted.At), p.day)
	}
	if p.repeated {
		return
	}

	if p.placeFor != b.Day {
		p.c.Failf("election.notice.place", "people vote on %s, and the notice of the stations says %s",
			b.Day, p.placeFor)
	}

	for _, lead := range noticeLeadDays {
		if lead.what == "nominees" && p.vetsLate {
			continue
		}
		if p.hasRecordedShortNotice(lead.what) {
			lead.days = 1
		}
		if on, ok := p.published[lead.what]; ok && on.DaysUntil(b.Day) < lead.days {
			p.c.Failf("election.period."+lead.what, "the notice %s of %s is not %d days before the poll of %s",
				lead.what, on, lead.days, b.Day)
		}
	}

	if !p.rollFor.IsZero() && p.rollFor.DaysUntil(b.Day) > rollValidDays {
		p.c.Failf("election.roll.stale", "the roll was published for %s, and people vote on %s", p.rollFor, b.Day)
	}
}
