package wording

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// This file turns the events of a case into the Chinese sentences of the log that users read.

// Reassign is the label of a transfer by an operator, who reassigns other people's tasks.
const Reassign = "改派"

var rungTexts = map[procedure.Rung]string{
	procedure.RungEarly:  "提醒办理人：即将到期",
	procedure.RungYellow: "亮黄牌：临近到期，尚未办理",
	procedure.RungDue:    "提醒办理人：今天到期",
	procedure.RungRed:    "亮红牌：已过期限，尚未办理",
}

// EventText returns a one-sentence description of the event and the name of its icon. If the payload cannot be decoded
// it
// returns the event's type, since an event log must be readable whatever release wrote it.
func EventText(e procedure.Event) (text, icon string) {
	tell, known := describers[e.Type]
	if !known {
		return string(e.Type), "record"
	}
	text, icon, err := tell(e)
	if err != nil {
		return string(e.Type), "record"
	}
	return text, icon
}

// describer returns the sentence and the icon of an event.
type describer func(e procedure.Event) (text, icon string, err error)

// newDescriber returns a describer that decodes the event's payload and passes it to say.
func newDescriber[T any](icon string, say func(e procedure.Event, p T) string) describer {
	return func(e procedure.Event) (string, string, error) {
		var p T
		if err := json.Unmarshal(e.Data, &p); err != nil {
			return "", "", err
		}
		return say(e, p), icon, nil
	}
}

// actorPrefix returns the event's actor as the beginning of a sentence. All parts of the system are called 系统.
func actorPrefix(e procedure.Event) string {
	if isAutomatic(e) {
		return "系统"
	}
	return e.Actor.Title() + " "
}

// isAutomatic reports whether the system itself caused an event: its clock, its schedule or the workflow.
func isAutomatic(e procedure.Event) bool {
	return e.Actor == procedure.SystemClock || e.Actor == procedure.SystemSchedule || e.Actor == procedure.SystemEngine
}

