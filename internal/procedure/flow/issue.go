package flow

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
)

// This file handles the `issue` step of a definition, which writes an official document such as a decision (决定书), a
// notification (告知书) or a formal reply (批复).

// Issue writes an official document for the case, such as a decision (决定书), a notification (告知书) or a formal
// reply (批复). Its title goes into the record, and has the variables of any text. Its other texts may also use
// private fields, the parts of an answer ({review.opinion}, {review.unit}) and the facts of the case.
type Issue struct {
	Title     string `json:"title" doc:"the document's title, with the variables of any text"`
	To        string `json:"to,omitempty" doc:"the addressee"`
	Text      string `json:"text" text:"lines" doc:"a paragraph in each line"`
	Signed    string `json:"signed" doc:"the unit that issues it; empty since format 6: the one that has refused or consented"`
	Applicant bool   `json:"applicant,omitempty" doc:"a resident who has filed the case gets it with his lookup code"`

	Encloses []string `json:"encloses,omitempty" doc:"file fields whose files that resident gets with it"`

	Means Meaning `json:"means,omitempty" enum:"consent,refusal,done" doc:"consent if the document grants the application, so that a later refusal voids it; refusal if it refuses; done if it does neither. Absent before format 11: it is guessed from the wording"`
}

// The facts of a case that a document can use. No field or line has a dot in its name.
const (
	CaseNumber = "case.number"
	CaseToday  = "case.today"
	CaseFiled  = procedure.LetterFiled
	CaseHost   = "case.host"
	CaseTitle  = procedure.LetterCaseTitle
)

var (
	caseWords = map[string]string{
		CaseNumber:   "办件编号",
		CaseTitle:    "办件标题",
		CaseToday:    "出具日期",
		CaseFiled:    "申请日期",
		CaseHost:     "发起单位",
		CaseRefuser:  "不同意的单位",
		CaseReason:   "不同意的理由",
		CaseAppeal:   "救济途径",
		CaseApprover: "同意的单位",
		CaseHandler:  "前一环节的办理单位",
	}
	partWords = map[string]string{procedure.PartOpinion: "的意见", procedure.PartUnit: "的办理单位"}

	letterWords = map[Meaning]string{MeansConsent: "批准", MeansRefusal: "不予批准", MeansDone: "不作决定"}
)

// variables returns the names of the {placeholders} in the document's addressee, text and signature;
// nil for a nil Issue.
func (i *Issue) variables() []string {
	if i == nil {
		return nil
	}
	return slices.Concat(variablesIn(i.To), variablesIn(i.Text), variablesIn(i.Signed))
}

// splitAnswerVariable splits a variable such as review.opinion into stage and part. Both are empty for
// any other variable.
func (d *Definition) splitAnswerVariable(name string) (stage, part string) {
	if stage, part, _ = strings.Cut(name, "."); d.Stage(stage) == nil || partWords[part] == "" {
		return "", ""
	}
	return stage, part
}

// quotedStages returns the stages whose opinion or unit a line's document quotes.
func (d *Definition) quotedStages(l Line) (stages []string) {
	for _, name := range l.Issue.variables() {
		if stage, _ := d.splitAnswerVariable(name); stage != "" {
			stages = append(stages, stage)
		}
	}
	return stages
}

// describeDottedName returns the Chinese name of a document's variable such as case.number or review.opinion, or ""
// for any other name.
func (d *Definition) describeDottedName(name string) string {
	if stage, part := d.splitAnswerVariable(name); stage != "" {
		return d.Stage(stage).Title + partWords[part]
	}
	return caseWords[name]
}

func (d *Definition) isPrivate(name string) bool {
	f := d.Field(name)
	return f != nil && len(f.Only) > 0
}

// documentInputs returns the names of the fields and stages that the workflow must know to issue a line's document. It
// omits private fields and the variables of the title.
func (d *Definition) documentInputs(l Line) []string {
	names := slices.DeleteFunc(l.Issue.variables(), func(name string) bool {
		return d.describeDottedName(name) != "" || d.isPrivate(name)
	})
	return append(names, d.quotedStages(l)...)
}

// documentRequirements is documentInputs plus the private fields, which must have values too.
func (d *Definition) documentRequirements(l Line) []string {
	return append(d.documentInputs(l),
		slices.DeleteFunc(l.Issue.variables(), func(name string) bool { return !d.isPrivate(name) })...)
}

// Letter returns the document of the `issue` line l as the event log stores it. values must include case.number and the
// like. Private fields, tables, quoted answers, the filing date and the case's title get only a placeholder.
func (d *Definition) Letter(l Line, values Values) procedure.IssuedLetter {
	i := d.resolveDeciders(l, values)
	letter := procedure.IssuedLetter{
		Line:      l.Name,
		Subject:   strings.TrimSpace(values.Get(Unit).Is + " " + values.Get(Round).Is),
		Title:     strings.Join(strings.Fields(values.Fill(i.Title)), " "),
		To:        i.To,
		Text:      i.Text,
		Signed:    i.Signed,
		Applicant: i.Applicant,
		Values:    map[string]string{},
		Encloses:  i.Encloses,
	}

	for _, name := range i.variables() {
		text := values.Fill("{" + name + "}")
		switch stage, _ := d.splitAnswerVariable(name); {
		case d.isPrivate(name):
			text = d.describeText("{" + name + "}")
			if !slices.Contains(letter.Private, name) {
				letter.Private = append(letter.Private, name)
			}
		case d.Field(name) != nil && d.Field(name).Type == procedure.FieldRows:
			text, letter.Tables = d.describeText("{"+name+"}"), append(letter.Tables, name)
		case stage != "" || name == CaseFiled || name == CaseTitle:
			text = d.describeText("{" + name + "}")
		case text == "" && d.Field(name) != nil:
			text = d.Field(name).emptyText()
		}
		letter.Values[name] = text
	}

	return letter
}

