package notify

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"text/template"
	"text/template/parse"
	"time"
	"unicode"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/plaintext"
	"gongzhi/internal/slicex"
)

// Template is the text of a kind of message. It may use these text/template actions: fields, if, and range over
// .Items.
type Template struct {
	Kind    Kind   `json:"kind"`
	Subject string `json:"subject"`
	Text    string `json:"text"`
}

// Edit is a template as an administrator saved it. One that was reset has no text, and the default applies.
type Edit struct {
	Template
	By     string
	ByName string
	At     time.Time // case time
}

// Fields is the data that a template may use.
type Fields struct {
	Name     string // the recipient
	For      string // whose post is looked after (代理), or empty
	Case     string // number
	Title    string // the title of the case
	Task     string
	Subject  string // the subject of the task: 2026年10月
	Day      string // the last day of the period
	Who      string // the holder who is late
	From     string // who urged, moved or copied
	Remark   string // why a copy is sent, or what has happened
	Filed    string // 您发起 (filed by you), or 您的岗位发起 (filed by your post)
	State    string // such as 已办结 (completed)
	Silent   int64  // voters without a ballot
	Building string
	Items    []Fields // the items of a digest; the communities of a reminder before terms end
	More     int      // how many lines a digest does not list
}

// FieldNames lists the fields for the page of templates, with what they mean.
func FieldNames() []FieldName {
	return []FieldName{
		{"Name", "收信人"},
		{"For", "委托人（收信人不是代理人时为空）"},
		{"Case", "办件编号"},
		{"Title", "办件标题"},
		{"Task", "环节"},
		{"Subject", "待办所属期间"},
		{"Day", "到期日"},
		{"Who", "超期未办的单位或人员"},
		{"From", "催办人、转办人或抄送人"},
		{"Remark", "说明"},
		{"State", "结果"},
		{"Silent", "未表决户数"},
		{"Building", "楼栋"},
		{"Items", "明细条目（汇总、届满提醒）"},
		{"More", "汇总中未列出的件数"},
		{"Filed", "“您发起”或“您的岗位发起”"},
	}
}

// FieldName is a field of a template and what it means.
type FieldName struct {
	Field string `json:"field"`
	Means string `json:"means"`
}

// The parts that the default templates share. Subject and For are sentences of their own, so that brackets never nest.
const (
	ofTask    = "{{.Case}}「{{.Title}}」的「{{.Task}}」"
	dueDay    = "{{with .Day}}，{{.}}到期{{end}}。"
	aboutWhat = "{{with .Subject}}{{.}}。{{end}}"
	remark    = "{{with .Remark}}{{.}}。{{end}}"
	reported  = "{{if .Day}}已于 {{.Day}} 到期，{{.Who}}没有按期办理{{else}}还在等{{.Who}}办理{{end}}，现向您上报。{{with .Remark}}{{.}}。{{end}}"
	prepared  = "{{with .Case}}办件 {{.}} 的办理意见{{else}}{{with .Subject}}{{.}}{{else}}一份申请{{end}}{{end}}"
	onBehalf  = "{{with .For}}您是{{.}}的代理人。{{end}}"
	lineList  = "\n{{range .Items}}· {{.Remark}}。\n{{end}}{{with .More}}另有 {{.}} 件没有列出。\n{{end}}"
)

// ifOfMeeting opens the words for the results of a meeting, whose message has a subject and no case.
const ifOfMeeting = "{{if and .Subject (not .Case)}}"

