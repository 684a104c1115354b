package election

import (
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election/timetable"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file lets officials move the day of an announced election. Such a step is an amendment: it is optional, and is
// started on demand while the case is in certain stages or waiting periods.

// DeciderFigure is the key of the district's setting that says who may move the election day.
const DeciderFigure = "day_decider"

// The values of DeciderFigure.
const (
	StreetDecides int64 = iota
	OrganisersDecide
)

// The codes of the periods in which an election only waits for a date before the poll (procedure.Waiting.What).
const (
	WaitRegistration = "registration"
	WaitObjections   = "objections"
	WaitNominations  = "nominations"
	WaitPlace        = "place_changes"
	WaitProxies      = "further_proxies"
	WaitPolling      = "polling"
)

// WaitNextBallot is the wait for the day of another ballot.
const WaitNextBallot = "next_ballot"

// MoveDay is the amendment that moves the election day before anybody has voted. After a failed vote, the stage
// NewDay sets the new day instead.
var MoveDay = procedure.Stage{
	Name:    "move_day",
	Title:   "变更选举日",
	Segment: "投票",
	Does:    "写明理由，另定选举日并公布",
	Undated: "需变更时，在投票日前办理",
	Basis: procedure.Basis{
		Text: "系统默认：变更选举日须公告，各项法定期限不得缩短（" + elections.LawCommittee + "第十七条）",
		Tag:  rules.Default,
	},
	Seat:        street,
	Editing:     procedure.Editing{EditsForm: true, Writes: []string{"day"}},
	Optional:    true,
	Binding:     true,
	RecusalRule: candidatesRecuse,
	Options:     procedure.AmendmentOptions("写明理由，公布新的选举日"),
	Amends: &procedure.Amendment{
		During: []string{
			MeetingNotice.Name, Audit.Name, Committee.Name, Method.Name, WaitRegistration, Roll.Name, WaitObjections,
			Objections.Name, WaitRollAnswers, procedure.WaitChild, Nomination.Name, WaitNominations, Vetting.Name,
			Nominees.Name, Preselection.Name, Final.Name, StandDown.Name, Place.Name, WaitPlace, Proxies.Name,
			WaitProxies, Meeting.Name, WaitPolling,
		},
		Unless:   []string{WaitNextBallot},
		Closed:   "当前无法变更选举日。正在补充提名的，请在资格审查后变更；再次投票需改期的，由选举委员会办理「再次投票改期」；已到投票日的，请如实录入计票单，参加人数不足时由街道另定选举日",
		Figure:   DeciderFigure,
		Deciders: map[int64]procedure.Seat{StreetDecides: street, OrganisersDecide: organisers},
	},
}

// MoveNext is the amendment that moves the announced day of another ballot.
var MoveNext = procedure.Stage{
	Name:        "move_next",
	Title:       "再次投票改期",
	Segment:     "投票",
	Does:        "写明理由，另定再次投票的日期并公布",
	Undated:     "需改期时，在投票日前办理",
	Basis:       procedure.DefaultBasis("second_ballot", "再次投票改期须公告，期限不变"),
	Seat:        organisers,
	EscalateTo:  street,
	Editing:     procedure.Editing{EditsForm: true, Writes: []string{"next", "hours"}},
	Optional:    true,
	Binding:     true,
	RecusalRule: candidatesRecuse,
	Options:     procedure.AmendmentOptions("写明理由，公布新的日期"),
	Amends: &procedure.Amendment{
		During: []string{WaitNextBallot},
		Closed: "仅可在再次投票日期公布后、投票日前改期。第一次投票需改期的，请办理「变更选举日」；已到投票日的，请如实录入计票单",
	},
}

// maxSearchDays bounds the search for the first lawful election day. No legal period is as long.
const maxSearchDays = 90

// checkMovedDay blocks a new election day that shortens a legal period, and MoveDay after a count. It warns of notices
// to publish again.
func (ch *checker) checkMovedDay(h *history) error {
	if h.voting && ch.stage == MoveDay.Name {
		ch.Block("election.day", "day", "居民已投票，选举日不得变更：再次投票的日期由选举委员会公布")
		return nil
	}
	if !ch.form.Day.After(ch.today) { // Check has refused it
		return nil
	}

	p, tooSoon, err := ch.listShortenedPeriods(h, ch.form.Day)
	if err != nil {
		return err
	}
	if len(tooSoon) > 0 {
		return ch.refuseDay(h, tooSoon)
	}
	if err := ch.warnOfShortNotices(h, p); err != nil {
		return err
	}

	if _, published := p.draft.Chosen[timetable.RollAgain]; p.draft.Renewed && !published {
		ch.Warn("election.roll_again", "day", "选举日推迟超过 %d 日，选民名单须重新核实并公布（%s）",
			ch.figures["postponement"], ch.sources.Citation("postponement"))
	} else if ch.form.Day.Before(p.draft.RollFor) {
		ch.Warn("election.roll_age", "day", "选民名单按%s计算年龄：请核对名单所列人员至新的选举日是否均年满 18 周岁",
			p.draft.RollFor.Long())
	}

	if _, published := h.progress.draft.Chosen[Place.Name]; published {
		ch.Warn("election.place_again", "day", "投票时间、地点和委托投票名单须按新的选举日重新公布")
	}
	return nil
}

// listShortenedPeriods plans the election for day, and returns the progress and a sentence for each legal period that
// would be too short. The announced nominations must also end before that day.
func (ch *checker) listShortenedPeriods(h *history, day calendar.Date) (p progress, tooSoon []string, err error) {
	if p, err = h.progress.afterStage(reachedMilestone{stage: ch.stage, on: ch.today, electionDay: day}); err != nil {
		return p, nil, err
	}

	if last, announced := p.draft.Chosen[timetable.NominationWindow.To]; announced && !day.After(last) {
		tooSoon = append(tooSoon, "已公布的提名于"+last.Long()+"截止，选举日须在提名截止之后")
	}

	plan, err := p.plan(day, ch.today)
	for _, r := range p.draft.Rules(p.draft.Renewed) {
		s, planned := plan.Step(r.Key)
		isLegalPeriod := r.Limit != "" && !r.Usual && s.Basis.Tag != rules.Default
		if !planned || h.isInherited(r.Key) || !isLegalPeriod || !ch.form.hasMilestone(r.Key, h.figures) {
			continue
		}

		canBeMet := !calendar.Later(s.Day, ch.today).After(s.Latest)
		wasMet := s.Chosen && !s.Day.After(s.Latest)
		if canBeMet || wasMet {
			continue
		}

		when := "最早为" + calendar.Later(s.Day, ch.today).Long()
		if s.Chosen {
			when = "为" + s.Day.Long()
		}
		tooSoon = append(tooSoon,
			r.Title+when+"，距选举日不足 "+formatNumber(int64(s.Latest.DaysUntil(day)))+" 日（"+s.Basis.Text+"）")
	}

	return p, tooSoon, err
}

// refuseDay blocks the form's election day for the reasons in why, and names the next lawful day within maxSearchDays.
func (ch *checker) refuseDay(h *history, why []string) error {
	found := procedure.Finding{
		Level:   procedure.Block,
		Code:    timetable.CodeLate,
		Field:   "day",
		Message: strings.Join(slices.Compact(why), "；"),
	}

	for n := 1; n <= maxSearchDays && found.Earliest == ""; n++ {
		day := calendar.Later(ch.form.Day, ch.today).AddDays(n)
		_, tooSoon, err := ch.listShortenedPeriods(h, day)
		if err != nil {
			return err
		}
		if len(tooSoon) == 0 {
			found.Earliest, found.Message = day.String(), found.Message+"。选举日可定为"+day.Long()
		}
	}

	ch.Findings = append(ch.Findings, found)
	return nil
}

// Due returns the day of the plan on which a stage's task is due, or zero if the plan has none.
func (f Facts) Due(stage string) calendar.Date {
	if again, renewed := f.Days[timetable.RollAgain]; renewed && stage == Roll.Name {
		return again
	}
	if stage == Nomination.Name {
		return f.Days[timetable.NominationWindow.To]
	}
	if place := f.Days[Place.Name]; !f.Has(ArrangementsByTask) && stage == Final.Name && place.Before(f.Days[stage]) {
		return place
	}
	return f.Days[stage]
}

// LastDayOf returns the last lawful day for publishing Place or Proxies, for an election on day.
func LastDayOf(stage procedure.Stage, day calendar.Date, figures map[string]int64) calendar.Date {
	return day.AddDays(-int(figures[stage.Name+"_notice"]))
}

// checkNewElectionLimit blocks a new election day or tie-break day that is more days after the last count than the
// figure "new_election" allows (0: no limit). If no lawful day is left within that limit, it warns instead of blocking.
func (ch *checker) checkNewElectionLimit(h *history) {
	days := ch.figures["new_election"]
	field, day := "day", ch.form.Day
	switch {
	case days == 0 || h.last == nil:
		return
	case ch.stage == Arrange.Name || ch.stage == MoveNext.Name:
		if h.last.Result.Next != rules.NextRevote {
			return
		}
		field, day = "next", ch.form.Next
	}

	counted := h.AnnouncedAt(h.LastCount())
	if ch.form.Has(DatedByEntry) {
		counted = h.LastCount().At
	}
	last := calendar.DateOf(counted).AddDays(int(days))
	if !day.After(last) {
		return
	}
	report := ch.Warn
	_, tooSoon, err := ch.listShortenedPeriods(h, last)
	if last.After(ch.today) && (field == "next" || (err == nil && len(tooSoon) == 0)) {
		report = ch.Block
	}

	report("election.new_election", field, "选举无效的，须在 %d 日内重新选举，不得晚于%s（%s）",
		days, last.Long(), ch.sources.Citation("new_election"))
}