var describers = map[procedure.EventType]describer{
	procedure.CorrectionProposed: newDescriber("undo", describeProposal),
	procedure.CorrectionDropped:  newDescriber("undo", describeAbandoned),
	procedure.CaseCorrected:      newDescriber("undo", describeCorrection),
	procedure.OpinionCorrected:   newDescriber("undo", describeCorrectedOpinion),

	procedure.ObjectionRaised:   newDescriber("complain", describeObjection),
	procedure.ObjectionAnswered: newDescriber("notice", describeReply),

	procedure.CaseStarted: newDescriber("start", func(e procedure.Event, p procedure.Started) string {
		return actorPrefix(e) + "发起「" + p.Title + "」。"
	}),
	procedure.CasePhased: newDescriber(
		"phase",
		func(_ procedure.Event, p procedure.Phased) string { return procedure.FullStop(p.Text) },
	),
	procedure.CaseClosed: newDescriber("end", func(e procedure.Event, p procedure.Closed) string {
		if isAutomatic(e) {
			return procedure.FullStop("办件结束：" + p.Outcome.Result)
		}
		return procedure.FullStop(actorPrefix(e) + "结束办件：" + p.Outcome.Result)
	}),
	procedure.CaseWithdrawn: newDescriber("end", func(e procedure.Event, p procedure.Closed) string {
		if p.Outcome.Cause == procedure.FinishedEarly {
			return actorPrefix(e) + "确认工作已提前完成，经费结清后办件结束。"
		}
		return actorPrefix(e) + "撤销申请，经费结清后办件结束。"
	}),
	procedure.CaseStopped: newDescriber("end", func(_ procedure.Event, p procedure.Closed) string {
		return procedure.FullStop(cmp.Or(p.Outcome.Brief, p.Outcome.Result)) + "经费结清后办件结束。"
	}),
	procedure.CaseCopied: newDescriber("copy", func(e procedure.Event, p procedure.Copied) string {
		text := actorPrefix(e) + "抄送 " + p.To.Title()
		if p.Why != "" && p.Why != "抄送" {
			text += "：" + p.Remark()
		}
		return procedure.FullStop(text)
	}),
	procedure.CaseMigrated: newDescriber("phase", describeMigration),
	procedure.CaseJoined:   newDescriber("phase", describeJoin),
	procedure.CaseComplained: newDescriber("complain", func(e procedure.Event, _ procedure.Complained) string {
		return actorPrefix(e) + "反映该项工作被加码。"
	}),
	procedure.NoticePlaced: newDescriber("notice", func(e procedure.Event, _ procedure.Placed) string {
		return actorPrefix(e) + "登记公告的发布情况。"
	}),
	procedure.CaseSuspended: newDescriber("pause", func(e procedure.Event, _ procedure.Suspended) string {
		return actorPrefix(e) + "挂起办件，解除前不能办理。"
	}),
	procedure.CaseContinued: newDescriber("resume", func(e procedure.Event, p procedure.Suspended) string {
		return actorPrefix(e) + "解除挂起，恢复办理。办件自" + formatDay(p.Since, e.At) + "起挂起。"
	}),
	procedure.StageEntered: newDescriber("stage", func(_ procedure.Event, p procedure.Entered) string {
		text := "进入「" + p.Title + "」" + procedure.RoundNote(p.Stage, p.Round)
		if p.Why != "" {
			text += "，原因：" + p.Why
		}
		return text + "。"
	}),
	procedure.StageLeft: newDescriber("stage", func(_ procedure.Event, p procedure.Left) string {
		if p.Text == "" {
			return "「" + p.Title + "」结束。"
		}
		return procedure.FullStop("「" + p.Title + "」结束：" + p.Text)
	}),
	procedure.ClockStarted: newDescriber("clock", func(e procedure.Event, p procedure.Clocked) string {
		if p.Deadline.Day.Before(calendar.DateOf(p.Deadline.Anchor)) && p.Deadline.Rule.Period.Unit == "" {
			return "「" + p.Title + "」的" + p.Deadline.Sentence(e.At) + "。" + citeBasis(p.Basis)
		}
		return "「" + p.Title + "」开始计时：" + p.Deadline.Sentence(e.At) + "。" + citeBasis(p.Basis)
	}),
	procedure.ClockPaused: newDescriber("pause", func(e procedure.Event, p procedure.Clocked) string {
		text := "「" + p.Title + "」暂停计时"
		if p.Ground == procedure.GroundDeferred {
			return actorPrefix(e) + "登记：" + p.DescribeDeferral() + "。"
		}
		if !isAutomatic(e) {
			text = actorPrefix(e) + "暂停「" + p.Title + "」的计时"
		}
		if p.Wait == procedure.Applicant {
			return text + "，等待" + procedure.GroundTitle(p.Ground) + "。" + citeBasis(p.Basis)
		}
		return text + "，事由：" + procedure.GroundTitle(p.Ground) + "。" + citeBasis(p.Basis)
	}),
	procedure.ClockResumed: newDescriber("resume", func(e procedure.Event, p procedure.Clocked) string {
		return "「" + p.Title + "」恢复计时，" + p.Deadline.Text(e.At) + "到期。"
	}),
	procedure.ClockRedated: newDescriber("clock", func(e procedure.Event, p procedure.Clocked) string {
		text, why := "「"+p.Title+"」按新公布的放假安排重算", ""
		switch {
		case p.Ground == procedure.GroundSuspension:
			text = "「" + p.Title + "」因挂起顺延"
		case p.Ground == procedure.GroundGrace:
			text, why = "「"+p.Title+"」延长", "已进入会审的紧急事项，另留登记和公布会议结果的时间。"
		case p.Ground == procedure.GroundHold:
			text = "「" + p.Title + "」因等待确认更正顺延"
		case e.Actor == procedure.SystemEngine && p.Deadline.Day.String() < p.Was:
			// The day from which it is planned has moved.
			text, why = "「"+p.Title+"」提前", citeBasis(p.Basis)
		case e.Actor == procedure.SystemEngine: // the procedure itself provides for the extension
			text, why = "「"+p.Title+"」延长", citeBasis(p.Basis)
		case e.Actor.Role == procedure.Admin:
			text = actorPrefix(e) + "按现行工作日历重算「" + p.Title + "」"
		case !e.Actor.IsSystem():
			text = actorPrefix(e) + "延长「" + p.Title + "」"
		}
		was := p.Was
		if d, err := calendar.ParseDate(was); err == nil {
			was = formatDay(d.Start(), e.At)
		}
		return text + "：由" + was + "改为" + p.Deadline.Text(e.At) + "。" + why
	}),
	procedure.ClockStopped: newDescriber(
		"clock",
		func(_ procedure.Event, p procedure.Clocked) string { return "「" + p.Title + "」停止计时。" },
	),
	procedure.TaskOpened: newDescriber("task", func(e procedure.Event, p procedure.Opened) string {
		text := "交 " + p.Holder.Title() + " "
		if p.Recused != nil {
			text = p.Recused.Text() + "，改" + text
		}

		switch p.Added {
		case "before":
			text = actorPrefix(e) + "前加签：" + text + procedure.AsksOpinion
		case "after":
			text = actorPrefix(e) + "后加签：" + text + procedure.AsksOpinion
		default:
			text += p.Does
		}

		remark := ""
		if strings.ContainsAny(p.Subject, "（，：；。") { // a sentence of its own
			remark = procedure.FullStop(p.Subject)
		} else if p.Subject != "" {
			text += "（" + p.Subject + "）"
		}

		return text + dueClause(p.Due, e.At) + describeOverdue(p.Overdue) + "。" + remark
	}),
	procedure.TaskUnmanned: newDescriber("alert", func(_ procedure.Event, p procedure.Tasked) string {
		return procedure.FullStop(cmp.Or(p.Text, "无人可办：岗位空缺"))
	}),
	procedure.TaskRead: newDescriber(
		"read",
		func(e procedure.Event, _ procedure.Tasked) string { return actorPrefix(e) + "已阅。" },
	),
	procedure.TaskReminded: newDescriber("remind", func(e procedure.Event, p procedure.Reminded) string {
		text := cmp.Or(rungTexts[p.Rung], string(p.Rung))
		if p.Rung == procedure.RungEscalate {
			text = actorPrefix(e) + "上报上级"
		}
		if p.To != nil {
			text += "：" + cmp.Or(p.ToldTitle(e), "上级与办理人为同一人，未发送")
		}
		if p.Late != nil {
			text += "。超期时由 " + p.Late.Title() + " 承办"
		}
		return text + "。"
	}),
	procedure.TaskUrged: newDescriber("urge", func(e procedure.Event, p procedure.Urged) string {
		return fmt.Sprintf("%s催办（今日第 %d 次）。", actorPrefix(e), p.Nth)
	}),
	procedure.TaskMoved: newDescriber("move", describeTaskMove),
	procedure.TaskBlocked: newDescriber("pause", func(_ procedure.Event, p procedure.Tasked) string {
		return cmp.Or(p.Text, "待加签人或受委派人先行办理。")
	}),
	procedure.TaskUnblocked: newDescriber(
		"resume",
		func(_ procedure.Event, p procedure.Tasked) string { return cmp.Or(p.Text, "可以继续办理。") },
	),
	procedure.TaskRedated: newDescriber("clock", func(e procedure.Event, p procedure.Redated) string {
		if p.Due == nil {
			return "办理期限暂停计时。"
		}
		return "办理期限改为 " + formatDay(p.Due.Add(-time.Nanosecond), e.At) + describeOverdue(p.Overdue) + "。"
	}),
	procedure.TaskAnswered: newDescriber("answer", func(e procedure.Event, p procedure.Answered) string {
		text := procedure.WithRemark(strings.TrimSpace(actorPrefix(e)), p.Holder.UnitName) + "办理「" + p.Title + "」：" +
			p.Words()
		switch p.Mode {
		case procedure.Rerun:
			text += "（逐级重审）"
		case procedure.Straight:
			text += "（直达本环节）"
		}
		if p.Amends != nil && !p.Amends.Filled {
			text += fmt.Sprintf("，申请表已更正（第 %d 版）", p.Amends.Version)
		}
		text += describeHappened(p.Happened)
		if p.Late {
			text += "。办理时已超期"
		}
		return text + "。"
	}),
	procedure.TaskReopened: newDescriber("undo", func(e procedure.Event, p procedure.Tasked) string {
		return cmp.Or(p.Text, actorPrefix(e)+"撤回其所作决定。")
	}),
	procedure.TaskClosed: newDescriber("end", func(e procedure.Event, p procedure.Dropped) string {
		if e.Actor.User != "" {
			return actorPrefix(e) + strings.TrimSuffix(p.Why, "。") + "，待办关闭。"
		}
		return procedure.FullStop("待办关闭，" + p.Why)
	}),
	procedure.WaitOpened: newDescriber("wait", func(e procedure.Event, p procedure.Waiting) string {
		text := "等待" + waitLabel(p.For)
		if p.Until != nil && endsBeforeDayOf(*p.Until, e.At) {
			text += "，该期间已于 " + formatDay(p.Until.Add(-time.Nanosecond), e.At) + " 届满"
		} else if p.Until != nil {
			text += "，至 " + formatDay(p.Until.Add(-time.Nanosecond), e.At)
		}
		return text + "。" + citeBasis(p.Basis)
	}),
	procedure.WaitClosed: newDescriber("wait", func(_ procedure.Event, p procedure.Waiting) string {
		return "等待结束：" + waitLabel(p.For) + "。"
	}),
	procedure.NoticePosted: newDescriber("notice", func(e procedure.Event, p procedure.Posted) string {
		text := "发布公告《" + p.Recorded(e).Title + "》"
		if !e.Actor.IsSystem() {
			text = actorPrefix(e) + "补公示《" + p.Title + "》"
		}
		switch last, err := calendar.ParseDate(p.Until); {
		case err != nil: // without a last day it stays
		case endsBeforeDayOf(last.End(), e.At):
			text += "，公示期已于 " + formatDay(last.Start(), e.At) + " 届满"
		default:
			text += "，公示至 " + formatDay(last.Start(), e.At)
		}
		if len(p.Missing) > 0 {
			text += "。公告不完整：缺少「" + strings.Join(p.Missing, "」「") + "」，有关语句未刊出，请核实后另行公告"
		}
		return text + "。"
	}),
	procedure.ListPublished: newDescriber("list", func(_ procedure.Event, p procedure.Published) string {
		return procedure.FullStop("公布清单 " + p.Version + " 版：" + p.Why)
	}),
	procedure.BallotCounted: newDescriber(
		"ballot",
		func(_ procedure.Event, p procedure.Counted) string { return p.Text() + "。" },
	),
	procedure.ReceiptIssued: newDescriber("receipt", func(_ procedure.Event, p procedure.Issued) string {
		return "出具回执 " + p.Receipt + "：" + strings.TrimSuffix(p.Text, "。") + "。"
	}),
	procedure.ReceiptSetAside: newDescriber("undo", describeSetAside),
	procedure.AmendmentOpened: newDescriber("task", func(e procedure.Event, p procedure.Amending) string {
		return actorPrefix(e) + "提出「" + p.Title + "」。"
	}),
	procedure.LetterIssued:    newDescriber("receipt", describeLetter),
	procedure.CallEnded:       newDescriber("notice", describeCall),
	procedure.RegisterEntered: newDescriber("list", describeRegisterEntry),
	procedure.ChildOpened: newDescriber("link", func(e procedure.Event, p procedure.Child) string {
		return actorPrefix(e) + "发起子办件：" + p.Title() + "。"
	}),
	procedure.ChildRefused: newDescriber("alert", func(e procedure.Event, p procedure.Child) string {
		return procedure.FullStop(actorPrefix(e) + "未能发起子办件「" + p.Name + "」：" + p.Refused)
	}),
	procedure.ChildEnded: newDescriber("link", func(_ procedure.Event, p procedure.Child) string {
		text := "子办件 " + p.Title() + "已结束"
		if p.Outcome != nil && p.Outcome.Result != "" {
			text += "：" + p.Outcome.Result
		}
		return procedure.FullStop(text)
	}),
}

