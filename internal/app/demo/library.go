package demo

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/checker"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// sample is a sample case of a template: its applicant, and the values of its text fields.
type sample struct {
	template, by string
	texts        map[string]string
}

// templateSamples returns a sample case for each template that the demo plays.
func templateSamples() []sample {
	type words = map[string]string
	return []sample{
		{
			template: "deliberation",
			by:       "sq0101.tao",
			texts: words{
				"matter":   "小广场增设座椅",
				"proposal": "老人晒太阳没有地方坐，建议沿花坛加六条长椅。",
				"parties":  "周边楼栋的居民、物业",
				"scheme":   "沿花坛北侧加六条带靠背的长椅。",
				"owner":    "居委会环境委员",
				"outcome":  "六条长椅已经装好。",
			},
		},
		{
			template: "appraisal",
			by:       "jd01.dang",
			texts: words{
				"year":   "2026 年度",
				"topics": "去年问题的整改，三个清单的进展。",
				"place":  "9 点，街道三楼会议室",
			},
		},
		{
			template: "major",
			by:       "sq0101.jing",
			texts: words{
				"detail":  "党群服务中心屋顶漏水，拟支出 4.8 万元维修。",
				"outcome": "已经修好，实际支出 4.6 万元。",
			},
		},
		{
			template: "pairing",
			by:       "sq0101.jing",
			texts: words{
				"partner": "示例中学",
				"needs":   "假期里孩子没有地方去。",
				"offers":  "周末开放操场，暑假派两位老师。",
				"goals":   "开放操场，合办暑托班。",
				"owner":   "学校党支部副书记",
			},
		},
		{
			template: "conference",
			by:       "jd01.dang",
			texts: words{
				"theme":   "学校门口的交通",
				"agenda":  "放学时段的停车和护学岗。",
				"place":   "14 点，街道三楼会议室",
				"tasks":   "划出临时停车位，排好护学岗。",
				"outcome": "停车位已经划好，护学岗已经上岗。",
			},
		},
		{
			template: "matching",
			by:       "sq0101.tao",
			texts: words{
				"matter":   "为独居老人每月义诊",
				"needs":    "独居老人下楼看病不方便。",
				"provider": "示例卫生服务中心",
				"offers":   "每月一个上午，两位医生。",
				"scheme":   "每月第一个周三在活动室义诊。",
				"funding":  "不需要",
				"owner":    "居委会卫生委员",
			},
		},
		{
			template: "fund",
			by:       "sq0101.jing",
			texts: words{
				"matter":  "老楼加装楼道扶手",
				"purpose": "给没有电梯的六栋楼装扶手。",
				"scheme":  "六栋楼共装扶手 420 米。",
				"owner":   "居委会副主任",
				"items":   "材料和安装。",
			},
		},
		{
			template: "recruitment",
			by:       "jd01.jin",
			texts: words{
				"batch":  "2026 年秋季",
				"reason": "两人退休，一人调离。",
				"terms":  "大专以上学历，笔试加面试。",
				"apply":  "到街道服务大厅报名",
				"list":   "示例-甲（2026001）",
			},
		},
		{
			template: "transfer",
			by:       "sq0101.jing",
			texts: words{
				"member":      "示例-林迁",
				"ethnicity":   "汉族",
				"destination": "石榴巷社区党总支",
				"dues":        "2026 年 8 月",
			},
		},
		{
			template: "survey",
			by:       "jd01.jin",
			texts: words{
				"theme":    "物业服务",
				"method":   "每栋楼随机抽五户，无记名。",
				"findings": "希望多清几次楼道。",
				"measures": "楼道改为每周清两次。",
			},
		},
	}
}

// Library plays the usual path of each of the ten templates that have a sample case, and prints the transcripts.
func Library(ctx context.Context, base string, out io.Writer) error {
	p := newPlayer(ctx, base, out)
	for _, s := range templateSamples() {
		w := p.newWalk(s)
		fmt.Fprintf(out, "\n%s\n", w.def.Name)
		if err := runSteps(w.fileCase, w.playToEnd, p.expectEventLogIntact); err != nil {
			return errors.Join(append(p.mismatches, fmt.Errorf("%s：%w", w.def.Name, err))...)
		}
	}
	return errors.Join(p.mismatches...)
}