// defaults holds the built-in subject and text by kind. Every kind can go to a robot, which may filter by keyword or
// be a program, so these words and the shared parts stay.
var defaults = map[Kind][2]string{
	Opened: {
		"新待办：{{.Title}}",
		"{{.Name}}，您{{with .For}}代{{.}}{{end}}有一件新待办：" + ofTask + dueDay + aboutWhat + remark,
	},
	Moved: {"待办转来：{{.Title}}", "{{.Name}}，{{.From}}把 " + ofTask + "转给您" + dueDay + onBehalf},
	Reopened: {
		"待办重新开启：{{.Title}}",
		"{{.Name}}，" + ofTask + "已撤回，重新由您{{with .For}}代{{.}}{{end}}办理" + dueDay,
	},
	Early: {
		"即将到期：{{.Title}}",
		"{{.Name}}，" + ofTask + "将于 {{.Day}} 到期，请安排办理。" + aboutWhat + onBehalf,
	},
	Yellow: {
		"黄牌：{{.Title}}",
		"{{.Name}}，" + ofTask + "将于 {{.Day}} 到期，已亮黄牌，请尽快办理。" + aboutWhat + onBehalf,
	},
	Due: {"今天到期：{{.Title}}", "{{.Name}}，" + ofTask + "今天到期，期限至 {{.Day}}。" + aboutWhat + onBehalf},
	Red: {
		"红牌：{{.Title}}",
		"{{.Name}}，" + ofTask + "已于 {{.Day}} 到期，亮红牌，请立即办理。" + aboutWhat + onBehalf,
	},
	Escalated: {"{{if .Day}}超期{{end}}上报：{{.Title}}", "{{.Name}}，" + ofTask + reported + aboutWhat + onBehalf},
	Urged:     {"催办：{{.Title}}", "{{.Name}}，{{.From}}请您尽快办理 " + ofTask + dueDay + onBehalf},
	Copied: {
		"抄送：{{.Title}}",
		"{{.Name}}，{{.From}}把 {{.Case}}「{{.Title}}」抄送给您，请查阅。{{with .Remark}}{{.}}。{{end}}" + onBehalf,
	},
	Order: {"请照此办理：{{.Title}}", "{{.Name}}，{{.Case}}「{{.Title}}」：{{.Remark}}。" + onBehalf},
	Closed: {
		"办件结束：{{.Title}}",
		"{{.Name}}，{{.Filed}}的 {{.Case}}「{{.Title}}」{{.State}}{{with .Remark}}：{{.}}{{end}}。",
	},
	Vote: {
		"请入户提醒：{{.Title}}",
		"{{.Name}}，「{{.Title}}」的表决（{{.Case}}）{{with .Building}}{{.}} 栋{{end}}还有 {{.Silent}} 户没有表决，请提醒。",
	},
	TermEnds: {
		"届满提醒：{{len .Items}} 个社区",
		"{{.Name}}，以下社区居民委员会的任期将满，请安排换届选举{{with .For}}（代{{.}}）{{end}}：\n{{range .Items}}· {{.Title}}，{{.Day}}届满\n{{end}}",
	},
	Owing: {
		"合同到期：{{.Title}}",
		"{{.Name}}，购买服务合同「{{.Title}}」：{{.Task}}，期限到 {{.Day}} 为止，请安排办理。" + onBehalf,
	},
	Funding: {
		"请复核合同：{{.Title}}",
		"{{.Name}}，{{.From}}登记了{{.Task}}（「{{.Title}}」），" +
			"{{with .Remark}}{{.}}{{else}}复核同意以后才生效{{end}}。请打开这份合同办理。",
	},
	Payment: {
		"付款有疑点：{{.Title}}",
		"{{.Name}}，{{.From}}为「{{.Title}}」登记的付款有疑点，请您查阅。{{with .Remark}}{{.}}。{{end}}",
	},
	Irregular: {
		"{{if .Case}}不合规情形{{else}}合同台账有疑点{{end}}：{{.Title}}",
		"{{.Name}}，{{.From}}为「{{.Title}}」登记的情况{{if .Case}}不符合规定{{else}}不符合规定或属事后补录{{end}}，" +
			"系统已如实记录，请您打开{{if .Case}}办件{{else}}合同{{end}}查阅。",
	},
	Written: {
		"供应商来函：{{.Title}}",
		"{{.Name}}，供应商对 {{.Case}}「{{.Title}}」发来{{.Task}}，请打开办件，按期答复。" + onBehalf,
	},
	Mandate: {
		"请核实供应商：{{.Title}}",
		"{{.Name}}，有供应商的{{.Task}}等您核实，请打开「供应商」办理。" + onBehalf,
	},
	Prepared: {
		ifOfMeeting + "会议结果等您确认{{else}}代拟稿等您签发{{end}}",
		"{{.Name}}，{{.From}}" + ifOfMeeting + "登记了{{.Subject}}，等您确认，请核对后确认或者退回。" +
			"{{else}}代拟了" + prepared + "，请到工作台签发或者退回。{{end}}" + onBehalf,
	},
	Returned: {"代拟稿被退回", "{{.Name}}，{{.From}}退回了您代拟的" + prepared + "，请到工作台查看要改什么。"},
	Review: {
		"请复核：{{.Title}}",
		"{{.Name}}，{{.From}}提出了「{{.Title}}」，复核以后才生效。请到「运行监控」的「待复核的事项」里办理。",
	},
	Verify: {
		"请核实本人：{{.Title}}",
		"{{.Name}}，「{{.Title}}」须由两个人办理，{{.From}}的账号是别人新建或者重置的，现在办不下去。请向本人问明，再到「管理」的「身份核实」里确认。",
	},
	Reset: {
		"您的账号已被{{.Title}}",
		"{{.Name}}，{{.From}}为您的账号办理了「{{.Title}}」。不是您要求的，请马上告诉审计或者运行监控。",
	},
	System: {"对接系统「{{.Title}}」需要处理", "{{.Name}}，您负责的对接系统「{{.Title}}」{{.Remark}}。"},
	Digest: {
		"今日汇总：{{len .Items}} 件即将到期",
		"{{.Name}}，您有 {{len .Items}} 件待办即将到期：\n{{range .Items}}· " + ofTask + "，{{.Day}}到期。" +
			aboutWhat + "\n{{end}}",
	},

	Feedback: {
		"有投诉建议等您答复",
		"{{.Name}}，编号 {{.Title}} 的投诉建议等您答复{{with .Remark}}，{{.}}{{end}}。请打开「投诉建议」办理。",
	},
	FeedbackAnswer: {
		"您的投诉建议已答复",
		"{{.Name}}，您提的投诉建议（编号 {{.Title}}）已经答复，请打开「投诉建议」查看。",
	},

	Lapsed: {
		"逾期未反馈：{{.Title}}",
		"{{.Name}}，" + ofTask + "已于 {{.Day}} 到期，记为逾期未反馈，不用再办。" + aboutWhat + onBehalf,
	},
	Update: {
		"办件进展：{{.Title}}",
		"{{.Name}}，{{with .Subject}}{{.}}{{else}}{{.Filed}}{{end}}的 {{.Case}}「{{.Title}}」：{{.Remark}}。" +
			onBehalf,
	},
	Delayed: {"办件延误：{{.Title}}", "{{.Name}}，{{.Filed}}的 {{.Case}}「{{.Title}}」：{{.Remark}}。" + onBehalf},
	Decided: {
		"已有结果：{{.Title}}",
		"{{.Name}}，{{with .Subject}}{{.}}的 {{end}}{{.Case}}「{{.Title}}」已有结果：{{.Remark}}。" + onBehalf,
	},
	Ended:    {"已结束：{{.Title}}", "{{.Name}}，{{.Case}}「{{.Title}}」已结束：{{.Remark}}。" + onBehalf},
	Daily:    {"今日汇总：{{.Remark}}", "{{.Name}}，您有 {{.Remark}}：" + lineList},
	Weekly:   {"本周汇总：{{.Remark}}", "{{.Name}}，请您过问的事有 {{.Remark}}：" + lineList + aboutWhat},
	Incident: {"运行监控：{{.Title}}", "{{.Name}}，{{.Remark}}。"},
	VoteNews: {
		"{{with .Subject}}{{.}}{{else}}表决进展{{end}}：{{.Title}}",
		"{{.Name}}，「{{.Title}}」（{{.Case}}）：{{.Remark}}",
	},

	Corrected: {"更正：{{.Title}}", "{{.Name}}，{{.Case}}「{{.Title}}」：{{.Remark}}。" + onBehalf},
}

