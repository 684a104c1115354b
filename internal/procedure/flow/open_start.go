package flow

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// An `open` step (line) of a definition starts a child case, such as a vote of the owners. The step can name a job role
// (post) whose holder files the child by hand. That person gets a task with the child's form, in which the values from
// the parent case cannot be changed. This file builds that task.

// FileChild is the answer with which an official files the child case.
const FileChild procedure.Answer = "file"

// Name returns the title of the step, or else a default: 表决 (vote), 选举 (election) or 子办件 (child case).
func (o Open) Name() string {
	return cmp.Or(o.Title, map[procedure.Kind]string{VoteKind: "表决", ElectionKind: "选举"}[o.Kind], "子办件")
}

// StartStage returns the stage in which an official files the child case of the `open` step with the given name.
func (d *Definition) StartStage(line string) procedure.Stage {
	o := d.Line(line).Open
	s := procedure.Stage{
		Name:       line + procedure.ChildStartSuffix,
		Title:      "发起" + o.Name(),
		Does:       "发起" + o.Name(),
		Segment:    o.Name(),
		Basis:      procedure.Basis{Text: "本区设定", Tag: rules.Default},
		EscalateTo: d.Seat(d.Above),
		Binding:    true,
		RemindDays: 2,
		Options: []procedure.Option{
			{Answer: FileChild, Label: "发起" + o.Name(), Said: "已发起" + o.Name(), Effect: procedure.Forward},
			{
				Answer:  GiveUp,
				Label:   "无法发起，终止本办件",
				Said:    "不再发起",
				Effect:  procedure.Stop,
				Opinion: true,
				Danger:  true,
				Told:    true,
				After:   "本办件终止，不作结论；如有需要可重新申请",
			},
		},
	}

	if o.Within == nil {
		s.Undated = "本事项未规定发起期限"
	} else {
		s.Within = &procedure.Span{Figure: s.Name, Unit: o.Within.Unit}
	}

	return d.assignToFilingPost(s, *o)
}

// assignToFilingPost assigns a stage to the post that files the linked case, and makes its first answer include
// the child's form.
func (d *Definition) assignToFilingPost(s procedure.Stage, o Open) procedure.Stage {
	s.Seat, s.Segment = d.Seat(*o.Who), o.Name()
	s.Excludes = d.recusedParties(s.Seat)
	if d.MayAskSeveral(*o.Who) {
		s.Sign = procedure.Any
	}
	s.Options[0].Opens, s.Options[0].After =
		&procedure.Prefill{Kind: o.Kind}, "以您的名义发起，由您的岗位组织；本办件等待其结果"
	return s
}

// compileOpen adds to p the stages of the `open` line l: its StartStage, if a post files the child case, and
// its FailureStage.
func (d *Definition) compileOpen(p *procedure.Procedure, l Line) {
	if o := l.Open; o.Who != nil {
		s := d.StartStage(l.Name)
		if o.Within != nil {
			p.Figures[s.Name] = int64(o.Within.N)
		}
		p.Stages, p.Decides = append(p.Stages, s), append(p.Decides, o.Name())
	}
	p.Stages = append(p.Stages, d.FailureStage(l.Name))
}

// Constants returns the fields of the child that do not come from the parent's form: Set, and the texts
// of Write filled in.
func (o Open) Constants(values Values) map[string]any {
	if len(o.Write) == 0 {
		return o.Set
	}
	form := map[string]any{}
	//workflowcheck:ignore it fills a map
	maps.Copy(form, o.Set)
	for _, field := range o.WrittenFields() {
		form[field] = values.Fill(o.Write[field])
	}
	return form
}

// WrittenFields returns the sorted keys of Write.
func (o Open) WrittenFields() []string {
	//workflowcheck:ignore the keys are sorted
	return slices.Sorted(maps.Keys(o.Write))
}

// WrittenTexts returns the texts that o writes into the linked case's form.
func (o Open) WrittenTexts() []string {
	return slicex.Map(o.WrittenFields(), func(field string) string { return o.Write[field] })
}

// Openers returns the posts that may file the linked case of o: the one that o names, or else those that
// may file the parent.
func (d *Definition) Openers(o Open) []procedure.Role {
	if o.Who != nil {
		return []procedure.Role{o.Who.Role}
	}
	return d.Starts
}

