package caseforms

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file builds the rows of the printed approval form (审批表) that show who answered each task, when, and with
// what comment (opinion).

// withoutOwnTasks returns the tasks without those that isOwnTask reports. It keeps one that was late, or that got a
// yellow or red card (a warning about its deadline).
func withoutOwnTasks(p procedure.Procedure, tasks []cases.TaskView) []cases.TaskView {
	return slices.DeleteFunc(slices.Clone(tasks), func(t cases.TaskView) bool {
		return isOwnTask(p, t) && t.Card == "" && !t.Late
	})
}

// isOwnTask reports whether t is the program's own record, in which nobody has given or owed an opinion. The program
// ends such a task when the work is done on another page, or when a missing post is filled.
func isOwnTask(p procedure.Procedure, t cases.TaskView) bool {
	if t.ActorUser != "" {
		return false
	}
	stage, _ := p.Stage(t.Stage)
	// an opinion quotes an acceptance or a payment
	endedWhenReady := stage.EndsWhenReady && !t.Unfinished() && t.Opinion == ""
	return endedWhenReady || t.Stage == voting.SecondEntryStage || t.ClosedFor() == procedure.DropSeated
}

// markLapsed returns tasks, with a note in the label of each answer that no longer stands.
func markLapsed(tasks []cases.TaskView, hasLapsed func(task string) bool) []cases.TaskView {
	return slicex.Map(tasks, func(t cases.TaskView) cases.TaskView {
		if t.State == record.TaskDone && hasLapsed(t.ID) {
			t.Label = describeOutcome(t) + "（此后经退回或更正，已失效）"
		}
		return t
	})
}

// markEarlierAmounts returns tasks, with a note in the label of each consent that was given to an amount which has been
// corrected since.
func markEarlierAmounts(tasks []cases.TaskView, of document.Case) []cases.TaskView {
	isAmount := func(field string) bool { return slices.Contains(of.Procedure.Amounts, field) }
	return slicex.Map(tasks, func(t cases.TaskView) cases.TaskView {
		stage, _ := of.Procedure.Stage(t.Stage)
		option, _ := stage.Option(t.Answer)
		followsAnswer := func(e procedure.Event) bool {
			made, isCorrection := e.AsCorrected()
			return isCorrection && made.Since < t.Seq && t.Seq < e.Seq && slices.ContainsFunc(made.Fields, isAmount)
		}
		isApproval := option.IsConsent() && t.Stage != procedure.ConfirmationStage
		if isApproval && slices.ContainsFunc(of.Events, followsAnswer) {
			t.Label = describeOutcome(t) + "（针对更正前的金额）"
		}
		return t
	})
}

// opinionRows returns a row of the approval form for each ended task, except those that wasNotNeeded reports. The rows
// are grouped by stage and round, in the order in which these began.
func opinionRows(tasks []cases.TaskView) (all []opinion) {
	ended := slices.DeleteFunc(slices.Clone(tasks), func(t cases.TaskView) bool {
		return t.Unfinished() || t.ClosedAt == nil || wasNotNeeded(t) || isDoneByColleague(t, tasks)
	})
	slices.SortStableFunc(ended, func(a, b cases.TaskView) int { return a.OpenedAt.Compare(b.OpenedAt) })

	for _, group := range record.GroupBy(ended, func(t cases.TaskView) string {
		return fmt.Sprint(t.Stage, "#", t.Round)
	}) {
		for _, t := range group {
			o := opinion{
				Stage: group[0].Title,
				Unit:  t.Holder.UnitName,
				By:    cmp.Or(t.ActorName, "系统"),
				At:    formatMoment(*t.ClosedAt),
				Text:  strings.TrimSpace(describeOutcome(t) + "\n" + t.Opinion),
			}

			o.Stage += procedure.RoundNote(t.Stage, t.Round)
			if !t.HappenedOn.IsZero() {
				o.At = describeLateEntry(t.HappenedOn, *t.ClosedAt)
			}

			switch n := len(t.AlsoFor); {
			case n == 1:
				o.Text += "\n（该办理人同时代表" + t.AlsoFor[0] + "办理）"
			case n > 1:
				o.Text += fmt.Sprintf("\n（该办理人同时代表%s等 %d 家办理）", t.AlsoFor[0], n)
			}

			all = append(all, o)
		}
	}

	return all
}

