// Package lists imports, exports and compares a district's list of community work (社区工作清单) as a spreadsheet.
// Each item on the list is a community's own duty (职责), work with which it assists (协助), or work that must not be
// given to it (负面).
package lists

import (
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/spreadsheet"
)

// column describes one column: its heading, the other headings that offices use for it, and the item field that it
// holds.
type column struct {
	head       string
	otherHeads []string
	required   bool
	help       string
	choices    []string // the values of the drop-down list in the template
	limit      int
	text       func(procedure.ListItem) string
	set        func(*procedure.ListItem, string) (why string)
}

// columns are those of the template, in order.
var columns = func() []column {
	text := func(
		head string, limit int, need bool, help string, to func(*procedure.ListItem) *string, alike ...string,
	) column {
		return column{
			head:       head,
			otherHeads: alike,
			required:   need,
			help:       help,
			limit:      limit,
			text:       func(i procedure.ListItem) string { return *to(&i) },
			set:        func(i *procedure.ListItem, text string) string { *to(i) = text; return "" },
		}
	}
	return []column{
		text("序号", 10, false, "留空则由系统编号；修改已有事项时，请保留原序号",
			func(i *procedure.ListItem) *string { return &i.No }, "编号", "项号", "序", "No"),
		text("事项", 200, true, "必填，每行填写一项", func(i *procedure.ListItem) *string { return &i.Title },
			"事项名称", "工作事项", "项目", "项目名称", "名称", "清单事项", "具体事项", "社区工作事项"),
		{
			head:       "类别",
			otherHeads: []string{"清单", "清单类别", "清单类型", "种类", "类型", "事项类别", "事项类型"},
			required:   true,
			limit:      40,
			help:       "必填：职责、协助、负面三者之一",
			choices:    []string{"职责", "协助", "负面"},
			text:       func(i procedure.ListItem) string { return kindTitles[i.Kind] },
			set:        setKind,
		},
		text("牵头部门", 200, false, "", func(i *procedure.ListItem) *string { return &i.Department },
			"责任部门", "主管部门", "牵头单位", "责任单位", "对应部门", "业务主管部门", "指导部门", "部门"),
		text("社区做什么", 1000, false, "社区承担的具体工作及范围", func(i *procedure.ListItem) *string { return &i.Part },
			"社区职责", "社区工作内容", "工作内容", "协助内容", "具体内容", "主要内容", "内容", "社区任务"),
		text("频次", 100, false, "如每月、随时", func(i *procedure.ListItem) *string {
			return &i.Frequency
		}, "办理频次", "工作频次", "频率", "时限"),
		text("依据", 1000, false, "法律、法规或政策", func(i *procedure.ListItem) *string { return &i.Basis },
			"法律依据", "政策依据", "设定依据", "法规依据", "法律法规依据", "文件依据"),
		{
			head:       "检索词",
			otherHeads: []string{"关键词", "关键字"},
			limit:      1000,
			help:       "填写部门常用的表述，以顿号分隔。留空则沿用原检索词；新增事项可在导入时补填，或由系统根据名称生成",
			text:       func(i procedure.ListItem) string { return strings.Join(i.Keywords, "、") },
			set:        setKeywords,
		},
		{
			head:       "有效期至",
			otherHeads: []string{"有效期", "截止日期", "到期日"},
			limit:      40,
			help:       "如 2026-12-31；长期有效的无需填写",
			text:       func(i procedure.ListItem) string { return i.ValidUntil },
			set:        setValidUntil,
		},
	}
}()

var kinds = []string{"duty", "assist", "negative"}

var kindTitles = map[string]string{"duty": "职责", "assist": "协助", "negative": "负面"}

// kindWords are the ways in which offices name the three lists. A text is one of them as a whole or not at all:
// 不属于社区职责 is no duty.
var kindWords = func() func(string) string {
	all := map[string]string{}
	for word, cores := range map[string]string{
		"职责": "职责 自治 居民自治 自治职责 履职 履行职责 依法履行 法定 法定职责 DUTY",
		"协助": "协助 配合 协助配合 协助政府 协助办理 ASSIST",
		"负面": "负面 禁止 禁止性 禁入 禁止准入 不予准入 不得要求社区协助 不得要求社区承担 不应承担 NEGATIVE",
	} {
		for core := range strings.FieldsSeq(cores) {
			for _, prefix := range []string{"", "社区", "社区工作", "依法", "社区依法"} {
				for _, suffix := range []string{
					"", "类", "事项", "清单", "事项清单", "工作", "工作事项", "工作清单", "工作事项清单",
				} {
					all[word] += " " + prefix + core + suffix
				}
			}
		}
	}
	return spreadsheet.Synonyms(all)
}()

var (
	negativeTitle = regexp.MustCompile(`负面|不应|不得|禁止|不予|不再|不属于`)
	dutyTitle     = regexp.MustCompile(`职责|履职|自治`)
	otherTitle    = regexp.MustCompile(`[不非]|取消|退出`)
)

// guessKind suggests the kind that the title of a list names, such as 社区协助政府工作事项指导目录, if it names only
// one. The text of a cell suggests nothing.
func guessKind(head, title string) string {
	duty, assist := dutyTitle.MatchString(title), strings.Contains(title, "协助")
	switch {
	case head != "" || (strings.Contains(title, "负面") && (duty || assist)):
		return ""
	case negativeTitle.MatchString(title):
		return "负面"
	case duty == assist || otherTitle.MatchString(title):
		return ""
	case duty:
		return "职责"
	}
	return "协助"
}

var (
	// selfGoverning is 自治 in the legal name of a residents' committee or of a place, where it says
	// nothing about duties.
	selfGoverning = regexp.MustCompile(`自治(性?组织|[区州县旗])`)
	// reliefTitle is the title of a list of work that has been taken away from the communities.
	reliefTitle = regexp.MustCompile(`(减负|禁入|清理|剥离|精简)类?(工作)?(事项)?(指导)?(清单|目录|$)`)
)

// kindOfTitle is guessKind for a title. It also knows the names that contain 自治, and the lists of abolished work.
func kindOfTitle(title string) string {
	title = selfGoverning.ReplaceAllString(title, "")
	if kind := guessKind("", title); kind != "" {
		return kind
	}

	namesOtherKind := dutyTitle.MatchString(title) || strings.Contains(title, "协助") || strings.Contains(title, "保留")
	if reliefTitle.MatchString(title) && !namesOtherKind {
		return "负面"
	}
	return ""
}

func setKind(i *procedure.ListItem, text string) string { // the result is why text is invalid, or ""
	for kind, title := range kindTitles {
		if kindWords(strings.ToUpper(text)) == title {
			i.Kind = kind
			return ""
		}
	}
	return "须填写职责、协助或负面"
}

func setKeywords(i *procedure.ListItem, text string) string {
	// splits text into words; the result (an error text) is always ""
	i.Keywords = strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune("、，,；; /|\n\t", r) })
	return ""
}

func setValidUntil(i *procedure.ListItem, text string) string {
	// 长期 clears the date; the result is why text is invalid, or ""
	if slices.Contains([]string{"", "长期", "长期有效", "长期性", "永久", "常年"}, text) {
		i.ValidUntil = ""
		return ""
	}
	day, why := spreadsheet.Cell{Text: text}.Day()
	if why != "" {
		return "日期无效，格式如 2026-12-31；长期有效的无需填写"
	}
	i.ValidUntil = day.String()
	return ""
}