// walk plays a sample along the first path that checker.Check finds.
type walk struct {
	*player
	sample
	community    string // the community that the form names
	def          *flow.Definition
	way          flow.Way
	filed        calendar.Date
	form         map[string]any
	stepsByRound map[string]flow.Step // all holders in one round give the same answer
}

func (p *player) newWalk(s sample) *walk {
	def := library.Template(s.template).Expand()
	return &walk{
		player:       p,
		sample:       s,
		community:    "0101",
		def:          def,
		way:          checker.Check(def).Ways[0],
		form:         map[string]any{},
		stepsByRound: map[string]flow.Step{},
	}
}

// fillForm rebuilds w.form from values. Fields of stage ("" is the filing) get samples, others keep their value; login
// uploads the files.
func (w *walk) fillForm(values flow.Values, stage, login string) error {
	now, err := w.now()
	form := map[string]any{}
	for _, v := range values {
		f := w.def.Field(v.Name)
		units := map[procedure.Level]string{
			procedure.Community:  w.community,
			procedure.Street:     "XW-01",
			procedure.Department: "XW-WJJ",
		}
		switch text := w.texts[v.Name]; {
		case f == nil || f.Computed != nil: // the day of filing, and what the server computes
		case f.At != stage:
			form[f.Name] = w.form[f.Name]
		case text != "":
			form[f.Name] = text
		case f.Type == procedure.FieldNumber || f.Type == procedure.FieldMoney:
			form[f.Name], _ = strconv.Atoi(v.Is) // the checker has written it
		case f.Happened != "":
			form[f.Name] = calendar.DateOf(now)
		case f.Type == procedure.FieldDate:
			day := calendar.DateOf(now)
			if bound, ok := form[f.Within].(calendar.Date); ok && bound.After(day) {
				day = bound
			}
			form[f.Name] = day.AddDays(21)
			decisive, err := calendar.ParseDate(v.Is)
			if err == nil && (f.Ahead == nil || decisive.After(day.AddDays(21))) {
				form[f.Name] = decisive // a condition or a computed field reads it
			}
		case f.Type == procedure.FieldUnit:
			form[f.Name] = units[f.Level]
		case f.Type == procedure.FieldUnits:
			form[f.Name] = []string{units[f.Level]}
		case f.Type == procedure.FieldYes:
			form[f.Name] = true
		case f.Type == procedure.FieldChoice:
			form[f.Name] = v.Is
		case f.Type == procedure.FieldChoices:
			form[f.Name] = slicex.Map(v.Chosen, func(c flow.Choice) string { return c.Title })
		case f.Type == procedure.FieldID || f.Type == procedure.FieldAccount || f.Type == procedure.FieldRows:
			form[f.Name] = w.def.SampleFor(*f, values, w.filed)
		case f.Type == procedure.FieldFile:
			file, failed := w.attachTitled(login, f.Title)
			form[f.Name], err = []string{file}, errors.Join(err, failed)
		case f.Type == procedure.FieldPhone:
			form[f.Name] = "13900000000"
		case !f.Optional:
			form[f.Name] = "示例"
		}
	}

	w.form = form
	return err
}

// fileCase shifts the dates of the path w.way to today, fills the form so that the case takes that path,
// and files the case.
func (w *walk) fileCase() error {
	now, err := w.now()
	if err != nil {
		return err
	}
	w.filed = calendar.DateOf(now)
	w.way = checker.ShiftToToday(w.def, w.way, w.filed)
	if err := w.fillForm(w.way.Form, "", w.by); err != nil {
		return err
	}
	return w.fileStep(w.by, kindOf(w.template), w.form)()
}

