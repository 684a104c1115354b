package wording

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// This file composes the one-sentence status that users see for a case, such as whom it waits for and until when.

// Sentence is a status described in plain Chinese, in phrases of which some are emphasised.
type Sentence struct {
	Text  string   `json:"text" doc:"the whole sentence as plain Chinese text"`
	Parts []Phrase `json:"parts" doc:"the same sentence in phrases, of which some are emphasised"`
	Tone  Tone     `json:"tone" doc:"the colour for the sentence. yellow: a deadline is near; red: it has passed; paused: its clock stands still. The text conveys the same without it"`
}

// Phrase is a part of a sentence.
type Phrase struct {
	Text   string `json:"text" doc:"the words of this part of the sentence"`
	Strong bool   `json:"strong,omitempty" doc:"whether the words are emphasised"`
}

// Tone is a sentence's colour. The text conveys the same without it.
type Tone string

// The tones.
const (
	ToneNormal Tone = "normal"
	ToneYellow Tone = "yellow" // a deadline is near (黄牌)
	ToneRed    Tone = "red"    // a deadline has passed (红牌)
	TonePaused Tone = "paused" // the deadline is paused (已暂停计时)
	ToneDone   Tone = "done"
)

// Situation is the current status of a case, as input to Say.
type Situation struct {
	Now       time.Time
	State     procedure.CaseState
	Ending    string                // the procedure's own label of the final state; empty: the default label
	Result    string                // the outcome's sentence, if the case has ended
	Reason    string                // the opinion of the answer that refused the case
	Closed    *time.Time            // when the case ended; nil while it is open
	Open      []Pending             // open tasks that the case waits for, the nearest deadline first
	Waits     []procedure.Waiting   // waits that have no task
	Pause     *Standing             // a paused clock of the case
	Suspended *procedure.Suspension // set if the whole case is suspended
	AtOnce    bool                  // the case took effect when it was filed
	// Stopped is the label of a case whose work has ended, and which stays open only for its payment.
	Stopped string
}

func describeSuspension(s *procedure.Suspension, now time.Time) Sentence {
	w := sentenceBuilder{}.addPlain("已挂起：").addStrong(s.By).
		addPlain(" 自" + formatDay(s.Since, now) + "起暂停办理，解除后方可办理")
	if s.Why != "" {
		w = w.addPlain("。理由：" + strings.TrimSuffix(s.Why, "。"))
	}
	return w.addPlain("。").build(TonePaused)
}

// Pending is one open task.
type Pending struct {
	Holder      procedure.Holder
	Post        string // the holder's post, if the name of its unit does not say who is meant
	Stage       string
	Title       string // 会审
	Does        string // 填报意见
	Due         *time.Time
	Left        *calendar.Left // nil: no period
	Expected    calendar.Date  // the day by which a task without a period is expected
	Optional    bool           // its holder may act, and nobody waits for it
	Card        string
	Escalated   string     // the superior who was notified
	EscalatedAt *time.Time // nil: not known
	Unmanned    bool
	Recused     bool   // it is unmanned because all holders of its post are recused
	Disabled    bool   // it is unmanned because the accounts of its holders are disabled
	Delay       *Delay // set if its stage was overdue before the task reached the holder
	Blocked     bool   // the task waits for a signer added before it, or for a helper
	Pause       *Standing
	Suspended   *procedure.Suspension // set if the whole case is suspended
}

// Standing is a paused clock.
type Standing struct {
	Who   string // whom the case waits for
	For   string // 补正材料
	Since time.Time
	Basis string
	Left  calendar.Left
	// IsDeferral is set if a meeting has put the case off.
	IsDeferral bool
}

