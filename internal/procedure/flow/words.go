package flow

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// This file describes the steps (lines) of a definition in plain Chinese. The functions run while the definition is
// being edited, so they tolerate missing parts.

// Wording is one line of the order in words.
type Wording struct {
	Line    string   `json:"line"`
	No      string   `json:"no" doc:"the line's number: 3, and within it 3.1"`
	Depth   int      `json:"depth"`
	Text    string   `json:"text"`
	Answers []string `json:"answers" doc:"the answers of a stage, with where each leads"`

	Means  []Meaning `json:"means,omitempty" enum:"consent,refusal,return,done" doc:"the meaning of each answer of a stage: declared, or else guessed"`
	Letter *Issue    `json:"letter,omitempty" doc:"the letter of an end, with its defaults filled in"`
}

// Words returns a numbered Chinese description of each line of the definition, including nested lines.
func (d *Definition) Words() []Wording {
	all := []Wording{}
	d.forEachNumbered(d.Order, "", 0, func(l Line, no string, depth int) {
		all = append(all, Wording{
			Line:    l.Name,
			No:      no,
			Depth:   depth,
			Text:    d.DescribeCondition(l.When) + d.DescribeLine(l) + d.describeLetterMeaning(l),
			Answers: d.describeAnswers(l),
			Means:   d.MeaningsOf(l),
			Letter:  d.closingIssue(l.End),
		})
	})
	return all
}

// forEachNumbered calls each for every line of a list and its nested lists, with the line's outline number (3.1) and
// depth. above is the prefix of the numbers.
func (d *Definition) forEachNumbered(list []Line, above string, depth int, each func(l Line, no string, depth int)) {
	for i, l := range list {
		no := above + strconv.Itoa(i+1)
		each(l, no, depth)
		for n, inner := range l.Lists() {
			lane := phrase.If(len(l.Side) > 0, string([]rune("甲乙丙丁戊己庚辛壬癸")[n%10]))
			d.forEachNumbered(inner, no+lane+".", depth+1, each)
		}
	}
}

// DisplayName returns the Chinese name of a field, line or assignee, for messages.
func (d *Definition) DisplayName(name string) string {
	f, l := cmp.Or(d.Field(name), d.FindFigure(name)), d.Line(name)
	switch {
	case f != nil:
		return "「" + f.Title + "」"
	case name == CaseFiler:
		return "发起人"
	case name == Back:
		return "原流程"
	case l == nil && d.FindNaming(name) != nil:
		return d.FindNaming(name).assigneeTitle()
	case l == nil:
		return "「？」"
	case l.Ask != nil:
		return "「" + l.Ask.Title + "」"
	case l.Open != nil && l.Open.Title != "":
		return "「" + l.Open.Title + "」"
	case l.Call != nil:
		return "「" + l.Call.Title + "」"
	case l.Go != "":
		return "「跳转」"
	}

	words := []rune(d.DescribeLine(*l))
	if len(words) > 18 {
		words = append(words[:17], '…')
	}
	return "〈" + string(words) + "〉"
}