// answerNext answers the first open task in d for which the path w.way has an answer, and reports whether it found one.
// It consumes steps.
func (w *walk) answerNext(d apiclient.CaseDetail) (bool, error) {
	for _, t := range d.Tasks {
		round := fmt.Sprint(t.Stage, "#", t.Round)
		i := slices.IndexFunc(w.way.Steps, func(s flow.Step) bool { return s.Line == t.Stage })
		if _, known := w.stepsByRound[round]; !known && i >= 0 {
			w.stepsByRound[round] = w.way.Steps[i]
			w.way.Steps = slices.Delete(w.way.Steps, i, i+1)
		}
		if o := t.Options; len(o) > 0 && o[0].Answer == flow.FileChild {
			w.stepsByRound[round] = flow.Step{Result: flow.Result{Answer: flow.FileChild}}
		}
		step, known := w.stepsByRound[round]
		if known && t.State == record.TaskOpen && step.Answer != procedure.Silent {
			return true, w.answerTask(t, step)
		}
	}
	return false, nil
}

// answerTask answers a task as its holder, with the answer of step and whatever that answer requires.
func (w *walk) answerTask(t record.Task, step flow.Step) error {
	people := People()
	holding := func(is func(Seat) bool) Person {
		return people[slices.IndexFunc(people, func(p Person) bool { return is(p.Posts[0]) })]
	}
	login, body := holding(func(s Seat) bool { return s == Seat{t.Holder.Unit, t.Holder.Role} }).Login, map[string]any{}
	if step.Answer == flow.FileChild { // the template supplies all that the child requires
		return w.answerWithBody(login, t.Stage, step.Answer, body)
	}

	a := w.def.Stage(t.Stage).Answer(step.Answer)
	if a.Opinion {
		body["opinion"] = "情况属实。"
	}

	if a.Names != nil {
		body["target"] = map[string]any{
			"unit": holding(func(s Seat) bool { return s.Role == a.Names.Role }).Posts[0].Unit,
			"role": a.Names.Role,
		}
	}

	if step.Form != nil {
		if err := w.fillForm(step.Form, t.Stage, login); err != nil {
			return err
		}
		body["form"] = w.form
	}

	if a.Attachment {
		file, err := w.attachTitled(login, t.Title)
		body["files"] = []string{file}
		if err != nil {
			return err
		}
	}

	return w.answerWithBody(login, t.Stage, step.Answer, body)
}

// attachTitled uploads a sample PDF that is named after title, and returns the attachment's id.
func (w *walk) attachTitled(login, title string) (string, error) {
	return w.uploadSamplePDF(login, strings.ReplaceAll(title, "/", "／")+".pdf")
}

// fetchAndAnswerNext fetches the case, and answers its next open task on the path, if there is one.
func (w *walk) fetchAndAnswerNext() error {
	d, err := w.getTasksAndWaits()
	if err != nil {
		return err
	}
	_, err = w.answerNext(d)
	return err
}

// playToEnd answers tasks and skips waits until the case ends or waits for a child case. An end other than
// Completed is a mismatch.
func (w *walk) playToEnd() error {
	for {
		d, err := w.getCase()
		if err != nil {
			return err
		}

		if !d.Case.State.Open() {
			w.logf("%s", d.Sentence.Text)
			w.expect("结束状态", d.Case.State, procedure.Completed)
			return nil
		}

		answered, err := w.answerNext(d)
		if err != nil {
			return err
		}
		if answered {
			continue
		}

		if slices.ContainsFunc(d.Waits, func(wait record.Wait) bool {
			return wait.Closed == nil && wait.What == procedure.WaitChild
		}) {
			w.logf("%s", d.Sentence.Text) // votes and elections have stories of their own
			return nil
		}

		if err := w.skipWait(d); err != nil {
			return err
		}
	}
}