// Say describes a case's status in one sentence, shared by screens, mail and print.
func (s Situation) Say() Sentence {
	switch {
	case !s.State.Open():
		return s.describeEnded()
	case s.Stopped != "":
		return s.describeStopped()
	case s.Suspended != nil:
		return describeSuspension(s.Suspended, s.Now)
	case s.AtOnce:
		return s.describeInForce()
	case s.Pause != nil:
		return s.describePause()
	case len(s.Open) > 0:
		return s.describeOpenTasks()
	case len(s.Waits) > 0:
		return sentenceBuilder{}.addPlain("当前等待 ").addWait(s.Waits[0], s.Now).addPlain("。").build(ToneNormal)
	}
	return sentenceBuilder{}.addPlain("正在流转，暂无待办。").build(ToneNormal)
}

// Say describes who must act on one task, and by when.
func (p Pending) Say(now time.Time) Sentence {
	if p.Optional && p.Suspended == nil {
		return sentenceBuilder{}.addStrong(p.Holder.Title()).
			addPlain(" 可以办理「" + p.Title + "」，该项为可选，未办理不影响办件流转。").build(ToneNormal)
	}
	said := Situation{
		Now:       now,
		State:     procedure.Running,
		Open:      []Pending{p},
		Pause:     p.Pause,
		Suspended: p.Suspended,
	}.Say()
	if said.Tone == ToneRed && !p.Unmanned && !p.isLate() { // the stage is late, but not this holder
		said.Tone = ToneYellow
	}
	return said
}

// isLate reports whether the holder is late. A blocked task is late only if it already has a red card.
func (p Pending) isLate() bool {
	return p.Card == procedure.CardRed || (p.Left != nil && p.Left.Late && !p.Blocked)
}

// describeEnded returns the status of an ended case: the label of its final state, the day on which it ended, its
// result and the reason.
func (s Situation) describeEnded() Sentence {
	w := sentenceBuilder{}.addStrong(cmp.Or(s.Ending, s.State.Ending()))
	if s.Closed != nil {
		w = w.addPlain("，" + formatDay(*s.Closed, s.Now))
	}
	if result := strings.TrimSuffix(s.Result, "。"); result != "" && result != w[0].Text {
		w = w.addPlain("：" + result)
	}
	if reason := strings.TrimSuffix(s.Reason, "。"); !strings.Contains(s.Result, reason) {
		return w.addPlain("。理由：" + procedure.FullStop(reason)).build(ToneDone)
	}
	return w.addPlain("。").build(ToneDone)
}

// describeStopped says how the work has ended, and then what the case still waits for.
func (s Situation) describeStopped() Sentence {
	w := sentenceBuilder{}.addStrong(s.Stopped).addPlain("。")
	s.Stopped = ""
	awaited := s.Say()
	return append(w, awaited.Parts...).build(awaited.Tone)
}

// describePause returns the status of a paused clock: whom or what the case waits for, until and since when, and the
// time left afterwards. A case that was paused after its deadline stays late.
func (s Situation) describePause() Sentence {
	p, now := s.Pause, s.Now
	isLate := slices.ContainsFunc(s.Open, func(o Pending) bool { return o.Pause != nil && o.Card == procedure.CardRed })

	w := sentenceBuilder{}
	if isLate {
		w = w.addStrong("已超期").addPlain("，")
	}

	w = w.addPlain("已暂停计时：")
	switch {
	case p.IsDeferral:
		w = w.addStrong(p.For).addPlain("，等待下次会议审定")
	case p.Who != "" && isChosenGround(p.For):
		// Here p.Who is the person who paused the clock, not the awaited party.
		w = w.addPlain("等待" + p.For + "的结果，由 ").addStrong(p.Who).addPlain(" 登记")
	case p.Who != "" && p.For != "":
		w = w.addPlain("等待 ").addStrong(p.Who).addPlain(" " + p.For)
		i := slices.IndexFunc(s.Open, func(o Pending) bool { return o.Holder.Title() == p.Who && !o.Expected.IsZero() })
		if i >= 0 {
			w = w.addExpectedDay(s.Open[i].Expected, now)
		}
	case p.Who != "":
		w = w.addPlain("等待 ").addStrong(p.Who)
	default:
		w = w.addPlain(p.For)
	}

	if isLate {
		w = w.addPlain("。" + formatDay(p.Since, now) + "暂停时已过期限，超期天数继续计算")
		return w.addPlain("。" + citeBasis(procedure.Basis{Text: p.Basis})).build(ToneRed)
	}

	w = w.addPlain("，自" + formatDay(p.Since, now) + "起不计入期限")
	if p.Left.N > 0 {
		w = w.addPlain("，恢复后剩余 " + formatPeriod(p.Left.N, p.Left.Unit))
	}
	return w.addPlain("。" + citeBasis(procedure.Basis{Text: p.Basis})).build(TonePaused)
}