// UntypableFields returns the child's private and attachment fields. They cannot be filled in at the parent's task,
// because all who see the parent read that answer, and its attachments belong to the parent.
func UntypableFields(child procedure.Procedure) []string {
	private, _ := child.Private() // a layout that cannot be read has none
	var names []string
	for name, f := range ChildFields(child) {
		if _, is := private[name]; is || strings.HasPrefix(f.Widget, string(procedure.FieldFile)) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// GivenFields returns the child's fields that the filing post cannot edit: those set in form, and
// UntypableFields. It omits a text that is too long for the child, which the post must shorten. unitName
// returns the name of a unit by its code.
func GivenFields(
	child procedure.Procedure, form map[string]json.RawMessage, unitName func(string) string,
) (given []procedure.GivenField) {
	fields := ChildFields(child)
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		f := fields[name]
		var value any
		_ = json.Unmarshal(form[name], &value) // one that is not given stays nil
		text, isText := value.(string)
		switch {
		case isText && f.MaxLength != nil && int64(utf8.RuneCountInString(text)) > *f.MaxLength:
		case value != nil && value != "":
			given = append(given, procedure.GivenField{
				Field: name,
				Title: f.Title,
				Value: form[name],
				Text:  f.formatValue(value, unitName),
			})
		case slices.Contains(UntypableFields(child), name):
			given = append(given, procedure.GivenField{Field: name, Title: f.Title})
		}
	}
	return given
}

func (f ChildField) formatValue(value any, unitName func(string) string) string {
	switch v := value.(type) {
	case bool:
		return map[bool]string{true: "是", false: "否"}[v]
	case float64:
		if f.Widget == "money" {
			return rules.Yuan(int64(v)) + " 元"
		}
		return strconv.FormatInt(int64(v), 10)
	case []any:
		return phrase.Join(v, func(one any) string { return f.formatValue(one, unitName) })
	case string:
		if c := f.findChoice(v); c != nil {
			return cmp.Or(c.Title, v)
		}
		if f.IsUnit() {
			return cmp.Or(unitName(v), v)
		}
		return v
	}
	return ""
}

func (d *Definition) describeOpenLine(o Open) string {
	switch {
	case o.Who != nil && o.Within != nil:
		return o.Name() + "（" + d.DescribeWho(*o.Who) + "在 " + o.Within.Length().String() + "内发起，等待其结果）"
	case o.Who != nil:
		return o.Name() + "（" + d.DescribeWho(*o.Who) + "发起，等待其结果）"
	case o.Title != "":
		return o.Title + "（自动发起，等待其结果）"
	}
	return "发起其他事项并等待其办结"
}

// describeChildInputs describes a line's linked case and the values passed to it, with the child's titles if
// Children has them.
func (d *Definition) describeChildInputs(o Open) []string {
	child := d.Children[o.Kind]
	fields := ChildFields(child)
	list := func(names []string, from func(theirs string) string) string {
		return phrase.Join(names, func(theirs string) string {
			return from(theirs) + " → " + cmp.Or(fields[theirs].Title, theirs)
		})
	}
	return []string{
		cmp.Or(child.Name, string(o.Kind)),
		list(slices.Sorted(maps.Keys(o.Take)), func(theirs string) string {
			return d.FieldDisplayName(o.Take[theirs])
		}),
		list(slices.Sorted(maps.Keys(o.Set)), func(theirs string) string {
			if f, known := fields[theirs]; known {
				return "固定值 " + f.formatValue(o.Set[theirs], func(string) string { return "" })
			}
			return "固定值 " + FormatAsJSON(o.Set[theirs])
		}),
		list(o.WrittenFields(), func(theirs string) string { return d.describeText(o.Write[theirs]) }),
	}
}

// Gives reports whether o supplies the child's field through Take, Set or Write.
func (o Open) Gives(field string) bool {
	return o.Take[field] != "" || o.Set[field] != nil || o.Write[field] != ""
}

// Assignee returns the post that gets a task at a line, or nil.
func (l Line) Assignee() *Who {
	switch {
	case l.Ask != nil:
		return &l.Ask.Who
	case l.Open != nil:
		return l.Open.Who
	case l.Call != nil:
		return &l.Call.Who
	}
	return nil
}
