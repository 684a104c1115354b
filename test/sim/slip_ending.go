package sim

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/documents"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// ending is what a run has left behind, as people read it.
type ending struct {
	cases     map[string]CaseEnding
	registers []string // a line for each row of a register, item of the district's list, and contract
}

// CaseEnding is what a case has come to, as a slip's run is compared with the clean one.
type CaseEnding struct {
	caseState
	Notices     []cases.NoticeView
	documents   map[string][]string // the sentences, by kind
	republished []string            // the ids of the notices that a line of the case's definition has published again
}

// readEnding reads the cases of states, and the registers.
func (w *World) readEnding(states caseStates) ending {
	e := ending{cases: map[string]CaseEnding{}, registers: w.readRegisters()}
	for _, number := range slices.Sorted(maps.Keys(states)) {
		page := w.ReadPage(number)
		replaced := listOvertakenNotices(page.Notices)
		notices := slices.DeleteFunc(page.Notices, func(n cases.NoticeView) bool {
			return slices.Contains(replaced, n.ID)
		})
		c := CaseEnding{caseState: states[number], Notices: notices}
		c.republished = w.listRepublished(c)
		c.documents = w.readDocuments(c.caseState, slices.Concat(replaced, c.republished))
		for _, n := range notices { // a correction changes which notices overtake which
			note := splitSentences(splitCells(n.StateNote))
			c.documents["notice"] = comparison{}.findMissing(c.documents["notice"], note)
		}
		e.cases[number] = c
		if page.Contract != nil && page.Contract.ID != "" {
			e.registers = append(e.registers,
				flatten("contract "+number, w.Auditor.Get("/contracts/"+page.Contract.ID).Must().Body)...)
		}
	}
	return e
}

// listOvertakenNotices returns the ids of the notices that are replaced or void. Correction notices and the versions of
// the list stay: they are compared with what they correct.
func listOvertakenNotices(notices []cases.NoticeView) []string {
	return slicex.FilterMap(notices, func(n cases.NoticeView) (string, bool) {
		return n.ID, n.State.IsOver() && n.Corrects == "" && n.Version == ""
	})
}

// ReadPage returns the page of a case as the auditor sees it.
func (w *World) ReadPage(number string) (page cases.CaseDetail) {
	w.Auditor.Get("/cases/" + number).Into(&page)
	return page
}

// readDocuments returns the sentences of a case's documents by kind, without the notices with the ids in replaced.
func (w *World) readDocuments(c caseState, replaced []string) map[string][]string {
	var listed struct{ Items []documents.DocumentView }
	w.Auditor.Get("/cases/" + c.Number + "/documents").Into(&listed)
	byKind := map[string][]documents.DocumentView{}
	for _, d := range listed.Items {
		if !d.At.IsZero() && !slices.Contains(replaced, c.Number+"."+d.ID) {
			byKind[d.Kind] = append(byKind[d.Kind], d)
		}
	}

	documents := map[string][]string{}
	for _, kind := range slices.Sorted(maps.Keys(byKind)) {
		documents[kind] = readSentences(DownloadPapers(w.Auditor, byKind[kind]...).Must().Body)
	}

	// A printed notice sets names and pairs in tables, and its correction quotes them as text. compareNotices
	// checks their order.
	documents["notice"] = splitSentences(strings.Join(slicex.Map(documents["notice"], splitCells), "\n"))
	documents["approval"] = slicex.Map(documents["approval"], newAnswerCoder(c.ended).Replace)
	// A display's period has the title of its notice as published. Apart from the other cells, the correction
	// notice quotes it.
	if lines := documents["approval"]; slices.Contains(lines, headOfPeriods) {
		i := slices.Index(lines, headOfPeriods) + 1
		documents["approval"] = slices.Concat(lines[:i], splitSentences(splitCells(strings.Join(lines[i:], "\n"))))
	}

	return documents
}

// headOfPeriods begins the last table of an approval form.
const headOfPeriods = "期限｜起算｜到期｜状态｜依据｜"

// newAnswerCoder replaces the wording of the answers to tasks by their codes. An answer that stands keeps the
// words of its time.
func newAnswerCoder(tasks []record.Task) *strings.Replacer {
	codes := map[string]string{}
	for _, t := range tasks {
		if option, found := (procedure.Stage{Options: t.Options}).Option(t.Answer); found {
			for _, words := range []string{option.Label, option.Word()} {
				codes[t.Holder.UnitName+"｜"+words] = t.Holder.UnitName + "｜" + string(t.Answer)
			}
		}
	}
	var pairs []string
	for _, words := range slices.Backward(slices.Sorted(maps.Keys(codes))) { // a text precedes its beginnings
		pairs = append(pairs, words, codes[words])
	}
	return strings.NewReplacer(pairs...)
}