// isChosenGround reports whether a title is that of a ground for a pause that a person may give.
func isChosenGround(title string) bool {
	return slices.ContainsFunc(
		procedure.PauseGrounds(),
		func(g string) bool { return procedure.GroundTitle(g) == title },
	)
}

// describeInForce returns the status of a case that took effect when it was filed. It goes on with the period or the
// dated task for which the case waits, or else names who has not yet acknowledged it.
func (s Situation) describeInForce() Sentence {
	w := sentenceBuilder{}.addStrong("已生效")
	isDated := func(p Pending) bool { return p.Due != nil }
	if len(s.Waits) > 0 || s.Pause != nil || slices.ContainsFunc(s.Open, isDated) {
		s.AtOnce = false
		awaited := s.Say()
		return append(w.addPlain("。"), awaited.Parts...).build(awaited.Tone)
	}

	if len(s.Open) > 0 {
		w = w.addPlain("；尚未确认收到回执：").addHolders(s.Open)
		if day := s.Open[0].Expected; !day.IsZero() {
			w = w.addExpectedDay(day, s.Now)
		}
	}
	return w.addPlain("。").build(ToneDone)
}

// describeOpenTasks returns the status of a case with open tasks: the most urgent task in full, and a
// count of the others.
func (s Situation) describeOpenTasks() Sentence {
	first := s.Open[0]
	// Prefer a task that is not blocked by a signer or a helper.
	if i := slices.IndexFunc(s.Open, func(p Pending) bool { return !p.Blocked }); i > 0 {
		first = s.Open[i]
	}

	var same, rest []Pending
	for _, p := range s.Open {
		if p.Stage == first.Stage && p.Unmanned == first.Unmanned && p.Blocked == first.Blocked &&
			(p.Card == procedure.CardRed) == (first.Card == procedure.CardRed) {
			same = append(same, p)
		} else {
			rest = append(rest, p)
		}
	}

	var w sentenceBuilder
	tone := ToneNormal
	switch {
	case first.Unmanned:
		w, tone = first.describeUnmanned(w).addDueDay(first, s.Now), ToneRed
	case first.isLate():
		w, tone = s.describeLate(first, same), ToneRed
	default:
		if first.Card == procedure.CardYellow {
			w, tone = w.addPlain("已亮黄牌："), ToneYellow
		}
		w = s.describeDue(w.addPlain("当前等待 "), first, same)
	}

	if d := first.Delay; d != nil && !(first.isLate() && d.By != nil && *d.By == first.Holder) {
		w, tone = d.describe(w), ToneRed
	}
	w = w.addPlain(describeOtherTasks(first, rest))
	if i := slices.IndexFunc(s.Waits, namesParty); i >= 0 {
		w = w.addPlain("；同时等待 ").addWait(s.Waits[i], s.Now)
	}

	return w.addPlain("。").build(tone)
}

// describeOtherTasks returns a clause that counts rest, the open tasks not yet mentioned, or "" if there are none. The
// clause names their stage if they all belong to one stage other than first's, each in a different unit.
func describeOtherTasks(first Pending, rest []Pending) string {
	units := map[string]bool{}
	for _, p := range rest {
		if p.Stage == rest[0].Stage && p.Stage != first.Stage {
			units[p.Holder.Unit] = true
		}
	}
	switch n := len(rest); {
	case n == 0:
		return ""
	case n > 1 && n == len(units):
		return fmt.Sprintf("；「%s」尚有 %d 个单位未办理", rest[0].Title, n)
	}
	return fmt.Sprintf("；另有 %d 项待办", len(rest))
}

