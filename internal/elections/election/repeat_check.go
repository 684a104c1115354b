package election

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election/timetable"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/rules"
)

// This file validates the request to hold an election again after an authority has declared it void.

// newRepeatHistory returns the history of a repeated election that is filed today.
func (f Form) newRepeatHistory(
	g Repeating, cal *calendar.Calendar, pack rules.Pack, today calendar.Date,
) (*history, error) {
	h := &history{
		State:    State{repeat: new(g.newRepeat(f))},
		figures:  pack.Values(),
		progress: newProgress(cal, pack, f.Partial, f.Enrolled),
	}
	err := h.progress.initFromVoidElection(*h.repeat, today)
	return h, err
}

// CheckRepeatFiling checks that the filer is the community's street, and then validates a repeated election
// with CheckRepeat.
func (f Form) CheckRepeatFiling(ctx context.Context, r interface {
	Records
	procedure.Units
}, who procedure.Filer, now time.Time) (check hook.Check, err error) {
	own, err := r.CommunitiesOf(ctx, who.Actor.Unit)
	if err != nil || !slices.Contains(own, f.Community) {
		check.Findings = []procedure.Finding{{
			Level:   procedure.Block,
			Code:    "election.community",
			Field:   "community",
			Message: "重新选举由社区所在的街道发起",
		}}
		return check, err
	}
	check.Findings, err = f.CheckRepeat(ctx, r, who, now)
	return check, err
}

// CheckRepeat validates the filing of a repeated election: its ruling, that no other election is open, and that its day
// is neither too soon for a legal period nor too late. It calls ClaimCommittee.
func (f Form) CheckRepeat(
	ctx context.Context, r Records, who procedure.Filer, now time.Time,
) ([]procedure.Finding, error) {
	pack, cal, err := procedure.LoadLaw(ctx, r, who, PackID)
	if err != nil {
		return nil, err
	}

	ch := checker{form: f, figures: pack.Values(), sources: pack.Local, today: calendar.DateOf(now)}
	g, err := f.FindRepeatedRuling(ctx, r)
	switch {
	case err != nil:
		return nil, err
	case g == nil || g.Partial() != f.Partial:
		ch.Block("election.repeats", "repeats",
			"所填办件未作出与本次重新选举对应的无效认定。换届选举全部无效的应重新换届，部分无效的应补选")
		return ch.Findings, nil
	case !f.Day.After(ch.today):
		ch.Block("election.day", "day", "请选择重新选举的日期，须晚于今天")
		return ch.Findings, nil
	}

	if err := ch.checkRepeatedOnce(ctx, r, *g); err != nil {
		return nil, err
	}
	ch.form.Chooser, ch.form.Mode = g.Void.Asked.Chooser, g.Void.Asked.Mode
	ch.form.Enrolled = f.Partial && ch.form.HasOwnRoll(ch.figures)
	if base := g.Void.Asked.base(); g.From != elections.FromCommittee && base.Listed() > 0 && !base.IsList() {
		ch.Warn(codeBase, "day", "原选举按 %d 人计算，重新选举按列出的 %d 位居民代表计算。代表名单不全的，发起后请办理「%s」",
			base.Voters, base.Listed(), CorrectRoll.Title)
	}

	try := func(day calendar.Date) (progress, []string, error) {
		other := ch.form
		other.Day = day
		h, err := other.newRepeatHistory(*g, cal, pack, ch.today)
		if err != nil {
			return progress{}, nil, err
		}
		return ch.listShortenedPeriods(h, day)
	}

	if err := ch.checkRepeatDay(*g, try); err != nil {
		return nil, err
	}

	h, err := ch.form.newRepeatHistory(*g, cal, pack, ch.today)
	if err != nil {
		return nil, err
	}
	err = ch.warnOfShortNotices(h, h.progress)
	return ch.Findings, err
}

// checkRepeatedOnce calls ClaimCommittee, and blocks the filing if the ruling has a repeat already or an election of
// its kind is open.
func (ch *checker) checkRepeatedOnce(ctx context.Context, r Records, g Repeating) error {
	kind := Kind
	if g.Partial() {
		kind = "by-election"
	}
	if err := ClaimCommittee(ctx, ch.form.Community); err != nil {
		return err
	}

	others, err := r.Mentioning(ctx, ch.form.Community, kind)
	for _, o := range others {
		var other Form
		switch {
		case json.Unmarshal(o.Form, &other) != nil || other.Community != ch.form.Community || o.Number == g.Void.Number:
		case other.Repeats == g.Case && (o.State.Open() || o.State == procedure.Completed):
			ch.Block("election.repeated", "day", "重新选举已发起：%s", o.Number)
		case o.State.Open():
			ch.Block("election.running", "day", "该社区的选举 %s 尚未办结，请待其办结或先行撤销", o.Number)
		}
	}

	return err
}

// checkRepeatDay blocks a day that is too soon for the legal periods, or after the limit for repeating the
// election. It only warns of a late day when the limit is a default, or no lawful day is left within it. try
// returns the periods that a day would cut short.
func (ch *checker) checkRepeatDay(g Repeating, try func(calendar.Date) (progress, []string, error)) error {
	p, tooSoon, err := try(ch.form.Day)
	if err != nil {
		return err
	}

	figure := RepeatFigure
	if local := ch.figures["new_election"]; local > 0 && local <= ch.figures[figure] {
		figure = "new_election"
	}
	last, from := calendar.DateOf(g.At).AddDays(int(ch.figures[figure])), ch.today
	if len(tooSoon) > 0 && !ch.form.Day.After(last) {
		from = ch.form.Day
	}

	var first calendar.Date // the next lawful day
	for n := 1; n <= maxSearchDays && first.IsZero() && (len(tooSoon) > 0 || ch.form.Day.After(last)); n++ {
		if _, why, err := try(from.AddDays(n)); err != nil {
			return err
		} else if len(why) == 0 {
			first = from.AddDays(n)
		}
	}

	switch {
	case len(tooSoon) > 0:
		ch.Block(timetable.CodeLate, "day", "%s。选举日可定为%s", strings.Join(slices.Compact(tooSoon), "；"), first.Long())
	case ch.form.Day.After(last):
		report := ch.Block
		isDefault := figure == RepeatFigure && ch.sources.Cite(figure) == rules.PlatformDefault
		if isDefault || first.After(last) {
			report = ch.Warn
		}
		report("election.new_election", "day", "选举无效的，须在认定后 %d 日内重新选举，不得晚于%s（%s）",
			ch.figures[figure], last.Long(), ch.sources.Citation(figure))
	}

	if p.draft.Renewed {
		ch.Warn("election.roll_again", "day", "所选日期比原选举日推迟超过 %d 日，选民名单须重新核实并公布（%s）",
			ch.figures["postponement"], ch.sources.Citation("postponement"))
	}
	return nil
}

// planRepeat adds to the facts of a filing what the repeated election takes over, and the days that follow from it.
func (f Form) planRepeat(
	ctx context.Context, r Records, who procedure.Filer, today calendar.Date, facts Facts,
) (Facts, error) {
	g, err := f.FindRepeatedRuling(ctx, r)
	if err != nil || g == nil {
		return facts, err
	}

	pack, cal, err := procedure.LoadLaw(ctx, r, who, PackID)
	if err != nil {
		return facts, err
	}
	h, err := f.newRepeatHistory(*g, cal, pack, today)
	if err != nil {
		return facts, err
	}

	plan, err := h.progress.plan(f.Day, today)
	facts.Days, facts.Repeat = daysByMilestone(plan), h.repeat
	return facts, err
}