func splitCells(row string) string { return strings.NewReplacer("｜", "\n", "：", "\n").Replace(row) }

var (
	wordTable = regexp.MustCompile(`(?s)<w:tbl>.*?</w:tbl>`)
	// recordLine matches the lines of a document that number the record or the versions of the form, or say that
	// nobody has answered.
	recordLine = regexp.MustCompile(`末条摘要|记录核对码|^申请表第\d+版|公布后更正的得票|^尚无意见｜`)
)

// wordLines puts each paragraph, and each row of a table, on a line.
var wordLines = strings.NewReplacer("</w:p></w:tc>", "｜", "</w:p>", "\n", "</w:tr>", "\n")

// readSentences returns the sentences of a Word file, without its history of the form, which keeps the slip.
func readSentences(file []byte) []string {
	markup := wordTable.ReplaceAllStringFunc(wordLines.Replace(wordMarkup(file)), func(table string) string {
		if text := stripTags(table); strings.HasPrefix(text, "字段｜原内容｜更改后") || strings.HasPrefix(text, "职务｜姓名｜更正前｜更正后") {
			return ""
		}
		return table
	})
	return slices.DeleteFunc(splitSentences(stripTags(markup)), recordLine.MatchString)
}

func (w *World) readRegisters() (lines []string) {
	var registers struct{ Items []record.Register }
	w.Auditor.Get("/registers").Into(&registers)
	for _, register := range registers.Items {
		var rows struct {
			Items []struct {
				Name, Unit, State string
				Values            map[string]string
			}
		}
		w.Auditor.Get("/registers/rows?limit=100&register=" + url.QueryEscape(register.Title)).Into(&rows)
		for _, row := range rows.Items {
			lines = append(lines, fmt.Sprint("register ", register.Title, row))
		}
	}

	if r := w.Auditor.Get("/lists/" + DistrictCode + "/versions/current"); r.OK() {
		var list struct{ Items json.RawMessage }
		r.Into(&list)
		lines = append(lines, flatten("list", list.Items)...)
	}

	return lines
}

// flatten returns a line for each leaf of a JSON object, without those that tell when or under which
// number it was written.
func flatten(path string, raw json.RawMessage) (lines []string) {
	var object map[string]json.RawMessage
	var rows []json.RawMessage
	if json.Unmarshal(raw, &object) != nil && json.Unmarshal(raw, &rows) != nil {
		return []string{path + ": " + string(raw)}
	}
	for _, name := range slices.Sorted(maps.Keys(object)) {
		if !slices.Contains([]string{"seq", "at", "notice", "hash"}, name) {
			lines = append(lines, flatten(path+"."+name, object[name])...)
		}
	}
	for _, row := range rows {
		lines = append(lines, flatten(path, row)...)
	}
	return lines
}

// replacementNote is true of a notice even if only the slip has published the earlier one.
const replacementNote = "本公告代替此前的同名公告，以本公告为准"

// seatedAgainNote is in the sentence with which a result notice gives back a seat that the slip had taken.
const seatedAgainNote = "：原未当选，现当选"

// splitSentences returns the sentences of a text, without the replacementNote.
func splitSentences(text string) []string {
	text = strings.ReplaceAll(text, replacementNote, "")
	return strings.FieldsFunc(text, func(r rune) bool { return r == '\n' || r == '。' })
}

var (
	// serialNumbers matches what a correction may change in any text: random ids, digests, and the numbers of
	// notices and events.
	serialNumbers = regexp.MustCompile(`[A-Z2-7]{26}|[0-9a-f]{12,}|核对码 ?[0-9a-f]{8}|[0-9A-Z]{4}(?:[- ][0-9A-Z]{4}){2,}|第 ?\d+ ?[号版]|办理记录第 ?\d+ ?条|\.n?\d+\b(?:$|")|:\d\d\.\d+`)
	// listVersion matches the number of a list's version. A correction publishes one more.
	listVersion = regexp.MustCompile(`清单 ?\S+? ?版自|清单变更公告（[^）]+）`)
	// tallyOfStage matches a sentence that counts the answers of a stage, also those of a unit that was
	// asked by mistake.
	tallyOfStage = regexp.MustCompile(`^[^｜]+：[^｜，]+ ?\d+(?:，[^｜，]+ ?\d+)*$`)
	// lapsedAnswer matches the row of an answer that no longer counts. A unit that is heard only after the
	// correction has none.
	lapsedAnswer = regexp.MustCompile(`更正，已失效）`)
	// droppedTask matches the row of a task that the case has closed without an answer.
	droppedTask = regexp.MustCompile(`｜系统｜?$`)
	// roundOfStage matches the round of a stage. A correction that replaces an open task begins a new one.
	roundOfStage = regexp.MustCompile(`（第 ?\d+ ?轮）`)
	// daysAndTimes matches what changes when a case goes back.
	daysAndTimes = regexp.MustCompile(
		`(?:\d{4} ?年 ?)?\d+ ?月 ?\d+ ?日(?:（[周星][^）]*）)?|\d{4}-\d\d-\d\d(?:T[\d:.+Z]+)?|\d+:\d\d(?::\d\d)?`,
	)
)