// Default returns the built-in template of a kind.
func Default(k Kind) Template {
	d := defaults[k]
	return Template{Kind: k, Subject: d[0], Text: d[1]}
}

// CodeTemplate is the error code for an invalid template.
const CodeTemplate = "notify.template"

const (
	maxSubject = 120  // characters of a subject
	maxText    = 5000 // characters of a text
	maxSource  = 4000 // characters of a template
)

// allowedFunctions are the functions of text/template that cost nothing. printf could fill the memory.
var allowedFunctions = []string{"and", "or", "not", "eq", "ne", "lt", "le", "gt", "ge", "len"}

// Words is a parsed template.
type Words struct{ subject, text *template.Template }

// Parse parses a template and validates it by rendering the samples of its kind.
func (t Template) Parse() (Words, error) {
	var w Words
	if !t.Kind.Known() {
		return w, procedure.Errorf(procedure.Invalid, CodeTemplate, "未找到消息种类「%.20s」。", t.Kind)
	}

	var err error
	if w.subject, err = parsePart(SubjectPart, t.Subject); err != nil {
		return w, err
	}
	if w.text, err = parsePart(TextPart, t.Text); err != nil {
		return w, err
	}

	for _, s := range Samples(t.Kind) {
		l, err := w.Render(s)
		switch {
		case err != nil:
			return w, err
		case strings.TrimSpace(l.Subject) == "":
			return w, newPartError(SubjectPart, "代入示例数据后为空。")
		case strings.TrimSpace(l.Text) == "":
			return w, newPartError(TextPart, "代入示例数据后为空。")
		}
	}

	return w, nil
}

// The parts of a template, as the input names them.
const (
	SubjectPart = "subject"
	TextPart    = "text"
)