// DescribeLine returns what a line does, in Chinese.
func (d *Definition) DescribeLine(l Line) string {
	switch {
	case l.Call != nil:
		return d.describeCall(*l.Call)
	case l.Ask != nil && l.Ask.Anytime:
		return l.Ask.Title + "（" + phrase.If(!d.StartsEarly(l), "执行期间") + "随时由" +
			phrase.Join(l.Ask.Starters(), d.DescribeWho) + "发起" + d.describeUpdates(l.Ask) + "）"
	case l.Ask != nil && l.Ask.System != "":
		return l.Ask.Title + "（等待「" + l.Ask.System + "」答复，" + d.describeDeadline(l.Ask) + "，由" +
			d.DescribeWho(l.Ask.Who) + "跟进）"
	case l.Ask != nil:
		return l.Ask.Title + "（" + d.DescribeWho(l.Ask.Who) + l.Ask.DescribeSigning() + "，" +
			d.describeDeadline(l.Ask) +
			phrase.If(len(d.FieldsAskedAt(l.Name)) > 0 && d.DescribeSets(l.Name) != "", "，"+d.DescribeSets(l.Name)) +
			d.describeUpdates(l.Ask) + "）"
	case len(l.Side) > 0:
		return fmt.Sprintf("%d 个分支同时办理", len(l.Side))
	case l.Each != nil:
		return d.FieldDisplayName(l.Each.Of) + "中的各单位同时办理"
	case l.Every != nil:
		return phrase.If(l.Every.From != "", "自"+d.FieldDisplayName(l.Every.From)+"起，") +
			fmt.Sprintf("每隔 %s办理一次，共 %d 次", l.Every.Period.Length(), l.Every.Times) +
			phrase.If(l.Every.Separate, "，各期分别保存")
	case l.Show != nil && l.Show.For != nil:
		return fmt.Sprintf("公示 %s：%s", l.Show.For.Length(), d.describeText(l.Show.Title)) + d.describeObjections(l)
	case l.Show != nil:
		return "公告：" + d.describeText(l.Show.Title)
	case l.Copy != nil:
		return "抄送" + d.DescribeWho(l.Copy.Who) + "：" + d.describeText(l.Copy.Why)
	case l.Wait != nil && l.Wait.For != nil:
		return fmt.Sprintf("等待 %s：%s", l.Wait.For.Length(), l.Wait.Title)
	case l.Wait != nil:
		return "等待至" + d.FieldDisplayName(l.Wait.Until) + phrase.If(l.Wait.Through, "当日结束") + "：" + l.Wait.Title
	case l.Clock != nil:
		return d.describeClockAct(*l.Clock)
	case l.Issue != nil:
		return "出具文书：" + d.describeText(l.Issue.Title)
	case l.Enter != nil:
		return strings.TrimSuffix("记入台账「"+l.Enter.Register+"」："+l.Enter.State, "：")
	case l.Open != nil:
		return d.describeOpenLine(*l.Open)
	case l.Phase != "":
		return "转入执行：" + d.describeText(l.Phase)
	case l.Go == Back:
		return "变更完成，本办件继续执行"
	case l.Go != "":
		return "转到" + d.DisplayName(l.Go)
	case l.End != nil:
		return l.End.State.Ending() + "：" + d.describeText(l.End.Text) + phrase.If(l.End.Letter != nil, "（书面告知）")
	}
	return "尚未设置"
}

var signWords = map[procedure.Sign]string{
	procedure.All:     "会签",
	procedure.Any:     "中任一方",
	procedure.InTurn:  "依次",
	procedure.Collect: "分别提出意见",
}

// TypeWords are the Chinese names of the field types.
var TypeWords = map[procedure.FieldType]string{
	procedure.FieldText:    "单行文字",
	procedure.FieldLong:    "多行文字",
	procedure.FieldPhone:   "电话",
	procedure.FieldNumber:  "数字",
	procedure.FieldMoney:   "金额",
	procedure.FieldDate:    "日期",
	procedure.FieldChoice:  "单选",
	procedure.FieldYes:     "勾选",
	procedure.FieldUnit:    "单个单位",
	procedure.FieldUnits:   "多个单位",
	procedure.FieldChoices: "多选",
	procedure.FieldID:      "身份证号码",
	procedure.FieldAccount: "银行账号",
	procedure.FieldRows:    "表格",
	procedure.FieldFile:    "上传材料",
}

// FieldDisplayName returns how a message names a field or a figure, even one that does not exist.
func (d *Definition) FieldDisplayName(name string) string {
	if d.Field(name) == nil && d.FindFigure(name) == nil {
		return "「？」"
	}
	return d.DisplayName(name)
}

func (d *Definition) describeDeadline(s *Stage) string {
	switch {
	case s.On != "":
		return d.ClockDisplayName(s.On) + "内"
	case s.Due != "":
		return d.FieldDisplayName(s.Due) + "前"
	case len(s.Within) > 0:
		return d.describePeriods(s.Within) + "内"
	}
	return "不设期限"
}