// endsBeforeDayOf reports whether a period that ends at the moment end was over before the day of at.
func endsBeforeDayOf(end, at time.Time) bool { return !end.After(calendar.DateOf(at).Start()) }

// dueClause returns the clause that says by when a task that opens at a moment is due, or "" if due is nil.
func dueClause(due *time.Time, at time.Time) string {
	if due == nil {
		return ""
	}

	end := formatDay(due.Add(-time.Nanosecond), at)
	if (procedure.Stage{}).UnitUntil(due) == calendar.Hour {
		end = formatDay(*due, at) + due.In(calendar.Zone).Format(" 15:04")
	}
	if !due.After(at) {
		return "，期限已于 " + end + " 届满"
	}
	return "，" + end + " 前"
}

func describeTaskMove(e procedure.Event, p procedure.Moved) string {
	text := actorPrefix(e) + p.How.Title() + "给 " + p.Holder.Title()
	switch {
	case p.Recused != nil:
		text = p.Recused.Text() + "，改交 " + p.Holder.Title()
	case p.EmptyOffice != "":
		text = p.EmptyOffice.Title() + "当前无人在岗，改交 " + p.Holder.Post()
	case p.How == procedure.ActReseat && p.Holder.RoleName == procedure.ClerkTitle:
		text = "改交经办人 " + p.Holder.Title()
	case p.How == procedure.ActReseat:
		text = p.Holder.Post() + "已有人员到岗，待办送达"
	case p.How == procedure.ActAnswer:
		text = actorPrefix(e) + "已协办，交回 " + p.Holder.Title()
	case p.How == procedure.ActTransfer && e.Actor.Role == procedure.Operator:
		text = actorPrefix(e) + Reassign + "给 " + p.Holder.Title()
	}

	if p.Deadline != nil && p.Deadline.Due.After(e.At) {
		text += describeOverdue(p.Deadline.Overdue)
	}
	return text + "。"
}