// describeLate starts a sentence saying that the holders of the tasks in all are late, with the delay and
// escalation of task first.
func (s Situation) describeLate(first Pending, all []Pending) sentenceBuilder {
	w := sentenceBuilder{}.addPlain("已超期：")
	if first.Card == procedure.CardRed {
		w = sentenceBuilder{}.addPlain("已亮红牌：")
	}
	w = w.addHolders(all).addPlain(" 尚未办理「" + first.Title + "」")
	if l := first.Left; l != nil && l.Overdue > 0 {
		w = w.addPlain("，超期 " + formatPeriod(l.Overdue, l.Unit))
	}

	if first.Escalated == "" {
		return w
	}

	w = w.addPlain("，已上报 ").addStrong(first.Escalated)
	if first.EscalatedAt != nil {
		w = w.addPlain(
			"，上报时间 " + formatDay(*first.EscalatedAt, s.Now) + first.EscalatedAt.In(calendar.Zone).Format("15:04"),
		)
	}

	return w
}

// describeDue appends to w the holders of the tasks in all, then the duty, deadline and time left of the task first.
func (s Situation) describeDue(w sentenceBuilder, first Pending, all []Pending) sentenceBuilder {
	duty, _, _ := strings.Cut(first.Does, "；") // what follows is advice to the holder
	w = w.addHolders(all).addPlain(" " + duty)
	if first.Blocked {
		return w.addPlain("，须待加签人或受委派人先行办理")
	}
	if first.Due == nil || first.Left == nil {
		return w.addExpectedDay(first.Expected, s.Now)
	}

	// The due moment is the end of a day: 24:00 is 00:00 of the next.
	last := first.Due.Add(-time.Nanosecond)
	day := formatDay(last, s.Now)
	if first.Left.Unit == calendar.Hour {
		day = formatDay(*first.Due, s.Now) + first.Due.In(calendar.Zone).Format(" 15:04")
	}

	if first.Left.N == 0 {
		return w.addPlain("，").addStrong("今天").addPlain(" 到期")
	}
	w = w.addPlain("，")
	if first.Left.Provisional {
		w = w.addPlain("暂定 ")
	}

	return w.addStrong(day).addPlain(" 前，剩余 ").addStrong(formatPeriod(first.Left.N, first.Left.Unit))
}

// namesParty reports whether the wait is for somebody, and not for time alone.
func namesParty(x procedure.Waiting) bool {
	return x.AwaitedParty != "" && x.AwaitedParty != procedure.Time
}

// addWait appends for whom or what x waits and, if x.Until is set, the day on which the awaited thing begins, or its
// end and the days left.
func (w sentenceBuilder) addWait(x procedure.Waiting, now time.Time) sentenceBuilder {
	if namesParty(x) {
		w = w.addStrong(x.AwaitedParty).addPlain(" " + WaitSubject(x.For))
	} else {
		w = w.addStrong(waitLabel(x.For))
	}

	switch {
	case x.Until == nil:
		return w
	case x.Begins:
		return w.addPlain("，").addStrong(formatDay(*x.Until, now)).addPlain(" 起")
	}

	last := calendar.DateOf(x.Until.Add(-time.Nanosecond))
	hour := x.Until.In(calendar.Zone).Format("15:04")
	if hour == "00:00" {
		hour = "24:00"
	}
	if namesParty(x) {
		w = w.addPlain("，").addStrong(last.Seen(now) + hour).addPlain(" 截止")
	} else {
		w = w.addPlain("，至 ").addStrong(last.Seen(now))
	}
	if days := calendar.DateOf(now).DaysUntil(last); days > 0 {
		w = w.addPlain("，剩余 ").addStrong(formatPeriod(days, calendar.Day))
	}

	return w
}

