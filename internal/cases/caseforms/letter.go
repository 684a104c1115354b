package caseforms

import (
	"cmp"
	"context"
	_ "embed"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/document"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

//go:embed letter.txt
var letterTemplate string

const letterRedHead = `[center bold red] {{#效力说明}}{{效力说明}}{{/效力说明}}
# [after=29] {{标题}}
[left] {{#致}}{{致}}{{/致}}
{{#正文}}
[indent] {{本项}}
{{/正文}}`

// LetterText holds the template placeholders of a letter, such as a written decision, that is issued by a procedure
// which a district has defined as data.
type LetterText struct {
	Title      string   `doc:"标题,required" help:"文书的标题"`
	No         string   `doc:"文书编号" help:"办件编号加文书序号"`
	To         string   `doc:"致" help:"收文对象，含冒号"`
	Paragraphs []string `doc:"正文,required" help:"正文的各段"`
	Signed     string   `doc:"落款,required" help:"出具的单位"`
	Standing   string   `doc:"效力说明,required" help:"文书替换、银行退票或保密内容已删除的说明；通常为空"`

	// Enclosures are the ids of the attachments that go with it. A letter that has been replaced has none.
	Enclosures []string
}

// IssuerName returns the body that signs the letter.
func (l LetterText) IssuerName() string { return l.Signed }

// Filings reads every version of a case's form, with its private fields.
type Filings func(ctx context.Context, number string) (record.Filing, error)

// Letters returns the document kind of the letters that defined procedures issue.
func Letters(filings Filings) document.Kind {
	return document.Define(document.Spec[LetterText]{
		Key:           "letter",
		Title:         "决定书、告知书、批复",
		NotesReadings: true,
		Template:      letterTemplate,
		RedHeadText:   letterRedHead,
		OnePage:       true,
		Sample: LetterText{
			Title:      "受理回执",
			No:         "XW-SQ-2026-001-1",
			To:         "丁一：",
			Paragraphs: []string{"您的申请已受理。", "特此告知。"},
			Signed:     "示例街道办事处",
		},
		List: func(_ context.Context, c document.Case) (all []document.Document[LetterText], _ error) {
			letters, err := LettersOf(c)
			for _, l := range letters {
				all = append(all, l.Document(c, filings))
			}
			return all, err
		},
	})
}

// Letter is a letter that a case has issued, with its event, its number and the letters that it
// replaces or that replace it.
type Letter struct {
	procedure.IssuedLetter
	event                procedure.Event
	no                   string
	replaces, replacedBy *Letter
}

// LettersOf returns the letters of a case, except those that quote a hidden field.
func LettersOf(c document.Case) (all []*Letter, _ error) {
	for _, e := range c.Events {
		if e.Type != procedure.LetterIssued {
			continue
		}
		l := &Letter{event: e, no: fmt.Sprintf("%s-%d", c.Number, len(all)+1)}
		if err := json.Unmarshal(e.Data, &l.IssuedLetter); err != nil {
			return nil, fmt.Errorf("letter %s: %w", l.no, err)
		}
		for _, old := range all {
			if old.Line == l.Line && old.Subject == l.Subject && old.replacedBy == nil {
				old.replacedBy, l.replaces = l, old
			}
		}
		all = append(all, l)
	}
	return slices.DeleteFunc(all, func(l *Letter) bool {
		return slices.ContainsFunc(l.Private, func(field string) bool { return slices.Contains(c.Hidden, field) })
	}), nil
}

// replacingVerbs say what a letter does to the one that it replaces, by its Withdraws.
var replacingVerbs = map[bool]string{false: "替换", true: "撤销"}

// Document returns the letter as a printable document. A replaced letter gets 已被替换 or 已被撤销 in its title, and
// Used, which bars bulk printing.
func (l *Letter) Document(c document.Case, filings Filings) document.Document[LetterText] {
	d := document.Document[LetterText]{
		ID:    strconv.FormatInt(l.event.Seq, 10),
		Title: l.Title,
		At:    l.event.At,
		Used:  l.replacedBy != nil,
		Data: func(ctx context.Context) (LetterText, error) {
			filing, err := filings(ctx, c.Number)
			if err != nil {
				return LetterText{}, err
			}
			if len(l.Private) > 0 && !filing.PrivateErased {
				cases.NoteReading(ctx, c.Case, cases.ReadsPrivateFields)
			}
			return l.fill(c, filing)
		},
	}
	if d.Used {
		d.Title += "（已被" + replacingVerbs[l.replacedBy.Withdraws] + "）"
	}
	return d
}

// fill returns the letter's texts, from the case as it stood when the letter was issued.
func (l *Letter) fill(c document.Case, filing record.Filing) (LetterText, error) {
	filled := l.IssuedLetter
	filled.Values = maps.Clone(l.Values)
	for name := range l.Values {
		switch stage, part, _ := strings.Cut(name, "."); {
		case name == procedure.LetterFiled:
			filled.Values[name] = calendar.DateOf(c.StartedAt).Long()
		case name == procedure.LetterCaseTitle:
			filled.Values[name] = l.caseTitleAtIssue(c)
		case part == procedure.PartOpinion:
			filled.Values[name] = joinOpinions(l.decisiveAnswers(c, stage))
		case part == procedure.PartUnit:
			filled.Values[name] = joinUnits(c, l.decisiveAnswers(c, stage))
		}
	}

	if err := l.addFields(filled.Values, c, filing); err != nil {
		return LetterText{}, err
	}
	for name, value := range filled.Values {
		if !strings.HasSuffix(name, "."+procedure.PartOpinion) {
			filled.Values[name] = procedure.WithoutWeekdays(value)
		}
	}

	text := LetterText{
		Title:    l.Title,
		No:       l.no,
		To:       filled.Salutation(),
		Signed:   filled.Fill(l.Signed),
		Standing: l.validityNote(filing.PrivateErased) + c.ReturnNote(),
	}

	if l.replacedBy == nil && !l.Withdraws {
		text.Enclosures = l.enclosedFiles(filing)
	}

	for paragraph := range strings.Lines(filled.Fill(l.Text)) {
		if paragraph = strings.TrimSpace(paragraph); paragraph != "" {
			// The template and a quoted opinion may both end the sentence.
			text.Paragraphs = append(text.Paragraphs, strings.ReplaceAll(paragraph, "。。", "。"))
		}
	}

	return text, nil
}

// addFields sets in values the text of each private field and table that the letter quotes, as it was when the letter
// was issued; the workflow never gets these. The current schema serves, because a migration cannot remove or retype a
// field that has a value.
func (l *Letter) addFields(values map[string]string, c document.Case, filing record.Filing) error {
	f, err := newFormFormatter(cases.FilingView{Schema: c.Procedure.Schema, UI: c.Procedure.UI}, c.Units, &l.event.At)
	if err != nil {
		return err
	}

	fields, _ := jsontree.Decode(l.formAtIssue(filing)).(map[string]any)
	for _, name := range slices.Concat(l.Private, l.Tables) {
		s := slicex.First(f.fields, func(s schema) bool { return s.name == name })
		switch {
		case filing.PrivateErased && slices.Contains(l.Private, name):
			values[name] = "〔已删除〕"
		case s.Type == "boolean":
			values[name] = f.formatValue(s, fields[name] == true, name)
		case f.widgets[name] == procedure.WidgetTable && fields[name] != nil: // each row is a paragraph
			values[name] = "\n" + f.formatValue(s.withPrintedColumns(), fields[name], name)
		default:
			values[name] = cmp.Or(f.formatValue(s, fields[name], name), "（未填）")
		}
	}

	return nil
}

// withPrintedColumns returns the schema of a table without the columns that letters leave out.
func (s schema) withPrintedColumns() schema {
	row := *cmp.Or(s.Items, &schema{})
	row.Properties = slices.DeleteFunc(slices.Clone(row.Properties), func(column schema) bool {
		return column.Unprinted
	})
	s.Items = &row
	return s
}

// formAtIssue returns the version of the form that was in force when the letter was issued.
func (l *Letter) formAtIssue(filing record.Filing) json.RawMessage {
	then := filing.Form
	for _, v := range filing.Versions {
		if v.Seq < l.event.Seq {
			then = v.Form
		}
	}
	return then
}

// caseTitleAtIssue returns the title that the case had when the letter was issued.
func (l *Letter) caseTitleAtIssue(c document.Case) (title string) {
	for _, e := range c.Events {
		var p struct {
			Title  string
			Amends struct{ Title string }
		}
		if e.Seq > l.event.Seq || json.Unmarshal(e.Data, &p) != nil {
			continue
		}
		if e.Type == procedure.CaseStarted {
			title = p.Title
		}
		title = cmp.Or(p.Amends.Title, title)
	}
	return cmp.Or(title, c.Title)
}

// enclosedFiles returns the ids of the attachments that the letter's enclosed fields had when it was issued.
func (l *Letter) enclosedFiles(filing record.Filing) (ids []string) {
	var form map[string]json.RawMessage
	_ = json.Unmarshal(l.formAtIssue(filing), &form) // it was read when it was stored
	for _, field := range l.Encloses {
		var own []string
		if json.Unmarshal(form[field], &own) == nil {
			ids = append(ids, own...)
		}
	}
	return ids
}

// validityNote returns a note if l was replaced, replaces another letter, or quotes private fields that were
// erased; otherwise "".
func (l *Letter) validityNote(erased bool) (text string) {
	named := func(l *Letter) string {
		return procedure.WithoutWeekdays(calendar.DateOf(l.event.At).Long()) + "出具的 " + l.no + " 号文书"
	}
	switch {
	case l.replacedBy != nil:
		text = "本文书已被 " + named(l.replacedBy) + replacingVerbs[l.replacedBy.Withdraws] + "，不再有效。"
	case l.replaces != nil:
		text = "本文书" + replacingVerbs[l.Withdraws] + " " + named(l.replaces) + "。"
	}
	if erased && len(l.Private) > 0 {
		text += "其中的保密内容保存期满，已删除，与原件不同。"
	}
	return text
}

// decisiveAnswers returns the answers that had decided a stage before l was first issued, with the opinions in
// force at this issue.
func (l *Letter) decisiveAnswers(c document.Case, stage string) []record.StageAnswer {
	earlier := slices.DeleteFunc(slices.Clone(c.Events), func(e procedure.Event) bool { return e.Seq > l.event.Seq })
	isLater := func(e procedure.Event) bool { return e.Seq >= cmp.Or(l.First, l.event.Seq) }
	return record.DecisiveAnswers(slices.DeleteFunc(procedure.Restate(earlier), isLater), stage, c.Tasks)
}

// joinOpinions returns the distinct opinions of the answers, one a line, or （无）.
func joinOpinions(answers []record.StageAnswer) string {
	var opinions []string
	for _, a := range answers {
		if opinion := strings.TrimSpace(a.Event.Note); opinion != "" {
			opinions = record.AppendOnce(opinions, opinion)
		}
	}
	return cmp.Or(strings.Join(opinions, "\n"), "（无）")
}

// joinUnits returns the distinct names of the units that gave the answers, joined by 、.
func joinUnits(c document.Case, answers []record.StageAnswer) string {
	var units []string
	for _, a := range answers {
		post := findSigningPost(c, a)
		units = record.AppendOnce(units, cmp.Or(c.UnitName(post.Unit, a.Event.At), post.UnitName))
	}
	return strings.Join(units, "、")
}

// findSigningPost returns the post in whose name an answer was given. If a head is recused after he has done the work
// of an empty office, the decision remains that of his unit.
func findSigningPost(c document.Case, a record.StageAnswer) procedure.Holder {
	at := slices.IndexFunc(c.Tasks, func(t record.Task) bool { return t.ID == a.Task })
	if at < 0 || c.Tasks[at].Recused == nil {
		return a.Holder
	}
	head := c.Tasks[at].Recused.From
	hasStoodIn := slices.ContainsFunc(c.Tasks[:at], func(t record.Task) bool {
		stage, _ := c.Procedure.Stage(t.Stage)
		return t.Holder.IsSame(head) && head.Role.StandsInFor(stage.Seat.Role)
	})
	if hasStoodIn {
		return head
	}
	return a.Holder
}
