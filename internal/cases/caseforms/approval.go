// Package caseforms defines the documents that the cases of every procedure have: the approval form (审批表), and the
// receipt of a refusal.
package caseforms

import (
	"cmp"
	"context"
	_ "embed"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/history"
	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

//go:embed approval.txt
var approvalTemplate string

type approval struct {
	Name          string        `doc:"表名" help:"事项名称加“审批表”；居民反映的事项为“办理单”"`
	Title         string        `doc:"标题" help:"办件的标题"`
	ShortTitle    string        `doc:"简短标题" help:"标题的前 30 个字，用于页眉"`
	Resident      bool          `doc:"居民反映" help:"是否为居民反映的事项"`
	Unit          string        `doc:"单位" help:"申请单位或居民所在社区"`
	Clerk         string        `doc:"经办人" help:"发起人"`
	ClerkLabel    string        `doc:"发起人称谓" help:"反映人或经办人；可另行指定经办人的事项为“发起人”"`
	Filed         string        `doc:"申请日期" help:"发起日期"`
	Closed        bool          `doc:"已办结" help:"是否已办结"`
	Standing      string        `doc:"办理情况,required" help:"办理结果；未办结时为当前环节"`
	Result        string        `doc:"结果" help:"选举、表决或评审结果的概述；无结果时为空"`
	Tables        []resultTable `doc:"结果表" help:"当选人和得票、表决的各项比例或评审的排名"`
	Findings      []string      `doc:"提示" help:"结果中须注意的事项，每项一句"`
	Objections    []line        `doc:"不同意见" help:"不同意或拒绝的答复，每条一行；不含同一单位此后已更改的答复"`
	MainLines     []line        `doc:"主要栏目,either" help:"申请表中与审批有关的字段，不含打印人无权查看的保密字段"`
	Lines         []line        `doc:"栏目,either" help:"申请表中已填写的字段，不含打印人无权查看的保密字段"`
	Attachments   []string      `doc:"附件" help:"附件的文件名，不含打印人无权查看的附件"`
	Corrections   []changeRow   `doc:"更改" help:"申请表的历次更改"`
	Tallies       []string      `doc:"汇总" help:"听取意见环节及多人办理环节的意见统计，每个环节一句"`
	Opinions      []opinion     `doc:"意见,required" help:"各环节的办理意见"`
	WithDeadlines bool          `doc:"附期限表" help:"打印时是否勾选“附期限表”"`
	Deadlines     []deadline    `doc:"期限" help:"各项期限"`
	Seals         []string      `doc:"盖章单位" help:"需盖章的单位"`
	AsOf          string        `doc:"截至" help:"办结时间；未办结时为最近变动时间"`
	Events        int64         `doc:"记录条数" help:"办理记录的条数"`
	Hash          string        `doc:"末条摘要" help:"记录核对码，用于核验；打印人无权查看保密字段时为空"`
}

type opinion struct {
	Stage string `doc:"环节" help:"环节的名称和轮次"`
	Unit  string `doc:"单位" help:"办理单位"`
	Text  string `doc:"内容,required" help:"办理结果和意见"`
	By    string `doc:"办理人" help:"办理人姓名"`
	At    string `doc:"时间" help:"办理的时间"`
}

type deadline struct {
	Title  string `doc:"名称" help:"期限名称"`
	From   string `doc:"起算" help:"起算的时间"`
	Length string `doc:"长度" help:"如“5 个工作日”"`
	Due    string `doc:"到期" help:"到期日期"`
	State  string `doc:"状态" help:"计时中、已超期、已暂停、按期结束、事后补录、到期后结束、已届满或中途停止"`
	Basis  string `doc:"依据" help:"期限的依据"`
}

// Approval returns the document kind of the approval form (审批表). summarize reads a case as the session may see it.
func Approval(summarize func(context.Context, string) (*history.Summary, error)) document.Kind {
	return document.Define(document.Spec[approval]{
		Key:           "approval",
		Title:         "审批表",
		NotesReadings: true,
		Template:      approvalTemplate,
		Sample:        sampleApproval(),
		List: func(_ context.Context, c document.Case) ([]document.Document[approval], error) {
			if c.Procedure.Refuses { // nobody approves a refusal
				return nil, nil
			}
			return []document.Document[approval]{{
				Title: formName(c.Case),
				At:    lastChangeTime(c.Case),
				Data: func(ctx context.Context) (approval, error) {
					d, err := summarize(ctx, c.Number)
					if err != nil {
						return approval{}, err
					}
					a, err := newApproval(d, c)
					if !a.Resident && staysWithinOneUnit(c.Procedure) {
						a.Seals = []string{"办理单位"}
					}
					return a, err
				},
			}}, nil
		},
	})
}

// staysWithinOneUnit reports whether all stages of a procedure are held in the unit that files the case.
func staysWithinOneUnit(p procedure.Procedure) bool {
	return !slices.ContainsFunc(p.Stages, func(s procedure.Stage) bool { return s.Seat.Where != procedure.AtInitiator })
}

func isFiledByResident(c record.Case) bool { return c.InitiatorRole == procedure.ResidentOf("").Role }

// filerLabel returns what the form calls the person who has filed a case. Where clerks are named, 经办人 means them.
func filerLabel(c record.Case, p procedure.Procedure) string {
	switch {
	case isFiledByResident(c):
		return "反映人"
	case p.HasClerks():
		return "发起人"
	}
	return procedure.ClerkTitle
}

// formName returns the title of a case's approval form.
func formName(c record.Case) string {
	if isFiledByResident(c) {
		return c.KindName + "办理单"
	}
	return c.KindName + "审批表"
}

func lastChangeTime(c record.Case) time.Time { return *cmp.Or(c.ClosedAt, &c.ChangedAt) }

// formatMoment formats t in China's time zone, as 2026年9月21日（周一） 15:04.
func formatMoment(t time.Time) string {
	return calendar.DateOf(t).Long() + t.In(calendar.Zone).Format(" 15:04")
}

// newApproval returns the template data of a case's approval form.
func newApproval(d *history.Summary, of document.Case) (approval, error) {
	const titleLength = 30
	c, tasks := d.Case, markLapsed(withoutOwnTasks(of.Procedure, d.Tasks), d.HasLapsed)
	tasks = markEarlierAmounts(tasks, of)
	a := approval{
		Name:       formName(c),
		Title:      c.Title,
		ShortTitle: c.Title,
		Resident:   isFiledByResident(c),
		Unit:       c.UnitName,
		Clerk:      c.InitiatorName,
		ClerkLabel: filerLabel(c, of.Procedure),
		Filed:      calendar.DateOf(c.StartedAt).Long(),
		Closed:     c.ClosedAt != nil,
		Standing:   cmp.Or(c.NotedResult(), describeProgress(of.Procedure, &d.CaseDetail)),
		Tallies:    tallyStages(tasks),
		Opinions:   slices.Concat(ownConsentRows(of), opinionRows(tasks), financeReportRows(of), endingRows(of)),
		Seals:      []string{"申请单位", "受理单位", "审定单位"},
		AsOf:       formatMoment(lastChangeTime(c)),
		Events:     d.Head.Seq,
		Hash:       d.Head.Hash,
	}
	if n := len(of.Events); n > 0 && a.Closed { // a correction may follow the end
		a.AsOf = formatMoment(of.Events[n-1].At)
	}

	if runes := []rune(c.Title); len(runes) > titleLength {
		a.ShortTitle = string(runes[:titleLength-1]) + "…"
	}
	if a.Resident {
		a.Seals = []string{"承办单位"}
	}

	a.Attachments = slicex.FilterMap(d.Filing.Attachments, func(file record.Attachment) (string, bool) {
		return file.Name, !isReplaced(of.Procedure, d.Filing, file.ID)
	})
	a.WithDeadlines = of.Filter["deadlines"] == "true"
	a.Deadlines = slicex.Map(d.Deadlines, newDeadlineRow)
	f, err := newFormFormatter(d.Filing, of.Units, c.ClosedAt)
	if err != nil {
		return a, fmt.Errorf("the form of %s: %w", c.Number, err)
	}

	f.names = d.ChoiceNames
	a.Lines, a.MainLines = f.formatFields(d.Filing.Form), f.only(d.Brief.Fields).formatFields(d.Filing.Form)
	if len(of.Hidden) > 0 {
		a.addOmissionNote()
	}
	a.Objections = listObjections(d.Tasks)
	a.Corrections = listChangeRows(d.Changes)
	a.addResult(d.Brief)
	for _, doubt := range d.Warnings {
		if doubt.Irregular {
			a.Findings = append(a.Findings, "不合规情形："+procedure.FullStop(doubt.Message))
		}
	}
	return a, nil
}

// addOmissionNote says that private content is left out, but not whether there is any. The note goes into placeholders
// that a district's own template prints too.
func (a *approval) addOmissionNote() {
	note := line{"保密内容", "本表不含打印人无权查看的保密字段及其附件。"}
	a.Lines, a.MainLines = append(a.Lines, note), append(a.MainLines, note)
	if len(a.Attachments) == 0 {
		a.Attachments = []string{"无可列出的附件"}
	}
}

// isReplaced reports whether a file was in an earlier version of the form, and is not in the current one.
func isReplaced(p procedure.Procedure, filing cases.FilingView, id string) bool {
	isIn := func(form json.RawMessage) bool {
		return slices.Contains(record.AppendAttachmentIDs(nil, p.Attachments(form)), id)
	}
	return !isIn(filing.Form) &&
		slices.ContainsFunc(filing.Versions, func(v record.FormVersion) bool { return isIn(v.Form) })
}

// describeProgress returns a case's state, and its current stages or else what it waits for. It omits the days left,
// which would not stay true on a printout.
func describeProgress(p procedure.Procedure, d *cases.CaseDetail) string {
	parts := []string{cmp.Or(d.Case.EndName, d.Case.StateName)}
	if d.Case.State == procedure.Executing && !p.AtOnce {
		parts[0] = "已批准，执行中"
	}
	if d.Case.Suspended != nil {
		parts = append(parts, "已挂起")
	}

	var stages []string
	for _, t := range d.Tasks {
		if t.Unfinished() && !slices.Contains(stages, t.Title) {
			stages = append(stages, t.Title)
		}
	}

	var waits []string
	for _, w := range d.Waits {
		if w.Closed == nil {
			waits = record.AppendOnce(waits, wording.WaitSubject(w.For))
		}
	}

	label, now := "当前环节：", cmp.Or(strings.Join(stages, "、"), d.Case.Segment)
	if len(stages) == 0 && len(waits) > 0 { // the segment may be that of a finished stage
		label, now = "当前等待：", strings.Join(waits, "、")
	}
	if now != "" && d.Case.ClosedAt == nil {
		parts = append(parts, label+now)
	}
	return strings.Join(parts, "；")
}

func newDeadlineRow(v cases.DeadlineView) deadline {
	d := v.Deadline
	out := deadline{
		Title:  d.Title,
		From:   formatMoment(d.Deadline.Anchor),
		Length: "至指定日期",
		Due:    cmp.Or(d.Deadline.Day.Long(), "待恢复后计算"),
		State:  v.StateName,
		Basis:  d.Basis.Text,
	}

	if p := d.Deadline.Rule.Period; p.N > 0 {
		out.Length = p.String()
	}
	if d.Deadline.Provisional {
		out.Due += "（暂定）"
	}

	return out
}

func sampleApproval() approval {
	const day = "2026年9月21日（周一）"
	lines := []line{{"工作名称", "协助核对公共设施台账"}, {"经费", "9,600.00 元"}}
	return approval{
		Name:       "社区工作准入审批表",
		Title:      "协助核对公共设施台账",
		ShortTitle: "协助核对公共设施台账",
		Unit:       "区统计局",
		Clerk:      "丁一",
		ClerkLabel: procedure.ClerkTitle,
		Filed:      day,
		Closed:     true,
		Standing:   "准入",
		Result:     "会议已通过",
		Findings:   []string{"到会人数少于上次。"},
		Tables: []resultTable{{
			Title: "表决",
			Heads: []resultRow{newResultRow("计得", "须达到", "结论")},
			Rows:  []resultRow{newResultRow("同意 45/59 人", "30 人", "达到")},
		}},
		Objections:  []line{{"不同意见", "东湖街道（听取街道意见）：不同意\n人员不足。"}},
		Lines:       lines,
		MainLines:   lines,
		Attachments: []string{"依据.pdf"},
		Corrections: []changeRow{{
			Version: 2,
			By:      "丁一",
			At:      day + " 11:00",
			Why:     "经费计算有误。",
			Changes: []change{{Title: "经费", Before: "8,000.00 元", After: "9,600.00 元"}},
		}},
		Tallies:  []string{"联审：同意 3"},
		Opinions: []opinion{{Stage: "审定", Unit: "区准入办", Text: "准入\n同意。", By: "于二", At: day + " 15:00"}},
		Deadlines: []deadline{{
			Title:  "形式审查",
			From:   day + " 10:00",
			Length: "3 个工作日",
			Due:    "2026年9月24日（周四）",
			State:  "按期结束",
			Basis:  "本区准入办法",
		}},
		Seals:  []string{"申请单位", "受理单位", "审定单位"},
		AsOf:   day + " 15:00",
		Events: 12,
	}
}