// WaitSubject removes a leading 等待 or 等候, which immutable old events contain, from what a wait is for, so that it
// can follow 「等」.
func WaitSubject(what string) string {
	for _, verb := range []string{"等待", "等候"} {
		// Keep 等待期 (waiting period), in which 等待 is part of a noun.
		if rest, found := strings.CutPrefix(what, verb); found && rest != "" && !strings.HasPrefix(rest, "期") {
			return strings.TrimSpace(rest)
		}
	}
	return what
}

// waitLabel returns WaitSubject(what) for display. It rewrites "X届满" as "「X」期满", unless X ends in 期.
func waitLabel(what string) string {
	what = WaitSubject(what)
	if title, ends := strings.CutSuffix(what, "届满"); ends && title != "" && !strings.HasSuffix(title, "期") {
		return "「" + title + "」期满"
	}
	return what
}

type sentenceBuilder []Phrase

func (w sentenceBuilder) addPlain(text string) sentenceBuilder { return append(w, Phrase{Text: text}) }

func (w sentenceBuilder) addStrong(text string) sentenceBuilder {
	return append(w, Phrase{Text: text, Strong: true})
}

// addDueDay appends a sentence on the last day of a task, if it has a deadline.
func (w sentenceBuilder) addDueDay(p Pending, now time.Time) sentenceBuilder {
	switch {
	case p.Due == nil:
		return w
	case !now.Before(*p.Due):
		return w.addPlain("。已超期")
	}
	return w.addPlain("。期限为 ").addStrong(formatDay(p.Due.Add(-time.Nanosecond), now))
}

// addExpectedDay appends the day by which a task without a deadline is or was expected, or 未设期限 if day is zero.
func (w sentenceBuilder) addExpectedDay(day calendar.Date, now time.Time) sentenceBuilder {
	switch {
	case day.IsZero():
		return w.addPlain("（未设期限）")
	case calendar.DateOf(now).After(day):
		return w.addPlain("，原预计 ").addStrong(day.Seen(now)).addPlain(" 前，至今未办理")
	}
	return w.addPlain("，预计 ").addStrong(day.Seen(now)).addPlain(" 前")
}

// addHolders appends the names of the first two tasks' holders, followed by the total number if there are more.
func (w sentenceBuilder) addHolders(all []Pending) sentenceBuilder {
	const named = 2
	all = withoutRepeatedUnits(all)
	for i, p := range all {
		switch {
		case i == named:
			measure := "人"
			if slices.ContainsFunc(all, func(p Pending) bool { return p.Holder.User == "" }) {
				measure = "家"
			}
			return w.addPlain(fmt.Sprintf(" 等 %d %s", len(all), measure))
		case i > 0:
			w = w.addPlain("、")
		}
		w = w.addStrong(p.holderName())
	}

	return w
}

// holderName returns the name of the task's holder, with its post if that is set.
func (p Pending) holderName() string {
	if p.Post == "" {
		return p.Holder.Title()
	}
	return procedure.WithRemark(p.Holder.Title(), p.Post)
}

// withoutRepeatedUnits returns the tasks without those that would name a unit again, because it has
// several posts or tasks.
func withoutRepeatedUnits(all []Pending) (distinct []Pending) {
	for _, p := range all {
		isSame := func(o Pending) bool { return o.Holder.User == p.Holder.User && o.holderName() == p.holderName() }
		if !slices.ContainsFunc(distinct, isSame) {
			distinct = append(distinct, p)
		}
	}
	return distinct
}

func (w sentenceBuilder) build(tone Tone) Sentence {
	var text strings.Builder
	var parts []Phrase
	for _, p := range w {
		text.WriteString(p.Text)
		if n := len(parts); n > 0 && parts[n-1].Strong == p.Strong {
			parts[n-1].Text += p.Text
			continue
		}
		parts = append(parts, p)
	}
	return Sentence{Text: text.String(), Parts: parts, Tone: tone}
}

func formatPeriod(n int, u calendar.Unit) string { return calendar.Period{N: n, Unit: u}.String() }

// formatDay returns the day of t with its weekday, and with its year if that is not the current one.
func formatDay(t, now time.Time) string { return calendar.DateOf(t).Seen(now) }