// ownConsentRows returns a row for each stage to which the filer has agreed with her filing, because she holds its
// post. Such a stage has no task.
func ownConsentRows(c document.Case) (rows []opinion) {
	for _, e := range c.Events {
		var left procedure.Left
		if e.Type != procedure.StageLeft || json.Unmarshal(e.Data, &left) != nil || !left.Own {
			continue
		}

		row := opinion{
			Stage: left.Title,
			Unit:  c.UnitName(e.Actor.Unit, e.At),
			By:    e.Actor.Name,
			At:    formatMoment(e.At),
			Text:  left.Text,
		}
		if left.Happened != nil {
			row.At = describeLateEntry(left.Happened.Day, e.At)
		}
		rows = append(rows, row)
	}
	return rows
}

// describeLateEntry returns the day on which a step was taken, above the time at which it was entered.
func describeLateEntry(day calendar.Date, entered time.Time) string {
	return day.Long() + "\n登记于 " + formatMoment(entered)
}

// financeReportRows returns a row for each copy by which the system has made a filing or a report to the finance
// department. A corrected copy has its right words.
func financeReportRows(c document.Case) (rows []opinion) {
	var ids []string // the id of the copy in each row
	for _, e := range c.Events {
		var copied procedure.Copied
		if e.Type != procedure.CaseCopied || e.Actor.User != "" || json.Unmarshal(e.Data, &copied) != nil {
			continue
		}
		if i := slices.Index(ids, copied.Corrects); i >= 0 {
			rows[i].Text = copied.Why
		} else if copied.To.Role == procedure.PurchaseOffice {
			ids = append(ids, copied.Copy)
			rows = append(rows, opinion{
				Stage: "报财政部门",
				Unit:  copied.To.UnitName,
				By:    "系统",
				At:    formatMoment(e.At),
				Text:  copied.Why,
			})
		}
	}
	return rows
}

// endingRows returns a row for the user who withdrew or terminated the case, or nil if none did.
func endingRows(c document.Case) []opinion {
	for _, e := range c.Events {
		var closed procedure.Closed
		isEnding := e.Type == procedure.CaseClosed || e.Type == procedure.CaseWithdrawn
		if !isEnding || e.Actor.User == "" || json.Unmarshal(e.Data, &closed) != nil {
			continue
		}
		o := opinion{
			Stage: "撤销",
			Unit:  c.UnitName(e.Actor.Unit, e.At),
			By:    e.Actor.Name,
			At:    formatMoment(e.At),
			Text:  strings.TrimSpace(closed.Outcome.Result + "\n" + e.Note),
		}
		if closed.Outcome.State == procedure.Terminated {
			o.Stage = "终止"
		}
		return []opinion{o}
	}
	return nil
}

// wasNotNeeded reports whether t was dropped because it became moot or its case ended, and was neither late nor had a
// yellow or red card.
func wasNotNeeded(t cases.TaskView) bool {
	cause := t.ClosedFor()
	return (cause == procedure.DropMoot || cause == procedure.DropCaseEnded) && t.Card == "" && !t.Late
}

// isDoneByColleague reports whether t was dropped because another post of its unit has answered the same round.
func isDoneByColleague(t cases.TaskView, tasks []cases.TaskView) bool {
	return t.ClosedFor() == procedure.DropUnneeded && slices.ContainsFunc(tasks, func(o cases.TaskView) bool {
		return o.State == record.TaskDone &&
			o.Stage == t.Stage &&
			o.Round == t.Round &&
			o.Holder.Unit == t.Holder.Unit &&
			o.Holder.Role != t.Holder.Role &&
			o.Added == ""
	})
}

