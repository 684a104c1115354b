package polls

import (
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/test/sim"
)

// The periods of a vote, in days. The day of the notice is not counted (民法典 art. 201).
const (
	rollDisplayDays     = 15 // 业主大会和业主委员会指导规则
	ownersNoticeDays    = 15 // 物业管理条例 art. 14; the scheme of a lift is shown as long
	residentsNoticeDays = 7
	residentsRollDays   = 7 // where the roll is displayed beside the notice
	votingDays          = 30
	entryDays           = 3 // after the close
	resultOpinionDays   = 7
	ownersResultDays    = 30
	disclosureDays      = 15 // 居务公开: 城市居民委员会组织法 art. 34
	coolOffDays         = 90
)

// stageEntered is the stage that an event enters; empty: it enters none.
func stageEntered(c *sim.Case, e cases.EventView) string {
	var entered struct{ Stage string }
	if e.Type == procedure.StageEntered {
		c.Decode(e.Data, &entered)
	}
	return entered.Stage
}

// voteWindow is when the voters were told to vote. It is zero before the notice, and for a vote on an
// official platform.
type voteWindow struct {
	opens, closes time.Time
	firstCloses   time.Time // before an extension
	extended      bool
	corrected     bool // the announced days were replaced
}

// window reads the voting window from the texts of the notices.
func (p *consentPoll) window() (window voteWindow) {
	for _, n := range sim.EventsOf[procedure.Posted](p.Case, procedure.NoticePosted) {
		switch {
		case !n.Actor.IsSystem():
		case n.Value.What == "vote" && p.form.Platform == "":
			_, when, _ := strings.Cut(n.Value.Text, "表决时间")
			days := sim.DatesInNotice(when)
			window = voteWindow{opens: days[0].Start(), closes: days[1].End(), firstCloses: days[1].End()}
		case n.Value.What == "postponed":
			window = voteWindow{}
		case n.Value.What == "new-days":
			days := sim.DatesInNotice(n.Value.Text)
			window = voteWindow{opens: days[0].Start(), closes: days[1].End(), firstCloses: days[1].End()}
		case n.Value.What == "corrected": // the announced days had passed before the vote could be opened
			closes := sim.DatesInNotice(n.Value.Text)[0].End()
			window = voteWindow{opens: n.At, closes: closes, firstCloses: closes, corrected: true}
		case n.Value.What == "extended":
			window.closes, window.extended = sim.DatesInNotice(n.Value.Text)[0].End(), true
		}
	}
	return window
}

// chooseDays has the organiser choose the voting days. A first day within the notice's period must be refused.
func (p *consentPoll) chooseDays() {
	w := p.W
	noticeEnds := w.Today().AddDays(p.noticeDays())
	if p.post("/days", sim.Object{"first": noticeEnds, "last": noticeEnds.AddDays(10)}).OK() {
		p.Failf("consent.days.early", "the vote may begin on %s, the last day of its notice", noticeEnds)
	}
	var board struct {
		Days struct{ Earliest calendar.Date }
	}
	p.organiser().Get("/polls/" + p.Number).Into(&board)
	first := board.Days.Earliest.AddDays(w.Between(0, 5))
	p.days = voting.VotingDays{First: first, Last: first.AddDays(w.Between(4, 40))}
	p.post("/days", sim.Object{"first": p.days.First, "last": p.days.Last}).Must()
	w.Coverage.Reach(daysChosen)
}