func (d *Definition) describePeriods(periods []Period) string {
	var parts []string
	for _, p := range periods {
		switch {
		case len(p.When) > 0:
			parts = append(parts, d.DescribeTests(p.When)+"的 "+p.Length().String())
		case len(periods) > 1:
			parts = append(parts, "其他 "+p.Length().String())
		default:
			parts = append(parts, p.Length().String())
		}
	}
	return strings.Join(parts, "，")
}

// ClockDisplayName returns how a message names a clock.
func (d *Definition) ClockDisplayName(name string) string {
	if clock := d.Clock(name); clock != nil {
		return "「" + clock.Title + "」"
	}
	return "原环节的期限"
}

func (d *Definition) describeClockAct(a Act) string {
	words := map[Verb]string{Start: "起算", Stop: "结束", Pause: "暂停", Resume: "恢复", Extend: "延长"}[a.Do] +
		d.ClockDisplayName(a.Clock)
	if a.By != nil && a.Do == Extend {
		words += " " + a.By.Length().String()
	}
	return words
}

// describeText replaces the variables of a text by their Chinese names in brackets.
func (d *Definition) describeText(text string) string {
	return ReplaceVariables(text, func(name string) string {
		switch f, s := cmp.Or(d.Field(name), d.FindFigure(name)), d.Stage(name); {
		case f != nil:
			name = f.Title
		case s != nil:
			name = s.Title + "的答复"
		case d.FindNaming(name) != nil:
			name = d.FindNaming(name).assigneeTitle()
		case d.Line(name) != nil && d.Line(name).Open != nil:
			name = d.Line(name).Open.Name() + "的结果"
		case name == Unit:
			name = "当前单位"
		case name == CaseFiler:
			name = "发起人"
		case d.DescribeDottedName(name) != "":
			name = d.DescribeDottedName(name)
		case name == Round:
			name = "期数"
		}
		return "〔" + name + "〕"
	})
}

// DescribeCondition returns the Chinese words that introduce a step with these tests, or "" if there are none.
func (d *Definition) DescribeCondition(tests []Test) string {
	return phrase.If(len(tests) > 0, "如果"+d.DescribeTests(tests)+"：")
}

// DescribeTests returns in Chinese that all these tests hold.
func (d *Definition) DescribeTests(tests []Test) string {
	parts := slicex.Map(tests, func(t Test) string { return d.describeWithAlternatives(t, len(tests) == 1) })
	return strings.Join(parts, "并且")
}

func (d *Definition) describeTest(t Test) string {
	of := d.DisplayName(t.Of)
	f := d.Field(t.Of)
	s := d.Stage(t.Of)

	either := func(holds, fails string) string {
		if t.Not {
			return of + fails
		}
		return of + holds
	}

	switch {
	case t.AtLeast != nil || t.MoreThan != nil:
		return of + describeThreshold(t, *cmp.Or(f, &Field{}))
	case t.Before != nil || t.After != nil:
		return of + d.describeDateTest(t)
	case t.Share != nil:
		base := d.FieldDisplayName(t.Share.Of) +
			phrase.If(t.Share.Num != t.Share.Den, fmt.Sprintf("的 %d/%d", t.Share.Num, t.Share.Den))
		if t.Share.Strict {
			return either("超过", "未超过") + base
		}
		return either("达到", "未达到") + base
	case f != nil && f.Type == procedure.FieldYes:
		return either("已勾选", "未勾选")
	case f != nil && f.Type == procedure.FieldChoices:
		return either("包含"+strings.Join(t.Is, "或"), "不含"+strings.Join(t.Is, "、"))
	}

	is := slices.Clone(t.Is)
	for i, code := range is {
		switch {
		case t.Of == CaseFiler:
			is[i] = d.PostTitle(procedure.Role(code))
		case s != nil && s.Answer(procedure.Answer(code)) != nil:
			is[i] = s.Answer(procedure.Answer(code)).summary()
		case s != nil:
			is[i] = Answer{Answer: procedure.Answer(code)}.summary()
		case f == nil:
			is[i] = procedure.CaseState(code).Ending()
		}
	}

	return either("是", "不是") + strings.Join(slices.Compact(is), "或")
}