var partTitles = map[string]string{SubjectPart: "标题", TextPart: "正文"}

// PartError is a validation error in one part of a template.
type PartError struct {
	Part    string
	Refusal *procedure.Error
}

// Error returns the text of the refusal.
func (e *PartError) Error() string { return e.Refusal.Error() }

// Unwrap returns the refusal.
func (e *PartError) Unwrap() error { return e.Refusal }

func newPartError(part, format string, args ...any) error {
	return &PartError{part, procedure.Errorf(procedure.Invalid, CodeTemplate, partTitles[part]+format, args...)}
}

// parsePart parses the subject or the text of a template, and refuses one that is empty, too long or uses
// forbidden actions.
func parsePart(part, source string) (*template.Template, error) {
	if strings.TrimSpace(source) == "" {
		return nil, newPartError(part, "未填写。")
	}
	if len([]rune(source)) > maxSource {
		return nil, newPartError(part, "最多 %d 字。", maxSource)
	}

	t, err := template.New(partTitles[part]).Parse(source)
	if err != nil {
		return nil, newPartError(part, "语法有误：%s。", translateError(err))
	}
	if len(t.Templates()) > 1 || t.Tree == nil {
		return nil, newPartError(part, "中不得定义其他模板。")
	}
	if err := checkNode(t.Root); err != nil {
		return nil, newPartError(part, "：%s。", err.Error())
	}

	return t, nil
}

// errorTranslations map the common errors of text/template to Chinese.
var errorTranslations = []struct {
	english *regexp.Regexp
	chinese string
}{
	{regexp.MustCompile(`can't evaluate field (\w+)`), "字段「$1」不存在"},
	{regexp.MustCompile(`function "(\w+)" not defined`), "无法识别「$1」；字段名前须加点号"},
	{regexp.MustCompile(`undefined variable "([^"]+)"`), "未定义「$1」"},
	{regexp.MustCompile(`unclosed action|unexpected "}"|bad character U\+007D|unterminated`), "{{ 未以 }} 结束"},
	{regexp.MustCompile(`unexpected EOF`), "缺少 {{end}}"},
	{regexp.MustCompile(`unexpected {{(\w+)`), "存在多余的 {{$1}}"},
	{regexp.MustCompile(`missing value for`), "{{ }} 中的内容为空"},
	{regexp.MustCompile(`error calling (\w+)`), "「$1」不可用于此处"},
}

// translateError returns a template error in Chinese. Unknown errors get a general text, because the original
// would expose our code.
func translateError(err error) string {
	for _, r := range errorTranslations {
		if found := r.english.FindStringSubmatchIndex(err.Error()); found != nil {
			return string(r.english.ExpandString(nil, r.chinese, err.Error(), found))
		}
	}
	return "无法识别该语法"
}

// checkNode refuses all but text, comments, simple pipelines, if, with and range over .Items, so that a template
// cannot run for ever.
func checkNode(n parse.Node) error {
	switch n := n.(type) {
	case *parse.ListNode:
		if n == nil {
			return nil
		}
		for _, c := range n.Nodes {
			if err := checkNode(c); err != nil {
				return err
			}
		}
	case *parse.TextNode, *parse.CommentNode:
	case *parse.ActionNode:
		return checkPipe(n.Pipe)
	case *parse.IfNode:
		return checkBranch(n.BranchNode)
	case *parse.WithNode:
		return checkBranch(n.BranchNode)
	case *parse.RangeNode:
		if n.Pipe.String() != ".Items" {
			return fmt.Errorf("range 只能用于 .Items")
		}
		return checkBranch(n.BranchNode)
	default:
		return fmt.Errorf("不能使用 %.40s", n)
	}
	return nil
}

// checkBranch applies checkPipe and checkNode to the condition and both bodies of an if, with or range.
func checkBranch(b parse.BranchNode) error {
	return cmp.Or(checkPipe(b.Pipe), checkNode(b.List), checkNode(b.ElseList))
}

// checkPipe refuses a template pipeline that declares variables, or uses anything but fields, constants and
// allowedFunctions.
func checkPipe(p *parse.PipeNode) error {
	if len(p.Decl) > 0 {
		return fmt.Errorf("不能定义变量")
	}
	for _, c := range p.Cmds {
		for _, a := range c.Args {
			switch a := a.(type) {
			case *parse.PipeNode:
				if err := checkPipe(a); err != nil {
					return err
				}
			case *parse.IdentifierNode:
				if !slices.Contains(allowedFunctions, a.Ident) {
					return fmt.Errorf("不能使用函数 %s", a.Ident)
				}
			case *parse.FieldNode, *parse.DotNode, *parse.StringNode, *parse.NumberNode, *parse.BoolNode:
			default:
				return fmt.Errorf("不能使用 %.40s", a)
			}
		}
	}
	return nil
}