// describeOutcome returns the label of t's answer, or why t closed unanswered. The label of an answer that needs an
// opinion may be an instruction, such as 写明理由, so the wording that it declares for the record comes first.
func describeOutcome(t cases.TaskView) string {
	for _, o := range t.Options {
		isGiven := o.Answer == t.Answer && o.To == nil // an assignee is named only in t's label
		if isGiven && o.Effect == procedure.Forward && o.Opinion && o.Said != "" {
			return o.Said
		}
	}
	if t.ClosedFor().IsCutOff() {
		return procedure.Unanswered
	}
	if t.State == record.TaskClosed && t.ClosedFor() != procedure.DropSilent {
		return answerLabel(t) + "：" + t.WhyClosed
	}
	if t.State == record.TaskClosed && t.Unmanned {
		return answerLabel(t) + "：" + procedure.WhyUnreached
	}
	return cmp.Or(t.Label, t.WhyClosed)
}

// latestByStage groups tasks by stage. A unit that was asked again counts once, and one that a correction has released
// from an earlier round not at all.
func latestByStage(tasks []cases.TaskView) (stages [][]cases.TaskView) {
	for _, stage := range record.GroupBy(tasks, func(t cases.TaskView) string { return t.Stage }) {
		stages = append(stages, slices.DeleteFunc(slices.Clone(stage), func(t cases.TaskView) bool {
			return t.Added == "" && slices.ContainsFunc(stage, func(later cases.TaskView) bool {
				isReplaced := later.Holder.Unit == t.Holder.Unit || t.ClosedFor() == procedure.DropUnneeded
				return later.Added == "" && isReplaced && later.Round > t.Round
			})
		}))
	}
	return stages
}

// tallyStages returns one sentence per stage that counts its answers by label. It covers consultations, and stages with
// three or more tasks.
func tallyStages(tasks []cases.TaskView) (all []string) {
	for _, stage := range latestByStage(tasks) {
		var counts []string
		for _, same := range record.GroupBy(stage, answerLabel) {
			counts = append(counts, fmt.Sprintf("%s %d", answerLabel(same[0]), len(same)))
		}
		if len(stage) >= 3 || stage[0].Sign == procedure.Collect {
			all = append(all, stage[0].Title+"："+strings.Join(counts, "，"))
		}
	}
	return all
}

// listObjections returns a line for each objection or refusal that its unit has not replaced by a later answer.
func listObjections(tasks []cases.TaskView) (all []line) {
	answered := slices.DeleteFunc(slices.Clone(tasks), func(t cases.TaskView) bool {
		return t.State != record.TaskDone
	})
	for _, t := range slices.Concat(latestByStage(answered)...) {
		option, _ := procedure.Stage{Options: t.Options}.Option(t.Answer)
		isAgainst := t.Answer == procedure.Object || (option.Danger && t.Answer != procedure.Abandon)
		if isAgainst && t.Stage != procedure.ConfirmationStage {
			text := t.Holder.UnitName + "（" + t.Title + "）：" + describeOutcome(t) + "\n" + t.Opinion
			all = append(all, line{Title: "不同意见", Text: strings.TrimSpace(text)})
		}
	}
	return all
}

// answerLabel returns the label of t's answer, 未反馈 if t is open or was cut off, or a word for why it closed.
func answerLabel(t cases.TaskView) string {
	switch {
	case t.Unfinished(), t.ClosedFor().IsCutOff():
		return procedure.Unanswered
	case t.State == record.TaskClosed && t.Unmanned:
		return "无人可办"
	case t.ClosedFor() == procedure.DropUnneeded && !t.Late:
		return "无需答复"
	case t.State != record.TaskDone:
		return "未答复"
	}
	return t.Label
}
