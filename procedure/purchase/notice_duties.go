package purchase

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
	"gongzhi/rules"
)

// NoticeDuties is part of purchasing.Hooks.
func (intake) NoticeDuties(cal *calendar.Calendar, raw []byte, events []procedure.Event, placed map[string]calendar.Date) (map[string]purchasing.NoticeDuty, error) {
	n, err := newNotice(procedure.Posted{}, raw, events)
	if err != nil {
		return nil, err
	}
	duties := map[string]purchasing.NoticeDuty{}
	void, _ := voidNotices(events)
	for i, e := range events {
		var p procedure.Posted
		if e.Type != procedure.NoticePosted || json.Unmarshal(e.Data, &p) != nil {
			continue
		}
		d := purchasing.NoticeDuty{Required: Lawful(n.form.Channel) && p.What != PaperNeed && !Excerpt(p.Text), Repeats: Excerpt(p.Text),
			Early: p.What == PaperNeed || p.What == PaperIntent, Invites: p.What == PaperStart}
		if at, _, found := lastAnswer(events[:i], Contract.Name); found && p.What == PaperContract && strings.Contains(e.Note, "\n"+contractFileLine) {
			d.Files = events[at].Files
		}
		if at, _, found := lastAnswer(events[:i], Notice.Name); found && awardOf(p.What) > 0 && strings.Contains(e.Note, "\n"+declarationField+"：") {
			d.Files, d.FileWord = events[at].Files, declarationWord
		}
		if p.What == PaperAccepted {
			d.Part, _, _ = strings.Cut(fieldOf(e.Note, partField), "（")
		}
		d.EndsContract, d.Void = p.What == PaperTerminated, void[p.Notice]
		if d.Cancels = p.What == PaperVoid; d.Cancels && strings.Contains(e.Note, refundLead) {
			d.Refund, _ = cal.AddWorkdays(calendar.DateOf(e.At), int(n.pack.Figures[Losers.Within.Figure].Value))
		}
		if own, day := calendar.DateOf(e.At), placed[p.Notice]; d.Required && day.After(own) {
			recount, short, err := n.recount(cal, p.What, day, events[i+1:], placed)
			if err != nil {
				return nil, err
			}
			if recount != "" {
				d.Late, d.Short = fmt.Sprintf("本系统从%s起算期限，而指定媒体%s才发布。%s", own.Long(), day.Long(), recount), short
			}
		}
		duties[p.Notice] = d
	}
	return duties, nil
}

// nextNotice returns the day of the first notice of a kind among events, as the designated medium has it; zero: there is none.
func nextNotice(events []procedure.Event, what string, placed map[string]calendar.Date) calendar.Date {
	for _, e := range events {
		var p procedure.Posted
		if e.Type == procedure.NoticePosted && json.Unmarshal(e.Data, &p) == nil && p.What == what {
			return cmp.Or(placed[p.Notice], calendar.DateOf(e.At))
		}
	}
	return calendar.Date{}
}

// recount counts the period that begins with a notice from another day, and compares it with the later events. short tells that the
// period is not kept, or has yet to be waited out. The text is empty if no period begins with the notice.
func (n *notice) recount(cal *calendar.Calendar, what string, day calendar.Date, later []procedure.Event, placed map[string]calendar.Date) (text string, short bool, err error) {
	const kept, report = "期限仍然足够。", "期限不足，请向财政部门报告。"
	f, h := n.form, n.history
	figure := func(key string) int { return int(n.pack.Figures[key].Value) }
	if what == PaperIntent {
		first, began := day.AddDays(figure("intent")), nextNotice(later, PaperStart, placed)
		text = fmt.Sprintf("从那天算起，最早%s才能发布采购公告：", first.Long())
		switch {
		case began.IsZero():
			return text + "请等到那一天。", true, nil
		case began.Before(first):
			return text + report, true, nil
		}
		return text + kept, false, nil
	}
	place := awardOf(what)
	if place == 0 && what != PaperStart && what != PaperChange {
		return "", false, nil
	}
	if !nextNotice(later, PaperVoid, nil).IsZero() || place > 0 && place != h.Award {
		return "这次采购或者这个结果已经作废。", false, nil
	}
	if place > 0 {
		last, _ := cal.AddWorkdays(day, figure("result_notice")+figure("challenge"))
		text = fmt.Sprintf("从那天算起，供应商到%s都可以质疑：", last.Long())
		switch signed := f.signingDay(h); {
		case !h.Contracted:
			return text + "此前的质疑须受理，请过了那一天再签订合同。", true, nil
		case !signed.After(last):
			return text + "合同签订时质疑期还没有满，此前的质疑须受理。", true, nil
		}
		return text + kept, false, nil
	}
	draft := Draft{Channel: f.Channel, Start: day, Chosen: map[string]calendar.Date{Open: f.Open}}
	plan, err := Make(cal, draft, n.pack)
	if err != nil {
		return "", false, err
	}
	if what == PaperChange {
		clarify, _ := plan.Step("clarify")
		text, short = "从那天算起，更正离响应截止", day.After(clarify.Day)
		if !short {
			return text + "的" + kept, false, nil
		}
		text += "太近："
	} else {
		open, _ := plan.Step(Open)
		text = fmt.Sprintf("从那天算起，最早%s才能%s：", open.Earliest.Long(), map[bool]string{true: "协商", false: "截止"}[f.Channel == rules.SoleSource])
		if !f.Open.Before(open.Earliest) {
			return text + kept, false, nil
		}
	}
	switch _, _, opened := lastAnswer(later, Open); {
	case f.Channel == rules.SoleSource && !opened:
		return text + "此前的异议须受理，请等到那一天。", true, nil
	case slices.ContainsFunc(later, opensOffers):
		return text + report, true, nil
	}
	return text + "请公布更正公告，顺延截止时间。", true, nil
}

// opensOffers reports whether an event begins the opening.
func opensOffers(e procedure.Event) bool {
	var p procedure.Entered
	return e.Type == procedure.StageEntered && json.Unmarshal(e.Data, &p) == nil && p.Stage == Open
}
