package purchase

import (
	"cmp"
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/planning"
	"gongzhi/rules"
)

// The law requires some notices to appear in an officially designated medium, outside this product. This file says
// which ones, and whether a late appearance there has shortened a legal period.

// NoticeDuties returns, by notice id, whether the law requires each notice in the officially designated medium, and
// what follows from a late appearance there. raw is the form; placed holds the day on which each notice appeared there.
func (intake) NoticeDuties(
	cal *calendar.Calendar, raw []byte, events []procedure.Event, placed map[string]calendar.Date,
) (map[string]purchases.NoticeDuty, error) {
	n, err := newNotice(procedure.Posted{}, raw, events)
	if err != nil {
		return nil, err
	}

	duties := map[string]purchases.NoticeDuty{}
	for _, p := range n.state.Publications {
		isDue := UnderProcurementLaw(n.form.Channel) && p.What != NoticeNeed && !p.Repeats
		d := purchases.NoticeDuty{
			Timing:       n.timingOf(p),
			Required:     isDue && !n.state.isReported(p.What, p.Index), // the agency has published that one
			Repeats:      p.Repeats,
			Early:        (p.What == NoticeNeed && !n.form.beganOnPaper()) || p.What == NoticeIntent,
			Invites:      p.What == NoticeStart,
			Files:        p.PublicFiles,
			EndsContract: p.What == NoticeTerminated,
			Cancels:      p.What == NoticeVoid && p.Void == Voiding{},
		}

		if p.At.Before(p.Typed) && n.form.isPublishedElsewhere() {
			d.FirstOn = calendar.DateOf(p.At)
		}
		if earliest := n.state.earliestPlacement(p); earliest.Before(calendar.DateOf(p.Typed)) {
			d.Earliest = earliest
		}
		if p.Stated.Files && awardedPlace(p.What) > 0 {
			d.FileWord = declarationWord
		}
		if p.Stated.Part > 0 {
			d.Part = fmt.Sprintf("第 %d 期", p.Stated.Part)
		}
		if p.Stated.Refund && d.Cancels {
			d.Refund, _ = cal.AddWorkdays(calendar.DateOf(p.At), int(n.state.pack.Figures[Losers.Within.Figure].Value))
		}

		if own, day := calendar.DateOf(p.At), placed[p.Notice]; isDue && day.After(own) {
			recount, short, err := n.recountPeriod(cal, p, placed)
			if err != nil {
				return nil, err
			}
			if recount != "" {
				d.Late = fmt.Sprintf("本系统自%s起算期限，但指定媒体的发布日期为%s。%s", own.Long(), day.Long(), recount)
				d.Short = short
			}
		}

		duties[p.Notice] = d
	}

	return duties, nil
}

// timingOf returns how the case follows the day of a notice in the designated medium.
func (n *notice) timingOf(p Publication) purchases.NoticeTiming {
	timing := purchases.NoticeTiming{
		What:         p.What,
		StepDay:      calendar.DateOf(p.At),
		Possible:     n.state.firstPossibleDay(p),
		StartsPeriod: n.form.startsWait(n.state, p),
	}
	isResultInForce := awardedPlace(p.What) > 0 && p.Notice == n.state.Result().Notice && p.Void == Voiding{}
	if isResultInForce && n.form.isPublishedElsewhere() {
		timing.What, timing.StartsPeriod = NoticeResult, true
	}
	return timing
}

// nextInvitation returns the day of the first invitation later than the notice after: as in placed, or else as
// recorded. Zero if none.
func (s State) nextInvitation(after Publication, placed map[string]calendar.Date) calendar.Date {
	for _, n := range s.Notices {
		if n.Index > after.Index && n.What == NoticeStart {
			return cmp.Or(placed[n.Notice], calendar.DateOf(n.At))
		}
	}
	return calendar.Date{}
}

// recountPeriod recounts the legal period that publication starts, from publication's day in the designated medium
// (placed), and explains the result in text. short is true if the period was cut short. text is empty if
// publication starts no period, or one that the case still waits for.
func (n *notice) recountPeriod(
	cal *calendar.Calendar, publication Publication, placed map[string]calendar.Date,
) (text string, short bool, err error) {
	const kept, report = "期限仍符合要求。", "期限不足，请向财政部门报告。"
	form, state := n.form, n.state
	what, day := publication.What, placed[publication.Notice]

	figure := func(key string) int { return int(n.state.pack.Figures[key].Value) }
	if what == NoticeIntent {
		first, began := day.AddDays(figure("intent")), state.nextInvitation(publication, placed)
		text = fmt.Sprintf("自该日起算，最早可于%s发布采购公告：", first.Long())
		switch {
		case began.IsZero(): // the case itself waits for that day
			return "", false, nil
		case began.Before(first):
			return text + report, true, nil
		}
		return text + kept, false, nil
	}

	place := awardedPlace(what)
	if place == 0 && what != NoticeStart && what != NoticeChange {
		return "", false, nil
	}
	if publication.Round < len(state.Rounds) || (place > 0 && place != state.Result().Place) {
		return "本次采购或该采购结果已作废。", false, nil
	}

	if place > 0 {
		last, _ := cal.AddWorkdays(day, figure("result_notice")+figure("challenge"))
		text = fmt.Sprintf("自该日起算，供应商的质疑期截至%s：", last.Long())
		switch signed := form.signingDay(state.Days[Signed]); {
		case !state.Contracted:
			return text + "期满前提出的质疑须受理。", false, nil
		case !signed.After(last):
			return text + "合同签订时质疑期尚未届满，期满前提出的质疑须受理。", true, nil
		}
		return text + kept, false, nil
	}

	draft := planning.Draft{Channel: form.Channel, Start: day, Chosen: map[string]calendar.Date{Open: form.Open}}
	plan, err := planning.MakePlan(cal, draft, n.state.pack)
	if err != nil {
		return "", false, err
	}

	if what == NoticeChange {
		clarify, _ := plan.Step("clarify")
		text, short = "自该日起算，更正公告距响应截止", day.After(clarify.Day)
		if !short {
			return text + "的" + kept, false, nil
		}
		text += "过近："
	} else {
		open, _ := plan.Step(Open)
		text = fmt.Sprintf("自该日起算，最早可于%s%s：",
			open.Earliest.Long(), map[bool]string{true: "协商", false: "截止"}[form.Channel == rules.SoleSource])
		if !form.Open.Before(open.Earliest) {
			return text + kept, false, nil
		}
	}

	switch {
	case form.startsWait(state, publication): // the display is prolonged
		return "", false, nil
	case form.Channel == rules.SoleSource && state.currentRound().Opening == nil:
		return text + "在此之前提出的异议须受理。", true, nil
	case slices.ContainsFunc(state.Entries, func(e procedure.StageEntry) bool {
		return e.Index > publication.Index && e.Stage == Open
	}):
		return text + report, true, nil
	}

	return text + "请公布更正公告，顺延截止时间。", true, nil
}