// skipWait advances the clock past the case's earliest wait, and waits for the case's next event.
func (w *walk) skipWait(d apiclient.CaseDetail) error {
	now, err := w.now()
	if err != nil {
		return err
	}

	open := slices.DeleteFunc(d.Waits, func(wait record.Wait) bool { return wait.Closed != nil || wait.Until == nil })
	if len(open) > 0 {
		first := slices.MinFunc(open, func(a, b record.Wait) int { return a.Until.Compare(*b.Until) })
		if first.Until.After(now) {
			w.logf("等%s", first.For)
			if err := w.setClock(first.Until.Add(9 * time.Hour)); err != nil {
				return err
			}
		}
	}

	return apiclient.WaitUntil(w.ctx, "下一步", func() (bool, error) {
		later, err := w.getCase()
		return later.Case.Seq > d.Case.Seq, err
	})
}

// answerAllToday answers every task on the path that can be answered without advancing the clock.
func (w *walk) answerAllToday() error {
	now, err := w.now()
	if err != nil {
		return err
	}
	return apiclient.WaitUntil(w.ctx, "今天的待办", func() (bool, error) {
		for {
			d, err := w.getTasksAndWaits()
			if err != nil {
				return false, err
			}
			if answered, err := w.answerNext(d); err != nil || !answered {
				over := func(wait record.Wait) bool {
					return wait.Closed == nil && wait.Until != nil && !wait.Until.After(now)
				}
				return !slices.ContainsFunc(d.Waits, over), err // the case has yet to notice that a wait is over
			}
		}
	})
}

// planTemplateCases schedules a case for each of templateSamples, a second matching case, and three residents' reports.
// Cases that registers and indicators count start early enough to be counted; the others advance only a step or two.
func (a *agenda) planTemplateCases() {
	weeks := map[string][]int{
		"deliberation": {11, 14, 17, 20},
		"appraisal":    {16, 19, 20},
		"major":        {19},
		"pairing":      {20},
		"conference":   {16, 19},
		"survey":       {16, 19, 20},
	}

	for i, s := range templateSamples() {
		w := a.newStory().newWalk(s)
		active, early := weeks[s.template]
		if !early {
			a.planInWeek(lastWeek, w.fileCase)
			if i%2 == 1 || s.template == "fund" || s.template == "transfer" {
				a.planInWeek(lastWeek, w.fetchAndAnswerNext)
			}
			continue
		}
		a.planInWeek(active[0], w.fileCase)
		for _, n := range active {
			a.planInWeek(n, w.answerAllToday)
		}
	}

	matched := a.newStory().newWalk(sample{
		template: "matching",
		by:       "sq0101.tao",
		texts: map[string]string{
			"matter":   "暑期课业辅导",
			"needs":    "双职工的孩子白天没有人照看。",
			"provider": "示例师范学院",
			"offers":   "每周三个下午，四名学生。",
			"scheme":   "在活动室开辅导班。",
			"funding":  "不需要",
			"owner":    "居委会文教委员",
		},
	})

	a.planInWeek(19, matched.fileCase, matched.answerAllToday)
	for i, r := range []struct{ topic, what, place string }{
		{topic: "垃圾、卫生", what: "装修垃圾堆了一个星期。", place: "5 号楼北侧"},
		{topic: "道路、绿化、设施损坏", what: "人行道的砖翘起来了，已经绊倒过人。", place: "小区南门外"},
		{topic: "停车、占道", what: "消防通道上天天停着车。", place: "2 号楼和 3 号楼之间"},
	} {
		p := a.newStory()
		a.planInWeek(
			lastWeek-2+min(2*i, 2),
			p.reportStep(map[string]any{
				"topic":     r.topic,
				"what":      r.what,
				"community": "0101",
				"place":     r.place,
				"phone":     "13800000000",
			}, new(apiclient.ReportReceipt)),
			p.answerStep("grid", "up", "网格上处理不了。", "wg0101.gu"),
		)
		switch i {
		case 0:
			a.planInWeek(lastWeek-2, p.answerStep("local", "solved", "已经运走。", "sq0101.tao"),
				p.answerStep("callback", "satisfied", "上门回访，居民满意。", "cy.ye"))
		case 1:
			a.planInWeek(lastWeek, p.answerStep("local", "up", "人行道归市政管。", "sq0101.tao"))
		}
	}
}
