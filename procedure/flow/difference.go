package flow

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/procedure"
)

// Difference is one change between two versions of a definition.
type Difference struct {
	What   string `json:"what"`
	Before string `json:"before" doc:"empty: it is new"`
	After  string `json:"after" doc:"empty: it has gone"`
}

// statement is one described setting of a definition, under a key that is stable across versions.
type statement struct{ key, what, says string }

// Differences returns the changes between two versions, in Chinese. An element added or removed as a whole is listed once.
func Differences(old, next *Definition) []Difference {
	was, is := old.statements(), next.statements()
	find := func(all []statement, key string) *statement {
		return first(all, func(s statement) bool { return s.key == key })
	}
	alone := func(s statement, other []statement) bool {
		whole, _, part := strings.Cut(s.key, "/")
		return find(other, s.key) == nil && s.says != "" && (!part || find(other, whole) != nil || strings.Contains(s.key, "/!"))
	}
	all := []Difference{}
	for _, s := range is {
		if before := find(was, s.key); before != nil && before.says != s.says {
			all = append(all, Difference{s.what, before.says, s.says})
		} else if alone(s, was) {
			all = append(all, Difference{What: s.what, After: s.says})
		}
	}
	for _, s := range was {
		if alone(s, is) {
			all = append(all, Difference{What: s.what, Before: s.says})
		}
	}
	order := func(d, other *Definition) string {
		var kept []string
		for _, p := range d.Words() {
			if other.Line(p.Line) != nil {
				kept = append(kept, strings.Repeat("·", p.Depth)+next.called(p.Line))
			}
		}
		return strings.Join(kept, " ")
	}
	if before, after := order(old, next), order(next, old); before != after {
		all = append(all, Difference{"先后次序", before, after})
	}
	return all
}

type statements []statement

func (all *statements) add(key, what string, parts ...string) {
	*all = append(*all, statement{key, what, strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), "，")})
}

func when(is bool, words string) string {
	if is {
		return words
	}
	return ""
}

func joined[T any](list []T, word func(T) string) string {
	var parts []string
	for _, one := range list {
		parts = append(parts, word(one))
	}
	return strings.Join(parts, "、")
}

func basisWords(b procedure.Basis) string { return when(b.Text != "", b.Text+"〔"+b.Tag+"〕") }

func (d *Definition) statements() []statement {
	var all statements
	all.add("1", "名称", d.Name)
	all.add("2", "说明", d.Summary, d.Duration, strings.Join(d.Prepare, "、"))
	all.add("12", "保密栏目长期保存的依据", d.Retained)
	all.add("3", "编号前缀", d.Prefix)
	all.add("4", "谁可以发起", joined(d.Starts, procedure.Role.Title), when(d.Public, "居民"), when(len(d.Discreet) > 0, d.all(d.Discreet)+"的不让社区看到"))
	all.add("5", "办件的标题", d.text(d.Title))
	all.add("6", "涉及的社区", when(d.Concerned != "", d.fieldWord(d.Concerned)))
	all.add("7", "超期报给谁", d.who(d.Above))
	all.add("8", "谁可以暂停计时", d.Pauses.Title())
	d.reportingStatements(&all)
	all.add("9", "按期发起", d.scheduleWords())
	for _, f := range d.Form {
		ahead := cmp.Or(f.Ahead, &Period{})
		all.add("field "+f.Name, "栏目「"+f.Title+"」", f.Title, f.typeWord(), f.Level.Title(), f.choicesWords(), when(f.Optional, "可以不填"), f.Help,
			when(f.Computed != nil, "自动算出："+d.computedWords(f)),
			when(f.Most > 0, "上限 "+f.figure(f.Most)), when(f.Within != "", "以"+d.fieldWord(f.Within)+"为限"),
			when(f.Ahead != nil, "提前 "+ahead.Length().String()), when(f.At != "", "在"+d.called(f.At)+"填写"), when(len(f.When) > 0, d.all(f.When)+"时才填"),
			when(len(f.Only) > 0, "只有"+joined(f.Only, d.called)+"能看"), when(f.Shared != "", "勾了"+d.fieldWord(f.Shared)+"的不保密"))
		f.columnStatements(&all)
	}
	for _, k := range d.Clocks {
		late := cmp.Or(k.Late, &Copy{})
		all.add("clock "+k.Name, "时限「"+k.Title+"」", k.Title, d.within(k.Within), basisWords(k.Basis),
			when(k.Late != nil, "超期告知"+d.who(late.Who)+"："+late.Why), when(k.Lapses != "", "超期失效："+k.Lapses))
	}
	for _, l := range d.Lines() {
		d.lineStatements(&all, *l)
	}
	return all
}

func (d *Definition) lineStatements(all *statements, l Line) {
	what := d.called(l.Name)
	all.add(l.Name, what, d.onlyIf(l.When)+d.verb(l))
	more := func(key, part string, says ...string) { all.add(l.Name+"/"+key, what+"的"+part, says...) }
	switch {
	case l.Show != nil:
		more("!text", "正文", d.text(l.Show.Text), l.Show.Signed, basisWords(l.Show.Basis))
	case l.Wait != nil:
		more("basis", "依据", basisWords(l.Wait.Basis))
	case l.Issue != nil:
		more("!text", "内容", d.text(l.Issue.To), d.text(l.Issue.Text), d.text(l.Issue.Signed), when(l.Issue.Applicant, "居民凭查询码可以看"))
	case l.Every != nil:
		more("basis", "依据", basisWords(l.Every.Basis))
	case l.Enter != nil:
		more("!fields", "栏目", joined(l.Enter.Fields, d.fieldWord))
		more("otherwise", "没有办完时的状态", l.Enter.Otherwise)
		more("!readers", "查看范围", readersWords[l.Enter.Readers], joined(l.Enter.Posts, procedure.Role.Title))
		more("!key", "合并办法", keyWords[l.Enter.Key], when(l.Enter.KeyField != "", d.fieldWord(l.Enter.KeyField)))
	case l.Clock != nil:
		more("why", "事由", l.Clock.Why)
	case l.Call != nil:
		more("who", "没有送到时的办理人", d.who(l.Call.Who))
	case l.Open != nil:
		more("!kind", "事项", d.givenWords(*l.Open)...)
	case l.Ask != nil:
		s, answers := l.Ask, d.answers(l.Ask)
		more("does", "办法", s.Does, s.Segment, s.Undated, when(s.Corrects, "可以改申请表"), when(s.Binding, "不能撤回"),
			when(s.Above != nil, "超期报给"+d.who(*cmp.Or(s.Above, &d.Above))))
		more("basis", "依据", basisWords(s.Basis))
		more("!else", "退回和沉默", answers[len(s.Answers):]...)
		for i, a := range s.Answers {
			names := cmp.Or(a.Names, &Naming{})
			more("!"+string(a.Answer)+" ", "答复", answers[i], when(a.Said != "", "记作"+a.Said), when(a.Opinion, "须写意见"), when(a.Attachment, "须有附件"),
				when(a.Danger, "红色"), when(a.Pays, "已经付款，办件不能再撤回"), when(a.Names != nil, d.namingWords(*names)),
				when(a.Told, "意见告知居民"), when(a.Resident != "", "居民可以自己答复："+a.Resident))
		}
	}
}