func (d *Definition) describeAnswers(l Line) []string {
	s := l.Ask
	all := []string{}
	if s == nil {
		return all
	}

	to := func(name string) string {
		switch name {
		case "", Onward:
			return "下一步"
		case Back:
			return "返回原环节"
		}
		return d.DisplayName(name)
	}

	for _, a := range s.Answers {
		parts := append([]string{d.DescribeCondition(a.When) + a.Label}, d.describeRevisionOrJoin(a)...)
		for _, act := range a.Clocks {
			parts = append(parts, d.describeClockAct(act))
		}
		words := strings.Join(append(parts, to(a.Then)), " → ")
		all = append(all, words+phrase.If(a.Aside, "，本环节继续计时")+phrase.If(a.SkipsForm, "，无需填表"))
	}

	if s.Supplement != nil {
		all = append(all, d.describeSupplement(l))
	}
	for _, back := range s.Back {
		all = append(all, "退回 → "+d.DisplayName(back))
	}

	if s.Silence != "" {
		all = append(all,
			d.DescribeCondition(s.SilenceWhen)+"到期未答复"+phrase.If(s.Coauthor, "，视为同意公开")+" → "+to(s.Silence))
	}
	return all
}

// Summarize describes the path w in Chinese: the form values that conditions read, the answers other than a stage's
// first, and the end.
func (d *Definition) Summarize(w Way) string {
	d = d.Expand()
	if clock := d.Clock(w.Overdue); clock != nil {
		return "超过「" + clock.Title + "」仍未办理"
	}

	var parts []string
	chosen := func(form Values, stage string) {
		for _, v := range form {
			f := d.Field(v.Name)
			if f != nil && f.At == stage && d.HasLine(func(l *Line) bool {
				return slices.ContainsFunc(FlattenTests(d.TestsOf(*l)), func(t Test) bool { return t.Of == v.Name })
			}) {
				parts = append(parts, f.Title+"："+form.Fill("{"+v.Name+"}"))
			}
		}
	}

	if filer := w.Form.Get(CaseFiler); slices.Contains(d.TestedFilers(), procedure.Role(filer.Is)) {
		parts = append(parts, filer.Text+"发起")
	}
	chosen(w.Form, "")

	for _, step := range w.Steps {
		chosen(step.Form, step.Line)
		switch s := d.Stage(step.Line); {
		case step.CutOff:
			parts = append(parts, "最后期限届满时仍有环节未办理")
		case step.Answer == procedure.NoAnswer, s == nil && step.Answer == Unopposed:
		case s == nil && step.Answer == Opposed:
			parts = append(parts, "公示有异议")
		case s == nil:
			parts = append(parts, "子办件"+procedure.CaseState(step.Answer).Ending())
		case step.Answer == procedure.Return:
			parts = append(parts, s.Title+"退回"+d.DisplayName(step.ReturnTo))
		case step.Answer == procedure.Silent:
			parts = append(parts, s.Title+"未答复")
		case step.Answer != s.Answers[0].Answer || s.Anytime:
			parts = append(parts, s.Title+"「"+strings.TrimSuffix(s.Answer(step.Answer).Label, "…")+"」")
		}
	}

	if len(parts) == 0 {
		parts = []string{"正常办理"}
	}
	return strings.Join(slices.Compact(parts), "，") + " → " + d.Line(w.End).End.State.Ending()
}

// describeRepetitions returns, for each `every` line of the order, what happens when one of its periods has passed.
func (d *Definition) describeRepetitions() map[string]string {
	words := map[string]string{}
	for _, l := range d.Order {
		if l.Every != nil && len(l.Every.Do) > 0 && l.Every.Do[0].Ask != nil {
			words[l.Name] = "办理「" + l.Every.Do[0].Ask.Title + "」"
		}
	}
	return words
}