// citeBasis returns the sentence that cites a legal basis (依据：…。), or "" if the basis has no text
// or is only a default of the product.
func citeBasis(b procedure.Basis) string {
	if b.Text == "" || strings.HasPrefix(b.Text, "系统默认") {
		return ""
	}
	return procedure.FullStop("依据：" + b.Text)
}

func describeCall(_ procedure.Event, p procedure.Called) string {
	if p.Failure != "" {
		return fmt.Sprintf("%s：未送达「%s」，%s。系统将继续重发。", p.Title, p.Connection, p.Failure)
	}
	sent := "办件编号"
	for _, title := range p.Fields {
		sent += "、" + title
	}
	return fmt.Sprintf("%s：「%s」已收到。发送的内容：%s。", p.Title, p.Connection, sent)
}

// describeHappened returns the log's clause about the day, or "" if h is nil.
func describeHappened(h *procedure.Happened) string {
	if h == nil {
		return ""
	}
	text := "实际办理日期：" + procedure.WithoutWeekdays(h.Day.Long()) + "，事后登记"
	if h.Reason != "" {
		text += "（" + h.Reason + "）"
	}
	return "。" + text
}

func describeJoin(e procedure.Event, p procedure.Joined) string {
	switch {
	case p.Case != "" && p.Undone:
		return p.Case + " 不再与本件一并办理。"
	case p.Case != "":
		return p.Case + " 并入本件，答复将同时告知该办件的反映人。"
	case p.Why != "":
		return p.Why + "，本件恢复单独办理。"
	case p.Undone:
		return actorPrefix(e) + "撤销并案，本件恢复单独办理。"
	}
	return "本件并入 " + p.Into + "，一并办理。"
}