// checkPeriods holds that no display of a vote is cut short.
func (p *consentPoll) checkPeriods() {
	least := map[string]int{
		"roll":        rollDisplayDays,
		"vote":        ownersNoticeDays,
		"provisional": resultOpinionDays,
		"result":      ownersResultDays,
	}

	residents := p.rule().kind == residentsVote
	if residents {
		if !p.has(polls.NoticeFollowsRoll) {
			least["roll"] = residentsRollDays
		}
		least["vote"] = residentsNoticeDays
		least["result"] = disclosureDays
		least["meeting"] = disclosureDays
		least["accounts"] = disclosureDays
	}

	displays := sim.NewNoticeDisplays(p.Case, least)
	for _, e := range p.Events {
		what, stage := displays.Read(e), stageEntered(p.Case, e)
		switch {
		case stage == "roll-objections":
			displays.RequireOver("roll", e)
		case what == "frozen" && !calendar.DateOf(e.At).After(calendar.DateOf(p.imported).AddDays(least["roll"])):
			p.Failf("consent.cut.correction", "the roll of %s is frozen on %s",
				calendar.DateOf(p.imported), calendar.DateOf(e.At))
		case stage == "certify":
			displays.RequireOver("vote", e)
			p.requireFrozenBefore(e.At)
		case stage == "count" && p.form.Platform == "":
			p.checkWindow(displays.Until["vote"], e.At)
			p.checkDayBetween(displays.Until["roll"])
		case stage == "settle", what == "result":
			displays.RequireOver("provisional", e)
		case residents && p.has(polls.PermitAwaitsDisplay) &&
			(stage == "permit" || (e.Type == procedure.CaseClosed && p.Case.Case.State == procedure.Completed)):
			displays.RequireOver("result", e)
		}
	}
}

// requireFrozenBefore holds that nobody votes on a roll that is not frozen.
func (p *consentPoll) requireFrozenBefore(opens time.Time) {
	if frozen := p.lastNotice("frozen"); frozen.IsZero() || frozen.After(opens) {
		p.Failf("consent.unfrozen", "the roll is frozen at %s, and is needed at %s", frozen, opens)
	}
}

// checkDayBetween holds that the roll was frozen before the vote opened, and that a whole day lay between the vote and
// both displays, where these ran side by side.
func (p *consentPoll) checkDayBetween(rollUntil calendar.Date) {
	if p.has(polls.NoticeFollowsRoll) {
		return
	}

	opens := p.window().opens
	p.requireFrozenBefore(opens)
	noticeUntil := calendar.DateOf(p.lastNotice("vote")).AddDays(p.noticeDays())
	if earliest := calendar.Later(rollUntil, noticeUntil).AddDays(2); opens.Before(earliest.Start()) {
		p.Failf("consent.cut.between", "the vote opens at %s, before %s", opens, earliest)
	}
}

func (p *consentPoll) noticeDays() int {
	if p.rule().kind == residentsVote {
		return residentsNoticeDays
	}
	return ownersNoticeDays
}

// checkWindow holds that the vote was open for its whole period after the notice, and was extended exactly if
// too few took part.
func (p *consentPoll) checkWindow(noticeUntil calendar.Date, counted time.Time) {
	window := p.window()
	if window.opens.Before(noticeUntil.End()) {
		p.Failf("consent.cut.vote", "the vote opens at %s, and its notice runs until %s", window.opens, noticeUntil)
	}

	length := votingDays
	if p.days != (voting.VotingDays{}) && !window.corrected {
		length = p.days.First.DaysUntil(p.days.Last) + 1
		if window.opens.Before(p.days.First.Start()) || !window.firstCloses.Equal(window.opens.AddDate(0, 0, length)) {
			p.Failf("consent.days", "the days %v were chosen, and the window is %+v", p.days, window)
		}
	}

	if window.firstCloses.Before(window.opens.AddDate(0, 0, length)) || counted.Before(window.closes) {
		p.Failf("consent.cut.window", "the window %+v is counted at %s", window, counted)
	}
	due := p.heldBack || p.extensionDue()
	if window.extended != due || (due && window.closes.Before(window.firstCloses.AddDate(0, 0, p.form.Extension))) {
		p.Failf("consent.extension", "the window is %+v; an extension of %d days is due: %t",
			window, p.form.Extension, due)
	}
}

// extensionDue tells whether the notice promises an extension, and so few have taken part that the vote
// would fail even if they all agreed.
func (p *consentPoll) extensionDue() bool {
	totals := p.totals()
	participants, _ := totals.groups(p.form.Silent)
	allAgree := voteTotals{Counting: totals.Counting, All: totals.All, Yes: participants}
	return p.form.Extension > 0 && p.rule().apply(allAgree, silentAbsent).outcome() != votePassed
}
