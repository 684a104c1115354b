package flow

import (
	"cmp"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// Difference is one change between two versions of a definition.
type Difference struct {
	What   string `json:"what"`
	Before string `json:"before" doc:"the earlier wording; empty: it is new"`
	After  string `json:"after" doc:"the later wording; empty: it has gone"`
	Linked bool   `json:"linked,omitempty" doc:"whether before and after begin with the kind of a linked procedure"`
}

// statement is one described setting of a definition, under a key that is stable across versions.
type statement struct{ key, what, says string }

// linkedKindKey ends the key of the statement on the procedure that a line opens.
const linkedKindKey = "!kind"

func (s statement) difference(before, after string) Difference {
	return Difference{What: s.what, Before: before, After: after, Linked: strings.HasSuffix(s.key, linkedKindKey)}
}

// Differences returns the changes between two versions, in Chinese. An element added or removed as a
// whole is listed once.
func Differences(old, next *Definition) []Difference {
	was, is := old.listStatements(), next.listStatements()
	find := func(all []statement, key string) *statement {
		return slicex.Locate(all, func(s statement) bool { return s.key == key })
	}

	alone := func(s statement, other []statement) bool {
		whole, _, part := strings.Cut(s.key, "/")
		return find(other, s.key) == nil && s.says != "" &&
			(!part || find(other, whole) != nil || strings.Contains(s.key, "/!"))
	}

	all := []Difference{}
	for _, s := range is {
		if before := find(was, s.key); before != nil && before.says != s.says {
			all = append(all, s.difference(before.says, s.says))
		} else if alone(s, was) {
			all = append(all, s.difference("", s.says))
		}
	}

	for _, s := range was {
		if alone(s, is) {
			all = append(all, s.difference(s.says, ""))
		}
	}

	order := func(d, other *Definition) string {
		var kept []string
		for _, p := range d.Words() {
			if other.Line(p.Line) != nil {
				kept = append(kept, strings.Repeat("·", p.Depth)+next.DisplayName(p.Line))
			}
		}
		return strings.Join(kept, " ")
	}
	if before, after := order(old, next), order(next, old); before != after {
		all = append(all, Difference{What: "排列顺序", Before: before, After: after})
	}

	return all
}

type statements []statement

// add appends the description of one setting: key identifies it, what is its label, and the non-empty
// parts make its text.
func (all *statements) add(key, what string, parts ...string) {
	says := ""
	for _, part := range parts {
		needsComma := says != "" && part != "" && !strings.HasSuffix(says, "。")
		says += phrase.If(needsComma, "，") + part
	}
	*all = append(*all, statement{key: key, what: what, says: says})
}

func describeBasis(b procedure.Basis) string {
	return phrase.If(b.Text != "", b.Text+"〔"+string(b.Tag)+"〕")
}

// listStatements describes every setting of the definition in Chinese, each under a key by which Differences
// compares versions.
func (d *Definition) listStatements() []statement {
	var all statements
	all.add("1", "名称", d.Name)
	all.add("2", "说明", d.Summary, d.Duration, strings.Join(d.Prepare, "、"))
	all.add("12", "保密字段长期保存的依据", d.Retained)
	all.add("12a", "救济途径", d.Appeal)
	all.add("3", "编号前缀", d.Prefix)

	all.add(
		"4",
		"发起岗位",
		phrase.Join(d.Starts, procedure.Role.Title),
		phrase.If(d.Public, "居民"),
		phrase.If(len(d.Discreet) > 0, d.DescribeTests(d.Discreet)+"的办件，社区须回避"),
	)

	all.add("4a", "适用范围", cmp.Or(d.Street, &NamedUnit{Name: "全区"}).Name)
	all.add("4b", "办件查看范围", phrase.If(d.Confined, "仅限参与办理的人员"))
	all.add("5", "办件标题", d.describeText(d.Title))
	all.add("6", "涉及的社区", phrase.If(d.Concerned != "", d.FieldDisplayName(d.Concerned)))
	all.add("7", "超期上报", d.DescribeWho(d.Above))
	all.add("8", "可暂停计时的岗位", d.Pauses.Title())
	d.addReportingStatements(&all)
	all.add("9", "定期发起", d.describeSchedule())
	all.add("9a", "批准前可登记的变更", slicex.Map(d.Order, func(l Line) string {
		return phrase.If(d.StartsEarly(l), d.DisplayName(l.Name))
	})...)

	for _, f := range d.Form {
		ahead := cmp.Or(f.Ahead, &Period{})
		all.add(
			"field "+f.Name,
			"字段「"+f.Title+"」",
			f.Title,
			f.describeType(),
			f.Level.Title(),
			f.describeChoices(),
			phrase.If(f.Optional, "选填"),
			f.Help,
			phrase.If(f.Computed != nil, "自动计算："+d.describeComputed(f)),
			phrase.If(f.Most > 0, "上限 "+f.FormatNumber(f.Most)),
			phrase.If(f.Within != "", "以"+d.FieldDisplayName(f.Within)+"为限"),
			phrase.If(f.Ahead != nil, "提前 "+ahead.Length().String()),
			phrase.If(f.At != "", "在"+d.DisplayName(f.At)+"填写"),
			phrase.If(len(f.When) > 0, d.DescribeTests(f.When)+"时填写"),
			phrase.If(len(f.Only) > 0, "仅"+phrase.Join(f.Only, d.DisplayName)+"可查看"),
			phrase.If(f.Shared != "", "勾选"+d.FieldDisplayName(f.Shared)+"后不再保密"),
		)
		f.addColumnStatements(&all)
	}

	for _, clock := range d.Clocks {
		late := cmp.Or(clock.Late, &Copy{})
		all.add(
			"clock "+clock.Name,
			"时限「"+clock.Title+"」",
			clock.Title,
			d.describePeriods(clock.Within),
			describeBasis(clock.Basis),
			phrase.If(clock.From != "", "从"+d.FieldDisplayName(clock.From)+"起算"),
			phrase.If(clock.Until != "", "截止日期为"+d.FieldDisplayName(clock.Until)),
			phrase.If(clock.Late != nil, "超期告知"+d.DescribeWho(late.Who)+"："+late.Why),
			phrase.If(clock.Lapses != "", "超期失效："+clock.Lapses),
		)
	}

	for _, l := range d.Lines() {
		d.addLineStatements(&all, *l)
	}
	return all
}

// addLineStatements appends the descriptions of a line and of its settings, for Differences.
func (d *Definition) addLineStatements(all *statements, l Line) {
	what := d.DisplayName(l.Name)
	all.add(l.Name, what, d.DescribeCondition(l.When)+d.DescribeLine(l))
	more := func(key, part string, says ...string) { all.add(l.Name+"/"+key, what+"的"+part, says...) }
	more("!nonbinding", "意见仅供参考的原因", l.Nonbinding)
	more("!unapproved", "无需审批的原因", l.Unapproved)

	switch letter := d.closingIssue(l.End); {
	case letter != nil:
		more("!letter", "文书", d.describeText(letter.Title), d.describeText(letter.To), d.describeText(letter.Text))
	case l.Show != nil:
		more("!text", "正文", d.describeText(l.Show.Text), d.describeText(l.Show.Signed), describeBasis(l.Show.Basis))
	case l.Wait != nil:
		more("basis", "依据", describeBasis(l.Wait.Basis))
	case l.Issue != nil:
		more("means", "含义", LetterWords[d.letterMeaning(l)])
		more(
			"!text",
			"内容",
			d.describeText(l.Issue.To),
			d.describeText(l.Issue.Text),
			d.describeText(l.Issue.Signed),
			phrase.If(l.Issue.Applicant, "居民可凭查询码查看"),
			phrase.If(len(l.Issue.Encloses) > 0, "附"+phrase.Join(l.Issue.Encloses, d.FieldDisplayName)),
		)
	case l.Every != nil:
		more("basis", "依据", describeBasis(l.Every.Basis))
	case l.Enter != nil:
		more(
			"!fields",
			"字段",
			phrase.Join(l.Enter.Fields, d.FieldDisplayName),
			phrase.If(l.Enter.Filer, "发起人"),
			phrase.If(l.Enter.Approver, "审批人"),
		)
		more("otherwise", "中途结束时的状态", l.Enter.Otherwise)
		more("!readers", "查看范围", ReadersWords[l.Enter.Readers], phrase.Join(l.Enter.Posts, procedure.Role.Title))
		more("!key", "合并规则", KeyWords[l.Enter.Key],
			phrase.If(l.Enter.KeyField != "", d.FieldDisplayName(l.Enter.KeyField)))
	case l.Clock != nil:
		more("why", "事由", l.Clock.Why)
	case l.Call != nil:
		more("who", "发送失败时的办理人", d.DescribeWho(l.Call.Who))
	case l.Open != nil:
		more(linkedKindKey, "事项", d.describeChildInputs(*l.Open)...)
	case l.Ask != nil:
		s, answers := l.Ask, d.describeAnswers(l)
		more(
			"does",
			"办理方式",
			s.Does,
			s.Segment,
			s.Undated,
			phrase.If(s.Corrects, "可修改申请表"),
			phrase.If(s.Binding, "不可撤回"),
			phrase.If(s.Internal, "不向居民显示"),
			phrase.If(s.Above != nil, "超期上报"+d.DescribeWho(*cmp.Or(s.Above, &d.Above))),
		)

		more("basis", "依据", describeBasis(s.Basis))
		more("!money", "资金职责", d.describeMoneyRole(s)...)
		more("!else", "退回及逾期处理", answers[len(s.Answers):]...)
		for i, a := range s.Answers {
			names := cmp.Or(a.Names, &Naming{})
			more(
				"!"+string(a.Answer)+" ",
				"答复",
				answers[i],
				phrase.If(a.Means != "", "含义为"+a.Means.Title()),
				phrase.If(a.Overrules, "推翻此前的否决意见"),
				phrase.If(a.Said != "", "记录为"+a.Said),
				phrase.If(a.Opinion, "须填写意见"),
				phrase.If(a.Attachment, "须上传附件"),
				phrase.If(a.Danger, "红色按钮"),
				phrase.If(a.Pays, "已付款，办件不可撤回"),
				phrase.If(a.Names != nil, d.describeNaming(*names)),
				phrase.If(a.Told, "意见告知居民"),
				phrase.If(a.Resident != "", "居民可自行答复："+a.Resident),
			)
		}
	}
}

func (f Field) describeType() string {
	var details []string
	if f.Places > 0 {
		details = append(details, procedure.NumberText(int64(f.Places), 0, "位小数"))
	}
	if f.Unit != "" {
		details = append(details, f.Unit)
	}
	if f.Happened != "" {
		details = append(details, f.Happened.Title())
	}
	if f.Lists != "" {
		details = append(details, "须包含指定人员")
	}
	if f.Unique {
		details = append(details, "各行不得重复")
	}

	if f.Invoice != "" {
		details = append(details, "按"+InvoicePartTitles[f.Invoice]+"查重")
	}
	if f.Unprinted {
		details = append(details, "不在文书中打印")
	}
	if f.Least > 0 {
		details = append(details, "下限 "+f.FormatNumber(f.Least))
	}

	return TypeWords[f.Type] + phrase.If(len(details) > 0, "（"+strings.Join(details, "，")+"）")
}

func (f Field) describeChoices() string {
	return phrase.Join(f.Choices, func(c Choice) string { return c.Title + phrase.If(c.Group != "", "（"+c.Group+"）") })
}

// addColumnStatements adds to all a description of each column of the table f and of their order, for
// comparing two versions.
func (f Field) addColumnStatements(all *statements) {
	key, what := "field "+f.Name, "字段「"+f.Title+"」"
	all.add(key+"/columns", what+"的列设置", phrase.Join(f.Columns, func(c Field) string { return c.Title }))
	for _, c := range f.Columns {
		all.add(
			key+"/!"+c.Name,
			what+"的「"+c.Title+"」列",
			c.Title,
			c.describeType(),
			c.describeChoices(),
			phrase.If(c.Optional, "选填"),
			c.Help,
			phrase.If(c.Most > 0, "上限 "+c.FormatNumber(c.Most)),
		)
	}
}