func describeLetter(_ procedure.Event, p procedure.IssuedLetter) string {
	text := "出具《" + p.Title + "》"
	if len(p.Private) > 0 {
		text += "，其中含保密字段，仅有权查看的人员可打开"
	}
	return text + "。"
}

func describeMigration(e procedure.Event, p procedure.Migrated) string {
	text := fmt.Sprintf("%s将本件由第 %d 版改按第 %d 版办理", actorPrefix(e), p.From, p.To)
	if p.Confirmed != "" {
		text += "，" + p.Confirmed + " 复核"
	}

	text += "。"
	if s := p.Standard; s != nil {
		text += "经" + s.Approver.Title() + "确认，" + s.Describe()
		for _, arrear := range s.Arrears {
			text += procedure.FullStop(arrear.Describe())
		}
	}

	for _, note := range p.Notes {
		text += procedure.FullStop(note)
	}
	return text
}

func describeObjection(e procedure.Event, p procedure.Objected) string {
	if e.Actor.Role == procedure.Resident {
		return fmt.Sprintf("收到网上提出的公示异议（第 %d 条）。", p.No)
	}
	return fmt.Sprintf("%s登记了对公示的异议（第 %d 条）。", actorPrefix(e), p.No)
}

func describeReply(e procedure.Event, p procedure.Replied) string {
	return actorPrefix(e) + "答复第 " + strings.Join(slicex.Map(p.Nos, strconv.Itoa), "、") + " 条异议：" + p.Result() +
		"。"
}

// describeOverdue returns the log's sentence that the stage was overdue before the task reached its holder, or "" if o
// is nil.
func describeOverdue(o *procedure.Overdue) string {
	switch {
	case o == nil:
		return ""
	case o.HandedOnBy != nil:
		return "。本待办由 " + o.HandedOnBy.Title() + " 于到期当日转出，超期记在其名下，不计为接办人超期"
	case o.Suspended:
		return "。本环节的期限在挂起期间照常计算，不计为办理人超期"
	case o.OnLastDay:
		return "。本待办于到期当日才送达，不计为接办人超期"
	case o.By == nil:
		return "。本环节此前已超期，不计为接办人超期"
	}
	return "。本环节已在 " + o.By.Title() + " 承办期间超期，不计为接办人超期"
}

func describeSetAside(e procedure.Event, p procedure.Overruled) string {
	return actorPrefix(e) + "撤销拒绝，回执 " + p.Receipt + " 不再有效。"
}