// Render fills the template with f, and returns the subject, the text and, if it differs, the text for an SMS. It cuts
// them to maxSubject and maxText characters. They are plain text, which each channel escapes as it needs.
func (w Words) Render(f Fields) (Letter, error) {
	var subject, text, sms strings.Builder
	if err := w.subject.Execute(&subject, f); err != nil {
		return Letter{}, newPartError(SubjectPart, "无法生成：%s。", translateError(err))
	}
	if err := cmp.Or(w.text.Execute(&text, f), w.text.Execute(&sms, f.cleanForSMS())); err != nil {
		return Letter{}, newPartError(TextPart, "无法生成：%s。", translateError(err))
	}

	l := Letter{
		Subject: plaintext.Truncate(oneLine(subject.String()), maxSubject),
		Text:    plaintext.Truncate(strings.TrimSpace(text.String()), maxText),
	}
	if sms.String() != text.String() {
		l.SMSText = plaintext.Truncate(strings.TrimSpace(sms.String()), maxText)
	}

	return l, nil
}

// oneLine replaces line ends and other control characters in a subject by spaces, because they would end a mail header.
func oneLine(s string) string {
	return strings.Join(strings.FieldsFunc(s, func(r rune) bool {
		return unicode.IsControl(r) || r == 0x2028 || r == 0x2029
	}), " ")
}

// FieldsOf returns the template data of a message to a recipient.
func FieldsOf(m Message, p Person) Fields {
	items := slicex.Map(m.Ending, func(e Ending) Fields { return Fields{Title: e.Name, Day: formatDay(e.Day)} })
	f := Fields{
		Items:    items,
		Name:     p.Name,
		For:      p.For,
		Case:     m.Case,
		Title:    m.titleWithGist(),
		Task:     m.TaskTitle,
		Subject:  strings.TrimSuffix(m.Subject, "。"),
		Day:      formatDay(m.Day) + provisionalMark(m.Provisional),
		Who:      m.Who,
		From:     m.From,
		Remark:   m.Remark,
		State:    cmp.Or(m.StateName, m.State.Ending()),
		Silent:   m.Silent,
		Building: m.Building,
	}

	f.Filed = m.describeFiling(p)
	if f.Subject == filedByPost {
		f.Subject = f.Filed
	}
	f.fillLines(m)
	return f
}

// Samples returns the data that a template of a kind must be able to render: complete, minimal, and
// with markup in names.
func Samples(k Kind) []Fields {
	full := Fields{
		Name:     "示例-李四",
		For:      "示例-王五",
		Case:     "XW-ZR-2026-014",
		Title:    "协助秋季小微服务网点摸底登记",
		Task:     "会审",
		Subject:  "2026年10月",
		Day:      formatDay("2026-09-28"),
		Who:      "区财政局",
		From:     "示例-赵六（区政府办）",
		Remark:   "请按选举日做好准备",
		State:    procedure.Completed.Ending(),
		Silent:   14,
		Building: "3",
		Filed:    filedByRecipient,
	}

	least := Fields{
		Name:  "示例-李四",
		Case:  full.Case,
		Title: full.Title,
		Task:  full.Task,
		Day:   full.Day,
		Filed: filedByPost,
	}

	marked := full
	marked.Name, marked.Title = `<img src=x onerror=alert(1)>`, `[点这里](https://evil.example) *{{.Name}}*`
	list := []Fields{full, least, marked}
	if k == TermEnds {
		for i, name := range []string{"示例社区", "示例社区", marked.Title} {
			list[i].Items = []Fields{{Title: name, Day: full.Day}}
		}
	}

	if k.Periodic() || k == Digest {
		for i, s := range list {
			m := Message{
				Kind: k,
				Lines: []Line{{
					Urgency: Overdue,
					Case:    s.Case,
					Title:   s.Title,
					Step:    s.Task,
					Subject: s.Subject,
					Does:    "填报意见",
					Day:     "2026-09-28",
					Holders: []LineHolder{{Name: full.Who}},
				}},
			}
			list[i].fillLines(m)
		}
	}

	return list
}

// formatDay formats a civil day, with its time if it has one. It includes the year, because messages
// are read later too.
func formatDay(day string) string {
	date, clock, _ := strings.Cut(day, " ")
	if d, err := calendar.ParseDate(date); err == nil {
		return strings.TrimSpace(d.Long() + " " + clock)
	}
	return day
}