// comparison compares the ending of a replay with that of the clean run.
type comparison struct {
	w         *World
	daysAside bool
	// periodsAside is set if the slip is a day, or a task has ended before its correction. Periods are on
	// record as they have run.
	periodsAside bool
	// talliesAside is set if the slip is a day. It may have added a reporting period, whose tasks stay on record.
	talliesAside bool
	uncompleted  []string // the cases of which only the outcome is compared
}

func (c comparison) mask(text string) string {
	text = serialNumbers.ReplaceAllString(listVersion.ReplaceAllString(text, "#"), "#")
	text = roundOfStage.ReplaceAllString(text, "")
	if c.daysAside {
		text = daysAndTimes.ReplaceAllString(text, "#")
	}
	return strings.TrimRight(strings.ReplaceAll(text, " ", ""), "｜") // documents set no spaces around figures
}

// findMissing returns the lines of want that got lacks.
func (c comparison) findMissing(want, got []string) []string {
	have := map[string]bool{}
	for _, line := range got {
		have[c.mask(line)] = true
	}
	return slices.DeleteFunc(slices.Clone(want), func(line string) bool { return have[c.mask(line)] })
}

// findUncorrected returns those of some sentences that no correction notice quotes.
func (c comparison) findUncorrected(sentences []string, corrections []cases.NoticeView) []string {
	return slices.DeleteFunc(sentences, func(sentence string) bool {
		return slices.ContainsFunc(corrections, func(n cases.NoticeView) bool {
			return strings.Contains(c.mask(n.Text), c.mask(sentence))
		})
	})
}

// compare ends the replay at the first difference.
func (c comparison) compare(want, got ending) {
	numbers := slices.Sorted(maps.Keys(want.cases))
	if others := slices.Sorted(maps.Keys(got.cases)); !slices.Equal(numbers, others) {
		c.w.Fatalf("slip.cases", "", "the cases are %v, not %v", others, numbers)
	}
	for _, number := range numbers {
		c.compareOutcomes(want.cases[number], got.cases[number])
		if !slices.Contains(c.uncompleted, number) {
			c.compareContents(want.cases[number], got.cases[number])
		}
	}
	c.compareRegisters(want, got)
}

func (c comparison) compareOutcomes(want, got CaseEnding) {
	if got.State != want.State || c.mask(got.Result) != c.mask(want.Result) {
		c.w.Fatalf("slip.outcome", got.Number, "it is %s (%s) with the tasks %s, not %s (%s)",
			got.State, got.Result, describeTasks(got.open), want.State, want.Result)
	}
}

func (c comparison) compareContents(want, got CaseEnding) {
	for _, field := range listChanges(want.form, got.form) {
		if is, was := Encode(got.form[field]), Encode(want.form[field]); c.mask(string(is)) != c.mask(string(was)) {
			c.w.Fatalf("slip.form."+field, got.Number, "%s is %s, not %s", field, is, was)
		}
	}

	if c.mask(got.Title) != c.mask(want.Title) {
		c.w.Fatalf("slip.title", got.Number, "its title is %s, not %s", got.Title, want.Title)
	}
	c.compareNotices(want, got)

	for _, kind := range slices.Sorted(maps.Keys(want.documents)) {
		lines := want.documents[kind]
		if i := slices.Index(lines, headOfPeriods); i >= 0 && (c.periodsAside || c.daysAside) {
			lines = lines[:i]
		}

		missing := c.findUncorrected(c.findMissing(lines, got.documents[kind]), CorrectionsOf(got, ""))
		if c.daysAside && kind == "approval" { // its rows of answers and periods tell which way the case has taken
			for _, row := range []*regexp.Regexp{daysAndTimes, tallyOfStage, lapsedAnswer, droppedTask} {
				missing = slices.DeleteFunc(missing, row.MatchString)
			}
		}
		if c.talliesAside && kind == "approval" {
			missing = slices.DeleteFunc(missing, tallyOfStage.MatchString)
		}
		if got.ResultNote != "" { // the result stands, and says that it may quote a wrong value
			missing = slices.DeleteFunc(missing, func(line string) bool { return c.quotes(line, want.Result) })
		}
		if len(missing) > 0 {
			extra := c.findMissing(got.documents[kind], want.documents[kind])
			c.w.Fatalf("slip.document."+kind, got.Number, "it lacks %q, and has %q",
				missing[0], findClosest(missing[0], extra))
		}
	}
}

