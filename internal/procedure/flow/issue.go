package flow

import (
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow/internal/phrase"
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

// The Chinese names of the variables that a document may quote.
var (
	CaseWords = map[string]string{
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

	LetterWords = map[Meaning]string{MeansConsent: "批准", MeansRefusal: "不予批准", MeansDone: "不作决定"}
)

// Variables returns the names of the {placeholders} in the document's addressee, text and signature;
// nil for a nil Issue.
func (i *Issue) Variables() []string {
	if i == nil {
		return nil
	}
	return slices.Concat(VariablesIn(i.To), VariablesIn(i.Text), VariablesIn(i.Signed))
}

// SplitAnswerVariable splits a variable such as review.opinion into stage and part. Both are empty for
// any other variable.
func (d *Definition) SplitAnswerVariable(name string) (stage, part string) {
	if stage, part, _ = strings.Cut(name, "."); d.Stage(stage) == nil || partWords[part] == "" {
		return "", ""
	}
	return stage, part
}

// QuotedStages returns the stages whose opinion or unit a line's document quotes.
func (d *Definition) QuotedStages(l Line) (stages []string) {
	for _, name := range l.Issue.Variables() {
		if stage, _ := d.SplitAnswerVariable(name); stage != "" {
			stages = append(stages, stage)
		}
	}
	return stages
}

// DescribeDottedName returns the Chinese name of a document's variable such as case.number or review.opinion, or ""
// for any other name.
func (d *Definition) DescribeDottedName(name string) string {
	if stage, part := d.SplitAnswerVariable(name); stage != "" {
		return d.Stage(stage).Title + partWords[part]
	}
	return CaseWords[name]
}

// IsPrivate reports whether the named field is shown only at certain stages.
func (d *Definition) IsPrivate(name string) bool {
	f := d.Field(name)
	return f != nil && len(f.Only) > 0
}

// DocumentInputs returns the names of the fields and stages that the workflow must know to issue a line's document. It
// omits private fields and the variables of the title.
func (d *Definition) DocumentInputs(l Line) []string {
	names := slices.DeleteFunc(l.Issue.Variables(), func(name string) bool {
		return d.DescribeDottedName(name) != "" || d.IsPrivate(name)
	})
	return append(names, d.QuotedStages(l)...)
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

	for _, name := range i.Variables() {
		text := values.Fill("{" + name + "}")
		switch stage, _ := d.SplitAnswerVariable(name); {
		case d.IsPrivate(name):
			text = d.describeText("{" + name + "}")
			if !slices.Contains(letter.Private, name) {
				letter.Private = append(letter.Private, name)
			}
		case d.Field(name) != nil && d.Field(name).Type == procedure.FieldRows:
			text, letter.Tables = d.describeText("{"+name+"}"), append(letter.Tables, name)
		case stage != "" || name == CaseFiled || name == CaseTitle:
			text = d.describeText("{" + name + "}")
		case text == "" && d.Field(name) != nil:
			text = d.Field(name).EmptyText()
		}
		letter.Values[name] = text
	}

	return letter
}

// SkipDocuments advances the index at past unconditional `issue` lines and returns it. It never goes beyond the
// last line of list.
func SkipDocuments(list []Line, at int) int {
	for at >= 0 && at+1 < len(list) && list[at].Issue != nil && len(list[at].When) == 0 {
		at++
	}
	return at
}

// refusalAfterDocuments finds from in lists and skips the `issue` lines there. It returns the next line's End if it is
// a refusal, or nil.
func refusalAfterDocuments(from *Line, lists ...[]Line) *End {
	for _, list := range lists {
		if at := LineIndex(list, from.Name); at >= 0 && IsRefusal(list, at) {
			return list[SkipDocuments(list, at)].End
		}
	}
	return nil
}

// describeIssuing says, for an answer's button, which document follows and whether it quotes an opinion.
func (d *Definition) describeIssuing(l *Line) string {
	if l.Issue == nil {
		return ""
	}
	quotes := slices.ContainsFunc(l.Issue.Variables(), func(name string) bool {
		return name == CaseReason || strings.HasSuffix(name, "."+procedure.PartOpinion)
	})
	return "出具《" + d.describeText(l.Issue.Title) + "》" + phrase.If(quotes, "，意见将载入文书")
}

// mustReissue reports whether a direct return (直达本环节) would skip a document that may have changed in a way the
// workflow cannot compare. Such a document quotes the answer of the stage list[answered], or a private field if that
// stage has submitted the form (filled).
func (d *Definition) mustReissue(list []Line, skipped []Visit, answered int, filled bool) bool {
	return slices.ContainsFunc(skipped, func(v Visit) bool {
		return slices.ContainsFunc(FlattenLines(list[v.At:v.At+1]), func(l *Line) bool {
			return slices.Contains(d.QuotedStages(*l), list[answered].Name) ||
				(filled && slices.ContainsFunc(l.Issue.Variables(), d.IsPrivate))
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