// skipDocuments advances the index at past unconditional `issue` lines and returns it. It never goes beyond the
// last line of list.
func skipDocuments(list []Line, at int) int {
	for at >= 0 && at+1 < len(list) && list[at].Issue != nil && len(list[at].When) == 0 {
		at++
	}
	return at
}

// refusalAfterDocuments finds from in lists and skips the `issue` lines there. It returns the next line's End if it is
// a refusal, or nil.
func refusalAfterDocuments(from *Line, lists ...[]Line) *End {
	for _, list := range lists {
		if at := lineIndex(list, from.Name); at >= 0 && isRefusal(list, at) {
			return list[skipDocuments(list, at)].End
		}
	}
	return nil
}

// describeIssuing says, for an answer's button, which document follows and whether it quotes an opinion.
func (d *Definition) describeIssuing(l *Line) string {
	if l.Issue == nil {
		return ""
	}
	quotes := slices.ContainsFunc(l.Issue.variables(), func(name string) bool {
		return name == CaseReason || strings.HasSuffix(name, "."+procedure.PartOpinion)
	})
	return "出具《" + d.describeText(l.Issue.Title) + "》" + textIf(quotes, "，意见将载入文书")
}

// checkIssue checks the texts of the document that line l issues, and that it may quote each field and
// answer that it uses.
func (c *checker) checkIssue(l Line, in listContext) {
	i := l.Issue
	c.requireText(i.Title, "文书标题", 60)
	c.checkLength(i.To, "主送对象", 100)
	c.requireText(i.Text, "文书正文", 4000)
	c.requireText(i.Signed, "落款", 100)
	if i.Means != "" && letterWords[i.Means] == "" {
		c.addFlaw("issue.means", "请选择文书的含义：批准、不予批准或不作决定")
	}

	for _, name := range i.variables() {
		if c.d.describeDottedName(name) == "" {
			c.checkVariable(name, in)
		}
		switch f := c.d.Field(name); {
		case f == nil:
		case f.ForStaff() && i.Applicant:
			c.addFlaw("computed.private", "%s不得向居民显示，不可写入送达居民的文书", c.d.displayName(name))
		case len(f.Only) > 0 && c.d.isPerSet(*f):
			c.addFlaw("form.private", "「%s」为保密字段，且是%s，不得写入文书", f.Title, c.d.describeSets(f.At))
		case f.Type == procedure.FieldRows && c.d.isPerSet(*f):
			c.addFlaw("side.sets", "表格「%s」是%s，无法写入文书", f.Title, c.d.describeSets(f.At))
		case len(f.Only) > 0 && c.d.areParallel(l.Name, f.At):
			c.addFlaw("side.shared", "本步骤与%s同时办理，无法引用对方填写的「%s」", c.d.displayName(f.At), f.Title)
		}
	}

	c.checkEnclosures(*i)
	for _, stage := range c.d.quotedStages(l) {
		if c.d.eachAround(stage) != nil {
			c.addFlaw("text.unknown", "%s由各单位分别办理，文书无法引用其意见和办理单位", c.d.displayName(stage))
		}
	}
}

// checkQuotedAnswers checks that the answers which a document quotes have the parts that it quotes.
func (e *explorer) checkQuotedAnswers(l Line, values Values) {
	for _, name := range l.Issue.variables() {
		stage, part := e.d.splitAnswerVariable(name)
		answer := procedure.Answer(values.Get(stage).Is)
		kit, _ := e.compiled.Stage(stage)
		o := findFirst(kit.Options, func(o procedure.Option) bool { return o.Answer == answer })
		switch {
		case stage == "":
		case answer == procedure.Silent:
			e.addFlaw("text.unknown", "到达本步骤时，%s可能到期未答复，「%s」将无内容",
				e.d.displayName(stage), e.d.describeDottedName(name))
		case slices.ContainsFunc(e.flaws, func(f Flaw) bool { return f.Code == "text.reason" && f.Line == l.Name }):
			// The flaw "text.reason" is already reported for this line, and gives better advice.
		case part == procedure.PartOpinion && o != nil && !o.Opinion:
			e.addFlaw("text.unknown",
				"文书引用了%s的意见，但答复「%s」未要求填写意见。如需载明不予批准的理由，请改用「%s」；否则请将该答复设为须填写意见",
				e.d.displayName(stage), o.Label, caseWords[CaseReason])
		}
	}
}

// mustReissue reports whether a direct return (直达本环节) would skip a document that may have changed in a way the
// workflow cannot compare. Such a document quotes the answer of the stage list[answered], or a private field if that
// stage has submitted the form (filled).
func (d *Definition) mustReissue(list []Line, skipped []Visit, answered int, filled bool) bool {
	return slices.ContainsFunc(skipped, func(v Visit) bool {
		return slices.ContainsFunc(flattenLines(list[v.At:v.At+1]), func(l *Line) bool {
			return slices.Contains(d.quotedStages(*l), list[answered].Name) ||
				(filled && slices.ContainsFunc(l.Issue.variables(), d.isPrivate))
		})
	})
}

// allLists returns the top-level list of lines and every nested list.
func (d *Definition) allLists() [][]Line {
	all := [][]Line{d.Order}
	for _, l := range d.Lines() {
		all = append(all, l.Lists()...)
	}
	return all
}