// quotes reports whether a line has a sentence of a text.
func (c comparison) quotes(line, text string) bool {
	return slices.ContainsFunc(splitSentences(text), func(sentence string) bool {
		return strings.Contains(c.mask(line), c.mask(sentence))
	})
}

// findClosest returns the line that begins or ends most like a wanted one, or "".
func findClosest(wanted string, lines []string) (closest string) {
	best := 0
	for _, line := range lines {
		same := 0
		for i := range min(len(line), len(wanted)) {
			if line[i] == wanted[i] || line[len(line)-1-i] == wanted[len(wanted)-1-i] {
				same++
			}
		}
		if same > best {
			best, closest = same, line
		}
	}
	return closest
}

// CorrectionsOf returns the notices that correct the one with an id, or any if that is empty.
func CorrectionsOf(e CaseEnding, id string) []cases.NoticeView {
	return slices.DeleteFunc(slices.Clone(e.Notices), func(n cases.NoticeView) bool {
		return n.Corrects == "" || (id != "" && n.Corrects != id)
	})
}

func sentencesOf(n cases.NoticeView) []string { return splitSentences(n.Title + "\n" + n.Text) }

// listRepublished returns the ids of the notices that a line of the case's definition has published again. Within a
// lane, a notice with another title may be that of another unit or period.
func (w *World) listRepublished(e CaseEnding) (ids []string) {
	if len(w.Library().Versions[e.Kind]) == 0 {
		return nil
	}
	for i, n := range e.Notices {
		isTopLevel := slices.ContainsFunc(w.Library().Newest(e.Kind).Order, func(l flow.Line) bool {
			return l.Name == n.What
		})
		isRepeat := func(o cases.NoticeView) bool { return o.What == n.What && (isTopLevel || o.Title == n.Title) }
		if slices.ContainsFunc(e.Notices[i+1:], isRepeat) {
			ids = append(ids, n.ID)
		}
	}
	return ids
}

// withoutReplaced returns the notices of a case that have not been published again.
func withoutReplaced(e CaseEnding) []cases.NoticeView {
	return slices.DeleteFunc(slices.Clone(e.Notices), func(n cases.NoticeView) bool {
		return slices.Contains(e.republished, n.ID)
	})
}

// compareNotices holds that each notice of the clean run is in force, as published or as corrected, and that any
// other is corrected.
func (c comparison) compareNotices(want, got CaseEnding) {
	for _, n := range withoutReplaced(got) {
		said := slices.DeleteFunc(sentencesOf(n), func(sentence string) bool {
			return strings.Contains(sentence, seatedAgainNote)
		})
		wrong := said
		for _, clean := range want.Notices {
			if other := c.findMissing(said, sentencesOf(clean)); len(other) < len(wrong) {
				wrong = other
			}
		}
		isCorrection := n.Corrects != "" || (n.Version != "" && strings.Contains(n.Text, "。更正"))
		if !isCorrection && len(wrong) > 0 && len(CorrectionsOf(got, n.ID)) == 0 {
			c.w.Fatalf("slip.notice.uncorrected."+n.What, got.Number, "%s says %q, and has no correction notice",
				n.Title, wrong[0])
		}
	}
	for _, clean := range withoutReplaced(want) {
		missing := sentencesOf(clean)
		for _, n := range got.Notices {
			other := c.findUncorrected(c.findMissing(sentencesOf(clean), sentencesOf(n)), CorrectionsOf(got, n.ID))
			if n.What == clean.What && len(other) < len(missing) {
				missing = other
			}
		}
		if len(missing) > 0 {
			c.w.Fatalf("slip.notice.missing."+clean.What, got.Number, "no notice in force says %q", missing[0])
		}
	}
}

func (c comparison) compareRegisters(want, got ending) {
	missing, extra := c.findMissing(want.registers, got.registers), c.findMissing(got.registers, want.registers)
	if all := slices.Concat(missing, extra); len(all) > 0 {
		book := strings.FieldsFunc(all[0], func(r rune) bool { return r == ' ' || r == '.' })[0]
		c.w.Fatalf("slip.book."+book, "", "it lacks %q, and has %q",
			missing[:min(2, len(missing))], extra[:min(2, len(extra))])
	}
}
